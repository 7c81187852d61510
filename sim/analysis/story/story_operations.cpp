// Lines about brokers that are added or removed, and about topics that are deleted or created automatically.
#include <algorithm>
#include <map>
#include <set>

#include "core/protocol/catalogue.hpp"
#include "sim/analysis/story/narration.hpp"
#include "sim/run/world/timeline.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

std::int64_t replicas_at_the_end(const MetadataImage& image, BrokerId broker) {
  return std::ranges::count_if(
      image.partitions, [broker](const auto& entry) { return std::ranges::contains(entry.second.replicas, broker); });
}

void narrate_added_broker(Narration& story, BrokerId broker) {
  const FactIndex& index = story.index;
  const HostIndex host = index.host_of(broker);
  const auto unfenced = std::ranges::find_if(
      index.facts.fencings, [host](const FencingFact& fact) { return fact.broker == host && !fact.fenced; });
  if (unfenced == index.facts.fencings.end()) return;
  for (const auto& [tp, facts] : index.facts.partitions)
    if (const PartitionRegistration* partition = index.registration(tp, unfenced->stamp.at);
        partition != nullptr && std::ranges::contains(partition->replicas, broker))
      return;
  const MetadataImage& image = index.view.metadata();
  const std::int64_t replicas = replicas_at_the_end(image, broker);
  const MessageArgument name{"broker", index.name(host)};
  story.add(unfenced->stamp, StoryKind::action, {host}, {"story.new-broker-empty", {name}},
            {"story.no-automatic-move"});
  const bool only_follows = std::ranges::none_of(image.partitions, [broker](const auto& entry) {
    return entry.second.leader == broker || std::ranges::contains(entry.second.adding, broker);
  });
  if (replicas > 0 && only_follows && image.active(broker))
    story.add({index.facts.end.at, 0}, StoryKind::action, {host},
              {"story.new-broker-follows", {name, {"count", replicas}}});
}

void narrate_unregistration(Narration& story, const DecisionFact& fact) {
  const FactIndex& index = story.index;
  // The facts omit the partitions of internal topics that no client uses.
  std::set<TopicPartition> known;
  for (const auto& [tp, facts] : index.facts.partitions) known.insert(tp);
  for (const auto& [tp, partition] : index.view.metadata().partitions) known.insert(tp);
  std::vector<TopicPartition> partitions;
  std::vector<std::string> topics;
  for (const TopicPartition tp : known) {
    const PartitionRegistration* partition = index.registration(tp, fact.stamp.at);
    if (partition == nullptr || !std::ranges::contains(partition->replicas, fact.decided.broker)) continue;
    if (partitions.empty() || partitions.back().topic != tp.topic) topics.push_back(index.view.names().topic(tp.topic));
    partitions.push_back(tp);
  }
  const bool counted = partitions.size() > 3;  // a short list has the names of the topics
  const HostIndex broker = index.host_of(fact.decided.broker);
  const MessageArgument name{"broker", index.name(broker)};
  if (partitions.empty())
    story.add(fact.stamp, StoryKind::action, {broker}, {"story.unregistered", {name}});
  else
    story.add(fact.stamp, StoryKind::bad, {broker},
              {"story.unregistered-with-replicas",
               {name, {"partitions", index.names(partitions)}, present_if(counted, {"topics", topics})}},
              {"story.no-replacement"});
}

void narrate_automatic_topic(Narration& story, const DecisionFact& fact) {
  const TopicId topic = fact.decided.partition.topic;
  std::int64_t partitions = 0, replicas = 0;
  for (const auto& [tp, facts] : story.index.facts.partitions)
    for (const PartitionFact& creation : facts.changes)
      if (tp.topic == topic && creation.stamp.at == fact.stamp.at && creation.change.before.replicas.empty()) {
        ++partitions;
        replicas = std::ssize(creation.change.after.replicas);
      }
  story.add(fact.stamp, StoryKind::action, {fact.host},
            {"story.topic-created-automatically",
             {{"topic", story.index.view.names().topic(topic)}, {"partitions", partitions}, {"replicas", replicas}}},
            {"story.metadata-request-creates"});
}

void narrate_unread_records(Narration& story) {
  const FactIndex& index = story.index;
  std::map<std::pair<std::size_t, std::int32_t>, std::int64_t> unread;  // by decision and group
  for (const auto& [tp, facts] : index.facts.partitions)
    for (const DeletionFact& deletion : facts.deletions)
      if (deletion.decision && index.facts.decisions[*deletion.decision].decided.decision == Decision::topic_deleted)
        for (const auto& [group, records] : deletion.unread) unread[{*deletion.decision, group}] += records;
  for (const auto& [key, records] : unread)
    story.add(index.facts.decisions[key.first].stamp, StoryKind::bad, {},
              {"story.deleted-unread", {{"group", index.group_spec(key.second).name}, {"count", records}}});
}

