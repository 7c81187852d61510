// The server side of a queue or service: it accepts messages, delivers them, and handles acknowledgements and crashes.
#include <algorithm>
#include <boost/container/small_vector.hpp>
#include <deque>
#include <optional>
#include <vector>

#include "core/base/invariant.hpp"
#include "sim/run/host/life_cycle.hpp"
#include "sim/run/queues/queue_runtime.hpp"

namespace kafkasim::sim::queues {
namespace {

using Kind = QueueMessage::Kind;
using Deliveries = std::vector<queue::Delivery>;

// The server closes a connection after this time without a heartbeat (RQ-13). A service's health check takes as long.
constexpr Duration kHeartbeatTimeout = 60s;
// The longest wait of one ReceiveMessage call (SQ-1).
constexpr Duration kLongPoll = 20s;
// The COUNT argument of XAUTOCLAIM. XREADGROUP has no limit by default.
constexpr std::int32_t kClaimCount = 100;
constexpr std::int32_t kUnlimitedCount = 1'000'000;

const QueueSpec& spec_of(const World& world, const QueueServer& server) {
  return world.scenario().queues[static_cast<std::size_t>(&server - world.queues.servers.data())];
}

const QueueGroupSpec& group_of(const World& world, const QueueConnection& connection) {
  return world.scenario().receivers[world.queues.workers[connection.worker].group];
}

std::int32_t group_number(const World& world, const QueueConnection& connection) {
  return static_cast<std::int32_t>(world.queues.workers[connection.worker].group);
}

QueueConnection* find_connection(QueueServer& server, queue::WorkerId id) {
  const auto found = std::ranges::partition_point(
      server.connections, [id](const QueueConnection& connection) { return connection.id < id; });
  return found == server.connections.end() || found->id != id ? nullptr : &*found;
}

// The connection must be open.
QueueConnection& connection_of(QueueServer& server, queue::WorkerId id) {
  QueueConnection* connection = find_connection(server, id);
  INVARIANT(connection != nullptr, "the connection is open");
  return *connection;
}

void add_receive(const World& world, QueueServer& server, queue::WorkerId id) {
  const QueueConnection* connection = find_connection(server, id);
  if (connection == nullptr || connection->stopping) return;
  server.receiving[world.queues.workers[connection->worker].group].push_back({server.next_arrival++, id});
}

void drop_receives(QueueServer& server, queue::WorkerId id) {
  for (auto& [group, waiting] : server.receiving)
    std::erase_if(waiting, [id](const WaitingReceive& receive) { return receive.connection == id; });
}

void respond_to_sender(World& world, const QueueServer& server, const queue::Message& message, Kind kind) {
  const QueueSender& sender = world.queues.senders[static_cast<std::size_t>(message.sender)];
  transmit(world, sender.host, {kind, server.host, {.message = message}});
}

void deliver(World& world, QueueServer& server, const Deliveries& deliveries) {
  for (const queue::Delivery& delivery : deliveries) {
    const QueueConnection& connection = connection_of(server, delivery.worker);
    transmit(world, world.queues.workers[connection.worker].host, {Kind::deliver, server.host, delivery});
  }
}

// When the server acts on the silence of a consumer. SQS and Redis have no heartbeats and never do.
Instant heartbeat_deadline(const World& world, const QueueServer& server, const QueueConnection& connection) {
  return is_pull_based(spec_of(world, server).kind) || connection.suspended
             ? kNever
             : later(connection.silent_since, kHeartbeatTimeout);
}

// A silent consumer makes no new calls: it does not renew its long poll, and it claims nothing.
bool is_polling(const QueueConnection& connection, Instant now) {
  return now < later(connection.silent_since, kLongPoll);
}
std::optional<Duration> claim_idle_time(const World& world, const QueueConnection& connection) {
  if (connection.silent_since != kNever) return std::nullopt;
  return group_of(world, connection).claim;
}

// The messages that an SQS queue or a Redis stream returns to a waiting worker.
Deliveries fetch_for(World& world, QueueServer& server, QueueConnection& connection) {
  const QueueGroupSpec& group = group_of(world, connection);
  const std::int32_t number = group_number(world, connection);
  if (auto* sqs = get_if<queue::SqsQueue>(&server.store))
    return is_polling(connection, world.now()) ? sqs->receive(connection.id, group.prefetch.value_or(1), world.now())
                                               : Deliveries{};
  auto& redis = get<queue::RedisServer>(server.store);
  const std::optional<Duration> claim = claim_idle_time(world, connection);
  const bool has_new = redis.stream().unread(number) > 0;
  // A consumer alternates between claiming and reading, so that an entry that always fails cannot starve new ones.
  if (claim && !(connection.claimed_last && has_new) && redis.stream().next_claim(number, *claim) <= world.now()) {
    connection.claimed_last = true;
    return redis.change(world.now()).claim(number, connection.id, *claim, kClaimCount, world.now());
  }
  if (!has_new) return {};
  connection.claimed_last = false;
  return redis.change(world.now()).read(number, connection.id, group.prefetch.value_or(kUnlimitedCount), world.now());
}

// The next time at which a waiting worker may get a message although no new one is published.
Instant next_fetch_time(const World& world, QueueServer& server) {
  const auto* sqs = get_if<queue::SqsQueue>(&server.store);
  const auto* redis = get_if<queue::RedisServer>(&server.store);
  Instant next = kNever;
  for (const auto& [group, waiting] : server.receiving)
    for (const WaitingReceive& receive : waiting) {
      const QueueConnection& connection = connection_of(server, receive.connection);
      if (sqs != nullptr && is_polling(connection, world.now())) return sqs->next_receive();
      if (const std::optional<Duration> claim = claim_idle_time(world, connection); claim && redis != nullptr)
        next = std::min(next, redis->stream().next_claim(group_number(world, connection), *claim));
      if (connection.silent_since == kNever) break;  // the other workers of the group have the same time
    }
  return next;
}

void schedule_timer(World& world, QueueServer& server) {
  Instant next = next_fetch_time(world, server);
  if (const auto* rabbit = get_if<queue::RabbitQueue>(&server.store)) next = rabbit->next_timeout();
  for (const queue::WorkerId id : server.silent)
    next = std::min(next, heartbeat_deadline(world, server, connection_of(server, id)));
  if (next >= server.timer_at) return;
  server.timer_at = std::max(next, world.now());
  schedule(world, server.host, server.timer_at, Step::timer);
}

std::size_t dead_letters(const QueueServer& server) {
  if (const auto* rabbit = get_if<queue::RabbitQueue>(&server.store)) return rabbit->dead_letters().size();
  if (const auto* sqs = get_if<queue::SqsQueue>(&server.store)) return sqs->dead_letters().size();
  return 0;
}

void record_dead_letters(World& world, QueueServer& server) {
  const std::size_t total = dead_letters(server);
  if (total == server.dead_lettered) return;
  world.queues.events.push_back({QueueEvent::Kind::dead_lettered, world.now(), world.scheduler.executing(),
                                 static_cast<std::size_t>(&server - world.queues.servers.data()), server.host,
                                 static_cast<std::int64_t>(total - server.dead_lettered)});
  server.dead_lettered = total;
}

// Answers the waiting workers in order of arrival. If a worker that is not silent gets nothing, the later workers of
// its group would get nothing either.
void answer_receives(World& world, QueueServer& server) {
  struct Cursor {
    std::deque<WaitingReceive>* waiting;
    std::deque<WaitingReceive>::iterator next;
  };
  boost::container::small_vector<Cursor, 4> cursors;
  for (auto& [group, waiting] : server.receiving)
    if (!waiting.empty()) cursors.push_back({&waiting, waiting.begin()});
  while (!cursors.empty()) {
    const auto first = std::ranges::min_element(
        cursors, [](const Cursor& a, const Cursor& b) { return a.next->arrival < b.next->arrival; });
    QueueConnection& connection = connection_of(server, first->next->connection);
    const Deliveries found = fetch_for(world, server, connection);
    deliver(world, server, found);
    first->next = found.empty() ? first->next + 1 : first->waiting->erase(first->next);
    if (first->next == first->waiting->end() || (found.empty() && connection.silent_since == kNever))
      cursors.erase(first);
  }
}

void dispatch(World& world, QueueServer& server) {
  if (auto* rabbit = get_if<queue::RabbitQueue>(&server.store)) deliver(world, server, rabbit->deliver(world.now()));
  answer_receives(world, server);
  record_dead_letters(world, server);
  schedule_timer(world, server);
}

void on_publish(World& world, QueueServer& server, const queue::Message& message) {
  if (auto* service = get_if<queue::Service>(&server.store)) {
    const std::optional<queue::Delivery> call = service->call(message);
    if (!call) return respond_to_sender(world, server, message, Kind::refused);
    return deliver(world, server, {*call});
  }
  if (auto* sqs = get_if<queue::SqsQueue>(&server.store); sqs != nullptr && !sqs->send(message, world.now())) {
    ++world.queues.senders[static_cast<std::size_t>(message.sender)].throttled;
    return respond_to_sender(world, server, message, Kind::refused);
  }
  if (auto* rabbit = get_if<queue::RabbitQueue>(&server.store)) rabbit->publish(message, world.now());
  if (auto* redis = get_if<queue::RedisServer>(&server.store)) redis->change(world.now()).add(message);
  respond_to_sender(world, server, message, Kind::accepted);
}

// An endless redelivery makes millions of late deletes. In a long list, those within 100 ms share one entry.
void note_late_delete(World& world, const QueueServer& server, HostIndex host) {
  constexpr std::size_t kLongList = 10'000;
  std::vector<QueueEvent>& events = world.queues.events;
  const auto number = static_cast<std::size_t>(&server - world.queues.servers.data());
  if (events.size() >= kLongList)
    for (auto event = events.rbegin(); event != events.rend() && world.now() - event->at < 100ms; ++event)
      if (event->kind == QueueEvent::Kind::late_delete && event->server == number) {
        ++event->count;
        return;
      }
  events.push_back({QueueEvent::Kind::late_delete, world.now(), world.scheduler.executing(), number, host, 1});
}

// Handles ack, reject, nack and discard. RabbitMQ ignores them if their connection has been closed meanwhile.
void on_delivery_outcome(World& world, QueueServer& server, const QueueMessage& request) {
  const auto& [worker, tag, message, times] = request.delivery;
  if (auto* rabbit = get_if<queue::RabbitQueue>(&server.store)) {
    if (request.kind == Kind::ack) rabbit->ack(worker, tag);
    if (request.kind == Kind::reject) rabbit->reject(worker, tag);
    if (request.kind == Kind::nack) rabbit->nack(worker, tag);
    if (request.kind == Kind::discard) rabbit->discard(worker, tag);
  } else if (auto* sqs = get_if<queue::SqsQueue>(&server.store)) {
    // `confirm: together` makes one DeleteMessageBatch call for each receive, so the receive quota covers it (SQ-11).
    const QueueWorker* caller = worker_on(world, request.from);
    if (request.kind != Kind::nack && caller != nullptr && !world.scenario().receivers[caller->group].confirms_together)
      sqs->count_delete(world.now());
    if (request.kind == Kind::nack)
      sqs->change_visibility(tag, Duration{}, world.now());
    else if (!sqs->remove(tag, world.now()))
      note_late_delete(world, server, request.from);
  } else if (auto* service = get_if<queue::Service>(&server.store)) {
    if (const std::optional<queue::Message> call = service->answer(tag))
      respond_to_sender(world, server, *call, request.kind == Kind::ack ? Kind::accepted : Kind::refused);
  } else {
    // Redis knows a consumer by its name, regardless of its connection. The entry may no longer exist.
    auto& redis = get<queue::RedisServer>(server.store);
    const QueueWorker* from = worker_on(world, request.from);
    if (from != nullptr && redis.stream().holds(tag, message))
      redis.change(world.now()).ack(static_cast<std::int32_t>(from->group), tag);
  }
}

// Closes a connection. RabbitMQ requeues its messages (RQ-13), and the outcome of open direct calls is unknown (DC-2).
// SQS and Redis do not track connections.
void close(World& world, QueueServer& server, queue::WorkerId id) {
  std::erase_if(server.connections, [id](const QueueConnection& connection) { return connection.id == id; });
  server.silent.erase(id);
  drop_receives(server, id);
  if (auto* rabbit = get_if<queue::RabbitQueue>(&server.store)) rabbit->close(id);
  if (auto* service = get_if<queue::Service>(&server.store))
    for (const queue::Message& message : service->leave(id)) respond_to_sender(world, server, message, Kind::unknown);
}

}  // namespace

void on_request(World& world, QueueServer& server, const QueueMessage& request) {
  if (request.kind == Kind::publish)
    on_publish(world, server, request.delivery.message);
  else if (request.kind == Kind::receive)
    add_receive(world, server, request.delivery.worker);
  else
    on_delivery_outcome(world, server, request);
  dispatch(world, server);
}

void on_server_timer(World& world, QueueServer& server) {
  if (world.now() >= server.timer_at) server.timer_at = kNever;
  std::vector<queue::WorkerId> closed;
  auto* service = get_if<queue::Service>(&server.store);
  for (const queue::WorkerId id : server.silent) {
    QueueConnection& connection = connection_of(server, id);
    const Host& host = world.hosts[world.queues.workers[connection.worker].host];
    const bool reset = host.powered && !host.frozen;  // the worker's host has closed the socket
    const bool overdue = world.now() >= heartbeat_deadline(world, server, connection);
    if (reset || (overdue && service == nullptr)) {
      closed.push_back(connection.id);
    } else if (overdue) {
      // Its open calls end with the callers' timeouts.
      connection.suspended = true;
      service->suspend(connection.id);
    }
  }
  for (const queue::WorkerId id : closed) close(world, server, id);
  if (auto* rabbit = get_if<queue::RabbitQueue>(&server.store)) rabbit->time_out(world.now());
  dispatch(world, server);
}

void connect(World& world, QueueServer& server, std::size_t worker) {
  QueueWorker& consumer = world.queues.workers[worker];
  const Host& server_host = world.hosts[server.host];
  const Host& client = world.hosts[consumer.host];
  if (consumer.connection.known() || !server_host.up() || server_host.frozen || !client.up() || client.frozen ||
      client.stop_begun)
    return;
  // After a power loss, the host resets its old connection at the first packet. RabbitMQ waits for missed heartbeats.
  if (!holds_alternative<queue::RabbitQueue>(server.store)) {
    const auto old = std::ranges::find_if(
        server.connections, [worker](const QueueConnection& connection) { return connection.worker == worker; });
    if (old != server.connections.end()) close(world, server, old->id);
  }
  consumer.connection = queue::WorkerId{server.next_connection_id++};
  server.connections.push_back({.id = consumer.connection, .worker = worker});
  const QueueGroupSpec& group = world.scenario().receivers[consumer.group];
  if (auto* rabbit = get_if<queue::RabbitQueue>(&server.store))
    rabbit->consume(consumer.connection, group.prefetch.value_or(0));
  if (auto* service = get_if<queue::Service>(&server.store)) service->join(consumer.connection);
  if (auto* redis = get_if<queue::RedisServer>(&server.store))
    if (const auto number = static_cast<std::int32_t>(consumer.group); !redis->stream().has_group(number))
      redis->change(world.now()).create_group(number, group.from_start);
  // A worker that still has messages asks when it has processed them.
  if (is_pull_based(spec_of(world, server).kind) && consumer.unprocessed.empty())
    add_receive(world, server, consumer.connection);
  dispatch(world, server);
}

void on_worker_silent(World& world, QueueServer& server, std::size_t worker) {
  QueueConnection* connection = find_connection(server, world.queues.workers[worker].connection);
  if (connection == nullptr || !world.hosts[server.host].up()) return;
  connection->silent_since = std::min(connection->silent_since, world.now());
  server.silent.insert(connection->id);
  schedule(world, server.host, world.now() + world.queues.latency, Step::timer);
}

bool resume(World& world, QueueServer& server, std::size_t worker) {
  QueueConnection* connection = find_connection(server, world.queues.workers[worker].connection);
  if (connection == nullptr) return false;
  connection->silent_since = kNever;
  server.silent.erase(connection->id);
  auto* service = get_if<queue::Service>(&server.store);
  if (service != nullptr && connection->suspended && !connection->stopping) service->join(connection->id);
  connection->suspended = false;
  schedule(world, server.host, world.now() + world.queues.latency, Step::timer);
  return true;
}

void stop_deliveries(World& world, QueueServer& server, std::size_t worker) {
  QueueConnection* connection = find_connection(server, world.queues.workers[worker].connection);
  if (connection == nullptr) return;
  connection->stopping = true;
  drop_receives(server, connection->id);
  if (auto* rabbit = get_if<queue::RabbitQueue>(&server.store)) rabbit->cancel(connection->id);
  if (auto* service = get_if<queue::Service>(&server.store)) service->suspend(connection->id);
  schedule(world, server.host, world.now() + world.queues.latency, Step::timer);
}

// A classic queue and a Redis stream are unavailable until their host restarts (RQ-15). A quorum queue fails over to a
// follower; the model restarts the same host at once to stand for that follower.
void on_server_down(World& world, QueueServer& server) {
  Host& host = world.hosts[server.host];
  const bool power_lost = !host.powered;
  std::vector<queue::Message> lost;
  if (auto* rabbit = get_if<queue::RabbitQueue>(&server.store))
    lost = rabbit->crash(power_lost ? world.now() - world.scenario().cluster.disk.writeback : kNever);
  if (auto* stream = get_if<queue::RedisServer>(&server.store)) lost = stream->crash(world.now(), power_lost);
  const auto number = static_cast<std::size_t>(&server - world.queues.servers.data());
  for (const queue::Message& message : lost) {
    QueueSender& sender = world.queues.senders[static_cast<std::size_t>(message.sender)];
    if (!sender.open.contains(message.number)) ++sender.lost;
  }
  const auto* redis = get_if<queue::RedisServer>(&server.store);
  if (!lost.empty())
    world.queues.events.push_back({QueueEvent::Kind::lost, world.now(), world.scheduler.executing(), number,
                                   server.host, static_cast<std::int64_t>(lost.size()),
                                   redis == nullptr ? Instant{} : redis->last_save()});
  record_dead_letters(world, server);
  server.connections.clear();
  server.silent.clear();
  server.receiving.clear();
  server.timer_at = kNever;
  for (QueueWorker& worker : world.queues.workers)
    if (world.queues.groups[worker.group].server == number) lose_connection(world, worker);
  for (QueueSender& sender : world.queues.senders) on_server_lost(world, sender, number);
  world.touched |= domain::producers | domain::consumers;
  if (spec_of(world, server).kind == QueueKind::quorum) start_process(world, host);
}

std::int64_t messages_in(const QueueServer& server, Instant now) {
  if (const auto* rabbit = get_if<queue::RabbitQueue>(&server.store)) return rabbit->ready() + rabbit->unacknowledged();
  if (const auto* sqs = get_if<queue::SqsQueue>(&server.store)) return sqs->stored(now);
  if (const auto* redis = get_if<queue::RedisServer>(&server.store)) return redis->stream().length();
  return 0;
}

std::int64_t waiting_in(const QueueServer& server, std::size_t group, Instant now) {
  const auto* redis = get_if<queue::RedisServer>(&server.store);
  if (redis == nullptr) return messages_in(server, now);
  const auto number = static_cast<std::int32_t>(group);
  return redis->stream().has_group(number) ? redis->stream().unread(number) : 0;
}

bool has_work_for(const World& world, std::size_t group) {
  const QueueServer& server = world.queues.servers[world.queues.groups[group].server];
  if (waiting_in(server, group, world.now()) > 0) return true;
  const auto* redis = get_if<queue::RedisServer>(&server.store);
  const auto number = static_cast<std::int32_t>(group);
  if (redis == nullptr) return false;
  const QueueGroupSpec& spec = world.scenario().receivers[group];
  if (!redis->stream().has_group(number)) return spec.from_start && redis->stream().length() > 0;
  return spec.claim && redis->stream().pending(number) > 0;
}

}  // namespace kafkasim::sim::queues
