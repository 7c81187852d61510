// Sticky assignment for members with different subscriptions. Members keep their partitions, and the rest go to the
// least loaded members. Then partitions move while that improves the balance (GeneralAssignmentBuilder; ).
// librdkafka also uses this algorithm for equal subscriptions (L-48).
#include <algorithm>
#include <iterator>
#include <map>
#include <numeric>
#include <set>
#include <tuple>
#include <utility>

#include "core/base/stable_order.hpp"
#include "core/group/assignor/sticky_input.hpp"

namespace kafkasim::core {
namespace {

/// Records the moves, so that a partition is moved back instead of moving another one in the opposite direction.
class Movements {
 public:
  explicit Movements(const StickyInput& input) : input_{input} {}

  /// The member that had the partition before any move. `owner` has it now.
  std::size_t first_owner(std::size_t partition, std::size_t owner) const {
    const auto moved = by_partition_.find(partition);
    return moved == by_partition_.end() ? owner : moved->second.first;
  }
  /// Returns the partition of the same topic that should move in place of `partition`, which may be itself.
  std::size_t partition_to_move(std::size_t partition, std::size_t from, std::size_t to) const {
    const auto back = by_route_.find({input_.topic_of[partition], to, from});
    return back == by_route_.end() ? partition : *back->second.begin();
  }
  void moved(std::size_t partition, std::size_t from, std::size_t to) {
    if (const auto known = by_partition_.find(partition); known != by_partition_.end()) {
      from = known->second.first;
      const auto route = by_route_.find({input_.topic_of[partition], from, known->second.second});
      route->second.erase(partition);
      if (route->second.empty()) by_route_.erase(route);
      by_partition_.erase(known);
      if (from == to) return;
    }
    by_partition_[partition] = {from, to};
    by_route_[{input_.topic_of[partition], from, to}].insert(partition);
  }

 private:
  const StickyInput& input_;
  std::map<std::size_t, std::pair<std::size_t, std::size_t>> by_partition_;  // first owner, current owner
  std::map<std::tuple<std::size_t, std::size_t, std::size_t>, std::set<std::size_t>> by_route_;  // topic, from, to
};

class GeneralAssignmentBuilder {
 public:
  GeneralAssignmentBuilder(const StickyInput& input, bool librdkafka)
      : input_{input},
        librdkafka_{librdkafka},
        assigned_(input.member_index.size()),
        owner_(input.partition_count(), kNoMember),
        movements_{input} {}

  StickyResult run() {
    movable_ = partition_order();
    std::vector<std::size_t> unassigned = keep();
    for (std::size_t member = 0; member < assigned_.size(); ++member)
      by_load_.emplace(assigned_[member].size(), member);
    const bool is_first_assignment = by_load_.rbegin()->first == 0;
    assign_remaining(unassigned);
    balance(unassigned, is_first_assignment);
    StickyResult assignment{std::move(assigned_), {}};
    find_transits(assignment);
    return assignment;
  }

 private:
  /// The order in which partitions are assigned and moved. Those of topics with few subscribers come first.
  std::vector<std::size_t> partition_order() const {
    bool all_subscribe = true;  // unlike equal_subscriptions, this ignores missing topics
    for (const std::size_t count : input_.subscribers) all_subscribe = all_subscribe && count == assigned_.size();
    if (librdkafka_ && all_subscribe) return librdkafka_partition_order(input_);
    std::vector<std::size_t> topics(input_.topics.size());
    std::iota(topics.begin(), topics.end(), std::size_t{0});
    stable_order(topics,
                 [this](std::size_t a, std::size_t b) { return input_.subscribers[a] < input_.subscribers[b]; });
    std::vector<std::size_t> order;
    for (const std::size_t topic : topics)
      for (std::size_t i = 0; i < static_cast<std::size_t>(input_.topics[topic]->partitions); ++i)
        order.push_back(input_.first_partition[topic] + i);
    return order;
  }

