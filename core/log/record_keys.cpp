#include "core/log/record_keys.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace kafkasim::core {
namespace {

// The key of a coordinator's record consists of the record type and an id (R5.2, R4.8). A tombstone has the key of the
// record that it deletes.
struct CoordinatorKey {
  RecordKey operator()(const OffsetCommitRecord& record) const {
    return {offset(record.group, record.partition), 0, false};
  }
  RecordKey operator()(const OffsetTombstone& record) const {
    return {offset(record.group, record.partition), 0, true};
  }
  RecordKey operator()(const SharedValue<GroupMetadataRecord>& record) const {
    return {hash_of("group", record->group.value()), 0, false};
  }
  RecordKey operator()(const GroupTombstone& record) const { return {hash_of("group", record.group.value()), 0, true}; }
  RecordKey operator()(const ConsumerGroupRecord& record) const {
    return {key_hash("consumer " + std::to_string(record.group.value()) + ' ' + std::to_string(record.value.index()) +
                     ' ' + record.name),
            0, record.is_tombstone()};
  }
  RecordKey operator()(const TransactionRecord& record) const { return {id(record.transactional_id), 0, false}; }
  RecordKey operator()(const TransactionTombstone& record) const { return {id(record.transactional_id), 0, true}; }
  RecordKey operator()(const ShareGroupRecord& record) const {
    return {hash_of("share", record.group.value()), 0, false};
  }
  RecordKey operator()(const ShareMemberRecord& record) const {
    return {hash_of(("share " + record.member_id).c_str(), record.group.value()), 0, !record.member};
  }
  RecordKey operator()(const ShareStateRecord&) const { return {}; }  // its topic is not compacted

 private:
  static KeyHash hash_of(const char* kind, std::int32_t number) {
    return key_hash(std::string{kind} + ' ' + std::to_string(number));
  }
  static KeyHash id(TransactionalId transactional_id) { return hash_of("transaction", transactional_id.value()); }
  static KeyHash offset(GroupId group, TopicPartition tp) {
    return key_hash("offset " + std::to_string(group.value()) + ' ' + std::to_string(tp.topic.value()) + ' ' +
                    std::to_string(tp.partition));
  }
};

struct CoordinatorKeys {
  RecordKeys& keys;
  void operator()(const GroupRecords& records) const {
    for (const GroupRecord& record : records) keys.push_back(record.value.visit(CoordinatorKey{}));
  }
  void operator()(const TransactionRecords& records) const {
    for (const auto& record : records) keys.push_back(record.visit(CoordinatorKey{}));
  }
  void operator()(const ShareRecords& records) const {
    for (const ShareRecord& record : records) keys.push_back(record.visit(CoordinatorKey{}));
  }
  void operator()(const TransactionMarker&) const { keys.emplace_back(); }
};

}  // namespace

RecordKeysPtr keys_of(const Batch& batch) {
  if (batch.keys) return batch.keys;
  RecordKeys keys;
  if (batch.contents)
    batch.contents->visit(CoordinatorKeys{keys});
  else
    keys.resize(static_cast<std::size_t>(batch.record_count));
  // The sizes of single records are not known, so each gets the average.
  const std::int32_t average_bytes = (batch.uncompressed_bytes() - kBatchHeaderBytes) / std::max(1, batch.record_count);
  for (RecordKey& key : keys) key.record_bytes = average_bytes;
  return RecordKeysPtr{std::move(keys)};
}

}  // namespace kafkasim::core
