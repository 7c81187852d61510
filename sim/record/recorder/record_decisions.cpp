// Records decisions, with the host that each concerns and the impairment of that host.
#include <algorithm>

#include "sim/record/recorder/activity.hpp"
#include "sim/record/recorder/fact_state.hpp"
#include "sim/run/history/group_terms.hpp"
#include "sim/run/world/security.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kDecisionSeriesGap = 10s;

// An application that ignores the exception repeats a rejected join and transaction_timeout_too_large at once.
bool forms_series(Decision decision) {
  // A deletion cites the time at which its own segment rolled.
  if (decision == Decision::rolled_by_age || decision == Decision::rolled_by_compaction_lag) return false;
  return is_frequent(decision) || (rejects_member(decision) && decision != Decision::member_fenced) ||
         decision == Decision::transaction_timeout_too_large;
}

// A combined node makes these decisions as well as those of a broker.
bool is_controller_decision(Decision decision) {
  return (decision >= Decision::broker_session_expired && decision <= Decision::reassignment_cancelled) ||
         (decision >= Decision::topic_created_automatically && decision <= Decision::broker_unregistered);
}

bool has_activity(Decision decision) {
  return decision == Decision::poll_interval_exceeded || removes_member(decision);
}

ImpairmentId first_process_end(const Facts& facts, HostIndex host, Instant since) {
  ImpairmentId first;
  for (std::size_t id = facts.impairments.size(); id > 0 && facts.impairments[id - 1].begin.at >= since; --id)
    if (facts.impairments[id - 1].host == host && ends_process(facts.impairments[id - 1].kind)) first = id - 1;
  return first;
}

// The end of the process that owned the broker's session. A later process can start and fail while that session lasts.
ImpairmentId session_owner_end(const Facts& facts, HostIndex broker) {
  const auto registration = std::find_if(facts.fencings.rbegin(), facts.fencings.rend(), [&](const FencingFact& fact) {
    return fact.broker == broker && !fact.fenced;
  });
  return first_process_end(facts, broker, registration == facts.fencings.rend() ? kStart : registration->stamp.at);
}

// The last leader of the decision's partition, if the partition has none now.
BrokerId former_leader(const Facts& facts, const Decided& decided) {
  const auto found = facts.partitions.find(decided.partition);
  BrokerId former;
  if (found == facts.partitions.end()) return former;
  for (const PartitionFact& fact : found->second.changes)
    if (fact.change.before.leader != fact.change.after.leader)
      former = fact.change.after.leader.known() ? BrokerId{} : fact.change.before.leader;
  return former;
}

// The fault behind the lookup that has opened this circuit breaker.
ImpairmentId cause_of_failed_lookup(const Facts& facts, const DecisionFact& breaker) {
  for (auto fact = facts.decisions.rbegin(); fact != facts.decisions.rend(); ++fact)
    if (const Decision decision = fact->decided.decision;
        fact->host == breaker.host && fact->decided.partition == breaker.decided.partition &&
        (decision == Decision::no_broker_reachable || decision == Decision::no_leader_found))
      return fact->impairment;
  return std::nullopt;
}

// Whether the processing that is in progress exceeds max.poll.interval.ms even without the time of this fault.
bool exceeds_interval_without(const World& world, const DecisionFact& fact, const Impairment& fault) {
  if (!fact.activity || fact.activity->kind != WaitKind::processing || !fault.end.known()) return false;
  const View view{world};
  const ConsumerDriver& driver = *view.consumer_driver(fact.activity->host);
  if (driver.member.workers.threads > 0) return false;
  Instant finish = driver.finish.empty() ? kStart : driver.finish.back().second;
  if (const auto slow = view.slow_records().consumers.find(driver.host);
      slow != view.slow_records().consumers.end() && !slow->second.attempts.empty())
    finish = std::max(finish, slow->second.attempts.back().end());
  return finish - fact.activity_since - (fault.end.at - fault.begin.at) > Duration{fact.decided.limit};
}