// The findings on reassignments cover the new replicas. Each broker gets one line, at its first report.
void narrate_throttled_replicas(Narration& story) {
  const FactIndex& index = story.index;
  std::map<BrokerId, std::pair<std::size_t, std::vector<TopicPartition>>> throttled;
  for (std::size_t id = 0; id < index.facts.decisions.size(); ++id) {
    const Decided& decided = index.facts.decisions[id].decided;
    if (decided.decision != Decision::leader_throttled && decided.decision != Decision::follower_throttled) continue;
    const PartitionRegistration* partition = index.registration(decided.partition, index.facts.decisions[id].stamp.at);
    if (partition == nullptr || !std::ranges::contains(partition->replicas, decided.broker) ||
        std::ranges::contains(partition->adding, decided.broker) ||
        std::ranges::contains(partition->isr, decided.broker))
      continue;
    auto& [first, partitions] = throttled[decided.broker];
    if (partitions.empty()) first = id;
    partitions.push_back(decided.partition);
  }
  for (const auto& [broker, reports] : throttled)
    story.add(index.facts.decisions[reports.first].stamp, StoryKind::bad, {index.host_of(broker)},
              {"story.throttled-replica",
               {{"broker", index.name(index.host_of(broker))}, {"partitions", index.names(reports.second)}}},
              clauses({index.describe_decision(reports.first), {"story.throttle-remains"}}));
}

bool is_registered(const FactIndex& index, int id, Instant at) {
  const ClusterSpec& cluster = index.view.scenario().cluster;
  if (!cluster.has_broker(id)) return false;
  bool registered = !cluster.added_brokers.contains(id);
  if (cluster.zookeeper > 0) {
    for (const FencingFact& fact : index.facts.fencings)
      if (fact.stamp.at <= at && fact.broker == index.host_of(BrokerId{id})) registered = !fact.fenced;
    return registered;
  }
  for (const DecisionFact& fact : index.facts.decisions) {
    if (fact.stamp.at > at || fact.decided.broker != BrokerId{id}) continue;
    if (fact.decided.decision == Decision::broker_registered) registered = true;
    if (fact.decided.decision == Decision::broker_unregistered) registered = false;
  }
  return registered;
}

Message unregistered_targets(const FactIndex& index, const verbs::Reassign& move, Instant at) {
  std::vector<std::string> brokers;
  for (const int id : move.replicas)
    if (!is_registered(index, id, at)) brokers.push_back("broker " + std::to_string(id));
  return brokers.empty() ? Message{} : Message{"story.replicas-unregistered-brokers", {{"brokers", brokers}}};
}

// The brokers of the entry's reassignment and of those in progress.
std::set<BrokerId> throttled_brokers(const FactIndex& index, const verbs::Reassign& move, Instant at) {
  std::set<BrokerId> brokers;
  for (const auto& [tp, facts] : index.facts.partitions) {
    const PartitionRegistration* partition = index.registration(tp, at);
    if (partition == nullptr) continue;
    const auto is_this = [&index, id = tp](const AssignedPartition& named) {
      return index.view.topic(named.topic) == id.topic && (named.partition < 0 || named.partition == id.partition);
    };
    const bool proposed = !move.replicas.empty() && std::ranges::any_of(move.partitions, is_this);
    if (proposed)
      for (const int id : move.replicas) brokers.insert(BrokerId{id});
    if (proposed || !partition->adding.empty() || !partition->removing.empty())
      brokers.insert_range(partition->replicas);
  }
  return brokers;
}

}  // namespace

Message reassignment_remark(const FactIndex& index, std::size_t entry) {
  constexpr Duration kAdminTimeout = 60s;  // default.api.timeout.ms
  const auto* move = index.view.scenario().timeline[entry].get_if<verbs::Reassign>();
  const EntryState& state = index.view.timeline().entries[entry];
  if (move == nullptr) return {};
  if (state.got == name(ErrorCode::INVALID_REPLICA_ASSIGNMENT))
    return unregistered_targets(index, *move, state.applied_at);
  if (move->throttle.value_or(kUnlimited) == kUnlimited ||
      !(state.got.empty() || state.got == name(ErrorCode::REQUEST_TIMED_OUT)))
    return {};
  const Instant end = std::min(state.applied_at + kAdminTimeout, index.facts.end.at);
  std::vector<HostIndex> unavailable;
  for (const BrokerId broker : throttled_brokers(index, *move, state.applied_at)) {
    const ImpairmentId id = index.outage_of(index.host_of(broker), state.applied_at, state.applied_at);
    if (id && is_process_outage(index.facts.impairments[*id].kind) && index.facts.impairments[*id].end.at >= end)
      unavailable.push_back(index.host_of(broker));
  }
  if (unavailable.empty()) return {};
  return {"story.throttle-not-set", {{"brokers", index.names(unavailable)}}};
}

void narrate_operations(Narration& story) {
  const FactIndex& index = story.index;
  for (const int id : index.view.scenario().cluster.added_brokers) narrate_added_broker(story, BrokerId{id});
  std::set<std::pair<GroupId, std::uint64_t>> reported;  // by event
  for (const DecisionFact& fact : index.facts.decisions) {
    const Decided& decided = fact.decided;
    if (decided.decision == Decision::broker_unregistered) narrate_unregistration(story, fact);
    if (decided.decision == Decision::topic_created_automatically) narrate_automatic_topic(story, fact);
    if (decided.decision == Decision::deleted_topic_offsets_removed &&
        reported.emplace(decided.group, fact.stamp.event).second)
      story.add(fact.stamp, StoryKind::group, {fact.host},
                {"story.deleted-topic-offsets",
                 {{"group", index.view.names().group(decided.group)},
                  {"topic", index.view.names().topic(decided.partition.topic)}}});
  }
  narrate_unread_records(story);
  narrate_throttled_replicas(story);
}

}  // namespace kafkasim::sim
