// DeleteRecords at the leader (Partition.deleteRecordsOnLeader).
#include <algorithm>

#include "core/replication/partition.hpp"

namespace kafkasim::core {

Partition::RecordsDeleted Partition::delete_records(Offset before) {
  if (!is_leader()) return {ErrorCode::NOT_LEADER_OR_FOLLOWER, {}};
  if (settings().topic.compacts && !settings().topic.deletes) return {ErrorCode::POLICY_VIOLATION, {}};
  const Offset up_to = before.known() ? before : hw_;
  if (up_to > hw_) return {ErrorCode::OFFSET_OUT_OF_RANGE, {}};
  log_.increment_log_start(up_to);  // never lowers the log start offset
  return {ErrorCode::NONE, up_to};
}

Offset Partition::low_watermark(const MetadataImage& metadata) const {
  Offset lowest = log_.log_start();
  for (const auto& [id, follower] : followers_) {
    const BrokerRegistration* broker = metadata.broker(id);
    if (broker == nullptr || broker->fenced) continue;
    lowest = std::min(lowest, follower.log_start);
  }
  return lowest;
}

}  // namespace kafkasim::core
