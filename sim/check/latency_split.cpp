#include "sim/check/latency_split.hpp"

#include <algorithm>

#include "core/base/invariant.hpp"
#include "sim/check/history.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::string_view kPartNames[kLatencyParts] = {"client_queue", "retries",     "network",  "broker_queue",
                                                        "append",       "replication", "purgatory"};

Duration& part(LatencyParts& parts, LatencyPart which) { return parts[static_cast<std::size_t>(which)]; }

}  // namespace

std::string_view name(LatencyPart which) { return kPartNames[static_cast<std::size_t>(which)]; }

void LatencySplits::on(HostIndex, const BatchSent& note, Instant now, History& history) {
  if (Payload* const batch = history.open_batch(note.payload))
    batch->way = {.first_sent = std::min(batch->way.first_sent, now), .sent = now};
}

void LatencySplits::note_served(const Envelope& request, Instant now, History& history) {
  const auto* produce = std::get_if<ProduceRequest>(&std::get<Request>(request.body));
  if (produce == nullptr) return;
  for (const ProduceRequest::Partition& one : produce->partitions) {
    Payload* const batch = history.open_batch(one.batch.payload);
    if (batch == nullptr) continue;
    batch->way.arrived = request.arrived;
    batch->way.began = request.began;
    batch->way.served = now;
    batch->awaits_replicas = produce->acks == Acks::all;
    if (produce->acks != Acks::none)
      requests_.emplace(std::pair{request.connection, request.correlation}, one.batch.payload);
  }
}

void LatencySplits::note_replied(ConnectionId connection, Correlation correlation, Instant now, History& history) {
  const auto [begin, end] = requests_.equal_range({connection, correlation});
  for (auto one = begin; one != end; ++one)
    if (Payload* const batch = history.open_batch(one->second)) batch->way.replied = now;
  requests_.erase(begin, end);
}

void LatencySplits::on(HostIndex who, const LogAppended& note, Instant, History& history) {
  if (note.payload == PayloadId{}) return;
  if (const Payload* const batch = history.open_batch(note.payload); batch != nullptr && batch->awaits_replicas)
    appended_[who][note.partition].push_back({note.to, note.payload});
}

void LatencySplits::on(HostIndex who, const HighWatermarkMoved& note, Instant now, History& history) {
  const auto leader = appended_.find(who);
  if (leader == appended_.end()) return;
  const auto found = leader->second.find(note.partition);
  if (found == leader->second.end()) return;
  Ring<Waiting>& waiting = found->second;
  for (; !waiting.empty() && waiting.front().to <= note.to; waiting.pop_front())
    if (Payload* const batch = history.open_batch(waiting.front().payload)) batch->way.committed = now;
}

// Another leadership: what was appended before is not this leader's to complete.
void LatencySplits::on(HostIndex who, const BecameLeader& note, Instant, History&) {
  appended_[who].erase(note.partition);
}
void LatencySplits::on(HostIndex who, const BecameFollower& note, Instant, History&) {
  appended_[who].erase(note.partition);
}

// Stages of an earlier attempt that was served late are clamped into the way of the last one: the sum stays exact.
void LatencySplits::on(HostIndex who, const BatchAcked& note, Instant now, History& history) {
  const Payload* payload = history.payload(note.payload);
  INVARIANT(payload != nullptr, "the history knows a batch that is acknowledged");
  const RecordRuns& runs = payload->runs;
  const BatchWay& at = payload->way;
  const auto stage = [&](Instant instant, Instant after, Instant before) {
    return instant == kNever ? before : std::clamp(instant, after, before);
  };
  const Instant first = stage(at.first_sent, runs.front().handed_over, now);
  const Instant sent = stage(at.sent, first, now);
  LatencyParts parts{};
  part(parts, LatencyPart::client_queue) = first - runs.front().handed_over;
  part(parts, LatencyPart::retries) = sent - first;
  if (at.served == kNever) {
    part(parts, LatencyPart::network) = now - sent;
  } else {
    const Instant arrived = stage(at.arrived, sent, now);
    const Instant began = stage(at.began, arrived, now);
    const Instant served = stage(at.served, began, now);
    const Instant replied = stage(at.replied, served, now);
    const Instant committed = stage(at.committed, served, replied);
    part(parts, LatencyPart::network) = (arrived - sent) + (now - replied);
    part(parts, LatencyPart::broker_queue) = began - arrived;
    part(parts, LatencyPart::append) = served - began;
    part(parts, LatencyPart::replication) = committed - served;
    part(parts, LatencyPart::purgatory) = replied - committed;
  }
  auto& sums = producers_[who].parts;
  for (const RecordRun& run : runs) sums[0].add_run(first - run.handed_over, run.spacing, run.count);
  for (std::size_t i = 1; i < kLatencyParts; ++i) sums[i].add(parts[i], payload->records);
  last_ = {note.payload, parts, payload->records};
}

}  // namespace kafkasim::sim
