// Explains latency by the waits of one delayed record. Waits that are too short for that are explained together.
#include <algorithm>
#include <cstdlib>
#include <set>
#include <utility>

#include "core/base/stable_order.hpp"
#include "core/protocol/metadata_records.hpp"
#include "sim/analysis/causes/analyzer.hpp"
#include "sim/analysis/causes/operations/compression.hpp"
#include "sim/analysis/causes/waits/latency_samples.hpp"
#include "sim/analysis/causes/waits/listed_causes.hpp"
#include "sim/analysis/causes/waits/wait_steps.hpp"
#include "sim/run/check/failover.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/mirror_state.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

// Explains a statistic of the latency by the samples of its records.
class DelayedRecords : public LatencySamples {
 public:
  using LatencySamples::LatencySamples;

  // Keeps only the wait of this record. The samples follow the oldest record of a partition, which can be a redelivery.
  void follow(const TimedRecords& record, std::int32_t group) {
    std::erase_if(waits_, [&](const WeightedWait& wait) {
      return analyzer_.wait(wait.window.root->wait).partition != record.partition ||
             std::chrono::abs(wait.window.from - record.sent) > latency_ / 100;
    });
    if (record.latency() < 1s) return;
    unsampled_ = 0;
    waits_.clear();
    const std::vector<WaitWindow> unsent =
        analyzer_.windows(WaitKind::produce, record.producer, {record.partition}, record.sent, record.reached);
    for (const WaitWindow& window :
         analyzer_.windows(WaitKind::consume, group, {record.partition}, record.sent, record.reached))
      waits_.push_back({window, 1, record.sent, unsent.empty() ? nullptr : unsent.front().root});
  }

  void explain(Finding& finding) const {
    double weight = 0;
    for (const WeightedWait& wait : waits_) weight += wait.weight;
    const bool is_maximum = finding.scope == Finding::Scope::maximum;
    // The short waits of other records say nothing about the slowest one.
    if (weight <= unsampled_) return is_maximum ? void() : explain_together(finding);
    auto [wait, explanation] =
        explain_typical_wait(analyzer_, is_maximum ? std::vector{slowest_wait()} : waits_, latency_, finding.scope);
    const WaitWindow& window = wait.window;
    finding.from = window.from;
    finding.to = window.to;
    finding.explanation = std::move(explanation);
    extend_lasting_causes(finding, wait);
    if (!finding.explanation.empty())
      explain_by_earlier_outage(finding, window);
    else if (!finding.only_for.empty())
      explain_redelivery(finding, analyzer_.wait(window.root->wait).partition);
  }

 private:
  // The waits of about the same length that overlap each other without a gap, and include this one.
  std::vector<WeightedWait> series_around(const WeightedWait& own) const {
    std::vector<WeightedWait> waits = waits_, series;
    std::erase_if(waits, [&](const WeightedWait& wait) { return wait.window.root != own.window.root; });
    stable_order(waits, [](const WeightedWait& a, const WeightedWait& b) { return a.window.to < b.window.to; });
    for (const WeightedWait& wait : waits) {
      if (!series.empty() && wait.window.from > series.back().window.to) {
        if (series.back().window.to >= own.window.to) break;
        series.clear();
      }
      series.push_back(wait);
    }
    return series;
  }

  // One record stands for a long series of such waits. A cause has the period of the series as far as the waits in its
  // middle and at its ends have that cause too. A slow member has the period of its overload instead.
  void extend_lasting_causes(Finding& finding, const WeightedWait& own) const {
    if (finding.explanation.causes.empty()) return;
    const std::vector<WeightedWait> series = series_around(own);
    if (series.empty() || series.back().window.to - series.front().window.from < 3 * latency_) return;
    std::vector<std::vector<FindingStep>> sampled;
    for (const WeightedWait* wait : {&series[series.size() / 2], &series.front(), &series.back()})
      sampled.push_back(explain_typical_wait(analyzer_, {*wait}, latency_, finding.scope).second.causes);
    for (FindingStep& cause : finding.explanation.causes) {
      if (!cause.period || cause.state == WaitKind::processing) continue;
      for (const std::vector<FindingStep>& others : sampled) {
        const auto same = std::ranges::find_if(others, [&](const FindingStep& other) {
          return other.period && other.cause == cause.cause && other.clause == cause.clause;
        });
        if (same != others.end())
          cause.period = envelope({*cause.period, same->period.value_or(*cause.period)});
        else if (&others == sampled.data())
          break;
      }
    }
  }

