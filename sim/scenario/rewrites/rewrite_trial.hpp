// Tries a hint before the user gets it.
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

#include "sim/scenario/change/change.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {

/// A scenario as the user has written it.
struct WrittenScenario {
  std::string file, text;
  std::vector<Change> changes;  // of --set
};

struct TrialLoad {
  std::vector<Diagnostic> diagnostics;
  std::size_t size = 0;  // the number of topics, members and other objects that the load has created
};
using TrialLoader = std::function<TrialLoad(const WrittenScenario&)>;

/// Changes the advice of each error in `diagnostics`, which `load` has reported for `written`.
///
/// An error gets the first rewrite that removes it, and that leaves no new error in the same key and value. Errors
/// elsewhere are independent, even if the first error has hidden them. If the reader's own proposal fails, the message
/// says why. The total work has a fixed limit, after which no more rewrites are tried.
void try_rewrites(const WrittenScenario& written, const TrialLoader& load, std::vector<Diagnostic>& diagnostics);

}  // namespace kafkasim::sim
