#include "sim/commands/why/cures.hpp"

#include <algorithm>
#include <iterator>

#include "sim/commands/whatif/own_settings.hpp"
#include "sim/commands/why/answer.hpp"

namespace kafkasim::sim {
namespace {

// A weaker promise helps with much, whatever the cause.
bool helps(const Trial& trial) { return trial.outcome <= Trial::Outcome::sometimes && trial.change.gives_up.empty(); }

}  // namespace

Cures find_cures(const TrialPlan& plan, const Result& before, const Complaint& complaint, const Scenario& scenario,
                 Finding& finding) {
  Cures found;
  found.trials = try_changes(plan, before, complaint, changes_for(finding, complaint, scenario));
  found.needed = needed_for(plan, before, complaint, finding);
  if (std::any_of(found.trials.begin(), found.trials.end(), helps)) return found;
  std::vector<Change> own = back_to_defaults(complaint, scenario);
  std::erase_if(own, [&](const Change& one) {
    return std::any_of(found.trials.begin(), found.trials.end(),
                       [&](const Trial& tried) { return tried.change.set == one.set; });
  });
  std::vector<Trial> tried = try_changes(plan, before, complaint, own);
  std::erase_if(tried, [](const Trial& one) { return !helps(one); });  // nobody had thought of the others
  if (!tried.empty() && finding.explanation.cause == Cause::unknown)
    finding.explanation.append(cause_of_setting(tried.front(), scenario));
  std::move(tried.begin(), tried.end(), std::back_inserter(found.trials));
  return found;
}

}  // namespace kafkasim::sim
