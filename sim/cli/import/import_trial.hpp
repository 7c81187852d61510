// Runs an imported scenario without a fault, to find what cannot work with the user's settings.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "sim/scenario/change/change.hpp"

namespace kafkasim::sim {

struct ImportTrial {
  std::vector<std::string> problems;   // sentences for the user; they are not escaped
  std::set<std::string> idle_clients;  // without an acknowledged or delivered record, in some variant
  bool starts_warm = true;             // false if a client does not become ready
};

/// Runs the first seconds of each variant.
ImportTrial try_import(const std::string& text, const std::vector<Change>& changes = {});

}  // namespace kafkasim::sim
