#include "sim/present/files/result_directory.hpp"

#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>

#include "core/base/invariant.hpp"
#include "sim/common/util/files.hpp"
#include "sim/common/util/input_files.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/run_limits.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/present/files/file_protection.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

// The prefix of a staging folder, and the name that the folder gets while its files are moved into place.
constexpr std::string_view kStagingPrefix = ".kafkasim-run-";
constexpr const char* kReady = ".kafkasim-ready";
constexpr const char* kJournal = "journal";
constexpr const char* kResult = "result.json";

[[noreturn]] void throw_output_error(const fs::path& path, const std::string& problem, const std::string& reason) {
  throw OutputError{path.string() + ": " + problem + ": " + reason};
}

// Whether kafkasim wrote the file, and may remove it now.
bool is_removable(const fs::path& directory, const FileList& list, const std::string& path) {
  return list.is_unchanged(directory, path) &&
         protection_of(directory / path, FileAuthor::kafkasim) == FileProtection::none;
}

// Returns the files of `next` that must not be moved into place. An existing file with the same content is no conflict.
std::vector<std::string> conflicting_files(const fs::path& directory, const FileList& old, const FileList& next) {
  std::vector<std::string> conflicts;
  for (const auto& [path, hash] : next.files) {
    std::error_code error;
    const fs::file_status status = fs::symlink_status(directory / path, error);
    if (status.type() == fs::file_type::not_found && has_plain_parents(directory, path)) continue;
    if (is_removable(directory, old, path)) continue;
    if (fs::is_regular_file(status) && has_plain_parents(directory, path) && hash_of(directory / path) == hash)
      continue;
    conflicts.push_back(path);
  }
  return conflicts;
}

void require_no_conflicts(const fs::path& directory, const FileList& old, const FileList& next) {
  std::vector<std::string> conflicts = conflicting_files(directory, old, next);
  if (conflicts.empty()) return;
  for (const std::string& name : conflicts)  // an input has a message of its own
    require_replaceable(directory / name, FileAuthor::kafkasim, "--out");
  const std::string more = conflicts.size() > 3 ? " and " + std::to_string(conflicts.size() - 3) + " more" : "";
  conflicts.resize(std::min<std::size_t>(conflicts.size(), 3));
  for (std::string& name : conflicts) name = (directory / name).string();
  throw OutputError{joined(conflicts, ", ") + more +
                    ": will not overwrite files that kafkasim did not write or that were modified; move them, or "
                    "choose another directory"};
}

// Returns the first of NAME-1, NAME-2 and so on that does not exist.
fs::path unused_name(const fs::path& directory, const std::string& name) {
  for (int i = 1;; ++i)
    if (const fs::path path = directory / (name + "-" + std::to_string(i)); !fs::exists(fs::symlink_status(path)))
      return path;
}

// Moves the files from the ready folder into place. The function can be interrupted at any point and run again, because
// it replaces the old file list last.
void install(const fs::path& directory) {
  const fs::path ready = directory / kReady;
  const FileList old = FileList::read(directory), next = FileList::read(ready);
  for (const auto& [path, hash] : old.files)
    if (!next.files.contains(path) && is_removable(directory, old, path)) fs::remove(directory / path);
  std::error_code error;  // removing a folder fails if it is not empty, which is intended
  for (auto folder = old.folders.rbegin(); folder != old.folders.rend(); ++folder)
    if (!next.folders.contains(*folder) && has_plain_parents(directory, *folder))
      fs::remove(directory / *folder, error);
  for (const auto& [path, hash] : next.files) {
    if (!fs::exists(ready / path)) continue;
    fs::create_directories((directory / path).parent_path());
    fs::rename(ready / path, directory / path);
  }
  for (const fs::directory_entry& unlisted : std::vector<fs::directory_entry>{fs::directory_iterator{ready}, {}})
    if (unlisted.is_regular_file() && unlisted.path().filename() != FileList::kName)
      fs::rename(unlisted, directory / unlisted.path().filename());
  fs::rename(ready / FileList::kName, directory / FileList::kName);
  fs::remove_all(ready, error);
}

}  // namespace

