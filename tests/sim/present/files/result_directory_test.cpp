// What happens to a directory: tables of its state before and after.
#include "sim/present/files/result_directory.hpp"

#include <unistd.h>

#include <sstream>

#include "sim/common/util/files.hpp"
#include "sim/common/util/output_error.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

const std::string kOldResult = "{\"schema_version\": 1, \"fingerprint\": \"\"}";

// A folder that is gone afterwards; states are written as "path=text path=text".
class Desk {
 public:
  Desk() : home_{fs::temp_directory_path() / ("kafkasim-desk-" + std::to_string(getpid()))} {
    fs::remove_all(home_);
    fs::create_directories(home_);
  }
  ~Desk() { fs::remove_all(home_); }

  const fs::path& home() const { return home_; }
  void put(const std::string& state) const {
    std::istringstream words{state};
    for (std::string word; words >> word;) {
      const fs::path file = home_ / word.substr(0, word.find('='));
      if (word.ends_with('/')) {
        fs::create_directories(file);
        continue;
      }
      fs::create_directories(file.parent_path());
      write_file(file, word.substr(word.find('=') + 1));
    }
  }
  // Everything but the list, in order; empty folders with a slash.
  std::string state() const {
    std::map<std::string, std::string> all;
    for (const auto& entry : fs::recursive_directory_iterator{home_}) {
      const std::string path = entry.path().lexically_relative(home_).string();
      if (entry.is_directory() && fs::is_empty(entry)) all[path + "/"] = "";
      if (entry.is_regular_file() && entry.path().filename() != FileList::kName) all[path] = "=" + read_file(entry);
    }
    std::string text;
    for (const auto& [path, content] : all) text.append(text.empty() ? "" : " ").append(path).append(content);
    return text;
  }

 private:
  fs::path home_;
};

void write(const ResultDirectory& directory, const std::string& files) {
  std::istringstream words{files};
  for (std::string word; words >> word;) {
    const fs::path file = word.substr(0, word.find('='));
    write_file(directory.folder(file.parent_path()) / file.filename(), word.substr(word.find('=') + 1));
  }
}

template <class Action>
std::string refusal(Action&& action) {
  try {
    action();
  } catch (const OutputError& error) {
    return error.what();
  }
  return "";
}

}  // namespace

TEST_CASE("a new result takes the place of what was written before, and of nothing else", "[report][disk]") {
  struct Row {
    const char* name;
    const char* there;   // before everything
    const char* first;   // written by a run
    const char* change;  // by somebody, afterwards
    const char* second;  // written by the next run
    const char* after;
  };
  const Row rows[] = {
      {"an empty directory", "", "a=1 s/b=2", "", "a=3", "a=3"},
      {"files of others stay", "mine=x s/mine=y", "a=1 s/b=2", "late=z", "a=3", "a=3 late=z mine=x s/mine=y"},
      {"folders of others stay, even empty", "s/ t/", "s/b=1 u/c=1", "", "a=1", "a=1 s/ t/"},
      {"what was changed stays", "", "a=1 b=1 c=1", "b=mine", "a=2", "a=2 b=mine"},
      {"what was deleted is no matter", "", "a=1 s/b=1", "", "s/b=2 t/c=2", "s/b=2 t/c=2"},
      {"neighbours with telling names", "r.earlier/x=1 r.partial/y=1", "a=1", "", "a=2",
       "a=2 r.earlier/x=1 r.partial/y=1"},
      {"somebody's file with the same bytes", "a=1", "a=1 b=1", "", "b=2", "a=1 b=2"},
  };
  for (const Row& row : rows) {
    INFO(row.name);
    const Desk desk;
    desk.put(row.there);
    for (const char* files : {row.first, row.second}) {
      ResultDirectory directory{desk.home()};
      write(directory, files);
      directory.publish();
      if (files == row.first) desk.put(row.change);
    }
    CHECK(desk.state() == row.after);
  }
}

