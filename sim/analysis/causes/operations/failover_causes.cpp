// Explains what the mirror misses, and what a failover to the second cluster loses, duplicates, redelivers and skips.
#include <algorithm>

#include "core/base/id_map.hpp"
#include "core/protocol/metadata_records.hpp"
#include "core/protocol/topic_settings.hpp"
#include "sim/analysis/causes/analyzer.hpp"
#include "sim/analysis/causes/operations/failover_delays.hpp"
#include "sim/run/check/failover.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/mirror_state.hpp"

namespace kafkasim::sim {
namespace {

Stamp failover_stamp(const Analyzer& analyzer, const MovedClient& client) {
  for (const ActionFact& action : analyzer.facts.actions)
    if (action.entry == client.entry) return action.stamp;
  return {client.at, 0};
}

// The producer's own failover, or else the first one of the run.
const MovedClient& failover_for(const MirrorState& state, std::string_view producer) {
  if (const MovedClient* own = state.find_moved(producer)) return *own;
  return std::ranges::min_element(state.moved, [](const auto& a, const auto& b) { return a.second.at < b.second.at; })
      ->second;
}

// Whether the mirror's last write came from a response that had no room for a further batch of this size.
bool filled_last_fetch(const MirroredPartition& partition, const MirrorSpec& spec, std::int64_t bytes) {
  const std::vector<TargetRun>& runs = partition.remote.runs;
  if (runs.empty() || runs.back().written < partition.last_fetch - spec.latency) return false;
  for (auto run = runs.rbegin(); run != runs.rend() && run->written == runs.back().written; ++run)
    if (run == runs.rbegin() || run->source() - run->skip != std::prev(run)->source() - std::prev(run)->skip)
      bytes += run->batch->size_bytes;
  return bytes > spec.fetch_bytes;
}

// A mirror reads only below the high watermark. The ISR at the time of its last fetch tells why that stayed behind.
Explanation explain_unreadable(const Analyzer& analyzer, TopicPartition tp, Instant at) {
  const FactIndex& index = analyzer.index;
  Explanation explanation{.steps = {{"failover.above-high-watermark", {{"partition", index.name(tp)}}}},
                          .partition = tp};
  const PartitionRegistration* partition = index.registration(tp, at);
  const auto topic = index.view.metadata().topics.find(tp.topic);
  if (partition == nullptr || topic == index.view.metadata().topics.end()) return explanation;
  const std::int64_t minimum =
      std::min<std::int64_t>(on_broker(topic->second, index.view.scenario().cluster.config).min_insync_replicas,
                             std::ssize(partition->replicas));
  const std::vector<BrokerId>& isr = index.view.mirror()->partitions.at(tp).isr;
  const bool too_few = std::ssize(isr) < minimum && index.view.scenario().rules.hw_needs_min_isr;
  if (too_few) {
    explanation.cause = Cause::min_isr_not_met;
    const Wait state{.kind = WaitKind::min_isr, .partition = tp, .limit = minimum, .observed = std::ssize(isr)};
    Analyzer::cite(explanation, index.state_step(state));
    explanation.emphasize(explanation.steps.back().clause);
  }
  for (const BrokerId broker : partition->replicas) {
    const bool in_sync = std::ranges::contains(isr, broker);
    const ImpairmentId outage = index.outage_of(index.host_of(broker), at, at);
    if (in_sync == too_few || !outage) continue;
    if (!too_few) explanation.cause = Cause::isr_waits_for_the_slowest;
    analyzer.cite(explanation, outage);
  }
  return explanation;
}

// `first_acked` is the time at which the first lost batch was acknowledged. The fault that ended the replication began
// within one round trip of the mirror's last fetch.
Explanation explain_unreplicated(const Analyzer& analyzer, TopicPartition tp, Instant first_acked) {
  const MirroredPartition& partition = analyzer.index.view.mirror()->partitions.at(tp);
  const MirrorSpec& spec = *analyzer.index.view.scenario().mirror;
  const Instant next_fetch = partition.last_fetch + 2 * spec.latency;
  const bool behind = first_acked < partition.last_fetch && !partition.remote.runs.empty() &&
                      filled_last_fetch(partition, spec, partition.remote.runs.back().batch->size_bytes);
  if (partition.leader && !behind && first_acked < partition.last_fetch - 4 * spec.latency - 1s)
    return explain_unreadable(analyzer, tp, partition.last_fetch);
  Explanation explanation{.cause = Cause::mirror_is_asynchronous, .partition = tp};
  if (partition.leader)
    Analyzer::cite(explanation, {"failover.not-replicated", {{"at", partition.last_fetch}, {"latency", spec.latency}}});
  else
    Analyzer::cite(explanation, {"failover.never-fetched"});
  if (behind)
    Analyzer::cite(explanation,
                   {StepKind::fetch_limit, {"failover.fetch-limit", {{"bytes", Bytes{spec.fetch_bytes}}}}});
  const ImpairmentId source =
      partition.leader ? analyzer.index.outage_of(*partition.leader, partition.last_fetch, next_fetch) : ImpairmentId{};
  const ImpairmentId own = mirror_fault(analyzer, partition.leader, partition.last_fetch, next_fetch);
  if (own) explanation.cause = Cause::mirror_stopped;
  analyzer.cite(explanation, own ? own : source);
  return explanation;
}

void find_unreplicated(Analyzer& analyzer) {
  const FactIndex& index = analyzer.index;
  const std::set<PayloadId> batches = unreplicated_batches(index.view);
  for (const auto& [host, verdict] : index.verdict.producers) {
    const std::string& name = index.host_fact(host).name;
    IdMap<TopicPartition, Finding> losses;
    index.view.history().producer(host)->payloads.each(
        [&, producer = host, &lost = verdict.lost_records](PayloadId id, const Payload& payload) {
          if (payload.state != Payload::State::acked || !batches.contains(id)) return;
          Finding& finding = losses[payload.partition];
          if (finding.amount == 0)
            finding = {.kind = SymptomKind::lost,
                       .client = name,
                       .symptom = {FindingType::failover_lost, {{"client", index.name(producer)}}},
                       .stamp = failover_stamp(analyzer, failover_for(*index.view.mirror(), name)),
                       .from = payload.done,
                       .partitions = {payload.partition},
                       .explanation = explain_unreplicated(analyzer, payload.partition, payload.done),
                       .weight = 97,
                       .example = payload.runs.front().first};
          for (const RecordRun& run : payload.runs) finding.amount += lost.count(run.first, run.first + run.count);
          finding.to = payload.done;
        });
    for (auto& [tp, finding] : losses) analyzer.add(std::move(finding));
  }
}

// The records that left the source before the mirror fetched them. Deletions with the same cause are one finding.
void find_not_mirrored(Analyzer& analyzer, TopicPartition tp) {
  MirrorCounts counts = mirror_counts(analyzer.index.view, tp);
  if (counts.not_mirrored() == 0) return;
  const PartitionFacts& facts = analyzer.index.partition_facts(tp);
  std::map<std::pair<Cause, ImpairmentId>, Finding> findings;
  const auto add = [&](std::int64_t records, Stamp stamp, Explanation explanation, ImpairmentId fault) {
    if (records == 0) return;
    const bool compacted = explanation.cause == Cause::compacted;
    Finding& finding = findings[{explanation.cause, fault}];
    explanation.partition = tp;
    analyzer.cite(explanation, fault);
    if (finding.amount == 0)
      finding = {.kind = compacted ? SymptomKind::passed : SymptomKind::skipped,
                 .client = std::string{kMirrorName},
                 .symptom = {FindingType::not_mirrored},
                 .stamp = stamp,
                 .partitions = {tp},
                 .explanation = std::move(explanation),
                 .weight = compacted ? 60 : 95};
    finding.amount += records;
    finding.to = stamp.at;
  };
  for (const DeletionFact& deletion : facts.deletions)
    if (deletion.from < deletion.to)
      add(counts.deleted.erase(deletion.from.value(), deletion.to.value()), deletion.stamp,
          explain_deletion(analyzer, deletion),
          mirror_fault(analyzer, deletion.broker, deletion.stamp.at, deletion.stamp.at));
  const Stamp end{analyzer.facts.end.at, 0};
  add(counts.deleted.size(), end, {}, {});
  add(counts.compacted, facts.compaction ? facts.compaction->stamp : end,
      {.cause = Cause::compacted, .steps = {{"failover.compacted"}}}, {});
  for (auto& [key, finding] : findings) analyzer.add(std::move(finding));
}

void find_mirror_duplicates(Analyzer& analyzer) {
  for (const auto& [host, verdict] : analyzer.index.verdict.producers)
    for (const auto& [tp, records] : verdict.by_partition)
      for (const auto& [date, count] : records.mirror_duplicates.dates())
        analyzer.add({.kind = SymptomKind::duplicated,
                      .client = analyzer.index.host_fact(host).name,
                      .symptom = {FindingType::failover_duplicated, {{"client", analyzer.index.name(host)}}},
                      .amount = count,
                      .stamp = {date, 0},
                      .partitions = {tp},
                      .explanation = explain_mirror_duplicates(analyzer, date),
                      .weight = 88});
}

// The recorded waits are those of the first cluster, so they cannot explain a latency in the second one.
void replace_produce_latency_causes(Analyzer& analyzer) {
  constexpr Duration kLongestEstimate = 10ms;  // of a produce latency in the second cluster
  for (Finding& finding : analyzer.findings) {
    const MovedClient* client = moved_client(analyzer.index.view, finding.client);
    if (client == nullptr || !is_produce_latency(finding.type()) || Duration{finding.amount} > kLongestEstimate)
      continue;
    finding.explanation = {.steps = {{"failover.producer-latency", {{"at", client->at}}}}};
    finding.weight = 0;
  }
}

class ResumedGroupAnalysis {
 public:
  ResumedGroupAnalysis(Analyzer& analyzer, const GroupSpec& group, const MovedClient& client)
      : analyzer_{analyzer},
        spec_{*analyzer.index.view.scenario().mirror},
        group_{group},
        client_{client},
        delays_{analyzer, group, client} {}

