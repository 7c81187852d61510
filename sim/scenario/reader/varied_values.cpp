#include "sim/scenario/reader/varied_values.hpp"

#include <cstddef>
#include <iterator>
#include <utility>

#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/model/limits.hpp"
#include "sim/scenario/reader/fault_sets.hpp"
#include "sim/scenario/reader/short_keys.hpp"

namespace kafkasim::sim {

std::vector<std::string> split_values(std::string_view text) {
  std::vector<std::string> pieces(1);
  int depth = 0;
  char quote = 0;
  for (const char c : text) {
    if (quote != 0)
      quote = c == quote ? '\0' : quote;
    else if (c == '"' || c == '\'')
      quote = c;
    else if (c == '(' || c == '[' || c == '{')
      ++depth;
    else if (c == ')' || c == ']' || c == '}')
      --depth;
    if (c == ',' && depth == 0 && quote == 0)
      pieces.emplace_back();
    else
      pieces.back() += c;
  }
  for (std::string& piece : pieces) piece = std::string{trimmed(piece)};
  return pieces;
}

std::vector<VariedValues> varied_values(const Node& root, const std::vector<std::string>& sets) {
  std::vector<VariedValues> combinations(1);
  for (const std::string& set : sets) {
    if (!is_varied(set)) continue;
    const std::size_t equals = set.find('=');
    const std::string key = set.substr(kVaryPrefix.size(), equals - kVaryPrefix.size());
    const std::vector<std::string> values = split_values(std::string_view{set}.substr(equals + 1));
    require_within(InputLimit::variants, std::ssize(combinations) * std::ssize(values), {set.substr(0, equals)});
    const std::string label = shortest_key(root, key) + "=";
    for (const VariedValues& earlier : std::exchange(combinations, {}))
      for (const std::string& value : values) {
        VariedValues& next = combinations.emplace_back(earlier);
        next.name.append(next.name.empty() ? "" : ",").append(label).append(value);
        next.sets.emplace_back(key).append("=").append(value);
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

std::vector<std::string> sets_of_variant(const Node& root, const std::vector<std::string>& sets,
                                         const std::string& name) {
  std::vector<std::string> plain;
  for (const VariedValues& values : varied_values(root, sets))
    if (variant_name(variant_of_file(name), values) == name) plain = values.sets;
  for (const std::string& set : with_fault_expanded(sets, name))
    if (!is_varied(set)) plain.push_back(set);
  return plain;
}

}  // namespace kafkasim::sim