TEST_CASE("what stays of an earlier result is named, and so is a result of somebody else", "[report][disk]") {
  const Desk desk;
  const auto publish = [&](const std::string& files) {
    ResultDirectory directory{desk.home()};
    write(directory, files);
    directory.publish();
  };
  publish("result.json=1 lag.png=1 lag.svg=1");
  desk.put("lag.png=mine");
  ResultDirectory slow{desk.home()};
  CHECK(slow.conflicts({"lag.png", "lag.svg", "new.svg"}) == std::vector<std::string>{"lag.png"});
  write(slow, "result.json=2");
  slow.publish();
  CHECK(slow.kept() == std::vector<std::string>{"lag.png"});
  CHECK_FALSE(slow.replaced_another());
  ResultDirectory slower{desk.home()};
  write(slower, "result.json=3");
  publish("result.json=4");
  slower.publish();
  CHECK(slower.replaced_another());
  CHECK(slower.kept().empty());
}

TEST_CASE("what stands in the way is refused before the run, and named", "[report][disk]") {
  struct Row {
    const char* there;
    const char* first;
    const char* change;
    const char* wanted;
    const char* taken;  // "" = free
  };
  const Row rows[] = {
      {"", "a=1", "", "a", ""},        {"", "a=1", "a=mine", "a", "a"},
      {"a=mine", "", "", "a", "a"},    {"a=mine", "", "", "a/b", "a/b"},  // a file where a folder is wanted
      {"a/b=mine", "", "", "a", "a"},                                     // and the other way round
      {"a/b=mine", "", "", "a/c", ""},
  };
  for (const Row& row : rows) {
    INFO(row.there << " | " << row.first << " | " << row.change << " | " << row.wanted);
    const Desk desk;
    desk.put(row.there);
    if (*row.first != '\0') {
      ResultDirectory directory{desk.home()};
      write(directory, row.first);
      directory.publish();
    }
    desk.put(row.change);
    const std::string before = desk.state();
    const std::string message = refusal([&] { ResultDirectory{desk.home()}.check_conflicts({row.wanted}); });
    if (*row.taken == '\0')
      CHECK(message.empty());
    else
      CHECK(message.find((desk.home() / row.taken).string() + ": will not overwrite") == 0);
    CHECK(desk.state() == before);
  }
}

TEST_CASE("a result that finds its place taken at the end is kept all the same", "[report][disk]") {
  const Desk desk;
  ResultDirectory directory{desk.home()};
  write(directory, "a=1 s/b=1");
  desk.put("a=mine");
  CHECK(refusal([&] { directory.publish(); }).find("the new result is in " + (desk.home() / "new-1").string()) !=
        std::string::npos);
  CHECK(desk.state() == "a=mine new-1/a=1 new-1/s/b=1");
}

TEST_CASE("pictures are added to a result; they go with it", "[report][disk]") {
  const Desk desk;
  const auto write_all = [&](const std::string& files, bool add) {
    ResultDirectory directory{desk.home()};
    write(directory, files);
    add ? directory.add() : directory.publish();
  };
  write_all("a=1 s/b=1", false);
  write_all("a.svg=1 s/b.svg=1", true);
  write_all("a.svg=2", true);
  CHECK(desk.state() == "a=1 a.svg=2 s/b=1 s/b.svg=1");
  write_all("a=2", false);
  CHECK(desk.state() == "a=2");
}

TEST_CASE("what a run reads stays its user's", "[report][disk]") {
  const Desk desk;
  {
    ResultDirectory directory{desk.home()};
    write(directory, "scenario/x.yaml=1 a=1");
    directory.publish();
  }
  for (const char* next : {"scenario/x.yaml=1 a=2", "a=3"}) {
    ResultDirectory directory{desk.home()};
    directory.set_inputs({desk.home() / "scenario/x.yaml"});
    write(directory, next);
    directory.publish();
  }
  CHECK(desk.state() == "a=3 scenario/x.yaml=1");
}

