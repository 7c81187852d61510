// The output directory of `kafkasim test`.
#pragma once

#include <filesystem>
#include <string>

namespace kafkasim::sim::apptest {

/// It has the schedules, the two reports, and the folder `runs`. Each test replaces these, but no input, no
/// scenario that the user has written or edited, and nothing in a directory that no test has written to.
class TestFolder {
 public:
  /// Removes the files of an earlier test. Throws OutputError, also if another test is using the directory.
  explicit TestFolder(std::filesystem::path path);
  TestFolder(const TestFolder&) = delete;
  TestFolder& operator=(const TestFolder&) = delete;
  ~TestFolder();

  std::filesystem::path schedule(const std::string& name) const { return path_ / (name + ".yaml"); }
  /// Throws OutputError if the user has a file of that name.
  void write_schedule(const std::string& name, const std::string& text) const;
  /// `ending` is "" for the result directory of a run.
  std::filesystem::path of_run(const std::string& name, const char* ending) const {
    return path_ / "runs" / (name + ending);
  }
  std::filesystem::path json() const { return path_ / "result.json"; }
  std::filesystem::path junit() const { return path_ / "junit.xml"; }

 private:
  std::filesystem::path path_;
  int lock_ = -1;
};

}  // namespace kafkasim::sim::apptest
