#include "sim/run/progress/progress.hpp"

#include <algorithm>
#include <limits>
#include <utility>

#include "core/group/coordinator.hpp"
#include "core/log/log.hpp"
#include "core/replication/partition.hpp"
#include "sim/run/history/outside_history.hpp"
#include "sim/run/history/share_history.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/mirror_state.hpp"

namespace kafkasim::sim {
namespace {

// A group without a reset policy cannot skip the records of a partition that was added to its topic.
bool must_read_added_partition(const View& view, const GroupSpec* spec, const GroupHistory& group, TopicPartition tp) {
  return spec != nullptr && spec->prototype.config.auto_offset_reset == OffsetReset::none && spec->assign.empty() &&
         group.standing.contains({tp.topic, 0}) && view.history().partition(tp).created > group.reads_since;
}

}  // namespace

GroupProgress::GroupProgress(const View& view, GroupId group) : view_{view}, id_{group} {
  const std::vector<GroupSpec>& groups = view.scenario().consumers;
  if (!group.known() || group.value() >= std::ssize(groups)) return;
  spec_ = &groups[static_cast<std::size_t>(group.value())];
  if (view.mirror() != nullptr) moved_ = view.mirror()->find_moved(spec_->name);
  kind_ = moved_ != nullptr ? Kind::failed_over : spec_->share() ? Kind::share : Kind::ordinary;
}

const GroupHistory& GroupProgress::history() const {
  if (history_ == nullptr) history_ = &view_.history().group(id_);
  return *history_;
}

template <class Visit>
void GroupProgress::each_member(const GroupLag::Part* part, Visit&& visit) const {
  if (part == nullptr)
    for (const ConsumerDriver& member : view_.members(id_)) visit(member);
  else
    for (const HostIndex host : part->members) visit(*view_.consumer_driver(host));
}

std::vector<TopicPartition> GroupProgress::partitions() const {
  std::vector<TopicPartition> found;
  if (kind_ == Kind::real) {
    if (const core::GroupCoordinator* coordinator = view_.coordinator(id_))
      for (const auto& [tp, offset] : coordinator->committed(id_)) found.push_back(tp);
    if (view_.outside() != nullptr && view_.outside()->outlines.contains(id_))
      for (const auto& [tp, first] : view_.outside()->outlines.at(id_).first_offsets)
        if (!committed(tp).known()) found.push_back(tp);
    return found;
  }
  for (const AssignedPartition& assigned : spec_->assign)
    if (const TopicPartition tp{view_.topic(assigned.topic), assigned.partition}; !std::ranges::contains(found, tp))
      found.push_back(tp);
  for (const std::string& topic : spec_->topics)
    for (const TopicPartition tp : view_.partitions(view_.topic(topic))) found.push_back(tp);
  if (kind_ == Kind::share && spec_->used_by_timeline)  // it may have subscribed to further topics
    for (const auto& [tp, state] : view_.share_history(id_)->partitions)
      if (!std::ranges::contains(found, tp)) found.push_back(tp);
  return found;
}

Offset GroupProgress::committed(TopicPartition tp, const GroupLag::Part* part) const {
  const core::Broker* known = part != nullptr && part->coordinator.known() ? view_.broker(part->coordinator) : nullptr;
  if (const core::GroupCoordinator* coordinator = known != nullptr ? &known->coordinator() : view_.coordinator(id_)) {
    const core::CommittedOffsets& offsets = coordinator->committed(view_.current_id(id_));
    const auto found = offsets.find(tp);
    return found == offsets.end() ? Offset{} : found->second.offset;
  }
  if (kind_ == Kind::real) return {};
  const auto found = history().committed.find(tp);
  return found == history().committed.end() ? Offset{} : found->second;
}

const core::Consumer* GroupProgress::owner(TopicPartition tp, const GroupLag::Part* part) const {
  // In the consumer protocol, the member that got the partition last has priority while it owns it.
  if (spec_ != nullptr && history().consumer_protocol)
    if (const auto last = history().last_owner.find(tp); last != history().last_owner.end())
      if (const core::Consumer* member = view_.host(last->second).consumer(); member != nullptr && member->owns(tp))
        return member;
  const core::Consumer* latest = nullptr;
  each_member(part, [&](const ConsumerDriver& driver) {
    const core::Consumer* member = view_.host(driver.host).consumer();
    if (member != nullptr && member->owns(tp) && (latest == nullptr || latest->generation() < member->generation()))
      latest = member;
  });
  return latest;
}

Offset GroupProgress::position(TopicPartition tp, const GroupLag::Part* part) const {
  // The owner's position may be that of a deleted topic with the same name.
  if (const core::Consumer* member = owner(tp, part); member != nullptr && view_.incarnations().of(tp.topic) == 0)
    if (const Offset next = member->position(tp); next.known()) return next;
  const auto last = history().standing.find(tp);
  return last == history().standing.end() || !last->second.known ? Offset{} : Offset{last->second.next};
}

// It is the log end offset if the group does not read the partition.
std::int64_t GroupProgress::first_unread(TopicPartition tp, const core::Log& log, const GroupLag::Part* part) const {
  Offset next = position(tp, part);
  const auto last = history().standing.find(tp);
  if (!next.known()) {
    const bool reads_all = last != history().standing.end() || must_read_added_partition(view_, spec_, history(), tp);
    return (reads_all ? log.log_start() : log.log_end()).value();
  }
  // The log may have been truncated below the position, and may now have other records there.
  if (last != history().standing.end()) next = std::min(next, Offset{last->second.next});
  return std::max(next, log.log_start()).value();
}

std::int64_t GroupProgress::next_offset(TopicPartition tp, const core::Log& log, const GroupLag::Part* part) const {
  if (kind_ == Kind::share) {
    const SharePartitionHistory* state = view_.share_history(id_)->find(tp);
    return state == nullptr ? first_unread(tp, log, part) : state->start_offset();
  }
  // The next owner starts at the committed offset, unless the application stores its own offsets.
  const core::Consumer* member = owner(tp, part);
  if ((member == nullptr || member->subscriptions().find(tp)->state == core::consumer::FetchState::initializing) &&
      spec_->prototype.deduplicate != Deduplicate::offset)
    if (const Offset commit = committed(tp, part); commit.known()) return std::max(commit, log.log_start()).value();
  return first_unread(tp, log, part);
}

// Includes the records that consumers cannot fetch yet.
std::int64_t GroupProgress::records_from(TopicPartition tp, const core::Log& log, std::int64_t first,
                                         CountedOffsets* known) const {
  const std::int64_t last = log.log_end().value();
  if (first >= last) return 0;
  if (!view_.has_offset_gaps()) return last - first;
  const bool read_committed = history().reads_committed(tp);
  const std::size_t aborts = read_committed ? log.aborted_index().size() : 0;
  const bool overlaps = known != nullptr && known->log == &log && known->aborts == aborts &&
                        log.first_held().value() <= known->first && known->first <= first && first < known->end &&
                        known->end <= last;
  const std::int64_t records = overlaps ? known->records - records_in(log, known->first, first, read_committed) +
                                              records_in(log, known->end, last, read_committed)
                                        : records_in(log, first, last, read_committed);
  if (known != nullptr) *known = {first, last, records, aborts, &log};
  return records;
}

// The records that members have polled and not processed. A record counts once, even if several members hold it.
std::int64_t GroupProgress::in_flight(TopicPartition tp, std::int64_t below, const GroupLag::Part* part) const {
  std::int64_t records = 0, holders = 0;
  each_member(part, [&](const ConsumerDriver& member) {
    const std::int64_t before = records;
    each_polled(member, [&](const PolledRecords& range, std::int64_t, std::int64_t first) {
      if (range.partition != tp) return;
      records += std::max<std::int64_t>(0, std::min(below, range.first.value() + range.count) - first);
    });
    if (const auto open = member.work.open.find(tp); open != member.work.open.end()) {
      const std::multiset<std::int64_t>& offsets = open->second.offsets;
      records += std::ssize(offsets) - std::distance(offsets.lower_bound(below), offsets.end());
    }
    holders += records > before ? 1 : 0;
  });
  if (holders < 2) return records;
  IntervalSet held;
  each_member(part, [&](const ConsumerDriver& member) {
    each_polled(member, [&](const PolledRecords& range, std::int64_t, std::int64_t first) {
      if (const std::int64_t last = range.first.value() + range.count; range.partition == tp && first < last)
        held.insert(first, last);
    });
    if (const auto open = member.work.open.find(tp); open != member.work.open.end())
      for (const std::int64_t offset : open->second.offsets) held.insert(offset, offset + 1);
  });
  return held.count(0, below);
}

// Without a commit, the next owner may start anywhere. Until then, the records that an ended process held still wait.
std::int64_t GroupProgress::dropped(TopicPartition tp, std::int64_t below, const GroupLag::Part* part) const {
  const auto at = history().partitions.find(tp);
  if (at == history().partitions.end() || at->second.dropped.empty() || committed(tp, part).known()) return 0;
  if (const core::Consumer* member = owner(tp, part); member != nullptr && member->position(tp).known()) return 0;
  std::int64_t records = 0;
  for (const auto& [first, held] : at->second.dropped)
    each_gap(at->second.worked, first, std::min(held.end, below),
             [&](std::int64_t a, std::int64_t b) { records += b - a; });
  return records;
}

// Of the records that the members hold or that follow `first`, those that the group has processed.
std::int64_t GroupProgress::processed_before(TopicPartition tp, const core::Log* log, std::int64_t first,
                                             const GroupLag::Part* part) const {
  const auto at = history().partitions.find(tp);
  if (at == history().partitions.end()) return 0;
  const DeliveredPartition& delivered = at->second;
  const bool was_redelivered = delivered.delivered > delivered.handed_out.size();
  if (!was_redelivered && first >= delivered.handed_out.end_value()) return 0;
  // The history learns of finished records only later.
  IntervalSet finished, held;
  each_member(part, [&](const ConsumerDriver& member) {
    each_polled(member, [&](const PolledRecords& range, std::int64_t counted, std::int64_t next) {
      if (range.partition != tp) return;
      if (counted < next) finished.insert(counted, next);
      if (const std::int64_t last = range.first.value() + range.count; next < last) held.insert(next, last);
    });
  });
  const std::int64_t end = std::max(delivered.worked.end_value(), finished.end_value());
  each_member(part, [&](const ConsumerDriver& member) {
    if (const auto open = member.work.open.find(tp); open != member.work.open.end())
      for (auto offset = open->second.offsets.begin(); offset != open->second.offsets.end() && *offset < end; ++offset)
        held.insert(*offset, *offset + 1);
  });
  const auto processed_in = [&](std::int64_t from, std::int64_t to) {
    IntervalSet offsets;
    for (const IntervalSet* set : {&delivered.worked, &std::as_const(finished)})
      each_common_range(*set, from, to, [&](std::int64_t a, std::int64_t b) { offsets.insert(a, b); });
    return offsets;
  };
  std::int64_t records = 0;
  for (const auto& [from, to] : held.intervals()) records += processed_in(from, std::min(to, first)).size();
  if (log == nullptr || first >= end) return records;
  const std::int64_t last = std::min(end, log->log_end().value());
  IntervalSet again = processed_in(first, last);
  const IntervalSet replaced = replaced_offsets(view_.history(), history(), tp, *log, first, last);
  for (const auto& [from, to] : replaced.intervals()) again.erase(from, to);
  return records + (view_.history().partition(tp).compacted.empty()
                        ? again.size()
                        : records_at(*log, again, first, last, history().reads_committed(tp)));
}

// A record that a member holds, and that the group will receive again, counts once.
GroupProgress::Pending GroupProgress::pending(TopicPartition tp, const core::Log* log, const GroupLag::Part* part,
                                              CountedOffsets* known) const {
  constexpr std::int64_t kAllOffsets = std::numeric_limits<std::int64_t>::max();
  // The records of a deleted partition count as removed, even if a member still holds them.
  if (log == nullptr && view_.metadata().partition(tp) == nullptr) return {};
  const std::int64_t next = log == nullptr ? kAllOffsets : next_offset(tp, *log, part);
  const std::int64_t unread = log == nullptr ? 0 : records_from(tp, *log, next, known);
  const std::int64_t first = unread > 0 ? next : kAllOffsets, records = unread + in_flight(tp, first, part);
  const std::int64_t again = records == 0 ? 0 : std::min(records, processed_before(tp, log, first, part));
  return {records - again + (kind_ == Kind::ordinary ? dropped(tp, first, part) : 0), again};
}

std::int64_t GroupProgress::repeats(TopicPartition tp, const GroupLag::Part* part) const {
  if (kind_ != Kind::ordinary) return 0;
  CountedOffsets known = part == nullptr ? CountedOffsets{} : part->backlog;
  return pending(tp, authoritative_log(view_, tp), part, &known).repeats;
}

// A record that is processed and not yet acknowledged belongs to the lag of a share group, but not to its backlog.
std::int64_t GroupProgress::share_backlog(TopicPartition tp, const core::Log& log, GroupLag::Part* part) const {
  const SharePartitionHistory* state = view_.share_history(id_)->find(tp);
  CountedOffsets* const known = part == nullptr ? nullptr : &part->backlog;
  if (state == nullptr) return records_from(tp, log, first_unread(tp, log, part), known);
  static const IntervalSet kNone;
  const auto delivered = history().partitions.find(tp);
  const IntervalSet& processed = delivered == history().partitions.end() ? kNone : delivered->second.worked;
  IntervalSet finished;
  each_member(part, [&](const ConsumerDriver& member) {
    each_polled(member, [&](const PolledRecords& range, std::int64_t first, std::int64_t last) {
      if (range.partition == tp && first < last) finished.insert(first, last);
    });
  });
  std::int64_t records = 0;
  const auto count = [&](std::int64_t first, std::int64_t last) {
    records += last == log.log_end().value() ? records_from(tp, log, first, known)
               : view_.has_offset_gaps()     ? records_in(log, first, last, history().reads_committed(tp))
                                             : last - first;
  };
  each_gap(state->completed, log.log_start().value(), log.log_end().value(), [&](std::int64_t from, std::int64_t to) {
    each_gap(processed, from, to,
             [&](std::int64_t first, std::int64_t last) { each_gap(finished, first, last, count); });
  });
  return records;
}

std::int64_t GroupProgress::incomplete(TopicPartition tp) const {
  const SharePartitionHistory* state = view_.share_history(id_)->find(tp);
  const core::Log* log = authoritative_log(view_, tp);
  if (log == nullptr || state == nullptr) return unread(tp);
  return state->lag(log->log_end().value()) - state->lag(log->log_start().value());
}

std::optional<std::int64_t> GroupProgress::lag(LagKind kind, TopicPartition tp, GroupLag::Part* part) const {
  const bool in_records = kind == LagKind::unread || kind == LagKind::unprocessed;
  if (kind_ == Kind::failed_over) {  // in the second cluster, a group processes and commits a record when it gets it
    if (moved_->resumed == kNever && !in_records) return std::nullopt;
    return view_.mirror()->unread(*moved_, tp);
  }
  if (kind_ == Kind::real && kind == LagKind::unprocessed && view_.outside() != nullptr)
    if (const auto outline = view_.outside()->outlines.find(id_);
        outline != view_.outside()->outlines.end() && outline->second.seen == SeenStep::processed)
      return waiting(tp);
  if (kind_ == Kind::real && (in_records || kind == LagKind::position)) return std::nullopt;
  const core::Partition* leader =
      part != nullptr && part->leader.known() ? view_.replica(tp, part->leader) : view_.leader_replica(tp);
  if (in_records) {
    const core::Log* log = leader != nullptr ? &leader->log() : authoritative_log(view_, tp);
    if (kind == LagKind::unprocessed && kind_ == Kind::share && log != nullptr) return share_backlog(tp, *log, part);
    if (kind == LagKind::unprocessed) return pending(tp, log, part, part == nullptr ? nullptr : &part->backlog).lag;
    if (log == nullptr) return std::nullopt;
    return records_from(tp, *log, first_unread(tp, *log, part), part == nullptr ? nullptr : &part->unread);
  }
  if (leader == nullptr || !leader->is_leader()) return std::nullopt;
  if (kind_ == Kind::share) {
    const SharePartitionHistory* state = view_.share_history(id_)->find(tp);
    return state == nullptr ? std::nullopt : std::optional{state->lag(leader->high_watermark().value())};
  }
  const Offset from = kind == LagKind::position ? position(tp, part) : committed(tp, part);
  if (!from.known()) return std::nullopt;
  return std::max<std::int64_t>(0, offsets_behind(*leader, from, kind == LagKind::stable));
}

std::optional<std::int64_t> GroupProgress::lag(LagKind kind, const std::vector<TopicPartition>& partitions) const {
  std::optional<std::int64_t> total;
  for (const TopicPartition tp : partitions)
    if (const std::optional<std::int64_t> part = lag(kind, tp)) total = total.value_or(0) + *part;
  return total;
}

std::int64_t offsets_behind(const core::Partition& leader, Offset offset, bool stable) {
  return (stable ? leader.last_stable_offset() : leader.high_watermark()) - offset;
}

std::vector<GroupId> all_groups(const View& view) {
  std::vector<GroupId> groups;
  for (std::int32_t group = 0; group < std::ssize(view.scenario().consumers); ++group) groups.emplace_back(group);
  if (view.outside() == nullptr) return groups;
  for (const auto& [group, history] : view.outside()->groups)
    if (group.value() >= std::ssize(view.scenario().consumers)) groups.push_back(group);
  for (const auto& [group, outline] : view.outside()->outlines)
    if (!view.outside()->groups.contains(group)) groups.push_back(group);
  return groups;
}

}  // namespace kafkasim::sim
