// The state of the systems that are compared with Kafka (RabbitMQ, SQS, Redis Streams, direct calls) and of their
// clients. Each runs on its own host, without a Kafka program. sim/run/queues has the code that acts on this state.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/id_map.hpp"
#include "core/base/tagged_union.hpp"
#include "core/base/time.hpp"
#include "core/queue/direct_call.hpp"
#include "core/queue/message.hpp"
#include "core/queue/rabbit_queue.hpp"
#include "core/queue/redis_server.hpp"
#include "core/queue/service.hpp"
#include "core/queue/sqs_queue.hpp"
#include "sim/run/history/interval_set.hpp"
#include "sim/run/kernel/distribution.hpp"
#include "sim/run/kernel/random.hpp"
#include "sim/run/net/topology.hpp"
#include "sim/run/world/traffic.hpp"

namespace kafkasim::sim {

/// A network message between a queue server and a client.
/// To the server: publish, receive, and the outcome of a delivery (ack, reject, nack, discard).
/// To a worker: deliver. To a sender: accepted, refused, or unknown if the outcome cannot be known.
struct QueueMessage {
  enum class Kind : std::uint8_t { publish, receive, ack, reject, nack, discard, deliver, accepted, refused, unknown };
  Kind kind = Kind::publish;
  HostIndex from = 0;
  queue::Delivery delivery;  // between a sender and a server, only `delivery.message` is set
  friend bool operator==(const QueueMessage&, const QueueMessage&) = default;
  FIELDS(kind, from, delivery)
};

/// The server's side of a connection to a worker.
struct QueueConnection {
  queue::WorkerId id;
  std::size_t worker = 0;         // index in QueueSystems::workers
  Instant silent_since = kNever;  // since when the worker's process has been dead or frozen
  bool stopping = false;          // the consumer is shutting down and takes no new messages
  bool suspended = false;         // service: the instance has failed its health check
  bool claimed_last = false;      // Redis: the latest response was to XAUTOCLAIM
  friend bool operator==(const QueueConnection&, const QueueConnection&) = default;
  FIELDS(id, worker, silent_since, stopping, suspended, claimed_last)
};

/// A worker's request for messages that the server has not answered yet.
struct WaitingReceive {
  std::int64_t arrival = 0;  // orders the requests at one server
  queue::WorkerId connection;
  friend bool operator==(const WaitingReceive&, const WaitingReceive&) = default;
  FIELDS(arrival, connection)
};

/// One queue, stream or service.
struct QueueServer {
  HostIndex host = 0;
  TaggedUnion<queue::RabbitQueue, queue::SqsQueue, queue::RedisServer, queue::Service> store;
  std::vector<QueueConnection> connections;  // sorted by id
  std::set<queue::WorkerId> silent;          // the connections that have a QueueConnection::silent_since
  std::map<std::size_t, std::deque<WaitingReceive>> receiving;  // by QueueWorker::group, in order of arrival
  std::int64_t next_arrival = 0;
  std::int32_t next_connection_id = 0;
  Instant timer_at = kNever;      // when the server next checks its timeouts
  std::size_t dead_lettered = 0;  // the dead letters that are already in QueueSystems::events
  friend bool operator==(const QueueServer&, const QueueServer&) = default;
  FIELDS(host, store, connections, silent, receiving, next_arrival, next_connection_id, timer_at, dead_lettered)
};

/// A message that some of its queues have not responded to yet.
struct OpenMessage {
  std::vector<std::size_t> missing;  // those queues, as indices in QueueSystems::servers
  bool refused = false;              // some queue has refused it
  bool unknown = false;              // its outcome at some queue is unknown
  friend bool operator==(const OpenMessage&, const OpenMessage&) = default;
  FIELDS(missing, refused, unknown)
};

/// A direct call in progress. `at` is the end of its backoff, or else the timeout of its current attempt.
struct OpenCall {
  queue::DirectCall call;
  bool backing_off = false;
  Instant at{};
  friend bool operator==(const OpenCall&, const OpenCall&) = default;
  FIELDS(call, backing_off, at)
};

/// The number of a message, and the service that is called with it.
using CallKey = std::pair<std::int64_t, std::size_t>;

/// An application that sends messages to queues or calls services.
struct QueueSender {
  HostIndex host = 0;
  std::vector<std::size_t> queues;  // indices in QueueSystems::servers
  Traffic traffic;
  KeyModel keys;
  bool stopped = false;  // it sends no new messages
  std::int64_t sent = 0, acked = 0, failed = 0;
  std::int64_t lost = 0;                     // acknowledged messages that a queue lost in a crash or power loss
  std::map<std::int64_t, OpenMessage> open;  // by message number
  std::map<CallKey, OpenCall> calls;
  std::set<std::pair<Instant, CallKey>> deadlines;  // the entries of `calls`, sorted by OpenCall::at
  std::int64_t throttled = 0;                       // sends above the quota of an SQS FIFO queue
  Instant waiting_since = kNever;                   // since when it has waited for the next acknowledgement
  Duration gap{};                                   // the longest such wait
  Instant failed_at = kNever;                       // the time of the first failure
  std::uint64_t failed_event = 0;                   // the event number of the first failure
  friend bool operator==(const QueueSender&, const QueueSender&) = default;
  FIELDS(host, queues, traffic, keys, stopped, sent, acked, failed, lost, open, calls, deadlines, throttled,
         waiting_since, gap, failed_at, failed_event)
};

/// A consumer of a queue, or an instance of a service. It processes one message at a time.
struct QueueWorker {
  HostIndex host = 0;
  std::size_t group = 0;                    // index in QueueSystems::groups and in Scenario::receivers
  Distribution process;                     // the processing time of a message
  Stream stream;                            // the random stream for `process`
  queue::WorkerId connection;               // unknown if the worker is not connected
  std::deque<queue::Delivery> unprocessed;  // received messages; the first one is being processed
  std::vector<queue::Delivery> finished;    // processed messages that are not acknowledged yet
  bool processing = false;
  friend bool operator==(const QueueWorker&, const QueueWorker&) = default;
  FIELDS(host, group, process, stream, connection, unprocessed, finished, processing)
};

/// The counters of a group of workers.
struct QueueGroup {
  /// Statistics of one sender's messages with one key. Messages without a key count as one key.
  struct KeyStats {
    std::int64_t latest = -1;     // the highest message number that was processed
    std::int64_t deliveries = 0;  // includes redeliveries
    friend bool operator==(const KeyStats&, const KeyStats&) = default;
    FIELDS(latest, deliveries)
  };

