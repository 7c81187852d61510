// Queues and services beside the topics, and the producers and consumers that use them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/time.hpp"
#include "core/queue/direct_call.hpp"
#include "core/queue/rabbit_queue.hpp"
#include "core/queue/redis_server.hpp"
#include "core/queue/sqs_queue.hpp"
#include "sim/scenario/model/traffic_spec.hpp"
#include "sim/scenario/model/values.hpp"

namespace kafkasim::sim {

/// service: called directly, nothing is stored.
enum class QueueKind : std::uint8_t { classic, quorum, sqs, redis, service };

/// Its consumers ask for messages; the others get them pushed.
constexpr bool is_asked(QueueKind kind) { return kind == QueueKind::sqs || kind == QueueKind::redis; }
/// It lives on one machine, which can be struck, or on several of which one leads.
constexpr bool has_machine(QueueKind kind) { return kind != QueueKind::sqs && kind != QueueKind::service; }

struct QueueSpec {
  std::string name;
  QueueKind kind = QueueKind::classic;
  queue::RabbitSettings rabbit;
  queue::SqsSettings sqs;
  queue::RedisSaving saving = queue::RedisSaving::snapshots;
  Duration last_save{};  // Redis: how long before the start its last snapshot was taken
  queue::CallSettings call;
  Place place;
};

/// A producer with `queue:`: each of its queues gets every message (RQ-1).
struct SenderSpec {
  std::string name;
  std::vector<std::string> queues;
  RateSpec rate;
  std::int64_t burst = 1;
  std::optional<std::int64_t> count;
  DurationRange start{};
  bool manual_start = false;
  std::optional<Duration> stop;
  KeySpec key;
  Place place;
};

/// What a consumer does with a message that it cannot work through. keep: it neither confirms it nor gives it back.
enum class OnMessageFailure : std::uint8_t { reject, nack, discard, keep };

/// Consumers with `queue:`. Those of one Redis group, or of one queue, share its messages.
struct QueueGroupSpec {
  std::string name;
  std::string queue;
  int members = 1;
  DistributionSpec process;               // per message
  std::optional<std::int32_t> prefetch;   // in hand at most, or asked for at a time
  bool confirms_together = false;         // all it has in hand, when the last one is done
  bool from_start = true;                 // Redis: its group is created at 0, not at $
  std::optional<Duration> claim;          // Redis: takes over what others have held for so long
  std::vector<std::string> failing_keys;  // messages that it cannot work through
  OnMessageFailure on_failure = OnMessageFailure::reject;
  DurationRange start{};
  bool manual_start = false;
  std::optional<Duration> stop;
  Place place;
};

}  // namespace kafkasim::sim
