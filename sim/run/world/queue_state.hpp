// Queues, services and the applications that use them: plain data, beside the cluster. Each stands on a machine of its
// own, a host without one of Kafka's programs. queue_steps.hpp says who acts on it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <utility>
#include <variant>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/time.hpp"
#include "core/queue/direct_call.hpp"
#include "core/queue/message.hpp"
#include "core/queue/rabbit_queue.hpp"
#include "core/queue/redis_server.hpp"
#include "core/queue/service.hpp"
#include "core/queue/sqs_queue.hpp"
#include "sim/run/kernel/distribution.hpp"
#include "sim/run/kernel/random.hpp"
#include "sim/run/net/topology.hpp"
#include "sim/run/world/traffic.hpp"

namespace kafkasim::sim {

/// What machines of the room send each other. To a queue: publish, ask, and what becomes of a delivery (done, reject,
/// nack, discard). From it: deliver to consumers; taken, refused, unknown to senders.
struct QueueMail {
  enum class Kind : std::uint8_t { publish, ask, done, reject, nack, discard, deliver, taken, refused, unknown };
  Kind kind = Kind::publish;
  HostIndex from = 0;
  queue::Delivery delivery;  // of a sender's mail: only its message
  friend bool operator==(const QueueMail&, const QueueMail&) = default;
  FIELDS(kind, from, delivery)
};

/// A consumer's connection.
struct QueueLink {
  queue::WorkerId id;
  std::size_t worker = 0;         // in QueueRoom::workers
  Instant silent_since = kNever;  // its process has ended or stands still
  bool stopping = false;          // the consumer is shutting down and takes no new messages
  bool suspended = false;         // service: the instance has failed its health check
  bool claimed_last = false;      // Redis: the latest response was to XAUTOCLAIM
  friend bool operator==(const QueueLink&, const QueueLink&) = default;
  FIELDS(id, worker, silent_since, stopping, suspended, claimed_last)
};

struct QueueServer {
  HostIndex host = 0;
  std::variant<queue::RabbitQueue, queue::SqsQueue, queue::RedisServer, queue::Service> store;
  std::vector<QueueLink> links;
  std::vector<queue::WorkerId> asking;  // who waits for messages, first come first
  std::int32_t next_link = 0;
  Instant look_at = kNever;  // when it looks next whether a time is over
  std::size_t buried = 0;    // dead letters, as told so far
  friend bool operator==(const QueueServer&, const QueueServer&) = default;
  FIELDS(host, store, links, asking, next_link, look_at, buried)
};

/// A message that has not been confirmed by all of its queues.
struct OpenMessage {
  std::vector<std::size_t> missing;  // in QueueRoom::servers
  bool refused = false;
  bool unknown = false;
  friend bool operator==(const OpenMessage&, const OpenMessage&) = default;
  FIELDS(missing, refused, unknown)
};

/// A direct call between two attempts (`pauses`), or in one that is given up at `at`.
struct OpenCall {
  queue::DirectCall call;
  bool pauses = false;
  Instant at{};
  friend bool operator==(const OpenCall&, const OpenCall&) = default;
  FIELDS(call, pauses, at)
};

/// The number of a message, and the service that is called with it.
using CallName = std::pair<std::int64_t, std::size_t>;

struct QueueSender {
  HostIndex host = 0;
  std::vector<std::size_t> queues;  // in QueueRoom::servers
  Traffic traffic;
  KeyModel keys;
  bool stopped = false;
  std::int64_t sent = 0, acked = 0, failed = 0;
  std::int64_t lost = 0;                     // acknowledged, and gone with their queue's machine
  std::map<std::int64_t, OpenMessage> open;  // by number
  std::map<CallName, OpenCall> calls;
  std::set<std::pair<Instant, CallName>> deadlines;  // of `calls`, by OpenCall::at
  std::int64_t throttled = 0;                        // sends above the quota of an SQS FIFO queue
  Instant waits_since = kNever;                      // for the next acknowledgement
  Duration gap{};                                    // the longest such wait
  Instant failed_at = kNever;                        // the first failure
  std::uint64_t failed_in = 0;                       // ... and its event
  friend bool operator==(const QueueSender&, const QueueSender&) = default;
  FIELDS(host, queues, traffic, keys, stopped, sent, acked, failed, lost, open, calls, deadlines, throttled,
         waits_since, gap, failed_at, failed_in)
};

struct QueueWorker {
  HostIndex host = 0;
  std::size_t group = 0;  // in QueueRoom::groups, and in Scenario::receivers
  Distribution process;
  Stream stream;
  queue::WorkerId link;                   // unknown: none
  std::deque<queue::Delivery> hands;      // received; the first one is being worked on
  std::vector<queue::Delivery> finished;  // worked through, not confirmed yet
  bool works = false;
  friend bool operator==(const QueueWorker&, const QueueWorker&) = default;
  FIELDS(host, group, process, stream, link, hands, finished, works)
};

/// Who sent it, and its number there.
using MessageName = std::pair<std::int32_t, std::int64_t>;

/// What the members of a group have done together.
struct QueueGroup {
  /// Of one sender's messages with one key (without keys: all).
  struct Keyed {
    std::int64_t latest = -1;  // worked through
    std::int64_t handed = 0;   // out, repeated ones included
    friend bool operator==(const Keyed&, const Keyed&) = default;
    FIELDS(latest, handed)
  };

  std::size_t server = 0;
  std::int64_t delivered = 0, redelivered = 0, processed = 0, processed_again = 0, overtaken = 0, failures = 0;
  std::set<MessageName> seen;
  std::set<MessageName> done;
  std::map<MessageName, Keyed> keys;  // second: the key's number

  void hand(const queue::Message& message);
  void finish(const queue::Message& message);

  friend bool operator==(const QueueGroup&, const QueueGroup&) = default;
  FIELDS(server, delivered, redelivered, processed, processed_again, overtaken, failures, seen, done, keys)
};

/// Something for the story. left: a consumer's process ended with so many messages in hand. lost: a machine without
/// power took them along. buried: a dead letter, after so many deliveries. late: a consumer was done with one after its
/// visibility time-out.
struct QueueTurn {
  enum class Kind : std::uint8_t { left, lost, buried, late };
  Kind kind = Kind::left;
  Instant at{};
  std::uint64_t event = 0;
  std::size_t server = 0;
  HostIndex who = 0;
  std::int64_t count = 0;
  Instant saved{};  // lost, by Redis: its last snapshot
  friend bool operator==(const QueueTurn&, const QueueTurn&) = default;
  FIELDS(kind, at, event, server, who, count, saved)
};

struct QueueRoom {
  std::vector<QueueServer> servers;  // as in Scenario::queues
  std::vector<QueueSender> senders;  // as in Scenario::senders; a message's sender is its place here
  std::vector<QueueWorker> workers;
  std::vector<QueueGroup> groups;  // as in Scenario::receivers
  std::vector<QueueTurn> turns;
  std::map<HostIndex, std::deque<QueueMail>> mail;  // on its way, in order of arrival
  Duration latency{};                               // between two machines of the room
  friend bool operator==(const QueueRoom&, const QueueRoom&) = default;
  FIELDS(servers, senders, workers, groups, turns, mail, latency)
};

}  // namespace kafkasim::sim
