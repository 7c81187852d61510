#include "sim/scenario/edit/timeline_edit.hpp"

#include <algorithm>
#include <charconv>
#include <functional>
#include <string_view>
#include <utility>

#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/scenario/edit/yaml_edit.hpp"
#include "sim/scenario/yaml/tree.hpp"
#include "sim/scenario/yaml/yaml_hints.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::string_view kYamlSpace = " \t\r\n";

void require_flow_entry(const std::string& entry) {
  Diagnostics diagnostics;
  parse_yaml("", entry, diagnostics);
  if (diagnostics.has_errors() || !entry.starts_with('{') || entry.find_first_of("\r\n") != std::string::npos ||
      find_flow_end(entry, 0).bracket + 1 != entry.size())
    throw OutputError{"an added entry must be one line such as { at: 12s, crash: broker 1 }"};
}

// The line of the first key below `line`, or else `otherwise`. Keys inside lists do not count.
int next_key_line(const Node& map, int line, int otherwise) {
  for (const Field& field : map.fields) {
    if (field.place.line > line) return std::min(otherwise, field.place.line);
    otherwise = next_key_line(field.value, line, otherwise);
  }
  return otherwise;
}

// Gives the new number of a line.
using LineMap = std::function<int(int)>;

LineMap after_insertion_at(int inserted) {
  return [inserted](int line) { return line < inserted ? line : line + 1; };
}

// A scenario's text with its tree. Each edit returns a new text.
class ScenarioSource {
 public:
  explicit ScenarioSource(std::string text) : text_{std::move(text)} {
    line_end_ = !text_.contains("\r\n") ? "\n" : "\r\n";
    if (!text_.ends_with('\n')) text_ += line_end_;
    Diagnostics diagnostics;
    root_ = parse_yaml("", text_, diagnostics);
    if (diagnostics.has_errors()) throw OutputError{"cannot add an entry: " + diagnostics.sorted().front().message};
  }

  const Node* variant(const std::string& name) const {
    const Node* variants = root_.find("variants");
    return variants == nullptr ? nullptr : variants->find(name);
  }

  std::vector<std::string> variants_with_own_timeline() const {
    std::vector<std::string> names;
    if (const Node* variants = root_.find("variants"))
      for (const Field& field : variants->fields)
        if (own_timeline(field.key) != nullptr) names.push_back(field.key);
    return names;
  }

  std::string with_entry(const std::string& name, const std::string& entry) const {
    const Node* timeline = own_timeline(name);
    if (timeline == nullptr) timeline = root_.find("timeline");
    if (timeline != nullptr)
      return is_flow(*timeline) ? appended_in_flow(*timeline, entry) : appended_in_block(*timeline, "- " + entry);
    if (is_flow(root_)) return appended_in_flow(root_, "timeline: [" + entry + "]");
    return appended_in_block(root_, "timeline:" + line_end_ + indentation(root_) + "  - " + entry);
  }

  // The copy is the first key, so that the variant's other keys can change its entries.
  std::string with_timeline_copy(const Node& settings) const {
    const Node* common = root_.find("timeline");
    const std::string copy = "timeline: " + (common == nullptr ? "[]" : yaml_text(*common, YamlStyle::one_line));
    const std::size_t start = offset_of(settings.place);
    if (is_flow(settings)) return inserted(start + 1, " " + copy + (settings.fields.empty() ? " " : ","));
    const std::string text = inserted(start, copy + line_end_ + indentation(settings));
    return ScenarioSource{text}.renumbered(after_insertion_at(settings.place.line));
  }

  // The first line of each timeline entry, also of those in variants.
  std::vector<int> entry_lines() const {
    std::vector<const Node*> timelines{root_.find("timeline")};
    for (const std::string& name : variants_with_own_timeline()) timelines.push_back(own_timeline(name));
    std::vector<int> lines;
    for (const Node* timeline : timelines)
      if (timeline != nullptr)
        for (const Node& entry : timeline->items) lines.push_back(entry.place.line);
    return lines;
  }

