#include "sim/run/net/network.hpp"

#include <algorithm>

#include "core/base/invariant.hpp"
#include "sim/run/kernel/event_kind.hpp"

namespace kafkasim::sim {
namespace {

// Linux: first retransmission of data after 200 ms (TCP_RTO_MIN), of SYN and SYN-ACK after 1 s, doubling up to 120 s
// (TCP_RTO_MAX); data of a socket that its process has closed is given up after 8 doublings, which take 102 s
// (tcp_orphan_retries).
constexpr Duration kFirstDataTimeout = 200ms;
constexpr Duration kFirstSynTimeout = 1s;
constexpr Duration kLastTimeout = 120s;
constexpr int kOrphanRetries = 8;
constexpr Duration kLoopback = 20us;          // from a machine to itself, its kernel's work included
constexpr std::int64_t kSegmentBytes = 1448;  // Ethernet's 1500 without the headers of IP and TCP

Duration retransmission_timeout(Envelope::Kind kind, int attempts) {
  const bool opening = kind == Envelope::Kind::syn || kind == Envelope::Kind::syn_ack;
  Duration timeout = opening ? kFirstSynTimeout : kFirstDataTimeout;
  for (int i = 0; i < attempts && timeout < kLastTimeout; ++i) timeout *= 2;
  return std::min(timeout, kLastTimeout);
}

std::int32_t segments(std::int64_t bytes) {
  return static_cast<std::int32_t>((bytes + kSegmentBytes - 1) / kSegmentBytes);
}

__extension__ using Bits = __int128;

// 18 years. A longer transfer or draw is cut to this, so that sums of delays cannot overflow.
constexpr std::int64_t kLongestDelay = std::int64_t{1} << 59;

// bytes * 8 * 1e9 / bits per second, rounded up to a nanosecond; 0 bits: unlimited.
Duration serialisation(std::int64_t bytes, std::int64_t bits) {
  if (bytes >= 1'000'000'000 && bits != 0) [[unlikely]] {  // the product below would overflow
    const Bits nanos = (Bits{bytes} * 8'000'000'000 + bits - 1) / bits;
    return Duration{static_cast<std::int64_t>(std::min<Bits>(nanos, kLongestDelay))};
  }
  return bits == 0 ? Duration{} : Duration{(bytes * 8'000'000'000 + bits - 1) / bits};
}

// Both draw from one stream: in an order that is not the compiler's to choose.
inline Duration delay(const Distribution& latency, const Distribution& jitter, Choices& choices) {
  const std::int64_t first = std::min(jitter.draw(choices, Choice::network_delay), kLongestDelay);
  return Duration{first + std::min(latency.draw(choices, Choice::network_delay), kLongestDelay)};
}

bool is_reset(Envelope::Kind kind) { return kind == Envelope::Kind::reset || kind == Envelope::Kind::refuse; }

}  // namespace

Network::Network(Topology topology, NetworkCosts costs) : topology_{std::move(topology)}, costs_{std::move(costs)} {
  powered_.assign(topology_.size(), 1);
  links_.resize(topology_.size());
}

ConnectionId Network::connect(HostIndex client, std::uint16_t generation, ChannelId channel, HostIndex server,
                              Scheduler& scheduler, RandomStreams& rng) {
  Connection connection;
  connection.client = client;
  connection.client_generation = generation;
  connection.channel = channel;
  connection.server = server;
  connection.to_server.from = connection.to_client.to = client;
  connection.to_server.to = connection.to_client.from = server;
  const std::string conversation = std::to_string(channel);
  connection.to_server.rng_stream =
      rng.stream_id(topology_.name(client) + " > " + topology_.name(server) + " " + conversation);
  connection.to_client.rng_stream =
      rng.stream_id(topology_.name(server) + " > " + topology_.name(client) + " " + conversation);
  connections_.push_back(std::move(connection));
  const auto id = static_cast<ConnectionId>(connections_.size());
  transmit(Envelope{.kind = Envelope::Kind::syn, .to_server = true, .connection = id}, scheduler.now(), scheduler, rng);
  return id;
}

bool Network::carries(Way way) const {
  return topology_.reachable(way.from, way.to) && powered_[way.to] != 0 && powered_[way.from] != 0;
}

const std::vector<Degradation>* Network::degraded(Way way) const {
  if (degraded_.empty()) return nullptr;
  const auto found = degraded_.find({way.from, way.to});
  return found == degraded_.end() ? nullptr : &found->second;
}

// When the last byte is there: it leaves through the sender's link at `sent`, and travels.
inline Instant Network::arrival(Way way, std::int64_t bytes, Instant now, Instant ready, Choices& choices,
                                Instant& sent) {
  if (way.from == way.to) return ready + kLoopback;  // no link has it, and it never leaves the machine
  sent = links_[way.from].out.pass(now, ready, serialisation(bytes, costs_.bandwidth_bits));
  Duration span = topology_.latency(way.from, way.to) + delay(costs_.latency, costs_.jitter, choices);
  if (!degraded_.empty()) [[unlikely]]
    add_faults(way, bytes, now, ready, choices, sent, span);
  return sent + std::max(span, Duration{});
}

// It leaves through every limited link, too, and each fault makes its way longer.
[[gnu::noinline]] void Network::add_faults(Way way, std::int64_t bytes, Instant now, Instant ready, Choices& choices,
                                           Instant& sent, Duration& span) {
  const auto* faults = degraded(way);
  if (faults == nullptr) return;
  for (const Degradation& fault : *faults) {
    if (fault.queue != 0)
      sent =
          std::max(sent, queues_[fault.queue - 1].pass(now, ready, serialisation(bytes, fault.quality.bandwidth_bits)));
    span += delay(fault.quality.latency, fault.quality.jitter, choices);
  }
}

// The median without jitter.
Duration Network::usual(Way way) const {
  Duration span = topology_.latency(way.from, way.to) + Duration{costs_.latency.quantile(1, 2)};
  if (const auto* faults = degraded(way))
    for (const Degradation& fault : *faults) span += Duration{fault.quality.latency.quantile(1, 2)};
  return span;
}

// How many of these segments do not arrive.
std::int32_t Network::lost_of(Way way, std::int32_t sent, Choices& choices) const {
  const auto* faults = degraded(way);
  if (faults == nullptr) return 0;
  std::int32_t lost = 0;
  for (std::int32_t i = 0; i < sent; ++i) {
    bool gone = false;
    for (const Degradation& fault : *faults) {
      const Ratio& share = fault.quality.loss;
      if (gone || share.numerator == 0) continue;
      gone = choices.below(Choice::network_loss, static_cast<std::uint64_t>(share.denominator)) <
             static_cast<std::uint64_t>(share.numerator);
    }
    lost += gone ? 1 : 0;
  }
  return lost;
}

void Network::transmit(Envelope&& envelope, Instant from, Scheduler& scheduler, RandomStreams& rng) {
  Lane& on = lane_of(envelope);
  if (!is_reset(envelope.kind)) envelope.sequence = ++on.written;
  const std::int64_t bytes = envelope.bytes;
  send_off(envelopes_.put(std::move(envelope)), on, bytes, from, scheduler, rng);
}

void Network::send_off(std::uint32_t handle, Lane& on, std::int64_t bytes, Instant from, Scheduler& scheduler,
                       RandomStreams& rng) {
  INVARIANT(from >= scheduler.now(), "nothing is sent in the past");
  const Instant previous = on.last_arrival;
  Instant& leaves = envelopes_.at(handle).leaves;
  on.last_arrival =
      std::max(arrival({on.from, on.to}, bytes, scheduler.now(), from, rng.choices(on.rng_stream), leaves), previous);
  if (degraded_.empty() ||
      !schedule_transfer({.handle = handle, .bytes = bytes, .ready = from, .previous_arrival = previous}, on,
                         scheduler))
    scheduler.schedule(on.last_arrival, 0, event_kind::packet, handle);
}

// Schedules an arrival that can be moved. Returns false if no fault limits the lane's bandwidth.
[[gnu::noinline]] bool Network::schedule_transfer(Transfer transfer, const Lane& on, Scheduler& scheduler) {
  const auto* faults = degraded({on.from, on.to});
  if (faults == nullptr) return false;
  for (const Degradation& fault : *faults) {
    if (fault.queue == 0 || queue(fault.queue).busy_until <= transfer.sent) continue;
    transfer.sent = queue(fault.queue).busy_until;
    transfer.bandwidth_bits = fault.quality.bandwidth_bits;
  }
  if (transfer.bandwidth_bits == 0) return false;
  while (!transfers_.empty() && transfers_.front().sent <= scheduler.now()) transfers_.pop_front();
  transfer.arrival = scheduler.arm(on.last_arrival, 0, event_kind::packet, transfer.handle);
  transfers_.push_back(transfer);
  return true;
}

void Network::reschedule_transfers(Scheduler& scheduler, RandomStreams& rng) {
  const Instant now = scheduler.now();
  for (SerialQueue& limited : queues_)
    if (limited.busy_until > now) limited.work -= std::exchange(limited.busy_until, now) - now;
  std::vector<Transfer> unfinished;
  for (const Transfer& transfer : std::exchange(transfers_, {})) {
    if (transfer.sent <= now || !scheduler.cancel(transfer.arrival)) continue;
    Lane& on = lane_of(envelopes_.at(transfer.handle));
    on.last_arrival = std::min(on.last_arrival, transfer.previous_arrival);
    unfinished.push_back(transfer);
  }
  for (const Transfer& transfer : unfinished) {
    const Bits unsent = Bits{nanoseconds(transfer.sent - now)} * transfer.bandwidth_bits / 8'000'000'000;
    const auto bytes = static_cast<std::int64_t>(std::min<Bits>(unsent, transfer.bytes));
    Lane& on = lane_of(envelopes_.at(transfer.handle));
    links_[on.from].out.work -= serialisation(bytes, costs_.bandwidth_bits);  // send_off() counts them again
    send_off(transfer.handle, on, bytes, std::max(now, transfer.ready), scheduler, rng);
  }
}

Envelope* Network::arrived(std::uint32_t handle, Scheduler& scheduler, RandomStreams& rng) {
  Envelope& envelope = envelopes_.at(handle);
  if (envelope.released) return &envelope;
  Connection& of = connection(envelope.connection);
  Lane& on = lane(of, envelope.to_server);
  if ((of.severed || on.abandoned) && !is_reset(envelope.kind) &&
      (of.severed || !arrives_without_sender(envelope, on, rng))) [[unlikely]] {
    envelopes_.drop(handle);
    return nullptr;
  }
  if (envelope.admitted) return &envelope;

  // Mostly nothing is wrong with its link, nor with what came before it.
  if ((degraded_.empty() && carries({on.from, on.to}) && envelope.sequence == on.received + 1 && on.waiting.empty()) ||
      envelope.outlives_sender) [[likely]] {
    envelope.missing = 0;
  } else {
    const bool reset = is_reset(envelope.kind);
    if (!in_turn(handle, on, scheduler, rng)) return nullptr;
    if (reset) return &envelope;
  }
  ++on.received;
  envelope.admitted = true;
  if (on.from == on.to) return &envelope;

  // The receiver's link takes what several senders sent at once one after the other; the last byte of a lone one is
  // here now.
  SerialQueue& link = links_[on.to].in;
  const Duration time = serialisation(envelope.bytes, costs_.bandwidth_bits);
  link.work += time;
  link.busy_until = std::max(scheduler.now(), link.busy_until + time);
  if (link.busy_until == scheduler.now()) return &envelope;
  scheduler.schedule(link.busy_until, 0, event_kind::packet, handle);
  return nullptr;
}

// A machine without power retransmits nothing, so the envelope and all earlier ones must arrive at this attempt.
[[gnu::noinline]] bool Network::arrives_without_sender(const Envelope& envelope, const Lane& on,
                                                       RandomStreams& rng) const {
  if (!envelope.outlives_sender) return false;
  if (envelope.admitted) return true;
  if (!topology_.reachable(on.from, on.to) || powered_[on.to] == 0 || envelope.sequence != on.received + 1)
    return false;
  return envelope.missing == 0 || lost_of({on.from, on.to}, segments(envelope.bytes), rng.choices(on.rng_stream)) == 0;
}

// False: some of it is lost, or of one before it.
[[gnu::noinline]] bool Network::in_turn(std::uint32_t handle, Lane& on, Scheduler& scheduler, RandomStreams& rng) {
  Envelope& envelope = envelopes_.at(handle);
  const Way way{on.from, on.to};
  if (!carries(way))
    envelope.missing = segments(envelope.bytes);  // maybe sent again, and lost again
  else if (envelope.missing != 0)
    envelope.missing = lost_of(way, segments(envelope.bytes), rng.choices(on.rng_stream));
  if (is_reset(envelope.kind)) {
    if (envelope.missing == 0) return true;
    envelopes_.drop(handle);  // a reset is sent once
    return false;
  }
  if (envelope.missing != 0) {
    wait_for_retransmission(handle, scheduler);
    return false;
  }
  // TCP delivers in order: what follows a lost segment waits for it, also while it is on its way again.
  if (envelope.sequence != on.received + 1) {
    keep_in_order(on.waiting, handle);
    return false;
  }
  if (!on.waiting.empty() && envelopes_.at(on.waiting.front()).sequence == envelope.sequence + 1) {
    scheduler.schedule(scheduler.now(), 0, event_kind::packet, on.waiting.front());
    on.waiting.erase(on.waiting.begin());
  }
  return true;
}

void Network::keep_in_order(std::vector<std::uint32_t>& handles, std::uint32_t handle) const {
  const auto place = std::find_if(handles.begin(), handles.end(), [&](std::uint32_t other) {
    return envelopes_.at(other).sequence > envelopes_.at(handle).sequence;
  });
  handles.insert(place, handle);
}

void Network::wait_for_retransmission(std::uint32_t handle, Scheduler& scheduler) {
  const Envelope& envelope = envelopes_.at(handle);
  Lane& on = lane_of(envelope);
  const bool timer_runs = !on.lost.empty();
  keep_in_order(on.lost, handle);
  if (timer_runs) return;
  on.attempts = 0;
  arm(envelope.connection, envelope.to_server, scheduler);
}

// The timer of the oldest. Of several segments in a row one that is lost is noticed from the acknowledgements of the
// others, a round trip later (fast retransmit, tail loss probe); everything else waits for the time-out.
void Network::arm(ConnectionId id, bool to_server, Scheduler& scheduler) const {
  const Connection& on = connection(id);
  const Lane& way = to_server ? on.to_server : on.to_client;
  const Envelope& oldest = envelopes_.at(way.lost.front());
  const int linear = oldest.kind == Envelope::Kind::syn ? costs_.linear_syn_timeouts : 0;
  Duration wait = retransmission_timeout(oldest.kind, way.attempts - linear);
  if (way.attempts == 0 && oldest.missing < segments(oldest.bytes))
    wait = std::min(wait, usual({on.client, on.server}) + usual({on.server, on.client}));
  scheduler.schedule(scheduler.now() + wait, to_server ? 1 : 0, event_kind::retransmit, id);
}

void Network::retransmit(ConnectionId id, bool to_server, Scheduler& scheduler, RandomStreams& rng) {
  Connection& on = connection(id);
  Lane& lane = to_server ? on.to_server : on.to_client;
  if (lane.lost.empty()) return;
  if (on.severed) return discard(lane);
  const Way way{lane.from, lane.to};
  std::size_t through = 0;
  for (; through < lane.lost.size() && carries(way); ++through) {
    Envelope& envelope = envelopes_.at(lane.lost[through]);
    const std::int32_t again = envelope.missing;
    envelope.missing = lost_of(way, again, rng.choices(lane.rng_stream));
    if (envelope.missing > 0) break;
    const std::int64_t bytes = std::min(envelope.bytes, again * kSegmentBytes);
    send_off(lane.lost[through], lane, bytes, scheduler.now(), scheduler, rng);
  }
  lane.lost.erase(lane.lost.begin(), lane.lost.begin() + static_cast<std::ptrdiff_t>(through));
  if (lane.lost.empty()) return;
  lane.attempts = through > 0 ? std::uint8_t{0} : static_cast<std::uint8_t>(std::min(lane.attempts + 1, 200));
  const bool orphan = to_server ? !on.client_open : !on.server_open;
  const Envelope::Kind oldest = envelopes_.at(lane.lost.front()).kind;
  if (orphan && oldest != Envelope::Kind::syn_ack && lane.attempts > kOrphanRetries) return discard(lane);
  arm(id, to_server, scheduler);
}

void Network::discard(Lane& lane) {
  for (std::vector<std::uint32_t>* handles : {&lane.lost, &lane.waiting}) {
    for (const std::uint32_t handle : *handles) envelopes_.take(handle);
    handles->clear();
  }
  lane.abandoned = true;
}

// A SYN-ACK stays, because its retransmission also stands for that of the peer's SYN.
void Network::discard_unsent(HostIndex host, Instant now) {
  std::vector<Lane*> lanes;
  envelopes_.each([&](Envelope& envelope) {
    Lane& on = lane_of(envelope);
    if (on.from != host || envelope.kind == Envelope::Kind::syn_ack) return;
    if (!on.abandoned && !is_reset(envelope.kind)) envelope.outlives_sender = envelope.leaves <= now;
    if (!envelope.admitted) lanes.push_back(&on);
  });
  for (Lane* on : lanes) discard(*on);
}

void Network::forget_attempt(ConnectionId id) { discard(connection(id).to_server); }

std::uint32_t Network::add_queue() {
  queues_.emplace_back();
  return static_cast<std::uint32_t>(queues_.size());
}

void Network::degrade(HostIndex from, HostIndex to, Degradation degradation) {
  INVARIANT(from < topology_.size(), "the host exists");
  INVARIANT(to < topology_.size(), "the host exists");
  degraded_[{from, to}].push_back(std::move(degradation));
}

bool Network::restore(std::size_t fault) {
  bool had_limit = false;
  for (auto it = degraded_.begin(); it != degraded_.end();) {
    for (const Degradation& one : it->second) had_limit |= one.fault == fault && one.queue != 0;
    std::erase_if(it->second, [&](const Degradation& one) { return one.fault == fault; });
    it = it->second.empty() ? degraded_.erase(it) : std::next(it);
  }
  return had_limit;
}

}  // namespace kafkasim::sim
