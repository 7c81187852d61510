// The rules of consumer groups that changed after 4.0. A run takes them from the `Rules` of its release. The recorded
// answers of Kafka's classes in tests/golden are older, so their tests switch these rules off.
#pragma once

#include "core/base/fields.hpp"

namespace kafkasim::core {

struct ConsumerGroupRules {
  /// A new group has epoch 1, and not 0.
  bool starts_at_epoch_one = true;
  /// A known member may join again with epoch 0. It was fenced before (KAFKA-19233).
  bool known_member_may_rejoin = true;
  /// A member keeps its epoch if it must revoke more partitions after a revocation. The epoch rose by one before.
  bool revocation_keeps_epoch = true;
  /// A member revokes the topics that it no longer subscribes to, even if the target assignment still has them.
  bool follows_subscription = true;
  /// A member can get back a partition that it has just revoked. It had to wait for one more heartbeat before.
  bool regains_revoked_partitions = true;
  /// The uniform assignor leaves the extra partitions with members that have them. The first members got them before.
  bool extra_partitions_stay = true;

  friend bool operator==(const ConsumerGroupRules&, const ConsumerGroupRules&) = default;
  FIELDS(starts_at_epoch_one, known_member_may_rejoin, revocation_keeps_epoch, follows_subscription,
         regains_revoked_partitions, extra_partitions_stay)
};

}  // namespace kafkasim::core
