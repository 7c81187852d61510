// Records that a group received again or never. Each follows from a position, and the position from where it came.
#include <algorithm>

#include "sim/analysis/causes/analyzer.hpp"
#include "sim/run/history/history.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

using PositionSource = PositionFact::Source;

class PositionAnalysis {
 public:
  PositionAnalysis(Analyzer& run, const GroupSpec& group, const PositionFact& position)
      : run_{run}, group_{group}, position_{position} {}

  void find() {
    if (position_.redelivered > 0) {
      Finding finding = start(Harm::duplicated, "finding.redelivered", position_.redelivered, 85);
      finding.part = position_.processed;
      explain_redelivery(finding.why);
      run_.add(std::move(finding));
    }
    if (position_.deleted > 0) {
      Finding finding = position_.first && position_.source != PositionSource::out_of_range
                            ? start(Harm::passed, "finding.deleted-before-start", position_.deleted, 75)
                            : start(Harm::skipped, "finding.skipped", position_.deleted + position_.skipped, 91);
      explain_deleted(finding);
      run_.add(std::move(finding));
      if (!position_.first || position_.source == PositionSource::out_of_range) return;
    }
    if (position_.skipped > 0) {
      const PartitionFact* added = added_after_start();
      const bool starts = position_.first && position_.source == PositionSource::never_committed && added == nullptr;
      Finding finding = starts ? start(Harm::passed, "finding.started-at-end", position_.skipped,
                                       position_.stamp.at > kStart + 10s ? 88 : 60)
                               : start(Harm::skipped, "finding.skipped", position_.skipped, 88);
      if (added != nullptr && position_.first)
        Analyzer::cite(finding.why, {"position.new-partition", {{"at", added->stamp.at}}}, added->stamp);
      explain_source(finding.why, Cause::told_to_go_forward);
      if (position_.source == PositionSource::never_committed) finding.why.cause = Cause::no_offset_and_latest;
      if (position_.source == PositionSource::committed) Analyzer::cite(finding.why, {"position.committed-ahead"});
      run_.add(std::move(finding));
    }
  }

 private:
  Finding start(Harm harm, std::string_view id, std::int64_t records, int weight) const {
    return {.harm = harm,
            .of = group_.name,
            .symptom = {id, {{"group", group_.name}}},
            .amount = records,
            .stamp = position_.stamp,
            .partitions = {position_.partition},
            .why = {.host = position_.member, .partition = position_.partition},
            .weight = weight};
  }

  // The creation of the partition, if the group was consuming by then.
  const PartitionFact* added_after_start() const {
    const std::vector<PartitionFact>& changes = run_.index.of(position_.partition).changes;
    const bool added = !changes.empty() && changes.front().change.before.replicas.empty() &&
                       changes.front().stamp.at > run_.index.view.history().group(group_.name)->reads_since;
    return added ? &changes.front() : nullptr;
  }

  // `moved` is the cause if the application or an admin client chose the position.
  void explain_source(Explanation& why, Cause moved) const {
    struct Row {
      PositionSource source;
      Cause cause;
      std::string_view id;
    };
    const Row rows[] = {{PositionSource::lowered_commit, Cause::commit_moved_back, ""},
                        {PositionSource::admin_reset, moved, "position.admin-reset"},
                        {PositionSource::seek, moved, "position.seek"},
                        {PositionSource::seek_after_failure,
                         group_.prototype.failure.given ? Cause::failing_record : moved, "position.seek-after-failure"},
                        {PositionSource::own_offsets, moved, "position.own-offsets"},
                        {PositionSource::truncation, Cause::offset_out_of_range, "position.truncated"},
                        {PositionSource::out_of_range, Cause::offset_out_of_range, "position.out-of-range"},
                        {PositionSource::never_committed, Cause::nothing_committed, "position.never-committed"},
                        {PositionSource::offsets_expired, Cause::commits_expired, ""},
                        {PositionSource::offsets_deleted, Cause::commits_gone, ""},
                        {PositionSource::offsets_lost, Cause::commits_lost, "position.offsets-lost"}};
    static constexpr std::string_view kResets[] = {"", "earliest", "latest", "by_duration"};
    for (const Row& row : rows) {
      if (row.source != position_.source) continue;
      if (why.cause == Cause::unknown) why.cause = row.cause;
      if (row.id.empty())
        run_.cite_decision(why, position_.decision);
      else
        Analyzer::cite(why, {row.id});
    }
    if (position_.source == PositionSource::offsets_lost) cite_lost_offsets(why);
    if (position_.source == PositionSource::never_committed && group_.prototype.commit == CommitMode::none &&
        !group_.used_by_timeline && !group_.prototype.pipeline.on() && !position_.first)
      Analyzer::cite(why, {"position.never-commits"});
    if (position_.reset != PositionFact::Reset::none)
      Analyzer::cite(why, {"position.reset", {{"policy", kResets[static_cast<std::size_t>(position_.reset)]}}});
  }

