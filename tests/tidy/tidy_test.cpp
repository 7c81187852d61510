// The house rules that a reader of the tree can check: who includes whom, what state is made of, sizes, scenario files.
#include <algorithm>
#include <cctype>
#include <filesystem>
#include <fstream>
#include <regex>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include "tests/support/catch.hpp"

namespace kafkasim::tidy {
namespace {

namespace fs = std::filesystem;

struct SourceFile {
  std::string path;  // from the root
  std::vector<std::string> lines;
};

const fs::path& root() {
  static const fs::path kRoot{KAFKASIM_SOURCE_DIR};
  return kRoot;
}

std::vector<std::string> lines_of(const fs::path& path) {
  std::ifstream file{path};
  std::vector<std::string> lines;
  for (std::string line; std::getline(file, line);) lines.push_back(line);
  return lines;
}

std::vector<SourceFile> files_below(const std::vector<std::string>& folders, const std::set<std::string>& endings) {
  std::vector<SourceFile> files;
  for (const std::string& folder : folders)
    for (const auto& entry : fs::recursive_directory_iterator(root() / folder))
      if (entry.is_regular_file() && endings.count(entry.path().extension().string()) != 0)
        files.push_back({fs::relative(entry.path(), root()).string(), lines_of(entry.path())});
  std::sort(files.begin(), files.end(), [](const auto& a, const auto& b) { return a.path < b.path; });
  return files;
}

// Whether a capital letter is followed by a character that `second` accepts. It is much faster than a std::regex.
bool has_pair(const std::string& line, int (*second)(int)) {
  return std::adjacent_find(line.begin(), line.end(), [second](unsigned char a, unsigned char b) {
           return a >= 'A' && a <= 'Z' && second(b) != 0;
         }) != line.end();
}

const std::vector<std::string> kStateFolders = {"core", "sim/run"};
const std::set<std::string> kCode = {".cpp", ".hpp", ".inc"};

// The line without its comment and without what stands in quotation marks; includes keep theirs.
std::string code_of(const std::string& line) {
  if (line.rfind("#include", 0) == 0) return line;
  std::string code;
  bool quoted = false;
  for (std::size_t i = 0; i < line.size(); ++i) {
    if (quoted && line[i] == '\\') {
      ++i;
      continue;
    }
    if (line[i] == '"' && !(i > 0 && line[i - 1] == '\''))
      quoted = !quoted;
    else if (!quoted && line.compare(i, 2, "//") == 0)
      break;
    else if (!quoted)
      code += line[i];
  }
  return code;
}

// A use that is allowed, with the reason it is.
struct Excuse {
  const char* path;
  const char* text;
  const char* reason;
};

// "path:line: text" of every hit that no excuse covers.
std::string hits(const std::vector<SourceFile>& files, const std::string& pattern,
                 const std::vector<Excuse>& excuses = {}) {
  const std::regex wanted{pattern};
  std::string found;
  for (const SourceFile& file : files)
    for (std::size_t i = 0; i < file.lines.size(); ++i) {
      const std::string code = code_of(file.lines[i]);
      if (!std::regex_search(code, wanted)) continue;
      const bool excused = std::any_of(excuses.begin(), excuses.end(), [&](const Excuse& excuse) {
        return file.path == excuse.path && code.find(excuse.text) != std::string::npos;
      });
      if (!excused) found += file.path + ":" + std::to_string(i + 1) + ": " + file.lines[i] + "\n";
    }
  return found;
}

}  // namespace

TEST_CASE("the arrow points from the world to the system", "[tidy][soak]") {
  const auto core = files_below({"core"}, kCode);
  CHECK(core.size() > 80);
  CHECK(
      hits(
          core,
          R"(#include\s*["<](sim/|tests/|spdlog|fmt/|yaml|CLI|nlohmann|random>|thread>|mutex>|atomic>|future>|iostream>|fstream>|cstdlib>|ctime>|filesystem>))") ==
      "");
  CHECK(hits(files_below({"core", "sim"}, kCode), R"(#include\s*["<]tests/)") == "");
  // Except for its command line and reports the world neither prints nor reads files.
  CHECK(hits(core, R"(std::c(out|err|log)\b|\bprintf\b)") == "");
}

TEST_CASE("nobody reads a clock or draws in a way that differs between platforms", "[tidy][soak]") {
  const auto code = files_below({"core", "sim"}, kCode);
  CHECK(
      hits(
          code,
          R"(std::(uniform_|normal_|exponential_|bernoulli_|poisson_|lognormal_|discrete_|mt19937|minstd|random_device|default_random_engine|shuffle))") ==
      "");
  CHECK(hits(code, R"((^|[^\w.>:])s?rand\s*\()") == "");
  CHECK(hits(files_below(kStateFolders, kCode),
             R"((system|steady|high_resolution)_clock|std::time\b|clock_gettime|gettimeofday)") == "");
}

