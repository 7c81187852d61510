#include "sim/analysis/causes/share_groups.hpp"

#include <algorithm>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/analysis/causes/operations/quotas.hpp"
#include "sim/analysis/causes/slow_records.hpp"
#include "sim/record/recorder/activity.hpp"
#include "sim/run/check/rule_delivery.hpp"
#include "sim/run/check/share_groups.hpp"
#include "sim/run/world/consumer_driver.hpp"

namespace kafkasim::sim {
namespace {

Stamp stamp_of(const NoteSource& source) { return {source.at, source.event}; }

std::string_view reason_id(ShareCause cause) {
  switch (cause) {
    case ShareCause::rejected:
      return "reason.share.rejected";
    case ShareCause::released:
      return "reason.share.released";
    case ShareCause::lock_expired:
      return "reason.share.lock-expired";
    case ShareCause::session_closed:
      return "reason.share.session-closed";
    default:
      return "reason.share.connection-closed";
  }
}

std::optional<HostIndex> host_named(const FactIndex& index, const std::string& name) {
  for (std::size_t host = 0; host < index.facts.hosts.size(); ++host)
    if (index.facts.hosts[host].name == name) return static_cast<HostIndex>(host);
  return std::nullopt;
}

void cite_fault(const FactIndex& index, Explanation& explanation, ImpairmentId fault) {
  if (fault && explanation.impairments.insert(*fault).second) Analyzer::cite(explanation, index.fault_step(fault));
}

// The latest fault of this kind on a host that was in force between two times.
ImpairmentId fault_between(const FactIndex& index, ImpairmentKind kind, HostIndex host, Instant from, Instant to) {
  ImpairmentId found;
  for (std::size_t id = 0; id < index.facts.impairments.size(); ++id)
    if (const Impairment& fault = index.facts.impairments[id];
        fault.kind == kind && fault.host == host && fault.begin.at <= to && fault.end.at >= from)
      found = id;
  return found;
}

// Cites the outage of the previous leader, if that led to the election.
void cite_leader_change(const FactIndex& index, Explanation& explanation, Instant at) {
  const PartitionFact* lost = nullptr;
  for (const PartitionFact& fact : index.partition_facts(explanation.partition).changes)
    if (fact.stamp.at <= at && fact.change.before.leader.known() &&
        fact.change.before.leader != fact.change.after.leader)
      lost = &fact;
  if (lost == nullptr) return;
  explanation.evidence.insert(lost->stamp.event);
  cite_fault(index, explanation,
             index.outage_of(index.host_of(lost->change.before.leader), lost->stamp.at - 1ns, lost->stamp.at));
}

// The wait of a member's group for __share_group_state, if it lasted from `from` to `to` in this partition.
const Wait* state_wait(const FactIndex& index, HostIndex member, TopicPartition tp, Instant from, Instant to) {
  const WaitFacts& graph = index.facts.waits;
  for (const WaitEdge& edge : graph.edges) {
    const Wait& wait = graph.waits[edge.to];
    if (wait.kind != WaitKind::share_state || graph.waits[edge.from].partition != tp ||
        std::cmp_not_equal(wait.group, index.view.consumer_driver(member)->group))
      continue;
    for (const SampleRange& range : edge.samples)
      if (graph.samples[range.first].at <= from && graph.samples[range.end - 1].at >= to) return &wait;
  }
  return nullptr;
}

// Cites what kept a member from acknowledging its records before their lock expired.
void cite_lock_holder(const FactIndex& index, Explanation& explanation, const ShareIncident& incident, HostIndex member,
                      Duration lock) {
  const Instant at = incident.first.at, from = at - lock, just_before = at - 1s;
  const std::size_t known = explanation.steps.size();
  // A fault is no cause if the member's work outlasts the lock anyway.
  const SlowWork slow = slow_work(index, {member}, from, at);
  const bool outlasts = slow.attempts > 0 && slow.longest->time >= lock;
  const auto cite_if_in_force = [&](ImpairmentId id) {
    if (!id || outlasts) return;
    const Impairment& fault = index.facts.impairments[*id];
    // It is also no cause if the broker could not have stored an acknowledgement since the fault began.
    if (state_wait(index, member, explanation.partition, fault.begin.at, just_before) != nullptr) return;
    if (fault.end.at >= just_before || 2 * (fault.end.at - std::max(fault.begin.at, from)) >= lock)
      cite_fault(index, explanation, id);
  };
  // A member that shuts down finishes its work first, as it would have done anyway.
  if (const ImpairmentId outage = index.outage_of(member, from, at);
      outage && index.facts.impairments[*outage].kind != ImpairmentKind::shut_down)
    cite_if_in_force(outage);
  Analyzer::cite(explanation, slow_activity(index, member, from, at));
  for (const ImpairmentKind kind : {ImpairmentKind::sleeping, ImpairmentKind::slow_processing})
    cite_if_in_force(fault_between(index, kind, member, from, at));
  const Duration per_record = mean_time(index.view.consumer_driver(member)->member.process);
  if (explanation.steps.size() == known && per_record > Duration{} && incident.offsets.size() > lock / per_record)
    Analyzer::cite(
        explanation,
        {StepKind::premise, {"reason.share.too-many-records", {{"member", index.name(member)}, {"time", per_record}}}});
  if (explanation.steps.size() == known)
    if (const Wait* wait = state_wait(index, member, explanation.partition, at - lock / 2, just_before))
      Analyzer::cite(explanation, index.state_step(*wait));
  const Wait* throttle = throttle_between(index, member, incident.first.host, from, at);
  if (throttle == nullptr) return;
  if (explanation.steps.size() == known) explanation.cause = Cause::quota_exceeded;
  Analyzer::cite(explanation, index.state_step(*throttle));
  Analyzer::cite(explanation, {"quota.share-fetch"});
}

class ShareAnalysis {
 public:
  ShareAnalysis(Analyzer& analyzer, const GroupSpec& group)
      : analyzer_{analyzer},
        index_{analyzer.index},
        group_{group},
        deliveries_{*index_.view.history().group(group.name)},
        history_{*index_.view.share_history(group.name)} {}

