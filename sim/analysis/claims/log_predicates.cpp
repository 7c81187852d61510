// Predicates on the events of a partition: its elections, and the records that its replicas lost, deleted or kept.
#include <algorithm>

#include "sim/analysis/claims/clause_arguments.hpp"

namespace kafkasim::sim::predicates {
namespace {

using PartitionTest = bool (*)(In, const PartitionFacts&);

bool some_partition(In in, PartitionTest test) {
  const std::vector<TopicPartition> scope = partition_scope(in);
  for (const auto& [tp, facts] : in.run.facts.partitions)
    if (is_in_scope(scope, tp) && test(in, facts)) return true;
  return false;
}

template <PartitionTest Test>
bool in_partition(In in) {
  return some_partition(in, Test);
}

bool has_decision(In in, const PartitionFact& change, Decision decision) {
  for (const std::size_t id : change.decisions)
    if (in.run.facts.decisions[id].decided.decision == decision) return true;
  return false;
}

bool led(In in, const PartitionFacts& facts) {
  for (const LeaderTerm& term : facts.terms)
    if (states_host(in, in.operand, term.broker)) return true;
  return false;
}

// An isolated broker can be the leader in the clients' metadata without hearing of its election.
bool was_named_leader(In in, const PartitionFacts& facts) {
  for (const PartitionFact& fact : facts.changes)
    if (states_broker(in, in.operand, fact.change.after.leader)) return true;
  return led(in, facts);
}

// A broker acts on its election when it hears of it.
bool was_elected(In in, const PartitionFacts& facts) {
  for (const LeaderTerm& term : facts.terms)
    if (states_host(in, in.operand, term.broker) && states_time(in, term.stamp.at)) return true;
  for (const PartitionFact& fact : facts.changes)
    if (states_broker(in, in.operand, fact.change.after.leader) && states_time(in, fact.stamp.at) &&
        fact.change.after.leader_epoch != fact.change.before.leader_epoch)
      return true;
  return false;
}

// The operand is the argument with the log end offset of the new leader.
bool began_term_at(In in, const PartitionFacts& facts) {
  for (const LeaderTerm& term : facts.terms)
    if (states_host(in, "leader", term.broker) && states_time(in, term.stamp.at) &&
        states(in, in.operand, term.log_end.value()))
      return true;
  return false;
}

bool changed(In in, const PartitionFacts& facts) {
  for (const PartitionFact& fact : facts.changes) {
    if (!states_time(in, fact.stamp.at)) continue;
    const PartitionRegistration &before = fact.change.before, &after = fact.change.after;
    const bool unclean = fact.change.unclean && states_broker(in, "leader", after.leader);
    const bool joined = fact.joined.known() && states_broker(in, "broker", fact.joined);
    if (selected(in, {{"leader", before.leader != after.leader},
                      {"created", before.replicas.empty() &&
                                      states(in, "topic", in.run.view.names().topic(fact.change.partition.topic))},
                      {"joined", joined && states(in, "offset", fact.joined_log_end.value())},
                      {"last-in-sync", after.isr.size() == 1 && states_broker(in, "broker", after.isr.front())},
                      {"unclean", unclean},
                      {"requested-unclean", unclean && has_decision(in, fact, Decision::requested_election)}}))
      return true;
  }
  return false;
}

bool lost_log(In in, const PartitionFacts& facts) {
  using enum LogLoss::Kind;
  for (const LogLoss& loss : facts.losses) {
    if (!states_host(in, "broker", loss.broker) || !states_host(in, "brokers", loss.broker) ||
        !states_time(in, loss.stamp.at) || !states(in, "offset", loss.from.value()))
      continue;
    const bool as_follower = loss.kind == truncated && states_broker(in, "leader", loss.leader);
    if (selected(in, {{"any", true},
                      {"by-fault", loss.impairment.has_value()},
                      {"unflushed", loss.kind == power_lost},
                      {"replica", loss.kind == replica_deleted},
                      {"truncated", as_follower},
                      {"to-high-watermark", as_follower && loss.to_high_watermark},
                      {"to-epoch-end", as_follower && !loss.to_high_watermark}}))
      return true;
  }
  return false;
}

bool diverged(In in, const PartitionFacts& facts) {
  for (const DivergenceFact& fact : facts.divergences) {
    if (!states_host(in, "follower", fact.follower) || !states_host(in, "broker", fact.follower)) continue;
    const bool to_high_watermark = fact.truncation == DivergenceFact::Truncation::to_high_watermark;
    if (states_host(in, "leader", fact.leader) &&
        selected(in, {{"any", true},
                      {"records", states(in, "offset", fact.first.value()) &&
                                      states(in, "follower_epoch", fact.follower_epoch.value()) &&
                                      states(in, "leader_epoch", fact.leader_epoch.value())},
                      {"high-watermark", to_high_watermark},
                      {"single-round", !to_high_watermark},
                      {"missed-epoch",
                       fact.leader_epoch > fact.truncated_in && states(in, "epoch", fact.truncated_in.value())}}))
      return true;
  }
  return false;
}

bool has_old_timestamps(In in, const PartitionFacts& facts) {
  for (const DeletionFact& deletion : facts.deletions)
    if (deletion.decision && states(in, "stored", deletion.stored_for) &&
        states(in, "age", in.run.facts.decisions[*deletion.decision].decided.observed))
      return true;
  return false;
}

bool compacted(In in, const PartitionFacts& facts) {
  const CompactionFact removed = facts.compaction.value_or(CompactionFact{});
  return selected(in, {{"any", facts.compaction.has_value()},
                       {"superseded", removed.superseded > 0},
                       {"aborted-records", removed.aborted > 0},
                       {"old-tombstones", removed.tombstones > 0},
                       {"last-batch", facts.follower_lacks_batch}});
}

bool uncleaned(In in, const PartitionFacts& facts) {
  static constexpr std::string_view kReasons[] = {
      "active-segment",   "newer-in-segment", "check-interval",   "dirty-ratio",      "min-compaction-lag",
      "open-transaction", "high-watermark",   "cleaner-disabled", "future-timestamp", "damaged-log"};
  static_assert(std::size(kReasons) == static_cast<std::size_t>(UncleanedFact::Reason::damaged_log) + 1);
  if (!facts.uncleaned) return false;
  const UncleanedFact& kept = *facts.uncleaned;
  return kReasons[static_cast<std::size_t>(kept.reason)] == in.operand && states(in, "time", kept.limit) &&
         states(in, "percent", kept.limit / 10) &&
         states(in, "setting", kept.compaction ? "log.cleaner.backoff.ms" : "log.retention.check.interval.ms");
}

// A replica that a reassignment adds, or one that it does not add, had an outage during the reassignment.
bool blocked_reassignment(In in, const PartitionFacts& facts) {
  for (const PartitionFact& fact : facts.changes) {
    const PartitionRegistration& state = fact.change.after;
    if (state.adding.empty() && state.removing.empty()) continue;
    for (const Impairment& fault : in.run.facts.impairments) {
      const BrokerId broker = in.run.facts.hosts[fault.host].broker;
      const bool is_new = std::ranges::contains(state.adding, broker);
      const bool is_old = !is_new && std::ranges::contains(state.replicas, broker);
      const bool is_outage = is_host_outage(fault.kind) && fault.end.at > fact.stamp.at;
      if (selected(in, {{"new-replica", is_new && is_outage},
                        {"old-replica", is_old && is_outage},
                        {"invalid-batch", is_old && fault.kind == ImpairmentKind::log_damaged}}))
        return true;
    }
  }
  return false;
}

bool missed_marker(In in) {
  for (const MissedMarkerFact& replica : in.run.facts.missed_markers)
    if (is_in_scope(in.finding.partitions, replica.partition) && states_host(in, "broker", replica.broker) &&
        replica.compacted == (in.operand == "compacted"))
      return true;
  return false;
}

constexpr Predicate kOfLogs[] = {
    {"led", false, in_partition<led>},
    {"named_leader", false, in_partition<was_named_leader>},
    {"elected", false, in_partition<was_elected>},
    {"term_began_at", false, in_partition<began_term_at>},
    {"changed", false, in_partition<changed>},
    {"lost_log", false, in_partition<lost_log>},
    {"diverged", false, in_partition<diverged>},
    {"old_timestamps", false, in_partition<has_old_timestamps>},
    {"compacted", false, in_partition<compacted>},
    {"uncleaned", false, in_partition<uncleaned>},
    {"blocked_move", false, in_partition<blocked_reassignment>},
    {"missed_marker", false, missed_marker},
};

}  // namespace

std::span<const Predicate> log_predicates() { return kOfLogs; }

}  // namespace kafkasim::sim::predicates
