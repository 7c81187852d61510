#include "sim/analysis/causes/waits/chain_facts.hpp"

#include <algorithm>
#include <utility>

#include "sim/analysis/causes/operations/quotas.hpp"
#include "sim/analysis/causes/operations/schemas.hpp"
#include "sim/analysis/causes/waits/wait_rules.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/run/world/timeline.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

// These states say most, whatever they wait for, unless the controller is missing.
constexpr WaitKind kBindingWaits[] = {WaitKind::applying_metadata, WaitKind::min_isr,
                                      WaitKind::pending_offsets,   WaitKind::follower_high_watermark,
                                      WaitKind::stale_leader,      WaitKind::share_lock_limit,
                                      WaitKind::share_held_batch,  WaitKind::share_lock,
                                      WaitKind::produce_quota,     WaitKind::fetch_quota,
                                      WaitKind::request_quota};
// These states say most if everything below them is healthy and no link or disk is saturated.
constexpr WaitKind kRoundTripWaits[] = {WaitKind::in_flight_limit, WaitKind::committing, WaitKind::fetch_size};

Explanation decided(const Analyzer& analyzer, Cause cause, DecisionId decision) {
  if (!decision) return {};
  Explanation explanation{.cause = cause};
  analyzer.cite_decision(explanation, decision);
  return explanation;
}

Cause cause_of_state(const Wait& state) {
  if (state.kind == WaitKind::rejected && state.error != ErrorCode::NOT_LEADER_OR_FOLLOWER) return Cause::unknown;
  if (state.kind == WaitKind::fetch_wait && state.observed > 0) return Cause::unknown;  // consume(n) waits
  if (state.kind == WaitKind::controller) return Cause::controller_down;
  const WaitRule* rule = wait_rule(state.kind);
  return rule != nullptr ? rule->cause : control_cause(state.kind);
}

// The replication throttle, if the chain ends in the idle fetcher of a replica outside the ISR.
DecisionId follower_throttle(const ChainFacts& facts) {
  constexpr Duration kReportInterval = 11s;  // a broker repeats its report while the throttle applies
  const Wait* follower = facts.find(WaitKind::follower);
  if (follower == nullptr || (follower->observed == 0 && facts.find(WaitKind::min_isr) == nullptr) ||
      !is_fetcher_pause(facts.analyzer.wait(facts.chain.back())))
    return std::nullopt;
  for (const std::size_t id : facts.analyzer.decisions_about(follower->peer)) {
    const DecisionFact& fact = facts.analyzer.facts.decisions[id];
    const Decision kind = fact.decided.decision;
    if ((kind == Decision::leader_throttled || kind == Decision::follower_throttled) &&
        fact.decided.partition == follower->partition && fact.stamp.at <= facts.at + 1s &&
        std::max(fact.stamp.at, fact.last) + kReportInterval >= facts.at)
      return id;
  }
  return std::nullopt;
}

// A starting broker gets this decision when it tries to register.
DecisionId rejected_software(const ChainFacts& facts) {
  if (facts.fault == nullptr) return std::nullopt;
  const FactIndex& index = facts.analyzer.index;
  const HostIndex host = facts.fault->host;
  const Wait* starting = facts.find(WaitKind::starting);
  if (starting == nullptr || starting->host != host) return too_old_at(index, host, facts.at);
  Instant process_end = index.facts.end.at;
  for (const StartFact& start : index.facts.starts)
    if (start.host == host && start.stamp.at > facts.at) process_end = std::min(process_end, start.stamp.at - 1ns);
  return too_old_at(index, host, process_end);
}

// The time of a slow record also passes during a freeze. Until it ends, the records of a member without worker threads
// would wait just as long without the freeze.
Explanation slow_record_during_freeze(const ChainFacts& facts) {
  const Impairment* fault = facts.fault;
  if (fault == nullptr || fault->kind != ImpairmentKind::frozen || facts.find(WaitKind::rebalance) != nullptr)
    return {};
  const FactIndex& index = facts.analyzer.index;
  const Wait& root = facts.analyzer.wait(facts.chain.front());
  const ConsumerDriver* driver = index.view.consumer_driver(fault->host);
  if (root.kind != WaitKind::consume || driver == nullptr || std::cmp_not_equal(driver->group, root.group) ||
      driver->member.workers.threads > 0 || driver->member.share)
    return {};
  const SlowWork slow = slow_work(index, {fault->host}, facts.at, facts.at);
  if (slow.attempts == 0) return {};
  Explanation explanation{
      .cause = Cause::slow_record, .host = slow.consumer, .partition = slow.longest->record.partition};
  cite_slow_work(index, slow, explanation);
  return explanation;
}

