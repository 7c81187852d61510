#include "sim/analysis/causes/operations/failover_delays.hpp"

#include <algorithm>
#include <array>

#include "core/base/id_map.hpp"
#include "core/base/stable_order.hpp"
#include "sim/analysis/causes/waits/wait_steps.hpp"
#include "sim/record/recorder/activity.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/consumer_driver.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kMovedPollInterval = 10ms;  // of an idle member in the second cluster

// Without a fault, a record waits up to one round trip for the next fetch, and then for the response.
Duration usual_mirror_wait(const Analyzer& analyzer) { return 3 * analyzer.index.view.scenario().mirror->latency; }

// Whether the mirror's write before that of `run` was too full for the next batch.
bool follows_full_fetch(const TargetLog& log, const TargetRun& run, const MirrorSpec& spec) {
  const auto written_from = [&](Instant at) {
    return std::ranges::partition_point(log.runs, [at](const TargetRun& other) { return other.written < at; });
  };
  const auto first = written_from(run.written - 2 * spec.latency), own = written_from(run.written);
  std::int64_t bytes = own->batch->size_bytes;
  for (auto other = first; other != own; ++other)
    if (other == first || other->batch->base_offset != std::prev(other)->batch->base_offset)
      bytes += other->batch->size_bytes;
  return first != own && bytes > spec.fetch_bytes;
}

// Calls `use` with the position and the send time of each record whose age at `at` is within a tenth of `latency`.
template <class Use>
void each_with_latency(const Payload* payload, std::int32_t skip, std::int32_t count, Instant at, Duration latency,
                       const Use& use) {
  if (payload == nullptr) return;
  std::int32_t position = 0;
  each_part(payload->runs, skip, count, [&](const RecordRun& run) {
    for (std::int32_t i = 0; i < run.count; ++i, ++position)
      if (std::chrono::abs(at - run.timestamp(i) - latency) <= latency / 10) use(position, run.timestamp(i));
  });
}

}  // namespace

ImpairmentId mirror_fault(const Analyzer& analyzer, std::optional<HostIndex> peer, Instant from, Instant to) {
  const HostIndex mirror = analyzer.index.view.mirror()->host;
  const auto separates = [&](const std::pair<HostIndex, HostIndex>& link) {
    return (link.first == mirror && peer.value_or(link.second) == link.second) ||
           (link.second == mirror && peer.value_or(link.first) == link.first);
  };
  ImpairmentId found;
  for (std::size_t id = 0; id < analyzer.facts.impairments.size(); ++id) {
    const Impairment& fault = analyzer.facts.impairments[id];
    const bool cut = fault.kind == ImpairmentKind::partitioned && std::ranges::any_of(fault.links, separates);
    if ((cut || (is_process_outage(fault.kind) && fault.host == mirror)) && fault.begin.at <= to && fault.end.at > from)
      found = id;
  }
  return found;
}

Explanation explain_mirror_duplicates(const Analyzer& analyzer, Instant written) {
  Explanation explanation{.cause = Cause::mirror_resumed_from_saved_position};
  ImpairmentId stop;
  for (std::size_t i = 0; i < analyzer.facts.impairments.size(); ++i)
    if (const Impairment& fault = analyzer.facts.impairments[i];
        fault.host == analyzer.index.view.mirror()->host && fault.begin.at <= written &&
        (fault.kind == ImpairmentKind::crashed || fault.kind == ImpairmentKind::power_lost))
      stop = i;
  analyzer.cite(explanation, stop);
  Analyzer::cite(explanation,
                 {"failover.saved-position", {{"interval", analyzer.index.view.scenario().mirror->flush_interval}}});
  return explanation;
}

// Divides the ages of records among the steps on their way. The wait for the mirror counts only if the record arrived
// after the group had its partitions, because a faster mirror would not have helped otherwise.
class FailoverDelays::LatencyParts {
 public:
  LatencyParts(const FailoverDelays& delays, const Redeliveries& redeliveries)
      : delays_{delays}, analyzer_{delays.analyzer_}, client_{delays.client_}, redeliveries_{redeliveries} {}

