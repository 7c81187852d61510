#include "sim/scenario/edit/yaml_edit.hpp"

#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/common/util/output_error.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"
#include "sim/scenario/literals/text_file.hpp"

namespace kafkasim::sim {
namespace {

// The offset of the quotation mark that closes the one at `open`.
std::size_t closing_quote_offset(const std::string& text, std::size_t open) {
  const std::string_view escape = text[open] == '"' ? "\\" : "''";
  for (std::size_t at = open + 1; at < text.size(); ++at) {
    if (text.compare(at, escape.size(), escape) == 0)
      ++at;
    else if (text[at] == text[open])
      return at;
  }
  return text.size();
}

bool is_one_of_characters(char c, std::string_view characters) { return characters.contains(c); }

// The value in a form that is also valid inside brackets.
std::string bracket_safe_text(const Node& node) {
  Node list;
  list.kind = Node::Kind::list;
  list.items.push_back(node);
  const std::string text = yaml_text(list, YamlStyle::one_line);
  return text.substr(1, text.size() - 2);
}

std::string field_text(const std::string& key, const Node& value) {
  return bracket_safe_text(scalar_node(key)) + ": " + bracket_safe_text(value);
}

// Writes a changed tree in the layout of its original text. Lines count from 1, and a range excludes its end.
class LayoutKeeper {
 public:
  LayoutKeeper(const std::string& text, std::string line_end, RemovedLines removed)
      : source_{text}, line_end_{std::move(line_end)}, removed_{removed} {
    starts_.push_back(offset_in_text(text, {"", 1, 1}));
    for (std::size_t at = 0; at < text.size(); ++at)
      if (text[at] == '\n') starts_.push_back(at + 1);
  }

  std::string text_of(const Node& before, const Node& after) const {
    const std::optional<std::string> lines = changed_lines(before, after, 1, static_cast<int>(starts_.size()));
    return source_.substr(0, starts_.front()) + lines.value_or("");
  }

 private:
  struct Span {
    std::size_t begin, end;
  };
  // A field of a map or an item of a list.
  struct Part {
    const Node* before;
    const Node* after;  // null if it is removed
    Place place;
    std::string key;
  };

  std::string slice(std::size_t from, std::size_t to) const { return source_.substr(from, to - from); }
  std::string lines(int begin, int end) const { return slice(starts_.at(begin - 1), starts_.at(end - 1)); }

  // The place of a quoted text is behind its quotation mark.
  std::size_t start_of(const Place& place) const {
    const std::size_t offset = offset_in_text(source_, place);
    return offset > 0 && is_one_of_characters(source_[offset - 1], "\"'") ? offset - 1 : offset;
  }

  // A value in block style has no span.
  std::optional<Span> span_of(const Node& node) const {
    if (node.kind == Node::Kind::nothing) return std::nullopt;
    const std::size_t begin = start_of(node.place);
    const char first = source_.at(begin);
    if (!node.is_text() && !is_one_of_characters(first, "[{")) return std::nullopt;
    if (!node.is_text()) return Span{begin, find_flow_end(source_, begin).bracket + 1};
    if (is_one_of_characters(first, "\"'")) return Span{begin, closing_quote_offset(source_, begin) + 1};
    if (node.quoted || source_.compare(begin, node.text.size(), node.text) != 0) return std::nullopt;
    return Span{begin, begin + node.text.size()};
  }

  // It is empty unless the changed value can reuse them. A list can change its items or lose some.
  static std::vector<Part> parts_of(const Node& before, const Node& after) {
    std::vector<Part> parts;
    if (before.kind != after.kind || (after.fields.empty() && after.items.empty())) return parts;
    for (const Field& field : before.fields)
      parts.push_back({&field.value, after.find(field.key), field.place, field.key});
    std::size_t next = 0;
    for (const Node& item : before.items) {
      const bool stays = before.items.size() == after.items.size() ||
                         (next < after.items.size() && has_same_values(item, after.items[next]));
      parts.push_back({&item, stays ? &after.items[next++] : nullptr, item.place, ""});
    }
    return next == after.items.size() ? parts : std::vector<Part>{};
  }

  // The new text of a value that has a span. It is nothing if a comment would be lost.
  std::optional<std::string> changed_span(const Node& before, const Node& after, Span span) const {
    const std::string old = slice(span.begin, span.end);
    if (has_same_values(before, after)) return old;
    const std::vector<Part> parts = parts_of(before, after);
    if (parts.empty()) {
      if (!before.is_text() && old.contains('#')) return std::nullopt;
      return bracket_safe_text(after);
    }
    std::string text = slice(span.begin, start_of(parts.front().place)), separator;
    std::size_t end = span.begin;
    for (std::size_t i = 0; i < parts.size(); ++i) {
      const std::optional<Span> value = span_of(*parts[i].before);
      if (!value) return std::nullopt;
      const std::size_t begin = start_of(parts[i].place);
      end = value->end;
      const std::size_t next = i + 1 < parts.size() ? start_of(parts[i + 1].place) : end;
      if (parts[i].after == nullptr) {
        if (removed_ == RemovedLines::commented || (separator + slice(begin, next)).contains('#')) return std::nullopt;
        continue;
      }
      const std::optional<std::string> changed = changed_span(*parts[i].before, *parts[i].after, *value);
      if (!changed) return std::nullopt;
      text += separator + slice(begin, value->begin) + *changed;
      separator = next > end ? slice(end, next) : ", ";
    }
    for (const Field& field : after.fields)
      if (before.find(field.key) == nullptr)
        text += std::exchange(separator, ", ") + field_text(field.key, field.value);
    return text + slice(end, span.end);
  }

