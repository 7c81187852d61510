// The values of a section by their kinds.
#include <algorithm>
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

/// Stores a valid value in `out`, or reports its problem at `node`.
template <class Parsed, class Value>
bool store_parsed(Context& context, const Node& node, Parsed parsed, Value& out) {
  if (!parsed.has_value()) context.error(node.place, parsed.error());
  if (parsed.has_value()) out = std::move(*parsed);
  return parsed.has_value();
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

bool SectionReader::read(std::string_view key, std::string& out) const {
  const Node* node = text(key);
  const Option* known = option(key);
  if (node == nullptr || known == nullptr) return false;
  if (known->kind == ValueKind::words) {
    const auto words = list_items(known->words, " ");
    if (std::find(words.begin(), words.end(), node->text) == words.end()) {
      context_.error(node->place,
                     in_quotes(node->text) + " is not a valid value for " + in_quotes(key) + hint(node->text, words));
      return false;
    }
  }
  out = node->text;
  return true;
}

bool SectionReader::read(std::string_view key, bool& out) const {
  const Node* node = text(key);
  return node != nullptr && store_parsed(context_, *node, read_boolean(node->text), out);
}

bool SectionReader::read(std::string_view key, std::int64_t& out) const {
  const Node* node = text(key);
  const Option* known = option(key);
  if (node == nullptr || known == nullptr) return false;
  const auto value = known->kind == ValueKind::size         ? read_size(node->text)
                     : known->kind == ValueKind::bandwidth  ? read_bandwidth(node->text)
                     : known->kind == ValueKind::throughput ? read_throughput(node->text)
                                                            : read_integer(node->text);
  if (!value.has_value()) {
    context_.error(node->place, value.error());
    return false;
  }
  if (!in_range(*node, *known, *value)) return false;
  out = *value;
  return true;
}

bool SectionReader::read(std::string_view key, int& out) const {
  std::int64_t value = 0;
  if (!read(key, value)) return false;
  out = static_cast<int>(value);  // every int option has a range below 2^31
  return true;
}

bool SectionReader::read(std::string_view key, Duration& out) const {
  const Node* node = text(key);
  const Option* known = option(key);
  if (node == nullptr || known == nullptr) return false;
  const auto value = read_duration(node->text, known->kind == ValueKind::added_duration);
  if (!value.has_value()) {
    context_.error(node->place, value.error());
    return false;
  }
  if (!in_range(*node, *known, value->count())) return false;
  out = *value;
  return true;
}

bool SectionReader::read(std::string_view key, DurationRange& out) const {
  const Node* node = text(key);
  return node != nullptr && store_parsed(context_, *node, read_draw(node->text), out);
}

bool SectionReader::read(std::string_view key, DistributionSpec& out) const {
  const Node* node = text(key);
  const Option* known = option(key);
  if (node == nullptr || known == nullptr) return false;
  const Quantity quantity = known->kind == ValueKind::size_distribution     ? Quantity::size
                            : known->kind == ValueKind::offset_distribution ? Quantity::offset
                                                                            : Quantity::duration;
  auto value = read_distribution(node->text, quantity, context_.folder);
  context_.usage.add(InputLimit::samples, value ? std::ssize(value->samples) : 0, node->place);
  return store_parsed(context_, *node, std::move(value), out);
}

bool SectionReader::read(std::string_view key, Ratio& out) const {
  const Node* node = text(key);
  return node != nullptr && store_parsed(context_, *node, read_share(node->text), out);
}

namespace {

/// One step of a rate: `{ for: 10s, rate: 100/s..900/s }`.
bool read_step(Context& context, const Node& node, RateStep& out) {
  const SectionReader step(context, node, "producers/*/rate/*", "a rate step");
  const Node* rate = step.text("rate");
  if (!node.is_map()) return false;
  if (!step.has("for")) step.error("for", "a rate step needs 'for': its duration");
  if (rate == nullptr) {
    if (node.find("rate") == nullptr) step.error("rate", "a rate step needs 'rate'");
    return false;
  }
  auto value = read_rate_step(rate->text);
  if (!value.has_value()) context.error(rate->place, value.error());
  out = value.value_or(RateStep{});
  return step.read("for", out.length) && value.has_value();
}

}  // namespace

bool SectionReader::read(std::string_view key, RateSpec& out) const {
  const Field* found = field(key);
  if (found == nullptr) return false;
  if (found->value.is_list()) {
    RateSpec spec;
    spec.kind = RateSpec::Kind::steps;
    bool sound = !found->value.items.empty();
    if (!sound) context_.error(found->value.place, "the list of rate steps is empty");
    for (const Node* item : sound_items(context_, found->value)) {
      RateStep step;
      sound = read_step(context_, *item, step) && sound;
      spec.steps.push_back(step);
    }
    if (sound) out = std::move(spec);
    return sound;
  }
  const Node* node = text(key);
  return node != nullptr && store_parsed(context_, *node, read_rate(node->text), out);
}

bool SectionReader::read(std::string_view key, KeySpec& out) const {
  const Node* node = text(key);
  return node != nullptr && store_parsed(context_, *node, read_key_model(node->text), out);
}

bool SectionReader::read(std::string_view key, PartitionChoice& out) const {
  const Node* node = text(key);
  return node != nullptr && store_parsed(context_, *node, read_partition_choice(node->text), out);
}

bool SectionReader::read(std::string_view key, std::vector<const Node*>& out) const {
  const Field* found = field(key);
  if (found == nullptr) return false;
  if (found->value.is_text()) {
    out = {&found->value};
    return true;
  }
  if (!found->value.is_list()) {
    context_.error(found->value.place, in_quotes(key) + " must be a single value or a list, not a map");
    return false;
  }
  out.clear();
  for (const Node* item : sound_items(context_, found->value)) {
    if (item->is_text())
      out.push_back(item);
    else
      context_.error(item->place,
                     "an item of " + in_quotes(key) + " must be a single value, not " + std::string(kind_name(*item)));
  }
  if (found->value.items.empty()) context_.error(found->value.place, in_quotes(key) + " is an empty list");
  return !out.empty();
}

}  // namespace kafkasim::sim
