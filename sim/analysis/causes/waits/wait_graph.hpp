// Walks the recorded wait-for graph.
#pragma once

#include <map>
#include <memory>
#include <utility>
#include <vector>

#include "sim/record/facts/waits.hpp"

namespace kafkasim::sim {

/// A path from a root to a vertex that waits for nothing else.
using WaitChain = std::vector<WaitId>;

/// Remembers a number for each chain in each phase of a run, so that its user inspects the chain only once.
class KnownChains {
 public:
  struct Entry {
    const WaitChain& chain;  // valid as long as this object
    std::size_t& number;
    bool is_new;
  };
  Entry add(WaitChain&& chain, std::size_t phase);

 private:
  std::map<std::pair<WaitChain, std::size_t>, std::size_t> numbers_;
};

class WaitGraph {
 public:
  explicit WaitGraph(const WaitFacts& facts);
  ~WaitGraph();

  /// The chains from `root` at one sample, at most 16. `sample` is an index into WaitFacts::samples.
  std::vector<WaitChain> chains(WaitId root, std::uint32_t sample) const;

 private:
  struct Graph;
  std::unique_ptr<Graph> graph_;
};

}  // namespace kafkasim::sim