  // The last of the longest waits. Records that are lost or expire after as long a wait do so before the others arrive.
  WeightedWait slowest_wait() const {
    const auto length = [](const WeightedWait& wait) { return wait.window.to - wait.window.from; };
    const WeightedWait* longest = &waits_.front();
    for (const WeightedWait& wait : waits_)
      if (length(wait) > length(*longest)) longest = &wait;
    WeightedWait last = *longest;
    for (const WeightedWait& wait : waits_)
      if (wait.window.to > last.window.to && wait.window.to < analyzer_.facts.end.at &&
          length(wait) >= length(*longest) - std::min<Duration>(latency_ / 100, 100ms))
        last = wait;
    // While only a former leader has the record, the samples show the next one.
    last.sent_by += latency_ / 5;
    return last;
  }

  // A record does not wait between its first delivery and the time at which the group goes back to it.
  void explain_redelivery(Finding& finding, TopicPartition tp) const {
    for (const Finding& other : analyzer_.findings) {
      if (other.kind != SymptomKind::duplicated || other.client != finding.client || other.to < finding.from ||
          other.from > finding.to || !std::ranges::contains(other.partitions, tp))
        continue;
      finding.explanation.steps = {{"reason.redelivered-age"}};
      return finding.explanation.append(other.explanation);
    }
  }

  // A consumer that works off the backlog of an outage is not too slow.
  void explain_by_earlier_outage(Finding& finding, const WaitWindow& window) const {
    if (finding.explanation.cause != Cause::reader_too_slow) return;
    const std::vector<Stamp>& samples = analyzer_.facts.waits.samples;
    const std::vector<Backlog>& backlog = window.root->backlog;
    auto first = std::ranges::partition_point(
        backlog, [&](const Backlog& entry) { return samples[entry.sample].at < window.to; });
    if (first == backlog.end()) return;
    const Backlog last = *first;
    Backlog peak = last;
    for (; first != backlog.begin() && std::prev(first)->sample + 1 == first->sample && first->age >= last.age / 2;
         --first)
      if (first->age > peak.age) peak = *first;
    for (const Finding& outage : analyzer_.findings) {
      if (outage.kind != SymptomKind::outage || outage.client != finding.client || outage.weight == 0 ||
          outage.to < samples[first->sample].at || outage.to > window.to || Duration{outage.amount} < peak.age / 2 ||
          peak.age < last.age + last.age / 4 || outage.explanation.impairments.empty())
        continue;
      finding.from = outage.from;
      finding.explanation = outage.explanation;
      const Message behind{"reason.behind-backlog", {{"from", outage.from}, {"to", outage.to}}};
      finding.explanation.steps.insert(finding.explanation.steps.begin(), FindingStep{StepKind::delay, behind});
      finding.explanation.emphasize(behind);
      return;
    }
  }

  void explain_together(Finding& finding) const {
    const std::vector<WaitSlice> slices = brief_slices(finding);
    // Much younger records do not explain this latency.
    if (oldest_ >= latency_ / 4) finding.explanation = explain_brief_waits(analyzer_, slices, latency_, finding.scope);
    // A batch lingers only once, so linger.ms cannot explain a much longer wait.
    for (const FindingStep& step : finding.explanation.causes)
      if (step.state == WaitKind::linger && 3 * step.duration < latency_) return void(finding.explanation = {});
  }
};

// The records of a client that have a latency in the partition of a root.
std::int64_t records_of(const Analyzer& analyzer, const std::string& client, const Wait& root) {
  const History& history = analyzer.index.view.history();
  if (root.kind == WaitKind::consume) {
    const auto& partitions = history.group(client)->partitions;
    return partitions.contains(root.partition) ? partitions.at(root.partition).delivered : 0;
  }
  const auto& partitions = history.producer(root.host)->by_partition;
  return partitions.contains(root.partition) ? partitions.at(root.partition).acked : 0;
}

