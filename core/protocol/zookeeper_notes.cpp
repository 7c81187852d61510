#include "core/protocol/zookeeper_notes.hpp"

#include <cstddef>
#include <iterator>

namespace kafkasim {

std::string_view name(ZooKeeperEvent::Kind kind) {
  static constexpr std::string_view kNames[] = {"majority_lost",
                                                "majority_formed",
                                                "session_expired",
                                                "session_closed",
                                                "zombie_write",
                                                "disconnected",
                                                "reconnected",
                                                "expiry_noticed",
                                                "node_exists",
                                                "connection_timed_out",
                                                "controller_loaded",
                                                "controller_resigned",
                                                "stale_controller_epoch",
                                                "stale_broker_epoch",
                                                "isr_write_refused",
                                                "controlled_shutdown_failed"};
  static_assert(std::size(kNames) == static_cast<std::size_t>(ZooKeeperEvent::Kind::controlled_shutdown_failed) + 1);
  return kNames[static_cast<std::size_t>(kind)];
}

}  // namespace kafkasim
