#include "sim/analysis/causes/older_replication.hpp"

#include <algorithm>

#include "core/replication/partition.hpp"
#include "sim/run/check/divergence.hpp"
#include "sim/run/history/history.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

const Rules& release_rules(const Analyzer& analyzer) { return analyzer.index.view.scenario().rules; }

// Kafka 0.11 falls back to the high watermark if the leader returns no offset.
Cause high_watermark_cause(const Rules& rules) {
  if (!rules.truncation_by_epoch) return Cause::truncated_to_high_watermark;
  return rules.epoch_start_on_election ? Cause::unknown : Cause::leader_epoch_not_recorded;
}

void explain_divergence(const Analyzer& analyzer, const DivergenceFact& fact, Explanation& explanation) {
  const Rules& rules = release_rules(analyzer);
  const std::string follower = analyzer.index.name(fact.follower), leader = analyzer.index.name(fact.leader);
  Analyzer::cite(explanation,
                 {"divergence.records",
                  {{"offset", fact.first.value()},
                   {"follower", follower},
                   {"follower_epoch", fact.follower_epoch.value()},
                   {"leader", leader},
                   {"leader_epoch", fact.leader_epoch.value()}}},
                 fact.stamp);
  if (fact.leader_epoch > fact.truncated_in) {
    explanation.cause = Cause::follower_missed_leader_epoch;
    Analyzer::cite(explanation, {"divergence.missed-epoch",
                                 {{"follower", follower}, {"leader", leader}, {"epoch", fact.truncated_in.value()}}});
  } else if (fact.truncation == DivergenceFact::Truncation::to_high_watermark) {
    explanation.cause = high_watermark_cause(rules);
    Analyzer::cite(explanation, {"divergence.high-watermark", {{"follower", follower}}});
  } else if (!rules.truncation_in_rounds && fact.follower_epoch != fact.leader_epoch) {
    explanation.cause = Cause::single_truncation_round;
    Analyzer::cite(explanation, {"divergence.single-round", {{"follower", follower}, {"leader", leader}}});
  }
}

// A diverged follower became the leader, so its records replaced the batch.
bool explain_diverged_leader(const Analyzer& analyzer, const LostOffset& lost, Explanation& explanation) {
  const PartitionFacts& partition = analyzer.index.partition_facts(explanation.partition);
  for (const DivergenceFact& fact : partition.divergences) {
    if (lost.last < fact.first || lost.last >= fact.end || lost.epoch < fact.leader_epoch) continue;
    for (const LeaderTerm& term : partition.terms) {
      if (&term == lost.successor) break;
      if (term.broker != fact.follower || term.stamp.at < std::max(lost.acked, fact.stamp.at)) continue;
      Analyzer::cite(explanation,
                     {"loss.diverged-leader", {{"broker", analyzer.index.name(term.broker)}, {"at", term.stamp.at}}},
                     term.stamp);
      explain_divergence(analyzer, fact, explanation);
      return true;
    }
  }
  return false;
}

// Whether the leader that the follower asked had not yet led in the epoch of the truncated records, or in a later one.
bool asked_outdated_leader(const Analyzer& analyzer, const LogLoss& copy, TopicPartition tp) {
  const std::vector<LeaderTerm>& terms = analyzer.index.partition_facts(tp).terms;
  return std::ranges::none_of(terms, [&](const LeaderTerm& term) {
    return term.broker == analyzer.index.host_of(copy.leader) && term.stamp <= copy.stamp &&
           term.epoch >= copy.last_epoch;
  });
}

// The successor truncated the batch before its election, although every leader until then had the batch.
bool explain_truncated_copy(const Analyzer& analyzer, const LostOffset& lost, Explanation& explanation) {
  const Rules& rules = release_rules(analyzer);
  const LogLoss& copy = *lost.successor_copy;
  if (copy.kind != LogLoss::Kind::truncated || !copy.leader.known() || lost.successor->stamp < copy.stamp) return false;
  Cause cause = copy.to_high_watermark ? high_watermark_cause(rules) : Cause::unknown;
  if (rules.truncation_by_epoch && !rules.fetch_checks_leader_epoch &&
      (cause == Cause::unknown || asked_outdated_leader(analyzer, copy, explanation.partition)))
    cause = Cause::truncation_by_outdated_leader;
  if (cause == Cause::unknown) return false;
  explanation.cause = cause;
  const auto clause = [&](std::string_view id) {
    return Message{id,
                   {{"broker", analyzer.index.name(copy.broker)},
                    {"leader", analyzer.index.name(analyzer.index.host_of(copy.leader))},
                    {"offset", copy.from.value()},
                    {"at", copy.stamp.at}}};
  };
  if (rules.truncation_by_epoch && copy.to_high_watermark)
    Analyzer::cite(explanation, clause("loss.epoch-unknown"), copy.stamp);
  Analyzer::cite(explanation,
                 clause(copy.to_high_watermark ? "loss.truncated-to-high-watermark" : "loss.truncated-to-epoch-end"),
                 copy.stamp);
  return true;
}

