#include "sim/run/queues/queue_runtime.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/base/invariant.hpp"
#include "sim/run/host/life_cycle.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {

namespace queues {
namespace {

// Every redelivery and retry crosses the network, so this minimum makes each of them advance the simulated time.
constexpr Duration kLeastQueueLatency = 50us;

template <class Member>
Member* on_host(const World& world, std::vector<Member>& members, HostIndex host, Role role) {
  return world.hosts[host].role == role ? &members[world.queues.index_by_host[host]] : nullptr;
}

template <class Member>
void index_hosts(World& world, const std::vector<Member>& members) {
  for (std::size_t i = 0; i < members.size(); ++i) {
    std::vector<std::size_t>& index = world.queues.index_by_host;
    index.resize(world.hosts.size());
    index[members[i].host] = i;
  }
}

HostIndex host_of(const World& world, const std::string& name) {
  const Host* host = View{world}.find(name);
  INVARIANT(host != nullptr, "queues and their users have hosts");
  return host->index;
}

void start_at(World& world, HostIndex target, const DurationRange& start, const std::optional<Duration>& stop) {
  Host& host = world.hosts[target];
  host.state = ProcessState::starting;
  world.scheduler.schedule(kStart + draw_in_range(world, host, start, Choice::start_time), target, event_kind::started,
                           host.generation);
  if (stop) world.scheduler.schedule(kStart + *stop, target, event_kind::stop_client, host.generation);
}

void add_server(World& world, const QueueSpec& spec) {
  QueueServer server;
  server.host = host_of(world, spec.name);
  world.hosts[server.host].state = ProcessState::running;
  if (spec.kind == QueueKind::sqs)
    server.store = queue::SqsQueue{spec.sqs};
  else if (spec.kind == QueueKind::redis)
    server.store = queue::RedisServer{spec.persistence, kStart - spec.last_save};
  else if (spec.kind == QueueKind::service)
    server.store = queue::Service{};
  else
    server.store = queue::RabbitQueue{spec.rabbit};
  world.queues.servers.push_back(std::move(server));
}

std::size_t server_named(const Scenario& scenario, const std::string& name) {
  const auto found = std::ranges::find_if(scenario.queues, [&](const QueueSpec& spec) { return spec.name == name; });
  INVARIANT(found != scenario.queues.end(), "the reader refuses unknown queues");
  return static_cast<std::size_t>(found - scenario.queues.begin());
}

void add_sender(World& world, const SenderSpec& spec) {
  QueueSender sender;
  sender.host = host_of(world, spec.name);
  for (const std::string& name : spec.queues) sender.queues.push_back(server_named(world.scenario(), name));
  sender.keys = KeyModel{spec.key, stream(world.scenario().seed, "producer/" + spec.name + "/keys").word()};
  world.queues.senders.push_back(std::move(sender));
  if (!spec.manual_start) start_at(world, world.queues.senders.back().host, spec.start, spec.stop);
}

void add_group(World& world, const QueueGroupSpec& spec) {
  QueueGroup group;
  group.server = server_named(world.scenario(), spec.queue);
  world.queues.groups.push_back(std::move(group));
  for (int number = 1; number <= spec.members; ++number) {
    const std::string name = spec.name + "/" + std::to_string(number);
    QueueWorker worker;
    worker.host = host_of(world, name);
    worker.group = world.queues.groups.size() - 1;
    worker.process = distribution_of(spec.process);
    worker.stream = stream(world.scenario().seed, "consumer/" + name + "/process");
    world.queues.workers.push_back(std::move(worker));
    if (!spec.manual_start) start_at(world, world.queues.workers.back().host, spec.start, spec.stop);
  }
}

QueueServer& server_for(World& world, const QueueWorker& worker) {
  return world.queues.servers[world.queues.groups[worker.group].server];
}

std::size_t worker_number(const World& world, const QueueWorker& worker) {
  return static_cast<std::size_t>(&worker - world.queues.workers.data());
}

/// Tells the server that a worker has died or is frozen.
void disconnect(World& world, QueueWorker& worker) {
  on_worker_silent(world, server_for(world, worker), worker_number(world, worker));
}

/// Opens the missing connections of a server or a worker.
void connect_all(World& world, const Host& host) {
  if (const QueueWorker* worker = worker_on(world, host.index))
    return connect(world, server_for(world, *worker), worker_number(world, *worker));
  for (const QueueWorker& worker : world.queues.workers)
    if (QueueServer& server = server_for(world, worker); server.host == host.index)
      connect(world, server, worker_number(world, worker));
}

bool has_messages_in_flight(const QueueSystems& systems, HostIndex host) {
  const auto inbox = systems.in_flight.find(host);
  return inbox != systems.in_flight.end() && !inbox->second.empty();
}

/// A client that shuts down exits when it has processed all its messages, or has a response to all its sends.
void exit_when_done(World& world, Host& host) {
  if (!host.stop_begun || host.frozen || host.state != ProcessState::running) return;
  if (const QueueSender* sender = sender_on(world, host.index); sender != nullptr && !sender->open.empty()) return;
  if (const QueueWorker* worker = worker_on(world, host.index);
      worker != nullptr && (!worker->unprocessed.empty() || has_messages_in_flight(world.queues, host.index)))
    return;
  begin_exit(world, host);
}

}  // namespace

QueueServer* server_on(World& world, HostIndex host) { return on_host(world, world.queues.servers, host, Role::queue); }
QueueSender* sender_on(World& world, HostIndex host) {
  return on_host(world, world.queues.senders, host, Role::sender);
}
QueueWorker* worker_on(World& world, HostIndex host) {
  return on_host(world, world.queues.workers, host, Role::worker);
}

void create_all(World& world) {
  const Scenario& scenario = world.scenario();
  const NetworkSpec& network = scenario.cluster.network;
  const Duration median{distribution_of(network.latency).quantile(1, 2)};
  world.queues.latency = std::max(median + network.clients, kLeastQueueLatency);
  for (const QueueSpec& spec : scenario.queues) add_server(world, spec);
  for (const SenderSpec& spec : scenario.senders) add_sender(world, spec);
  for (const QueueGroupSpec& spec : scenario.receivers) add_group(world, spec);
  index_hosts(world, world.queues.servers);
  index_hosts(world, world.queues.senders);
  index_hosts(world, world.queues.workers);
}

void schedule(World& world, HostIndex host, Instant at, Step step) {
  world.scheduler.schedule(at, host, event_kind::application,
                           std::uint32_t{world.hosts[host].generation} << 16 | static_cast<std::uint32_t>(step));
}

void transmit(World& world, HostIndex to, QueueMessage message) {
  if (!world.hosts[to].up()) return;
  world.queues.in_flight[to].push_back(message);
  schedule(world, to, world.now() + world.queues.latency, Step::message);
}

void on_event(World& world, Host& host, std::uint32_t payload) {
  const auto step = static_cast<Step>(payload & 0xffff);
  QueueServer* server = server_on(world, host.index);
  if (step == Step::server_down) {
    INVARIANT(server != nullptr, "only a server looks back at its fall");
    on_server_down(world, *server);
    for (const QueueSender& sender : world.queues.senders) exit_when_done(world, world.hosts[sender.host]);
    return;
  }
  if ((payload >> 16) != host.generation || !host.up()) return;
  QueueSender* sender = sender_on(world, host.index);
  QueueWorker* worker = worker_on(world, host.index);
  world.touched |= domain::producers | domain::consumers;
  if (step == Step::message) {
    std::deque<QueueMessage>& inbox = world.queues.in_flight[host.index];
    INVARIANT(!inbox.empty(), "each message has its event");
    const QueueMessage message = inbox.front();
    inbox.pop_front();
    if (server != nullptr) on_request(world, *server, message);
    if (sender != nullptr) on_response(world, *sender, message);
    if (worker != nullptr) on_delivery(world, *worker, message);
  } else if (step == Step::timer) {
    if (server != nullptr) on_server_timer(world, *server);
    if (sender != nullptr) on_sender_timer(world, *sender);
  } else if (worker != nullptr) {
    on_processed(world, *worker);
  }
  exit_when_done(world, host);
}

void on_started(World& world, Host& host) {
  world.touched |= domain::producers | domain::consumers;
  if (QueueSender* sender = sender_on(world, host.index)) return begin_sending(world, *sender);
  connect_all(world, host);
}

void on_ended(World& world, Host& host) {
  world.queues.in_flight.erase(host.index);
  // A power loss at the same time may still follow, so a separate event handles the crash.
  if (host.role == Role::queue) return schedule(world, host.index, world.now(), Step::server_down);
  if (QueueSender* sender = sender_on(world, host.index)) {
    sender->open.clear();
    sender->calls.clear();
    sender->deadlines.clear();
    sender->waiting_since = kNever;
  } else if (QueueWorker* worker = worker_on(world, host.index)) {
    const auto unacknowledged = static_cast<std::int64_t>(worker->unprocessed.size() + worker->finished.size());
    if (unacknowledged > 0)
      world.queues.events.push_back({QueueEvent::Kind::abandoned, world.now(), world.scheduler.executing(),
                                     world.queues.groups[worker->group].server, host.index, unacknowledged});
    worker->unprocessed.clear();
    worker->finished.clear();
    worker->processing = false;
    disconnect(world, *worker);
    worker->connection = {};
  }
}

void on_shutdown(World& world, Host& host) {
  host.stop_waits = true;  // the host has no Kafka program to shut down
  if (const QueueWorker* worker = worker_on(world, host.index))
    stop_deliveries(world, server_for(world, *worker), worker_number(world, *worker));
  exit_when_done(world, host);
}

void on_freezing(World& world, Host& host) {
  if (QueueWorker* worker = worker_on(world, host.index)) disconnect(world, *worker);
}

void on_thawed(World& world, Host& host) {
  if (QueueWorker* worker = worker_on(world, host.index))
    if (worker->connection.known() && !resume(world, server_for(world, *worker), worker_number(world, *worker)))
      lose_connection(world, *worker);
  connect_all(world, host);
}

void stop_traffic(World& world) {
  for (QueueSender& sender : world.queues.senders) sender.stopped = true;
}

void set_process(World& world, HostIndex host, const Distribution* process) {
  QueueWorker* worker = worker_on(world, host);
  if (worker == nullptr) return;
  worker->process = process != nullptr ? *process : distribution_of(world.scenario().receivers[worker->group].process);
}

std::vector<Message> pending(const World& world) {
  std::vector<Message> found;
  const QueueSystems& systems = world.queues;
  for (const QueueSender& sender : systems.senders)
    if (!sender.open.empty())
      found.push_back({"summary.pending.queue.unacknowledged", {{"producer", world.hosts[sender.host].name}}});
  // An acknowledgement or a delivery in flight can change what is left to do.
  for (const QueueServer& server : systems.servers)
    if (has_messages_in_flight(systems, server.host))
      found.push_back({"summary.pending.queue.in-flight", {{"queue", world.hosts[server.host].name}}});
  std::set<std::size_t> reported_groups;
  for (const QueueWorker& worker : systems.workers) {
    const Host& host = world.hosts[worker.host];
    const std::size_t group = worker.group;
    if (host.up() && (!worker.unprocessed.empty() || has_messages_in_flight(systems, worker.host)))
      found.push_back({"summary.pending.queue.busy", {{"consumer", host.name}}});
    else if (host.state != ProcessState::down && !host.stop_begun && has_work_for(world, group) &&
             reported_groups.insert(group).second)
      found.push_back({"summary.pending.queue.undelivered", {{"consumer", world.scenario().receivers[group].name}}});
  }
  return found;
}

}  // namespace queues

}  // namespace kafkasim::sim
