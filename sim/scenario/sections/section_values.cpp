// The values of a section by their kinds.
#include <algorithm>
#include <expected>
#include <iterator>

#include "sim/common/util/strings.hpp"
#include "sim/scenario/model/limits.hpp"
#include "sim/scenario/sections/section.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {

namespace {

/// In the greatest unit without a rest: "12h".
std::string whole_duration(std::int64_t ns) {
  constexpr std::pair<std::int64_t, const char*> kUnits[] = {{86'400'000'000'000, "d"}, {3'600'000'000'000, "h"},
                                                             {60'000'000'000, "min"},   {1'000'000'000, "s"},
                                                             {1'000'000, "ms"},         {1'000, "us"}};
  if (ns == 0) return "0s";
  for (const auto& [size, name] : kUnits)
    if (ns % size == 0) return std::to_string(ns / size) + name;
  return std::to_string(ns) + "ns";
}

std::string bound(const Option& option, std::int64_t value) {
  if (option.kind == ValueKind::duration || option.kind == ValueKind::draw) return whole_duration(value);
  if (option.kind == ValueKind::size) return std::to_string(value) + "B";
  return std::to_string(value);
}

/// Returns a valid value, or reports its error at `node`.
template <class T>
std::optional<T> value_or_report(Context& context, const Node& node, std::expected<T, std::string> parsed) {
  if (parsed) return std::move(*parsed);
  context.error(node.place, parsed.error());
  return std::nullopt;
}

}  // namespace

bool SectionReader::in_range(const Node& node, const Option& option, std::int64_t value) const {
  if (value >= option.low && value <= option.high) return true;
  std::string wanted;
  if (option.high == std::numeric_limits<std::int64_t>::max())
    wanted = option.low == 1 && option.kind != ValueKind::count ? "above 0" : "at least " + bound(option, option.low);
  else if (option.low == option.high)
    wanted = bound(option, option.low);
  else
    wanted = "from " + bound(option, option.low) + " to " + bound(option, option.high);
  context_.error(node.place, in_quotes(option.key()) + " is " + node.text + "; it must be " + wanted);
  return false;
}

template <>
std::optional<std::string> SectionReader::get(std::string_view key) const {
  const Node* node = text(key);
  const Option* known = option(key);
  if (node == nullptr || known == nullptr) return std::nullopt;
  if (known->kind == ValueKind::words) {
    const auto words = list_items(known->words, " ");
    if (std::find(words.begin(), words.end(), node->text) == words.end()) {
      context_.error(node->place,
                     in_quotes(node->text) + " is not a valid value for " + in_quotes(key) + hint(node->text, words));
      return std::nullopt;
    }
  }
  return node->text;
}

template <>
std::optional<bool> SectionReader::get(std::string_view key) const {
  const Node* node = text(key);
  return node == nullptr ? std::nullopt : value_or_report(context_, *node, read_boolean(node->text));
}

template <>
std::optional<std::int64_t> SectionReader::get(std::string_view key) const {
  const Node* node = text(key);
  const Option* known = option(key);
  if (node == nullptr || known == nullptr) return std::nullopt;
  const auto read_amount = known->kind == ValueKind::size         ? read_size
                           : known->kind == ValueKind::bandwidth  ? read_bandwidth
                           : known->kind == ValueKind::throughput ? read_throughput
                                                                  : read_integer;
  const auto value = value_or_report(context_, *node, read_amount(node->text));
  return value && in_range(*node, *known, *value) ? value : std::nullopt;
}

template <>
std::optional<int> SectionReader::get(std::string_view key) const {
  // Every int option has a range below 2^31.
  return get<std::int64_t>(key).transform([](std::int64_t value) { return static_cast<int>(value); });
}

template <>
std::optional<Duration> SectionReader::get(std::string_view key) const {
  const Node* node = text(key);
  const Option* known = option(key);
  if (node == nullptr || known == nullptr) return std::nullopt;
  const bool is_signed = known->kind == ValueKind::added_duration;
  const auto value = value_or_report(context_, *node, read_duration(node->text, is_signed));
  return value && in_range(*node, *known, value->count()) ? value : std::nullopt;
}

template <>
std::optional<DurationRange> SectionReader::get(std::string_view key) const {
  const Node* node = text(key);
  return node == nullptr ? std::nullopt : value_or_report(context_, *node, read_draw(node->text));
}

template <>
std::optional<DistributionSpec> SectionReader::get(std::string_view key) const {
  const Node* node = text(key);
  const Option* known = option(key);
  if (node == nullptr || known == nullptr) return std::nullopt;
  const Quantity quantity = known->kind == ValueKind::size_distribution     ? Quantity::size
                            : known->kind == ValueKind::offset_distribution ? Quantity::offset
                                                                            : Quantity::duration;
  auto value = read_distribution(node->text, quantity, context_.folder);
  context_.usage.add(InputLimit::samples, value ? std::ssize(value->samples) : 0, node->place);
  return value_or_report(context_, *node, std::move(value));
}

template <>
std::optional<Ratio> SectionReader::get(std::string_view key) const {
  const Node* node = text(key);
  return node == nullptr ? std::nullopt : value_or_report(context_, *node, read_share(node->text));
}

namespace {

/// One step of a rate: `{ for: 10s, rate: 100/s..900/s }`.
std::optional<RateStep> read_step(Context& context, const Node& node) {
  const SectionReader step(context, node, "producers/*/rate/*", "a rate step");
  const Node* rate = step.text("rate");
  if (!node.is_map()) return std::nullopt;
  if (!step.has("for")) step.error("for", "a rate step needs 'for': its duration");
  if (rate == nullptr) {
    if (node.find("rate") == nullptr) step.error("rate", "a rate step needs 'rate'");
    return std::nullopt;
  }
  auto value = value_or_report(context, *rate, read_rate_step(rate->text));
  const auto length = step.get<Duration>("for");
  if (!value || !length) return std::nullopt;
  value->length = *length;
  return value;
}

}  // namespace

template <>
std::optional<RateSpec> SectionReader::get(std::string_view key) const {
  const Field* found = field(key);
  if (found == nullptr) return std::nullopt;
  if (found->value.is_list()) {
    RateSpec spec;
    spec.kind = RateSpec::Kind::steps;
    bool sound = !found->value.items.empty();
    if (!sound) context_.error(found->value.place, "the list of rate steps is empty");
    for (const Node* item : sound_items(context_, found->value)) {
      if (const auto step = read_step(context_, *item))
        spec.steps.push_back(*step);
      else
        sound = false;
    }
    if (!sound) return std::nullopt;
    return spec;
  }
  const Node* node = text(key);
  return node == nullptr ? std::nullopt : value_or_report(context_, *node, read_rate(node->text));
}

template <>
std::optional<KeySpec> SectionReader::get(std::string_view key) const {
  const Node* node = text(key);
  return node == nullptr ? std::nullopt : value_or_report(context_, *node, read_key_model(node->text));
}

template <>
std::optional<PartitionChoice> SectionReader::get(std::string_view key) const {
  const Node* node = text(key);
  return node == nullptr ? std::nullopt : value_or_report(context_, *node, read_partition_choice(node->text));
}

std::vector<const Node*> SectionReader::items(std::string_view key) const {
  const Field* found = field(key);
  if (found == nullptr) return {};
  if (found->value.is_text()) return {&found->value};
  if (!found->value.is_list()) {
    context_.error(found->value.place, in_quotes(key) + " must be a single value or a list, not a map");
    return {};
  }
  std::vector<const Node*> texts;
  for (const Node* item : sound_items(context_, found->value)) {
    if (item->is_text())
      texts.push_back(item);
    else
      context_.error(item->place,
                     "an item of " + in_quotes(key) + " must be a single value, not " + std::string(kind_name(*item)));
  }
  if (found->value.items.empty()) context_.error(found->value.place, in_quotes(key) + " is an empty list");
  return texts;
}

}  // namespace kafkasim::sim
