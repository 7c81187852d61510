// Sticky assignment of members with different subscriptions: what they have stays, the rest goes to the least loaded,
// then partitions move as long as that makes loads more equal (GeneralAssignmentBuilder; ).
#include <algorithm>
#include <iterator>
#include <map>
#include <numeric>
#include <set>
#include <tuple>
#include <utility>

#include "core/base/stable_order.hpp"
#include "core/group/sticky_board.hpp"

namespace kafkasim::core {
namespace {

/// Partitions that have moved, so that one is sent back rather than another sent after it.
class Movements {
 public:
  explicit Movements(const StickyBoard& board) : board_{board} {}

  /// Which partition of the topic had better go.
  std::size_t instead_of(std::size_t partition, std::size_t from, std::size_t to) const {
    if (const auto moved = by_partition_.find(partition); moved != by_partition_.end()) from = moved->second.first;
    const auto back = by_way_.find({board_.topic_of[partition], to, from});
    return back == by_way_.end() ? partition : *back->second.begin();
  }
  void moved(std::size_t partition, std::size_t from, std::size_t to) {
    if (const auto known = by_partition_.find(partition); known != by_partition_.end()) {
      from = known->second.first;
      const auto way = by_way_.find({board_.topic_of[partition], from, known->second.second});
      way->second.erase(partition);
      if (way->second.empty()) by_way_.erase(way);
      by_partition_.erase(known);
      if (from == to) return;
    }
    by_partition_[partition] = {from, to};
    by_way_[{board_.topic_of[partition], from, to}].insert(partition);
  }

 private:
  const StickyBoard& board_;
  std::map<std::size_t, std::pair<std::size_t, std::size_t>> by_partition_;  // first owner, present owner
  std::map<std::tuple<std::size_t, std::size_t, std::size_t>, std::set<std::size_t>> by_way_;  // topic, from, to
};

class UnequalShares {
 public:
  explicit UnequalShares(const StickyBoard& board)
      : board_{board}, lists_(board.given.size()), holder_(board.partitions(), kNobody), movements_{board} {}

  StickyShares run() {
    std::vector<std::size_t> rest = keep();
    for (std::size_t member = 0; member < lists_.size(); ++member) by_load_.emplace(lists_[member].size(), member);
    const bool first_time = by_load_.rbegin()->first == 0;
    hand_out(rest);
    improve(rest, first_time);
    StickyShares shares{std::move(lists_), {}};
    find_transits(shares);
    return shares;
  }

 private:
  /// Partitions of topics with few readers first. Returns those that nobody keeps.
  std::vector<std::size_t> keep() {
    std::vector<std::size_t> topics(board_.topics.size());
    std::iota(topics.begin(), topics.end(), std::size_t{0});
    stable_order(topics, [this](std::size_t a, std::size_t b) { return board_.readers[a] < board_.readers[b]; });
    for (const std::size_t topic : topics)
      for (std::size_t i = 0; i < static_cast<std::size_t>(board_.topics[topic]->partitions); ++i)
        all_.push_back(board_.first[topic] + i);
    for (std::size_t member = 0; member < lists_.size(); ++member)
      for (const std::size_t partition : board_.owned[member]) {
        if (!board_.reads(member, board_.topic_of[partition]) || board_.racks.misplaced(member, partition)) {
          must_revoke_ = true;
          continue;
        }
        lists_[member].push_back(partition);
        holder_[partition] = member;
      }
    std::vector<std::size_t> rest;
    std::copy_if(all_.begin(), all_.end(), std::back_inserter(rest),
                 [this](std::size_t partition) { return holder_[partition] == kNobody; });
    return rest;
  }

  void hand_out(const std::vector<std::size_t>& rest) {
    for (const bool nearby : {true, false}) {
      if (nearby && !board_.racks.count()) continue;
      for (const std::size_t partition : rest) {
        if (holder_[partition] != kNobody) continue;
        const std::size_t member = lightest(partition, nearby);
        if (member != kNobody) put(partition, member);
      }
    }
  }

  std::size_t lightest(std::size_t partition, bool nearby) const {
    for (const auto& [load, member] : by_load_)
      if (board_.reads(member, board_.topic_of[partition]) && !(nearby && board_.racks.misplaced(member, partition)))
        return member;
    return kNobody;
  }

  void put(std::size_t partition, std::size_t member) {
    const std::size_t from = std::exchange(holder_[partition], member);
    by_load_.erase({lists_[member].size(), member});
    if (from != kNobody) {
      by_load_.erase({lists_[from].size(), from});
      std::erase(lists_[from], partition);
      by_load_.emplace(lists_[from].size(), from);
    }
    lists_[member].push_back(partition);
    by_load_.emplace(lists_[member].size(), member);
    looked_ = false;
  }