bool is_silent_while_busy(const World& world, const Facts& facts, const DecisionFact& fact) {
  if (fact.decided.decision != Decision::member_session_expired || !fact.activity ||
      fact.activity->kind == WaitKind::committing)
    return false;
  const HostIndex member = fact.activity->host;
  const ConsumerConfig& config = world.hosts[member].consumer()->config();
  const Duration session{fact.decided.limit};
  // The last heartbeat is at most one interval older than the activity. A quarter more allows for its delays.
  if (!config.heartbeats_between_records ||
      fact.stamp.at - fact.activity_since < session - config.heartbeat_interval * 5 / 4)
    return false;
  if (!fact.impairment || !blocks_messages(facts.impairments[*fact.impairment].kind)) return true;
  const Impairment& fault = facts.impairments[*fact.impairment];
  if (fault.host == member && is_process_outage(fault.kind)) return false;
  // A fault on the way to the coordinator changes nothing if the activity alone outlasts the session.
  const Instant finish = View{world}.consumer_driver(member)->work.threads.front().until;
  return (finish == kNever ? fact.stamp.at : finish) - fact.activity_since >= session;
}

// P-49. A rebootstrap discards all topics. Otherwise a consumer forgets only a topic that is deleted or denied to it.
bool has_discarded_metadata(const World& world, HostIndex member) {
  const View view{world};
  const auto& known = world.hosts[member].consumer()->metadata();
  const auto is_discarded = [&](TopicId topic) {
    return !known.knows(topic) && view.metadata().partition({topic, 0}) != nullptr &&
           view.metadata().incarnations.of(topic) == 0;
  };
  if (const SecurityState* security = view.security())
    for (const AccessFailure& failure : security->failures)
      if (failure.client == member && failure.denial) return false;
  return view.consumer_driver(member)->member.config.client.rebootstrap && !known.topics().empty() &&
         std::ranges::all_of(known.topics(), is_discarded);
}

}  // namespace

void FactState::on(HostIndex origin, const Decided& decided) {
  if (!is_relevant(origin, decided)) return;
  const std::size_t id = add_decision(origin, decided);
  const Role role = host(origin).role;
  if (role == Role::controller || role == Role::zookeeper || is_controller_decision(decided.decision))
    (decided.decision == Decision::reassignment_completed ? completed_reassignment_ : controller_decision_) = id;
  else if (role == Role::producer)
    hosts_[origin].process.own_decision = {decided.payload, id};
  else if (role == Role::consumer)
    follow_member_decision(id, decided);
  else if (decided.group.known())
    follow_group_decision(id);
  else if (decided.transactional_id.known())
    follow_transaction_decision(id);
  else
    follow_replica_decision(id, decided);
}

// A deposed coordinator expires sessions and transactions too. That has no effect, except on members that still use it.
bool FactState::is_relevant(HostIndex origin, const Decided& decided) {
  const auto coordinates = [&](TopicPartition tp) {
    const PartitionState* state = partition(tp);
    return state != nullptr && state->leader == host(origin).node;
  };
  if (decided.decision == Decision::topic_created_automatically) return true;  // it precedes the partition
  if (decided.group.known()) {
    const auto group = group_of(decided.group);
    if (!group) return false;
    const auto member = members_.find(decided.member);
    const core::Consumer* consumer = member == members_.end() ? nullptr : host(member->second).consumer();
    return coordinates(facts_.groups[*group].offsets_partition) ||
           (consumer != nullptr && consumer->coordinator() == host(origin).node);
  }
  if (const auto owner = id_owners_.find(decided.transactional_id); owner != id_owners_.end())
    return requester() || coordinates(facts_.transaction_partitions.at(owner->second.host));
  if (host(origin).role == Role::consumer) {  // with auto.offset.reset=none, each poll() makes the same decision
    const auto& resets = hosts_[origin].process.resets;
    const auto pending = resets.find(decided.partition);
    return pending == resets.end() || facts_.decisions[pending->second].decided != decided;
  }
  return host(origin).role == Role::producer || !decided.partition.topic.known() ||
         partition(decided.partition) != nullptr;
}

