// `learn`, `explain`, the pictures of records, and the progress that `learn` and `drill` share.
#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <sstream>
#include <utility>

#include "sim/api/run.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/files.hpp"
#include "sim/common/util/parallel.hpp"
#include "sim/course/lessons/answers.hpp"
#include "sim/course/lessons/course.hpp"
#include "sim/course/lessons/definitions.hpp"
#include "sim/course/lessons/installed_files.hpp"
#include "sim/course/lessons/lessons.hpp"
#include "sim/course/lessons/student_progress.hpp"
#include "sim/present/terminal/record_boxes.hpp"
#include "tests/released/archive.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"
#include "tests/support/run_cli.hpp"
#include "tests/support/scratch.hpp"

namespace kafkasim::sim::learn_test {
namespace {

// A student on a terminal, with an empty state directory. The input must end with q.
struct Student {
  testing::Scratch folder;
  std::string file = folder.path("kafkasim/progress.json");

  Student() { setenv("XDG_STATE_HOME", folder.path("").c_str(), 1); }
  Student(const Student&) = delete;
  Student& operator=(const Student&) = delete;
  ~Student() { unsetenv("XDG_STATE_HOME"); }

  template <class Options>
  static testing::CliResult types(int (*command)(const Options&, const Terminal&), const Options& options,
                                  const std::string& input) {
    std::ostringstream out, err;
    std::istringstream in{input};
    const int code =
        command(options, {.out = out, .err = err, .in = &in, .in_is_terminal = true, .out_is_terminal = true});
    return {code, out.str(), err.str()};
  }
};

std::vector<RecordPicture> pictures_of(const std::shared_ptr<const Scenario>& scenario) {
  std::vector<RecordPicture> pictures;
  RunWatch watch;
  watch.pictures = &pictures;
  run_scenario(scenario, watch);
  return pictures;
}

}  // namespace

TEST_CASE("released: the progress of 8e1e34bc is read and kept", "[released][learn]") {
  const Student student;
  std::filesystem::create_directories(student.folder.path("kafkasim"));
  std::filesystem::copy_file(released::archive() / "8e1e34bc/progress.json", student.file);
  CHECK(Student::types(learn_command, {}, "2\nq\n").out.starts_with("1.3 "));
  CHECK(read_json(student.file)["done"].strings() ==
        std::vector<std::string>{"what-kafka-is", "direct-calls", "log-or-queue"});
  CHECK(read_json(student.file)["missed"].strings() == std::vector<std::string>{"hot-key#1"});
}

TEST_CASE("the course continues where the student stopped", "[cli][learn]") {
  const Student student;
  CHECK(Student::types(learn_command, {}, "3\nt\n\nq\n").out.starts_with("1.1 "));
  CHECK(read_json(student.file)["done"].strings() == std::vector<std::string>{"what-kafka-is"});
  CHECK(testing::run_cli({"learn"}).out.starts_with("1.2 "));
  CHECK(testing::run_cli({"learn", "14"}).code == 2);
  CHECK(testing::run_cli({"learn", "--reset"}).code == 0);
  CHECK(testing::run_cli({"learn"}).out.starts_with("1.1 "));
  CHECK_FALSE(std::filesystem::exists(student.file));
}

TEST_CASE("a damaged, newer or protected file of progress gives a warning and stays", "[cli][learn]") {
  const Student student;
  std::filesystem::create_directory(student.folder.path("kafkasim"));
  const std::string valid = R"({"format": 1, "step": "", "done": [], "missed": []})";
  for (const std::string& content :
       {std::string{"{"}, std::string{R"({"format": 4})"}, std::string{R"({"format": 1, "done": 3})"}, valid}) {
    write_file(student.file, content);
    if (content == valid) std::filesystem::permissions(student.file, std::filesystem::perms::owner_read);
    const testing::CliResult result = Student::types(learn_command, {}, "1\nq\n");
    CHECK(result.code == 0);
    CHECK(std::ranges::count(result.err, '\n') == 1);
    CHECK(read_file(student.file) == content);
  }
}

TEST_CASE("a session saves only its own changes to the progress", "[cli][learn]") {
  const Student student;
  std::ostringstream text;
  const Terminal terminal{.out = text, .err = text};
  using Names = std::vector<std::string>;
  StudentProgress{terminal}.record_answer("q#1", false);
  StudentProgress first{terminal}, second{terminal};
  first.finish_step("a", "b");
  first.record_answer("q#1", true);
  second.record_answer("q#2", false);
  CHECK(read_json(student.file)["step"].string() == "b");
  CHECK(read_json(student.file)["done"].strings() == Names{"a"});
  CHECK(read_json(student.file)["missed"].strings() == Names{"q#2"});

  StudentProgress::reset();
  second.finish_step("c", "d");
  CHECK(read_json(student.file)["done"].strings() == Names{"c"});
  CHECK(read_json(student.file)["missed"].strings().empty());
  CHECK(text.str().empty());

  for (const auto& [session, content] : {std::pair{&first, "{"}, std::pair{&second, R"({"format": 4})"}}) {
    write_file(student.file, content);
    session->finish_step("e", "f");
    CHECK(session->is_done("e"));
    CHECK(read_file(student.file) == content);
  }
}

TEST_CASE("sessions that save at the same time lose no progress", "[cli][learn]") {
  const Student student;
  constexpr std::size_t kSessions = 4, kSteps = 25;
  const auto session = [](std::size_t number) {
    std::ostringstream text;
    const Terminal terminal{.out = text, .err = text};
    StudentProgress progress{terminal};
    for (std::size_t i = 0; i < kSteps; ++i) progress.finish_step(std::to_string(number * kSteps + i), "");
  };
  run_ordered(kSessions, kSessions, {session, [](std::size_t) { return true; }, {}});
  CHECK(read_json(student.file)["done"].strings().size() == kSessions * kSteps);
}

TEST_CASE("a missed question comes first until it is answered correctly", "[cli][learn]") {
  const Student student;
  DrillOptions options;
  options.words = {"where-a-consumer-goes-on"};
  options.limit = 1;
  Student::types(drill_command, options, "1\nq\n");
  CHECK(read_json(student.file)["missed"].strings() == std::vector<std::string>{"where-a-consumer-goes-on#1"});
  options.words = {"basics"};
  CHECK(Student::types(drill_command, options, "2\nq\n").code == 0);
  CHECK(read_json(student.file)["missed"].strings().empty());
}

TEST_CASE("an interview has ten chapters, and a seed fixes its order", "[cli][learn][soak]") {
  const auto listed = [](const char* seed) {
    return testing::run_cli({"drill", "--interview", "--list", "--seed", seed}).out;
  };
  CHECK(listed("1") == listed("1"));
  CHECK(listed("1") != listed("2"));
  CHECK(listed("1").contains("\n 10  "));
  CHECK(
      testing::run_cli({"drill", "--interview", "--limit", "1", "--seed", "1"}, "\n").out.contains("kafkasim learn "));
}

TEST_CASE("a user's text stays text in a card for Anki", "[cli][learn]") {
  const testing::Scratch folder;
  const std::string scenario = folder.write(R"(
name: cards
duration: 1s
topics: { t: {} }
ask:
  - question: "=1 <script>\t[sound:a] {{c1::b}}\n\"x\""
    answers: [one: elections() == 0, two: elections() == 1]
    next: why
    next.answer: "<b>"
)");
  REQUIRE(testing::run_cli({"drill", scenario, "--anki", folder.path("cards.txt")}).code == 0);
  const std::string file = read_file(folder.path("cards.txt")), cards = file.substr(file.find("\n<") + 1);
  CHECK(std::ranges::count(cards, '\n') == 2);
  CHECK(std::ranges::count(cards, '\t') == 4);
  CHECK(cards.find_first_of("[{\"") == std::string::npos);
  CHECK(!cards.contains("<script"));
}

TEST_CASE("explain finds plurals, abbreviations and near misses", "[cli][learn][soak]") {
  const std::vector<Definition> definitions = all_definitions();
  for (const auto& [word, heading] : std::vector<std::pair<std::string, std::string>>{
           {"offsets", "Offset"},
           {"isr", "In-sync replicas (ISR)"},
           {"HWM", "High watermark"},
           {"DLQ", "Dead letter topic"},
           {"rebalnce", "Rebalance"},
           {"lingerms", "linger.ms"},
           {"NotEnoughReplicasException", "NOT_ENOUGH_REPLICAS"},
           {"CommitFailedException", "CommitFailedException"},
           {"thaw", "thaw"},
           {"preload", "topics.NAME.preload"},
           {"unclean_elections", "unclean_elections([PARTITION])"},
           {asked_term("What is an in-sync replica?"), "In-sync replicas (ISR)"},
           {asked_term("what is Kafka"), "Kafka"},
           {asked_term("what does lag mean in Kafka"), "Consumer lag"},
           {"xyzzy", ""}}) {
    const std::vector<Definition> found = find_definitions(definitions, word, true);
    INFO(word);
    CHECK((found.empty() ? "" : found.front().heading) == heading);
  }
}

TEST_CASE("each model answer has a text, a step of the course and lessons that exist", "[learn]") {
  std::set<std::string> lessons, questions, steps;
  for (const Lesson& lesson : shipped_lessons()) lessons.insert(lesson.file.name);
  for (const ModelAnswer& answer : shipped_answers()) {
    INFO(answer.question);
    CHECK(questions.insert(answer.question).second);
    CHECK(answer.text.size() > 50);
    steps.insert(answer.step);
    for (const std::string& lesson : answer.lessons) CHECK(lessons.contains(lesson));
  }
  CHECK(steps.size() == shipped_course().steps.size());
}

TEST_CASE("a question finds its answer, and other words find none", "[learn][soak]") {
  for (const auto& [query, step] : std::vector<std::pair<std::string, std::string>>{
           {"How do you secure Kafka?", "security"},
           {"How do Kafka offsets work?", "committed-offsets"},
           {"Why does Kafka exist, what problem does it solve?", "direct-calls"},
           {"Can Kafka replace a database?", "not-a-database"},
           {"What is ISR and how does replica lag work?", "in-sync-replicas"},
           {"what is kafka", "what-kafka-is"},
           {"durability", "min-insync-replicas"},
           {"how do I bake bread", ""},
           {"thaw", ""},
           {"zebra", ""}}) {
    INFO(query);
    const std::vector<FoundAnswer> found = find_answers(query);
    CHECK((found.empty() ? "" : found.front().answer.step) == step);
  }
  CHECK(find_answers("linger.ms").at(0).definition.has_value());
  CHECK(testing::run_cli({"learn", "how do I secure Kafka"}).out.starts_with("13.3 "));
  const std::string listed = testing::run_cli({"list", "what is an offset"}).out;
  CHECK(listed.find("kafkasim learn 2.1") < listed.find("(basic)"));
  CHECK(std::ranges::count(listed, '\n') <= 30);
}

TEST_CASE("the rehearsal counts what the student knew, and the sheet and the cards have all answers", "[learn][soak]") {
  CHECK(testing::run_cli({"drill", "--open", "--limit", "2"}, "y\r\nY\r\n").code == 0);
  CHECK(testing::run_cli({"drill", "--open", "--limit", "2"}, "y\nn\n").code == 1);
  const testing::Scratch folder;
  REQUIRE(testing::run_cli({"drill", "--open", "--anki", folder.path("cards.txt")}).code == 0);
  const std::string cards = read_file(folder.path("cards.txt")), sheet = testing::run_cli({"learn", "--answers"}).out;
  const std::vector<ModelAnswer> answers = shipped_answers();
  CHECK(std::ranges::count(cards, '\t') == 2 * std::ssize(answers));
  CHECK(sheet.contains("### " + answers.back().question));
}

TEST_CASE("the last picture of each step agrees with the metrics of its run", "[learn][soak]") {
  for (const std::string& file : testing::shipped_scenarios())
    for (const auto& scenario : file.starts_with("course/") ? testing::load(file) : decltype(testing::load(file)){}) {
      INFO(file << " " << scenario->variant);
      const std::vector<RecordPicture> pictures = pictures_of(scenario);
      REQUIRE_FALSE(pictures.empty());
      std::int64_t missing = 0, duplicates = 0;
      std::map<std::string, std::int64_t> received;
      for (const PartitionPicture& partition : pictures.back().partitions) {
        for (const auto& outside : partition.outside) missing += outside.state == "missing" ? 1 : 0;
        for (const auto& replica : partition.replicas)
          for (const RecordBox& box : *replica.records)
            duplicates += replica.broker == partition.leader && box.mark == "duplicate" ? 1 : 0;
        for (const auto& group : partition.groups)
          for (const auto& record : group.received) received[group.name] += record.count;
      }
      const Result result = *run_scenario(scenario, {});
      if (pictures.back().partitions.front().leader >= 0) CHECK(missing == result.total["lost"]);
      CHECK(duplicates == result.total["duplicated"]);
      for (const auto& [group, figures] : result.delivery) CHECK(received[group] == figures["delivered"]);
    }
}

TEST_CASE("a long log shows its end, and a larger run has no pictures", "[learn]") {
  const auto with_records = [](const std::string& count) {
    return pictures_of(
        testing::load_text(
            "name: a\ntopics: { t: {} }\nproducers: { p: { topic: t } }\ntimeline: [{ send: p, records: " + count +
            " }]")
            .front());
  };
  const std::string text = record_boxes(with_records("60").back(), 80);
  CHECK(text.contains("[#59]"));
  std::istringstream lines{text};
  for (std::string line; std::getline(lines, line);) CHECK(width(line) <= 80);
  CHECK(with_records("61").empty());
}

}  // namespace kafkasim::sim::learn_test