// A running librdkafka member can end its membership without telling the coordinator (L-37, L-46).
Explanation silent_end_of_membership(const ChainFacts& facts) {
  const Analyzer& analyzer = facts.analyzer;
  const Wait* session = facts.find(WaitKind::session);
  if (session == nullptr) session = facts.find(WaitKind::static_session);
  const Wait* wait = session != nullptr ? session : facts.find(WaitKind::rejoin);
  if (wait == nullptr || (session != nullptr && facts.fault != nullptr)) return {};
  const ConsumerDriver* driver = analyzer.index.view.consumer_driver(wait->host);
  if (driver == nullptr || !driver->member.config.client.is_librdkafka()) return {};
  DecisionId latest;
  for (const std::size_t id : analyzer.decisions_about(wait->host)) {
    const DecisionFact& fact = analyzer.facts.decisions[id];
    const bool abandons = fact.decided.decision == Decision::client_session_expired ||
                          (session != nullptr && fact.decided.decision == Decision::poll_interval_exceeded);
    if (abandons && fact.stamp.at <= facts.at) latest = id;
  }
  if (!latest) return {};
  const DecisionFact& fact = analyzer.facts.decisions[*latest];
  Explanation explanation;
  if (session != nullptr) {
    explanation = decided(analyzer, cause_of(analyzer.facts, latest), latest);
    const bool expired = fact.decided.decision == Decision::client_session_expired;
    Analyzer::cite(explanation, {expired ? "reason.new-member-id" : "reason.no-leave"});
    return explanation;
  }
  for (const RebalanceFact& rebalance : analyzer.facts.groups[static_cast<std::size_t>(wait->group)].rebalances)
    if (fact.stamp.at < rebalance.end.at && rebalance.end.at <= facts.at) return {};
  analyzer.cite_decision_alone(explanation, *latest);
  return explanation;
}

// A member that waits for nothing may have had an error from which it cannot recover.
Explanation unrecoverable_error(const ChainFacts& facts) {
  const Analyzer& analyzer = facts.analyzer;
  const Wait& last = analyzer.wait(facts.chain.back());
  const bool has_reason = facts.of_state.cause != Cause::unknown && last.kind != WaitKind::share_joining;
  if (facts.fault != nullptr || has_reason || !has_host(last.kind)) return {};
  for (const FailureFact& failure : analyzer.facts.failures) {
    if (!failure.permanent || failure.host != last.host || failure.stamp.at > facts.at) continue;
    const ImpairmentId stop = analyzer.index.outage_of(last.host, failure.stamp.at, facts.at);
    if (stop && ends_process(analyzer.facts.impairments[*stop].kind)) continue;
    Explanation explanation{.cause = Cause::fatal_client_error, .host = last.host};
    Analyzer::cite(
        explanation,
        {"reason.fatal-error",
         {{"host", analyzer.index.name(last.host)}, {"exception", failure.exception}, {"at", failure.stamp.at}}},
        failure.stamp);
    explanation.emphasize(explanation.steps.front().clause);
    explanation.append(explain_lost_group(analyzer, failure));
    return explanation;
  }
  return {};
}

Explanation uncaught_exception(const Analyzer& analyzer, const FailureFact& failure, Instant exit) {
  Explanation explanation{.host = failure.host};
  Analyzer::cite(explanation, {"reason.uncaught", {{"exception", failure.exception}}}, failure.stamp);
  if (is_schema_error(failure.error)) {
    explanation.append(explain_schema_failure(analyzer, failure.host, exit));
  } else if (failure.error == ErrorCode::CORRUPT_MESSAGE) {
    analyzer.cite_damage(explanation, failure);
  } else {
    const Cause rejection = cause_of(analyzer.facts, failure.rejection);
    const bool not_admitted = rejection == Cause::group_is_full || rejection == Cause::instance_id_not_released ||
                              rejection == Cause::migration_not_allowed;
    explanation.cause = not_admitted ? rejection : Cause::reader_ended;
    analyzer.cite_decision(explanation, failure.rejection ? failure.rejection : failure.decision);
  }
  return explanation;
}

