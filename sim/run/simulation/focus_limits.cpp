#include "sim/run/simulation/focus_limits.hpp"

#include <algorithm>
#include <limits>

#include "sim/common/util/strings.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/expect/compiled.hpp"
#include "sim/run/expect/condition.hpp"
#include "sim/run/expect/recorder.hpp"
#include "sim/run/kernel/wide.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/run/simulation/gc_roots.hpp"
#include "sim/run/world/traffic.hpp"
#include "sim/scenario/model/process_verbs.hpp"

namespace kafkasim::sim {
namespace {

// In nanoseconds, from evenly spaced quantiles.
Duration written_duration(const Scenario& scenario) {
  return (scenario.repeated_stop ? scenario.repeated_stop->planned : scenario.duration).value_or(Duration::max());
}

// A distribution with a long tail has rare large values, which a focused run would miss.
bool has_no_tail(const DistributionSpec& spec) {
  return spec.kind == DistributionSpec::Kind::constant || spec.kind == DistributionSpec::Kind::uniform;
}

constexpr std::int64_t kSmallestRecord = 7;  // bytes, without the value

// Without keys, the Java producer changes its partition after `batch.size` bytes, so omitted records shift each change.
// That matters unless the producer visits all partitions within a second.
bool stays_on_partitions(const Scenario& scenario, const ProducerSpec& producer) {
  if (producer.key.kind != KeySpec::Kind::none && !producer.config.partitioner_ignore_keys) return false;
  std::int64_t partitions = std::numeric_limits<std::int32_t>::max();  // of a topic that the scenario does not declare
  for (const TopicSpec& topic : scenario.topics)
    if (std::ranges::contains(producer.topics, topic.name)) partitions = topic.partitions;
  const std::int64_t batch = 1 + producer.config.batch_size / (producer.value_size.first + kSmallestRecord);
  const std::int64_t records = producer.config.client.is_librdkafka() ? 1 : batch;  // it changes after milliseconds
  return partitions > 1 && records * partitions > producer.rate.per_1000s / 1000;
}

std::string obstacle_in_producer(const Scenario& scenario, const ProducerSpec& producer) {
  using Kind = RateSpec::Kind;
  constexpr std::int64_t kLargestValue = 500'000;  // far below the default limits of a request and of a batch
  if (producer.rate.kind == Kind::none) return "";
  if ((producer.rate.kind != Kind::even && producer.rate.kind != Kind::poisson) || producer.rate.per_1000s < 1000)
    return "'" + producer.name + "' has no steady rate of at least one record a second";
  if (producer.key.kind == KeySpec::Kind::sequence || producer.topics.size() > 1 ||
      stays_on_partitions(scenario, producer))
    return "the partition of a record of '" + producer.name + "' depends on the number of earlier records";
  if (other_partitioner(scenario, producer) != nullptr)
    return "each further key of '" + producer.name + "' can be split over two partitions";
  if (!has_no_tail(producer.value_size) ||
      std::max(producer.value_size.first, producer.value_size.second) > kLargestValue)
    return "'" + producer.name + "' can send a very large record at any time";
  return "";
}

Duration longest_processing(const GroupSpec& group) {
  return Duration{std::max(group.prototype.process.first, group.prototype.process.second)};
}

// Whether one member can get all records for a while. Without keys, a producer fills a batch for one partition first.
bool may_load_one_member(const ProducerSpec& producer, const GroupSpec& group) {
  constexpr std::int64_t kFewKeysPerMember = 50;
  if (producer.key.kind != KeySpec::Kind::none)
    return producer.key.keys < kFewKeysPerMember * std::ssize(group.members);
  const std::int64_t records = 1 + producer.config.batch_size / (producer.value_size.first + kSmallestRecord);
  return longest_processing(group) > Duration{100ms} / records;
}

// A busy member commits late, and counts the next interval from then on. These delays add up only under load.
bool commits_drift(const Scenario& scenario, const GroupSpec& group) {
  const Duration interval = std::max<Duration>(group.prototype.config.auto_commit_interval, 1ms);
  const Duration mean_delay = longest_processing(group) / 2 / 1000 * busiest_member_load(scenario, group);
  return group.prototype.commit == CommitMode::automatic &&
         mean_delay > interval / 10 / (1 + written_duration(scenario) / interval);
}

std::string obstacle_in_group(const Scenario& scenario, const GroupSpec& group) {
  constexpr std::int64_t kHighLoad = 700;  // of 1,000; the keys do not spread quite evenly
  const MemberSpec& member = group.prototype;
  const ConsumerConfig& config = member.config;
  const Duration safe_time = config.heartbeats_between_records ? config.heartbeat_interval
                                                               : config.max_poll_interval / config.max_poll_records;
  if (member.manual || member.manual_start || !has_no_tail(member.process) || longest_processing(group) > safe_time)
    return "a poll of '" + group.name + "' can be late without any fault";
  if (member.commit != CommitMode::automatic && member.commit != CommitMode::sync && member.commit != CommitMode::async)
    return "the healthy time may matter with this 'commit' of '" + group.name + "'";
  const bool is_uneven = std::ranges::any_of(
      scenario.producers, [&](const ProducerSpec& spec) { return may_load_one_member(spec, group); });
  if (busiest_member_load(scenario, group) * (is_uneven ? std::ssize(group.members) : 1) > kHighLoad)
    return "'" + group.name + "' can build up a backlog without any fault";
  return commits_drift(scenario, group) ? "the load shifts the automatic commits of '" + group.name + "'" : "";
}

// After a crash, a broker scans its unflushed segments. They are shorter in a focused run, so it returns too early.
// Returns the first crash for which the difference can be noticeable, or null.
const Entry* crash_with_long_recovery(const Scenario& scenario) {
  constexpr std::int64_t kRecordOverhead = 100;  // the header of a batch with one record, and a key
  constexpr Wide kNoticeableMs = 250;
  Wide bytes_per_1000s = 0;
  for (const ProducerSpec& producer : scenario.producers)
    bytes_per_1000s += static_cast<Wide>(producer.rate.per_1000s) *
                       static_cast<Wide>(mean_of_distribution(distribution_of(producer.value_size)) + kRecordOverhead);
  for (const Entry& entry : scenario.timeline) {
    const Duration at = entry.when.kind == When::Kind::at ? entry.when.at.high : written_duration(scenario);
    const auto is_client = [](const Target& target) { return target.kind == TargetKind::client; };
    if (entry.is<verbs::Crash>() && !std::ranges::all_of(entry.targets, is_client) &&
        bytes_per_1000s * static_cast<Wide>(at / 1s) >
            kNoticeableMs * static_cast<Wide>(scenario.cluster.host.recovery_bytes))
      return &entry;
  }
  return nullptr;
}

// Whether the clients fail over and go on, however late the crashed broker returns.
bool is_only_fault_of_spare_broker(const Scenario& scenario, const Entry& crash) {
  const ClusterSpec& cluster = scenario.cluster;
  const Target& target = crash.targets.front();
  const bool is_one_broker =
      crash.targets.size() == 1 && (target.kind == TargetKind::broker || target.kind == TargetKind::coordinator_of ||
                                    (target.kind == TargetKind::leader_of && target.partition >= 0));
  const Duration session =
      cluster.zookeeper > 0 ? cluster.config.zookeeper_session_timeout : cluster.config.broker_session_timeout;
  const auto has_spare_replica = [](const TopicSpec& topic) {
    return topic.assignment.empty() && topic.replication_factor > topic.config.min_insync_replicas;
  };
  return scenario.timeline.size() == 1 && crash.when.kind == When::Kind::at && is_one_broker &&
         (!crash.lasts || crash.lasts->low >= session) && !cluster.combined && scenario.automatic_topics.empty() &&
         std::min(cluster.brokers, 3) > cluster.config.min_insync_replicas &&
         std::ranges::all_of(scenario.topics, has_spare_replica);
}

// A healthy cluster adds nothing to these metrics.
constexpr std::string_view kMetricsOfFaults =
    " lost lost_unacked duplicated reordered failed failed_in_log not_taken skipped redelivered"
    " out_of_order processed_again errors exceptions retries"
    " rebalance_pause rebalances unclean_elections controller_changes under_min_isr offline members anomalies ";
// These also count the records that are in flight in a healthy cluster.
constexpr std::string_view kMetricsAtTheEnd = " unread indeterminate never_processed ";
// These also depend on the time at which a broker returns.
constexpr std::string_view kMetricsOfReplicas =
    " truncations elections isr_shrinks isr_expands leader isr under_replicated ";
// A healthy cluster has short waits, too, and a longer run has a longer one among them.
constexpr std::string_view kLongestWaits = " gap partition_gap unavailable ";

bool is_listed_in(std::string_view list, const Term& term) {
  return term.kind == Expression::Kind::name && has_word(list, term.name.name->name);
}

// A whole run can only have a higher peak. That keeps the verdict if the peak is above its bound already.
bool is_exceeded_peak(const Test& test, bool holds) {
  const bool is_peak = is_listed_in(kLongestWaits, test.left) ||
                       (test.left.function == "max" && is_listed_in(" lag committed_lag ", test.left.children.front()));
  const bool is_true = holds != test.negated;
  return is_peak && test.right.kind == Expression::Kind::literal &&
         (is_true ? test.op == Operator::greater || test.op == Operator::greater_equal
                  : test.op == Operator::less || test.op == Operator::less_equal);
}

// Whether the test compares a longest wait with a time that only a fault reaches.
bool is_about_long_wait(const Scenario& scenario, const Test& test) {
  constexpr std::int64_t kLongQueue = 50;  // records, for a member that is idle for 30 % of its time
  Duration processing{};
  for (const GroupSpec& group : scenario.consumers) processing = std::max(processing, longest_processing(group));
  return is_listed_in(kLongestWaits, test.left) && test.right.kind == Expression::Kind::literal &&
         test.upper.kind == Expression::Kind::literal &&
         Duration{test.right.value.number} > 500ms + kLongQueue * processing;
}

// `holds` is empty if the line has no verdict of its own, because it is part of an `any`.
bool is_judged_line(const Scenario& scenario, const ExpectLine& written, std::optional<bool> holds) {
  for (const std::vector<ExpectLine>& alternative : written.any)
    for (const ExpectLine& part : alternative)
      if (!is_judged_line(scenario, part, std::nullopt)) return false;
  if (!written.any.empty()) return true;
  std::vector<Diagnostic> unused;
  const Condition condition = compile_condition(written.text, written.place, scenario, unused, false);
  if (!condition.line()) return holds == false;  // no expression, but a failed check of a timeline entry
  const CompiledLine& line = *condition.line();
  const bool is_plain = line.scope.kind == TimeScope::Kind::plain;
  if (holds && is_plain && is_exceeded_peak(line.test, *holds)) return true;
  // A fixed time can lie where the run has no load.
  if (line.scope.kind == TimeScope::Kind::at_instant || line.entry.time || line.to.time) return false;
  if (is_about_long_wait(scenario, line.test)) return true;
  if (needs_recorded_peak(line)) return false;  // it fails with a high peak at any time
  bool is_judged = true;
  each_name(line.test, !is_plain, [&](const Term& term, bool over_time) {
    is_judged =
        is_judged && (is_listed_in(kMetricsOfFaults, term) || (is_listed_in(kMetricsAtTheEnd, term) && !over_time) ||
                      (is_listed_in(kMetricsOfReplicas, term) && crash_with_long_recovery(scenario) == nullptr));
  });
  return is_judged;
}

// These follow from the timeline and from timers. All other metrics also depend on the records that are in flight.
constexpr std::string_view kMetricsOfTimers =
    " rebalances unclean_elections controller_changes members elections leader isr under_min_isr offline"
    " under_replicated ";

// Whether the settings keep the count at 0, whichever records are in flight.
bool is_ruled_out(const Scenario& scenario, const Term& count) {
  const auto& timeline = scenario.timeline;
  const auto observes = [](const Entry& entry) { return entry.verb().only_observes; };
  if (std::ranges::all_of(timeline, observes)) return is_listed_in(kMetricsOfFaults, count);
  const auto can_lose_data = [](const Entry& entry) {
    return entry.verb().can_lose_data || entry.verb().admin_request;  // such as an unclean election
  };
  const auto elects_unclean = [](const TopicSpec& topic) { return topic.config.unclean_leader_election_enable; };
  if (scenario.cluster.config.unclean_leader_election_enable || std::ranges::any_of(timeline, can_lose_data) ||
      std::ranges::any_of(scenario.topics, elects_unclean))
    return false;
  const std::vector<std::string>& named = count.name.subject.producers;
  return std::ranges::all_of(scenario.producers, [&](const ProducerSpec& producer) {
    const bool writes_once =
        producer.config.enable_idempotence && producer.on_failure != OnSendFailure::resend && !producer.resend_after;
    return (!named.empty() && !std::ranges::contains(named, producer.name)) ||
           (is_listed_in(" lost ", count) && producer.config.acks == Acks::all) ||
           (is_listed_in(" duplicated reordered ", count) && writes_once);
  });
}

// Another seed can have no harm at all if a count is below the records of this much traffic.
std::int64_t records_in_flight(const Scenario& scenario) {
  constexpr std::int64_t kFewRecords = 10, kMillisInFlight = 200;
  std::int64_t per_second = 0;
  for (const ProducerSpec& producer : scenario.producers) per_second += producer.rate.per_1000s / 1000;
  return std::max(kFewRecords, per_second * kMillisInFlight / 1000);
}

// `measured` is `none` if the line has no value of its own, as in an `any` or in the timeline.
bool is_line_beyond_chance(const Scenario& scenario, const ExpectLine& written, const Value& measured) {
  for (const std::vector<ExpectLine>& alternative : written.any)
    for (const ExpectLine& part : alternative)
      if (!is_line_beyond_chance(scenario, part, Value::none())) return false;
  if (!written.any.empty()) return true;
  std::vector<Diagnostic> unused;
  const Condition condition = compile_condition(written.text, written.place, scenario, unused, false);
  if (!condition.line()) return true;  // a failed check of a timeline entry
  const Test& test = condition.line()->test;
  const bool is_time = measured.kind == Value::Kind::duration;
  bool is_certain = true;
  each_name(test, false, [&](const Term& term, bool) {
    is_certain =
        is_certain && (is_listed_in(kMetricsOfTimers, term) || (measured.number == 0 && is_ruled_out(scenario, term)));
  });
  if (is_certain && !is_time) return true;
  if (!measured.is_number() || (!is_time && measured.number < records_in_flight(scenario))) return false;
  const auto is_far = [&](const Term& bound) {
    if (bound.kind != Expression::Kind::literal || !bound.value.is_number()) return false;
    const std::int64_t limit = bound.value.number / bound.value.divisor, value = measured.number / measured.divisor;
    return value == 0 || limit < value / 2 || limit / 2 > value;
  };
  return is_far(test.right) && (test.op != Operator::between || is_far(test.upper));
}

// These do not add up over the healthy time. Those that are peaks or shares come from the simulated part of it.
constexpr std::string_view kMetricsOfStates =
    " at_risk alive believes state generation assignment owner owners paused_partition_seconds pause_part dead"
    " unnoticed leader_epoch elr fenced leads controller out_of_key_order processed_out_of_order before_start"
    " compression_ratio ";
constexpr std::string_view kMetricsOfLag = " lag committed_lag stable_lag position_lag committed_time_lag ";
constexpr std::string_view kEstimatedMetrics =
    " sent acked in_log delivered processed throughput latency end_to_end first_delivery time_to_processed"
    " time_from_first_send ";

// The estimate has whole clients and topics, and no times of single records.
FocusedValue focused_metric(const Term& term, bool over_time) {
  const Subject& subject = term.name.subject;
  const Figure figure = term.name.name->figure;
  if (figure != Figure::none) return row_of(figure).is_estimated ? FocusedValue::estimated : FocusedValue::measured;
  if (is_listed_in(kEstimatedMetrics, term))
    return over_time || subject.partition >= 0 || !subject.member.empty() ? FocusedValue::unknown
                                                                          : FocusedValue::estimated;
  for (const std::string_view list :
       {kMetricsOfFaults, kMetricsAtTheEnd, kMetricsOfReplicas, kLongestWaits, kMetricsOfStates, kMetricsOfLag})
    if (is_listed_in(list, term)) return FocusedValue::measured;
  return FocusedValue::unknown;
}

}  // namespace

FocusedValue focused_value(const Condition& line) {
  if (!line.line()) return FocusedValue::unknown;  // such as the alternatives of an `any`
  const CompiledLine& compiled = *line.line();
  // Of a lag, the run has the value at the end and the peak. A fixed time can lie where it has no load.
  const bool has_time = compiled.scope.kind == TimeScope::Kind::at_instant || compiled.entry.time || compiled.to.time;
  const Term& left = compiled.test.left;
  const bool is_no_peak = left.kind == Expression::Kind::function && left.function != "max";
  FocusedValue kind = FocusedValue::measured;
  each_name(left, compiled.scope.kind != TimeScope::Kind::plain, [&](const Term& term, bool over_time) {
    const bool lacks_load = is_listed_in(kMetricsOfLag, term) && (has_time || is_no_peak);
    kind = std::max(kind, lacks_load ? FocusedValue::unknown : focused_metric(term, over_time));
  });
  // The text of the value has the other side too, which cannot get a mark.
  for (const Term* bound : {&compiled.test.right, &compiled.test.upper})
    each_name(*bound, false, [&](const Term& term, bool) {
      if (focused_metric(term, false) != FocusedValue::measured) kind = FocusedValue::unknown;
    });
  return kind;
}

std::int64_t busiest_member_load(const Scenario& scenario, const GroupSpec& group) {
  constexpr Wide kScale = 1'000'000'000, kHighest = 1'000'000'000;  // a rate is per 1,000 s, and a time is in ns
  Wide load = 0;
  const auto members = std::max<std::int64_t>(std::ssize(group.members), 1);
  std::int64_t longest = 0;
  for (const MemberSpec& member : group.members)
    longest = std::max(longest, mean_of_distribution(distribution_of(member.process)) /
                                    std::max<std::int64_t>(member.workers.threads, 1));
  for (const TopicSpec& topic : scenario.topics) {
    if (!may_read(group, topic.name)) continue;
    for (const ProducerSpec& producer : scenario.producers) {
      if (!std::ranges::contains(producer.topics, topic.name)) continue;
      const bool is_skewed = producer.key.kind == KeySpec::Kind::constant || producer.key.kind == KeySpec::Kind::hot ||
                             producer.key.kind == KeySpec::Kind::zipf ||
                             producer.partition.kind == PartitionChoice::Kind::fixed;
      const std::int64_t own = is_skewed ? topic.partitions : (topic.partitions + members - 1) / members;
      load += static_cast<Wide>(producer.rate.per_1000s) * static_cast<Wide>(longest) /
              static_cast<Wide>(topic.partitions * std::ssize(producer.topics)) * static_cast<Wide>(own);
    }
  }
  return static_cast<std::int64_t>(std::min(load / kScale, kHighest));
}

FocusObstacle focus_obstacle(const Scenario& scenario) {
  if (scenario.outside) return {"real applications decide their own load"};
  if (!scenario.unsteady_key.reason.empty()) return scenario.unsteady_key;
  // The shortest default expiry is that of a producer id.
  if (written_duration(scenario) > 24h) return {"the scenario has no 'duration' of at most 24 hours"};
  if (scenario.release < Release{2, 3})
    return {"a consumer of this release can read all records again after a failover"};
  for (const ProducerSpec& producer : scenario.producers)
    if (std::string reason = obstacle_in_producer(scenario, producer); !reason.empty())
      return {std::move(reason), producer.place};
  for (const GroupSpec& group : scenario.consumers)
    if (std::string reason = obstacle_in_group(scenario, group); !reason.empty())
      return {std::move(reason), group.place};
  if (const Entry* crash = crash_with_long_recovery(scenario);
      crash != nullptr && !is_only_fault_of_spare_broker(scenario, *crash))
    return {"the log recovery after this crash depends on all records", crash->place};
  return {};
}

bool is_judged_by_focus(const Scenario& scenario, const std::string& expectation, bool holds) {
  for (const ExpectLine& line : scenario.expect)
    if (line.text == expectation && !is_judged_line(scenario, line, holds)) return false;
  const auto is_same = [&](const ExpectLine& line) { return line.text == expectation; };
  return std::ranges::any_of(scenario.expect, is_same) || is_judged_line(scenario, {expectation, {}, {}}, holds);
}

bool is_beyond_chance(const Scenario& scenario, const std::string& expectation, const Value& measured) {
  for (const ExpectLine& line : scenario.expect)
    if (line.text == expectation && !line.any.empty()) return is_line_beyond_chance(scenario, line, measured);
  return is_line_beyond_chance(scenario, {expectation, {}, {}}, measured);
}

}  // namespace kafkasim::sim
