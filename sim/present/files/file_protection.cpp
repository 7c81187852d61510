#include "sim/present/files/file_protection.hpp"

#include <cstddef>
#include <string>
#include <system_error>
#include <vector>

#include <fmt/format.h>

#include "sim/common/util/files.hpp"
#include "sim/common/util/input_files.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/text_file.hpp"
#include "sim/scenario/schema/option_table.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"
#include "sim/scenario/yaml/tree.hpp"
#include "sim/scenario/yaml/yaml_hints.hpp"

namespace kafkasim::sim {
namespace {

// Text that is not valid YAML has a key in each line that is neither indented nor a comment.
std::vector<std::string> top_level_keys(const std::string& text) {
  Diagnostics ignored;
  const Node root = parse_yaml("", text, ignored);
  std::vector<std::string> keys;
  for (const Field& field : root.fields) keys.push_back(field.key);
  if (!keys.empty()) return keys;
  for (const std::string_view line : text_lines(text))
    if (line.find_first_not_of(" \t\r#-") == 0) keys.emplace_back(line.substr(0, line.find(':')));
  return keys;
}

// A draft with errors counts too. So the name is enough, and under any other name most keys must be scenario keys.
bool is_scenario_file(const std::filesystem::path& file) {
  std::error_code error;
  if (!std::filesystem::is_regular_file(file, error) || std::filesystem::file_size(file, error) == 0) return false;
  for (const std::filesystem::path& name : {file, std::filesystem::canonical(file, error)})
    if (name.extension() == ".yaml" || name.extension() == ".yml") return true;
  const std::string text = read_first_bytes(file, kMaxFileBytes);
  if (text.starts_with('<') || text.contains('\0')) return false;  // a picture or a journal
  const std::vector<std::string> keys = top_level_keys(text);
  std::size_t known = 0;
  for (const std::string& key : keys) known += find_option(key) != nullptr ? 1U : 0U;
  return 2 * known > keys.size();
}

}  // namespace

FileProtection protection_of(const std::filesystem::path& file, FileAuthor author) {
  if (is_input(file)) return FileProtection::input;
  if (author == FileAuthor::kafkasim) return FileProtection::none;
  if (is_scenario_file(file)) return FileProtection::scenario;
  std::error_code error;
  const bool exists = std::filesystem::exists(std::filesystem::symlink_status(file, error));
  return exists && author == FileAuthor::user ? FileProtection::users_file : FileProtection::none;
}

void require_replaceable(const std::filesystem::path& file, FileAuthor author, std::string_view option) {
  const FileProtection protection = protection_of(file, author);
  if (protection == FileProtection::none) return;
  const char* const what = protection == FileProtection::input      ? "an input of this command"
                           : protection == FileProtection::scenario ? "a scenario file"
                                                                    : "a file that was modified or is not its output";
  throw OutputError{fmt::format("{}: {} will not overwrite {}; move the file, or give {} another path", file.string(),
                                option, what, option)};
}

}  // namespace kafkasim::sim
