// How publishing a result changes a directory. The tests compare its contents before and after.
#include "sim/present/files/result_directory.hpp"
#include "sim/common/util/input_files.hpp"
#include "sim/common/util/strings.hpp"

#include <unistd.h>

#include <sstream>

#include <fmt/format.h>

#include "sim/common/util/files.hpp"
#include "sim/common/util/output_error.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim::result_directory_test {
namespace {

namespace fs = std::filesystem;

const std::string kOldResult = "{\"schema_version\": 1, \"fingerprint\": \"\"}";

// A temporary directory. Its contents are written as "path=text path=text".
class TestDirectory {
 public:
  TestDirectory() : root_{fs::temp_directory_path() / ("kafkasim-desk-" + std::to_string(getpid()))} {
    fs::remove_all(root_);
    fs::create_directories(root_);
  }
  ~TestDirectory() { fs::remove_all(root_); }

  const fs::path& root() const { return root_; }
  void put(const std::string& state) const {
    std::istringstream words{state};
    for (std::string word; words >> word;) {
      const fs::path file = root_ / word.substr(0, word.find('='));
      if (word.ends_with('/')) {
        fs::create_directories(file);
        continue;
      }
      fs::create_directories(file.parent_path());
      write_file(file, word.substr(word.find('=') + 1));
    }
  }
  // All files except the file list, sorted. An empty folder ends with a slash.
  std::string state() const {
    std::map<std::string, std::string> contents;
    for (const auto& entry : fs::recursive_directory_iterator{root_}) {
      const std::string path = entry.path().lexically_relative(root_).string();
      if (entry.is_directory() && fs::is_empty(entry)) contents[path + "/"] = "";
      if (entry.is_regular_file() && entry.path().filename() != FileList::kName)
        contents[path] = "=" + read_file(entry);
    }
    std::vector<std::string> texts;
    for (const auto& [path, content] : contents) texts.push_back(path + content);
    return joined(texts, " ");
  }

 private:
  fs::path root_;
};

void write(const ResultDirectory& directory, const std::string& files) {
  std::istringstream words{files};
  for (std::string word; words >> word;) {
    const fs::path file = word.substr(0, word.find('='));
    write_file(directory.folder(file.parent_path()) / file.filename(), word.substr(word.find('=') + 1));
  }
}

template <class Action>
std::string error_of(Action&& action) {
  try {
    action();
  } catch (const OutputError& error) {
    return error.what();
  }
  return "";
}

}  // namespace

TEST_CASE("a new result replaces the files of the previous result and no others", "[report][disk]") {
  struct Row {
    const char* name;
    const char* existing;  // present before the first run
    const char* first;     // written by a run
    const char* change;    // written by the user after the first run
    const char* second;    // written by the next run
    const char* after;
  };
  const Row rows[] = {
      {"an empty directory", "", "a=1 s/b=2", "", "a=3", "a=3"},
      {"the user's files stay", "mine=x s/mine=y", "a=1 s/b=2", "late=z", "a=3", "a=3 late=z mine=x s/mine=y"},
      {"the user's folders stay, even if empty", "s/ t/", "s/b=1 u/c=1", "", "a=1", "a=1 s/ t/"},
      {"a modified file stays", "", "a=1 b=1 c=1", "b=mine", "a=2", "a=2 b=mine"},
      {"a deleted file causes no error", "", "a=1 s/b=1", "", "s/b=2 t/c=2", "s/b=2 t/c=2"},
      {"folders with names like temporary ones", "r.earlier/x=1 r.partial/y=1", "a=1", "", "a=2",
       "a=2 r.earlier/x=1 r.partial/y=1"},
      {"a user's file with the same bytes", "a=1", "a=1 b=1", "", "b=2", "a=1 b=2"},
  };
  for (const Row& row : rows) {
    INFO(row.name);
    const TestDirectory folder;
    folder.put(row.existing);
    for (const char* files : {row.first, row.second}) {
      ResultDirectory directory{folder.root()};
      write(directory, files);
      directory.publish();
      if (files == row.first) folder.put(row.change);
    }
    CHECK(folder.state() == row.after);
  }
}

