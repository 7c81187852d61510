#include "sim/advice/why/answer.hpp"

#include <algorithm>

#include "core/base/stable_order.hpp"
#include "sim/advice/symptoms/admin_checks.hpp"
#include "sim/advice/symptoms/finding_choice.hpp"
#include "sim/advice/why/late_wait.hpp"
#include "sim/analysis/problems/problems.hpp"
#include "sim/analysis/story/story.hpp"
#include "sim/record/result/reasons.hpp"
#include "sim/record/result/start_up.hpp"
#include "sim/record/result/table/measurements.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMostLines = 8;

std::string client_name(const Result& result, const std::string& client) {
  const auto among = [&](const auto& named) {
    return std::ranges::any_of(named, [&](const auto& entry) { return matches_client(entry.first, client); });
  };
  if (client.empty()) return say("name.run");
  if (among(result.effects)) return say("name.pipeline", {{"name", client}});
  if (among(result.share_groups)) return say("name.group", {{"kind", "share"}, {"name", client}});
  if (among(result.delivery) || among(result.receivers)) return say("name.group", {{"name", client}});
  return say(among(result.records) || among(result.senders) ? "name.producer" : "name.topic", {{"name", client}});
}

// The entry of the section Result that the answer explains, or null.
const Problem* listed_problem(const Result& result, const Symptom& symptom, const Finding* finding) {
  if (const Problem* problem = problem_of(result, symptom)) return problem;
  for (const Problem& problem : result.problems)
    for (const std::size_t index : problem.findings)
      // A sum has all its findings, unless the question is about one instance of its client.
      if (symptom.number == 0 && &findings_of(result, problem)[index] == finding &&
          (index == problem.findings.front() || (problem.is_sum && problem.client == symptom.client)))
        return &problem;
  return nullptr;
}

Message total_harm(const Result& result, const Symptom& symptom, std::int64_t amount) {
  return {"total." + std::string{symptom.kind == SymptomKind::passed ? "passed" : name(symptom.kind)},
          {{"of", client_name(result, symptom.client)}, {"amount", amount_message(symptom.kind, amount)}}};
}

// Limits `lines`, and keeps the order of the story. It prefers faults and findings, and then the events of the
// timeline.
std::vector<std::size_t> limited_events(const std::vector<StoryLine>& story, std::vector<std::size_t> lines) {
  const auto priority = [&](std::size_t i) {
    const StoryLine& line = story[i];
    return (line.kind == StoryKind::fault && !line.repeated) || !line.findings.empty() ? 2 : line.minor ? 0 : 1;
  };
  stable_order(lines, [&](std::size_t a, std::size_t b) { return priority(a) > priority(b); });
  lines.resize(std::min(lines.size(), kMostLines));
  std::ranges::sort(lines);
  return lines;
}

std::vector<std::size_t> main_events(const std::vector<StoryLine>& story) {
  std::vector<std::size_t> lines;
  for (std::size_t i = 0; i < story.size(); ++i)
    if (!story[i].repeated) lines.push_back(i);
  return limited_events(story, std::move(lines));
}

// A record often fails or is repeated because its client waited. A fix for that wait then removes the cause.
std::vector<Finding> overlapping_waits(const Result& result, const Finding& finding) {
  constexpr std::size_t kMostWaits = 2;
  std::vector<Finding> waits;
  if (is_time(finding.kind) && finding.kind != SymptomKind::blocked) return waits;
  for (const Finding& wait : result.findings) {
    const auto has_its_cause = [&](const Finding& other) { return other.explanation.cause == wait.explanation.cause; };
    const bool is_wait = (wait.kind == SymptomKind::outage || wait.kind == SymptomKind::pause) && wait.weight > 0;
    const bool overlaps = wait.client == finding.client && wait.from <= finding.to && finding.from <= wait.to;
    if (is_wait && overlaps && waits.size() < kMostWaits && !has_its_cause(finding) &&
        std::ranges::none_of(waits, has_its_cause))
      waits.push_back(wait);
  }
  return waits;
}

