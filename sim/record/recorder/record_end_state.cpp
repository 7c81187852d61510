// Records the facts that the state shows at the end of the traffic or of the run.
#include <algorithm>

#include "core/log/cleaner.hpp"
#include "core/log/record_keys.hpp"
#include "sim/record/recorder/fact_state.hpp"
#include "sim/run/host/settings.hpp"
#include "sim/run/progress/progress.hpp"

namespace kafkasim::sim {
namespace {

using UncleanedByReason = std::map<UncleanedFact::Reason, UncleanedFact>;

void add_uncleaned(UncleanedByReason& counts, const UncleanedFact& part) {
  if (part.records == 0) return;
  const auto [known, inserted] = counts.try_emplace(part.reason, part);
  if (inserted) return;
  known->second.records += part.records;
  known->second.estimated = known->second.estimated || part.estimated;
}

std::int64_t markers_in(const core::Log& log, Offset from, Offset to, bool read_committed) {
  std::int64_t offsets = log.retired_gaps(from, to, read_committed);
  for (std::size_t i = log.batches().size(); i-- > 0 && log.batches()[i].next_offset() > from;) {
    const Batch& batch = log.batches()[i];
    if (batch.base_offset < to && (batch.kind == Batch::Kind::control || (read_committed && log.was_aborted(batch))))
      offsets += batch.next_offset() - std::max(from, batch.base_offset);
  }
  return offsets;
}

// The records of a segment that are older than `horizon`. Records no longer in memory count as evenly spaced.
UncleanedFact expired_records(const core::Log& log, const core::Segment& segment, Offset end, Instant horizon) {
  const Offset begin = std::clamp(log.log_start(), segment.base, end);
  const Offset held = std::clamp(log.first_held(), begin, end);
  UncleanedFact part;
  Instant first_held = kNever;
  for (std::size_t i = log.batches().first_above(held); i < log.batches().size(); ++i) {
    const Batch& batch = log.batches()[i];
    if (batch.base_offset >= end) break;
    if (first_held == kNever) first_held = batch.oldest_timestamp();
    if (batch.kind == Batch::Kind::control || batch.oldest_timestamp() >= horizon) continue;
    for (const OffsetRun& run : batch.runs())
      for (std::int32_t delta = run.first; delta < run.end(); ++delta)
        part.records += batch.base_offset + delta >= begin && batch.timestamp(delta) < horizon ? 1 : 0;
  }
  const Instant newest = std::min(first_held, segment.largest_timestamp);
  const std::int64_t retired = held - begin - log.retired_gaps(begin, held, false);
  if (newest < horizon) {
    part.records += retired;
  } else if (held > begin && segment.first_timestamp < horizon) {
    part.records += retired * ((horizon - segment.first_timestamp) / 1ms) /
                    std::max<std::int64_t>(1, (newest - segment.first_timestamp) / 1ms);
    part.estimated = true;
  }
  return part;
}

// Retention deletes whole segments from the start of the log.
UncleanedByReason awaiting_retention(const core::Log& log, const BrokerConfig& broker, Instant wall) {
  const TopicConfig& config = log.config();
  UncleanedByReason counts;
  if (!config.deletes || config.retention == kNever.time_since_epoch()) return counts;
  const Instant horizon = wall - config.retention;
  bool deletable = true;
  Duration ahead{};  // of the first segment that a timestamp in the future keeps
  for (std::size_t i = 0; i < log.segments().size(); ++i) {
    const core::Segment& segment = log.segments()[i];
    const bool active = i + 1 == log.segments().size();
    const Offset end = active ? log.log_end() : log.segments()[i + 1].base;
    if (segment.base == end) break;
    // An active segment whose first timestamp is in the future does not roll after segment.ms.
    if (ahead == Duration{} && (active ? segment.first_timestamp : segment.largest_timestamp) > wall)
      ahead = segment.largest_timestamp - wall;
    if (ahead == Duration{} && segment.first_timestamp >= horizon && segment.largest_timestamp >= horizon) break;
    deletable = deletable && segment.largest_timestamp < horizon;
    UncleanedFact part = expired_records(log, segment, end, horizon);
    using enum UncleanedFact::Reason;
    part.reason = deletable ? check_interval : active ? active_segment : newer_in_segment;
    part.limit = nanoseconds(deletable ? broker.log_retention_check_interval
                             : active  ? config.segment_ms
                                       : config.retention);
    if (ahead > Duration{}) {
      part.reason = future_timestamp;
      part.limit = nanoseconds(ahead);
    }
    add_uncleaned(counts, part);
  }
  return counts;
}

// The reason why the cleaner has not reached the record at `newer`, which replaces an older one.
UncleanedFact compaction_obstacle(const core::Partition& leader, const core::CleanableRange& cleanable,
                                  const BrokerConfig& broker, Offset newer) {
  using enum UncleanedFact::Reason;
  const TopicConfig& config = leader.log().config();
  const auto fact = [](UncleanedFact::Reason reason, std::int64_t limit) {
    return UncleanedFact{.reason = reason, .compaction = true, .records = 1, .limit = limit};
  };
  if (!broker.log_cleaner_enable) return fact(cleaner_disabled, 0);
  if (leader.log().has_defect_below(cleanable.end)) return fact(damaged_log, 0);
  if (newer >= leader.log().segments().back().base)
    return fact(active_segment, nanoseconds(std::min(config.segment_ms, config.max_compaction_lag)));
  const Offset stable = leader.last_stable_offset();
  if (newer >= leader.log().segment_base(stable))
    return fact(stable < leader.high_watermark() ? open_transaction : high_watermark, 0);
  if (newer >= cleanable.end) return fact(min_compaction_lag, nanoseconds(config.min_compaction_lag));
  if (!cleanable.due(config)) return fact(dirty_ratio, config.min_cleanable_dirty_ratio / 1000);
  return fact(check_interval, nanoseconds(broker.log_cleaner_backoff));
}

UncleanedByReason awaiting_compaction(const core::Partition& leader, Offset cleaned, const BrokerConfig& broker,
                                      Instant wall) {
  const core::Log& log = leader.log();
  const core::CleanableRange cleanable = core::cleanable(log, cleaned, leader.high_watermark(), wall);
  UncleanedByReason counts;
  std::set<KeyHash> keys;
  for (const Batch& batch : log.batches()) {
    if (batch.payload.client < 0 || !batch.keys || log.was_aborted(batch)) continue;
    core::each_record(batch, [&](std::size_t, std::int32_t delta, const RecordKey& key) {
      const Offset offset = batch.base_offset + delta;
      if (key.key != kNoKey && offset >= log.log_start() && !keys.insert(key.key).second)
        add_uncleaned(counts, compaction_obstacle(leader, cleanable, broker, offset));
    });
  }
  return counts;
}

bool follower_lacks_batch(const View& view, const core::Partition& leader) {
  const core::Log& log = leader.log();
  const PartitionRegistration* partition = view.metadata().partition(leader.topic_partition());
  if (!log.config().compacts || partition == nullptr) return false;
  return std::ranges::any_of(partition->adding, [&](BrokerId broker) {
    const core::Log* copy = view.log(leader.topic_partition(), broker);
    return copy != nullptr && copy->log_end() < log.log_end() && copy->log_end() >= log.first_held() &&
           log.batches().first_above(copy->log_end()) == log.batches().size();
  });
}

}  // namespace

std::vector<OffsetsFact> FactState::offsets_of(std::size_t group) const {
  const GroupSpec& spec = world().scenario().consumers[group];
  if (spec.share()) return {};
  const GroupHistory& history = *groups_[group].history(world());
  const GroupProgress progress{view(), groups_[group].id};
  std::vector<OffsetsFact> offsets;
  for (const TopicPartition tp : progress.partitions()) {
    const core::Log* log = authoritative_log(view(), tp);
    if (log == nullptr) continue;
    const core::Partition* leader = view().leader_replica(tp);
    const bool read_committed = history.reads_committed(tp);
    const Offset readable = leader == nullptr ? log->log_end() : leader->high_watermark();
    OffsetsFact fact{.partition = tp,
                     .high_watermark = readable.value(),
                     .position = progress.position(tp).value(),
                     .last_commit = last_commit(group, tp)};
    fact.committed = progress.committed(tp).value();
    // The history has a next offset for a group without a position only if the group will begin at the log start
    // offset.
    const std::int64_t next = std::max(fact.position, log->log_start().value());
    if (history.standing.contains(tp) && next < fact.high_watermark)
      fact.unread = records_in(*log, next, fact.high_watermark, read_committed);
    if (const auto found = history.partitions.find(tp);
        found != history.partitions.end() && fact.committed < fact.position)
      fact.uncommitted = found->second.handed_out.count(fact.committed, fact.position);
    if (world().history.has_transactions())
      fact.markers = markers_in(*log, std::max(Offset{fact.committed}, log->log_start()), readable, read_committed);
    offsets.push_back(fact);
  }
  return offsets;
}

void FactState::record_uncleaned(TopicPartition tp, PartitionFacts& facts) const {
  const core::Partition* leader = view().leader_replica(tp);
  if (leader == nullptr || view().names().is_internal(tp.topic)) return;
  const Host& broker = host(host_of(leader->self()));
  const BrokerConfig config = broker.broker()->image().settings_of(broker.node, broker_settings(world(), broker));
  const Instant wall = broker.wall(now_.at);
  UncleanedByReason counts;
  if (leader->log().config().compacts)
    counts = awaiting_compaction(*leader, broker.broker()->disk().replicas.at(tp).cleaned, config, wall);
  if (counts.empty()) counts = awaiting_retention(leader->log(), config, wall);
  std::int64_t total = 0;
  for (const auto& [reason, part] : counts) {
    total += part.records;
    if (!facts.uncleaned || part.records > facts.uncleaned->records) facts.uncleaned = part;
  }
  if (facts.uncleaned) facts.uncleaned->total = total;
  facts.follower_lacks_batch = follower_lacks_batch(view(), *leader);
}

// A replica that lacks an abort marker takes the producer's next commit marker as the end of the aborted transaction.
void FactState::record_missed_markers(TopicPartition tp) {
  const PartitionHistory& history = world().history.partition(tp);
  if (history.aborted.empty()) return;
  for (const BrokerId replica : view().metadata().partition(tp)->replicas) {
    const core::Log* log = view().log(tp, replica);
    if (log == nullptr) continue;
    const Offset decided = log->last_stable_offset(log->log_end());
    for (const Batch& batch : log->batches()) {
      const auto aborted = history.aborted.find(batch.leader_epoch);
      if (batch.base_offset >= decided || batch.record_count == 0 || aborted == history.aborted.end() ||
          !aborted->second.contains(batch.base_offset.value()) || log->was_aborted(batch))
        continue;
      facts_.missed_markers.push_back({tp, host_of(replica), history.compacted.contains(batch.base_offset.value())});
      break;
    }
  }
}

}  // namespace kafkasim::sim
