// What the user asks for: the `sweep:` key of a scenario file, combined with the command line.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/experiments/sweep/definition.hpp"

namespace kafkasim::sim {

struct SweepRequest {
  std::string file;
  std::vector<Change> changes{};        // for every cell
  std::vector<std::string> variants{};  // empty: all
  std::vector<std::string> vary{};      // PATH=VALUES
  std::vector<std::string> baseline{};  // PATH=VALUE
  std::optional<std::pair<std::uint64_t, std::uint64_t>> seeds{};
  std::optional<std::string> boundary{};  // PATH=LOW..HIGH
  std::string precision{};                // of the boundary; empty: the default
  std::string expectation{};              // the text of the boundary's expectation; empty: all
};

/// Fills in the axes, the seeds and any requested baseline of `sweep`, which may already have the axis of the variants.
/// `root` is the tree of the file. The command line overrides the file. Returns the place where each axis was written.
std::vector<Place> read_request(const SweepRequest& request, const Node& root, SweepDefinition& sweep,
                                Diagnostics& diagnostics);

}  // namespace kafkasim::sim
