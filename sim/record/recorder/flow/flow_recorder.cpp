#include "sim/record/recorder/flow/flow_recorder.hpp"

#include <algorithm>
#include <utility>

#include "sim/run/check/verdict.hpp"
#include "sim/run/progress/lag_sum.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {
namespace {

bool resends_pending_records(const World& world, HostIndex producer) {
  const ProducerDriver* driver = View{world}.producer_driver(producer);
  return driver != nullptr && world.scenario().producers[driver->spec].resend_after;
}

}  // namespace

std::size_t FlowRecorder::interval_at(Instant at) const {
  if (at >= edges_.back()) return edges_.size() - 1;
  return static_cast<std::size_t>(std::upper_bound(edges_.begin() + 1, edges_.end(), at) - edges_.begin() - 1);
}

void FlowRecorder::add(FlowCounts& client, RecordRun run, FlowInterval::Count count, Instant arrival,
                       const LateSends* late) {
  const Instant last = run.timestamp(run.count - 1);
  last_send_ = std::max(last_send_, last);
  while (run.count > 0) {
    const std::size_t i = interval_at(run.handed_over);
    const bool is_split = i + 1 < edges_.size() && last >= edges_[i + 1];
    const auto part =
        is_split ? static_cast<std::int32_t>((edges_[i + 1] - run.handed_over - 1ns) / run.spacing + 1) : run.count;
    if (arrival != kNever) {
      client.intervals[i].latencies.add_run(arrival - run.handed_over, run.spacing, part);
      client.intervals[i].to_arrive.add(late->due_time(run.first, run.handed_over), arrival);
    }
    (arrival == kNever ? client.intervals[i] : client.intervals.back()).counts[count] += part;
    run.pass(part);
  }
}

std::vector<FlowRecorder::Reader>& FlowRecorder::readers_of(const World& world, TopicPartition tp) {
  const auto found = readers_.find(tp);
  return found != readers_.end() ? found->second : add_readers(world, tp);
}

// Within a run of records, the wait grows or falls evenly, so the slowest record of an interval is its first or last.
void FlowRecorder::add_processed(const World& world) {
  for (const TimedRecords& records : processed_) {
    FlowCounts& client = clients_[View{world}.consumer_driver(records.member)->group];
    const LateSends& late = world.history.producer(records.producer)->late;
    for (std::int64_t first = 0, last = 0; first < records.count; first = last + 1) {
      const Instant sent = records.sent + records.send_spacing * first;
      const std::size_t i = interval_at(sent);
      last = records.count - 1;
      if (i + 1 < edges_.size() && records.send_spacing > Duration{})
        last = std::min(last, first + (edges_[i + 1] - sent - 1ns) / records.send_spacing);
      for (const std::int64_t k : {first, last})
        client.intervals[i].to_process.add(late.due_time(records.number + k, records.sent + records.send_spacing * k),
                                           records.reached + records.spacing * k);
    }
  }
  processed_.clear();
}

void FlowRecorder::executing(const World& world, std::uint64_t /*number*/, const Event& event) {
  if (!processed_.empty()) add_processed(world);
  for (; next_ <= event.at; next_ = next_edge(next_)) {
    sample(View{world, next_ - 1ns});
    edges_.push_back(next_);
    for (FlowCounts& client : clients_) client.intervals.emplace_back();
  }
}

// The other records are counted at the end of the run, because the history keeps them.
void FlowRecorder::noted(const World& world, HostIndex producer, const Note& note) {
  const Payload* payload = world.history.payload(get<BatchAcked>(note).payload);
  if (payload == nullptr) return;
  const auto count = [&](FlowCounts& client) {
    for (const RecordRun& run : payload->runs) add(client, run, FlowInterval::sent);
    client.intervals.back().counts[FlowInterval::left_producer] += payload->records;
  };
  for (const Reader& reader : readers_of(world, payload->partition)) count(clients_[reader.group]);
  FlowCounts& client = clients_[senders_.at(producer).client];
  count(client);
  const LateSends& late = world.history.producer(producer)->late;
  for (const RecordRun& run : payload->runs) add(client, run, FlowInterval::arrived, world.now(), &late);
}

