// The metrics of MirrorMaker 2 and of a failover to the second cluster.
#include <algorithm>

#include "sim/run/check/failover.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/run/world/mirror_state.hpp"

namespace kafkasim::sim {
namespace {

template <class Count>
Value sum_over_mirrored(const Asked& asked, Count&& count) {
  const MirrorState* state = asked.view.mirror();
  std::optional<std::int64_t> total;
  if (state != nullptr)
    for (const TopicPartition tp : partitions_of(asked))
      if (const auto found = state->partitions.find(tp); found != state->partitions.end())
        total = total.value_or(0) + count(tp, found->second);
  return total ? Value::integer(*total) : Value::none();
}

Value mirror_lag_records(const Asked& asked) {
  return sum_over_mirrored(asked,
                           [&](TopicPartition tp, const MirroredPartition&) { return mirror_lag(asked.view, tp); });
}

Value mirror_lag_age(const Asked& asked) {
  if (mirror_lag_records(asked).is_none()) return Value::none();
  Duration oldest{};
  for (const TopicPartition tp : partitions_of(asked)) oldest = std::max(oldest, mirror_lag_time(asked.view, tp));
  return Value::duration(oldest);
}

Value mirrored_records(const Asked& asked) {
  const Value sum =
      sum_over_mirrored(asked, [](TopicPartition, const MirroredPartition& logs) { return logs.remote.end(); });
  return sum.is_none() && asked.view.mirror() != nullptr ? Value::integer(0) : sum;
}

Value mirror_duplicate_records(const Asked& asked) {
  return sum_over_mirrored(asked, [](TopicPartition, const MirroredPartition& logs) { return logs.duplicates; });
}

Value records_not_mirrored(const Asked& asked) {
  return sum_over_mirrored(
      asked, [&](TopicPartition tp, const MirroredPartition&) { return mirror_counts(asked.view, tp).not_mirrored(); });
}

Value failover_duration(const Asked& asked) {
  if (asked.view.mirror() == nullptr) return Value::none();
  std::optional<Duration> longest;
  for (const auto& [name, client] : asked.view.mirror()->moved) {
    if (name != asked.subject.process && !name.starts_with(asked.subject.process + "/")) continue;
    if (client.first_success == kNever) return Value::none();
    longest = std::max(longest.value_or(Duration{}), client.first_success - client.last_success);
  }
  return longest ? Value::duration(*longest) : Value::none();
}

constexpr Domains kMirrorLag = domain::logs | domain::metadata | domain::hosts;

constexpr Name kMirrorMetrics[] = {
    {"mirror_lag", "tp?", Measure::state, Dimension::count, kMirrorLag,
     "The number of offsets below the high watermark that the mirror has not replicated to the second cluster.",
     mirror_lag_records},
    {"mirror_lag_time", "tp?", Measure::state, Dimension::duration, kMirrorLag,
     "The age of the oldest record that the mirror has not replicated. It is 0 if there is none.", mirror_lag_age,
     nullptr, Past::none, nullptr, ages},
    {"mirrored", "tp?", Measure::counter, Dimension::count, domain::logs,
     "The number of records that the mirror has written to the second cluster, including duplicates.",
     mirrored_records},
    {"mirror_duplicates", "tp?", Measure::counter, Dimension::count, domain::logs,
     "The number of records that the mirror wrote again after it had resumed from its saved position.",
     mirror_duplicate_records},
    {"not_mirrored", "tp?", Measure::state, Dimension::count, kMirrorLag,
     "The number of records that retention, DeleteRecords or compaction removed before the mirror fetched them. A "
     "compacted record counts when the mirror passes its offset.",
     records_not_mirrored},
    {"failover_time", "X", Measure::state, Dimension::duration, domain::producers | domain::consumers,
     "For a producer or group that has failed over: the time from its last acknowledgement or delivery in the first "
     "cluster to its first one in the second cluster.",
     failover_duration},
};

}  // namespace

std::span<const Name> mirror_names() { return kMirrorMetrics; }

}  // namespace kafkasim::sim
