// The step that a group member is waiting in while it joins.
#pragma once

#include <cstdint>

namespace kafkasim::core::consumer {

enum class JoinStep : std::uint8_t {
  none,
  commit,    // the response to the offset commit before the join
  join,      // the JoinGroup response, which waits for all other members
  sync,      // the SyncGroup response with the leader's assignment, until the member applies it
  listener,  // the application's rebalance listener
};

}  // namespace kafkasim::core::consumer
