#include "sim/present/page_data/diagram/outcome_text.hpp"

#include <algorithm>
#include <set>

#include "sim/common/util/strings.hpp"
#include "sim/present/page_data/diagram/asked_metrics.hpp"
#include "sim/present/page_data/diagram/rebalance_text.hpp"
#include "sim/present/page_data/diagram/setup_text.hpp"
#include "sim/present/page_data/diagram/steps.hpp"
#include "sim/present/page_data/page_data.hpp"
#include "sim/record/result/measured_order.hpp"
#include "sim/record/result/reasons.hpp"
#include "sim/record/result/result.hpp"
#include "sim/record/result/table/measurements.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim::page {
namespace {

// A row of the first screen has about 170 characters in its smallest font.
constexpr std::size_t kHeadlineCharacters = 230;
constexpr std::size_t kCauseCharacters = 660, kCauseCharactersOfLesson = 560;
constexpr std::size_t kMaxToldProblems = 4, kMaxToldClients = 2;  // the clients of one kind of problem

// The order in which passages get the available space.
enum class PassageRank : std::uint8_t { statement, first_cause, large_part, large_cause, further_cause, remark };

struct Passage {
  PassageRank rank = PassageRank::remark;
  std::vector<Message> sentences{};
  std::int64_t records = 0;  // if it explains only a part of a problem
  std::string text{};        // empty unless it is selected
};

// The largest cause comes first.
std::vector<Passage> cause_passages(const StepSources& run, const Problem& problem) {
  std::vector<Passage> passages;
  if (problem.is_sum) {
    for (const ProblemPart& part : problem.parts)
      passages.push_back({10 * part.amount >= problem.total ? PassageRank::large_part : PassageRank::further_cause,
                          part.sentences(), part.amount == problem.total ? 0 : part.amount});
    if (problem.unexplained > 0 && !passages.empty())
      passages.push_back({PassageRank::large_part, {{"problem.unexplained", {{"count", problem.unexplained}}}}});
  } else if (!problem.parts.empty()) {
    passages.push_back({PassageRank::large_cause, episode_sentences(problem, problem.parts.front())});
  }
  if (const Message pauses = rebalance_pauses(run, problem)) passages.push_back({PassageRank::further_cause, {pauses}});
  for (std::size_t i = 1; i < problem.parts.size() && !problem.is_sum; ++i) {
    std::vector<Message> sentences = problem.parts[i].sentences();
    sentences.insert(sentences.begin(), problem.parts[i].statement);
    passages.push_back({PassageRank::further_cause, std::move(sentences)});
  }
  if (!problem.remarks.empty()) passages.push_back({PassageRank::remark, problem.remarks});
  return passages;
}

// Gives the passages their texts, as far as the space allows. A cause that has been told is not repeated.
void select_passages(std::vector<Passage>& passages, std::size_t characters) {
  std::set<std::string> told;
  std::size_t used = 0;
  for (int rank = 0; rank <= static_cast<int>(PassageRank::remark); ++rank)
    for (Passage& passage : passages) {
      if (static_cast<int>(passage.rank) != rank) continue;
      std::string text = reason_sentences(passage.sentences);
      if (text.empty() || told.contains(text)) continue;
      const std::string sentences = text;
      if (passage.records > 0) text = say("problem.part", {{"count", passage.records}, {"text", text}});
      if (used + text.size() > characters) continue;
      used += text.size() + 1;
      passage.text = std::move(text);
      told.insert(sentences);
    }
}

// The problems that the scenario asks about come first. A start-up or a slight problem needs to be the only news.
std::vector<const Problem*> told_problems(const Result& result, const AskedMetrics& asked) {
  std::vector<const Problem*> told;
  const auto is_start_up = [](const Problem& problem) {
    return problem.of_start_up && problem.kind != SymptomKind::passed;
  };
  for (const bool is_asked : {true, false})
    for (const Problem& problem : result.problems) {
      if (asked.concern(problem) != is_asked || is_start_up(problem) ||
          (!is_asked && (is_slight(problem) || problem.is_consequence)))
        continue;
      std::size_t similar = 0;
      for (const Problem* other : told) similar += other->statement.has_template_of(problem.statement) ? 1 : 0;
      if (similar < kMaxToldClients && told.size() < kMaxToldProblems) told.push_back(&problem);
    }
  if (told.empty() && !result.problems.empty() && asked.figures(nullptr).empty())
    told.push_back(result.problems.data());
  return told;
}

// What went well is part of the cost of a run.
std::vector<Passage> closing_passages(const Result& result, bool has_problems) {
  std::vector<Passage> passages;
  // The problems do not cover a second cluster, and the records of real applications are known only in part.
  bool is_intact = !result.mirror && !result.outside;
  for (const Measurement& row : measurements_of(result))
    is_intact = is_intact && (row.type->kind != RowKind::problem || row.value.number == 0);
  for (const Problem& problem : result.problems)
    is_intact = is_intact && severity_of(problem.kind) == SymptomSeverity::delay;
  for (const auto& [group, figures] : result.start_ups)
    for (const Problem& problem : result.problems)
      if (problem.client == group && problem.figure == Figure::max_end_to_end && !problem.of_start_up &&
          result.shown.empty() && result.asked.empty())
        passages.push_back(
            {PassageRank::remark, {{"diagram.peak", {{"group", group}, {"count", figures.peak_lag}}}}});
  if (is_intact) passages.push_back({PassageRank::further_cause, {{"problem.none-of-records"}}});
  if (has_problems) return passages;
  if (is_intact) passages.push_back({PassageRank::remark, measured_order({&result})});
  if (const Message variant = variant_difference(result)) passages.push_back({PassageRank::remark, {variant}});
  return passages;
}

// A lesson's `about` is its answer, for all variants.
std::string lesson_answer(const Result& result) {
  if (result.question.empty() || result.about.empty() || result.expectations.empty() || !result.holds()) return "";
  std::string about = result.about.substr(0, result.about.find_last_not_of('\n') + 1);
  std::ranges::replace(about, '\n', ' ');
  return say("diagram.answer", {{"question", result.question}, {"answer", about}});
}

}  // namespace

