// Finds the result files of release 0.1.0, which wrote no file list. They are recognized by their names, in a directory
// whose result.json was written by kafkasim.
#include <algorithm>

#include "sim/common/util/files.hpp"
#include "sim/present/files/result_directory.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

bool is_result(const fs::path& file) {
  std::error_code error;
  if (!fs::is_regular_file(fs::symlink_status(file, error))) return false;
  const std::string text = read_file(file);
  return text.find("\"schema_version\":") != std::string::npos && text.find("\"fingerprint\":") != std::string::npos;
}

void add_legacy_files(const fs::path& directory, const std::string& folder, std::vector<std::string>& files) {
  const auto add = [&](const std::string& file) {
    std::error_code error;
    if (fs::is_regular_file(fs::symlink_status(directory / (folder + file), error))) files.push_back(folder + file);
  };
  for (const char* file : {"result.json", "events.ndjson.zst", "latency/split.csv"}) add(file);
  for (const char* series : {"lag", "throughput", "latency", "availability", "faults"})
    add("series/" + std::string{series} + ".csv");
  for (const char* plot : {"latency", "latency-cdf", "latency-split", "lag", "throughput", "availability"})
    for (const char* format : {".svg", ".png"}) add(plot + std::string{format});
  std::error_code error;
  for (const auto& entry : fs::directory_iterator{directory / folder / "latency", error})
    if (entry.path().extension() == ".hgrm") add("latency/" + entry.path().filename().string());
}

}  // namespace

std::vector<std::string> legacy_files(const fs::path& directory) {
  std::vector<std::string> files;
  const FileList list = FileList::read(directory);  // a later release may have added plots, and with them a list
  if (list.files.contains("result.json") || !is_result(directory / "result.json")) return files;
  add_legacy_files(directory, "", files);
  for (const auto& entry : fs::directory_iterator{directory})
    if (fs::is_directory(entry.symlink_status()) && is_result(entry.path() / "result.json") &&
        !fs::exists(entry.path() / FileList::kName))
      add_legacy_files(directory, entry.path().filename().string() + "/", files);
  std::erase_if(files, [&](const std::string& file) { return list.files.contains(file); });
  std::sort(files.begin(), files.end());
  return files;
}

}  // namespace kafkasim::sim