// The partitions in which a record waited at least half as long as the slowest one, and at the same time.
void list_delayed_partitions(const Analyzer& analyzer, const std::vector<const WaitRoot*>& roots, Finding& finding) {
  for (const WaitRoot* root : roots)
    for (const Backlog& entry : root->backlog) {
      const Instant at = analyzer.facts.waits.samples[entry.sample].at;
      if (!entry.has_record || at <= finding.from || at > finding.to || 2 * entry.age.count() < finding.amount)
        continue;
      if (const TopicPartition tp = analyzer.wait(root->wait).partition; tp.partition >= 0)
        finding.partitions.push_back(tp);
      break;
    }
}

// The clause on the limit that kept ready batches in a producer, if the samples or its settings show one.
FindingStep in_flight_clause(const Analyzer& analyzer, HostIndex producer) {
  for (const Wait& wait : analyzer.facts.waits.waits)
    if (wait.kind == WaitKind::in_flight_limit && wait.host == producer) return queued_batches(analyzer, wait);
  const ProducerConfig& config = analyzer.index.producer_spec(producer).config;
  if (!config.client.is_librdkafka() || !config.enable_idempotence) return {};
  return analyzer.index.state_step(Wait{.kind = WaitKind::in_flight_limit, .host = producer});
}

// The parts of the produce latency are measured exactly. They decide where the samples show only ordinary transport,
// because the samples follow the oldest record, which is usually in flight.
void explain_by_parts(const Analyzer& analyzer, HostIndex producer, Duration latency, bool median,
                      Explanation& explanation) {
  static constexpr Cause kCauses[kLatencyParts] = {
      Cause::unknown,     Cause::unknown,          Cause::far_away,
      Cause::busy_broker, Cause::unknown,          Cause::isr_waits_for_the_slowest,
      Cause::unknown,     Cause::compression_time, Cause::quota_exceeded};
  const bool replicates = explanation.cause == Cause::isr_waits_for_the_slowest && explanation.impairments.empty();
  const SplitFigures* parts = find_figures(analyzer.result.latency_split, analyzer.index.host_fact(producer).name);
  if (parts == nullptr) return;
  const auto size = [&](const LatencyFigures& part) { return median ? part.p50 : part.p99; };
  const LatencyFigures& network = (*parts)[static_cast<std::size_t>(LatencyPart::network)];
  const bool travels = size(network) * 5 >= latency * 2;
  // The oldest record of a batch lingers longest, and may be the only one that does.
  if (explanation.cause == Cause::linger_for_a_full_batch && travels &&
      size((*parts)[static_cast<std::size_t>(LatencyPart::client_queue)]) * 5 < latency)
    explanation = {.cause = Cause::far_away, .steps = {{"split.network", {{"time", network.mean}}}}};
  if (explanation.cause != Cause::unknown && explanation.cause != Cause::far_away && !replicates) return;
  const LatencyFigures* longest = nullptr;
  for (const LatencyFigures& part : *parts)
    if (static_cast<LatencyPart>(&part - parts->data()) != LatencyPart::network &&
        (longest == nullptr || size(part) > size(*longest)))
      longest = &part;
  // An outage dominates a mean, although it does not affect the median.
  if (size(*longest) * 5 < latency * 2 || longest->mean * 5 < latency || longest->mean > 2 * latency) return;
  const auto part = static_cast<LatencyPart>(longest - parts->data());
  if (replicates) {  // the earlier requests wait for the same followers
    if (part == LatencyPart::broker_queue)
      Analyzer::cite(explanation, {"split.broker_queue", {{"time", longest->mean}}});
    return;
  }
  const ProducerSpec& spec = analyzer.index.producer_spec(producer);
  // This part also holds the time in which the leader verifies a transaction with its coordinator.
  const bool verifies = part == LatencyPart::replication && !spec.transactional_id.empty();
  Explanation measured{
      .cause = verifies ? Cause::unknown : kCauses[static_cast<std::size_t>(part)],
      .steps = {{verifies ? "split.verification" : "split." + std::string{name(part)}, {{"time", longest->mean}}}}};
  // A broker serves the requests of a connection one at a time, so each one also waits for the replication of the
  // others.
  if (const Duration replication = (*parts)[static_cast<std::size_t>(LatencyPart::replication)].mean;
      part == LatencyPart::broker_queue && spec.transactional_id.empty() &&
      replication >= longest->mean / std::clamp(spec.config.max_in_flight, 1, 5)) {
    measured.cause = Cause::isr_waits_for_the_slowest;
    Analyzer::cite(measured, {"split.replication", {{"time", replication}}});
  }
  if (part == LatencyPart::client_queue) {
    const bool lingers = size(*longest) <= spec.config.linger + spec.config.linger / 4 + 1ms;
    const FindingStep limit =
        lingers ? analyzer.index.state_step(
                      Wait{.kind = WaitKind::linger, .host = producer, .limit = spec.config.linger.count()})
                : in_flight_clause(analyzer, producer);
    Analyzer::cite(measured, limit);
    if (limit) measured.cause = lingers ? Cause::linger_for_a_full_batch : Cause::one_round_trip_at_a_time;
  }
  if (travels) {
    Analyzer::cite(measured, {"split.network", {{"time", network.mean}}});
    measured.lesser_causes = {Cause::far_away};
    if (measured.cause == Cause::unknown) return;
  }
  explanation = std::move(measured);
}

