#include "sim/run/check/positions.hpp"

#include <algorithm>

#include "core/log/log.hpp"
#include "core/replication/partition.hpp"
#include "sim/run/check/failover.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {

namespace {

// Whether some offsets may hold no record, because of transaction markers or compaction.
bool has_offset_gaps(const Scenario& scenario) {
  return std::any_of(scenario.producers.begin(), scenario.producers.end(),
                     [](const ProducerSpec& producer) { return !producer.transactional_id.empty(); }) ||
         std::any_of(scenario.topics.begin(), scenario.topics.end(),
                     [](const TopicSpec& topic) { return topic.config.compacts; });
}

bool owns(const core::Consumer& consumer, TopicPartition tp) {
  const auto owned = consumer.assignment();
  return std::find(owned.begin(), owned.end(), tp) != owned.end();
}

}  // namespace

std::vector<TopicPartition> partitions_read(const View& view, const GroupSpec& group) {
  std::vector<TopicPartition> partitions;
  for (const AssignedPartition& assigned : group.assign)
    partitions.push_back({view.topic(assigned.topic), assigned.partition});
  for (const std::string& topic : group.topics)
    for (const TopicPartition tp : view.partitions(view.topic(topic))) partitions.push_back(tp);
  return partitions;
}

const core::Consumer* owner_of(const View& view, std::string_view group, TopicPartition tp) {
  // In a consumer group, the member that got the partition last has priority. That spares a search of all members.
  if (const GroupHistory* history = view.history().group(group); history != nullptr && history->consumer_protocol)
    if (const auto last = history->last_owner.find(tp); last != history->last_owner.end())
      if (const core::Consumer* consumer = view.hosts()[last->second].consumer();
          consumer != nullptr && owns(*consumer, tp))
        return consumer;
  const core::Consumer* latest = nullptr;
  for (const Host& host : view.hosts()) {
    const core::Consumer* consumer = host.consumer();
    const std::string_view name = host.name;
    if (consumer == nullptr || name.size() <= group.size() || name[group.size()] != '/' || !name.starts_with(group))
      continue;
    if (!owns(*consumer, tp)) continue;
    if (latest == nullptr || latest->generation() < consumer->generation()) latest = consumer;
  }
  return latest;
}

Offset position_of(const View& view, std::string_view group, TopicPartition tp) {
  // The owner's position may be that of a deleted topic with the same name.
  const core::Consumer* owner = view.history().incarnations().of(tp.topic) == 0 ? owner_of(view, group, tp) : nullptr;
  if (owner != nullptr && owner->position(tp).known()) return owner->position(tp);
  const auto& standing = view.history().group(group)->standing;
  const auto last = standing.find(tp);
  return last == standing.end() || !last->second.known ? Offset{} : Offset{last->second.next};
}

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
  std::int64_t count = held - from;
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
  const core::Log* longest = nullptr;
  for (const BrokerId replica : registration == nullptr ? std::vector<BrokerId>{} : registration->replicas)
    if (const core::Log* const log = view.log(tp, replica))
      if (longest == nullptr || log->log_end() > longest->log_end()) longest = log;
  return longest;
}

std::int64_t unread_of(const View& view, std::string_view group, TopicPartition tp) {
  if (const auto unread = unread_after_failover(view, group, tp)) return *unread;
  const core::Log* const log = authoritative_log(view, tp);
  if (log == nullptr) return -1;
  Offset position = position_of(view, group, tp);
  const auto& standing = view.history().group(group)->standing;
  const auto last = standing.find(tp);
  if (!position.known() && last == standing.end()) return 0;
  // The log may have been truncated below the position, and may now have other records there.
  if (position.known() && last != standing.end()) position = std::min(position, Offset{last->second.next});
  const Offset first = position.known() ? std::max(position, log->log_start()) : log->log_start();
  const std::int64_t end = log->log_end().value();  // includes records that consumers cannot fetch yet
  if (!has_offset_gaps(view.scenario())) return std::max<std::int64_t>(0, end - first.value());
  const auto& groups = view.scenario().consumers;
  const auto spec =
      std::find_if(groups.begin(), groups.end(), [&](const GroupSpec& candidate) { return candidate.name == group; });
  return first.value() >= end ? 0 : records_in(*log, first.value(), end, spec->prototype.reads_committed());
}

}  // namespace kafkasim::sim
