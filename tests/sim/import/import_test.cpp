// Imports the files of other tools. The wording in the *.txt tables is a snapshot that KAFKASIM_REWRITE=1 updates.
// The exit status and the scenario without its comments are always asserted.
#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <fstream>
#include <random>
#include <set>

#include "sim/import/applications/spring_names.hpp"
#include "sim/import/applications/spring_profiles.hpp"
#include "sim/import/compose/variables.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"
#include "tests/sim/scenario/reader/load.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"
#include "tests/support/run_cli.hpp"

namespace kafkasim::sim::import_test {
namespace {

namespace fs = std::filesystem;

// Writes the input files of a case. `--- file NAME` begins a file that is imported. `--- beside NAME` begins a file
// that is only stored in the same folder. `--- flags` gives further arguments.
struct InputFiles {
  fs::path folder = fs::temp_directory_path() / ("kafkasim-import-" + std::to_string(getpid()));
  std::vector<std::string> arguments{"import"};

  explicit InputFiles(const std::string& input) {
    fs::remove_all(folder);
    fs::create_directories(folder);
    std::ofstream file;
    std::istringstream lines{input};
    for (std::string line; std::getline(lines, line);) {
      if (line.starts_with("--- flags ")) {
        std::istringstream words{line.substr(10)};
        for (std::string word; words >> word;) arguments.push_back(word);
        continue;
      }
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
    const bool is_message = line.starts_with("kafkasim:") || line.starts_with("warning:") ||
                            (!line.starts_with(' ') && line.find(' ') < line.find(':'));
    if (is_message) break;
    scenario += line.substr(0, line.find("  # guess:")) + "\n";
  }
  return scenario;
}

void check_that_it_runs(const InputFiles& files, const std::string& text) {
  const std::string scenario = (files.folder / "made.yaml").string();
  std::ofstream{scenario} << text;
  const testing::CliResult checked = testing::run_cli({"check", scenario});
  INFO(checked.err);
  CHECK(checked.code == exit_code::holds);
  CHECK(testing::run_cli({"run", scenario, "--quiet", "--set", "duration=2s", "--set", "settle=2s"}).code ==
        exit_code::holds);
}

void check_table(const std::string& path) {
  auto cases = test::read_cases(path);
  REQUIRE(!cases.empty());
  for (auto& [title, input, expected] : cases) {
    INFO(title);
    const InputFiles files{input};
    const testing::CliResult imported_scenario = testing::run_cli(files.arguments);
    // test_runs.py checks the warnings of the short run, and test_review.py the command at the end.
    const std::string& err = imported_scenario.err;
    const std::string messages = err.substr(0, std::min(err.rfind("warning: a check and"), err.rfind("next: ")));
    const std::string actual = imported_scenario.out + files.without_folder(messages);
    if (test::rewrites_cases() && scenario_in(actual) == scenario_in(expected)) expected = actual;
    CHECK(actual == expected);
    CHECK(!(imported_scenario.out + imported_scenario.err).contains("hidden"));
    CHECK(imported_scenario.code == (imported_scenario.out.empty() ? exit_code::usage : exit_code::holds));
    if (!imported_scenario.out.empty() && testing::runs_row(title, 8)) check_that_it_runs(files, imported_scenario.out);
  }
  if (test::rewrites_cases()) test::write_cases(path, cases);
}

// A file in which each setting is one line: `before`, the name, `between` and the value in `quotes`.
struct GeneratedFormat {
  Section section;
  const char *head, *before, *between, *quotes;
  bool as_variable = false;
};

constexpr GeneratedFormat kGeneratedFormats[] = {
    {Section::broker, "--- file server.properties\nlog.dirs=/data\n", "", "=", ""},
    {Section::producer, "--- file producer.properties\n", "", "=", ""},
    {Section::consumer, "--- file consumer.properties\n", "", "=", ""},
    {Section::broker, "--- file kafka.env\nKAFKA_LISTENERS=PLAINTEXT://:9092\n", "KAFKA_", "=", "", true},
    {Section::broker, "--- file compose.yaml\nservices:\n  kafka:\n    image: apache/kafka:4.3.0\n    environment:\n",
     "      KAFKA_", ": ", "'", true},
    {Section::broker, "--- file compose.yaml\nservices:\n  kafka:\n    image: bitnami/kafka:3.6\n    environment:\n",
     "      KAFKA_CFG_", ": ", "'", true},
    {Section::broker,
     "--- file kafka.yaml\napiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nmetadata: { name: a }\nspec:\n  kafka:\n "
     "   replicas: 3\n    config:\n",
     "      ", ": ", "'"},
    {Section::topic,
     "--- file topic.yaml\napiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\nmetadata: { name: a }\nspec:\n  "
     "config:\n",
     "    ", ": ", "'"},
    {Section::broker, "--- file values.yaml\ncontroller: { replicaCount: 3 }\nextraConfig: |\n", "  ", "=", ""},
    {Section::producer, "--- file application.properties\n", "spring.kafka.producer.properties.", "=", ""},
    {Section::consumer, "--- file application.yml\nspring.kafka.consumer.properties:\n", "  ", ": ", "'"},
    {Section::consumer, "--- file application.properties\nmp.messaging.incoming.in.connector=smallrye-kafka\n",
     "mp.messaging.incoming.in.", "=", ""},
};

std::string as_variable(std::string name) {
  for (char& c : name) c = c == '.' ? '_' : static_cast<char>(std::toupper(c));
  return name;
}

}  // namespace

TEST_CASE("the files of other tools become valid scenarios without their secrets", "[import][table]") {
  for (const auto& entry : fs::directory_iterator{test::source_path("tests/sim/import")})
    if (entry.path().extension() == ".txt") check_table(entry.path().string());
}

TEST_CASE("every setting of a generated file is in the scenario or is listed, and the scenario runs",
          "[import][soak]") {
  std::mt19937 random{1};
  for (int round = 0; round < 5; ++round)
    for (const GeneratedFormat& format : kGeneratedFormats) {
      const std::vector<std::string> known = setting_names(format.section);
      std::set<std::string> names{"plugin.secret"};
      while (names.size() < 12) names.insert(known[random() % known.size()]);
      names.erase("group.id");  // it becomes the name of the group
      std::string input = format.head;
      for (const std::string& name : names) {
        const KafkaSetting* setting = find_setting(format.section, name);
        std::string value = name == "broker.rack" ? "north" : "hidden";  // a rack is part of the scenario
        if (is_modelled(format.section, name))
          value = random() % 2 == 0 && !setting->fallback.empty() ? std::string{setting->fallback} : "3";
        input += format.before + (format.as_variable ? as_variable(name) : name) + format.between + format.quotes +
                 value + format.quotes + "\n";
      }
      INFO(input);
      const InputFiles files{input};
      const testing::CliResult result = testing::run_cli(files.arguments);
      const std::string output = result.out + result.err;
      INFO(output);
      REQUIRE(result.code == exit_code::holds);
      CHECK(!output.contains("hidden"));
      for (const std::string& name : names) {
        INFO(name);
        const bool is_static = name == "group.instance.id" && result.out.contains("static: true");
        CHECK((is_static || output.contains(name) || output.contains(as_variable(name))));
      }
      check_that_it_runs(files, result.out);
    }
}

TEST_CASE("a folder, UTF-16 text and a binary file are refused with their kind", "[import]") {
  const InputFiles files{""};
  std::ofstream{files.folder / "wide.properties"} << std::string{"\xff\xfe=\0", 4};
  std::ofstream{files.folder / "kafka.tgz"} << std::string{"\x1f\x8b\0", 3};
  for (const auto& [name, kind] : {std::pair{".", "folder"}, {"wide.properties", "UTF-16"}, {"kafka.tgz", "binary"}}) {
    const testing::CliResult result = testing::run_cli({"import", (files.folder / name).string()});
    CHECK(result.code == exit_code::usage);
    CHECK(result.err.contains(kind));
  }
}

TEST_CASE("shell variables are expanded", "[import]") {
  const Variables known{{"A", "1"}, {"EMPTY", ""}, {"B", "${A}"}, {"LOOP", "${LOOP}"}};
  struct Row {
    const char* text;
    const char* shell;  // "?" if the value is unknown
  };
  const Row rows[] = {
      {"plain", "plain"}, {"$A and ${A}", "1 and 1"}, {"${X:-${Y:-2}}", "2"}, {"${EMPTY:-3}", "3"}, {"${EMPTY-3}", ""},
      {"${A:+4}", "4"},   {"${X:?must be set}", "?"}, {"${X}", "?"},          {"$X", "?"},          {"$$A", "$A"},
      {"${X:${A}}", "?"}, {"${B}", "${A}"},           {"${LOOP}", "${LOOP}"}, {"${X", "?"},         {"5$", "5$"},
  };
  for (const Row& row : rows) {
    INFO(row.text);
    CHECK(expand_shell_variables(row.text, known).value_or("?") == row.shell);
  }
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
      {"max.poll.interval.ms", "1us", "0"},    {"max.poll.interval.ms", "soon", "soon"},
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
    CHECK(profile_matches(row.expression, {"default"}) == row.default_holds);
    CHECK(profile_matches(row.expression, {"prod"}) == row.prod_holds);
  }
  CHECK(profiles_in("prod & !eu,test") == std::vector<std::string>{"prod", "eu", "test"});
}

}  // namespace kafkasim::sim::import_test
