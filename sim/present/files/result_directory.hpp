// The directory of `run --out` and `plot`: a new result stands there whole or not at all, and nobody's file is touched.
#pragma once

#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include "sim/present/files/file_list.hpp"

namespace kafkasim::sim {

/// New files are written into a hidden folder below DIR and put in place together. So DIR itself is never renamed: it
/// may be a mount point, the current folder, a link, or stand in a folder that takes nothing. Only files that the list
/// names and that are unchanged give way to new ones. Destroyed before publish() or add() an object leaves DIR as it
/// was.
class ResultDirectory {
 public:
  /// Makes DIR when it is not there. Throws OutputError when nothing can be written there.
  explicit ResultDirectory(std::filesystem::path directory);
  ResultDirectory(const ResultDirectory&) = delete;
  ResultDirectory& operator=(const ResultDirectory&) = delete;
  ~ResultDirectory();

  /// Where to write until the files are put in place.
  const std::filesystem::path& path() const { return staging_; }
  /// Makes a folder below (also several levels) and returns it.
  std::filesystem::path folder(const std::filesystem::path& relative) const;
  /// What a run reads stays, even if an earlier run wrote it.
  void reads(std::vector<std::filesystem::path> inputs) { inputs_ = std::move(inputs); }
  /// Throws OutputError when one of these files (relative paths) could not be put in place, as something stands there
  /// that the program did not write, or that was changed since. The same bytes are in nobody's way.
  void claim(const std::vector<std::string>& files) const;
  /// Those of these files that claim() would refuse.
  std::vector<std::string> taken(const std::vector<std::string>& files) const;
  /// An earlier result stands in DIR.
  bool holds_result() const { return holds_result_; }

  /// The new files take the place of everything that earlier runs and plots wrote.
  void publish() { put_in_place(true); }
  /// They take the place of files of the same names only.
  void add() { put_in_place(false); }
  /// Folder in DIR to which files went that a release without lists had written: of those nobody knows whether they
  /// were changed. Empty: there were none.
  const std::filesystem::path& set_aside() const { return set_aside_; }
  /// After publish(): files of the earlier result that somebody had changed; they stay, relative to DIR.
  const std::vector<std::string>& kept() const { return kept_; }
  /// After publish(): it took the place of a result that somebody else had put there since this object was made.
  bool replaced_another() const { return replaced_another_; }
  /// A text that names files by the places they were meant for.
  std::string in_place(std::string text) const;

 private:
  class Lock;  // of a folder

  void clean_up() const;
  void put_in_place(bool replace);
  FileList wanted(const std::vector<std::string>& files) const;
  FileList listed() const;
  FileList staged() const;
  void move_released(const FileList& next, bool all);

  std::filesystem::path directory_, staging_, set_aside_;
  std::vector<std::filesystem::path> inputs_;
  std::vector<std::filesystem::path> made_;  // DIR and folders above it that were not there; innermost first
  std::unique_ptr<Lock> alive_;              // of the hidden folder: its owner still runs
  std::vector<std::string> kept_;
  std::string first_result_;  // hash of the one that was there at first
  bool replaced_another_ = false;
  bool holds_result_ = false;
  bool published_ = false;
};

/// What release 0.1.0 wrote into a directory (relative paths, in order): it kept no list.
std::vector<std::string> released_files(const std::filesystem::path& directory);

}  // namespace kafkasim::sim
