// A proposed change, and what its reruns have shown.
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

/// The outcomes in groups, from the best to the worst. The JSON of `why` names these.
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
/// It is gone with the original seed, but the extra seeds or the longer run have not confirmed that.
struct PreventsSometimes {};

/// The change removes a notable part of the symptom.
struct Reduces {
  bool raises_value = false;  // of an expectation whose value is too low
};
/// It helps, but not if the faults strike other machines.
struct DependsOnTarget {
  Message target;  // it lacks the arguments `before` and `value`
};
/// The symptom changes, but not by enough.
struct DoesNotSuffice {};
struct HasNoEffect {};
/// The metric improves only because poll() returns the records earlier. They are processed just as late.
struct OnlyFetches {};
struct Worsens {
  Message figure;
};
/// The metric improves, but a group waits longer for its records.
struct LengthensWait {
  GroupWait wait;
};

/// The symptom is gone, and an equally serious one occurs instead.
struct CausesOtherSymptom {
  SymptomKind kind{};
  std::int64_t amount = 0;
  Message figure{};                        // it can be empty
  std::optional<GroupWait> longer_wait{};  // if that is the other symptom
};

/// A fault no longer hits what it hit.
struct AvoidsFault {};
/// The producers send less, or a timeline entry no longer fires.
struct ShrinksTheRun {};
/// The symptom returns in a longer run, or its records are still pending.
struct Postpones {};
/// The rerun exceeded its budget.
struct Unfinished {};
/// The scenario is invalid with the change.
struct Rejected {};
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
  std::int64_t baseline = 0, remaining = 0;                 // the symptom's metric without and with the change
  std::string expectation_baseline{}, expectation_value{};  // the values of the symptom's expectation
  SymptomTrend trend = SymptomTrend::small_gain;
  ProducerCost before{}, after{};
  std::vector<Message> costs{};               // for each client, the worst measurement that gets worse
  std::optional<GroupWait> remaining_wait{};  // the metric improves, but a group still waits
  bool raises_throughput = false;             // the symptom is a latency, and at least twice the records are written
  /// A gain that the longest wait does not show, or empty. The message lacks its argument `outcome`.
  Message other_gain{};
};

/// The reruns with the extra seeds that show the symptom.
struct SeedCounts {
  std::size_t wanted = 0;  // the number of seeds that were searched for
  std::size_t tested = 0;
  std::size_t prevented = 0;
  std::size_t lower = 0;       // the symptom is less
  std::size_t reduced = 0;     // it is clearly less
  std::int64_t most_left = 0;  // of the symptom, with the seeds that count as `lower`
};

/// The further reruns of a change that has helped.
struct RemedyConfirmation {
  Duration longer_run{};         // the duration of the longer run, if one was needed
  Duration needed_run{};         // the duration that it should have had, if it could not be so long
  std::size_t targets = 0;       // the other targets of the faults with which the change helps
  SeedCounts seeds{};            // only if it prevents the symptom with the original seed
  bool lacks_whole_run = false;  // it has helped in focused runs, and no whole run has tested it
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
  bool removes_symptom() const { return group() <= OutcomeGroup::sometimes; }
  bool is_worse() const { return effect.trend == SymptomTrend::worse; }
  /// Most extra seeds keep the symptom, and some do not even reduce it.
  bool helps_by_chance() const;
};

}  // namespace kafkasim::sim
