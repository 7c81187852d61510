// Rule: what was acknowledged is in the log; what failed is not, but may be.
#include "core/client/producer.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/host.hpp"

namespace kafkasim::sim {

namespace {

const IntervalSet& compacted_of(const ProducerHistory& producer, TopicPartition tp) {
  static const IntervalSet kNothing;
  const auto at = producer.compacted.find(tp);
  return at == producer.compacted.end() ? kNothing : at->second.anywhere;
}

// `removed`: retention took it from the leader's log, so that it is neither there nor lost; nor are records in
// `compacted`. `runs`: the process that sends it does.
void check_payload(const Payload& payload, bool removed, bool runs, const IntervalSet& there,
                   const IntervalSet& compacted, ProducerVerdict& result) {
  RecordVerdict& at = result.by_partition[payload.partition];
  for (const RecordRun& run : payload.runs) {
    const std::int64_t begin = run.first, end = run.first + run.count;
    std::int64_t gone = 0;
    const auto each_missing = [&](auto&& visit) {
      each_gap(there, begin, end, [&](std::int64_t from, std::int64_t to) { each_gap(compacted, from, to, visit); });
    };
    if (!removed) each_missing([&gone](std::int64_t from, std::int64_t to) { gone += to - from; });
    switch (payload.state) {
      case Payload::State::acked:
        at.lost.add(payload.done, gone);
        if (gone > 0)
          each_missing([&result](std::int64_t from, std::int64_t to) { result.lost_records.insert(from, to); });
        break;
      case Payload::State::failed:
        at.lost_unacked.add(payload.done, gone);
        break;
      case Payload::State::pending:
        at.indeterminate += run.count;
        at.lost_unacked.add(payload.closed, gone);
        if (runs) result.under_way += gone;
        break;
    }
  }
}

// Partitions that hold all records of that producer's answered batches for them: none has to be looked for there.
class Complete {
 public:
  Complete(const ProducerHistory& producer, HostIndex host, const StoredRecords& stored) {
    producer.payloads.each([&](PayloadId, const Payload& payload) {
      std::int64_t& missing = missing_[payload.partition];
      if (payload.state != Payload::State::pending) {
        missing += payload.records;
        return;
      }
      // Of those without an answer, whatever is there.
      const IntervalSet& there = stored.records(host, payload.partition);
      for (const RecordRun& run : payload.runs) missing += there.count(run.first, run.first + run.count);
    });
    for (auto& [tp, records] : missing_) records -= stored.records(host, tp).size();
  }
  bool contains(TopicPartition tp) const { return missing_.find(tp)->second == 0; }

 private:
  PartitionMap<std::int64_t> missing_;  // more than there are where a record lies in several batches
};

// Records that no batch took along are stored only if the application sent them again.
std::int64_t judge_unsent(const std::vector<UnsentRecords>& all, HostIndex producer, const StoredRecords& stored,
                          ProducerVerdict& result) {
  std::int64_t gone = 0;
  for (const UnsentRecords& one : all) {
    std::int64_t there = 0;
    if (const auto of = stored.producers().find(producer); of != stored.producers().end())
      for (const auto& [tp, at] : of->second) there += at.records.count(one.first, one.first + one.count);
    result.by_partition[one.partition].lost_unacked.add(one.at, std::max<std::int64_t>(0, one.count - there));
    gone += std::max<std::int64_t>(0, one.count - there);
  }
  return gone;
}

// What lies in the buffer of a process that runs at the end.
std::vector<UnsentRecords> still_queued(const View& view, HostIndex host) {
  std::vector<UnsentRecords> all;
  if (const core::Producer* producer = view.host(host).producer())
    producer->each_unsent([&](TopicPartition tp, const RecordRun& run) {
      all.push_back({tp, run.first, run.count, run.handed_over, view.now(), ErrorCode::NONE});
    });
  return all;
}

}  // namespace

void judge_lost(const View& view, Verdict& verdict, const StoredRecords& stored) {
  for (const auto& [host, producer] : view.history().producers()) {
    ProducerVerdict& result = verdict.producers[host];
    const Complete complete{producer, host, stored};
    producer.payloads.each([&, who = host, &of = producer](PayloadId id, const Payload& payload) {
      if (payload.superseded) return;
      if (payload.state != Payload::State::pending && complete.contains(payload.partition)) return;
      const Host& at = view.host(who);
      const bool runs = at.producer() != nullptr && id.client == at.node.value();
      check_payload(payload, of.removed.contains(id), runs, stored.records(who, payload.partition),
                    compacted_of(of, payload.partition), result);
    });
    judge_unsent(producer.unsent, host, stored, result);
    result.under_way += judge_unsent(still_queued(view, host), host, stored, result);
  }
}

}  // namespace kafkasim::sim
