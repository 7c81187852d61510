#include "sim/present/plot/damage.hpp"

#include <string_view>

#include "sim/present/files/file_list.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

constexpr int kLevels = 3;  // of folders from a run up to the list of its result

bool is_drawn(std::string_view file) {
  return file == "result.json" || file.starts_with("series/") || file.starts_with("latency/");
}

}  // namespace

std::vector<std::string> damages(const fs::path& run) {
  fs::path home = fs::absolute(run).lexically_normal();
  if (!home.has_filename()) home = home.parent_path();
  std::string below;  // the run's folder, as the list names it
  for (int level = 0; level < kLevels; ++level) {
    const FileList list = FileList::read(home);
    bool known = false;
    std::vector<std::string> wrong;
    for (const auto& [path, hash] : list.files) {
      if (!path.starts_with(below) || !is_drawn(std::string_view{path}.substr(below.size()))) continue;
      known = true;
      if (list.holds(home, path)) continue;
      const fs::path file = run / path.substr(below.size());
      std::error_code error;
      wrong.push_back(file.string() + (fs::exists(file, error)
                                           ? ": was modified after kafkasim wrote it; the plots show the modified data"
                                           : ": is missing; the plots omit its data"));
    }
    if (known) return wrong;
    below.insert(0, home.filename().string() + "/");
    home = home.parent_path();
  }
  return {};
}

}  // namespace kafkasim::sim
