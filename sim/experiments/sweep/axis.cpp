#include "sim/experiments/sweep/axis.hpp"

#include <algorithm>
#include <cmath>
#include <expected>
#include <set>

#include "sim/common/util/utf8.hpp"
#include "sim/experiments/sweep/unit_number.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/reader/varied_values.hpp"
#include "sim/scenario/yaml/private_values.hpp"

namespace kafkasim::sim {
namespace {

using ValueTexts = std::vector<std::string>;

std::expected<ValueTexts, std::string> linear_range(UnitNumber low, const UnitNumber& high,
                                                    std::string_view step_text) {
  std::optional<UnitNumber> step = read_unit_number(step_text);
  if (!step || step->amount == 0 || step->kind != low.kind)
    return std::unexpected("the step must be above 0 and have a unit like the ends, as in 2s..12s step 500ms");
  ValueTexts texts;
  for (std::int64_t i = 0; i <= (high.amount - low.amount) / step->amount && texts.size() <= kMaxCells; ++i)
    texts.push_back(amount_text(low.amount + i * step->amount, low));
  return texts;
}

std::expected<ValueTexts, std::string> geometric_range(const UnitNumber& low, const UnitNumber& high,
                                                       std::string_view factor_text) {
  const std::optional<UnitNumber> factor = read_unit_number(factor_text);
  if (!factor || !factor->suffix.empty() || factor->number() < 1.001 || low.amount == 0)
    return std::unexpected("a range with a factor needs a start above 0 and a factor above 1, as in 1..64 x2");
  const std::int64_t resolution = resolution_between(low, high);
  const std::int64_t first_step = low.amount / resolution, last_step = high.amount / resolution;
  ValueTexts texts;
  for (double steps = static_cast<double>(first_step); std::round(steps) <= static_cast<double>(last_step);
       steps *= factor->number()) {
    const std::string text = amount_text(std::llround(steps) * resolution, low);
    if (texts.empty() || texts.back() != text) texts.push_back(text);
  }
  return texts;
}

// Expands "A..B", "A..B step S" or "A..B xF". Any other text is a single value.
std::expected<ValueTexts, std::string> expand_range(const std::string& piece) {
  const std::size_t dots = piece.find("..");
  std::optional<UnitNumber> low = dots == std::string::npos ? std::nullopt : read_unit_number(piece.substr(0, dots));
  if (!low) return ValueTexts{piece};
  const std::size_t step = piece.find(" step ", dots), factor = piece.find(" x", dots);
  std::optional<UnitNumber> high = read_unit_number(piece.substr(0, std::min(step, factor)).substr(dots + 2));
  if (!high || !unify_kinds(*low, *high) || low->amount > high->amount)
    return std::unexpected(in_quotes(piece) + " is not a range from a lower to a higher value, such as 1..8, " +
                           "2s..12s step 500ms or 1000/s..64000/s x2");
  if (step != std::string::npos) return linear_range(*low, *high, piece.substr(step + 6));
  if (factor != std::string::npos) return geometric_range(*low, *high, piece.substr(factor + 2));
  if (low->suffix.empty() && resolution_between(*low, *high) == low->kind->per_unit)
    return linear_range(*low, *high, "1");
  return std::unexpected("the range " + in_quotes(piece) +
                         " needs a step or a factor, as in 2s..12s step 500ms or 1s..8s x2");
}

// The shortest form of a list item that --set reads as the same value.
std::string item_text(const Node& item) {
  Diagnostics problems;
  const Node plain = parse_yaml("", item.text, problems);
  if (item.is_text() && plain.is_text() && plain.text == item.text && !problems.has_errors()) return item.text;
  std::string text = yaml_text(item, YamlStyle::one_line);
  while (text.ends_with('\n')) text.pop_back();
  return text;
}

std::expected<ValueTexts, std::string> value_texts(const Node& values) {
  ValueTexts texts;
  for (const Node& item : values.items) texts.push_back(item.kind == Node::Kind::nothing ? "" : item_text(item));
  if (values.is_text())
    for (const std::string& piece : split_values(values.text)) {
      const auto range = expand_range(piece);
      if (!range) return range;
      texts.append_range(*range);
      if (texts.size() > kMaxCells) break;
    }
  if (texts.empty() || std::ranges::contains(texts, ""))
    return std::unexpected("a value is missing; write a list such as [0, 5, 20] or a range such as 1..8");
  if (texts.size() > kMaxCells) return std::unexpected("a sweep can have at most 10,000 cells; use fewer values");
  return texts;
}

// Finds a key of a `config` map in `node` whose value is private, such as a misspelled `ssl.key.password`.
std::optional<std::string> private_setting(const Node& node, bool is_config) {
  for (const Field& field : node.fields) {
    if (is_config && hides_value(field.key)) return field.key;
    if (auto key = private_setting(field.value, field.key.ends_with("config"))) return key;
  }
  for (const Node& item : node.items)
    if (auto key = private_setting(item, is_config)) return key;
  return std::nullopt;
}

// Two spellings of one amount, such as 1s and 1000ms, give the same text.
std::string canonical_text(const std::string& text) {
  const std::optional<UnitNumber> quantity = read_unit_number(text);
  if (!quantity) return text;
  return quantity->amount == 0 ? "0" : decimal_text(quantity->number()) + " " + std::string{quantity->kind->name};
}

// The messages never contain a value, because the value of a setting that is not modelled may be a password.
std::string axis_problem(const std::string& path, const ValueTexts& texts) {
  const std::string first_key = path.substr(0, path.find('.'));
  if (first_key == "seed") return "'seed' cannot be an axis; use --seeds or 'sweep.seeds'";
  if (first_key == kVariantAxis) return "the variants are an axis already; select some of them with --variant";
  if (first_key == "show" || first_key == "sweep" || first_key == "name" || first_key == "about" || first_key == "ask")
    return in_quotes(first_key) + " cannot be an axis, because it does not change a run";
  bool unmodelled = is_unmodelled_key(path);
  for (const std::string& text : texts) {
    if (find_invalid_utf8(path + text) != std::string::npos) return "the path or a value is not valid UTF-8";
    Diagnostics ignored;
    Node value = parse_yaml("", text, ignored);
    unmodelled = unmodelled || redact_values(value, path.ends_with("config"));
    // The cell would only be left out, but the files of a sweep have the values of such cells too.
    if (const auto key = private_setting(value, path.ends_with("config")); key && !unmodelled)
      return "a value of " + in_quotes(path) + " has the unknown Kafka setting " + in_quotes(*key) +
             "; check its name in docs/reference/kafka-settings.md";
  }
  if (!unmodelled) return "";
  return in_quotes(path) + " varies a Kafka setting that is not modelled, so it cannot change the results (see " +
         "docs/reference/kafka-settings.md)";
}

}  // namespace

std::optional<std::size_t> SweepAxis::find(std::string_view text) const {
  for (std::size_t i = 0; i < values.size(); ++i)
    if (values[i].text == text) return i;
  return std::nullopt;
}

SweepAxis make_axis(const std::string& path, const std::vector<std::string>& texts) {
  SweepAxis axis{path};
  for (const std::string& text : texts) axis.values.push_back({text});
  std::vector<UnitNumber> quantities;
  std::optional<UnitNumber> model;
  for (const std::string& text : texts) {
    std::optional<UnitNumber> quantity = read_unit_number(text);
    if (!model) model = quantity;
    if (!quantity || !unify_kinds(*model, *quantity)) return axis;
    quantities.push_back(*quantity);
  }
  // The values of acks are levels, not amounts.
  if (!model || path == kVariantAxis || path.ends_with(".acks")) return axis;
  for (std::size_t i = 0; i < texts.size(); ++i) axis.values[i].number = quantities[i].number();
  axis.kind = model->kind->name;
  axis.unit = model->kind->unit;
  if (!axis.unit.empty()) return axis;
  // Kafka's settings have their unit in their name.
  if (path.ends_with(".ms")) return {path, "duration", "ms", axis.values};
  for (const char* ending : {".bytes", ".batch.size", ".buffer.memory", ".max.request.size"})
    if (path.ends_with(ending)) return {path, "size", "bytes", axis.values};
  return axis;
}

void infer_kind(SweepAxis& axis, const std::vector<std::size_t>& valid_values) {
  if (axis.is_numeric()) return;
  std::vector<std::string> texts;
  for (const std::size_t value : valid_values) texts.push_back(axis.values[value].text);
  const SweepAxis valid = make_axis(axis.name, texts);
  axis.kind = valid.kind;
  axis.unit = valid.unit;
  for (std::size_t i = 0; i < valid_values.size(); ++i) axis.values[valid_values[i]] = valid.values[i];
}

SweepAxis read_axis(const std::string& path, const Node& values, const Place& place, Diagnostics& diagnostics) {
  const auto parsed = value_texts(values);
  const ValueTexts texts = parsed.value_or(ValueTexts{});
  std::string problem = axis_problem(path, texts);
  if (problem.empty() && !parsed) problem = parsed.error();
  const SweepAxis axis = make_axis(path, texts);
  std::set<std::string> seen;
  for (const SweepValue& value : axis.values)
    if (!seen.insert(canonical_text(value.text)).second && problem.empty())
      problem = "the value " + in_quotes(value.text) + " occurs twice; remove one";
  if (!problem.empty()) diagnostics.error(place, problem);
  return axis;
}

Node option_values(std::string_view text) {
  Diagnostics problems;
  if (Node list = parse_yaml("", text, problems); list.is_list() && !problems.has_errors()) return list;
  return scalar_node(std::string{text});
}

}  // namespace kafkasim::sim
