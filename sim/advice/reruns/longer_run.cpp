#include "sim/advice/reruns/longer_run.hpp"

#include <algorithm>

#include "sim/advice/reruns/prevention.hpp"

namespace kafkasim::sim {
namespace {

Duration original_duration(const Reruns& reruns) {
  return std::max(reruns.before->traffic, reruns.scenario->duration.value_or(Duration{}));
}

// The factor by which the duration grows, for a limit that grows by the factor `growth`. If a run of that length takes
// too many events, a shorter one is used. The shorter run cannot confirm the change, but it can still refute it.
std::int64_t longer_run_factor(std::int64_t growth, const Result& original) {
  constexpr std::int64_t kMostFactorToRefute = 12;
  const auto factor_within_events = static_cast<std::int64_t>(kEventsOfLongerRun / (original.events + 1));
  const std::int64_t affordable = std::max(kLeastFactorOfLongerRun, factor_within_events);
  return growth <= affordable ? growth : std::min(affordable, kMostFactorToRefute);
}

// The wait or the lag in the longer run, if the symptom has returned there. The value must also clearly exceed that of
// the rerun with the normal duration, because an expectation may have accepted that value although it is still high.
std::optional<std::int64_t> returned_wait(const Symptom& symptom, const Remedy& remedy, const WhatIfRun& longer) {
  const bool has_returned = !is_reduced_enough(symptom, symptom.original_amount, longer.remaining) &&
                            is_noticeably_more(remedy.effect.remaining, longer.remaining);
  return has_returned ? std::optional{longer.remaining} : std::nullopt;
}

// The number of affected records in the longer run, if the symptom has returned there. That run is `factor` times as
// long as the original one.
//
// The records can return in a form that the symptom's metric does not count, so all records of the symptom's kind are
// checked too. For example, the original run has 100 such records, and the metric counts 90. The other 10 have other
// causes, which explain 40 records in a run of 4 times the length. If that run has 300, then 260 have returned.
std::optional<std::int64_t> returned_records(const Symptom& symptom, const Result& original, const WhatIfRun& longer,
                                             std::int64_t factor) {
  const std::int64_t from_other_causes =
      std::max<std::int64_t>(0, amount(original, symptom.kind, symptom.client) - symptom.original_amount);
  const std::int64_t in_any_form = amount(longer.result, symptom.kind, symptom.client) - from_other_causes * factor;
  const std::int64_t returned = symptom.expectation ? longer.remaining : std::max(longer.remaining, in_any_form);
  return is_reduced_enough(symptom, symptom.original_amount * factor, returned) ? std::nullopt
                                                                                : std::optional{returned};
}

}  // namespace

std::optional<Rerun> longer_rerun(const Reruns& reruns, const Remedy& remedy) {
  const bool raises_limit = remedy.proposal.growth > 1;
  if (!remedy.is<outcomes::Prevents>() || !raises_limit || reruns.symptom.original_amount == 0) return std::nullopt;
  Rerun rerun = reruns.with(remedy.proposal);
  rerun.duration = original_duration(reruns) * longer_run_factor(remedy.proposal.growth, *reruns.before);
  return rerun;
}

void try_longer_run(Reruns& reruns, Remedy& remedy) {
  const std::optional<Rerun> rerun = longer_rerun(reruns, remedy);
  if (!rerun) return;
  const WhatIfRun* const longer = reruns.get(*rerun);
  const bool has_finished = longer != nullptr && !longer->unfinished;
  const std::int64_t factor = rerun->duration / std::max<Duration>(original_duration(reruns), 1ms);
  const bool can_confirm = has_finished && factor >= remedy.proposal.growth;
  if (!can_confirm) remedy.confirmation.needed_run = original_duration(reruns) * remedy.proposal.growth;
  if (!has_finished) return;
  remedy.confirmation.longer_run = rerun->duration;

  const Symptom& symptom = reruns.symptom;
  const bool is_wait_or_lag = is_time(symptom.kind) || symptom.kind == SymptomKind::lag;
  const std::optional<std::int64_t> returned = is_wait_or_lag
                                                   ? returned_wait(symptom, remedy, *longer)
                                                   : returned_records(symptom, *reruns.before, *longer, factor);
  if (!returned) return;
  remedy.outcome = outcomes::Postpones{};
  remedy.effect.remaining = *returned;
}

}  // namespace kafkasim::sim
