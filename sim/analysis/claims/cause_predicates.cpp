// Checks the short causes of a wait against the recorded events. Each time in such a sentence is that of an event.
#include <algorithm>

#include "core/protocol/catalogue.hpp"
#include "sim/analysis/claims/predicates.hpp"
#include "sim/record/facts/control_facts.hpp"
#include "sim/record/recorder/activity.hpp"
#include "sim/run/world/consumer_driver.hpp"

namespace kafkasim::sim {
namespace cause_checks {

using In = const PredicateInput&;

std::int64_t number(const Message& clause, std::string_view argument) {
  const MessageArgument* found = clause.find(argument);
  return found == nullptr ? -1 : found->number;
}

// kNever stands for an absent time, which is also the end of something that lasts until the run ends.
Instant time(In in, std::string_view argument) {
  return in.clause.find(argument) == nullptr ? kNever : at_nanoseconds(number(in.clause, argument));
}

bool is_time(In in, std::string_view argument, Instant actual) {
  const Instant stated = time(in, argument);
  return stated == kNever || actual == kNever ? stated == actual : std::chrono::abs(stated - actual) <= 100ms;
}

std::string first_name(const Message& clause, std::string_view argument) {
  const MessageArgument* found = clause.find(argument);
  return found == nullptr || found->names.empty() ? "" : found->names.front();
}

// A host that the run does not have matches nothing.
HostIndex host(In in, std::string_view argument = "host") {
  return in.run.host(first_name(in.clause, argument)).value_or(static_cast<HostIndex>(in.run.facts.hosts.size()));
}

// The consumer of a pipeline has the name of its producer.
HostIndex process(In in, std::string_view argument = "host") {
  const HostIndex named = host(in, argument);
  return named < in.run.facts.hosts.size() ? in.run.facts.hosts[named].process : named;
}

BrokerId broker(In in, const std::string& name) {
  const std::optional<HostIndex> found = in.run.host(name);
  return found ? in.run.facts.hosts[*found].broker : BrokerId{};
}

const PartitionFacts& partition_facts(In in) {
  static const PartitionFacts kNone;
  const auto found = in.run.facts.partitions.find(in.run.partition(first_name(in.clause, "partition")));
  return found == in.run.facts.partitions.end() ? kNone : found->second;
}

const std::vector<PartitionFact>& changes(In in) { return partition_facts(in).changes; }

bool decides(In in, Decision decision, HostIndex subject, Instant at) {
  for (const DecisionFact& fact : in.run.facts.decisions)
    if (fact.decided.decision == decision && fact.subject == subject && fact.stamp.at <= later(at, 100ms) &&
        later(fact.stamp.at, 1s) >= at)
      return true;
  return false;
}

// Whether the fault gives the host of the operand the stated condition.
bool gives_condition(In in, const Impairment& fault) {
  const HostIndex own = process(in, in.operand);
  const MessageArgument* stated = in.clause.find("condition");
  const auto says = [&](std::string_view id) {
    return stated != nullptr && stated->messages.front().has_template_of({id});
  };
  const bool has_kind = says("cause.frozen")    ? fault.kind == ImpairmentKind::frozen
                        : says("cause.closing") ? fault.kind == ImpairmentKind::shut_down
                        : says("cause.without-power")
                            ? fault.kind == ImpairmentKind::power_lost
                            : (says("cause.down") || says("cause.restarting")) && ends_process(fault.kind);
  bool matches = has_kind && fault.host == own;
  if (fault.kind == ImpairmentKind::partitioned && (stated == nullptr || says("cause.isolated")))
    for (const auto& [from, to] : fault.links) matches = matches || from == own || to == own;
  return matches;
}

// A broker that halts again as it starts is down until the end of its last halt.
Instant end_of_halts(In in, const Impairment& first) {
  Instant end = first.end.at;
  for (const Impairment* next : in.run.faults_of(first.host))
    if (first.kind == ImpairmentKind::halted && next->kind == first.kind && end <= next->begin.at &&
        next->begin.at <= later(end, 1s))
      end = next->end.at;
  return end;
}

// The host had a fault with the stated condition, begin and end, and that began before the wait was over.
bool had_condition(In in) {
  for (const Impairment& fault : in.run.facts.impairments) {
    const bool has_times = in.clause.find("from") != nullptr
                               ? is_time(in, "from", fault.begin.at) &&
                                     (is_time(in, "to", fault.end.at) || is_time(in, "to", end_of_halts(in, fault)))
                               : in.clause.find("to") == nullptr || is_time(in, "to", fault.end.at);
    if (gives_condition(in, fault) && has_times && fault.begin.at <= std::min(in.at, time(in, "at"))) return true;
  }
  return false;
}

bool was_cut(In in) {
  for (const Impairment& fault : in.run.facts.impairments)
    for (const std::pair<HostIndex, HostIndex>& link :
         {std::pair{process(in), host(in, "peer")}, std::pair{host(in, "peer"), process(in)}})
      if (fault.kind == ImpairmentKind::partitioned && is_time(in, "from", fault.begin.at) &&
          is_time(in, "to", fault.end.at) && std::ranges::binary_search(fault.links, link))
        return true;
  return false;
}

// The operand is `leader` or `isr`. The broker lost that role at the stated time.
bool lost_role(In in) {
  const BrokerId id = broker(in, first_name(in.clause, "host"));
  const auto holds = [&](const PartitionRegistration& state) {
    return in.operand == "leader" ? state.leader == id : std::ranges::contains(state.isr, id);
  };
  const bool expires = in.clause.find("expiry") != nullptr || in.clause.find("restart") != nullptr;
  for (const PartitionFact& fact : changes(in))
    if (is_time(in, "at", fact.stamp.at) && holds(fact.change.before) && !holds(fact.change.after))
      return !expires || decides(in, Decision::broker_session_expired, host(in), fact.stamp.at) ||
             (in.clause.find("restart") != nullptr && decides(in, Decision::broker_restarted, host(in), fact.stamp.at));
  return false;
}

// The operand is `leader`, `isr` or `member`. The host did not lose that role between the stated times. The deletion
// of a topic ends a role, unless the broker has the same role in a new topic of that name.
bool kept_role(In in) {
  const Instant end = std::min(time(in, "to"), time(in, "deleted"));
  const auto is_during = [&](Instant at) { return time(in, "from") < at && at < end; };
  const BrokerId id = broker(in, first_name(in.clause, "host"));
  if (in.operand == "member") {
    for (const DecisionFact& fact : in.run.facts.decisions)
      if (fact.decided.decision == Decision::member_session_expired && fact.subject == process(in) &&
          is_during(fact.stamp.at))
        return false;
    return true;
  }
  Instant last_change = kEarliest;
  for (const PartitionFact& fact : changes(in)) {
    if (!is_during(fact.stamp.at)) continue;
    if (in.operand == "leader" ? fact.change.after.leader != id : !std::ranges::contains(fact.change.after.isr, id))
      return false;
    last_change = fact.stamp.at;
  }
  bool has_stated_end = in.clause.find("deleted") == nullptr;
  for (const DeletionFact& fact : partition_facts(in).deletions) {
    if (!fact.decision || in.run.facts.decisions[*fact.decision].decided.decision != Decision::topic_deleted) continue;
    if (is_time(in, "deleted", fact.stamp.at))
      has_stated_end = true;
    else if (is_during(fact.stamp.at) && last_change < fact.stamp.at)
      return false;
  }
  return has_stated_end;
}

// The operand is `leader`, or else the argument with the minimum of the ISR.
bool was_unavailable(In in) {
  const PartitionFact* first = nullptr;
  for (const PartitionFact& fact : changes(in)) {
    const PartitionRegistration& after = fact.change.after;
    const bool holds =
        in.operand == "leader" ? !after.leader.known() : after.leader.known() && std::ssize(after.isr) < fact.min_isr;
    if (first != nullptr && !holds) return is_time(in, "to", fact.stamp.at);
    if (first == nullptr && holds && is_time(in, "from", fact.stamp.at)) first = &fact;
    if (first == nullptr) continue;
    if (std::ranges::contains(after.isr, broker(in, first_name(in.clause, "missing")))) return false;
    if (in.clause.find("last") != nullptr &&
        !std::ranges::contains(first->change.before.isr, broker(in, first_name(in.clause, "last"))))
      return false;
  }
  return first != nullptr && is_time(in, "to", kNever);
}

bool lacked_controller(In in) {
  const ControlFacts& control = *in.run.facts.control;
  if (in.operand == "restart" && control.zookeeper) return is_time(in, "restart", control.zookeeper_recovered);
  for (const ControlOutage& outage : control.outages)
    if (in.operand == "restart" ? is_time(in, "restart", outage.end.at)
                                : is_time(in, "from", outage.begin().at) && is_time(in, "to", outage.end.at))
      return true;
  return false;
}

// The broker had no link to a controller or to ZooKeeper during the wait.
bool was_cut_from_controller(In in) {
  for (const Impairment& fault : in.run.facts.impairments)
    for (const HostIndex server : in.run.facts.control->servers)
      for (const auto& link : {std::pair{host(in, in.operand), server}, std::pair{server, host(in, in.operand)}})
        if (fault.kind == ImpairmentKind::partitioned && fault.begin.at <= in.at &&
            std::ranges::binary_search(fault.links, link))
          return true;
  return false;
}

bool timed_out(In in) {
  for (const DisconnectFact& loss : in.run.facts.disconnects)
    if (in.run.facts.hosts[loss.client].process == process(in) && loss.broker == host(in, "peer") &&
        is_time(in, "at", loss.stamp.at))
      return loss.request_timeout.count() == number(in.clause, "time");
  return false;
}

bool removed_member(In in) {
  if (in.clause.find("restart") != nullptr) {
    bool restarts = false;
    for (const Impairment& fault : in.run.facts.impairments)
      restarts =
          restarts || (fault.host == process(in) && ends_process(fault.kind) && is_time(in, "restart", fault.end.at));
    if (!restarts) return false;
  }
  const ConsumerDriver* driver =
      process(in) < in.run.facts.hosts.size() ? in.run.view.consumer_driver(process(in)) : nullptr;
  if (in.clause.find("static") != nullptr &&
      (driver == nullptr || (!driver->member.is_static && driver->member.config.group_instance_id.empty())))
    return false;
  const bool expires = in.clause.find("expiry") != nullptr || in.clause.find("restart") != nullptr;
  return decides(in, expires ? Decision::member_session_expired : Decision::member_rejoin_timed_out, process(in),
                 time(in, "at"));
}

bool missed_poll(In in) {
  const bool is_long = in.clause.find("time") == nullptr || number(in.clause, "time") > number(in.clause, "limit");
  for (const DecisionFact& fact : in.run.facts.decisions)
    if (fact.decided.decision == Decision::poll_interval_exceeded && fact.subject.value_or(fact.host) == process(in) &&
        fact.decided.limit == number(in.clause, "limit") && is_long &&
        (in.clause.find("each") == nullptr || (fact.activity && fact.activity->limit == number(in.clause, "each"))))
      return true;
  return false;
}

// The parts are no longer than the wait, and a member that they name belongs to a group that has rebalanced by then.
bool has_parts(In in) {
  const Duration wait =
      std::max(in.finding.to - in.finding.from, sim::is_time(in.finding.kind) ? Duration{in.finding.amount} : 0s);
  for (const Message& part : in.clause.find("parts")->messages) {
    if (Duration{number(part, "time")} > wait + 200ms) return false;
    const std::string member = first_name(part.find("what")->messages.front(), "host");
    if (!member.empty() && (!in.run.host(member) ||
                            in.run.view.consumer_driver(in.run.facts.hosts[*in.run.host(member)].process) == nullptr))
      return false;
  }
  return true;
}

// The member received records at one of the stated rates, and that is more than it can process.
bool was_overloaded(In in) {
  const HostIndex member = process(in, "member");
  const ConsumerDriver* driver = member < in.run.facts.hosts.size() ? in.run.view.consumer_driver(member) : nullptr;
  const Instant from = time(in, "from"), to = time(in, "to");
  const auto log_end_at = [member](const ReadProgress& progress, Instant at) {
    const ProgressPoint* point = progress.last_until(at);
    return point != nullptr && point->at == at && point->owner == member ? point->log_end : 0;
  };
  std::int64_t records = 0;
  for (const ReadProgress& progress : in.run.facts.waits.progress)
    records += log_end_at(progress, to) - log_end_at(progress, from);
  if (driver == nullptr || to <= from) return false;
  const std::int64_t rate = records * 1'000'000 / ((to - from) / 1ms), least = number(in.clause, "least");
  Duration per_record = mean_time(driver->member.process);
  for (const Impairment* fault : in.run.faults_of(driver->host))
    if (fault->kind == ImpairmentKind::slow_processing && fault->begin.at <= from && from < fault->end.at)
      per_record = fault->value;
  const std::int64_t capacity = number(in.clause, "capacity"),
                     one_thread = per_record > Duration{} ? 1000s / per_record : 0;
  return rate >= least - least / 15 && rate <= std::max(least, number(in.clause, "most")) / 15 * 16 &&
         rate > capacity && capacity >= one_thread - 50 &&
         capacity <= one_thread * std::max(1, driver->member.workers.threads) + 50;
}

// A sample in the wait shows the member at work, at the stated speed.
bool was_busy(In in) {
  for (const Wait& wait : in.run.facts.waits.waits)
    if (wait.kind == WaitKind::processing && wait.host == process(in) &&
        (in.clause.find("poll_time") == nullptr || wait.observed == number(in.clause, "poll_time")) &&
        (in.clause.find("each") == nullptr || wait.limit == number(in.clause, "each")))
      return in.clause.find("commits") == nullptr ||
             in.run.view.consumer_driver(wait.host)->member.commits_between_records();
  return false;
}

bool had_transaction(In in) {
  const auto producer = in.run.facts.producers.find(host(in));
  if (!in.run.facts.transaction_partitions.contains(host(in))) return false;
  if (in.clause.find("at") == nullptr || producer == in.run.facts.producers.end())
    return in.clause.find("at") == nullptr;
  for (const AbortFact& abort : producer->second.aborts)
    if (abort.by == AbortFact::By::timeout && is_time(in, "at", abort.stamp.at))
      return abort.timeout.count() == number(in.clause, "time");
  return false;
}

// The offered load is at least about the limit, which the nested state gives.
bool exceeds_limit(In in) {
  const Message& limit = in.clause.find("limit")->messages.front();
  const std::int64_t bytes = std::max(number(limit, "bandwidth"), number(limit, "size"));
  bool is_recorded = false;
  for (const Wait& wait : in.run.facts.waits.waits)
    is_recorded = is_recorded || bytes == (wait.kind == WaitKind::bandwidth ? wait.limit / 8 : wait.limit);
  return is_recorded && (in.clause.find("offered") == nullptr || number(in.clause, "offered") > bytes / 10 * 9);
}

bool queued_requests(In in) {
  const std::optional<HostIndex> producer = in.run.host(first_name(in.clause, "host"));
  const SplitFigures* parts =
      producer ? find_figures(in.run.result.latency_split, in.run.facts.hosts[*producer].name) : nullptr;
  return parts != nullptr &&
         (*parts)[static_cast<std::size_t>(LatencyPart::broker_queue)].max.count() == number(in.clause, "time");
}

bool stopped_repeatedly(In in) {
  std::int64_t stops = 0;
  for (const Impairment& fault : in.run.facts.impairments)
    stops += gives_condition(in, fault) && fault.begin.at <= in.at ? 1 : 0;
  return stops >= 3;
}

bool shrank_repeatedly(In in) {
  std::int64_t periods = 0;
  bool was_small = false;
  for (const PartitionFact& fact : changes(in)) {
    const bool is_small = fact.change.after.leader.known() && std::ssize(fact.change.after.isr) < fact.min_isr;
    periods += is_small && !was_small && fact.stamp.at <= in.at ? 1 : 0;
    was_small = is_small;
  }
  return periods >= 3;
}

// A network partition cut links of the broker, but none to a controller, and the broker was not fenced during it.
bool kept_session(In in) {
  const Span period = in.step.period.value_or(Span{kStart, in.at});
  const std::vector<HostIndex>& servers = in.run.facts.control->servers;
  bool is_cut = false;
  for (const Impairment& fault : in.run.facts.impairments) {
    if (fault.kind != ImpairmentKind::partitioned || fault.begin.at >= period.end || fault.end.at <= period.begin)
      continue;
    for (const auto& [from, to] : fault.links) {
      if (from != host(in) && to != host(in)) continue;
      if (std::ranges::contains(servers, from == host(in) ? to : from)) return false;
      is_cut = true;
    }
  }
  for (const FencingFact& fact : in.run.facts.fencings)
    if (fact.fenced && fact.broker == host(in) && period.begin <= fact.stamp.at && fact.stamp.at < period.end)
      return false;
  return is_cut;
}

bool had_full_disk(In in) {
  const std::vector<Impairment>& faults = in.run.facts.impairments;
  const std::string topic = first_name(in.clause, "topic");
  for (std::size_t id = 0; id < faults.size(); ++id) {
    const Impairment& disk = faults[id];
    if (disk.kind != ImpairmentKind::disk_full || disk.host != host(in) || disk.begin.at > in.at) continue;
    bool has_effect = in.clause.find("effect") == nullptr;
    for (const Impairment& halt : faults)
      has_effect = has_effect || (halt.kind == ImpairmentKind::halted && halt.cause == id);
    if (has_effect && (topic.empty() || (disk.topic_percent > 50 && disk.partition.topic == in.run.view.topic(topic))))
      return true;
  }
  return false;
}

// The operand is the decision about the host that began an eager rebalance. The peer had a fault by then.
bool began_rebalance(In in) {
  const HostIndex peer = process(in, "peer");
  if (peer >= in.run.facts.hosts.size() || in.run.facts.hosts[peer].kind != HostFact::Kind::consumer) return false;
  bool has_fault = false;
  for (const Impairment& fault : in.run.facts.impairments) {
    bool is_of_peer = fault.host == peer;
    for (const auto& [from, to] : fault.links) is_of_peer = is_of_peer || from == peer || to == peer;
    has_fault = has_fault || (is_of_peer && fault.begin.at <= time(in, "at"));
  }
  const GroupFacts& group = in.run.facts.groups[static_cast<std::size_t>(in.run.facts.hosts[peer].spec)];
  for (const RebalanceFact& rebalance : group.rebalances)
    if (rebalance.trigger && is_time(in, "at", rebalance.begin.at) && !rebalance.cooperative &&
        !rebalance.consumer_protocol)
      if (const DecisionFact& trigger = in.run.facts.decisions[*rebalance.trigger];
          name(trigger.decided.decision) == in.operand && trigger.subject == process(in))
        return has_fault;
  return false;
}

// The group waited for its offsets, and those for a transaction of the host.
bool had_pending_offsets(In in) {
  const WaitFacts& waits = in.run.facts.waits;
  for (const WaitEdge* edge : in.run.edges_by_kind[static_cast<std::size_t>(WaitKind::transaction)])
    if (const Wait& offsets = waits.waits[edge->from]; offsets.kind == WaitKind::pending_offsets &&
                                                       offsets.group == in.run.group(first_name(in.clause, "group")) &&
                                                       waits.waits[edge->to].host == host(in))
      return true;
  return false;
}

// The peer returned the error in three attempts of one batch.
bool kept_rejecting(In in) {
  const auto producer = in.run.facts.producers.find(host(in));
  if (producer == in.run.facts.producers.end()) return false;
  for (const auto& [payload, trail] : producer->second.trails) {
    std::int64_t rejections = 0;
    for (const BatchTrail::Attempt& attempt : trail.attempts)
      rejections += attempt.broker == host(in, "peer") && name(attempt.error) == first_name(in.clause, "error") ? 1 : 0;
    if (rejections >= 3) return true;
  }
  return false;
}

// The operand names the part of the latency whose median the sentence states.
bool served_in_turn(In in) {
  const SplitFigures* parts = host(in) < in.run.facts.hosts.size()
                                  ? find_figures(in.run.result.latency_split, in.run.facts.hosts[host(in)].name)
                                  : nullptr;
  const LatencyPart part = in.operand == "serial-append" ? LatencyPart::append : LatencyPart::replication;
  return parts != nullptr && (*parts)[static_cast<std::size_t>(part)].p50.count() == number(in.clause, "time");
}

constexpr Predicate kAll[] = {
    {"had_condition", false, had_condition},
    {"was_cut", false, was_cut},
    {"lost_role", false, lost_role},
    {"kept_role", false, kept_role},
    {"was_unavailable", false, was_unavailable},
    {"lacked_controller", false, lacked_controller},
    {"was_cut_from_controller", false, was_cut_from_controller},
    {"timed_out", false, timed_out},
    {"removed_member", false, removed_member},
    {"missed_poll", false, missed_poll},
    {"has_parts", false, has_parts},
    {"was_overloaded", false, was_overloaded},
    {"was_busy", false, was_busy},
    {"had_transaction", false, had_transaction},
    {"exceeds_limit", false, exceeds_limit},
    {"queued_requests", false, queued_requests},
    {"stopped_repeatedly", false, stopped_repeatedly},
    {"shrank_repeatedly", false, shrank_repeatedly},
    {"kept_session", false, kept_session},
    {"had_full_disk", false, had_full_disk},
    {"began_rebalance", false, began_rebalance},
    {"had_pending_offsets", false, had_pending_offsets},
    {"kept_rejecting", false, kept_rejecting},
    {"served_in_turn", false, served_in_turn},
};

}  // namespace cause_checks

std::span<const Predicate> cause_predicates() { return cause_checks::kAll; }

}  // namespace kafkasim::sim
