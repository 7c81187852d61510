// What waits in a broker's purgatories (R2.12, R2.40), and what it keeps of the fetches of followers.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/error_code.hpp"
#include "core/base/fields.hpp"
#include "core/base/small_vector.hpp"
#include "core/broker/replica/fetched_partitions.hpp"
#include "core/broker/replica/purgatory.hpp"
#include "core/protocol/batch.hpp"
#include "core/protocol/data_messages.hpp"
#include "core/protocol/effects.hpp"

namespace kafkasim::core {

/// A produce with acks=all whose records are in the leader's log (DelayedProduce).
struct ParkedProduce {
  struct Part {
    TopicPartition partition;
    Offset required_offset;  // satisfied when the high watermark gets there
    Offset base_offset;
    Offset log_start_offset;
    ErrorCode error = ErrorCode::NONE;  // final once done
    OffsetRunsPtr record_errors{};
    bool done = false;
    friend bool operator==(const Part&, const Part&) = default;
    FIELDS(partition, required_offset, base_offset, log_start_offset, error, record_errors, done)
  };
  /// WriteTxnMarkers waits like a produce: whose markers the next `count` partitions are.
  struct Marked {
    ProducerId producer_id;
    std::size_t count = 0;
    friend bool operator==(const Marked&, const Marked&) = default;
    FIELDS(producer_id, count)
  };
  RequestToken token;
  Instant deadline = kNever;
  SmallVector<Part, 1> partitions;
  std::vector<Marked> markers{};

  bool complete() const {
    for (const Part& part : partitions) {
      if (!part.done) return false;
    }
    return true;
  }
  friend bool operator==(const ParkedProduce&, const ParkedProduce&) = default;
  FIELDS(token, deadline, partitions, markers)
};

/// A fetch that found too little (DelayedFetch).
struct ParkedFetch {
  RequestToken token;
  Instant deadline = kNever;
  BrokerId replica_id;  // unknown = a consumer
  std::int32_t min_bytes = 1;
  std::int64_t max_bytes = 0;
  bool read_committed = false;
  FetchedPartitions partitions;
  /// First offsets of the segments in which they began to wait; only kept when that matters (min_bytes above 1).
  std::vector<Offset> segments{};
  SharedValue<std::string> rack_id{};  // of a consumer

  friend bool operator==(const ParkedFetch&, const ParkedFetch&) = default;
  FIELDS(token, deadline, replica_id, min_bytes, max_bytes, read_committed, partitions, segments, rack_id)
};

/// One connection's fetches as a follower (an incremental fetch session, KIP-227). A partition is quiet if the leader
/// had nothing to tell, and neither the partition nor the follower's request for it has changed since. Fetches skip
/// quiet partitions. The leader records the last skipped fetch when the partition stops being quiet.
struct FetchSession {
  std::uint32_t connection = 0;
  BrokerId replica{};
  BrokerEpoch epoch{};
  TopicIncarnations incarnations{};
  Instant fetched{};  // the last time
  FetchedPartitions partitions{};
  std::vector<std::uint8_t> quiet{};  // for each of `partitions`: 1 if it is quiet, else 0
  PartitionMask mask{};               // of the quiet ones, and of some that were: most of the others need no search

  void set_quiet(std::size_t index) {
    quiet[index] = 1;
    mask.add(partitions[index].partition);
  }
  /// The first index from `index` on whose partition is not quiet, or the number of partitions.
  std::size_t skip_quiet(std::size_t index) const {
    while (index < quiet.size() && quiet[index] != 0) ++index;
    return index;
  }

  friend bool operator==(const FetchSession&, const FetchSession&) = default;
  FIELDS(connection, replica, epoch, incarnations, fetched, partitions, quiet)
  NOT_STATE(mask)  // of the partitions
};

/// A DeleteRecords whose followers still have what is gone at the leader (DelayedDeleteRecords).
struct ParkedDelete {
  struct Part {
    TopicPartition partition;
    Offset up_to;  // satisfied when every log start gets there
    friend bool operator==(const Part&, const Part&) = default;
    FIELDS(partition, up_to)
  };
  RequestToken token;
  Instant deadline = kNever;
  std::vector<Part> partitions;  // one

  friend bool operator==(const ParkedDelete&, const ParkedDelete&) = default;
  FIELDS(token, deadline, partitions)
};

}  // namespace kafkasim::core
