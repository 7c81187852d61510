// Whether a partition can be used, whatever the controller believes.
#pragma once

#include "core/base/ids.hpp"

namespace kafkasim::sim {

class View;

/// 3: its leader answers and every replica is alive and in sync; 2: one is missing; 1: fewer than min.insync.replicas
/// are left; 0: nobody serves it, as its leader is dead, frozen, cut off from every client or not known.
int serving_state(const View& view, TopicPartition tp);

}  // namespace kafkasim::sim
