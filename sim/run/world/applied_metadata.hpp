// How far the brokers have applied the KRaft metadata log. View::served_metadata() reads it.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/ids.hpp"

namespace kafkasim::sim {

struct AppliedMetadata {
  std::int64_t end = 0;  ///< The highest MetadataImage::end that any broker process has had.
  /// The fencings that no broker has applied: the fenced broker, and MetadataImage::end after the record.
  std::vector<std::pair<BrokerId, std::int64_t>> missed_fencings;

  /// A broker has applied the log up to `image_end`.
  void advance(std::int64_t image_end) {
    if (image_end <= end) return;
    end = image_end;
    std::erase_if(missed_fencings, [this](const auto& fencing) { return fencing.second <= end; });
  }

  friend bool operator==(const AppliedMetadata&, const AppliedMetadata&) = default;
  FIELDS(end, missed_fencings)
};

}  // namespace kafkasim::sim
