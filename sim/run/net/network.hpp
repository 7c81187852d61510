// Delivers envelopes: latency, bandwidth, order, loss, silence on a cut link and retransmission after the heal.
#pragma once

#include <boost/container/vector.hpp>
#include <cstdint>
#include <map>
#include <type_traits>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/invariant.hpp"
#include "sim/run/kernel/distribution.hpp"
#include "sim/run/kernel/scheduler.hpp"
#include "sim/run/kernel/slab.hpp"
#include "sim/run/net/connection.hpp"
#include "sim/run/net/link_quality.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {

struct NetworkCosts {
  Distribution latency{};           // of each envelope, when the topology's latencies are without it
  Distribution jitter{};            // added to the latency of each envelope
  std::int64_t bandwidth_bits = 0;  // per second, of each machine's link and direction; 0 = unlimited
  int linear_syn_timeouts = 4;      // tcp_syn_linear_timeouts of Linux 6.5: retries of a SYN before its timeout doubles
  friend bool operator==(const NetworkCosts&, const NetworkCosts&) = default;
  FIELDS(latency, jitter, bandwidth_bits, linear_syn_timeouts)
};

class Network {
 public:
  Network() = default;
  Network(Topology topology, NetworkCosts costs);

  /// A new connection, its SYN on the way.
  ConnectionId connect(HostIndex client, std::uint16_t generation, ChannelId channel, HostIndex server,
                       Scheduler& scheduler, RandomStreams& rng);
  Connection& connection(ConnectionId id) {
    const ConnectionId index = id - 1;  // 0 is none: it wraps around
    INVARIANT(index < connections_.size(), "a connection id comes from connect; they are numbered from 1");
    return connections_[index];
  }
  const Connection& connection(ConnectionId id) const { return const_cast<Network*>(this)->connection(id); }
  std::size_t connections() const { return connections_.size(); }

  /// Writes to the connection at `from` (>= now): the envelope arrives some time later as event_kind::packet.
  void transmit(Envelope&& envelope, Instant from, Scheduler& scheduler, RandomStreams& rng);
  /// Likewise a request to the server or a response to the client: it lies in one envelope from here to its reader.
  template <class Message>
  Envelope& transmit(ConnectionId id, Correlation correlation, std::int64_t bytes, Message&& message, Instant from,
                     Scheduler& scheduler, RandomStreams& rng) {
    constexpr bool to_server = std::is_same_v<Message, Request>;
    const auto [handle, envelope] = envelopes_.make([&] {
      Envelope fresh;
      fresh.kind = to_server ? Envelope::Kind::request : Envelope::Kind::response;
      fresh.to_server = to_server;
      fresh.connection = id;
      fresh.correlation = correlation;
      fresh.bytes = bytes;
      return fresh;
    });
    envelope.body.template emplace<Message>(std::forward<Message>(message));
    Lane& on = lane(connection(id), to_server);
    envelope.sequence = ++on.written;
    send_off(handle, on, bytes, from, scheduler, rng);
    return envelope;
  }
  /// A packet event: the envelope if it has reached the machine; the caller takes it from envelopes(). Null: it waits
  /// (for a retransmission, for the receiver's link) or is gone (a reset; anything on a severed connection).
  Envelope* arrived(std::uint32_t handle, Scheduler& scheduler, RandomStreams& rng);
  /// A retransmission timer of that connection and direction ran out.
  void retransmit(ConnectionId id, bool to_server, Scheduler& scheduler, RandomStreams& rng);
  /// The client gives up an attempt that was never answered: its machine forgets the SYN.
  void forget_attempt(ConnectionId id);

  Topology& topology() { return topology_; }
  const Topology& topology() const { return topology_; }
  /// A machine without power neither sends nor receives.
  void power(HostIndex host, bool on) { powered_.at(host) = on ? 1 : 0; }
  /// The machine has lost its send buffers. Only the envelopes that have left it can still arrive.
  void discard_unsent(HostIndex host, Instant now);

