// Lines about the controller's decisions: fencing, leaders, ISRs, coordinators and reassignments.
#include <algorithm>
#include <map>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/analysis/story/narration.hpp"
#include "sim/common/util/strings.hpp"

namespace kafkasim::sim {
namespace {

// Exactly one of the pointers is set.
struct MetadataChange {
  Stamp stamp;
  const FencingFact* fencing = nullptr;
  const PartitionFact* partition = nullptr;
};

// The parts of one line.
struct LineDraft {
  std::vector<StoryClause> events{}, reasons{};
  std::uint64_t cause = 0;

  void add(Message event, ClauseType type = ClauseType::other, std::vector<HostIndex> hosts = {}) {
    events.push_back({std::move(event), type, std::move(hosts)});
  }
  void explain(Message reason, ClauseType event = ClauseType::other) {
    if (reason) reasons.push_back({.message = std::move(reason), .explains = event});
  }
  void append(const LineDraft& other) {
    append_clauses(events, other.events);
    append_clauses(reasons, other.reasons);
    if (cause == 0) cause = other.cause;
  }
};

// Formats broker ids as "1,2,3".
std::string id_list(const std::vector<BrokerId>& brokers) {
  std::vector<std::string> ids;
  for (const BrokerId broker : brokers) ids.push_back(std::to_string(broker.value()));
  return joined(ids, ",");
}

std::string isr_list(const PartitionRegistration& registration) {
  std::vector<BrokerId> isr = registration.isr;
  std::ranges::sort(isr);
  return isr.empty() ? say("story.empty-isr") : id_list(isr);
}

// Such as "brokers 1 and 2".
MessageArgument isr_members(const PartitionRegistration& registration) {
  std::vector<BrokerId> isr = registration.isr;
  std::ranges::sort(isr);
  std::vector<std::string> ids;
  for (const BrokerId broker : isr) ids.push_back(std::to_string(broker.value()));
  return {"members", ids.empty() ? say("story.no-broker") : say("story.brokers", {{"ids", ids}})};
}

bool isr_shrinks(const PartitionChanged& change) {
  return std::ranges::any_of(change.before.isr,
                             [&](BrokerId broker) { return !std::ranges::contains(change.after.isr, broker); });
}

// At least `least` clauses of the type with the same `brokers` become one that names their partitions without the ISRs.
void summarize_clauses(std::vector<StoryClause>& events, ClauseType type, std::string_view summary, int least) {
  for (auto first = events.begin(); first != events.end(); ++first) {
    if (first->type != type) continue;
    const MessageArgument* brokers = first->message.find("brokers");
    const auto is_similar = [&](const StoryClause& event) {
      return event.type == type && (brokers == nullptr || *brokers == *event.message.find("brokers"));
    };
    if (std::count_if(first, events.end(), is_similar) < least) continue;
    StoryClause sum{Message{summary}, type};
    std::vector<std::string> partitions;
    for (const StoryClause& event : events) {
      if (!is_similar(event)) continue;
      for (const std::string& partition : event.message.find("partitions")->names) partitions.push_back(partition);
      for (const HostIndex host : event.hosts)
        if (!std::ranges::contains(sum.hosts, host)) sum.hosts.push_back(host);
    }
    std::ranges::sort(partitions);
    sum.message.set({"partitions", partitions});
    if (brokers != nullptr) sum.message.set(*brokers);
    events.erase(std::remove_if(first + 1, events.end(), is_similar), events.end());
    *first = std::move(sum);
  }
}

// A line has the fencings and the leaders first, then the ISRs, and then the coordinators.
int clause_position(const StoryClause& event) {
  using enum ClauseType;
  if (event.type == coordinator) return 3;
  if (event.type == isr_shrink || event.type == isr_expand) return 2;
  return event.type == no_leader || event.type == elected_while_down ? 1 : 0;
}

ClauseType event_explained_by(Decision decision) {
  if (decision == Decision::follower_lagged) return ClauseType::isr_shrink;
  const bool elects = decision == Decision::preferred_election || decision == Decision::requested_election ||
                      decision == Decision::unclean_election_enabled;
  return elects ? ClauseType::leader : ClauseType::other;
}

// The changes that the controller committed together.
class ControllerBatch {
 public:
  ControllerBatch(Narration& story, const std::vector<MetadataChange>& changes)
      : story_{story}, index_{story.index}, first_{changes.front().stamp}, last_{changes.back().stamp} {
    for (const MetadataChange& change : changes) {
      if (change.fencing != nullptr) {
        add_fencing(*change.fencing);
        continue;
      }
      if (!story.is_internal(change.partition->change.partition.topic))
        listed_ = {std::min(listed_.begin, change.stamp.at), change.stamp.at};
      const auto [known, inserted] = partitions_.try_emplace(change.partition->change.partition, *change.partition);
      if (inserted) continue;
      PartitionFact& sum = known->second;
      // A leader that is replaced and returns at once was still elected.
      if (sum.change.before.leader == change.partition->change.after.leader)
        sum.change.before.leader = sum.change.after.leader;
      sum.min_isr = change.partition->min_isr;
      sum.change.after = change.partition->change.after;
      sum.change.unclean = sum.change.unclean || change.partition->change.unclean;
      sum.decisions.append_range(change.partition->decisions);
    }
  }

