#include "sim/scenario/change/overrides.hpp"

#include "sim/common/util/json_value.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/common/util/strings.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::string_view kFaultPrefix = "--fault ";

std::string stored_fault(const InjectedFault& fault) {
  JsonWriter json{JsonWriter::Style::one_line};
  json.named(fault.changes, [&](const std::vector<Change>& changes) { json.value(change_texts(changes)); });
  return std::string{kFaultPrefix} + fault.name + "\n" + json.take();
}

InjectedFault read_stored_fault(std::string_view text) {
  const std::size_t line_end = text.find('\n');
  InjectedFault fault{std::string{text.substr(0, line_end)}};
  if (line_end == std::string_view::npos) return fault;
  const JsonValue changes = JsonValue::parse(text.substr(line_end + 1));
  for (const std::string& variant : changes.keys()) fault.changes[variant] = parse_changes(changes[variant].strings());
  return fault;
}

VariedKey read_stored_varied_key(std::string_view text) {
  const Change whole = Change::parse(text);
  return {whole.path(), split_values(whole.yaml())};
}

}  // namespace

std::string VariedKey::text() const { return path.text() + "=" + joined(values, ","); }

void Overrides::append(const Overrides& later) {
  if (later.fault) *this = without_fault();
  for (const Change& change : later.changes) add(change);
  varied.append_range(later.varied);
  if (later.fault) fault = later.fault;
  changes_after_fault.append_range(later.changes_after_fault);
}

Overrides Overrides::without_fault() const {
  Overrides rest{changes, varied};
  rest.changes.append_range(changes_after_fault);
  return rest;
}

std::vector<Change> Overrides::changes_of(const std::string& variant) const {
  std::vector<Change> combined = changes;
  if (fault && fault->changes.contains(variant)) combined.append_range(fault->changes.at(variant));
  combined.append_range(changes_after_fault);
  return combined;
}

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

std::vector<std::string> stored_overrides(const Overrides& overrides) {
  std::vector<std::string> stored = change_texts(overrides.changes);
  for (const VariedKey& key : overrides.varied) stored.push_back(std::string{kVaryPrefix} + key.text());
  if (overrides.fault) stored.push_back(stored_fault(*overrides.fault));
  stored.append_range(change_texts(overrides.changes_after_fault));
  return stored;
}

Overrides read_stored_overrides(const std::vector<std::string>& stored) {
  Overrides overrides;
  for (const std::string_view text : stored)
    if (text.starts_with(kVaryPrefix))
      overrides.varied.push_back(read_stored_varied_key(text.substr(kVaryPrefix.size())));
    else if (text.starts_with(kFaultPrefix))
      overrides.append({.fault = read_stored_fault(text.substr(kFaultPrefix.size()))});
    else
      overrides.add(Change::parse(text));
  return overrides;
}

}  // namespace kafkasim::sim
