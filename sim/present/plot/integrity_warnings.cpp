#include "sim/present/plot/integrity_warnings.hpp"

#include <string_view>

#include "sim/present/files/file_list.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

constexpr int kMaxListLevels = 3;  // folders in which to look for the file list, from the run upwards

bool is_plot_input(std::string_view file) {
  return file == "result.json" || file.starts_with("series/") || file.starts_with("latency/");
}

}  // namespace

std::vector<std::string> integrity_warnings(const fs::path& run) {
  fs::path root = fs::absolute(run).lexically_normal();
  if (!root.has_filename()) root = root.parent_path();
  std::string prefix;  // the path of the run's folder in the list
  for (int level = 0; level < kMaxListLevels; ++level) {
    const FileList list = FileList::read(root);
    bool listed = false;
    std::vector<std::string> warnings;
    for (const auto& [path, hash] : list.files) {
      if (!path.starts_with(prefix) || !is_plot_input(std::string_view{path}.substr(prefix.size()))) continue;
      listed = true;
      if (list.is_unchanged(root, path)) continue;
      const fs::path file = run / path.substr(prefix.size());
      std::error_code error;
      warnings.push_back(file.string() +
                         (fs::exists(file, error)
                              ? ": was modified after kafkasim wrote it; the plots show the modified data"
                              : ": is missing; the plots omit its data"));
    }
    if (listed) return warnings;
    prefix.insert(0, root.filename().string() + "/");
    root = root.parent_path();
  }
  return {};
}

}  // namespace kafkasim::sim
