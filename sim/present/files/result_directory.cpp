#include "sim/present/files/result_directory.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>

#include "core/base/invariant.hpp"
#include "sim/common/util/files.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/run_limits.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

// A run's own folder, and the one whose files are on their way into place.
constexpr std::string_view kRunning = ".kafkasim-run-";
constexpr const char* kReady = ".kafkasim-ready";
constexpr const char* kResult = "result.json";

[[noreturn]] void refuse(const fs::path& path, const std::string& what, const std::string& why) {
  throw OutputError{path.string() + ": " + what + ": " + why};
}

// Files among `next` that may not be put in place. One with the same bytes is as good as the new one.
std::vector<std::string> taken_files(const fs::path& directory, const FileList& old, const FileList& next,
                                     const std::vector<std::string>& released) {
  std::vector<std::string> taken;
  for (const auto& [path, hash] : next.files) {
    std::error_code error;
    const fs::file_status there = fs::symlink_status(directory / path, error);
    if (there.type() == fs::file_type::not_found && plain_way(directory, path)) continue;
    if (old.holds(directory, path) || std::binary_search(released.begin(), released.end(), path)) continue;
    if (fs::is_regular_file(there) && plain_way(directory, path) && hash_of(directory / path) == hash) continue;
    taken.push_back(path);
  }
  return taken;
}

void must_be_free(const fs::path& directory, const FileList& old, const FileList& next,
                  const std::vector<std::string>& released) {
  std::vector<std::string> taken = taken_files(directory, old, next, released);
  if (taken.empty()) return;
  const std::string more = taken.size() > 3 ? " and " + std::to_string(taken.size() - 3) + " more" : "";
  taken.resize(std::min<std::size_t>(taken.size(), 3));
  std::string names;
  for (const std::string& name : taken) names += (names.empty() ? "" : ", ") + (directory / name).string();
  throw OutputError{names + more +
                    ": will not overwrite files that kafkasim did not write or that were modified; move them, or "
                    "choose another directory"};
}

// NAME-1, or the next that is not there.
fs::path free_name(const fs::path& directory, const std::string& name) {
  for (int i = 1;; ++i)
    if (const fs::path path = directory / (name + "-" + std::to_string(i)); !fs::exists(fs::symlink_status(path)))
      return path;
}

// From the ready folder into place. It can be cut short at any instant and done again: the old list stands until the
// end.
void install(const fs::path& directory) {
  const fs::path ready = directory / kReady;
  const FileList old = FileList::read(directory), next = FileList::read(ready);
  for (const auto& [path, hash] : old.files)
    if (!next.files.contains(path) && old.holds(directory, path)) fs::remove(directory / path);
  std::error_code error;  // a folder stays when something is left in it
  for (auto folder = old.folders.rbegin(); folder != old.folders.rend(); ++folder)
    if (!next.folders.contains(*folder) && plain_way(directory, *folder)) fs::remove(directory / *folder, error);
  for (const auto& [path, hash] : next.files) {
    if (!fs::exists(ready / path)) continue;
    fs::create_directories((directory / path).parent_path());
    fs::rename(ready / path, directory / path);
  }
  fs::rename(ready / FileList::kName, directory / FileList::kName);
  fs::remove_all(ready, error);
}

}  // namespace

// Held by an open file: it ends with the program, however that ends. Where a file system knows no locks everybody
// counts as alone.
class ResultDirectory::Lock {
 public:
  /// Waits until it is free.
  explicit Lock(const fs::path& folder) : Lock{folder, LOCK_EX} {}
  /// None when somebody holds it.
  static std::unique_ptr<Lock> attempt(const fs::path& folder) {
    std::unique_ptr<Lock> lock{new Lock{folder, LOCK_EX | LOCK_NB}};
    if (!lock->held_ && errno == EWOULDBLOCK) return nullptr;
    return lock;
  }
  Lock(const Lock&) = delete;
  Lock& operator=(const Lock&) = delete;
  ~Lock() { close(file_); }

