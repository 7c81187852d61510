#include "sim/import/code/code_files.hpp"

#include <algorithm>

#include "sim/common/util/strings.hpp"
#include "sim/import/code/config_maps.hpp"
#include "sim/import/compose/text.hpp"
#include "sim/import/pasted/cursor.hpp"
#include "sim/import/pasted/lines.hpp"
#include "sim/import/properties_files.hpp"

namespace kafkasim::sim {
namespace {

using code::ConfigMap;
using code::MapEntry;

std::vector<code::Token> tokens_in(const InputFile& file) {
  const bool is_python = file.extension == ".py" || file.text.contains("confluent_kafka");
  return code::tokens_of(file.text, is_python);
}

// Any program can have a key such as "retries" or "debug".
bool is_client_entry(const MapEntry& entry) {
  return entry.is_quoted && pasted::has_any(entry.key, ".|acks") && is_client_setting(entry.key);
}

bool is_server_entry(const MapEntry& entry) {
  return entry.is_quoted && entry.key.contains(".") && pasted::is_known_setting(entry.key) &&
         !is_client_setting(entry.key);
}

bool configures_client(const ConfigMap& map) {
  if (map.role == "producer" &&
      std::ranges::any_of(map.entries, [](const MapEntry& entry) { return entry.key == "acks"; }))
    return true;  // JavaScript needs no quotes for this key
  const auto others = map.role.empty() ? std::ranges::count_if(map.entries, is_server_entry) : 0;
  return map.role != "admin" && std::ranges::count_if(map.entries, is_client_entry) > others;
}

std::vector<Property> properties_of(const ConfigMap& map, ImportedConfig& imported) {
  const auto warn = [&](int line, const char* reason) {
    imported.warnings.push_back({imported.place, reason, line, line});
  };
  for (const int line : map.unknown_merges) warn(line, "the settings that this line adds are not known");
  std::vector<Property> properties;
  for (const MapEntry& entry : map.entries) {
    if (entry.key.ends_with("_cb")) continue;  // a callback
    // Messages show the keys, and any other key may be a secret.
    if (!is_client_setting(entry.key) &&
        !(entry.key.contains(".") && pasted::consists_of(entry.key, pasted::kSettingLetters))) {
      warn(entry.line, "a key is not used, because it is not the name of a setting");
      continue;
    }
    const std::string value = entry.value.value_or(std::string{kUnknownText});
    const auto earlier = std::ranges::find_if(properties, [&](const Property& it) { return it.key == entry.key; });
    if (earlier != properties.end()) {
      if (earlier->value != value) warn(entry.line, "this value replaces an earlier one; check that it applies");
      properties.erase(earlier);
    }
    properties.push_back({entry.key, value, entry.line, 0});
  }
  return properties;
}

using UsedKeys = std::set<std::pair<int, std::string>>;  // with their lines

// Code can pass a setting in many other ways, such as Set("acks=1").
void warn_of_other_settings(const std::vector<code::Token>& tokens, const UsedKeys& used, ImportedConfig& imported) {
  for (const code::Token& token : tokens) {
    const MapEntry entry{
        std::string{pasted::before(token.text, "=")}, {}, token.line, token.type == code::Token::Type::string};
    if ((is_client_entry(entry) || is_server_entry(entry)) && !used.contains({entry.line, entry.key}))
      imported.warnings.push_back({imported.place,
                                   "a setting is not used, because it is not in the map of a producer or consumer",
                                   entry.line, entry.line});
  }
}

}  // namespace

bool has_code_extension(std::string_view path) {
  const std::size_t dot = path.rfind('.');
  return dot != std::string_view::npos && has_word(".py .go .js .mjs .cjs .ts", path.substr(dot));
}

std::set<int> lines_with_client_settings(const InputFile& file) {
  std::set<int> lines;
  for (const ConfigMap& map : code::config_maps(tokens_in(file)))
    if (configures_client(map))
      for (const MapEntry& entry : map.entries) lines.insert(entry.line);
  return lines;
}

bool is_code_file(const InputFile& file) {
  if (has_code_extension(file.name)) return !lines_with_client_settings(file).empty();
  constexpr std::string_view kOtherTools =
      "connector.class|.converter|application.id|akka|pekko|micronaut|apiVersion|\nservices:|\nspring|SPRING_|/bin/"
      "sh|bash\n";
  if (!file.extension.empty() && file.extension != ".txt") return false;
  const std::set<int> lines = lines_with_client_settings(file);
  if (lines.empty() || pasted::has_any("\n" + file.text, kOtherTools)) return false;
  for (const Property& property : parse_properties(file.text))
    if (property.key.contains(".") && pasted::is_known_setting(property.key)) return false;
  return !is_compose_file(file) && !is_kubernetes_file(file) && !is_application_file(file);
}

void read_code_files(const InputFiles& files, ImportedConfig& imported) {
  for (const InputFile* file : files) {
    imported.place = file->path;
    imported.remark("The import reads only the maps of settings in code. Check the topics and the commits.");
    const std::vector<code::Token> tokens = tokens_in(*file);
    UsedKeys used;
    for (const ConfigMap& map : code::config_maps(tokens)) {
      if ((map.is_merged && map.role.empty()) || !configures_client(map)) continue;
      const std::string hints = "rdkafka " + (map.role.empty() ? lower_case(file->name) : map.role);
      read_clients(properties_of(map, imported), file->name, hints, imported);
      for (const MapEntry& entry : map.entries) used.emplace(entry.line, entry.key);
    }
    warn_of_other_settings(tokens, used, imported);
  }
}

}  // namespace kafkasim::sim
