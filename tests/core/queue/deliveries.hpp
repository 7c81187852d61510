// Helpers for the queue tests: they build messages and format deliveries as text.
#pragma once

#include <string>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/queue/message.hpp"

namespace kafkasim::queue {

/// The message with this number from sender 0.
inline Message order(std::int64_t number, std::int64_t group = -1) {
  return {.sender = 0, .number = number, .group = group};
}

/// Formats deliveries as "worker:number", such as "1:0 2:1 1:2*". A star marks a redelivery.
inline std::string text(const std::vector<Delivery>& deliveries) {
  std::vector<std::string> texts;
  for (const Delivery& delivery : deliveries)
    texts.push_back(
        fmt::format("{}:{}{}", delivery.worker.value(), delivery.message.number, delivery.times > 1 ? "*" : ""));
  return fmt::to_string(fmt::join(texts, " "));
}

}  // namespace kafkasim::queue
