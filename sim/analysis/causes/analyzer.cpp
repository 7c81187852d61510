#include "sim/analysis/causes/analyzer.hpp"

#include <algorithm>

#include "sim/analysis/causes/operations/compression.hpp"
#include "sim/run/world/slow_records.hpp"

namespace kafkasim::sim {
namespace {

// A network partition changes nothing if a longer one cuts the same links.
std::size_t enclosing_fault(const Facts& facts, std::size_t id) {
  const Impairment& fault = facts.impairments[id];
  for (std::size_t earlier = 0; fault.kind == ImpairmentKind::partitioned && earlier < id; ++earlier)
    if (const Impairment& other = facts.impairments[earlier]; other.kind == fault.kind && other.entry != fault.entry &&
                                                              other.end.at >= fault.end.at &&
                                                              std::ranges::includes(other.links, fault.links))
      return earlier;
  return id;
}

bool names_other_error(const Message& known, const Message& added) {
  for (const char* name : {"error", "exception"})
    if (known.find(name) != nullptr && added.find(name) != nullptr && *known.find(name) != *added.find(name))
      return true;
  return false;
}

// Records share a history only if each step has the same error and the same machines. The exception is one machine
// that stands for another partition, such as its leader or its consumer.
bool has_same_history(const Finding& earlier, const Finding& added) {
  const std::vector<FindingStep>&known = earlier.explanation.steps, &steps = added.explanation.steps;
  const bool has_other_partitions =
      std::ranges::find_first_of(added.partitions, earlier.partitions) == added.partitions.end();
  const std::vector<HostIndex>* own = nullptr;
  for (std::size_t i = 0; i < std::min(known.size(), steps.size()); ++i) {
    if (names_other_error(known[i].clause, steps[i].clause)) return false;
    if (known[i].hosts == steps[i].hosts || known[i].clause == steps[i].clause) continue;
    if (!has_other_partitions || steps[i].hosts.size() != 1 || known[i].hosts.size() > earlier.partitions.size() ||
        (own != nullptr && *own != steps[i].hosts))
      return false;
    own = &steps[i].hosts;
  }
  return true;
}

}  // namespace

Analyzer::Analyzer(const FactIndex& fact_index, const Result& metrics)
    : index{fact_index},
      facts{fact_index.facts},
      result{metrics},
      graph{fact_index.facts.waits},
      decisions_(fact_index.facts.hosts.size()) {
  for (const WaitRoot& root : facts.waits.roots) {
    const Wait& state = wait(root.wait);
    const bool belongs_to_group = state.kind == WaitKind::consume || state.kind == WaitKind::rebalance;
    roots_[{state.kind, belongs_to_group ? state.group : state.host}].push_back(&root);
  }
  for (std::size_t i = 0; i < facts.decisions.size(); ++i)
    decisions_[facts.decisions[i].subject.value_or(facts.decisions[i].host)].push_back(i);
  for (const Impairment& impairment : facts.impairments)
    phases_.insert(phases_.end(), {impairment.begin.at, impairment.end.at});
  for (const DecisionFact& decision : facts.decisions)
    if (decision.activity) phases_.insert(phases_.end(), {decision.activity_since, decision.stamp.at});
  for (const GroupFacts& group : facts.groups) {
    for (const LeaderTerm& term : index.partition_facts(group.offsets_partition).terms)
      phases_.push_back(term.stamp.at);
    for (const RebalanceFact& rebalance : group.rebalances)
      phases_.insert(phases_.end(), {rebalance.begin.at, rebalance.end.at});
  }
  for (const auto& [tp, partition] : facts.partitions)
    for (const PartitionFact& change : partition.changes) phases_.push_back(change.stamp.at);
  for (const FailureFact& failure : facts.failures)
    if (failure.permanent || failure.source == FailureFact::Source::retried)
      phases_.insert(phases_.end(), {failure.stamp.at, failure.last});
  for (const StartFact& start : facts.starts) phases_.push_back(start.stamp.at);
  for (const auto& [host, consumer] : index.view.slow_records().consumers)
    for (const SlowAttempt& attempt : consumer.attempts) phases_.insert(phases_.end(), {attempt.begin, attempt.end()});
  std::ranges::sort(phases_);
  phases_.erase(std::ranges::unique(phases_).begin(), phases_.end());
}

Instant Analyzer::next_phase(Instant at) const {
  const auto next = std::ranges::lower_bound(phases_, at);
  return next == phases_.end() ? kNever : *next;
}

std::size_t Analyzer::phase_at(Instant at) const {
  return static_cast<std::size_t>(std::ranges::upper_bound(phases_, at) - phases_.begin());
}

const FindingStep& Analyzer::step_of(const Wait& state) const {
  const auto [known, is_new] = state_steps_.try_emplace(state);
  if (is_new) known->second = index.state_step(state);
  return known->second;
}

bool Analyzer::fails_check_of(std::string_view metric, const std::string& client) const {
  return std::ranges::any_of(result.expectations, [&](const ExpectationResult& check) {
    std::string text = check.text;
    std::erase(text, ' ');
    std::ranges::replace(text, ')', ',');
    return !check.holds && text.contains(std::string{metric} + "(" + client + ",");
  });
}

void Analyzer::add(Finding finding) {
  constexpr std::size_t kMergeCandidates = 32;
  constexpr Duration kMergeWindow = 5s;
  if (finding.amount <= 0) return;
  if (finding.from == kNever) finding.from = finding.stamp.at;
  if (finding.to == kNever) finding.to = finding.from;
  explain_by_compression(*this, finding);
  if (finding.stamp.event != 0) finding.explanation.evidence.insert(finding.stamp.event);
  const bool mergeable = !is_time(finding.kind) && finding.scope == Finding::Scope::incident;
  for (std::size_t i = findings.size(); mergeable && i > 0 && findings.size() - i < kMergeCandidates; --i) {
    Finding& earlier = findings[i - 1];
    const bool near =
        finding.from <= later(earlier.to, kMergeWindow) && earlier.from <= later(finding.to, kMergeWindow);
    if (earlier.kind != finding.kind || earlier.client != finding.client || !(earlier.symptom == finding.symptom) ||
        !near || !has_same_history(earlier, finding) || !earlier.explanation.absorb(finding.explanation))
      continue;
    earlier.amount += finding.amount;
    earlier.part += finding.part;
    earlier.stamp = std::min(earlier.stamp, finding.stamp);
    earlier.from = std::min(earlier.from, finding.from);
    earlier.to = std::max(earlier.to, finding.to);
    for (const TopicPartition tp : finding.partitions)
      if (!std::ranges::contains(earlier.partitions, tp)) earlier.partitions.push_back(tp);
    return;
  }
  findings.push_back(std::move(finding));
}

void Analyzer::cite(Explanation& explanation, FindingStep step, Stamp evidence) {
  if (const MessageArgument* at = step.clause.find("at");
      at != nullptr && step.is(StepKind::fact) && !step.stamp.known())
    step.stamp = {at_nanoseconds(at->number), at_nanoseconds(at->number) == evidence.at ? evidence.event : 0};
  if (!step.stamp.known()) step.stamp = evidence;
  if (step.stamp.known() && step.is(StepKind::fact)) step.kind = StepKind::event;
  for (const std::uint64_t event : {evidence.event, step.stamp.event})
    if (event != 0) explanation.evidence.insert(event);
  explanation.add(std::move(step));
}

void Analyzer::cite(Explanation& explanation, ImpairmentId impairment) const {
  // A broker halts again at every start while its disk is bad. The explanation cites the first halt.
  for (std::size_t id = 0;
       impairment && facts.impairments[*impairment].kind == ImpairmentKind::halted && id < *impairment; ++id)
    if (facts.impairments[id].kind == ImpairmentKind::halted &&
        facts.impairments[id].host == facts.impairments[*impairment].host &&
        facts.impairments[id].cause == facts.impairments[*impairment].cause)
      impairment = id;
  if (impairment) impairment = enclosing_fault(facts, *impairment);
  if (!impairment || !explanation.impairments.insert(*impairment).second) return;
  cite(explanation, index.fault_step(impairment));
}

void Analyzer::cite_damage(Explanation& explanation, const FailureFact& failure) const {
  explanation.cause = Cause::unreadable_batch;
  cite(explanation, failure.impairment);
}

void Analyzer::cite_decision(Explanation& explanation, DecisionId decision) const {
  if (!decision) return;
  for (FindingStep& step : index.decision_steps(*decision)) cite(explanation, std::move(step));
  cite(explanation, facts.decisions[*decision].impairment);
}

void Analyzer::cite_decision_alone(Explanation& explanation, std::size_t decision) const {
  cite(explanation, index.decision_steps(decision).front());
}

const std::vector<const WaitRoot*>& Analyzer::roots(WaitKind kind, std::int32_t owner) const {
  static const std::vector<const WaitRoot*> kNone;
  const auto found = roots_.find({kind, owner});
  return found == roots_.end() ? kNone : found->second;
}

std::vector<WaitWindow> Analyzer::windows(WaitKind kind, std::int32_t owner,
                                          const std::vector<TopicPartition>& partitions, Instant from,
                                          Instant to) const {
  std::vector<WaitWindow> found;
  for (const WaitRoot* root : roots(kind, owner)) {
    const TopicPartition root_partition = wait(root->wait).partition;
    // Records that wait for metadata have no partition yet.
    const auto matches = [&](TopicPartition tp) {
      return tp == root_partition || (root_partition.partition < 0 && root_partition.topic == tp.topic);
    };
    if (partitions.empty() || std::ranges::any_of(partitions, matches)) found.push_back({root, from, to});
  }
  return found;
}

Cause cause_of(const Facts& facts, DecisionId decision) {
  static constexpr std::pair<Decision, Cause> kCauses[] = {
      {Decision::member_session_expired, Cause::session_expired_while_alive},
      {Decision::member_rejoin_timed_out, Cause::poll_interval_exceeded},
      {Decision::client_session_expired, Cause::client_session_expired},
      {Decision::poll_interval_exceeded, Cause::poll_interval_exceeded},
      {Decision::member_replaced, Cause::two_members_with_one_instance_id},
      {Decision::member_revocation_timed_out, Cause::revocation_timed_out},
      {Decision::member_fenced, Cause::member_epoch_outdated},
      {Decision::instance_id_unreleased, Cause::instance_id_not_released},
      {Decision::migration_refused, Cause::migration_not_allowed},
      {Decision::producer_replaced, Cause::fenced_by_its_twin},
      {Decision::group_too_large, Cause::group_is_full},
      {Decision::member_rejected, Cause::group_is_full},
      {Decision::offset_out_of_range, Cause::offset_out_of_range},
      {Decision::no_committed_offset, Cause::nothing_committed},
      {Decision::retries_exhausted, Cause::no_retries},
      {Decision::retries_refused, Cause::retries_used_by_refusals},
      {Decision::no_broker_reachable, Cause::leader_lookup_failed},
      {Decision::no_leader_found, Cause::leader_lookup_failed},
      {Decision::circuit_breaker_open, Cause::leader_lookup_failed},
      {Decision::request_too_large, Cause::record_too_large},
      {Decision::larger_than_buffer, Cause::record_too_large},
      {Decision::batch_too_large, Cause::record_too_large},
      {Decision::recompressed_too_large, Cause::too_large_after_recompression},
      {Decision::larger_than_segment, Cause::record_too_large},
      {Decision::buffer_timed_out, Cause::buffer_full},
      {Decision::message_too_large, Cause::record_too_large},
      {Decision::batch_not_split, Cause::batch_not_split},
      {Decision::queue_full, Cause::queue_full},
      {Decision::queue_bytes_full, Cause::queue_full},
      {Decision::topic_not_found, Cause::topic_missing},
      {Decision::producer_failed, Cause::fatal_producer_error},
      {Decision::transaction_failed, Cause::transaction_aborted},
      {Decision::not_enough_replicas, Cause::min_isr_not_met},
      {Decision::sequence_out_of_order, Cause::sequence_gap},
      {Decision::timestamp_too_old, Cause::time_refused},
      {Decision::timestamp_too_new, Cause::time_refused},
      {Decision::key_missing, Cause::key_missing},
      {Decision::transaction_timed_out, Cause::transaction_timed_out},
      {Decision::transaction_timeout_too_large, Cause::transaction_timeout_too_large},
      {Decision::transactional_id_expired, Cause::transactional_id_expired},
  };
  if (decision && facts.decisions[*decision].decided.decision == Decision::producer_replaced)
    if (const auto other = facts.decisions[*decision].other; other && facts.hosts[*other].kind == HostFact::Kind::admin)
      return Cause::fenced_by_an_operator;
  if (decision && facts.decisions[*decision].silent_while_busy) return Cause::no_heartbeat_in_handler;
  if (decision)
    for (const auto& [decided, cause] : kCauses)
      if (decided == facts.decisions[*decision].decided.decision) return cause;
  return Cause::unknown;
}

}  // namespace kafkasim::sim
