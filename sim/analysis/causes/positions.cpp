// Finds records that a group received twice or never. A position that a member got explains each case.
#include <algorithm>

#include "sim/analysis/causes/analyzer.hpp"
#include "sim/analysis/causes/group_id_mistakes.hpp"
#include "sim/run/check/rule_delivery.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

using PositionSource = PositionFact::Source;

class PositionAnalysis {
 public:
  PositionAnalysis(Analyzer& analyzer, const GroupSpec& group, const PositionFact& position)
      : analyzer_{analyzer}, group_{group}, position_{position} {}

  void find() {
    if (position_.redelivered > 0) {
      Finding finding = make_finding(SymptomKind::duplicated, FindingType::redelivered, position_.redelivered, 85);
      finding.part = position_.processed;
      explain_redelivery(finding.explanation);
      analyzer_.add(std::move(finding));
    }
    const PartitionFact* added = added_after_start();
    const bool is_start = position_.first && position_.source == PositionSource::never_committed && added == nullptr;
    // A group that starts at the end of the log would not have read the deleted and compacted records either.
    const bool starts_at_end = is_start && position_.reset == PositionFact::Reset::latest;
    if (position_.deleted > 0 && !starts_at_end) {
      const bool starts = position_.first && position_.source != PositionSource::out_of_range && !seeks_past_start();
      Finding finding =
          starts ? make_finding(SymptomKind::passed, FindingType::deleted_before_start, position_.deleted, 75)
                 : make_finding(SymptomKind::skipped, FindingType::skipped, position_.deleted + position_.skipped, 91);
      explain_deleted(finding);
      analyzer_.add(std::move(finding));
      if (!starts) return;
    }
    if (const std::int64_t passed = starts_at_end ? earlier_records() : position_.skipped; passed > 0) {
      Finding finding = is_start ? make_finding(SymptomKind::passed, FindingType::started_at_end, passed,
                                                position_.stamp.at > kStart + 10s ? 88 : 60)
                                 : make_finding(SymptomKind::skipped, FindingType::skipped, passed, 88);
      if (added != nullptr && position_.first && !position_.topic_deletion)
        Analyzer::cite(finding.explanation, {"position.new-partition", {{"at", added->stamp.at}}}, added->stamp);
      explain_source(finding.explanation, Cause::told_to_go_forward);
      if (position_.source == PositionSource::never_committed && !position_.topic_deletion)
        finding.explanation.cause = Cause::no_offset_and_latest;
      if (position_.source == PositionSource::committed)
        Analyzer::cite(finding.explanation, {"position.committed-ahead"});
      analyzer_.add(std::move(finding));
    }
  }

 private:
  std::int64_t earlier_records() const {
    const View& view = analyzer_.index.view;
    if (view.history().partition(position_.partition).was_deleted) return position_.deleted + position_.skipped;
    return records_before_start(view, group_, position_.partition, position_.to.value(), false);
  }

  Finding make_finding(SymptomKind kind, FindingType type, std::int64_t records, int weight) const {
    return {.kind = kind,
            .client = group_.name,
            .symptom = {type, {{"group", group_.name}}},
            .amount = records,
            .stamp = position_.stamp,
            .partitions = {position_.partition},
            .explanation = {.host = position_.member, .partition = position_.partition},
            .weight = weight};
  }

  const MemberSpec& member() const { return analyzer_.index.view.consumer_driver(position_.member)->member; }

  // Whether the group would have started at the beginning without this call of seek().
  bool seeks_past_start() const {
    const auto& began = analyzer_.index.view.history().group(group_.name)->began;
    const auto start = began.find(position_.partition);
    return position_.source == PositionSource::seek && start != began.end() && start->second == 0;
  }

  // The creation of the partition, if the group was consuming by then.
  const PartitionFact* added_after_start() const {
    const std::vector<PartitionFact>& changes = analyzer_.index.partition_facts(position_.partition).changes;
    const bool added = !changes.empty() && changes.front().change.before.replicas.empty() &&
                       changes.front().stamp.at > analyzer_.index.view.history().group(group_.name)->reads_since;
    return added ? &changes.front() : nullptr;
  }

