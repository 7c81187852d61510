// `kafkasim list` and `kafkasim metrics`.
#include <algorithm>
#include <ostream>
#include <utility>

#include "sim/cli/command_line.hpp"
#include "sim/cli/learn/explain_command.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/course/lessons/installed_files.hpp"
#include "sim/course/lessons/lessons.hpp"
#include "sim/course/search/words.hpp"
#include "sim/present/terminal/style.hpp"
#include "sim/run/expect/type_check.hpp"
#include "sim/run/metrics/metric_table.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kUsualHits = 10, kLessonsOfAnswer = 3;
// The list of the chapters names this folder only in a command.
constexpr std::string_view kMuseum = "museum";

std::string indented_text(std::string_view text, std::size_t indent, const Terminal& terminal) {
  std::string rows;
  for (const std::string& line : wrap(printable(text), static_cast<std::size_t>(terminal.columns) - indent))
    rows += std::string(indent, ' ') + line + "\n";
  return rows;
}

bool mentions_all(const std::string& text, const std::vector<std::string>& words) {
  std::string stems;
  for (const std::string& word : split_words(text)) stems += " " + word_stem(word);
  for (const std::string& argument : words)
    for (const std::string& word : split_words(argument))
      if (stems.find(" " + word_stem(word)) == std::string::npos) return false;
  return true;
}

// Whether the query is the name or the path of the first hit, or of its folder.
bool names_lesson(const std::string& query, const std::vector<Lesson>& hits) {
  return !hits.empty() && !LessonSearch{{hits.front().file}, ""}.named_by(query).empty();
}

std::string listed_lesson(const Lesson& lesson, bool with_level, bool with_path, const Terminal& terminal) {
  const Style style{terminal.out_colours};
  const std::string level = " (" + std::string{kLevels[static_cast<std::size_t>(lesson.level)]} + ")";
  return "  " + style(Colour::cyan, printable_line(lesson.file.name)) + myth_mark(lesson.file.name) + "\n" +
         indented_text(lesson.question() + (with_level ? level : ""), 6, terminal) +
         (with_path ? "      " + style(Colour::dim, "scenarios/" + printable_line(lesson.path())) + "\n" : "");
}

void print_chapters(const Terminal& terminal) {
  const std::vector<Lesson> lessons = shipped_lessons();
  const Style style{terminal.out_colours};
  terminal.out << style(Colour::bold, pad_right("Chapter", 42) + "lessons   basic") << "\n";
  for (auto first = lessons.begin(); first != lessons.end();) {
    const auto end =
        std::find_if(first, lessons.end(), [&](const Lesson& other) { return other.chapter != first->chapter; });
    const auto basic = std::count_if(first, end, [](const Lesson& lesson) { return lesson.level == Level::basic; });
    if (first->file.folder != kMuseum)
      terminal.out << style(Colour::cyan, pad_right(printable_line(first->file.folder), 14))
                   << pad_right(printable_line(first->chapter), 28) << pad_left(std::to_string(end - first), 7)
                   << pad_left(std::to_string(basic), 8) << "\n";
    first = end;
  }
  terminal.out << "\nkafkasim learn         starts the course for beginners\n"
                  "kafkasim list groups   lists one chapter\n"
                  "kafkasim list WORD     answers a question, and searches the lessons\n"
                  "kafkasim list museum   lists the lessons on known failures and old releases\n"
                  "kafkasim list --all    lists all lessons\n";
}

}  // namespace

