// The requests and responses of share groups (KIP-932).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/error_code.hpp"
#include "core/base/fields.hpp"
#include "core/protocol/data_messages.hpp"
#include "core/protocol/share_notes.hpp"
#include "core/protocol/share_records.hpp"

namespace kafkasim {

/// The member epoch of a heartbeat that joins, and the session epoch of a request that opens a share session.
inline constexpr std::int32_t kInitialShareEpoch = 0;
/// The member epoch of a heartbeat that leaves, and the session epoch of a request that closes a share session.
inline constexpr std::int32_t kFinalShareEpoch = -1;

struct ShareGroupHeartbeatRequest {
  GroupId group;
  std::string member_id;  // the client generates it
  std::string client_id;
  std::int32_t member_epoch = kInitialShareEpoch;
  std::optional<std::vector<TopicId>> subscription{};  // no value: unchanged
  friend bool operator==(const ShareGroupHeartbeatRequest&, const ShareGroupHeartbeatRequest&) = default;
  FIELDS(group, member_id, client_id, member_epoch, subscription)
};

struct ShareGroupHeartbeatResponse {
  ErrorCode error = ErrorCode::NONE;
  std::int32_t member_epoch = 0;
  Duration heartbeat_interval{};
  std::optional<std::vector<TopicPartition>> assignment{};  // no value: unchanged
  friend bool operator==(const ShareGroupHeartbeatResponse&, const ShareGroupHeartbeatResponse&) = default;
  FIELDS(error, member_epoch, heartbeat_interval, assignment)
};

struct PartitionAcknowledgements {
  TopicPartition partition;
  std::vector<AcknowledgementBatch> batches{};  // ascending, without overlap
  friend bool operator==(const PartitionAcknowledgements&, const PartitionAcknowledgements&) = default;
  FIELDS(partition, batches)
};

/// Identifies a request in the share session that a member has with one broker.
struct ShareSessionHeader {
  GroupId group;
  std::int32_t epoch = kInitialShareEpoch;
  std::string member_id;
  std::string client_id;
  friend bool operator==(const ShareSessionHeader&, const ShareSessionHeader&) = default;
  FIELDS(group, epoch, member_id, client_id)
};

struct ShareFetchRequest {
  ShareSessionHeader session;
  Duration max_wait{};
  std::int32_t min_bytes = 0;
  std::int32_t max_bytes = 0;
  std::int32_t max_records = 0;  // 0: the request only acknowledges
  bool record_limit = false;     // share.acquire.mode
  /// The partitions that the request adds to the session or has acknowledgements for.
  std::vector<PartitionAcknowledgements> partitions{};
  std::vector<TopicPartition> forgotten{};  // the partitions that it removes from the session
  friend bool operator==(const ShareFetchRequest&, const ShareFetchRequest&) = default;
  FIELDS(session, max_wait, min_bytes, max_bytes, max_records, record_limit, partitions, forgotten)
};

struct ShareFetchResponse {
  struct Partition {
    TopicPartition partition;
    ErrorCode error = ErrorCode::NONE;
    ErrorCode acknowledge_error = ErrorCode::NONE;
    CurrentLeader current_leader{};
    Batches records{};                        // whole batches, which may include records that are not acquired
    std::vector<ShareStateBatch> acquired{};  // ascending
    friend bool operator==(const Partition&, const Partition&) = default;
    FIELDS(partition, error, acknowledge_error, current_leader, records, acquired)
  };
  ErrorCode error = ErrorCode::NONE;
  Duration lock_duration{};
  std::vector<Partition> partitions{};  // only those with records, an error or acknowledgements
  friend bool operator==(const ShareFetchResponse&, const ShareFetchResponse&) = default;
  FIELDS(error, lock_duration, partitions)
};

struct ShareAcknowledgeRequest {
  ShareSessionHeader session;
  std::vector<PartitionAcknowledgements> partitions{};
  friend bool operator==(const ShareAcknowledgeRequest&, const ShareAcknowledgeRequest&) = default;
  FIELDS(session, partitions)
};

struct ShareAcknowledgeResponse {
  struct Partition {
    TopicPartition partition;
    ErrorCode error = ErrorCode::NONE;
    CurrentLeader current_leader{};
    friend bool operator==(const Partition&, const Partition&) = default;
    FIELDS(partition, error, current_leader)
  };
  ErrorCode error = ErrorCode::NONE;
  std::vector<Partition> partitions{};
  friend bool operator==(const ShareAcknowledgeResponse&, const ShareAcknowledgeResponse&) = default;
  FIELDS(error, partitions)
};

/// The three requests from a broker to a share coordinator have the same form, and so have their responses.
enum class ShareStateOperation : std::uint8_t { initialize, read, write };

template <ShareStateOperation operation>
struct ShareStateRequest {
  std::vector<ShareState> partitions;
  friend bool operator==(const ShareStateRequest&, const ShareStateRequest&) = default;
  FIELDS(partitions)
};

struct ShareStateResult {
  ErrorCode error = ErrorCode::NONE;
  ShareState state{};  // only for a read
  friend bool operator==(const ShareStateResult&, const ShareStateResult&) = default;
  FIELDS(error, state)
};

template <ShareStateOperation operation>
struct ShareStateResponse {
  std::vector<ShareStateResult> partitions;  // in the order of the request
  friend bool operator==(const ShareStateResponse&, const ShareStateResponse&) = default;
  FIELDS(partitions)
};

using InitializeShareGroupStateRequest = ShareStateRequest<ShareStateOperation::initialize>;
using InitializeShareGroupStateResponse = ShareStateResponse<ShareStateOperation::initialize>;
using ReadShareGroupStateRequest = ShareStateRequest<ShareStateOperation::read>;
using ReadShareGroupStateResponse = ShareStateResponse<ShareStateOperation::read>;
using WriteShareGroupStateRequest = ShareStateRequest<ShareStateOperation::write>;
using WriteShareGroupStateResponse = ShareStateResponse<ShareStateOperation::write>;

}  // namespace kafkasim