Explanation reason_for_exit(const Analyzer& analyzer, const Impairment& exit) {
  for (auto failure = analyzer.facts.failures.rbegin(); failure != analyzer.facts.failures.rend(); ++failure)
    if (failure->host == exit.host && failure->fatal && failure->stamp.at <= exit.begin.at)
      return uncaught_exception(analyzer, *failure, exit.begin.at);
  const FindingStep record = failing_record(analyzer, exit.host);
  if (!record) return {};
  return {.cause = Cause::ended_by_a_record, .steps = {record}, .host = exit.host};
}

}  // namespace

ChainFacts::ChainFacts(const Analyzer& run, WaitChain waits, Instant time, Instant wait_end)
    : analyzer{run}, chain{std::move(waits)}, at{time}, until{wait_end} {
  if (const Wait& last = analyzer.wait(chain.back()); last.kind == WaitKind::impaired)
    fault = &analyzer.facts.impairments[static_cast<std::size_t>(last.impairment)];
  skip_unneeded_controller();
  skip_unneeded_crash();
  state = deciding_state();
  if (state != nullptr) {
    of_state.cause = cause_of_state(*state);
    details = details_of_state(*this);
    wall_clock = wall_clock_of(*this);
  }
  throttle = decided(analyzer, Cause::reassignment_throttled, follower_throttle(*this));
  if (has_fault(ImpairmentKind::exited)) exit = reason_for_exit(analyzer, *fault);
  outdated_software = decided(analyzer, Cause::version_too_old, rejected_software(*this));
  ended_membership = silent_end_of_membership(*this);
  if (const Wait* coordinator = find(WaitKind::coordinator);
      coordinator != nullptr && coordinator->error == ErrorCode::UNKNOWN_TOPIC_OR_PARTITION)
    cite_deleted_input(analyzer, deleted_input, coordinator->host, at);
  slow_during_freeze = slow_record_during_freeze(*this);
  permanent_failure = unrecoverable_error(*this);
}

// A working controller does nothing until the leader's session expires. If the leader returns or the wait ends before
// that, the chain ends in the leader's own fault.
void ChainFacts::skip_unneeded_controller() {
  const auto failover =
      std::find_if(chain.begin(), chain.end(), [&](WaitId id) { return analyzer.wait(id).kind == WaitKind::failover; });
  if (chain.end() - failover < 2) return;
  const Wait& wait = analyzer.wait(*failover);
  const WaitKind next = analyzer.wait(failover[1]).kind;
  const ImpairmentId outage = analyzer.index.outage_of(wait.host, at, at);
  if (!outage || (next != WaitKind::controller && next != WaitKind::fresh_session)) return;
  const Impairment& own = analyzer.facts.impairments[*outage];
  const Instant back = ends_process(own.kind) ? until : std::min(until, own.end.at);
  if (own.kind == ImpairmentKind::shut_down || back - own.begin.at >= Duration{wait.limit}) return;
  chain.erase(failover + 1, chain.end());
  leader_fault = outage;
  fault = &own;
}

// A transaction that the timeline begins and never ends stays open whether or not its producer runs.
void ChainFacts::skip_unneeded_crash() {
  if (fault == nullptr || chain.size() < 2) return;
  const Wait& holder = analyzer.wait(chain[chain.size() - 2]);
  if (holder.kind != WaitKind::transaction || analyzer.index.host_fact(holder.host).kind != HostFact::Kind::producer)
    return;
  const ProducerSpec& spec = analyzer.index.producer_spec(holder.host);
  const std::vector<Entry>& timeline = analyzer.index.view.scenario().timeline;
  const auto ends_it = [&](const Entry& entry) {
    const EntryState& done = analyzer.index.view.timeline().entries[static_cast<std::size_t>(&entry - timeline.data())];
    return (entry.is<verbs::Commit>() || entry.is<verbs::Abort>()) && done.applied_at >= fault->begin.at &&
           (done.hosts.empty() || std::count(done.hosts.begin(), done.hosts.end(), holder.host) > 0);
  };
  if (spec.transaction || !spec.pipeline.empty() || std::any_of(timeline.begin(), timeline.end(), ends_it)) return;
  chain.pop_back();
  fault = nullptr;
  abandoned = true;
}