std::optional<HostIndex> FactState::subject_of(HostIndex origin, const Decided& decided) const {
  if (host(origin).role == Role::producer || host(origin).role == Role::consumer) return origin;
  if (const auto member = members_.find(decided.member); member != members_.end()) return member->second;
  if (decided.payload.client >= 0) return world().history.producer_of(decided.payload);
  // A decision on metadata.version can be about a dedicated controller.
  if (decided.decision >= Decision::metadata_version_finalized && decided.decision <= Decision::controller_too_old)
    for (const Host& server : world().hosts)
      if (server.role == Role::controller && server.node == decided.broker) return server.index;
  if (decided.broker.known()) return host_of(decided.broker);
  switch (decided.decision) {
    case Decision::committed_offset_lowered:
    case Decision::offsets_deleted:
    case Decision::not_enough_replicas:
    case Decision::deleted_by_request:
    case Decision::transaction_timeout_too_large:
      return requester();
    default:
      const auto owner = id_owners_.find(decided.transactional_id);
      return owner == id_owners_.end() ? std::nullopt : std::optional{owner->second.host};
  }
}

std::size_t FactState::add_decision(HostIndex origin, const Decided& decided) {
  const std::optional<HostIndex> subject = subject_of(origin, decided);
  std::optional<HostIndex> refusing;
  if (decided.decision == Decision::retries_refused) refusing = host_of(decided.broker);
  if (forms_series(decided.decision)) {
    // A series keeps only its first size. A record that is too large by itself fails, but a larger batch can be split.
    const Payload* batch = decided.decision == Decision::batch_too_large && decided.payload.client >= 0
                               ? world().history.payload(decided.payload)
                               : nullptr;
    const bool single_record = batch != nullptr && batch->records == 1;
    const auto [series, inserted] = decision_series_.try_emplace(
        {origin, decided.decision, decided.partition, refusing ? refusing : subject, single_record});
    if (!inserted && now_.at - facts_.decisions[series->second].last < kDecisionSeriesGap) {
      ++facts_.decisions[series->second].count;
      facts_.decisions[series->second].last = now_.at;
      return series->second;
    }
    series->second = facts_.decisions.size();
  }
  DecisionFact fact{.stamp = now_, .host = origin, .decided = decided, .subject = subject, .last = now_.at};
  if (const auto other = members_.find(decided.other); other != members_.end()) fact.other = other->second;
  if (refusing) fact.other = refusing;
  if (decided.decision == Decision::producer_replaced) fact.other = requester();
  if (decided.decision == Decision::rejoin_for_metadata) fact.after_rebootstrap = follows_rebootstrap(origin);
  // The client's heartbeat thread does not know how many records the application is processing.
  if (decided.decision == Decision::poll_interval_exceeded) fact.decided.observed = hosts_[origin].process.polled;
  if (subject && has_activity(decided.decision) && concerns_running_process(fact))
    if (const auto activity = activity_of(world(), *subject)) std::tie(fact.activity, fact.activity_since) = *activity;
  if (subject) fact.impairment = impairment_of(fact);
  fact.silent_while_busy = is_silent_while_busy(world(), facts_, fact);
  if (fact.silent_while_busy) fact.impairment = impairment_of(fact);
  facts_.decisions.push_back(std::move(fact));
  return facts_.decisions.size() - 1;
}

// Call it when a consumer has forgotten a leader.
void FactState::record_rebootstrap(HostIndex member) {
  if (has_discarded_metadata(world(), member)) hosts_[member].process.rebootstrap = now_.at;
}

