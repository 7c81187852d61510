#include "sim/analysis/causes/waits/wait_graph.hpp"

#include <algorithm>
#include <boost/graph/adjacency_list.hpp>
#include <boost/graph/filtered_graph.hpp>

namespace kafkasim::sim {
namespace {

using TimedGraph =
    boost::adjacency_list<boost::vecS, boost::vecS, boost::directedS, boost::no_property, const WaitEdge*>;

struct EdgeAtSample {
  const TimedGraph* graph = nullptr;
  std::uint32_t sample = 0;

  bool operator()(TimedGraph::edge_descriptor edge) const {
    const std::vector<SampleRange>& ranges = (*graph)[edge]->samples;
    const auto range =
        std::ranges::partition_point(ranges, [&](const SampleRange& earlier) { return earlier.end <= sample; });
    return range != ranges.end() && range->first <= sample;
  }
};

using SampleGraph = boost::filtered_graph<TimedGraph, EdgeAtSample>;

void extend_chain(const SampleGraph& graph, WaitChain& chain, std::vector<WaitChain>& complete) {
  constexpr std::size_t kMaxChains = 16;
  auto [next, end] = boost::adjacent_vertices(chain.back(), graph);
  if (next == end) complete.push_back(chain);
  for (; next != end && complete.size() < kMaxChains; ++next) {
    chain.push_back(static_cast<WaitId>(*next));
    extend_chain(graph, chain, complete);
    chain.pop_back();
  }
}

}  // namespace

KnownChains::Entry KnownChains::add(WaitChain&& chain, std::size_t phase) {
  const auto [known, is_new] = numbers_.try_emplace({std::move(chain), phase});
  return {known->first.first, known->second, is_new};
}

struct WaitGraph::Graph : TimedGraph {
  using TimedGraph::TimedGraph;
};

WaitGraph::WaitGraph(const WaitFacts& facts) : graph_{std::make_unique<Graph>(facts.waits.size())} {
  for (const WaitEdge& edge : facts.edges) boost::add_edge(edge.from, edge.to, &edge, *graph_);
}

WaitGraph::~WaitGraph() = default;

std::vector<WaitChain> WaitGraph::chains(WaitId root, std::uint32_t sample) const {
  std::vector<WaitChain> complete;
  WaitChain chain{root};
  extend_chain(SampleGraph{*graph_, EdgeAtSample{graph_.get(), sample}}, chain, complete);
  return complete;
}

}  // namespace kafkasim::sim
