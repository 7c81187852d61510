#include "sim/scenario/edit/scenario_tree.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "sim/common/text/number_format.hpp"
#include "sim/scenario/literals/spec_parser.hpp"
#include "sim/scenario/reader/config_files.hpp"
#include "sim/scenario/reader/differences.hpp"
#include "sim/scenario/reader/short_keys.hpp"
#include "sim/scenario/reader/tree_changes.hpp"
#include "sim/scenario/reader/varied_values.hpp"
#include "sim/scenario/yaml/private_values.hpp"

namespace kafkasim::sim {
namespace {

Node expectations_node(const std::vector<ExpectLine>& lines) {
  Node list;
  list.kind = Node::Kind::list;
  for (const ExpectLine& line : lines) {
    Node& item = list.items.emplace_back();
    if (line.any.empty()) {
      item = scalar_node(line.text);
      continue;
    }
    Node alternatives;
    alternatives.kind = Node::Kind::list;
    for (const std::vector<ExpectLine>& conditions : line.any)
      alternatives.items.push_back(expectations_node(conditions));
    set_field(item, "any", std::move(alternatives));
  }
  return list;
}

// Removes the settings whose values redact_values() has removed. A timeline entry keeps one if it has no others,
// because it must change something.
void erase_redacted_settings(Node& node, bool is_config, bool in_timeline) {
  const auto is_redacted = [&](const Field& field) {
    return field.value.kind == Node::Kind::nothing && (is_config || is_unmodelled_key(field.key));
  };
  if (in_timeline && !node.fields.empty() && std::ranges::all_of(node.fields, is_redacted))
    node.fields.resize(1);
  else
    std::erase_if(node.fields, is_redacted);
  for (Field& field : node.fields)
    erase_redacted_settings(field.value, field.key.ends_with("config"), in_timeline || field.key == "timeline");
  for (Node& item : node.items) erase_redacted_settings(item, false, in_timeline);
}

std::string inline_yaml(const Node& node) { return yaml_text(node, YamlStyle::one_line); }

}  // namespace

Node tree_of_run(const Scenario& scenario, const std::string& text, const Overrides& overrides,
                 const std::vector<ExpectLine>& expectations) {
  Diagnostics ignored;  // the diagnostics were reported when the file was first loaded
  const std::filesystem::path path{scenario.file};
  const std::string folder = path.parent_path().string();
  Node source = parse_yaml(scenario.file, text, ignored);
  expand_config_files(ignored, source, folder);
  const Node common = source;
  if (const std::string name = variant_of_file(scenario.variant); !name.empty()) {
    const Node variant = *source.find("variants")->find(name);
    for (const Field& setting : variant.fields) set_path(ignored, source, setting.key, setting.value, setting.place);
  }
  for (const Change& change : changes_of_variant(common, overrides, scenario.variant)) {
    const std::string key = full_path(source, change.path().text());
    // The reader also skips a setting that the variant's group protocol does not have.
    if (!is_excluded_by_protocol(source, key) || is_excluded_by_protocol(common, key))
      apply_change(ignored, source, change, folder);
  }
  for (const char* key :
       {"name", "seed", "about", "variants", "expect", "show", "ask", "sweep", "exercise", "challenge"})
    erase_field(source, key);

  Node root;
  // The original name may state an outcome that a smaller scenario does not have.
  set_field(root, "name", scalar_node("shrunk from " + printable_line(path.filename().string())));
  set_field(root, "seed", scalar_node(std::to_string(scenario.seed)));
  for (Field& field : source.fields) root.fields.push_back(std::move(field));
  if (!expectations.empty()) set_field(root, "expect", expectations_node(expectations));
  redact_values(root);
  erase_redacted_settings(root, false, false);
  return root;
}

std::string scenario_text(const Node& root) {
  std::string text;
  for (const Field& part : root.fields) {
    const bool nested = !part.value.fields.empty() || !part.value.items.empty();
    text += part.key + (nested ? ":" : ": " + inline_yaml(part.value)) + "\n";
    for (const Field& field : part.value.fields)
      text += "  " + inline_yaml(scalar_node(field.key)) + ": " + inline_yaml(field.value) + "\n";
    for (const Node& item : part.value.items) text += "  - " + inline_yaml(item) + "\n";
  }
  return text;
}

Node seconds_node(Duration time) {
  std::string text = seconds_text(time);
  text.erase(text.find_last_not_of('0') + 1);
  if (text.ends_with('.')) text.pop_back();
  return scalar_node(text + "s");
}

std::optional<Duration> fixed_time(const Node* node) {
  if (node == nullptr || !node->is_text()) return std::nullopt;
  const auto time = read_duration(node->text);
  return time ? std::optional{*time} : std::nullopt;
}

void set_field(Node& map, std::string_view key, Node value) {
  map.kind = Node::Kind::map;
  if (Node* known = map.find(key))
    *known = std::move(value);
  else
    map.fields.push_back({std::string{key}, {}, std::move(value)});
}

std::string sample_file(const Node& node) {
  const auto call = read_call(node.text);
  const bool empirical = call && call->name == "empirical" && call->arguments.size() == 1;
  return empirical ? std::string{call->arguments.front()} : "";
}

}  // namespace kafkasim::sim
