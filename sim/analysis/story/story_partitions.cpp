// Lines about the controller's decisions: fencing, leaders, ISRs, coordinators and reassignments.
#include <utility>

#include "core/base/id_map.hpp"
#include "core/base/stable_order.hpp"
#include "sim/analysis/story/narration.hpp"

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
  std::vector<Message> events{}, reasons{};
  int weight = 0;
  std::uint64_t cause = 0;

  void add(Message event, int event_weight) {
    events.push_back(std::move(event));
    weight = std::max(weight, event_weight);
  }
  void append(const LineDraft& other) {
    for (const Message& event : other.events) add(event, other.weight);
    reasons.insert(reasons.end(), other.reasons.begin(), other.reasons.end());
    if (cause == 0) cause = other.cause;
  }
};

// Formats broker ids as "1,2,3".
std::string id_list(const std::vector<BrokerId>& brokers) {
  std::string text;
  for (const BrokerId broker : brokers) text += (text.empty() ? "" : ",") + std::to_string(broker.value());
  return text;
}

std::string isr_list(const PartitionRegistration& registration) {
  std::vector<BrokerId> isr = registration.isr;
  std::sort(isr.begin(), isr.end());
  return isr.empty() ? say("story.empty-isr") : id_list(isr);
}

bool isr_shrinks(const PartitionChanged& change) {
  return std::any_of(change.before.isr.begin(), change.before.isr.end(),
                     [&](BrokerId broker) { return !has_element(change.after.isr, broker); });
}

// Three or more clauses with the id become one that only names their partitions.
void summarize_clauses(std::vector<Message>& events, std::string_view id, std::string_view summary) {
  const auto has_id = [&](const Message& event) { return event.id() == id; };
  if (std::count_if(events.begin(), events.end(), has_id) < 3) return;
  std::vector<std::string> partitions;
  for (const Message& event : events)
    if (has_id(event))
      for (const std::string& partition : event.find("partitions")->names) partitions.push_back(partition);
  *std::find_if(events.begin(), events.end(), has_id) = {summary, {{"partitions", partitions}}};
  std::erase_if(events, has_id);
}

// The changes that the controller committed together.
class ControllerBatch {
 public:
  ControllerBatch(Narration& story, const std::vector<MetadataChange>& changes)
      : story_{story}, index_{story.index}, first_{changes.front().stamp}, last_event_{changes.back().stamp.event} {
    for (const MetadataChange& change : changes) {
      if (change.fencing != nullptr) {
        add_fencing(*change.fencing);
        continue;
      }
      const auto [known, inserted] = partitions_.try_emplace(change.partition->change.partition, *change.partition);
      if (inserted) continue;
      PartitionFact& sum = known->second;
      sum.change.after = change.partition->change.after;
      sum.change.unclean = sum.change.unclean || change.partition->change.unclean;
      sum.decisions.insert(sum.decisions.end(), change.partition->decisions.begin(), change.partition->decisions.end());
    }
  }

  // Partitions share the first line, unless their reasons differ.
  void narrate() {
    std::vector<LineDraft> by_reason;
    LineDraft coordinators;
    for (const auto& [tp, fact] : partitions_) {
      const LineDraft draft = story_.is_internal(tp.topic) ? internal_partition(fact) : client_partition(fact);
      if (draft.events.empty()) continue;
      const auto matching = std::find_if(by_reason.begin(), by_reason.end(),
                                         [&](const LineDraft& known) { return known.reasons == draft.reasons; });
      if (story_.is_internal(tp.topic))
        coordinators.append(draft);
      else if (matching == by_reason.end())
        by_reason.push_back(draft);
      else
        matching->append({draft.events, {}, draft.weight, draft.cause});
    }
    const auto is_shared = [&](const LineDraft& draft) { return draft.reasons.empty() || by_reason.size() == 1; };
    for (const LineDraft& draft : by_reason)
      if (is_shared(draft))
        main_.append(draft);
      else if (fences_)
        main_.weight = std::max(main_.weight, draft.weight);
    main_.append(coordinators);
    add_line(main_, unfences_ && !fences_ ? StoryKind::good : StoryKind::election);
    for (const LineDraft& draft : by_reason)
      if (!is_shared(draft)) add_line(draft, StoryKind::election);
  }