ResultDirectory::ResultDirectory(fs::path directory) : directory_{std::move(directory)} {
  while (!directory_.has_filename() && directory_.has_relative_path()) directory_ = directory_.parent_path();
  std::error_code error;
  if (const fs::file_status status = fs::status(directory_, error); fs::exists(status) && !fs::is_directory(status))
    throw_output_error(directory_, "cannot write results there", "it is a file");
  for (fs::path ancestor = directory_;
       !ancestor.empty() && fs::symlink_status(ancestor, error).type() == fs::file_type::not_found;
       ancestor = ancestor.parent_path())
    created_.push_back(ancestor);
  try {
    fs::create_directories(directory_, error);
    if (error) throw_output_error(directory_, "cannot create the directory", error.message());
    const FolderLock lock{directory_};
    clean_up();
    std::string name = (directory_ / (std::string{kStagingPrefix} + "XXXXXX")).string();
    if (mkdtemp(name.data()) == nullptr)
      throw_output_error(directory_, "cannot write results there", std::strerror(errno));
    staging_ = name;
    staging_lock_ = FolderLock::try_lock(staging_);
  } catch (...) {
    for (const fs::path& created : created_) fs::remove(created, error);
    throw;
  }
  const FileList list = FileList::read(directory_);
  const auto result = list.files.find(kResult);
  if (result != list.files.end()) initial_result_hash_ = result->second;
  has_result_ = result != list.files.end();
}

ResultDirectory::~ResultDirectory() {
  if (published_) return;
  std::error_code ignored;
  fs::remove_all(staging_, ignored);
  for (const fs::path& created : created_) fs::remove(created, ignored);
}

void ResultDirectory::recover(const fs::path& directory) {
  if (std::error_code error; !fs::exists(directory / kReady, error)) return;
  if (access(directory.c_str(), W_OK) != 0)
    throw_output_error(directory, "a command was killed while it wrote this result",
                       "repeat this command with the permission to write there, which completes the result");
  const ResultDirectory opened{directory};  // the constructor completes the installation
}

// Removes the staging folders of killed processes, and completes an interrupted install(). The caller holds the lock.
void ResultDirectory::clean_up() const {
  std::vector<fs::path> leftovers;
  for (const auto& entry : fs::directory_iterator{directory_})
    if (entry.path().filename().string().starts_with(kStagingPrefix) && fs::is_directory(entry.symlink_status()))
      leftovers.push_back(entry.path());
  std::error_code ignored;
  for (const fs::path& leftover : leftovers)
    if (const auto lock = FolderLock::try_lock(leftover)) fs::remove_all(leftover, ignored);
  const fs::path ready = directory_ / kReady;
  if (!fs::is_regular_file(ready / FileList::kName)) {  // install() moves the file list last
    fs::remove_all(ready, ignored);
    return;
  }
  FileList next = FileList::read(ready);
  std::erase_if(next.files, [&](const auto& file) { return !fs::exists(ready / file.first); });
  require_no_conflicts(directory_, FileList::read(directory_), next);
  install(directory_);
}

fs::path ResultDirectory::folder(const fs::path& relative) const {
  std::error_code error;
  const fs::path path = relative.empty() ? staging_ : staging_ / relative;
  fs::create_directories(path, error);
  if (error) throw_output_error(directory_ / relative, "cannot create the directory", error.message());
  return path;
}

FileList ResultDirectory::with_hashes(const std::vector<std::string>& files) const {
  FileList list;
  std::error_code error;
  for (const std::string& file : files)
    list.files[file] = fs::is_regular_file(staging_ / file, error) ? hash_of(staging_ / file) : "";
  return list;
}

void ResultDirectory::check_conflicts(const std::vector<std::string>& files) const {
  if (std::ranges::contains(files, "run.json") && read_json(directory_ / "sweep.json")["format_version"])
    throw_output_error(directory_, "cannot write results there", "it has a sweep; choose another directory for --out");
  require_no_conflicts(directory_, FileList::read(directory_), with_hashes(files));
}

std::vector<std::string> ResultDirectory::conflicts(const std::vector<std::string>& files) const {
  return conflicting_files(directory_, FileList::read(directory_), with_hashes(files));
}

