#include "sim/run/world/offset_syncs.hpp"

#include <algorithm>

namespace kafkasim::sim {
namespace {

constexpr std::size_t kSyncSlots = 64;

// Whether `older` is recent enough for the slot after that of `newer`.
bool may_follow(OffsetPair newer, OffsetPair older, std::size_t newer_slot) {
  return newer.source - older.source <= std::int64_t{1} << newer_slot;
}

// Whether two syncs are equal, or far enough apart to be worth two slots.
bool are_spaced(OffsetPair newer, OffsetPair older, std::size_t newer_slot) {
  return newer == older || newer.source - older.source >= std::int64_t{1} << (std::max<std::size_t>(newer_slot, 2) - 2);
}

}  // namespace

void OffsetSyncs::add(OffsetPair sync) {
  if (slots_.empty() || sync.source < slots_.front().source) return slots_.assign(kSyncSlots, sync);
  const std::vector<OffsetPair> before = slots_;
  slots_.front() = sync;
  // A slot whose sync has become too old takes a displaced sync that fits, or else repeats its newer neighbour.
  std::size_t displaced = 0;
  for (std::size_t slot = 1; slot < kSyncSlots && !may_follow(slots_[slot - 1], slots_[slot], slot - 1); ++slot) {
    const OffsetPair newer = slots_[slot - 1];
    slots_[slot] = newer;
    for (bool searching = true; searching;) {
      const OffsetPair offer = before[displaced];
      const bool spaced = are_spaced(newer, offer, slot - 1);
      const bool fits = spaced && may_follow(newer, offer, slot - 1) &&
                        (slot + 1 == kSyncSlots || are_spaced(offer, before[slot + 1], slot));
      const bool useless = !spaced || (displaced + 1 < kSyncSlots && offer == before[displaced + 1]);
      if (fits) slots_[slot] = offer;
      if (fits || useless) ++displaced;
      searching = useless && displaced < slot;
    }
  }
}

std::optional<std::int64_t> OffsetSyncs::translate(std::int64_t source) const {
  for (const OffsetPair& sync : slots_)
    if (sync.source <= source) return sync.target + (sync.source < source ? 1 : 0);
  return std::nullopt;
}

}  // namespace kafkasim::sim