 private:
  void add_line(const LineDraft& draft, StoryKind kind) {
    if (draft.events.empty()) return;
    std::vector<Message> events = merged_clauses(draft.events);
    summarize_clauses(events, "story.leader", "story.new-leaders");
    summarize_clauses(events, "story.isr-shrinks", "story.isrs-shrink");
    summarize_clauses(events, "story.isr-expands", "story.isrs-expand");
    const auto add = [&](int weight, const std::vector<Message>& parts, Message reason) {
      StoryLine& line = story_.add(first_, kind, weight, clauses(parts), std::move(reason));
      line.last_event = last_event_;
      line.cause = draft.cause != 0 ? draft.cause : main_.cause;
    };
    // A long line keeps the fencings and the leaders. The ISRs and the coordinators get a lighter line.
    const auto is_main = [&](const Message& event) {
      return events.size() <= 3 || !(event.id().starts_with("story.isr-") || event.id().starts_with("story.isrs-") ||
                                     event.id() == "story.coordinator");
    };
    auto rest = std::stable_partition(events.begin(), events.end(), is_main);
    if (rest == events.begin()) rest = events.end();
    add(draft.weight, {events.begin(), rest}, clauses(merged_clauses(draft.reasons)));
    if (rest != events.end()) add(draft.weight - 10, {rest, events.end()}, {});
  }

  // Omits decisions that only repeat the event, and decisions that the fencing has shown.
  void add_reason(LineDraft& draft, std::size_t decision) const {
    const Decision kind = index_.facts.decisions[decision].decided.decision;
    if (kind == Decision::broker_unfenced || kind == Decision::isr_altered ||
        kind == Decision::reassignment_completed || has_element(fencing_decisions_, decision))
      return;
    if (kind == Decision::broker_registered && index_.control().zookeeper) return;
    const Message reason = index_.describe_decision(decision);
    draft.reasons.push_back(kind == Decision::broker_shutting_down ? first_clause(reason) : reason);
    if (kind == Decision::follower_lagged)
      draft.weight = std::max(draft.weight, 82);  // it ends a wait for the follower
    if (draft.cause == 0) draft.cause = index_.causing_event(decision);
  }

  bool closes_session(const FencingFact& fencing) const {
    return index_.control().zookeeper && fencing.fenced && fencing.decision &&
           index_.facts.decisions[*fencing.decision].decided.decision == Decision::broker_shutting_down;
  }

  void add_fencing(const FencingFact& fencing) {
    (fencing.fenced ? fences_ : unfences_) = true;
    int weight = fencing.fenced ? 75 : 60;
    if (closes_session(fencing)) {
      main_.reasons.push_back({"story.controller.session-closed", {{"host", index_.name(fencing.broker)}}});
      if (main_.cause == 0) main_.cause = index_.causing_event(fencing.decision);
    } else if (fencing.decision) {
      add_reason(main_, *fencing.decision);
      fencing_decisions_.push_back(*fencing.decision);
      if (Message missed = missed_heartbeats(index_, fencing)) main_.reasons.push_back(std::move(missed));
      if (Message restart = session_restart(index_, fencing)) main_.reasons.push_back(std::move(restart));
    }
    for (const RegistrationFact& rejected : index_.facts.registrations)
      if (!fencing.fenced && rejected.broker == fencing.broker && rejected.stamp < fencing.stamp &&
          fencing.stamp.at - rejected.stamp.at < rejected.session_timeout) {
        weight = 82;
        main_.cause = rejected.stamp.event;
      }
    main_.add({index_.mode_id(fencing.fenced ? "story.fenced" : "story.unfenced"),
               {{"brokers", index_.name(fencing.broker)}}},
              weight);
  }

  Message isr_change(const PartitionChanged& change, std::string_view id) const {
    return {id,
            {{"partitions", index_.name(change.partition)},
             {"before", isr_list(change.before)},
             {"after", isr_list(change.after)}}};
  }

  LineDraft client_partition(const PartitionFact& fact) const {
    const PartitionChanged& change = fact.change;
    LineDraft draft;
    for (const std::size_t decision : fact.decisions) {
      const Decision kind = index_.facts.decisions[decision].decided.decision;
      if (kind != Decision::reassignment_started) add_reason(draft, decision);
      if (kind == Decision::reassignment_completed)
        draft.add({"story.reassigned",
                   {{"partitions", index_.name(change.partition)}, {"replicas", id_list(change.after.replicas)}}},
                  80);
    }
    if (change.after.leader != change.before.leader)
      add_election(draft, change, fences_ || follows_expiry(fact));
    else if (isr_shrinks(change))
      draft.add(isr_change(change, "story.isr-shrinks"), change.after.isr.size() == 1 ? 70 : 55);
    else if (change.after.isr.size() > change.before.isr.size())
      draft.add(isr_change(change, "story.isr-expands"), 35);
    if (fact.joined.known() && runs_unregistered(index_, index_.host_of(fact.joined), fact.stamp))
      draft.reasons.push_back(
          {"story.controller.fetches-unregistered", {{"brokers", index_.name(index_.host_of(fact.joined))}}});
    return draft;
  }

