// Finds the maps of settings in Python, Go and JavaScript code. It evaluates no expression.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/import/code/tokens.hpp"

namespace kafkasim::sim::code {

struct MapEntry {
  std::string key;
  std::optional<std::string> value;  // nullopt unless it is a literal; it may be a secret
  int line = 0;
  bool is_quoted = false;  // the key
};

/// A dict, a ConfigMap or an object, with the later assignments to its variable.
struct ConfigMap {
  std::vector<MapEntry> entries;    // in the order in which they apply
  std::string role;                 // "producer", "consumer" or "admin", if a name in the code shows it
  std::vector<int> unknown_merges;  // the lines that add a map which the text does not define
  bool is_merged = false;           // another map has a copy of its entries
};

std::vector<ConfigMap> config_maps(const std::vector<Token>& tokens);

}  // namespace kafkasim::sim::code