void FlowRecorder::poll_returned(const World& world, HostIndex member, const PollReturned& returned) {
  if (returned.records.empty()) return;
  const std::size_t group = View{world}.consumer_driver(member)->group;
  for (const PolledRecords& range : returned.records) {
    const Payload* payload = world.history.payload(range.batch->payload);
    std::vector<Reader>& readers = readers_of(world, range.partition);
    const auto reader =
        std::ranges::partition_point(readers, [group](const Reader& earlier) { return earlier.group < group; });
    if (payload == nullptr || reader == readers.end() || reader->group != group) continue;
    const HostIndex producer = world.history.producer_of(range.batch->payload).value_or(0);
    IntervalSet& delivered = reader->delivered[producer];
    const auto arrive = [&](const RecordRun& run) {
      add(clients_[group], run, FlowInterval::arrived, world.now(), &world.history.producer(producer)->late);
    };
    // As in the metrics, only the first copy that arrives has a latency.
    const auto arrive_once = [&](RecordRun run) {
      for (; run.count > 0; run.pass(1)) {
        RecordRun record = run;
        record.count = 1;
        if (clients_[group].received[producer].insert(run.first, run.first + 1) == 0) {
          arrive(record);
          continue;
        }
        add(clients_[group], record, FlowInterval::replaced);
        ++clients_[group].intervals.back().counts[FlowInterval::arrived];
      }
    };
    const bool has_copies = world.history.producer(producer)->may_resend && resends_pending_records(world, producer);
    const auto count = [&](std::int64_t from, std::int64_t to, bool is_first) {
      each_part(payload->runs, static_cast<std::int32_t>(from - payload->position),
                static_cast<std::int32_t>(to - from), [&](const RecordRun& run) {
                  if (!is_first) return add(clients_[group], run, FlowInterval::redelivered);
                  has_copies ? arrive_once(run) : arrive(run);
                });
    };
    const std::int64_t first = payload->position + range.skip, end = first + range.count;
    std::int64_t repeated = range.count;
    each_gap(delivered, first, end, [&](std::int64_t from, std::int64_t to) {
      count(from, to, true);
      repeated -= to - from;
    });
    delivered.insert(first, end);
    if (repeated == 0) continue;
    // A copy at another offset is a duplicate, and no redelivery.
    const auto& partitions = world.history.group(GroupId{static_cast<std::int32_t>(group)}).partitions;
    if (const auto at = partitions.find(range.partition);
        at != partitions.end() && at->second.handed_out.contains(range.first.value()))
      count(first, first + repeated, false);
  }
}

std::vector<PayloadId> FlowRecorder::unusual_batches(const ProducerHistory& history, const ProducerVerdict& judged) {
  std::vector<PayloadId> batches;
  history.payloads.each([&](PayloadId id, const Payload& payload) {
    bool is_unusual = payload.state != Payload::State::acked;
    for (const IntervalSet* records : {&judged.lost_records, &judged.duplicated_records})
      for (const RecordRun& run : payload.runs)
        is_unusual = is_unusual || (!records->empty() && records->count(run.first, run.first + run.count) > 0);
    if (is_unusual && !payload.superseded) batches.push_back(id);
  });
  return batches;
}

void FlowRecorder::sample(const View& view) {
  for (std::size_t group = 0; group < view.scenario().consumers.size(); ++group) {
    const GroupId id{static_cast<std::int32_t>(group)};
    auto& counts = clients_[group].intervals.back().counts;
    counts[FlowInterval::backlog] = lag_sum(view, id, LagKind::unprocessed).value_or(0);
    counts[FlowInterval::in_workers] = 0;
    for (const ConsumerDriver& member : view.members(id))
      if (member.member.workers.threads > 0) counts[FlowInterval::in_workers] += member.work.unprocessed;
  }
  sample_producers(view);
  if (view.outside() != nullptr) sample_real_groups(view);
}

void FlowRecorder::sample_producers(const View& view) {
  for (auto& [index, sender] : senders_) {
    const ProducerDriver* driver = view.producer_driver(index);
    if (driver == nullptr || view.host(index).producer() == nullptr) continue;
    last_seen_[view.host(index).node.value()] = view.now();
    const LatencyHistogram& ended = view.history().producer(index)->blocked;
    const bool is_in_send = driver->blocked && !driver->calling && driver->transaction.stands_until == kNever;
    const Duration open = is_in_send ? view.now() - driver->blocked_since : Duration{};
    const std::int64_t total = (ended.mean() * ended.count() + open).count();
    auto& counts = clients_[sender.client].intervals.back().counts;
    if (driver->blocked)
      counts[FlowInterval::behind_send] +=
          held_up(view.host(index), view.scenario().producers[driver->spec], *driver, view.now());
    std::int64_t& blocked = counts[FlowInterval::blocked_ns];
    blocked = std::max(
        blocked, std::min(total - std::exchange(sender.blocked_ns, total), (view.now() + 1ns - edges_.back()).count()));
  }
}

}  // namespace kafkasim::sim
