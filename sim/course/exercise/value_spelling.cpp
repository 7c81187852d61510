#include "sim/course/exercise/value_spelling.hpp"

#include <algorithm>
#include <cctype>
#include <cstdint>
#include <numeric>
#include <vector>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {
namespace {

std::string lowest_terms(const Ratio& ratio) {
  const std::int64_t factor = std::gcd(ratio.numerator, ratio.denominator);
  return std::to_string(ratio.numerator / factor) +
         (ratio.denominator == factor ? "" : "/" + std::to_string(ratio.denominator / factor));
}

std::string comparable_scalar(const std::string& path, std::string_view text) {
  text = trimmed(text);
  if (path.ends_with(".acks") && text == "-1") return "all";
  if (const auto number = read_decimal(text)) return lowest_terms(to_ratio(*number));
  if (const auto factor = read_decimal(text.substr(0, text.size() - 1)); text.ends_with('x') && factor)
    return lowest_terms(to_ratio(*factor)) + "x";
  if (const auto time = read_duration(text, true))
    return lowest_terms({time->count(), 1'000'000}) + (path.ends_with(".ms") || *time == 0s ? "" : "ms");
  if (const auto size = read_size(text)) return std::to_string(*size);
  if (const auto share = read_share(text)) return lowest_terms(*share);
  if (const auto rate = read_rate_value(text)) return lowest_terms(*rate) + "/s";
  if (const auto bits = read_bandwidth(text)) return std::to_string(*bits) + "bit/s";
  for (const std::string_view separator : {",", ".."})
    if (const std::size_t at = text.find(separator); at != std::string_view::npos)
      return comparable_scalar(path, text.substr(0, at)) + (separator == "," ? ", " : "..") +
             comparable_scalar(path, text.substr(at + separator.size()));
  std::string word = comparable_word(text);
  if (!path.ends_with(".partition.assignment.strategy")) return word;
  // An assignor has a short name and the name of its class.
  std::erase(word.erase(0, word.rfind('.') + 1), '-');
  return word.substr(0, word.find("assignor"));
}

std::string comparable_node(const std::string& path, const Node& node) {
  if (node.is_text()) return comparable_scalar(path, node.text);
  std::vector<std::string> parts;
  parts.reserve(node.fields.size() + node.items.size());
  for (const Field& field : node.fields)
    parts.push_back(field.key + ": (" + comparable_node(path + "." + field.key, field.value) + ")");
  std::ranges::sort(parts);
  for (const Node& item : node.items)
    parts.push_back(item.is_text() ? comparable_node(path, item) : "(" + comparable_node(path, item) + ")");
  return parts.empty() ? yaml_text(node, YamlStyle::one_line) : joined(parts);
}

}  // namespace

std::string comparable_word(std::string_view word) {
  std::string text;
  for (const char c : word) text += c == '_' ? '-' : static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  return text;
}

std::string comparable_value(const std::string& path, const std::string& yaml) {
  Diagnostics diagnostics;
  const Node node = parse_yaml("", yaml, diagnostics);
  return diagnostics.has_errors() ? yaml : comparable_node(path, node);
}

}  // namespace kafkasim::sim