// Before KIP-794, a slow leader attracts the records without a key.
void cite_sticky_skew(const Analyzer& analyzer, HostIndex producer, Explanation& explanation) {
  const ProducerSpec& spec = analyzer.index.producer_spec(producer);
  const Release release = spec.config.client.rules.release;
  if (explanation.impairments.empty() || release < Release{2, 4} || !(release < Release{3, 3}) ||
      spec.config.client.is_librdkafka() || spec.key.kind != KeySpec::Kind::none ||
      spec.partition.kind != PartitionChoice::Kind::partitioner || spec.topics.size() > 1)
    return;
  const Impairment& fault = analyzer.facts.impairments[*explanation.impairments.begin()];
  const ProducerHistory& history = *analyzer.index.view.history().producer(producer);
  const std::int64_t partitions = std::ssize(history.by_partition);
  for (const auto& [tp, counts] : history.by_partition) {
    const PartitionRegistration* partition = analyzer.index.served_registration(tp, fault.begin.at);
    if (blocks_messages(fault.kind) || partition == nullptr || !partition->leader.known() ||
        analyzer.index.host_of(partition->leader) != fault.host ||
        2 * counts.acked * partitions < 3 * history.counts.acked)
      continue;
    explanation.cause = Cause::sticky_partitioner_skew;
    const Message skew{"reason.sticky-skew",
                       {{"percent", counts.acked * 100 / history.counts.acked},
                        {"partition", analyzer.index.name(tp)},
                        {"partitions", partitions}}};
    Analyzer::cite(explanation, skew);
    return explanation.emphasize(skew);
  }
}

// A group waits only for records that are in a log. If they spent nearly all their time in the backlog of a
// producer, the group's own short waits do not explain the end-to-end latency.
void explain_by_producer(const Analyzer& analyzer, std::int32_t group, Finding& finding) {
  const Cause cause = finding.explanation.cause;
  const bool transport = cause == Cause::far_away || cause == Cause::small_fetches || cause == Cause::full_links;
  if (cause != Cause::unknown && !(transport && analyzer.result.bottleneck)) return;
  std::set<TopicPartition> consumed;
  for (const ReadProgress& progress : analyzer.facts.waits.progress)
    if (progress.group == group) consumed.insert(progress.partition);
  for (const auto& [host, producer] : analyzer.index.view.history().producers()) {
    bool feeds_group = false;
    for (const auto& [tp, counts] : producer.by_partition) feeds_group = feeds_group || consumed.contains(tp);
    if (!feeds_group) continue;
    for (const Finding& produced : analyzer.findings)
      if (produced.kind == finding.kind && produced.scope == finding.scope &&
          produced.client == analyzer.index.host_fact(host).name &&
          std::abs(produced.amount - finding.amount) < finding.amount / 5) {
        std::tie(finding.explanation, finding.from, finding.to) =
            std::tie(produced.explanation, produced.from, produced.to);
        return;
      }
  }
}

