// Sticky assignment of members that all subscribe to the same topics: each keeps what it may, the rest is dealt
// (ConstrainedAssignmentBuilder; ).
#include <algorithm>
#include <deque>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/base/stable_order.hpp"
#include "core/group/sticky_board.hpp"

namespace kafkasim::core {
namespace {

class EqualShares {
 public:
  explicit EqualShares(const StickyBoard& board)
      : board_{board},
        least_{board.partitions() / board.given.size()},
        larger_allowed_{board.partitions() % board.given.size()},
        kept_(board.partitions()),
        revoked_from_(board.partitions(), kNobody) {
    shares_.of.resize(board.given.size());
  }

  StickyShares run() {
    for (std::size_t member = 0; member < shares_.of.size(); ++member) keep(member);
    std::vector<std::size_t> rest;
    for (std::size_t partition = 0; partition < board_.partitions(); ++partition)
      if (!kept_[partition]) rest.push_back(partition);
    if (board_.racks.count()) {
      stable_order(rest, [this](std::size_t a, std::size_t b) {
        return board_.racks.readers_near(a) < board_.racks.readers_near(b);
      });
      std::erase_if(rest, [this](std::size_t partition) { return deal_nearby(partition); });
    }
    for (const std::size_t partition : rest) deal(partition);
    return std::move(shares_);
  }

 private:
  /// Some members have one partition more than the others.
  std::size_t most() const { return least_ + (larger_allowed_ > 0 ? 1 : 0); }

  void keep(std::size_t member) {
    std::vector<std::size_t> mine;
    for (const std::size_t partition : board_.owned[member]) {
      if (board_.racks.misplaced(member, partition))
        revoked_from_[partition] = member;
      else if (!board_.contested[partition])
        mine.push_back(partition);
    }
    std::sort(mine.begin(), mine.end(), [this](std::size_t a, std::size_t b) {
      return std::pair{board_.number(a), a} < std::pair{board_.number(b), b};
    });
    std::size_t stays = least_;
    if (mine.size() < least_) {
      stays = mine.size();
      below_.push_back(member);
    } else if (mine.size() >= most() && larger_ < larger_allowed_) {
      stays = most();
      one_more_is_larger();
    } else if (larger_ < larger_allowed_) {
      at_least_.push_back(member);
    }
    for (std::size_t i = 0; i < mine.size(); ++i) {
      if (i >= stays) {
        revoked_from_[mine[i]] = member;
        continue;
      }
      kept_[mine[i]] = true;
      shares_.of[member].push_back(mine[i]);
    }
  }

  void one_more_is_larger() {
    if (++larger_ == larger_allowed_) at_least_.clear();
  }

  template <class Members>
  std::size_t find_near(std::size_t partition, const Members& members, std::size_t from) const {
    for (std::size_t i = 0; i < members.size(); ++i) {
      const std::size_t at = (from + i) % members.size();
      if (board_.racks.near(members[at], partition)) return at;
    }
    return kNobody;
  }

  /// True: somebody beside one of its replicas had room for it.
  bool deal_nearby(std::size_t partition) {
    if (const std::size_t at = find_near(partition, below_, next_); at != kNobody) {
      const std::size_t member = below_[at];
      give(partition, member);
      next_ = at;
      if (shares_.of[member].size() >= least_) {
        below_.erase(below_.begin() + static_cast<std::ptrdiff_t>(at));
        if (shares_.of[member].size() < most() && larger_ < larger_allowed_) at_least_.push_back(member);
      } else {
        ++next_;
      }
      if (next_ >= below_.size()) next_ = 0;
      return true;
    }
    const std::size_t at = find_near(partition, at_least_, 0);
    if (at == kNobody) return false;
    const std::size_t member = at_least_[at];
    give(partition, member);
    at_least_.erase(at_least_.begin() + static_cast<std::ptrdiff_t>(at));
    one_more_is_larger();
    return true;
  }

  /// In turn to those who have too few; then one each to those who may have one more.
  void deal(std::size_t partition) {
    if (below_.empty()) {
      INVARIANT(!at_least_.empty(), "the shares add up to all partitions");
      const std::size_t member = at_least_.front();
      at_least_.pop_front();
      return give(partition, member);
    }
    if (cursor_ >= below_.size()) cursor_ = 0;
    const std::size_t member = below_[cursor_];
    give(partition, member);
    if (shares_.of[member].size() != least_) return void(++cursor_);
    below_.erase(below_.begin() + static_cast<std::ptrdiff_t>(cursor_));
    at_least_.push_back(member);
  }

  void give(std::size_t partition, std::size_t member) {
    shares_.of[member].push_back(partition);
    const bool taken_away = revoked_from_[partition] != kNobody && revoked_from_[partition] != member;
    if (taken_away || board_.contested[partition]) shares_.in_transit.emplace_back(partition, member);
  }

  const StickyBoard& board_;
  std::size_t least_;
  std::size_t larger_allowed_;  // how many members have one more than the least
  std::size_t larger_ = 0;
  std::vector<bool> kept_;                 // by partition
  std::vector<std::size_t> revoked_from_;  // by partition
  std::vector<std::size_t> below_;         // members that have less than the least
  std::deque<std::size_t> at_least_;       // members that have the least and may get one more
  std::size_t next_ = 0;                   // of below_, when dealt by racks
  std::size_t cursor_ = 0;                 // of below_
  StickyShares shares_;
};

}  // namespace

StickyShares share_equally(const StickyBoard& board) { return EqualShares{board}.run(); }

}  // namespace kafkasim::core