  void add(const Transfer& transfer, std::int32_t position, Instant sent) {
    Instant reached = sent;
    const auto pass = [&](Step step, Instant until) {
      if (until <= reached) return;
      Part& part = parts_[static_cast<std::size_t>(step)];
      if (until - reached > part.until - part.from) part = {part.time, &transfer, position, reached, until};
      part.time += (until - reached) / 1us;
      reached = until;
    };
    const bool arrived_later = transfer.run->written > client_.resumed;
    const Instant start = client_.resumed - kMovedPollInterval - rebalance_delay();
    // An earlier failover would not have helped a group that starts after it.
    if (start > client_.at && client_.last_success == start && !arrived_later) pass(Step::start, start);
    if (position < transfer.known) pass(Step::redelivery, arrived_later ? transfer.run->written : client_.at);
    if (arrived_later) {
      pass(Step::producer, transfer.acked);
      pass(Step::mirror, transfer.run->written);
    }
    pass(Step::failover, client_.at);
    pass(Step::start, start);
    pass(Step::rebalance, client_.resumed - kMovedPollInterval);
    // A member polls in every interval unless it is busy.
    pass(transfer.delivered - transfer.readable > kMovedPollInterval ? Step::backlog : Step::poll, transfer.delivered);
  }

  Explanation explain() const {
    constexpr std::int64_t kShownPercent = 15, kDominantPercent = 85;
    std::int64_t total = 0;
    for (const Part& part : parts_) total += part.time;
    const auto percent = [&](std::size_t step) { return parts_[step].time * 100 / std::max<std::int64_t>(1, total); };
    std::vector<std::size_t> shown;
    for (std::size_t step = 0; step < parts_.size(); ++step)
      if (percent(step) >= kShownPercent) shown.push_back(step);
    stable_order(shown, [&](std::size_t a, std::size_t b) { return parts_[a].time > parts_[b].time; });
    Explanation explanation;
    for (const std::size_t step : shown) {
      Explanation part = explain_step(static_cast<Step>(step), parts_[step]);
      if (percent(step) >= kDominantPercent) return part;
      if (step == shown.front()) {
        explanation = std::move(part);
        continue;
      }
      part.cause = Cause::unknown;
      explanation.append(part);
    }
    return explanation;
  }

 private:
  enum class Step : std::uint8_t { redelivery, producer, mirror, failover, start, rebalance, backlog, poll, count };
  // The time of all records in one step, and the record that spent the longest time in it.
  struct Part {
    std::int64_t time = 0;  // microseconds
    const Transfer* transfer = nullptr;
    std::int32_t position = 0;
    Instant from{}, until{};
  };

  Duration rebalance_delay() const {
    return delays_.group_.prototype.config.group_protocol == GroupProtocol::consumer
               ? Duration{}
               : analyzer_.index.view.scenario().cluster.config.group_initial_rebalance_delay;
  }

  Explanation explain_step(Step step, const Part& part) const {
    switch (step) {
      case Step::redelivery:
        return explain_redelivery(part);
      case Step::producer:
        return {.steps = {{part.transfer->remote ? "failover.waited-for-ack" : "failover.estimate"}}};
      case Step::mirror:
        return delays_.explain_mirror_wait(*part.transfer);
      case Step::failover:
        return explain_wait_for_failover(part);
      case Step::start:
        return {.cause = Cause::reader_came_late, .steps = {{"failover.not-started"}}};
      case Step::rebalance:
        return explain_first_rebalance();
      case Step::backlog:
        return delays_.explain_backlog(part.transfer->member, part.until);
      default:
        return {.steps = {{"failover.estimate"}}};
    }
  }

  Explanation explain_first_rebalance() const {
    FindingStep step{StepKind::state, {"failover.first-rebalance", {{"time", rebalance_delay()}}}};
    step.state = WaitKind::initial_delay;
    return {.cause = Cause::initial_rebalance_delay, .steps = {step}};
  }

