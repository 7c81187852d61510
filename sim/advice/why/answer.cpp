#include "sim/advice/why/answer.hpp"

#include <algorithm>
#include <utility>

#include "sim/advice/symptoms/admin_checks.hpp"
#include "sim/advice/symptoms/finding_choice.hpp"
#include "sim/advice/why/explained_problem.hpp"
#include "sim/advice/why/late_wait.hpp"
#include "sim/analysis/problems/problems.hpp"
#include "sim/record/result/reasons.hpp"
#include "sim/record/result/start_up.hpp"
#include "sim/record/result/table/measurements.hpp"

namespace kafkasim::sim {
namespace {

// The client's name with its role, such as "producer checkout". The table of figures that has the client gives the
// role.
std::string client_name(const Result& result, const std::string& client) {
  const auto is_in = [&](const auto& figures_by_client) {
    for (const auto& [known_client, figures] : figures_by_client)
      if (matches_client(known_client, client)) return true;
    return false;
  };
  if (client.empty()) return say("name.run");
  if (is_in(result.effects)) return say("name.pipeline", {{"name", client}});
  if (is_in(result.share_groups)) return say("name.group", {{"kind", "share"}, {"name", client}});
  if (is_in(result.delivery) || is_in(result.receivers)) return say("name.group", {{"name", client}});
  if (is_in(result.records) || is_in(result.senders)) return say("name.producer", {{"name", client}});
  return say("name.topic", {{"name", client}});
}

// States the whole amount of the symptom, without a time or a partition.
Message total_harm(const Result& result, const Symptom& symptom, std::int64_t amount) {
  return {"total." + std::string{symptom.kind == SymptomKind::passed ? "passed" : name(symptom.kind)},
          {{"of", client_name(result, symptom.client)}, {"amount", amount_message(symptom.kind, amount)}}};
}

// The client's outages and pauses during the finding, each with a cause of its own. A record often fails or is repeated
// because its client waited. A fix for that wait then removes the cause.
std::vector<Finding> overlapping_waits(const Result& result, const Finding& finding) {
  constexpr std::size_t kMostWaits = 2;
  if (is_time(finding.kind) && finding.kind != SymptomKind::blocked) return {};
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

// The value of the symptom's figure for its client. If that client lacks the figure, it is the highest of all clients.
std::optional<FigureValue> figure_value_of_symptom(const Result& result, const Symptom& symptom) {
  if (symptom.figure == Figure::none) return std::nullopt;
  if (std::optional<FigureValue> value = highest_value(result, symptom.figure, symptom.client)) return value;
  return highest_value(result, symptom.figure, "");
}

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

// Sets `problem`, and states the harm in the headline. `finding` may be null.
void explain_harm(const Result& result, const Finding* finding, Answer& answer) {
  const Problem* listed = listed_problem(result, answer.symptom, finding);
  answer.problem = explained_problem(result, listed, finding);
  // The statement of a single finding is the headline only if the finding covers the whole symptom.
  const bool finding_covers_symptom =
      finding != nullptr && (is_wait(finding->kind) || finding->amount == answer.amount);
  if (listed != nullptr || finding_covers_symptom)
    answer.headline = answer.problem->statement;
  else
    answer.headline = total_harm(result, answer.symptom, answer.amount);
}

// A record is at risk if only the leader has it after the acknowledgement. Either the producer did not wait for the
// followers (acks=1), or the leader was alone in the ISR.
void explain_risk(const Result& result, Answer& answer) {
  bool awaits_followers = true;
  for (const auto& [name, figures] : result.records)
    if (matches_client(name, answer.figure->client) && !figures.awaits_followers) awaits_followers = false;
  answer.headline = {"why.at-risk", {{"name", answer.figure->client}, {"count", answer.amount}}};
  answer.finding.explanation.cause = awaits_followers ? Cause::isr_shrunk_to_one : Cause::acked_by_leader_alone;
  answer.reasons.emplace_back(awaits_followers ? "why.at-risk.alone" : "why.at-risk.acks-1");
}

// The failed expectation becomes the headline. The harm that a finding shows moves below it.
void explain_expectation(const Result& result, const ExpectationResult& expected, const Finding* finding,
                         Answer& answer) {
  if (const StoryLine* request = rejected_request(result, expected))
    answer.reasons = rejection_reasons(result, *request);
  if (finding != nullptr) answer.harm = answer.headline;
  if (expected.miss) {
    answer.headline = {"warning.missed", {{"text", expected.text}, {"reason", expected.miss->text()}}};
    return;
  }
  answer.headline = {"why.check-failed",
                     {{"check", expected.text}, {"value", expectation_value(result, answer.symptom)}}};
}

// Whether the fault with this index in the timeline hits a host that the cause names.
bool is_fault_behind_cause(const Result& result, std::size_t fault, const ProblemCause& cause) {
  // A cause can put the role before the name of the host, as in "producer checkout".
  const auto is_same_host = [](const std::string& host, const std::string& name_in_cause) {
    return name_in_cause == host || name_in_cause.ends_with(" " + host);
  };
  const std::vector<std::string>& hosts = result.timeline[fault].hosts;
  const std::vector<std::string> names_in_cause = cause.subject();
  return std::ranges::find_first_of(hosts, names_in_cause, is_same_host) != hosts.end();
}

// The reruns refute the second cause if it has faults behind it, and none of them has an effect. A fault that is also
// behind the first cause says nothing about the second one, which then stays.
bool is_second_cause_refuted(const Result& result, const Answer& answer) {
  const std::vector<ProblemCause>& causes = answer.problem->parts.front().causes;
  const ProblemCause& first_cause = causes.front();
  const ProblemCause& second_cause = causes.back();
  bool has_fault = false;
  for (const std::size_t fault : answer.finding.entries) {
    if (!is_fault_behind_cause(result, fault, second_cause)) continue;
    if (!answer.blame.without_effect.contains(fault)) return false;
    if (is_fault_behind_cause(result, fault, first_cause)) return false;
    has_fault = true;
  }
  return has_fault;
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

  // Each of these steps replaces the headline of the step before it.
  explain_harm(result, finding, answer);
  if (answer.symptom.figure == Figure::at_risk) explain_risk(result, answer);
  if (const ExpectationResult* expected = expectation_of(result, answer.symptom))
    explain_expectation(result, *expected, finding, answer);

  answer.stored_total = stored_total_note(result, answer.symptom);
  answer.late_wait = late_wait(result, answer.symptom);
  answer.story = story_excerpt(result, finding);
  return answer;
}

}  // namespace kafkasim::sim
