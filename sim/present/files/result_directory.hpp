// The output directory of `run --out` and `plot`. A new result is published completely or not at all, and the user's
// files are never overwritten.
#pragma once

#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include "sim/common/util/folder_lock.hpp"
#include "sim/present/files/file_list.hpp"

namespace kafkasim::sim {

/// In the directory of a served run.
inline constexpr const char* kJournalFile = "journal";

/// New files are written to a hidden staging folder below the directory (DIR) and then moved into place together. DIR
/// itself is never renamed, because it may be a mount point, the working directory or a link, or have a read-only
/// parent. Only unchanged files of the FileList are replaced. If the object is destroyed before publish() or add(), DIR
/// stays as it was.
class ResultDirectory {
 public:
  /// Creates DIR if it does not exist. Throws OutputError if DIR is not writable.
  explicit ResultDirectory(std::filesystem::path directory);
  ResultDirectory(const ResultDirectory&) = delete;
  ResultDirectory& operator=(const ResultDirectory&) = delete;
  ~ResultDirectory();

  /// Completes the result of a process that was killed while it moved its files into place. Call it before reading DIR.
  static void recover(const std::filesystem::path& directory);

  /// The staging folder, to which the caller writes the new files.
  const std::filesystem::path& path() const { return staging_; }
  /// Creates a folder below the staging folder, including its parents, and returns its path.
  std::filesystem::path folder(const std::filesystem::path& relative) const;
  /// Returns the path in the staging folder for a file that grows later, so that it has no hash. It is moved into place
  /// with the others, and replaces any file of its name.
  std::filesystem::path unlisted_file(const std::string& name) { return staging_ / (unlisted_ = name); }
  /// Throws OutputError if one of `files` (relative paths) would overwrite an input, or a file that kafkasim did not
  /// write or that was modified. An existing file with the same content is no conflict.
  void check_conflicts(const std::vector<std::string>& files) const;
  /// Returns the subset of `files` that check_conflicts() would reject.
  std::vector<std::string> conflicts(const std::vector<std::string>& files) const;
  /// Whether DIR contained a result when this object was created.
  bool has_result() const { return has_result_; }

  /// Moves the new files into place, and removes all other files that earlier runs and plots wrote. The inputs of
  /// the command stay, and count as files of the user from then on.
  void publish() { move_into_place(true); }
  /// Moves the new files into place. Only files with the same names are replaced.
  void add() { move_into_place(false); }
  /// After publish(): the folder in DIR that now has the earlier recording of `serve`, or an empty path.
  const std::filesystem::path& recording_folder() const { return recording_folder_; }
  /// After publish(): the files of the earlier result that were kept because they were modified, relative to DIR.
  const std::vector<std::string>& kept() const { return kept_; }
  /// After publish(): whether it replaced a result that another process wrote after this object was created.
  bool replaced_another() const { return replaced_another_; }
  /// Replaces the staging folder with DIR in all paths in `text`.
  std::string with_final_paths(std::string text) const;

 private:
  void clean_up() const;
  void move_into_place(bool replace);
  FileList with_hashes(const std::vector<std::string>& files) const;
  FileList staged() const;
  void keep_recording();

  std::filesystem::path directory_, staging_, recording_folder_;
  std::vector<std::filesystem::path>
      created_;                         // DIR and those of its parents that this object created, innermost first
  std::unique_ptr<FolderLock> staging_lock_;  // shows other processes that the staging folder is in use
  std::vector<std::string> kept_;
  std::string unlisted_;
  std::string initial_result_hash_;  // hash of the result.json that DIR had at the start
  bool replaced_another_ = false;
  bool has_result_ = false;
  bool published_ = false;
};

}  // namespace kafkasim::sim
