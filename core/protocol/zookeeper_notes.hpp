// The note that only ZooKeeper mode emits.
#pragma once

#include <cstdint>
#include <string_view>

#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/base/time.hpp"

namespace kafkasim {

/// The ZooKeeper servers also emit the notes on committed changes: Decided, PartitionChanged, BrokerRegistered and
/// BrokerFencing. A broker counts as fenced while it has no znode.
struct ZooKeeperEvent {
  /// Each comment names the fields that the kind sets.
  enum class Kind : std::uint8_t {
    // From a ZooKeeper server.
    majority_lost,    // the last majority has ended; no note is emitted if no server runs any more
    majority_formed,  // the ensemble serves again, and each session has its full timeout
    session_expired,  // broker, duration: the session timeout; BrokerFencing follows if the broker had a znode
    session_closed,   // broker: it shuts down
    zombie_write,     // broker, epoch, count: a replaced controller has written this many partitions

    // From a broker. `broker` is that broker unless the comment says otherwise.
    disconnected,                // it has lost its connection to ZooKeeper
    reconnected,                 // its session is still valid
    expiry_noticed,              // it has reconnected and learned that its session has expired
    node_exists,                 // it exits at its start, because its znode belongs to an earlier session
    connection_timed_out,        // duration: it exits at its start, because it cannot reach ZooKeeper
    controller_loaded,           // epoch, count: partitions, duration: the new controller has read its state
    controller_resigned,         // epoch
    stale_controller_epoch,      // broker: the sender, epoch: the sender's; it has rejected a request
    stale_broker_epoch,          // broker: the sender, epoch: the sender's; the request was for its earlier session
    isr_write_refused,           // partition: the leader's version of the znode is out of date
    controlled_shutdown_failed,  // count: attempts; it shuts down without having moved all leaderships
  };
  Kind kind = Kind::majority_lost;
  BrokerId broker{};
  std::int32_t epoch = 0;  // a controller epoch
  std::int64_t count = 0;
  Duration duration{};
  TopicPartition partition{};
  friend bool operator==(const ZooKeeperEvent&, const ZooKeeperEvent&) = default;
  FIELDS(kind, broker, epoch, count, duration, partition)
};

/// The name of the enumerator.
std::string_view name(ZooKeeperEvent::Kind kind);

}  // namespace kafkasim