OutcomeText outcome_text(const StepSources& run) {
  const Result& result = run.result;
  const AskedMetrics asked{result};
  const std::vector<const Problem*> problems = told_problems(result, asked);
  // The figures that a scenario shows come before a problem that it does not ask about.
  const Problem* main =
      !problems.empty() && (asked.concern(*problems.front()) || result.shown.empty()) ? problems.front() : nullptr;
  OutcomeText outcome{.lines = {}, .causes = {}, .answer = {}};
  // A step of the course has its own texts, and its title is only a heading.
  if (run.view.scenario().step.idea.empty()) outcome.answer = lesson_answer(result);
  if (main != nullptr) outcome.lines.push_back(step_line(labelled_statement(*main)));
  std::size_t used = main == nullptr ? 0 : outcome.lines.front().size();
  for (const Message& figure : asked.figures(main)) {
    std::string line = step_line(figure);
    if ((used += line.size()) > kHeadlineCharacters) break;
    outcome.lines.push_back(std::move(line));
  }
  if (outcome.lines.empty()) outcome.lines.push_back(say(problems.empty() ? "diagram.no-problem" : "diagram.end"));
  std::vector<Passage> passages;
  for (const Problem* problem : problems) {
    const Message statement = labelled_statement(*problem);
    if (problem != main)
      passages.push_back(
          {PassageRank::statement,
           {problem == problems.front() ? statement : Message{"diagram.also", {{"problem", statement}}}}});
    const std::size_t first = passages.size();
    for (Passage& cause : cause_passages(run, *problem)) passages.push_back(std::move(cause));
    if (first < passages.size() && passages[first].rank != PassageRank::remark)
      passages[first].rank = PassageRank::first_cause;
    // The large parts of the first problem get the space first, and then the second problem.
    for (std::size_t i = first; i < passages.size() && problem == problems[0]; ++i)
      if (passages[i].rank == PassageRank::large_part) passages[i].rank = PassageRank::first_cause;
    for (std::size_t i = first; i < passages.size() && problem != problems[0] && problem != problems[1]; ++i)
      passages[i].rank = i == first ? PassageRank::large_cause : PassageRank::remark;
  }
  for (Passage& passage : closing_passages(result, !problems.empty())) passages.push_back(std::move(passage));
  select_passages(passages, outcome.answer.empty() ? kCauseCharacters : kCauseCharactersOfLesson);
  std::vector<std::string> causes;
  for (const Passage& passage : passages)
    if (!passage.text.empty()) causes.push_back(passage.text);
  outcome.causes = joined(causes, " ");
  return outcome;
}

}  // namespace kafkasim::sim::page