  void find() {
    for (Finding& finding : analyzer_.findings) {
      if (finding.client != group_.name) continue;
      if (finding.kind == SymptomKind::reordered) explain_order(finding);
      if (finding.kind == SymptomKind::errors && finding.explanation.cause == Cause::unknown) explain_error(finding);
    }
    std::vector<Finding> found;
    for (const auto& [tp, partition] : history_.partitions) {
      const PassedShareRecords passed = passed_share_records(index_.view, group_.name, tp);
      find_skipped(tp, partition, passed.deleted, found);
      found.push_back(reused_offsets_finding(tp));
      find_incidents(tp, partition, passed, found);
    }
    // Analyzer::add() merges a finding only into recent ones.
    stable_order(found, [](const Finding& a, const Finding& b) { return a.stamp.at < b.stamp.at; });
    for (Finding& finding : found) analyzer_.add(std::move(finding));
  }

 private:
  Finding make_finding(SymptomKind kind, FindingType type, TopicPartition tp, std::int64_t records, Stamp stamp,
                       int weight) const {
    return {.kind = kind,
            .client = group_.name,
            .symptom = {type, {{"group", group_.name}}},
            .amount = records,
            .stamp = stamp,
            .partitions = {tp},
            .weight = weight};
  }

  // A new leader can deliver an archived record again. Only the last incident that archives it counts it as skipped.
  void find_incidents(TopicPartition tp, const SharePartitionHistory& partition, const PassedShareRecords& passed,
                      std::vector<Finding>& found) const {
    IntervalSet archived_later;
    auto skipped = passed.by_incident.rbegin();
    for (auto incident = partition.incidents.rbegin(); incident != partition.incidents.rend(); ++incident, ++skipped) {
      IntervalSet archived;
      if (incident->archived && incident->cause)
        for (const auto& [begin, end] : incident->offsets.intervals()) {
          each_gap(archived_later, begin, end, [&](std::int64_t from, std::int64_t to) { archived.insert(from, to); });
          archived_later.insert(begin, end);
        }
      found.push_back(
          incident_finding(tp, *incident, *skipped + archived_unprocessed(deliveries_, tp, partition, archived)));
    }
    std::reverse(found.end() - std::ssize(partition.incidents), found.end());
  }

