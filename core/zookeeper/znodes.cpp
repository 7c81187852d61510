#include "core/zookeeper/znodes.hpp"

#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/zookeeper/channels.hpp"
#include "core/zookeeper/elections.hpp"

namespace kafkasim::core {

namespace {

bool is_reported_for_each_partition(Decision decision) {
  return decision == Decision::isr_altered || decision == Decision::reassignment_started ||
         decision == Decision::reassignment_cancelled;
}

}  // namespace

Znodes::Znodes(MetadataImage initial, std::int64_t next_producer_id)
    : image_{std::move(initial)},
      controller_{kFirstZooKeeperController},
      controller_session_{kFirstZooKeeperController.value()},
      controller_epoch_{kFirstControllerEpoch},
      next_producer_id_{next_producer_id} {
  for (const auto& [broker, registration] : image_.brokers) owners_[broker] = SessionId{broker.value()};
}

WatchedNodes Znodes::watched() const {
  WatchedNodes nodes{version_, controller_, controller_epoch_, image_, isr_notifications_};
  nodes.metadata.partitions = {};
  return nodes;
}

ZooKeeperOperationResponse Znodes::perform(const ZooKeeperOperationRequest& request, BrokerId client, Turn& turn) {
  switch (request.kind) {
    case Operation::Kind::register_broker:
      return register_broker(request, turn);
    case Operation::Kind::create_controller:
      return create_controller(request.session, client);
    case Operation::Kind::read:
      return {.number = version_, .metadata = image_};
    case Operation::Kind::write:
      return write(request, client, turn);
    case Operation::Kind::notify_isr_change:
      ++isr_notifications_;
      ++version_;
      break;
    case Operation::Kind::allocate_producer_ids:
      return {.number = std::exchange(next_producer_id_, next_producer_id_ + kProducerIdBlock)};
    case Operation::Kind::close_session:
      INVARIANT(false, "the ensemble closes sessions");
  }
  return {};
}

// ZK-3
Znodes::Outcome Znodes::register_broker(const Operation& request, Turn& turn) {
  auto record = get<RegisterBrokerRecord>(request.records.front());
  const auto [owner, created] = owners_.try_emplace(record.broker, request.session);
  if (owner->second != request.session) return {.result = Outcome::Result::node_exists};
  const BrokerRegistration* before = image_.broker(record.broker);
  record.registration.epoch = created ? BrokerEpoch{image_.end} : before->epoch;
  record.registration.fenced = false;
  if (created) {
    turn.out.note(Decided{.decision = Decision::broker_registered, .broker = record.broker, .zookeeper = true});
    turn.out.note(BrokerRegistered{record.broker, ErrorCode::NONE});
    turn.out.note(BrokerFencing{record.broker, false});
  }
  image_.replay(record);
  ++version_;
  return {.number = record.registration.epoch.value()};
}

// ZK-5
Znodes::Outcome Znodes::create_controller(SessionId session, BrokerId client) {
  if (!controller_.known()) {
    controller_ = client;
    controller_session_ = session;
    ++controller_epoch_;
    ++version_;
  }
  if (controller_session_ != session) return {.result = Outcome::Result::node_exists};
  return {.number = controller_epoch_};
}

void Znodes::end_session(SessionId session, const Decided& reason, Turn& turn) {
  const auto owner = owners_.find(reason.broker);
  if (owner == owners_.end() || owner->second != session) return;
  owners_.erase(owner);
  if (controller_session_ == session) {
    controller_ = {};
    controller_session_ = {};
  }
  const bool expired = reason.decision == Decision::broker_session_expired;
  turn.out.note(
      ZooKeeperEvent{.kind = expired ? ZooKeeperEvent::Kind::session_expired : ZooKeeperEvent::Kind::session_closed,
                     .broker = reason.broker,
                     .duration = Duration{reason.limit}});
  turn.out.note(reason);
  turn.out.note(BrokerFencing{reason.broker, true});
  session_ends_[reason.broker] = reason;
  image_.brokers[reason.broker].fenced = true;
  ++image_.end;
  ++version_;
}

Znodes::Outcome Znodes::write(const Operation& request, BrokerId client, Turn& turn) {
  Outcome outcome;
  std::int64_t written = 0;
  for (const MetadataRecord& record : request.records) {
    const auto* partition = get_if<PartitionRecord>(&record);
    if (partition == nullptr) {
      write_other(record, request, turn);
    } else if (const auto accepted = check(*partition, request.controller_epoch, outcome)) {
      const bool reports = written++ == 0 || is_reported_for_each_partition(request.decision);
      if (reports && request.decision != Decision::none) turn.out.note(reason_for(request, partition->partition));
      write_partition(*accepted, request, turn);
    }
  }
  std::ranges::sort(outcome.conflicts);
  std::ranges::sort(outcome.superseded);
  if (written > 0 && request.controller_epoch >= 0 && request.controller_epoch < controller_epoch_)
    turn.out.note(ZooKeeperEvent{ZooKeeperEvent::Kind::zombie_write, client, request.controller_epoch, written});
  return outcome;
}

/// ZK-8. Returns what is to be stored, which is nothing after a failure and for a repeated write.
std::optional<PartitionRecord> Znodes::check(const PartitionRecord& record, std::int32_t controller_epoch,
                                             Outcome& outcome) const {
  const TopicPartition tp = record.partition;
  const PartitionRegistration* stored = image_.partition(tp);
  const bool by_leader = controller_epoch < 0;
  if (stored == nullptr) {
    if (!by_leader && image_.topics.contains(tp.topic) && record.registration.partition_epoch == PartitionEpoch{0})
      return record;
    outcome.conflicts.push_back(tp);
    return std::nullopt;
  }
  PartitionRegistration next = record.registration;
  if (by_leader) {  // the assignment is in another znode
    next.replicas = stored->replicas;
    next.adding = stored->adding;
    next.removing = stored->removing;
  }
  if (next == *stored) return std::nullopt;
  const auto writer = writer_epochs_.find(tp);
  if (!by_leader && writer != writer_epochs_.end() && writer->second > controller_epoch) {
    outcome.superseded.push_back(tp);
    return std::nullopt;
  }
  const bool is_next = next.partition_epoch.value() == stored->partition_epoch.value() + 1;
  if (is_next && (!by_leader || (next.leader == stored->leader && next.leader_epoch == stored->leader_epoch)))
    return PartitionRecord{tp, std::move(next)};
  outcome.conflicts.push_back(tp);
  return std::nullopt;
}

/// The controller only sees that a broker's znode is gone. The note says how the session ended.
Decided Znodes::reason_for(const Operation& request, TopicPartition tp) const {
  const auto ended = session_ends_.find(request.subject);
  if (request.decision == Decision::broker_session_expired && ended != session_ends_.end()) return ended->second;
  Decided reason{.decision = request.decision, .broker = request.subject, .zookeeper = true};
  if (is_reported_for_each_partition(request.decision) || request.decision == Decision::topic_created_automatically)
    reason.partition = tp;
  return reason;
}

void Znodes::write_partition(const PartitionRecord& record, const Operation& request, Turn& turn) {
  const TopicPartition tp = record.partition;
  PartitionRegistration before;
  before.leader_epoch = LeaderEpoch{};  // of a new partition
  if (const PartitionRegistration* stored = image_.partition(tp)) before = *stored;
  const bool was_moving = request.decision == Decision::reassignment_started || before.is_reassigning();
  if (was_moving && !record.registration.is_reassigning() && request.decision != Decision::reassignment_cancelled)
    turn.out.note(Decided{Decision::reassignment_completed, tp});
  const bool unclean = std::ranges::binary_search(request.unclean, tp);
  turn.out.note(PartitionChanged{tp, std::move(before), record.registration, unclean});
  image_.replay(record);
  if (request.controller_epoch >= 0) {
    writer_epochs_[tp] = request.controller_epoch;
  } else if (was_moving) {  // the controller watches the ISR of a partition that it reassigns
    ++isr_notifications_;
    ++version_;
  }
}

void Znodes::write_other(const MetadataRecord& record, const Operation& request, Turn& turn) {
  if (const auto* removed = get_if<RemoveTopicRecord>(&record)) {
    if (!image_.topics.contains(removed->topic)) return;
    turn.out.note(Decided{Decision::topic_deleted, {removed->topic, 0}});
    turn.out.note(TopicDeleted{removed->topic, image_.partition_count(removed->topic)});
  }
  // A broker changes the settings of a topic that was deleted after the broker had read them.
  const auto* topic = get_if<TopicRecord>(&record);
  if (topic != nullptr && request.controller_epoch < 0 && !image_.topics.contains(topic->topic)) return;
  image_.replay(record);
  ++version_;
}

}  // namespace kafkasim::core
