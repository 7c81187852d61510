// Explains the skipped, unprocessed and repeated records of real groups, their pauses and their lag. Each step is a
// request, a witness line or an action of the timeline. A cause is named only if these prove it.
#include <algorithm>
#include <map>

#include "sim/analysis/causes/analyzer.hpp"
#include "sim/record/result/outside_figures.hpp"
#include "sim/run/check/outside.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kLongestHandler = 10s;

class RealGroupRules {
 public:
  RealGroupRules(Analyzer& analyzer, GroupId id)
      : analyzer_{analyzer},
        view_{analyzer.index.view},
        id_{id},
        group_{view_.outside()->groups.at(id)},
        name_{real_group_name(view_, id)},
        figures_{*find_figures(analyzer.result.outside->groups, name_)} {}

  void apply() {
    for (const auto& [read, reading] : group_.partitions)
      for (const OutsideGap& gap : outside_gaps(view_, id_, read))
        drops_records_ = drops_records_ || is_dropped(reading, gap);
    for (const auto& [read, reading] : group_.partitions) {
      for (const OutsideGap& gap : outside_gaps(view_, id_, read)) add_gap(read.first, reading, gap);
      if (figures_.repeats() > 0)
        for (const OutsideResumption& resumption : reading.resumptions) add_repeats(read.first, resumption);
    }
    if (figures_.known("pause_s")) add_pauses();
    add_lag();
  }

 private:
  Finding finding_of(SymptomKind kind, FindingType type, std::int64_t amount, Stamp stamp) const {
    return {.kind = kind,
            .client = name_,
            .symptom = {type, {{"group", name_}}},
            .amount = amount,
            .stamp = stamp,
            .from = stamp.at,
            .to = stamp.at};
  }

  static void cite(Finding& finding, Message clause, Stamp stamp) {
    Analyzer::cite(finding.explanation, {StepKind::event, std::move(clause.set({"at", stamp.at})), stamp}, stamp);
  }

  // The last action between two times. A removal of the members that follows a signal adds nothing to it.
  const OutsideAction* action_between(Instant from, Instant to) const {
    const OutsideAction* last = nullptr;
    for (const auto& [host, application] : view_.outside()->applications)
      for (const OutsideAction& action : application.actions)
        if (application.groups.contains(id_) && from <= action.at && action.at <= to &&
            (last == nullptr || action.kind < OutsideAction::Kind::removed))
          last = &action;
    return last;
  }

  static void cite_action(Finding& finding, const OutsideAction& action) {
    static constexpr const char* kActions[] = {"reason.real.killed", "reason.real.terminated", "reason.real.removed",
                                               "reason.real.removed"};
    cite(finding, {kActions[static_cast<std::size_t>(action.kind)]}, {action.at, action.event});
  }

  // Cites how an owner lost its partition, which the next one has fetched at `resumed`.
  void cite_release(Finding& finding, const OutsideOwner& owner, Instant resumed) const {
    static constexpr const char* kReleases[] = {"reason.real.rejoined", "reason.real.left", "reason.real.disconnected",
                                                "reason.real.revoked"};
    // A process that exits is removed afterwards, so that removal is not the reason.
    const OutsideAction* action = action_between(owner.assigned, std::min(owner.released, resumed));
    if (action != nullptr) cite_action(finding, *action);
    if (action == nullptr || action->kind != OutsideAction::Kind::killed)
      cite(finding, {kReleases[static_cast<std::size_t>(owner.release)]}, {owner.released, 0});
  }

  // Null if the same consumer has gone back, or if the group assigns no partitions.
  const OutsideOwner* owner_before(TopicPartition tp, const OutsideResumption& resumption) const {
    const auto owners = group_.owners.find(tp);
    if (owners == group_.owners.end()) return nullptr;
    const OutsideOwner* previous = nullptr;
    for (const OutsideOwner& owner : owners->second) {
      if (owner.first_fetch == resumption.at) return previous;
      if (owner.first_fetch != kNever) previous = &owner;
    }
    return nullptr;
  }