  Finding incident_finding(TopicPartition tp, const ShareIncident& incident, std::int64_t archived) const {
    const Stamp stamp = stamp_of(incident.first);
    Finding finding =
        make_finding(SymptomKind::duplicated, FindingType::share_redelivered, tp, incident.redelivered, stamp, 91);
    if (incident.archived && incident.cause)
      finding = make_finding(SymptomKind::skipped, FindingType::share_archived, tp, archived, stamp, 95);
    else if (incident.archived)
      finding = make_finding(SymptomKind::skipped, FindingType::skipped, tp, archived, stamp, 96);
    if (finding.amount == 0) return finding;
    finding.part = incident.processed;
    finding.to = incident.archived ? incident.last : incident.redelivered_at;
    // A record is available from the incident on. Its redelivery can come much later.
    if (finding.to - incident.last >= 1s) {
      finding.from = finding.amount == 1 ? finding.to : stamp.at;
      finding.stamp = {finding.to, 0};
    }
    finding.explanation = explain_incident(index_, group_, tp, incident);
    return finding;
  }

  void find_skipped(TopicPartition tp, const SharePartitionHistory& partition, const DatedCount& deleted,
                    std::vector<Finding>& found) const {
    const ShareOffsetReset reset = group_.prototype.share_group.auto_offset_reset;
    const std::int64_t earlier =
        records_before_start(index_.view, group_, tp, partition.began, reset == ShareOffsetReset::earliest);
    Finding& passed = found.emplace_back(
        make_finding(SymptomKind::passed, FindingType::started_at_end, tp, earlier, stamp_of(partition.started), 84));
    if (reset == ShareOffsetReset::earliest)
      passed.explanation = {
          .cause = Cause::share_records_deleted, .steps = {{"reason.share.deleted"}}, .partition = tp};
    else
      passed.explanation = {
          .cause = Cause::share_offset_reset,
          .steps = {{"reason.share.reset", {{"policy", reset == ShareOffsetReset::latest ? "latest" : "by_duration"}}}},
          .partition = tp};
    for (const auto& [at, records] : deleted.dates())
      found.emplace_back(make_finding(SymptomKind::skipped, FindingType::skipped, tp, records, {at, 0}, 96))
          .explanation = {.cause = Cause::share_records_deleted, .steps = {{"reason.share.deleted"}}, .partition = tp};
    for (const Unworked& records : accepted_unprocessed(deliveries_, tp, partition)) {
      Explanation& explanation = found
                                     .emplace_back(make_finding(SymptomKind::skipped, FindingType::never_processed, tp,
                                                                records.records, {records.at, 0}, 96))
                                     .explanation;
      explanation = {.cause = Cause::share_accepted_before_processing,
                     .steps = {{StepKind::committed_early,
                                {"reason.share.accepted-first", {{"member", index_.name(records.member)}}}}},
                     .host = records.member};
      cite_fault(index_, explanation, index_.outage_of(records.member, records.at - 1ns, records.at));
    }
  }

  Finding reused_offsets_finding(TopicPartition tp) const {
    Finding finding =
        make_finding(SymptomKind::skipped, FindingType::skipped, tp,
                     records_at_reused_offsets(index_.view, group_.name, tp), {index_.facts.end.at, 0}, 96);
    finding.explanation = {.cause = Cause::share_offsets_reused,
                           .steps = {{StepKind::outcome, {"reason.share.offsets-reused"}}},
                           .partition = tp};
    for (const Finding& loss : analyzer_.findings) {
      if (loss.kind != SymptomKind::lost || !std::ranges::contains(loss.partitions, tp)) continue;
      finding.stamp = loss.stamp;
      finding.explanation.append(loss.explanation);
      break;
    }
    return finding;
  }

