#include "sim/analysis/causes/waits/chain_facts.hpp"

#include <algorithm>
#include <utility>

#include "sim/analysis/causes/waits/wait_rules.hpp"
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

}  // namespace

ChainFacts::ChainFacts(const Analyzer& run, WaitChain waits, Instant time, Instant wait_end)
    : analyzer{run}, chain{std::move(waits)}, at{time}, until{wait_end} {
  if (const Wait& last = analyzer.wait(chain.back()); last.kind == WaitKind::impaired)
    fault = &analyzer.facts.impairments[static_cast<std::size_t>(last.impairment)];
  skip_unneeded_controller();
  skip_unneeded_crash();
  state = deciding_state();
  if (state != nullptr) details = details_of_state(*this);
}

// A working controller does nothing until the leader's session expires. If the leader returns or the wait ends before
// that, the chain ends in the leader's own fault.
void ChainFacts::skip_unneeded_controller() {
  const auto failover =
      std::ranges::find_if(chain, [&](WaitId id) { return analyzer.wait(id).kind == WaitKind::failover; });
  if (chain.end() - failover < 2) return;
  const Wait& wait = analyzer.wait(*failover);
  const WaitKind next = analyzer.wait(failover[1]).kind;
  const ImpairmentId outage = analyzer.index.outage_of(wait.host, at, at);
  if (!outage || (next != WaitKind::controller && next != WaitKind::fresh_session)) return;
  const Impairment& own = analyzer.facts.impairments[*outage];
  const Instant back = ends_process(own.kind) ? until : std::min(until, own.end.at);
  if (own.kind == ImpairmentKind::shut_down || back - own.begin.at >= Duration{wait.limit}) return;
  chain.erase(failover + 1, chain.end());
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
           (done.hosts.empty() || std::ranges::contains(done.hosts, holder.host));
  };
  if (spec.transaction || !spec.pipeline.empty() || std::ranges::any_of(timeline, ends_it)) return;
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

ImpairmentId ChainFacts::fault_id() const {
  return fault == nullptr ? ImpairmentId{} : static_cast<std::size_t>(fault - analyzer.facts.impairments.data());
}

ImpairmentKind ChainFacts::fault_kind() const {
  return fault->cause ? analyzer.facts.impairments[*fault->cause].kind : fault->kind;
}

bool ChainFacts::has_client_fault() const {
  return fault != nullptr && !analyzer.index.host_fact(fault->host).is_server();
}

bool ChainFacts::cuts_link(HostIndex a, HostIndex b) const {
  return fault != nullptr && fault->kind == ImpairmentKind::partitioned &&
         (std::ranges::binary_search(fault->links, std::pair{a, b}) ||
          std::ranges::binary_search(fault->links, std::pair{b, a}));
}

bool ChainFacts::is_cut_from_controller(HostIndex broker) const {
  for (const HostIndex server : analyzer.index.control().servers)
    if (cuts_link(broker, server) && at < fault->end.at) return true;
  return false;
}

const Wait* ChainFacts::cut_request() const {
  for (const WaitId id : chain)
    if (const Wait& wait = analyzer.wait(id); wait.kind == WaitKind::request && cuts_link(wait.host, wait.peer))
      return &wait;
  return nullptr;
}

const Wait* ChainFacts::control_state() const {
  for (const WaitId id : chain)
    if (control_cause(analyzer.wait(id).kind) != Cause::unknown) return &analyzer.wait(id);
  return nullptr;
}

// A broker also waits for a healthy controller, for example until its previous session has expired.
bool ChainFacts::lacks_controller() const {
  if (fault == nullptr) return false;
  const ControlFacts& control = analyzer.index.control();
  const bool is_voter = !control.zookeeper && std::ranges::contains(control.servers, fault->host);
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
    const bool wanted = std::ranges::contains(kinds, fact.decided.decision);
    if (wanted && std::max(fact.stamp.at, fact.last) >= from && fact.stamp.at <= to) return id;
  }
  return std::nullopt;
}

}  // namespace kafkasim::sim