TEST_CASE("state has a fixed order and is made of integers", "[tidy][soak]") {
  const auto state = files_below(kStateFolders, kCode);
  CHECK(hits(state, R"(std::unordered_|boost::unordered|absl::)") == "");
  CHECK(hits(state, R"(std::function\s*<)",
             {{"core/group/consumer/reconciliation.hpp", "std::function", "it is an argument and is never stored"},
              {"sim/run/history/history.hpp", "std::function", "it is an argument and is never stored"}}) == "");
  CHECK(hits(state, R"(\b(float|double|long double)\b)") == "");
}

TEST_CASE("the analysis and the presentation do not read message ids", "[tidy]") {
  const Excuse excuses[] = {
      {"sim/present/files/message_json.cpp", "", "it writes the ids"},
      {"sim/record/result/warnings/warnings.cpp", "place.column, problem.id(),", "a sweep writes it as a key"},
      {"sim/present/files/test_verdict.cpp", R"(bug["id"])", "it is the id of a bug"},
      {"sim/analysis/claims/checker.cpp", "clause.id()", "it checks each clause against its own template"},
      {"sim/analysis/causes/waits/cause_shares.cpp", "by_sentence[", "it groups equal templates, and names none"},
      {"sim/present/advice/review_text.cpp", "known.insert(", "it groups equal templates, and names none"},
  };
  std::string found;
  for (const SourceFile& file : files_below(
           {"sim/analysis", "sim/record/result", "sim/present", "sim/advice/why", "sim/advice/reruns"}, kCode))
    for (std::size_t i = 0; i < file.lines.size(); ++i) {
      const auto has = [&](const char* text) { return file.lines[i].find(text) != std::string::npos; };
      const auto covers = [&](const Excuse& excuse) { return file.path == excuse.path && has(excuse.text); };
      if ((has(".id()") || has("->id()") || has("Message::id") || has(R"(["id"])")) &&
          std::none_of(std::begin(excuses), std::end(excuses), covers))
        found += file.path + ":" + std::to_string(i + 1) + ": " + file.lines[i] + "\n";
    }
  CHECK(found == "");
}

TEST_CASE("nothing is left half done", "[tidy][soak]") {
  const std::regex mark{
      "\\b(TO"
      "DO|FIX"
      "ME|X"
      "XX|HA"
      "CK)\\b"};
  std::string found;
  for (const SourceFile& file : files_below({"core", "sim", "tests", "scenarios", "plots"},
                                            {".cpp", ".hpp", ".inc", ".txt", ".md", ".yaml", ".gp"}))
    for (std::size_t i = 0; i < file.lines.size(); ++i)
      if (has_pair(file.lines[i], ::isupper) && std::regex_search(file.lines[i], mark))
        found += file.path + ":" + std::to_string(i + 1) + ": " + file.lines[i] + "\n";
  CHECK(found == "");
}

TEST_CASE("the top of the tree holds what the house says", "[tidy]") {
  const std::set<std::string> rooms = {"core",           "sim",     "scenarios", "tests",          "plots",
                                       "docs",           "LICENSE", "README.md", "CMakeLists.txt", "CMakePresets.json",
                                       "environment.yml"};
  const std::set<std::string> invisible = {"build", "out"};  // as in .gitignore
  for (const auto& entry : fs::directory_iterator(root())) {
    const std::string name = entry.path().filename().string();
    if (name.front() == '.' || invisible.count(name) != 0) continue;
    INFO(name);
    CHECK(rooms.count(name) == 1);
  }
  for (const std::string& name : rooms) {
    INFO(name);
    CHECK(fs::exists(root() / name));
  }
}