  // `moved` is the cause if the application or an admin client chose the position.
  void explain_source(Explanation& explanation, Cause moved) const {
    struct Row {
      PositionSource source;
      Cause cause;
      std::string_view id;
      StepKind kind = StepKind::fact;
    };
    const Row rows[] = {
        {PositionSource::lowered_commit, Cause::commit_moved_back, ""},
        {PositionSource::admin_reset, moved, "position.admin-reset", StepKind::admin_reset},
        {PositionSource::seek, moved, "position.seek"},
        {PositionSource::seek_after_failure,
         group_.prototype.failure.has_failing_records() ? Cause::failing_record : moved,
         group_.prototype.config.heartbeats_between_records && !group_.prototype.failure.has_failing_records()
             ? "position.dropped-poll"
             : "position.seek-after-failure"},
        {PositionSource::own_offsets, moved, "position.own-offsets"},
        {PositionSource::truncation, Cause::offset_out_of_range,
         position_.topic_deletion ? "position.of-deleted-topic" : "position.truncated"},
        {PositionSource::out_of_range, Cause::offset_out_of_range, "position.out-of-range"},
        {PositionSource::never_committed, Cause::nothing_committed, "position.never-committed", StepKind::resumed},
        {PositionSource::offsets_expired, Cause::commits_expired, ""},
        {PositionSource::offsets_deleted, Cause::commits_gone, ""},
        {PositionSource::offsets_lost, Cause::commits_lost, "position.offsets-lost", StepKind::without_copy},
        {PositionSource::new_group_id, Cause::new_group_id, ""},
        {PositionSource::deleted_topic, Cause::topic_recreated, "position.of-deleted-topic"}};
    if (position_.source == PositionSource::undetected_truncation ||
        position_.source == PositionSource::truncation_in_epoch)
      return explain_undetected_truncation(explanation);
    if (position_.topic_deletion) {
      explanation.cause = Cause::topic_recreated;
      analyzer_.cite_decision(explanation, position_.topic_deletion);
      Analyzer::cite(explanation, {"position.new-topic"});
    }
    static constexpr std::string_view kResets[] = {"", "earliest", "latest", "by_duration"};
    for (const Row& row : rows) {
      if (row.source != position_.source) continue;
      if (explanation.cause == Cause::unknown) explanation.cause = row.cause;
      if (row.source == PositionSource::lowered_commit && member().commits_own_records())
        Analyzer::cite(explanation, {"position.own-commit"});
      if (row.source == PositionSource::new_group_id)
        cite_new_group_id(analyzer_, position_.member, position_.stamp.at, explanation);
      else if (row.id.empty())
        analyzer_.cite_decision(explanation, position_.decision);
      else if (row.source == PositionSource::truncation && !position_.topic_deletion &&
               analyzer_.index.partition_facts(position_.partition).losses.empty())
        cite_shorter_leader(explanation, position_.to.value() + 1);  // the former leader has kept its longer log
      else
        Analyzer::cite(explanation, {row.kind, {row.id}});
    }
    if (position_.source == PositionSource::offsets_lost) cite_lost_offsets(explanation);
    if (position_.source == PositionSource::never_committed && group_.prototype.commit == CommitMode::none &&
        !group_.used_by_timeline && !group_.prototype.pipeline.on() && !position_.first)
      Analyzer::cite(explanation, {"position.never-commits"});
    if (position_.reset != PositionFact::Reset::none)
      Analyzer::cite(explanation, {"position.reset", {{"policy", kResets[static_cast<std::size_t>(position_.reset)]}}});
  }

  // Cites the latest leader whose log ended below `offset` when it was elected.
  void cite_shorter_leader(Explanation& explanation, std::int64_t offset) const {
    const std::vector<LeaderTerm>& terms = analyzer_.index.partition_facts(position_.partition).terms;
    const auto shorter = std::find_if(terms.rbegin(), terms.rend(), [&](const LeaderTerm& term) {
      return term.stamp <= position_.stamp && term.log_end.value() < offset;
    });
    if (shorter != terms.rend())
      Analyzer::cite(explanation,
                     {"position.shorter-leader",
                      {{"leader", analyzer_.index.name(shorter->broker)},
                       {"at", shorter->stamp.at},
                       {"offset", shorter->log_end.value()}}},
                     shorter->stamp);
  }

  void explain_undetected_truncation(Explanation& explanation) const {
    if (position_.source == PositionSource::truncation_in_epoch)
      explanation.cause = Cause::truncation_in_one_epoch;
    else if (!analyzer_.index.view.scenario().rules.clients_use_leader_epochs)
      explanation.cause = Cause::truncation_not_detected;
    cite_shorter_leader(explanation, position_.to.value());
    Analyzer::cite(explanation, {"position.not-validated", {{"offset", position_.to.value()}}});
  }

