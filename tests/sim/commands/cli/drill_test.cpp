// `kafkasim drill`: the dialogue, line by line.
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "sim/common/text/message.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/snapshot.hpp"
#include "tests/support/typed.hpp"

namespace kafkasim::sim {
namespace {

constexpr const char* kAsks = R"(name: nobody is told this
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

// A file that is gone afterwards.
class AskingFile {
 public:
  explicit AskingFile(const std::string& text) { std::ofstream{path_} << text; }
  ~AskingFile() { std::filesystem::remove(path_); }
  AskingFile(const AskingFile&) = delete;
  AskingFile& operator=(const AskingFile&) = delete;
  std::string path() const { return path_.string(); }

 private:
  std::filesystem::path path_ = std::filesystem::temp_directory_path() /
                                ("kafkasim-drill-" + std::to_string(reinterpret_cast<std::uintptr_t>(this)) + ".yaml");
};

bool says(const std::string& text, const std::string& what) { return text.find(what) != std::string::npos; }

}  // namespace

TEST_CASE("a drill shows the setup, takes answers and ends with a review", "[cli]") {
  const AskingFile file{kAsks};
  const testing::Typed ran = testing::type({"drill", file.path()}, "1\n1\n");
  INFO(ran.out << ran.err);
  CHECK(ran.code == exit_code::fails);
  std::string screen = ran.out;
  for (std::size_t at = screen.find(file.path()); at != std::string::npos; at = screen.find(file.path()))
    screen.replace(at, screen.find('\n', at) - at, "FILE");
  testing::check_snapshot("drill", screen);
  CHECK_FALSE(says(ran.out, "this comes later"));
  CHECK_FALSE(says(ran.out, "nobody is told this"));
  CHECK(says(ran.out.substr(ran.out.find(say("drill.review", {{"correct", 1}, {"count", 2}}))),
             "Broker 3 was one of three."));
  CHECK(testing::type({"drill", file.path()}, "1\n1\n").out == ran.out);
}

TEST_CASE("a drill ends when there are no more answers, or no more wishes", "[cli]") {
  const AskingFile file{kAsks};
  const testing::Typed all = testing::type({"drill", file.path(), "--seed", "7"}, "1\n2\n");
  CHECK(all.code == exit_code::holds);
  CHECK(says(all.out, say("drill.score", {{"correct", 2}, {"count", 2}})));
  CHECK(says(all.out, "--seed 7"));
  for (const char* input : {"1\n", "1\nq\n2\n"}) {
    const testing::Typed some = testing::type({"drill", file.path()}, input);
    CHECK(some.code == exit_code::holds);
    CHECK_FALSE(says(some.out, say("drill.incorrect")));
  }
  const testing::Typed none = testing::type({"drill", file.path()}, "\n2\n");  // skips the first question
  CHECK(none.code == exit_code::fails);
  CHECK(says(none.out, say("drill.skipped", {{"answer", "dozens"}})));
}

TEST_CASE("a drill says what it cannot ask or take for an answer", "[cli]") {
  const AskingFile file{kAsks}, silent{"name: x\nduration: 1s\ntopics: { t: {} }\n"};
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
    const testing::Typed ran = testing::type(row.arguments, row.input);
    INFO(ran.err);
    CHECK(ran.code == exit_code::usage);
    CHECK(says(ran.err, row.message));
  }
}

TEST_CASE("a drill speaks of those who have to do with the question", "[cli]") {
  std::string crowded = "name: x\nduration: 1s\ntopics: { a: {}, b: {} }\nproducers:\n";
  for (int i = 0; i < 8; ++i)
    crowded += "  p" + std::to_string(i) + ": { topic: " + (i < 2 ? "a" : "b") + ", rate: 10/s }\n";
  crowded += "consumers: { g: { topics: [a] } }\n";
  crowded += "ask: [{ question: 'What is lost?', answers: [{ nothing: lost(p0) == 0 }, { all: lost(p0) > 0 }] }]\n";
  const AskingFile file{crowded};
  const std::string told = testing::type({"drill", file.path()}).out;
  INFO(told);
  for (const char* one : {"3 brokers", " a: 1 partition", " p0: ", " p1: ", " g: 1 consumer"}) CHECK(says(told, one));
  for (const char* other : {" b: ", " p2: ", " p7: "}) CHECK_FALSE(says(told, other));
}

TEST_CASE("a drill begins where somebody stopped", "[cli]") {
  const AskingFile file{kAsks};
  const testing::Typed begun = testing::type({"drill", file.path()}, "1\nq\n");
  CHECK(says(begun.out, "kafkasim drill --from 2 " + file.path()));
  const testing::Typed rest = testing::type({"drill", file.path(), "--from", "2"}, "2\n");
  CHECK(rest.code == exit_code::holds);
  CHECK(says(rest.out, say("drill.number", {{"number", 2}, {"count", 2}})));
  CHECK_FALSE(says(rest.out, say("drill.number", {{"number", 1}, {"count", 2}})));
  CHECK_FALSE(says(rest.out, "--from"));
}

TEST_CASE("a drill lists its questions by words, in the order in which one learns", "[cli]") {
  const testing::Typed all = testing::type({"drill", "--list"}), some = testing::type({"drill", "--list", "hot-key"});
  CHECK(all.code == exit_code::holds);
  std::size_t last = 0;
  // Chapters of the index, and lessons as they stand in it.
  for (const char* one : {"Durability\n", "acks=1", "loses power", "Consumer groups\n", "Known failures\n"}) {
    INFO(one);
    const std::size_t at = all.out.find(one, last);
    REQUIRE(at != std::string::npos);
    last = at;
  }
  CHECK(says(some.out, "hot-key\n  1  "));
  CHECK(testing::type({"drill", "--list", "scenarios/lag/hot-key.yaml"}).out.find("  2  ") == std::string::npos);
  CHECK_FALSE(says(some.out, "acks=1"));
}

}  // namespace kafkasim::sim
