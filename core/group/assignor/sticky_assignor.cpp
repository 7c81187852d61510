// The `sticky` and `cooperative-sticky` assignors (KIP-54, KIP-429). They balance the assignment first, and then move
// as few partitions as possible.

#include "core/base/stable_order.hpp"
#include "core/group/assignor/assignor.hpp"
#include "core/group/assignor/sticky_input.hpp"

namespace kafkasim::core {
namespace {

StickyResult assign_as_java(const StickyInput& input) {
  return input.equal_subscriptions ? assign_equal_subscriptions(input) : assign_different_subscriptions(input);
}

GroupAssignment sticky_assignment(const std::vector<AssignorMember>& members, const std::vector<AssignorTopic>& topics,
                                  StickyResult (*assign)(const StickyInput&), bool cooperative) {
  GroupAssignment result;
  for (const AssignorMember& member : members) result.emplace_back(member.member_id, Assignment{});
  StickyInput input{members, topics};
  if (input.partition_count() == 0) return result;
  if (!cooperative)  // the eager assignor gets the previous assignment grouped by topic
    for (std::vector<std::size_t>& owned : input.owned)
      stable_order(owned, [&input](std::size_t a, std::size_t b) { return input.topic_of[a] < input.topic_of[b]; });
  StickyResult assignment = assign(input);
  if (cooperative)
    for (const auto& [partition, member] : assignment.in_transit) std::erase(assignment.by_member[member], partition);
  for (std::size_t member = 0; member < assignment.by_member.size(); ++member)
    for (const std::size_t partition : assignment.by_member[member])
      result[input.member_index[member]].second.push_back(input.topic_partition(partition));
  return result;
}

}  // namespace

GroupAssignment assign_sticky(const std::vector<AssignorMember>& members, const std::vector<AssignorTopic>& topics) {
  return sticky_assignment(members, topics, assign_as_java, false);
}

GroupAssignment assign_cooperative_sticky(const std::vector<AssignorMember>& members,
                                          const std::vector<AssignorTopic>& topics) {
  return sticky_assignment(members, topics, assign_as_java, true);
}

GroupAssignment assign_librdkafka_sticky(const std::vector<AssignorMember>& members,
                                         const std::vector<AssignorTopic>& topics) {
  return sticky_assignment(members, topics, assign_as_librdkafka, true);
}

}  // namespace kafkasim::core
