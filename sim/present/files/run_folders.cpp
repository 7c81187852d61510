#include "sim/present/files/run_folders.hpp"

#include <algorithm>

#include "sim/common/util/files.hpp"
#include "sim/common/util/json_value.hpp"
#include "sim/present/files/result_directory.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

constexpr int kMaxFolderDepth = 3;  // collection, result, run

bool is_run(const fs::path& folder) {
  std::error_code error;
  return fs::is_directory(folder / "series", error) || fs::is_regular_file(folder / "events.ndjson.zst", error);
}

// Returns the runs that run.json lists. Earlier releases wrote no run.json, so find_runs() searches their folders.
std::vector<std::string> named_runs(const fs::path& directory) {
  std::vector<std::string> names;
  for (const std::string& run : read_json(directory / "run.json")["runs"].strings())
    if (is_run(directory / run)) names.push_back(run);
  return names;
}

void find_runs(const fs::path& directory, const fs::path& relative, int depth, std::vector<std::string>& found) {
  const fs::path current = relative.empty() ? directory : directory / relative;
  ResultDirectory::recover(current);
  if (const std::vector<std::string> named = named_runs(current); !named.empty()) {
    for (const std::string& run : named) found.push_back(run.empty() ? relative.string() : (relative / run).string());
    return;
  }
  if (is_run(current)) {
    found.push_back(relative.string());
    return;
  }
  std::vector<fs::path> folders;
  std::error_code error;  // an unreadable folder counts as empty
  for (const auto& entry : fs::directory_iterator{current, error})
    if (entry.is_directory(error) && !entry.path().filename().string().starts_with('.'))
      folders.push_back(entry.path().filename());
  std::ranges::sort(folders);
  if (depth < kMaxFolderDepth)
    for (const fs::path& folder : folders) find_runs(directory, relative / folder, depth + 1, found);
}

}  // namespace

std::vector<std::string> run_folders(const fs::path& directory) {
  std::vector<std::string> found;
  find_runs(directory, {}, 0, found);
  return found;
}

}  // namespace kafkasim::sim