TEST_CASE("the system cites the rules it follows", "[tidy][soak]") {
  const std::string page = "core/rules.md";
  // As in "| R2.27 | The high watermark ... stands still. | `Partition` |": one whole sentence and where Kafka has it.
  const std::regex row{R"(\| (\S+) \| [A-Z`(].*\. \| \S.* \|)"};
  std::set<std::string> explained;
  std::string wrong;
  for (const std::string& line : lines_of(root() / page)) {
    std::smatch parts;
    if (std::regex_match(line, parts, row) && !explained.insert(parts[1]).second)
      wrong += page + " explains " + parts[1].str() + " twice\n";
  }

  const std::regex rule{R"(\b(R[0-9]+\.|(?:OP|ZK|RQ|SQ|RS|DC|SA|KJ)-|[ACLMPS]-|[FQR](?=[0-9]{2}\b))([0-9]+)\b)"};
  const std::regex malformed{R"((^|[^\w.-])(R-[0-9]+|[PCA][0-9]{2}\.[0-9]+|KIP[0-9]+|KAFKA[0-9]+))"};
  std::set<std::string> cited;
  for (const SourceFile& file :
       files_below({"core", "sim", "tests"}, {".cpp", ".hpp", ".inc", ".txt", ".md", ".yaml", ".jsonl", ".py"}))
    for (std::size_t i = 0; i < file.lines.size(); ++i) {
      // Names of lessons look like the ids of rules.
      if (file.path.ends_with("queries.jsonl") || file.path.ends_with("corrected.txt")) break;
      if (file.path.ends_with("known_failures.txt") || file.path.ends_with("test_steps.py")) break;
      if (file.path.ends_with("test_wording.py") || file.path.ends_with("renamed.inc")) break;
      const std::string& line = file.lines[i];
      if (!has_pair(line, [](int next) { return next == '-' || std::isdigit(next) != 0 ? 1 : 0; })) continue;
      const std::string place = file.path + ":" + std::to_string(i + 1);
      std::smatch last;
      for (auto at = std::sregex_iterator(line.begin(), line.end(), rule); at != std::sregex_iterator(); ++at) {
        const std::smatch& id = *at;
        if (explained.count(id.str()) == 0) wrong += place + " cites " + id.str() + ", which " + page + " lacks\n";
        if (file.path == page) continue;
        cited.insert(id.str());
        // "R2.5-R2.7" and "C-4..C-6" cite what lies between, too.
        const std::string between = last.empty() ? "" : std::string{last[0].second, id[0].first};
        if ((between == "-" || between == "..") && last[1] == id[1])
          for (int n = std::stoi(last[2]) + 1; n < std::stoi(id[2]); ++n) cited.insert(id[1].str() + std::to_string(n));
        last = id;
      }
      const std::size_t comment = line.find("//");
      if (comment != std::string::npos && std::regex_search(line.substr(comment), malformed))
        wrong += place + " cites in an unknown form: " + line + "\n";
    }
  for (const std::string& id : explained)
    if (cited.count(id) == 0) wrong += page + " explains " + id + ", which nothing cites\n";
  CHECK(explained.size() > 150);
  CHECK(wrong == "");
}

TEST_CASE("every source file is listed in a CMakeLists.txt above it", "[tidy]") {
  std::string unlisted;
  for (const SourceFile& file : files_below({"core", "sim", "tests"}, {".cpp"})) {
    bool listed = false;
    for (fs::path folder = fs::path{file.path}.parent_path(); !folder.empty(); folder = folder.parent_path()) {
      const std::string name = " " + fs::path{file.path}.lexically_relative(folder).string();
      for (const std::string& line : lines_of(root() / folder / "CMakeLists.txt"))
        listed = listed || line.find(name) != std::string::npos;
    }
    if (!listed) unlisted += file.path + "\n";
  }
  CHECK(unlisted == "");
}

TEST_CASE("headers begin with what they are for and are read once", "[tidy]") {
  std::string found;
  for (const SourceFile& file : files_below({"core", "sim"}, {".hpp"})) {
    if (file.lines.empty() || file.lines[0].rfind("// ", 0) != 0) found += file.path + ": no first comment\n";
    if (std::find(file.lines.begin(), file.lines.end(), "#pragma once") == file.lines.end())
      found += file.path + ": no #pragma once\n";
  }
  CHECK(found == "");
}

TEST_CASE("scenario files are lessons: short, a question, an answer, in the index", "[tidy][scenarios]") {
  std::string index;
  for (const std::string& line : lines_of(root() / "scenarios/chapters.txt")) index += line + "\n";
  const auto holds = [](const SourceFile& file, const std::string& start) {
    return std::any_of(file.lines.begin(), file.lines.end(),
                       [&](const std::string& line) { return line.rfind(start, 0) == 0; });
  };
  std::size_t lessons = 0;
  for (const SourceFile& file : files_below({"scenarios"}, {".yaml"})) {
    INFO(file.path);
    const std::string below = file.path.substr(std::string{"scenarios/"}.size());
    CHECK(holds(file, "# yaml-language-server: $schema="));
    CHECK(holds(file, "name: "));
    if (below.starts_with("exercises/") || below.starts_with("challenges/")) continue;
    if (below.starts_with("reality/") || below.starts_with("studies/") || below.starts_with("course/")) continue;
    ++lessons;
    CHECK(holds(file, "# keywords: "));
    CHECK(holds(file, "about: "));
    CHECK(holds(file, "expect:"));
    CHECK(std::find(file.lines.begin(), file.lines.end(), "ask:") - file.lines.begin() <
          55);  // its questions may be many
    REQUIRE_FALSE(file.lines.empty());
    CHECK(file.lines[0].rfind("# ", 0) == 0);
    CHECK(file.lines[0].back() == '?');
    CHECK(index.find("\n" + fs::path{below}.stem().string() + "\n") != std::string::npos);
  }
  CHECK(lessons >= 6);
}

TEST_CASE("the index names no file that is not there", "[tidy][scenarios]") {
  std::string folder;
  for (const std::string& line : lines_of(root() / "scenarios/chapters.txt")) {
    INFO(line);
    if (line.starts_with('['))
      folder = line.substr(1, line.find(']') - 1);
    else if (!line.empty() && !line.starts_with('#') && !line.starts_with("level: "))
      CHECK(fs::exists(root() / "scenarios" / folder / (line + ".yaml")));
  }
}

}  // namespace kafkasim::tidy
