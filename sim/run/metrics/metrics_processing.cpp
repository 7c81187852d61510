// Metrics of record processing in applications: failures, retries, and records that were forwarded, skipped or
// repeated.
#include <algorithm>

#include "sim/run/history/history.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/run/world/host.hpp"

namespace kafkasim::sim {
namespace {

const GroupHistory& worker_group(const Asked& asked) { return *asked.view.history().group(asked.subject.group); }

bool is_about(const Asked& asked, TopicPartition tp) {
  if (!asked.subject.by_partition) return true;
  const std::vector<TopicPartition> wanted = partitions_of(asked);
  return std::find(wanted.begin(), wanted.end(), tp) != wanted.end();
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
  if (group.redelivered == 0) return total;
  IdMap<TopicPartition, IntervalSet> current;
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
      const IntervalSet& worked = group.partitions.at(range->partition).worked;
      total.number += worked.count(first, end);
      each_gap(worked, first, end,
               [&](std::int64_t from, std::int64_t to) { total.number += current[range->partition].insert(from, to); });
    }
  }
  return total;
}

Value never_processed(const Asked& asked) {
  std::int64_t total = 0;
  for (const Unworked& dropped : worker_group(asked).unworked())
    if (is_about(asked, dropped.partition)) total += dropped.records;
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
     "The number of distinct records that the application skipped because processing failed. A record that is "
     "redelivered and skipped again counts once.",
     processing_count<WorkAct::given_up, &WorkIncident::distinct>},
    {"processed_again", "G, tp?", Measure::counter, Dimension::count, kWork,
     "The number of times that the group processed a record that it had already processed. With `on.failure`, "
     "`workers` or `deduplicate`, and in pipelines, processing a duplicate in the log counts too.",
     reprocessed},
    {"processed_out_of_order", "G, tp?", Measure::counter, Dimension::count, kWork,
     "The number of records that were first processed after a higher offset with the same key and partition; "
     "records without a key count as one key. It is measured only with `on.failure`, `workers` or `deduplicate`, "
     "and in pipelines. Otherwise it is 0.",
     processing_count<WorkAct::overtaken>},
    {"deduplicated", "G, tp?", Measure::counter, Dimension::count, kWork,
     "The number of records that the application recognized as already processed and skipped (see `deduplicate`). "
     "Each offset counts once, however often it is redelivered.",
     processing_count<WorkAct::known, &WorkIncident::distinct>},
    {"never_processed", "G, tp?", Measure::state, Dimension::count, domain::consumers | domain::groups,
     "The number of records below the committed offset that were polled but not processed, because the member's "
     "process ended first. A record stops counting if it is redelivered.",
     never_processed},
    {"in_hand", "G", Measure::state, Dimension::count, kWork,
     "The number of records that poll() has returned and the group's members have not finished processing.", in_hand},
};

}  // namespace

std::span<const Name> work_names() { return kProcessingMetrics; }

}  // namespace kafkasim::sim
