// Reads the written scenario as `kafkasim check` does, and removes what that reader refuses.
#include <algorithm>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/import/import.hpp"
#include "sim/scenario/reader/reader.hpp"

namespace kafkasim::sim {
namespace {

constexpr int kMaxRepairRounds = 50;

// Removes the innermost key or list item that covers the line. Returns its path, or "" if it is gone already.
std::string remove_at_line(Node& node, int line, const std::string& path) {
  for (std::size_t i = node.items.size(); i-- > 0;)
    if (node.items[i].place.line <= line) {
      node.items.erase(node.items.begin() + static_cast<std::ptrdiff_t>(i));
      return "an item of " + path;
    }
  for (std::size_t i = node.fields.size(); i-- > 0;) {
    Field& field = node.fields[i];
    if (field.place.line > line) continue;
    std::string inner = path + (path.empty() ? "" : ".") + field.key;
    if (field.place.line < line && (!field.value.fields.empty() || field.value.items.size() > 1))
      return remove_at_line(field.value, line, inner);
    std::string keys;
    for (const Field& part : field.value.fields) keys += (keys.empty() ? " with " : ", ") + part.key;
    node.fields.erase(node.fields.begin() + static_cast<std::ptrdiff_t>(i));
    return inner + keys;
  }
  return "";
}

}  // namespace

std::string repaired_scenario(std::string text, ImportedConfig& imported) {
  imported.place.clear();
  std::string problem;
  for (int round = 0; round < kMaxRepairRounds; ++round) {
    const Loaded loaded = load_scenario("imported.yaml", text);
    const auto error = std::ranges::find_if(
        loaded.diagnostics, [](const Diagnostic& it) { return it.severity == Diagnostic::Severity::error; });
    if (error == loaded.diagnostics.end()) return text;
    if (problem.empty()) problem = error->message;
    Diagnostics ignored;
    Node root = parse_yaml("imported.yaml", text, ignored);
    // One removal can resolve several errors, so each round removes one key.
    const std::string path = remove_at_line(root, error->place.line, "");
    if (path.empty()) break;
    imported.omit(path, error->message);
    imported.remark("The scenario omits " + path + ": " + error->message + ".");
    text = yaml_text(root);
  }
  throw OutputError{
      printable_line("the files do not give a valid scenario: " + problem + "; import fewer topics or clients")};
}

}  // namespace kafkasim::sim