  // Partitions share the first line, unless their reasons differ.
  void narrate() {
    std::vector<LineDraft> by_reason;
    LineDraft coordinators;
    for (const auto& [tp, fact] : partitions_)
      if (!story_.is_internal(tp.topic) && fact.change.before.leader == fact.change.after.leader &&
          isr_shrinks(fact.change))
        lists_shrinks_ = true;
    for (const auto& [tp, fact] : partitions_) {
      const LineDraft draft = story_.is_internal(tp.topic) ? internal_partition(fact) : client_partition(fact);
      if (draft.events.empty()) continue;
      const auto matching =
          std::ranges::find_if(by_reason, [&](const LineDraft& known) { return known.reasons == draft.reasons; });
      if (story_.is_internal(tp.topic))
        coordinators.append(draft);
      else if (matching == by_reason.end())
        by_reason.push_back(draft);
      else
        matching->append({draft.events, {}, draft.cause});
    }
    const auto is_shared = [&](const LineDraft& draft) { return draft.reasons.empty() || by_reason.size() == 1; };
    for (const LineDraft& draft : by_reason)
      if (is_shared(draft)) main_.append(draft);
    main_.append(coordinators);
    add_line(main_, unfences_ && !fences_ ? StoryKind::good : StoryKind::election);
    for (const LineDraft& draft : by_reason)
      if (!is_shared(draft)) add_line(draft, StoryKind::election);
    add_line(below_min_isr(), StoryKind::election);
  }

 private:
  bool reaches_min_isr() const {
    for (const auto& [tp, fact] : partitions_)
      if (!story_.is_internal(tp.topic) && std::ssize(fact.change.before.isr) < fact.min_isr &&
          std::ssize(fact.change.after.isr) >= fact.min_isr)
        return true;
    return false;
  }

  LineDraft below_min_isr() const {
    LineDraft draft;
    for (const auto& [tp, fact] : partitions_)
      if (!story_.is_internal(tp.topic) && std::ssize(fact.change.after.isr) < fact.min_isr &&
          (std::ssize(fact.change.before.isr) >= fact.min_isr || !fact.change.before.leader.known()))
        draft.add({"story.below-min-isr",
                   {{"partitions", index_.name(tp)}, {"minimum", index_.describe_min_isr(tp, fact.min_isr)}}});
      else if (!story_.is_internal(tp.topic) && fact.change.after.isr.size() == 1 &&
               fact.change.before.isr.size() > 1 && fact.change.after.replicas.size() > 2 && fact.min_isr == 1)
        draft.add({"story.single-replica", {{"partitions", index_.name(tp)}}}, ClauseType::detail);
    return draft;
  }

