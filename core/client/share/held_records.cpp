#include "core/client/share/held_records.hpp"

#include <algorithm>
#include <iterator>

namespace kafkasim::core::share {
namespace {

using HeldRun = HeldRecords::Run;
using HeldRuns = HeldRecords::Runs;

// Makes `offset` the first offset of a run, and returns the first run at or after it.
HeldRuns::iterator split_runs(HeldRuns& runs, TopicPartition partition, Offset offset) {
  const auto next = runs.lower_bound({partition, offset});
  if (next == runs.begin()) return next;
  HeldRun& head = std::prev(next)->second;
  if (head.records.partition != partition || head.records.first + head.records.count <= offset) return next;
  HeldRun tail = head;
  head.records.count = static_cast<std::int32_t>(offset - head.records.first);
  tail.records.first = offset;
  tail.records.skip += head.records.count;
  tail.records.count -= head.records.count;
  return runs.emplace_hint(next, std::pair{partition, offset}, std::move(tail));
}

// Removes and returns the offsets from `first` up to `end`.
HeldRuns extract_runs(HeldRuns& runs, TopicPartition partition, Offset first, Offset end) {
  split_runs(runs, partition, end);
  HeldRuns extracted;
  for (auto at = split_runs(runs, partition, first); at != runs.end() && at->first < std::pair{partition, end};)
    extracted.insert(runs.extract(at++));
  return extracted;
}

// After a change of leader or the expiry of a lock, the consumer may receive an offset that it already holds.
void put_run(HeldRuns& runs, HeldRun run) {
  const std::pair key{run.records.partition, run.records.first};
  extract_runs(runs, key.first, key.second, key.second + run.records.count);
  runs.emplace(key, std::move(run));
}

std::int64_t offsets_in(const HeldRuns& runs) {
  std::int64_t count = 0;
  for (const auto& [key, run] : runs) count += run.records.count;
  return count;
}

}  // namespace

void add_acknowledgement(std::vector<AcknowledgementBatch>& batches, const AcknowledgementBatch& batch) {
  if (!batches.empty() && batches.back().last + 1 == batch.first && batches.back().type == batch.type) {
    batches.back().last = batch.last;
    return;
  }
  if (batches.empty() || batches.back().last < batch.first) return batches.push_back(batch);
  std::vector<AcknowledgementBatch> merged;
  for (const AcknowledgementBatch& old : batches)
    if (old.first < batch.first) merged.push_back({old.first, std::min(old.last, batch.first - 1), old.type});
  merged.push_back(batch);
  for (const AcknowledgementBatch& old : batches)
    if (old.last > batch.last) merged.push_back({std::max(old.first, batch.last + 1), old.last, old.type});
  batches = std::move(merged);
}

void HeldRecords::add_fetched(NodeId node, const ShareFetchResponse::Partition& fetched) {
  const std::span<const SharedBatch> batches = fetched.records.shared();
  auto first_batch = batches.begin();
  for (const ShareStateBatch& acquired : fetched.acquired) {
    Offset next = acquired.first;
    const auto add_up_to = [&](Offset end, const SharedBatch& batch) {
      end = std::min(end, acquired.last + 1);
      if (end <= next) return;
      const auto skip = static_cast<std::int32_t>(batch ? next - batch->base_offset : 0);
      const auto count = static_cast<std::int32_t>(end - next);
      buffer_.push_back({node, {fetched.partition, next, count, skip, batch, acquired.delivery_count}});
      next = end;
    };
    while (first_batch != batches.end() && (*first_batch)->last_offset() < next) ++first_batch;
    for (auto batch = first_batch; batch != batches.end() && (*batch)->base_offset <= acquired.last; ++batch) {
      if ((*batch)->kind == Batch::Kind::control) continue;
      for (const OffsetRun& run : (*batch)->runs()) {
        add_up_to((*batch)->base_offset + run.first, {});
        add_up_to((*batch)->base_offset + run.end(), *batch);
      }
    }
    add_up_to(acquired.last + 1, {});
  }
}

void HeldRecords::collect(std::int32_t max_records) {
  std::int64_t count = 0;
  for (const Batch* current = nullptr; !buffer_.empty(); buffer_.pop_front()) {
    HeldRun& run = buffer_.front();
    if (!run.records.batch) {
      run.type = AcknowledgeType::gap;
      put_run(acknowledged_, std::move(run));
      continue;
    }
    if (count >= max_records && &*run.records.batch != current) return;
    current = &*run.records.batch;
    count += run.records.count;
    put_run(unacknowledged_, std::move(run));
  }
}

bool HeldRecords::acknowledge(TopicPartition partition, Offset first, std::int32_t count, AcknowledgeType type) {
  HeldRuns fresh = extract_runs(unacknowledged_, partition, first, first + count);
  HeldRuns repeated = extract_runs(acknowledged_, partition, first, first + count);
  const bool in_flight = offsets_in(fresh) + offsets_in(repeated) == count;
  if (in_flight) {
    repeated.merge(fresh);
    for (auto& [key, run] : repeated) run.type = type;
  }
  unacknowledged_.merge(fresh);
  acknowledged_.merge(repeated);
  return in_flight;
}

void HeldRecords::accept_all() {
  for (auto& [key, run] : std::exchange(unacknowledged_, {})) {
    run.type = AcknowledgeType::accept;
    put_run(acknowledged_, std::move(run));
  }
}

Acknowledgements HeldRecords::take_acknowledgements() {
  Acknowledgements result;
  for (auto& [key, run] : std::exchange(acknowledged_, {})) {
    const auto [partition, first] = key;
    add_acknowledgement(result[run.node][partition], {first, first + (run.records.count - 1), run.type});
    if (run.type == AcknowledgeType::renew) put_run(renewing_, std::move(run));
  }
  return result;
}

void HeldRecords::on_completed(const ShareAcknowledgementsCompleted& completed) {
  for (const AcknowledgementBatch& batch : completed.batches)
    for (auto& [key, run] : extract_runs(renewing_, completed.partition, batch.first, batch.last + 1))
      if (batch.type == AcknowledgeType::renew && completed.error == ErrorCode::NONE) put_run(renewed_, std::move(run));
}

void HeldRecords::take_renewed() {
  for (auto& [key, run] : std::exchange(renewed_, {})) put_run(unacknowledged_, std::move(run));
}

std::vector<PolledRecords> HeldRecords::unacknowledged() const {
  std::vector<PolledRecords> records;
  records.reserve(unacknowledged_.size());
  for (const auto& [key, run] : unacknowledged_) records.push_back(run.records);
  return records;
}

std::vector<PayloadId> HeldRecords::payloads() const {
  std::vector<PayloadId> ids;
  const auto add = [&](const HeldRun& run) {
    if (run.records.batch) ids.push_back(run.records.batch->payload);
  };
  for (const HeldRun& run : buffer_) add(run);
  for (const HeldRuns* runs : {&unacknowledged_, &acknowledged_, &renewing_, &renewed_})
    for (const auto& [key, run] : *runs) add(run);
  return ids;
}

}  // namespace kafkasim::core::share
