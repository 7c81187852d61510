#include "sim/commands/why/page_cures.hpp"

#include <utility>

#include "sim/commands/runner/recorded_run.hpp"
#include "sim/commands/why/answer.hpp"
#include "sim/commands/why/cures.hpp"
#include "sim/commands/why/page_causes.hpp"
#include "sim/common/util/json_writer.hpp"

namespace kafkasim::sim {

std::string page_cures(const std::shared_ptr<const Scenario>& scenario, const TrialPlan& plan) {
  const Result result = *run_recorded(scenario, {});
  JsonWriter json{JsonWriter::Style::one_line};
  json.begin_array();
  for (const Complaint& reported : reported_harms(result)) {
    if (reported.number > 0) continue;  // the longest one stands for it
    Answer answer = explain(result, reported);
    const Complaint& complaint = answer.complaint;
    const SymptomKind kind = complaint.kind;
    const auto& [trials, needed] = find_cures(plan, result, complaint, *scenario, answer.finding);
    json.begin_object();
    json.key("harm").string(
        name(kind == SymptomKind::passed ? SymptomKind::skipped : kind));  // as the page's causes have it
    json.key("of").string(complaint.of);
    json.key("changes").begin_array();
    for (const Trial& trial : trials) {
      if (trial.outcome == Trial::Outcome::refused) continue;
      json.begin_object();
      json.key("set").string(trial.change.set);
      json.key("helps").boolean(trial.outcome == Trial::Outcome::saved);
      json.key("says").string(outcome_message(trial, kind).text());
      json.end_object();
    }
    json.end_array();
    json.key("confirmed").boolean(true);  // a cause is recorded, and needs no rerun
    json.key("needs").begin_array();
    for (const std::string& entry : needed) json.string(entry);
    json.end_array();
    const bool instant = severity_of(kind) != SymptomSeverity::delay && answer.finding.to != kNever;
    const std::optional<Danger> danger =
        instant && !needed.empty() ? danger_window(plan, result, complaint, needed, answer.finding.to) : std::nullopt;
    json.key("danger").string(danger ? danger_message(*danger).text() : "");
    json.end_object();
  }
  json.end_array();
  return json.take();
}

}  // namespace kafkasim::sim