// The samples follow the oldest record. They miss the slowest one if it waited behind older records that then failed.
void explain_behind_failed_records(const Analyzer& analyzer, HostIndex producer, Finding& finding) {
  const Duration latency{finding.amount};
  const Finding* found = nullptr;
  for (const Finding& outage : analyzer.findings) {
    if (outage.client != finding.client || outage.type() != FindingType::write_outage || outage.amount < finding.amount)
      continue;
    if (found != nullptr && std::chrono::abs(found->to - outage.to) > latency / 10) return;  // it can be in either one
    found = &outage;
  }
  if (found == nullptr) return;
  const std::vector<WaitWindow> windows =
      analyzer.windows(WaitKind::produce, producer, found->partitions, found->to - latency, found->to);
  if (waiting_time(analyzer, windows, std::max<Duration>(latency, 1s)) < latency / 10 * 9) return;
  finding.from = found->to - latency;
  finding.to = found->to;
  finding.explanation = explain_waits(analyzer, windows);
}

// A removed member can receive records that the group no longer waits for. The slowest delivery is one of those if no
// first delivery can have taken that long.
void explain_by_stale_read(const Analyzer& analyzer, std::int32_t group, Finding& finding) {
  const std::vector<StaleReadFact>& reads = analyzer.facts.groups[static_cast<std::size_t>(group)].stale_reads;
  if (reads.empty()) return;
  const Duration limit{finding.amount / 10 * 9};
  for (const FailureFact& failure : analyzer.facts.failures)
    if (failure.drops_records()) return;  // such a record can arrive at any time
  for (const auto& [host, producer] : analyzer.index.view.history().producers())
    if (producer.outside || producer.latency.max() >= limit ||
        analyzer.index.producer_spec(host).config.acks == Acks::none)
      return;
  const std::vector<Stamp>& samples = analyzer.facts.waits.samples;
  for (const WaitRoot* root : analyzer.roots(WaitKind::consume, group))
    for (const Backlog& entry : root->backlog) {
      const Instant at = samples[entry.sample].at,
                    next = entry.sample + 1 < samples.size() ? samples[entry.sample + 1].at : at;
      if (at >= finding.from && entry.age + (next - at) >= limit) return;
    }
  Analyzer::cite(finding.explanation, {"reason.slowest-redelivered"}, reads.front().stamp);
}

// The end of the network partition that held up a request, unless another fault can have delayed it afterwards.
Instant healing_before_arrival(const Analyzer& analyzer, HostIndex producer, HostIndex broker, Span way) {
  Instant healed = kNever;
  for (const Impairment& fault : analyzer.facts.impairments) {
    if (fault.end.at <= way.begin || fault.begin.at >= way.end) continue;
    const bool on_link = std::ranges::binary_search(fault.links, std::pair{producer, broker});
    if (on_link && fault.kind == ImpairmentKind::partitioned && fault.begin.at <= way.begin)
      healed = healed == kNever ? fault.end.at : std::max(healed, fault.end.at);
    else if (on_link || fault.host == broker)
      return kNever;
  }
  return healed;
}

