// To find the timeline entries that led to a symptom, `why` chooses suspects, reruns the scenario without them, and
// names them in its answer. This file has the functions on entries for those three steps.
#pragma once

#include <cstddef>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "core/base/time.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

struct Finding;
struct Result;

/// Names an entry for the user: "'crash: leader of orders-0'". If another entry has the same text, it adds the time
/// or the line.
std::string entry_text(const Scenario& scenario, const Entry& entry);
/// Names an entry inside a sentence: "the crash" if it is the only one with such a verb, and otherwise entry_text().
std::string entry_name(const Scenario& scenario, const Entry& entry);
/// The indices of a few entries that may have led to a finding: all that it blames, then the nearest in time.
std::vector<std::size_t> suspect_entries(const Scenario& scenario, const Result& result, const Finding& finding);
/// The scenario in which these entries do nothing. They keep their ids and times, so other entries can refer to them.
std::shared_ptr<const Scenario> without_entries(const Scenario& scenario, const std::set<std::size_t>& entries);

}  // namespace kafkasim::sim