// The problem that the answer explains. A wait keeps only the episode of the finding. A finding that no entry of the
// summary stands for, such as a percentile or the second outage of a partition, is a problem of its own.
std::optional<Problem> explained_problem(const Result& result, const Problem* listed, const Finding* finding) {
  const auto with_episode = [](Problem problem, const ProblemPart& episode) {
    problem.parts = {episode};
    problem.total = episode.amount;
    problem.statement = episode.statement;  // with its time, because the reruns measure only this episode
    return problem;
  };
  if (listed != nullptr)
    return listed->is_sum || listed->parts.empty() ? *listed : with_episode(*listed, listed->parts.front());
  if (finding == nullptr) return std::nullopt;
  for (const Problem& problem : result.problems)
    for (const ProblemPart& episode : problem.parts)
      if (!problem.is_sum && &findings_of(result, problem)[episode.findings.front()] == finding)
        return with_episode(problem, episode);
  return single_problem(result, *finding);
}

bool measures_figure(const RerunMetric& metric, const FigureValue& figure) {
  const FigureRow& row = row_of(figure.figure);
  if (metric.name == "time_to_processed")
    return row.section == TableSection::latency && row.name.ends_with(metric.name);
  if (row.figure == Figure::peak_lag) return metric.name == "lag";
  return metric.expression() == figure_call(row.figure, figure.client);
}

// The metric `at_risk` counts a record only in these two cases.
void explain_risk(const Result& result, Answer& answer) {
  bool awaits_followers = true;
  for (const auto& [name, figures] : result.records)
    if (matches_client(name, answer.figure->client)) awaits_followers = awaits_followers && figures.awaits_followers;
  answer.headline = {"why.at-risk", {{"name", answer.figure->client}, {"count", answer.amount}}};
  answer.finding.explanation.cause = awaits_followers ? Cause::isr_shrunk_to_one : Cause::acked_by_leader_alone;
  answer.reasons.emplace_back(awaits_followers ? "why.at-risk.alone" : "why.at-risk.acks-1");
}

}  // namespace

std::vector<std::string> Answer::causes(bool has_all_parts) const {
  std::vector<std::string> lines;
  if (problem) lines = problem_details(*problem, {.has_all_parts = has_all_parts});
  if (has_cause() && problem && problem->is_sum && problem->total < amount)
    lines.push_back(say("why.share", {{"share", problem->total}, {"all", amount}}));
  for (const Message& reason : reasons) lines.push_back(reason_sentences({reason}));
  return lines;
}

bool Answer::has_cause() const {
  return !reasons.empty() || (problem && !problem->parts.empty() && !problem->parts.front().causes.empty());
}

bool Answer::has_second_cause() const {
  return problem && !problem->is_sum && !problem->parts.empty() && problem->parts.front().causes.size() > 1;
}

void Answer::test_second_cause(const Result& result) {
  if (!has_second_cause()) return;
  std::vector<ProblemCause>& listed = problem->parts.front().causes;
  // A sentence can put the role before the name, as in "producer checkout".
  const auto is_named = [](const std::string& host, const std::string& name) {
    return (" " + name).ends_with(" " + host);
  };
  const auto is_behind = [&](std::size_t entry, const ProblemCause& cause) {
    const std::vector<std::string>&hosts = result.timeline[entry].hosts, subject = cause.subject();
    return std::ranges::find_first_of(hosts, subject, is_named) != hosts.end();
  };
  bool has_fault = false;
  for (const std::size_t entry : finding.entries) {
    if (!is_behind(entry, listed.back())) continue;
    if (!blame.without_effect.contains(entry) || is_behind(entry, listed.front())) return;
    has_fault = true;
  }
  if (has_fault) listed.pop_back();
}

std::vector<std::size_t> evidence_lines(const Result& result, const Finding& finding) {
  // No line shows a finding of Result::controller_outages.
  const std::size_t finding_index = finding.kind == SymptomKind::controller
                                        ? result.findings.size()
                                        : static_cast<std::size_t>(&finding - result.findings.data());
  std::vector<std::size_t> lines;
  for (std::size_t i = 0; i < result.story.size(); ++i) {
    const StoryLine& line = result.story[i];
    const auto evidence = finding.explanation.evidence.lower_bound(line.event);
    const bool proves =
        line.findings.empty() && evidence != finding.explanation.evidence.end() && covers_event(line, *evidence);
    if (proves || std::ranges::contains(line.findings, finding_index)) lines.push_back(i);
  }
  return limited_events(result.story, std::move(lines));
}

