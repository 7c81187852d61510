#include "sim/scenario/edit/settings_edit.hpp"

#include <algorithm>
#include <climits>
#include <string_view>
#include <utility>

#include "sim/common/util/output_error.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"
#include "sim/scenario/edit/timeline_edit.hpp"
#include "sim/scenario/edit/yaml_edit.hpp"
#include "sim/scenario/reader/short_keys.hpp"
#include "sim/scenario/reader/tree_changes.hpp"
#include "sim/scenario/reader/varied_values.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {
namespace {

// The scenario that one variant of a tree describes.
Node flattened_variant(const Node& root, const std::string& variant, Diagnostics& diagnostics) {
  Node flat = root;
  erase_field(flat, "variants");
  if (const Node* variants = root.find("variants"))
    for (const Field& setting : variants->find(variant)->fields)
      set_path(diagnostics, flat, setting.key, setting.value, setting.place);
  return flat;
}

// Gives a variant the value that `target` has at `path`, in place of its settings at and below that path.
void set_in_variant(Node& settings, const std::string& path, const Node& target) {
  Diagnostics ignored;  // the caller checks the outcome
  const Node value = value_at_path(ignored, target, path, {});
  std::erase_if(settings.fields, [&](const Field& field) { return field.key.starts_with(path + "."); });
  if (value.kind == Node::Kind::nothing)
    erase_field(settings, path);
  else
    set_field(settings, path, value);
}

Node with_setting(const Node& root, const std::string& variant, const Change& change, EditScope scope) {
  Diagnostics diagnostics;
  Node target = flattened_variant(root, variant, diagnostics);
  apply_change(diagnostics, target, change, "");
  if (diagnostics.has_errors()) throw OutputError{diagnostics.sorted().front().message};
  if (root.find("variants") == nullptr || scope == EditScope::without_variants) return target;

  const std::string path = full_path(target, change.path().text());
  // A variant cannot remove a common key, so a removal can need both places.
  for (const auto& [in_common, in_variant] : {std::pair{true, false}, {false, true}, {true, true}}) {
    if (!in_variant && scope == EditScope::own_variant) continue;
    Diagnostics errors;
    Node changed = root;
    if (in_common) apply_change(errors, changed, change, "");
    if (in_variant) set_in_variant(*changed.find("variants")->find(variant), path, target);
    if (has_same_values(flattened_variant(changed, variant, errors), target) && !errors.has_errors()) return changed;
  }
  return target;
}

}  // namespace

std::string with_settings(const Scenario& scenario, const std::string& text, const Overrides& overrides,
                          const std::vector<Change>& edits, EditScope scope) {
  Diagnostics ignored;  // the text is valid
  const Node original = parse_yaml(scenario.file, text, ignored);
  std::vector<Change> changes = changes_of_variant(original, overrides, scenario.variant);
  if (scenario.seed != 1 || original.find("seed") != nullptr)
    changes.push_back(Change::of_scenario("seed", std::to_string(scenario.seed)));
  changes.append_range(edits);

  Node root = original;
  for (const Change& change : changes) root = with_setting(root, variant_of_file(scenario.variant), change, scope);
  const bool loses_variants = original.find("variants") != nullptr && root.find("variants") == nullptr;
  return with_updated_line_names(
      text, with_values(text, root, loses_variants ? RemovedLines::commented : RemovedLines::erased));
}

std::string without_invalid_statements(const std::string& text, const std::vector<Diagnostic>& findings) {
  constexpr std::string_view kStatements[] = {"expect", "show", "ask", "plots", "sweep", "challenge", "exercise"};
  Diagnostics ignored;
  const Node root = parse_yaml("", text, ignored);
  // An error in a condition can have the place of its first character, or of a later one.
  const auto has_error = [&](const Place& begin, const Place& end) {
    return std::ranges::any_of(findings, [&](const Diagnostic& finding) {
      const std::pair at{finding.place.line, finding.place.column};
      return finding.severity == Diagnostic::Severity::error && at >= std::pair{begin.line, begin.column} &&
             at < std::pair{end.line, end.column};
    });
  };
  Node kept = root;
  for (std::size_t i = 0; i < root.fields.size(); ++i) {
    const auto& [key, place, value] = root.fields[i];
    const Place end = i + 1 < root.fields.size() ? root.fields[i + 1].place : Place{"", INT_MAX, 0};
    if (std::ranges::count(kStatements, key) == 0 || !has_error(place, end)) continue;
    std::vector<Node>& items = kept.find(key)->items;
    items.clear();
    for (std::size_t item = 0; item < value.items.size(); ++item)
      if (!has_error(value.items[item].place, item + 1 < value.items.size() ? value.items[item + 1].place : end))
        items.push_back(value.items[item]);
    if (items.empty()) erase_field(kept, key);
  }
  return with_updated_line_names(text, with_values(text, kept, RemovedLines::commented));
}

}  // namespace kafkasim::sim