  /// A queue for a limited bandwidth, shared by the directions it is given to.
  std::uint32_t add_queue();
  /// Faults add up: latencies and jitters are summed, each loss strikes by itself, the narrowest bandwidth counts.
  void degrade(HostIndex from, HostIndex to, Degradation degradation);
  /// All directions that this fault made worse are as before. Returns whether it had limited a bandwidth.
  bool restore(std::size_t fault);
  /// The bytes that still wait for a limited link continue with the bandwidths that apply now.
  void reschedule_transfers(Scheduler& scheduler, RandomStreams& rng);

  /// The faults on each degraded direction (from, to).
  const std::map<std::pair<HostIndex, HostIndex>, std::vector<Degradation>>& degradations() const { return degraded_; }
  const NetworkCosts& costs() const { return costs_; }
  const HostLink& link(HostIndex host) const { return links_.at(host); }
  /// The busy times of the links start again at 0.
  void forget_work() {
    for (HostLink& host : links_) host.in.work = host.out.work = {};
  }
  /// By Degradation::queue.
  const SerialQueue& queue(std::uint32_t number) const { return queues_.at(number - 1); }

  /// Envelopes on the way or waiting for a retransmission.
  std::size_t in_transit() const { return envelopes_.size(); }
  const Slab<Envelope>& envelopes() const { return envelopes_; }
  Slab<Envelope>& envelopes() { return envelopes_; }

  friend bool operator==(const Network&, const Network&) = default;
  FIELDS(topology_, costs_, connections_, envelopes_, powered_, links_, degraded_, queues_, transfers_)

 private:
  struct Way {
    HostIndex from = 0;
    HostIndex to = 0;
  };

  /// An envelope on a link with a limited bandwidth.
  struct Transfer {
    TimerId arrival{};
    std::uint32_t handle = 0;
    std::int64_t bytes = 0;
    std::int64_t bandwidth_bits = 0;       // of the queue that it leaves last
    Instant ready = kEarliest;             // its sender has written it
    Instant sent = kEarliest;              // its last byte leaves that queue
    Instant previous_arrival = kEarliest;  // in its lane
    friend bool operator==(const Transfer&, const Transfer&) = default;
    FIELDS(arrival, handle, bytes, bandwidth_bits, ready, sent, previous_arrival)
  };

  static Lane& lane(Connection& on, bool to_server) { return to_server ? on.to_server : on.to_client; }
  Lane& lane_of(const Envelope& envelope) { return lane(connection(envelope.connection), envelope.to_server); }
  bool schedule_transfer(Transfer transfer, const Lane& on, Scheduler& scheduler);
  bool carries(Way way) const;
  const std::vector<Degradation>* degraded(Way way) const;
  void send_off(std::uint32_t handle, Lane& on, std::int64_t bytes, Instant from, Scheduler& scheduler,
                RandomStreams& rng);
  Instant arrival(Way way, std::int64_t bytes, Instant now, Instant ready, Choices& choices, Instant& sent);
  bool arrives_without_sender(const Envelope& envelope, const Lane& on, RandomStreams& rng) const;
  void add_faults(Way way, std::int64_t bytes, Instant now, Instant ready, Choices& choices, Instant& sent,
                  Duration& span);
  bool in_turn(std::uint32_t handle, Lane& on, Scheduler& scheduler, RandomStreams& rng);
  Duration usual(Way way) const;
  std::int32_t lost_of(Way way, std::int32_t segments, Choices& choices) const;
  void keep_in_order(std::vector<std::uint32_t>& handles, std::uint32_t handle) const;
  void wait_for_retransmission(std::uint32_t handle, Scheduler& scheduler);
  void arm(ConnectionId id, bool to_server, Scheduler& scheduler) const;
  void discard(Lane& lane);

  Topology topology_;
  NetworkCosts costs_;
  boost::container::vector<Connection> connections_;  // [id - 1]
  Slab<Envelope> envelopes_;
  std::vector<std::uint8_t> powered_;
  std::vector<HostLink> links_;
  std::map<std::pair<HostIndex, HostIndex>, std::vector<Degradation>> degraded_;
  std::vector<SerialQueue> queues_;  // of limited bandwidths, [number - 1]
  RingBuffer<Transfer> transfers_;   // in the order of sending; some have arrived
};

}  // namespace kafkasim::sim
