#include "sim/apptest/test_folder.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>
#include <cerrno>

#include <vector>

#include <fmt/format.h>

#include "sim/common/util/files.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/present/files/file_list.hpp"
#include "sim/present/files/file_protection.hpp"
#include "sim/serve/wire/bytes.hpp"

namespace kafkasim::sim::apptest {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kMarker = "# `kafkasim test` replaces this folder. Its journals contain your records.\n*\n";

std::string signed_text(const std::string& text) {
  return fmt::format("# Written by `kafkasim test` (checksum {}). Edit a copy.\n{}", wire::crc32c(text), text);
}

bool is_unedited_schedule(const fs::path& file) {
  if (file.extension() != ".yaml" || !fs::is_regular_file(fs::symlink_status(file))) return false;
  const std::string text = read_file(file);
  return text == signed_text(text.substr(text.find('\n') + 1));
}

// Checks all files in `folder`, which is below `runs`. `list` belongs to the result directory `result` around it.
void require_removable(const fs::path& folder, const fs::path& result, const FileList& list) {
  for (const fs::directory_entry& entry : fs::directory_iterator{folder}) {
    const fs::path& path = entry.path();
    if (entry.is_symlink()) continue;  // its target stays
    if (!entry.is_directory()) {
      const std::string name = path.lexically_relative(result).string();
      // A process that was killed leaves its hidden staging folder. Logs and witness files have no checksum.
      const bool is_own = name.starts_with(".kafkasim-") || list.is_unchanged(result, name) ||
                          path.extension() == ".log" || path.extension() == ".witness" || is_unedited_schedule(path);
      require_replaceable(path, is_own ? FileAuthor::kafkasim : FileAuthor::unknown, "--out");
    } else if (folder == result && folder.filename() == "runs") {
      require_removable(path, path, FileList::read(path));
    } else {
      require_removable(path, result, list);
    }
  }
}

}  // namespace

TestFolder::TestFolder(fs::path path) : path_{std::move(path)} {
  try {
    const fs::path runs = path_ / "runs", marker = runs / ".gitignore";
    if (!fs::is_regular_file(marker) || read_file(marker) != kMarker) {
      for (const fs::path& taken : {runs, json(), junit()})
        if (taken != runs || !fs::is_directory(runs) || !fs::is_empty(runs))
          require_replaceable(taken, FileAuthor::user, "--out");
      fs::create_directories(runs);
      replace_file(marker, kMarker);
    }
    lock_ = ::open(marker.c_str(), O_RDONLY | O_CLOEXEC);
    if (::flock(lock_, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK)
      throw OutputError{path_.string() + ": another test is using it; wait, or choose another --out"};
    std::vector<fs::path> old{json(), junit()};
    for (const fs::path& report : old) require_replaceable(report, FileAuthor::unknown, "--out");
    require_removable(runs, runs, {});
    for (const fs::directory_entry& entry : fs::directory_iterator{runs})
      if (entry.path() != marker) old.push_back(entry.path());
    for (const fs::directory_entry& entry : fs::directory_iterator{path_})
      if (is_unedited_schedule(entry.path()))
        require_replaceable(old.emplace_back(entry.path()), FileAuthor::kafkasim, "--out");
    for (const fs::path& file : old) fs::remove_all(file);
  } catch (const fs::filesystem_error& error) {
    throw OutputError{path_.string() + ": " + error.code().message() + "; choose another --out"};
  }
}

TestFolder::~TestFolder() { ::close(lock_); }

void TestFolder::write_schedule(const std::string& name, const std::string& text) const {
  const fs::path file = schedule(name);
  require_replaceable(file, is_unedited_schedule(file) ? FileAuthor::kafkasim : FileAuthor::user, "--out");
  replace_file(file, signed_text(text));
}

}  // namespace kafkasim::sim::apptest
