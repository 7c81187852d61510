// The rules of consumer groups in the version of Kafka that the cases were recorded from, which precedes 4.0.
#pragma once

#include "core/group/consumer/rules.hpp"

namespace kafkasim::golden {

inline constexpr core::ConsumerGroupRules kRecordedRules{.starts_at_epoch_one = false,
                                                         .known_member_may_rejoin = false,
                                                         .revocation_keeps_epoch = false,
                                                         .follows_subscription = false,
                                                         .regains_revoked_partitions = false,
                                                         .extra_partitions_stay = false};

}  // namespace kafkasim::golden
