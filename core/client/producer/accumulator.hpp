// The record accumulator: queues of batches per partition, memory, readiness, draining (P-6..P-16).
#pragma once

#include <boost/container/flat_set.hpp>
#include <concepts>
#include <cstdint>
#include <optional>
#include <vector>

#include "core/base/dense_map.hpp"
#include "core/base/fields.hpp"
#include "core/base/ring_buffer.hpp"
#include "core/base/small_vector.hpp"
#include "core/client/client_metadata.hpp"
#include "core/client/producer/partition_choice.hpp"
#include "core/client/producer/producer_batch.hpp"
#include "core/client/producer/sequences.hpp"
#include "core/client/producer/sticky_partitioner.hpp"
#include "core/client/producer/transaction_manager.hpp"
#include "core/protocol/config.hpp"

namespace kafkasim::core {

/// Value. Knows nothing of connections or requests.
class Accumulator {
 public:
  Accumulator() = default;
  explicit Accumulator(const ProducerConfig& config);

  // --- appending --------------------------------------------------------------------------------------------------
  struct Appended {
    std::int32_t count = 0;
    bool wake = false;           // a batch was begun or became full: the sender has something to look at (P-1)
    bool out_of_memory = false;  // the next record needs a new batch and buffer.memory is short (P-11)
  };
  /// Upper bound of a one-record batch: what P-3 and P-7 count with.
  static std::int64_t upper_bound(std::int32_t record_bytes);
  /// Appends records of the run in order, as many as memory allows. The topic and the partition are known. Batches
  /// begin at the hand-over of their first record, but not before `earliest` (send() was blocked until then).
  Appended append(TopicId topic, PartitionChoice choice, RecordRun run, Instant earliest,
                  const ClientMetadata& metadata, Turn& turn);
  /// No queued batch takes another record. Returns the batches numbered above `newer_than`; they keep only the memory
  /// that their records use.
  std::vector<ProducerBatch*> seal(std::uint64_t newer_than);
  /// How many keyless records like `next`, handed over as far apart, fit into the open batch without filling it,
  /// needing another, or switching the partition. One less at most.
  std::int64_t silent_room(RecordRun next, TopicId topic) const;
  /// Nothing is queued, or only the open batch of the topic's keyless records, which need not leave yet.
  bool only_lingers(TopicId topic, Instant now) const;

  // --- readiness (P-12, P-13) ---------------------------------------------------------------------------------------
  struct Ready {
    SmallVector<NodeId, 8> nodes;  // leaders with something to send, by id
    Instant next_check = kNever;   // when a linger or back-off ends
    bool unknown_leaders = false;  // of partitions with queued data (P-16)
  };
  /// `exhausted`: a send() waits for memory. `closing`: close() or flush() was called. The next draws of P-56 go by the
  /// queues as they are now. The answer stands until the next call.
  const Ready& ready(const ClientMetadata& metadata, bool exhausted, bool closing, Instant now);
  /// P-14: at most one batch per partition led by the node, from its rotating index on. Stamps sequences when
  /// `sequences` is given.
  /// `transactions`: those of a transactional producer, or none; a partition sends once it has joined.
  std::vector<ProducerBatch> drain(NodeId node, const ClientMetadata& metadata, Sequences* sequences, Instant now,
                                   const TransactionManager* transactions = nullptr);
  /// Whether a node that is ready can take its batches (partitioner.availability.timeout.ms). One that has not for so
  /// long gets no new keyless records.
  void see_node(NodeId node, bool takes, Instant now) {
    if (config_.partitioner_availability_timeout > Duration::zero()) see_latency(node, takes, now);
  }
  /// ready() says the same until then, as long as no batch joins or leaves a queue.
  Instant ready_until() const { return seen_.ready_until; }
  void mute(TopicPartition tp);
  void unmute(TopicPartition tp) {
    if (!muted_.empty()) muted_.erase(tp);
  }