TEST_CASE("directories that cannot be renamed", "[report][disk]") {
  const Desk desk;
  fs::create_directories(desk.home() / "real");
  fs::create_directory_symlink("real", desk.home() / "link");
  const fs::path before = fs::current_path();
  fs::current_path(desk.home() / "real");
  for (const fs::path& path : {fs::path{"."}, fs::path{"./"}, desk.home() / "link", desk.home() / "link/"}) {
    INFO(path);
    ResultDirectory directory{path};
    write(directory, "a=1");
    directory.publish();
    CHECK(read_file(desk.home() / "real/a") == "1");
    CHECK(fs::is_symlink(desk.home() / "link"));
  }
  fs::current_path(before);
}

TEST_CASE("two runs at once: the one that ends last stands there, whole", "[report][disk]") {
  const Desk desk;
  ResultDirectory one{desk.home()}, other{desk.home()};
  write(one, "a=1 b=1");
  write(other, "a=2 c=2");
  other.publish();
  one.publish();
  CHECK(desk.state() == "a=1 b=1");
}

TEST_CASE("what is not published leaves no trace", "[report][disk]") {
  const Desk desk;
  { write(ResultDirectory{desk.home() / "new/deep"}, "a=1"); }
  CHECK(desk.state() == "");
  desk.put("new/mine=1");
  { write(ResultDirectory{desk.home() / "new/deep"}, "a=1"); }
  CHECK(desk.state() == "new/mine=1");
}

TEST_CASE("what killed programs left is finished or removed", "[report][disk]") {
  const Desk desk;
  {
    ResultDirectory directory{desk.home()};
    write(directory, "a=1 b=1");
    directory.publish();
  }
  // One in its run, one between two moves: its list is there, b is in place already.
  desk.put(".kafkasim-run-abc123/a=half");
  desk.put("b=2 .kafkasim-ready/a=2");
  FileList next;
  for (const char* file : {"a", "b"}) next.files[file] = hash_of(desk.home() / "b");
  write_file(desk.home() / ".kafkasim-ready" / FileList::kName, next.text());
  { const ResultDirectory opened{desk.home()}; }
  CHECK(desk.state() == "a=2 b=2");
  CHECK(FileList::read(desk.home()).files == next.files);
}

TEST_CASE("results of the first release are known, and put aside instead of removed", "[report][disk]") {
  const Desk desk;
  desk.put("mine=x series/lag.csv=old series/mine.csv=x latency/produce.p.hgrm=old lag.svg=old");
  write_file(desk.home() / "result.json", kOldResult);
  {
    ResultDirectory directory{desk.home()};
    CHECK(directory.has_result());
    directory.check_conflicts({"lag.svg"});
    write(directory, "lag.svg=new");
    directory.add();
    CHECK(directory.legacy_folder() == desk.home() / "earlier-1");
  }
  CHECK(read_file(desk.home() / "earlier-1/lag.svg") == "old");
  CHECK(read_file(desk.home() / "series/lag.csv") == "old");
  {
    ResultDirectory directory{desk.home()};
    write(directory, "result.json=new");
    directory.publish();
  }
  CHECK(desk.state() == "earlier-1/lag.svg=old earlier-2/latency/produce.p.hgrm=old earlier-2/result.json=" +
                            kOldResult + " earlier-2/series/lag.csv=old mine=x result.json=new series/mine.csv=x");
}

TEST_CASE("the list leads nowhere else", "[report][disk]") {
  const Desk desk;
  desk.put("real/a=1 outside=1 r/kafkasim.files=");
  fs::create_directory_symlink("../real", desk.home() / "r/link");
  const std::string hash = hash_of(desk.home() / "outside");
  write_file(desk.home() / "r" / FileList::kName,
             hash + "  ../outside\n" + hash + "  link/a\n" + hash + "  /etc/hostname\nnonsense\n");
  CHECK(FileList::read(desk.home() / "r").files.size() == 1);
  {
    ResultDirectory directory{desk.home() / "r"};
    write(directory, "b=1");
    directory.publish();
  }
  CHECK(desk.state() == "outside=1 r/b=1 real/a=1");
}

}  // namespace kafkasim::sim