FileList ResultDirectory::staged() const {
  FileList list;
  for (const auto& entry : fs::recursive_directory_iterator{staging_}) {
    const std::string path = entry.path().lexically_relative(staging_).string();
    INVARIANT(!path.contains('\n'), "names of result files have no line break");
    if (entry.is_directory())
      list.folders.insert(path);
    else if (path != unlisted_)
      list.files[path] = hash_of(entry.path());
  }
  return list;
}

void ResultDirectory::move_into_place(bool replace) {
  const FolderLock lock{directory_};
  const WritingResults writing;
  FileList old = FileList::read(directory_);
  const auto is_kept = [&](const auto& file) {
    return protection_of(directory_ / file.first, FileAuthor::kafkasim) != FileProtection::none;
  };
  const bool has_unlisted_inputs = replace && std::erase_if(old.files, is_kept) > 0;
  FileList next = staged();
  try {
    require_no_conflicts(directory_, old, next);
  } catch (const OutputError& conflict) {  // a conflict appeared after check_conflicts(); keep the new result
    if (!replace) throw;
    const fs::path kept = unused_name(directory_, "new");
    fs::rename(staging_, kept);
    published_ = true;
    throw OutputError{std::string{conflict.what()} + "\n  the new result is in " + kept.string()};
  }
  if (replace) {
    keep_recording();
    const auto result = old.files.find(kResult);
    replaced_another_ = result != old.files.end() && result->second != initial_result_hash_;
    for (const auto& [path, hash] : old.files)
      if (!next.files.contains(path) && fs::exists(directory_ / path) && !old.is_unchanged(directory_, path))
        kept_.push_back(path);
  }
  if (has_unlisted_inputs) {
    write_file(staging_ / FileList::kName, old.text());
    fs::rename(staging_ / FileList::kName, directory_ / FileList::kName);
  }
  // An unlisted file with the same content stays in place and remains a file of the user.
  const FileList known = FileList::read(directory_);
  std::erase_if(next.files, [&](const auto& file) {
    const bool same = fs::exists(directory_ / file.first) && !old.is_unchanged(directory_, file.first) &&
                      hash_of(directory_ / file.first) == file.second;
    if (same) fs::remove(staging_ / file.first);
    return same && !known.files.contains(file.first);
  });
  // Folders that existed before are not listed, so they are never removed.
  std::erase_if(next.folders, [&](const std::string& folder) {
    return !old.folders.contains(folder) && fs::exists(directory_ / folder);
  });
  if (!replace) {
    next.files.insert_range(old.files);
    next.folders.insert_range(old.folders);
  }
  write_file(staging_ / FileList::kName, next.text());
  // The new result must be on disk before an earlier result is removed.
#ifdef __linux__
  if (!old.files.empty()) syncfs(lock.file());
#else
  if (!old.files.empty()) sync();
#endif
  fs::rename(staging_, directory_ / kReady);
  published_ = true;
  install(directory_);
  if (!recording_folder_.empty() && !read_json(directory_ / "run.json")["journal"]) fs::remove(directory_ / kJournal);
}

// A recording of `serve` cannot be made again, so a copy with its scenario stays. The caller holds the lock.
void ResultDirectory::keep_recording() {
  const fs::path journal = directory_ / kJournal, copy = staging_ / ".recording";
  std::error_code error;
  if (!read_json(directory_ / "run.json")["journal"] || !fs::is_regular_file(journal, error) || is_input(journal))
    return;
  fs::create_directory(copy);
  fs::copy(directory_ / "run.json", copy);
  if (fs::exists(directory_ / "scenario"))
    fs::copy(directory_ / "scenario", copy / "scenario", fs::copy_options::recursive);
  fs::create_hard_link(journal, copy / kJournal, error);
  if (error) fs::copy(journal, copy);
  recording_folder_ = unused_name(directory_, "earlier");
  fs::rename(copy, recording_folder_);
}

std::string ResultDirectory::with_final_paths(std::string text) const {
  const std::string staging = staging_.string();
  for (std::size_t position = text.find(staging); position != std::string::npos;
       position = text.find(staging, position))
    text.replace(position, staging.size(), directory_.string());
  return text;
}

}  // namespace kafkasim::sim
