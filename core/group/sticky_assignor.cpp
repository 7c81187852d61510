// `sticky` and `cooperative-sticky` (KIP-54, KIP-429): balanced first, then as few moves as possible.
#include <algorithm>

#include "core/base/stable_order.hpp"
#include "core/group/assignor.hpp"
#include "core/group/sticky_board.hpp"

namespace kafkasim::core {
namespace {

GroupAssignment share_out(const std::vector<AssignorMember>& members, const std::vector<AssignorTopic>& topics,
                          bool hold_back) {
  GroupAssignment result;
  for (const AssignorMember& member : members) result.emplace_back(member.member_id, Assignment{});
  StickyBoard board{members, topics};
  if (board.partitions() == 0) return result;
  if (!hold_back)  // the eager one is told what members had topic by topic
    for (std::vector<std::size_t>& owned : board.owned)
      stable_order(owned, [&board](std::size_t a, std::size_t b) { return board.topic_of[a] < board.topic_of[b]; });
  StickyShares shares = board.alike ? share_equally(board) : share_by_subscription(board);
  if (hold_back)
    for (const auto& [partition, member] : shares.in_transit) std::erase(shares.of[member], partition);
  for (std::size_t member = 0; member < shares.of.size(); ++member)
    for (const std::size_t partition : shares.of[member])
      result[board.given[member]].second.push_back(board.name(partition));
  return result;
}

}  // namespace

GroupAssignment assign_sticky(const std::vector<AssignorMember>& members, const std::vector<AssignorTopic>& topics) {
  return share_out(members, topics, false);
}

GroupAssignment assign_cooperative_sticky(const std::vector<AssignorMember>& members,
                                          const std::vector<AssignorTopic>& topics) {
  return share_out(members, topics, true);
}

}  // namespace kafkasim::core
