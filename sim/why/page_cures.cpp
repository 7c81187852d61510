#include "sim/why/page_cures.hpp"

#include <utility>

#include "sim/report/json_writer.hpp"
#include "sim/why/answer.hpp"
#include "sim/why/cures.hpp"
#include "sim/why/examined.hpp"
#include "sim/why/page_causes.hpp"

namespace kafkasim::sim {

std::string page_cures(std::shared_ptr<const Scenario> scenario, const TrialPlan& plan) {
  const ExaminedRun run{std::move(scenario)};
  JsonWriter json{JsonWriter::Style::one_line};
  json.begin_array();
  for (const Explained& one : explained(*run)) {
    const Harm harm = one.complaint.harm;
    if (one.complaint.number > 0) continue;  // the longest one speaks for it
    Cause cause = one.cause;
    const auto& [trials, needed] = find_cures(plan, run->result(), one.complaint, run->scenario(), cause);
    json.begin_object();
    json.key("harm").string(name(harm == Harm::passed ? Harm::skipped : harm));  // as the page's causes have it
    json.key("of").string(one.complaint.of);
    json.key("changes").begin_array();
    for (const Trial& trial : trials) {
      if (trial.outcome == Trial::Outcome::refused) continue;
      json.begin_object();
      json.key("set").string(trial.change.set);
      json.key("helps").boolean(trial.outcome == Trial::Outcome::saved);
      json.key("says").string(outcome_text(trial, harm));
      json.end_object();
    }
    json.end_array();
    // The page told its cause before anything was tried: another one may have been found.
    const bool stands = cause.id == one.cause.id && is_confirmed(needed, trials);
    json.key("confirmed").boolean(!one.cause || stands);
    json.key("needs").begin_array();
    for (const std::string& entry : needed) json.string(entry);
    json.end_array();
    const bool instant = gravity(harm) != Gravity::waiting && one.cause.to != kNever;
    const std::optional<Danger> danger = instant && !needed.empty()
                                             ? danger_window(plan, run->result(), one.complaint, needed, one.cause.to)
                                             : std::nullopt;
    json.key("danger").string(danger ? danger_text(*danger) : "");
    json.end_object();
  }
  json.end_array();
  return json.take();
}

}  // namespace kafkasim::sim
