// The advice for a run in which a group can receive records out of order, because they have no key.
#pragma once

#include <string>
#include <vector>

#include "sim/common/text/message.hpp"
#include "sim/scenario/change/change.hpp"

namespace kafkasim::sim {

struct Scenario;

/// Such an order is no problem of the run, because a run measures it only on request.
struct KeylessOrder {
  Message note;                 // empty if no group reads records without a key from several partitions
  std::vector<Change> changes;  // they give the records a key
};

/// `client` selects a producer or a group. It may be empty.
KeylessOrder keyless_order(const Scenario& scenario, const std::string& client);

}  // namespace kafkasim::sim
