// The records that a share consumer has acquired, from the fetch response to their acknowledgement (R5.72).
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/id_map.hpp"
#include "core/protocol/effects.hpp"

namespace kafkasim::core::share {

using AcknowledgementsByPartition = IdMap<TopicPartition, std::vector<AcknowledgementBatch>>;
/// Only the broker that has delivered a record can take its acknowledgement.
using Acknowledgements = IdMap<NodeId, AcknowledgementsByPartition>;

/// Adds `batch` to ascending batches. It replaces earlier acknowledgements of the same offsets.
void add_acknowledgement(std::vector<AcknowledgementBatch>& batches, const AcknowledgementBatch& batch);

class HeldRecords {
 public:
  /// Puts the acquired records of a response into the buffer.
  void add_fetched(NodeId node, const ShareFetchResponse::Partition& fetched);
  /// Takes records from the buffer until `max_records` is reached and a batch of the log ends. They are then in flight.
  /// Offsets without a record are acknowledged as gaps.
  void collect(std::int32_t max_records);

  /// Returns false, and changes nothing, unless all the records are in flight.
  bool acknowledge(TopicPartition partition, Offset first, std::int32_t count, AcknowledgeType type);
  void accept_all();
  /// The acknowledged records are no longer in flight. Those with RENEW wait for on_completed().
  Acknowledgements take_acknowledgements();
  void on_completed(const ShareAcknowledgementsCompleted& completed);
  /// Puts the records in flight again whose renewal has succeeded.
  void take_renewed();

  bool has_unacknowledged() const { return !unacknowledged_.empty(); }
  bool has_renewals() const { return !renewing_.empty() || !renewed_.empty(); }
  bool empty() const { return buffer_.empty() && !has_unacknowledged() && acknowledged_.empty() && !has_renewals(); }
  /// By partition and offset.
  std::vector<PolledRecords> unacknowledged() const;
  std::vector<PayloadId> payloads() const;

  /// Consecutive offsets. For a gap, `records.batch` is null.
  struct Run {
    NodeId node;
    PolledRecords records;
    AcknowledgeType type = AcknowledgeType::accept;  // only in acknowledged_
    friend bool operator==(const Run&, const Run&) = default;
    FIELDS(node, records, type)
  };
  using Runs = std::map<std::pair<TopicPartition, Offset>, Run>;
  friend bool operator==(const HeldRecords&, const HeldRecords&) = default;
  FIELDS(buffer_, unacknowledged_, acknowledged_, renewing_, renewed_)

 private:
  std::deque<Run> buffer_;
  Runs unacknowledged_, acknowledged_;  // together, the records in flight
  Runs renewing_, renewed_;
};

}  // namespace kafkasim::core::share