  Explanation explain_redelivery(const Part& part) const {
    const Transfer& transfer = *part.transfer;
    const ResumedPartition& resumed = client_.partitions.at(transfer.partition);
    const std::int64_t offset = transfer.run->batch->base_offset.value() + transfer.skip + part.position;
    Redelivery reason = resumed.checkpoint ? Redelivery::checkpoint_age : Redelivery::start_offset;
    if (offset >= resumed.committed) reason = Redelivery::uncommitted;
    if (resumed.checkpoint && offset < resumed.checkpoint->offsets.source) reason = Redelivery::translation;
    if (transfer.run->duplicate) reason = Redelivery::mirror_duplicate;
    Explanation explanation{.steps = {{"failover.redelivered-age"}}};
    if (const auto found = redeliveries_.find({reason, transfer.partition}); found != redeliveries_.end())
      explanation.append(found->second);
    return explanation;
  }

  // The waits of the first cluster tell why the group had not received the record there.
  Explanation explain_wait_for_failover(const Part& part) const {
    const std::int32_t group = analyzer_.index.host_fact(client_.hosts.front()).spec;
    const Explanation waited = explain_waits(
        analyzer_, analyzer_.windows(WaitKind::consume, group, {part.transfer->partition}, part.from, part.until));
    Explanation explanation{.cause = Cause::backlog_after_failover,
                            .steps = {{"failover.waited", {{"at", client_.at}}}}};
    for (const std::size_t fault : waited.impairments)
      if (analyzer_.facts.impairments[fault].begin.at < client_.at) analyzer_.cite(explanation, fault);
    if (!waited.impairments.empty() || waited.cause == Cause::unknown) return explanation;
    explanation.append(waited);
    explanation.cause = waited.cause;
    return explanation;
  }

  const FailoverDelays& delays_;
  const Analyzer& analyzer_;
  const MovedClient& client_;
  const Redeliveries& redeliveries_;
  std::array<Part, static_cast<std::size_t>(Step::count)> parts_{};
};

FailoverDelays::FailoverDelays(const Analyzer& analyzer, const GroupSpec& group, const MovedClient& client)
    : analyzer_{analyzer}, group_{group}, client_{client} {
  if (client.resumed == kNever) return;
  // The members take the partitions in turn.
  std::size_t number = 0;
  for (const auto& [tp, resumed] : client.partitions) {
    const HostIndex member = client.hosts[number++ % client.hosts.size()];
    for (const bool remote : {true, false}) add_transfers(member, tp, remote);
  }
}

// A member reads a log in order, and one delivery never spans two runs.
void FailoverDelays::add_transfers(HostIndex member, TopicPartition tp, bool remote) {
  const History& history = analyzer_.index.view.history();
  const MirroredPartition& logs = analyzer_.index.view.mirror()->partitions.at(tp);
  const std::vector<TargetRun>& runs = (remote ? logs.remote : logs.local).runs;
  std::int64_t next = remote ? client_.partitions.at(tp).remote_start : client_.partitions.at(tp).local_start;
  auto run =
      std::ranges::partition_point(runs, [next](const TargetRun& other) { return other.offset + other.count <= next; });
  const auto take = [&](std::int32_t count, Instant delivered, std::int64_t known) {
    const Payload* payload = history.payload(run->batch->payload);
    // A duplicate begins to wait for the mirror when the mirror writes it.
    const Instant acked = payload == nullptr || run->duplicate ? run->written : std::min(payload->done, run->written);
    transfers_.push_back({member, tp, &*run, remote, run->skip + static_cast<std::int32_t>(next - run->offset), count,
                          acked, std::max(run->written, client_.resumed), delivered, known});
    next += count;
    if (next == run->offset + run->count) ++run;
  };
  IntervalSet received;
  for (const Delivery& delivery : history.group(group_.name)->deliveries) {
    if (run == runs.end()) break;
    if (delivery.partition != tp) continue;
    const std::int64_t known = received.insert(delivery.first.value(), delivery.first.value() + delivery.count);
    if (delivery.at >= client_.resumed && delivery.first.value() == run->source() + next - run->offset)
      take(delivery.count, delivery.at, known);
  }
  while (run != runs.end()) take(static_cast<std::int32_t>(run->offset + run->count - next), kNever, 0);
}

