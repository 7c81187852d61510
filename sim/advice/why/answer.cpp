#include "sim/advice/why/answer.hpp"

#include <algorithm>
#include <utility>

#include "sim/advice/symptoms/finding_choice.hpp"
#include "sim/advice/why/headline.hpp"
#include "sim/advice/why/late_wait.hpp"
#include "sim/advice/why/second_cause.hpp"
#include "sim/analysis/problems/problems.hpp"
#include "sim/record/result/reasons.hpp"
#include "sim/record/result/start_up.hpp"
#include "sim/record/result/table/measurements.hpp"

namespace kafkasim::sim {
namespace {

// The client's outages and pauses during the finding, each with a cause of its own. A record often fails or is repeated
// because its client waited. A fix for that wait then removes the cause.
std::vector<Finding> overlapping_waits(const Result& result, const Finding& finding) {
  constexpr std::size_t kMostWaits = 2;
  // A finding that is a time is a wait itself. Only a blocked send() is treated as the result of another wait.
  const bool can_result_from_wait = !is_time(finding.kind) || finding.kind == SymptomKind::blocked;
  if (!can_result_from_wait) return {};
  std::vector<Finding> waits;
  for (const Finding& wait : result.findings) {
    if (waits.size() == kMostWaits) break;
    const bool is_outage_or_pause = wait.kind == SymptomKind::outage || wait.kind == SymptomKind::pause;
    const bool is_in_story = wait.weight > 0;
    const bool overlaps = wait.client == finding.client && wait.from <= finding.to && finding.from <= wait.to;
    if (!is_outage_or_pause || !is_in_story || !overlaps) continue;
    const auto has_same_cause = [&](const Finding& other) { return other.explanation.cause == wait.explanation.cause; };
    if (!has_same_cause(finding) && std::ranges::none_of(waits, has_same_cause)) waits.push_back(wait);
  }
  return waits;
}

// The value of the symptom's figure for its client. If that client lacks the figure, the function returns the
// highest value among all clients.
std::optional<FigureValue> figure_value_of_symptom(const Result& result, const Symptom& symptom) {
  if (symptom.figure == Figure::none) return std::nullopt;
  if (std::optional<FigureValue> value = highest_value(result, symptom.figure, symptom.client)) return value;
  const std::string any_client;
  return highest_value(result, symptom.figure, any_client);
}

// Says that the finding belongs to the start-up of a group, and whether a warm start would help. Empty otherwise.
Message start_up_note_for(const Result& result, const Finding& finding) {
  if (!is_start_up_effect(result, finding)) return {};
  Message note{"why.start-up"};
  if (find_figures(result.start_ups, finding.client)->warm_start_helps) note.set({"advice", Message{"why.warm-start"}});
  return note;
}

// Says how many of the client's failed records are in the log nevertheless.
Message stored_total_note(const Result& result, const Symptom& symptom) {
  if (symptom.kind != SymptomKind::failed) return {};
  Message note;
  for (const Problem& problem : result.problems)
    if (problem.figure == Figure::failed_in_log && problem.client == symptom.client) note = problem.statement;
  return note;
}

}  // namespace

std::vector<std::string> Answer::causes(bool has_all_parts) const {
  std::vector<std::string> lines;
  if (problem) lines = problem_details(*problem, {.has_all_parts = has_all_parts});
  const bool covers_only_a_share = problem && problem->is_sum && problem->total < amount;
  if (has_cause() && covers_only_a_share)
    lines.push_back(say("why.share", {{"share", problem->total}, {"all", amount}}));
  for (const Message& reason : reasons) lines.push_back(reason_sentences({reason}));
  return lines;
}

bool Answer::has_cause() const {
  if (!reasons.empty()) return true;
  return problem && !problem->parts.empty() && !problem->parts.front().causes.empty();
}

bool Answer::has_second_cause() const {
  if (!problem || problem->is_sum || problem->parts.empty()) return false;
  return problem->parts.front().causes.size() > 1;
}

void Answer::remove_refuted_second_cause(const Result& result) {
  if (has_second_cause() && is_second_cause_refuted(result, *this)) problem->parts.front().causes.pop_back();
}

Answer explain(const Result& result, Symptom symptom) {
  Answer answer;
  answer.scenario = result.scenario;
  answer.variant = result.variant;
  answer.seed = result.seed;

  const Selection selection = select(result, symptom);
  const Finding* finding = selection.finding;
  answer.amount = amount(result, symptom);
  answer.figure = figure_value_of_symptom(result, symptom);
  if (finding != nullptr) {
    symptom.finding = *finding;
    symptom.waits = overlapping_waits(result, *finding);
    answer.finding = *finding;
    answer.share = selection.share;
    answer.start_up = start_up_note_for(result, *finding);
  }
  answer.symptom = std::move(symptom);

  set_headline_and_causes(result, finding, answer);

  answer.stored_total = stored_total_note(result, answer.symptom);
  answer.late_wait = late_wait(result, answer.symptom);
  answer.story = story_excerpt(result, finding);
  return answer;
}

}  // namespace kafkasim::sim
