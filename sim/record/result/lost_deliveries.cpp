#include "sim/record/result/lost_deliveries.hpp"

#include "sim/run/check/verdict.hpp"
#include "sim/run/history/history.hpp"

namespace kafkasim::sim {

std::int64_t delivered_and_lost(const History& history, const Verdict& verdict, const GroupHistory& group) {
  std::int64_t records = 0;
  for (const auto& [host, judged] : verdict.producers) {
    if (judged.lost_records.empty()) continue;
    const ProducerHistory& producer = *history.producer(host);
    producer.payloads.each([&](PayloadId, const Payload& payload) {
      const auto partition = group.partitions.find(payload.partition);
      if (payload.state != Payload::State::acked || payload.superseded || partition == group.partitions.end()) return;
      std::int64_t position = payload.position;
      for (const RecordRun& run : payload.runs) {
        // These are the ids that History::identify() gives the records.
        const RecordId first = producer.may_resend ? record_id(IdScheme::number, host, run.first)
                                                   : record_id(IdScheme::position, host, position);
        const IntervalSet& delivered = group.records_like(partition->second, first).delivered;
        records += delivered.count(first, first + run.count);
        each_gap(judged.lost_records, run.first, run.first + run.count, [&](std::int64_t from, std::int64_t to) {
          records -= delivered.count(first + from - run.first, first + to - run.first);
        });
        position += run.count;
      }
    });
  }
  return records;
}

}  // namespace kafkasim::sim