  void find() {
    replace_source_findings();
    FailoverDelays::Redeliveries redeliveries;
    for (std::size_t cause = 0; cause < kRedeliveries; ++cause)
      for (const auto& [tp, resumed] : client_.partitions) {
        if (resumed.redelivered[cause] == 0) continue;
        const auto reason = static_cast<Redelivery>(cause);
        add(SymptomKind::duplicated, FindingType::failover_redelivered, tp, resumed.redelivered[cause],
            redeliveries[{reason, tp}] = explain_redelivery(reason, tp, resumed));
      }
    replace_latency_causes(redeliveries);
    for (const auto& [tp, resumed] : client_.partitions)
      add(SymptomKind::skipped, FindingType::failover_skipped, tp,
          skipped_in_remote_topic(analyzer_.index.view, group_.name, tp), explain_start(resumed));
    const bool chosen = client_.offsets == FailoverOffsets::latest;
    for (const auto& [tp, resumed] : client_.partitions)
      add(SymptomKind::skipped, FindingType::failover_skipped_local, tp, resumed.local_start,
          chosen ? explain_start(resumed)
                 : Explanation{.cause = Cause::failover_without_offsets, .steps = {{"failover.local-topic"}}});
  }

 private:
  void add(SymptomKind kind, FindingType type, TopicPartition tp, std::int64_t amount, Explanation explanation) {
    explanation.evidence.insert(failover_stamp(analyzer_, client_).event);
    analyzer_.add({.kind = kind,
                   .client = group_.name,
                   .symptom = {type, {{"group", group_.name}}},
                   .amount = amount,
                   .stamp = {client_.resumed, 0},
                   .partitions = {tp},
                   .explanation = std::move(explanation),
                   .weight = kind == SymptomKind::skipped ? 95 : 88});
  }

