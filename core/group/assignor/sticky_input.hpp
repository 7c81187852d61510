// The input and the result of the sticky assignors. Members, topics and partitions are indexes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "core/group/assignor/assignor.hpp"
#include "core/group/assignor/assignor_racks.hpp"

namespace kafkasim::core {

inline constexpr std::size_t kNoMember = static_cast<std::size_t>(-1);

/// Members are numbered in the order of their ids (Kafka orders them by the hash of the id), topics by name, and
/// partitions by topic and partition number.
struct StickyInput {
  /// A member's statement that it owned a partition in a generation.
  struct Claim {
    std::size_t member = kNoMember;
    std::int32_t generation = -1;
  };

  /// `all_topics` must outlive this object, because `topics` points into it.
  StickyInput(const std::vector<AssignorMember>& members, const std::vector<AssignorTopic>& all_topics);

  std::size_t partition_count() const { return topic_of.size(); }
  /// The partition's number within its topic.
  std::size_t number_in_topic(std::size_t partition) const { return partition - first_partition[topic_of[partition]]; }
  bool subscribes_to(std::size_t member, std::size_t topic) const { return subscribed[member][topic]; }
  TopicPartition topic_partition(std::size_t partition) const {
    return {topics[topic_of[partition]]->id, static_cast<std::int32_t>(number_in_topic(partition))};
  }

  std::vector<std::size_t> member_index;      // by member: its index in the constructor's argument
  std::vector<const AssignorTopic*> topics;   // the topics that have a subscriber and partitions
  std::vector<std::size_t> first_partition;   // by topic
  std::vector<std::size_t> topic_of;          // by partition
  std::vector<std::vector<bool>> subscribed;  // by member and topic
  std::vector<std::size_t> subscribers;       // by topic: the number of subscribers
  bool equal_subscriptions = true;            // all members subscribe to the same topics

  std::vector<std::vector<std::size_t>> claimed;  // by member: the partitions that it claims to own
  /// by member: its claims that are neither overridden by a newer claim nor contested
  std::vector<std::vector<std::size_t>> owned;
  std::vector<bool> contested;  // by partition: two members of one generation claim it, so neither keeps it
  std::vector<Claim> previous;  // by partition: the newest claim from before the latest generation, or kNoMember
  AssignorRacks racks;

 private:
  void resolve_claims(const std::vector<AssignorMember>& members);
};

struct StickyResult {
  /// The partitions of each member, in the order in which Kafka's assignor adds them to its list. They are not sorted.
  std::vector<std::vector<std::size_t>> by_member;
  /// Pairs of a partition and its new owner, while another member still owns it. They are also in `by_member`; the
  /// cooperative assignor removes them there until they are revoked.
  std::vector<std::pair<std::size_t, std::size_t>> in_transit;
};

/// For members with equal subscriptions. Their partition counts differ by at most one.
StickyResult assign_equal_subscriptions(const StickyInput& input);
/// For members with different subscriptions. The result is as balanced as these allow.
StickyResult assign_different_subscriptions(const StickyInput& input);
/// librdkafka has one algorithm for all groups, which is close to Java's for different subscriptions (L-48).
StickyResult assign_as_librdkafka(const StickyInput& input);
/// All partitions, in the order in which librdkafka tries them if subscriptions are equal. There must be at least one.
std::vector<std::size_t> librdkafka_partition_order(const StickyInput& input);

}  // namespace kafkasim::core
