// Sets a FlowRecorder up, and adds what is known only at the end: the lost, failed and unanswered records.
#include <algorithm>
#include <utility>

#include "core/base/stable_order.hpp"
#include "core/client/producer.hpp"
#include "sim/record/recorder/flow/flow_marks.hpp"
#include "sim/record/recorder/flow/flow_recorder.hpp"
#include "sim/run/check/stuck_records.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/history/outside_history.hpp"
#include "sim/run/progress/omitted_load.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

// A picture is about 1,000 points wide, and a chart of the summary 60 characters. Many clients get fewer intervals,
// which limits the memory.
std::int64_t flow_resolution(const Scenario& scenario) {
  const std::int64_t clients = std::ssize(scenario.consumers) + std::ssize(scenario.producers) + 1;
  return std::clamp<std::int64_t>(50'000 / clients, 100, 1000);
}

// The records of a run from its `from`-th to before its `to`-th.
RecordRun part_of_run(RecordRun run, std::int64_t from, std::int64_t to) {
  run.pass(static_cast<std::int32_t>(from));
  run.count = static_cast<std::int32_t>(to - from);
  return run;
}

// The parts of a run whose indices are in the set.
RecordRuns parts_in_set(const RecordRun& run, const IntervalSet& indices) {
  RecordRuns parts;
  std::int64_t next = run.first;
  const auto skip = [&](std::int64_t from, std::int64_t to) {
    if (next < from) parts.push_back(part_of_run(run, next - run.first, from - run.first));
    next = to;
  };
  each_gap(indices, run.first, run.first + run.count, skip);
  skip(run.first + run.count, 0);
  return parts;
}

// A fault also delays the records that are in flight, so their row must not reach further back than they do.
std::vector<Instant> cuts_before_faults(const View& view, const FaultSeries& faults) {
  constexpr Duration kInFlight = 20ms;
  constexpr std::size_t kMaxCuts = 100;
  std::vector<Instant> cuts;
  for (std::size_t entry = 0; entry < view.scenario().timeline.size(); ++entry)
    for (const FaultSeries::Application& application : faults.applications(view, entry))
      if (cuts.size() < kMaxCuts) cuts.push_back(application.start - kInFlight);
  return cuts;
}

bool has_real_reader(const View& view, TopicPartition tp) {
  return view.outside() != nullptr && std::ranges::any_of(view.outside()->outlines, [tp](const auto& group) {
           return group.second.first_offsets.contains(tp);
         });
}

// A producer with an endless rate stops with the traffic, even if it was blocked or down before. Pipelines go on.
Instant planned_traffic_end(const View& view, Instant last_send) {
  if (last_send < kStart) return kNever;
  if (!view.scenario().duration) return last_send;
  const Instant end = std::min(view.timeline().traffic_end, view.now());
  for (const ProducerSpec& producer : view.scenario().producers)
    if (producer.rate.kind != RateSpec::Kind::none && !producer.count && !producer.stop) return end;
  return std::min(last_send, end);
}

}  // namespace

FlowRecorder::FlowRecorder(const World& world, const FileChoice& range)
    : range_{range},
      resolution_{flow_resolution(world.scenario())},
      planned_{world.scenario().duration.value_or(Duration{})} {
  if (range_.to == kNever) range_.to = kStart + planned_;
  next_ = next_edge(kStart);
  first_processed = &processed_;
  for (const GroupSpec& group : world.scenario().consumers) clients_.push_back({{group.name, true}});
  for (const auto& [host, history] : world.history.producers()) {
    const std::string name = without_instance(world.hosts[host].name);
    if (clients_.empty() || clients_.back().flow.is_group || clients_.back().flow.name != name)
      clients_.push_back({{name, false, true}});
    senders_[host].client = clients_.size() - 1;
  }
}

FlowRecorder::~FlowRecorder() = default;

// After the planned duration the intervals grow with the time, so their number grows only with its logarithm.
Instant FlowRecorder::next_edge(Instant last) const {
  const Duration elapsed = last - kStart;
  const Duration usual = std::max<Duration>(1ms, (elapsed < planned_ ? planned_ : elapsed * 4) / resolution_);
  if (last < range_.from) return std::min(later(last, usual), range_.from);
  if (last >= range_.to) return later(last, usual);
  return std::min(range_.to, later(last, std::clamp<Duration>((range_.to - range_.from) / resolution_, 1us, usual)));
}

std::vector<FlowRecorder::Reader>& FlowRecorder::add_readers(const World& world, TopicPartition tp) {
  std::vector<Reader>& readers = readers_[tp];
  const std::string& topic = View{world}.names().topic(tp.topic);
  for (std::size_t group = 0; group < world.scenario().consumers.size(); ++group) {
    const GroupSpec& spec = world.scenario().consumers[group];
    bool reads = std::ranges::contains(spec.topics, topic);
    for (const AssignedPartition& assigned : spec.assign)
      reads = reads || (assigned.partition == tp.partition && assigned.topic == topic);
    if (reads) readers.push_back({group});
  }
  return readers;
}

