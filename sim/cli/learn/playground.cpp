#include "sim/cli/learn/playground.hpp"

#include <filesystem>
#include <set>

#include "sim/common/util/files.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/course/lessons/answers.hpp"
#include "sim/course/lessons/course.hpp"
#include "sim/course/lessons/installed_files.hpp"
#include "sim/course/lessons/lessons.hpp"
#include "sim/course/lessons/shipped_exercises.hpp"
#include "sim/present/page/page_file.hpp"
#include "sim/scenario/yaml/tree.hpp"
#include "sim/web/server/http_server.hpp"

namespace kafkasim::sim {
namespace {

void write_playground_lesson(JsonWriter& json, const Lesson& lesson) {
  json.record({{"topic", lesson.chapter},
               {"folder", lesson.file.folder},
               {"level", kLevels[static_cast<std::size_t>(lesson.level)]},
               {"file", lesson.file.name + ".yaml"},
               {"question", lesson.question()},
               {"text", lesson.file.text}});
}

void write_playground_step(JsonWriter& json, const Course& course, const Course::Step& step) {
  const std::string text = read_file(step.file());
  Diagnostics ignored;  // the page reports the errors when it runs the step
  const Node root = parse_yaml(step.file(), text, ignored);
  const Node* title = root.find("name");
  const bool ends_chapter = &step == &course.steps.back() || (&step + 1)->chapter != step.chapter;
  json.record({{"number", step.number},
               {"chapter", course.chapters[step.chapter].title},
               {"title", title == nullptr ? step.name : title->text},
               {"file", step.name + ".yaml"},
               {"text", text},
               {"terms", step.terms},
               {"practice", ends_chapter ? course.chapters[step.chapter].practice : std::vector<std::string>{}}});
}

void write_playground_answer(JsonWriter& json, const ModelAnswer& answer) {
  std::vector<std::string> files = answer.lessons;
  for (std::string& file : files) file += ".yaml";
  json.record({{"question", answer.question},
               {"text", answer.text},
               {"step", answer.is_taught ? answer.step + ".yaml" : ""},
               {"lessons", files},
               {"wordings", answer.wordings}});
}

void write_playground_exercises(JsonWriter& json, const std::string& first) {
  std::vector<ListedExercise> exercises = shipped_exercises();
  if (!first.empty()) {
    const ListedExercise opened = find_exercise(first);
    if (opened.argument == opened.file) exercises.push_back(opened);
    json.field("first_exercise", opened.key);
  }
  json.key("exercises").list(exercises, [&](const ListedExercise& exercise) {
    json.record({{"key", exercise.key},
                 {"file", std::filesystem::path{exercise.file}.filename().string()},
                 {"title", exercise.title},
                 {"chapter", exercise.chapter},
                 {"text", exercise.text}});
  });
}

void write_playground_challenges(JsonWriter& json) {
  std::set<std::filesystem::path> files;
  for (const auto& entry : std::filesystem::directory_iterator{shipped("scenarios") / "challenges"})
    if (entry.path().extension() == ".yaml") files.insert(entry.path());
  json.key("challenges").begin_array();
  for (const std::filesystem::path& file : files)
    json.record({{"file", file.filename().string()}, {"text", read_file(file)}});
  json.end_array();
}

void write_playground_fields(JsonWriter& json) {
  write_playground_challenges(json);
  const Course course = shipped_course();
  json.key("lessons").list(shipped_lessons(), [&](const auto& lesson) { write_playground_lesson(json, lesson); });
  json.key("course").list(course.steps, [&](const auto& step) { write_playground_step(json, course, step); });
  json.key("answers").list(shipped_answers(), [&](const auto& answer) { write_playground_answer(json, answer); });
  json.field("synonyms", read_file(shipped("scenarios") / "synonyms.txt"));
  const std::string first = read_file(shipped("scenarios") / "playground.txt");
  json.key("playground").record({{"file", "playground.yaml"}, {"text", first}});
}

}  // namespace

void write_playground_data(JsonWriter& json, const std::string& exercise) {
  write_playground_fields(json);
  write_playground_exercises(json, exercise);
}

std::string playground_html(const std::string& exercise) {
  PageContents contents;
  contents.engine = PageEngine{kServedEngine, {}, {}};
  contents.write_more_fields = [&](JsonWriter& json) { write_playground_data(json, exercise); };
  return page_html(contents, "kafkasim: what does a Kafka cluster do when things break?");
}

}  // namespace kafkasim::sim
