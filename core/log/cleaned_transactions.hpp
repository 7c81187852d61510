// Tracks transactions while the cleaner reads a log. Records of aborted transactions can be removed, and so can a
// marker whose transaction has no batches left (CleanedTransactionMetadata; R1.28).
#pragma once

#include <map>
#include <set>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/id_map.hpp"
#include "core/base/ids.hpp"
#include "core/log/producer_state.hpp"
#include "core/protocol/batch.hpp"

namespace kafkasim::core {

/// The cleaner must pass it all batches of the log in order, including the markers.
class CleanedTransactions {
 public:
  /// Announces that the batches of [from, to) come next. `aborted` is the log's transaction index, ordered by marker.
  void begin_range(const std::vector<CompletedTransaction>& aborted, Offset from, Offset to);
  /// Takes the next batch, which holds data. Returns true if its transaction was aborted.
  bool read_data(const Batch& data);
  /// Takes the next batch, which is a marker. Returns true if no batch of its transaction is left.
  bool read_marker(const Batch& marker);
  /// Returns the aborted transactions that still had a batch and whose markers were read since the last call. They must
  /// stay in the transaction index for read_committed consumers.
  std::vector<CompletedTransaction> take_kept() { return std::exchange(kept_, {}); }

  friend bool operator==(const CleanedTransactions&, const CleanedTransactions&) = default;
  FIELDS(expected_, aborted_, committed_, kept_)

 private:
  struct Aborted {
    CompletedTransaction transaction;
    bool seen = false;  // a batch of the transaction was read
    friend bool operator==(const Aborted&, const Aborted&) = default;
    FIELDS(transaction, seen)
  };
  /// Moves the transactions that begin at or below `last` from `expected_` to `aborted_`.
  void begin_up_to(Offset last);

  std::map<Offset, CompletedTransaction> expected_;  // aborted transactions that have not begun yet, by first offset
  IdMap<ProducerId, Aborted> aborted_;               // aborted transactions whose marker is still ahead
  std::set<ProducerId> committed_;                   // other transactions whose marker is still ahead
  std::vector<CompletedTransaction> kept_;
};

}  // namespace kafkasim::core
