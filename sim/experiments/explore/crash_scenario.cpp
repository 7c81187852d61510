#include "sim/experiments/explore/crash_scenario.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

#include "sim/common/text/message.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"
#include "sim/scenario/reader/config_files.hpp"
#include "sim/scenario/reader/reader.hpp"
#include "sim/scenario/reader/tree_changes.hpp"
#include "sim/scenario/reader/varied_values.hpp"
#include "sim/scenario/verbs/verbs.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"
#include "sim/scenario/yaml/private_values.hpp"

namespace kafkasim::sim {
namespace {

// Top-level keys that describe the file's own runs and not the system. They are removed.
constexpr std::string_view kRemovedKeys[] = {"about", "variants", "expect", "show", "ask", "sweep", "exercise"};
// Verbs that only wait or observe. They are useless at the end of a timeline.
constexpr std::string_view kPassiveVerbs[] = {"wait", "expect", "note"};

bool injects_fault(const Node& entry) {
  return std::ranges::any_of(entry.fields, [](const Field& field) {
    const VerbReader* reader = find_verb(field.key);
    return reader != nullptr && reader->verb->fault;
  });
}

bool is_passive(const Node& entry) {
  return std::ranges::any_of(kPassiveVerbs, [&](std::string_view verb) { return entry.find_field(verb) != nullptr; });
}

// Removes the first fault, all entries after it, and all expectations. Returns whether there was a fault.
bool remove_faults(Node& root) {
  Node* timeline = root.find("timeline");
  if (timeline == nullptr) return false;
  std::vector<Node>& entries = timeline->items;
  const auto first = std::ranges::find_if(entries, injects_fault);
  const bool has_fault = first != entries.end();
  entries.erase(first, entries.end());
  std::erase_if(entries, [](const Node& entry) { return entry.find_field("expect") != nullptr; });
  while (!entries.empty() && is_passive(entries.back())) entries.pop_back();
  if (entries.empty()) erase_field(root, "timeline");
  return has_fault;
}

Node crash_entry(const CrashSpec& crash) {
  Node entry;
  set_field(entry, "at", seconds_node(crash.at));
  set_field(entry, "crash", scalar_node(crash.target));
  set_field(entry, "for", seconds_node(crash.downtime));
  return entry;
}

Node list_of(std::vector<Node> items) {
  Node list;
  list.kind = Node::Kind::list;
  list.items = std::move(items);
  return list;
}

Node add_crash(Node root, const CrashSpec& crash) {
  const Node* own = root.find("timeline");
  std::vector<Node> entries = own == nullptr ? std::vector<Node>{} : own->items;
  if (crash.held) entries.push_back(crash.held->entry(crash.target));
  entries.push_back(crash_entry(crash));
  set_field(root, "timeline", list_of(std::move(entries)));
  if (crash.duration) set_field(root, "duration", seconds_node(*crash.duration));
  return root;
}

std::string folder_of(const std::string& path) {
  const std::size_t slash = path.rfind('/');
  return slash == std::string::npos ? std::string{} : path.substr(0, slash);
}

}  // namespace

CrashScenario::CrashScenario(const ExploredFile& file) : path_{file.path}, each_record_{file.each_record} {
  Diagnostics ignored;  // the diagnostics were reported when the file was first loaded
  root_ = parse_yaml(file.path, file.text, ignored);
  expand_config_files(ignored, root_, folder_of(file.path));
  const std::vector<Change> changes = changes_of_variant(root_, file.overrides, file.variant);
  if (const Node* variants = root_.find("variants"); variants != nullptr && !file.variant.empty()) {
    const Node chosen = *variants->find(variant_of_file(file.variant));
    for (const Field& setting : chosen.fields) set_path(ignored, root_, setting.key, setting.value, setting.place);
  }
  for (const Change& change : changes) apply_change(ignored, root_, change, folder_of(file.path));
  std::erase_if(root_.fields, [](const Field& field) { return std::ranges::contains(kRemovedKeys, field.key); });
  set_field(root_, "seed", scalar_node(std::to_string(file.seed)));
  redact_values(root_);
  faults_removed_ = remove_faults(root_);
  if (load_scenario(path_, yaml_text(root_)).scenarios.empty())  // the remaining entries refer to removed ones
    erase_field(root_, "timeline");
}

std::shared_ptr<const Scenario> CrashScenario::read(const Node& root) const {
  Loaded loaded = load_scenario(path_, yaml_text(root));
  for (const Diagnostic& finding : loaded.diagnostics)
    if (finding.severity == Diagnostic::Severity::error)
      throw OutputError{say("explore.invalid-without-faults", {{"file", path_}, {"error", finding.message}})};
  loaded.scenarios.front().wakes_for_each_record = each_record_;
  return std::make_shared<const Scenario>(std::move(loaded.scenarios.front()));
}

std::shared_ptr<const Scenario> CrashScenario::without_crash() const { return read(root_); }

std::shared_ptr<const Scenario> CrashScenario::with(const CrashSpec& crash) const {
  return read(add_crash(root_, crash));
}

std::string CrashScenario::text(const CrashSpec& crash, const std::string& name,
                                const std::vector<std::string>& expect) const {
  Node root = add_crash(root_, crash);
  set_field(root, "name", scalar_node(name));
  std::vector<Node> lines;
  for (const std::string& line : expect) lines.push_back(scalar_node(line));
  set_field(root, "expect", list_of(std::move(lines)));
  return yaml_text(root);
}

}  // namespace kafkasim::sim
