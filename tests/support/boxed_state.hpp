// The classes that the state holds in a Boxed. Include this header to hash, print or compare a class that holds one.
#pragma once

#include "core/base/boxed.hpp"
#include "core/broker/quorum/quorum_observer.hpp"
#include "core/broker/share/share_host.hpp"
#include "core/broker/zookeeper/zookeeper_mode.hpp"
#include "core/client/consumer/librdkafka/librdkafka.hpp"
#include "core/client/consumer/network_thread.hpp"
#include "core/client/librdkafka_producer/librdkafka_producer.hpp"
#include "core/client/share/client.hpp"
#include "core/controller/controller.hpp"
#include "core/group/consumer_groups.hpp"
#include "core/raft/voter.hpp"
#include "core/zookeeper/ensemble.hpp"
#include "sim/run/history/share_history.hpp"
#include "sim/run/world/alert_state.hpp"
#include "sim/run/world/registry_state.hpp"
#include "sim/run/world/state_stores.hpp"
