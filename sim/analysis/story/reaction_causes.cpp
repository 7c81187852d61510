#include "sim/analysis/story/reaction_causes.hpp"

#include <algorithm>

#include "sim/run/world/timeline.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/model/process_verbs.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

void keep_later_cause(ReactionCause& last, const ReactionCause& other) {
  if (other && (!last || other.at > last.at)) last = other;
}

}  // namespace

ReactionCauses::ReactionCauses(const FactIndex& index)
    : index_{index}, outages_(index.facts.hosts.size()), entries_(index.facts.hosts.size()) {
  for (std::size_t id = 0; id < index.facts.impairments.size(); ++id)
    if (const Impairment& fault = index.facts.impairments[id];
        fault.entry && (is_host_outage(fault.kind) || fault.kind == ImpairmentKind::sleeping))
      outages_[fault.host].push_back(id);
  const std::vector<Entry>& timeline = index.view.scenario().timeline;
  for (std::size_t entry = 0; entry < timeline.size(); ++entry) {
    if (timeline[entry].is<verbs::Elect, verbs::Reassign>()) requests_.push_back(entry);
    for (const HostIndex host : index.view.timeline().entries[entry].hosts) entries_[host].push_back(entry);
  }
}

ReactionCause ReactionCauses::fault(ImpairmentId impairment) const {
  if (!impairment) return {};
  while (const ImpairmentId earlier = index_.facts.impairments[*impairment].cause) impairment = earlier;
  const Impairment& found = index_.facts.impairments[*impairment];
  // A member begins to sleep only when it has finished its work.
  const bool is_deferred = found.kind == ImpairmentKind::sleeping && found.entry;
  const Instant at =
      is_deferred ? std::min(last_application(*found.entry, found.begin.at), found.begin.at) : found.begin.at;
  return {ReactionCause::Kind::fault, at, index_.host_fact(found.host).name};
}

ReactionCause ReactionCauses::fault_of(HostIndex subject, const std::vector<std::size_t>& decisions) const {
  for (const std::size_t id : decisions)
    if (const DecisionFact& decision = index_.facts.decisions[id]; decision.subject == subject && decision.impairment)
      return fault(decision.impairment);
  return {};
}

ReactionCause ReactionCauses::return_of(HostIndex host, Instant from, Instant to) const {
  ReactionCause last;
  for (const Verb* verb : {&verbs::Start::kVerb, &verbs::Join::kVerb, &verbs::Subscribe::kVerb})
    keep_later_cause(last, call_of(host, *verb, from, to));
  for (const std::size_t id : outages_[host])
    if (const Instant end = end_of_outage(index_.facts.impairments[id]); from <= end && end <= to)
      keep_later_cause(last, {ReactionCause::Kind::recovery, end, index_.host_fact(host).name});
  return last;
}

ReactionCause ReactionCauses::call_of(HostIndex host, const Verb& verb, Instant from, Instant to) const {
  ReactionCause last;
  for (const std::size_t entry : entries_[host])
    if (const Instant at = last_application(entry, to);
        index_.view.scenario().timeline[entry].verb() == verb && from <= at && at <= to)
      keep_later_cause(last, {ReactionCause::Kind::action, at, index_.host_fact(host).name});
  return last;
}

ReactionCause ReactionCauses::election_request(TopicPartition tp, bool unclean, Instant at) const {
  ReactionCause last;
  for (const std::size_t entry : requests_)
    if (const auto* elect = index_.view.scenario().timeline[entry].get_if<verbs::Elect>();
        elect != nullptr && elect->unclean == unclean)
      take_request(entry, tp, at, last);
  return last;
}

ReactionCause ReactionCauses::reassignment_request(TopicPartition tp, Instant at) const {
  ReactionCause last;
  for (const std::size_t entry : requests_) {
    const auto* reassign = index_.view.scenario().timeline[entry].get_if<verbs::Reassign>();
    const std::string& got = index_.view.timeline().entries[entry].got;
    if (reassign != nullptr && !reassign->replicas.empty() && (got.empty() || got == "ok"))
      take_request(entry, tp, at, last);
  }
  return last;
}

// It is kNever if the entry was not applied until then.
Instant ReactionCauses::last_application(std::size_t entry, Instant until) const {
  const EntryState& state = index_.view.timeline().entries[entry];
  const When& when = index_.view.scenario().timeline[entry].when;
  if (state.applied_at > until) return kNever;
  if (when.kind != When::Kind::every || state.runs < 2) return state.applied_at;
  const std::int64_t periods = (until - state.applied_at) / when.period;
  return state.applied_at + when.period * std::min(periods, state.runs - 1);
}

// The time at which the timeline ended the outage. The outage itself lasts until a sleeping member wakes up, or until
// the next process of a server has started.
Instant ReactionCauses::end_of_outage(const Impairment& outage) const {
  const std::vector<ProcessFact>& processes = index_.facts.processes;
  if (const EntryState& entry = index_.view.timeline().entries[*outage.entry];
      outage.kind == ImpairmentKind::sleeping && entry.runs == 1)
    return std::min(entry.ended, outage.end.at);
  if (!ends_process(outage.kind) || !outage.end.known()) return outage.end.at;
  auto process =
      std::ranges::partition_point(processes, [&](const ProcessFact& fact) { return fact.stamp < outage.end; });
  while (process != processes.begin())
    if (--process; process->host == outage.host)
      return process->phase == ProcessFact::Phase::starting ? process->stamp.at : outage.end.at;
  return outage.end.at;
}

void ReactionCauses::take_request(std::size_t entry, TopicPartition tp, Instant at, ReactionCause& last) const {
  const Instant applied = last_application(entry, at);
  if (applied == kNever) return;
  for (const AssignedPartition& named :
       index_.view.scenario().timeline[entry].get<verbs::PartitionRequest>().partitions)
    if (index_.view.topic(named.topic) == tp.topic && (named.partition < 0 || named.partition == tp.partition))
      keep_later_cause(last, {ReactionCause::Kind::action, applied});
}

}  // namespace kafkasim::sim
