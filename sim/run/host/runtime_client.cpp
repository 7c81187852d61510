// The client's side of a connection, and the process's timers.
#include <algorithm>

#include "sim/run/host/codec_costs.hpp"
#include "sim/run/host/member_work.hpp"
#include "sim/run/host/outside_clients.hpp"
#include "sim/run/host/quotas.hpp"
#include "sim/run/host/runtime.hpp"
#include "sim/run/host/storage.hpp"
#include "sim/run/host/transport.hpp"
#include "sim/run/kernel/event_kind.hpp"

namespace kafkasim::sim {
namespace {

bool client_end_alive(const World& world, const Connection& on) {
  const Host& client = world.hosts[on.client];
  return on.client_open && client.generation == on.client_generation && client.up();
}

// A thawed broker applies new metadata in the last 100 ms of its overdue work. See begin_overdue_work().
Duration wait_for_overdue_work(const World& world, const Host& host, const Response& response) {
  if (!holds_alternative<MetadataFetchResponse>(response)) return {};
  return std::max(host.overdue_until - 100ms - world.now(), Duration{});
}

Duration cost_of(World& world, Host& host, const Connection& on, const Envelope& envelope) {
  if (envelope.kind != Envelope::Kind::response) return {};
  const auto& response = get<Response>(envelope.body);
  Choices& choices = world.rng.choices(on.to_client.rng_stream);
  Duration cost = world.plan->costs.handle(response, envelope.bytes, choices);
  if (world.now() < host.overdue_until) [[unlikely]]
    cost += wait_for_overdue_work(world, host, response);
  if (appends_use_disk(world, host)) [[unlikely]]
    cost += append_to_disk(world, host, response, std::max(world.now(), on.handled_until) + cost);
  if (appends_at_full_speed(world, host)) return cost;
  return cost + append_delay(world, host, response, std::max(world.now(), on.handled_until) + cost, choices);
}

// A client reads the answers of a connection in the order of its requests (P-32): behind one that a `hold` delays, the
// others wait.
bool waits_its_turn(const Connection& on, Correlation correlation) {
  return !on.overtaken.empty() && on.overtaken.front() < correlation;
}

void receive(World& world, Host& host, std::uint32_t handle, const Envelope& envelope);

// The answer that later ones waited for is there.
[[gnu::noinline]] void unpark(World& world, Host& host, ConnectionId id) {
  while (true) {
    Connection& on = world.network.connection(id);
    if (!client_end_alive(world, on) || on.parked.empty()) return;
    const std::uint32_t handle = on.parked.front();
    const Envelope& envelope = world.network.envelopes().at(handle);
    const Correlation correlation = envelope.correlation;
    if (waits_its_turn(on, correlation)) return;
    on.parked.erase(on.parked.begin());
    std::erase(on.overtaken, correlation);
    receive(world, host, handle, envelope);
  }
}

// An answer on a connection where a `hold` delays some.
[[gnu::noinline]] void receive_in_order(World& world, Host& host, std::uint32_t handle) {
  const Envelope& envelope = world.network.envelopes().at(handle);
  const ConnectionId id = envelope.connection;
  Connection& on = world.network.connection(id);
  if (waits_its_turn(on, envelope.correlation)) {
    const auto place = std::find_if(on.parked.begin(), on.parked.end(), [&](std::uint32_t other) {
      return world.network.envelopes().at(other).correlation > envelope.correlation;
    });
    on.parked.insert(place, handle);
    return;
  }
  std::erase(on.overtaken, envelope.correlation);
  receive(world, host, handle, envelope);
  unpark(world, host, id);
}

// A dead process's machine answers what still arrives with a reset (unless its teardown is still to come).
[[gnu::noinline]] void refuse(World& world, std::uint32_t handle) {
  const Envelope envelope = world.network.envelopes().take(handle);
  Connection& on = world.network.connection(envelope.connection);
  drop_parked(world, on);
  const bool answer = envelope.kind == Envelope::Kind::syn_ack || envelope.kind == Envelope::Kind::response;
  if (answer && !on.client_open && on.server_open)
    world.network.transmit({.kind = Envelope::Kind::reset, .to_server = true, .connection = envelope.connection},
                           world.now(), world.scheduler, world.rng);
}

}  // namespace

void drop_parked(World& world, Connection& on) {
  for (const std::uint32_t handle : on.parked) world.network.envelopes().take(handle);
  on.parked.clear();
}

void close_client_end(World& world, ConnectionId id, Envelope::Kind kind) {
  Connection& on = world.network.connection(id);
  if (!on.client_open) return;
  on.client_open = false;
  abort_partial_write(on);
  Host& client = world.hosts[on.client];
  if (const auto found = client.channels.find(on.channel); found != client.channels.end() && found->second == id)
    client.channels.erase(found);
  drop_parked(world, on);
  if (!on.established) {  // nobody ever answered: the machine forgets the attempt
    world.network.forget_attempt(id);
    return;
  }
  world.network.transmit({.kind = kind, .to_server = true, .connection = id}, world.now(), world.scheduler, world.rng);
}

void hand_to_client(World& world, Host& host, std::uint32_t handle, const Envelope& envelope) {
  Connection& on = world.network.connection(envelope.connection);
  if (envelope.kind == Envelope::Kind::syn_ack) on.established = true;
  if (!client_end_alive(world, on)) [[unlikely]]
    return refuse(world, handle);
  if (!on.overtaken.empty() && envelope.kind == Envelope::Kind::response) [[unlikely]]
    return receive_in_order(world, host, handle);
  receive(world, host, handle, envelope);
}

namespace {

// All records of a produce request are stored, and nothing else is said.
bool acknowledges(const Response& response) {
  const auto* const produced = get_if<ProduceResponse>(&response);
  if (produced == nullptr) return false;
  for (const ProduceResponse::Partition& one : produced->partitions)
    if (one.error != ErrorCode::NONE) return false;
  return true;
}

// The application above a producer hands over what is due before the answer is read.
void answer_producer(World& world, Host& host, std::uint32_t handle, Envelope& envelope) {
  const ConnectionId id = envelope.connection;
  const Correlation correlation = envelope.correlation;
  // What the process sends while it catches up may take the envelope's place.
  Response response = get<Response>(std::move(envelope.body));
  world.network.envelopes().drop(handle);
  bool undisturbed = false;
  if (acknowledges(response))
    undisturbed = world.hooks().before_success_response(world, host);
  else
    world.hooks().catch_up(world, host);
  // The process may have opened connections, and closed this one, while it caught up.
  const Connection& on = world.network.connection(id);
  if (!client_end_alive(world, on)) return;
  call_process(world, host, [&](auto& program, Turn& turn) {
    if constexpr (std::is_same_v<std::decay_t<decltype(program)>, core::Producer>)
      program.on_response(on.channel, correlation, std::move(response), turn);
  });
  if (!undisturbed) world.hooks().after_step(world, host);
}

// The connection stands, or has ended.
[[gnu::noinline]] void tell_of_connection(World& world, Host& host, std::uint32_t handle) {
  const Envelope envelope = world.network.envelopes().take(handle);
  world.hooks().catch_up(world, host);
  Connection& on = world.network.connection(envelope.connection);
  if (!client_end_alive(world, on)) return;  // closed while it caught up
  const ChannelId channel = on.channel;
  if (envelope.kind == Envelope::Kind::syn_ack) {
    if (host.role == Role::outside) return world.outside->on_connected(world, channel);
    call_process(world, host, [&](auto& program, Turn& turn) { program.on_connected(channel, turn); });
  } else {
    const bool refused = envelope.kind == Envelope::Kind::refuse;
    INVARIANT(refused || envelope.kind == Envelope::Kind::reset || envelope.kind == Envelope::Kind::fin,
              "a server sends no other segments");
    on.client_open = false;
    drop_parked(world, on);
    host.channels.erase(channel);
    if (host.role == Role::outside)
      return world.outside->on_disconnected(world, channel, envelope.kind == Envelope::Kind::fin);
    call_process(world, host, [&](auto& program, Turn& turn) { program.on_disconnected(channel, refused, turn); });
  }
  world.hooks().after_step(world, host);
}

void receive(World& world, Host& host, std::uint32_t handle, const Envelope& envelope) {
  Connection& on = world.network.connection(envelope.connection);
  if (host.frozen) {
    host.socket.push_back(handle);
    return;
  }
  // Brokers take their time over a response (append, publication); clients only for decompression.
  const Duration cost = host.role == Role::broker ? cost_of(world, host, on, envelope) : Duration{};
  Instant at = std::max(world.now(), on.handled_until) + cost;
  if (on.transport == Transport::tls && host.role != Role::broker) [[unlikely]]
    at = std::max(at, world.now() + decrypt_response(world, host, envelope.bytes));
  if (world.plan->compresses && host.role == Role::consumer && envelope.kind == Envelope::Kind::response)
    at = std::max(at, world.now() + charge_decompression(world, host, get<Response>(envelope.body)));
  if (at > world.now()) {
    on.handled_until = at;
    world.scheduler.schedule(at, host.index, event_kind::handled, handle);
  } else {
    on_handled(world, host, handle);
  }
}

}  // namespace

void on_handled(World& world, Host& host, std::uint32_t handle) {
  Slab<Envelope>& envelopes = world.network.envelopes();
  Envelope& envelope = envelopes.at(handle);
  const Connection& on = world.network.connection(envelope.connection);
  if (!client_end_alive(world, on)) [[unlikely]]
    return envelopes.drop(handle);
  if (envelope.kind != Envelope::Kind::response) [[unlikely]]
    return tell_of_connection(world, host, handle);
  if (world.quotas) report_throttle(world, host, envelope.connection, envelope.correlation);
  if (host.role == Role::producer) return answer_producer(world, host, handle, envelope);
  if (host.role == Role::outside) [[unlikely]]
    return world.outside->on_response(world, on.channel, envelopes.take(handle).correlation);
  if (host.role == Role::consumer) report_response(world, host.index);
  call_process(world, host, [&](auto& program, Turn& turn) {
    program.on_response(on.channel, envelope.correlation, get<Response>(std::move(envelope.body)), turn);
    envelopes.drop(handle);  // before a request takes its place
  });
}

void on_timer(World& world, Host& host, std::uint32_t payload) {
  if ((payload >> 16) != host.generation || !host.up()) return;
  TimerSlot& slot = host.timers.at(payload & 0xffff);
  if (slot.event_at != world.now()) return;  // an earlier event of this slot took its place
  slot.event_at = kNever;
  if (slot.deadline == kNever) return;
  if (slot.deadline > world.now()) {
    slot.event_at = slot.deadline;
    world.scheduler.schedule(slot.deadline, host.index, event_kind::timer, payload);
    return;
  }
  slot.deadline = kNever;
  const TimerKey key = slot.key;
  world.hooks().catch_up(world, host);
  if (key.kind == TimerKind::throttle) [[unlikely]]
    end_throttle(world, host, key.index);
  else
    call_process(world, host, [&](auto& program, Turn& turn) { program.on_timer(key, turn); });
  world.hooks().after_step(world, host);
}

}  // namespace kafkasim::sim
