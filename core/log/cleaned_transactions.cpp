#include "core/log/cleaned_transactions.hpp"

namespace kafkasim::core {

void CleanedTransactions::begin_range(const std::vector<CompletedTransaction>& aborted, Offset from, Offset to) {
  for (const CompletedTransaction& transaction : aborted)
    if (transaction.marker >= from && transaction.first_offset < to)
      expected_.try_emplace(transaction.first_offset, transaction);
}

void CleanedTransactions::begin_up_to(Offset last) {
  while (!expected_.empty() && expected_.begin()->first <= last) {
    const CompletedTransaction& next = expected_.begin()->second;
    aborted_.try_emplace(next.producer_id, Aborted{next, false});
    expected_.erase(expected_.begin());
  }
}

bool CleanedTransactions::read_data(const Batch& data) {
  begin_up_to(data.last_offset());
  if (!data.transactional) return false;
  if (const auto found = aborted_.find(data.producer_id); found != aborted_.end()) {
    found->second.seen = true;
    return true;
  }
  committed_.insert(data.producer_id);
  return false;
}

bool CleanedTransactions::read_marker(const Batch& marker) {
  begin_up_to(marker.last_offset());
  if (marker.record_count == 0) return true;  // an empty batch, kept for its producer's epoch
  const auto* const contents = marker.contents ? get_if<TransactionMarker>(&*marker.contents) : nullptr;
  if (contents == nullptr || contents->commit) return committed_.erase(marker.producer_id) == 0;
  const auto found = aborted_.find(marker.producer_id);
  if (found == aborted_.end()) return true;
  const Aborted ended = found->second;
  aborted_.erase(found);
  if (ended.seen) kept_.push_back(ended.transaction);
  return !ended.seen;
}

}  // namespace kafkasim::core
