// Helpers for the queue tests: they build messages and format deliveries as text.
#pragma once

#include <string>
#include <vector>

#include "core/queue/message.hpp"

namespace kafkasim::queue {

/// The message with this number from sender 0.
inline Message order(std::int64_t number, std::int64_t group = -1) {
  return {.sender = 0, .number = number, .group = group};
}

/// Formats deliveries as "worker:number", such as "1:0 2:1 1:2*". A star marks a redelivery.
inline std::string text(const std::vector<Delivery>& deliveries) {
  std::string result;
  for (const Delivery& delivery : deliveries)
    result += (result.empty() ? "" : " ") + std::to_string(delivery.worker.value()) + ":" +
              std::to_string(delivery.message.number) + (delivery.times > 1 ? "*" : "");
  return result;
}

}  // namespace kafkasim::queue
