// Where the time of acknowledged records went: the parts of a batch's way add up to its latency exactly.
#pragma once

#include <array>
#include <boost/container/flat_map.hpp>
#include <cstdint>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "core/base/dense_map.hpp"
#include "core/base/id_map.hpp"
#include "core/base/ring_buffer.hpp"
#include "core/base/small_vector.hpp"
#include "core/protocol/notes.hpp"
#include "sim/run/history/histogram.hpp"
#include "sim/run/kernel/slab.hpp"
#include "sim/run/net/connection.hpp"

namespace kafkasim::sim {

class History;

/// In the order of a batch's way. With acks=0 only the first two exist.
enum class LatencyPart : std::uint8_t {
  client_queue,  // handed over -> first written to a connection: linger, memory, a full pipeline, no known leader
  retries,       // -> written by the attempt that was acknowledged: lost requests, time-outs, back-offs
  network,       // on the way to the broker's machine, and back from the reply to the application
  broker_queue,  // -> an io thread takes it: network thread, request queue
  append,        // -> served by the io thread
  replication,   // -> the leader's high watermark has passed the batch (acks=all)
  purgatory,     // -> the reply: other partitions of its request were not done
  // The following parts exist only in runs that use their feature.
  compression,  // between `retries` and `network`: the request waits until the producer has compressed its batches
  throttled,    // taken out of the other parts: a quota throttled the connection to the leader
};
inline constexpr std::size_t kLatencyParts = 9;
/// Files list the parts from this index on only if they took time.
inline constexpr std::size_t kBasicLatencyParts = 7;
std::string_view name(LatencyPart part);

/// Durations by part.
using LatencyParts = std::array<Duration, kLatencyParts>;

/// A value, fed by the world beside the history; nothing in a run depends on it.
class LatencySplits {
 public:
  struct Producer {
    std::array<LatencyHistogram, kLatencyParts> parts;  // per record
    friend bool operator==(const Producer&, const Producer&) = default;
    FIELDS(parts)
  };

  /// Before the first batch: nobody will ask.
  void leave_out() { left_out_ = true; }
  /// `what`: a note, by its own type. `history` has heard of a BatchAcked already.
  template <class What>
  void note(HostIndex who, const What& what, Instant now, History& history) {
    if (!left_out_) on(who, what, now, history);
  }
  /// The request with this batch leaves when the producer has finished compressing, at `until`.
  void compressed(PayloadId batch, Instant until, const History& history);
  /// An io thread is done with a produce request and hands it to the broker's code.
  void served(const Envelope& request, Instant now, const History& history) {
    if (!left_out_) note_served(request, now, history);
  }
  /// The broker gave its reply to that request.
  void replied(ConnectionId connection, Correlation correlation, Instant now, const History& history) {
    if (!requests_.empty()) note_replied(connection, correlation, now, history);
  }
  /// A broker throttles the producer's connection in this time. Calls come in the order of `from`.
  void throttled(HostIndex producer, BrokerId broker, Instant from, Instant until);

  const DenseMap<HostIndex, Producer>& producers() const { return producers_; }
  /// For the estimate of `--focus`.
  LatencyHistogram& part_of(HostIndex producer, std::size_t part) { return producers_.at(producer).parts.at(part); }

  friend bool operator==(const LatencySplits&, const LatencySplits&) = default;
  FIELDS(producers_, ways_, requests_, appended_, throttles_)
  NOT_STATE(left_out_)

 private:
  // A batch without an answer; instants of its latest attempt, kNever = not there yet.
  struct Way {
    Instant first_sent = kNever, sent = kNever, compressed = kNever;
    Instant arrived = kNever, began = kNever, served = kNever, committed = kNever, replied = kNever;
    bool awaits_replicas = false;  // acks=all, as of the latest attempt that was served
    BrokerId leader{};
    friend bool operator==(const Way&, const Way&) = default;
    FIELDS(first_sent, sent, compressed, arrived, began, served, committed, replied, awaits_replicas, leader)
  };
  struct Waiting {
    Offset to;
    PayloadId payload;
    friend bool operator==(const Waiting&, const Waiting&) = default;
    FIELDS(to, payload)
  };

  struct ThrottleSpan {
    Instant from, until;
    Duration earlier{};  // the sum of all spans before this one
    friend bool operator==(const ThrottleSpan&, const ThrottleSpan&) = default;
    FIELDS(from, until, earlier)
  };

  /// The total time before `at` for which the broker has throttled the producer.
  Duration throttled_before(HostIndex producer, BrokerId broker, Instant at) const;
  /// Adds a batch whose producer has been throttled. `parts` are those of its first record.
  void add_throttled(HostIndex who, const Way& way, const RecordRuns& runs, LatencyParts& parts, Instant now);
  void note_served(const Envelope& request, Instant now, const History& history);
  void note_replied(ConnectionId connection, Correlation correlation, Instant now, const History& history);
  void on(HostIndex who, const BatchSent& note, Instant now, History& history);
  void on(HostIndex who, const BatchFailed& note, Instant now, History& history);
  void on(HostIndex who, const BatchAcked& note, Instant now, History& history);
  void on(HostIndex who, const LogAppended& note, Instant now, History& history);
  void on(HostIndex who, const HighWatermarkMoved& note, Instant now, History& history);
  void on(HostIndex who, const BecameLeader& note, Instant now, History& history);
  void on(HostIndex who, const BecameFollower& note, Instant now, History& history);
  template <class Other>
  static void on(HostIndex, const Other&, Instant, History&) {}

  /// Null: it is not under way.
  Way* way_of(PayloadId id, const History& history);

  DenseMap<HostIndex, Producer> producers_;
  Slab<Way> ways_;  // see Payload::way

  // Of requests that are being served, or parked.
  IdMap<std::pair<ConnectionId, Correlation>, SmallVector<PayloadId, 8>> requests_;
  // By a leader, above its high watermark: what is acknowledged when that has passed it.
  DenseMap<HostIndex, PartitionMap<RingBuffer<Waiting>>> appended_;
  boost::container::flat_map<std::pair<HostIndex, BrokerId>, std::vector<ThrottleSpan>> throttles_;
  bool left_out_ = false;
};

}  // namespace kafkasim::sim