int list_command(const std::vector<std::string>& words, bool all, const Terminal& terminal) {
  if (words.empty() && !all) {
    print_chapters(terminal);
    return exit_code::holds;
  }
  std::vector<std::string> query = words;
  const bool recordings =
      std::erase(query, kRecordings) > 0 || std::any_of(query.begin(), query.end(), [](const std::string& word) {
        return word.find(std::string{kRecordings} + "/") != std::string::npos;
      });
  std::string question;
  for (const std::string& word : query) question += (question.empty() ? "" : " ") + word;
  const std::vector<Lesson> catalogue = recordings ? shipped_recordings() : shipped_lessons();
  std::vector<Lesson> hits = search_lessons(catalogue, query);
  const bool by_chapter = query.empty() || (!hits.empty() && question == hits.front().file.folder);
  const bool searches = !by_chapter && !recordings && !names_lesson(question, hits);
  const std::vector<FoundAnswer> answers = searches ? find_answers(question) : std::vector<FoundAnswer>{};
  if (hits.empty() && answers.empty()) {
    terminal.err << "no answer or lesson matches these words; kafkasim list --all shows them all\n";
    return exit_code::holds;
  }
  const bool fits = !answers.empty() && answers.front().fits;
  const std::size_t listed = all ? answers.size() : std::min(answers.size(), 1 + (fits ? 1 : kOtherQuestions));
  std::string rows, related;
  if (fits) {
    rows = answer_text(answers.front(), terminal);
    hits = lessons_on(answers.front(), catalogue, std::move(hits));
    for (std::size_t i = 1; i < listed; ++i)
      related += indented_text("See also: " + answers[i].answer.question, 0, terminal);
  } else if (searches) {
    if (!answers.empty()) rows = closest_text(answers, all, terminal);
    if (!hits.empty())
      rows.append(answers.empty() ? "No answer fits. " : "\n").append("These lessons mention some of the words:\n");
  }
  const std::size_t most =
      all || by_chapter ? hits.size() : std::min(hits.size(), searches ? kLessonsOfAnswer : kUsualHits);
  const Style style{terminal.out_colours};
  std::size_t shown = 0;
  for (; shown < most; ++shown) {
    if (by_chapter && (shown == 0 || hits[shown].chapter != hits[shown - 1].chapter))
      rows += (shown == 0 ? "" : "\n") + style(Colour::bold, hits[shown].chapter) + "\n";
    const std::string lesson = listed_lesson(hits[shown], !recordings, all || (!searches && !by_chapter), terminal);
    // One more row says how to run a lesson.
    if (searches && !all && shown > 0 && !fits_screen(std::string{rows}.append(lesson).append(related) + "\n")) break;
    rows += lesson;
  }
  terminal.out << rows << related;
  const std::size_t more = hits.size() - shown + answers.size() - listed;
  if (shown > 0)
    terminal.out << (searches ? "" : "\n") << "Run a lesson with: kafkasim run NAME" << (more > 0 ? "   " : "\n");
  if (more > 0) terminal.out << "(--all shows " << more << " more)\n";
  if (words.empty())
    terminal.out << shipped_recordings().size() << " recordings of real clusters: kafkasim list " << kRecordings
                 << "\n";
  return exit_code::holds;
}

int metrics_command(const std::vector<std::string>& words, const Terminal& terminal) {
  const Style style{terminal.out_colours};
  bool found = false;
  for (const MetricTable& table : metric_tables()) {
    bool has_heading = false;
    for (const Name& row : table.rows) {
      if (!mentions_all(std::string{row.name}.append(" ").append(row.doc), words)) continue;
      if (!has_heading) terminal.out << style(Colour::bold, table.subject) << "\n";
      has_heading = found = true;
      for (const std::string& call : calls_of(row)) terminal.out << "  " << style(Colour::cyan, call) << "\n";
      std::string text =
          "(" + std::string{kind_of(row)} + ", " + std::string{text_of(element_dimension(row.dimension))} + ") ";
      text += row.doc;
      std::erase(text, '`');
      terminal.out << indented_text(text, 6, terminal);
    }
    if (has_heading) terminal.out << "\n";
  }
  bool has_heading = false;
  for (const FigureRow& row : figure_rows()) {
    if (!row.is_metric || !mentions_all("figures " + std::string{row.name}.append(" ").append(row.label), words))
      continue;
    if (!has_heading) terminal.out << style(Colour::bold, "Figures of the summary") << "\n";
    has_heading = found = true;
    terminal.out << "  " << style(Colour::cyan, figure_usage(row)) << "\n"
                 << indented_text(std::string{row.label}, 6, terminal);
  }
  if (has_heading) terminal.out << "\n";
  if (!found) {
    terminal.err << "no metric matches these words; kafkasim metrics shows them all\n";
    return exit_code::holds;
  }
  terminal.out << indented_text(
      "Arguments in [ ] are optional. PARTITION is orders-0 or a whole topic, MEMBER is billing/2, REPLICA is orders-0 "
      "on broker 2, and RECORDS is a producer, topic or partition. STATISTIC is mean, mode, min, max or a percentile "
      "such as p95 or p99.9. docs/reference/metrics.md explains the other arguments and the time scopes.",
      0, terminal);
  return exit_code::holds;
}

}  // namespace kafkasim::sim