  // The waits of the first cluster say nothing about the group's lag after the failover.
  void replace_source_findings() {
    const LagFigures& lag = *find_figures(analyzer_.result.lag, group_.name);
    const bool peak = lag.peak_committed_lag_at >= client_.at;
    std::erase_if(analyzer_.findings, [&](const Finding& finding) {
      const bool outdated = finding.scope != Finding::Scope::maximum || peak || finding.stamp.at >= client_.at;
      return finding.client == group_.name && finding.kind == SymptomKind::lag && outdated;
    });
    const Instant end = analyzer_.facts.end.at;
    if (peak) add_lag(Finding::Scope::maximum, lag.peak_committed_lag, lag.peak_committed_lag_at);
    add_lag(Finding::Scope::end_of_traffic, lag.with_traffic.value_or(0),
            std::min(analyzer_.facts.traffic_end.at, end));
    add_lag(Finding::Scope::end_of_run, lag.at_end.value_or(0), end);
  }

  void add_lag(Finding::Scope scope, std::int64_t lag, Instant at) {
    if (lag <= 0) return;
    Explanation explanation = delays_.explain_lag(at);
    const Cause cause = explanation.cause;
    const bool grows =
        cause == Cause::reader_too_slow || cause == Cause::too_few_partitions || cause == Cause::few_records_per_poll;
    const bool notable = grows && scope == Finding::Scope::maximum && at - client_.resumed >= 5s;
    analyzer_.add({.kind = SymptomKind::lag,
                   .client = group_.name,
                   .symptom = {FindingType::failover_lag, {{"group", group_.name}, {"at", at}}},
                   .amount = lag,
                   .stamp = {at, 0},
                   .explanation = std::move(explanation),
                   .weight = notable ? 86 : 0,
                   .scope = scope});
  }