TEST_CASE("publishing reports the files that it kept, and whether it replaced the result of another run",
          "[report][disk]") {
  const TestDirectory folder;
  const auto publish = [&](const std::string& files) {
    ResultDirectory directory{folder.root()};
    write(directory, files);
    directory.publish();
  };
  publish("result.json=1 lag.png=1 lag.svg=1");
  folder.put("lag.png=mine");
  ResultDirectory slow{folder.root()};
  CHECK(slow.conflicts({"lag.png", "lag.svg", "new.svg"}) == std::vector<std::string>{"lag.png"});
  write(slow, "result.json=2");
  slow.publish();
  CHECK(slow.kept() == std::vector<std::string>{"lag.png"});
  CHECK_FALSE(slow.replaced_another());
  ResultDirectory slower{folder.root()};
  write(slower, "result.json=3");
  publish("result.json=4");
  slower.publish();
  CHECK(slower.replaced_another());
  CHECK(slower.kept().empty());
}

TEST_CASE("a conflicting file is reported by name before the run", "[report][disk]") {
  struct Row {
    const char* existing;
    const char* first;
    const char* change;
    const char* wanted;
    const char* taken;  // empty if there is no conflict
  };
  const Row rows[] = {
      {"", "a=1", "", "a", ""},        {"", "a=1", "a=mine", "a", "a"},
      {"a=mine", "", "", "a", "a"},    {"a=mine", "", "", "a/b", "a/b"},  // a file where a folder is wanted
      {"a/b=mine", "", "", "a", "a"},                                     // a folder where a file is wanted
      {"a/b=mine", "", "", "a/c", ""},
  };
  for (const Row& row : rows) {
    INFO(row.existing << " | " << row.first << " | " << row.change << " | " << row.wanted);
    const TestDirectory folder;
    folder.put(row.existing);
    if (*row.first != '\0') {
      ResultDirectory directory{folder.root()};
      write(directory, row.first);
      directory.publish();
    }
    folder.put(row.change);
    const std::string before = folder.state();
    const std::string message = error_of([&] { ResultDirectory{folder.root()}.check_conflicts({row.wanted}); });
    if (*row.taken == '\0')
      CHECK(message.empty());
    else
      CHECK(message.find((folder.root() / row.taken).string() + ": will not overwrite") == 0);
    CHECK(folder.state() == before);
  }
}

TEST_CASE("a result goes to a new folder if a conflict appears during the run", "[report][disk]") {
  const TestDirectory folder;
  ResultDirectory directory{folder.root()};
  write(directory, "a=1 s/b=1");
  folder.put("a=mine");
  CHECK(error_of([&] { directory.publish(); }).contains("the new result is in " + (folder.root() / "new-1").string()));
  CHECK(folder.state() == "a=mine new-1/a=1 new-1/s/b=1");
}

TEST_CASE("plots are added to a result and removed with it", "[report][disk]") {
  const TestDirectory folder;
  const auto write_all = [&](const std::string& files, bool add) {
    ResultDirectory directory{folder.root()};
    write(directory, files);
    add ? directory.add() : directory.publish();
  };
  write_all("a=1 s/b=1", false);
  write_all("a.svg=1 s/b.svg=1", true);
  write_all("a.svg=2", true);
  CHECK(folder.state() == "a=1 a.svg=2 s/b=1 s/b.svg=1");
  write_all("a=2", false);
  CHECK(folder.state() == "a=2");
}

TEST_CASE("the input files of a run are never removed", "[report][disk]") {
  const TestDirectory folder;
  {
    ResultDirectory directory{folder.root()};
    write(directory, "scenario/x.yaml=1 a=1");
    directory.publish();
  }
  for (const char* next : {"scenario/x.yaml=1 a=2", "a=3"}) {
    ResultDirectory directory{folder.root()};
    note_input(folder.root() / "scenario/x.yaml");
    write(directory, next);
    directory.publish();
  }
  forget_inputs();
  CHECK(folder.state() == "a=3 scenario/x.yaml=1");
}

