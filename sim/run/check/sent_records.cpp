#include "sim/run/check/sent_records.hpp"

#include <algorithm>
#include <vector>

#include "core/client/producer.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/host.hpp"

namespace kafkasim::sim {
namespace {

using SentPlace = SentRange::Place;

bool is_removed_batch(const ProducerHistory& producer, PayloadId id, const Payload& payload) {
  if (producer.removed.contains(id)) return true;
  const auto compacted = producer.compacted.find(payload.partition);
  return compacted != producer.compacted.end() && std::ranges::all_of(payload.runs, [&](const RecordRun& run) {
           return compacted->second.anywhere.count(run.first, run.first + run.count) == run.count;
         });
}

// A consumer or a pipeline receives the input of a failed send again.
SentPlace place_of_failed(const ProducerHistory& producer, ErrorCode error) {
  if (error == ErrorCode::TRANSACTION_ABORTED) return SentPlace::aborted;
  return producer.runs_in_member ? SentPlace::replaced : SentPlace::failed;
}

// Whether some leader has aborted a copy of the batch, also if the final log has neither the copy nor the marker.
bool is_aborted_batch(const std::vector<FinalLog>& logs, const ProducerHistory& producer, PayloadId id,
                      const Payload& payload) {
  const auto is_aborted = [&](const StoredCopy& copy) {
    const auto covers_copy = [&](const FinalLog& log) { return log.outline.covers(copy); };
    const auto log = std::ranges::find_if(logs, covers_copy);
    if (log == logs.end()) return false;
    const LogOutline& outline = log->outline;
    const auto replaces_copy = [&](const EpochRestart& restart) {
      return restart.epoch == copy.epoch && restart.offset <= copy.offset && restart.after >= copy.number;
    };
    return outline.aborted.contains(copy.epoch) && outline.aborted.at(copy.epoch).contains(copy.offset) &&
           std::ranges::none_of(outline.restarts, replaces_copy);
  };
  const auto further = producer.further_copies.find(id);
  return is_aborted(payload.copy) ||
         (further != producer.further_copies.end() && std::ranges::any_of(further->second, is_aborted));
}

SentPlace place_without_copy(const Host& host, const ProducerHistory& producer, PayloadId id, const Payload& payload,
                             FinalLogs& logs) {
  if (payload.superseded) return SentPlace::replaced;
  if (payload.state == Payload::State::pending && host.producer() != nullptr && id.client == host.node.value())
    return SentPlace::in_producer;
  if (payload.copy.number > 0 && is_aborted_batch(logs.of(payload.partition), producer, id, payload))
    return SentPlace::aborted;
  if (is_removed_batch(producer, id, payload)) return SentPlace::removed;
  return payload.state == Payload::State::acked ? SentPlace::lost : place_of_failed(producer, payload.error);
}

// Whether a ledger can treat both ranges as one.
bool continues_range(const SentRange& before, const SentRange& next) {
  if (before.place != next.place || before.id == kNoRecordId || before.id + before.count != next.id) return false;
  if (next.place != SentPlace::stored) return true;
  const StoredCopy &first = before.stored.copy, &second = next.stored.copy;
  return before.stored.log == next.stored.log && first.offset + before.count == second.offset &&
         first.epoch == second.epoch && !next.stored.log->outline.reused.contains(second.offset);
}

}  // namespace

SentRecords::SentRecords(const View& view) : view_{view}, logs_{view} {
  for (const auto& [tp, partition] : view.history().partitions())
    if (partition.preloaded_at_start > 0 && !view.names().is_internal(tp.topic))
      add_preloaded(tp, partition.preloaded_at_start);
  for (const auto& [host, producer] : view.history().producers()) add_producer(host, producer);
}

void SentRecords::add(TopicPartition tp, const SentRange& range) {
  std::vector<SentRange>& ranges = ranges_[tp];
  if (!ranges.empty() && continues_range(ranges.back(), range))
    ranges.back().count += range.count;
  else if (range.count > 0)
    ranges.push_back(range);
}

void SentRecords::add_preloaded(TopicPartition tp, std::int64_t records) {
  preloaded_ += records;
  const FinalLog& log = logs_.of(tp).front();
  // A truncation leaves the first ones.
  std::int64_t kept = 0;
  for (std::int64_t end = records; kept < end;) {
    const std::int64_t middle = kept + (end - kept) / 2;
    if (log.outline.includes({.offset = middle}))
      kept = middle + 1;
    else
      end = middle;
  }
  add(tp, {SentPlace::stored, 0, preloaded_id(0), kept, {&log, {}}});
  add(tp, {SentPlace::lost, 0, preloaded_id(kept), records - kept, {&log, {.offset = kept}}});
}

void SentRecords::add_producer(HostIndex host, const ProducerHistory& producer) {
  const History& history = view_.history();
  const auto add_copies = [&](PayloadId id, const Payload& payload) {
    const SmallVector<FinalCopy, 1> copies = logs_.copies(producer, id, payload);
    for (FinalCopy stored : copies)
      for (const RecordSpan& span : history.identify(host, payload, stored.copy.offset)) {
        stored.copy.offset = span.offset;
        // A truncation inside a batch leaves its first records.
        const std::int64_t kept = std::clamp<std::int64_t>(stored.log->outline.end - span.offset, 0, span.count);
        add(payload.partition, {SentPlace::stored, host, span.id, kept, stored});
        if (kept < span.count)
          add(payload.partition, {place_without_copy(view_.host(host), producer, id, payload, logs_), host,
                                  span.id + kept, span.count - kept});
      }
    return !copies.empty();
  };
  producer.payloads.each([&](PayloadId id, const Payload& payload) {
    if (add_copies(id, payload)) return;
    const SentPlace place = place_without_copy(view_.host(host), producer, id, payload, logs_);
    for (const RecordSpan& span : history.identify(host, payload, 0))
      add(payload.partition, {place, host, span.id, span.count});
  });
  for (const auto& [id, payload] : producer.split_after_retry) add_copies(id, payload);

  IntervalSet indices = producer.indices;
  const auto add_unsent = [&](SentPlace place, TopicPartition tp, std::int64_t first, std::int64_t count) {
    if (producer.may_resend) indices.insert(first, first + count);
    add(tp, {place, host, producer.may_resend ? record_id(IdScheme::number, host, first) : kNoRecordId, count});
  };
  for (const UnsentRecords& unsent : producer.unsent)
    add_unsent(place_of_failed(producer, unsent.error), unsent.partition, unsent.first, unsent.count);
  if (const core::Producer* client = view_.host(host).producer())
    client->each_unsent(
        [&](TopicPartition tp, const RecordRun& run) { add_unsent(SentPlace::in_producer, tp, run.first, run.count); });

  std::int64_t& total = totals_[host] = producer.may_resend ? indices.size() : producer.counts.sent;
  if (!producer.outside) return;
  total = 0;  // the requests of a real application show only its batches
  for (const auto& [tp, counts] : producer.by_partition) total += counts.batched;
}

}  // namespace kafkasim::sim
