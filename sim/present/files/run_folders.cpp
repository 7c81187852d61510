#include "sim/present/files/run_folders.hpp"

#include <algorithm>

#include "sim/common/util/files.hpp"
#include "sim/common/util/json_value.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

constexpr int kDeepest = 3;  // collection, result, run

bool is_run(const fs::path& folder) {
  std::error_code error;
  return fs::is_directory(folder / "series", error) || fs::is_regular_file(folder / "events.ndjson.zst", error);
}

// As run.json names them; releases before it are looked through.
std::vector<std::string> named_runs(const fs::path& directory) {
  std::vector<std::string> names;
  for (const std::string& run : read_json(directory / "run.json")["runs"].strings())
    if (is_run(directory / run)) names.push_back(run);
  return names;
}

void find_runs(const fs::path& directory, const fs::path& below, int depth, std::vector<std::string>& found) {
  const fs::path here = below.empty() ? directory : directory / below;
  if (const std::vector<std::string> named = named_runs(here); !named.empty()) {
    for (const std::string& run : named) found.push_back(run.empty() ? below.string() : (below / run).string());
    return;
  }
  if (is_run(here)) {
    found.push_back(below.string());
    return;
  }
  std::vector<fs::path> folders;
  std::error_code error;  // what cannot be read holds no result
  for (const auto& entry : fs::directory_iterator{here, error})
    if (entry.is_directory(error) && !entry.path().filename().string().starts_with('.'))
      folders.push_back(entry.path().filename());
  std::sort(folders.begin(), folders.end());
  if (depth < kDeepest)
    for (const fs::path& folder : folders) find_runs(directory, below / folder, depth + 1, found);
}

}  // namespace

std::vector<std::string> run_folders(const fs::path& directory) {
  std::vector<std::string> found;
  find_runs(directory, {}, 0, found);
  return found;
}

}  // namespace kafkasim::sim