  void add_line(const LineDraft& draft, StoryKind kind) {
    if (draft.events.empty()) return;
    std::vector<StoryClause> events = merged_clauses(draft.events);
    summarize_clauses(events, ClauseType::leader, "story.new-leaders", 3);
    summarize_clauses(events, ClauseType::isr_shrink, "story.isrs-shrink", 2);
    summarize_clauses(events, ClauseType::isr_expand, "story.isrs-expand", 2);
    stable_order(events,
                 [](const StoryClause& a, const StoryClause& b) { return clause_position(a) < clause_position(b); });
    // Only a series of ISR expansions lasts. Its line has the time at which it is complete.
    const bool lasts = last_.at - first_.at >= 100ms && listed_.begin != kNever;
    if (lasts && listed_.end - listed_.begin >= 100ms) {
      if (events.size() == 1)
        events.front().message.set({"first", listed_.begin});
      else
        events.push_back({Message{"story.first-change", {{"first", listed_.begin}}}, ClauseType::detail});
    }
    Relevance relevance = Relevance::routine;
    for (const StoryClause& event : events)
      if (event.type == ClauseType::isr_expand ? reaches_min_isr()
                                               : event.type != ClauseType::unfenced && event.type != ClauseType::detail)
        relevance = Relevance::always;
    story_.lines.push_back({.at = lasts ? listed_.end : first_.at,
                            .kind = kind,
                            .events = std::move(events),
                            .reasons = merged_clauses(draft.reasons),
                            .event = first_.event,
                            .last_event = last_.event,
                            .cause = draft.cause != 0 ? draft.cause : main_.cause,
                            .relevance = relevance});
  }

  // Omits decisions that only repeat the event, and decisions that the fencing has shown.
  void add_reason(LineDraft& draft, std::size_t decision) const {
    const Decision kind = index_.facts.decisions[decision].decided.decision;
    if (kind == Decision::broker_unfenced || kind == Decision::isr_altered ||
        kind == Decision::reassignment_completed || std::ranges::contains(fencing_decisions_, decision))
      return;
    if (kind == Decision::broker_registered && index_.control().zookeeper) return;
    std::vector<StoryClause> reasons = story_.decision_clauses(decision);
    reasons.front().explains = event_explained_by(kind);
    if (kind == Decision::broker_shutting_down) reasons.erase(reasons.begin() + 1, reasons.end());
    append_clauses(draft.reasons, reasons);
    if (draft.cause == 0) draft.cause = index_.causing_event(decision);
  }

  bool closes_session(const FencingFact& fencing) const {
    return index_.control().zookeeper && fencing.fenced && fencing.decision &&
           index_.facts.decisions[*fencing.decision].decided.decision == Decision::broker_shutting_down;
  }

  void add_fencing(const FencingFact& fencing) {
    (fencing.fenced ? fences_ : unfences_) = true;
    if (closes_session(fencing)) {
      main_.explain({"story.controller.session-closed", {{"host", index_.name(fencing.broker)}}});
      if (main_.cause == 0) main_.cause = index_.causing_event(fencing.decision);
    } else if (fencing.decision) {
      add_reason(main_, *fencing.decision);
      fencing_decisions_.push_back(*fencing.decision);
      main_.explain(missed_heartbeats(index_, fencing));
      append_clauses(main_.reasons, story_clauses(session_restart(index_, fencing), ClauseType::new_session));
    }
    for (const RegistrationFact& rejected : index_.facts.registrations)
      if (!fencing.fenced && rejected.broker == fencing.broker && rejected.stamp < fencing.stamp &&
          fencing.stamp.at - rejected.stamp.at < rejected.session_timeout) {
        main_.cause = rejected.stamp.event;
      }
    main_.add({index_.mode_id(fencing.fenced ? "story.fenced" : "story.unfenced"),
               {{"brokers", index_.name(fencing.broker)}}},
              fencing.fenced ? ClauseType::fenced : ClauseType::unfenced, {fencing.broker});
  }

  StoryClause isr_change(const PartitionChanged& change, ClauseType type, std::string_view id) const {
    const bool shrinks = isr_shrinks(change);
    std::vector<HostIndex> brokers;
    for (const BrokerId broker : (shrinks ? change.before : change.after).isr)
      if (!std::ranges::contains((shrinks ? change.after : change.before).isr, broker))
        brokers.push_back(index_.host_of(broker));
    std::ranges::sort(brokers);
    const Message message{id,
                          {{"brokers", index_.names(brokers)},
                           {"partitions", index_.name(change.partition)},
                           {"before", isr_list(change.before)},
                           {"after", isr_list(change.after)},
                           isr_members(change.after)}};
    return {message, type, brokers};
  }

