// Selects the node for a request that any broker can handle (NetworkClient.leastLoadedNode).
#include "core/network/network_client.hpp"

namespace kafkasim::core {

std::optional<NodeId> NetworkClient::least_loaded(const std::vector<NodeId>& nodes, Turn& turn) const {
  if (nodes.empty()) return std::nullopt;
  const std::size_t first = turn.choices.below(Choice::least_loaded_node, nodes.size());
  std::optional<NodeId> sendable, connecting, connectable;
  std::int32_t fewest = max_in_flight_;
  Instant oldest_attempt = kNever;
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    const NodeId node = nodes[(first + i) % nodes.size()];
    const Connection* connection = find(node);
    if (can_send(node)) {
      if (in_flight(node) >= fewest) continue;
      fewest = in_flight(node);
      sendable = node;
    } else if (connection != nullptr && preparing(*connection)) {
      connecting = node;
    } else if (connection == nullptr || may_connect(*connection, turn.now)) {
      const Instant attempt = connection == nullptr ? Instant::min() : connection->last_attempt;
      if (attempt >= oldest_attempt) continue;
      oldest_attempt = attempt;
      connectable = node;
    }
  }
  if (sendable) return sendable;
  return connecting ? connecting : connectable;
}

}  // namespace kafkasim::core
