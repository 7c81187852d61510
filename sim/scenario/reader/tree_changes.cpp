#include "sim/scenario/reader/tree_changes.hpp"

#include <algorithm>
#include <optional>
#include <sstream>
#include <utility>
#include <vector>

#include "sim/common/util/strings.hpp"
#include "sim/scenario/reader/config_files.hpp"
#include "sim/scenario/reader/load_factor.hpp"
#include "sim/scenario/reader/member_count.hpp"
#include "sim/scenario/reader/short_keys.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"
#include "sim/scenario/schema/key_search.hpp"
#include "sim/scenario/schema/option_table.hpp"
#include "sim/scenario/verbs/verbs.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"
#include "sim/scenario/yaml/private_values.hpp"

namespace kafkasim::sim {

namespace {

/// Where a path has led so far.
struct Step {
  Node* node;
  std::string pattern;  // of the option table
  std::string shown;
  std::vector<Node*> parents{};  // from the root to the parent of `node`
  std::string_view setting{};    // the last key, if it is the name of a Kafka setting
};

Node& child(Node& map, std::string_view key, const Place& place) {
  if (Node* found = map.find(key)) return *found;
  map.fields.push_back({std::string(key), place, {}});
  map.fields.back().value.place = place;
  return map.fields.back().value;
}

/// The keys that may follow a pattern; in an entry of the timeline also the parameters of its verb.
std::vector<const Option*> keys_below(const Step& step) {
  std::vector<const Option*> keys = options_below(step.pattern);
  if (step.pattern != "timeline/*") return keys;
  for (const Field& field : step.node->fields)
    for (const Option* parameter : options_below("timeline/*/" + field.key)) keys.push_back(parameter);
  return keys;
}

/// The option whose key `rest` begins with (the longest that fits: keys hold dots); nullptr: none.
const Option* next_option(const Step& step, std::string_view rest) {
  const Option* best = nullptr;
  for (const Option* option : keys_below(step)) {
    const std::string_view key = option->key();
    const bool fits = rest.starts_with(key) && (rest.size() == key.size() || rest[key.size()] == '.');
    if (fits && (best == nullptr || key.size() > best->key().size())) best = option;
  }
  return best;
}

/// The entry of the timeline with this id. Without one, line-N is the first entry that begins in line N.
Node* entry_with_id(Node& timeline, std::string_view id) {
  for (Node& item : timeline.items) {
    const Node* own = item.find("id");
    if (own != nullptr && own->text == id) return &item;
  }
  for (Node& item : timeline.items)
    if (item.is_map() && item.place.line > 0 && id == "line-" + std::to_string(item.place.line)) return &item;
  return nullptr;
}

/// Lays `value` over the node with this pattern of the option table. The keys of a map over the timeline are ids.
void merge(Diagnostics& diagnostics, Node& into, const Node& value, const std::string& pattern) {
  if (pattern == "timeline" && into.is_list() && value.is_map()) {
    for (const Field& field : value.fields)
      if (Node* entry = entry_with_id(into, field.key)) merge(diagnostics, *entry, field.value, "timeline/*");
    return;
  }
  if (pattern == "consumers/*/members" && resize_members(diagnostics, into, value)) return;
  if (!into.is_map() || !value.is_map()) {
    into = value;
    return;
  }
  for (const Field& field : value.fields) {
    auto found =
        std::find_if(into.fields.begin(), into.fields.end(), [&](const Field& f) { return f.key == field.key; });
    if (found == into.fields.end()) {
      into.fields.push_back(field);
      continue;
    }
    found->place = field.place;
    merge(diagnostics, found->value, field.value, pattern + "/" + (pattern == "consumers" ? "*" : field.key));
  }
}

/// One step into the timeline: the id of an entry.
bool step_into_entry(Diagnostics& diagnostics, Step& step, std::string_view& rest, const Place& place) {
  const std::string_view id = rest.substr(0, rest.find('.'));
  rest.remove_prefix(std::min(rest.size(), id.size() + 1));
  std::vector<std::string> ids;
  for (const Node& item : step.node->items)
    if (const Node* own = item.find("id")) ids.push_back(own->text);
  step.node = entry_with_id(*step.node, id);
  if (step.node == nullptr) {
    diagnostics.error(place, "no timeline entry has the id " + in_quotes(id) + hint(id, ids));
    return false;
  }
  step.pattern = "timeline/*";
  step.shown += "." + std::string(id);
  return true;
}

/// The whole path of a key or a setting that `word` stands for, with the scenario's first names. It may be empty.
std::string path_for_word(const Step& step, std::string_view word) {
  const std::string pattern = pattern_for_word(step.pattern, word);
  if (pattern.empty()) return {};
  std::string path = step.shown;
  const Node* node = step.node;
  std::istringstream keys{pattern.substr(step.pattern.size())};
  for (std::string key; std::getline(keys, key, '/');) {
    if (key.empty()) continue;
    if (key == "*" && (node == nullptr || node->fields.empty())) return {};
    if (key == "*") key = node->fields.front().key;
    path += (path.empty() ? "" : ".") + key;
    node = node == nullptr ? nullptr : node->find(key);
  }
  return path;
}

void unknown_step(Diagnostics& diagnostics, const Step& step, std::string_view rest, bool below_names,
                  const Place& place) {
  std::vector<std::string> known;
  if (below_names)
    for (const Field& field : step.node->fields) known.push_back(field.key);
  else
    for (const Option* option : keys_below(step)) known.emplace_back(option->key());
  const std::string_view wrong = rest.substr(0, rest.find('.'));
  const std::string path = path_for_word(step, rest);
  diagnostics.error(place, "unknown path: there is no key " + in_quotes(wrong) +
                               (step.shown.empty() ? "" : " under " + step.shown) +
                               (path.empty() ? hint(wrong, known) : "; did you mean " + in_quotes(path) + "?"));
}

/// The name that `rest` begins with: of those in the map the longest that fits (topics have dots), else up to the dot.
std::string_view next_name(const Node& map, std::string_view rest) {
  std::string_view best;
  for (const Field& field : map.fields) {
    const bool fits = rest.starts_with(field.key) && (rest.size() == field.key.size() || rest[field.key.size()] == '.');
    if (fits && field.key.size() > best.size()) best = rest.substr(0, field.key.size());
  }
  return best.empty() ? rest.substr(0, rest.find('.')) : best;
}

/// One step by a key of the option table, or by a name the user chose. The last step may add a name.
bool step_into_map(Diagnostics& diagnostics, Step& step, std::string_view& rest, const Place& place) {
  if (step.node->kind == Node::Kind::nothing) step.node->kind = Node::Kind::map;
  if (!step.node->is_map()) {
    diagnostics.error(
        place, "the path cannot continue below " + step.shown + ", which is " + std::string(kind_name(*step.node)));
    return false;
  }
  const std::string any = step.pattern + "/*";
  const Option* inner = find_option(any);
  const bool below_names = inner != nullptr && options_below(step.pattern).empty();
  const Option* option = below_names ? nullptr : next_option(step, rest);
  const std::string_view key = below_names ? next_name(*step.node, rest) : option != nullptr ? option->key() : "";
  const bool typo =
      below_names && step.node->find(key) == nullptr && inner->kind == ValueKind::section && key.size() < rest.size();
  if (key.empty() || typo) {
    unknown_step(diagnostics, step, rest, below_names, place);
    return false;
  }
  rest.remove_prefix(std::min(rest.size(), key.size() + 1));
  step.shown += (step.shown.empty() ? "" : ".") + std::string(key);
  step.pattern = below_names ? any : std::string(option->path);
  step.node = &child(*step.node, key, place);
  return true;
}

/// Follows a path, and adds the keys that the tree lacks. Returns nothing after an error.
std::optional<Step> follow_path(Diagnostics& diagnostics, Node& root, std::string_view path, const Place& place) {
  if (path.starts_with("variants") || path.empty()) {
    diagnostics.error(place, path.empty() ? "the path is empty" : "variants cannot be set by a path");
    return std::nullopt;
  }
  Step step{&root, "", ""};
  std::string_view rest = path;
  while (!rest.empty()) {
    step.parents.push_back(step.node);
    const Option* option = find_option(step.pattern);
    const bool settings =
        option != nullptr && (option->kind == ValueKind::config || option->path.ends_with("/restart/config") ||
                              option->path.ends_with("/start/config"));
    const bool table = (step.pattern == "producers/*/partition" || step.pattern == "topics/*/schemas") &&
                       (step.node->is_map() || step.node->kind == Node::Kind::nothing);
    if (settings || table) {  // the rest is one setting's name, record key or schema version
      if (step.node->kind == Node::Kind::nothing) step.node->kind = Node::Kind::map;
      step.node = &child(*step.node, rest, place);
      if (settings) step.setting = rest;
      break;
    }
    const bool timeline = step.pattern == "timeline" && step.node->is_list();
    if (timeline ? !step_into_entry(diagnostics, step, rest, place) : !step_into_map(diagnostics, step, rest, place))
      return std::nullopt;
  }
  return step;
}

void erase_child(Node& parent, const Node* node) {
  for (auto field = parent.fields.begin(); field != parent.fields.end(); ++field)
    if (&field->value == node) return void(parent.fields.erase(field));
  for (auto item = parent.items.begin(); item != parent.items.end(); ++item)
    if (&*item == node) return void(parent.items.erase(item));
}

bool is_modelled_setting(std::string_view name) {
  for (const Section section : {Section::broker, Section::topic, Section::producer, Section::consumer, Section::group,
                                Section::librdkafka_producer, Section::librdkafka_consumer})
    if (is_modelled(section, name)) return true;
  return false;
}

/// Removes the keys that are null in `value`, which belongs at `path`. A setting that is unknown or not modelled stays
/// without a value, so that the reader reports it.
void remove_null_keys(Diagnostics& diagnostics, Node& root, const std::string& path, const Node& value,
                      const Place& place) {
  for (const Field& field : value.fields)
    if (!is_unmodelled_key(field.key))  // a saved run has no values for these
      remove_null_keys(diagnostics, root, path + "." + field.key, field.value, place);
  if (value.kind != Node::Kind::nothing) return;
  const std::optional<Step> step = follow_path(diagnostics, root, path, place);
  if (!step) return;
  *step->node = value;
  if (!step->setting.empty() && !is_modelled_setting(step->setting)) return;
  const Node* removed = step->node;
  for (std::size_t depth = step->parents.size(); depth-- > 0;) {
    Node& parent = *step->parents[depth];
    erase_child(parent, removed);
    // A map that exists only because the path leads through it is removed too.
    if (!parent.fields.empty() || parent.place.file != place.file) return;
    removed = &parent;
  }
}

/// A path into a group that exists only through the key `group` stands for that path in each of its applications.
std::vector<std::string> paths_in_applications(const Node& root, std::string_view path) {
  constexpr std::string_view kSection = "consumers.";
  const Node* consumers = root.find("consumers");
  const std::size_t end = path.find('.', kSection.size());
  std::vector<std::string> paths;
  if (consumers != nullptr && path.starts_with(kSection) && end != std::string_view::npos) {
    const std::string_view name = path.substr(kSection.size(), end - kSection.size());
    for (const Field& entry : consumers->fields)
      if (const Node* id = entry.value.find("group"); id && id->text == name && consumers->find(name) == nullptr)
        paths.push_back(std::string{kSection} + entry.key + std::string{path.substr(end)});
  }
  if (paths.empty()) paths.emplace_back(path);
  return paths;
}

/// Appends an entry with only its id if the path is timeline.ID, no entry has that id, and the value has a verb.
void add_timeline_entry(Node& root, std::string_view path, const Node& value, const Place& place) {
  constexpr std::string_view kSection = "timeline.";
  Node* timeline = root.find("timeline");
  if (!path.starts_with(kSection) || timeline == nullptr || !timeline->is_list()) return;
  const std::string_view id = path.substr(kSection.size());
  bool has_verb = false;
  for (const Field& field : value.fields) has_verb = has_verb || find_verb(field.key) != nullptr;
  if (!has_verb || id.find('.') != std::string_view::npos || entry_with_id(*timeline, id) != nullptr) return;
  Node& entry = timeline->items.emplace_back();
  entry.kind = Node::Kind::map;
  entry.place = place;
  Node& name = child(entry, "id", place);
  name.kind = Node::Kind::text;
  name.text = id;
}

}  // namespace

void set_path(Diagnostics& diagnostics, Node& root, std::string_view path, const Node& value, const Place& place) {
  add_timeline_entry(root, path, value, place);
  const std::optional<Step> found = follow_path(diagnostics, root, path, place);
  if (!found) return;
  const Step& step = *found;
  const bool whole_timeline = step.pattern == "timeline" && step.node->is_list() && value.is_map();
  if (whole_timeline)
    for (const Field& field : value.fields)
      if (entry_with_id(*step.node, field.key) == nullptr)
        diagnostics.error(field.place, "no timeline entry has the id " + in_quotes(field.key));
  // A finding about the key concerns the option that has given it its value.
  if (place.line == 0 && value.is_text())
    for (Field& field : step.parents.back()->fields)
      if (&field.value == step.node) field.place = place;
  merge(diagnostics, *step.node, value, step.pattern);
}

Node value_at_path(Diagnostics& diagnostics, Node root, std::string_view path, const Place& place) {
  std::optional<Node> value;
  for (const std::string& each : paths_in_applications(root, path)) {
    const std::optional<Step> step = follow_path(diagnostics, root, each, place);
    if (!step) return {};
    if (value && yaml_text(*value) != yaml_text(*step->node)) {
      diagnostics.error(place, "the applications of this group have different values here; name one application");
      return {};
    }
    value = *step->node;
  }
  return value.value_or(Node{});
}

void apply_change(Diagnostics& diagnostics, Node& root, const Change& change, const std::string& folder,
                  std::string_view option) {
  const Place place{std::string{option} + change.redacted_text(), 0, 0};
  for (const std::string& error : change.errors()) diagnostics.error(place, error);
  if (!change.errors().empty()) return;
  Node value = change.value();
  const auto forget_places = [&](auto&& self, Node& node) -> void {
    node.place = place;
    for (Field& field : node.fields) {
      field.place = place;
      self(self, field.value);
    }
    for (Node& item : node.items) self(self, item);
  };
  forget_places(forget_places, value);
  if (is_load_factor(change.path())) return multiply_rates(diagnostics, root, value);
  std::vector<std::string> paths = paths_of_key(root, change.path().text());
  if (paths.size() > 1) {
    std::vector<std::string> keys;
    for (const std::string& path : paths) keys.push_back(shortest_key(root, path));
    diagnostics.error(place, "this key has several meanings here; write one of: " + joined(keys, ", "));
    return;
  }
  const std::string path = std::move(paths.front());
  expand_config_file(diagnostics, path, value, folder);
  for (const std::string& each : paths_in_applications(root, path)) {
    if (value.kind != Node::Kind::nothing) set_path(diagnostics, root, each, value, place);
    remove_null_keys(diagnostics, root, each, value, place);
  }
}

}  // namespace kafkasim::sim
