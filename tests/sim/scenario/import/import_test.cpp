// Imports the files of other tools. The wording in files.txt is a snapshot that KAFKASIM_REWRITE=1 updates.
// The exit status and the scenario without its comments are always asserted.
#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "sim/scenario/import/spring_names.hpp"
#include "sim/scenario/import/spring_profiles.hpp"
#include "sim/scenario/import/variables.hpp"
#include "tests/sim/scenario/reader/load.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run_cli.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

// Writes the input files of a case. `--- file NAME` begins a file that is imported. `--- beside NAME` begins a file
// that is only stored in the same folder.
struct InputFiles {
  fs::path folder = fs::temp_directory_path() / ("kafkasim-import-" + std::to_string(getpid()));
  std::vector<std::string> arguments{"import"};

  explicit InputFiles(const std::string& input) {
    fs::remove_all(folder);
    fs::create_directories(folder);
    std::ofstream file;
    std::istringstream lines{input};
    for (std::string line; std::getline(lines, line);) {
      const bool imported = line.starts_with("--- file ");
      if (!imported && !line.starts_with("--- beside ")) {
        file << line << "\n";
        continue;
      }
      const fs::path path = folder / line.substr(imported ? 9 : 11);
      fs::create_directories(path.parent_path());
      file = std::ofstream{path};
      if (imported) arguments.push_back(path.string());
    }
  }
  InputFiles(const InputFiles&) = delete;
  InputFiles& operator=(const InputFiles&) = delete;
  ~InputFiles() { fs::remove_all(folder); }

  // The folder's name differs each time.
  std::string without_folder(std::string text) const {
    const std::string name = folder.string() + "/";
    for (std::size_t at = text.find(name); at != std::string::npos; at = text.find(name)) text.erase(at, name.size());
    return text;
  }
};

// The scenario at the start of an output, without its comments. It ends where the messages begin.
std::string scenario_in(const std::string& output) {
  std::string scenario;
  std::istringstream lines{output};
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with('#')) continue;
    const bool is_message =
        line.starts_with("kafkasim:") || (!line.starts_with(' ') && line.find(' ') < line.find(':'));
    if (is_message) break;
    scenario += line + "\n";
  }
  return scenario;
}

}  // namespace

TEST_CASE("the files of other tools become valid scenarios without their secrets", "[import]") {
  const std::string path = test::source_path("tests/sim/scenario/import/files.txt");
  auto cases = test::read_cases(path);
  REQUIRE(cases.size() > 20);
  for (auto& [title, input, expected] : cases) {
    INFO(title);
    const InputFiles files{input};
    const testing::CliResult imported_scenario = testing::run_cli(files.arguments);
    const std::string actual = imported_scenario.out + files.without_folder(imported_scenario.err);
    if (test::rewrites_cases() && scenario_in(actual) == scenario_in(expected)) expected = actual;
    CHECK(actual == expected);
    CHECK((imported_scenario.out + imported_scenario.err).find("hidden") == std::string::npos);
    CHECK(imported_scenario.code == (imported_scenario.out.empty() ? exit_code::usage : exit_code::holds));
    if (imported_scenario.out.empty()) continue;
    const std::string scenario = (files.folder / "made.yaml").string();
    std::ofstream{scenario} << imported_scenario.out;
    const testing::CliResult checked = testing::run_cli({"check", scenario});
    INFO(checked.err);
    CHECK(checked.code == exit_code::holds);
  }
  if (test::rewrites_cases()) test::write_cases(path, cases);
}

