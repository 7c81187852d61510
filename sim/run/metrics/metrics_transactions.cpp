// Metrics of transactions and pipelines: the coordinator's state, the producer's state, and what consumers can read.
#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/id_map.hpp"
#include "core/coordinator/pending_write.hpp"
#include "core/log/log.hpp"
#include "core/replication/partition.hpp"
#include "core/transaction/coordinator.hpp"
#include "sim/run/check/open_transactions.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/run/progress/progress.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/producer_driver.hpp"

namespace kafkasim::sim {
namespace {

// The coordinator's state of the producer's transactional id; null if there is no coordinator or it has no such id.
const TransactionRecord* coordinator_record(const Asked& asked) {
  const View& view = asked.view;
  for (const ProducerSpec& producer : view.scenario().producers) {
    if (producer.name != asked.subject.producers.front()) continue;
    const TransactionalId id = view.transactional_id(producer.transactional_id);
    const core::TransactionCoordinator* coordinator = view.coordinator(id);
    const core::TransactionMetadata* known = coordinator == nullptr ? nullptr : coordinator->transaction(id);
    return known == nullptr ? nullptr : &known->current();
  }
  return nullptr;
}

Value transaction_state(const Asked& asked) {
  const TransactionRecord* record = coordinator_record(asked);
  return record == nullptr ? Value::none() : Value::word(std::string{name(record->state)});
}
Value transaction_epoch(const Asked& asked) {
  const TransactionRecord* record = coordinator_record(asked);
  return record == nullptr ? Value::none() : Value::integer(record->producer_epoch.value());
}

Value client_state(const Asked& asked) {
  for (const HostIndex host : producers_of(asked))
    if (const core::Producer* producer = asked.view.host(host).producer())
      if (producer->transactions().enabled())
        return Value::word(std::string{core::name(producer->transactions().state())});
  return Value::none();
}

Value aborted_reads(const Asked& asked) {
  return Value::integer(asked.view.history().group(asked.subject.group)->aborted_reads());
}

// The times at which the id's transactions were decided, according to the coordinator's log, in ascending order.
std::vector<Instant> decisions_of(const View& view, TransactionalId id) {
  std::vector<Instant> decided;
  const TopicId topic = view.names().transactions_topic;
  const std::int32_t count = topic.known() && id.known() ? view.metadata().partition_count(topic) : 0;
  if (count == 0) return decided;
  const std::int32_t number = core::coordinator_partition(view.names().transactional_id(id), count);
  const core::Partition* leader = view.leader_replica({topic, number});
  if (leader == nullptr) return decided;
  for (const Batch& batch : leader->log().batches()) {
    if (!batch.contents) continue;  // compaction has left only the header
    for (const auto& entry : get<TransactionRecords>(*batch.contents)) {
      const auto* record = get_if<TransactionRecord>(&entry);
      if (record == nullptr || record->transactional_id != id) continue;
      if (record->state == TransactionState::prepare_commit || record->state == TransactionState::prepare_abort)
        decided.push_back(record->updated);
    }
  }
  return decided;
}

// Finds out whether read_committed consumers see an acknowledged batch.
class VisibilityChecker {
 public:
  enum class Visibility : std::uint8_t { seen, missing, undecided };

  explicit VisibilityChecker(const View& view) : view_{view} {}

  Visibility check(PayloadId id, const Payload& payload) {
    const core::Partition* leader = view_.leader_replica(payload.partition);
    if (leader == nullptr || payload.state != Payload::State::acked || !payload.base_offset.known())
      return Visibility::undecided;
    const core::Log& log = leader->log();
    if (payload.base_offset < std::max(log.log_start(), log.first_held())) return Visibility::undecided;  // too old
    const Batch* batch = log.batch_at(payload.base_offset);
    if (batch == nullptr && log.config().compacts) return Visibility::undecided;  // compaction may have removed it
    if (batch == nullptr || batch->payload != id || aborted(payload.partition, log, *batch)) return Visibility::missing;
    return batch->next_offset() <= leader->last_stable_offset() ? Visibility::seen : Visibility::undecided;
  }

