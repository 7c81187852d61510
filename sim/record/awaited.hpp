// Whom a record waits for, as its leader knows at that instant: the replicas in sync that do not have it yet; where too
// few are in sync, the others.
#pragma once

#include <string>
#include <vector>

#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "core/protocol/batch.hpp"

namespace kafkasim {
struct PartitionRegistration;
}

namespace kafkasim::sim {

class View;

struct Awaited {
  TopicPartition partition{};
  BrokerId leader{};               // unknown: nobody led it
  std::vector<BrokerId> behind{};  // ascending; empty: nobody is waited for
  bool all = false;                // none of them has it
};

/// Of a client's batch, by the broker that it was sent to; that may not have appended it.
Awaited awaited_for(const View& view, TopicPartition tp, BrokerId leader, PayloadId batch);
/// Of the newest record: followers that have not had everything for a while.
Awaited awaited_for(const View& view, TopicPartition tp);
/// The follower in sync that is farthest from the leader of its partition.
struct Distant {
  BrokerId follower{};  // unknown: there is none
  Duration latency{};   // one way
};
Distant farthest_follower(const View& view, const std::vector<const PartitionRegistration*>& partitions);
/// Where a group's members and commits are kept.
TopicPartition offsets_partition(const View& view, const std::string& group);
/// Where the transactions of that id are kept: who leads it coordinates them.
TopicPartition transactions_partition(const View& view, const std::string& transactional_id);

}  // namespace kafkasim::sim
