#include "sim/scenario/reader/varied_values.hpp"

#include <cstddef>
#include <iterator>
#include <utility>

#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/model/limits.hpp"
#include "sim/scenario/reader/short_keys.hpp"

namespace kafkasim::sim {

std::vector<VariedValues> varied_values(const Node& root, const std::vector<VariedKey>& keys) {
  std::vector<VariedValues> combinations(1);
  for (const VariedKey& key : keys) {
    require_within(InputLimit::variants, std::ssize(combinations) * std::ssize(key.values),
                   {std::string{kVaryPrefix} + key.path.text()});
    const std::string label = shortest_key(root, key.path.text()) + "=";
    for (const VariedValues& earlier : std::exchange(combinations, {}))
      for (const std::string& value : key.values) {
        VariedValues& next = combinations.emplace_back(earlier);
        next.name.append(next.name.empty() ? "" : ",").append(label).append(value);
        next.changes.emplace_back(key.path, value);
      }
  }
  return combinations;
}

std::string variant_name(const std::string& of_file, const VariedValues& values) {
  return of_file + (of_file.empty() || values.name.empty() ? "" : ",") + values.name;
}

std::string variant_of_file(const std::string& name) {
  const std::string first = name.substr(0, name.find(','));
  return !first.contains('=') ? first : "";
}

bool selects_variant(std::string_view wanted, std::string_view name) {
  return !wanted.empty() && name.starts_with(wanted) && (name.size() == wanted.size() || name[wanted.size()] == ',');
}

std::vector<Change> changes_of_variant(const Node& root, const Overrides& overrides, const std::string& name) {
  std::vector<Change> changes;
  for (const VariedValues& values : varied_values(root, overrides.varied))
    if (variant_name(variant_of_file(name), values) == name) changes = values.changes;
  changes.append_range(overrides.changes_of(name));
  return changes;
}

}  // namespace kafkasim::sim