TEST_CASE("shell variables and Spring placeholders are expanded", "[import]") {
  const Variables known{{"A", "1"}, {"EMPTY", ""}, {"B", "${A}"}, {"LOOP", "${LOOP}"}};
  struct Row {
    const char* text;
    const char* shell;  // "?" if the value is unknown
    const char* spring;
  };
  const Row rows[] = {
      {"plain", "plain", "plain"},
      {"$A and ${A}", "1 and 1", "$A and 1"},
      {"${X:-${Y:-2}}", "2", "--2"},
      {"${EMPTY:-3}", "3", ""},
      {"${EMPTY-3}", "", "?"},
      {"${A:+4}", "4", "1"},
      {"${X:?must be set}", "?", "?must be set"},
      {"${X}", "?", "?"},
      {"$X", "?", "$X"},
      {"$$A", "$A", "$$A"},
      {"${X:${A}}", "?", "1"},
      {"${B}", "${A}", "1"},
      {"${LOOP}", "${LOOP}", "?"},
      {"${X", "?", "?"},
      {"5$", "5$", "5$"},
  };
  for (const Row& row : rows) {
    INFO(row.text);
    CHECK(expand_shell_variables(row.text, known).value_or("?") == row.shell);
    CHECK(expand_placeholders(row.text, known).value_or("?") == row.spring);
  }
}

TEST_CASE("env files are read as docker reads them", "[import]") {
  const Variables expected{{"A", "1"}, {"B", "two words"}, {"C", "it's"}, {"D", "a # b"}, {"E", "$$x"}, {"F", ""}};
  CHECK(parse_env_file("\xef\xbb\xbf"
                       "A=1 # one\r\n# no\nexport B=two words\nC=\"it's\" # quoted\nD='a # b'\nE='$x'\n"
                       "nothing\nF=\n") == expected);
}

TEST_CASE("Spring's property names, units and profiles are understood", "[import]") {
  struct Path {
    const char* written;
    const char* path;
  };
  const Path paths[] = {
      {"spring.kafka.producer.batch-size", "spring.kafka.producer.batchsize"},
      {"spring.kafka.producer.batchSize", "spring.kafka.producer.batchsize"},
      {"spring.kafka.producer.batch_size", "spring.kafka.producer.batchsize"},
      {"spring.kafka.properties[linger.ms]", "spring.kafka.properties.linger.ms"},
      {"spring.kafka.producer.properties.[linger.ms]", "spring.kafka.producer.properties.linger.ms"},
      {"spring.kafka.consumer.properties.partition.assignment.strategy[1]",
       "spring.kafka.consumer.properties.partition.assignment.strategy"},
  };
  for (const Path& row : paths) CHECK(spring_path(row.written) == row.path);

  struct Conversion {
    const char* setting;
    const char* value;
    const char* kafka;
  };
  const Conversion values[] = {
      {"fetch.max.wait.ms", "500", "500"},     {"fetch.max.wait.ms", "2s", "2000"},
      {"max.poll.interval.ms", "1m", "60000"}, {"max.poll.interval.ms", "PT1M30S", "90000"},
      {"max.poll.interval.ms", "1us", "1us"},  {"max.poll.interval.ms", "soon", "soon"},
      {"batch.size", "32KB", "32768"},         {"buffer.memory", "64mb", "67108864"},
      {"fetch.min.bytes", "1B", "1"},          {"acks", "all", "all"},
  };
  for (const Conversion& row : values) CHECK(kafka_value(row.setting, row.value) == row.kafka);

  struct Profile {
    const char* expression;
    bool default_holds, prod_holds;
  };
  const Profile profiles[] = {
      {"", true, true},
      {"prod", false, true},
      {"!prod", true, false},
      {"prod, test", false, true},
      {"prod & eu", false, false},
      {"test | (prod & !eu)", false, true},
      {"!(prod | test)", true, false},
  };
  for (const Profile& row : profiles) {
    INFO(row.expression);
    CHECK(profile_matches(row.expression, "default") == row.default_holds);
    CHECK(profile_matches(row.expression, "prod") == row.prod_holds);
  }
  CHECK(profiles_in("prod & !eu,test") == std::vector<std::string>{"prod", "eu", "test"});
}

}  // namespace kafkasim::sim
