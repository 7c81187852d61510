// One round of the work of a pipeline, or of a consumer group, found by watching a run in which nothing breaks.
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
  HostIndex member = 0;  // who does it: a member of the group, with a producer in its process
  HostIndex sender = 0;  // the member itself when it writes nothing
  std::map<TopicPartition, std::pair<std::int64_t, std::int64_t>> inputs;  // first offset, and the one behind the last
  std::uint64_t begins = 0;  // event with which the instance has the first record in hand
  std::uint64_t over = 0;    // event with which it has turned to others
  std::int64_t records() const;
};

/// Not the first one, while clients still get to know the cluster, if there are others; of the next few that with the
/// most records. None: it finished no round. `worker`: a pipeline, or a group.
std::optional<WorkRound> typical_round(const std::shared_ptr<const Scenario>& scenario, const std::string& worker);

}  // namespace kafkasim::sim
