#include "sim/commands/engine/settings_edit.hpp"

#include <algorithm>
#include <string_view>

#include "sim/commands/engine/standalone_scenario.hpp"
#include "sim/commands/runner/scenario_tree.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/scenario/reader/overrides.hpp"
#include "sim/scenario/reader/varied_values.hpp"
#include "sim/scenario/yaml/tree.hpp"
#include "sim/scenario/yaml/yaml_hints.hpp"

namespace kafkasim::sim {
namespace {

std::string flow_text(const Node& node) { return yaml_text(node, YamlStyle::one_line); }

// Writes a changed tree in the layout of its original text. Lines count from 1, and a range excludes its end.
class LayoutKeeper {
 public:
  explicit LayoutKeeper(const std::string& text)
      : lines_{source_lines(text)}, line_end_{text.find("\r\n") == std::string::npos ? "\n" : "\r\n"} {}

  std::string text_of(const Node& before, const Node& after) {
    write_map(before, after, 1, static_cast<int>(lines_.size()) + 1);
    return text_;
  }

 private:
  void copy_lines(int begin, int end) {
    for (int line = begin; line < end; ++line) text_ += std::string{lines_.at(line - 1)} + line_end_;
  }

  // The comments and empty lines at the end of a range belong to the next key.
  int content_end(int begin, int end) const {
    for (; end - 1 > begin; --end) {
      const std::string_view line = lines_.at(end - 2);
      const std::size_t first = line.find_first_not_of(" \t");
      if (first != std::string_view::npos && line[first] != '#') break;
    }
    return end;
  }

  void write_field(const std::string& key, const Node& value, int column) {
    text_ += std::string(column - 1, ' ') + flow_text(scalar_node(key)) + ": " + flow_text(value) + line_end_;
  }

  void write_map(const Node& before, const Node& after, int begin, int end) {
    const int column = before.fields.front().place.column;
    copy_lines(begin, before.fields.front().place.line);
    for (std::size_t i = 0; i < before.fields.size(); ++i) {
      const Field& old = before.fields[i];
      const int next = i + 1 < before.fields.size() ? before.fields[i + 1].place.line : end;
      const int last = content_end(old.place.line, next);
      if (const Node* value = after.find(old.key)) {
        const bool is_block = !old.value.fields.empty() && old.value.fields.front().place.line > old.place.line;
        if (flow_text(*value) == flow_text(old.value))
          copy_lines(old.place.line, last);
        else if (is_block && !value->fields.empty())
          write_map(old.value, *value, old.place.line, last);
        else
          write_field(old.key, *value, column);
      }
      copy_lines(last, next);
    }
    for (const Field& field : after.fields)
      if (before.find(field.key) == nullptr) write_field(field.key, field.value, column);
  }

  SourceLines lines_;
  std::string line_end_, text_;
};

std::string rewritten_text(const std::string& text, const Node& before, const Node& after) {
  Diagnostics diagnostics;
  const std::string kept = LayoutKeeper{text}.text_of(before, after);
  const Node written = parse_yaml("", kept, diagnostics);
  // A map in braces on several lines, for example, does not survive the replacement of lines.
  return !diagnostics.has_errors() && flow_text(written) == flow_text(after) ? kept : scenario_text(after);
}

bool variant_resists(const Node& root, const std::string& variant, const std::vector<std::string>& edits) {
  const Node* variants = root.find("variants");
  if (variants == nullptr) return false;
  for (const Field& other : variants->fields)
    for (const Field& setting : other.value.fields)  // an edit can move an entry that is named by its line
      if (setting.key.starts_with("timeline.line-") || (setting.key == "timeline" && setting.value.is_map()))
        return true;
  for (const Field& setting : variants->find(variant)->fields)
    for (const std::string& edit : edits)
      if (setting.key.starts_with(edit.substr(0, edit.find_first_of(".=")))) return true;
  return false;
}

}  // namespace

std::string with_settings(const Scenario& scenario, const std::string& text, const std::vector<std::string>& sets,
                          const std::vector<std::string>& edits, bool must_stand_alone) {
  Diagnostics diagnostics;
  const Node original = parse_yaml(scenario.file, text, diagnostics);
  std::vector<std::string> changes = sets;
  if (scenario.seed != 1 || original.find("seed") != nullptr)
    changes.push_back("seed=" + std::to_string(scenario.seed));
  changes.insert(changes.end(), edits.begin(), edits.end());

  const bool stands_alone = must_stand_alone || variant_of_file(scenario.variant) != scenario.variant ||
                            variant_resists(original, scenario.variant, changes);
  const std::string base = stands_alone ? standalone_scenario(scenario, text, sets, "My scenario") : text;
  const Node before = parse_yaml(scenario.file, base, diagnostics);
  Node after = before;
  if (const Node* show = original.find("show")) set_field(after, "show", *show);
  for (const std::string& change : stands_alone ? edits : changes) apply_set(diagnostics, after, change, "");
  if (diagnostics.has_errors()) throw OutputError{diagnostics.sorted().front().message};
  return rewritten_text(base, before, after);
}

}  // namespace kafkasim::sim
