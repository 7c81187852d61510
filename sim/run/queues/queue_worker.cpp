// A consumer of a queue, or an instance of a service: one message after the other.
#include <algorithm>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "core/base/invariant.hpp"
#include "sim/run/queues/queue_steps.hpp"

namespace kafkasim::sim::queues {
namespace {

using Kind = QueueMail::Kind;

const QueueGroupSpec& spec_of(const World& world, const QueueWorker& worker) {
  return world.scenario().receivers[worker.group];
}

void answer(World& world, const QueueWorker& worker, Kind kind, const queue::Delivery& delivery) {
  const QueueServer& server = world.queues.servers[world.queues.groups[worker.group].server];
  post(world, server.host, {kind, worker.host, delivery});
}

void begin_next(World& world, QueueWorker& worker) {
  if (worker.works || worker.hands.empty() || world.hosts[worker.host].state != ProcessState::running) return;
  worker.works = true;
  schedule(world, worker.host, world.now() + worker.process.draw_duration(worker.stream.word()), Step::work);
}

bool fails(const World& world, const QueueWorker& worker, const queue::Message& message) {
  const std::vector<std::string>& keys = spec_of(world, worker).failing_keys;
  if (keys.empty()) return false;
  const KeyModel& of = world.queues.senders[static_cast<std::size_t>(message.sender)].keys;
  return of.keyed() && std::find(keys.begin(), keys.end(), of.text(message.number)) != keys.end();
}

void fail(World& world, QueueWorker& worker, const queue::Delivery& delivery) {
  ++world.queues.groups[worker.group].failures;
  switch (spec_of(world, worker).on_failure) {
    case OnMessageFailure::reject:
      return answer(world, worker, Kind::reject, delivery);
    case OnMessageFailure::nack:
      return answer(world, worker, Kind::nack, delivery);
    case OnMessageFailure::discard:
      return answer(world, worker, Kind::discard, delivery);
    case OnMessageFailure::keep:
      return;
  }
}

}  // namespace

void take_in(World& world, QueueWorker& worker, const QueueMail& mail) {
  if (mail.delivery.worker != worker.link) return;  // of a connection that is gone
  world.queues.groups[worker.group].hand(mail.delivery.message);
  worker.hands.push_back(mail.delivery);
  begin_next(world, worker);
}

void finish_work(World& world, QueueWorker& worker) {
  INVARIANT(!worker.hands.empty(), "work ends with the message that it began with");
  worker.works = false;
  const queue::Delivery delivery = worker.hands.front();
  worker.hands.pop_front();
  if (fails(world, worker, delivery.message)) {
    fail(world, worker, delivery);
  } else {
    world.queues.groups[worker.group].finish(delivery.message);
    worker.finished.push_back(delivery);
  }
  const QueueGroupSpec& spec = spec_of(world, worker);
  if (worker.hands.empty() || !spec.confirms_together)
    for (const queue::Delivery& one : std::exchange(worker.finished, {})) answer(world, worker, Kind::done, one);
  const QueueServer& server = world.queues.servers[world.queues.groups[worker.group].server];
  const bool asks =
      std::holds_alternative<queue::SqsQueue>(server.store) || std::holds_alternative<queue::RedisServer>(server.store);
  if (asks && worker.hands.empty() && worker.link.known()) answer(world, worker, Kind::ask, {.worker = worker.link});
  begin_next(world, worker);
}

void lose_connection(World& world, QueueWorker& worker) {
  worker.link = {};
  const QueueServer& server = world.queues.servers[world.queues.groups[worker.group].server];
  if (!std::holds_alternative<queue::RabbitQueue>(server.store)) return;
  // Delivery tags belong to the channel (RQ-7). The worker finishes its current message, and the queue ignores the ack.
  if (worker.hands.size() > 1) worker.hands.resize(1);
  worker.finished.clear();
}

}  // namespace kafkasim::sim::queues
