#include "sim/present/advice/page_causes.hpp"

#include <algorithm>
#include <set>

#include "sim/advice/fixes/proposals.hpp"
#include "sim/advice/symptoms/finding_choice.hpp"
#include "sim/advice/symptoms/symptom_choice.hpp"
#include "sim/advice/why/answer.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/present/page_data/page_data.hpp"
#include "sim/record/replay/json_helpers.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

// The story lines that show findings with the same kind of symptom, client and cause.
std::vector<std::size_t> lines_like(const Result& result, const Finding& finding) {
  const auto alike = [&](std::size_t index) {
    const Finding& other = result.findings[index];
    return other.kind == finding.kind && other.client == finding.client &&
           other.explanation.cause == finding.explanation.cause;
  };
  std::vector<std::size_t> lines;
  for (std::size_t i = 0; i < result.story.size(); ++i)
    if (std::ranges::any_of(result.story[i].findings, alike)) lines.push_back(i);
  return lines;
}

void write_cause(JsonWriter& json, const Scenario& scenario, const Result& result, const Symptom& symptom) {
  constexpr std::size_t kMostTries = 4;
  const std::vector<std::size_t> shown = page::shown_story_lines(result);
  const auto places = [&](const char* key, const std::vector<std::size_t>& lines) {
    json.key(key).begin_array();
    for (const std::size_t line : lines)
      if (const auto it = std::ranges::lower_bound(shown, line); it != shown.end() && *it == line)
        json.integer(it - shown.begin());
    json.end_array();
  };
  const Answer answer = explain(result, symptom);
  const Finding& finding = *select(result, symptom).finding;
  json.begin_object();
  json.field("harm", name(symptom.kind));
  json.field("of", symptom.client);
  json.field("cause", id_of(finding.explanation.cause));
  const std::string subject{symptom.kind == SymptomKind::passed ? "skipped" : symptom_name(symptom)};
  if (const Problem* problem = problem_of(result, symptom))
    json.key("problem").integer(problem - result.problems.data());
  json.field("subject", symptom.number > 0 ? subject + ":" + std::to_string(symptom.number) : subject);
  json.field("headline", answer.start_up && symptom.kind != SymptomKind::passed
                             ? say("summary.during-start-up", {{"what", answer.headline}})
                             : answer.headline.text());
  json.key("amount").raw(is_time(symptom.kind) ? page::seconds(answer.amount) : std::to_string(answer.amount));
  if (answer.start_up) json.field("start_up", true);
  json.field("timed", is_time(symptom.kind));
  json.key("says").list(answer.causes(), [&](const std::string& line) { json.string(line); });
  json.field("from", page::time_json(finding.from));
  json.field("to", page::time_json(finding.to));
  places("way", evidence_lines(result, finding));
  places("lines", lines_like(result, finding));
  const std::vector<Proposal> proposals = proposals_for(scenario, finding, symptom);
  json.key("tries").begin_array();
  for (std::size_t listed = 0; const Proposal& proposal : proposals)
    if (!proposal.prerequisite && listed++ < kMostTries) json.string(proposal.change.text());
  json.end_array();
  json.key("candidates").begin_array();
  std::set<Change> offered;
  for (const Proposal& proposal : proposals) {
    if (proposal.is_already_set || proposal.weakens_guarantee()) continue;
    if (offered.size() == kMostTries || !offered.insert(proposal.change).second) continue;
    std::string risks;
    for (const std::string_view risk : proposal.risks)
      risks += Message{"fix.risk", {{"risk", Message{risk}}}}.sentence() + " ";
    const std::optional<Change> with = proposal.prerequisite ? proposal.prerequisite : proposal.conflicts.removal();
    json.record({{"set", proposal.change.text()}, {"with", with ? with->text() : ""}, {"risks", risks}});
  }
  json.end_array();
  json.end_object();
}

}  // namespace

std::vector<Symptom> reported_symptoms(const Result& result) {
  constexpr std::size_t kMost = 16;
  std::vector<Symptom> symptoms;
  const auto add = [&](const Symptom& symptom) {
    if (symptoms.size() == kMost) return;
    const Finding* finding = select(result, symptom).finding;
    const bool is_specific = symptom.number > 0 || !symptom.problem.empty();
    const auto same = [&](const Symptom& known) {
      return known.kind == symptom.kind && known.client == symptom.client &&
             (!is_specific || select(result, known).finding->explanation.cause == finding->explanation.cause);
    };
    if (finding != nullptr && std::ranges::none_of(symptoms, same)) symptoms.push_back(symptom);
  };
  for (const Problem& problem : result.problems) add(problem_symptom(result, problem));
  // The charts and tables also link to figures that are no problem of their own.
  for (std::size_t i = 0; i < kSymptomKinds; ++i) {
    const auto kind = static_cast<SymptomKind>(i);
    for (const auto& [client, total] : amounts_by_client(result, kind)) {
      if (symptoms.size() == kMost) return symptoms;
      // Clients wait in healthy runs too, and retention deletes records by design.
      const bool routine = severity_of(kind) == SymptomSeverity::delay || kind == SymptomKind::removed;
      const auto notable = [&](const Finding& finding) {
        return finding.kind == kind && matches_client(finding.client, client) &&
               finding.weight > (kind == SymptomKind::removed ? 60 : 0);
      };
      const bool in_story = std::ranges::any_of(result.findings, notable);
      if (routine ? in_story : total > 0 || (in_story && kind == SymptomKind::reordered))
        add(kind == SymptomKind::lag ? named_symptom(result, kind, 0, client).value_or(Symptom{kind, client})
                                     : Symptom{kind, client});
    }
  }
  // Outages and pauses with another cause than the longest one.
  for (const std::size_t index : page::key_findings(result))
    if (const Finding& finding = result.findings[index]; finding.number > 0)
      add({finding.kind, without_instance(finding.client), finding.number});
  return symptoms;
}

std::string page_causes(const Scenario& scenario, const Result& result) {
  JsonWriter json{JsonWriter::Style::one_line};
  json.list(reported_symptoms(result), [&](const Symptom& symptom) { write_cause(json, scenario, result, symptom); });
  return json.take();
}

}  // namespace kafkasim::sim