  // The comments and empty lines at the end of a range belong to the next part.
  int content_end(int begin, int end) const {
    for (; end - 1 > begin; --end) {
      const std::string line = lines(end - 1, end);
      const std::size_t first = line.find_first_not_of(" \t\r\n");
      if (first != std::string::npos && line[first] != '#' && !line.starts_with("...")) break;
    }
    return end;
  }

  std::string removed_lines(int begin, int end) const {
    std::string text;
    if (removed_ == RemovedLines::commented || lines(begin, end).contains('#'))
      for (int line = begin; line < end; ++line) text += "# " + lines(line, line + 1);
    return text;
  }

  // The new text of the lines that contain a value. It is nothing if they must be replaced.
  std::optional<std::string> changed_lines(const Node& before, const Node& after, int begin, int end) const {
    if (has_same_values(before, after)) return lines(begin, end);
    if (const std::optional<Span> span = span_of(before)) {
      const std::optional<std::string> text = changed_span(before, after, *span);
      if (!text || span->end > starts_.at(end - 1)) return std::nullopt;
      return slice(starts_.at(begin - 1), span->begin) + *text + slice(span->end, starts_.at(end - 1));
    }
    const std::vector<Part> parts = parts_of(before, after);
    if (parts.empty()) return std::nullopt;
    const std::string indentation(start_of(parts.front().place) - starts_.at(parts.front().place.line - 1), ' ');
    std::string text;
    int copied = begin;
    for (std::size_t i = 0; i < parts.size(); ++i) {
      const auto& [old, value, place, key] = parts[i];
      text += lines(copied, place.line);
      copied = content_end(place.line, i + 1 < parts.size() ? parts[i + 1].place.line : end);
      const std::optional<std::string> changed =
          value == nullptr ? removed_lines(place.line, copied) : changed_lines(*old, *value, place.line, copied);
      if (!changed && before.is_list()) return std::nullopt;
      text +=
          changed ? *changed : removed_lines(place.line, copied) + indentation + field_text(key, *value) + line_end_;
    }
    for (const Field& field : after.fields)
      if (before.find(field.key) == nullptr) text += indentation + field_text(field.key, field.value) + line_end_;
    return text + lines(copied, end);
  }

  const std::string& source_;
  std::string line_end_;
  RemovedLines removed_;
  std::vector<std::size_t> starts_;  // the offset of each line, and the end of the text
};

}  // namespace

std::size_t offset_in_text(const std::string& text, const Place& place) {
  std::size_t start = text.size() - without_byte_order_mark(text).size();  // the parser does not count the mark
  for (int line = 1; line < place.line; ++line) start = text.find('\n', start) + 1;
  return start + place.column - 1;
}

FlowEnd find_flow_end(const std::string& text, std::size_t open) {
  std::size_t content = open;
  int depth = 1;
  for (std::size_t at = open + 1; at < text.size(); ++at) {
    const char c = text[at];
    if (is_one_of_characters(c, " \t\r\n")) continue;
    if (c == '#' && is_one_of_characters(text[at - 1], " \t\r\n[]{},")) {
      at = std::min(text.find('\n', at), text.size());
      continue;
    }
    if (is_one_of_characters(c, "\"'") && is_one_of_characters(text[content], "[{,:"))
      at = closing_quote_offset(text, at);
    if (is_one_of_characters(c, "[{")) ++depth;
    if (is_one_of_characters(c, "]}")) --depth;
    if (depth == 0) return {content, at};
    content = at;
  }
  throw OutputError{"cannot change the text, because a bracket is not closed"};
}

std::string with_values(std::string text, const Node& after, RemovedLines removed) {
  Diagnostics diagnostics;
  const Node before = parse_yaml("", text, diagnostics);
  if (has_same_values(before, after)) return text;
  const std::string line_end = !text.contains("\r\n") ? "\n" : "\r\n";
  if (!text.ends_with('\n')) text += line_end;
  std::string changed = LayoutKeeper{text, line_end, removed}.text_of(before, after);
  if (!has_same_values(parse_yaml("", changed, diagnostics), after) || diagnostics.has_errors())
    throw OutputError{"the layout of the text does not allow this change; make it in the editor"};
  return changed;
}

}  // namespace kafkasim::sim
