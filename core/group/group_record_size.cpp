#include "core/group/group_record_size.hpp"

#include "core/base/id_map.hpp"
#include "core/protocol/batch.hpp"

namespace kafkasim::core {
namespace {

// Record: length (2), attributes (1), timestamp and offset deltas (2), key and value lengths (4), no headers (1).
constexpr std::size_t kRecord = 10;
constexpr std::size_t kString = 2;  // length in front of a string
constexpr std::size_t kArray = 4;

std::size_t size_of(const OffsetCommitRecord& record, const Catalogue& catalogue) {
  const std::size_t topic = kString + catalogue.topic(record.partition.topic).size();
  const std::size_t key = 2 + kString + catalogue.group(record.group).size() + topic + 4;
  const std::size_t value = 2 + 8 + 4 + kString + 8;  // version, offset, leader epoch, metadata "", timestamp
  return kRecord + key + value;
}

std::size_t size_of(const OffsetTombstone& record, const Catalogue& catalogue) {
  return kRecord + 2 + kString + catalogue.group(record.group).size() + kString +
         catalogue.topic(record.partition.topic).size() + 4;
}

std::size_t size_of(const GroupTombstone& record, const Catalogue& catalogue) {
  return kRecord + 2 + kString + catalogue.group(record.group).size();
}

// The consumer's own subscription or assignment inside a member: version, topics, user data.
std::size_t topics_size(const std::vector<TopicId>& topics, const Catalogue& catalogue) {
  std::size_t bytes = 2 + kArray + 4;
  for (const TopicId topic : topics) bytes += kString + catalogue.topic(topic).size();
  return bytes;
}

std::size_t assignment_size(const Assignment& assignment, const Catalogue& catalogue) {
  IdMap<TopicId, std::size_t> partitions;
  for (const TopicPartition& tp : assignment) ++partitions[tp.topic];
  std::size_t bytes = 2 + kArray + 4;
  for (const auto& [topic, count] : partitions) bytes += kString + catalogue.topic(topic).size() + kArray + 4 * count;
  return bytes;
}

std::size_t size_of(const SharedValue<GroupMetadataRecord>& shared, const Catalogue& catalogue) {
  const GroupMetadataRecord& record = *shared;
  const std::size_t key = 2 + kString + catalogue.group(record.group).size();
  std::size_t value =
      2 + kString + 8 + 4 + kString + record.protocol.size() + kString + record.leader.size() + 8 + kArray;
  for (const GroupMemberRecord& one : record.members) {
    value += kString + one.member.size() + kString + kString + one.client.size() + kString + 8 + 4 + 4;
    if (const auto& bytes = one.details.bytes; bytes && bytes->contains(record.protocol)) {
      value += one.group_instance_id.size() + 4 + bytes->at(record.protocol).size() + 4 +
               (one.assignment_bytes ? one.assignment_bytes->size() : 0);
      continue;
    }
    value += 4 + topics_size(one.subscription, catalogue) + 4 + assignment_size(one.assignment, catalogue);
    value += one.group_instance_id.size() + one.details.rack.size();
    if (!one.details.owned.empty()) value += assignment_size(one.details.owned, catalogue);
    if (!one.details.previous.empty()) value += assignment_size(one.details.previous, catalogue);
  }
  return kRecord + key + value;
}

// The records of consumer groups use flexible versions: a length takes one byte, and each struct ends with one byte.
constexpr std::size_t kTopicId = 16;
constexpr std::size_t kClientHost = 10;

std::size_t names_size(const std::vector<TopicId>& topics, const Catalogue& catalogue) {
  std::size_t bytes = 1;
  for (const TopicId topic : topics) bytes += 1 + catalogue.topic(topic).size();
  return bytes;
}

std::size_t value_size(const ConsumerGroupEpoch&, const Catalogue&) { return 4 + 10; }

std::size_t value_size(const TargetAssignmentEpoch&, const Catalogue&) { return 4 + 10; }

std::size_t value_size(const ConsumerMemberMetadata& member, const Catalogue& catalogue) {
  std::size_t bytes = 6 + member.instance_id.size() + member.rack.size() + member.client.size() + kClientHost +
                      member.pattern.text.size() + member.server_assignor.size() + 4 +
                      names_size(member.topics, catalogue);
  if (!member.classic) return bytes;
  const std::size_t subscription =
      topics_size(member.topics, catalogue) + assignment_size(member.classic->details.owned, catalogue);
  for (const std::string& protocol : member.classic->protocols) bytes += 3 + protocol.size() + subscription;
  return bytes + 9;
}

std::size_t value_size(const Assignment& target, const Catalogue&) {
  std::size_t bytes = 1 + 4 * target.size();
  for (std::size_t i = 0; i < target.size(); ++i)
    if (i == 0 || target[i].topic != target[i - 1].topic) bytes += kTopicId + 2;
  return bytes;
}

std::size_t value_size(const AssignedPartitions& list, const Catalogue&) {
  std::size_t bytes = 1 + 8 * list.size();  // a number and an epoch for each
  for (std::size_t i = 0; i < list.size(); ++i)
    if (i == 0 || list[i].partition.topic != list[i - 1].partition.topic) bytes += kTopicId + 5;
  return bytes;
}

std::size_t value_size(const CurrentAssignment& current, const Catalogue& catalogue) {
  return 4 + 4 + 1 + value_size(current.assigned, catalogue) + value_size(current.pending_revocation, catalogue);
}

std::size_t value_size(const ResolvedPattern& pattern, const Catalogue& catalogue) {
  return names_size(pattern.topics, catalogue) + 8 + 8;
}

std::size_t size_of(const ConsumerGroupRecord& record, const Catalogue& catalogue) {
  const std::size_t name = record.name.empty() ? 0 : kString + record.name.size();
  const std::size_t key = 2 + kString + catalogue.group(record.group).size() + name;
  const auto of_value = [&catalogue](const auto& value) -> std::size_t {
    return value ? 2 + value_size(*value, catalogue) + 1 : 0;
  };
  return kRecord + key + record.value.visit(of_value);
}

}  // namespace

std::int32_t batch_size(const GroupRecords& records, const Catalogue& catalogue) {
  std::size_t bytes = static_cast<std::size_t>(kBatchHeaderBytes);
  for (const GroupRecord& record : records)
    bytes += record.value.visit([&catalogue](const auto& value) { return size_of(value, catalogue); });
  return static_cast<std::int32_t>(bytes);
}

}  // namespace kafkasim::core