  void cite_lost_offsets(Explanation& explanation) const {
    const auto group = static_cast<std::size_t>(analyzer_.index.host_fact(position_.member).spec);
    for (const LogLoss& loss : analyzer_.index.partition_facts(analyzer_.facts.groups[group].offsets_partition).losses)
      if (loss.stamp <= position_.stamp) analyzer_.cite(explanation, loss.impairment);
  }

  void explain_redelivery(Explanation& explanation) const {
    if (position_.previous) explanation.evidence.insert(position_.previous->stamp.event);
    const bool before_first_commit = position_.source == PositionSource::never_committed &&
                                     (group_.prototype.commit != CommitMode::none || group_.prototype.pipeline.on());
    if (position_.source != PositionSource::committed && !before_first_commit)
      return explain_source(explanation, Cause::told_to_read_again);
    if (!before_first_commit && was_processed_before_commit()) {
      explanation.cause = Cause::committed_too_low;
      return Analyzer::cite(explanation, {"position.committed-behind",
                                          {{"at", position_.last_commit}, {"offset", position_.to.value()}}});
    }
    if (position_.previous) explain_handover(explanation, *position_.previous);
    if (before_first_commit) return explain_source(explanation, Cause::told_to_read_again);
    const bool is_of_warm_start = position_.last_commit == kStart;  // its real time is before 0
    Analyzer::cite(explanation, {StepKind::resumed,
                                 {"position.committed", {{"last", is_of_warm_start ? kNever : position_.last_commit}}},
                                 {position_.stamp.at, 0}});
  }

  // Whether the timeline committed an offset whose record the group had processed by then.
  bool was_processed_before_commit() const {
    if (group_.prototype.commit != CommitMode::none || position_.last_commit == kNever) return false;
    for (const ReadProgress& progress : analyzer_.facts.waits.progress) {
      if (progress.partition != position_.partition || &analyzer_.index.group_spec(progress.group) != &group_) continue;
      const auto next = std::ranges::partition_point(
          progress.points, [&](const ProgressPoint& point) { return point.at < position_.last_commit; });
      return next != progress.points.begin() && std::prev(next)->position > position_.to.value();
    }
    return false;
  }

  // The abort of the transaction that held the member's offsets, if that came before the member lost its partitions.
  DecisionId timed_out_transaction(const Handover& previous) const {
    const std::optional<HostIndex> producer = analyzer_.index.host_fact(previous.member).instance;
    if (!producer) return std::nullopt;
    const Instant stopped = previous.impairment && analyzer_.facts.impairments[*previous.impairment].entry
                                ? analyzer_.facts.impairments[*previous.impairment].begin.at
                            : previous.decision ? analyzer_.facts.decisions[*previous.decision].stamp.at
                                                : previous.stamp.at;
    for (const std::size_t id : analyzer_.decisions_about(*producer)) {
      const DecisionFact& fact = analyzer_.facts.decisions[id];
      const bool after_commit = position_.last_commit == kNever || fact.stamp.at > position_.last_commit;
      if (fact.decided.decision == Decision::transaction_timed_out && after_commit && fact.stamp.at < stopped)
        return id;
    }
    return std::nullopt;
  }

  // The Java consumer keeps consuming in a cooperative rebalance, but sends no commit after its JoinGroup request. The
  // facts have that request only for the member that began the rebalance.
  bool closed_after_rejoining(const Handover& previous, Stamp shutdown) const {
    if (group_.prototype.commit == CommitMode::none || analyzer_.index.uses_librdkafka(previous.member)) return false;
    const auto group = static_cast<std::size_t>(analyzer_.index.host_fact(previous.member).spec);
    for (const RebalanceFact& rebalance : analyzer_.facts.groups[group].rebalances)
      if (rebalance.begin < shutdown && previous.stamp < rebalance.end)
        return rebalance.cooperative && !rebalance.consumer_protocol && rebalance.member_reason &&
               analyzer_.facts.decisions[*rebalance.member_reason].host == previous.member;
    return false;
  }

