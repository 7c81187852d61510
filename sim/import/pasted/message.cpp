#include "sim/import/pasted/message.hpp"

#include <algorithm>
#include <map>
#include <string_view>

#include "sim/common/util/strings.hpp"
#include "sim/import/pasted/lines.hpp"

namespace kafkasim::sim::pasted {
namespace {

constexpr std::string_view kFence = "```";
constexpr std::size_t kMostCodeBlocks = 100;  // further blocks count as text outside the blocks

std::string without_stated_versions(const std::string& path, const std::string& text, Statements statements,
                                    Text& found) {
  std::map<int, Statement> versions;
  for (const Statement& statement : statements)
    if (statement.kind == Kind::stated_version) versions[statement.first_line] = statement;
  if (versions.empty()) return text;
  std::string kept;
  int number = 1;
  for (std::string_view rest = text; !rest.empty(); rest = after(rest, "\n"), ++number) {
    if (versions.contains(number))
      collect(path, {versions.at(number)}, found);
    else
      kept += before(rest, "\n");
    kept += '\n';
  }
  return kept;
}

bool is_blank_line(std::string_view line) { return line.find_first_not_of(" \t\r") == kAbsent; }

void add_message_line(std::string_view line, int number, Message& message) {
  std::vector<CodeBlock>& blocks = message.blocks;
  const auto is_in_block = [&] { return !blocks.empty() && !blocks.back().is_closed; };
  if (line.starts_with(kFence) && !after(line, kFence).contains(kFence)) {
    if (is_in_block())
      blocks.back().is_closed = true;
    else if (blocks.size() < kMostCodeBlocks)
      blocks.push_back({std::string(static_cast<std::size_t>(number - 1), '\n'), number, number, false});
    line = has_any(line, ":|=") ? after(line, kFence) : "";
  }
  if (is_in_block()) {
    blocks.back().text.append(line).append("\n");
    blocks.back().last_line = number;
  } else if (!is_blank_line(line)) {
    message.lines_outside.push_back(number);
    message.has_setting_outside = message.has_setting_outside || assigns_setting(line);
  }
}

// Inline code may begin on the first line of a file and end on the last one.
std::string_view without_single_backtick(std::string_view line) {
  line = before(line, "\r");
  if (std::ranges::count(line, '`') != 1) return line;
  if (line.starts_with('`')) return line.substr(1);
  return line.ends_with('`') ? before(line, "`") : line;
}

// A line above an indented line may be the rest of a value, so it stays in the file.
bool is_outside_yaml(std::string_view line, std::string_view next) {
  if (is_blank_line(line) || (next.starts_with(' ') && !is_blank_line(next))) return false;
  return !std::string_view{" \t#-.]}\"'%"}.contains(line.substr(0, 1)) && !before(line, " ").ends_with(':') &&
         !begins_with_any(line, "{{|% :");
}

// Without code fences, each run of YAML lines is a block.
void find_yaml_blocks(Message& message) {
  std::vector<CodeBlock>& blocks = message.blocks;
  int number = 1;
  for (std::string_view rest = message.text; !rest.empty(); rest = after(rest, "\n"), ++number) {
    const std::string_view line = without_single_backtick(before(rest, "\n"));
    const bool is_in_block = !blocks.empty() && !blocks.back().is_closed;
    if (is_outside_yaml(line, before(after(rest, "\n"), "\n"))) {
      if (is_in_block) blocks.back().is_closed = true;
    } else if (!is_in_block && !is_blank_line(line) && blocks.size() < kMostCodeBlocks) {
      blocks.push_back({std::string(static_cast<std::size_t>(number - 1), '\n'), number, number, false});
    }
    add_message_line(line, number, message);
  }
}

bool may_have_text_around_yaml(const std::string& path, std::string text) {
  if (path.ends_with(".yaml") || path.ends_with(".yml")) return false;
  std::erase(text, '`');
  return has_any("\n" + text, "\napiVersion:|\nservices:|\nspring:|\nkafka:|\nmp:|\ncontroller:|\nreplicaCount:");
}

}  // namespace

Message split_message(const std::string& path, const std::string& text, Statements statements, Text& found) {
  Message message;
  message.text = without_stated_versions(path, text, statements, found);
  // A script may write Markdown itself.
  if (text.starts_with("#!") || path.ends_with(".sh")) return message;
  if (!text.contains(kFence)) {
    if (may_have_text_around_yaml(path, text)) find_yaml_blocks(message);
    return message;
  }
  int number = 1;
  for (std::string_view rest = message.text; !rest.empty(); rest = after(rest, "\n"), ++number)
    add_message_line(before(rest, "\n"), number, message);
  return message;
}

}  // namespace kafkasim::sim::pasted
