// Reads one map of the file against the option table.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/scenario/literals/spec_parser.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"
#include "sim/scenario/schema/option_table.hpp"
#include "sim/scenario/sections/context.hpp"

namespace kafkasim::sim {

/// Reports keys that are unknown, not modelled or damaged by a comma when made; then hands out the values by key.
class SectionReader {
 public:
  /// The keys below `pattern` of the option table are allowed. `shown` names the section in messages ("topics.orders").
  SectionReader(Context& context, const Node& node, std::string_view pattern, std::string shown);
  SectionReader(Context& context, const Node& node, std::vector<const Option*> allowed, std::string shown);

  /// The field, or nullptr when it is absent, damaged or not modelled.
  const Field* field(std::string_view key) const;
  bool has(std::string_view key) const { return field(key) != nullptr; }
  /// The key stands there, whatever became of it.
  bool wrote(std::string_view key) const { return node_.is_map() && node_.find(key) != nullptr; }
  /// The value of a key as text; reports a map or list.
  const Node* text(std::string_view key) const;
  /// The section below a key; nullptr when absent; reports what is not a map.
  const Node* map(std::string_view key) const;

  /// The value of a key. It is empty if the key is absent or its value is wrong, which this function reports.
  /// The types are listed below the class.
  template <class T>
  std::optional<T> get(std::string_view key) const;
  /// Replaces `setting` with the value of get(), if there is one. Returns whether it did.
  template <class T>
  bool read(std::string_view key, T& setting) const {
    std::optional<T> value = get<T>(key);
    if (value) setting = std::move(*value);
    return value.has_value();
  }
  template <class T>
  bool read(std::string_view key, std::optional<T>& setting) const {
    std::optional<T> value = get<T>(key);
    if (value) setting = value;
    return value.has_value();
  }
  /// One text or a list of them, with places. It is empty if the key is absent or has no valid item.
  std::vector<const Node*> items(std::string_view key) const;

  /// Reports at the key (or, if absent, at the section).
  void error(std::string_view key, std::string message) const;
  const Option* option(std::string_view key) const;
  const std::string& shown() const { return shown_; }
  const Place& place() const { return node_.place; }

 private:
  void check_keys();
  void unknown_key(const Field& field) const;
  bool in_range(const Node& node, const Option& option, std::int64_t value) const;

  Context& context_;
  const Node& node_;
  std::vector<const Option*> allowed_;
  std::string shown_;
  std::set<std::string> unusable_;
};

template <>
std::optional<std::string> SectionReader::get(std::string_view key) const;
template <>
std::optional<bool> SectionReader::get(std::string_view key) const;
template <>
std::optional<int> SectionReader::get(std::string_view key) const;
/// A count, a size, a bandwidth or a throughput, by the kind of the option.
template <>
std::optional<std::int64_t> SectionReader::get(std::string_view key) const;
template <>
std::optional<Duration> SectionReader::get(std::string_view key) const;
template <>
std::optional<DurationRange> SectionReader::get(std::string_view key) const;
template <>
std::optional<DistributionSpec> SectionReader::get(std::string_view key) const;
template <>
std::optional<Ratio> SectionReader::get(std::string_view key) const;
template <>
std::optional<RateSpec> SectionReader::get(std::string_view key) const;
template <>
std::optional<KeySpec> SectionReader::get(std::string_view key) const;
template <>
std::optional<PartitionChoice> SectionReader::get(std::string_view key) const;

/// Items of a list; one that a comma cut short is reported, and the pieces are left out.
std::vector<const Node*> sound_items(Context& context, const Node& list);

/// True (and reported) when a bracket of `node` is not closed.
bool cut_by_comma(Context& context, const Node& node);

/// Reads a `config:` map: sets what is modelled, warns of what is not, reports what does not exist. `may_be_refused`:
/// an unknown setting or a value out of its range is what the scenario wants to try.
template <class Config>
UserSettings read_config(Context& context, const Node* node, Section section, Config& config,
                         bool may_be_refused = false);

}  // namespace kafkasim::sim
