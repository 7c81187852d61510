#include "sim/scenario/schema/kafka_settings.hpp"

#include <algorithm>
#include <array>
#include <limits>
#include <map>
#include <tuple>

#include "core/base/invariant.hpp"
#include "core/base/stable_order.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/hints.hpp"
#include "sim/scenario/literals/java_double.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/schema/librdkafka_settings.hpp"

namespace kafkasim::sim {

namespace {

bool is_integer(SettingType type) {
  return type == SettingType::integer16 || type == SettingType::integer32 || type == SettingType::integer64;
}

std::int64_t type_limit(SettingType type) {
  if (type == SettingType::integer16) return std::numeric_limits<std::int16_t>::max();
  if (type == SettingType::integer32) return std::numeric_limits<std::int32_t>::max();
  return std::numeric_limits<std::int64_t>::max();
}

/// `[1,...]` and `[1,...,9]` as numbers.
std::string check_range(const KafkaSetting& setting, std::int64_t value) {
  std::string_view valid = setting.valid;
  if (constexpr std::string_view kOrDefault = " or -1"; valid.ends_with(kOrDefault)) {
    if (value == -1) return {};
    valid.remove_suffix(kOrDefault.size());
  }
  const std::size_t dots = valid.find(",...");
  if (!valid.starts_with('[') || dots == std::string_view::npos || !valid.ends_with(']')) return {};
  const auto low = read_integer(valid.substr(1, dots - 1));
  const std::string_view rest = valid.substr(dots + 4, valid.size() - dots - 5);
  const auto high = read_integer(rest.empty() ? rest : rest.substr(1));
  if (low && value < *low) return std::to_string(value) + " is below the smallest value " + std::to_string(*low);
  if (high && value > *high) return std::to_string(value) + " is above the largest value " + std::to_string(*high);
  return {};
}

/// A number with a point, in `[0.0,...,0.25]` if the setting has bounds.
std::string check_double(const KafkaSetting& setting, std::string_view text) {
  const auto value = read_java_double(text);
  if (!value) return in_quotes(text) + " is not a number";
  std::string_view valid = setting.valid;
  const std::size_t dots = valid.find(",...,");
  if (!valid.starts_with('[') || dots == std::string_view::npos) return {};
  const std::string_view low = valid.substr(1, dots - 1);
  const std::string_view high = valid.substr(dots + 5, valid.size() - dots - 6);
  if (*value < read_java_double(low)) return std::string{text} + " is below the smallest value " + std::string{low};
  if (*value > read_java_double(high)) return std::string{text} + " is above the largest value " + std::string{high};
  return {};
}

constexpr std::string_view kByDuration = "by_duration:";  // what follows is a form, and no word

/// `[a, b, c]`, perhaps with `(case insensitive) ` before it.
std::string check_words(const KafkaSetting& setting, std::string_view text) {
  std::string_view valid = setting.valid;
  const bool folded = valid.starts_with("(case insensitive) ");
  if (folded) valid.remove_prefix(19);
  if (!valid.starts_with('[') || !valid.ends_with(']') || valid.find("...") != std::string_view::npos) return {};
  if (valid.find("]:[") != std::string_view::npos) return {};
  const std::vector<std::string> words = list_items(valid.substr(1, valid.size() - 2));
  const auto same = [&](const std::string& word) {
    if (word.starts_with(kByDuration)) return text.starts_with(kByDuration);
    return folded ? lower_case(word) == lower_case(text) : word == text;
  };
  if (std::any_of(words.begin(), words.end(), same)) return {};
  return in_quotes(text) + " is not a valid value for this setting" + hint(text, words);
}

/// Each word of a list, as `delete, compact`.
std::string check_list(const KafkaSetting& setting, std::string_view text) {
  for (const std::string& word : list_items(text))
    if (std::string problem = check_words(setting, word); !problem.empty()) return problem;
  return {};
}

std::string size_hint(std::string_view text) {
  const auto bytes = read_size(text);
  if (!bytes) return {};
  return "; Kafka expects a number of bytes, so write " + std::to_string(*bytes);
}

}  // namespace

std::string_view section_name(Section section) {
  constexpr std::array<std::string_view, 7> kNames{
      "broker", "topic", "producer", "consumer", "group", "librdkafka producer", "librdkafka consumer"};
  return kNames[static_cast<std::size_t>(section)];
}

namespace {

std::vector<const KafkaSetting*> by_name(const std::vector<const KafkaSetting*>& rows) {
  std::vector<std::string_view> names;
  for (const KafkaSetting* row : rows) names.push_back(row->name);
  std::vector<const KafkaSetting*> sorted;
  for (const std::size_t index : alphabetical_order(names)) sorted.push_back(rows[index]);
  return sorted;
}

}  // namespace

std::span<const KafkaSetting> kafka_settings() {
  static const std::vector<KafkaSetting> kAll = [] {
    std::vector<const KafkaSetting*> rows;
    for (const std::span<const KafkaSetting> table :
         {modelled_broker_settings(), modelled_topic_settings(), modelled_client_settings(), unmodelled_settings()})
      for (const KafkaSetting& row : table) rows.push_back(&row);
    std::map<int, std::vector<KafkaSetting>> lists;  // for each section: its settings, and then the removed ones
    for (const KafkaSetting* row : by_name(rows)) {
      std::vector<KafkaSetting>& list = lists[2 * static_cast<int>(row->section) + (row->is_removed() ? 1 : 0)];
      INVARIANT(list.empty() || list.back().name != row->name, "a setting has one row");
      list.push_back(*row);
    }
    std::vector<KafkaSetting> all;
    for (const auto& [order, list] : lists) all.insert(all.end(), list.begin(), list.end());
    return all;
  }();
  return kAll;
}

const KafkaSetting* find_setting(Section section, std::string_view name) {
  static const auto kByName = [] {
    std::vector<const KafkaSetting*> rows;
    for (const std::span<const KafkaSetting> table : {kafka_settings(), librdkafka_settings()})
      for (const KafkaSetting& row : table) rows.push_back(&row);
    return by_name(rows);
  }();
  auto row = std::partition_point(kByName.begin(), kByName.end(),
                                  [name](const KafkaSetting* earlier) { return earlier->name < name; });
  for (; row != kByName.end() && (*row)->name == name; ++row)
    if ((*row)->section == section) return *row;
  return nullptr;
}

const KafkaSetting* find_visible_setting(Release release, Section section, std::string_view name) {
  const KafkaSetting* setting = find_setting(section, name);
  return setting == nullptr || setting->is_hidden_in(release) ? nullptr : setting;
}

const KafkaSetting* find_in_any_release(Section section, std::string_view name) {
  for (const KafkaSetting& setting : removed_settings())
    if (setting.section == section && setting.name == name) return &setting;
  return find_setting(section, name);
}

std::vector<std::string> setting_names(Section section) {
  std::vector<std::string> names;
  for (const KafkaSetting& setting : is_librdkafka(section) ? librdkafka_settings() : kafka_settings())
    if (setting.section == section) names.emplace_back(setting.name);
  return names;
}

std::optional<Section> other_section(Section section, std::string_view name) {
  for (const KafkaSetting& setting : kafka_settings())
    if (setting.section != section && setting.name == name) return setting.section;
  return std::nullopt;
}

std::optional<std::int64_t> setting_number(const KafkaSetting& setting, std::string_view text) {
  const auto plain = read_integer(text);
  if (plain) return *plain;
  const std::int64_t unit = setting.name.ends_with(".ms")        ? 1'000'000
                            : setting.name.ends_with(".seconds") ? 1'000'000'000
                                                                 : 0;
  if (unit == 0) return std::nullopt;
  const auto duration = read_duration(text);
  if (!duration || duration->count() % unit != 0) return std::nullopt;
  return duration->count() / unit;
}

namespace {

std::string check_value(const KafkaSetting& setting, std::string_view text) {
  if (is_integer(setting.type)) {
    const auto value = setting_number(setting, text);
    if (!value) {
      if (has_leading_zero(text)) return read_integer(text).error();
      if (setting.name.ends_with(".ms")) return in_quotes(text) + " is not a whole number of milliseconds";
      if (setting.name.ends_with(".seconds")) return in_quotes(text) + " is not a whole number of seconds";
      return in_quotes(text) + " is not a whole number" + size_hint(text);
    }
    if (*value > type_limit(setting.type) || *value < -type_limit(setting.type) - 1)
      return in_quotes(text) + " is out of range: the largest value is " + std::to_string(type_limit(setting.type));
    return check_range(setting, *value);
  }
  if (setting.type == SettingType::boolean) return read_boolean(lower_case(text)).error_or("");
  if (setting.type == SettingType::number && setting.name.ends_with(".ms"))  // it may be a duration, such as 5ms
    if (const auto whole = setting_number(setting, text)) return check_range(setting, *whole);
  if (setting.type == SettingType::number) return check_double(setting, text);
  if (setting.type == SettingType::string) return check_words(setting, text);
  return check_list(setting, text);
}

}  // namespace

std::string check_setting(const KafkaSetting& setting, std::string_view text) {
  std::string problem = check_value(setting, text);
  const bool comment = text.find(" #") != std::string_view::npos || text.find("\t#") != std::string_view::npos;
  if (!problem.empty() && comment) problem += "; in Kafka's properties files, a comment must be on its own line";
  const bool quoted = text.starts_with('"') || text.starts_with('\'');
  if (!problem.empty() && quoted) problem += "; Kafka treats the quotes as part of the value";
  return problem;
}

}  // namespace kafkasim::sim