  // --- coming back --------------------------------------------------------------------------------------------------
  /// P-26: to the head of its queue, or to its place in sequence order when it has a sequence.
  void requeue(ProducerBatch batch);
  /// Batches at the heads of queues that ran into delivery.timeout.ms (P-30).
  std::vector<ProducerBatch> take_expired(Instant now);
  /// The node has refused a connection, which uses a retry of the batches for it. Returns those that had none left.
  std::vector<ProducerBatch> take_refused(NodeId node, const ClientMetadata& metadata);
  /// Takes the partition's first record, or its first batch if that has been sent before or with `whole_batch`. The
  /// result is empty if nothing is queued.
  std::vector<ProducerBatch> take_first(TopicPartition tp, bool whole_batch);
  /// Before Kafka 2.1: batches at the heads of queues that have waited request.timeout.ms to be sent.
  std::vector<ProducerBatch> take_overdue(Instant now);
  /// When take_overdue() will find a batch.
  Instant next_overdue() const;
  /// No head of a queue was created before.
  Instant oldest() const { return seen_.oldest; }
  /// Batches that were never sent, or all, with their transaction gone.
  std::vector<ProducerBatch> take_back(bool all);
  /// Queued batches of the partition with a sequence number, to be renumbered.
  std::vector<ProducerBatch*> sequenced(TopicPartition tp);
  void release(std::int64_t pool_bytes);
  /// P-23: the batch is too large, so the estimate of its topic starts again. Returns the factor for its parts.
  std::int32_t reset_estimate(const ProducerBatch& rejected);

  // --- questions ----------------------------------------------------------------------------------------------------
  bool empty() const { return seen_.batches == 0; }
  std::int64_t records() const;
  /// Every queued batch: visit(batch), per partition oldest first.
  template <class Visit>
  void each_batch(Visit&& visit) const {
    for (const auto& [tp, queue] : queues_)
      for (const ProducerBatch& batch : queue.batches) visit(batch);
  }
  /// Calls visit(batches) for each queue that is not empty.
  template <class Visit>
  void each_queue(Visit&& visit) const {
    for (const std::uint32_t place : seen_.busy) visit(queues_.nth(place)->second.batches);
  }
  /// The batch of the partition that leaves next; null if none is queued.
  const ProducerBatch* head(TopicPartition tp) const {
    const Queue* queue = find(tp);
    return queue == nullptr || queue->batches.empty() ? nullptr : &queue->batches.front();
  }
  /// Partitions with a batch that still takes records, or was never sent: visit(partition). Refused batches do not
  /// count.
  template <class Visit>
  void each_fresh(Visit&& visit) const {
    for (const auto& [tp, queue] : queues_)
      if (const ProducerBatch* last = queue.last(); last != nullptr && !last->has_sequence() && !last->refused)
        visit(tp);
  }
  /// Some queue holds more than one batch: every further send() wakes the sender (P-1).
  bool backlog() const { return seen_.backlogged > 0; }
  std::int64_t available_memory() const { return available_; }
  /// Number of the batch that was begun last; 0: none yet.
  std::uint64_t last_batch() const { return last_batch_; }
  /// Some queue holds a batch with that number or a smaller one.
  bool holds_up_to(std::uint64_t number) const;
  /// When the head of some queue runs into delivery.timeout.ms. What is not before `horizon` may be told as kNever.
  Instant next_expiry(Instant horizon = kNever) const;

  friend bool operator==(const Accumulator&, const Accumulator&) = default;

  struct Queue {
    /// Instead of a load: it has no leader, or one that takes nothing; ready() has not seen it yet.
    static constexpr std::int32_t kPassedOver = -1, kUnseen = -2;
    RingBuffer<ProducerBatch> batches;
    std::int32_t load = kUnseen;  // how many batches it had when ready() last looked: draws go by it (P-56)
    // No state: what follows from the metadata seen last.
    std::uint32_t place = 0;  // among the queues
    ClientMetadata::Leader leader{};
    std::uint32_t led_at = 0, led = 0;  // its place among the partitions that this one leads, and how many they are

