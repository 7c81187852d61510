#include "core/group/assignor/sticky_input.hpp"

#include <algorithm>
#include <numeric>
#include <ranges>
#include <set>

#include "core/base/id_map.hpp"
#include "core/group/assignor/assignor_order.hpp"

namespace kafkasim::core {

StickyInput::StickyInput(const std::vector<AssignorMember>& members, const std::vector<AssignorTopic>& all_topics)
    : member_index(members.size()), topics{subscribed_topics(members, all_topics)} {
  std::iota(member_index.begin(), member_index.end(), std::size_t{0});
  std::ranges::sort(member_index,
                    [&](std::size_t a, std::size_t b) { return members[a].member_id < members[b].member_id; });

  IdMap<TopicId, std::size_t> numbers;
  std::vector<const std::vector<std::string>*> replicas;
  for (const AssignorTopic* topic : topics) {
    first_partition.push_back(topic_of.size());
    const std::size_t number = numbers.size();
    numbers[topic->id] = number;
    for (std::size_t i = 0; i < static_cast<std::size_t>(topic->partitions); ++i) {
      topic_of.push_back(number);
      replicas.push_back(i < topic->racks.size() ? &topic->racks[i] : nullptr);
    }
  }

  subscribers.resize(topics.size());
  std::vector<std::string> member_racks;
  std::set<TopicId> common;
  for (const std::size_t member : member_index) {
    const std::vector<TopicId>& names = members[member].subscription;
    std::vector<bool>& subscribes = subscribed.emplace_back(topics.size(), false);
    for (const TopicId topic : names)
      if (const auto known = numbers.find(topic); known != numbers.end()) subscribes[known->second] = true;
    for (std::size_t topic = 0; topic < topics.size(); ++topic) subscribers[topic] += subscribes[topic] ? 1 : 0;
    if (common.empty()) common.insert_range(names);
    equal_subscriptions = equal_subscriptions && common == std::set<TopicId>{std::from_range, names};
    member_racks.push_back(members[member].rack);
  }
  racks = AssignorRacks{member_racks, replicas};
  resolve_claims(members);
}

/// The claim with the highest generation wins. If two members claim a partition in the same generation, neither wins.
void StickyInput::resolve_claims(const std::vector<AssignorMember>& members) {
  IdMap<TopicId, std::size_t> numbers;
  for (std::size_t topic = 0; topic < topics.size(); ++topic) numbers[topics[topic]->id] = topic;
  claimed.resize(member_index.size());
  owned.resize(member_index.size());
  contested.resize(partition_count());
  previous.resize(partition_count());
  std::vector<Claim> holder(partition_count());
  std::int32_t latest = -1;
  for (std::size_t member = 0; member < member_index.size(); ++member) {
    const std::int32_t generation = members[member_index[member]].generation.value();
    latest = std::max(latest, generation);
    for (const TopicPartition tp : members[member_index[member]].owned) {
      const auto topic = numbers.find(tp.topic);
      if (topic == numbers.end() || tp.partition >= topics[topic->second]->partitions) continue;  // deleted
      const std::size_t partition = first_partition[topic->second] + static_cast<std::size_t>(tp.partition);
      claimed[member].push_back(partition);
      Claim& held = holder[partition];
      if (held.member != kNoMember && held.generation > generation) continue;
      if (held.member != kNoMember) std::erase(owned[held.member], partition);
      if (held.member != kNoMember && held.generation == generation)
        contested[partition] = true;
      else
        owned[member].push_back(partition);
      held = {member, generation};
    }
  }
  for (std::size_t member = 0; member < member_index.size(); ++member) {
    const std::int32_t generation = members[member_index[member]].generation.value();
    if (generation >= latest) continue;
    for (const std::size_t partition : claimed[member])
      if (previous[partition].member == kNoMember || generation > previous[partition].generation)
        previous[partition] = {member, generation};
  }
}

}  // namespace kafkasim::core
