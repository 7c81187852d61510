// Evaluates candidate remedies. It reruns the scenario with one change at a time, first with the original seed and then
// with a longer run, other targets of the faults, and extra seeds.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/advice/fixes/config_change.hpp"
#include "sim/advice/reruns/reruns.hpp"
#include "sim/advice/symptoms/consumer_wait.hpp"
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
    prevents,   // with the original seed, all other targets, and every extra seed that shows the symptom
    sometimes,  // as above, but the extra seeds or the longer run have not confirmed it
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
  Duration needed_duration{};                         // of that run, if it could not be so long
  std::size_t targets_tested = 0;                     // the other targets of the faults with which it helps
  Message failed_target{};   // for no_help: the faults' target with which it does not; it lacks `before` and `value`
  bool has_no_gain = false;  // for no_help: the measure is less than 5 % better, and not clearly worse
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

/// Whether a symptom counts as prevented, given its amounts without and with a change. Lost or reordered records must
/// be gone completely. 5% of duplicates may remain. A wait must fall below half, and latency or lag below a quarter.
bool is_reduced_enough(const Symptom& symptom, std::int64_t amount_before, std::int64_t remaining);

/// The outcome of a run without some timeline entries.
struct EntryTrial {
  std::optional<std::int64_t> remaining{};  // the symptom's metric; none if the run did not finish
  bool removes_symptom = false;             // as a fix would have to
  bool has_side_effects = false;            // another serious problem occurs, or a group receives nothing
  std::string expectation_value{};          // of the symptom's expectation
  bool is_similar = false;                  // the metric and the sum of the pauses differ by less than a tenth
};

/// Returns one outcome for each set of entries. Beyond the budget, the runs count as unfinished.
std::vector<EntryTrial> try_without(Reruns& reruns, const std::vector<std::set<std::size_t>>& removals);

/// The runs without a change of the extra seeds that show the symptom. The first change that helps needs them.
using AffectedSeeds = std::optional<std::vector<const WhatIfRun*>>;

/// Returns one result for each change, in order. The calls for one symptom share `seeds`.
std::vector<Remedy> try_changes(Reruns& reruns, const std::vector<ConfigChange>& changes, AffectedSeeds& seeds);

}  // namespace kafkasim::sim
