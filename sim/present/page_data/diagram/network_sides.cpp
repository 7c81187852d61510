#include "sim/present/page_data/diagram/network_sides.hpp"

#include <algorithm>
#include <boost/graph/edge_list.hpp>
#include <boost/graph/incremental_components.hpp>
#include <boost/pending/disjoint_sets.hpp>

#include "core/base/stable_order.hpp"

namespace kafkasim::sim::page {

std::vector<std::vector<HostIndex>> network_sides(const Frame& frame, const std::vector<HostIndex>& servers) {
  using Edge = std::pair<HostIndex, HostIndex>;
  const auto is_cut = [&](Edge edge) { return std::ranges::binary_search(frame.cuts, edge); };
  std::vector<Edge> edges;
  for (const HostIndex from : servers)
    for (const HostIndex to : servers)
      if (!is_cut({from, to})) edges.emplace_back(from, to);
  boost::edge_list<const Edge*> graph{edges.data(), edges.data() + edges.size()};
  boost::disjoint_sets_with_storage<> components{frame.machines.size()};
  boost::incremental_components(graph, components);

  std::vector<std::vector<HostIndex>> sides;
  for (const HostIndex server : servers) {
    std::size_t side = 0;
    while (side < sides.size() && !boost::same_component(sides[side].front(), server, components)) ++side;
    if (side == sides.size()) sides.emplace_back();
    sides[side].push_back(server);
  }
  stable_order(sides, [](const auto& a, const auto& b) { return a.size() > b.size(); });
  return sides;
}

}  // namespace kafkasim::sim::page
