// Partitions that went unread and found a reader again: what the history keeps of them, until they have caught up.
#pragma once

#include "sim/run/history/history.hpp"

namespace kafkasim::sim {

/// A member has just got it.
void note_takeover(GroupHistory& group, const Takeover& takeover);
/// It was handed something of the partition; `to_the_end`: there was nothing to read.
void note_reading(GroupHistory& group, HostIndex member, TopicPartition tp, bool to_the_end, Instant now);
/// The partition is taken from it, or it died.
void note_loss(GroupHistory& group, HostIndex member, TopicPartition tp, Instant now);

/// Until when an owner that stands still, or was put out without having heard of it, has read that partition.
Instant read_until(const GroupHistory& group, HostIndex owner, TopicPartition tp, Instant now);
/// A member that did not read from `since` on goes on with what is still its own. No rebalance has to do with that: the
/// pause stands with the latest one, behind its end.
void reads_again(GroupHistory& group, HostIndex member, Instant since, Instant now);

}  // namespace kafkasim::sim