    std::int32_t length() const { return static_cast<std::int32_t>(batches.size()); }
    /// None: null.
    ProducerBatch* last() { return batches.empty() ? nullptr : &batches.back(); }
    const ProducerBatch* last() const { return const_cast<Queue*>(this)->last(); }
    template <std::same_as<Queue> Self>  // a template, so that only the tests that compare compile it
    friend bool operator==(const Self& a, const Self& b) {
      return a.batches == b.batches && a.load == b.load;
    }
    FIELDS(batches, load)
    NOT_STATE(place, leader, led_at, led)
  };
  struct Sticky {
    StickyPartitioner partitioner{};
    std::int32_t partitions = 0;  // of the topic, as of the metadata that ready() last saw
    friend bool operator==(const Sticky&, const Sticky&) = default;
    FIELDS(partitioner, partitions)
  };
  /// When a node last had batches that are ready, and when it last took some (NodeLatencyStats).
  struct Latency {
    Instant ready;
    Instant drained;
    friend bool operator==(const Latency&, const Latency&) = default;
    FIELDS(ready, drained)
  };
  FIELDS(config_, queues_, sticky_, drain_index_, nodes_, muted_, available_, last_batch_, estimates_)
  NOT_STATE(seen_)  // follows from the rest

 private:
  /// What follows from the state, kept so that it need not be found out anew: no state itself.
  struct Seen {
    std::int64_t batches = 0;     // in all queues
    std::int64_t backlogged = 0;  // queues with more than one
    Instant oldest = kNever;      // no head of a queue was created before
    std::int64_t leaders = -1;    // version of the metadata that Queue::leader is from
    /// Positions, ascending, of the queues that hold a batch, and of those with a load above 0.
    SmallVector<std::uint32_t, 8> busy{}, loaded{};
    bool load_stale = true;  // queues have grown or shrunk since ready() looked
    bool load_anew = true;   // ... or there are other queues or leaders

    Ready ready;                           // what ready() said last
    Instant ready_until = Instant::min();  // it says the same before, as queues and leaders stand
    friend bool operator==(const Seen&, const Seen&) { return true; }
  };
  Queue* find(TopicPartition tp) {
    const auto found = queues_.find(tp);
    return found == queues_.end() ? nullptr : &found->second;
  }
  const Queue* find(TopicPartition tp) const { return const_cast<Accumulator*>(this)->find(tp); }
  Queue& add_queue(TopicPartition tp, const ClientMetadata& metadata);
  static void learn_leader(Queue& queue, TopicPartition tp, const ClientMetadata& metadata);
  /// The batch that takes the topic's next keyless record, if there is one with room.
  const ProducerBatch* open_batch(const StickyPartitioner& partitioner, TopicId topic) const;
  Instant oldest_head() const;
  void entered(Queue& queue);
  void pop_head(Queue& queue, std::vector<ProducerBatch>& into);
  /// The batch takes no more records, so it keeps only the memory that they use.
  void release_unused(ProducerBatch& batch);
  bool muted(TopicPartition tp) const { return !muted_.empty() && muted_.contains(tp); }
  Sticky& sticky(TopicId topic, const ClientMetadata& metadata);
  std::int32_t draw_partition(TopicId topic, std::int32_t partitions, const ClientMetadata& metadata, Turn& turn) const;
  std::int64_t buffer_size(const RecordRun& run) const;
  bool start_batch(Queue& queue, TopicPartition tp, const RecordRun& run, Instant earliest);
  Appended append_keyless_older(TopicId topic, RecordRun run, Instant earliest, const ClientMetadata& metadata,
                                Turn& turn);
  /// Whether the partition's last batch has room for the run's first record. A batch without room is closed.
  bool takes_record(TopicPartition tp, const RecordRun& run);
  Instant overdue_at(const Queue& queue) const;
  void renew_leaders(const ClientMetadata& metadata);
  void see_load();
  void see_whole_load();
  void see_latency(NodeId node, bool takes, Instant now);
  bool silent(NodeId node) const;
  enum class Verdict : std::uint8_t { take, skip, stop };
  Verdict examine(const ProducerBatch& first, std::int64_t drained_bytes, const Sequences* sequences,
                  const TransactionManager* transactions, Instant now) const;

  ProducerConfig config_;
  PartitionMap<Queue> queues_;  // never removed: an empty queue counts for P-56
  DenseMap<TopicId, Sticky> sticky_;
  DenseMap<TopicId, CompressionEstimate> estimates_;  // only with compression
  DenseMap<NodeId, std::uint32_t> drain_index_;
  DenseMap<NodeId, Latency> nodes_;  // only with partitioner.availability.timeout.ms
  boost::container::flat_set<TopicPartition> muted_;
  std::int64_t available_ = 0;
  std::uint64_t last_batch_ = 0;
  mutable Seen seen_;
};

}  // namespace kafkasim::core
