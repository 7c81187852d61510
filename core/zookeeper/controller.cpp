// The steps that every event of the controller takes, and its requests to the brokers.
#include "core/zookeeper/controller.hpp"

#include <algorithm>
#include <utility>

#include "core/base/id_map.hpp"
#include "core/base/invariant.hpp"
#include "core/zookeeper/channels.hpp"
#include "core/zookeeper/elections.hpp"

namespace kafkasim::core {

namespace {

// ZK-12. The times for each partition come from measurements that Kafka's developers have published for 1.0 and 1.1.
struct PartitionTimes {
  Duration load, election, shutdown;
};
constexpr PartitionTimes kSequentialTimes{280us, 5ms, 3ms};
constexpr PartitionTimes kBatchedTimes{140us, 300us, 300us};
constexpr Duration kBaseLoadTime = 300ms;  // the shortest that a real cluster with few partitions needed
// A replaced controller that has completed its event sends its requests for this time, and then resigns.
constexpr Duration kResignationTime = 100ms;

const PartitionTimes& partition_times(const Rules& rules) {
  return rules.controller_batches_writes ? kBatchedTimes : kSequentialTimes;
}

}  // namespace

Response error_response(const Request& request, ErrorCode error) {
  return request.visit([error]<class Message>(const Message&) {
    ResponseTo<Message> response;
    if constexpr (requires { response.error = error; })
      response.error = error;
    else
      INVARIANT(false, "the response has an error code for the whole request");
    return Response{std::move(response)};
  });
}

ZooKeeperController::ZooKeeperController(BrokerId id, std::int32_t epoch, const BrokerConfig& config)
    : id_{id}, epoch_{epoch}, config_{config}, rules_{zookeeper_election_rules(config.rules)} {}

void ZooKeeperController::form(MetadataImage image, ControllerTurn& in) {
  context_ = std::move(image);
  loaded_ = true;
  if (!config_.auto_leader_rebalance_enable) return;
  const Duration phase = random_below(config_.leader_imbalance_check_interval, Choice::timer_phase, in.turn);
  in.turn.out.timer(kControllerBalanceTimer, in.turn.now + phase);
}

void ZooKeeperController::load(ControllerTurn& in) {
  elected_at_ = in.turn.now;
  events_.push_back({Event::Kind::load});
  run(in);
}

void ZooKeeperController::resign(ControllerTurn& in) {
  for (const Event& event : events_) reject(event, in.turn);
  in.session.discard(ZooKeeperSession::Owner::controller);
  queues_.close(in.turn);
  in.turn.out.cancel(kControllerWorkTimer);
  in.turn.out.cancel(kControllerBalanceTimer);
  in.turn.out.note(ZooKeeperEvent{ZooKeeperEvent::Kind::controller_resigned, id_, epoch_});
}

void ZooKeeperController::reject(const Event& event, Turn& turn) const {
  for (const RequestToken sender : event.senders)
    turn.out.reply(sender, error_response(event.request, ErrorCode::NOT_CONTROLLER));
}

void ZooKeeperController::on_session_expired() {
  expired_ = true;
  if (step_ == Step::idle) return;
  // The new controller would find a topic or a reassignment by its watches. Here it gets the repeated request.
  const Event& current = events_.front();
  const bool is_admin = current.kind == Event::Kind::request && api_handler(current.request) == ApiHandler::forwarded;
  if (config_.rules.controller_resigns_at_expiry || is_admin || !loaded_) step_ = Step::idle;
}

void ZooKeeperController::on_nodes_changed(ControllerTurn& in) {
  const WatchedNodes& nodes = in.session.nodes();
  add_once(Event::Kind::nodes_changed);
  if (std::exchange(seen_notifications_, nodes.isr_notifications) != nodes.isr_notifications)
    add_once(Event::Kind::isr_changed);
  run(in);
}

void ZooKeeperController::on_request(RequestToken from, Request&& request, ControllerTurn& in) {
  const auto same = std::ranges::find_if(
      events_, [&](const Event& event) { return event.kind == Event::Kind::request && event.request == request; });
  if (same != events_.end()) return same->senders.push_back(from);
  events_.push_back({.kind = Event::Kind::request, .request = std::move(request), .senders = {from}});
  run(in);
}

void ZooKeeperController::on_connection_closed(std::uint32_t connection) {
  for (Event& event : events_)
    std::erase_if(event.senders, [connection](RequestToken sender) { return sender.connection == connection; });
}

void ZooKeeperController::on_timer(TimerKey key, ControllerTurn& in) {
  if (key == kCommandTimer) return queues_.on_timer(in.turn);
  if (key == kControllerBalanceTimer) {
    add_once(Event::Kind::balance);
    in.turn.out.timer(kControllerBalanceTimer, later(in.turn.now, config_.leader_imbalance_check_interval));
  } else if (sends_last_requests_) {
    sends_last_requests_ = false;
  } else if (!loaded_) {
    take_over(in);
  } else {
    step_ = Step::writing;
    in.session.submit(ZooKeeperSession::Owner::controller, std::exchange(write_, {}), in.turn);
  }
  run(in);
}

void ZooKeeperController::add_once(Event::Kind kind) {
  const auto waiting = events_.begin() + (step_ == Step::idle ? 0 : 1);
  if (std::none_of(waiting, events_.end(), [kind](const Event& event) { return event.kind == kind; }))
    events_.push_back({kind});
}

/// Begins events until one has to wait.
void ZooKeeperController::run(ControllerTurn& in) {
  while (step_ == Step::idle && !expired_ && !events_.empty()) {
    const Event& event = events_.front();
    if (event.kind == Event::Kind::nodes_changed && in.session.nodes().version <= seen_version_) {
      events_.pop_front();
    } else if (event.kind == Event::Kind::request && holds_alternative<AllocateProducerIdsRequest>(event.request)) {
      step_ = Step::writing;
      in.session.submit(ZooKeeperSession::Owner::controller, {ZooKeeperOperationRequest::Kind::allocate_producer_ids},
                        in.turn);
    } else if (event.kind == Event::Kind::request && holds_alternative<AlterPartitionRequest>(event.request)) {
      work(in);
    } else {
      read(in);
    }
  }
}

void ZooKeeperController::read(ControllerTurn& in) {
  step_ = Step::reading;
  in.session.submit(ZooKeeperSession::Owner::controller, {ZooKeeperOperationRequest::Kind::read}, in.turn);
}

void ZooKeeperController::on_operation(ZooKeeperOperationRequest&& request, ZooKeeperOperationResponse&& response,
                                       ControllerTurn& in) {
  if (request.kind == ZooKeeperOperationRequest::Kind::read) {
    on_read(std::move(response), in);
  } else if (request.kind == ZooKeeperOperationRequest::Kind::allocate_producer_ids) {
    response_ = AllocateProducerIdsResponse{ErrorCode::NONE, response.number, kProducerIdBlock};
    finish(in);
  } else {
    on_written(request, response);
    if (response.conflicts.empty() || expired_)
      finish(in);
    else
      read(in);  // a leader has changed an ISR, so the controller decides again
  }
  run(in);
}

void ZooKeeperController::on_read(ZooKeeperOperationResponse&& response, ControllerTurn& in) {
  MetadataImage& stored = response.metadata;
  if (!loaded_) {
    seen_version_ = response.number;
    context_ = std::move(stored);
    step_ = Step::working;
    const Duration time = kBaseLoadTime + std::ssize(context_.partitions) * partition_times(config_.rules).load;
    return in.turn.out.timer(kControllerWorkTimer, in.turn.now + time);
  }
  // A watch says only that something has changed. The controller sees the state at the time of its read.
  if (events_.front().kind == Event::Kind::nodes_changed) {
    events_.pop_front();
    step_ = Step::idle;
    seen_version_ = response.number;
    compare_brokers(stored, in.turn);
    return compare_settings(stored);
  }
  // Brokers are told of the ISR changes that leaders have written, but not of the elections of another controller.
  for (const auto& [tp, partition] : stored.partitions) {
    const PartitionRegistration* known = context_.partition(tp);
    if (known == nullptr || known->partition_epoch >= partition.partition_epoch) continue;
    if (known->leader_epoch == partition.leader_epoch)
      changed_.partitions[tp] = partition;
    else
      unannounced_.insert(tp);
    context_.partitions[tp] = partition;
  }
  compare_settings(stored);
  if (events_.front().kind == Event::Kind::broker_started) announce_broker(events_.front(), in.turn);
  work(in);
}

void ZooKeeperController::work(ControllerTurn& in) {
  step_ = Step::working;
  Write write;
  const Decided reason = decide(events_.front(), write, in);
  if (write.empty()) return finish(in);
  write_ = {.kind = ZooKeeperOperationRequest::Kind::write,
            .controller_epoch = epoch_,
            .decision = reason.decision,
            .subject = reason.broker};
  for (PendingRecord& pending : write) {
    if (pending.clean == Clean::no) write_.unclean.push_back(get<PartitionRecord>(pending.record).partition);
    write_.records.push_back(std::move(pending.record));
  }
  std::ranges::sort(write_.unclean);
  const PartitionTimes& times = partition_times(config_.rules);
  const Duration time = reason.decision == Decision::broker_shutting_down ? times.shutdown : times.election;
  in.turn.out.timer(kControllerWorkTimer, in.turn.now + std::ssize(write) * time);
}

void ZooKeeperController::on_written(const ZooKeeperOperationRequest& request,
                                     const ZooKeeperOperationResponse& response) {
  for (const MetadataRecord& record : request.records) {
    if (const auto* removed = get_if<RemoveTopicRecord>(&record)) {
      changed_.has_deleted_topic = true;
      for (std::int32_t number = context_.partition_count(removed->topic); number-- > 0;) {
        const PartitionRegistration& partition = context_.partitions.at({removed->topic, number});
        for (const BrokerId replica : partition.replicas) stopped_[replica][{removed->topic, number}] = partition;
        changed_.partitions.edit().erase({removed->topic, number});  // an ISR change that this event has read
      }
    } else if (const auto* written = get_if<PartitionRecord>(&record)) {
      const TopicPartition tp = written->partition;
      if (std::ranges::binary_search(response.conflicts, tp) || std::ranges::binary_search(response.superseded, tp))
        continue;
      const PartitionRegistration* before = context_.partition(tp);
      const PartitionRegistration& after = written->registration;
      changed_.partitions[tp] = after;
      changed_.has_new_partitions |= before == nullptr;
      if (before == nullptr || before->leader_epoch != after.leader_epoch) changed_.new_leader_epoch.push_back(tp);
      for (const BrokerId replica : before == nullptr ? after.replicas : before->replicas)
        if (!std::ranges::contains(after.replicas, replica)) stopped_[replica][tp] = after;
    }
    context_.replay(record);
  }
}

void ZooKeeperController::finish(ControllerTurn& in) {
  announce_zombie_writes(events_.front());
  send_changes(in.turn);
  for (const RequestToken sender : events_.front().senders) in.turn.out.reply(sender, response_);
  events_.pop_front();
  step_ = Step::idle;
  if (!expired_) return;
  sends_last_requests_ = true;
  in.turn.out.timer(kControllerWorkTimer, in.turn.now + kResignationTime);
}

/// ZK-9. Kafka's controller selects the partitions of an event by its own, outdated state, and then sends what it
/// reads.
void ZooKeeperController::announce_zombie_writes(const Event& event) {
  std::erase_if(unannounced_, [&](TopicPartition tp) {
    const PartitionRegistration* partition = context_.partition(tp);
    if (partition == nullptr) return true;
    const bool selected = event.kind == Event::Kind::balance ? partition->leader == partition->replicas.front()
                                                             : std::ranges::contains(partition->replicas, event.broker);
    if (!selected) return false;
    changed_.partitions[tp] = *partition;
    changed_.new_leader_epoch.push_back(tp);
    return true;
  });
}

// ZK-7
void ZooKeeperController::send_changes(Turn& turn) {
  const Changes changes = std::exchange(changed_, {});
  IdMap<BrokerId, Partitions> stopped = std::exchange(stopped_, {});
  if (changes.partitions.empty() && !changes.has_deleted_topic) return;
  IdMap<BrokerId, Partitions> replicas;
  for (const TopicPartition tp : changes.new_leader_epoch)
    for (const BrokerId replica : changes.partitions.at(tp).replicas) replicas[replica][tp] = changes.partitions.at(tp);
  for (const BrokerId broker : live_brokers()) {
    // A broker keeps one copy of the metadata here, so it must learn of all new partitions of a topic together.
    if (changes.has_new_partitions)
      queues_.send(broker, UpdateMetadataRequest{command(broker, changes.partitions)}, turn);
    if (replicas.contains(broker)) queues_.send(broker, LeaderAndIsrRequest{command(broker, replicas[broker])}, turn);
    if (!changes.has_new_partitions)
      queues_.send(broker, UpdateMetadataRequest{command(broker, changes.partitions)}, turn);
    if (stopped.contains(broker))
      queues_.send(broker, StopReplicaRequest{command(broker, stopped[broker]), true}, turn);
  }
}

/// Sends all partitions to each of these brokers, and then the state of its own replicas.
void ZooKeeperController::send_all_metadata(const std::vector<BrokerId>& brokers, Turn& turn) {
  IdMap<BrokerId, Partitions> replicas;
  for (const BrokerId broker : brokers) replicas[broker] = {};
  for (const auto& [tp, partition] : context_.partitions)
    for (const BrokerId replica : partition.replicas)
      if (const auto own = replicas.find(replica); own != replicas.end()) own->second[tp] = partition;
  for (auto& [broker, partitions] : replicas) {
    queues_.send(broker, UpdateMetadataRequest{command(broker, context_.partitions), true}, turn);
    if (!partitions.empty()) queues_.send(broker, LeaderAndIsrRequest{command(broker, std::move(partitions))}, turn);
  }
}

ControllerCommand ZooKeeperController::command(BrokerId receiver, Partitions partitions) const {
  const BrokerEpoch epoch = config_.rules.zookeeper_broker_epochs ? context_.brokers.at(receiver).epoch : BrokerEpoch{};
  ControllerCommand result{id_, epoch_, epoch, context_};
  result.metadata.partitions = std::move(partitions);
  return result;
}

bool ZooKeeperController::is_alive(BrokerId broker) const {
  const BrokerRegistration* registration = context_.broker(broker);
  return registration != nullptr && !registration->fenced;
}

std::vector<BrokerId> ZooKeeperController::live_brokers() const {
  std::vector<BrokerId> brokers;
  for (const auto& [broker, registration] : context_.brokers)
    if (!registration.fenced) brokers.push_back(broker);
  return brokers;
}

}  // namespace kafkasim::core
