#include "sim/present/files/file_list.hpp"

#include <xxhash.h>

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <memory>
#include <sstream>
#include <string_view>

#include "core/base/invariant.hpp"
#include "sim/common/util/files.hpp"
#include "sim/common/util/output_error.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kHashDigits = 32;
constexpr std::string_view kFolderMark = "folder  ";

struct FreeHashState {
  void operator()(XXH3_state_t* state) const { XXH3_freeState(state); }
};

bool stays_inside(const fs::path& path) {
  if (path.empty() || path.is_absolute()) return false;
  for (const fs::path& part : path)
    if (part == ".." || part == ".") return false;
  return true;
}

}  // namespace

std::string hash_of(const fs::path& file) {
  const std::unique_ptr<std::FILE, int (*)(std::FILE*)> in{std::fopen(file.c_str(), "rb"), &std::fclose};
  if (!in) throw OutputError{file.string() + ": cannot read it: " + std::strerror(errno)};
  const std::unique_ptr<XXH3_state_t, FreeHashState> state{XXH3_createState()};
  INVARIANT(state != nullptr, "there is memory for the state of a hash");
  XXH3_128bits_reset(state.get());
  char buffer[1 << 16];
  while (const std::size_t size = std::fread(buffer, 1, sizeof buffer, in.get()))
    XXH3_128bits_update(state.get(), buffer, size);
  if (std::ferror(in.get()) != 0) throw OutputError{file.string() + ": cannot read it: " + std::strerror(errno)};
  XXH128_canonical_t canonical;
  XXH128_canonicalFromHash(&canonical, XXH3_128bits_digest(state.get()));
  std::string digits;
  for (const unsigned char byte : canonical.digest) {
    digits += "0123456789abcdef"[byte / 16];
    digits += "0123456789abcdef"[byte % 16];
  }
  return digits;
}

FileList FileList::read(const fs::path& directory) {
  FileList list;
  std::error_code error;
  if (!fs::is_regular_file(fs::symlink_status(directory / kName, error))) return list;
  std::istringstream lines{read_file(directory / kName)};
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with(kFolderMark)) {
      if (stays_inside(line.substr(kFolderMark.size()))) list.folders.insert(line.substr(kFolderMark.size()));
    } else if (line.size() > kHashDigits + 2 && line.compare(kHashDigits, 2, "  ") == 0) {
      if (stays_inside(line.substr(kHashDigits + 2)))
        list.files[line.substr(kHashDigits + 2)] = line.substr(0, kHashDigits);
    }
  }
  return list;
}

std::string FileList::text() const {
  std::string text;
  for (const auto& [path, hash] : files) text.append(hash).append("  ").append(path).append("\n");
  for (const std::string& folder : folders) text.append(kFolderMark).append(folder).append("\n");
  return text;
}

bool FileList::is_unchanged(const fs::path& directory, const std::string& path) const {
  const auto listed = files.find(path);
  if (listed == files.end() || !has_plain_parents(directory, path)) return false;
  std::error_code error;
  return fs::is_regular_file(fs::symlink_status(directory / path, error)) &&
         hash_of(directory / path) == listed->second;
}

bool has_plain_parents(const fs::path& directory, const fs::path& file) {
  fs::path parent = directory;
  for (const fs::path& part : file.parent_path()) {
    parent /= part;
    std::error_code error;
    const fs::file_status status = fs::symlink_status(parent, error);
    if (status.type() == fs::file_type::not_found) return true;
    if (!fs::is_directory(status)) return false;
  }
  return true;
}

}  // namespace kafkasim::sim
