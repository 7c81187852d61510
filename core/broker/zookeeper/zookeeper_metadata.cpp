// How a broker in ZooKeeper mode gets its metadata, and what it writes to ZooKeeper itself.
#include <algorithm>
#include <utility>

#include "core/broker/broker.hpp"
#include "core/broker/zookeeper/zookeeper_mode.hpp"
#include "core/controller/admin_changes.hpp"

namespace kafkasim::core {

namespace {

// ZK-8. A leader notifies the controller when its ISRs have not changed for a while, or when the last notification is
// old.
constexpr Duration kIsrQuietTime = 5s;
constexpr Duration kIsrNotificationAge = 60s;
constexpr Duration kIsrNotificationCheck = 2500ms;

/// The changes of a LeaderAndIsr request that take time. The time of a start includes those of the stored logs.
std::vector<MetadataRecord> costly_changes(const Broker& broker, const Request& request) {
  std::vector<MetadataRecord> records;
  if (const auto* roles = get_if<LeaderAndIsrRequest>(&request))
    for (const auto& [tp, partition] : roles->command.metadata.partitions) {
      const Partition* replica = broker.partition(tp);
      if (replica != nullptr ? partition.leader_epoch > replica->leader_epoch() : !broker.disk().replicas.contains(tp))
        records.emplace_back(PartitionRecord{tp, partition});
    }
  return records;
}

}  // namespace

// --- the controller's requests ---------------------------------------------------------------------------------------

/// The broker applies one request at a time. One with many partitions takes as long as in KRaft mode (R3.60).
void ZooKeeperMode::apply_commands(Broker& broker, bool first_has_waited, Turn& turn) {
  if (first_has_waited) broker.work_.reset();
  for (bool waited = first_has_waited; !commands_.empty(); waited = false) {
    const HeldRequest& command = commands_.front();
    const PartitionWork work = waited ? PartitionWork{} : broker.work_for(costly_changes(broker, command.request));
    if (work.time > Duration::zero()) {
      broker.work_ = work;
      turn.out.note(work);
      return turn.out.timer(kApplyCommandTimer, later(turn.now, work.time));
    }
    Response response = apply_command(broker, command.request, turn);
    if (command.from) turn.out.reply(*command.from, std::move(response));
    commands_.pop_front();
  }
}

Response ZooKeeperMode::apply_command(Broker& broker, const Request& request, Turn& turn) {
  if (const auto* update = get_if<UpdateMetadataRequest>(&request)) {
    const ErrorCode error = check(broker, update->command, turn);
    if (error == ErrorCode::NONE) update_metadata(broker, *update, turn);
    return UpdateMetadataResponse{error};
  }
  if (const auto* roles = get_if<LeaderAndIsrRequest>(&request)) {
    const ErrorCode error = check(broker, roles->command, turn);
    if (error == ErrorCode::NONE && broker.published_) update_replicas(broker, roles->command.metadata, turn);
    return LeaderAndIsrResponse{error};
  }
  const auto& removal = get<StopReplicaRequest>(request);
  const ErrorCode error = check(broker, removal.command, turn);
  if (error == ErrorCode::NONE && broker.published_) stop_replicas(broker, removal, turn);
  return StopReplicaResponse{error};
}

// ZK-7
ErrorCode ZooKeeperMode::check(const Broker& broker, const ControllerCommand& command, Turn& turn) {
  const auto reject = [&](ZooKeeperEvent::Kind kind, ErrorCode error) {
    turn.out.note(ZooKeeperEvent{kind, command.controller_id, command.controller_epoch});
    return error;
  };
  if (command.broker_epoch.known() && command.broker_epoch < broker.epoch())
    return reject(ZooKeeperEvent::Kind::stale_broker_epoch, ErrorCode::STALE_BROKER_EPOCH);
  if (command.controller_epoch < known_epoch_)
    return reject(ZooKeeperEvent::Kind::stale_controller_epoch, ErrorCode::STALE_CONTROLLER_EPOCH);
  known_epoch_ = command.controller_epoch;
  known_controller_ = command.controller_id;
  return ErrorCode::NONE;
}

/// A new process serves clients from the first request on that has all partitions.
void ZooKeeperMode::update_metadata(Broker& broker, const UpdateMetadataRequest& request, Turn& turn) {
  if (!broker.published_ && !request.complete) return;
  const MetadataImage& update = request.command.metadata;
  MetadataImage& cache = broker.replicas_.metadata_cache();
  for (const auto& [topic, incarnation] : update.incarnations)
    while (cache.incarnations.of(topic) < incarnation) cache.replay(RemoveTopicRecord{topic});
  broker.follow_deletions(turn);
  cache.brokers = update.brokers;
  for (const auto& [id, registration] : update.brokers)  // only the controller knows of a controlled shutdown
    if (registration.in_controlled_shutdown) cache.brokers[id].in_controlled_shutdown = false;
  if (request.complete) cache.partitions = update.partitions;
  std::vector<TopicPartition> strays;
  bool has_new_topic = false;
  for (const auto& [tp, partition] : update.partitions) {
    if (!request.complete) cache.partitions[tp] = partition;
    if (!cache.topics.contains(tp.topic)) {
      cache.topics[tp.topic] = update.topics.at(tp.topic);
      has_new_topic = true;
    }
    if (request.complete && broker.disk().replicas.contains(tp) && !std::ranges::contains(partition.replicas, id_))
      strays.push_back(tp);
  }
  ++cache.end;
  const bool is_first = !std::exchange(broker.published_, true);
  if (is_first) {
    broker.replicas_.start(false, turn);
    broker.life_cycle_.set_state(BrokerLifecycle::State::running, turn);
  }
  if (!strays.empty()) broker.publish(strays, false, turn);
  if (is_first || has_new_topic) follow_settings(broker, turn);
  broker.set_active_controller(known_controller_, turn);
}

/// ZK-13. A replica keeps its role unless the request has a new leader epoch and a live leader. A broker that has just
/// started also opens the logs of offline partitions.
void ZooKeeperMode::update_replicas(Broker& broker, const MetadataImage& update, Turn& turn) {
  MetadataImage& cache = broker.replicas_.metadata_cache();
  std::vector<TopicPartition> changed;
  for (const auto& [tp, partition] : update.partitions) {
    const Partition* replica = broker.partition(tp);
    const PartitionRegistration* cached = cache.partition(tp);
    if (cached == nullptr || (replica != nullptr && partition.leader_epoch <= replica->leader_epoch())) continue;
    const BrokerRegistration* leader = cache.broker(partition.leader);
    const bool has_live_leader = leader != nullptr && !leader->fenced;
    if (!has_live_leader && (replica != nullptr || partition.leader.known())) continue;
    if (*cached != partition) cache.partitions[tp] = partition;
    refused_isr_changes_.erase(tp);
    changed.push_back(tp);
  }
  ++cache.end;
  broker.publish(changed, false, turn);
}

/// The replicas of a deleted topic are gone already, because UpdateMetadata comes first.
void ZooKeeperMode::stop_replicas(Broker& broker, const StopReplicaRequest& request, Turn& turn) {
  std::vector<TopicPartition> stopped;
  for (const auto& [tp, partition] : request.command.metadata.partitions)
    if (broker.image().partition(tp) != nullptr) stopped.push_back(tp);
  if (request.delete_partitions)
    broker.publish(stopped, false, turn);
  else
    broker.fetchers_.remove(stopped, turn);
}

// --- settings --------------------------------------------------------------------------------------------------------

/// Each broker watches /config itself, so settings change without the controller.
void ZooKeeperMode::follow_settings(Broker& broker, Turn& turn) const {
  const MetadataImage& watched = session_.nodes().metadata;
  MetadataImage& cache = broker.replicas_.metadata_cache();
  cache.settings = watched.settings;
  for (const auto& [topic, config] : watched.topics) {
    const auto known = cache.topics.find(topic);
    if (known == cache.topics.end() || known->second == config) continue;
    if (watched.incarnations.of(topic) != cache.incarnations.of(topic)) continue;
    cache.topics[topic] = config;
    broker.replicas_.reconfigure(topic, turn);
  }
  if (broker.published_) broker.follow_settings(turn);
}

void ZooKeeperMode::change_config(RequestToken from, const IncrementalAlterConfigsRequest& request, Turn& turn) {
  config_changes_.push_back({from, request});
  if (config_changes_.size() == 1) session_.submit(Owner::settings, {OperationKind::read}, turn);
}

void ZooKeeperMode::continue_config_change(OperationKind completed, const MetadataImage& stored, Turn& turn) {
  const HeldRequest& change = config_changes_.front();
  const auto& request = get<IncrementalAlterConfigsRequest>(change.request);
  Write write;
  const ErrorCode error =
      completed == OperationKind::read ? alter_config(stored, request, false, write) : ErrorCode::NONE;
  if (!write.empty())
    return session_.submit(Owner::settings,
                           {.kind = OperationKind::write, .records = {std::move(write.front().record)}}, turn);
  if (change.from) turn.out.reply(*change.from, IncrementalAlterConfigsResponse{error});
  config_changes_.pop_front();
  if (!config_changes_.empty()) session_.submit(Owner::settings, {OperationKind::read}, turn);
}

// --- ISR changes before KIP-497 --------------------------------------------------------------------------------------

// ZK-8
void ZooKeeperMode::write_isr_changes(Broker& broker, Turn& turn) {
  const auto& pending = broker.replicas_.alter_partition().pending();
  if (pending.empty() || !isr_changes_.empty()) return;
  ZooKeeperOperationRequest write{.kind = OperationKind::write, .decision = Decision::isr_altered, .subject = id_};
  for (const auto& [tp, change] : pending) {
    PartitionRegistration next;
    next.leader = id_;
    next.leader_epoch = change.leader_epoch;
    next.partition_epoch = PartitionEpoch{change.partition_epoch.value() + 1};
    for (const AlterPartitionRequest::Member& member : change.new_isr) next.isr.push_back(member.broker);
    isr_changes_.push_back(
        {tp, ErrorCode::NONE, id_, next.leader_epoch, next.isr, next.partition_epoch, change.incarnation});
    write.records.emplace_back(PartitionRecord{tp, std::move(next)});
  }
  session_.submit(Owner::isr, std::move(write), turn);
}

/// After a repeated write, a conflict does not show that the first attempt has failed. The leader then keeps an
/// expansion pending until its next LeaderAndIsr request, so that it commits nothing without the new member.
void ZooKeeperMode::on_isr_written(Broker& broker, const ZooKeeperOperationResponse& response, bool repeated,
                                   Turn& turn) {
  std::vector<AlterPartitionResponse::Partition> results = std::exchange(isr_changes_, {});
  for (AlterPartitionResponse::Partition& result : results) {
    broker.replicas_.alter_partition().forget(result.partition);
    if (!std::ranges::binary_search(response.conflicts, result.partition)) continue;
    const Partition* replica = broker.partition(result.partition);
    const bool is_unknown = repeated && replica != nullptr && result.isr.size() > replica->isr().size();
    result.error = is_unknown ? ErrorCode::FENCED_LEADER_EPOCH : ErrorCode::INVALID_UPDATE_VERSION;
    if (refused_isr_changes_.insert(result.partition).second)
      turn.out.note(ZooKeeperEvent{
          .kind = ZooKeeperEvent::Kind::isr_write_refused, .broker = id_, .partition = result.partition});
  }
  broker.replicas_.on_isr_results(results, turn);
  if (response.conflicts.size() == results.size()) return;
  const Instant due = std::max(turn.now, std::min(turn.now + kIsrQuietTime, isr_notified_at_ + kIsrNotificationAge));
  turn.out.timer(kIsrNotificationTimer, due + kIsrNotificationCheck - (due - isr_notified_at_) % kIsrNotificationCheck);
}

}  // namespace kafkasim::core
