#include "core/broker/share/share_host.hpp"

#include <algorithm>

#include "core/broker/channels.hpp"

namespace kafkasim::core {

ShareHost::ShareHost(const Catalogue& names, const ShareBrokerConfig& config)
    : settings_{config}, groups_{names.offsets_topic}, coordinator_{names.share_state_topic} {}

ShareContext ShareHost::begin_change(ReplicaManager& replicas, Turn& turn) {
  return {settings_, replicas, persister_, turn};
}

void ShareHost::on_request(RequestToken from, const Request& request, ReplicaManager& replicas, Turn& turn) {
  const ShareContext context = begin_change(replicas, turn);
  if (const auto* fetch = get_if<ShareFetchRequest>(&request))
    partitions_.on_fetch(from, *fetch, context);
  else if (const auto* acknowledge = get_if<ShareAcknowledgeRequest>(&request))
    partitions_.on_acknowledge(from, *acknowledge, context);
  else if (const auto* heartbeat = get_if<ShareGroupHeartbeatRequest>(&request))
    groups_.on_heartbeat(from, *heartbeat, context);
  else if (const auto* write = get_if<WriteShareGroupStateRequest>(&request))
    coordinator_.on_request(from, ShareStateOperation::write, write->partitions, context);
  else if (const auto* read = get_if<ReadShareGroupStateRequest>(&request))
    coordinator_.on_request(from, ShareStateOperation::read, read->partitions, context);
  else if (const auto* initialize = get_if<InitializeShareGroupStateRequest>(&request))
    coordinator_.on_request(from, ShareStateOperation::initialize, initialize->partitions, context);
  else
    fail_unhandled(request, "ShareHost::on_request");
}

void ShareHost::on_connection_closed(std::uint32_t connection, ReplicaManager& replicas, Turn& turn) {
  partitions_.on_connection_closed(connection, begin_change(replicas, turn));
}

void ShareHost::on_timer(TimerKey key, ReplicaManager& replicas, Turn& turn) {
  if (key == kShareNetworkTimer) return persister_.on_network_timer(turn);
  armed_ = kNever;
  const ShareContext context = begin_change(replicas, turn);
  groups_.on_timer(context);
  coordinator_.on_timer(context);
  partitions_.on_timer(context);
  persister_.retry_due(turn.now);
}

void ShareHost::apply(const std::vector<ReplicaManager::Transition>& transitions, bool at_once,
                      ReplicaManager& replicas, Turn& turn) {
  const Catalogue& names = replicas.catalogue();
  for (const ReplicaManager::Transition& transition : transitions) {
    const TopicPartition tp = transition.partition;
    const Partition* const replica = replicas.partition(tp);
    if (replica == nullptr || transition.role != Partition::Role::leader)
      resign(tp, names);
    else if (transition.leader_epoch_grew && tp.topic == names.offsets_topic)
      groups_.elect(*replica, at_once, turn.now);
    else if (transition.leader_epoch_grew && tp.topic == names.share_state_topic)
      coordinator_.elect(*replica, at_once, turn.now);
  }
}

void ShareHost::resign(TopicPartition tp, const Catalogue& names) {
  if (tp.topic == names.offsets_topic) groups_.resign(tp.partition);
  if (tp.topic == names.share_state_topic) coordinator_.resign(tp.partition);
  partitions_.resign(tp);
}

void ShareHost::settle(ReplicaManager& replicas, Turn& turn) {
  while (replicas.has_advanced() || groups_.has_work() || coordinator_.has_work() || persister_.has_work()) {
    const ShareContext context = begin_change(replicas, turn);
    for (const TopicPartition tp : replicas.take_advanced()) on_high_watermark(tp, context);
    groups_.run(context);
    coordinator_.run(context);
    for (const StatePersister::Completed& completed : persister_.take_completed()) on_completed(completed, context);
    persister_.run(replicas, turn);
  }
  const Instant next = std::min(
      {groups_.next_deadline(), coordinator_.next_deadline(), partitions_.next_deadline(), persister_.next_retry()});
  if (next < armed_) turn.out.timer(kShareTimer, armed_ = next);
}

void ShareHost::on_high_watermark(TopicPartition tp, const ShareContext& context) {
  const Partition* const replica = context.replicas.partition(tp);
  if (replica == nullptr || !replica->is_leader()) return;
  const Catalogue& names = context.replicas.catalogue();
  if (tp.topic == names.offsets_topic) groups_.on_high_watermark(*replica);
  if (tp.topic == names.share_state_topic) coordinator_.on_high_watermark(*replica);
  partitions_.retry_fetches(tp, context);
}

void ShareHost::on_completed(const StatePersister::Completed& completed, const ShareContext& context) {
  switch (completed.call.operation) {
    case ShareStateOperation::initialize:
      return groups_.on_initialized(completed, context);
    case ShareStateOperation::read:
      return partitions_.on_state_read(completed, context);
    case ShareStateOperation::write:
      return partitions_.on_state_written(completed, context);
  }
}

}  // namespace kafkasim::core