  void cite_resumption(Finding& finding, TopicPartition tp, const OutsideResumption& resumption) const {
    if (const OutsideOwner* owner = owner_before(tp, resumption)) cite_release(finding, *owner, resumption.at);
    const bool is_committed = resumption.committed.value() == resumption.offset;
    cite(finding,
         {is_committed                   ? "reason.real.resumed-at-commit"
          : resumption.committed.known() ? "reason.real.resumed-elsewhere"
                                         : "reason.real.resumed-without-commit",
          {{"offset", std::to_string(resumption.offset)}, {"committed", std::to_string(resumption.committed.value())}}},
         {resumption.at, resumption.event});
  }

  // The consumer has gone on with later records, and nothing has interrupted it.
  bool is_dropped(const OutsideReading& reading, const OutsideGap& gap) const {
    return gap.was_fetched && gap.resumption == nullptr && gap.last < end_of_offsets(reading.processed) &&
           action_between(gap.at, gap.at + kLongestHandler) == nullptr;
  }

  void add_gap(TopicPartition tp, const OutsideReading& reading, const OutsideGap& gap) {
    Finding finding =
        finding_of(SymptomKind::skipped, gap.was_fetched ? FindingType::never_processed : FindingType::skipped,
                   gap.records, {gap.at, gap.commit != nullptr ? gap.commit->event : 0});
    finding.partitions = {tp};
    const std::string first = std::to_string(gap.first), last = std::to_string(gap.last);
    const Message offsets{gap.records == 1                          ? "reason.real.one-offset"
                          : gap.last - gap.first + 1 == gap.records ? "reason.real.all-offsets"
                                                                    : "reason.real.some-offsets",
                          {{"first", first}, {"last", last}}};
    Analyzer::cite(finding.explanation, {StepKind::premise,
                                         {gap.was_fetched ? "reason.real.no-lines" : "reason.real.not-fetched",
                                          {{"offsets", offsets}, {"partition", view_.names().name(tp)}}}});
    // The commits of a consumer that drops records may all follow its work.
    const bool is_early = gap.was_fetched && gap.commit != nullptr && (!drops_records_ || figures_["late_lines"] > 0);
    const bool overtakes = is_early && gap.commit->overtakes;
    if (gap.commit != nullptr)
      cite(finding,
           {overtakes ? "reason.real.overtaking-commit" : "reason.real.commit",
            {{"offset", std::to_string(gap.commit->offset)}}},
           {gap.commit->at, gap.commit->event});
    // A consumer that has gone on for long has dropped the records by itself, so a later restart explains nothing.
    const OutsideResumption* next = gap.resumption;
    const bool is_interrupted = next != nullptr && (!gap.was_fetched || next->processed_end <= gap.first ||
                                                    (overtakes && next->at - gap.at < kLongestHandler));
    if (is_interrupted) cite_resumption(finding, tp, *next);
    if (next == nullptr && gap.was_fetched && gap.last + 1 > end_of_offsets(reading.processed))
      if (const OutsideAction* action = action_between(gap.at, gap.at + kLongestHandler);
          action != nullptr && action->kind < OutsideAction::Kind::removed)
        cite_action(finding, *action);
    if (is_interrupted && next->committed.known() && next->committed.value() < next->offset)
      finding.explanation.cause = Cause::told_to_go_forward;
    else if (is_early && !(is_interrupted && next->at < gap.at))
      finding.explanation.cause = overtakes ? Cause::committed_past_unfinished : Cause::committed_before_processing;
    analyzer_.findings.push_back(std::move(finding));
  }

