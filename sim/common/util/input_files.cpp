#include "sim/common/util/input_files.hpp"

#include <sys/stat.h>

#include <map>
#include <mutex>
#include <string>

#include <fmt/format.h>

namespace kafkasim::sim {
namespace {

struct NotedInputs {
  std::mutex mutex;
  std::map<std::string, std::string> paths;  // by file_identity()
};

NotedInputs& noted_inputs() {
  static NotedInputs inputs;
  return inputs;
}

// The device and inode of a regular file, or else "".
std::string file_identity(const std::filesystem::path& file) {
  struct stat status {};
  if (::stat(file.c_str(), &status) != 0 || !S_ISREG(status.st_mode)) return "";
  return fmt::format("{}:{}", status.st_dev, status.st_ino);
}

}  // namespace

void note_input(const std::filesystem::path& file) {
  const std::string identity = file_identity(file);
  const std::lock_guard lock{noted_inputs().mutex};
  if (!identity.empty()) noted_inputs().paths[identity] = file.string();
}

bool is_input(const std::filesystem::path& file) {
  const std::string identity = file_identity(file);
  const std::lock_guard lock{noted_inputs().mutex};
  const auto input = noted_inputs().paths.find(identity);
  // A new file can have the inode of an input that was removed.
  return input != noted_inputs().paths.end() && file_identity(input->second) == identity;
}

void forget_input(const std::filesystem::path& file) {
  const std::lock_guard lock{noted_inputs().mutex};
  noted_inputs().paths.erase(file_identity(file));
}

void forget_inputs() {
  const std::lock_guard lock{noted_inputs().mutex};
  noted_inputs().paths.clear();
}

}  // namespace kafkasim::sim
