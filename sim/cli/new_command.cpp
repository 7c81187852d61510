// `kafkasim new`: writes a first scenario, or a copy of a lesson, for the user to edit.
#include <unistd.h>

#include <cerrno>
#include <cstddef>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <optional>
#include <ostream>
#include <string>
#include <string_view>
#include <system_error>
#include <vector>

#include "sim/cli/command_line.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/files.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/course/lessons/installed_files.hpp"
#include "sim/scenario/change/shell_text.hpp"
#include "sim/scenario/literals/hints.hpp"
#include "sim/scenario/reader/saved_scenario.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

// Unlike scenario_file(), it ignores the current directory, which may already have a copy.
fs::path shipped_file_named(const std::string& lesson) {
  const std::string name = fs::path{lesson.ends_with(".yaml") ? lesson : lesson + ".yaml"}.stem().string();
  std::vector<std::string> known;
  for (const auto& entry : fs::recursive_directory_iterator{shipped("scenarios")}) {
    if (entry.path().extension() != ".yaml") continue;
    if (entry.path().stem() == name) return entry.path();
    known.push_back(entry.path().stem().string());
  }
  const std::optional<std::string> similar = nearest(name, known);
  throw OutputError{"there is no lesson " + in_quotes(lesson) +
                    (similar ? "; did you mean " + in_quotes(*similar) + "?"
                             : "; kafkasim list WORD searches the lessons, and --out FILE names the new file")};
}

// The relative path in the schema comment is valid only in the shipped folder. The comment cannot have spaces in it.
std::string with_installed_schema(std::string text) {
  constexpr std::string_view kComment = "# yaml-language-server: $schema=";
  const std::size_t start = text.find(kComment), end = text.find('\n', start);
  if (end == std::string::npos) return text;
  const std::string schema = (shipped("scenarios") / "scenario.schema.json").string();
  const bool is_usable = !schema.contains(' ') && printable_line(schema) == schema;
  return text.replace(start, end + 1 - start, is_usable ? std::string{kComment} + schema + "\n" : "");
}

void require_free_name(const fs::path& file) {
  if (std::error_code error; fs::exists(fs::symlink_status(file, error)))
    throw OutputError{file.string() + ": already exists, and kafkasim new will not overwrite it; move it, or choose " +
                      "another path with --out FILE"};
}

// The file appears whole or not at all. Unlike a rename, link() fails if another process has just taken the name.
void create_whole_file(const fs::path& file, std::string_view text) {
  const fs::path temporary = file.parent_path() / (".kafkasim-new-" + std::to_string(getpid()));
  std::FILE* const stream = std::fopen(temporary.c_str(), "wbx");
  if (stream == nullptr) throw OutputError{file.string() + ": cannot create it: " + std::strerror(errno)};
  const bool is_written = std::fwrite(text.data(), 1, text.size(), stream) == text.size();
  bool is_created = std::fclose(stream) == 0 && is_written;
  // Some file systems have no hard links.
  if (std::error_code error; is_created && link(temporary.c_str(), file.c_str()) != 0)
    is_created = !fs::exists(fs::symlink_status(file, error)) && std::rename(temporary.c_str(), file.c_str()) == 0;
  const std::string reason = std::strerror(errno);
  std::remove(temporary.c_str());
  if (is_created) return;
  require_free_name(file);
  throw OutputError{file.string() + ": cannot write it: " + reason};
}

}  // namespace

int new_command(const NewOptions& options, const Terminal& terminal) {
  const fs::path source =
      options.lesson.empty() ? shipped("scenarios") / "starter.txt" : shipped_file_named(options.lesson);
  fs::path target = options.output;
  if (target.empty()) target = options.lesson.empty() ? "scenario.yaml" : source.filename();
  Overrides none;
  const std::vector<SavedFile> files = files_to_save(source.string(), read_file(source), none);
  require_free_name(target);
  for (std::size_t i = 1; i < files.size(); ++i) require_free_name(target.parent_path() / files[i].name);
  // The scenario comes last, so that it never lacks one of its sample files.
  for (std::size_t i = 1; i < files.size(); ++i) {
    const fs::path sample = target.parent_path() / files[i].name;
    if (sample.has_parent_path()) fs::create_directories(sample.parent_path());
    create_whole_file(sample, read_file(files[i].copy_of));
    terminal.out << printable_line(sample.string()) << "\n";
  }
  create_whole_file(target, with_installed_schema(files.front().text));
  const std::string name = target.string();
  terminal.out << printable_line(name) << "\nnext: kafkasim run " << shell_path(name) << "\n";
  return exit_code::holds;
}

}  // namespace kafkasim::sim