// The successor joined the ISR without a committed batch.
bool explain_isr_join(const Analyzer& analyzer, const LostOffset& lost, const PartitionFact& join,
                      Explanation& explanation) {
  const Scenario& scenario = analyzer.index.view.scenario();
  const std::vector<LeaderTerm>& terms = analyzer.index.partition_facts(explanation.partition).terms;
  const auto term = std::ranges::find_if(
      terms, [&](const LeaderTerm& candidate) { return candidate.epoch == join.change.before.leader_epoch; });
  const bool below_epoch_start =
      !scenario.rules.isr_join_needs_epoch_start && term != terms.end() && term->log_end > lost.last;
  const bool outdated = (!scenario.rules.isr_checks_broker_epoch || scenario.cluster.zookeeper > 0) &&
                        lost.successor_copy != nullptr && lost.successor_copy->impairment;
  if (!below_epoch_start && !outdated) return false;
  explanation.cause = below_epoch_start ? Cause::joined_isr_below_epoch_start : Cause::outdated_isr_expansion;
  if (!below_epoch_start) analyzer.cite(explanation, lost.successor_copy->impairment);
  Analyzer::cite(explanation, {StepKind::without_copy,
                               {"loss.joined-without",
                                {{"broker", analyzer.index.name(lost.successor->broker)}, {"at", join.stamp.at}}},
                               join.stamp,
                               {lost.successor->broker}});
  if (below_epoch_start)
    Analyzer::cite(explanation,
                   {StepKind::fact,
                    {"loss.below-epoch-start",
                     {{"offset", join.joined_log_end.value()},
                      {"leader", analyzer.index.name(term->broker)},
                      {"start", term->log_end.value()}}},
                    join.stamp},
                   term->stamp);
  return true;
}

// An unclean election between the epochs of the two records.
void cite_unclean_election(const Analyzer& analyzer, const DivergenceFact& fact, Explanation& explanation) {
  for (const PartitionFact& election : analyzer.index.partition_facts(explanation.partition).changes) {
    const PartitionRegistration& after = election.change.after;
    if (!election.change.unclean || after.leader_epoch <= std::min(fact.follower_epoch, fact.leader_epoch) ||
        after.leader_epoch > std::max(fact.follower_epoch, fact.leader_epoch))
      continue;
    const std::string leader = analyzer.index.name(analyzer.index.host_of(after.leader));
    return Analyzer::cite(explanation, {"divergence.unclean-election", {{"leader", leader}, {"at", election.stamp.at}}},
                          election.stamp);
  }
}

// A follower cannot append a batch that begins below its log end offset. Kafka 0.10 has no such batches.
void cite_stopped_follower(const Analyzer& analyzer, const Divergence& divergence, Explanation& explanation) {
  const View& view = analyzer.index.view;
  const core::Partition* follower = view.replica(explanation.partition, divergence.follower);
  if (follower == nullptr || !follower->failed()) return;
  const Offset log_end = follower->log().log_end();
  const core::HeldBatches& batches = view.log(explanation.partition, divergence.leader)->batches();
  const std::size_t next = batches.first_above(log_end);
  if (next == batches.size() || batches[next].base_offset >= log_end) return;
  Analyzer::cite(explanation, {release_rules(analyzer).release < Release{0, 11} ? "divergence.stopped-by-model"
                                                                                : "divergence.stopped",
                               {{"follower", analyzer.index.name(analyzer.index.host_of(divergence.follower))},
                                {"leader", analyzer.index.name(analyzer.index.host_of(divergence.leader))}}});
}

// The producer of a batch. It is empty for the records of a coordinator and for preloaded records.
std::string producer_name(const Analyzer& analyzer, PayloadId payload) {
  const auto host = payload.client < 0 ? std::nullopt : analyzer.index.view.history().producer_of(payload);
  return host ? analyzer.index.host_fact(*host).name : "";
}

}  // namespace

bool explain_loss_by_older_rule(const Analyzer& analyzer, const LostOffset& lost, Explanation& explanation) {
  if (!lost.last.known()) return false;
  if (explain_diverged_leader(analyzer, lost, explanation)) return true;
  if (lost.successor == nullptr) return false;
  const BrokerId successor = analyzer.index.host_fact(lost.successor->broker).broker;
  const PartitionFact* join = nullptr;
  for (const PartitionFact& fact : analyzer.index.partition_facts(explanation.partition).changes) {
    if (fact.change.after.leader_epoch > lost.successor->epoch || fact.stamp.at > lost.successor->stamp.at) break;
    if (fact.change.unclean && fact.change.after.leader_epoch == lost.successor->epoch) return false;
    if (fact.joined == successor) join = &fact;
  }
  const LogLoss* copy = lost.successor_copy;
  if (copy != nullptr && (join == nullptr || join->stamp < copy->stamp))
    return explain_truncated_copy(analyzer, lost, explanation);
  return join != nullptr && lost.committed && join->joined_log_end <= lost.last &&
         explain_isr_join(analyzer, lost, *join, explanation);
}

void find_divergences(Analyzer& analyzer) {
  if (!release_rules(analyzer).has_unsafe_replication()) return;
  for (const auto& [tp, partition] : analyzer.facts.partitions) {
    const std::vector<Divergence> followers = divergences(analyzer.index.view, tp);
    if (followers.empty()) continue;
    const Divergence& divergence = followers.front();
    std::string client = producer_name(analyzer, divergence.leader_payload);
    if (client.empty()) client = producer_name(analyzer, divergence.follower_payload);
    if (client.empty()) continue;
    Finding finding{.kind = SymptomKind::diverged,
                    .client = std::move(client),
                    .symptom = {FindingType::diverged},
                    .amount = diverged_offsets(followers),
                    .stamp = analyzer.facts.end,
                    .partitions = {tp},
                    .weight = 98};
    finding.explanation.partition = tp;
    for (const DivergenceFact& fact : partition.divergences) {
      if (fact.end <= divergence.first() || fact.first >= divergence.end()) continue;
      finding.stamp = fact.stamp;
      finding.explanation.host = fact.follower;
      cite_unclean_election(analyzer, fact, finding.explanation);
      explain_divergence(analyzer, fact, finding.explanation);
      break;
    }
    cite_stopped_follower(analyzer, divergence, finding.explanation);
    finding.from = finding.to = finding.stamp.at;
    analyzer.add(std::move(finding));
  }
}

}  // namespace kafkasim::sim
