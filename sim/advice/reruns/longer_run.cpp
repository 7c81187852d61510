#include "sim/advice/reruns/longer_run.hpp"

#include <algorithm>

#include "sim/advice/reruns/prevention.hpp"

namespace kafkasim::sim {
namespace {

Duration original_duration(const Reruns& reruns) {
  return std::max(reruns.before->traffic, reruns.scenario->duration.value_or(Duration{}));
}

// An expectation can accept a smaller gain than other fixes need, so the wait must also exceed that of the first rerun.
std::optional<std::int64_t> returned_wait(const Symptom& symptom, const Remedy& remedy, const WhatIfRun& after) {
  const bool has_returned = !is_reduced_enough(symptom, symptom.baseline, after.remaining) &&
                            is_noticeably_more(remedy.effect.remaining, after.remaining);
  return has_returned ? std::optional{after.remaining} : std::nullopt;
}

// The records can return with another form of the problem, which the metric does not count. The run is `factor` times
// as long as the original one.
std::optional<std::int64_t> returned_records(const Symptom& symptom, const Result& before, const WhatIfRun& after,
                                             std::int64_t factor) {
  const std::int64_t other_causes =
      std::max<std::int64_t>(0, amount(before, symptom.kind, symptom.client) - symptom.baseline);
  const std::int64_t in_any_form = amount(after.result, symptom.kind, symptom.client) - other_causes * factor;
  const std::int64_t left = symptom.expectation ? after.remaining : std::max(after.remaining, in_any_form);
  return is_reduced_enough(symptom, symptom.baseline * factor, left) ? std::nullopt : std::optional{left};
}

}  // namespace

// If the whole factor takes too many events, a shorter run can still refute the change.
std::optional<Rerun> longer_rerun(const Reruns& reruns, const Remedy& remedy) {
  constexpr std::int64_t kFactorToRefute = 12;
  const std::int64_t growth = remedy.proposal.growth;
  if (!remedy.is<outcomes::Prevents>() || growth < 2 || reruns.symptom.baseline == 0) return std::nullopt;
  const auto affordable =
      std::max<std::int64_t>(2, static_cast<std::int64_t>(kEventsOfLongerRun / (reruns.before->events + 1)));
  Rerun longer = reruns.with(remedy.proposal);
  longer.duration = original_duration(reruns) * (growth <= affordable ? growth : std::min(affordable, kFactorToRefute));
  return longer;
}

void try_longer_run(Reruns& reruns, Remedy& remedy) {
  const std::optional<Rerun> longer = longer_rerun(reruns, remedy);
  if (!longer) return;
  const WhatIfRun* const after = reruns.get(*longer);
  const bool has_run = after != nullptr && !after->unfinished;
  const std::int64_t factor = longer->duration / std::max<Duration>(original_duration(reruns), 1ms);
  if (!has_run || factor < remedy.proposal.growth)
    remedy.confirmation.needed_run = original_duration(reruns) * remedy.proposal.growth;
  if (!has_run) return;
  remedy.confirmation.longer_run = longer->duration;

  const Symptom& symptom = reruns.symptom;
  const std::optional<std::int64_t> returned = is_time(symptom.kind) || symptom.kind == SymptomKind::lag
                                                   ? returned_wait(symptom, remedy, *after)
                                                   : returned_records(symptom, *reruns.before, *after, factor);
  if (!returned) return;
  remedy.outcome = outcomes::Postpones{};
  remedy.effect.remaining = *returned;
}

}  // namespace kafkasim::sim