  /// Lets members keep their partitions. Returns the unassigned ones.
  std::vector<std::size_t> keep() {
    for (std::size_t member = 0; member < assigned_.size(); ++member)
      for (const std::size_t partition : input_.owned[member]) {
        if (!input_.subscribes_to(member, input_.topic_of[partition]) || input_.racks.misplaced(member, partition)) {
          must_revoke_ = true;
          continue;
        }
        assigned_[member].push_back(partition);
        owner_[partition] = member;
      }
    std::vector<std::size_t> unassigned;
    std::ranges::copy_if(movable_, std::back_inserter(unassigned),
                         [this](std::size_t partition) { return owner_[partition] == kNoMember; });
    return unassigned;
  }

  void assign_remaining(const std::vector<std::size_t>& unassigned) {
    for (const bool in_rack : {true, false}) {
      if (in_rack && !input_.racks.used()) continue;
      for (const std::size_t partition : unassigned) {
        if (owner_[partition] != kNoMember) continue;
        const std::size_t member = least_loaded(partition, in_rack);
        if (member != kNoMember) put(partition, member);
      }
    }
  }

  std::size_t least_loaded(std::size_t partition, bool in_rack) const {
    for (const auto& [load, member] : by_load_)
      if (input_.subscribes_to(member, input_.topic_of[partition]) &&
          !(in_rack && input_.racks.misplaced(member, partition)))
        return member;
    return kNoMember;
  }

  void put(std::size_t partition, std::size_t member) {
    const std::size_t from = std::exchange(owner_[partition], member);
    by_load_.erase({assigned_[member].size(), member});
    if (from != kNoMember) {
      by_load_.erase({assigned_[from].size(), from});
      std::erase(assigned_[from], partition);
      by_load_.emplace(assigned_[from].size(), from);
    }
    assigned_[member].push_back(partition);
    by_load_.emplace(assigned_[member].size(), member);
    balance_known_ = false;
  }

  /// Balances the assignment. Only partitions with several possible owners can move, and only between members that own
  /// or could own such a partition.
  void balance(std::vector<std::size_t>& unassigned, bool is_first_assignment) {
    const auto fixed = [this](std::size_t partition) { return input_.subscribers[input_.topic_of[partition]] < 2; };
    std::erase_if(movable_, fixed);
    std::erase_if(unassigned, fixed);
    for (std::size_t member = 0; member < assigned_.size(); ++member)
      if (!takes_part(member)) by_load_.erase({assigned_[member].size(), member});
    const std::vector<std::vector<std::size_t>> before = assigned_;
    const std::int64_t score_before = balance_score();
    if (!must_revoke_) reassign(unassigned);
    const bool moved = reassign(movable_);
    if (!is_first_assignment && moved && balance_score() >= score_before) assigned_ = before;
  }

  bool takes_part(std::size_t member) const {
    std::size_t max_partitions = 0;
    for (std::size_t topic = 0; topic < input_.topics.size(); ++topic)
      if (input_.subscribes_to(member, topic))
        max_partitions += static_cast<std::size_t>(input_.topics[topic]->partitions);
    return assigned_[member].size() < max_partitions ||
           std::ranges::any_of(
               assigned_[member],
               [this](std::size_t partition) { return input_.subscribers[input_.topic_of[partition]] >= 2; });
  }

  /// The sum of the differences between all pairs of loads. It relies on by_load_ being sorted.
  std::int64_t balance_score() const {
    std::int64_t sum = 0;
    std::int64_t lighter = 0;
    std::int64_t loads = 0;
    for (const auto& [load, member] : by_load_) {
      sum += lighter * static_cast<std::int64_t>(load) - loads;
      ++lighter;
      loads += static_cast<std::int64_t>(load);
    }
    return sum;
  }