  std::size_t server = 0;  // index in QueueSystems::servers
  /// `delivered` includes `redelivered`, and `processed` includes `processed_again`. A message is `overtaken` if it is
  /// first processed after a later one with the same sender and key. `failures` counts the failed attempts.
  std::int64_t delivered = 0, redelivered = 0, processed = 0, processed_again = 0, overtaken = 0, failures = 0;
  std::map<std::int32_t, IntervalSet> seen;  // by sender: the numbers of the messages delivered at least once
  std::map<std::int32_t, IntervalSet> done;  // likewise, processed at least once
  std::map<std::pair<std::int32_t, std::int64_t>, KeyStats> keys;  // by the index of the sender and the key's number

  void record_delivery(const queue::Message& message);
  void record_processed(const queue::Message& message);

  friend bool operator==(const QueueGroup&, const QueueGroup&) = default;
  FIELDS(server, delivered, redelivered, processed, processed_again, overtaken, failures, seen, done, keys)
};

/// An event that the analysis reports. It affects `count` messages.
/// abandoned: a worker's process ended before it acknowledged them.
/// lost: the server lost them in a crash or power loss.
/// dead_lettered: the server moved them to its dead letters.
/// late_delete: a worker deleted them after their visibility timeout.
struct QueueEvent {
  enum class Kind : std::uint8_t { abandoned, lost, dead_lettered, late_delete };
  Kind kind = Kind::abandoned;
  Instant at{};
  std::uint64_t event = 0;  // the number of the simulation event in which it happened
  std::size_t server = 0;   // index in QueueSystems::servers
  HostIndex host = 0;
  std::int64_t count = 0;
  Instant snapshot_at{};  // for messages that Redis lost: RedisServer::last_save()
  friend bool operator==(const QueueEvent&, const QueueEvent&) = default;
  FIELDS(kind, at, event, server, host, count, snapshot_at)
};

/// All queue servers and their clients in a run.
struct QueueSystems {
  std::vector<QueueServer> servers;  // in the order of Scenario::queues
  std::vector<QueueSender> senders;  // in the order of Scenario::senders; a message names its sender by this index
  std::vector<QueueWorker> workers;
  std::vector<QueueGroup> groups;          // in the order of Scenario::receivers
  std::vector<std::size_t> index_by_host;  // the index in `servers`, `senders` or `workers`, as the host's role says
  std::vector<QueueEvent> events;
  IdMap<HostIndex, std::deque<QueueMessage>> in_flight;     // by destination, in order of arrival
  Duration latency{};                                       // the one-way latency between any two of these hosts
  friend bool operator==(const QueueSystems&, const QueueSystems&) = default;
  FIELDS(servers, senders, workers, groups, index_by_host, events, in_flight, latency)
};

}  // namespace kafkasim::sim
