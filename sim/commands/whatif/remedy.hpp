// Evaluates candidate remedies. It reruns the scenario with one change at a time, first with the original seed and then
// with extra seeds.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/commands/whatif/config_change.hpp"
#include "sim/commands/whatif/consumer_wait.hpp"
#include "sim/commands/whatif/what_if_run.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

/// The latency and availability that a producer gets in a run. A remedy often makes them worse.
struct ProducerCost {
  Duration latency{};         // the p99 latency of acknowledgements
  Duration longest_outage{};  // the longest write outage
  std::int64_t acked = 0;
};

/// A candidate change and the result of testing it.
struct Remedy {
  /// The order is from the best outcome to the worst.
  enum class Outcome : std::uint8_t {
    prevents,   // with the original seed, and with every extra seed that shows the symptom
    sometimes,  // with the original seed, but not with all extra seeds, or no extra seed shows the symptom
    no_help,
    other_symptom,  // an equally serious symptom occurs instead
    inconclusive,   // the change reduces the traffic, keeps a fault from firing, or takes its target away
    postponed,      // the symptom returns in a longer run, or its records are still pending
    unfinished,     // the run exceeded its budget
    rejected,       // the scenario is invalid with the change
    already_set     // the scenario has this value already
  } outcome = Outcome::no_help;
  ConfigChange change;
  std::int64_t baseline = 0, remaining = 0;  // the symptom's metric without and with the change, with the original seed
  bool partly_reduced = false;               // for no_help: the change removes a notable part of the symptom
  std::string expectation_baseline{}, expectation_value{};  // the values of the symptom's expectation
  SymptomKind other_kind{};                                 // the symptom that occurs instead
  std::int64_t other_amount = 0;                            // the amount of that symptom
  Message worse_figure{};     // shows that symptom or `is_worse`; for the former it can be empty
  bool avoids_fault = false;  // for inconclusive: a fault no longer hits what it hit
  bool only_fetches = false;  // for no_help: the metric improves, but the records are processed no earlier
  std::size_t seeds_prevented = 0, seeds_tested = 0;  // counts of the extra seeds that show the symptom
  std::size_t seeds_lower = 0, seeds_reduced = 0;     // those in which it is less, and clearly less
  std::int64_t most_left = 0;                         // of the symptom in the former
  std::size_t seeds_wanted = 0;                       // the number of extra seeds that were searched for
  Duration extended_duration{};                       // the duration of the longer run, if one was needed
  bool is_unconfirmed = false;                        // it has helped in focused runs, and no whole run has tested it
  ProducerCost before, after;                         // without and with the change, with the original seed
  std::vector<Message> costs{};                       // for each client, the worst measurement that gets worse
  bool is_worse = false;                              // for no_help: the symptom clearly grows
  bool raises_throughput = false;  // for no_help: the latency remains, but at least twice the records are written
  bool should_rise = false;        // the value of the symptom's expectation is too low
  std::optional<GroupWait> longer_wait{};     // the metric improves, but a group waits longer for its records
  std::optional<GroupWait> remaining_wait{};  // the metric improves, but a group still waits
  /// A gain that the longest wait does not show, or empty. The message lacks its argument `outcome`.
  Message other_gain{};

  bool helps_by_chance() const { return 2 * seeds_prevented < seeds_tested && seeds_reduced < seeds_tested; }
};

/// The scenario that what-if runs start from, and the effort to spend on them.
struct WhatIfPlan {
  std::string file;               // the path of the scenario
  std::vector<std::string> sets;  // the --set options, as PATH=VALUE
  std::string variant;            // empty if the file has no variants
  std::uint64_t seed = 1;
  std::size_t extra_seeds = 4;  // the number of extra seeds, each of which must show the symptom
  std::size_t jobs = 1;         // threads
  std::function<bool()> go_on;  // called in the caller's thread; returns false to stop
  /// The first and last seed to search. The default is the seeds after `seed`.
  std::optional<std::pair<std::uint64_t, std::uint64_t>> extra_seed_range{};
  std::optional<std::vector<LoadPause>> focus{};  // for Scenario::focus of each run
  SearchBudget* budget = nullptr;                 // null for a search without a limit

  /// How many of the `wanted` runs like this one the budget allows. It notes if these are fewer.
  std::size_t affordable(std::size_t wanted, const Result& run) const;
};

/// Gives `plan` the budget of a search that a user waits for, less the work that is `done`, and as many extra seeds as
/// fit into it. `run` is the result without a change.
void limit_search(WhatIfPlan& plan, SearchBudget& budget, std::int64_t done, const Result& run);

/// Whether a symptom counts as prevented, given its amounts without and with a change. Lost or reordered records must
/// be gone completely. 5% of duplicates may remain. A wait must fall below half, and latency or lag below a quarter.
bool is_reduced_enough(const Symptom& symptom, std::int64_t amount_before, std::int64_t remaining);

/// The outcome of a run without some timeline entries.
struct EntryTrial {
  std::optional<std::int64_t> remaining{};  // the symptom's metric; none if the run did not finish
  bool removes_symptom = false;             // as a fix would have to
  bool has_side_effects = false;            // another serious problem occurs, or a group receives nothing
  std::string expectation_value{};          // of the symptom's expectation
};

/// Returns one outcome for each set of entries. After an interrupt or beyond the budget, the runs count as
/// unfinished.
std::vector<EntryTrial> try_without(const WhatIfPlan& plan, const Scenario& scenario, const Result& before,
                                    const Symptom& symptom, const std::vector<std::set<std::size_t>>& removals);

/// The runs without a change of the extra seeds that show the symptom. The first change that helps needs them.
using AffectedSeeds = std::optional<std::vector<WhatIfRun>>;

/// Returns one result for each change, in order. `before` is the result of the run without a change. Returns an empty
/// list after an interrupt. The calls for one symptom share `seeds`.
std::vector<Remedy> try_changes(const WhatIfPlan& plan, const Result& before, const Symptom& symptom,
                                const std::vector<ConfigChange>& changes, AffectedSeeds& seeds);

}  // namespace kafkasim::sim