  // In ZooKeeper mode, the election can come some time after the broker has lost its registration.
  bool follows_expiry(const PartitionFact& fact) const {
    return index_.control().zookeeper && std::any_of(fact.decisions.begin(), fact.decisions.end(), [&](std::size_t id) {
             return index_.facts.decisions[id].decided.decision == Decision::broker_session_expired;
           });
  }

  void add_election(LineDraft& draft, const PartitionChanged& change, bool failover) const {
    const MessageArgument partitions{"partitions", index_.name(change.partition)};
    const BrokerId leader = change.after.leader;
    const bool replicated = change.after.replicas.size() > 1;
    if (!leader.known()) {
      draft.add({"story.no-leader", {partitions}}, 86);
      draft.reasons.emplace_back(replicated ? "story.no-isr-available" : "story.only-replica");
      return;
    }
    const MessageArgument broker{"broker", index_.name(index_.host_of(leader))};
    const bool had_leader = change.before.leader.known(), in_sync = has_element(change.before.isr, leader);
    const bool unclean = change.unclean && replicated && !in_sync;
    const bool last_leader = has_element(change.before.last_known_elr, leader);
    if (unclean)
      draft.reasons.push_back({last_leader ? "story.last-known-leader" : "story.unclean-election", {broker}});
    else if (had_leader && !in_sync && has_element(change.before.elr, leader))
      draft.reasons.push_back({"story.eligible-leader", {broker}});
    const bool surprising = (unclean && !last_leader) || (had_leader && !in_sync);
    const int weight = surprising ? 90 : had_leader && !failover ? 62 : 82;
    draft.add({"story.leader", {broker, partitions, {"isr", isr_list(change.after)}}}, weight);
  }

  bool is_rebalancing(const GroupFacts& group) const {
    return std::any_of(group.rebalances.begin(), group.rebalances.end(), [&](const RebalanceFact& rebalance) {
      return rebalance.begin.at < first_.at && first_.at <= rebalance.end.at;
    });
  }

  // The leader of such a partition is the coordinator of groups or transactional ids.
  LineDraft internal_partition(const PartitionFact& fact) const {
    const PartitionChanged& change = fact.change;
    const bool moves = change.after.leader != change.before.leader, has_leader = change.after.leader.known();
    const MessageArgument broker{"broker", has_leader ? index_.name(index_.host_of(change.after.leader)) : ""};
    LineDraft draft;
    for (std::size_t i = 0; i < index_.facts.groups.size(); ++i) {
      if (index_.facts.groups[i].offsets_partition != change.partition) continue;
      const MessageArgument groups{"groups", index_.group_spec(static_cast<std::int32_t>(i)).name};
      if (moves)
        draft.add({has_leader ? "story.coordinator" : "story.no-coordinator", {broker, groups}}, has_leader ? 58 : 84);
      else if (isr_shrinks(change) && is_rebalancing(index_.facts.groups[i]))
        draft.add(isr_change(change, "story.offsets-isr-shrinks").set(groups), 84);
    }
    for (const auto& [producer, partition] : index_.facts.transaction_partitions)
      if (moves && partition == change.partition)
        draft.add({has_leader ? "story.transaction-coordinator" : "story.no-transaction-coordinator",
                   {broker, {"producers", index_.name(producer)}}},
                  has_leader ? 58 : 84);
    for (const std::size_t decision : fact.decisions) add_reason(draft, decision);
    return draft;
  }

  Narration& story_;
  const FactIndex& index_;
  Stamp first_;
  std::uint64_t last_event_;
  IdMap<TopicPartition, PartitionFact> partitions_;  // from the first state to the last
  std::vector<std::size_t> fencing_decisions_;
  bool fences_ = false, unfences_ = false;
  LineDraft main_;
};

// In ZooKeeper mode, a broker can register while the controller moves the partitions of a broker that has stopped.
bool is_unrelated_registration(const Facts& facts, const MetadataChange& first, const MetadataChange& next) {
  if (first.fencing == nullptr || first.fencing->fenced || next.partition == nullptr) return false;
  return std::any_of(next.partition->decisions.begin(), next.partition->decisions.end(), [&](std::size_t id) {
    const Decided& decided = facts.decisions[id].decided;
    return decided.decision == Decision::broker_shutting_down || decided.decision == Decision::broker_session_expired;
  });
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
  const auto no_action_between = [&](const MetadataChange& first, const MetadataChange& next) {
    if (story.index.control().zookeeper && is_unrelated_registration(facts, first, next)) return false;
    return std::none_of(facts.actions.begin(), facts.actions.end(), [&](const ActionFact& action) {
      return first.stamp <= action.stamp && action.stamp < next.stamp;
    });
  };
  for (const std::vector<MetadataChange>& batch : bursts_of(changes, kOneBatch, no_action_between))
    ControllerBatch{story, batch}.narrate();
}

}  // namespace kafkasim::sim
