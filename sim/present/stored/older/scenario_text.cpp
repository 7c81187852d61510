#include "sim/present/stored/older/scenario_text.hpp"

#include <algorithm>
#include <utility>

#include "sim/present/stored/older/metric_names.hpp"
#include "sim/scenario/change/overrides.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/reader/varied_values.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim::older {
namespace {

Node tree_of(const std::string& text) {
  Diagnostics ignored;  // the reader reports them
  return parse_yaml("", text, ignored);
}

Node map_with(Field field) {
  Node map = map_node();
  map.fields.push_back(std::move(field));
  return map;
}

// A path has its keys with dots between them, as in a variant.
bool ends_with_key(const std::string& path, const std::string& key) { return ("." + path).ends_with("." + key); }

MetricNames names_in(const Node& root, const std::string& text, bool is_served) {
  MetricNames names{.is_served = is_served, .has_consumer_protocol = text.contains("group.protocol")};
  for (const auto& [section, role] :
       {std::pair{"producers", "producer"}, std::pair{"pipelines", "pipeline"}, std::pair{"consumers", "group"}})
    if (const Node* clients = root.find(section))
      for (const Field& client : clients->fields) {
        const Node* share = client.value.find("share");
        names.roles[client.key] = share != nullptr && read_boolean(share->text).value_or(false) ? "share_group" : role;
      }
  return names;
}

// The last plot comes first, so that the places of the others stay valid.
void rename_plots(const Node& node, bool is_plot, std::string& text) {
  for (auto field = node.fields.rbegin(); field != node.fields.rend(); ++field)
    rename_plots(field->value, field->key == "plots", text);
  for (auto item = node.items.rbegin(); item != node.items.rend(); ++item) rename_plots(*item, is_plot, text);
  if (!is_plot || find_renamed(NameKind::plot, node.text) == nullptr) return;
  std::size_t start = 0;
  for (int line = 1; line < node.place.line; ++line) start = text.find('\n', start) + 1;
  start = text.find(node.text, start + static_cast<std::size_t>(std::max(0, node.place.column - 1)));
  if (start != std::string::npos) text.replace(start, node.text.size(), new_name(NameKind::plot, node.text));
}

// `retry_topics` of a group is now within its `on.failure`.
bool move_retry_topics(Node& map, const std::string& path, std::size_t index) {
  const std::string leaf = "retry_topics", section = "on.failure";
  Field& field = map.fields[index];
  if (!ends_with_key(path, leaf) || ends_with_key(path, section + "." + leaf) || !field.value.is_list()) return false;
  if (field.key != leaf) {
    field.key.insert(field.key.size() - leaf.size(), section + ".");
  } else if (Node* failure = map.find(section)) {
    failure->fields.push_back(std::exchange(field, {}));
  } else {
    field = {section, {}, map_with(field)};
  }
  return true;
}

// Returns whether it has changed the tree.
bool convert_keys(Node& node, const std::string& parent, const std::string& variant, ConvertedScenario& converted) {
  bool changed = false;
  for (std::size_t i = 0; i < node.fields.size(); ++i) {
    Field& field = node.fields[i];
    const std::string path = parent + field.key;
    if (ends_with_key(path, "replication.delay")) {
      converted.replication_delays[variant] = std::exchange(field, {}).value.text;
      changed = true;
    } else if (move_retry_topics(node, path, i) ||
               convert_keys(field.value, path + ".", parent == "variants." ? field.key : variant, converted)) {
      changed = true;
    }
  }
  if (changed) std::erase_if(node.fields, [](const Field& field) { return field.key.empty(); });
  return changed;
}

bool has_member_map(const Node& node) {
  return std::ranges::any_of(node.fields, [](const Field& field) {
    return (ends_with_key(field.key, "members") && field.value.is_map()) || has_member_map(field.value);
  });
}

void convert_set(const std::string& set, const Node& root, ConvertedScenario& converted) {
  const std::size_t start = set.starts_with(kVaryPrefix) ? kVaryPrefix.size() : 0, equals = set.find('=');
  if (equals == std::string::npos) return converted.sets.push_back(set);
  std::string path = set.substr(start, equals - start), value = set.substr(equals + 1);
  rename_plots(tree_of(value), path == "plots", value);
  Node setting = map_with({path, {}, tree_of(value)});
  ConvertedScenario own;
  if (convert_keys(setting, "", "", own)) {
    if (start == 0 && !own.replication_delays.empty()) converted.replication_delays = own.replication_delays;
    if (setting.fields.empty()) return;
    path = setting.fields.front().key;
    if (start == 0) value = yaml_text(setting.fields.front().value, YamlStyle::one_line);
  }
  // A number replaced the map of the members. Today it keeps their overrides.
  if (start == 0 && ends_with_key(path, "members") && read_integer(value) && has_member_map(root))
    converted.sets.push_back(path + "=null");
  converted.sets.push_back(set.substr(0, start) + path + "=" + value);
}

}  // namespace

ConvertedScenario convert_scenario(const std::string& text, const std::vector<std::string>& sets, bool is_served) {
  std::string with_sets = text;
  for (const std::string& set : sets) with_sets += "\n" + set;
  const MetricNames names = names_in(tree_of(text), with_sets, is_served);
  ConvertedScenario converted{names.in_scenario(text), {}};
  rename_plots(tree_of(converted.text), false, converted.text);
  Diagnostics errors;
  Node root = parse_yaml("", converted.text, errors);
  if (!errors.has_errors() && convert_keys(root, "", "", converted)) converted.text = yaml_text(root);
  for (const std::string& set : sets) convert_set(names.in_scenario(set), root, converted);
  return converted;
}

}  // namespace kafkasim::sim::older
