// Classifies a chain of waits. The cause selects the changes that `why` tries. It is no claim about the run.
#include <algorithm>

#include "sim/analysis/causes/waits/chain_facts.hpp"
#include "sim/record/result/reasons.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace wait_causes {

using Chain = const ChainFacts&;

// --- Conditions

template <ImpairmentKind Kind>
bool has_fault(Chain chain) {
  return chain.has_fault(Kind);
}
bool has_one_replica(Chain chain) { return chain.details.cause == Cause::only_one_copy; }

// The coordinator still counts a member that is frozen or unreachable.
bool has_silent_member(Chain chain) {
  return chain.is_state(WaitKind::session) && chain.fault != nullptr && !ends_process(chain.fault_kind());
}
bool silent_member_expires(Chain chain) {
  return has_silent_member(chain) && chain.decision(chain.state->host, {Decision::member_session_expired},
                                                    chain.fault->begin.at, later(chain.fault->end.at, 10s));
}
bool silent_member_is_frozen(Chain chain) {
  return has_silent_member(chain) && chain.fault->kind == ImpairmentKind::frozen;
}
bool commits_over_slow_link(Chain chain) {
  return chain.has_fault(ImpairmentKind::slow_link) && chain.find(WaitKind::committing) != nullptr;
}

bool lacks_offsets_topic(Chain chain) {
  return chain.is_state(WaitKind::topic_missing) &&
         chain.state->partition.topic == chain.analyzer.index.view.names().offsets_topic;
}
bool lacks_transactions_topic(Chain chain) {
  return chain.is_state(WaitKind::topic_missing) &&
         chain.state->partition.topic == chain.analyzer.index.view.names().transactions_topic;
}
// The wait or the fault ended before the controller replaced the leader.
bool keeps_its_leader(Chain chain) {
  if (!chain.is_state(WaitKind::failover) || chain.fault == nullptr) return false;
  const Instant deadline = std::min(later(chain.fault->end.at, Duration{chain.state->limit}), later(chain.until, 1s));
  return !chain.decision(chain.state->host, {Decision::broker_session_expired, Decision::broker_restarted},
                         chain.fault->begin.at, deadline);
}
// With `controller` in the chain, the former leader has not heard of its successor.
bool uses_former_leader(Chain chain) {
  return chain.is_state(WaitKind::stale_leader) && chain.find(WaitKind::controller) == nullptr;
}
bool uses_silent_former_leader(Chain chain) {
  return uses_former_leader(chain) && (chain.fault != nullptr || chain.find(WaitKind::dead_connection) != nullptr);
}
bool awaits_share_assignment(Chain chain) { return chain.is_state(WaitKind::share_joining); }
bool awaits_assignment(Chain chain) { return chain.is_state(WaitKind::heartbeat) && chain.state->consumer_protocol; }

bool delays_reconciliation(Chain chain) { return chain.is_busy() && chain.reconciles(); }
bool holds_rebalance(Chain chain) { return chain.is_busy() && chain.find(WaitKind::rebalance) != nullptr; }
bool has_slow_record(Chain chain) { return chain.is_busy() && chain.slow_record_of(*chain.state).attempts > 0; }
bool is_slowed(Chain chain) { return chain.is_state(WaitKind::processing) && chain.fault != nullptr; }
bool is_slowed_share_member(Chain chain) {
  const FactIndex& index = chain.analyzer.index;
  return is_slowed(chain) && index.group_spec(index.host_fact(chain.state->host).spec).share();
}
bool does_not_poll(Chain chain) {
  return chain.is_state(WaitKind::between_polls) && (chain.state->limit == 0 || chain.fault != nullptr);
}

// The other causes say only that requests took their time, so a fault on their way says more.
bool has_specific_state(Chain chain) {
  const Cause cause = chain.of_state.cause;
  return cause != Cause::far_away && cause != Cause::one_round_trip_at_a_time && cause != Cause::small_fetches &&
         cause != Cause::commit_for_each_record && cause != Cause::full_links;
}

bool is_blocked(Chain chain) { return chain.fault != nullptr && blocks_messages(chain.fault_kind()); }
bool is_stopped(Chain chain) { return chain.fault != nullptr && is_process_outage(chain.fault_kind()); }
bool cannot_reach_coordinator(Chain chain) {
  return is_blocked(chain) && !chain.has_client_fault() && chain.find(WaitKind::coordinator) != nullptr;
}
bool has_narrow_consumer_link(Chain chain) {
  return chain.has_fault(ImpairmentKind::narrow_link) &&
         chain.analyzer.index.host_fact(chain.fault->host).kind == HostFact::Kind::consumer;
}
bool blocks_for_metadata(Chain chain) {
  const Wait* metadata = chain.find(WaitKind::metadata);
  return is_stopped(chain) && chain.find(WaitKind::call) != nullptr && metadata != nullptr &&
         metadata->partition.partition < 0;
}
bool has_stopped_client(Chain chain) { return is_stopped(chain) && chain.has_client_fault(); }
bool has_isolated_client(Chain chain) {
  return is_blocked(chain) && chain.has_client_fault() && chain.fault->links.size() > 2;
}
bool gets_coordinator_error(Chain chain) {
  const Wait* coordinator = chain.find(WaitKind::coordinator);
  return coordinator != nullptr && coordinator->error != ErrorCode::NONE;
}

