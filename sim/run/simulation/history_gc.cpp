#include "sim/run/simulation/history_gc.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include "core/log/log.hpp"
#include "core/replication/partition.hpp"
#include "sim/run/simulation/pipeline_gc.hpp"
#include "sim/run/simulation/reader_needs.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {
namespace {

// Below that it is not worth a walk.
constexpr std::int64_t kWorthIt = 64;
// In batches: one that is so far ahead of a walk has arrived in the cache, and can tell which payload is next.
constexpr std::size_t kAhead = 4;
constexpr Duration kLateRetry = 2s;

// Batches of running producers that wait for their answer: until it is there, nobody knows what may still come.
class Unanswered {
 public:
  explicit Unanswered(const World& world) {
    for (const auto& [index, producer] : world.history.producers()) {
      const Host& host = world.hosts[index];
      if (!host.up()) continue;
      std::int64_t open = producer.open_batches;
      producer.payloads.each_from_the_end([&](PayloadId id, const Payload& payload) {
        if (open == 0) return false;
        if (payload.state != Payload::State::pending) return true;
        first_[payload.partition][id.client] = id;
        return --open > 0;
      });
    }
  }

  /// By client: its first one for that partition.
  const DenseMap<std::int32_t, PayloadId>& first(TopicPartition tp) { return first_[tp]; }

 private:
  PartitionMap<DenseMap<std::int32_t, PayloadId>> first_;
};

using Cursor = core::HeldBatches::const_iterator;

Cursor first_from(const core::Log& log, Offset offset) {
  return std::lower_bound(log.batches().begin(), log.batches().end(), offset,
                          [](const Batch& batch, Offset at) { return batch.base_offset < at; });
}

// Batches behind which an earlier one of their producer lies.
std::set<PayloadId> overtakers(Cursor begin, Cursor end) {
  std::set<PayloadId> found;
  DenseMap<std::int32_t, PayloadId> earliest;
  while (end != begin) {
    const PayloadId id = (--end)->payload;
    auto first = earliest.find(id.client);
    if (first == earliest.end()) first = earliest.emplace(id.client, id).first;
    if (first->second < id)
      found.insert(id);
    else
      first->second = id;
  }
  return found;
}

core::Broker& running(World& world, BrokerId id) {
  return get<core::Broker>(world.hosts.at(View{world}.broker_host(id)->index).program);
}

// What the partitions share during one collection.
struct Collection {
  ReaderNeeds readers;
  std::set<TopicId> pipeline_outputs;
  // The rest is computed on first use.
  std::optional<Unanswered> unanswered{};
  std::optional<std::set<PayloadId>> in_flight{}, polled{};
  LeastOffsets finished_inputs{};

  const std::set<PayloadId>& batches_in_flight(const World& world) {
    if (!in_flight) in_flight = batches_for_consumers(world);
    return *in_flight;
  }
  const std::set<PayloadId>& batches_in_progress(const World& world) {
    if (!polled) polled = polled_batches(world);
    return *polled;
  }
};

// One partition, all of whose replicas run.
class Retirement {
 public:
  Retirement(World& world, TopicPartition tp, const std::vector<BrokerId>& replicas)
      : world_{world}, tp_{tp}, replicas_{replicas} {
    const View view{world};
    for (const BrokerId id : replicas) {
      const core::Partition* replica = view.replica(tp, id);
      if (replica == nullptr) continue;
      const core::Log& log = replica->log();
      const Host& host = *view.broker_host(id);
      stored_ = std::min({stored_, log.log_end(), replica->last_stable_offset()});
      // What is not flushed can be lost. A process that starts again begins with the high watermark on its disk.
      if (!world.plan->no_broker_faults)
        stored_ =
            std::min({stored_, host.disk.durable_end(tp).offset, host.broker()->disk().replicas.at(tp).high_watermark});
      if (log.may_be_damaged())  // the final check decides whether an unreadable batch is lost
        stored_ = std::min(stored_, log.readable_end(std::max(log.log_start(), log.first_held())));
      start_ = std::min(start_, log.log_start());
      logs_.push_back(&log);
    }
  }

  /// Below it no replica has anything. Unknown while one is down.
  Offset gone() const { return logs_.size() < replicas_.size() ? Offset{} : start_; }

  /// No replica can lose a record below this offset, and no consumer can receive one again.
  Offset finished(const Collection& collection) const {
    if (logs_.size() < replicas_.size()) return Offset{0};
    return collection.readers.first_needed(tp_, stored_);
  }