// The deepest state that stands for a cause. Ordinary transport counts only if no state above it does.
const Wait* ChainFacts::deciding_state() const {
  if (find(WaitKind::stale_leader) == nullptr) {
    if (const Wait* control = control_state()) return control;
    // The controller works if only the link of this broker is cut.
    const Wait* min_isr = find(WaitKind::min_isr);
    const bool own_link = fault != nullptr && min_isr != nullptr && min_isr->host == fault->host;
    if (const Wait* controller = find(WaitKind::controller); controller != nullptr && lacks_controller() && !own_link)
      return controller;
  }
  for (const WaitKind kind : kBindingWaits)
    if (const Wait* binding = find(kind)) return binding;
  bool healthy = fault == nullptr;
  for (const WaitKind kind : {WaitKind::disk, WaitKind::cold_read, WaitKind::bandwidth, WaitKind::fetch_backoff})
    healthy = healthy && find(kind) == nullptr;
  for (const WaitKind kind : kRoundTripWaits)
    if (const Wait* limit = find(kind); limit != nullptr && healthy) return limit;
  for (const bool transport : {false, true})
    for (auto id = chain.rbegin(); id != chain.rend(); ++id)
      if (const WaitRule* rule = wait_rule(analyzer.wait(*id).kind); rule != nullptr && rule->transport == transport)
        return &analyzer.wait(*id);
  return nullptr;
}

const Wait* ChainFacts::find(WaitKind kind) const {
  for (const WaitId id : chain)
    if (analyzer.wait(id).kind == kind) return &analyzer.wait(id);
  return nullptr;
}

ImpairmentKind ChainFacts::fault_kind() const {
  return fault->cause ? analyzer.facts.impairments[*fault->cause].kind : fault->kind;
}

bool ChainFacts::has_client_fault() const {
  return fault != nullptr && !analyzer.index.host_fact(fault->host).is_server();
}

const Wait* ChainFacts::control_state() const {
  for (const WaitId id : chain)
    if (control_cause(analyzer.wait(id).kind) != Cause::unknown) return &analyzer.wait(id);
  return nullptr;
}

bool ChainFacts::lacks_controller() const {
  if (fault == nullptr) return false;
  const ControlFacts& control = analyzer.index.control();
  const bool is_voter =
      !control.zookeeper && std::count(control.servers.begin(), control.servers.end(), fault->host) > 0;
  return is_voter || !fault->links.empty();
}

bool ChainFacts::is_busy() const {
  return is_state(WaitKind::processing) || is_state(WaitKind::between_polls) || is_state(WaitKind::retrying_record);
}

bool ChainFacts::reconciles() const {
  const Wait* rejoin = find(WaitKind::rejoin);
  return find(WaitKind::revocation) != nullptr || find(WaitKind::reconciliation) != nullptr ||
         (rejoin != nullptr && rejoin->consumer_protocol && find(WaitKind::rebalance) != nullptr);
}

SlowWork ChainFacts::slow_record_of(const Wait& wait) const {
  return wait.kind == WaitKind::processing ? slow_work(analyzer.index, {wait.host}, at, at) : SlowWork{};
}

DecisionId ChainFacts::decision(HostIndex host, std::initializer_list<Decision> kinds, Instant from, Instant to) const {
  for (const std::size_t id : analyzer.decisions_about(host)) {
    const DecisionFact& fact = analyzer.facts.decisions[id];
    const bool wanted = std::find(kinds.begin(), kinds.end(), fact.decided.decision) != kinds.end();
    if (wanted && std::max(fact.stamp.at, fact.last) >= from && fact.stamp.at <= to) return id;
  }
  return std::nullopt;
}

FindingStep failing_record(const Analyzer& analyzer, HostIndex member) {
  const HostFact& host_fact = analyzer.index.host_fact(analyzer.index.host_fact(member).process);
  if (host_fact.kind != HostFact::Kind::consumer) return {};
  Message record;
  for (const auto& [key, incident] :
       analyzer.index.view.history().group(analyzer.index.group_spec(host_fact.spec).name)->work) {
    if (key.first != WorkAct::crashed && key.first != WorkAct::closed) continue;
    if (record || incident.distinct > 1) return {StepKind::premise, {"reason.failing-record"}};
    record = {"reason.failing-offset",
              {{"offset", incident.offset.value()}, {"partition", analyzer.index.name(key.second)}}};
  }
  return {StepKind::premise, record};
}

}  // namespace kafkasim::sim