// --- The table

/// A row has a cause, or takes it from a fact of the chain. It applies if that cause is known and its condition holds.
struct Row {
  Cause cause = Cause::unknown;
  bool (*condition)(Chain) = nullptr;
  Explanation ChainFacts::*fact = nullptr;
  bool replaces_chain = false;  // the fact alone describes the wait
};

// The first row that applies decides.
constexpr Row kRows[] = {
    // Facts that matter more than the state.
    {.fact = &ChainFacts::slow_during_freeze, .replaces_chain = true},
    {.fact = &ChainFacts::deleted_input},
    {.fact = &ChainFacts::ended_membership},
    {.fact = &ChainFacts::outdated_software},
    {Cause::disk_full, has_fault<ImpairmentKind::disk_full>},
    {Cause::only_one_copy, has_one_replica},
    {Cause::disk_failed, has_fault<ImpairmentKind::disk_failed>},
    {.fact = &ChainFacts::exit},
    {.fact = &ChainFacts::throttle},
    {Cause::session_expired_while_alive, silent_member_expires},
    {Cause::client_not_running, silent_member_is_frozen},
    {Cause::client_cut_off, has_silent_member},
    {Cause::commit_for_each_record, commits_over_slow_link},

    // Special cases of a state, and then the state itself.
    {.condition = awaits_share_assignment, .fact = &ChainFacts::permanent_failure, .replaces_chain = true},
    {.fact = &ChainFacts::wall_clock, .replaces_chain = true},
    {.fact = &ChainFacts::details},
    {Cause::no_offsets_topic, lacks_offsets_topic},
    {Cause::no_transactions_topic, lacks_transactions_topic},
    {Cause::leader_silent, keeps_its_leader},
    {Cause::leader_silent_not_reset, uses_silent_former_leader},
    {Cause::leader_changed, uses_former_leader},
    {Cause::assigned_with_the_next_heartbeat, awaits_assignment},
    {Cause::busy_member_delays_reconciliation, delays_reconciliation},
    {Cause::busy_member_holds_the_rebalance, holds_rebalance},
    {Cause::slow_record, has_slow_record},
    {Cause::share_member_slowed, is_slowed_share_member},
    {Cause::member_slowed, is_slowed},
    {Cause::not_polling, does_not_poll},
    {.condition = has_specific_state, .fact = &ChainFacts::of_state},

    // Faults on the way of a request.
    {Cause::coordinator_unavailable, cannot_reach_coordinator},
    {Cause::lossy_link, has_fault<ImpairmentKind::lossy_link>},
    {Cause::thin_link, has_narrow_consumer_link},
    {Cause::slow_on_the_way, has_fault<ImpairmentKind::narrow_link>},
    {Cause::slow_on_the_way, has_fault<ImpairmentKind::slow_link>},
    {Cause::client_not_running, has_stopped_client},
    {Cause::no_metadata, blocks_for_metadata},
    {Cause::broker_unavailable, is_stopped},
    {Cause::client_cut_off, has_isolated_client},
    {Cause::leader_out_of_reach, is_blocked},

    // Requests that took their time, and chains that end in nothing.
    {.fact = &ChainFacts::of_state},
    {.fact = &ChainFacts::permanent_failure, .replaces_chain = true},
    {Cause::coordinator_unavailable, gets_coordinator_error},
};

Explanation classified(Chain chain) {
  for (const Row& row : kRows) {
    const Cause cause = row.fact == nullptr ? row.cause : (chain.*row.fact).cause;
    if (cause == Cause::unknown || (row.condition != nullptr && !row.condition(chain))) continue;
    Explanation explanation = row.replaces_chain ? chain.*row.fact : clauses_of(chain);
    explanation.cause = cause;
    return explanation;
  }
  return clauses_of(chain);
}

// The clause of the chain's state leads, or else the deepest state. The detail is the deepest of the other clauses.
void choose_lead_and_detail(Explanation& explanation) {
  using enum FindingStep::Emphasis;
  const auto deepest = [&](bool only_states) -> const FindingStep* {
    for (auto step = explanation.steps.rbegin(); step != explanation.steps.rend(); ++step)
      if (!step->is_fault() && !step->is(StepKind::fault_end) && !step->leads() && (step->is_state() || !only_states))
        return &*step;
    return nullptr;
  };
  for (const bool only_states : {true, false})
    if (const FindingStep* step = deepest(only_states); step != nullptr && explanation.find(lead) == nullptr)
      explanation.emphasize(step->clause);
  if (const FindingStep* step = deepest(false); step != nullptr && explanation.find(detail) == nullptr)
    explanation.emphasize(step->clause, detail);
}

}  // namespace wait_causes

Explanation explain_chain(const Analyzer& analyzer, const WaitChain& chain, Instant at, Instant until) {
  const ChainFacts facts{analyzer, chain, at, until};
  Explanation explanation = wait_causes::classified(facts);
  if (facts.fault == nullptr) explain_load(analyzer, facts.chain, explanation);
  wait_causes::choose_lead_and_detail(explanation);
  return explanation;
}

}  // namespace kafkasim::sim
