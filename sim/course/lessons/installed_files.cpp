#include "sim/course/lessons/installed_files.hpp"

#ifdef __APPLE__
#include <mach-o/dyld.h>
#endif

#include <array>
#include <cstdint>
#include <vector>

#include "sim/common/util/files.hpp"
#include "sim/common/util/json_value.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/version.hpp"
#include "sim/scenario/literals/text_file.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

constexpr const char* kEngine = "kafkasim-engine.json";

// Both folders stand side by side; only ours holds these.
bool is_home(const fs::path& path) {
  std::error_code error;
  return fs::exists(path / "plots" / "panels.gp", error) && fs::is_directory(path / "scenarios", error);
}

fs::path executable_path(std::error_code& error) {
#ifdef __APPLE__
  std::array<char, 4096> path{};
  auto size = static_cast<std::uint32_t>(path.size());
  return fs::canonical(_NSGetExecutablePath(path.data(), &size) == 0 ? path.data() : "", error);
#else
  return fs::read_symlink("/proc/self/exe", error);
#endif
}

std::vector<fs::path> candidates() {
  std::vector<fs::path> result;
  std::error_code error;
  fs::path above = executable_path(error);
  while (!error && above.has_relative_path()) {
    above = above.parent_path();
    result.push_back(above / "share" / "kafkasim");
    result.push_back(above);
  }
  result.emplace_back(KAFKASIM_DATA_DIR);
  result.emplace_back(KAFKASIM_SOURCE_DIR);
  return result;
}

}  // namespace

fs::path shipped(const std::string& folder) {
  static const fs::path kHome = [] {
    for (const fs::path& home : candidates())
      if (is_home(home)) return home;
    return fs::path{};
  }();
  if (!kHome.empty()) return kHome / folder;
  throw OutputError{"cannot find the directory '" + folder +
                    "' that is installed with the program (searched the program's directory and its parents)"};
}

fs::path own_program() {
  std::error_code error;
  fs::path path = executable_path(error);
  if (error) throw OutputError{"the file of this program is not known: " + error.message()};
  return path;
}

std::string page_engine() {
  constexpr const char* kMend =
      "; `cmake --preset web && cmake --build --preset web` in the source tree builds it (packages that are built "
      "afterwards include it)";
  std::error_code error;
  for (const fs::path& home : candidates())
    for (const fs::path& file : {home / "live" / kEngine, home / "build" / "web" / "live" / kEngine}) {
      if (!is_home(home) || !fs::is_regular_file(file, error)) continue;
      std::string module = read_file(file);
      const std::string version = JsonValue::parse(module)["version"].string();
      if (version == program_version()) return module;
      throw OutputError{file.string() + ": was built for " + version_text(version) + ", but this program is " +
                        version_text(program_version()) + kMend};
    }
  throw OutputError{std::string{"--live needs the WebAssembly simulator (live/"} + kEngine +
                    "), which is not installed" + kMend};
}

bool is_shipped_scenario(const std::string& file) {
  std::error_code error;
  const std::filesystem::path chapter = std::filesystem::canonical(file, error).parent_path();
  try {
    return !error && std::filesystem::equivalent(chapter.parent_path(), shipped("scenarios"), error);
  } catch (const OutputError&) {
    return false;
  }
}

std::string short_name(const std::string& file) {
  const fs::path path{file};
  std::error_code error;
  if (!path.is_absolute() || fs::exists(path.stem(), error)) return file;
  for (const fs::path& home : candidates())
    if (is_home(home)) return path.parent_path().parent_path() == home / "scenarios" ? path.stem().string() : file;
  return file;
}

std::string scenario_file(const std::string& name) {
  std::error_code error;
  if (fs::exists(name, error) || name.empty() || name == "-" || name.front() == '/' || name.front() == '.') return name;
  const bool place = name.starts_with("scenarios/");
  const bool word = name.find('/') == std::string::npos && fs::path{name}.extension() != ".yml";
  if (!place && !word) return name;
  const fs::path root = shipped("scenarios");
  if (place) {
    const fs::path file = root / name.substr(10);
    return fs::exists(file, error) ? file.string() : name;
  }
  const std::string wanted = name.ends_with(".yaml") ? name : name + ".yaml";
  std::vector<std::string> known;
  for (const auto& entry : fs::recursive_directory_iterator{root}) {
    if (entry.path().filename() == wanted) return entry.path().string();
    if (entry.path().extension() == ".yaml") known.push_back(entry.path().stem().string());
  }
  if (name.find('.') != std::string::npos) return name;
  std::string advice = similar_file_hint(name);
  if (const auto near = nearest(name, known); near && advice.empty()) advice = "; did you mean '" + *near + "'?";
  throw OutputError{name + ": there is no file or lesson with this name" +
                    (advice.empty() ? " (kafkasim list WORD searches the lessons)" : advice)};
}

}  // namespace kafkasim::sim
