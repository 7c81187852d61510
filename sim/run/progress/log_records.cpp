#include "sim/run/progress/log_records.hpp"

#include <algorithm>

#include "core/log/log.hpp"
#include "core/replication/partition.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {
namespace {

auto first_batch_from(const core::Log& log, std::int64_t offset) {
  return std::ranges::upper_bound(log.batches(), Offset{offset}, {}, &Batch::next_offset);
}

}  // namespace

IntervalSet replaced_offsets(const History& history, const GroupHistory& group, TopicPartition tp, const core::Log& log,
                             std::int64_t from, std::int64_t to) {
  const ReusedOffsets& reused = history.partition(tp).reused;
  IntervalSet offsets;
  if (reused.offsets.empty()) return offsets;
  static const IntervalSet kNone;
  const IntervalSet& returned = group.partitions.contains(tp) ? group.partitions.at(tp).handed_out : kNone;
  IntervalSet below_start;
  if (group.replaced_from.contains(tp)) below_start.insert(group.replaced_from.at(tp), group.began.at(tp));
  const auto check = [&](const RecordSpan& span) {
    const std::int64_t begin = std::max(from, span.offset), end = std::min(to, span.end_offset());
    each_gap(group.received(tp, span), begin, end, [&](std::int64_t a, std::int64_t b) { offsets.insert(a, b); });
    each_gap(returned, begin, end, [&](std::int64_t first, std::int64_t last) {
      each_gap(below_start, first, last, [&](std::int64_t a, std::int64_t b) { offsets.erase(a, b); });
    });
  };
  const std::int64_t held = std::max(log.first_held(), log.log_start()).value();
  auto gone = reused.records.upper_bound(from);
  if (gone != reused.records.begin()) --gone;
  for (; gone != reused.records.end() && gone->first < std::min(held, to); ++gone)
    check({gone->second.second, gone->first, static_cast<std::int32_t>(gone->second.first - gone->first)});
  for (const auto& [first, end] : reused.offsets.intervals()) {
    auto batch = first_batch_from(log, std::max({first, from, held}));
    for (; batch != log.batches().end() && batch->base_offset.value() < std::min(end, to); ++batch)
      for (const RecordSpan& span : history.identify(*batch, 0, batch->last_offset_delta + 1)) check(span);
  }
  return offsets;
}

std::int64_t records_in(const core::Log& log, std::int64_t from, std::int64_t to, bool read_committed) {
  const std::int64_t held = std::clamp(log.first_held().value(), from, to);
  std::int64_t count = held - from - log.retired_gaps(Offset{from}, Offset{held}, read_committed);
  auto batch = first_batch_from(log, held);
  for (; batch != log.batches().end() && batch->base_offset.value() < to; ++batch) {
    if (batch->kind == Batch::Kind::control || (read_committed && log.was_aborted(*batch))) continue;
    for (const OffsetRun& run : batch->runs()) {
      const std::int64_t begin = std::max(held, batch->base_offset.value() + run.first);
      count += std::max<std::int64_t>(0, std::min(to, batch->base_offset.value() + run.end()) - begin);
    }
  }
  return count;
}

std::int64_t records_at(const core::Log& log, const IntervalSet& offsets, std::int64_t from, std::int64_t to,
                        bool read_committed) {
  std::int64_t count = 0;
  each_common_range(offsets, from, to, [&](std::int64_t begin, std::int64_t end) {
    count += records_in(log, begin, end, read_committed);
  });
  return count;
}

}  // namespace kafkasim::sim
