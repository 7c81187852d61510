// The times in which a client made no progress, as the metric `gap` measures them.
#pragma once

#include <string_view>
#include <vector>

#include "core/base/ids.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {

class View;

struct OutageWindow {
  HostIndex producer = 0;  // 0 for a group
  TopicPartition partition{};
  Instant begin{}, end{};
  Duration length() const { return end - begin; }
};

/// Returns the client's outages of a second or more, ordered by their start. In an outage, a producer got no
/// acknowledgement for a partition, or a group got no record although the partition had some.
std::vector<OutageWindow> outage_windows(const View& view, std::string_view client);

}  // namespace kafkasim::sim
