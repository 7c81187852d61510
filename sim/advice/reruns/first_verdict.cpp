#include "sim/advice/reruns/first_verdict.hpp"

#include <algorithm>

#include "sim/advice/reruns/prevention.hpp"
#include "sim/advice/reruns/remedy_effect.hpp"
#include "sim/advice/symptoms/measured_costs.hpp"

namespace kafkasim::sim {
namespace {

// A run without a settle phase always ends with some records in flight.
bool leaves_pending(const Symptom& symptom, const Result& before, const Result& after) {
  const std::int64_t added = pending_records(after) - pending_records(before);
  return after.cut_off ? symptom.kind == SymptomKind::failed && added > symptom.baseline / 2 : added > 0;
}

// The outcome of a change with which the metric no longer shows the symptom.
RemedyOutcome outcome_without_symptom(const Symptom& symptom, const Result& before, const Result& after) {
  const std::int64_t sent_before = for_same_traffic(records_sent(before, symptom.client), before, after);
  if (records_sent(after, symptom.client) < sent_before - sent_before / 10 ||
      entries_applied(after) < entries_applied(before))
    return outcomes::ShrinksTheRun{};
  const bool is_loss = severity_of(symptom.kind) == SymptomSeverity::loss;
  if (leaves_pending(symptom, before, after) || (is_loss && receives_less(before, after, symptom.client)))
    return outcomes::Postpones{};
  std::optional<SymptomAmount> other = measured_costs(before, after, symptom).serious;
  if (!other) other = other_form_of(symptom, before, after);
  if (!other) return outcomes::Prevents{};
  const auto [kind, other_amount] = *other;
  return outcomes::CausesOtherSymptom{kind, other_amount, worse_figure(before, after, kind, symptom)};
}

// The row of the table that shows that the symptom has grown, or else the value that the reruns compare.
Message grown_figure(const Symptom& symptom, const RemedyEffect& effect, const Result& before, const Result& after) {
  if (symptom.expectation)
    return {"fix.figure",
            {{"label", Message{"fix.label.expectation"}},
             {"from", effect.expectation_baseline},
             {"to", effect.expectation_value}}};
  if (Message figure = worse_figure(before, after, symptom.kind, symptom)) return figure;
  return {"fix.figure",
          {{"label", symptom.metric.expression()},
           {"from", amount_message(symptom.kind, effect.baseline)},
           {"to", amount_message(symptom.kind, effect.remaining)}}};
}

// The outcome of a change with which the symptom remains.
RemedyOutcome outcome_with_symptom(const Symptom& symptom, const RemedyEffect& effect, const Result& before,
                                   const Result& after) {
  if (is_clearly_less(symptom, effect.baseline, effect.remaining) && leaves_pending(symptom, before, after))
    return outcomes::Postpones{};
  if (effect.trend == SymptomTrend::worse) return outcomes::Worsens{grown_figure(symptom, effect, before, after)};
  if (effect.trend == SymptomTrend::clear_gain) return outcomes::Reduces{symptom.too_low};
  // A value that grows by 5 % is an effect too.
  const bool grows = effect.expectation_value.empty() && effect.remaining - effect.baseline > effect.baseline / 20;
  if (effect.trend == SymptomTrend::no_gain && !grows) return outcomes::HasNoEffect{};
  return outcomes::DoesNotSuffice{};
}

// The wait has fallen by less than a tenth.
bool stays(const GroupWait& wait) { return wait.after >= wait.before - wait.before / 10; }

// Whether the metric improves only because poll() returns the records earlier.
bool only_fetches(const Remedy& remedy, const Symptom& symptom, const Result& before, const Result& after) {
  const bool measures_delivery = (is_time(symptom.kind) || symptom.kind == SymptomKind::lag) &&
                                 symptom.kind != SymptomKind::pause && symptom.metric.name != "time_to_processed";
  if (!measures_delivery) return false;
  const bool adds_workers = remedy.proposal.change.path().key() == "workers";
  if (adds_workers && !is_noticeably_more(largest_backlog(after), largest_backlog(before))) return true;
  const std::optional<GroupWait>& wait = remedy.effect.remaining_wait;
  // A much longer wait belongs to another incident.
  return wait && wait->group == symptom.client && !symptom.expectation &&
         wait->before.count() <= 2 * symptom.baseline && stays(*wait);
}

// The gains of the first rerun do not count with such an outcome.
void refute(Remedy& remedy, RemedyOutcome outcome, SymptomTrend trend) {
  remedy.outcome = std::move(outcome);
  remedy.effect.trend = trend;
  remedy.effect.other_gain = {};
  remedy.effect.raises_throughput = false;
}

// A wait is judged by when the consumers have processed their records, whichever metric the reruns compare.
void judge_by_consumers(Remedy& remedy, const Symptom& symptom, const Result& before, const Result& after, bool gone) {
  if (const std::optional<GroupWait> wait = lengthened_wait(symptom, before, after)) {
    const outcomes::CausesOtherSymptom other{SymptomKind::outage, wait->after.count(), {}, wait};
    const bool passes = gone && symptom.expectation;
    return refute(remedy, passes ? RemedyOutcome{other} : outcomes::LengthensWait{*wait}, SymptomTrend::worse);
  }
  std::optional<GroupWait>& remaining = remedy.effect.remaining_wait;
  if (is_longest_wait(symptom, before))
    remaining = remaining_wait(before, after, symptom.client, Duration{symptom.baseline});
  if (only_fetches(remedy, symptom, before, after)) refute(remedy, outcomes::OnlyFetches{}, SymptomTrend::small_gain);
  // After a partial gain, only a wait that stays is worth a remark.
  if (!gone && remaining && !stays(*remaining)) remaining.reset();
}

}  // namespace

Remedy first_verdict(const Proposal& proposal, const Symptom& symptom, const Result& before, const WhatIfRun* after) {
  if (proposal.is_already_set) return {proposal, outcomes::AlreadySet{}, {.baseline = symptom.baseline}};
  if (after == nullptr) return {proposal, outcomes::Rejected{}, {.baseline = symptom.baseline}};
  if (after->unfinished) return {proposal, outcomes::Unfinished{}, {.baseline = symptom.baseline}};

  Remedy remedy{.proposal = proposal, .effect = effect_of(proposal, symptom, before, *after)};
  const bool has_changed_run = after->result.fingerprint != before.fingerprint;
  const bool gone = has_changed_run && is_gone(symptom, symptom.baseline, *after);
  const bool improves = gone || remedy.effect.trend == SymptomTrend::clear_gain;
  const bool has_same_targets = std::ranges::includes(after->fault_targets, symptom.fault_targets);
  if ((improves || remedy.effect.other_gain) && !has_same_targets) {
    remedy.outcome = outcomes::AvoidsFault{};
    return remedy;
  }
  remedy.outcome = gone ? outcome_without_symptom(symptom, before, after->result)
                        : outcome_with_symptom(symptom, remedy.effect, before, after->result);
  if (improves && !remedy.is<outcomes::ShrinksTheRun>() && !remedy.is<outcomes::Postpones>())
    judge_by_consumers(remedy, symptom, before, after->result, gone);
  return remedy;
}

}  // namespace kafkasim::sim
