#include "sim/run/check/outside.hpp"

#include <algorithm>
#include <map>

#include "core/log/log.hpp"
#include "core/replication/partition.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/progress/progress.hpp"

namespace kafkasim::sim {
namespace {

const IntervalSet& offsets_of_epoch(const OffsetsByEpoch& offsets, LeaderEpoch epoch) {
  static const IntervalSet kNone;
  const auto found = offsets.find(epoch);
  return found == offsets.end() ? kNone : found->second;
}

OffsetsByEpoch records_between(const core::Log& log, std::int64_t from, std::int64_t to) {
  OffsetsByEpoch records;
  for (const Batch& batch : log.batches()) {
    if (batch.kind == Batch::Kind::control || log.was_aborted(batch)) continue;
    for (const OffsetRun& run : batch.runs()) {
      const std::int64_t begin = std::max({from, log.log_start().value(), batch.base_offset.value() + run.first});
      const std::int64_t end = std::min(to, batch.base_offset.value() + run.end());
      if (begin < end) records[batch.leader_epoch].insert(begin, end);
    }
  }
  return records;
}

void check_commits(const OutsideLogFacts& facts, const OutsideReading& reading, OutsideGroupVerdict& verdict) {
  for (const auto& [epoch, offsets] : facts.passed) {
    const IntervalSet& fetched = offsets_of_epoch(reading.fetched, epoch);
    for (const auto& [begin, end] : offsets.intervals()) {
      *verdict.skipped += end - begin - fetched.count(begin, end);
      each_gap(offsets_of_epoch(reading.processed, epoch), begin, end,
               [&](std::int64_t first, std::int64_t last) { *verdict.unprocessed += fetched.count(first, last); });
    }
  }
}

// The records of an epoch end where the log's next epoch begins. Fetched offsets above that were truncated.
std::int64_t fetched_and_lost(const core::Log& log, const OutsideReading& reading) {
  std::int64_t records = 0;
  for (const auto& [epoch, offsets] : reading.fetched) {
    const EpochEndOffset kept = log.end_offset_for(epoch);
    const Offset end = kept.epoch == epoch ? std::max(kept.end_offset, log.log_start()) : log.log_start();
    if (end.value() < offsets.end_value()) records += offsets.count(end.value(), offsets.end_value());
  }
  return records;
}

}  // namespace

std::optional<OutsideLogFacts> outside_log_facts(const View& view, GroupId group, const OutsideLog& read) {
  const auto [tp, incarnation] = read;
  const OutsideReading& reading = view.outside()->groups.at(group).partitions.at(read);
  if (view.metadata().incarnations.of(tp.topic) != incarnation) return reading.before_deletion;
  const core::Log* log = authoritative_log(view, tp);
  if (log == nullptr) return std::nullopt;
  // The coordinator also knows the offsets that transactions have committed.
  const Offset committed = GroupProgress{view, group}.committed(tp);
  return OutsideLogFacts{
      records_between(*log, reading.began, (committed.known() ? committed : reading.committed).value()),
      fetched_and_lost(*log, reading)};
}

OutsideGroupVerdict judge_outside_group(const View& view, GroupId group, std::optional<OutsideLog> only) {
  bool has_all_logs = true;
  OutsideGroupVerdict verdict{0, 0, 0, 0, 0, 0, 0};
  const OutsideGroup& history = view.outside()->groups.at(group);
  for (auto at = only ? history.partitions.lower_bound(*only) : history.partitions.begin();
       at != history.partitions.end() && (!only || at->first == *only); ++at) {
    const auto& [read, reading] = *at;
    *verdict.fetched += reading.fetches;
    *verdict.refetched += reading.refetches;
    *verdict.processed += reading.witnessed;
    *verdict.processed_again += reading.witnessed_again;
    const std::optional<OutsideLogFacts> facts = outside_log_facts(view, group, read);
    has_all_logs = has_all_logs && facts;
    if (!facts) continue;
    check_commits(*facts, reading, verdict);
    *verdict.fetched_and_lost += facts->fetched_and_lost;
  }
  if (!has_all_logs) verdict.skipped = verdict.unprocessed = verdict.fetched_and_lost = std::nullopt;
  if (history.shared_fetches) {
    verdict.fetched = verdict.refetched = verdict.skipped = std::nullopt;
    // The fetches of another reader can only raise these two.
    for (std::optional<std::int64_t>* bound : {&verdict.unprocessed, &verdict.fetched_and_lost})
      if (*bound != 0) bound->reset();
  }
  if (history.shared_witness || !view.outside()->has_witness)
    verdict.processed = verdict.processed_again = verdict.unprocessed = std::nullopt;
  return verdict;
}

void judge_outside_order(const View& view, Verdict& verdict) {
  const OutsideHistory* outside = view.outside();
  if (outside == nullptr) return;
  for (const auto& [host, application] : outside->applications)
    for (auto& [tp, records] : verdict.producers.at(host).by_partition) {
      const core::Log* log = authoritative_log(view, tp);
      if (records.reordered.total() == 0 || log == nullptr) continue;
      std::map<std::int32_t, StoredRecords> by_producer;
      for (const Batch& batch : log->batches())
        if (view.history().producer_of(batch.payload) == host && batch.next_offset() > log->log_start())
          by_producer[outside->producer_of(outside->batches.at(batch.payload).connection)].add(
              tp, host, batch, *view.history().payload(batch.payload));
      records.reordered = DatedCount::sum([&, who = host, where = tp](auto&& visit) {
        for (const auto& [producer, stored] : by_producer) visit(stored.producers().at(who).at(where).reordered);
      });
    }
}

}  // namespace kafkasim::sim
