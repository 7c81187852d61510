#include "sim/run/world/queue_state.hpp"

#include <algorithm>

namespace kafkasim::sim {

void QueueGroup::record_delivery(const queue::Message& message) {
  ++delivered;
  ++keys[{message.sender, message.group}].deliveries;
  if (!seen.insert({message.sender, message.number}).second) ++redelivered;
}

void QueueGroup::record_processed(const queue::Message& message) {
  ++processed;
  KeyStats& key_stats = keys[{message.sender, message.group}];
  if (!done.insert({message.sender, message.number}).second)
    ++processed_again;
  else if (message.number < key_stats.latest)
    ++overtaken;
  key_stats.latest = std::max(key_stats.latest, message.number);
}

}  // namespace kafkasim::sim
