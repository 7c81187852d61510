#include "sim/run/history/deliveries/application_deliveries.hpp"

#include <algorithm>

namespace kafkasim::sim {

void ApplicationDeliveries::follow_process(HostIndex member, bool runs) {
  if (!std::ranges::contains(members, member)) return;
  std::erase(running, member);
  if (!runs) return;
  running.push_back(member);
  has_started = true;
  for (auto& [tp, own] : records) {
    for (const auto& [from, to] : own.while_stopped.intervals()) own.missed.insert(from, to);
    own.while_stopped = {};
  }
}

void ApplicationDeliveries::add(HostIndex member, TopicPartition tp, const RecordSpan& span, Instant now) {
  const auto lacks = [](const auto& list, auto item) { return !std::ranges::contains(list, item); };
  if (!has_started || lacks(topics, tp.topic)) return;
  Records& own = records[id_scheme(span.id) == IdScheme::number ? TopicPartition{} : tp];
  if (!lacks(members, member)) {
    own.received.insert(span.id, span.end_id());
    own.missed.erase(span.id, span.end_id());
    return;
  }
  each_gap(own.received, span.id, span.end_id(), [&](RecordId from, RecordId to) {
    (running.empty() ? own.while_stopped : own.missed).insert(from, to);
    if (lacks(partitions, tp)) partitions.push_back(tp);
    if (lacks(receivers, member)) receivers.push_back(member);
    first = std::min(first, now);
    last = now;
  });
}

std::int64_t ApplicationDeliveries::missed() const {
  std::int64_t count = 0;
  for (const auto& [tp, own] : records) count += own.missed.size();
  return count;
}

}  // namespace kafkasim::sim
