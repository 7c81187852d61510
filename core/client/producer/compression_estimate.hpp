// The Java producer's estimate of the compression ratio, which decides when a compressed batch is full (P-22).
#pragma once

#include <algorithm>
#include <cstdint>

#include "core/base/fields.hpp"

namespace kafkasim::core {

/// The estimate for one topic. A ratio is the compressed size of the records over their uncompressed size.
class CompressionEstimate {
 public:
  static constexpr std::int32_t kOne = 1'000'000;  // ratios are in millionths

  /// The factor with which a new batch counts its records. It has a margin of 5 %.
  std::int32_t factor() const { return ratio_ + ratio_ / 20; }
  /// The estimate falls slowly and rises at once.
  void observe(std::int32_t ratio) {
    if (ratio < ratio_)
      ratio_ = std::max(ratio_ - kOne / 200, ratio);
    else if (ratio > ratio_)
      ratio_ = std::max(ratio_ + kOne / 20, ratio);
  }
  /// The broker has rejected a batch with this ratio as too large.
  void reset(std::int32_t ratio) { ratio_ = std::max(kOne, ratio); }

  friend bool operator==(const CompressionEstimate&, const CompressionEstimate&) = default;
  FIELDS(ratio_)

 private:
  std::int32_t ratio_ = kOne;
};

}  // namespace kafkasim::core
