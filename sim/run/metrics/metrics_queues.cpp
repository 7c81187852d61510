// Metrics of queues, services and their clients. They share the names of Kafka's metrics that have the same meaning.
#include <algorithm>

#include "sim/run/metrics/metric_table.hpp"
#include "sim/run/queues/queue_runtime.hpp"
#include "sim/run/world/queue_state.hpp"

namespace kafkasim::sim {
namespace {

const QueueSender& sender_of(const Asked& asked) {
  return asked.view.queues().senders[static_cast<std::size_t>(*asked.subject.number)];
}
const QueueGroup& receivers_of(const Asked& asked) {
  return asked.view.queues().groups[static_cast<std::size_t>(*asked.subject.number)];
}

template <std::int64_t QueueSender::*member>
Value sender_counter(const Asked& asked) {
  return Value::integer(sender_of(asked).*member);
}
Value indeterminate_messages(const Asked& asked) {
  const QueueSender& sender = sender_of(asked);
  return Value::integer(sender.sent - sender.acked - sender.failed);
}
Value longest_gap(const Asked& asked) {
  const QueueSender& sender = sender_of(asked);
  const Duration open = sender.open.empty() ? Duration{} : asked.view.now() - sender.waiting_since;
  return Value::duration(std::max(sender.gap, open));
}

template <std::int64_t QueueGroup::*member>
Value group_counter(const Asked& asked) {
  return Value::integer(receivers_of(asked).*member);
}
Value unprocessed_messages(const Asked& asked) {
  std::int64_t total = 0;
  for (const QueueWorker& worker : asked.view.queues().workers)
    if (static_cast<std::int64_t>(worker.group) == *asked.subject.number) total += std::ssize(worker.unprocessed);
  return Value::integer(total);
}
Value unread_messages(const Asked& asked) {
  const QueueSystems& systems = asked.view.queues();
  const auto group = static_cast<std::size_t>(*asked.subject.number);
  return Value::integer(queues::waiting_in(systems.servers[systems.groups[group].server], group, asked.view.now()));
}
Value deliveries_of_key(const Asked& asked) {
  std::int64_t total = 0;
  for (const auto& [key, messages] : receivers_of(asked).keys) {
    const KeySpec& keys = asked.view.scenario().senders[static_cast<std::size_t>(key.first)].key;
    const std::string text = keys.kind == KeySpec::Kind::constant ? keys.constant : "k" + std::to_string(key.second);
    if (key.second >= 0 && text == asked.subject.word) total += messages.deliveries;
  }
  return Value::integer(total);
}

const QueueServer& server_of(const Asked& asked) {
  return asked.view.queues().servers[static_cast<std::size_t>(*asked.subject.number)];
}
Value messages(const Asked& asked) { return Value::integer(queues::messages_in(server_of(asked), asked.view.now())); }
Value dead_letters(const Asked& asked) {
  return Value::integer(static_cast<std::int64_t>(server_of(asked).dead_lettered));
}

constexpr Domains kSenders = domain::producers;
constexpr Domains kReceivers = domain::consumers;

constexpr Name kQueueMetrics[] = {
    {"sent", "sender", Measure::counter, Dimension::count, kSenders,
     "The number of messages that the producer sent to queues, or of direct calls that it made.",
     sender_counter<&QueueSender::sent>},
    {"acked", "sender", Measure::counter, Dimension::count, kSenders,
     "The number of messages that all of the producer's queues acknowledged, or of direct calls that succeeded.",
     sender_counter<&QueueSender::acked>},
    {"failed", "sender", Measure::counter, Dimension::count, kSenders,
     "The number of messages or direct calls that were rejected.", sender_counter<&QueueSender::failed>},
    {"indeterminate", "sender", Measure::state, Dimension::count, kSenders,
     "The number of messages or direct calls that were sent and were neither acknowledged nor rejected.",
     indeterminate_messages},
    {"lost", "sender", Measure::counter, Dimension::count, kSenders,
     "The number of acknowledged messages that a queue lost in a crash or power loss. A message counts once for "
     "each queue that lost it.",
     sender_counter<&QueueSender::lost>},
    {"gap", "sender", Measure::statistic, Dimension::duration, kSenders,
     "The longest write outage: a time in which the producer waited for an acknowledgement and received none.",
     longest_gap},
    {"delivered", "receivers", Measure::counter, Dimension::count, kReceivers,
     "The number of messages delivered to the consumers, including redeliveries.",
     group_counter<&QueueGroup::delivered>},
    {"redelivered", "receivers", Measure::counter, Dimension::count, kReceivers,
     "The number of deliveries of a message that one of the consumers had already received.",
     group_counter<&QueueGroup::redelivered>},
    {"processed", "receivers", Measure::counter, Dimension::count, kReceivers,
     "The number of messages that the consumers finished processing, including reprocessed messages.",
     group_counter<&QueueGroup::processed>},
    {"processed_again", "receivers", Measure::counter, Dimension::count, kReceivers,
     "The number of times that the consumers processed a message that they had already processed.",
     group_counter<&QueueGroup::processed_again>},
    {"processed_out_of_order", "receivers", Measure::counter, Dimension::count, kReceivers,
     "The number of messages that were processed after a later message with the same producer and key. Messages "
     "without a key count as one key.",
     group_counter<&QueueGroup::overtaken>},
    {"failures", "receivers", Measure::counter, Dimension::count, kReceivers,
     "The number of failed attempts to process a message (see `on.failure`).", group_counter<&QueueGroup::failures>},
    {"deliveries", "receivers, word", Measure::counter, Dimension::count, kReceivers,
     "The number of deliveries of messages with this key, including redeliveries.", deliveries_of_key},
    {"in_hand", "receivers", Measure::state, Dimension::count, kReceivers,
     "The number of messages that the consumers have received and not finished processing.", unprocessed_messages},
    {"unread", "receivers", Measure::state, Dimension::count, kReceivers,
     "The number of messages that the queue still has for the consumers. For RabbitMQ and SQS, it includes "
     "delivered but unacknowledged messages. For a Redis stream, it counts only undelivered entries.",
     unread_messages},
    {"messages", "queue", Measure::state, Dimension::count, kSenders | kReceivers,
     "The number of messages that the queue stores, including delivered but unacknowledged ones. For a Redis "
     "stream, it is the length of the stream.",
     messages},
    {"dead_lettered", "queue", Measure::counter, Dimension::count, kReceivers,
     "The number of messages that the queue has dead-lettered.", dead_letters},
};

}  // namespace

std::span<const Name> queue_names() { return kQueueMetrics; }

}  // namespace kafkasim::sim
