// `kafkasim drill`: the dialogue, line by line.
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "sim/common/text/message.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run_cli.hpp"
#include "tests/support/snapshot.hpp"

namespace kafkasim::sim {
namespace {

constexpr const char* kQuiz = R"(name: nobody is told this
duration: 1s
topics: { t: {} }
producers: { p: { topic: t, rate: 100/s, config: { linger.ms: 7 } } }
timeline:
  - { id: blow, at: 500ms, freeze: broker 3, for: 100ms }
  - { at: 700ms, note: this comes later }
ask:
  - question: How many records are sent?
    answers: [{ dozens: sent(p) > 20 }, { none: sent(p) == 0 }]
  - question: What is lost?
    until: blow
    answers: [{ half of them: lost(p) > 20 }, { nothing: lost(p) == 0 }]
    overlooked: Broker 3 was one of three.
    next: And without the others?
)";

// A temporary scenario file.
class QuizFile {
 public:
  explicit QuizFile(const std::string& text) { std::ofstream{path_} << text; }
  ~QuizFile() { std::filesystem::remove(path_); }
  QuizFile(const QuizFile&) = delete;
  QuizFile& operator=(const QuizFile&) = delete;
  std::string path() const { return path_.string(); }

 private:
  std::filesystem::path path_ = std::filesystem::temp_directory_path() /
                                ("kafkasim-drill-" + std::to_string(reinterpret_cast<std::uintptr_t>(this)) + ".yaml");
};

bool contains(const std::string& text, const std::string& part) { return text.contains(part); }

}  // namespace

TEST_CASE("a drill shows the setup, takes answers and ends with a review", "[cli]") {
  const QuizFile file{kQuiz};
  const testing::CliResult ran = testing::run_cli({"drill", file.path()}, "1\n1\n");
  INFO(ran.out << ran.err);
  CHECK(ran.code == exit_code::fails);
  std::string screen = ran.out;
  for (std::size_t at = screen.find(file.path()); at != std::string::npos; at = screen.find(file.path()))
    screen.replace(at, screen.find('\n', at) - at, "FILE");
  testing::check_snapshot("drill", screen);
  CHECK_FALSE(contains(ran.out, "this comes later"));
  CHECK_FALSE(contains(ran.out, "nobody is told this"));
  CHECK(contains(ran.out.substr(ran.out.find(say("drill.review", {{"correct", 1}, {"count", 2}}))),
                 "Broker 3 was one of three."));
  CHECK(testing::run_cli({"drill", file.path()}, "1\n1\n").out == ran.out);
}

TEST_CASE("a drill ends at the end of the input or when the user quits", "[cli]") {
  const QuizFile file{kQuiz};
  const testing::CliResult complete = testing::run_cli({"drill", file.path(), "--seed", "7"}, "1\n2\n");
  CHECK(complete.code == exit_code::holds);
  CHECK(contains(complete.out, say("drill.score", {{"correct", 2}, {"count", 2}})));
  CHECK(contains(complete.out, "--seed 7"));
  for (const char* input : {"1\n", "1\nq\n2\n"}) {
    const testing::CliResult partial = testing::run_cli({"drill", file.path()}, input);
    CHECK(partial.code == exit_code::holds);
    CHECK_FALSE(contains(partial.out, say("drill.incorrect")));
  }
  const testing::CliResult skipped = testing::run_cli({"drill", file.path()}, "\n2\n");  // skips the first question
  CHECK(skipped.code == exit_code::fails);
  CHECK(contains(skipped.out, say("drill.skipped", {{"answer", "dozens"}})));
}

TEST_CASE("a drill rejects invalid answers, invalid options and files without questions", "[cli][soak]") {
  const QuizFile file{kQuiz}, silent{"name: x\nduration: 1s\ntopics: { t: {} }\n"};
  struct Row {
    std::vector<std::string> arguments;
    const char* input;
    const char* message;
  };
  const Row rows[] = {{{"drill", file.path()}, "3\n", "'3' is not a valid answer"},
                      {{"drill", file.path()}, "dozens\n", "'dozens' is not a valid answer"},
                      {{"drill", silent.path()}, "", "have no questions"},
                      {{"drill", "zebra.yaml"}, "", "kafkasim drill --list"},
                      {{"drill", file.path(), "--from", "3"}, "", "--from 3: there are only 2 questions"},
                      {{"drill", file.path(), "--from", "0"}, "", "--from"},
                      {{"drill", "--seed", "x"}, "", "--seed"}};
  for (const Row& row : rows) {
    const testing::CliResult ran = testing::run_cli(row.arguments, row.input);
    INFO(ran.err);
    CHECK(ran.code == exit_code::usage);
    CHECK(contains(ran.err, row.message));
  }
}

TEST_CASE("a drill describes only the clients and topics that the question concerns", "[cli]") {
  std::string crowded = "name: x\nduration: 1s\ntopics: { a: {}, b: {} }\nproducers:\n";
  for (int i = 0; i < 8; ++i)
    crowded += "  p" + std::to_string(i) + ": { topic: " + (i < 2 ? "a" : "b") + ", rate: 10/s }\n";
  crowded += "consumers: { g: { topics: [a] } }\n";
  crowded += "ask: [{ question: 'What is lost?', answers: [{ nothing: lost(p0) == 0 }, { all: lost(p0) > 0 }] }]\n";
  const QuizFile file{crowded};
  const std::string screen = testing::run_cli({"drill", file.path()}).out;
  INFO(screen);
  for (const char* shown : {"3 brokers", " a: 1 partition", " p0: ", " p1: ", " g: 1 consumer"})
    CHECK(contains(screen, shown));
  for (const char* hidden : {" b: ", " p2: ", " p7: "}) CHECK_FALSE(contains(screen, hidden));
}

TEST_CASE("a drill resumes at the question that --from names", "[cli]") {
  const QuizFile file{kQuiz};
  const testing::CliResult begun = testing::run_cli({"drill", file.path()}, "1\nq\n");
  CHECK(contains(begun.out, "kafkasim drill --from 2 " + file.path()));
  const testing::CliResult rest = testing::run_cli({"drill", file.path(), "--from", "2"}, "2\n");
  CHECK(rest.code == exit_code::holds);
  CHECK(contains(rest.out, say("drill.number", {{"number", 2}, {"count", 2}})));
  CHECK_FALSE(contains(rest.out, say("drill.number", {{"number", 1}, {"count", 2}})));
  CHECK_FALSE(contains(rest.out, "--from"));
}

TEST_CASE("drill --list filters questions by words and keeps the order of the index", "[cli][soak]") {
  const testing::CliResult full_list = testing::run_cli({"drill", "--list"}),
                           filtered = testing::run_cli({"drill", "--list", "hot-key"});
  CHECK(full_list.code == exit_code::holds);
  std::size_t last = 0;
  // Chapters and lessons appear in the order of the index.
  for (const char* part : {"Durability\n", "acks=1", "loses power", "Consumer groups\n", "Known failures\n"}) {
    INFO(part);
    const std::size_t at = full_list.out.find(part, last);
    REQUIRE(at != std::string::npos);
    last = at;
  }
  CHECK(contains(filtered.out, "hot-key\n  1  "));
  CHECK(!testing::run_cli({"drill", "--list", "scenarios/lag/hot-key.yaml"}).out.contains("  2  "));
  CHECK_FALSE(contains(filtered.out, "acks=1"));
}

}  // namespace kafkasim::sim
