#include "sim/commands/explore/struck_scenario.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

#include "sim/common/text/message.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/scenario/reader/config_files.hpp"
#include "sim/scenario/reader/overrides.hpp"
#include "sim/scenario/reader/reader.hpp"
#include "sim/scenario/verbs/verbs.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"
#include "sim/scenario/yaml/private_values.hpp"

namespace kafkasim::sim {
namespace {

// What a file says of its own runs, and nothing of the cluster.
constexpr std::string_view kOfTheFile[] = {"about", "variants", "expect", "show", "ask", "sweep"};
// Of no use at the end of a timeline: nothing comes after them.
constexpr std::string_view kOnlyLook[] = {"wait", "expect", "note"};

Node text_node(std::string text) {
  Node node;
  node.kind = Node::Kind::text;
  node.text = std::move(text);
  return node;
}

void put(Node& map, std::string key, Node value) {
  map.kind = Node::Kind::map;
  if (Node* known = map.find(key))
    *known = std::move(value);
  else
    map.fields.push_back({std::move(key), {}, std::move(value)});
}

bool strikes(const Node& entry) {
  return std::any_of(entry.fields.begin(), entry.fields.end(), [](const Field& field) {
    const auto rows = verb_rows();
    return std::any_of(rows.begin(), rows.end(),
                       [&](const VerbRow& row) { return row.fault && row.name == field.key; });
  });
}

bool just_looks(const Node& entry) {
  return std::any_of(std::begin(kOnlyLook), std::end(kOnlyLook),
                     [&](std::string_view verb) { return entry.find_field(verb) != nullptr; });
}

// True: some entries went.
bool calm_down(Node& root) {
  Node* timeline = root.find("timeline");
  if (timeline == nullptr) return false;
  std::vector<Node>& entries = timeline->items;
  const auto first = std::find_if(entries.begin(), entries.end(), strikes);
  const bool struck = first != entries.end();
  entries.erase(first, entries.end());
  std::erase_if(entries, [](const Node& entry) { return entry.find_field("expect") != nullptr; });
  while (!entries.empty() && just_looks(entries.back())) entries.pop_back();
  if (entries.empty()) std::erase_if(root.fields, [](const Field& field) { return field.key == "timeline"; });
  return struck;
}

// "5s", "5.597023940s" less its last zeros.
Node time_node(Duration time) {
  std::string text = seconds_text(time);
  text.erase(text.find_last_not_of('0') + 1);
  if (text.ends_with('.')) text.pop_back();
  return text_node(text + "s");
}

Node entry_of(const OneCrash& crash) {
  Node entry;
  put(entry, "at", time_node(crash.at));
  put(entry, "crash", text_node(crash.target));
  put(entry, "for", time_node(crash.lasts));
  return entry;
}

Node list_of(std::vector<Node> items) {
  Node list;
  list.kind = Node::Kind::list;
  list.items = std::move(items);
  return list;
}

Node struck(Node root, const OneCrash& crash) {
  if (Node* timeline = root.find("timeline"))
    timeline->items.push_back(entry_of(crash));
  else
    put(root, "timeline", list_of({entry_of(crash)}));
  return root;
}

std::string folder_of(const std::string& path) {
  const std::size_t slash = path.rfind('/');
  return slash == std::string::npos ? std::string{} : path.substr(0, slash);
}

}  // namespace

StruckScenario::StruckScenario(const ExploredFile& file) : path_{file.path}, each_record_{file.each_record} {
  Diagnostics known;  // all of it has been told before
  root_ = parse_yaml(file.path, file.text, known);
  expand_config_files(known, root_, folder_of(file.path));
  if (const Node* variants = root_.find("variants"); variants != nullptr && !file.variant.empty()) {
    const Node chosen = *variants->find(file.variant);
    for (const Field& setting : chosen.fields) set_path(known, root_, setting.key, setting.value, setting.place);
  }
  for (const std::string& set : file.sets) apply_set(known, root_, set, folder_of(file.path));
  std::erase_if(root_.fields, [](const Field& field) {
    return std::find(std::begin(kOfTheFile), std::end(kOfTheFile), field.key) != std::end(kOfTheFile);
  });
  put(root_, "seed", text_node(std::to_string(file.seed)));
  redact_values(root_);
  left_out_ = calm_down(root_);
  if (load_scenario(path_, yaml_text(root_)).scenarios.empty())  // what is left speaks of what is gone
    std::erase_if(root_.fields, [](const Field& field) { return field.key == "timeline"; });
}

std::shared_ptr<const Scenario> StruckScenario::read(const Node& root) const {
  Loaded loaded = load_scenario(path_, yaml_text(root));
  for (const Diagnostic& finding : loaded.diagnostics)
    if (finding.severity == Diagnostic::Severity::error)
      throw OutputError{say("explore.invalid-without-faults", {{"file", path_}, {"error", finding.message}})};
  loaded.scenarios.front().wakes_for_each_record = each_record_;
  return std::make_shared<const Scenario>(std::move(loaded.scenarios.front()));
}

std::shared_ptr<const Scenario> StruckScenario::calm() const { return read(root_); }

std::shared_ptr<const Scenario> StruckScenario::with(const OneCrash& crash) const { return read(struck(root_, crash)); }

std::string StruckScenario::text(const OneCrash& crash, const std::string& name,
                                 const std::vector<std::string>& expect) const {
  Node root = struck(root_, crash);
  put(root, "name", text_node(name));
  std::vector<Node> lines;
  for (const std::string& line : expect) lines.push_back(text_node(line));
  put(root, "expect", list_of(std::move(lines)));
  return yaml_text(root);
}

}  // namespace kafkasim::sim