  void cite_lost_offsets(Explanation& why) const {
    const auto group = static_cast<std::size_t>(run_.index.node(position_.member).spec);
    for (const LogLoss& loss : run_.index.of(run_.facts.groups[group].offsets_partition).losses)
      if (loss.stamp <= position_.stamp) run_.cite(why, loss.impairment);
  }

  void explain_redelivery(Explanation& why) const {
    if (position_.previous) why.evidence.insert(position_.previous->stamp.event);
    const bool not_yet = position_.source == PositionSource::never_committed &&
                         (group_.prototype.commit != CommitMode::none || group_.prototype.pipeline.on());
    if (position_.source != PositionSource::committed && !not_yet)
      return explain_source(why, Cause::told_to_read_again);
    if (position_.previous) explain_handover(why, *position_.previous);
    if (not_yet) return explain_source(why, Cause::told_to_read_again);
    Analyzer::cite(why, {"position.committed", {{"last", position_.last_commit}}});
  }

  void explain_handover(Explanation& why, const Handover& previous) const {
    why.evidence.insert(previous.stamp.event);
    why.host = previous.member;
    if (previous.decision) {
      why.cause = cause_of(run_.facts, previous.decision);
      if (why.cause == Cause::unknown) why.cause = Cause::rebalance_before_the_next_commit;
      run_.cite_decision(why, previous.decision);
    } else if (previous.impairment) {
      const Impairment& end = run_.facts.impairments[*previous.impairment];
      const bool by_record = !end.entry && failing_record(run_, previous.member);
      why.cause = by_record ? Cause::ended_by_a_record : Cause::killed_before_the_next_commit;
      run_.cite(why, previous.impairment);
      if (by_record) Analyzer::cite(why, failing_record(run_, previous.member));
    } else {
      why.cause = Cause::rebalance_before_the_next_commit;
      Analyzer::cite(why, {"position.revoked", {{"member", run_.index.name(previous.member)}}});
    }
  }

  void explain_deleted(Finding& finding) const {
    const DeletionFact* latest = nullptr;
    for (const DeletionFact& deletion : run_.index.of(position_.partition).deletions)
      if (deletion.stamp <= position_.stamp) latest = &deletion;
    if (latest != nullptr) {
      Analyzer::cite(finding.why,
                     finding.amount > position_.deleted
                         ? Message{"position.partly-deleted", {{"count", position_.deleted}}}
                         : Message{"position.deleted-unread"},
                     latest->stamp);
      finding.why.append(explain_deletion(run_, *latest));
    }
    if (finding.why.cause == Cause::retention_by_size_or_age)
      finding.why.cause =
          finding.harm == Harm::passed ? Cause::retention_before_the_reader : Cause::retention_faster_than_reader;
    if (finding.harm == Harm::skipped) explain_source(finding.why, Cause::told_to_go_forward);
    if (finding.amount > position_.deleted)
      Analyzer::cite(finding.why, {"position.rest-in-log", {{"count", position_.skipped}}});
  }

  Analyzer& run_;
  const GroupSpec& group_;
  const PositionFact& position_;
};

}  // namespace

void find_positions(Analyzer& run) {
  for (std::size_t i = 0; i < run.facts.groups.size(); ++i) {
    const GroupSpec& group = run.index.view.scenario().consumers[i];
    for (const PositionFact& position : run.facts.groups[i].positions) PositionAnalysis{run, group, position}.find();
    for (const StaleReadFact& read : run.facts.groups[i].stale_reads) {
      Finding finding{.harm = Harm::duplicated,
                      .of = group.name,
                      .symptom = {"finding.stale-read", {{"member", run.index.name(read.member)}}},
                      .amount = read.redelivered,
                      .stamp = read.stamp,
                      .why = {.cause = cause_of(run.facts, read.removal), .host = read.member},
                      .weight = 87};
      if (!read.removal) finding.symptom = {"finding.shared-partition", {{"member", run.index.name(read.member)}}};
      if (!read.removal && !group.assign.empty())
        finding.why = {.cause = Cause::assigned_twice, .reasons = {{"reason.assigned-twice"}}};
      run.cite_decision(finding.why, read.removal);
      run.add(std::move(finding));
    }
  }
}

}  // namespace kafkasim::sim