  /// The log cleaner reads the whole log, so a compacted log keeps its batches. The history forgets those that
  /// compaction has removed from every replica.
  void forget_compacted(Collection& collection) {
    const std::vector<EmptiedBatch>& emptied = world_.history.partition(tp_).emptied;
    if (logs_.size() < replicas_.size() || std::ssize(emptied) < kWorthIt) return;
    std::vector<EmptiedBatch> remaining;
    auto batch = emptied.begin();
    for (; batch != emptied.end() && batch->base_offset < stored_; ++batch) {
      const std::int32_t records = most_records_held(*batch);
      if (records > 0) break;  // that replica has not yet compacted the later batches either
      if (records == 0 || collection.batches_in_flight(world_).contains(batch->payload) ||
          collection.batches_in_progress(world_).contains(batch->payload))
        remaining.push_back(*batch);
    }
    if (std::ssize(remaining) == batch - emptied.begin()) return;
    remaining.insert(remaining.end(), batch, emptied.end());
    StoreUpdates updates{world_, std::span{emptied.data(), static_cast<std::size_t>(batch - emptied.begin())}};
    world_.history.forget_compacted(tp_, std::move(remaining));
    updates.forget_unknown();
  }

  void run(Collection& collection) {
    const Offset worth_it = world_.history.retired(tp_).end() + kWorthIt;
    if (logs_.size() < replicas_.size() || stored_ < worth_it) return;
    const Offset upto = finished(collection);
    if (upto < worth_it) return;
    if (!collection.unanswered) collection.unanswered.emplace(world_);
    read(upto, collection);
    for (const BrokerId id : replicas_) running(world_, id).retire_below(tp_, world_.history.retired(tp_).end());
  }

  /// For __share_group_state: a coordinator needs no record below the log start offset.
  void retire_pruned() {
    if (logs_.size() < replicas_.size()) return;
    for (const BrokerId id : replicas_) running(world_, id).retire_below(tp_, std::min(stored_, start_));
  }

 private:
  // The most records of this batch that a replica holds: 0 for only its header, and -1 if none holds the batch.
  std::int32_t most_records_held(const EmptiedBatch& emptied) const {
    std::int32_t most = -1;
    for (const core::Log* log : logs_)
      if (const Cursor held = first_from(*log, emptied.base_offset);
          held != log->batches().end() && held->payload == emptied.payload)
        most = std::max(most, held->record_count);
    return most;
  }

  // Whether the pipeline can make no further output from the inputs of this batch.
  bool inputs_are_finished(const OutputBatch& batch, Collection& collection) const {
    return std::all_of(batch.outputs().begin(), batch.outputs().end(), [&](const auto& output) {
      const TopicPartition from = output.second.partition;
      const auto [end, is_new] = collection.finished_inputs.try_emplace(from);
      if (is_new)
        end->second = Retirement{world_, from, View{world_}.metadata().partition(from)->replicas}.finished(collection);
      return output.second.offset < end->second;
    });
  }

  // Returns false if the batch cannot be retired yet.
  bool retire_output(const Batch& batch, bool opens, bool overtook, Collection& collection) {
    OutputBatch output{world_, tp_, batch.payload};
    if (!inputs_are_finished(output, collection)) return false;
    world_.history.retire(tp_, batch, opens, overtook || output.must_stay() || logs_.front()->was_aborted(batch));
    if (world_.history.payload(batch.payload) == nullptr) output.forget();
    return true;
  }

  void read(Offset upto, Collection& collection) {
    const DenseMap<std::int32_t, PayloadId>& unanswered = collection.unanswered->first(tp_);
    const bool holds_outputs = collection.pipeline_outputs.contains(tp_.topic);
    const Offset from = world_.history.retired(tp_).end();
    std::vector<Cursor> at;
    std::set<Offset> openings;
    for (const core::Log* log : logs_) {
      at.push_back(first_from(*log, from));
      for (auto segment = log->segments().rbegin(); segment != log->segments().rend() && segment->base >= from;
           ++segment)
        openings.insert(segment->base);
    }
    const Cursor end = logs_.front()->batches().end();
    const std::set<PayloadId> ahead =
        world_.history.partition(tp_).overtaken ? overtakers(at.front(), end) : std::set<PayloadId>{};
    const core::HeldBatches& batches = logs_.front()->batches();
    for (std::size_t index = at.front().index(); index < batches.size() && batches.entry(index).next <= upto; ++index) {
      batches.look_ahead(index);
      if (index + kAhead < batches.size()) world_.history.look_ahead(batches[index + kAhead].payload);
      const Batch& batch = batches[index];
      const auto open = unanswered.find(batch.payload.client);
      if (batch.kept || (open != unanswered.end() && open->second <= batch.payload) || !same_everywhere(batch, at))
        return;
      // A share consumer can hold records whose locks have expired.
      if (world_.shares && collection.batches_in_flight(world_).contains(batch.payload)) return;
      if (batch.transactional && is_disputed(batch)) return;
      const bool opens = openings.contains(batch.base_offset), overtook = ahead.contains(batch.payload);
      if (!holds_outputs)
        world_.history.retire(tp_, batch, opens, overtook);
      else if (!retire_output(batch, opens, overtook, collection))
        return;
    }
  }

