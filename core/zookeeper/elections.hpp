// The leader elections and ISR changes of the controller in ZooKeeper mode. Each raises the leader epoch.
#pragma once

#include <cstdint>

#include "core/base/release.hpp"
#include "core/controller/partition_changes.hpp"

namespace kafkasim::core {

/// For the decisions that this mode shares with KRaft.
ElectionRules zookeeper_election_rules(const Rules& rules);

// In `image`, a broker that the controller considers dead is `fenced`.

/// ZK-6. The replicas of `broker` that are dead or in an offline log directory lose their leadership and leave the ISR.
/// The last member of an ISR stays in it.
void add_replica_failures(const MetadataImage& image, BrokerId broker, Write& write);

/// Elects a leader for each partition that has none, if possible.
void add_leaderless_elections(const MetadataImage& image, Write& write);

/// ZK-10. Moves the leaderships of `broker` to other in-sync replicas, and removes it from the ISRs that it follows.
/// Returns the number of replicated partitions that it still leads.
std::int32_t add_shutdown_moves(const MetadataImage& image, BrokerId broker, Write& write);

/// ZK-11. Preferred elections for each broker that has lost more than `percentage` of its preferred leaderships.
void add_imbalance_elections(const MetadataImage& image, std::int32_t percentage, Release release, Write& write);

/// Completes the reassignments whose new replicas have joined the ISR.
void add_reassignment_completions(const MetadataImage& image, const ElectionRules& rules, Write& write);

/// Raises the leader epoch in each record that keeps it. A broker ignores a LeaderAndIsr request without a new epoch.
void raise_leader_epochs(const MetadataImage& image, Write& write);

}  // namespace kafkasim::core