TEST_CASE("a result can be published to the current directory and through a symbolic link", "[report][disk]") {
  const TestDirectory folder;
  fs::create_directories(folder.root() / "real");
  fs::create_directory_symlink("real", folder.root() / "link");
  const fs::path before = fs::current_path();
  fs::current_path(folder.root() / "real");
  for (const fs::path& path : {fs::path{"."}, fs::path{"./"}, folder.root() / "link", folder.root() / "link/"}) {
    INFO(path);
    ResultDirectory directory{path};
    write(directory, "a=1");
    directory.publish();
    CHECK(read_file(folder.root() / "real/a") == "1");
    CHECK(fs::is_symlink(folder.root() / "link"));
  }
  fs::current_path(before);
}

TEST_CASE("of two concurrent runs, the one that ends last leaves its complete result", "[report][disk]") {
  const TestDirectory folder;
  ResultDirectory first{folder.root()}, second{folder.root()};
  write(first, "a=1 b=1");
  write(second, "a=2 c=2");
  second.publish();
  first.publish();
  CHECK(folder.state() == "a=1 b=1");
}

TEST_CASE("an unpublished result leaves no files", "[report][disk]") {
  const TestDirectory folder;
  { write(ResultDirectory{folder.root() / "new/deep"}, "a=1"); }
  CHECK(folder.state() == "");
  folder.put("new/mine=1");
  { write(ResultDirectory{folder.root() / "new/deep"}, "a=1"); }
  CHECK(folder.state() == "new/mine=1");
}

TEST_CASE("the leftovers of killed processes are published or removed", "[report][disk]") {
  const TestDirectory folder;
  {
    ResultDirectory directory{folder.root()};
    write(directory, "a=1 b=1");
    directory.publish();
  }
  // One process was killed during its run. Another was killed while it published: its file list exists, and b has
  // already moved.
  folder.put(".kafkasim-run-abc123/a=half");
  folder.put("b=2 .kafkasim-ready/a=2");
  FileList next;
  for (const char* file : {"a", "b"}) next.files[file] = hash_of(folder.root() / "b");
  write_file(folder.root() / ".kafkasim-ready" / FileList::kName, next.text());
  { const ResultDirectory opened{folder.root()}; }
  CHECK(folder.state() == "a=2 b=2");
  CHECK(FileList::read(folder.root()).files == next.files);

  // A process was killed after it had moved all files, and before it removed the empty folders.
  std::filesystem::create_directories(folder.root() / ".kafkasim-ready" / "series");
  ResultDirectory directory{folder.root()};
  write(directory, "a=3 b=3");
  directory.publish();
  CHECK(folder.state() == "a=3 b=3");
}

TEST_CASE("a result without a file list is neither replaced nor removed", "[report][disk]") {
  const TestDirectory folder;
  folder.put("series/lag.csv=old lag.svg=old");
  write_file(folder.root() / "result.json", kOldResult);
  {
    ResultDirectory directory{folder.root()};
    CHECK_THROWS_AS(directory.check_conflicts({"result.json"}), OutputError);
    CHECK(directory.conflicts({"lag.svg", "overview.svg"}) == std::vector<std::string>{"lag.svg"});
    write(directory, "overview.svg=new");
    directory.publish();
  }
  CHECK(folder.state() == "lag.svg=old overview.svg=new result.json=" + kOldResult + " series/lag.csv=old");
}

TEST_CASE("the file list cannot name files outside the directory", "[report][disk]") {
  const TestDirectory folder;
  folder.put("real/a=1 outside=1 r/kafkasim.files=");
  fs::create_directory_symlink("../real", folder.root() / "r/link");
  const std::string hash = hash_of(folder.root() / "outside");
  write_file(folder.root() / "r" / FileList::kName,
             fmt::format("{}  ../outside\n{}  link/a\n{}  /etc/hostname\nnonsense\n", hash, hash, hash));
  CHECK(FileList::read(folder.root() / "r").files.size() == 1);
  {
    ResultDirectory directory{folder.root() / "r"};
    write(directory, "b=1");
    directory.publish();
  }
  CHECK(folder.state() == "outside=1 r/b=1 real/a=1");
}

}  // namespace kafkasim::sim::result_directory_test
