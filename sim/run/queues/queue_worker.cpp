// A consumer of a queue, or an instance of a service. It processes one message at a time.
#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "core/base/invariant.hpp"
#include "sim/run/queues/queue_runtime.hpp"

namespace kafkasim::sim::queues {
namespace {

using Kind = QueueMessage::Kind;

const QueueGroupSpec& spec_of(const World& world, const QueueWorker& worker) {
  return world.scenario().receivers[worker.group];
}

void send_to_server(World& world, const QueueWorker& worker, Kind kind, const queue::Delivery& delivery) {
  const QueueServer& server = world.queues.servers[world.queues.groups[worker.group].server];
  transmit(world, server.host, {kind, worker.host, delivery});
}

Duration processing_time(World& world, QueueWorker& worker, const queue::Message& message) {
  const Duration usual = worker.process.draw_duration(worker.stream.word());
  const QueueGroupSpec& spec = spec_of(world, worker);
  if (!spec.slow.given) return usual;
  const auto sender = static_cast<std::size_t>(message.sender);
  const KeyModel& keys = world.queues.senders[sender].keys;
  RecordIdentity identity{world.scenario().senders[sender].name, message.number,
                          keys.keyed() ? std::optional{keys.text(message.number)} : std::nullopt};
  return attempt_time(world, spec.slow, spec.name, worker.host, std::move(identity), usual);
}

void begin_next(World& world, QueueWorker& worker) {
  if (worker.processing || worker.unprocessed.empty() || world.hosts[worker.host].state != ProcessState::running)
    return;
  worker.processing = true;
  const Duration time = processing_time(world, worker, worker.unprocessed.front().message);
  schedule(world, worker.host, world.now() + time, Step::processed);
}

bool fails(const World& world, const QueueWorker& worker, const queue::Message& message) {
  const std::vector<std::string>& keys = spec_of(world, worker).failing_keys;
  if (keys.empty()) return false;
  const KeyModel& key_model = world.queues.senders[static_cast<std::size_t>(message.sender)].keys;
  return key_model.keyed() && std::ranges::contains(keys, key_model.text(message.number));
}

void fail(World& world, QueueWorker& worker, const queue::Delivery& delivery) {
  ++world.queues.groups[worker.group].failures;
  switch (spec_of(world, worker).on_failure) {
    case OnMessageFailure::reject:
      return send_to_server(world, worker, Kind::reject, delivery);
    case OnMessageFailure::nack:
      return send_to_server(world, worker, Kind::nack, delivery);
    case OnMessageFailure::discard:
      return send_to_server(world, worker, Kind::discard, delivery);
    case OnMessageFailure::keep:
      return;
  }
}

}  // namespace

void on_delivery(World& world, QueueWorker& worker, const QueueMessage& incoming) {
  if (incoming.delivery.worker != worker.connection) return;  // the delivery belongs to a closed connection
  world.queues.groups[worker.group].record_delivery(incoming.delivery.message);
  worker.unprocessed.push_back(incoming.delivery);
  begin_next(world, worker);
}

void on_processed(World& world, QueueWorker& worker) {
  INVARIANT(!worker.unprocessed.empty(), "work ends with the message that it began with");
  worker.processing = false;
  const queue::Delivery delivery = worker.unprocessed.front();
  worker.unprocessed.pop_front();
  if (fails(world, worker, delivery.message)) {
    fail(world, worker, delivery);
  } else {
    world.queues.groups[worker.group].record_processed(delivery.message);
    worker.finished.push_back(delivery);
  }
  const QueueGroupSpec& spec = spec_of(world, worker);
  if (worker.unprocessed.empty() || !spec.confirms_together)
    for (const queue::Delivery& finished : std::exchange(worker.finished, {}))
      send_to_server(world, worker, Kind::ack, finished);
  const QueueServer& server = world.queues.servers[world.queues.groups[worker.group].server];
  const bool pulls =
      holds_alternative<queue::SqsQueue>(server.store) || holds_alternative<queue::RedisServer>(server.store);
  if (pulls && worker.unprocessed.empty() && worker.connection.known())
    send_to_server(world, worker, Kind::receive, {.worker = worker.connection});
  begin_next(world, worker);
}

void lose_connection(World& world, QueueWorker& worker) {
  worker.connection = {};
  const QueueServer& server = world.queues.servers[world.queues.groups[worker.group].server];
  if (!holds_alternative<queue::RabbitQueue>(server.store)) return;
  // Delivery tags belong to the channel (RQ-7). The worker finishes its current message, and the queue ignores the ack.
  if (worker.unprocessed.size() > 1) worker.unprocessed.resize(1);
  worker.finished.clear();
}

}  // namespace kafkasim::sim::queues
