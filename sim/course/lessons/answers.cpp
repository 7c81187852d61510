#include "sim/course/lessons/answers.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/files.hpp"
#include "sim/common/util/input_files.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/course/lessons/course.hpp"
#include "sim/course/lessons/installed_files.hpp"
#include "sim/course/lessons/lessons.hpp"
#include "sim/course/search/words.hpp"
#include "sim/scenario/change/shell_text.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/reader/reader.hpp"

namespace kafkasim::sim {
namespace {

void append_items(std::string_view text, std::string_view separator, std::vector<std::string>& items) {
  for (std::string& item : list_items(text, separator)) items.push_back(std::move(item));
}

// The text after `interview: >-`, if it is one evenly indented paragraph. Otherwise "".
std::string folded_interview(std::string_view scenario) {
  constexpr std::string_view kKey = "\n  interview: >-\n", kIndent = "    ";
  const std::size_t key = scenario.find(kKey);
  if (key == std::string_view::npos) return "";
  std::string text;
  for (const std::string_view line : split_at(scenario.substr(key + kKey.size()), "\n")) {
    const std::string_view words = trimmed(line);
    if (!words.empty() && !line.starts_with(kIndent)) break;
    if (words.empty() || line.size() != kIndent.size() + words.size()) return "";
    text.append(text.empty() ? "" : " ").append(words);
  }
  return text;
}

// Loading the scenarios of all steps takes longer than a whole search, so the usual form is read directly.
std::string interview_text(const std::string& file) {
  note_input(file);
  if (std::string text = folded_interview(read_file(file)); !text.empty()) return text;
  const Loaded loaded = load_scenario_file(file);
  if (loaded.scenarios.empty()) throw OutputError{file + ": is damaged; install kafkasim again"};
  return loaded.scenarios.front().step.interview;
}

std::string markdown_text(std::string_view text) {
  std::string escaped;
  for (const char c : text) {
    if (std::string_view{"\\`*_[]"}.contains(c)) escaped += '\\';
    escaped += c == '<' ? "&lt;" : std::string{c};
  }
  return escaped;
}

}  // namespace

std::vector<ModelAnswer> shipped_answers() {
  const std::filesystem::path file = shipped("scenarios") / "answers.txt";
  note_input(file);
  const std::string text = read_file(file);
  std::vector<ModelAnswer> answers;
  for (const std::string_view line : split_at(text, "\n")) {
    if (line.starts_with('[') && line.ends_with(']')) {
      answers.push_back({std::string{line.substr(1, line.size() - 2)}});
      continue;
    }
    if (answers.empty() || line.empty() || line.starts_with('#')) continue;
    ModelAnswer& answer = answers.back();
    const std::string_view value = line.substr(line.find(' ') + 1);
    if (line.starts_with("near: ")) answer.is_taught = false;
    if (line.starts_with("step: ") || line.starts_with("near: "))
      answer.step = value;
    else if (line.starts_with("lessons: "))
      append_items(value, " ", answer.lessons);
    else if (line.starts_with("also: "))
      append_items(value, "|", answer.wordings);
    else if (line.starts_with("points: "))
      append_items(value, "|", answer.points);
    else if (line.starts_with("essential: "))
      answer.is_essential = value == "yes";
    else
      answer.text.append(answer.text.empty() ? "" : " ").append(line);
  }
  const Course course = shipped_course();
  for (ModelAnswer& answer : answers)
    if (answer.text.empty()) answer.text = interview_text(course.step(answer.step).file());
  return answers;
}

std::vector<FoundAnswer> find_answers(std::string_view query) {
  const std::vector<ModelAnswer> answers = shipped_answers();
  const std::vector<Definition> definitions = kafka_definitions();
  AnswerSearch search{read_file(shipped("scenarios") / "synonyms.txt")};
  for (const ModelAnswer& answer : answers) search.add_answer(answer);
  for (const Definition& definition : definitions)
    search.add_definition(definition.names, definition.paragraphs.front());
  std::vector<FoundAnswer> found;
  const auto add_definition = [&](const Definition& definition, bool fits) {
    const auto same = [&](const FoundAnswer& other) { return other.answer.question == definition.heading; };
    if (std::ranges::none_of(found, same)) found.push_back({{definition.heading}, definition, fits});
  };
  const std::string term = asked_term(query);
  const std::vector<Definition> named = find_definitions(definitions, term.empty() ? query : term, false);
  const AnswerHits hits = search.find(query);
  const bool has_answer = hits.fits && hits.entries.front() < answers.size();
  // The name of a setting asks for its definition. A whole question or a term prefers a model answer.
  if (!named.empty() && named.front().is_named(term.empty() ? query : term) &&
      (!has_answer || (term.empty() && named.front().kind != "term")))
    add_definition(named.front(), true);
  for (const std::size_t entry : hits.entries) {
    const bool fits = hits.fits && found.empty();
    if (entry < answers.size())
      found.push_back({answers[entry], std::nullopt, fits});
    else
      add_definition(definitions[entry - answers.size()], fits);
  }
  for (FoundAnswer& entry : found) entry.is_remote = !found.front().fits && !hits.is_known;
  return found;
}

std::string course_pointer(const ModelAnswer& answer) {
  return answer.is_taught ? "In the course: kafkasim learn " + shipped_course().step(answer.step).number
                          : "The course has no step on this.";
}

std::string revision_sheet() {
  const Course course = shipped_course();
  std::string sheet =
      "# Kafka interview questions\n\nEach question has a model answer. Many also name their step in the course of "
      "kafkasim, and the lessons whose runs show the point.\n";
  std::size_t chapter = course.chapters.size();
  for (const ModelAnswer& answer : shipped_answers()) {
    const Course::Step& step = course.step(answer.step);
    if (std::exchange(chapter, step.chapter) != step.chapter)
      sheet += fmt::format("\n## {}. {}\n", chapter + 1, course.chapters[chapter].title);
    sheet += "\n### " + markdown_text(answer.question) + "\n\n" + markdown_text(answer.text) + "\n";
    if (answer.is_taught || !answer.lessons.empty()) sheet += "\n";
    if (answer.is_taught) sheet += "- `kafkasim learn " + step.number + "`\n";
    for (const std::string& lesson : answer.lessons)
      sheet += "- `kafkasim run " + shell_path(lesson) + "`" + myth_mark(lesson) + "\n";
  }
  return sheet;
}

}  // namespace kafkasim::sim