 private:
  // The first offset and the marker offset of each aborted transaction of a producer, in ascending order.
  using Spans = std::vector<std::pair<Offset, Offset>>;

  bool aborted(TopicPartition tp, const core::Log& log, const Batch& batch) {
    const auto [known, fresh] = aborted_.try_emplace(tp);
    if (fresh)
      for (const core::CompletedTransaction& transaction : log.aborted_index())
        known->second[transaction.producer_id].emplace_back(transaction.first_offset, transaction.marker);
    const Spans& spans = known->second[batch.producer_id];
    const auto at =
        std::ranges::partition_point(spans, [&](const auto& span) { return span.second < batch.base_offset; });
    return at != spans.end() && at->first <= batch.base_offset;
  }

  View view_;
  IdMap<TopicPartition, IdMap<ProducerId, Spans>> aborted_;
};

// Calls visit(time) with the decision time of each transaction that is only partly visible. A batch belongs to the
// first decision after it was closed, because no batch of the next transaction is sent before that decision.
template <class Visit>
void for_each_torn(const Asked& asked, Visit&& visit) {
  const View& view = asked.view;
  VisibilityChecker checker{view};
  for (const HostIndex host : producers_of(asked)) {
    const ProducerSpec& spec = view.scenario().producers[view.producer_driver(host)->spec];
    const std::vector<Instant> decided = decisions_of(view, view.transactional_id(spec.transactional_id));
    std::map<Instant, std::pair<bool, bool>> parts;  // seen, missing
    view.history().producer(host)->payloads.each([&](PayloadId id, const Payload& payload) {
      const auto end = std::ranges::lower_bound(decided, payload.closed);
      if (end == decided.end()) return;
      const VisibilityChecker::Visibility visibility = checker.check(id, payload);
      auto& [seen, missing] = parts[*end];
      seen = seen || visibility == VisibilityChecker::Visibility::seen;
      missing = missing || visibility == VisibilityChecker::Visibility::missing;
    });
    for (const auto& [at, part] : parts)
      if (part.first && part.second) visit(at);
  }
}

Value torn_transactions(const Asked& asked) {
  if (asked.verdict == nullptr) return Value::none();
  std::int64_t count = 0;
  for_each_torn(asked, [&](Instant) { ++count; });
  return Value::integer(count);
}
void torn_dates(const Asked& asked, std::map<Instant, std::int64_t>& out) {
  for_each_torn(asked, [&](Instant at) { ++out[at]; });
}

// --- pipelines -----------------------------------------------------------------------------------------------------

const DatedCount* effects_of(const Asked& asked) {
  if (asked.verdict == nullptr) return nullptr;
  const auto found = asked.verdict->pipelines.find(asked.subject.process);
  if (found == asked.verdict->pipelines.end()) return nullptr;
  const PipelineVerdict& pipeline = found->second;
  return asked.subject.word == "once"    ? &pipeline.once
         : asked.subject.word == "twice" ? &pipeline.twice
                                         : &pipeline.missing;
}

Value effects(const Asked& asked) {
  const DatedCount* counts = effects_of(asked);
  return counts == nullptr ? Value::none() : Value::integer(counts->total());
}
void effect_dates(const Asked& asked, std::map<Instant, std::int64_t>& out) {
  const DatedCount* counts = effects_of(asked);
  if (counts == nullptr) return;
  for (const auto& [when, count] : counts->dates()) out[when] += count;
}

// --- open transactions ---------------------------------------------------------------------------------------------

Value held_by(const Asked& asked) {
  return per_partition(asked, [](const Asked& query, TopicPartition tp) {
    const std::optional<OpenTransaction> holder = first_open_transaction(query.view, tp);
    if (!holder) return Value::none();
    return Value::word(holder->producer ? query.view.history().host_name(*holder->producer) : "a group's offsets");
  });
}
Value held_for(const Asked& asked) {
  return per_partition(asked, [](const Asked& query, TopicPartition tp) {
    const std::optional<OpenTransaction> holder = first_open_transaction(query.view, tp);
    return Value::duration(holder && holder->since <= query.view.now() ? query.view.now() - holder->since : Duration{});
  });
}
Value withheld_records(const Asked& asked) {
  return per_partition(asked,
                       [](const Asked& query, TopicPartition tp) { return Value::integer(withheld(query.view, tp)); });
}

Value commit_wait(const Asked& asked) {
  LatencyHistogram waits;
  for (const TopicPartition tp : GroupProgress{asked.view, asked.subject.group}.partitions())
    if (asked.view.history().group(asked.subject.group)->reads_committed(tp)) add_commit_waits(asked.view, tp, waits);
  if (waits.count() == 0) waits.add(Duration{});  // no record had to wait
  return histogram_statistic(waits, asked.subject.word);
}

constexpr Domains kTransactionLogs = domain::logs | domain::metadata | domain::hosts;
constexpr Domains kCoordinators = domain::groups | domain::metadata;

constexpr Name kTransactionMetrics[] = {
    {"transaction_state", "P", Measure::state, Dimension::word, kCoordinators,
     "The state of the producer's transactional id at the transaction coordinator: Empty, Ongoing, PrepareCommit, "
     "PrepareAbort, CompleteCommit, CompleteAbort, PrepareEpochFence or Dead. It is `none` if there is no "
     "coordinator or the coordinator does not know the id.",
     transaction_state},
    {"transaction_epoch", "P", Measure::state, Dimension::count, kCoordinators,
     "The producer epoch of the producer's transactional id at the transaction coordinator. A fenced producer has a "
     "lower `producer_epoch`. It is `none` when `transaction_state` is `none`.",
     transaction_epoch},
    {"client_state", "P", Measure::state, Dimension::word, domain::producers,
     "The transaction state inside the producer: UNINITIALIZED, INITIALIZING, READY, IN_TRANSACTION, "
     "COMMITTING_TRANSACTION, ABORTING_TRANSACTION, ABORTABLE_ERROR or FATAL_ERROR. It is `none` if the producer is "
     "not running or not transactional.",
     client_state},
    {"held_by", "tp", Measure::state, each_partition(Dimension::word), kTransactionLogs,
     "The producer whose open transaction keeps the last stable offset below the high watermark, and so blocks "
     "read_committed consumers. It is `none` if there is no such transaction or no running leader.",
     held_by},
    {"held_for", "tp", Measure::state, each_partition(Dimension::duration), kTransactionLogs,
     "The time since the transaction of `held_by` wrote its first record to the partition. It is 0 s if there is no "
     "such transaction.",
     held_for, nullptr, Past::none, nullptr, ages},
    {"withheld", "tp", Measure::state, each_partition(Dimension::count), kTransactionLogs,
     "The number of records between the last stable offset and the high watermark. It is 0 without a running leader.",
     withheld_records},
    {"commit_wait", "G, statistic", Measure::statistic, Dimension::duration, domain::logs,
     "The time from the append of a record until its transaction and all earlier ones in the partition had ended, "
     "per record in the group's partitions. Aborted records do not count. It is 0 s for a read_uncommitted group.",
     commit_wait, nullptr, Past::records},
    {"aborted_reads", "G", Measure::state, Dimension::count, domain::consumers | domain::logs | domain::metadata,
     "The number of distinct records that poll() returned to the group and whose transaction has been aborted.",
     aborted_reads},
    {"torn_transactions", "P?", Measure::final, Dimension::count, domain::producers,
     "The number of transactions that were not atomic: at the end of the run, a read_committed consumer sees some "
     "of their acknowledged records, while others are aborted or missing.",
     torn_transactions, torn_dates, Past::records},
    {"effects", "pipeline, effect", Measure::final, Dimension::count, domain::producers | domain::consumers,
     "The number of the pipeline's input records that have exactly one committed output record (once), more than "
     "one (twice), or no output although the group's committed offset is past them (missing). With a time scope, "
     "a missing input counts when its last attempt ended or the group's position passed it.",
     effects, effect_dates},
};

}  // namespace

std::span<const Name> transaction_names() { return kTransactionMetrics; }

}  // namespace kafkasim::sim