Explanation FailoverDelays::explain_mirror_wait(const Transfer& transfer) const {
  const FactIndex& index = analyzer_.index;
  const MirrorSpec& spec = *index.view.scenario().mirror;
  const Instant from = transfer.acked, to = transfer.run->written;
  Explanation explanation{.cause = Cause::mirror_is_asynchronous, .partition = transfer.partition};
  if (to - from <= usual_mirror_wait(analyzer_) + kMovedPollInterval) {
    Analyzer::cite(explanation, {"failover.mirror-round-trip", {{"latency", spec.latency}}});
    return explanation;
  }
  Analyzer::cite(explanation, {"failover.mirror-wait", {{"time", to - from}}});
  // A fault explains the wait if it lasted for a notable part of it.
  const auto is_notable = [&](ImpairmentId id) {
    if (!id) return false;
    const Impairment& fault = analyzer_.facts.impairments[*id];
    return (std::min(fault.end.at, to) - std::max(fault.begin.at, from)) * 4 >= to - from;
  };
  const PartitionRegistration* partition = index.served_registration(transfer.partition, from);
  const bool has_leader = partition != nullptr && partition->leader.known();
  const HostIndex leader = has_leader ? index.host_of(partition->leader) : index.view.mirror()->host;
  const ImpairmentId own = mirror_fault(analyzer_, leader, from, to), source = index.outage_of(leader, from, to);
  if (is_notable(own)) {
    explanation.cause = Cause::mirror_stopped;
    analyzer_.cite(explanation, own);
  } else if (is_notable(source) && is_process_outage(analyzer_.facts.impairments[*source].kind)) {
    analyzer_.cite(explanation, source);
  }
  if (follows_full_fetch(index.view.mirror()->partitions.at(transfer.partition).remote, *transfer.run, spec))
    Analyzer::cite(explanation, {"failover.full-fetches", {{"bytes", Bytes{spec.fetch_bytes}}}});
  // The record may also have waited for the high watermark, which the mirror does not record.
  if (explanation.steps.size() == 1) explanation.cause = Cause::unknown;
  return explanation;
}

// A backlog consists of the records that waited when the group resumed, the mirror's duplicates, the records that the
// mirror wrote late, and those that arrived faster than the member can process them. The largest part is the cause.
Explanation FailoverDelays::explain_backlog(HostIndex member, Instant at) const {
  std::vector<const Transfer*> arrivals;
  for (const Transfer& transfer : transfers_)
    if (transfer.member == member && transfer.readable <= at) arrivals.push_back(&transfer);
  stable_order(arrivals, [](const Transfer* a, const Transfer* b) { return a->readable < b->readable; });
  // The backlog began with the last arrival that found no unread record.
  std::size_t first = 0;
  Instant emptied = kStart;
  for (std::size_t i = 0; i < arrivals.size() && emptied < at; ++i) {
    if (emptied < arrivals[i]->readable) first = i;
    emptied = std::max(emptied, arrivals[i]->delivered);
  }
  if (emptied < at) return {.steps = {{"failover.estimate"}}};
  const Instant from = arrivals[first]->readable;
  const Transfer *first_late = nullptr, *first_duplicate = nullptr;
  std::int64_t initial = 0, duplicates = 0, late = 0, fresh = 0;
  for (std::size_t i = first; i < arrivals.size(); ++i) {
    const Transfer& transfer = *arrivals[i];
    if (transfer.run->written <= client_.resumed) {
      initial += transfer.count;
    } else if (transfer.run->duplicate) {
      duplicates += transfer.count;
      if (first_duplicate == nullptr) first_duplicate = &transfer;
    } else if (transfer.acked < from - usual_mirror_wait(analyzer_) - kMovedPollInterval) {
      late += transfer.count;
      if (first_late == nullptr) first_late = &transfer;
    } else {
      fresh += transfer.count;
    }
  }
  const MemberSpec& spec = analyzer_.index.view.consumer_driver(member)->member;
  const std::int64_t per_poll = std::min(spec.config.max_poll_records, 1'000'000);  // the product must not overflow
  const Duration per_record = mean_time(spec.process);
  const Duration full_poll = std::max(spec.poll_every, mean_time(spec.process_poll) + per_record * per_poll);
  const Instant until = arrivals.back()->readable;
  const std::int64_t excess =
      full_poll == Duration{} ? 0
                              : fresh - (until - from + usual_mirror_wait(analyzer_)) / (full_poll / per_poll + 1ns);
  const MessageArgument host{"host", analyzer_.index.name(member)};
  const bool by_record = per_record * per_poll * 2 >= full_poll;
  const Message speed = by_record ? Message{"failover.processing", {host, {"time", per_record}}}
                                  : Message{"failover.poll-limit", {host, {"count", per_poll}, {"time", full_poll}}};
  Explanation explanation{.host = member, .partition = arrivals[first]->partition};
  if (excess > std::max({initial, duplicates, late, fresh / 20})) {
    explanation.cause = !by_record                                          ? Cause::few_records_per_poll
                        : client_.hosts.size() >= client_.partitions.size() ? Cause::too_few_partitions
                                                                            : Cause::reader_too_slow;
    explanation.steps = {speed, {"failover.inflow", {{"count", fresh}, {"from", from}, {"to", until}}}};
    if (explanation.cause == Cause::too_few_partitions)
      explanation.steps.push_back({"reason.one-consumer-each", {{"partitions", client_.partitions.size()}}});
    return explanation;
  }
  if (initial > 0 && initial >= std::max(duplicates, late)) {
    explanation.cause = Cause::backlog_after_failover;
    explanation.steps = {{"failover.backlog", {host, {"count", initial}, {"at", client_.resumed}}}};
  } else if (duplicates > late) {
    explanation.append(explain_mirror_duplicates(analyzer_, first_duplicate->readable));
  } else if (first_late != nullptr) {
    explanation.steps = {{"failover.caught-up", {{"count", late}, {"at", first_late->readable}}}};
    explanation.append(explain_mirror_wait(*first_late));
  } else if (arrivals[first]->delivered - from > kMovedPollInterval && full_poll > Duration{}) {
    explanation.cause = spec.poll_every < full_poll ? Cause::worked_through_first : Cause::not_polling;
  } else {
    explanation.steps = {{"failover.estimate"}};
    return explanation;
  }
  if (full_poll > Duration{} && at > from) explanation.steps.push_back(speed);
  if (explanation.steps.empty()) explanation.steps = {speed};
  return explanation;
}

