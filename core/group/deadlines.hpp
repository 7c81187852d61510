// All deadlines of a coordinator in one ordered structure; one timer of the host is armed for the earliest.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <tuple>
#include <utility>

#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "core/protocol/group_records.hpp"

namespace kafkasim::core {

struct DeadlineKey {
  enum class Kind : std::uint8_t {
    join,     // end of the join phase, or of one window of the initial delay (R5.7, R5.8)
    sync,     // members that have not sent SyncGroup are removed (R5.10)
    session,  // of `member`; for a pending or new member its special limit (R5.5, R5.14)
    // In a consumer group, `join` and `sync` are those of the classic member `member` (R5.26).
    revocation,  // the rebalance timeout of `member` (R5.24)
    patterns,    // the regular expressions of a consumer group are resolved (R5.53)
  };
  GroupId group;
  Kind kind = Kind::join;
  MemberId member;  // "" for a deadline of the whole group
  friend bool operator==(const DeadlineKey&, const DeadlineKey&) = default;
  // Not <=>: strings of LLVM's library 14 have none.
  friend bool operator<(const DeadlineKey& a, const DeadlineKey& b) {
    return std::tie(a.group, a.kind, a.member) < std::tie(b.group, b.kind, b.member);
  }
  FIELDS(group, kind, member)
};

class Deadlines {
 public:
  /// Setting again moves it. Equal instants come due in the order in which they were set.
  void set(const DeadlineKey& key, Instant at);
  void cancel(const DeadlineKey& key);
  /// All deadlines of a group.
  void cancel(GroupId group);

  /// kNever when nothing is set.
  Instant next() const;
  /// kNever when not set.
  Instant of(const DeadlineKey& key) const;
  /// Takes out the earliest one with at <= now.
  std::optional<DeadlineKey> take_due(Instant now);
  /// Of one group, in key order.
  std::map<DeadlineKey, Instant> of(GroupId group) const;

  friend bool operator==(const Deadlines&, const Deadlines&) = default;
  FIELDS(by_time_, set_count_)
  NOT_STATE(by_key_)  // an index of by_time_

 private:
  using Slot = std::pair<Instant, std::uint64_t>;
  std::map<Slot, DeadlineKey> by_time_;
  std::map<DeadlineKey, Slot> by_key_;
  std::uint64_t set_count_ = 0;
};

}  // namespace kafkasim::core
