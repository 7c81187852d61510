// Metrics of record processing in applications: failures, retries, and records that were forwarded, skipped or
// repeated.
#include <algorithm>

#include "sim/run/check/verdict.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/run/metrics/statistic.hpp"
#include "sim/run/progress/unreported_repetitions.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/run/world/host.hpp"

namespace kafkasim::sim {
namespace {

const GroupHistory& worker_group(const Asked& asked) { return *asked.view.history().group(asked.subject.group); }

bool is_about(const Asked& asked, TopicPartition tp) {
  if (!asked.subject.by_partition) return true;
  const std::vector<TopicPartition> wanted = partitions_of(asked);
  return std::ranges::contains(wanted, tp);
}

template <WorkAct wanted, std::int64_t WorkIncident::* member = &WorkIncident::records>
Value processing_count(const Asked& asked) {
  std::int64_t total = 0;
  for (const auto& [key, incident] : worker_group(asked).work)
    if (key.first == wanted && is_about(asked, key.second)) total += incident.*member;
  return Value::integer(total);
}

// Like `processed`, this includes the finished records of each member's current poll(), which the history lacks.
Value reprocessed(const Asked& asked) {
  const GroupHistory& group = worker_group(asked);
  Value total = processing_count<WorkAct::again>(asked);
  IdMap<TopicPartition, IntervalSet> current;  // by id_partition()
  UnreportedRepetitions forwarded{asked.view, group};
  for (const auto& [member, history] : group.members) {
    const ConsumerDriver* driver = asked.view.consumer_driver(member);
    if (driver == nullptr) continue;
    std::int64_t done = done_before(asked.view.host(member), *driver, asked.view.now(), std::nullopt);
    std::int64_t skip = driver->done_of_front;
    for (auto range = driver->to_process.begin(); done > 0; ++range) {
      const std::int64_t first = range->first.value() + skip;
      const std::int64_t end = first + std::min(done, range->count - std::exchange(skip, 0));
      done -= end - first;
      if (!is_about(asked, range->partition) || !group.partitions.contains(range->partition)) continue;
      const auto passed = static_cast<std::int32_t>(first - range->first.value());
      for (const RecordSpan& span :
           asked.view.history().identify(*range->batch, range->skip + passed, static_cast<std::int32_t>(end - first))) {
        if (const auto repetitions = forwarded.add(range->partition, span)) {
          total.number += std::ssize(*repetitions);
          continue;
        }
        const IntervalSet& processed = group.records_like(group.partitions.at(range->partition), span.id).processed;
        IntervalSet& ids = current[id_partition(range->partition, span.id)];
        total.number += processed.count(span.id, span.end_id());
        each_gap(processed, span.id, span.end_id(),
                 [&](RecordId from, RecordId to) { total.number += ids.insert(from, to); });
      }
    }
  }
  return total;
}

Value out_of_key_order(const Asked& asked) { return Value::integer(worker_group(asked).out_of_key_order.total()); }

void out_of_key_order_dates(const Asked& asked, std::map<Instant, std::int64_t>& out) {
  for (const auto& [at, records] : worker_group(asked).out_of_key_order.dates()) out[at] += records;
}

template <GroupLatency step>
Value step_latency(const Asked& asked) {
  return histogram_statistic(worker_group(asked).latency(step).histogram(), asked.subject.word);
}

template <GroupLatency step>
Value step_latency_within(const Asked& asked, Instant from, Instant to) {
  return histogram_statistic(worker_group(asked).latency(step).within(from, to), asked.subject.word);
}

// The ledger exists only at the end. Until then, the records of ended processes count.
Value never_processed(const Asked& asked) {
  std::int64_t total = 0;
  if (asked.verdict != nullptr) {
    for (const auto& [tp, part] : asked.verdict->groups.at(asked.subject.group).ledger.partitions)
      if (is_about(asked, tp)) total += part.never_processed;
    return Value::integer(total);
  }
  for (const Unworked& dropped : asked.view.history().unworked(worker_group(asked)))
    if (is_about(asked, dropped.partition)) total += dropped.records;
  return Value::integer(total);
}

// The subject's member is the name of an application, or empty for all of the group.
Value missed_by_applications(const Asked& asked) {
  const std::vector<GroupApplication>& names = asked.view.group_spec(asked.subject.group)->applications;
  const std::vector<ApplicationDeliveries>& applications = worker_group(asked).applications;
  std::int64_t total = 0;
  for (std::size_t i = 0; i < applications.size(); ++i)
    if (asked.subject.member.empty() || asked.subject.member == names[i].name) total += applications[i].missed();
  return Value::integer(total);
}

Value in_hand(const Asked& asked) {
  std::int64_t total = 0;
  const std::string prefix = asked.subject.group + "/";
  for (const Host& host : asked.view.hosts()) {
    if (host.role != Role::consumer || !host.name.starts_with(prefix)) continue;
    const ConsumerDriver* driver = asked.view.consumer_driver(host.index);
    if (driver == nullptr) continue;
    total += driver->work.unprocessed;
    if (!driver->to_process.empty()) total -= driver->done_of_front;  // a crash clears only the ranges
    for (const PolledRecords& range : driver->to_process) total += range.count;
    total -= done_before(host, *driver, asked.view.now(), std::nullopt);
  }
  return Value::integer(total);
}

constexpr Domains kWork = domain::consumers;

constexpr Name kProcessingMetrics[] = {
    {"failures", "G, tp?", Measure::counter, Dimension::count, kWork,
     "The number of failed attempts to process a record (see `on.failure`).", processing_count<WorkAct::failed>},
    {"retried", "G, tp?", Measure::counter, Dimension::count, kWork,
     "The number of attempts to process a record that had failed before, in place or from a retry topic.",
     processing_count<WorkAct::retried>},
    {"sent_on", "G, tp?", Measure::counter, Dimension::count, kWork,
     "The number of records that the application sent to a retry topic. A record counts once for each retry topic.",
     processing_count<WorkAct::sent_on, &WorkIncident::distinct>},
    {"dead_lettered", "G, tp?", Measure::counter, Dimension::count, kWork,
     "The number of records that the application sent to a dead letter topic, including records that it sent there "
     "again.",
     processing_count<WorkAct::dead_lettered>},
    {"dead_lettered_again", "G, tp?", Measure::counter, Dimension::count, kWork,
     "The part of `dead_lettered` that the group had already sent to the dead letter topic.",
     processing_count<WorkAct::dead_lettered_again>},
    {"given_up", "G, tp?", Measure::counter, Dimension::count, kWork,
     "The number of distinct records that the application skipped because processing failed.",
     processing_count<WorkAct::given_up, &WorkIncident::distinct>},
    {"processed_again", "G, tp?", Measure::counter, Dimension::count, kWork,
     "The number of times that the group processed a record that it had already processed. A duplicate in the log "
     "counts too, and so does a further output of a pipeline or a further dead letter for the same record.",
     reprocessed},
    {"processed_out_of_order", "G, tp?", Measure::counter, Dimension::count, kWork,
     "The number of records that were first processed after a higher offset with the same key and partition; records "
     "without a key count as one key.",
     processing_count<WorkAct::overtaken>},
    {"out_of_key_order", "G", Measure::final, Dimension::count, kWork,
     "The number of records that the group first processed after a record with the same key that the same producer "
     "sent later, in any topic or partition. Redeliveries, duplicates in the log and records without a key do not "
     "count.",
     out_of_key_order, out_of_key_order_dates, Past::polls},
    {"first_delivery", "G, statistic", Measure::statistic, Dimension::duration, kWork,
     "The time from send() until poll() first returns the record to the group. Redeliveries, duplicates in the log and "
     "preloaded records do not count.",
     step_latency<GroupLatency::first_delivery>, nullptr, Past::polls,
     step_latency_within<GroupLatency::first_delivery>},
    {"time_to_processed", "G, statistic", Measure::statistic, Dimension::duration, kWork,
     "The time from send() until the group first finishes processing the record, including the time in retry topics. "
     "Preloaded records do not count. In the timeline, it can lack the records of each member's current poll().",
     step_latency<GroupLatency::time_to_processed>, nullptr, Past::polls,
     step_latency_within<GroupLatency::time_to_processed>},
    {"time_from_first_send", "G, statistic", Measure::statistic, Dimension::duration, kWork,
     "As `time_to_processed`, but the output of a pipeline and a dead letter count from the first send() of their "
     "chain. The outputs of preloaded records do not count.",
     step_latency<GroupLatency::time_from_first_send>, nullptr, Past::polls,
     step_latency_within<GroupLatency::time_from_first_send>},
    {"deduplicated", "G, tp?", Measure::counter, Dimension::count, kWork,
     "The number of records that the application recognized as already processed and skipped (see `deduplicate`). "
     "Each offset counts once, however often it is redelivered.",
     processing_count<WorkAct::known, &WorkIncident::distinct>},
    {"never_processed", "G, tp?", Measure::state, Dimension::count, domain::consumers | domain::groups,
     "The number of records that poll() returned, that no member has finished or still holds, and that the group will "
     "not receive again. It leaves out those of `given_up` and `dead_lettered`. Before the end of the run, it has only "
     "the committed records that a process held when it ended.",
     never_processed},
    {"missed", "consumer", Measure::counter, Dimension::count, kWork,
     "The number of records of its topics that an application never received, because poll() returned them to another "
     "application of its group (see the key `group`) between its first start and its last stop. For a group, it is the "
     "sum over its applications.",
     missed_by_applications},
    {"in_hand", "G", Measure::state, Dimension::count, kWork,
     "The number of records that poll() has returned and the group's members have not finished processing.", in_hand},
};

}  // namespace

std::span<const Name> work_names() { return kProcessingMetrics; }

}  // namespace kafkasim::sim
