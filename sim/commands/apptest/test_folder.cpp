#include "sim/commands/apptest/test_folder.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>
#include <cerrno>

#include <vector>

#include "sim/common/util/files.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/serve/wire/bytes.hpp"

namespace kafkasim::sim::apptest {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kMarker = "# `kafkasim test` replaces this folder. Its journals contain your records.\n*\n";

std::string signed_text(const std::string& text) {
  return "# Written by `kafkasim test` (checksum " + std::to_string(wire::crc32c(text)) + "). Edit a copy.\n" + text;
}

bool is_unedited_schedule(const fs::path& file) {
  if (file.extension() != ".yaml" || !fs::is_regular_file(fs::symlink_status(file))) return false;
  const std::string text = read_file(file);
  return text == signed_text(text.substr(text.find('\n') + 1));
}

bool exists_as_anything(const fs::path& path) { return fs::exists(fs::symlink_status(path)); }

}  // namespace

TestFolder::TestFolder(fs::path path) : path_{std::move(path)} {
  try {
    const fs::path runs = path_ / "runs", marker = runs / ".gitignore";
    if (!fs::is_regular_file(marker) || read_file(marker) != kMarker) {
      for (const fs::path& taken : {runs, json(), junit()})
        if (exists_as_anything(taken) && !(taken == runs && fs::is_empty(runs)))
          throw OutputError{taken.string() + ": is not from `kafkasim test`; move it, or choose another --out"};
      fs::create_directories(runs);
      replace_file(marker, kMarker);
    }
    lock_ = ::open(marker.c_str(), O_RDONLY | O_CLOEXEC);
    if (::flock(lock_, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK)
      throw OutputError{path_.string() + ": another test is using it; wait, or choose another --out"};
    std::vector<fs::path> old{json(), junit()};
    for (const fs::directory_entry& entry : fs::directory_iterator{runs})
      if (entry.path() != marker) old.push_back(entry.path());
    for (const fs::directory_entry& entry : fs::directory_iterator{path_})
      if (is_unedited_schedule(entry.path())) old.push_back(entry.path());
    for (const fs::path& file : old) fs::remove_all(file);
  } catch (const fs::filesystem_error& error) {
    throw OutputError{path_.string() + ": " + error.code().message() + "; choose another --out"};
  }
}

TestFolder::~TestFolder() { ::close(lock_); }

void TestFolder::write_schedule(const std::string& name, const std::string& text) const {
  const fs::path file = schedule(name);
  if (exists_as_anything(file) && !is_unedited_schedule(file))
    throw OutputError{file.string() + ": has your changes; rename it, or choose another --out"};
  replace_file(file, signed_text(text));
}

}  // namespace kafkasim::sim::apptest
