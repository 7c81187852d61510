// Runs MirrorMaker 2 (mirror_process.cpp) and the clients in the second cluster (second_cluster.cpp).
// All functions need World::mirror.
#pragma once

#include <cstdint>

#include "sim/run/world/world.hpp"

namespace kafkasim::sim::mirror {

/// Creates World::mirror at time 0.
void create(World& world, HostIndex host);
void on_started(World& world, Host& host);
void on_shutdown(World& world, Host& host);
/// An event_kind::application of the mirror's host.
void on_event(World& world, Host& host, std::uint32_t payload);
/// The leader's replica, if the mirror's process runs and can fetch from it now.
const core::Partition* reachable_leader(const World& world, TopicPartition tp);

/// Stops the process, and starts its producer or its whole group in the second cluster. It ignores a process that has
/// failed over before.
void fail_over(World& world, Host& host, std::size_t entry, FailoverOffsets offsets);
/// Handles an event_kind::application of any host. Returns false if the host's own application must handle it.
bool takes_event(World& world, Host& host, std::uint32_t payload);

}  // namespace kafkasim::sim::mirror
