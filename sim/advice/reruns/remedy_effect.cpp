#include "sim/advice/reruns/remedy_effect.hpp"

#include "sim/advice/reruns/prevention.hpp"
#include "sim/advice/symptoms/measured_costs.hpp"
#include "sim/record/result/start_up.hpp"

namespace kafkasim::sim {
namespace {

SymptomTrend trend_of_metric(const Symptom& symptom, std::int64_t remaining) {
  if (is_clearly_worse(symptom.kind, symptom.original_amount, remaining)) return SymptomTrend::worse;
  if (!is_a_gain(symptom.original_amount, remaining)) return SymptomTrend::no_gain;
  return is_clearly_less(symptom, symptom.original_amount, remaining) ? SymptomTrend::clear_gain
                                                                      : SymptomTrend::small_gain;
}

// The answer prints the values of the expectation, so these values decide whether a change improves or worsens the
// symptom. A gain is clear only if the symptom's metric also falls clearly.
SymptomTrend trend_of_expectation(const Symptom& symptom, const Result& before, const WhatIfRun& after) {
  const ExpectationResult* original = expectation_of(before, symptom);
  const ExpectationResult* changed = expectation_of(after.result, symptom);
  const auto has_number = [](const ExpectationResult* check) {
    return check != nullptr && check->measured.is_number();
  };
  if (!has_number(original) || !has_number(changed)) return SymptomTrend::small_gain;

  // The comparisons below take a fall as a gain. A value that is too low must rise instead, so its direction is
  // reversed: a rise from 80 to 100 is judged as a fall from 100 to 80.
  const std::int64_t original_value = original->measured.number / original->measured.divisor;
  const std::int64_t changed_value = changed->measured.number / changed->measured.divisor;
  const std::int64_t from = symptom.too_low ? changed_value : original_value;
  const std::int64_t to = symptom.too_low ? original_value : changed_value;

  // The margins of the symptom's kind apply only to a value in the unit of that kind, which is a time or a count.
  const bool is_duration = original->measured.kind == Value::Kind::duration;
  const bool has_unit_of_kind = is_duration == is_time(symptom.kind);
  const bool is_worse = has_unit_of_kind ? is_clearly_worse(symptom.kind, from, to) : is_noticeably_more(from, to);
  if (is_worse) return SymptomTrend::worse;
  if (!is_a_gain(from, to)) return SymptomTrend::no_gain;
  return is_clearly_less(symptom, symptom.original_amount, after.remaining) ? SymptomTrend::clear_gain
                                                                            : SymptomTrend::small_gain;
}

// Says that most records are processed earlier, by the p99 of the time until processing ends. The message is empty
// unless that p99 was at least half of the longest wait, and the change halves it. The group must also still process
// at least 99 % of the records.
Message earlier_processing(const Symptom& symptom, const Result& before, const Result& after) {
  const StartUpFigures* original = find_figures(before.start_ups, symptom.client);
  const StartUpFigures* changed = find_figures(after.start_ups, symptom.client);
  if (!is_longest_wait(symptom, before) || original == nullptr || changed == nullptr) return {};
  const LatencyFigures& from = original->time_to_processed;
  const LatencyFigures& to = changed->time_to_processed;
  const std::int64_t expected_records = for_same_traffic(from.count, before, after);
  const bool was_near_longest_wait = 2 * from.p99.count() >= symptom.original_amount;
  const bool is_halved = 2 * to.p99 <= from.p99;
  const bool processes_same_records = to.count >= expected_records - expected_records / 100;
  if (!was_near_longest_wait || !is_halved || !processes_same_records) return {};
  const FigureValue value{.figure = Figure::p99_time_to_processed,
                          .role = ClientRole::group,
                          .client = symptom.client,
                          .amount = to.p99.count()};
  return {"fix.most-earlier", {{"figure", change_message({value, from.p99.count()})}}};
}

// Says that the change removes more than half of the rebalances. The message is empty if it does not, or if the
// original run has at most one rebalance.
Message fewer_rebalances_gain(const Symptom& symptom, const Result& before, const Result& after) {
  const std::int64_t original = rebalance_count(before, symptom.client);
  const std::int64_t remaining = rebalance_count(after, symptom.client);
  if (original <= 1 || 2 * remaining >= original) return {};
  return {"fix.fewer-rebalances", {{"before", original}, {"after", remaining}}};
}

// A gain that the longest wait does not show, or an empty message. An incremental rebalance stops fewer partitions,
// static members avoid rebalances, and worker threads let other records pass a slow one.
Message other_gain(const Symptom& symptom, const Result& before, const Result& after) {
  if (!is_time(symptom.kind) || reads_nothing(symptom, after)) return {};
  const Duration pause_before = total_pause(before, symptom.client);
  const Duration pause_after = total_pause(after, symptom.client);
  const bool pauses_explain_wait = pause_before.count() >= symptom.original_amount;
  if (!pauses_explain_wait) return earlier_processing(symptom, before, after);
  const bool halves_total_pause = 2 * pause_after < pause_before;
  if (halves_total_pause) return {"fix.total-pause", {{"before", pause_before}, {"after", pause_after}}};
  return fewer_rebalances_gain(symptom, before, after);
}

bool throttles_replication(const Change& change) {
  const Node* settings = change.value().find("set");  // exists if the change adds a timeline entry that sets configs
  return change.path().ends_with_words("throttled.rate") ||
         (settings != nullptr && settings->find("follower.replication.throttled.rate") != nullptr);
}

// A throttled follower returns to the ISR later, which no figure of the summary shows. The message is empty unless the
// change is such a throttle.
Message throttling_cost(const Change& change, const Result& before, const Result& after) {
  constexpr Duration kNegligibleDelay = 1s;
  const Duration from = longest_under_replication(before), to = longest_under_replication(after);
  if (!throttles_replication(change) || to <= from + kNegligibleDelay) return {};
  return {"fix.under-replicated", {{"before", from}, {"after", to}}};
}

}  // namespace

RemedyEffect effect_of(const Proposal& proposal, const Symptom& symptom, const Result& before, const WhatIfRun& after) {
  RemedyEffect effect{.original_amount = symptom.original_amount,
                      .remaining = after.remaining,
                      .original_expectation_value = expectation_value(before, symptom),
                      .expectation_value = expectation_value(after.result, symptom),
                      .trend = symptom.expectation ? trend_of_expectation(symptom, before, after)
                                                   : trend_of_metric(symptom, after.remaining),
                      .before = producer_performance(before, symptom.client),
                      .after = producer_performance(after.result, symptom.client),
                      .costs = measured_costs(before, after.result, symptom).statements,
                      .other_gain = other_gain(symptom, before, after.result)};
  effect.raises_throughput = symptom.kind == SymptomKind::latency && effect.after.acked > 2 * effect.before.acked;
  if (const Message cost = throttling_cost(proposal.change, before, after.result)) effect.costs.push_back(cost);
  return effect;
}

}  // namespace kafkasim::sim
