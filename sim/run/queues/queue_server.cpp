// A queue or service as its clients meet it: what it takes, hands out, gets back, and loses with its machine.
#include <algorithm>
#include <optional>
#include <utility>
#include <variant>
#include <vector>

#include "core/base/invariant.hpp"
#include "sim/run/host/life_cycle.hpp"
#include "sim/run/queues/queue_steps.hpp"

namespace kafkasim::sim::queues {
namespace {

using Kind = QueueMail::Kind;
using Deliveries = std::vector<queue::Delivery>;

// A connection without a heartbeat for so long is closed (RQ-13). A service's health check takes as long.
constexpr Duration kPatience = 60s;
// The longest wait of one ReceiveMessage call (SQ-1).
constexpr Duration kLongPoll = 20s;
// COUNT of XAUTOCLAIM; XREADGROUP has none.
constexpr std::int32_t kClaimed = 100;
constexpr std::int32_t kAllThereIs = 1'000'000;

const QueueSpec& spec_of(const World& world, const QueueServer& server) {
  return world.scenario().queues[static_cast<std::size_t>(&server - world.queues.servers.data())];
}

const QueueGroupSpec& group_of(const World& world, const QueueLink& link) {
  return world.scenario().receivers[world.queues.workers[link.worker].group];
}

std::int32_t group_number(const World& world, const QueueLink& link) {
  return static_cast<std::int32_t>(world.queues.workers[link.worker].group);
}

QueueLink* link_of(QueueServer& server, queue::WorkerId id) {
  const auto found =
      std::find_if(server.links.begin(), server.links.end(), [id](const QueueLink& link) { return link.id == id; });
  return found == server.links.end() ? nullptr : &*found;
}

void tell_sender(World& world, const QueueServer& server, const queue::Message& message, Kind kind) {
  const QueueSender& sender = world.queues.senders[static_cast<std::size_t>(message.sender)];
  post(world, sender.host, {kind, server.host, {.message = message}});
}

void deliver(World& world, QueueServer& server, const Deliveries& deliveries) {
  for (const queue::Delivery& one : deliveries) {
    const QueueLink* link = link_of(server, one.worker);
    INVARIANT(link != nullptr, "messages go to who is connected");
    post(world, world.queues.workers[link->worker].host, {Kind::deliver, server.host, one});
  }
}

// When the server acts on the silence of a consumer. SQS and Redis have no heartbeats and never do.
Instant patience_ends(const World& world, const QueueServer& server, const QueueLink& link) {
  return is_pull_based(spec_of(world, server).kind) || link.suspended ? kNever : later(link.silent_since, kPatience);
}

// A silent consumer makes no new calls: it does not renew its long poll, and it claims nothing.
bool polls(const QueueLink& link, Instant now) { return now < later(link.silent_since, kLongPoll); }
std::optional<Duration> claim_of(const World& world, const QueueLink& link) {
  if (link.silent_since != kNever) return std::nullopt;
  return group_of(world, link).claim;
}

// What an SQS queue or a stream has for somebody who asks.
Deliveries found_for(World& world, QueueServer& server, QueueLink& link) {
  const QueueGroupSpec& group = group_of(world, link);
  const std::int32_t number = group_number(world, link);
  if (auto* sqs = std::get_if<queue::SqsQueue>(&server.store))
    return polls(link, world.now()) ? sqs->receive(link.id, group.prefetch.value_or(1), world.now()) : Deliveries{};
  auto& redis = std::get<queue::RedisServer>(server.store);
  const std::optional<Duration> claim = claim_of(world, link);
  const bool has_new = redis.stream().unread(number) > 0;
  // A consumer alternates between claiming and reading, so that an entry that always fails cannot starve new ones.
  if (claim && !(link.claimed_last && has_new) && redis.stream().next_claim(number, *claim) <= world.now()) {
    link.claimed_last = true;
    return redis.change(world.now()).claim(number, link.id, *claim, kClaimed, world.now());
  }
  if (!has_new) return {};
  link.claimed_last = false;
  return redis.change(world.now()).read(number, link.id, group.prefetch.value_or(kAllThereIs), world.now());
}

// When somebody who waits may get something though nothing new comes.
Instant next_for_askers(const World& world, QueueServer& server) {
  const auto* sqs = std::get_if<queue::SqsQueue>(&server.store);
  const auto* redis = std::get_if<queue::RedisServer>(&server.store);
  Instant next = kNever;
  for (const queue::WorkerId id : server.asking) {
    const QueueLink* link = link_of(server, id);
    if (link == nullptr) continue;
    if (sqs != nullptr && polls(*link, world.now())) return sqs->next_receive();
    if (const std::optional<Duration> claim = claim_of(world, *link); claim && redis != nullptr)
      next = std::min(next, redis->stream().next_claim(group_number(world, *link), *claim));
  }
  return next;
}

void look_later(World& world, QueueServer& server) {
  Instant next = next_for_askers(world, server);
  if (const auto* rabbit = std::get_if<queue::RabbitQueue>(&server.store)) next = rabbit->next_timeout();
  for (const QueueLink& link : server.links) next = std::min(next, patience_ends(world, server, link));
  if (next >= server.look_at) return;
  server.look_at = std::max(next, world.now());
  schedule(world, server.host, server.look_at, Step::look);
}

std::size_t dead_letters(const QueueServer& server) {
  if (const auto* rabbit = std::get_if<queue::RabbitQueue>(&server.store)) return rabbit->dead_letters().size();
  if (const auto* sqs = std::get_if<queue::SqsQueue>(&server.store)) return sqs->dead_letters().size();
  return 0;
}

void tell_of_dead_letters(World& world, QueueServer& server) {
  const std::size_t now = dead_letters(server);
  if (now == server.buried) return;
  world.queues.turns.push_back({QueueTurn::Kind::buried, world.now(), world.scheduler.executing(),
                                static_cast<std::size_t>(&server - world.queues.servers.data()), server.host,
                                static_cast<std::int64_t>(now - server.buried)});
  server.buried = now;
}

void hand_out(World& world, QueueServer& server) {
  if (auto* rabbit = std::get_if<queue::RabbitQueue>(&server.store))
    deliver(world, server, rabbit->deliver(world.now()));
  for (const queue::WorkerId id : std::exchange(server.asking, {})) {
    QueueLink* link = link_of(server, id);
    if (link == nullptr || link->stopping) continue;
    const Deliveries found = found_for(world, server, *link);
    if (found.empty()) server.asking.push_back(id);
    deliver(world, server, found);
  }
  tell_of_dead_letters(world, server);
  look_later(world, server);
}

void take(World& world, QueueServer& server, const queue::Message& message) {
  if (auto* service = std::get_if<queue::Service>(&server.store)) {
    const std::optional<queue::Delivery> call = service->call(message);
    if (!call) return tell_sender(world, server, message, Kind::refused);
    return deliver(world, server, {*call});
  }
  if (auto* sqs = std::get_if<queue::SqsQueue>(&server.store); sqs != nullptr && !sqs->send(message, world.now())) {
    ++world.queues.senders[static_cast<std::size_t>(message.sender)].throttled;
    return tell_sender(world, server, message, Kind::refused);
  }
  if (auto* rabbit = std::get_if<queue::RabbitQueue>(&server.store)) rabbit->publish(message, world.now());
  if (auto* redis = std::get_if<queue::RedisServer>(&server.store)) redis->change(world.now()).add(message);
  tell_sender(world, server, message, Kind::taken);
}

// An endless redelivery makes millions of late deletes. In a long list, those within 100 ms share one entry.
void note_late_delete(World& world, const QueueServer& server, HostIndex who) {
  constexpr std::size_t kLongList = 10'000;
  std::vector<QueueTurn>& turns = world.queues.turns;
  const auto number = static_cast<std::size_t>(&server - world.queues.servers.data());
  if (turns.size() >= kLongList)
    for (auto turn = turns.rbegin(); turn != turns.rend() && world.now() - turn->at < 100ms; ++turn)
      if (turn->kind == QueueTurn::Kind::late && turn->server == number) {
        ++turn->count;
        return;
      }
  turns.push_back({QueueTurn::Kind::late, world.now(), world.scheduler.executing(), number, who, 1});
}

// done, reject, nack, discard. Who has lost his connection meanwhile is not heard.
void take_back(World& world, QueueServer& server, const QueueMail& mail) {
  const auto& [worker, tag, message, times] = mail.delivery;
  if (auto* rabbit = std::get_if<queue::RabbitQueue>(&server.store)) {
    if (mail.kind == Kind::done) rabbit->ack(worker, tag);
    if (mail.kind == Kind::reject) rabbit->reject(worker, tag);
    if (mail.kind == Kind::nack) rabbit->nack(worker, tag);
    if (mail.kind == Kind::discard) rabbit->discard(worker, tag);
  } else if (auto* sqs = std::get_if<queue::SqsQueue>(&server.store)) {
    // `confirm: together` makes one DeleteMessageBatch call for each receive, so the receive quota covers it (SQ-11).
    const QueueWorker* caller = worker_on(world, mail.from);
    if (mail.kind != Kind::nack && caller != nullptr && !world.scenario().receivers[caller->group].confirms_together)
      sqs->count_delete(world.now());
    if (mail.kind == Kind::nack)
      sqs->change_visibility(tag, Duration{}, world.now());
    else if (!sqs->remove(tag, world.now()))
      note_late_delete(world, server, mail.from);
  } else if (auto* service = std::get_if<queue::Service>(&server.store)) {
    if (const std::optional<queue::Message> call = service->answer(tag))
      tell_sender(world, server, *call, mail.kind == Kind::done ? Kind::taken : Kind::refused);
  } else {
    // A consumer goes by its name, whatever became of its connection; an entry may be gone.
    auto& redis = std::get<queue::RedisServer>(server.store);
    const QueueWorker* from = worker_on(world, mail.from);
    if (from != nullptr && redis.stream().holds(tag, message))
      redis.change(world.now()).ack(static_cast<std::int32_t>(from->group), tag);
  }
}

// The connection is closed: RabbitMQ takes its messages back (RQ-13), a caller hears that nobody knows (DC-2). SQS and
// Redis keep no track of connections.
void close(World& world, QueueServer& server, queue::WorkerId id) {
  std::erase_if(server.links, [id](const QueueLink& link) { return link.id == id; });
  if (auto* rabbit = std::get_if<queue::RabbitQueue>(&server.store)) rabbit->close(id);
  if (auto* service = std::get_if<queue::Service>(&server.store))
    for (const queue::Message& message : service->leave(id)) tell_sender(world, server, message, Kind::unknown);
}

}  // namespace

void serve(World& world, QueueServer& server, const QueueMail& mail) {
  if (mail.kind == Kind::publish)
    take(world, server, mail.delivery.message);
  else if (mail.kind == Kind::ask)
    server.asking.push_back(mail.delivery.worker);
  else
    take_back(world, server, mail);
  hand_out(world, server);
}

void look(World& world, QueueServer& server) {
  if (world.now() >= server.look_at) server.look_at = kNever;
  std::vector<queue::WorkerId> gone;
  auto* service = std::get_if<queue::Service>(&server.store);
  for (QueueLink& link : server.links) {
    if (link.silent_since == kNever) continue;
    const Host& host = world.hosts[world.queues.workers[link.worker].host];
    const bool reset = host.powered && !host.frozen;  // its machine has closed the socket
    const bool overdue = world.now() >= patience_ends(world, server, link);
    if (reset || (overdue && service == nullptr)) {
      gone.push_back(link.id);
    } else if (overdue) {
      // Its open calls end with the callers' timeouts.
      link.suspended = true;
      service->suspend(link.id);
    }
  }
  for (const queue::WorkerId id : gone) close(world, server, id);
  if (auto* rabbit = std::get_if<queue::RabbitQueue>(&server.store)) rabbit->time_out(world.now());
  hand_out(world, server);
}

void connect(World& world, QueueServer& server, std::size_t worker) {
  QueueWorker& who = world.queues.workers[worker];
  const Host& machine = world.hosts[server.host];
  const Host& client = world.hosts[who.host];
  if (who.link.known() || !machine.up() || machine.frozen || !client.up() || client.frozen || client.stop_begun) return;
  // After a power loss the machine resets its old connection at the first packet. RabbitMQ waits for its heartbeats.
  if (!std::holds_alternative<queue::RabbitQueue>(server.store)) {
    const auto old = std::find_if(server.links.begin(), server.links.end(),
                                  [worker](const QueueLink& link) { return link.worker == worker; });
    if (old != server.links.end()) close(world, server, old->id);
  }
  who.link = queue::WorkerId{server.next_link++};
  server.links.push_back({.id = who.link, .worker = worker});
  const QueueGroupSpec& group = world.scenario().receivers[who.group];
  if (auto* rabbit = std::get_if<queue::RabbitQueue>(&server.store))
    rabbit->consume(who.link, group.prefetch.value_or(0));
  if (auto* service = std::get_if<queue::Service>(&server.store)) service->join(who.link);
  if (auto* redis = std::get_if<queue::RedisServer>(&server.store))
    if (const auto number = static_cast<std::int32_t>(who.group); !redis->stream().has_group(number))
      redis->change(world.now()).create_group(number, group.from_start);
  // A worker that still has messages asks when it has processed them.
  if (is_pull_based(spec_of(world, server).kind) && who.hands.empty()) server.asking.push_back(who.link);
  hand_out(world, server);
}

void fall_silent(World& world, QueueServer& server, std::size_t worker) {
  QueueLink* link = link_of(server, world.queues.workers[worker].link);
  if (link == nullptr || !world.hosts[server.host].up()) return;
  link->silent_since = std::min(link->silent_since, world.now());
  schedule(world, server.host, world.now() + world.queues.latency, Step::look);
}

bool resume(World& world, QueueServer& server, std::size_t worker) {
  QueueLink* link = link_of(server, world.queues.workers[worker].link);
  if (link == nullptr) return false;
  link->silent_since = kNever;
  auto* service = std::get_if<queue::Service>(&server.store);
  if (service != nullptr && link->suspended && !link->stopping) service->join(link->id);
  link->suspended = false;
  schedule(world, server.host, world.now() + world.queues.latency, Step::look);
  return true;
}

void stop_deliveries(World& world, QueueServer& server, std::size_t worker) {
  QueueLink* link = link_of(server, world.queues.workers[worker].link);
  if (link == nullptr) return;
  link->stopping = true;
  std::erase(server.asking, link->id);
  if (auto* rabbit = std::get_if<queue::RabbitQueue>(&server.store)) rabbit->cancel(link->id);
  if (auto* service = std::get_if<queue::Service>(&server.store)) service->suspend(link->id);
  schedule(world, server.host, world.now() + world.queues.latency, Step::look);
}

// A classic queue and a Redis stream wait for their machine (RQ-15). A quorum queue goes on with a follower: what was
// its leader's machine until now is that one's from now on.
void fall(World& world, QueueServer& server) {
  Host& host = world.hosts[server.host];
  const bool power = !host.powered;
  std::vector<queue::Message> lost;
  if (auto* rabbit = std::get_if<queue::RabbitQueue>(&server.store))
    lost = rabbit->crash(power ? world.now() - world.scenario().cluster.disk.writeback : kNever);
  if (auto* stream = std::get_if<queue::RedisServer>(&server.store)) lost = stream->crash(world.now(), power);
  const auto number = static_cast<std::size_t>(&server - world.queues.servers.data());
  for (const queue::Message& message : lost) {
    QueueSender& sender = world.queues.senders[static_cast<std::size_t>(message.sender)];
    if (!sender.open.contains(message.number)) ++sender.lost;
  }
  const auto* redis = std::get_if<queue::RedisServer>(&server.store);
  if (!lost.empty())
    world.queues.turns.push_back({QueueTurn::Kind::lost, world.now(), world.scheduler.executing(), number, server.host,
                                  static_cast<std::int64_t>(lost.size()),
                                  redis == nullptr ? Instant{} : redis->last_save()});
  tell_of_dead_letters(world, server);
  server.links.clear();
  server.asking.clear();
  server.look_at = kNever;
  for (QueueWorker& worker : world.queues.workers)
    if (world.queues.groups[worker.group].server == number) lose_connection(world, worker);
  for (QueueSender& sender : world.queues.senders) lose_touch(world, sender, number);
  world.touched |= domain::producers | domain::consumers;
  if (spec_of(world, server).kind == QueueKind::quorum) start_process(world, host);
}

std::int64_t messages_in(const QueueServer& server, Instant now) {
  if (const auto* rabbit = std::get_if<queue::RabbitQueue>(&server.store))
    return rabbit->ready() + rabbit->unacknowledged();
  if (const auto* sqs = std::get_if<queue::SqsQueue>(&server.store)) return sqs->stored(now);
  if (const auto* redis = std::get_if<queue::RedisServer>(&server.store)) return redis->stream().length();
  return 0;
}

std::int64_t waiting_in(const QueueServer& server, std::size_t group, Instant now) {
  const auto* redis = std::get_if<queue::RedisServer>(&server.store);
  if (redis == nullptr) return messages_in(server, now);
  const auto number = static_cast<std::int32_t>(group);
  return redis->stream().has_group(number) ? redis->stream().unread(number) : 0;
}

bool has_work_for(const World& world, std::size_t group) {
  const QueueServer& server = world.queues.servers[world.queues.groups[group].server];
  if (waiting_in(server, group, world.now()) > 0) return true;
  const auto* redis = std::get_if<queue::RedisServer>(&server.store);
  const auto number = static_cast<std::int32_t>(group);
  if (redis == nullptr) return false;
  const QueueGroupSpec& spec = world.scenario().receivers[group];
  if (!redis->stream().has_group(number)) return spec.from_start && redis->stream().length() > 0;
  return spec.claim && redis->stream().pending(number) > 0;
}

}  // namespace kafkasim::sim::queues
