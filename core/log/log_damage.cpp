// Damaged segment files: how they arise, and what a start and a read make of them (R1.34, R1.39, R1.40).
#include <algorithm>
#include <utility>

#include "core/log/log.hpp"

namespace kafkasim::core {
namespace {

// A reader ignores the end of a file if it is not longer than a batch header up to the magic byte.
constexpr std::int64_t kIgnoredTailBytes = 17;

}  // namespace

// Retention deletes the defects of a segment with it.
LogDefects Log::defects() const {
  LogDefects remaining = defects_ ? *defects_ : LogDefects{};
  std::erase_if(remaining, [&](const LogDefect& defect) { return defect.segment < segments_.front().base; });
  return remaining;
}

void Log::set_defects(LogDefects list) {
  defects_ = list.empty() ? SharedValue<LogDefects>{} : SharedValue<LogDefects>{std::move(list)};
}

void Log::add_defect(LogDefect::Kind kind, Offset offset, std::int64_t bytes) {
  LogDefects list = defects();
  const auto precedes = [&](const LogDefect& other) {
    return other.offset < offset || (other.offset == offset && other.kind != LogDefect::Kind::flipped);
  };
  list.insert(std::ranges::partition_point(list, precedes), {kind, segment_base(offset), offset, bytes});
  set_defects(std::move(list));
}

// A segment that ends at `offset` stays as it is.
void Log::drop_defects_from(Offset offset) {
  LogDefects list = defects();
  std::erase_if(list, [&](const LogDefect& defect) {
    const bool in_cut_batch = defect.kind == LogDefect::Kind::flipped && batch_at(defect.offset) == nullptr;
    return defect.segment >= segments_.back().base && (defect.offset >= offset || in_cut_batch);
  });
  set_defects(std::move(list));
}

std::int64_t Log::defect_bytes() const {
  std::int64_t bytes = 0;
  for (const LogDefect& defect : defects()) bytes += defect.bytes;
  return bytes;
}

void Log::cut_bytes(std::int64_t bytes) {
  while (bytes > 0) {
    LogDefects list = defects();
    if (!list.empty() && list.back().bytes > 0 && list.back().offset >= log_end_) {
      const std::int64_t taken = std::min(bytes, list.back().bytes);
      bytes -= taken;
      list.back().bytes -= taken;
      if (list.back().bytes == 0) list.pop_back();
      set_defects(std::move(list));
      continue;
    }
    if (batches_.empty()) return;
    const Offset last = batches_.back().base_offset;
    if (last < log_start_) return truncate_fully(log_start_);
    const std::int64_t remainder = batches_.back().size_bytes - bytes;
    bytes = -remainder;
    truncate_to(last);
    std::erase_if(list, [&](const LogDefect& defect) {
      return defect.offset > last || (defect.offset == last && defect.kind == LogDefect::Kind::flipped);
    });
    set_defects(std::move(list));
    if (remainder > 0) add_defect(LogDefect::Kind::torn, last, remainder);
  }
}

void Log::append_zeros(std::int64_t bytes) { add_defect(LogDefect::Kind::zeros, log_end_, bytes); }

bool Log::flip_byte(Offset offset) {
  const Batch* batch = offset < std::max(log_start_, first_held_) ? nullptr : batch_at(offset);
  if (batch != nullptr) add_defect(LogDefect::Kind::flipped, batch->base_offset, 0);
  return batch != nullptr;
}

bool Log::truncate_at_defect(Offset recovery_point) {
  const Offset first_scanned = segment_base(recovery_point);
  for (const LogDefect& defect : defects()) {
    if (defect.segment < first_scanned) continue;
    if (defect.offset < log_start_) {
      truncate_fully(log_start_);
      return true;
    }
    truncate_to(defect.offset);
    LogDefects kept = defects();
    std::erase_if(kept, [&](const LogDefect& other) { return other.segment >= first_scanned; });
    set_defects(std::move(kept));
    return true;
  }
  return false;
}

// A clean start reads the batch headers of the active segment from its last index entry on, and no checksums.
bool Log::fails_clean_load() const {
  const Segment& active = segments_.back();
  const LogDefects list = defects();
  return std::ranges::any_of(list, [&](const LogDefect& defect) {
    if (defect.kind == LogDefect::Kind::flipped || defect.segment != active.base) return false;
    const std::int64_t following = end_position_ - position_at(defect.offset);
    if (following == 0) return defect.kind == LogDefect::Kind::zeros && defect.bytes > kIgnoredTailBytes;
    return active.offset_entries == 0 || following < active.bytes_since_entry;
  });
}

// A read finds its first batch by scanning from the preceding index entry. Bytes that are no batch therefore hide the
// batches up to the next entry. At the end of a closed segment they hide nothing.
Offset Log::readable_end(Offset from) const {
  for (const LogDefect& defect : defects()) {
    if (defect.offset >= log_end_ || segment_base(defect.offset) != defect.segment) continue;
    if (defect.offset >= from) return defect.offset;
    if (segment_base(from) != defect.segment) continue;
    const std::size_t first = index_of(defect.offset);
    const bool hidden = defect.kind == LogDefect::Kind::flipped
                            ? index_of(from) == first
                            : position_at(from) - position_of(first) <= config_.index_interval_bytes;
    if (hidden) return from;
  }
  return log_end_;
}

bool Log::has_defect_below(Offset end) const {
  const LogDefects list = defects();
  return !list.empty() && list.front().segment < end;
}

}  // namespace kafkasim::core
