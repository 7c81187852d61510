// What the components of ShareHost use from their broker during one turn.
#pragma once

#include "core/broker/replica/replica_manager.hpp"
#include "core/protocol/effects.hpp"
#include "core/share/share_settings.hpp"

namespace kafkasim::core {

class StatePersister;

struct ShareContext {
  const ShareSettings& settings;
  ReplicaManager& replicas;
  StatePersister& persister;
  Turn& turn;
};

}  // namespace kafkasim::core
