// Reads a scenario file: strict, every mistake at once, one Scenario per variant.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/change/overrides.hpp"
#include "sim/scenario/model/scenario.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"
#include "sim/scenario/yaml/invalid_definitions.hpp"

namespace kafkasim::sim {

struct LoadOptions {
  Overrides overrides{};
  std::optional<std::uint64_t> seed{};  // it overrides the file and `overrides`
  /// The variants that the caller will run. An override can be invalid in the others, so a load with overrides neither
  /// returns them nor reports their errors. If this is empty or has an unknown name, all variants are loaded.
  std::vector<std::string> variants{};
  /// One more change, which a rerun tests. It is applied last, and regardless of group.protocol.
  std::optional<Change> tested{};
  bool served = false;              // the scenario has a real application, even without the key `outside`
  std::vector<std::string> told{};  // the timeline entries of `kafkasim tell`
  /// The user has typed the options, so a --vary that does not apply is an error. A rerun may override it on purpose.
  bool checks_varied = false;
};

struct Loaded {
  std::vector<Scenario> scenarios;      // one per variant, in file order; empty when there is an error
  std::vector<Scenario> drafts;         // what was read in spite of errors: good for finding more of them
  InvalidDefinitions faulty;            // what the drafts may lack
  std::vector<Diagnostic> diagnostics;  // sorted by place
  std::string text;                     // of the file
};

/// `path` is shown in messages; files named in the scenario are looked for beside it. Never throws for bad input.
Loaded load_scenario(const std::string& path, std::string_view text, const LoadOptions& options = {});

/// The first line of the comments above a scenario that ends with a question mark; "" = none does.
std::string question_of(std::string_view text);

/// Reads the file first; one that cannot be read is an error like any other.
Loaded load_scenario_file(const std::string& path, const LoadOptions& options = {});

}  // namespace kafkasim::sim
