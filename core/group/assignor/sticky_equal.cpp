// Sticky assignment for members that all subscribe to the same topics. Each member keeps its partitions up to its
// quota, and the rest are assigned round-robin (ConstrainedAssignmentBuilder; ).
#include <algorithm>
#include <deque>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/base/stable_order.hpp"
#include "core/group/assignor/sticky_input.hpp"

namespace kafkasim::core {
namespace {

class ConstrainedAssignmentBuilder {
 public:
  explicit ConstrainedAssignmentBuilder(const StickyInput& input)
      : input_{input},
        min_quota_{input.partition_count() / input.member_index.size()},
        expected_at_max_{input.partition_count() % input.member_index.size()},
        kept_(input.partition_count()),
        revoked_from_(input.partition_count(), kNoMember) {
    result_.by_member.resize(input.member_index.size());
  }

  StickyResult run() {
    for (std::size_t member = 0; member < result_.by_member.size(); ++member) keep(member);
    std::vector<std::size_t> unassigned;
    for (std::size_t partition = 0; partition < input_.partition_count(); ++partition)
      if (!kept_[partition]) unassigned.push_back(partition);
    if (input_.racks.used()) {
      stable_order(unassigned, [this](std::size_t a, std::size_t b) {
        return input_.racks.members_near(a) < input_.racks.members_near(b);
      });
      std::erase_if(unassigned, [this](std::size_t partition) { return assign_in_rack(partition); });
    }
    for (const std::size_t partition : unassigned) assign_round_robin(partition);
    return std::move(result_);
  }

 private:
  /// If the partitions do not divide evenly, some members get one more than the minimum.
  std::size_t max_quota() const { return min_quota_ + (expected_at_max_ > 0 ? 1 : 0); }

  void keep(std::size_t member) {
    std::vector<std::size_t> owned;
    for (const std::size_t partition : input_.owned[member]) {
      if (input_.racks.misplaced(member, partition))
        revoked_from_[partition] = member;
      else if (!input_.contested[partition])
        owned.push_back(partition);
    }
    std::ranges::sort(owned, [this](std::size_t a, std::size_t b) {
      return std::pair{input_.number_in_topic(a), a} < std::pair{input_.number_in_topic(b), b};
    });
    std::size_t keep_count = min_quota_;
    if (owned.size() < min_quota_) {
      keep_count = owned.size();
      below_min_.push_back(member);
    } else if (owned.size() >= max_quota() && members_at_max_ < expected_at_max_) {
      keep_count = max_quota();
      count_member_at_max();
    } else if (members_at_max_ < expected_at_max_) {
      at_min_.push_back(member);
    }
    for (std::size_t i = 0; i < owned.size(); ++i) {
      if (i >= keep_count) {
        revoked_from_[owned[i]] = member;
        continue;
      }
      kept_[owned[i]] = true;
      result_.by_member[member].push_back(owned[i]);
    }
  }

  void count_member_at_max() {
    if (++members_at_max_ == expected_at_max_) at_min_.clear();
  }

  template <class Members>
  std::size_t find_near(std::size_t partition, const Members& members, std::size_t from) const {
    for (std::size_t i = 0; i < members.size(); ++i) {
      const std::size_t index = (from + i) % members.size();
      if (input_.racks.near(members[index], partition)) return index;
    }
    return kNoMember;
  }

  /// Assigns the partition to a member below its quota in the rack of a replica. Returns false if there is no such
  /// member.
  bool assign_in_rack(std::size_t partition) {
    if (const std::size_t index = find_near(partition, below_min_, rack_cursor_); index != kNoMember) {
      const std::size_t member = below_min_[index];
      assign(partition, member);
      rack_cursor_ = index;
      if (result_.by_member[member].size() >= min_quota_) {
        below_min_.erase(below_min_.begin() + static_cast<std::ptrdiff_t>(index));
        if (result_.by_member[member].size() < max_quota() && members_at_max_ < expected_at_max_)
          at_min_.push_back(member);
      } else {
        ++rack_cursor_;
      }
      if (rack_cursor_ >= below_min_.size()) rack_cursor_ = 0;
      return true;
    }
    const std::size_t index = find_near(partition, at_min_, 0);
    if (index == kNoMember) return false;
    const std::size_t member = at_min_[index];
    assign(partition, member);
    at_min_.erase(at_min_.begin() + static_cast<std::ptrdiff_t>(index));
    count_member_at_max();
    return true;
  }

  /// Assigns round-robin to the members below the minimum, then one partition to each member that may have one more.
  void assign_round_robin(std::size_t partition) {
    if (below_min_.empty()) {
      INVARIANT(!at_min_.empty(), "the shares add up to all partitions");
      const std::size_t member = at_min_.front();
      at_min_.pop_front();
      return assign(partition, member);
    }
    if (cursor_ >= below_min_.size()) cursor_ = 0;
    const std::size_t member = below_min_[cursor_];
    assign(partition, member);
    if (result_.by_member[member].size() != min_quota_) return void(++cursor_);
    below_min_.erase(below_min_.begin() + static_cast<std::ptrdiff_t>(cursor_));
    at_min_.push_back(member);
  }

  void assign(std::size_t partition, std::size_t member) {
    result_.by_member[member].push_back(partition);
    const bool revoked = revoked_from_[partition] != kNoMember && revoked_from_[partition] != member;
    if (revoked || input_.contested[partition]) result_.in_transit.emplace_back(partition, member);
  }

  const StickyInput& input_;
  std::size_t min_quota_;
  std::size_t expected_at_max_;  // the number of members that get the maximum quota
  std::size_t members_at_max_ = 0;
  std::vector<bool> kept_;                 // by partition
  std::vector<std::size_t> revoked_from_;  // by partition
  std::vector<std::size_t> below_min_;     // members below the minimum quota
  std::deque<std::size_t> at_min_;         // members at the minimum quota that may get one more
  std::size_t rack_cursor_ = 0;            // the next index in below_min_ for rack-aware assignment
  std::size_t cursor_ = 0;                 // the next index in below_min_ for the remaining partitions
  StickyResult result_;
};

}  // namespace

StickyResult assign_equal_subscriptions(const StickyInput& input) { return ConstrainedAssignmentBuilder{input}.run(); }

}  // namespace kafkasim::core
