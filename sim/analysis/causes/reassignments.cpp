// Finds the reassignments that took long or did not complete, and explains their duration.
#include <algorithm>
#include <map>
#include <utility>

#include "core/base/id_map.hpp"
#include "core/log/log.hpp"
#include "core/protocol/catalogue.hpp"
#include "sim/analysis/causes/analyzer.hpp"

namespace kafkasim::sim {
namespace {

/// One reassignment of one partition.
struct Move {
  TopicPartition partition;
  Stamp begin;
  Instant end = kNever;
  std::vector<BrokerId> adding;
  bool completed = false;
};

// A move that is cancelled, or whose topic is deleted, ends without being completed.
std::vector<Move> moves_of(const Facts& facts, TopicPartition tp, const PartitionFacts& partition) {
  std::vector<Move> moves;
  for (const PartitionFact& fact : partition.changes) {
    const PartitionChanged& change = fact.change;
    if (change.after.is_reassigning() && !change.before.is_reassigning()) moves.push_back({tp, fact.stamp, kNever, {}});
    if (moves.empty()) continue;
    if (change.after.is_reassigning()) moves.back().adding = change.after.adding;
    if (change.after.is_reassigning() || !change.before.is_reassigning()) continue;
    moves.back().end = fact.stamp.at;
    moves.back().completed = std::ranges::any_of(fact.decisions, [&](std::size_t id) {
      return facts.decisions[id].decided.decision == Decision::reassignment_completed;
    });
  }
  for (const DeletionFact& deletion : partition.deletions)
    if (deletion.decision && facts.decisions[*deletion.decision].decided.decision == Decision::topic_deleted)
      for (Move& move : moves)
        if (move.begin < deletion.stamp) move.end = std::min(move.end, deletion.stamp.at);
  return moves;
}

// The fault of one of these brokers that lasted for at least half of the move.
ImpairmentId blocking_outage(const Analyzer& analyzer, const Move& move, const std::vector<BrokerId>& brokers) {
  const Instant end = std::min(move.end, analyzer.facts.end.at);
  for (const BrokerId broker : brokers) {
    const ImpairmentId id = analyzer.index.outage_of(analyzer.index.host_of(broker), move.begin.at, end);
    if (!id) continue;
    const Impairment& outage = analyzer.facts.impairments[*id];
    if ((std::min(outage.end.at, end) - std::max(outage.begin.at, move.begin.at)) * 2 >= end - move.begin.at) return id;
  }
  return std::nullopt;
}

// The brokers other than the new replicas that the move needed in the middle of its time. These are the leader, or all
// old replicas if there was none. When the new replicas are in the ISR, some releases also wait for the rest.
std::vector<BrokerId> needed_replicas(const Analyzer& analyzer, const Move& move) {
  const Instant middle = move.begin.at + (std::min(move.end, analyzer.facts.end.at) - move.begin.at) / 2;
  const PartitionRegistration* partition = analyzer.index.registration(move.partition, middle);
  if (partition == nullptr) return {};
  const bool copied =
      std::ranges::all_of(move.adding, [&](BrokerId id) { return std::ranges::contains(partition->isr, id); });
  if (partition->leader.known() && !copied) return {partition->leader};
  std::vector<BrokerId> needed = partition->replicas;
  std::erase_if(needed, [&](BrokerId id) {
    return std::ranges::contains(move.adding, id) ||
           (partition->leader.known() && std::ranges::contains(partition->removing, id));
  });
  return needed;
}

// The damage to the leader's log at which a new replica stands when the run ends.
ImpairmentId blocking_damage(const Analyzer& analyzer, const Move& move) {
  const View& view = analyzer.index.view;
  const PartitionRegistration* partition = view.metadata().partition(move.partition);
  if (move.end != kNever || partition == nullptr || !partition->leader.known()) return std::nullopt;
  const core::Log* source = view.log(move.partition, partition->leader);
  const auto is_blocked = [&](BrokerId broker) {
    const core::Log* copy = view.log(move.partition, broker);
    return copy != nullptr && source->is_unreadable(copy->log_end());
  };
  if (source == nullptr || std::ranges::none_of(move.adding, is_blocked)) return std::nullopt;
  ImpairmentId damage;
  for (std::size_t id = 0; id < analyzer.facts.impairments.size(); ++id)
    if (const Impairment& fault = analyzer.facts.impairments[id];
        fault.kind == ImpairmentKind::log_damaged && fault.partition == move.partition &&
        fault.host == analyzer.index.host_of(partition->leader))
      damage = id;
  return damage;
}

// Of the reports during the move, the one in which in-sync replicas left the least of the throttle. Only the broker of
// the last report counts, because the other replicas had caught up before.
DecisionId tightest_throttle(const Facts& facts, const Move& move, const std::vector<std::size_t>& reports) {
  DecisionId tightest;
  const auto remainder = [&](std::size_t id) {
    return facts.decisions[id].decided.limit - facts.decisions[id].decided.observed;
  };
  for (auto id = reports.rbegin(); id != reports.rend(); ++id) {
    const DecisionFact& fact = facts.decisions[*id];
    if (fact.stamp < move.begin || fact.stamp.at > move.end) continue;
    if (tightest &&
        (fact.host != facts.decisions[*tightest].host || fact.subject != facts.decisions[*tightest].subject))
      continue;
    if (!tightest || remainder(*id) <= remainder(*tightest)) tightest = *id;
  }
  return tightest;
}

Explanation explain_move(const Analyzer& analyzer, const Move& move, const std::vector<std::size_t>& reports) {
  Explanation explanation{.evidence = {move.begin.event}, .partition = move.partition};
  const DecisionId throttle = tightest_throttle(analyzer.facts, move, reports);
  if (const ImpairmentId outage = blocking_outage(analyzer, move, move.adding)) {
    explanation.cause = Cause::new_replica_unavailable;
    Analyzer::cite(explanation, {"reason.new-replica-behind"});
    analyzer.cite(explanation, outage);
  } else if (const ImpairmentId source = blocking_outage(analyzer, move, needed_replicas(analyzer, move))) {
    explanation.cause = Cause::new_replica_unavailable;
    Analyzer::cite(explanation, {"reason.old-replica-needed"});
    analyzer.cite(explanation, source);
  } else if (const ImpairmentId damage = blocking_damage(analyzer, move)) {
    explanation.cause = Cause::unreadable_batch;
    Analyzer::cite(explanation, {"reason.new-replica-at-invalid-batch"});
    analyzer.cite(explanation, damage);
  } else if (move.end == kNever && analyzer.index.partition_facts(move.partition).follower_lacks_batch) {
    explanation.cause = Cause::last_batch_compacted;
    Analyzer::cite(explanation, {"reason.no-batch-to-fetch"});
  } else if (throttle) {
    const DecisionFact& fact = analyzer.facts.decisions[*throttle];
    const bool exhausted = fact.decided.observed > 0 && fact.decided.observed >= fact.decided.limit;
    explanation.cause = exhausted ? Cause::throttle_below_traffic : Cause::reassignment_throttled;
    explanation.host = fact.host;
    analyzer.cite_decision(explanation, throttle);
    if (fact.decided.observed > 0)
      Analyzer::cite(explanation, {"reason.in-sync-traffic", {{"rate", Bytes{fact.decided.observed}}}});
  } else if (move.completed && !move.adding.empty() &&
             std::ranges::all_of(analyzer.facts.impairments, [&](const Impairment& fault) {
               return fault.end.at < move.begin.at || fault.begin.at > move.end;
             })) {
    explanation.cause = Cause::reassignment_copies_the_log;
    Analyzer::cite(explanation, {"reason.copies-the-log"});
  }
  // The throttle accounts for the time in which all brokers were available.
  if (explanation.cause == Cause::new_replica_unavailable && move.completed)
    analyzer.cite_decision(explanation, throttle);
  return explanation;
}

}  // namespace

// The moves of one topic with the same cause and outcome are one finding, which has the time of the longest.
void find_reassignments(Analyzer& analyzer) {
  const Facts& facts = analyzer.facts;
  IdMap<TopicPartition, std::vector<std::size_t>> reports;
  for (std::size_t id = 0; id < facts.decisions.size(); ++id)
    if (const Decided& decided = facts.decisions[id].decided;
        decided.decision == Decision::leader_throttled || decided.decision == Decision::follower_throttled)
      reports[decided.partition].push_back(id);
  std::map<std::tuple<TopicId, Cause, FindingType>, Finding> findings;
  for (const auto& [tp, partition] : facts.partitions)
    for (const Move& move : moves_of(facts, tp, partition)) {
      const Instant end = std::min(move.end, facts.end.at);
      if (end - move.begin.at < 5s) continue;
      const FindingType symptom = move.completed       ? FindingType::reassignment_long
                                  : move.end == kNever ? FindingType::reassignment_incomplete
                                                       : FindingType::reassignment_abandoned;
      Explanation explanation = explain_move(analyzer, move, reports[tp]);
      Finding& finding = findings[{tp.topic, explanation.cause, symptom}];
      finding.partitions.push_back(tp);
      if (nanoseconds(end - move.begin.at) <= finding.amount) continue;
      finding = {.kind = SymptomKind::reassignment,
                 .client = analyzer.index.view.names().topic(tp.topic),
                 .symptom = {symptom},
                 .amount = nanoseconds(end - move.begin.at),
                 .stamp = move.begin,
                 .from = move.begin.at,
                 .to = end,
                 .partitions = std::move(finding.partitions),
                 .explanation = std::move(explanation),
                 .weight = move.completed ? 84 : 91};
    }
  for (auto& [key, finding] : findings) analyzer.add(std::move(finding));
}

}  // namespace kafkasim::sim
