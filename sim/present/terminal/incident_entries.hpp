// Lines up the incidents of the variants of a scenario, and folds their repeats.
#pragma once

#include <vector>

#include "sim/present/terminal/summary_text.hpp"
#include "sim/record/result/incident.hpp"

namespace kafkasim::sim {

/// Incidents that share an entry of the section Result.
struct IncidentEntry {
  std::vector<std::vector<const Incident*>> by_variant;  // each list is in the order of time, and may be empty
  Span span{};
  std::int64_t rank = 0;
};

/// Incidents of different variants share an entry if they overlap or follow the same event. Three or more entries with
/// the same figures and causes become one. Start-ups have no entry.
std::vector<IncidentEntry> incident_entries(const std::vector<Result>& variants);

/// A line of the section Result, before it is wrapped.
struct ResultLine {
  std::string text;
  std::size_t indent = 4;
  bool is_statement = false;
  std::string cells{};  // the columns of a grid, which stand before the text
};

/// incident_grid.cpp: the figures of the entry. `clients` receives those that have a row.
std::vector<ResultLine> incident_grid(const std::vector<Result>& variants, const IncidentEntry& entry,
                                      const TextOptions& options, std::vector<Message>& clients);
/// incident_text.cpp: the heading, the grid and the sentences.
std::vector<ResultLine> incident_lines(const std::vector<Result>& variants, const IncidentEntry& entry,
                                       const TextOptions& options);

}  // namespace kafkasim::sim