Explanation FailoverDelays::explain_lag(Instant at) const {
  IdMap<HostIndex, std::int64_t> unread;
  for (const Transfer& transfer : transfers_)
    if (transfer.readable <= at && transfer.delivered >= at) unread[transfer.member] += transfer.count;
  const auto most = std::ranges::max_element(unread, [](const auto& a, const auto& b) { return a.second < b.second; });
  return most == unread.end() ? Explanation{.steps = {{"failover.estimate"}}} : explain_backlog(most->first, at);
}

void FailoverDelays::explain_latency(Finding& finding, const Redeliveries& redeliveries) const {
  const History& history = analyzer_.index.view.history();
  const Duration latency{finding.amount};
  std::int64_t in_first = 0, in_second = 0;
  for (const Delivery& delivery : history.group(group_.name)->deliveries)
    if (delivery.at < client_.resumed)
      each_with_latency(history.payload(delivery.payload), delivery.skip, delivery.count, delivery.at, latency,
                        [&](std::int32_t, Instant) { ++in_first; });
  LatencyParts parts{*this, redeliveries};
  Instant from = kNever, to = kStart;
  for (const Transfer& transfer : transfers_)
    if (transfer.delivered != kNever)
      each_with_latency(history.payload(transfer.run->batch->payload), transfer.skip, transfer.count,
                        transfer.delivered, latency, [&](std::int32_t position, Instant sent) {
                          if (position < transfer.known && finding.only_for.empty()) return;
                          ++in_second;
                          parts.add(transfer, position, sent);
                          from = std::min(from, sent);
                          to = std::max(to, transfer.delivered);
                        });
  if (in_first >= in_second) {
    finding.explanation.steps.insert(finding.explanation.steps.begin(),
                                     Message{"failover.latency-before", {{"at", client_.at}}});
    return;
  }
  finding.from = from;
  finding.to = to;
  finding.explanation = parts.explain();
  finding.explanation.steps.insert(finding.explanation.steps.begin(),
                                   Message{"failover.latency-after", {{"at", client_.at}}});
}

}  // namespace kafkasim::sim