// TCP still delivers a request after the process of its producer has ended. No sample shows those records.
void explain_by_late_request(const Analyzer& analyzer, std::int32_t group, Finding& finding) {
  for (const FailureFact& stop : analyzer.facts.failures) {
    if (stop.source != FailureFact::Source::buffer ||
        analyzer.windows(WaitKind::consume, group, stop.partitions, kStart, kNever).empty())
      continue;
    for (const auto& [payload, trail] : analyzer.index.producer_facts(stop.host).trails) {
      if (trail.attempts.size() != 1 || trail.appends.empty()) continue;
      const BatchTrail::Append& append = trail.appends.front();
      const Span way{trail.attempts.front().sent.at, append.stamp.at};
      if (way.begin > stop.stamp.at || way.end < stop.stamp.at ||
          std::abs((way.end - way.begin).count() - finding.amount) > finding.amount / 50)
        continue;
      finding.from = way.begin;
      finding.to = way.end;
      Explanation& explanation = finding.explanation;
      explanation = explain_waiting_time(
          analyzer, analyzer.windows(WaitKind::produce, stop.host, stop.partitions, way.begin, stop.stamp.at));
      if (const Instant healed = healing_before_arrival(analyzer, stop.host, append.broker, way); healed < way.end)
        Analyzer::cite(explanation, {StepKind::delay, {"reason.resent-by-tcp", {{"at", healed}}}});
      return Analyzer::cite(explanation,
                            {"reason.late-request",
                             {{"host", analyzer.index.name(stop.host)},
                              {"peer", analyzer.index.name(append.broker)},
                              {"sent", way.begin},
                              {"at", way.end}}},
                            append.stamp);
    }
  }
}

// The samples of a share group follow a record until its acknowledgement. A member acquires the next records at that
// time, so their age then is their latency.
void explain_by_acquisition(const Analyzer& analyzer, std::int32_t group, Finding& finding) {
  const std::vector<Stamp>& samples = analyzer.facts.waits.samples;
  const Duration latency{finding.amount};
  Duration closest = latency / 20;
  std::vector<WaitWindow> windows;
  for (const WaitRoot* root : analyzer.roots(WaitKind::consume, group)) {
    Instant previous = kNever;
    for (const Backlog& entry : root->backlog) {
      const Instant at = samples[entry.sample].at, sent = at - entry.age;
      if (std::exchange(previous, sent) >= sent || !entry.has_record || at < finding.from ||
          std::chrono::abs(entry.age - latency) >= closest)
        continue;
      closest = std::chrono::abs(entry.age - latency);
      windows = {{root, sent, at}};
    }
  }
  if (windows.empty() || latency < 1s) return;
  finding.from = windows.front().from;
  finding.to = windows.front().to;
  finding.explanation = explain_waits(analyzer, windows);
}

// The samples follow the oldest record. If that one is aborted, they miss the records that waited behind it.
void explain_by_open_transaction(const Analyzer& analyzer, Finding& finding) {
  for (const Finding& stall : analyzer.findings) {
    if (stall.client != finding.client || stall.type() != FindingType::consumer_stall ||
        stall.explanation.cause != Cause::open_transaction ||
        std::abs(stall.amount - finding.amount) > finding.amount / 10)
      continue;
    finding.from = stall.from;
    finding.to = stall.to;
    finding.explanation = stall.explanation;
    return;
  }
}

// Adds the facts about the slowest record that the samples cannot show.
void complete_maximum(const Analyzer& analyzer, WaitKind kind, std::int32_t owner, Finding& finding) {
  if (kind == WaitKind::produce) {
    if (finding.explanation.empty()) explain_behind_failed_records(analyzer, static_cast<HostIndex>(owner), finding);
    return;
  }
  explain_by_late_request(analyzer, owner, finding);
  if (!finding.explanation.empty()) return;
  if (analyzer.index.group_spec(owner).share()) return explain_by_acquisition(analyzer, owner, finding);
  if (!finding.only_for.empty()) explain_by_stale_read(analyzer, owner, finding);
  if (finding.explanation.empty()) explain_by_open_transaction(analyzer, finding);
}

