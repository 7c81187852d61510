// Scenarios with fast leader changes, to compare the truncation rules of the releases.
#pragma once

#include <cstdint>
#include <string>

namespace kafkasim::chaos {

/// The scenario of that seed, in ZooKeeper mode. Only the key `kafka` depends on `release`. No disk loses data and
/// every election is clean, so only replication itself can lose a record or let replicas diverge. The first `expect`
/// line checks for lost acks=all records, and the second for diverged replicas.
std::string failover_scenario(std::uint64_t seed, const std::string& release);

}  // namespace kafkasim::chaos