  void explain_order(Finding& finding) const {
    if (amount(analyzer_.result, SymptomKind::reordered, group_.name) == 0) finding.weight = 0;
    if (finding.explanation.cause != Cause::unknown) return;
    if (history_.delivered.size() > 1)
      Analyzer::cite(finding.explanation, {"reason.share.parallel", {{"members", history_.delivered.size()}}});
    if (deliveries_.redelivered > 0) Analyzer::cite(finding.explanation, {"reason.share.redelivery-order"});
    if (!finding.explanation.steps.empty()) finding.explanation.cause = Cause::share_no_order;
  }

  // A member cannot acknowledge a record that it no longer holds.
  void explain_error(Finding& finding) const {
    const auto failure = std::ranges::find_if(index_.facts.failures,
                                              [&](const FailureFact& fact) { return fact.stamp == finding.stamp; });
    if (failure == index_.facts.failures.end()) return;
    // In the implicit mode, a poll loop has no other reason for this exception.
    if (failure->error == ErrorCode::ILLEGAL_STATE && !group_.prototype.manual &&
        !group_.prototype.config.share.explicit_acknowledgement)
      Analyzer::cite(finding.explanation, {"reason.share.unexpected-fetch-error"});
    if (failure->error != ErrorCode::INVALID_RECORD_STATE && failure->broker_error != ErrorCode::INVALID_RECORD_STATE)
      return;
    Instant latest = kStart;
    for (const auto& [tp, partition] : history_.partitions)
      for (const ShareIncident& incident : partition.incidents) {
        if (incident.offsets.empty()) continue;
        const bool lost =
            !incident.cause || (incident.member == index_.host_fact(failure->host).name &&
                                incident.cause != ShareCause::released && incident.cause != ShareCause::rejected);
        const bool concerned = failure->partitions.empty() || failure->partitions.front() == tp;
        if (!lost || !concerned || incident.first.at > finding.stamp.at || incident.first.at < latest) continue;
        latest = incident.first.at;
        finding.explanation = explain_incident(index_, group_, tp, incident);
      }
  }

