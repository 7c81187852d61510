// Records the data that retention, DeleteRecords, compaction and the deletion of a topic remove from the leader's log.
#include <algorithm>

#include "core/base/id_map.hpp"
#include "sim/record/recorder/fact_state.hpp"

namespace kafkasim::sim {
namespace {

// Unknown if the group has no position.
Offset next_offset_of(const GroupHistory& group, TopicPartition tp) {
  const auto found = group.standing.find(tp);
  return found == group.standing.end() || !found->second.known ? Offset{} : Offset{found->second.next};
}

std::int64_t compacted_from(const LogCompacted& note, Offset from) {
  std::int64_t records = 0;
  for (const CompactedRecords& batch : note.records)
    for (const OffsetRun& run : batch.records)
      records += std::clamp<std::int64_t>(batch.base_offset + run.end() - from, 0, run.count);
  return records;
}

}  // namespace

void FactState::on(HostIndex origin, const SegmentsDeleted& note) {
  PartitionState* state = partition(note.partition);
  if (state == nullptr || !note.leader) return;
  if (note.log_start > state->log_start) add_deletion(origin, note, *state);
  if (!state->facts->deletions.empty()) count_removed(note.partition, state->facts->deletions.back().records);
}

void FactState::add_deletion(HostIndex origin, const SegmentsDeleted& note, PartitionState& state) {
  DeletionFact fact{.stamp = now_, .broker = origin, .from = state.log_start, .to = note.log_start};
  state.log_start = note.log_start;
  if (const auto decision = state.deletions.find(origin); decision != state.deletions.end())
    fact.decision = decision->second;
  if (const auto roll = state.rolls.find({origin, fact.to}); roll != state.rolls.end()) fact.roll = roll->second;
  date_deletion(fact, note, state);
  std::erase_if(state.rolls, [&](const auto& roll) { return roll.first.second <= fact.to; });
  std::erase_if(state.spans, [&](const SegmentSpan& span) { return span.end <= fact.to; });
  const PartitionHistory& partition = world().history.partition(note.partition);
  for (std::int32_t group = 0; group < std::ssize(groups_); ++group) {
    const GroupHistory& history = *groups_[group].history(world());
    const Offset position = next_offset_of(history, note.partition);
    if (!position.known()) continue;
    Offset& counted = state.unread_end[group];
    if (const Offset first = std::max({position, fact.from, counted}); first < fact.to)
      fact.unread[group] = history.expected_offsets(partition, note.partition, first.value(), fact.to.value()).size();
    counted = std::max(counted, fact.to);
  }
  state.facts->deletions.push_back(std::move(fact));
}

// The spans know the append times at the segment boundaries of the appending leader. For another offset, this function
// uses the time at which the producer sent the batch, if the history still has it.
void FactState::date_deletion(DeletionFact& fact, const SegmentsDeleted& note, const PartitionState& state) const {
  const History& history = world().history;
  Instant oldest = kNever, newest = kNever;
  std::optional<HostIndex> producer;
  for (const SegmentSpan& span : state.spans) {
    if (span.first >= fact.to) break;
    if (&span == &state.spans.front() && span.first >= fact.from) oldest = span.first_at;
    newest = span.end <= fact.to ? span.last_at : kNever;
    producer = span.last_producer;
  }
  if (fact.from.value() < history.partition(note.partition).preloaded) oldest = kNever;
  if (!note.batches.empty()) {
    const Payload* first = history.payload(note.batches.front());
    const Payload* last = history.payload(note.batches.back());
    if (oldest == kNever && first != nullptr && !first->resent && first->base_offset == fact.from)
      oldest = first->closed;
    if (newest == kNever && last != nullptr && !last->resent) newest = last->closed;
    if (last != nullptr) producer = history.producer_of(note.batches.back());
  }
  fact.oldest_stored_for = oldest == kNever ? Duration{-1} : now_.at - oldest;
  fact.stored_for = newest == kNever ? Duration{-1} : now_.at - newest;
  if (decision_of(fact.decision) != Decision::deleted_by_age) return;
  fact.clock = impairments_.find(fact.broker, ImpairmentKind::wrong_clock, facts_.decisions[*fact.decision].stamp.at);
  const core::Log* log = view().log(note.partition, host(fact.broker).node);
  if (fact.clock || !producer || newest == kNever || log->config().log_append_time) return;
  const ImpairmentId clock = impairments_.find(*producer, ImpairmentKind::wrong_clock, newest);
  if (clock && facts_.impairments[*clock].begin.at <= newest) fact.clock = clock;
}

void FactState::count_removed(TopicPartition tp, IdMap<HostIndex, std::int64_t>& records) {
  for (const auto& [producer, history] : world().history.producers()) {
    const auto counts = history.by_partition.find(tp);
    if (counts == history.by_partition.end()) continue;
    const std::int64_t before = std::exchange(partition(tp)->removed[producer], counts->second.removed);
    if (counts->second.removed > before) records[producer] += counts->second.removed - before;
  }
}

void FactState::on(HostIndex /*origin*/, const LogCompacted& note) {
  PartitionState* state = partition(note.partition);
  const std::map<Decision, std::int64_t> counts = std::exchange(compacted_now_, {});
  if (state == nullptr || !note.leader || note.records.empty()) return;
  std::optional<CompactionFact>& fact = state->facts->compaction;
  if (!fact) fact = CompactionFact{.stamp = now_};
  fact->last = now_.at;
  for (const auto& [decision, records] : counts) {
    if (decision == Decision::compacted_superseded) fact->superseded += records;
    if (decision == Decision::compacted_aborted) fact->aborted += records;
    if (decision == Decision::compacted_tombstones) fact->tombstones += records;
    if (decision == Decision::compacted_keyless) fact->keyless += records;
  }
  count_removed(note.partition, fact->records);
  for (std::int32_t group = 0; group < std::ssize(groups_); ++group)
    if (const Offset position = next_offset_of(*groups_[group].history(world()), note.partition); position.known())
      if (const std::int64_t unread = compacted_from(note, position); unread > 0) fact->unread[group] += unread;
}

void FactState::on(HostIndex origin, const TopicDeleted& note) {
  for (TopicPartition tp{note.topic, 0}; tp.partition < note.partitions; ++tp.partition) {
    PartitionState* state = partition(tp);
    if (state == nullptr) continue;
    DeletionFact fact{.stamp = now_, .broker = origin, .decision = controller_decision_, .stored_for = Duration{-1}};
    count_removed(tp, fact.records);
    for (std::int32_t group = 0; group < std::ssize(groups_); ++group) {
      const GroupHistory& history = *groups_[group].history(world());
      if (const auto unread = history.unread_at_deletion.find(tp);
          unread != history.unread_at_deletion.end() && unread->second > 0)
        fact.unread[group] = unread->second;
      if (const auto found = groups_[group].partitions.find(tp); found != groups_[group].partitions.end()) {
        found->second.windows.clear();
        found->second.lowered.reset();
        found->second.topic_deletion = controller_decision_;
      }
    }
    state->facts->deletions.push_back(std::move(fact));
    if (state->facts->changes.empty()) {  // the final metadata no longer shows where the partition was
      PartitionChanged& unchanged = state->facts->changes.emplace_back(PartitionFact{now_, {}}).change;
      unchanged.partition = tp;
      unchanged.before = unchanged.after = state->initial;
    }
    *state = {.facts = state->facts, .removed = std::move(state->removed)};
  }
}

}  // namespace kafkasim::sim
