// The durable state of share-partitions, as the share coordinator keeps it (R5.69).
#pragma once

#include <map>
#include <optional>

#include "core/base/fields.hpp"
#include "core/protocol/share_messages.hpp"

namespace kafkasim::core {

/// The share-partitions in one partition of __share_group_state. Only replay() changes them.
class ShareStates {
 public:
  struct Result {
    ShareStateResult response;
    std::optional<ShareStateRecord> record{};  // to be written before the response is sent
  };
  /// Handles one share-partition of a request. A read with a new leader epoch fences the earlier leaders.
  Result handle(ShareStateOperation operation, const ShareState& request) const;

  void replay(const ShareStateRecord& record);

  /// No value if the share-partition is not initialized.
  std::optional<ShareState> find(SharePartitionKey key) const;
  /// A snapshot of each share-partition. The log needs no earlier records after them.
  std::vector<ShareStateRecord> snapshots() const;

  friend bool operator==(const ShareStates&, const ShareStates&) = default;
  struct Stored {
    LeaderEpoch leader_epoch;
    Offset start_offset;
    std::map<Offset, ShareStateBatch> batches;  // by last offset
    friend bool operator==(const Stored&, const Stored&) = default;
    FIELDS(leader_epoch, start_offset, batches)
  };
  FIELDS(states_)

 private:
  std::map<SharePartitionKey, Stored> states_;
};

/// Appends `next` to ascending batches. It extends the last batch if that is adjacent and has the same state and count.
void append_merged(std::vector<ShareStateBatch>& batches, const ShareStateBatch& next);

}  // namespace kafkasim::core