// `first` is null for a producer, and for the latency of all deliveries to a group.
void add_latency(Analyzer& analyzer, const std::string& client, const std::string& label,
                 const LatencyHistogram& latency, WaitKind wait_kind, std::int32_t owner,
                 const RecordLatency* first = nullptr) {
  using enum Finding::Scope;
  const bool produce = wait_kind == WaitKind::produce, of_all_deliveries = !produce && first == nullptr;
  const auto find = [&](SymptomKind kind, Finding::Scope scope, Duration value, FindingType type, Duration notable,
                        Instant since = kStart) {
    // After its failover, a group does not wait for the records of the first cluster.
    const MovedClient* moved = produce ? nullptr : moved_client(analyzer.index.view, client);
    const Span during{since, moved == nullptr ? kNever : moved->at};
    const TimedRecords* slowest = first != nullptr && scope == maximum ? first->peak(value) : nullptr;
    DelayedRecords records{analyzer, latency, scope, value, during};
    for (const WaitRoot* root : analyzer.roots(wait_kind, owner))
      if (const std::int64_t count = records_of(analyzer, client, analyzer.wait(root->wait)); count > 0)
        records.add(*root, count);
    if (slowest != nullptr && during.begin <= slowest->reached && slowest->reached <= during.end)
      records.follow(*slowest, owner);
    Finding finding{.kind = kind,
                    .client = client,
                    .symptom = {type, {{"client", label}, {"since", since == kStart ? kNever : since}}},
                    .amount = value.count(),
                    .from = since,
                    .to = since,
                    .scope = scope,
                    .only_for = of_all_deliveries ? "end_to_end" : ""};
    if (of_all_deliveries) finding.symptom.set({"all", Message{"finding.of-all-deliveries"}});
    records.explain(finding);
    if (scope == maximum) complete_maximum(analyzer, wait_kind, owner, finding);
    if (scope == maximum) list_delayed_partitions(analyzer, analyzer.roots(wait_kind, owner), finding);
    finding.stamp = {std::min(analyzer.facts.traffic_end.at, analyzer.facts.end.at), 0};
    if (produce) explain_by_parts(analyzer, static_cast<HostIndex>(owner), value, scope == median, finding.explanation);
    if (!produce && kind == SymptomKind::latency) explain_by_producer(analyzer, owner, finding);
    if (produce) cite_sticky_skew(analyzer, static_cast<HostIndex>(owner), finding.explanation);
    explain_by_compression(analyzer, finding);
    const Cause cause = finding.explanation.cause;
    const bool expected = cause == Cause::unknown || cause == Cause::reader_came_late ||
                          cause == Cause::share_assignment_delay || cause == Cause::initial_rebalance_delay ||
                          cause == Cause::worked_through_first;
    finding.weight = value < notable || expected || of_all_deliveries ? 0 : scope == median ? 84 : 60;
    analyzer.add(std::move(finding));
  };
  if (latency.count() == 0) return;
  find(SymptomKind::latency, median, latency.percentile(50, 100),
       produce ? FindingType::produce_median : FindingType::end_to_end_median, produce ? 20ms : 100ms);
  find(SymptomKind::latency, p99, latency.percentile(99, 100),
       produce ? FindingType::produce_p99 : FindingType::end_to_end_p99, produce ? 100ms : Duration::max());
  find(SymptomKind::outage, maximum, latency.max(), produce ? FindingType::produce_max : FindingType::end_to_end_max,
       Duration::max());
  const StartUpFigures* start_up = first == nullptr ? nullptr : find_figures(analyzer.result.start_ups, client);
  if (start_up != nullptr && start_up->latency.max < latency.max() &&
      start_up->latency.max >= StartUpFigures::kNoticeable)
    find(SymptomKind::outage, maximum, start_up->latency.max, FindingType::end_to_end_max, Duration::max(),
         start_up->end + 1ns);
}

}  // namespace

void find_latency(Analyzer& analyzer) {
  const History& history = analyzer.index.view.history();
  for (const auto& [host, producer] : history.producers())
    if (!producer.outside)
      add_latency(analyzer, analyzer.index.host_fact(host).name, analyzer.index.name(host), producer.latency,
                  WaitKind::produce, host);
  for (std::int32_t group = 0; group < std::ssize(analyzer.facts.groups); ++group) {
    const std::string& name = analyzer.index.group_spec(group).name;
    const RecordLatency& first = history.group(name)->first_delivery;
    add_latency(analyzer, name, name, first.histogram(), WaitKind::consume, group, &first);
    if (const LatencyHistogram& deliveries = history.group(name)->end_to_end;
        deliveries.count() > first.histogram().count() && analyzer.fails_check_of("end_to_end", name))
      add_latency(analyzer, name, name, deliveries, WaitKind::consume, group);
  }
}

}  // namespace kafkasim::sim
