// Each quiz question of a lesson has exactly one right answer.
#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/api/run.hpp"
#include "sim/common/util/parallel.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace kafkasim::sim {
namespace {

struct QuizLesson {
  std::string file;
  std::vector<std::shared_ptr<const Scenario>> variants;
  std::string wrong;
};

struct Seeds {
  std::uint64_t first = 1, last = 1;
  std::uint64_t one_in = 1;  // the test samples one in this many lessons
};

void check_answers(QuizLesson& lesson, std::uint64_t seed) {
  std::vector<Result> runs;
  for (const auto& variant : lesson.variants) {
    auto scenario = std::make_shared<Scenario>(*variant);
    scenario->seed = seed;
    RunWatch watch;
    watch.log_level = "off";
    watch.story = false;
    runs.push_back(*run_scenario(std::move(scenario), watch));
    // The text of a lesson rests on its expectations.
    for (const auto& line : runs.back().expectations)
      if (!line.holds)
        lesson.wrong +=
            fmt::format("{} {}, seed {}: {}: {}\n", lesson.file, variant->variant, seed, line.text, line.value);
  }
  for (std::size_t i = 0; i < lesson.variants.front()->ask.size(); ++i) {
    std::vector<Result> results;
    for (std::size_t v = 0; v < runs.size(); ++v)
      if (lesson.variants[v]->ask[i].concerns(lesson.variants[v]->variant)) results.push_back(runs[v]);
    if (right_answers(results, i).size() == 1) continue;
    lesson.wrong += fmt::format("{}, seed {}: {}\n", lesson.file, seed, results.front().asked[i].question);
    for (const Result& result : results)
      for (const AnswerResult& answer : result.asked[i].answers)
        for (const auto& [line, value] : answer.figures)
          lesson.wrong += fmt::format("  {}: {}: {}\n", answer.holds ? "right" : "wrong", line, value);
  }
}

std::string wrong_answers(const Seeds& seeds) {
  std::vector<QuizLesson> lessons;
  for (const std::string& file : testing::shipped_scenarios())
    if (!file.starts_with("reality/") && testing::in_sample(file, seeds.one_in))
      lessons.push_back({file, testing::load(file), ""});
  std::string wrong;
  OrderedWork pieces;
  pieces.work = [&](std::size_t i) {
    for (std::uint64_t seed = seeds.first; seed <= seeds.last; ++seed) check_answers(lessons[i], seed);
  };
  pieces.done = [&](std::size_t i) {
    wrong += lessons[i].wrong;
    return true;
  };
  run_ordered(lessons.size(), all_cores(), pieces);
  return wrong;
}

}  // namespace

TEST_CASE("every lesson has a question, and each question has an explanation and a follow-up with its answer",
          "[scenarios]") {
  for (const std::string& file : testing::shipped_scenarios()) {
    if (file.starts_with("reality/") || file.starts_with("course/") || file.starts_with("challenges/")) continue;
    INFO(file);
    const std::vector<AskSpec> asks = testing::load(file).front()->ask;
    CHECK_FALSE(asks.empty());
    for (const AskSpec& ask : asks)
      CHECK_FALSE((ask.overlooked.empty() || ask.next.empty() || ask.next_answer.empty()));
  }
}

TEST_CASE("exactly one answer to a lesson's question is right", "[scenarios]") {
  CHECK(wrong_answers({.one_in = 24}) == "");
}

TEST_CASE("exactly one answer is right for further seeds, too", "[soak][answers-of-further-seeds]") {
  CHECK(wrong_answers({testing::further_seed(), testing::further_seed(), 4}) == "");
  CHECK(wrong_answers({.one_in = 4}) == "");
}

TEST_CASE("exactly one answer is right for seeds 2 to 20", "[.][answers-of-20-seeds]") {
  CHECK(wrong_answers({2, 20}) == "");
}

}  // namespace kafkasim::sim
