// Where a group stands, whoever of its members speaks for it.
#pragma once

#include <string_view>
#include <vector>

#include "core/base/ids.hpp"

namespace kafkasim::core {
class Consumer;
class Log;
}  // namespace kafkasim::core

namespace kafkasim::sim {

class View;
struct GroupSpec;

/// Partitions the group may read, as they are now.
std::vector<TopicPartition> partitions_read(const View& view, const GroupSpec& group);

/// The member that owns the partition; null when there is none. One that missed its expulsion may still think that it
/// does: the latest generation counts.
const core::Consumer* owner_of(const View& view, std::string_view group, TopicPartition tp);

/// The offset of the next record the group will be handed: the owner's position, and while nobody has one, that of
/// whoever had it last. Unknown before the first.
Offset position_of(const View& view, std::string_view group, TopicPartition tp);

/// The leader's log; without a leader the longest one there is.
const core::Log* log_that_counts(const View& view, TopicPartition tp);
/// How many records of the log the group has not been handed; of a partition it never read, those that
/// auto.offset.reset would give it. Negative: nobody has that log.
std::int64_t unread_of(const View& view, std::string_view group, TopicPartition tp);

/// Offsets from `from` on and below `to` with a record for applications. What is not held any more counts as full.
/// `committed`: for those who are not handed what was aborted.
std::int64_t records_in(const core::Log& log, std::int64_t from, std::int64_t to, bool committed);

}  // namespace kafkasim::sim
