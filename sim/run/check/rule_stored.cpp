// Rule: each record of a producer is stored once, and in the order in which the producer handed it over.
#include <algorithm>
#include <optional>

#include "core/base/id_map.hpp"
#include "core/base/invariant.hpp"
#include "core/log/log.hpp"
#include "core/replication/partition.hpp"
#include "sim/run/check/failover.hpp"
#include "sim/run/check/final_logs.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/progress/log_records.hpp"

namespace kafkasim::sim {
namespace {

// Records of failed batches that are in the log all the same.
class FailedInLog {
 public:
  explicit FailedInLog(Verdict& verdict) : verdict_{verdict} {}

  void add(TopicPartition tp, HostIndex producer, const Batch& batch, const Payload& payload) {
    if (payload.state != Payload::State::failed) return;
    IntervalSet& known = records_[producer];
    for (const OffsetRun& kept : batch.runs())
      each_part(payload.runs, kept.first, kept.count, [&](const RecordRun& run) {
        const std::int64_t fresh = run.count - known.insert(run.first, run.first + run.count);
        verdict_.producers[producer].by_partition[tp].uncertain.add(payload.done, fresh);
      });
  }

 private:
  Verdict& verdict_;
  IdMap<HostIndex, IntervalSet> records_;
};

// DeleteRecords can move the log start offset into a batch.
Batch readable_part(Batch batch, Offset log_start) {
  const auto deleted = static_cast<std::int32_t>(log_start - batch.base_offset);
  OffsetRuns runs;
  for (const OffsetRun& run : batch.runs())
    if (const std::int32_t first = std::max(run.first, deleted); first < run.end())
      runs.push_back({first, run.end() - first});
  batch.kept = OffsetRunsPtr{std::move(runs)};
  return batch;
}

// Whether retention, compaction or an admin client can have removed a duplicate, or a record that was out of order.
bool may_hide_disorder(const View& view) {
  for (const auto& [tp, partition] : view.history().partitions()) {
    const core::Log* log = authoritative_log(view, tp);
    const bool has_removed =
        partition.was_deleted || !partition.compacted.empty() || (log != nullptr && log->log_start() > Offset{0});
    if (has_removed && view.history().may_have_duplicates(tp)) return true;
  }
  return false;
}

// As if no log had ever removed a record. The history keeps each batch that is part of a duplicate or a reordering.
StoredRecords with_removed_records(const View& view) {
  StoredRecords written;
  for (const auto& [host, producer] : view.history().producers())
    if (producer.may_resend) written.expect_resends(host);
  for (const auto& [tp, batches] : written_batches(view)) {
    if (is_failed_over(view, tp)) continue;
    for (const WrittenBatch& batch : batches) {
      const auto& forgotten = view.history().producer(batch.producer)->append_order.at(tp).forgotten_before;
      if (const auto end = forgotten.find(batch.stored.number); end != forgotten.end())
        written.add_forgotten(tp, batch.producer, end->second);
      written.add(tp, batch.producer, batch.header(), *batch.payload);
    }
  }
  store_second_cluster(view, written);
  written.count_across_partitions();
  return written;
}

}  // namespace

StoredRecords judge_stored(const View& view, Verdict& verdict) {
  constexpr std::size_t kPayloadsAhead = 4;  // their batches have been prefetched already
  const History& history = view.history();
  StoredRecords stored;
  for (const auto& [host, producer] : history.producers())
    if (producer.may_resend) stored.expect_resends(host);
  FailedInLog failed{verdict};
  const auto add = [&](TopicPartition tp, HostIndex producer, const Batch& batch, const Payload& payload) {
    stored.add(tp, producer, batch, payload);
    failed.add(tp, producer, batch, payload);
  };
  for (const auto& [tp, registration] : view.metadata().partitions) {
    const core::Log* log = authoritative_log(view, tp);
    if (log == nullptr) continue;
    const std::int64_t end = std::min(history.partition(tp).preloaded, log->log_end().value());
    if (log->log_start().value() < end) verdict.preloaded[tp] = records_in(*log, log->log_start().value(), end, false);
    if (is_failed_over(view, tp)) continue;
    const LogSummary& retired = history.retired(tp);
    for (const SegmentSummary& segment : retired.segments()) {
      if (segment.end <= log->log_start()) continue;
      for (const RecordSummary& records : segment.records) {
        if (records.kept())
          add(tp, records.producer, records.as_batch(), *history.payload(records.payload));
        else
          stored.add_settled(tp, records);
      }
    }
    INVARIANT(log->first_held() <= retired.end() || log->first_held() <= log->log_start(),
              "what was forgotten was read");
    for (std::size_t at = 0; at < log->batches().size(); ++at) {
      log->batches().look_ahead(at);
      if (at + kPayloadsAhead < log->batches().size()) history.look_ahead(log->batches()[at + kPayloadsAhead].payload);
      const Batch& batch = log->batches()[at];
      // A follower that became leader may still have files below its log start.
      if (batch.base_offset < retired.end() || batch.next_offset() <= log->log_start()) continue;
      if (log->may_be_damaged() && has_no_readable_copy(view, tp, *log, batch.last_offset())) continue;
      const Payload* payload = history.payload(batch.payload);
      if (payload == nullptr) continue;
      if (batch.base_offset < log->log_start())
        add(tp, *history.producer_of(batch.payload), readable_part(batch, log->log_start()), *payload);
      else
        add(tp, *history.producer_of(batch.payload), batch, *payload);
    }
  }
  store_second_cluster(view, stored);
  stored.count_across_partitions();
  for (const auto& [host, partitions] : stored.producers())
    for (const auto& [tp, at] : partitions) verdict.producers[host].by_partition[tp].in_log = at.in_log;
  std::optional<StoredRecords> with_removed;
  if (may_hide_disorder(view)) with_removed = with_removed_records(view);
  const StoredRecords& written = with_removed ? *with_removed : stored;
  for (const auto& [host, partitions] : written.producers())
    for (const auto& [tp, at] : partitions) {
      RecordVerdict& record = verdict.producers[host].by_partition[tp];
      record.duplicated = at.duplicated;
      record.reordered = at.reordered;
    }
  for (const auto& [host, records] : written.duplicates()) verdict.producers[host].duplicated_records = records;
  verdict.misplaced = written.misplaced();
  return stored;
}

}  // namespace kafkasim::sim
