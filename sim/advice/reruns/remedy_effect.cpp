#include "sim/advice/reruns/remedy_effect.hpp"

#include <utility>

#include "sim/advice/reruns/prevention.hpp"
#include "sim/advice/symptoms/measured_costs.hpp"
#include "sim/record/result/start_up.hpp"

namespace kafkasim::sim {
namespace {

SymptomTrend trend_of_metric(const Symptom& symptom, std::int64_t remaining) {
  if (is_clearly_worse(symptom.kind, symptom.baseline, remaining)) return SymptomTrend::worse;
  if (!is_a_gain(symptom.baseline, remaining)) return SymptomTrend::no_gain;
  return is_clearly_less(symptom, symptom.baseline, remaining) ? SymptomTrend::clear_gain : SymptomTrend::small_gain;
}

// The answer prints the values of the expectation, so they decide whether a change improves or worsens it. A clear gain
// also needs one of the metric.
SymptomTrend trend_of_expectation(const Symptom& symptom, const Result& before, const WhatIfRun& after) {
  const ExpectationResult* original = expectation_of(before, symptom);
  const ExpectationResult* changed = expectation_of(after.result, symptom);
  if (original == nullptr || changed == nullptr || !original->measured.is_number() || !changed->measured.is_number())
    return SymptomTrend::small_gain;
  std::int64_t from = original->measured.number / original->measured.divisor;
  std::int64_t to = changed->measured.number / changed->measured.divisor;
  if (symptom.too_low) std::swap(from, to);
  const bool has_unit_of_kind = is_time(symptom.kind) == (original->measured.kind == Value::Kind::duration);
  if (has_unit_of_kind ? is_clearly_worse(symptom.kind, from, to) : is_noticeably_more(from, to))
    return SymptomTrend::worse;
  if (!is_a_gain(from, to)) return SymptomTrend::no_gain;
  return is_clearly_less(symptom, symptom.baseline, after.remaining) ? SymptomTrend::clear_gain
                                                                     : SymptomTrend::small_gain;
}

// The p99 of the time until processing ends, if it was close to the longest wait and is at least halved.
Message earlier_processing(const Symptom& symptom, const Result& before, const Result& after) {
  const StartUpFigures* original = find_figures(before.start_ups, symptom.client);
  const StartUpFigures* changed = find_figures(after.start_ups, symptom.client);
  if (!is_longest_wait(symptom, before) || original == nullptr || changed == nullptr) return {};
  const LatencyFigures &from = original->time_to_processed, &to = changed->time_to_processed;
  const std::int64_t count = for_same_traffic(from.count, before, after);
  if (2 * from.p99.count() < symptom.baseline || 2 * to.p99 > from.p99 || to.count < count - count / 100) return {};
  const FigureValue value{Figure::p99_time_to_processed, ClientRole::group, symptom.client, to.p99.count()};
  return {"fix.most-earlier", {{"figure", change_message({value, from.p99.count()})}}};
}

// An incremental rebalance stops fewer partitions, static members avoid rebalances, and worker threads let other
// records pass a slow one. The longest wait shows none of that.
Message other_gain(const Symptom& symptom, const Result& before, const Result& after) {
  if (!is_time(symptom.kind) || reads_nothing(symptom, after)) return {};
  const Duration original = total_pause(before, symptom.client);
  const Duration changed = total_pause(after, symptom.client);
  if (original.count() < symptom.baseline) return earlier_processing(symptom, before, after);
  if (2 * changed < original) return {"fix.total-pause", {{"before", original}, {"after", changed}}};
  const std::int64_t rebalances = rebalance_count(before, symptom.client);
  const std::int64_t remaining = rebalance_count(after, symptom.client);
  if (rebalances <= 1 || 2 * remaining >= rebalances) return {};
  return {"fix.fewer-rebalances", {{"before", rebalances}, {"after", remaining}}};
}

bool throttles_replication(const Change& change) {
  const Node* settings = change.value().find("set");  // of a new timeline entry
  return change.path().ends_with_words("throttled.rate") ||
         (settings != nullptr && settings->find("follower.replication.throttled.rate") != nullptr);
}

}  // namespace

RemedyEffect effect_of(const Proposal& proposal, const Symptom& symptom, const Result& before, const WhatIfRun& after) {
  RemedyEffect effect{.baseline = symptom.baseline,
                      .remaining = after.remaining,
                      .expectation_baseline = expectation_value(before, symptom),
                      .expectation_value = expectation_value(after.result, symptom),
                      .trend = symptom.expectation ? trend_of_expectation(symptom, before, after)
                                                   : trend_of_metric(symptom, after.remaining),
                      .before = producer_cost(before, symptom.client),
                      .after = producer_cost(after.result, symptom.client),
                      .costs = measured_costs(before, after.result, symptom).statements,
                      .other_gain = other_gain(symptom, before, after.result)};
  effect.raises_throughput = symptom.kind == SymptomKind::latency && effect.after.acked > 2 * effect.before.acked;
  // A throttled follower returns to the ISR later, which no figure of the table shows.
  const Duration from = longest_under_replication(before), to = longest_under_replication(after.result);
  if (throttles_replication(proposal.change) && to > from + 1s)
    effect.costs.push_back({"fix.under-replicated", {{"before", from}, {"after", to}}});
  return effect;
}

}  // namespace kafkasim::sim
