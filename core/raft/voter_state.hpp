// The plain data of one voter of the controller quorum: what its disk keeps, and what it reports about itself.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/base/shared_value.hpp"
#include "core/protocol/quorum_messages.hpp"
#include "core/protocol/quorum_notes.hpp"

namespace kafkasim::core {

/// The content of Kafka's file quorum-state. A voter writes it before it sends a message that depends on it.
struct ElectionState {
  std::int32_t epoch = 0;
  BrokerId leader{};     // of this epoch, if the voter knows it
  BrokerId voted_for{};  // in this epoch
  friend bool operator==(const ElectionState&, const ElectionState&) = default;
  FIELDS(epoch, leader, voted_for)
};

/// What a voter's disk keeps. It is empty for a single controller.
struct VoterDisk {
  ElectionState election{};
  SharedValue<MetadataImage> snapshot{};  // the metadata at time 0; its records have kFirstQuorumEpoch
  std::vector<QuorumEntry> entries{};     // follow the snapshot; the last ones may be uncommitted
  friend bool operator==(const VoterDisk&, const VoterDisk&) = default;
  FIELDS(election, snapshot, entries)
};

/// A voter's own view of the quorum.
struct VoterStatus {
  QuorumRole role = QuorumRole::leader;
  ElectionState election{};
  std::int64_t log_end = 0;
  std::int64_t high_watermark = 0;    // the end of the records that it knows to be committed
  std::vector<LogPosition> epochs{};  // the end of each epoch in its log, in ascending order
};

}  // namespace kafkasim::core
