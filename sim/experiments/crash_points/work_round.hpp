// Finds one round of the work of a pipeline or a consumer group, by observing a run without faults.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "core/base/ids.hpp"
#include "sim/run/net/topology.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

/// The records of one transaction, or of one poll() and its commit.
struct WorkRound {
  HostIndex member = 0;  // the group member that does the work
  HostIndex sender = 0;  // the producer in the member's process, or the member itself if it has none
  /// The first offset and the exclusive end offset of the input in each partition.
  std::map<TopicPartition, std::pair<std::int64_t, std::int64_t>> inputs;
  std::uint64_t begins = 0;  // the event at which the instance has the first record to process
  std::uint64_t over = 0;    // the first event after its work, or the one at which it gets other records
  /// The number of offsets in `inputs`.
  std::int64_t records() const;
};

/// The rounds to choose from.
struct RoundChoice {
  std::string worker;     // a pipeline or a group
  std::string member{};   // such as "billing/2"; empty means any
  Instant from = kStart;  // the earliest begin
};

/// Chooses the round with the most records among the first few. It skips the very first round if there are others,
/// because the clients still fetch metadata then. Returns nothing if the worker finished no round.
std::optional<WorkRound> typical_round(const std::shared_ptr<const Scenario>& scenario, const RoundChoice& choice);

}  // namespace kafkasim::sim