// `position` is that of the run's first record, or -1 if the run was in no batch.
void FlowRecorder::add_fate(const World& world, HostIndex host, TopicPartition tp, const RecordRun& run,
                            std::int64_t position, Fate fate) {
  using enum FlowInterval::Count;
  static const IntervalSet kNoRecords;
  const ProducerDriver* driver = View{world}.producer_driver(host);
  const bool is_resent = fate.change == became_failed && driver != nullptr &&
                         world.scenario().producers[driver->spec].on_failure == OnSendFailure::resend;
  const auto count = [&](FlowCounts& client, const IntervalSet& delivered) {
    auto& then = client.intervals[interval_at(fate.at)].counts;
    if (fate.change != became_lost) add(client, run, sent);
    if (fate.change != became_lost && fate.at != kNever) then[left_producer] += run.count;
    const bool is_replaced = is_resent && client.flow.is_group;
    client.partitions.insert(tp);
    if (fate.change != became_dropped) (fate.change == became_lost ? client.with_lost : client.with_failed).insert(tp);
    if (fate.change != became_dropped)
      add(client, run, fate.change == became_lost ? lost : is_replaced ? resent : failed);
    each_gap(delivered, position, position + run.count, [&](std::int64_t from, std::int64_t to) {
      if (fate.at != kNever) then[is_replaced ? arrived : fate.change] += to - from;
      if (fate.change == became_dropped)
        (fate.at == kNever ? client.pending : client.dropped) += to - from;
      else if (client.flow.is_group || fate.change == became_failed)  // a lost record has a produce latency
        add(client, part_of_run(run, from - position, to - position), is_replaced ? replaced : explained);
    });
  };
  count(clients_[senders_.at(host).client], kNoRecords);
  for (Reader& reader : readers_of(world, tp))
    count(clients_[reader.group], position < 0 ? kNoRecords : reader.delivered[host]);
}

void FlowRecorder::add_batch_outcome(const World& world, HostIndex host, PayloadId id, const Verdict& verdict) {
  const Payload& payload = *world.history.payload(id);
  const ProducerVerdict& judged = verdict.producers.at(host);
  Fate fate{FlowInterval::became_failed, payload.done};
  if (payload.state == Payload::State::pending) {
    const bool runs = world.hosts[host].producer() != nullptr && id.client == world.hosts[host].node.value();
    fate = {FlowInterval::became_dropped, runs ? kNever : std::max(payload.closed, last_seen_[id.client])};
  }
  std::int64_t position = payload.position;
  for (const RecordRun& run : payload.runs) {
    if (payload.state == Payload::State::acked) {
      for (const RecordRun& part : parts_in_set(run, judged.lost_records))
        add_fate(world, host, payload.partition, part, position + part.first - run.first,
                 {FlowInterval::became_lost, payload.done});
    } else if (!world.history.producer(host)->outside) {  // requests do not show which records have failed
      add_fate(world, host, payload.partition, run, position, fate);
    }
    for (const RecordRun& part : parts_in_set(run, judged.duplicated_records)) {
      add(clients_[senders_.at(host).client], part, FlowInterval::duplicated);
      for (const Reader& reader : readers_of(world, payload.partition))
        add(clients_[reader.group], part, FlowInterval::duplicated);
    }
    position += run.count;
  }
}

void FlowRecorder::add_outcomes(const World& world, HostIndex host, const Verdict& verdict) {
  const ProducerHistory& history = *world.history.producer(host);
  const ProducerVerdict& judged = verdict.producers.at(host);
  if (history.counts.sent != history.counts.acked || !judged.lost_records.empty() || !judged.duplicated_records.empty())
    for (const PayloadId id : unusual_batches(history, judged)) add_batch_outcome(world, host, id, verdict);
  for (const UnsentRecords& unsent : history.unsent)
    add_fate(world, host, unsent.partition,
             {.count = static_cast<std::int32_t>(unsent.count), .handed_over = unsent.since, .spacing = unsent.spacing},
             -1,
             {unsent.error == ErrorCode::NONE ? FlowInterval::became_dropped : FlowInterval::became_failed, unsent.at});
  if (const core::Producer* producer = world.hosts[host].producer())
    producer->each_unsent([&](TopicPartition tp, const RecordRun& run) {
      add_fate(world, host, tp, run, -1, {FlowInterval::became_dropped, kNever});
    });
  FlowCounts& own = clients_[senders_.at(host).client];
  const ProducerDriver* driver = View{world}.producer_driver(host);
  const bool forwards = driver != nullptr && driver->member;
  const bool blocks = senders_.at(host).blocked_ns > 0 || own.total(FlowInterval::behind_send) > 0;
  own.copies += judged.all.duplicated.total();
  std::vector<std::size_t> partitions(world.scenario().consumers.size());  // that each group has in common with it
  for (const auto& [tp, records] : judged.by_partition) {
    own.flow.consumed = own.flow.consumed && (!readers_of(world, tp).empty() || has_real_reader(View{world}, tp));
    own.partitions.insert(tp);
    for (const Reader& reader : readers_of(world, tp)) {
      clients_[reader.group].partitions.insert(tp);
      clients_[reader.group].copies += records.duplicated.total();
      if (forwards) clients_[reader.group].flow.note = {"flow.from-forwarding"};
      if (++partitions[reader.group] < judged.by_partition.size() || !blocks) continue;
      // A group that reads all of these records also waits for a blocked call.
      for (std::size_t i = 0; i < edges_.size(); ++i)
        for (const auto count : {FlowInterval::blocked_ns, FlowInterval::behind_send}) {
          std::int64_t& of_group = clients_[reader.group].intervals[i].counts[count];
          of_group = std::max(of_group, own.intervals[i].counts[count]);
        }
    }
  }
}

