// Puts each sent record into one final class. It was acknowledged, it failed or it has no response. It is in the log,
// was removed by retention or compaction, or is missing.
#include "core/base/id_map.hpp"
#include "core/base/invariant.hpp"
#include "core/client/producer.hpp"
#include "core/log/log.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/progress/log_records.hpp"
#include "sim/run/world/host.hpp"

namespace kafkasim::sim {
namespace {

class RecordClasses {
 public:
  RecordClasses(const View& view, HostIndex host, const StoredRecords& stored, ProducerVerdict& verdict)
      : view_{view},
        host_{view.host(host)},
        history_{*view.history().producer(host)},
        stored_{stored},
        verdict_{verdict} {}

  void classify() {
    // If a partition's log has as many records as all batches for it, none of them has to be looked for.
    PartitionMap<std::int64_t> missing;
    history_.payloads.each([&](PayloadId id, const Payload& payload) {
      if (payload.superseded) return;
      const bool pending = payload.state == Payload::State::pending;
      if (payload.state == Payload::State::acked) {
        missing[payload.partition] += payload.records;
        return;
      }
      const bool runs = host_.producer() != nullptr && id.client == host_.node.value();
      const IntervalSet& there = stored_.records(host_.index, payload.partition).set();
      for (const RecordRun& run : payload.runs) {
        missing[payload.partition] += there.count(run.first, run.first + run.count);
        add_unacknowledged(payload.partition, run.first, run.count, pending ? payload.closed : payload.done, !pending,
                           runs);
      }
    });
    for (auto& [tp, records] : missing) records -= stored_.records(host_.index, tp).size();
    history_.payloads.each([&](PayloadId id, const Payload& payload) {
      if (payload.state == Payload::State::acked && !payload.superseded && missing.at(payload.partition) != 0 &&
          !history_.removed.contains(id))
        find_lost(payload);
    });
    for (const UnsentRecords& unsent : history_.unsent)
      add_unacknowledged(unsent.partition, unsent.first, unsent.count, unsent.at, unsent.error != ErrorCode::NONE,
                         false);
    if (const core::Producer* producer = host_.producer())
      producer->each_unsent([&](TopicPartition tp, const RecordRun& run) {
        add_unacknowledged(tp, run.first, run.count, view_.now(), false, true);
      });
    // The requests of a real application do not show all of its records.
    const RecordCounts& counts = history_.counts;
    INVARIANT(history_.outside || failed_ == counts.failed, "each failed record is in one final class");
    INVARIANT(history_.outside || counts.sent == counts.acked + failed_ + pending_,
              "each sent record is in one final class");
    count_removed();
    std::int64_t unclassified = counts.sent;
    for (const auto& [tp, records] : verdict_.by_partition)
      unclassified -= records.in_log.total() + records.removed + records.lost.total() + records.lost_unacked.total();
    INVARIANT(history_.outside || unclassified == 0 || (unclassified > 0 && unclassified <= sent_again()),
              "each sent record is in the log, removed or missing");
  }

 private:
  // The history counts what each leader has removed. But replicas delete and compact by themselves, so the log that
  // counts at the end can have fewer records than that says, or more. It can also be that of the second cluster.
  void count_removed() {
    IdMap<TopicPartition, CompactedIndices> marks = history_.compacted;
    for (const auto& [id, removal] : history_.removed)
      if (const Payload* payload = history_.payloads.find(id))
        for (const RecordRun& run : payload->runs) {
          marks[payload->partition].anywhere.insert(run.first, run.first + run.count);
          if (removal.counted) marks[payload->partition].counted.insert(run.first, run.first + run.count);
        }
    for (const auto& [tp, marked] : marks) {
      std::int64_t& removed = verdict_.by_partition[tp].removed = marked.anywhere.size() - marked.counted.size();
      for (const auto& [first, end] : marked.anywhere.intervals())
        removed -= stored_.records(host_.index, tp).set().count(first, end);
    }
    for (const auto& [tp, counts] : history_.by_partition) {
      std::int64_t removed = counts.removed;
      if (const core::Log* log = tp.partition < 0 ? nullptr : authoritative_log(view_, tp))
        for (const SegmentSummary& segment : view_.history().retired(tp).segments())
          if (segment.removed != (segment.end <= log->log_start()))
            for (const RecordSummary& records : segment.records)
              if (!records.kept() && records.producer == host_.index)
                removed += segment.removed ? -records.count : records.count;
      if (removed != 0) verdict_.by_partition[tp].removed += removed;
    }
  }

