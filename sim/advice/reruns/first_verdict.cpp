// A rerun that has finished is judged in three steps:
// 1. A gain does not count if the faults no longer hit their targets.
// 2. The outcome follows from whether the symptom is prevented, and from what else the change does to the run.
// 3. A gain is refuted if the consumers still wait as long for their records, or longer.
#include "sim/advice/reruns/first_verdict.hpp"

#include <algorithm>

#include "sim/advice/reruns/prevention.hpp"
#include "sim/advice/reruns/remedy_effect.hpp"
#include "sim/advice/symptoms/measured_costs.hpp"

namespace kafkasim::sim {
namespace {

// Whether the change leaves more records pending, which means without a result at the end of the run. A run that is cut
// off has no settle phase, and always ends with some records in flight. In such a run, the added pending records count
// only if the symptom is failed records, and they replace more than half of those.
bool leaves_pending(const Symptom& symptom, const Result& before, const Result& after) {
  const std::int64_t added = pending_records(after) - pending_records(before);
  if (!after.cut_off) return added > 0;
  return symptom.kind == SymptomKind::failed && added > symptom.original_amount / 2;
}

// The records that are sent fall by more than a tenth, or fewer timeline entries take effect.
bool shrinks_the_run(const Symptom& symptom, const Result& before, const Result& after) {
  const std::int64_t sent_before = for_same_traffic(records_sent(before, symptom.client), before, after);
  const bool sends_less = records_sent(after, symptom.client) < sent_before - sent_before / 10;
  return sends_less || entries_applied(after) < entries_applied(before);
}

// The outcome of a change with which the metric no longer shows the symptom.
RemedyOutcome outcome_without_symptom(const Symptom& symptom, const Result& before, const Result& after) {
  if (shrinks_the_run(symptom, before, after)) return outcomes::ShrinksTheRun{};
  const bool is_loss = severity_of(symptom.kind) == SymptomSeverity::loss;
  if (leaves_pending(symptom, before, after) || (is_loss && receives_less(before, after, symptom.client)))
    return outcomes::Postpones{};
  std::optional<SymptomAmount> other = measured_costs(before, after, symptom).serious;
  if (!other) other = other_form_of(symptom, before, after);
  if (!other) return outcomes::Prevents{};
  const auto [kind, other_amount] = *other;
  return outcomes::CausesOtherSymptom{
      .kind = kind, .amount = other_amount, .figure = worse_figure(before, after, kind, symptom)};
}

// Shows that the symptom has grown. The message has the first of these that exists: the values of the symptom's
// expectation, a figure of the summary that is worse, or the symptom's metric.
Message grown_figure(const Symptom& symptom, const RemedyEffect& effect, const Result& before, const Result& after) {
  if (symptom.expectation)
    return {"fix.figure",
            {{"label", Message{"fix.label.expectation"}},
             {"from", effect.original_expectation_value},
             {"to", effect.expectation_value}}};
  if (Message figure = worse_figure(before, after, symptom.kind, symptom)) return figure;
  return {"fix.figure",
          {{"label", symptom.metric.expression()},
           {"from", amount_message(symptom.kind, effect.original_amount)},
           {"to", amount_message(symptom.kind, effect.remaining)}}};
}

// The outcome of a change with which the symptom remains.
RemedyOutcome outcome_with_symptom(const Symptom& symptom, const RemedyEffect& effect, const Result& before,
                                   const Result& after) {
  if (is_clearly_less(symptom, effect.original_amount, effect.remaining) && leaves_pending(symptom, before, after))
    return outcomes::Postpones{};
  if (effect.trend == SymptomTrend::worse) return outcomes::Worsens{grown_figure(symptom, effect, before, after)};
  if (effect.trend == SymptomTrend::clear_gain) return outcomes::Reduces{.raises_value = symptom.too_low};
  // The trend `no_gain` includes a slight growth. A metric that grows by more than 5 % is not reported as "no effect".
  constexpr std::int64_t kNoiseDivisor = 20;
  const bool metric_grows = effect.remaining - effect.original_amount > effect.original_amount / kNoiseDivisor;
  const bool reports_growth = metric_grows && effect.expectation_value.empty();
  if (effect.trend == SymptomTrend::no_gain && !reports_growth) return outcomes::HasNoEffect{};
  return outcomes::DoesNotSuffice{};
}

// The wait has fallen by at most a tenth.
bool wait_persists(const GroupWait& wait) { return wait.after >= wait.before - wait.before / 10; }

// Whether the symptom's metric can improve when records are delivered earlier, although they are processed no earlier.
bool measures_only_delivery(const Symptom& symptom) {
  if (symptom.kind == SymptomKind::pause || symptom.metric.name == "time_to_processed") return false;
  return is_time(symptom.kind) || symptom.kind == SymptomKind::lag;
}

// The backlog falls if the original one is noticeably larger than the new one.
bool backlog_falls(const Result& before, const Result& after) {
  return is_noticeably_more(largest_backlog(after), largest_backlog(before));
}

// Whether the metric improves only because poll() returns the records earlier.
bool only_fetches(const Remedy& remedy, const Symptom& symptom, const Result& before, const Result& after) {
  if (!measures_only_delivery(symptom)) return false;
  const bool adds_workers = remedy.proposal.change.path().key() == "workers";
  if (adds_workers && !backlog_falls(before, after)) return true;
  const std::optional<GroupWait>& wait = remedy.effect.remaining_wait;
  if (!wait || wait->group != symptom.client || symptom.expectation) return false;
  // A wait that is more than twice as long as the symptom belongs to another incident.
  const bool is_same_incident = wait->before.count() <= 2 * symptom.original_amount;
  return is_same_incident && wait_persists(*wait);
}

// Lowers the outcome, and discards the other gains of the rerun.
void refute(Remedy& remedy, RemedyOutcome outcome, SymptomTrend trend) {
  remedy.outcome = std::move(outcome);
  remedy.effect.trend = trend;
  remedy.effect.other_gain = {};
  remedy.effect.raises_throughput = false;
}

// If the change makes a failed expectation pass, the longer wait counts as another symptom.
RemedyOutcome outcome_with_longer_wait(const Symptom& symptom, const GroupWait& wait, bool is_symptom_prevented) {
  if (is_symptom_prevented && symptom.expectation)
    return outcomes::CausesOtherSymptom{.kind = SymptomKind::outage, .amount = wait.after.count(), .longer_wait = wait};
  return outcomes::LengthensWait{wait};
}

// A wait is judged by when the consumers have processed their records, whichever metric the reruns compare.
void judge_by_consumers(Remedy& remedy, const Symptom& symptom, const Result& before, const Result& after,
                        bool is_symptom_prevented) {
  if (const std::optional<GroupWait> wait = lengthened_wait(symptom, before, after)) {
    refute(remedy, outcome_with_longer_wait(symptom, *wait, is_symptom_prevented), SymptomTrend::worse);
    return;
  }
  std::optional<GroupWait>& remaining = remedy.effect.remaining_wait;
  if (is_longest_wait(symptom, before))
    remaining = remaining_wait(before, after, symptom.client, Duration{symptom.original_amount});
  if (only_fetches(remedy, symptom, before, after)) refute(remedy, outcomes::OnlyFetches{}, SymptomTrend::small_gain);
  // After a partial gain, only a wait that persists is worth a remark.
  if (!is_symptom_prevented && remaining && !wait_persists(*remaining)) remaining.reset();
}

}  // namespace

Remedy first_verdict(const Proposal& proposal, const Symptom& symptom, const Result& before, const WhatIfRun* after) {
  const auto unmeasured = [&](RemedyOutcome outcome) {
    return Remedy{
        .proposal = proposal, .outcome = std::move(outcome), .effect = {.original_amount = symptom.original_amount}};
  };
  if (proposal.is_already_set) return unmeasured(outcomes::AlreadySet{});
  if (after == nullptr) return unmeasured(outcomes::Rejected{});
  if (after->unfinished) return unmeasured(outcomes::Unfinished{});

  Remedy remedy{.proposal = proposal, .effect = effect_of(proposal, symptom, before, *after)};
  // A change that leaves the run identical has prevented nothing.
  const bool has_changed_run = after->result.fingerprint != before.fingerprint;
  const bool is_symptom_prevented = has_changed_run && is_prevented(symptom, symptom.original_amount, *after);
  const bool improves = is_symptom_prevented || remedy.effect.trend == SymptomTrend::clear_gain;
  const bool has_same_targets = std::ranges::includes(after->fault_targets, symptom.fault_targets);
  if ((improves || remedy.effect.other_gain) && !has_same_targets) {
    remedy.outcome = outcomes::AvoidsFault{};
    return remedy;
  }
  remedy.outcome = is_symptom_prevented ? outcome_without_symptom(symptom, before, after->result)
                                        : outcome_with_symptom(symptom, remedy.effect, before, after->result);
  const bool is_already_refuted = remedy.is<outcomes::ShrinksTheRun>() || remedy.is<outcomes::Postpones>();
  if (improves && !is_already_refuted) judge_by_consumers(remedy, symptom, before, after->result, is_symptom_prevented);
  return remedy;
}

}  // namespace kafkasim::sim