  Analyzer& analyzer_;
  const FactIndex& index_;
  const GroupSpec& group_;
  const GroupHistory& deliveries_;
  const ShareGroupHistory& history_;
};

}  // namespace

Explanation explain_incident(const FactIndex& index, const GroupSpec& group, TopicPartition tp,
                             const ShareIncident& incident) {
  const Instant at = incident.first.at;
  Explanation explanation{.cause = Cause::share_leader_changed, .host = incident.first.host, .partition = tp};
  const MessageArgument broker{"broker", index.name(incident.first.host)};
  if (!incident.cause) {
    if (incident.archived) explanation.cause = Cause::share_offset_reset;
    Analyzer::cite(explanation,
                   {incident.archived ? "reason.share.state-lost" : "reason.share.new-leader", {broker, {"at", at}}},
                   stamp_of(incident.first));
    cite_leader_change(index, explanation, at);
    return explanation;
  }
  const std::optional<HostIndex> member = host_named(index, incident.member);
  if (!member) return {};
  const ShareCause cause = *incident.cause;
  const ShareBrokerConfig& defaults = index.view.scenario().cluster.config.share;
  const Duration lock = group.prototype.share_group.record_lock_duration.value_or(defaults.record_lock_duration);
  const std::int32_t limit = group.prototype.share_group.delivery_count_limit.value_or(defaults.delivery_count_limit);
  const MessageArgument single{"single", incident.offsets.size()};
  const bool by_application = cause == ShareCause::released || cause == ShareCause::rejected;
  explanation.host = member;
  explanation.cause = cause == ShareCause::lock_expired ? Cause::share_lock_expired
                      : cause == ShareCause::released   ? Cause::share_record_released
                      : cause == ShareCause::rejected   ? Cause::share_record_rejected
                                                        : Cause::share_session_ended;
  if (incident.archived && cause != ShareCause::rejected && incident.delivery_count >= limit) {
    explanation.cause = Cause::share_delivery_limit;
    Analyzer::cite(explanation, {StepKind::outcome, {"reason.share.delivery-limit", {{"limit", limit}}}});
  }
  Analyzer::cite(explanation, {by_application ? StepKind::event : StepKind::released,
                               {reason_id(cause), {{"member", index.name(*member)}, broker, single, {"lock", lock}}},
                               stamp_of(incident.first),
                               {*member}});
  if (by_application) {
    if (group.prototype.failure.given)
      Analyzer::cite(explanation, {StepKind::premise, {"reason.share.processing-failed", {single}}});
    return explanation;
  }
  if (cause == ShareCause::lock_expired)
    cite_lock_holder(index, explanation, incident, *member, lock);
  else
    cite_fault(index, explanation, index.outage_of(*member, at - 1s, at));
  return explanation;
}

void explain_share_throughput(const Analyzer& analyzer, std::int32_t group, Explanation& explanation, Instant from,
                              Instant to) {
  constexpr Duration kMinSpan = 5s;
  if (explanation.cause != Cause::reader_too_slow) return;
  to = std::min(to, analyzer.facts.traffic_end.at);
  Instant earliest = std::min(from, to) - 30s;
  for (const auto& [tp, partition] :
       analyzer.index.view.share_history(analyzer.index.group_spec(group).name)->partitions)
    if (partition.started.at < to) earliest = std::max(earliest, partition.started.at + 1ns);
  const Span growth = growth_of_backlog(analyzer.facts.waits, group, std::nullopt, {from, to}, earliest);
  const bool grew = growth.end - growth.begin >= kMinSpan;
  from = grew ? growth.begin - 1ns : std::min(from, to - 30s);
  if (grew) to = growth.end;
  Duration span{};
  std::int64_t written = 0, completed = 0, backlog = 0;
  for (const ReadProgress& progress : analyzer.facts.waits.progress) {
    if (progress.group != group) continue;
    const SharePartitionHistory* partition =
        analyzer.index.view.share_history(analyzer.index.group_spec(group).name)->find(progress.partition);
    if (partition == nullptr) continue;
    const auto after = [&](Instant at) {
      return std::ranges::partition_point(progress.points, [at](const ProgressPoint& point) { return point.at <= at; });
    };
    const auto first = after(std::max(from, partition->started.at)), end = after(to);
    if (end - first < 2) continue;
    const ProgressPoint& last = *std::prev(end);
    span = std::max(span, last.at - first->at);
    written += last.log_end - first->log_end;
    completed += last.position - first->position;
    backlog += last.log_end - last.position;
  }
  if (span < kMinSpan || completed <= 0) return;
  // Acknowledgements arrive in steps, so a small difference is no growth.
  if (!grew || written * 4 <= completed * 5) {
    if (backlog * 10 < completed) explanation.cause = Cause::worked_through_first;
    return;
  }
  const auto rate = [span](std::int64_t records) { return Rate{records * 1'000'000 / (span / 1ms)}; };
  explanation.cause = Cause::share_group_too_slow;
  explanation.steps.push_back(
      {"reason.share.rates",
       {{"consumed", rate(completed)}, {"written", rate(written)}, {"from", growth.begin}, {"to", growth.end}}});
  explanation.steps.back().rates = FindingStep::Rates::measured;
  explanation.steps.back().rate_period = growth;
  explanation.emphasize(explanation.steps.back().clause, FindingStep::Emphasis::detail);
}

void name_share_groups(const FactIndex& index, Message& message) {
  const auto is_share_group = [&](const std::string& name) { return index.view.share_history(name) != nullptr; };
  for (MessageArgument argument : std::vector<MessageArgument>{message.arguments()}) {
    if ((argument.name == "group" || argument.name == "client") && message.lists("kind") &&
        std::ranges::all_of(argument.names, is_share_group))
      message.set({"kind", "share"});
    const std::vector<Message> before = argument.messages;
    for (Message& part : argument.messages) name_share_groups(index, part);
    if (argument.messages != before) message.set(std::move(argument));
  }
}

void find_share_problems(Analyzer& analyzer) {
  for (const GroupSpec& group : analyzer.index.view.scenario().consumers)
    if (group.share()) ShareAnalysis{analyzer, group}.find();
}

}  // namespace kafkasim::sim