  // At most this many sends repeat a record. The history may have dropped the batch that repeats a failed one.
  std::int64_t sent_again() const {
    IntervalSet seen;
    std::int64_t repeats = history_.counts.failed;
    history_.payloads.each([&](PayloadId, const Payload& payload) {
      for (const RecordRun& run : payload.runs) repeats += seen.insert(run.first, run.first + run.count);
    });
    // A repeat can also be in no batch yet, because it waits for metadata or memory.
    for (const UnsentRecords& unsent : history_.unsent)
      if (unsent.error == ErrorCode::NONE) repeats += seen.insert(unsent.first, unsent.first + unsent.count);
    if (const core::Producer* producer = host_.producer())
      producer->each_unsent(
          [&](TopicPartition, const RecordRun& run) { repeats += seen.insert(run.first, run.first + run.count); });
    return repeats;
  }

  void find_lost(const Payload& payload) {
    static const IntervalSet kNothing;
    const auto compacted = history_.compacted.find(payload.partition);
    const IntervalSet& removed = compacted == history_.compacted.end() ? kNothing : compacted->second.anywhere;
    const auto lose = [&](std::int64_t first, std::int64_t end) {
      verdict_.by_partition[payload.partition].lost.add(payload.done, end - first);
      verdict_.lost_records.insert(first, end);
    };
    for (const RecordRun& run : payload.runs)
      each_gap(stored_.records(host_.index, payload.partition).set(), run.first, run.first + run.count,
               [&](std::int64_t first, std::int64_t end) { each_gap(removed, first, end, lose); });
  }

  // The application may have sent such a record again, also to another partition. `running`: its process may yet send
  // it.
  void add_unacknowledged(TopicPartition tp, std::int64_t first, std::int64_t count, Instant at, bool failed,
                          bool running) {
    if (failed_ + pending_ == 0) collect_records();
    (failed ? failed_ : pending_) += count;
    RecordVerdict& records = verdict_.by_partition[tp];
    if (failed) records.failed_in_log.add(at, in_log_.count(first, first + count));
    std::int64_t missing = 0;
    each_gap(in_log_, first, first + count,
             [&](std::int64_t from, std::int64_t to) { missing += to - from - removed_.count(from, to); });
    records.lost_unacked.add(at, missing);
    if (running && !failed) verdict_.under_way += missing;
  }

  // Only the records of batches without an acknowledgement are of interest.
  void collect_records() {
    IntervalSet wanted;
    history_.payloads.each([&](PayloadId, const Payload& payload) {
      if (payload.state != Payload::State::acked)
        for (const RecordRun& run : payload.runs) wanted.insert(run.first, run.first + run.count);
    });
    for (const UnsentRecords& unsent : history_.unsent) wanted.insert(unsent.first, unsent.first + unsent.count);
    const auto add = [&wanted](IntervalSet& to, const IntervalSet& records) {
      for (const auto& [first, end] : records.intervals())
        if (wanted.count(first, end) > 0) to.insert(first, end);
    };
    if (const auto partitions = stored_.producers().find(host_.index); partitions != stored_.producers().end())
      for (const auto& [tp, partition] : partitions->second) add(in_log_, partition.records.set());
    for (const auto& [tp, compacted] : history_.compacted) add(removed_, compacted.anywhere);
    for (const auto& [id, removal] : history_.removed)
      if (const Payload* payload = history_.payloads.find(id))
        for (const RecordRun& run : payload->runs) removed_.insert(run.first, run.first + run.count);
  }

  const View& view_;
  const Host& host_;
  const ProducerHistory& history_;
  const StoredRecords& stored_;
  ProducerVerdict& verdict_;
  std::int64_t failed_ = 0, pending_ = 0;
  IntervalSet in_log_, removed_;  // by the producer's index, in any partition
};

}  // namespace

void judge_lost(const View& view, Verdict& verdict, const StoredRecords& stored) {
  for (auto& [host, producer] : verdict.producers) RecordClasses{view, host, stored, producer}.classify();
}

}  // namespace kafkasim::sim