  void add_repeats(TopicPartition tp, const OutsideResumption& resumption) {
    const bool has_lines = figures_.known("processed_again").has_value();
    const std::int64_t records = has_lines ? resumption.witnessed_again : resumption.refetches;
    const std::int64_t end = has_lines ? resumption.processed_end : resumption.fetched_end;
    if (records == 0 || end <= resumption.offset) return;
    Finding finding =
        finding_of(SymptomKind::duplicated, FindingType::real_repeated, records, {resumption.at, resumption.event});
    finding.symptom.set({"processes", has_lines});
    finding.partitions = {tp};
    Analyzer::cite(
        finding.explanation,
        {StepKind::premise,
         {"reason.real.had-reached",
          {{"processed", has_lines}, {"partition", view_.names().name(tp)}, {"offset", std::to_string(end - 1)}}}});
    cite_resumption(finding, tp, resumption);
    if (resumption.committed.value() == resumption.offset)
      finding.explanation.cause = Cause::resumed_at_the_commit;
    else if (resumption.committed.value() > resumption.offset)
      finding.explanation.cause = Cause::told_to_read_again;
    analyzer_.findings.push_back(std::move(finding));
  }

  // The partitions that one assignment resumes share a finding, which tells the longest of their pauses.
  void add_pauses() {
    std::map<Instant, std::vector<OutsidePause>> by_assignment;
    for (const OutsidePause& pause : outside_pauses(group_, view_.now()))
      by_assignment[pause.next != nullptr ? pause.next->assigned : kNever].push_back(pause);
    std::size_t number = 0;
    for (const auto& [assigned, pauses] : by_assignment) {
      const OutsidePause& longest =
          *std::ranges::max_element(pauses, [](const auto& a, const auto& b) { return a.length() < b.length(); });
      Finding finding =
          finding_of(SymptomKind::pause, FindingType::pause, longest.length().count(), {longest.previous->released, 0});
      finding.to = longest.end;
      finding.part = std::ssize(pauses);
      finding.number = ++number;
      finding.weight = longest.length() >= 1s ? 80 : 0;
      for (const OutsidePause& pause : pauses) finding.partitions.push_back(pause.partition);
      cite_release(finding, *longest.previous, finding.to);
      for (const OutsideRebalance& rebalance : group_.rebalances)
        if (rebalance.reason == GroupStateChanged::Reason::expired && finding.from <= rebalance.begin &&
            rebalance.begin <= std::min(assigned, finding.to))
          cite(finding, {"reason.real.session-expired"}, {rebalance.begin, rebalance.event});
      if (longest.next != nullptr)
        cite(finding, {"reason.real.assigned", {{"partition", view_.names().name(longest.partition)}}}, {assigned, 0});
      cite(finding,
           {longest.next == nullptr               ? "reason.real.unassigned"
            : longest.next->first_fetch == kNever ? "reason.real.no-fetch"
                                                  : "reason.real.first-fetch"},
           {finding.to, 0});
      analyzer_.findings.push_back(std::move(finding));
    }
  }

  // A commit interval of 5 s also makes peaks, so only a longer one is a problem.
  void add_lag() {
    constexpr Duration kBetweenCommits = 8s;
    const RealLagPeak& peak = figures_.peak;
    if (peak.max.value_or(0) == 0) return;
    Finding finding = finding_of(SymptomKind::lag, FindingType::real_lag, peak.max.value_or(0), {peak.at, 0});
    finding.scope = Finding::Scope::maximum;
    finding.from = peak.since;
    finding.to = std::min(peak.halved, view_.now());
    finding.weight = std::min(finding.to, peak.caught_up) - finding.from >= kBetweenCommits ? 70 : 0;
    if (peak.at - peak.since >= 1s) cite(finding, {"reason.real.lag-rose", {{"until", peak.at}}}, {peak.since, 0});
    cite(finding, {peak.halved == kNever ? "reason.real.lag-stayed" : "reason.real.lag-fell"}, {finding.to, 0});
    analyzer_.findings.push_back(std::move(finding));
  }

  Analyzer& analyzer_;
  const View& view_;
  GroupId id_;
  const OutsideGroup& group_;
  std::string name_;
  const OutsideGroupFigures& figures_;
  bool drops_records_ = false;
};

}  // namespace

void find_real_group_problems(Analyzer& analyzer) {
  if (const OutsideHistory* outside = analyzer.index.view.outside())
    for (const auto& [id, group] : outside->groups) RealGroupRules{analyzer, id}.apply();
}

}  // namespace kafkasim::sim
