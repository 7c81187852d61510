#include "sim/scenario/reader/config_files.hpp"

#include <algorithm>
#include <optional>

#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/literals/properties.hpp"
#include "sim/scenario/literals/text_file.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"
#include "sim/scenario/schema/librdkafka_settings.hpp"
#include "sim/scenario/schema/releases.hpp"
#include "sim/scenario/schema/unmodelled_settings.hpp"
#include "sim/scenario/yaml/private_values.hpp"

namespace kafkasim::sim {
namespace {

std::optional<Section> section_at(std::string_view path) {
  if (path.starts_with("cluster")) return Section::broker;
  if (path.starts_with("topics")) return Section::topic;
  if (path.starts_with("producers")) return Section::producer;
  if (path.starts_with("consumers")) return Section::consumer;
  if (path.starts_with("pipelines")) return path.ends_with("producer.config") ? Section::producer : Section::consumer;
  return std::nullopt;
}

// The reader of the client decides about these settings, because only it knows the client library.
bool is_librdkafka_setting(Section section, std::string_view name) {
  return (section == Section::producer || section == Section::consumer) &&
         find_setting(section_of(section, ClientKind::librdkafka), name) != nullptr;
}

void put_setting(Node& map, Field field) {
  std::erase_if(map.fields, [&](const Field& existing) { return existing.key == field.key; });
  map.fields.push_back(std::move(field));
}

Field text_field(std::string key, const Place& place, std::string value) {
  Field field{std::move(key), place, {}};
  field.value.kind = Node::Kind::text;
  field.value.text = std::move(value);
  field.value.quoted = true;
  field.value.place = place;
  return field;
}

class ConfigFiles {
 public:
  ConfigFiles(Diagnostics& diagnostics, const std::string& folder) : diagnostics_{diagnostics}, folder_{folder} {}

  // `config` is a file name, or a list of file names and maps. A later item overrides an earlier one.
  bool expand(Node& config, Section section) {
    if (!config.is_text() && !config.is_list()) return false;
    Node map = map_node(config.place);
    if (config.is_text()) read(config, section, map);
    for (const Node& item : config.items) {
      if (item.is_text()) read(item, section, map);
      for (const Field& field : item.fields) put_setting(map, field);
      if (!item.is_text() && !item.is_map())
        diagnostics_.error(item.place, "each item in a list of settings must be a file name or a map of settings");
    }
    const bool file =
        config.is_text() || std::ranges::any_of(config.items, [](const Node& item) { return item.is_text(); });
    if (section == Section::broker && file) add_topic_defaults(map);
    config = std::move(map);
    return true;
  }

 private:
  void read(const Node& name, Section section, Node& map) {
    const std::string path = folder_.empty() || name.text.starts_with('/') ? name.text : folder_ + "/" + name.text;
    const auto [text, problem, has_byte_order_mark] = read_text_file(path, TextEncoding::latin1);
    if (problem) return diagnostics_.error(name.place, problem_text(redacted_text(path), *problem));
    if (!text) {
      diagnostics_.error(
          name.place, "cannot read " + in_quotes(redacted_text(path)) +
                          "; write a map of Kafka settings, or the path of a properties file relative to the scenario");
      return;
    }
    diagnostics_.add_source(path, *text);
    std::vector<std::string> ignored;
    for (const Property& property : parse_properties(*text)) {
      const bool known = find_in_any_release(section, property.key) != nullptr || is_listener_setting(property.key) ||
                         was_removed(property.key) || is_librdkafka_setting(section, property.key) ||
                         (section == Section::consumer && find_setting(Section::group, property.key) != nullptr);
      if (known)
        add_property(property, section, {path, property.line, property.column}, map);
      else
        ignored.push_back(looks_like_setting(section, property.key, property.value) ? property.key : "...");
    }
    if (const std::string first_key = key_in_first_line(*text);
        has_byte_order_mark && find_setting(section, first_key) != nullptr)
      diagnostics_.warning({path, 1, 1}, "Kafka reads the byte order mark before " + in_quotes(first_key) +
                                             " as part of the name; save the file without a byte order mark");
    if (ignored.empty()) return;
    std::vector<std::string> quoted;
    for (std::size_t i = 0; i < std::min<std::size_t>(ignored.size(), 3); ++i) quoted.push_back(in_quotes(ignored[i]));
    std::string names = joined(quoted, ", ");
    if (ignored.size() > 3) names += " and " + std::to_string(ignored.size() - 3) + " more";
    diagnostics_.warning(name.place, in_quotes(path) + ": Kafka ignores these unknown " +
                                         std::string(section_name(section)) + " settings: " + names);
  }

  // A value that is valid in Kafka but not modelled is omitted with a warning, so a real file works unchanged.
  void add_property(const Property& property, Section section, const Place& place, Node& map) {
    const std::string value{trimmed(property.value)};
    const KafkaSetting* setting = find_setting(section, property.key);
    const bool is_valid = setting != nullptr && check_setting(*setting, value).empty();
    const std::string problem = is_valid ? unmodelled_value(section, property.key, value) : "";
    if (problem.empty())
      put_setting(map, text_field(property.key, place, value));
    else
      diagnostics_.warning(place, in_quotes(property.key) + " is ignored: " + problem);
  }

  // Kafka's default is 1 partition with 1 replica, but a scenario's default has more replicas. A real broker's file
  // gets Kafka's default.
  void add_topic_defaults(Node& map) {
    std::vector<std::string> missing;
    for (const char* name : {"num.partitions", "default.replication.factor"}) {
      if (map.find(name) != nullptr) continue;
      put_setting(map, text_field(name, map.place, "1"));
      missing.push_back(in_quotes(name));
    }
    if (!missing.empty())
      diagnostics_.warning(map.place, "the settings do not include " + joined(missing, " and ") +
                                          ", so topics without their own value use Kafka's default of 1");
  }

  Diagnostics& diagnostics_;
  const std::string& folder_;
};

}  // namespace

bool expand_config_file(Diagnostics& diagnostics, std::string_view path, Node& value, const std::string& folder) {
  if (is_unmodelled_key(path)) return false;  // the value of sasl.jaas.config is a secret, and not a file name
  const std::optional<Section> section = section_at(path);
  const bool config = section && path.ends_with(".config") && !path.ends_with("brokers.config");
  if (config) return ConfigFiles{diagnostics, folder}.expand(value, *section);
  bool expanded = false;  // the path may name a parent, as in `producers.p: { config: FILE }`
  if (section)
    for (Field& field : value.fields)
      expanded = expand_config_file(diagnostics, std::string{path} + "." + field.key, field.value, folder) || expanded;
  return expanded;
}

bool expand_config_files(Diagnostics& diagnostics, Node& root, const std::string& folder) {
  bool expanded = false;
  for (Field& part : root.fields) {
    if (part.key != "variants") {
      expanded = expand_config_file(diagnostics, part.key, part.value, folder) || expanded;
      continue;
    }
    for (Field& variant : part.value.fields)
      for (Field& path : variant.value.fields)
        expanded = expand_config_file(diagnostics, path.key, path.value, folder) || expanded;
  }
  return expanded;
}

}  // namespace kafkasim::sim