  LineDraft client_partition(const PartitionFact& fact) const {
    const PartitionChanged& change = fact.change;
    LineDraft draft;
    for (const std::size_t decision : fact.decisions) {
      const Decision kind = index_.facts.decisions[decision].decided.decision;
      if (kind != Decision::reassignment_started) add_reason(draft, decision);
      if (kind == Decision::reassignment_completed)
        draft.add({"story.reassigned",
                   {{"partitions", index_.name(change.partition)}, {"replicas", id_list(change.after.replicas)}}});
    }
    const bool elects = change.after.leader != change.before.leader;
    if (elects) add_election(draft, change);
    if (isr_shrinks(change) && lists_shrinks_)
      draft.events.push_back(isr_change(change, ClauseType::isr_shrink, "story.isr-shrinks"));
    else if (!elects && change.after.isr.size() > change.before.isr.size())
      draft.events.push_back(isr_change(change, ClauseType::isr_expand, "story.isr-expands"));
    if (fact.joined.known() && runs_unregistered(index_, index_.host_of(fact.joined), fact.stamp))
      draft.explain({"story.controller.fetches-unregistered", {{"brokers", index_.name(index_.host_of(fact.joined))}}});
    return draft;
  }

  void add_election(LineDraft& draft, const PartitionChanged& change) const {
    const MessageArgument partitions{"partitions", index_.name(change.partition)};
    const BrokerId leader = change.after.leader;
    const bool replicated = change.after.replicas.size() > 1;
    if (!leader.known()) {
      draft.add({"story.no-leader", {partitions}}, ClauseType::no_leader);
      draft.explain({replicated ? "story.no-isr-available" : "story.only-replica"}, ClauseType::no_leader);
      return;
    }
    const MessageArgument broker{"broker", index_.name(index_.host_of(leader))};
    const bool had_leader = change.before.leader.known(), in_sync = std::ranges::contains(change.before.isr, leader);
    const bool unclean = change.unclean && replicated && !in_sync;
    const bool last_leader = std::ranges::contains(change.before.last_known_elr, leader);
    if (unclean)
      draft.explain({last_leader ? "story.last-known-leader" : "story.unclean-election", {broker}}, ClauseType::leader);
    else if (had_leader && !in_sync && std::ranges::contains(change.before.elr, leader))
      draft.explain({"story.eligible-leader", {broker}}, ClauseType::leader);
    draft.add({"story.leader", {broker, partitions, {"isr", isr_list(change.after)}, isr_members(change.after)}},
              ClauseType::leader, {index_.host_of(leader)});
    for (const Impairment& fault : index_.facts.impairments)
      if (ends_process(fault.kind) && fault.kind != ImpairmentKind::shut_down && fault.host == index_.host_of(leader) &&
          fault.begin < first_ && last_.at < fault.end.at)
        draft.add({index_.mode_id("story.elected-while-down"), {{"down", index_.name(fault.host)}}},
                  ClauseType::elected_while_down, {fault.host});
  }

  bool is_rebalancing(const GroupFacts& group) const {
    return std::ranges::any_of(group.rebalances, [&](const RebalanceFact& rebalance) {
      return rebalance.begin.at < first_.at && first_.at <= rebalance.end.at;
    });
  }

  // The leader of such a partition is the coordinator of groups or transactional ids.
  LineDraft internal_partition(const PartitionFact& fact) const {
    const PartitionChanged& change = fact.change;
    const bool moves = change.after.leader != change.before.leader, has_leader = change.after.leader.known();
    std::vector<HostIndex> leader;
    if (has_leader) leader.push_back(index_.host_of(change.after.leader));
    const MessageArgument broker{"broker", index_.names(leader)};
    LineDraft draft;
    for (std::size_t i = 0; i < index_.facts.groups.size(); ++i) {
      if (index_.facts.groups[i].offsets_partition != change.partition) continue;
      const MessageArgument groups{"groups", index_.group_spec(static_cast<std::int32_t>(i)).name};
      if (moves)
        draft.add({has_leader ? "story.coordinator" : "story.no-coordinator", {broker, groups}},
                  ClauseType::coordinator, leader);
      else if (isr_shrinks(change) && is_rebalancing(index_.facts.groups[i]))
        draft.events.emplace_back(isr_change(change, ClauseType::offsets_isr_shrink, "story.offsets-isr-shrinks"))
            .message.set(groups);
    }
    for (const auto& [producer, partition] : index_.facts.transaction_partitions)
      if (moves && partition == change.partition)
        draft.add({has_leader ? "story.transaction-coordinator" : "story.no-transaction-coordinator",
                   {broker, {"producers", index_.name(producer)}}},
                  ClauseType::coordinator, leader);
    for (const std::size_t decision : fact.decisions) add_reason(draft, decision);
    return draft;
  }

