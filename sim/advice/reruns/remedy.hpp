// A proposed change, and what its reruns have shown.
//
// The first rerun of a change has the seed of the original run. A change that helps there is confirmed with a longer
// run, with runs in which the faults strike other targets, and with extra seeds, which differ from the original seed.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "sim/advice/fixes/proposal.hpp"
#include "sim/advice/symptoms/consumer_wait.hpp"
#include "sim/advice/symptoms/run_totals.hpp"

namespace kafkasim::sim {

/// The outcomes in groups, from the best to the worst. The JSON of `why` names these groups.
enum class OutcomeGroup : std::uint8_t {
  prevents,
  sometimes,
  no_help,
  other_symptom,
  inconclusive,
  postponed,
  unfinished,
  rejected,
  already_set
};

namespace outcomes {

/// The symptom is gone with the original seed, with all other targets, and with each extra seed that shows it.
struct Prevents {};
/// The symptom is gone with the original seed, but the extra seeds or the longer run have not confirmed that.
struct PreventsSometimes {};

/// The change removes a notable part of the symptom.
struct Reduces {
  bool raises_value = false;  // the symptom is an expectation whose value is too low, so the gain is a rise
};
/// The change helps, but not if the faults strike other machines.
struct DependsOnTarget {
  Message target;  // names these machines; the printer adds the arguments `before` and `value`
};
/// The symptom changes, but not by enough.
struct DoesNotSuffice {};
/// The symptom stays about the same.
struct HasNoEffect {};
/// The metric improves only because poll() returns the records earlier. Their processing ends just as late.
struct OnlyFetches {};
/// The symptom grows clearly.
struct Worsens {
  Message figure;  // the value that has grown, without and with the change
};
/// The metric improves, but a group waits longer for its records.
struct LengthensWait {
  GroupWait wait;
};

/// The symptom is gone, and an equally serious one occurs instead.
struct CausesOtherSymptom {
  SymptomKind kind{};
  std::int64_t amount = 0;
  Message figure{};                        // the figure of the summary that shows the other symptom, or empty
  std::optional<GroupWait> longer_wait{};  // set if the other symptom is a longer wait of a group
};

/// A fault no longer hits its target, so the rerun says nothing about the symptom.
struct AvoidsFault {};
/// The producers send less, or a timeline entry no longer fires.
struct ShrinksTheRun {};
/// The symptom returns in a longer run, or its records are still pending.
struct Postpones {};
/// The rerun exceeded its budget.
struct Unfinished {};
/// The scenario is invalid with the change.
struct Rejected {};
/// The scenario already has the proposed value, so there is no rerun.
struct AlreadySet {};

}  // namespace outcomes

using RemedyOutcome =
    std::variant<outcomes::Prevents, outcomes::PreventsSometimes, outcomes::Reduces, outcomes::DependsOnTarget,
                 outcomes::DoesNotSuffice, outcomes::HasNoEffect, outcomes::OnlyFetches, outcomes::Worsens,
                 outcomes::LengthensWait, outcomes::CausesOtherSymptom, outcomes::AvoidsFault, outcomes::ShrinksTheRun,
                 outcomes::Postpones, outcomes::Unfinished, outcomes::Rejected, outcomes::AlreadySet>;

/// How a change moves the symptom.
enum class SymptomTrend : std::uint8_t { worse, no_gain, small_gain, clear_gain };

/// The rerun with the original seed, compared with the original run.
struct RemedyEffect {
  // The effect on the symptom:
  std::int64_t original_amount = 0, remaining = 0;                // the symptom's metric without and with the change
  std::string original_expectation_value{}, expectation_value{};  // the expectation's value without and with the change
  SymptomTrend trend = SymptomTrend::small_gain;

  // What the change costs, or leaves unsolved:
  ProducerPerformance before{}, after{};      // without and with the change
  std::vector<Message> costs{};               // for each client, the worst measurement that gets worse
  std::optional<GroupWait> remaining_wait{};  // the metric improves, but a group still waits

  // What else the change improves:
  bool raises_throughput = false;  // the symptom is a latency, and more than twice the records are written
  /// A gain that the longest wait does not show, such as fewer rebalances, or empty. The printer adds the argument
  /// `outcome`.
  Message other_gain{};
};

/// Counts the extra seeds that show the symptom without the change, by their result with the change.
struct SeedCounts {
  std::size_t wanted = 0;      // the number of seeds that were searched for
  std::size_t tested = 0;      // the seeds that were run with the change
  std::size_t prevented = 0;   // the symptom is gone, and no other problem replaces it
  std::size_t lower = 0;       // the metric is lower, by is_a_gain()
  std::size_t reduced = 0;     // the metric is lower by is_clearly_less(); these seeds also count as `lower`
  std::int64_t most_left = 0;  // the highest metric among the seeds that count as `lower`
};

/// The further reruns of a change that has helped.
struct RemedyConfirmation {
  Duration longer_run{};    // the duration of the longer run, if one was needed
  Duration needed_run{};    // if the longer run was too short or did not finish, the duration it needs; else 0
  std::size_t targets = 0;  // the number of other fault targets with which the change helps
  SeedCounts seeds{};       // set only if the change prevents the symptom with the original seed
  /// The change was tested only in focused runs, which leave out the load while the cluster is healthy.
  bool lacks_whole_run = false;
};

struct Remedy {
  Proposal proposal;
  RemedyOutcome outcome = outcomes::Rejected{};
  RemedyEffect effect{};
  RemedyConfirmation confirmation{};

  template <class Outcome>
  bool is() const {
    return std::holds_alternative<Outcome>(outcome);
  }
  OutcomeGroup group() const;
  /// The symptom is gone with the original seed, and no further rerun has refuted that.
  bool removes_symptom() const { return is<outcomes::Prevents>() || is<outcomes::PreventsSometimes>(); }
  bool is_worse() const { return effect.trend == SymptomTrend::worse; }
  /// Most extra seeds keep the symptom, and some do not even reduce it.
  bool helps_by_chance() const;
};

}  // namespace kafkasim::sim
