#include "sim/run/net/topology.hpp"

#include <map>

#include "core/base/invariant.hpp"

namespace kafkasim::sim {

// Each rack has a switch, and one core switch joins the racks. The link of a host carries half of the latency within a
// rack, and the uplink of a rack carries half of the latency between racks.
Topology::Topology(const TopologySpec& spec) : size_{spec.hosts.size()}, between_racks_{spec.between_racks / 2 * 2} {
  std::map<std::string, std::size_t> racks;
  for (const auto& host : spec.hosts) {
    names_.push_back(host.name);
    links_.push_back({spec.latency / 2 + (host.client ? spec.clients : Duration{}),
                      racks.try_emplace(host.rack, racks.size()).first->second});
  }
}

void Topology::cut(HostIndex from, HostIndex to) {
  INVARIANT(from < size_, "the host exists");
  INVARIANT(to < size_, "the host exists");
  cuts_.resize(size_ * size_);
  ++cuts_[index(from, to)];
}

void Topology::mend(HostIndex from, HostIndex to) {
  INVARIANT(!reachable(from, to), "only a cut direction is mended");
  --cuts_[index(from, to)];
}

}  // namespace kafkasim::sim
