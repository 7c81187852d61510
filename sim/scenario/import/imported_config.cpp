#include "sim/scenario/import/imported_config.hpp"

#include <algorithm>

#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/schema/releases.hpp"
#include "sim/scenario/schema/unmodelled_settings.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxHints = 1'000;  // each hint searches all setting names

// Returns the setting that `name` is probably a typo of, or "". The test is strict because the settings of plugins
// often resemble Kafka's.
std::string likely_setting(Section section, std::string_view name) {
  const auto candidate = nearest(name, setting_names(section));
  const bool is_typo = candidate && candidate->front() == name.front() && candidate->size() < name.size() + 3 &&
                       name.size() < candidate->size() + 3;
  return is_typo ? *candidate : "";
}

// The number of servers in a value of zookeeper.connect, such as "a:2181,b:2181/kafka".
int count_zookeeper_servers(const std::optional<std::string>& value) {
  if (!value) return kDefaultZooKeeperServers;
  return trimmed(*value).empty() ? 0 : 1 + static_cast<int>(std::count(value->begin(), value->end(), ','));
}

// Whether `release` has a setting that the newest release has removed.
bool had_setting(Release release, Section section, std::string_view name) {
  const SettingLifetime* lifetime = find_lifetime(section, name);
  return lifetime != nullptr ? lifetime->exists_in(release) : release < kFirstReleaseWithoutZooKeeper;
}

bool is_removed_connection_setting(std::string_view name) {
  return name.starts_with("zookeeper.") || name.starts_with("password.encoder.") || name == "host.name" ||
         name == "port" || name == "control.plane.listener.name" || name == "reserved.broker.max.id";
}

}  // namespace

void ImportedConfig::omit(const std::string& written, const std::string& reason, OmissionKind kind) {
  Omission& entry = omissions[{written, reason}];
  entry.kind = kind;
  if (entry.places.empty() || entry.places.back() != place) entry.places.push_back(place);
}

std::optional<std::string> ImportedConfig::checked_value(Section section, std::string_view name,
                                                         const std::optional<std::string>& value,
                                                         const std::string& written) {
  const auto rejected = [&](const std::string& reason, OmissionKind kind = OmissionKind::may_affect_result) {
    omit(written, reason, kind);
    return std::nullopt;
  };
  if (name.empty()) return rejected("", OmissionKind::unknown);
  const bool is_kraft = release.zookeeper_servers == 0;
  if (section == Section::broker && name == "zookeeper.connect") {  // it becomes `zookeeper`
    zookeeper_servers = std::max(zookeeper_servers, count_zookeeper_servers(value));
    return is_kraft ? rejected("the brokers run in KRaft mode") : std::nullopt;
  }
  if (is_kraft && was_removed(name) && is_modelled(section, name)) return rejected("it applies only to ZooKeeper mode");
  const KafkaSetting* setting = find_setting(section, name);
  const bool is_removed = was_removed(name) || (setting == nullptr && find_lifetime(section, name) != nullptr);
  if (is_removed && !had_setting(release.number, section, name)) return rejected("", OmissionKind::removed);
  if (setting == nullptr && !is_removed && !is_listener_setting(name)) {
    const std::string suggestion = omissions.size() < kMaxHints ? likely_setting(section, name) : "";
    if (suggestion.empty()) return rejected("", OmissionKind::unknown);
    return rejected("not a " + std::string{section_name(section)} + " setting in Kafka 4.3; did you mean " +
                    in_quotes(suggestion) + "?");
  }
  if (name == "broker.rack") return rejected("set racks under cluster.racks");
  if (setting == nullptr || !is_modelled(section, name)) {
    const bool harmless = is_deployment_setting(name) || is_removed_connection_setting(name);
    return rejected(harmless ? "" : "not modelled",
                    harmless ? OmissionKind::deployment : OmissionKind::may_affect_result);
  }
  if (!value) return rejected("its value comes from a variable");
  const std::string text{trimmed(*value)};
  std::string problem = missing_setting(release.number, section, name, text);
  if (problem.empty()) problem = check_setting(setting_in(release.number, *setting), text);
  if (problem.empty()) problem = unmodelled_value(section, name, text);
  if (!problem.empty()) return rejected(problem);
  return text;
}

void ImportedConfig::add_setting(Section section, std::string_view name, const std::optional<std::string>& value,
                                 const std::string& written, ImportedSettings& settings) {
  const auto accepted = checked_value(section, name, value, written);
  if (!accepted) return;
  const auto [known, fresh] = settings.try_emplace(std::string{name}, *accepted);
  if (!fresh && known->second != *accepted) omit(written, "it is set twice; the first value is used");
}

void ImportedConfig::add_settings(Section section, const Node* map, ImportedSettings& settings) {
  if (map == nullptr) return;
  for (const Field& field : map->fields)
    if (field.value.is_text())
      add_setting(section, field.key, expand_shell_variables(field.value.text), field.key, settings);
}

const Node* find_below(const Node* node, std::initializer_list<std::string_view> path) {
  for (const std::string_view key : path) node = node == nullptr ? nullptr : node->find(key);
  return node;
}

std::string text_of(const Node* node) { return node != nullptr && node->is_text() ? node->text : ""; }

int parse_count(std::string_view text, int max) {
  const auto number = read_integer(trimmed(text));
  return number.ok() && number.value > 0 && number.value <= max ? static_cast<int>(number.value) : 0;
}

}  // namespace kafkasim::sim