void FlowRecorder::add_omitted_load(const View& view, const FlowGrid& grid) {
  for (const auto& period : view.omitted()->periods) {
    for (std::size_t group = 0; group < period->load.groups.size(); ++group)
      if (const ClientLoad& load = period->load.groups[group]; load.records > 0)
        add_omitted_records(grid, *period, load, omitted_until(view), clients_[group]);
    for (const auto& [host, load] : period->load.producers)
      add_omitted_records(grid, *period, load, omitted_until(view), clients_[senders_.at(host).client]);
  }
}

Flows FlowRecorder::finish(const World& world, const Verdict& verdict, const LagMeter& lag, const SeriesTable& series,
                           const FaultSeries& faults) {
  const View view{world};
  add_processed(world);
  sample(view);
  for (const auto& [host, sender] : senders_) add_outcomes(world, host, verdict);
  FlowGrid grid{edges_, range_.from < range_.to ? range_.to - range_.from : std::max(last_send_, kStart) - kStart};
  grid.edges.push_back(std::max(world.now(), edges_.back() + 1ns));
  if (view.omitted() != nullptr) add_omitted_load(view, grid);
  std::vector<Instant> cuts = cuts_before_faults(view, faults);
  std::vector<std::span<const SeriesPoint>> lag_peaks;  // the first columns are those of the groups, in their order
  for (const SeriesColumn& column : series.columns)
    if (column.kind == SeriesKind::lag) lag_peaks.emplace_back(column.extremes);
  if (range_.from < range_.to) cuts.insert(cuts.end(), {range_.from, range_.to});
  Flows flows{{}, planned_traffic_end(view, last_send_)};
  for (std::size_t i = 0; i < clients_.size(); ++i) {
    Flow& flow = clients_[i].flow;
    add_flow_marks(view, verdict, grid, clients_[i]);
    std::vector<Instant> own_cuts = cuts;
    for (const FlowMark& mark : flow.marks) own_cuts.append_range(mark.edges);
    const Instant started = flow.is_group ? lag.start_ups().group(i).completed : kNever;
    own_cuts.push_back(started);
    flow.latency = latency_rows(grid, clients_[i], std::move(own_cuts));
    for (const LatencyRow& row : flow.latency)
      if (row.slowest_arrived != kNeverArrives && (started >= flow.latency.back().to || row.to > started))
        flow.slowest = std::max(flow.slowest, row.slowest_arrived);
    flow.waiting = waiting_rows(grid, clients_[i], flow.is_group ? lag_peaks[i] : std::span<const SeriesPoint>{});
    // A group that has failed over has no simulated application.
    const bool has_application = flow.is_group && !world.scenario().mirror;
    // The counts of the intervals have only those waiting records that poll() has not returned.
    const Instant stuck = has_application ? stuck_since(view, verdict, flow.name) : kNever;
    if (stuck != kNever) clients_[i].intervals[interval_at(stuck)].to_process.add(stuck, grid.edges.back());
    const bool processes =
        has_application && (stuck != kNever || view.history().group(flow.name)->time_to_processed.slowest() != nullptr);
    const auto& last = flow.waiting.back().records;
    flow.age = age_line(grid, clients_[i], processes ? &FlowInterval::to_process : &FlowInterval::to_arrive,
                        last[WaitingRow::in_producer] + last[WaitingRow::in_log] == 0);
    if (flow.is_group) {
      flow.age_until = processes ? "processed" : "delivered";
      flow.committed_lag_gaps = lag.gaps(i);
    }
    flows.clients.push_back(std::move(flow));
  }
  add_real_groups(view, flows);
  stable_order(flows.clients, [](const Flow& a, const Flow& b) {
    return a.harmed != b.harmed ? a.harmed > b.harmed : a.slowest > b.slowest;
  });
  return flows;
}

}  // namespace kafkasim::sim