  // A variant can name an entry by its line, as in `timeline.line-12.at`. Corrects these names.
  std::string renumbered(const LineMap& new_line) const {
    std::string text = text_;
    if (const Node* variants = root_.find("variants"))
      for (std::size_t i = variants->fields.size(); i-- > 0;)
        renumber_keys(variants->fields[i].value, "timeline.line-", new_line, text);
    return text;
  }

 private:
  const Node* own_timeline(const std::string& name) const {
    const Node* settings = variant(name);
    const Node* timeline = settings == nullptr ? nullptr : settings->find("timeline");
    return timeline != nullptr && timeline->is_list() ? timeline : nullptr;
  }

  std::size_t offset_of(const Place& place) const { return offset_in_text(text_, place); }

  bool is_flow(const Node& node) const {
    const char first = text_.at(offset_of(node.place));
    return first == '[' || first == '{';
  }

  static std::string indentation(const Node& node) { return std::string(node.place.column - 1, ' '); }

  std::string inserted(std::size_t offset, const std::string& addition) const {
    return text_.substr(0, offset) + addition + text_.substr(offset);
  }

  std::string appended_in_flow(const Node& node, const std::string& item) const {
    const std::size_t last = find_flow_end(text_, offset_of(node.place)).content;
    const char* const separator = text_[last] == ',' ? " " : ", ";
    return inserted(last + 1, text_[last] == '[' ? item : separator + item);
  }

  // `node` is a list or the root. The comments and empty lines above the next key stay with that key.
  std::string appended_in_block(const Node& node, const std::string& item) const {
    const SourceLines lines = text_lines(text_);
    int next = static_cast<int>(std::ranges::count(text_, '\n')) + 1;
    if (node.is_list()) next = next_key_line(root_, node.place.line, next);
    for (; next - 1 > node.place.line; --next) {
      const std::string_view above = lines.at(next - 2);
      const std::size_t first = above.find_first_not_of(kYamlSpace);
      if (first == std::string_view::npos || above.starts_with("...")) continue;
      if (above[first] != '#' || first > indentation(node).size()) break;
    }
    const ScenarioSource longer{inserted(offset_of({"", next, 1}), indentation(node) + item + line_end_)};
    return longer.renumbered(after_insertion_at(next));
  }

  // Works backwards, because a longer number moves the text after it.
  void renumber_keys(const Node& map, std::string_view prefix, const LineMap& new_line, std::string& text) const {
    for (std::size_t i = map.fields.size(); i-- > 0;) {
      const Field& field = map.fields[i];
      if (field.key == "timeline") renumber_keys(field.value, "line-", new_line, text);
      if (!field.key.starts_with(prefix)) continue;
      int line = 0;
      std::from_chars(field.key.data() + prefix.size(), field.key.data() + field.key.size(), line);
      if (new_line(line) == line) continue;
      const std::size_t digits = text.find(prefix, offset_of(field.place)) + prefix.size();
      text.replace(digits, std::to_string(line).size(), std::to_string(new_line(line)));
    }
  }

  std::string text_;
  std::string line_end_;
  Node root_;
};

}  // namespace

std::string with_timeline_entries(std::string text, const std::string& variant,
                                  const std::vector<std::string>& entries) {
  const ScenarioSource original{text};
  std::vector<std::string> variants;
  if (original.variant(variant) == nullptr) variants = original.variants_with_own_timeline();
  variants.push_back(variant);
  for (const std::string& entry : entries) {
    require_flow_entry(entry);
    for (const std::string& name : variants) text = ScenarioSource{text}.with_entry(name, entry);
  }
  return text;
}

std::string with_updated_line_names(const std::string& original, std::string changed) {
  const ScenarioSource source{changed};
  const std::vector<int> before = ScenarioSource{original}.entry_lines(), after = source.entry_lines();
  if (before == after || before.size() != after.size()) return changed;
  return source.renumbered([&](int line) {
    const auto found = std::ranges::find(before, line);
    return found == before.end() ? line : after[found - before.begin()];
  });
}

std::string with_own_timeline(std::string text, const std::string& variant) {
  const ScenarioSource source{text};
  const Node* settings = source.variant(variant);
  if (settings == nullptr || settings->find("timeline") != nullptr) return text;
  return source.with_timeline_copy(*settings);
}

}  // namespace kafkasim::sim
