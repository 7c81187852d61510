// Predicates on the optional parts of a short cause. cause_predicates.cpp checks its events.

#include "sim/analysis/claims/clause_arguments.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/slow_records.hpp"

namespace kafkasim::sim::predicates {
namespace {

// The message in an argument, as a clause of its own.
PredicateInput inner_clause(In in, std::string_view argument) {
  return {in.run, in.finding, in.step, in.clause.find(argument)->messages.front(), {}, in.at};
}

bool has_role(In in) {
  if (in.clause.find("role") == nullptr) return true;
  const TopicId topic = partitions_in(in).front().topic;
  return (topic == in.run.view.names().offsets_topic && states_phrase(in, "role", "cause.group-coordinator")) ||
         (topic == in.run.view.names().transactions_topic && states_phrase(in, "role", "cause.txn-coordinator"));
}

bool has_stated_condition(In in) {
  return in.clause.find("condition") == nullptr || find_predicate("had_condition")->holds(in);
}

bool got_error(In in) {
  if (in.clause.find("effect") == nullptr) return true;
  const PredicateInput effect = inner_clause(in, "effect");
  for (const FailureFact& failure : in.run.facts.failures)
    if (concerns(in, failure.host) && states(effect, "error", std::string{name(failure.broker_error)}) &&
        states(effect, "at", failure.stamp.at))
      return true;
  return false;
}

// A leader had failed, or a follower was due to leave the ISR.
bool has_controller_task(In in) {
  if (in.clause.find("task") == nullptr) return true;
  const PredicateInput task = inner_clause(in, "task");
  const bool replaces = task.clause.find("partition") != nullptr;
  for (const Wait& wait : in.run.facts.waits.waits)
    if (wait.kind == (replaces ? WaitKind::failover : WaitKind::isr_change) &&
        states_host(task, "host", replaces ? wait.host : wait.peer) && states(task, "partition", wait.partition))
      return has_role(task);
  return false;
}

// The group got a new coordinator at the stated time.
bool was_renewed(In in) {
  for (const std::size_t group : groups_in(in))
    if (const auto partition = in.run.facts.partitions.find(in.run.facts.groups[group].offsets_partition);
        partition != in.run.facts.partitions.end())
      for (const LeaderTerm& term : partition->second.terms)
        if (states(in, "renewed", term.stamp.at)) return true;
  return in.clause.find("renewed") == nullptr;
}

bool had_long_record(In in) {
  for (const auto& [host, consumer] : in.run.view.slow_records().consumers)
    for (const SlowAttempt& attempt : consumer.attempts)
      if (states_host(in, "host", host) && states(in, "time", attempt.time)) return true;
  for (const DecisionFact& fact : in.run.facts.decisions)
    if (fact.activity && states_host(in, "host", fact.activity->host) && states(in, "time", fact.activity->limit))
      return true;
  return false;
}

bool has_overload_details(In in) {
  const std::optional<HostIndex> member = in.run.host(name_in(in, "member"));
  if (!member) return false;
  const HostIndex process = in.run.facts.hosts[*member].process;
  const Inflow inflow = inflow_of(in, process);
  const Instant from = at_nanoseconds(number_in(in, "from")), to = at_nanoseconds(number_in(in, "to"));
  // The hot partition can belong to another member that the sentence names.
  const bool has_hot =
      in.clause.find("hot") == nullptr ||
      (inflow.of_group > 0 && std::abs(100 * inflow.of_hot / inflow.of_group - number_in(in, "share")) <= 1);
  bool is_slowed = in.clause.find("slowed") == nullptr;
  for (const Impairment* fault : in.run.faults_of(process))
    is_slowed = is_slowed || (fault->kind == ImpairmentKind::slow_processing && fault->begin.at <= to);
  return has_hot && is_slowed && states(in, "since", from) && states(in, "until", to) &&
         states(in, "partitions", inflow.partitions) &&
         number_in(in, "most") * ((to - from) / 1ms) <= inflow.of_group * 1'000'000;
}

// The producer is the one whose requests were limited, and the topic exists.
bool has_limit_details(In in) {
  const std::optional<HostIndex> host = in.run.host(name_in(in, "host"));
  const std::string topic = name_in(in, "topic");
  return (!host || states_host(inner_clause(in, "limit"), "host", *host)) &&
         (topic.empty() || in.run.view.topic(topic).known());
}

constexpr Predicate kOfCauseDetails[] = {
    {"role", false, has_role},
    {"stated_condition", false, has_stated_condition},
    {"got_error", false, got_error},
    {"controller_task", false, has_controller_task},
    {"renewed", false, was_renewed},
    {"long_record", false, had_long_record},
    {"overload_details", false, has_overload_details},
    {"limit_details", false, has_limit_details},
};

}  // namespace

std::span<const Predicate> cause_detail_predicates() { return kOfCauseDetails; }

}  // namespace kafkasim::sim::predicates
