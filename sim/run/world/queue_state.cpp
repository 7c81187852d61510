#include "sim/run/world/queue_state.hpp"

#include <algorithm>

namespace kafkasim::sim {

void QueueGroup::hand(const queue::Message& message) {
  ++delivered;
  ++keys[{message.sender, message.group}].handed;
  if (!seen.insert({message.sender, message.number}).second) ++redelivered;
}

void QueueGroup::finish(const queue::Message& message) {
  ++processed;
  Keyed& of_key = keys[{message.sender, message.group}];
  if (!done.insert({message.sender, message.number}).second)
    ++processed_again;
  else if (message.number < of_key.latest)
    ++overtaken;
  of_key.latest = std::max(of_key.latest, message.number);
}

}  // namespace kafkasim::sim
