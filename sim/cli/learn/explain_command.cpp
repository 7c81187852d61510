// `kafkasim explain`: the meaning of a word, and where to see it.
#include "sim/cli/learn/explain_command.hpp"

#include <algorithm>
#include <iterator>
#include <optional>
#include <ostream>

#include "sim/cli/command_line.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/course/lessons/course.hpp"
#include "sim/course/lessons/lessons.hpp"
#include "sim/course/search/words.hpp"
#include "sim/present/terminal/drill_text.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/scenario/literals/hints.hpp"

namespace kafkasim::sim {
namespace {

// A term also names the step of the course that defines it.
std::string definition_text(const Definition& definition, const std::string& mark, const DrillText& text) {
  std::string rows = text.paragraph(mark + definition.heading + " (" + definition.kind + ")", 0, Colour::bold);
  for (const std::string& paragraph : definition.paragraphs) rows += text.paragraph(paragraph, 2);
  if (definition.kind == "term")
    for (const Course::Step& step : shipped_course().steps)
      for (const std::string& term : step.terms)
        if (split_words(term) == split_words(definition.names.front()))
          rows += text.paragraph("In the course: kafkasim learn " + step.number, 2);
  return rows + "\n";
}

// The most basic one comes first.
std::vector<Lesson> lessons_on_definition(const Definition& definition, const std::vector<Lesson>& lessons) {
  constexpr std::ptrdiff_t kBestHits = 5;
  const auto stems = [](std::string_view text) {
    std::string result = " ";
    for (const std::string& word : split_words(text)) result += word_stem(word) + " ";
    return result;
  };
  std::vector<Lesson> hits = search_lessons(lessons, definition.names);
  // A basic lesson that asks about a term introduces it, even if other lessons mention the term more often.
  std::vector<Lesson> candidates;
  for (const Lesson& lesson : lessons)
    if (definition.kind == "term" && lesson.level == Level::basic &&
        stems(lesson.question()).contains(stems(definition.names.front())))
      candidates.push_back(lesson);
  candidates.insert(candidates.end(), hits.begin(), hits.begin() + std::min(kBestHits, std::ssize(hits)));
  const auto first =
      std::ranges::min_element(candidates, [](const Lesson& a, const Lesson& b) { return a.level < b.level; });
  if (first == candidates.end()) return hits;
  std::erase_if(hits, [&](const Lesson& hit) { return hit.path() == first->path(); });
  hits.insert(hits.begin(), *first);
  return hits;
}

}  // namespace

std::string answer_text(const FoundAnswer& found, const Terminal& terminal) {
  const DrillText text{terminal.out_colours, static_cast<std::size_t>(terminal.columns)};
  const std::string mark = found.fits ? "" : "Closest answer: ";
  if (found.definition) return definition_text(*found.definition, mark, text);
  return text.paragraph(mark + found.answer.question, 0, Colour::bold) + text.paragraph(found.answer.text, 2) +
         text.paragraph(course_pointer(found.answer), 2) + "\n";
}

std::string closest_text(const std::vector<FoundAnswer>& closest, bool lists_all, const Terminal& terminal) {
  const DrillText text{terminal.out_colours, static_cast<std::size_t>(terminal.columns)};
  std::string rows = closest.front().is_remote ? text.paragraph("No answer covers most of these words.", 0) : "";
  rows += answer_text(closest.front(), terminal);
  if (closest.size() == 1) return rows.substr(0, rows.size() - 1);
  rows += text.paragraph("Other close questions (kafkasim list 'QUESTION'):", 0);
  for (std::size_t i = 1; i < closest.size() && (lists_all || i <= kOtherQuestions); ++i) {
    const FoundAnswer& found = closest[i];
    rows += text.paragraph(
        found.definition ? "What is " + found.definition->names.front() + "?" : found.answer.question, 2);
  }
  return rows;
}

bool fits_screen(const std::string& text) {
  constexpr std::ptrdiff_t kScreenRows = 24;
  return std::ranges::count(text, '\n') < kScreenRows;
}

std::vector<Lesson> lessons_on(const FoundAnswer& found, const std::vector<Lesson>& catalogue,
                               std::vector<Lesson> hits) {
  if (found.definition) return lessons_on_definition(*found.definition, catalogue);
  std::vector<Lesson> lessons;
  for (const std::string& name : found.answer.lessons) {
    const auto is_named = [&](const Lesson& lesson) { return lesson.file.name == name; };
    if (std::ranges::any_of(lessons, is_named)) continue;
    std::ranges::copy_if(catalogue, std::back_inserter(lessons), is_named);
    std::erase_if(hits, is_named);
  }
  lessons.append_range(hits);
  return lessons;
}

int explain_command(const std::vector<std::string>& words, const Terminal& terminal) {
  constexpr std::size_t kMaxDefinitions = 4, kMaxOthers = 12, kMaxLessons = 3;
  std::string word = joined(words, " ");
  const std::string query = word;
  if (const std::string term = asked_term(word); !term.empty()) word = term;
  // "acks=all" asks for the setting, but a sentence that starts with it does not.
  if (word.find(' ', word.find_first_not_of("= ", word.find('='))) == std::string::npos)
    word = word.substr(0, word.find('='));
  if (word.starts_with("org.apache.kafka.") && !word.contains(' ')) word.erase(0, word.rfind('.') + 1);
  // The summary can add clients to a label.
  const FigureRow* figure = find_figure(word);
  if (figure != nullptr &&
      (word.contains(' ') || find_names(word).empty() || find_names(word).front()->figure != Figure::none))
    word = figure->label;
  const std::vector<Definition> definitions = all_definitions();
  std::vector<Definition> found = find_definitions(definitions, word, false);
  // A word that only kafkasim defines, such as a scenario key, may also have a meaning in Kafka.
  const bool is_identifier = word.find_first_of("._") != std::string::npos && !word.contains(' ');
  std::optional<FoundAnswer> answer;
  if (found.empty() && is_identifier) found = find_definitions(definitions, word, true);
  std::vector<FoundAnswer> hits;
  const bool is_label = figure != nullptr && word == figure->label && word.contains(' ');
  if (found.empty() || (!found.front().is_of_kafka() && !is_identifier && !is_label) || query.ends_with('?'))
    hits = find_answers(query);
  if (!hits.empty() && hits.front().fits && (found.empty() || !hits.front().definition)) answer = hits.front();
  if (answer && query.ends_with('?')) found.clear();
  if (found.empty() && !answer && (hits.empty() || !word.contains(' ')))
    found = find_definitions(definitions, word, true);
  if (found.empty() && !answer && !hits.empty() && (!hits.front().is_remote || query.contains(' '))) {
    terminal.out << closest_text(hits, false, terminal);
    return hits.front().is_remote ? exit_code::usage : exit_code::holds;
  }
  if (found.empty() && !answer)
    throw OutputError{"there is no answer, term, setting, error, key or metric for " + in_quotes(word) +
                      "; kafkasim list WORD also searches the lessons"};
  std::string rows = answer ? answer_text(*answer, terminal) : "";
  // Each kind gets a place before any kind gets a second one.
  std::vector<const Definition*> shown;
  std::vector<std::string> others;
  for (const Definition& definition : found) {
    const bool repeats = found.size() > kMaxDefinitions && std::ranges::any_of(shown, [&](const Definition* other) {
                           return other->kind == definition.kind;
                         });
    if (!repeats && shown.size() < kMaxDefinitions)
      shown.push_back(&definition);
    else if (others.size() < kMaxOthers && !std::ranges::contains(others, definition.heading))
      others.push_back(definition.heading);
  }
  const DrillText text{terminal.out_colours, static_cast<std::size_t>(terminal.columns)};
  for (const Definition* definition : shown) rows += definition_text(*definition, "", text);
  if (!others.empty()) rows += text.paragraph("Also: " + joined(others), 0) + "\n";
  const std::vector<Lesson> lessons =
      answer ? lessons_on(*answer, shipped_lessons(), {}) : lessons_on_definition(found.front(), shipped_lessons());
  if (!lessons.empty()) rows += "Related lessons (kafkasim run NAME):\n";
  for (std::size_t i = 0; i < std::min(lessons.size(), kMaxLessons); ++i) {
    const std::string lesson = text.paragraph(lessons[i].file.name + myth_mark(lessons[i].file.name), 2, Colour::cyan) +
                               text.paragraph(lessons[i].question(), 6);
    if (i > 0 && shown.empty() && !fits_screen(rows + lesson)) break;
    rows += lesson;
  }
  terminal.out << rows;
  return exit_code::holds;
}

}  // namespace kafkasim::sim
