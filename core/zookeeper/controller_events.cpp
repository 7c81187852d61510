// What the controller decides for each kind of event.
#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/controller/admin_changes.hpp"
#include "core/controller/alter_partition.hpp"
#include "core/controller/reassignment.hpp"
#include "core/controller/removals.hpp"
#include "core/zookeeper/channels.hpp"
#include "core/zookeeper/controller.hpp"
#include "core/zookeeper/elections.hpp"

namespace kafkasim::core {

namespace {

constexpr Duration kFirstBalanceDelay = 5s;  // after a failover

/// Only live brokers get new replicas.
Placer live_placer(const MetadataImage& image, TopicId topic, ControllerTurn& in) {
  Placer placer{{}, in.turn.choices, in.catalogue.topic(topic)};
  for (const BrokerId broker : active_brokers(image)) placer.brokers.push_back({broker, image.broker(broker)->rack});
  return placer;
}

/// Whether an earlier copy of the proposal was written, and only its response was lost.
bool is_repeated(const AlterPartitionRequest::Partition& proposal, const PartitionRegistration& current) {
  return std::ranges::equal(
      proposal.new_isr, current.isr,
      [](const AlterPartitionRequest::Member& member, BrokerId broker) { return member.broker == broker; });
}

}  // namespace

// ZK-5
void ZooKeeperController::take_over(ControllerTurn& in) {
  loaded_ = true;
  in.turn.out.note(ZooKeeperEvent{ZooKeeperEvent::Kind::controller_loaded, id_, epoch_, std::ssize(context_.partitions),
                                  in.turn.now - elected_at_});
  send_all_metadata(live_brokers(), in.turn);
  finish(in);
  events_.push_front({Event::Kind::isr_changed});
  events_.push_front({Event::Kind::elect_leaderless});
  for (const auto& [broker, registration] : context_.brokers)
    if (registration.fenced || !registration.offline_replicas.empty())
      events_.push_front({Event::Kind::replicas_failed, broker});
  if (config_.auto_leader_rebalance_enable)
    in.turn.out.timer(kControllerBalanceTimer, in.turn.now + kFirstBalanceDelay);
}

/// ZK-6. All dead brokers count as dead at once, so no election chooses one of them.
void ZooKeeperController::compare_brokers(const MetadataImage& watched, Turn& turn) {
  std::vector<Event> failures, starts;
  for (const auto& [broker, registration] : watched.brokers) {
    const bool was_alive = is_alive(broker);
    const bool bounced = was_alive && !registration.fenced && config_.rules.zookeeper_broker_epochs &&
                         context_.broker(broker)->epoch != registration.epoch;
    if (was_alive && (registration.fenced || bounced)) {
      context_.brokers[broker].fenced = true;
      queues_.remove(broker, turn);
      failures.push_back({Event::Kind::replicas_failed, broker});
    } else if (was_alive && context_.broker(broker)->offline_replicas != registration.offline_replicas) {
      context_.brokers[broker].offline_replicas = registration.offline_replicas;
      failures.push_back({Event::Kind::replicas_failed, broker});
    }
    if (!registration.fenced && !is_alive(broker))
      starts.push_back({Event::Kind::broker_started, broker, registration});
  }
  if (!failures.empty())
    for (const BrokerId broker : live_brokers()) queues_.send(broker, UpdateMetadataRequest{command(broker, {})}, turn);
  events_.insert(events_.begin(), starts.begin(), starts.end());
  events_.insert(events_.begin(), failures.begin(), failures.end());
}

void ZooKeeperController::compare_settings(const MetadataImage& watched) {
  context_.settings = watched.settings;
  for (const auto& [topic, config] : watched.topics) {
    const auto known = context_.topics.find(topic);
    if (known == context_.topics.end() || known->second == config) continue;
    if (watched.incarnations.of(topic) != context_.incarnations.of(topic)) continue;
    const bool enabled = config.unclean_leader_election_enable && !known->second.unclean_leader_election_enable;
    if (enabled && config_.rules.unclean_setting_starts_election) add_once(Event::Kind::elect_leaderless);
    context_.topics[topic] = config;
  }
}

void ZooKeeperController::announce_broker(const Event& event, Turn& turn) {
  if (is_alive(event.broker)) return;  // the event is decided a second time
  const std::vector<BrokerId> others = live_brokers();
  context_.brokers[event.broker] = event.registration;
  for (const BrokerId broker : others) queues_.send(broker, UpdateMetadataRequest{command(broker, {})}, turn);
  send_all_metadata({event.broker}, turn);
}

/// Returns the reason for the changes in `write`. For a request, it also sets `response_`.
Decided ZooKeeperController::decide(const Event& event, Write& write, ControllerTurn& in) {
  switch (event.kind) {
    case Event::Kind::broker_started:
      add_leaderless_elections(context_, write);
      return {.decision = Decision::broker_unfenced, .broker = event.broker};
    case Event::Kind::replicas_failed:
      add_replica_failures(context_, event.broker, write);
      return {.decision = is_alive(event.broker) ? Decision::log_dir_offline : Decision::broker_session_expired,
              .broker = event.broker};
    case Event::Kind::elect_leaderless: {
      add_leaderless_elections(context_, write);
      if (write.empty() || write.front().clean == Clean::no) return {Decision::unclean_election_enabled};
      const BrokerId leader = get<PartitionRecord>(write.front().record).registration.leader;
      return {.decision = Decision::broker_unfenced, .broker = leader};
    }
    case Event::Kind::isr_changed:
      add_reassignment_completions(context_, rules_, write);
      raise_leader_epochs(context_, write);
      return {};
    case Event::Kind::balance:
      add_imbalance_elections(context_, config_.leader_imbalance_per_broker_percentage, config_.rules.release, write);
      return {Decision::preferred_election};
    case Event::Kind::request:
      if (const auto* shutdown = get_if<ControlledShutdownRequest>(&event.request))
        return decide_shutdown(*shutdown, write, in.turn);
      if (const auto* change = get_if<AlterPartitionRequest>(&event.request)) return decide_isr(*change, write);
      return decide_admin(event.request, write, in);
    case Event::Kind::load:
    case Event::Kind::nodes_changed:
      break;
  }
  INVARIANT(false, "this event changes no partition");
  return {};
}

// ZK-10
Decided ZooKeeperController::decide_shutdown(const ControlledShutdownRequest& request, Write& write, Turn& turn) {
  const BrokerId broker = request.broker_id;
  if (!is_alive(broker)) {
    response_ = ControlledShutdownResponse{ErrorCode::BROKER_NOT_AVAILABLE};
    return {};
  }
  if (request.broker_epoch.known() && request.broker_epoch < context_.broker(broker)->epoch) {
    response_ = ControlledShutdownResponse{ErrorCode::STALE_BROKER_EPOCH};
    return {};
  }
  context_.brokers[broker].in_controlled_shutdown = true;
  Partitions followed;
  for (const auto& [tp, partition] : context_.partitions)
    if (partition.leader != broker && std::ranges::contains(partition.replicas, broker)) followed[tp] = partition;
  if (!followed.empty()) queues_.send(broker, StopReplicaRequest{command(broker, std::move(followed)), false}, turn);
  response_ = ControlledShutdownResponse{ErrorCode::NONE, add_shutdown_moves(context_, broker, write)};
  return {.decision = Decision::broker_shutting_down, .broker = broker};
}

// ZK-8
Decided ZooKeeperController::decide_isr(const AlterPartitionRequest& request, Write& write) {
  AlterPartitionResponse response{ErrorCode::STALE_BROKER_EPOCH, {}};
  if (is_alive(request.broker_id)) response = alter_partition(context_, request, rules_, write);
  for (std::size_t i = 0; i < response.partitions.size(); ++i) {
    AlterPartitionResponse::Partition& answer = response.partitions[i];
    if (answer.error != ErrorCode::INVALID_UPDATE_VERSION) continue;
    const PartitionRegistration& current = context_.partitions.at(answer.partition);
    if (is_repeated(request.partitions[i], current))
      answer = {answer.partition, ErrorCode::NONE,         current.leader,    current.leader_epoch,
                current.isr,      current.partition_epoch, answer.incarnation};
  }
  response_ = std::move(response);
  return {.decision = Decision::isr_altered, .broker = request.broker_id};
}

Decided ZooKeeperController::decide_reassignment(const AlterPartitionReassignmentsRequest& request, Write& write) {
  AlterPartitionReassignmentsResponse response;
  const std::vector<BrokerId>* replicas = request.replicas.empty() ? nullptr : &request.replicas;
  for (const TopicPartition tp : request.partitions) {
    const PartitionRegistration* current = context_.partition(tp);
    const auto is_new_and_dead = [&](BrokerId broker) {
      return !std::ranges::contains(current->replicas, broker) && !context_.active(broker);
    };
    if (current != nullptr && std::ranges::any_of(request.replicas, is_new_and_dead))
      response.partitions.push_back(ErrorCode::INVALID_REPLICA_ASSIGNMENT);
    else
      response.partitions.push_back(reassign_partition(context_, tp, replicas, rules_, write));
  }
  raise_leader_epochs(context_, write);
  response_ = std::move(response);
  return {replicas == nullptr ? Decision::reassignment_cancelled : Decision::reassignment_started};
}

Decided ZooKeeperController::decide_admin(const Request& request, Write& write, ControllerTurn& in) {
  if (const auto* move = get_if<AlterPartitionReassignmentsRequest>(&request)) return decide_reassignment(*move, write);
  if (const auto* election = get_if<ElectLeadersRequest>(&request)) {
    ElectLeadersResponse response;
    for (const TopicPartition tp : election->partitions)
      response.partitions.push_back({tp, elect_leader(context_, tp, election->unclean, rules_, write)});
    response_ = std::move(response);
    return {Decision::requested_election};
  }
  if (const auto* creation = get_if<CreateTopicsRequest>(&request)) {
    response_ =
        CreateTopicsResponse{create_topic(context_, *creation, live_placer(context_, creation->topic, in), write)};
    return {creation->automatic ? Decision::topic_created_automatically : Decision::none};
  }
  if (const auto* growth = get_if<CreatePartitionsRequest>(&request))
    response_ =
        CreatePartitionsResponse{create_partitions(context_, *growth, live_placer(context_, growth->topic, in), write)};
  else if (const auto* deletion = get_if<DeleteTopicsRequest>(&request))
    response_ = DeleteTopicsResponse{delete_topic(context_, deletion->topic, config_.delete_topic_enable, write)};
  else
    response_ = error_response(request, ErrorCode::UNSUPPORTED_VERSION);  // UnregisterBroker
  return {};
}

}  // namespace kafkasim::core
