#include "sim/commands/why/remedy_search.hpp"

#include <algorithm>
#include <set>

#include "core/base/stable_order.hpp"
#include "sim/commands/whatif/non_default_settings.hpp"
#include "sim/commands/whatif/what_if_run.hpp"
#include "sim/commands/why/answer.hpp"
#include "sim/common/text/number_format.hpp"

namespace kafkasim::sim {
namespace {

// A change that weakens a guarantee does not count, because it helps regardless of the cause.
bool helps(const Remedy& remedy) {
  return remedy.outcome <= Remedy::Outcome::sometimes && remedy.change.tradeoff.empty();
}

// A pair of changes is not worth reporting if one of them prevents the symptom alone, unless only the pair also ends
// the wait of the consumers.
void drop_needless_pairs(std::vector<Remedy>& remedies) {
  std::set<std::string> sufficient, complete;
  for (const Remedy& remedy : remedies) {
    if (!remedy.change.prerequisite.empty() || !helps(remedy)) continue;
    sufficient.insert(remedy.change.set);
    if (!remedy.remaining_wait) complete.insert(remedy.change.set);
  }
  std::erase_if(remedies, [&](const Remedy& remedy) {
    const ConfigChange& change = remedy.change;
    const std::set<std::string>& as_good = helps(remedy) && !remedy.remaining_wait ? complete : sufficient;
    return !change.prerequisite.empty() && (as_good.contains(change.set) || as_good.contains(change.prerequisite));
  });
}

// If a fix is known, a reset is still worth a rerun for a client's limit or timeout that no fix changes.
std::vector<ConfigChange> other_client_limits(std::vector<ConfigChange> resets, const std::vector<Remedy>& remedies) {
  std::erase_if(resets, [&](const ConfigChange& reset) {
    const std::string path = reset.set.substr(0, reset.set.find('=') + 1);
    const auto fixes_it = [&](const Remedy& remedy) { return helps(remedy) && remedy.change.set.starts_with(path); };
    const bool of_client = path.starts_with("producers.") || path.starts_with("consumers.");
    return !of_client || !is_count(reset.set.substr(path.size())) ||
           std::any_of(remedies.begin(), remedies.end(), fixes_it);
  });
  return resets;
}

// The pairs of the changes that reduce the measure most. Two changes of one setting are no pair.
std::vector<ConfigChange> pairs_of(std::vector<Remedy> tried, std::size_t most) {
  std::erase_if(tried, [](const Remedy& remedy) {
    return remedy.outcome != Remedy::Outcome::no_help || remedy.is_worse || !remedy.change.prerequisite.empty();
  });
  stable_order(tried, [](const Remedy& a, const Remedy& b) { return a.remaining < b.remaining; });
  const auto path_of = [](const Remedy& remedy) { return remedy.change.set.substr(0, remedy.change.set.find('=')); };
  std::vector<ConfigChange> pairs;
  for (std::size_t second = 1; second < tried.size(); ++second)
    for (std::size_t first = 0; first < second && pairs.size() < most; ++first) {
      const ConfigChange &a = tried[first].change, &b = tried[second].change;
      if (path_of(tried[first]) == path_of(tried[second])) continue;
      pairs.push_back({.set = a.set, .prerequisite = b.set, .risks = a.risks});
      if (a.risks != b.risks) pairs.back().risks.insert(pairs.back().risks.end(), b.risks.begin(), b.risks.end());
    }
  return pairs;
}

}  // namespace

Remedies find_remedies(const WhatIfPlan& plan, const Result& before, const Symptom& symptom, const Scenario& scenario,
                       Finding& finding) {
  Remedies found;
  const auto candidates = [&](const Finding& of) {
    return with_needed_removals(plan, candidate_changes(of, symptom, scenario));
  };
  found.remedies = try_changes(plan, before, symptom, candidates(finding));
  found.blame = test_blame(plan, scenario, before, symptom, finding);
  std::vector<Remedy> tried = found.remedies;
  const auto has_fix = [&](ChangePriority lowest) {
    return std::any_of(found.remedies.begin(), found.remedies.end(), [&](const Remedy& remedy) {
      return helps(remedy) && (plan.shortened || remedy.change.priority <= lowest);
    });
  };
  // Of the further changes, only those that help with most seeds are worth reporting.
  const auto try_further = [&](std::vector<ConfigChange> changes) {
    std::erase_if(changes, [&](const ConfigChange& change) {
      return !change.tradeoff.empty() || std::any_of(tried.begin(), tried.end(), [&](const Remedy& known) {
        return known.change.set == change.set && known.change.prerequisite == change.prerequisite;
      });
    });
    const std::size_t known = found.remedies.size();
    for (const Remedy& remedy : try_changes(plan, before, symptom, changes)) {
      tried.push_back(remedy);
      if (helps(remedy) && !remedy.helps_by_chance()) found.remedies.push_back(remedy);
    }
    return found.remedies.size() > known;
  };
  for (const Finding& wait : symptom.waits)
    if (!has_fix(ChangePriority::first)) try_further(candidates(wait));
  for (const Cause cause : finding.explanation.lesser_causes) {
    Finding lesser = finding;
    lesser.explanation.cause = cause;
    if (!has_fix(ChangePriority::usual)) try_further(candidates(lesser));
  }
  const std::size_t first_reset = found.remedies.size();
  if (!has_fix(ChangePriority::usual) && try_further(resets_to_defaults(symptom, scenario)) &&
      finding.explanation.cause == Cause::unknown)
    finding.explanation.append(cause_of_setting(found.remedies[first_reset], scenario));
  if (!has_fix(ChangePriority::first))
    try_further(other_client_limits(resets_to_defaults(symptom, scenario), found.remedies));
  std::erase_if(tried, [](const Remedy& remedy) { return !remedy.change.tradeoff.empty(); });
  if (!has_fix(ChangePriority::last)) try_further(pairs_of(tried, plan.shortened ? 1 : 6));
  drop_needless_pairs(found.remedies);
  return found;
}

}  // namespace kafkasim::sim