Answer explain(const Result& result, Symptom symptom) {
  Answer answer;
  answer.scenario = result.scenario;
  answer.variant = result.variant;
  answer.seed = result.seed;
  const Selection selection = select(result, symptom);
  const Finding* finding = selection.finding;
  answer.amount = amount(result, symptom);
  if (symptom.figure != Figure::none) answer.figure = highest_value(result, symptom.figure, symptom.client);
  if (symptom.figure != Figure::none && !answer.figure) answer.figure = highest_value(result, symptom.figure, "");
  if (finding != nullptr) {
    answer.finding = symptom.finding.emplace(*finding);
    symptom.waits = overlapping_waits(result, *finding);
    answer.share = selection.share;
    if (is_start_up_effect(result, *finding)) {
      answer.start_up = {"why.start-up"};
      if (find_figures(result.start_ups, finding->client)->warm_start_helps)
        answer.start_up.set({"advice", Message{"why.warm-start"}});
    }
  }
  const Problem* problem = listed_problem(result, symptom, finding);
  answer.problem = explained_problem(result, problem, finding);
  // A finding states the harm only if it covers the whole amount of the symptom.
  const bool states_harm =
      problem != nullptr || (finding != nullptr && (is_wait(finding->kind) || finding->amount == answer.amount));
  answer.headline = states_harm ? answer.problem->statement : total_harm(result, symptom, answer.amount);
  if (symptom.figure == Figure::at_risk) explain_risk(result, answer);
  for (const Problem& other : result.problems)
    if (symptom.kind == SymptomKind::failed && other.figure == Figure::failed_in_log && other.client == symptom.client)
      answer.stored_total = other.statement;
  if (const ExpectationResult* expected = expectation_of(result, symptom)) {
    if (const StoryLine* request = rejected_request(result, *expected))
      answer.reasons = rejection_reasons(result, *request);
    if (finding != nullptr) answer.harm = answer.headline;
    answer.headline = {"why.check-failed", {{"check", expected->text}, {"value", expectation_value(result, symptom)}}};
    if (const std::optional<RunWarning>& miss = expected->miss)
      answer.headline = {"warning.missed", {{"text", expected->text}, {"reason", miss->text()}}};
  }
  answer.late_wait = late_wait(result, symptom);
  const bool known = finding != nullptr && finding->explanation.cause != Cause::unknown;
  for (const std::size_t line : known ? evidence_lines(result, *finding) : main_events(result.story)) {
    StoryLine& shown = answer.story.emplace_back(result.story[line]);
    if (known) shown.repeats = 0;
  }
  answer.symptom = std::move(symptom);
  return answer;
}

Message measure_of(const Result& result, const Answer& answer) {
  const Symptom& symptom = answer.symptom;
  if (symptom.expectation || !symptom.metric) return {};
  const Message value = amount_message(symptom.kind, symptom.baseline);
  // Delivery and processing can be equal in this run, and differ in a rerun.
  const bool has_other_figure =
      symptom.metric.name == "time_to_processed" && answer.finding.type() != FindingType::processed_late;
  if (!has_other_figure && value.full_key() == amount_message(symptom.kind, answer.amount).full_key()) return {};
  const FigureRow* row = nullptr;
  for (const FigureValue& figure : figure_values(result))
    if (figure.client == symptom.client && figure.amount == symptom.baseline && measures_figure(symptom.metric, figure))
      row = &row_of(figure.figure);
  if (row == nullptr)
    return {"why.measure", {{"label", symptom.metric.expression()}, {"window", ""}, {"value", value}}};
  const bool lasts_to_the_end = symptom.metric.period && symptom.metric.period->end == kNever;
  return {"why.measure",
          {{"label", row->label}, {"window", lasts_to_the_end ? symptom.metric.scope() : ""}, {"value", value}}};
}

std::vector<Problem> other_problems(const Result& result, const Symptom& symptom) {
  constexpr std::size_t kMost = 3;
  std::vector<Problem> others;
  for (const Problem& problem : result.problems) {
    const auto has_same_kind = [&](const Problem& other) { return other.kind == problem.kind; };
    if (others.size() < kMost && !problem.of_start_up && (symptom.unrelated || problem.kind != symptom.kind) &&
        std::ranges::none_of(others, has_same_kind))
      others.push_back(problem);
  }
  return others;
}

}  // namespace kafkasim::sim