  bool reassign(const std::vector<std::size_t>& partitions) {
    bool any_moved = false;
    for (bool repeat = true; repeat;) {
      repeat = false;
      for (const std::size_t partition : partitions) {
        if (balanced()) break;
        const std::size_t to = better_owner(partition);
        if (to == kNoMember) continue;
        const std::size_t from = librdkafka_ ? owner_[partition] : movements_.first_owner(partition, owner_[partition]);
        const std::size_t moving = movements_.partition_to_move(partition, from, to);
        movements_.moved(moving, owner_[moving], to);
        put(moving, to);
        repeat = any_moved = true;
      }
    }
    return any_moved;
  }

  /// Returns the previous owner or else the least loaded subscriber, if a move to it improves the balance.
  std::size_t better_owner(std::size_t partition) const {
    const std::size_t load = assigned_[owner_[partition]].size();
    // librdkafka knows a previous owner only if two members claim the partition, which is not modelled.
    const std::size_t before = librdkafka_ ? kNoMember : input_.previous[partition].member;
    if (before != kNoMember && load > assigned_[before].size() + 1 &&
        by_load_.contains({assigned_[before].size(), before}))
      return before;
    const std::size_t other = least_loaded(partition, false);
    return other != kNoMember && load > assigned_[other].size() + 1 ? other : kNoMember;
  }

  /// Whether no partition could move to a subscriber that has at least two partitions fewer than its owner.
  bool balanced() {
    if (balance_known_) return balanced_;
    balance_known_ = true;
    balanced_ = by_load_.empty() || by_load_.begin()->first + 1 >= by_load_.rbegin()->first;
    if (balanced_) return true;
    std::vector<std::size_t> heaviest(input_.topics.size());
    for (std::size_t partition = 0; partition < owner_.size(); ++partition) {
      std::size_t& load = heaviest[input_.topic_of[partition]];
      if (owner_[partition] != kNoMember) load = std::max(load, assigned_[owner_[partition]].size());
    }
    balanced_ = true;
    for (std::size_t topic = 0; topic < heaviest.size() && balanced_; ++topic) {
      const auto least =
          std::ranges::find_if(by_load_, [&](const auto& entry) { return input_.subscribes_to(entry.second, topic); });
      balanced_ = least == by_load_.end() || least->first + 1 >= heaviest[topic];
    }
    return balanced_;
  }

  /// A partition that one member claims and another member gets is in transit.
  void find_transits(StickyResult& assignment) const {
    std::vector<std::size_t> owner(input_.partition_count(), kNoMember);
    for (std::size_t member = 0; member < assignment.by_member.size(); ++member)
      for (const std::size_t partition : assignment.by_member[member]) owner[partition] = member;
    std::set<std::pair<std::size_t, std::size_t>> claims;
    for (std::size_t member = 0; member < input_.claimed.size(); ++member)
      for (const std::size_t partition : input_.claimed[member]) claims.emplace(partition, member);
    for (const auto& [partition, member] : claims)
      if (owner[partition] != kNoMember && owner[partition] != member &&
          !claims.contains({partition, owner[partition]}))
        assignment.in_transit.emplace_back(partition, owner[partition]);
  }

  const StickyInput& input_;
  bool librdkafka_;
  std::vector<std::vector<std::size_t>> assigned_;         // by member
  std::vector<std::size_t> owner_;                         // by partition
  std::set<std::pair<std::size_t, std::size_t>> by_load_;  // load and member, for the members that take part
  std::vector<std::size_t> movable_;                       // partitions that may move
  bool must_revoke_ = false;                               // a member must revoke a partition that it may no longer own
  bool balance_known_ = false;
  bool balanced_ = false;
  Movements movements_;
};

}  // namespace

StickyResult assign_different_subscriptions(const StickyInput& input) {
  return GeneralAssignmentBuilder{input, /*librdkafka=*/false}.run();
}

StickyResult assign_as_librdkafka(const StickyInput& input) {
  return GeneralAssignmentBuilder{input, /*librdkafka=*/true}.run();
}

}  // namespace kafkasim::core
