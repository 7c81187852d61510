// Finds groups, topics and hosts by name without a scan.
#pragma once

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace kafkasim::sim {

/// The position of each name in a list.
class NamePositions {
 public:
  NamePositions() = default;
  explicit NamePositions(const std::vector<std::string>& names) {
    for (std::size_t i = 0; i < names.size(); ++i) sorted_.emplace_back(names[i], i);
    std::ranges::sort(sorted_);
  }

  void add(const std::string& name, std::size_t position) {
    const std::pair entry{name, position};
    sorted_.insert(std::ranges::upper_bound(sorted_, entry), entry);
  }

  /// The first position of the name.
  std::optional<std::size_t> find(std::string_view name) const {
    const auto found = std::ranges::partition_point(sorted_, [name](const auto& entry) { return entry.first < name; });
    return found == sorted_.end() || found->first != name ? std::nullopt : std::optional{found->second};
  }

 private:
  std::vector<std::pair<std::string, std::size_t>> sorted_;
};

struct NameIndex {
  NamePositions topics, groups, transactional_ids;  // in the Catalogue
  NamePositions hosts;                              // in World::hosts
};

}  // namespace kafkasim::sim
