// What one served run has shown, as its result.json states it.
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace kafkasim::sim::apptest {

/// docs/results.md describes the fields of these two.
struct ObservedApplication {
  std::string name;
  std::vector<std::string> topics{}, acks{};
  bool lacks_idempotence = false, commits_in_transactions = false;
  std::int64_t connections = 0, transactions = 0;
  std::int64_t sent = 0, stored = 0, lost = 0, duplicated = 0, reordered = 0;
  std::int64_t extra_copies = 0, probable_retries = 0, resent = 0, equal_records = 0;
  std::int64_t abandoned_rejected = 0, abandoned_unfinished = 0;
  std::int64_t received = 0, offset_commits = 0, uncommitted_reads = 0, aborted_reads = 0, poll_timeouts = 0;

  /// The distinct records that are safe, or that count as `lost`.
  std::int64_t written() const { return stored - resent + lost; }
};

struct ObservedGroup {
  std::string name;
  std::optional<std::int64_t> skipped{}, processed{}, unprocessed{}, fetched{}, refetched{};
  bool has_uncommitted = false;
};

struct Observed {
  std::vector<ObservedApplication> applications;  // the first one is that of the command
  std::vector<ObservedGroup> groups;
  std::string failure;                           // how the command has failed; "" if it has succeeded
  bool has_idle_entry = false;                   // a timeline entry found nothing to act on
  std::vector<std::string> failed_expectations;  // their texts
  std::map<std::string, std::string> reasons;    // the reason of the first finding or event with each message id
};

/// Returns nothing if the file is missing or is not the result of a served run.
std::optional<Observed> read_observed(const std::filesystem::path& file);

}  // namespace kafkasim::sim::apptest
