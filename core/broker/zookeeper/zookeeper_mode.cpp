// The dispatch of ZooKeeper mode, and a broker's start, election as controller and stop.
#include "core/broker/zookeeper/zookeeper_mode.hpp"

#include <utility>

#include "core/broker/broker.hpp"

namespace kafkasim::core {

namespace {

// Kafka stops its other components between the controlled shutdown and the end of the session.
constexpr Duration kDrainTime = 100ms;
// A broker that cannot close its session in this time exits, and the session expires.
constexpr Duration kCloseTimeout = 1s;

Duration connection_timeout(const BrokerConfig& config) {
  return config.zookeeper_connection_timeout < Duration::zero() ? config.zookeeper_session_timeout
                                                                : config.zookeeper_connection_timeout;
}

bool is_for_controller(const Request& request) {
  return api_handler(request) == ApiHandler::controller || api_handler(request) == ApiHandler::forwarded ||
         holds_alternative<ControlledShutdownRequest>(request);
}

}  // namespace

ZooKeeperMode::ZooKeeperMode(BrokerId id, const BrokerConfig& config, std::vector<NodeId> servers)
    : id_{id}, session_{id, config.zookeeper_session_timeout, std::move(servers)} {}

ControllerTurn ZooKeeperMode::controller_turn(const Broker& broker, Turn& turn) {
  return {turn, session_, *broker.catalogue_};
}

ZooKeeperStatus ZooKeeperMode::status() const {
  ZooKeeperStatus result{
      .server = session_.server(), .controller = known_controller_, .controller_epoch = known_epoch_};
  if (session_.has_session())
    result.session =
        session_.disconnected() ? ZooKeeperStatus::Session::disconnected : ZooKeeperStatus::Session::connected;
  if (controller_) {
    result.role = controller_->loaded() ? ZooKeeperStatus::Role::controller : ZooKeeperStatus::Role::loading;
    result.own_epoch = controller_->epoch();
  }
  return result;
}

// --- dispatch --------------------------------------------------------------------------------------------------------

bool ZooKeeperMode::on_request(Broker& broker, RequestToken from, Request& request, Turn& turn) {
  if (!listens()) return false;
  if (api_handler(request) == ApiHandler::zookeeper_mode && !is_for_controller(request)) {
    commands_.push_back({from, std::move(request)});
    if (commands_.size() == 1) apply_commands(broker, false, turn);
  } else if (const auto* change = get_if<IncrementalAlterConfigsRequest>(&request)) {
    if (!broker.takes(*change)) return false;
    change_config(from, *change, turn);
  } else if (!is_for_controller(request)) {
    return false;
  } else if (controller_) {
    ControllerTurn in = controller_turn(broker, turn);
    controller_->on_request(from, std::move(request), in);
  } else {
    turn.out.reply(from, error_response(request, ErrorCode::NOT_CONTROLLER));
  }
  return true;
}

void ZooKeeperMode::on_connection_closed(std::uint32_t connection) {
  if (controller_) controller_->on_connection_closed(connection);
  for (auto* queue : {&commands_, &config_changes_})
    for (HeldRequest& held : *queue)
      if (held.from && held.from->connection == connection) held.from.reset();
}

void ZooKeeperMode::on_connected(ChannelId channel, Turn& turn) {
  if (controller_ && controller_->queues().owns(channel))
    controller_->queues().on_connected(channel, turn);
  else if (shutdown_ && shutdown_->owns(channel))
    shutdown_->on_connected(channel, turn);
  else
    session_.on_connected(turn);
}

void ZooKeeperMode::on_disconnected(Broker& broker, ChannelId channel, bool refused, Turn& turn) {
  if (controller_ && controller_->queues().owns(channel))
    controller_->queues().on_disconnected(channel, refused, turn);
  else if (shutdown_ && shutdown_->owns(channel))
    shutdown_->on_disconnected(channel, refused, turn);
  else if (stage_ == Stage::closing)
    stop(broker, turn);
  else
    session_.on_disconnected(turn);
}

void ZooKeeperMode::on_response(Broker& broker, ChannelId channel, Correlation correlation, Response&& response,
                                Turn& turn) {
  if (auto* ping = get_if<ZooKeeperPingResponse>(&response))
    on_ping_response(broker, std::move(*ping), turn);
  else if (auto* result = get_if<ZooKeeperOperationResponse>(&response))
    on_operation_response(broker, std::move(*result), turn);
  else if (const auto* shutdown = get_if<ControlledShutdownResponse>(&response))
    shutdown_->on_response(channel, correlation, *shutdown, turn);
  else
    controller_->queues().on_response(channel, correlation, turn);
}

void ZooKeeperMode::on_timer(Broker& broker, TimerKey key, Turn& turn) {
  if (key == kZooKeeperSessionTimer) {
    session_.on_timer(turn);
  } else if (key == kZooKeeperStageTimer) {
    on_stage_timer(broker, turn);
  } else if (key == kControlledShutdownTimer) {
    shutdown_->on_timer(known_controller_, turn);
  } else if (key == kApplyCommandTimer) {
    apply_commands(broker, true, turn);
  } else if (key == kIsrNotificationTimer) {
    isr_notified_at_ = turn.now;
    session_.submit(Owner::isr, {OperationKind::notify_isr_change}, turn);
  } else {
    ControllerTurn in = controller_turn(broker, turn);
    controller_->on_timer(key, in);
  }
}

void ZooKeeperMode::on_ping_response(Broker& broker, ZooKeeperPingResponse&& response, Turn& turn) {
  if (stage_ == Stage::closing && !response.session.known()) return stop(broker, turn);
  const ZooKeeperSession::News news = session_.on_ping_response(std::move(response), turn);
  if (news == ZooKeeperSession::News::expired) {  // ZK-4
    if (controller_) controller_->on_session_expired();
    if (stage_ >= Stage::registered) session_.submit_first(Owner::registration, registration(broker));
  }
  if (news != ZooKeeperSession::News::nodes_changed) return;
  if (stage_ == Stage::connecting) {
    stage_ = Stage::loading;
    broker.life_cycle_.set_state(BrokerLifecycle::State::recovery, turn);
    turn.out.timer(kZooKeeperStageTimer, later(turn.now, load_time_));
  }
  follow_settings(broker, turn);
  ControllerTurn in = controller_turn(broker, turn);
  if (controller_) controller_->on_nodes_changed(in);
}

void ZooKeeperMode::on_operation_response(Broker& broker, ZooKeeperOperationResponse&& response, Turn& turn) {
  ZooKeeperSession::Operation operation = session_.on_operation_response(turn);
  ControllerTurn in = controller_turn(broker, turn);
  switch (operation.owner) {
    case Owner::registration:
      return on_registered(broker, response, turn);
    case Owner::election:
      return on_election(broker, response, turn);
    case Owner::controller:
      return controller_->on_operation(std::move(operation.request), std::move(response), in);
    case Owner::isr:
      if (operation.request.kind == OperationKind::write)
        on_isr_written(broker, response, operation.attempts > 1, turn);
      return;
    case Owner::settings:
      return continue_config_change(operation.request.kind, response.metadata, turn);
    case Owner::producer_ids:
      return broker.producer_ids_.form(response.number);
    case Owner::shutdown:
      return stop(broker, turn);
    case Owner::nobody:
      return;
  }
}

void ZooKeeperMode::settle(Broker& broker, Turn& turn) {
  if (controller_ && controller_->must_resign()) resign(broker, turn);
  if (stage_ != Stage::registered) return;
  if (shutdown_ && shutdown_->finished()) return drain(turn);
  if (offline_replicas_ != broker.life_cycle_.offline_replicas())
    session_.submit(Owner::registration, registration(broker), turn);
  if (!broker.file_.rules.isr_changes_through_controller) write_isr_changes(broker, turn);
  // ZK-5. If /controller names this broker, the response to an earlier attempt was lost.
  const BrokerId elected = session_.nodes().controller;
  if (controller_ || electing_ || tried_version_ == session_.nodes().version || (elected.known() && elected != id_))
    return;
  electing_ = true;
  tried_version_ = session_.nodes().version;
  session_.submit(Owner::election, {OperationKind::create_controller}, turn);
}

// --- start -----------------------------------------------------------------------------------------------------------

void ZooKeeperMode::start_formed(Broker& broker, Turn& turn) {
  stage_ = Stage::registered;
  known_controller_ = kFirstZooKeeperController;
  known_epoch_ = kFirstControllerEpoch;
  broker.set_active_controller(known_controller_, turn);
  WatchedNodes nodes{0, known_controller_, known_epoch_, broker.image()};
  nodes.metadata.partitions = {};
  session_.form(std::move(nodes));
  session_.start(turn);
  if (id_ != known_controller_) return;
  ControllerTurn in = controller_turn(broker, turn);
  controller_.emplace(id_, known_epoch_, broker.file_).form(broker.image(), in);
}

void ZooKeeperMode::start(Broker& broker, Duration load_time, Turn& turn) {
  load_time_ = load_time;
  broker.life_cycle_.set_state(BrokerLifecycle::State::starting, turn);
  session_.start(turn);
  turn.out.timer(kZooKeeperStageTimer, later(turn.now, connection_timeout(broker.file_)));
}

void ZooKeeperMode::on_stage_timer(Broker& broker, Turn& turn) {
  if (stage_ == Stage::loading) {
    if (!broker.finish_loading(turn)) return;
    stage_ = Stage::registering;
    return session_.submit(Owner::registration, registration(broker), turn);
  }
  if (stage_ == Stage::draining) {
    stage_ = Stage::closing;
    if (controller_) resign(broker, turn);
    session_.discard(Owner::election);
    session_.submit(Owner::shutdown, {OperationKind::close_session}, turn);
    return turn.out.timer(kZooKeeperStageTimer, turn.now + kCloseTimeout);
  }
  if (stage_ == Stage::connecting)
    turn.out.note(ZooKeeperEvent{.kind = ZooKeeperEvent::Kind::connection_timed_out,
                                 .broker = id_,
                                 .duration = connection_timeout(broker.file_)});
  stop(broker, turn);
}

ZooKeeperOperationRequest ZooKeeperMode::registration(const Broker& broker) {
  offline_replicas_ = broker.life_cycle_.offline_replicas();
  return {.kind = OperationKind::register_broker,
          .records = {RegisterBrokerRecord{id_, broker.life_cycle_.registration()}}};
}

// ZK-3
void ZooKeeperMode::on_registered(Broker& broker, const ZooKeeperOperationResponse& response, Turn& turn) {
  if (response.result == ZooKeeperOperationResponse::Result::node_exists) {
    turn.out.note(ZooKeeperEvent{ZooKeeperEvent::Kind::node_exists, id_});
    return stop(broker, turn);
  }
  broker.life_cycle_.set_epoch(BrokerEpoch{response.number});
  if (stage_ != Stage::registering) return;
  stage_ = Stage::registered;
  if (!broker.file_.rules.producer_ids_from_controller)
    session_.submit(Owner::producer_ids, {OperationKind::allocate_producer_ids}, turn);
}

// --- the controller --------------------------------------------------------------------------------------------------

void ZooKeeperMode::on_election(Broker& broker, const ZooKeeperOperationResponse& response, Turn& turn) {
  electing_ = false;
  if (response.result == ZooKeeperOperationResponse::Result::node_exists) return;
  const auto epoch = static_cast<std::int32_t>(response.number);
  turn.out.note(ControllerChanged{id_, epoch});
  ControllerTurn in = controller_turn(broker, turn);
  controller_.emplace(id_, epoch, broker.file_).load(in);
}

void ZooKeeperMode::resign(const Broker& broker, Turn& turn) {
  ControllerTurn in = controller_turn(broker, turn);
  controller_->resign(in);
  controller_.reset();
}

// --- stop ------------------------------------------------------------------------------------------------------------

void ZooKeeperMode::on_shutdown(Broker& broker, Turn& turn) {
  if (stage_ < Stage::registered) return stop(broker, turn);
  if (stage_ != Stage::registered || shutdown_) return;
  const BrokerConfig& config = broker.file_;
  if (!broker.published_ || !config.controlled_shutdown_enable || config.controlled_shutdown_max_retries <= 0)
    return drain(turn);
  broker.life_cycle_.set_state(BrokerLifecycle::State::pending_shutdown, turn);
  const BrokerEpoch epoch = config.rules.zookeeper_broker_epochs ? broker.epoch() : BrokerEpoch{};
  shutdown_.emplace(ControlledShutdownRequest{id_, epoch}, config).on_timer(known_controller_, turn);
}

void ZooKeeperMode::drain(Turn& turn) {
  stage_ = Stage::draining;
  turn.out.timer(kZooKeeperStageTimer, turn.now + kDrainTime);
}

void ZooKeeperMode::stop(Broker& broker, Turn& turn) {
  if (controller_) resign(broker, turn);
  stage_ = Stage::stopped;
  session_.stop(turn);
  broker.life_cycle_.set_state(BrokerLifecycle::State::stopped, turn);
}

// --- the broker's interface ------------------------------------------------------------------------------------------

void Broker::use_zookeeper(std::vector<NodeId> servers) {
  zookeeper_.emplace(id_, file_, std::move(servers));
  life_cycle_.disable_heartbeats();
  if (!file_.rules.isr_changes_through_controller) replicas_.alter_partition().disable_requests();
}

bool Broker::accepts_brokers() const { return zookeeper_ ? !terminated_ && zookeeper_->listens() : accepts_clients(); }

std::optional<ZooKeeperStatus> Broker::zookeeper_status() const {
  return zookeeper_ ? std::optional{zookeeper_->status()} : std::nullopt;
}

}  // namespace kafkasim::core
