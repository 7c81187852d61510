// What one served run has shown, as its result.json states it.
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/apptest/run_log.hpp"
#include "sim/record/result/outside_figures.hpp"
#include "sim/record/result/result_fields.hpp"
#include "sim/serve/server/outcome.hpp"
#include "sim/serve/server/process_options.hpp"

namespace kafkasim::sim::apptest {

struct ObservedTopic : OutputFigures {
  std::string name;
};

struct ObservedApplication : Figures<result_fields::kApplication> {
  std::string name;
  std::vector<std::string> topics, acks, libraries, groups;
  std::vector<ObservedTopic> outputs;  // it is empty if there are many topics
  double last_work_s = 0, processing_s = 0;

  /// The distinct records that are safe, or that count as `lost`.
  std::int64_t written() const { return (*this)["stored"] - (*this)["resent"] + (*this)["lost"]; }
  /// The stored records that equal an earlier one, without the `extra_copies` of recognized retries.
  std::int64_t equal_copies() const;
  bool has_group(const std::string& group) const;
  /// It is the worker, and uses no transactions. Its input can be redelivered or retried after a fault.
  bool is_at_least_once_worker() const;
  /// Null if it has not written to this topic.
  const ObservedTopic* output(const std::string& topic) const;
};

struct ObservedGroup : Figures<result_fields::kRealGroup> {
  std::string name;

  /// The fetched records that it has neither committed nor written a witness line for.
  std::int64_t unfinished() const;
};

struct Observed {
  std::vector<ObservedApplication>
      applications;  // without feed and check; the first one is that of the command, if any
  std::vector<ObservedGroup> groups;  // of these applications
  std::int64_t fed = 0;  // records
  double last_fed_s = 0;
  wire::RunOutcome outcome;
  bool has_restarted_worker = false;             // after it had exited, or had left members behind
  bool has_failed_worker = false;                // it was restarted after a status other than 0
  std::optional<double> fault_at;                // of the first entry that was applied, in seconds
  bool has_idle_entry = false;                   // a timeline entry was not applied, or found nothing to act on
  std::vector<std::string> failed_expectations;  // the texts of the scenario's own
  std::map<std::string, std::string> reasons;    // by "KEY " and "KEY TOPIC"; KEY is a metric or a type of occurrence
  // The caller sets these:
  RunLog log;
  std::optional<Duration> timed_out;  // the limit that the run has exceeded
  std::int64_t witnessed = 0;         // the distinct records of the feed that the witness file names

  /// Null if there is none with this name.
  const ObservedApplication* find(std::string_view name) const;
  /// The records that the feed and the other applications have stored.
  std::int64_t input_of(std::size_t application) const;
  /// The sum over the groups of this application.
  std::int64_t of_groups(const ObservedApplication& application, ObservedGroup::Key figure) const;
  /// It has fetched the last input of some partitions and committed all that it has fetched, but others are unread.
  bool neglects_partitions(const ObservedApplication& application) const;
  /// The outcome of the worker, or else that of one of its earlier processes.
  std::string worker_failure() const;
};

/// Returns nothing if the file is missing or is not the result of a served run.
std::optional<Observed> read_observed(const std::filesystem::path& file, const wire::ProcessOptions& processes);
/// The value for Observed::witnessed. It needs no group, so it also covers a consumer without one.
std::int64_t count_witnessed(const std::filesystem::path& file, const wire::ProcessOptions& processes);

}  // namespace kafkasim::sim::apptest
