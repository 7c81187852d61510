#include "core/share/share_state.hpp"

#include <algorithm>
#include <tuple>

namespace kafkasim::core {
namespace {

using StoredBatches = std::map<Offset, ShareStateBatch>;

// Makes `offset` the first offset of a batch, if a batch contains it.
void split_stored(StoredBatches& batches, Offset offset) {
  const auto found = batches.lower_bound(offset);
  if (found == batches.end() || found->second.first >= offset) return;
  ShareStateBatch before = found->second;
  before.last = offset - 1;
  found->second.first = offset;
  batches.emplace(before.last, before);
}

// Writes can arrive out of order, so the higher delivery count wins, and then the later state.
void merge_stored(StoredBatches& batches, const ShareStateBatch& update) {
  split_stored(batches, update.first);
  split_stored(batches, update.last + 1);
  for (Offset next = update.first; next <= update.last;) {
    const auto found = batches.lower_bound(next);
    ShareStateBatch part = update;
    part.first = next;
    if (found == batches.end() || found->second.first > next) {
      if (found != batches.end()) part.last = std::min(update.last, found->second.first - 1);
      batches.emplace(part.last, part);
    } else {
      ShareStateBatch& old = found->second;
      part.last = old.last;
      if (std::tie(old.delivery_count, old.state) < std::tie(part.delivery_count, part.state)) old = part;
    }
    next = part.last + 1;
  }
}

ShareState state_of(SharePartitionKey key, const ShareStates::Stored& stored) {
  ShareState state{key, stored.leader_epoch, stored.start_offset};
  for (const auto& [last, batch] : stored.batches) append_merged(state.batches, batch);
  return state;
}

}  // namespace

void append_merged(std::vector<ShareStateBatch>& batches, const ShareStateBatch& next) {
  if (!batches.empty() && batches.back().last + 1 == next.first && batches.back().state == next.state &&
      batches.back().delivery_count == next.delivery_count)
    batches.back().last = next.last;
  else
    batches.push_back(next);
}

ShareStates::Result ShareStates::handle(ShareStateOperation operation, const ShareState& request) const {
  const auto found = states_.find(request.key);
  if (operation == ShareStateOperation::initialize)
    return found == states_.end() ? Result{{}, ShareStateRecord{{request.key, LeaderEpoch{0}}, true}} : Result{};
  if (found == states_.end()) return {{ErrorCode::INVALID_REQUEST}};
  const Stored& stored = found->second;
  if (request.leader_epoch < stored.leader_epoch) return {{ErrorCode::FENCED_LEADER_EPOCH}};
  if (operation == ShareStateOperation::write) return {{}, ShareStateRecord{request}};
  Result result{{ErrorCode::NONE, state_of(request.key, stored)}};
  if (request.leader_epoch > stored.leader_epoch) result.record = ShareStateRecord{{request.key, request.leader_epoch}};
  return result;
}

void ShareStates::replay(const ShareStateRecord& record) {
  Stored& stored = states_[record.state.key];
  if (record.snapshot) stored = {};
  stored.leader_epoch = std::max(stored.leader_epoch, record.state.leader_epoch);
  stored.start_offset = std::max(stored.start_offset, record.state.start_offset);
  for (const ShareStateBatch& batch : record.state.batches) merge_stored(stored.batches, batch);
  split_stored(stored.batches, stored.start_offset);
  stored.batches.erase(stored.batches.begin(), stored.batches.lower_bound(stored.start_offset));
}

std::optional<ShareState> ShareStates::find(SharePartitionKey key) const {
  const auto found = states_.find(key);
  if (found == states_.end()) return std::nullopt;
  return state_of(key, found->second);
}

std::vector<ShareStateRecord> ShareStates::snapshots() const {
  std::vector<ShareStateRecord> records;
  records.reserve(states_.size());
  for (const auto& [key, stored] : states_) records.push_back({state_of(key, stored), true});
  return records;
}

}  // namespace kafkasim::core