  /// Only what more than one member could have can move, and only among those who have or could have such.
  void improve(std::vector<std::size_t>& rest, bool first_time) {
    const auto fixed = [this](std::size_t partition) { return board_.readers[board_.topic_of[partition]] < 2; };
    std::erase_if(all_, fixed);
    std::erase_if(rest, fixed);
    for (std::size_t member = 0; member < lists_.size(); ++member)
      if (!takes_part(member)) by_load_.erase({lists_[member].size(), member});
    const std::vector<std::vector<std::size_t>> before = lists_;
    const std::int64_t uneven = unevenness();
    if (!must_revoke_) reassign(rest);
    const bool moved = reassign(all_);
    if (!first_time && moved && unevenness() >= uneven) lists_ = before;
  }

  bool takes_part(std::size_t member) const {
    std::size_t most = 0;
    for (std::size_t topic = 0; topic < board_.topics.size(); ++topic)
      if (board_.reads(member, topic)) most += static_cast<std::size_t>(board_.topics[topic]->partitions);
    return lists_[member].size() < most ||
           std::any_of(lists_[member].begin(), lists_[member].end(),
                       [this](std::size_t partition) { return board_.readers[board_.topic_of[partition]] >= 2; });
  }

  /// Sum of the differences between any two loads; by_load_ is in their order.
  std::int64_t unevenness() const {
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
    bool any = false;
    for (bool again = true; again;) {
      again = false;
      for (const std::size_t partition : partitions) {
        if (balanced()) break;
        const std::size_t to = better_owner(partition);
        if (to == kNobody) continue;
        const std::size_t moving = movements_.instead_of(partition, holder_[partition], to);
        movements_.moved(moving, holder_[moving], to);
        put(moving, to);
        again = any = true;
      }
    }
    return any;
  }

  /// Whoever had it before, else the least loaded of its readers, if that makes two loads more equal.
  std::size_t better_owner(std::size_t partition) const {
    const std::size_t load = lists_[holder_[partition]].size();
    const std::size_t before = board_.previous[partition].member;
    if (before != kNobody && load > lists_[before].size() + 1 && by_load_.contains({lists_[before].size(), before}))
      return before;
    const std::size_t other = lightest(partition, false);
    return other != kNobody && load > lists_[other].size() + 1 ? other : kNobody;
  }

  /// No partition could go to a reader with at least two less than its owner.
  bool balanced() {
    if (looked_) return balanced_;
    looked_ = true;
    balanced_ = by_load_.empty() || by_load_.begin()->first + 1 >= by_load_.rbegin()->first;
    if (balanced_) return true;
    std::vector<std::size_t> heaviest(board_.topics.size());
    for (std::size_t partition = 0; partition < holder_.size(); ++partition) {
      std::size_t& load = heaviest[board_.topic_of[partition]];
      if (holder_[partition] != kNobody) load = std::max(load, lists_[holder_[partition]].size());
    }
    balanced_ = true;
    for (std::size_t topic = 0; topic < heaviest.size() && balanced_; ++topic) {
      const auto least = std::find_if(by_load_.begin(), by_load_.end(),
                                      [&](const auto& one) { return board_.reads(one.second, topic); });
      balanced_ = least == by_load_.end() || least->first + 1 >= heaviest[topic];
    }
    return balanced_;
  }

  /// What one member says it has and another gets is under way between them.
  void find_transits(StickyShares& shares) const {
    std::vector<std::size_t> owner(board_.partitions(), kNobody);
    for (std::size_t member = 0; member < shares.of.size(); ++member)
      for (const std::size_t partition : shares.of[member]) owner[partition] = member;
    std::set<std::pair<std::size_t, std::size_t>> claims;
    for (std::size_t member = 0; member < board_.claimed.size(); ++member)
      for (const std::size_t partition : board_.claimed[member]) claims.emplace(partition, member);
    for (const auto& [partition, member] : claims)
      if (owner[partition] != kNobody && owner[partition] != member && !claims.contains({partition, owner[partition]}))
        shares.in_transit.emplace_back(partition, owner[partition]);
  }

  const StickyBoard& board_;
  std::vector<std::vector<std::size_t>> lists_;            // by member
  std::vector<std::size_t> holder_;                        // by partition
  std::set<std::pair<std::size_t, std::size_t>> by_load_;  // load and member, of those that take part
  std::vector<std::size_t> all_;                           // partitions that may move
  bool must_revoke_ = false;                               // somebody gives up what it may not read any more
  bool looked_ = false;
  bool balanced_ = false;
  Movements movements_;
};

}  // namespace

StickyShares share_by_subscription(const StickyBoard& board) { return UnequalShares{board}.run(); }

}  // namespace kafkasim::core
