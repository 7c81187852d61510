#include "core/group/consumer/server_assignor.hpp"

#include <algorithm>
#include <numeric>
#include <tuple>

#include "core/base/id_map.hpp"
#include "core/base/invariant.hpp"

namespace kafkasim::core {
namespace {

// The partitions that are in no previous target, in ascending order.
Assignment new_partitions(const ServerAssignorInput& input) {
  IdMap<TopicId, std::vector<bool>> taken;
  for (const auto& [topic, count] : input.partition_counts) taken[topic].resize(static_cast<std::size_t>(count));
  for (const auto& member : input.members)
    for (const TopicPartition tp : member.previous) taken.at(tp.topic)[static_cast<std::size_t>(tp.partition)] = true;
  Assignment partitions;
  for (const auto& [topic, flags] : taken)
    for (std::size_t number = 0; number < flags.size(); ++number)
      if (!flags[number]) partitions.push_back({topic, static_cast<std::int32_t>(number)});
  return partitions;
}

// Each member gets the same number of partitions, and some get one extra. A member keeps its lowest partitions.
TargetAssignments assign_homogeneous(const ServerAssignorInput& input, const ConsumerGroupRules& rules) {
  const std::size_t members = input.members.size();
  std::size_t total = 0;
  for (const auto& [topic, count] : input.partition_counts) total += static_cast<std::size_t>(count);
  const std::size_t minimum = total / members;
  std::size_t extras = total % members;

  Assignment unassigned = new_partitions(input);
  TargetAssignments targets(members);
  std::vector<std::size_t> quotas(members, minimum);
  for (std::size_t i = 0; i < members; ++i) {
    const Assignment& previous = input.members[i].previous;
    const bool among_last = members - i <= extras;
    if (extras > 0 && (previous.size() > minimum || among_last || !rules.extra_partitions_stay)) {
      ++quotas[i];
      --extras;
    }
    const auto surplus = previous.begin() + static_cast<std::ptrdiff_t>(std::min(quotas[i], previous.size()));
    targets[i].assign(previous.begin(), surplus);
    unassigned.insert(unassigned.end(), surplus, previous.end());
  }
  std::size_t next = 0;
  for (std::size_t i = 0; i < members; ++i) {
    while (targets[i].size() < quotas[i]) targets[i].push_back(unassigned.at(next++));
    std::ranges::sort(targets[i]);
  }
  INVARIANT(next == unassigned.size(), "the quotas add up to the number of partitions");
  return targets;
}

}  // namespace

TargetAssignments assign_by_range(const ServerAssignorInput& input) {
  std::vector<std::size_t> order(input.members.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  const auto rank = [&input](std::size_t i) {
    return std::tuple{input.members[i].instance_id.empty(), input.members[i].instance_id, i};
  };
  std::ranges::sort(order, [&rank](std::size_t a, std::size_t b) { return rank(a) < rank(b); });
  IdMap<TopicId, std::vector<std::size_t>> subscribers;
  for (const std::size_t member : order)
    for (const TopicId topic : input.members[member].topics) subscribers[topic].push_back(member);

  TargetAssignments targets(input.members.size());
  for (const auto& [topic, members] : subscribers) {
    const auto count = static_cast<std::size_t>(input.partition_counts.at(topic));
    std::int32_t next = 0;
    for (std::size_t i = 0; i < members.size(); ++i)
      for (std::size_t quota = count / members.size() + (i < count % members.size() ? 1 : 0); quota > 0; --quota)
        targets[members[i]].push_back({topic, next++});
  }
  return targets;
}

TargetAssignments assign_uniformly(const ServerAssignorInput& input, const ConsumerGroupRules& rules) {
  if (input.members.empty()) return {};
  return input.homogeneous ? assign_homogeneous(input, rules) : assign_heterogeneous(input);
}

}  // namespace kafkasim::core