// Whether the member has discarded its metadata since its last assignment, and no partition was created after that.
bool FactState::follows_rebootstrap(HostIndex member) const {
  const Instant since = hosts_[member].process.rebootstrap;
  if (since == kNever) return false;
  for (const auto& [tp, partition] : facts_.partitions)
    for (const PartitionFact& fact : partition.changes)
      if (fact.stamp.at >= since && fact.change.before.replicas.empty()) return false;
  return true;
}

// The coordinator can remove a member whose host runs another process by now.
bool FactState::concerns_running_process(const DecisionFact& fact) const {
  const core::Consumer* consumer = host(*fact.subject).consumer();
  if (consumer == nullptr) return false;
  if (fact.decided.decision == Decision::instance_id_unreleased) return true;  // `other` can be its predecessor
  if (fact.subject == fact.host || fact.subject == requester()) return fact.other != fact.subject;
  // A consumer forgets its member id when it misses its poll interval.
  return consumer->member_id() == fact.decided.member_id ||
         (consumer->member_id().empty() && hosts_[*fact.subject].process.eviction);
}

ImpairmentId FactState::impairment_of(const DecisionFact& fact) const {
  const HostIndex subject = *fact.subject;
  const auto since = [&] { return now_.at - Duration{fact.decided.limit}; };
  // The faults that make a member miss its poll interval also make a busy member miss its heartbeats.
  switch (fact.silent_while_busy ? Decision::poll_interval_exceeded : fact.decided.decision) {
    case Decision::member_session_expired:
      // A later process of a static member cannot take over the session, so only the first failure counts.
      if (fact.decided.consumer_protocol && !concerns_running_process(fact))
        if (const ImpairmentId first = first_process_end(facts_, subject, since() - 1s)) return first;
      [[fallthrough]];
    case Decision::member_rejoin_timed_out:
    case Decision::member_sync_timed_out:
    case Decision::member_revocation_timed_out:
      if (!concerns_running_process(fact)) return impairments_.process_outage(subject, kStart);
      [[fallthrough]];
    case Decision::follower_lagged:
    case Decision::transaction_timed_out:
      return impairments_.between(subject, fact.host, since());
    case Decision::broker_session_expired:
      if (!control_.facts().single && !host(subject).frozen)
        if (const ImpairmentId end = session_owner_end(facts_, subject)) return end;
      return impairments_.between(subject, fact.host, since());
    case Decision::member_replaced:
      return impairments_.process_outage(subject, concerns_running_process(fact) ? now_.at : kStart);
    case Decision::instance_id_unreleased:
      return fact.other == subject ? impairments_.process_outage(subject, kStart) : std::nullopt;
    case Decision::member_left:
    case Decision::static_member_left:
    case Decision::broker_shutting_down:
      return impairments_.process_outage(subject, now_.at);
    case Decision::broker_restarted:
      return impairments_.process_outage(subject, kStart);
    case Decision::log_dir_offline:
      return offline_disk(subject, now_.at);
    case Decision::retries_refused:
      return cause_of_reset(subject, host_of(fact.decided.broker));
    case Decision::no_broker_reachable:
    case Decision::no_leader_found: {
      const BrokerId leader = fact.decided.broker.known() ? fact.decided.broker : former_leader(facts_, fact.decided);
      return leader.known() ? impairments_.process_outage(host_of(leader), now_.at) : std::nullopt;
    }
    case Decision::circuit_breaker_open:
      return cause_of_failed_lookup(facts_, fact);
    case Decision::client_session_expired:
      return impairments_.between(subject, host_of(fact.decided.broker), since());
    case Decision::poll_interval_exceeded:
      for (const ImpairmentKind kind : {ImpairmentKind::frozen, ImpairmentKind::sleeping})
        if (const ImpairmentId found = impairments_.find(subject, kind, since());
            found && !exceeds_interval_without(world(), fact, facts_.impairments[*found]))
          return found;
      if (!fact.activity || fact.activity->kind != WaitKind::processing) return std::nullopt;
      return impairments_.find(subject, ImpairmentKind::slow_processing, since());
    default:
      return std::nullopt;
  }
}

}  // namespace kafkasim::sim