  int file() const { return file_; }

 private:
  Lock(const fs::path& folder, int how) : file_{open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC)} {
    if (file_ < 0) refuse(folder, "cannot open the directory", std::strerror(errno));
    do held_ = flock(file_, how) == 0;
    while (!held_ && errno == EINTR);
  }

  int file_;
  bool held_ = false;
};

ResultDirectory::ResultDirectory(fs::path directory) : directory_{std::move(directory)} {
  while (!directory_.has_filename() && directory_.has_relative_path()) directory_ = directory_.parent_path();
  std::error_code error;
  if (const fs::file_status status = fs::status(directory_, error); fs::exists(status) && !fs::is_directory(status))
    refuse(directory_, "cannot write results there", "it is a file");
  for (fs::path at = directory_; !at.empty() && fs::symlink_status(at, error).type() == fs::file_type::not_found;
       at = at.parent_path())
    made_.push_back(at);
  try {
    fs::create_directories(directory_, error);
    if (error) refuse(directory_, "cannot create the directory", error.message());
    const Lock lock{directory_};
    clean_up();
    std::string name = (directory_ / (std::string{kRunning} + "XXXXXX")).string();
    if (mkdtemp(name.data()) == nullptr) refuse(directory_, "cannot write results there", std::strerror(errno));
    staging_ = name;
    alive_ = Lock::attempt(staging_);
  } catch (...) {
    for (const fs::path& made : made_) fs::remove(made, error);
    throw;
  }
  const FileList list = FileList::read(directory_);
  const auto result = list.files.find(kResult);
  if (result != list.files.end()) first_result_ = result->second;
  holds_result_ = result != list.files.end() || !released_files(directory_).empty();
}

ResultDirectory::~ResultDirectory() {
  if (published_) return;
  std::error_code ignored;
  fs::remove_all(staging_, ignored);
  for (const fs::path& made : made_) fs::remove(made, ignored);
}

// What programs left that were killed. The directory is locked.
void ResultDirectory::clean_up() const {
  std::vector<fs::path> left;
  for (const auto& entry : fs::directory_iterator{directory_})
    if (entry.path().filename().string().starts_with(kRunning) && fs::is_directory(entry.symlink_status()))
      left.push_back(entry.path());
  std::error_code ignored;
  for (const fs::path& one : left)
    if (const auto lock = Lock::attempt(one)) fs::remove_all(one, ignored);
  const fs::path ready = directory_ / kReady;
  if (!fs::is_regular_file(ready / FileList::kName)) return;
  FileList next = FileList::read(ready);
  std::erase_if(next.files, [&](const auto& file) { return !fs::exists(ready / file.first); });
  must_be_free(directory_, FileList::read(directory_), next, {});
  install(directory_);
}

fs::path ResultDirectory::folder(const fs::path& relative) const {
  std::error_code error;
  const fs::path path = relative.empty() ? staging_ : staging_ / relative;
  fs::create_directories(path, error);
  if (error) refuse(directory_ / relative, "cannot create the directory", error.message());
  return path;
}

FileList ResultDirectory::wanted(const std::vector<std::string>& files) const {
  FileList list;
  std::error_code error;
  for (const std::string& file : files)
    list.files[file] = fs::is_regular_file(staging_ / file, error) ? hash_of(staging_ / file) : "";
  return list;
}

void ResultDirectory::claim(const std::vector<std::string>& files) const {
  must_be_free(directory_, listed(), wanted(files), released_files(directory_));
}

std::vector<std::string> ResultDirectory::taken(const std::vector<std::string>& files) const {
  return taken_files(directory_, listed(), wanted(files), released_files(directory_));
}

