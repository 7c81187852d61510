// The advice for a run in which a group can receive records out of order, because they have no key.
#pragma once

#include <string>
#include <vector>

#include "sim/common/text/message.hpp"
#include "sim/scenario/change/change.hpp"

namespace kafkasim::sim {

struct Scenario;

/// A run measures the order across partitions only on request, so it does not list this reordering as a problem.
struct KeylessOrder {
  Message note;                 // empty if no group reads records without a key from several partitions
  std::vector<Change> changes;  // the changes that give the records a key
};

/// The advice for the first producer, group and topic to which it applies. `client` names the producer or the group, or
/// is empty for any client.
KeylessOrder keyless_order(const Scenario& scenario, const std::string& client);

}  // namespace kafkasim::sim