  // The key events already show the failover and its redeliveries, so they omit these findings.
  void replace_latency_causes(const FailoverDelays::Redeliveries& redeliveries) {
    for (Finding& finding : analyzer_.findings) {
      if (finding.client != group_.name || !is_end_to_end_latency(finding.type())) continue;
      delays_.explain_latency(finding, redeliveries);
      finding.explanation.evidence.insert(failover_stamp(analyzer_, client_).event);
      finding.weight = 0;
    }
  }

  // Why the group resumed at an offset that is not from a checkpoint.
  Explanation explain_start(const ResumedPartition& resumed) const {
    if (client_.offsets == FailoverOffsets::earliest || client_.offsets == FailoverOffsets::latest)
      return {.cause = Cause::failover_to_an_end_of_the_log,
              .steps = {{client_.offsets == FailoverOffsets::latest ? "failover.latest" : "failover.earliest"}}};
    const bool same = client_.offsets == FailoverOffsets::same;
    Explanation explanation{.cause = same && resumed.committed >= 0 ? Cause::offsets_differ_between_clusters
                                                                    : Cause::failover_without_offsets};
    const bool listed = std::ranges::contains(spec_.groups, group_.name);
    if (same && resumed.committed >= 0)
      Analyzer::cite(explanation, {resumed.reset ? "failover.same-out-of-range" : "failover.same"});
    else if (same)
      Analyzer::cite(explanation, {"failover.never-committed"});
    else if (!listed)
      Analyzer::cite(explanation, {"failover.group-not-listed"});
    else if (client_.offsets == FailoverOffsets::translated)
      Analyzer::cite(explanation, {"failover.no-checkpoint", {{"interval", spec_.checkpoint_interval}}});
    else if (spec_.syncs_group_offsets)
      Analyzer::cite(explanation, {"failover.not-synced", {{"interval", spec_.sync_interval}}});
    else
      Analyzer::cite(explanation, {"failover.sync-disabled"});
    const bool latest = group_.prototype.config.auto_offset_reset == OffsetReset::latest;
    if (resumed.reset) Analyzer::cite(explanation, {"position.reset", {{"policy", latest ? "latest" : "earliest"}}});
    return explanation;
  }

  Explanation explain_redelivery(Redelivery cause, TopicPartition tp, const ResumedPartition& resumed) const {
    if (cause == Redelivery::start_offset) return explain_start(resumed);
    if (cause == Redelivery::uncommitted)
      return {.cause = Cause::failover_before_the_next_commit, .steps = {{"failover.uncommitted"}}};
    if (cause == Redelivery::translation)
      return {.cause = Cause::offset_translation_rounds_down,
              .steps = {{"failover.translation", {{"lag", spec_.offset_lag_max}}}}};
    if (cause == Redelivery::mirror_duplicate) {
      const std::vector<TargetRun>& runs = analyzer_.index.view.mirror()->partitions.at(tp).remote.runs;
      const auto first = std::ranges::find_if(
          runs, [&](const TargetRun& run) { return run.duplicate && run.offset + run.count > resumed.remote_start; });
      return explain_mirror_duplicates(analyzer_, first->written);
    }
    const Instant at = resumed.checkpoint->at;
    Explanation explanation{.cause = Cause::checkpoint_is_old};
    Analyzer::cite(explanation, {"failover.checkpoint", {{"at", at}, {"interval", spec_.checkpoint_interval}}});
    if (client_.offsets == FailoverOffsets::synced)
      Analyzer::cite(explanation, {"failover.synced", {{"interval", spec_.sync_interval}}});
    // A fault of the mirror matters if it prevented the next checkpoint while the group still committed.
    if (const Instant next = at + spec_.checkpoint_interval; next < client_.last_success)
      analyzer_.cite(explanation, mirror_fault(analyzer_, std::nullopt, next, next + 2 * spec_.latency));
    return explanation;
  }

  Analyzer& analyzer_;
  const MirrorSpec& spec_;
  const GroupSpec& group_;
  const MovedClient& client_;
  const FailoverDelays delays_;
};

}  // namespace

void find_failover_problems(Analyzer& analyzer) {
  const View& view = analyzer.index.view;
  if (view.mirror() == nullptr) return;
  for (const auto& [tp, partition] : view.mirror()->partitions) find_not_mirrored(analyzer, tp);
  if (!has_failover(view)) return;
  find_unreplicated(analyzer);
  find_mirror_duplicates(analyzer);
  replace_produce_latency_causes(analyzer);
  for (const GroupSpec& group : view.scenario().consumers)
    if (const MovedClient* client = moved_client(view, group.name))
      ResumedGroupAnalysis{analyzer, group, *client}.find();
}

}  // namespace kafkasim::sim