// The list, without what the run reads: from now on that is its user's.
FileList ResultDirectory::listed() const {
  FileList list = FileList::read(directory_);
  std::error_code error;
  for (const fs::path& input : inputs_)
    std::erase_if(list.files, [&](const auto& file) { return fs::equivalent(directory_ / file.first, input, error); });
  return list;
}

FileList ResultDirectory::staged() const {
  FileList list;
  for (const auto& entry : fs::recursive_directory_iterator{staging_}) {
    const std::string path = entry.path().lexically_relative(staging_).string();
    INVARIANT(path.find('\n') == std::string::npos, "names of result files have no line break");
    if (entry.is_directory())
      list.folders.insert(path);
    else
      list.files[path] = hash_of(entry.path());
  }
  return list;
}

void ResultDirectory::put_in_place(bool replace) {
  const Lock lock{directory_};
  const WritingResults writing;
  const FileList old = listed();
  FileList next = staged();
  try {
    must_be_free(directory_, old, next, released_files(directory_));
  } catch (const OutputError& taken) {  // since claim(): what took long to make is not thrown away
    if (!replace) throw;
    const fs::path kept = free_name(directory_, "new");
    fs::rename(staging_, kept);
    published_ = true;
    throw OutputError{std::string{taken.what()} + "\n  the new result is in " + kept.string()};
  }
  if (replace) {
    const auto result = old.files.find(kResult);
    replaced_another_ = result != old.files.end() && result->second != first_result_;
    for (const auto& [path, hash] : old.files)
      if (!next.files.contains(path) && fs::exists(directory_ / path) && !old.holds(directory_, path))
        kept_.push_back(path);
  }
  if (!inputs_.empty() && !old.files.empty()) {
    write_file(staging_ / FileList::kName, old.text());
    fs::rename(staging_ / FileList::kName, directory_ / FileList::kName);
  }
  // Somebody's own file with the same bytes stays, and stays his.
  const FileList known = FileList::read(directory_);
  std::erase_if(next.files, [&](const auto& file) {
    const bool same = fs::exists(directory_ / file.first) && !old.holds(directory_, file.first) &&
                      hash_of(directory_ / file.first) == file.second;
    if (same) fs::remove(staging_ / file.first);
    return same && !known.files.contains(file.first);
  });
  move_released(next, replace);
  // Folders that were there before stay their owner's.
  std::erase_if(next.folders, [&](const std::string& folder) {
    return !old.folders.contains(folder) && fs::exists(directory_ / folder);
  });
  if (!replace) {
    next.files.insert(old.files.begin(), old.files.end());
    next.folders.insert(old.folders.begin(), old.folders.end());
  }
  write_file(staging_ / FileList::kName, next.text());
  // Before an earlier result goes the new one must be on the disk.
#ifdef __linux__
  if (!old.files.empty()) syncfs(lock.file());
#else
  if (!old.files.empty()) sync();
#endif
  fs::rename(staging_, directory_ / kReady);
  published_ = true;
  install(directory_);
}

void ResultDirectory::move_released(const FileList& next, bool all) {
  std::vector<std::string> files = released_files(directory_);
  if (!all) std::erase_if(files, [&](const std::string& file) { return !next.files.contains(file); });
  if (files.empty()) return;
  set_aside_ = free_name(directory_, "earlier");
  for (const std::string& file : files) {
    fs::create_directories((set_aside_ / file).parent_path());
    fs::rename(directory_ / file, set_aside_ / file);
  }
  std::error_code ignored;  // folders that are empty now
  for (const std::string& file : files)
    for (fs::path at = fs::path{file}.parent_path(); !at.empty(); at = at.parent_path())
      fs::remove(directory_ / at, ignored);
}

std::string ResultDirectory::in_place(std::string text) const {
  const std::string hidden = staging_.string();
  for (std::size_t at = text.find(hidden); at != std::string::npos; at = text.find(hidden, at))
    text.replace(at, hidden.size(), directory_.string());
  return text;
}

}  // namespace kafkasim::sim
