#include "sim/import/kubernetes/resources.hpp"

#include <algorithm>

#include "sim/common/util/strings.hpp"
#include "sim/import/imported_nodes.hpp"
#include "sim/scenario/literals/number_parser.hpp"

namespace kafkasim::sim::kubernetes {
namespace {

struct KeyReason {
  std::string_view keys, reason;
};

constexpr KeyReason kKeyReasons[] = {
    {"resources resourcesPreset jvmOptions heapOpts", "the CPU and the memory of a pod are not imported"},
    {"*Probe", "probes are not modelled"},
    {"affinity *AffinityPreset nodeSelector tolerations topologySpreadConstraints",
     "in the scenario, each node has its own machine"},
    {"terminationGracePeriodSeconds lifecycle lifecycleHooks", "the scenario does not stop pods as Kubernetes does"},
    {"cruiseControl", "Cruise Control is not modelled"},
    {"tieredStorage", "tiered storage is not modelled"},
    {"existingConfigmap existingSecretConfig secretConfig extraEnvVarsCM extraEnvVarsSecret",
     "it can hold broker settings, which are not imported"}};

}  // namespace

const Node* Resource::at(std::string_view path) const { return kubernetes::at(root, path); }

const Node* at(const Node* node, std::string_view path) {
  for (const std::string& key : list_items(path, "/")) node = node == nullptr ? nullptr : node->find(key);
  return node;
}

const std::vector<Node>& items_of(const Node* list) {
  static const std::vector<Node> kNone;
  return list == nullptr ? kNone : list->items;
}

const std::vector<Field>& fields_of(const Node* map) {
  static const std::vector<Field> kNone;
  return map == nullptr ? kNone : map->fields;
}

bool is_blank(const Node* node) {
  return node == nullptr || (node->text.empty() && node->fields.empty() && node->items.empty()) ||
         (!node->quoted && (node->text == "null" || node->text == "~"));
}

bool flag_of(const Node* node, bool fallback) {
  const std::string text = lower_case(text_of(node));
  return is_among(text, "true yes on") || (fallback && !is_among(text, "false no off"));
}

bool is_among(std::string_view name, std::string_view patterns) {
  const std::vector<std::string> list = list_items(patterns, " ");
  return std::ranges::any_of(list, [name](std::string_view pattern) {
    if (pattern.ends_with('*')) return name.starts_with(pattern.substr(0, pattern.size() - 1));
    return pattern.starts_with('*') ? name.ends_with(pattern.substr(1)) : name == pattern;
  });
}

std::optional<std::string> known_text(const Node& value) {
  if (!value.is_text() || value.text.contains("${") || value.text.contains("{{")) return std::nullopt;
  return value.text;
}

bool is_older(std::string_view version, int major, int minor) {
  const std::vector<std::string> parts = list_items(version.substr(0, version.find('-')), ".");
  const int first = parts.empty() ? 0 : parse_count(parts[0]);
  return first > 0 && (first < major || (first == major && parts.size() > 1 && parse_count(parts[1]) < minor));
}

void list_other_keys(const Node* map, const std::string& prefix, std::string_view read, std::string_view harmless,
                     ImportedConfig& imported) {
  for (const Field& field : fields_of(map)) {
    // In a resource, an empty map can enable a feature. In Helm values, it keeps the chart's defaults.
    const bool may_enable = field.value.is_map() && prefix.starts_with("spec.");
    if ((is_blank(&field.value) && !may_enable) || is_among(field.key, read)) continue;
    if (is_among(field.key, harmless)) {
      imported.omit(prefix + field.key, "", OmissionKind::deployment);
      continue;
    }
    std::string_view reason = "not imported";
    for (const KeyReason& entry : kKeyReasons)
      if (is_among(field.key, entry.keys)) reason = entry.reason;
    imported.omit(prefix + field.key, std::string{reason});
  }
}

int pod_count(const Node* value, const std::string& written, int fallback, ImportedConfig& imported) {
  if (is_blank(value)) return fallback;
  const int count = parse_count(text_of(value), 10'000);
  if (count > 0 || text_of(value) == "0") return count;
  imported.omit(written, "not a number of pods; " + std::to_string(fallback) + " is assumed");
  return fallback;
}

std::string disk_size(const Node* quantity, const std::string& written, ImportedConfig& imported) {
  if (is_blank(quantity)) return "";
  std::string size = text_of(quantity) + "B";
  if (size.ends_with("kB")) size[size.size() - 2] = 'K';
  if (const auto bytes = read_size(size); bytes && *bytes >= 1'000'000) return size;
  imported.omit(written, "not a size of 1M or more, such as 100Gi; the disk is unlimited");
  return "";
}

void append_settings(const Node* map, std::vector<RawSetting>& settings) {
  for (const Field& field : fields_of(map)) settings.push_back({field.key, known_text(field.value), field.key});
}

void assume_three_racks(std::size_t first, ImportedConfig& imported) {
  std::vector<std::string> racks{"a", "b", "c"};
  for (std::size_t i = first; i < imported.nodes.size(); ++i) {
    ImportedNode& node = imported.nodes[i];
    if (!is_broker(node)) continue;
    node.racks = racks;
    std::rotate(racks.begin(), racks.begin() + node.count % 3, racks.end());
  }
  imported.remark("The files do not name the racks. The brokers are assumed to be spread evenly over three zones.");
}

void add_topic(ImportedTopic topic, const Node* config, ImportedConfig& imported) {
  for (const Field& field : fields_of(config)) {
    std::vector<std::string> items;
    for (const Node& item : field.value.items) items.push_back(item.text);
    const std::string list = joined(items, ",");
    imported.add_setting(Section::topic, field.key, field.value.is_list() ? list : known_text(field.value), field.key,
                         topic.config);
  }
  topic.place = imported.place;
  imported.topics.push_back(std::move(topic));
}

}  // namespace kafkasim::sim::kubernetes
