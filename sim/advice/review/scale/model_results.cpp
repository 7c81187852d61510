#include "sim/advice/review/scale/model_results.hpp"

#include <algorithm>
#include <chrono>
#include <set>

#include <fmt/format.h>

#include "sim/advice/review/design/producer_rates.hpp"
#include "sim/advice/review/scale/scalable_keys.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/model/network_verbs.hpp"

namespace kafkasim::sim {
namespace {

// A value of the model is near a bound if it is within this share of it.
constexpr std::int64_t kNearPercent = 15;

// A short bound has at least the margin of the time between two model records of a partition.
bool is_time_near(Duration time, Duration bound) {
  constexpr Duration kLeastMargin = 1s;
  return std::chrono::abs(time - bound) <= std::max(kLeastMargin, bound * kNearPercent / 100);
}

// A recovery is judged per step only if the clients have caught up between the steps. After a long step they may have
// done so only just, and not at full size.
bool is_step_in_doubt(Duration step, Duration bound, const FaultRun& run) {
  const FigureValue* whole = highest_value(run.figures, Figure::recovery);
  const bool holds_only_per_step = step <= bound && whole != nullptr && Duration{whole->amount} > bound;
  return is_time_near(step, bound) || (holds_only_per_step && step > bound / 2);
}

// A count that may exceed its bound is never decided by the model, whose number would be a wrong reason. A small count
// of the model is uncertain by a few records.
bool is_count_clearly_below(std::int64_t model_count, std::int64_t factor, std::int64_t bound) {
  constexpr std::int64_t kUncertainRecords = 3;
  return (model_count + kUncertainRecords) * factor < bound / 100 * (100 - kNearPercent);
}

bool is_check_in_doubt(const MeasuredCheck& check, std::int64_t factor, const FaultRun& run) {
  const ModelJudgement judgement = model_judgement_of(check.condition.get());
  // scale_obstacle_of_row() has accepted all conditions, so one without a bound is exact. Alternatives have no line.
  if (judgement != ModelJudgement::time_bound && judgement != ModelJudgement::count_bound) return false;
  // The condition of a row without a disturbance has no recovery time to compare.
  if (!check.measured.is_number()) return !include_recovery_time(metrics_of(check.condition.get()));
  const Value& bound = check.condition->comparison.right.value;
  if (include_recovery_time(metrics_of(check.condition.get())))
    return is_step_in_doubt(Duration{check.measured.number}, Duration{bound.number}, run);
  if (judgement == ModelJudgement::time_bound)
    return is_time_near(Duration{check.measured.number}, Duration{bound.number});
  return !is_count_clearly_below(check.measured.number / check.measured.divisor, factor, bound.number / bound.divisor);
}

// Whether the fault can end a connection, or change a leader, while requests are in flight.
bool can_interrupt_requests(const ReviewFault& fault, const Scenario& scenario) {
  if (fault.kind == ReviewFault::Kind::standard && fault.meets == ReviewFault::Subject::member) return false;
  return std::ranges::any_of(scenario.timeline, [](const Entry& entry) {
    return entry.verb().fault && !entry.is<verbs::Slow, verbs::Sleep, verbs::Degrade>();
  });
}

// The harms that the producer's settings allow if a request is interrupted. The full size has many more requests in
// flight, so it can have such a harm although the model does not.
std::set<HarmKind> harms_of_interrupted_request(const Scenario& scenario, const ProducerSpec& producer) {
  // With the default backoff, this many retries outlast a change of the leader.
  constexpr std::int32_t kEnoughRetries = 100;
  const ProducerConfig& config = producer.config;
  const bool sends_again = producer.resend_after || producer.on_failure == OnSendFailure::resend;
  const bool retries_unsafely = !config.enable_idempotence && config.retries > 0 && config.acks != Acks::none;
  const bool has_plain_reader =
      !std::ranges::all_of(producer.topics, [&](const std::string& topic) { return is_deduplicated(scenario, topic); });
  std::set<HarmKind> harms;
  if (config.acks != Acks::all || config.retries < kEnoughRetries) harms.insert(HarmKind::missing);
  if ((retries_unsafely || sends_again) && has_plain_reader) harms.insert(HarmKind::duplicates);
  if ((retries_unsafely && config.max_in_flight > 1) || sends_again) harms.insert(HarmKind::order);
  return harms;
}

// A record fails if it waits for as long as the producer's timeout.
bool waits_near_timeout(const ProducerSpec& producer, const FaultRun& run) {
  const Duration oldest{amount_of(run.figures, Figure::peak_age, without_instance(producer.name))};
  const Duration blocked{amount_of(run.figures, Figure::blocked, without_instance(producer.name))};
  const ProducerConfig& config = producer.config;
  return is_time_near(oldest, config.delivery_timeout) ||
         (blocked > Duration{} && is_time_near(blocked, config.max_block));
}

// send() fails if the buffer stays full for max.block.ms. Real batches can be half empty, and each partition can have
// several of them in flight, so the real buffer can be full when that of the model is not.
bool may_run_out_of_buffer(const Scenario& design, const ProducerSpec& producer, const FaultRun& run) {
  const ProducerConfig& config = producer.config;
  const Duration oldest{amount_of(run.figures, Figure::peak_age, without_instance(producer.name))};
  if (config.client.is_librdkafka() || oldest <= std::max<Duration>(config.max_block, 1s)) return false;
  const double waiting_bytes = records_per_second(producer) * static_cast<double>(mean_record_bytes(producer)) *
                               std::chrono::duration<double>{oldest}.count();
  std::int64_t open_bytes = 0;
  for (const TopicSpec& topic : design.topics)
    if (std::ranges::contains(producer.topics, topic.name))
      open_bytes += std::int64_t{topic.partitions} * (config.max_in_flight + 1) * config.batch_size;
  return 2 * waiting_bytes > static_cast<double>(config.buffer_memory - open_bytes);
}

// A thread with a short record overtakes one with a long record, and all records of the model take the same time.
// `design` has the full size.
bool can_threads_reorder_keys(const Scenario& design, const GroupSpec& group) {
  return gets_keyed_records(design, group) && std::ranges::any_of(group.members, [](const MemberSpec& member) {
           const bool times_vary = member.process.kind != DistributionSpec::Kind::constant || member.slow.given;
           return times_vary && member.workers.threads > 1 && member.workers.order == WorkerSpec::Order::none;
         });
}

std::set<HarmKind> harms_that_model_can_miss(const Design& design, const ReviewFault& fault, const Scenario& scenario,
                                             const ReviewedRun& run) {
  const bool interrupts = can_interrupt_requests(fault, scenario);
  std::set<HarmKind> harms;
  for (const ProducerSpec& producer : scenario.producers) {
    if (run.scale.factor_of_client(producer.name) == 1) continue;
    if (interrupts) harms.merge(harms_of_interrupted_request(scenario, producer));
    if (waits_near_timeout(producer, run.outcome)) harms.insert(HarmKind::missing);
  }
  for (const ProducerSpec& producer : design.traffic.producers)
    if (run.scale.factor_of_client(producer.name) > 1 && may_run_out_of_buffer(*design.scenario, producer, run.outcome))
      harms.insert(HarmKind::missing);
  for (const GroupSpec& group : design.scenario->consumers)
    if (run.scale.factor_of_client(group.name) > 1 && can_threads_reorder_keys(*design.scenario, group))
      harms.insert(HarmKind::order);
  return harms;
}

// A slowed member has one model record in progress for much longer than a real record, so an automatic commit covers it
// more often. The crash at each step of the work searches for that overlap at any scale.
bool may_lose_only_slowed_record(const ReviewFault& fault, const Scenario& scenario, const ReviewedRun& run) {
  constexpr std::int64_t kFewRecords = 20;
  const ReviewedHarm* harm = worst_harm(run.harms, HarmKind::missing);
  const bool has_slowdown = std::ranges::any_of(scenario.timeline, &Entry::is<verbs::Slow>);
  return harm != nullptr && has_slowdown && !fault.crashes_at_each_work_step &&
         harm->value.amount < kFewRecords * harm->value.scale;
}

bool could_fail_by(const ReviewGoal& goal, const std::set<HarmKind>& harms) {
  if (goal.is_default_about_records()) return harms.contains(*goal.harm());
  return !harms.empty() && std::ranges::any_of(goal.items, [](const ReviewGoal::Item& item) {
    return are_about_records(item.condition.metrics);
  });
}

}  // namespace

void estimate_full_size(const ScaleModel& model, FaultRun& run) {
  std::erase_if(run.figures, [](const FigureValue& value) {
    const TableSection section = row_of(value.figure).section;
    return section == TableSection::latency || section == TableSection::other;
  });
  for (FigureValue& value : run.figures) {
    const FigureRow& row = row_of(value.figure);
    const std::int64_t factor = value.client.empty() ? model.highest_factor() : model.factor_of_client(value.client);
    value.is_estimate = factor > 1;
    const bool counts_records =
        !row.is_time() && row.section != TableSection::pauses && row.figure != Figure::split_keys;
    if (!counts_records) continue;
    value.scale = factor;
    value.amount *= factor;
  }
  for (auto& [producer, records] : run.aborted_unsent) records *= model.factor_of_client(producer);
  for (FailedCondition& failure : run.failures)
    failure.measured += fmt::format(" That value is from a model at the scale 1:{}.", model.highest_factor());
}

std::vector<ModelDoubt> doubts_about(const Design& design, const ReviewFault& fault, const Scenario& scenario,
                                     const ReviewedRun& run) {
  std::vector<ModelDoubt> doubts;
  for (const MeasuredCheck& check : run.outcome.checks)
    if (is_check_in_doubt(check, run.scale.highest_factor(), run.outcome))
      doubts.push_back({.kind = ModelDoubt::Kind::near_bound, .goal = check.goal});

  const FigureValue* recovery = highest_value(run.outcome.figures, Figure::step_recovery);
  const bool recovers_near_goal =
      recovery != nullptr && is_step_in_doubt(Duration{recovery->amount}, kRecoveryGoal, run.outcome);
  const std::set<HarmKind> missed_harms = harms_that_model_can_miss(design, fault, scenario, run);
  for (std::size_t index = 0; index < design.goals.size(); ++index) {
    const ReviewGoal& goal = design.goals[index];
    if (!goal.applies_to(fault)) continue;
    if (goal.kind == ReviewGoal::Kind::recovery && recovers_near_goal)
      doubts.push_back({.kind = ModelDoubt::Kind::near_bound, .goal = index});
    if (goal.harm() == HarmKind::missing && may_lose_only_slowed_record(fault, scenario, run))
      doubts.push_back({.kind = ModelDoubt::Kind::near_bound, .goal = index});
    if (!run.fails(index) && could_fail_by(goal, missed_harms))
      doubts.push_back({.kind = ModelDoubt::Kind::rare_harm, .goal = index});
  }
  return doubts;
}

}  // namespace kafkasim::sim