  Narration& story_;
  const FactIndex& index_;
  Stamp first_, last_;
  Span listed_{kNever, kNever};                      // of the changes outside internal topics
  std::map<TopicPartition, PartitionFact> partitions_;  // from the first state to the last
  std::vector<std::size_t> fencing_decisions_;
  bool fences_ = false, unfences_ = false;
  bool lists_shrinks_ = false;  // a clause on shrinking ISRs must also count the partitions with a new leader
  LineDraft main_;
};

// In ZooKeeper mode, a broker can register while the controller moves the partitions of a broker that has stopped.
bool is_unrelated_registration(const Facts& facts, const MetadataChange& first, const MetadataChange& next) {
  if (first.fencing == nullptr || first.fencing->fenced || next.partition == nullptr) return false;
  return std::ranges::any_of(next.partition->decisions, [&](std::size_t id) {
    const Decided& decided = facts.decisions[id].decided;
    return decided.decision == Decision::broker_shutting_down || decided.decision == Decision::broker_session_expired;
  });
}

bool only_expands_isrs(const std::vector<MetadataChange>& batch) {
  for (const MetadataChange& step : batch) {
    if (step.partition == nullptr) return false;
    const PartitionChanged& change = step.partition->change;
    if (isr_shrinks(change) || change.before.leader != change.after.leader || !change.before.adding.empty())
      return false;
  }
  return true;
}

// A line has only the last leader of a partition, so the event that replaces a new leader begins another line.
void narrate_batch(Narration& story, const std::vector<MetadataChange>& batch) {
  std::map<TopicPartition, BrokerId> elected;
  auto first = batch.begin(), event = first;
  for (auto step = first; step != batch.end(); ++step) {
    if (step->stamp != event->stamp) event = step;
    if (step->partition == nullptr) continue;
    const PartitionChanged& change = step->partition->change;
    if (change.before.leader == change.after.leader) continue;
    if (elected[change.partition].known()) {
      if (event == first) event = step;
      ControllerBatch{story, {first, event}}.narrate();
      first = event;
      elected.clear();
      step = std::prev(first);  // the same event can replace a leader again
    } else {
      elected[change.partition] = change.after.leader;
    }
  }
  ControllerBatch{story, {first, batch.end()}}.narrate();
}

}  // namespace

void narrate_partitions(Narration& story) {
  constexpr Duration kOneBatch = 20ms;
  const Facts& facts = story.index.facts;
  std::vector<MetadataChange> changes;
  for (const FencingFact& fencing : facts.fencings) changes.push_back({fencing.stamp, &fencing, nullptr});
  for (const auto& [tp, partition] : facts.partitions)
    for (const PartitionFact& fact : partition.changes)
      if (!fact.change.before.replicas.empty()) changes.push_back({fact.stamp, nullptr, &fact});
  stable_order(changes, [](const MetadataChange& a, const MetadataChange& b) { return a.stamp < b.stamp; });
  const auto belong_together = [&](const MetadataChange& first, const MetadataChange& next) {
    // The next step of a rolling restart follows an expansion at once, and would hide it.
    if (only_expands_isrs({first}) && !only_expands_isrs({next})) return false;
    if (story.index.control().zookeeper && is_unrelated_registration(facts, first, next)) return false;
    return std::ranges::none_of(facts.actions, [&](const ActionFact& action) {
      return first.stamp <= action.stamp && action.stamp < next.stamp;
    });
  };
  Bursts batches{changes, kOneBatch, belong_together};
  for (bool has_next = batches.next(); has_next;) {
    std::vector<MetadataChange> batch = batches.current();
    // A follower joins the ISRs of its partitions one after the other.
    const bool expands = only_expands_isrs(batch);
    while ((has_next = batches.next()) && expands && batches.current().front().stamp.at - batch.front().stamp.at < 2s &&
           only_expands_isrs(batches.current()) && belong_together(batch.front(), batches.current().front()))
      for (const MetadataChange& change : batches.current()) batch.push_back(change);
    narrate_batch(story, batch);
  }
}

}  // namespace kafkasim::sim
