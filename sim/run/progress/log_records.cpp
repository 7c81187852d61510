#include "sim/run/progress/log_records.hpp"

#include <algorithm>

#include "core/log/log.hpp"
#include "core/replication/partition.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {

IntervalSet replaced_offsets(const DeliveredPartition& delivered, const core::Log& log, LeaderEpoch epoch) {
  IntervalSet offsets;
  std::int64_t begin = log.log_start().value();
  for (const auto& [received_epoch, reached] : delivered.reached) {
    if (received_epoch >= epoch) break;
    const EpochEndOffset kept = log.end_offset_for(received_epoch);
    const std::int64_t first = kept.epoch == received_epoch ? std::max(begin, kept.end_offset.value()) : begin;
    if (first < reached) offsets.insert(first, reached);
    begin = std::max(begin, reached);
  }
  IntervalSet received = offsets;
  for (const auto& [first, end] : offsets.intervals())
    each_gap(delivered.handed_out, first, end, [&](std::int64_t from, std::int64_t to) { received.erase(from, to); });
  return received;
}

std::int64_t records_in(const core::Log& log, std::int64_t from, std::int64_t to, bool read_committed) {
  const std::int64_t held = std::clamp(log.first_held().value(), from, to);
  std::int64_t count = held - from - log.retired_gaps(Offset{from}, Offset{held}, read_committed);
  auto batch = std::lower_bound(log.batches().begin(), log.batches().end(), Offset{held},
                                [](const Batch& candidate, Offset at) { return candidate.next_offset() <= at; });
  for (; batch != log.batches().end() && batch->base_offset.value() < to; ++batch) {
    if (batch->kind == Batch::Kind::control || (read_committed && log.was_aborted(*batch))) continue;
    for (const OffsetRun& run : batch->runs()) {
      const std::int64_t begin = std::max(held, batch->base_offset.value() + run.first);
      count += std::max<std::int64_t>(0, std::min(to, batch->base_offset.value() + run.end()) - begin);
    }
  }
  return count;
}

const core::Log* authoritative_log(const View& view, TopicPartition tp) {
  if (const core::Partition* const leader = view.leader_replica(tp)) return &leader->log();
  const PartitionRegistration* const registration = view.metadata().partition(tp);
  if (registration == nullptr) return nullptr;
  const core::Log* longest = nullptr;
  for (const BrokerId replica : registration->replicas)
    if (const core::Log* const log = view.log(tp, replica))
      if (longest == nullptr || log->log_end() > longest->log_end()) longest = log;
  return longest;
}

}  // namespace kafkasim::sim
