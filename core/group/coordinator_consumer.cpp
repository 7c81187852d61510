// The coordinator's part in the operations of consumer groups: their timers, writes and replies.
#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/group/consumer_groups.hpp"
#include "core/group/coordinator.hpp"

namespace kafkasim::core {
namespace {

constexpr Duration kTimerRetryBackoff = 500ms;  // fixed in Kafka

// In the order of ConsumerTimer.
constexpr DeadlineKey::Kind kDeadlineKinds[] = {DeadlineKey::Kind::session, DeadlineKey::Kind::revocation,
                                                DeadlineKey::Kind::join, DeadlineKey::Kind::sync,
                                                DeadlineKey::Kind::patterns};

void change_timers(const std::vector<ConsumerTimerChange>& changes, GroupId group, Deadlines& deadlines,
                   std::set<DeadlineKey>& initial_sessions, Instant now) {
  for (const ConsumerTimerChange& change : changes) {
    const DeadlineKey key{group, kDeadlineKinds[static_cast<std::size_t>(change.timer)], change.member};
    if (change.keeps_running && deadlines.of(key) != kNever) continue;
    if (change.delay)
      deadlines.set(key, later(now, *change.delay));
    else
      deadlines.cancel(key);
    if (change.keeps_running && change.timer == ConsumerTimer::session)
      initial_sessions.insert(key);
    else
      initial_sessions.erase(key);
  }
}

}  // namespace

ConsumerGroups& GroupCoordinator::consumer_groups() {
  if (consumer_) return *consumer_;
  const Rules& rules = config_.rules;
  consumer_.emplace().rules = {.starts_at_epoch_one = rules.group_epoch_starts_at_one,
                               .known_member_may_rejoin = rules.known_member_may_rejoin,
                               .revocation_keeps_epoch = rules.revocation_keeps_member_epoch,
                               .follows_subscription = rules.assignment_follows_subscription,
                               .extra_partitions_stay = rules.uniform_assignor_keeps_extra_partitions};
  return *consumer_;
}

const ConsumerGroup* GroupCoordinator::consumer_group(GroupId id) const {
  if (!consumer_) return nullptr;
  const auto found = consumer_->groups.find(id);
  return found == consumer_->groups.end() ? nullptr : &found->second;
}

void GroupCoordinator::on_metadata(const MetadataImage& image) {
  if (consumer_) consumer_->topics.update(image);
}

ConsumerOperation GroupCoordinator::begin(GroupId group, const Turn& turn) {
  return {{turn.wall, config_, consumer_->topics, consumer_->rules}, {group}};
}

// Returns whether the operation wrote.
bool GroupCoordinator::finish(const Route& to, ConsumerOperation&& operation, Turn& turn) {
  ConsumerStep& step = operation.step;
  UnconfirmedChange& change = operation.change;
  change_timers(step.timers, change.group, deadlines_, consumer_->initial_sessions, turn.now);
  for (ConsumerGroupRecord& record : step.records) operation.records.push_back({std::move(record)});
  change.undo = std::move(step.undo);
  change.notes = std::move(step.notes);
  if (step.downgrade) downgrade(*to.shard, operation, turn);
  if (operation.records.empty()) {
    for (Note& note : change.notes) turn.out.note(std::move(note));
    return false;
  }
  // A write of this kind may also delete offsets.
  write(*to.shard, to.partition, WriteInFlight::Kind::sweep, {}, std::move(operation.records), turn.now);
  consumer_->unconfirmed.emplace(writes_.back().token, std::move(change));
  return true;
}

// Kafka sends an error at once. Any other response waits for the log.
template <class Answer>
void GroupCoordinator::finish(const Route& to, ConsumerOperation&& operation, RequestToken from, Answer response,
                              Turn& turn) {
  const bool wrote = finish(to, std::move(operation), turn);
  if (response.error != ErrorCode::NONE || to.shard->writes.empty())
    turn.out.reply(from, std::move(response));
  else
    answer(*to.shard, {.to = from, .api = DeferredReply::Api::prepared, .response = SharedValue{Response{response}}},
           wrote, turn);
  arm(turn);
}

void GroupCoordinator::on_appended(std::uint64_t token, Turn& turn) {
  if (!consumer_) return;
  if (auto entry = consumer_->unconfirmed.extract(token))
    for (Note& note : entry.mapped().notes) turn.out.note(std::move(note));
}

void GroupCoordinator::confirm(GroupShard& shard, std::uint64_t token, ErrorCode error, Turn& turn) {
  if (error == ErrorCode::NONE) return on_appended(token, turn);
  if (!consumer_) return;
  if (auto entry = consumer_->unconfirmed.extract(token)) revert(shard, std::move(entry.mapped()), error, turn);
}

void GroupCoordinator::revert(GroupShard& shard, UnconfirmedChange&& change, ErrorCode error, Turn& turn) {
  const GroupId id = change.group;
  if (change.created || change.deleted) deadlines_.cancel(id);
  if (change.deleted) {
    if (auto successor = shard.groups.take(id)) {
      GroupStep step{turn, config_, deadlines_};
      successor->answer_parked(write_error(error), step);
    }
    consumer_->groups.emplace(id, std::move(*change.deleted));
  }
  for (const auto& [key, at] : change.deadlines) deadlines_.set(key, at);
  if (change.created) {
    consumer_->groups.erase(id);
    if (change.classic) shard.groups.emplace(id, std::move(*change.classic));
    return;
  }
  if (change.trigger && change.trigger->kind != DeadlineKey::Kind::patterns)
    deadlines_.set(*change.trigger, later(turn.now, kTimerRetryBackoff));
  consumer_->groups.at(id).revert(change.undo);
  start_consumer_timers(id, turn);
}

void GroupCoordinator::start_consumer_timers(GroupId id, const Turn& turn) {
  ConsumerOperation operation = begin(id, turn);
  consumer_->groups.at(id).start_timers(operation.step);
  change_timers(operation.step.timers, id, deadlines_, consumer_->initial_sessions, turn.now);
}

void GroupCoordinator::replay_consumer_records(const GroupRecords& records) {
  for (const GroupRecord& any_record : records) {
    const auto* record = get_if<ConsumerGroupRecord>(&any_record.value);
    if (record == nullptr) continue;
    // Compaction may have removed the records that a tombstone deletes.
    if (record->is_tombstone() && consumer_group(record->group) == nullptr) continue;
    ConsumerGroups& registry = consumer_groups();
    if (record->deletes_group())
      registry.groups.erase(record->group);
    else
      registry.groups.try_emplace(record->group, record->group, registry.rules).first->second.apply(*record);
  }
}

std::vector<GroupId> GroupCoordinator::consumer_groups_of(std::int32_t partition) const {
  std::vector<GroupId> ids;
  if (consumer_)
    for (const auto& [id, known] : consumer_->groups)
      if (partition_for(id) == partition) ids.push_back(id);
  return ids;
}

bool GroupCoordinator::on_consumer_deadline(const Route& to, const DeadlineKey& key, Turn& turn) {
  const auto timer = std::ranges::find(kDeadlineKinds, key.kind) - kDeadlineKinds;
  ConsumerOperation operation = begin(key.group, turn);
  operation.change.trigger = key;
  consumer_->groups.at(key.group).on_timer(static_cast<ConsumerTimer>(timer), key.member,
                                           consumer_->initial_sessions.contains(key), operation.step);
  return finish(to, std::move(operation), turn);
}

void GroupCoordinator::on_consumer_heartbeat(RequestToken from, const ConsumerGroupHeartbeatRequest& request,
                                             const MetadataImage& image, Turn& turn) {
  const auto refuse = [&](ErrorCode error) { turn.out.reply(from, ConsumerGroupHeartbeatResponse{error}); };
  if (const ErrorCode error = validate_heartbeat(request, config_); error != ErrorCode::NONE) return refuse(error);
  const Route to = route(request.group);
  if (to.shard == nullptr) return refuse(to.error);
  consumer_groups().topics.update(image);
  ConsumerOperation operation = begin(request.group, turn);
  if (consumer_group(request.group) == nullptr) {
    if (request.member_epoch != kJoinEpoch) return refuse(ErrorCode::GROUP_ID_NOT_FOUND);
    const ErrorCode error = create_consumer_group(*to.shard, request, operation, turn);
    if (error != ErrorCode::NONE) return refuse(error);
  }
  const std::size_t earlier_notes = operation.step.notes.size();
  auto response = consumer_->groups.at(request.group).heartbeat(request, operation.step);
  if (response.error == ErrorCode::NONE || !operation.change.created)
    return finish(to, std::move(operation), from, std::move(response), turn);
  // The group is full, so it stays a classic group.
  for (std::size_t i = earlier_notes; i < operation.step.notes.size(); ++i) turn.out.note(operation.step.notes[i]);
  revert(*to.shard, std::move(operation.change), response.error, turn);
  refuse(response.error);
  arm(turn);
}

void GroupCoordinator::join_consumer_group(const Route& to, RequestToken from, const JoinGroupRequest& request,
                                           Turn& turn) {
  ConsumerOperation operation = begin(request.group, turn);
  JoinGroupResponse response = consumer_->groups.at(request.group).join(request, operation.step);
  finish(to, std::move(operation), from, std::move(response), turn);
}

void GroupCoordinator::sync_consumer_group(const Route& to, RequestToken from, const SyncGroupRequest& request,
                                           Turn& turn) {
  ConsumerOperation operation = begin(request.group, turn);
  SyncGroupResponse response = consumer_->groups.at(request.group).sync(request, operation.step);
  finish(to, std::move(operation), from, std::move(response), turn);
}

ErrorCode GroupCoordinator::classic_heartbeat(const Route& to, const HeartbeatRequest& request, Turn& turn) {
  ConsumerOperation operation = begin(request.group, turn);
  const ErrorCode error = consumer_->groups.at(request.group).heartbeat(request, operation.step);
  finish(to, std::move(operation), turn);
  return error;
}

bool GroupCoordinator::leave_consumer_group(const Route& to, const LeaveGroupRequest& request,
                                            std::vector<ErrorCode>& errors, Turn& turn) {
  ConsumerOperation operation = begin(request.group, turn);
  errors = consumer_->groups.at(request.group).leave(request.members, operation.step);
  return finish(to, std::move(operation), turn);
}

// Adds the tombstones of the group to the operation.
void GroupCoordinator::delete_consumer_group(ConsumerOperation& operation) {
  UnconfirmedChange& change = operation.change;
  change.deleted = consumer_->groups.take(change.group);
  for (ConsumerGroupRecord& record : change.deleted->tombstones()) operation.records.push_back({std::move(record)});
  change.deadlines = deadlines_.of(change.group);
  deadlines_.cancel(change.group);
}

// `tombstones` delete offsets of the group, and go into the same batch.
void GroupCoordinator::delete_consumer_group(const Route& to, GroupId id, GroupRecords&& tombstones, Turn& turn) {
  INVARIANT(consumer_->groups.at(id).size() == 0, "only an Empty group is deleted");
  ConsumerOperation operation = begin(id, turn);
  operation.records = std::move(tombstones);
  delete_consumer_group(operation);
  finish(to, std::move(operation), turn);
}

}  // namespace kafkasim::core
