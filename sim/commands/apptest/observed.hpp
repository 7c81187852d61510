// What one served run has shown, as its result.json states it.
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/record/result/figure_table.hpp"

namespace kafkasim::sim::apptest {

struct ObservedApplication : Figures<figure_table::kApplication> {
  std::string name;
  std::vector<std::string> topics, acks;

  /// The distinct records that are safe, or that count as `lost`.
  std::int64_t written() const { return (*this)["stored"] - (*this)["resent"] + (*this)["lost"]; }
};

struct ObservedGroup : Figures<figure_table::kRealGroup> {
  std::string name;
};

struct Observed {
  std::vector<ObservedApplication> applications;  // the first one is that of the command
  std::vector<ObservedGroup> groups;
  std::string failure;                           // how the command has failed; "" if it has succeeded
  bool has_idle_entry = false;                   // a timeline entry was not applied, or found nothing to act on
  std::vector<std::string> failed_expectations;  // the texts of the scenario's own
  std::map<std::string, std::string> reasons;    // the reason of the first finding or event with each message id
};

/// Returns nothing if the file is missing or is not the result of a served run.
std::optional<Observed> read_observed(const std::filesystem::path& file);

}  // namespace kafkasim::sim::apptest
