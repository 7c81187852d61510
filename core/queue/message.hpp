// The messages that queues store and deliver. The queues in this folder are independent of Kafka's log.
#pragma once

#include <cstdint>

#include "core/base/fields.hpp"
#include "core/base/ids.hpp"

namespace kafkasim::queue {

/// Identifies a consumer of a queue, which has one connection and one channel.
using WorkerId = Id<struct WorkerTag, std::int32_t>;

/// A message has no payload. It consists of its sender, the sender's sequence number, and the message group within
/// which a FIFO queue keeps the order.
struct Message {
  std::int32_t sender = -1;
  std::int64_t number = -1;
  std::int64_t group = -1;  // -1: none
  friend bool operator==(const Message&, const Message&) = default;
  FIELDS(sender, number, group)
};

/// A message that was delivered to a worker.
struct Delivery {
  WorkerId worker{};
  std::int64_t tag = -1;  // the worker acknowledges the message with this tag
  Message message{};
  std::int32_t times = 1;  // the number of deliveries, including this one
  friend bool operator==(const Delivery&, const Delivery&) = default;
  FIELDS(worker, tag, message, times)
};

}  // namespace kafkasim::queue
