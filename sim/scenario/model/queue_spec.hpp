// Messaging systems other than Kafka (RabbitMQ, SQS, Redis streams and direct calls), and their clients.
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
#include "sim/scenario/model/processing_spec.hpp"
#include "sim/scenario/model/traffic_spec.hpp"
#include "sim/scenario/model/values.hpp"

namespace kafkasim::sim {

/// `classic` and `quorum` are RabbitMQ queues. A `service` is called directly and stores nothing.
enum class QueueKind : std::uint8_t { classic, quorum, sqs, redis, service };

/// Whether consumers poll for messages. The other kinds push messages to their consumers.
constexpr bool is_pull_based(QueueKind kind) { return kind == QueueKind::sqs || kind == QueueKind::redis; }
/// Whether the queue runs on a simulated machine that faults can target. For a replicated queue, that is the leader.
constexpr bool has_machine(QueueKind kind) { return kind != QueueKind::sqs && kind != QueueKind::service; }

struct QueueSpec {
  std::string name;
  QueueKind kind = QueueKind::classic;
  queue::RabbitSettings rabbit;
  queue::SqsSettings sqs;
  queue::RedisPersistence persistence = queue::RedisPersistence::snapshots;
  Duration last_save{};  // Redis: the age of the latest snapshot when the run starts
  queue::CallSettings call;
  Place place;
};

/// A producer with `queue:`. It sends every message to each of its queues (RQ-1).
struct SenderSpec {
  std::string name;
  std::vector<std::string> queues;
  RateSpec rate;
  std::int64_t burst = 1;
  std::optional<Duration> phase;  // as in ProducerSpec
  std::optional<std::int64_t> count;
  DurationRange start{};
  bool manual_start = false;
  std::optional<Duration> stop;
  KeySpec key;
  Place place;
};

/// The reaction of a consumer to a message that it fails to process. `keep` neither acknowledges nor returns it.
enum class OnMessageFailure : std::uint8_t { reject, nack, discard, keep };

/// A group of consumers with `queue:`. The consumers of one queue, or of one Redis group, share its messages.
struct QueueGroupSpec {
  std::string name;
  std::string queue;
  int members = 1;
  DistributionSpec process;               // processing time per message
  std::optional<std::int32_t> prefetch;   // limit of unacknowledged messages, or of messages per receive call
  bool confirms_together = false;         // acknowledges all received messages after processing the last one
  bool from_start = true;                 // Redis: the group is created at 0, not at $
  std::optional<Duration> claim;          // Redis: claims entries that have been pending for this long
  std::vector<std::string> failing_keys;  // the keys of the messages whose processing fails
  SlowRecordSpec slow;
  OnMessageFailure on_failure = OnMessageFailure::reject;
  DurationRange start{};
  bool manual_start = false;
  std::optional<Duration> stop;
  Place place;
};

}  // namespace kafkasim::sim