  // Whether a former leader has aborted the records, but this log has not. A consumer may then have passed them.
  bool is_disputed(const Batch& batch) const {
    return world_.history.partition(tp_).has_aborted(batch.leader_epoch, batch.base_offset) &&
           !logs_.front()->was_aborted(batch);
  }

  // All replicas hold this batch next: the one rule that makes forgetting safe whoever leads later (log matching).
  bool same_everywhere(const Batch& batch, std::vector<Cursor>& at) const {
    for (std::size_t i = 1; i < at.size(); ++i)
      if (at[i] == logs_[i]->batches().end() || !core::same_batch(*at[i], batch)) return false;
    for (Cursor& one : at) ++one;
    return true;
  }

  World& world_;
  TopicPartition tp_;
  const std::vector<BrokerId>& replicas_;
  std::vector<const core::Log*> logs_;
  Offset stored_{std::numeric_limits<std::int64_t>::max()};
  Offset start_{std::numeric_limits<std::int64_t>::max()};
};

std::set<TopicId> pipeline_outputs(const World& world) {
  std::set<TopicId> topics;
  if (!world.plan->one_by_one) return topics;
  for (const ProducerDriver& driver : world.producers)
    if (!world.scenario().producers[driver.spec].pipeline.empty())
      topics.insert(driver.topics.begin(), driver.topics.end());
  return topics;
}

// No check needs the pruned records of __share_group_state.
void retire_share_state(World& world) {
  for (const auto& [tp, registration] : View{world}.metadata().partitions)
    if (tp.topic == world.plan->names->share_state_topic) Retirement{world, tp, registration.replicas}.retire_pruned();
}

}  // namespace

void retire_verified(World& world) {
  if (world.plan->names->share_state_topic.known() && world.plan->no_broker_faults) retire_share_state(world);
  if (!world.plan->gc_enabled || world.phase != Phase::traffic) return;
  Collection collection{ReaderNeeds{world}, pipeline_outputs(world)};
  LeastOffsets gone;
  for (const auto& [tp, registration] : View{world}.metadata().partitions) {
    const Catalogue& names = *world.plan->names;
    if (names.is_internal(tp.topic)) continue;  // a coordinator loads the whole log
    Retirement partition{world, tp, registration.replicas};
    // An output that retention has removed still shows that its input was processed.
    if (!collection.pipeline_outputs.contains(tp.topic)) lower(gone, tp, partition.gone());
    // Real applications can read any record that a log has, and the plan does not know their topics.
    if (world.plan->compacts(tp.topic) || world.outside)
      partition.forget_compacted(collection);
    else
      partition.run(collection);
  }
  const auto& producers = world.history.producers();
  const bool removed = std::any_of(producers.begin(), producers.end(), [](const auto& producer) {
    return !producer.second.removed.empty() || !producer.second.polled.empty();
  });
  for (const auto& [host, producer] : producers)
    for (const auto& [tp, counts] : producer.by_partition)
      if (producer.outside && View{world}.metadata().partition(tp) == nullptr)  // a client has deleted the topic
        gone[tp] = Offset{std::numeric_limits<std::int64_t>::max()};
  std::set<PayloadId> held = removed ? collection.batches_in_flight(world) : std::set<PayloadId>{};
  // A real client can retry a batch whose acknowledgement has arrived together with its timeout.
  for (const auto& [host, producer] : producers)
    for (auto at = producer.removed.rbegin(); producer.outside && at != producer.removed.rend(); ++at) {
      if (world.history.payload(at->first)->done < world.now() - kLateRetry) break;
      held.insert(at->first);
    }
  world.history.forget_removed(gone, held, removed ? collection.batches_in_progress(world) : std::set<PayloadId>{});
}

}  // namespace kafkasim::sim