  void explain_handover(Explanation& explanation, const Handover& previous) const {
    explanation.evidence.insert(previous.stamp.event);
    explanation.host = previous.member;
    if (const DecisionId abort = timed_out_transaction(previous)) {
      explanation.cause = Cause::transaction_timed_out;
      explanation.host = analyzer_.index.host_fact(previous.member).instance;
      analyzer_.cite_decision(explanation, abort);
    } else if (previous.decision) {
      explanation.cause = cause_of(analyzer_.facts, previous.decision);
      if (explanation.cause == Cause::unknown) explanation.cause = Cause::rebalance_before_the_next_commit;
      analyzer_.cite_decision(explanation, previous.decision);
    } else if (previous.impairment) {
      const Impairment& end = analyzer_.facts.impairments[*previous.impairment];
      const bool by_record = !end.entry && failing_record(analyzer_, previous.member);
      explanation.cause = by_record ? Cause::ended_by_a_record : Cause::killed_before_the_next_commit;
      analyzer_.cite(explanation, previous.impairment);
      if (by_record) Analyzer::cite(explanation, failing_record(analyzer_, previous.member));
      if (end.kind == ImpairmentKind::shut_down && closed_after_rejoining(previous, end.begin))
        Analyzer::cite(explanation, {StepKind::commit_blocked, {"position.closed-in-rebalance"}});
    } else {
      explanation.cause = Cause::rebalance_before_the_next_commit;
      Analyzer::cite(explanation, {StepKind::event,
                                   {"position.revoked", {{"member", analyzer_.index.name(previous.member)}}},
                                   previous.stamp,
                                   {previous.member}});
    }
  }

  void explain_deleted(Finding& finding) const {
    const DeletionFact* latest = nullptr;
    for (const DeletionFact& deletion : analyzer_.index.partition_facts(position_.partition).deletions)
      if (deletion.stamp <= position_.stamp) latest = &deletion;
    if (latest != nullptr) {
      Analyzer::cite(finding.explanation,
                     {StepKind::deleted,
                      {finding.amount > position_.deleted ? "position.partly-deleted" : "position.deleted-unread",
                       {{"count", position_.deleted}}},
                      latest->stamp});
      finding.explanation.append(explain_deletion(analyzer_, *latest));
    }
    if (finding.explanation.cause == Cause::retention_by_size_or_age)
      finding.explanation.cause = finding.kind == SymptomKind::passed ? Cause::retention_before_the_reader
                                                                      : Cause::retention_faster_than_reader;
    if (finding.kind == SymptomKind::skipped) explain_source(finding.explanation, Cause::told_to_go_forward);
    finding.part = finding.amount - position_.deleted;
    if (finding.part > 0)
      Analyzer::cite(finding.explanation,
                     {StepKind::still_in_log, {"position.rest-in-log", {{"count", finding.part}}}});
  }

  Analyzer& analyzer_;
  const GroupSpec& group_;
  const PositionFact& position_;
};

}  // namespace

void find_positions(Analyzer& analyzer) {
  for (std::size_t i = 0; i < analyzer.facts.groups.size(); ++i) {
    const GroupSpec& group = analyzer.index.view.scenario().consumers[i];
    for (const PositionFact& position : analyzer.facts.groups[i].positions)
      PositionAnalysis{analyzer, group, position}.find();
    for (const StaleReadFact& read : analyzer.facts.groups[i].stale_reads) {
      Finding finding{.kind = SymptomKind::duplicated,
                      .client = group.name,
                      .symptom = {FindingType::stale_read, {{"member", analyzer.index.name(read.member)}}},
                      .amount = read.redelivered,
                      .stamp = read.stamp,
                      .explanation = {.cause = cause_of(analyzer.facts, read.removal), .host = read.member},
                      .weight = 87};
      if (!read.removal)
        finding.symptom = {FindingType::shared_partition, {{"member", analyzer.index.name(read.member)}}};
      if (!read.removal && !group.assign.empty())
        finding.explanation = {.cause = Cause::assigned_twice, .steps = {{"reason.assigned-twice"}}};
      analyzer.cite_decision(finding.explanation, read.removal);
      analyzer.add(std::move(finding));
    }
  }
  // A merged finding has the counts of all its partitions.
  for (Finding& finding : analyzer.findings)
    for (FindingStep& step : finding.explanation.steps) {
      if (step.is(StepKind::deleted)) step.clause.set({"count", finding.amount - finding.part});
      if (step.is(StepKind::still_in_log)) step.clause.set({"count", finding.part});
    }
}

}  // namespace kafkasim::sim
