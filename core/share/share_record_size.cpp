#include "core/share/share_record_size.hpp"

#include "core/protocol/batch.hpp"

namespace kafkasim::core {
namespace {

constexpr std::size_t kFixedBytes = 70;  // the record header, the key, and the fields of fixed size in the value
constexpr std::size_t kTopicBytes = 20;
constexpr std::size_t kPartitionBytes = 4;
constexpr std::size_t kStateBatchBytes = 20;

std::size_t variable_bytes(const ShareStateRecord& record) { return kStateBatchBytes * record.state.batches.size(); }

std::size_t variable_bytes(const ShareGroupRecord& record) { return kTopicBytes * record.initialized.size(); }

std::size_t variable_bytes(const ShareMemberRecord& record) {
  if (!record.member) return 0;
  return record.member->client_id.size() + kTopicBytes * record.member->subscription.size() +
         kPartitionBytes * record.member->target.size();
}

}  // namespace

std::int32_t share_batch_size(const ShareRecords& records) {
  std::size_t bytes = 0;
  for (const ShareRecord& record : records)
    bytes += kFixedBytes + record.visit([](const auto& value) { return variable_bytes(value); });
  return kBatchHeaderBytes + static_cast<std::int32_t>(bytes);
}

}  // namespace kafkasim::core
