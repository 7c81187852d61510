// The runs in this file have these names:
// - `first` has the change and the original targets. It has shown that the change helps.
// - `shifted` has the change and other targets.
// - `unchanged` has the targets of `shifted`, but not the change.
#include "sim/advice/reruns/other_targets.hpp"

#include <algorithm>
#include <set>
#include <string>

#include "sim/advice/reruns/prevention.hpp"
#include "sim/advice/reruns/target_shifts.hpp"

namespace kafkasim::sim {
namespace {

// The machines that each timeline entry has affected.
using StruckHosts = std::vector<std::vector<std::string>>;

StruckHosts struck_hosts(const Result& result) {
  StruckHosts hosts;
  hosts.reserve(result.timeline.size());
  for (const EntryResult& entry : result.timeline) hosts.push_back(entry.hosts);
  return hosts;
}

std::int64_t struck_brokers(const Result& result) {
  std::int64_t count = 0;
  for (const EntryResult& entry : result.timeline)
    for (const std::string& host : entry.hosts)
      if (host.starts_with("broker ")) ++count;
  return count;
}

// The shifted run counts only if no fewer entries take effect in it, and if it strikes no more brokers. Racks can
// differ in size, and the failure of more brokers is another fault.
bool has_comparable_faults(const Result& first, const WhatIfRun* shifted) {
  if (shifted == nullptr || shifted->unfinished) return false;
  return entries_applied(shifted->result) >= entries_applied(first) &&
         struck_brokers(shifted->result) <= struck_brokers(first);
}

// Finds the run without the change in which the faults strike the same machines as in `shifted`, the result of
// `rerun`. That run needs another shift if the change adds brokers or members. If no shift gives these machines, the
// function returns the run with the shift of `rerun`. It returns null if that run is invalid or does not finish.
const WhatIfRun* unchanged_run(Reruns& reruns, const Rerun& rerun, const Result& shifted) {
  const auto finished_run = [&](std::size_t shift) {
    const WhatIfRun* const run = reruns.get({.seed = rerun.seed, .target_shift = shift});
    return run != nullptr && !run->unfinished ? run : nullptr;
  };
  const StruckHosts wanted_hosts = struck_hosts(shifted);
  const WhatIfRun* const same_shift = finished_run(rerun.target_shift);
  if (same_shift == nullptr || struck_hosts(same_shift->result) == wanted_hosts) return same_shift;

  const std::size_t possible_shifts = count_target_shifts(*reruns.scenario, /*expectation=*/nullptr);
  const std::size_t last_shift =
      reruns.plan.affordable(std::min(reruns.plan.other_targets, possible_shifts), *reruns.before);
  for (std::size_t shift = 0; shift <= last_shift; ++shift) {
    const WhatIfRun* const run = finished_run(shift);
    if (run != nullptr && struck_hosts(run->result) == wanted_hosts) return run;
  }
  return same_shift;
}

// How much a change helps at another target, compared with the original target.
enum class HelpAtTarget : std::uint8_t { as_before, in_part, none };

// The problem can be larger at another target. If `shifted` shows no help compared with the original run, it is
// therefore also compared with the unchanged run. An expectation has a fixed limit, so it gets no such comparison.
HelpAtTarget help_at_target(Reruns& reruns, const Remedy& remedy, const Rerun& rerun, const WhatIfRun& shifted) {
  const Symptom& symptom = reruns.symptom;
  const auto helps_compared_with = [&](std::int64_t amount_before) {
    if (remedy.is<outcomes::Prevents>()) return is_prevented(symptom, amount_before, shifted);
    return is_a_gain(amount_before, shifted.remaining);
  };
  if (helps_compared_with(symptom.original_amount)) return HelpAtTarget::as_before;
  if (symptom.expectation) return HelpAtTarget::none;

  const WhatIfRun* const unchanged = unchanged_run(reruns, rerun, shifted.result);
  if (unchanged == nullptr) return HelpAtTarget::none;
  if (helps_compared_with(unchanged->remaining)) return HelpAtTarget::as_before;
  const bool reduces =
      !reads_nothing(symptom, shifted.result) && is_clearly_less(symptom, unchanged->remaining, shifted.remaining);
  return reduces ? HelpAtTarget::in_part : HelpAtTarget::none;
}

// Names the machines that the faults strike in `shifted` instead, and gives the value of the symptom in that run.
Message other_target_message(std::string_view id, const Symptom& symptom, const Result& first,
                             const WhatIfRun& shifted) {
  const StruckHosts first_hosts = struck_hosts(first), shifted_hosts = struck_hosts(shifted.result);
  std::vector<std::string> named_hosts;
  std::int64_t named_faults = 0;  // the faults that add a machine to `named_hosts`
  for (std::size_t entry = 0; entry < std::min(shifted_hosts.size(), first_hosts.size()); ++entry) {
    if (shifted_hosts[entry] == first_hosts[entry]) continue;
    const std::size_t count_before = named_hosts.size();
    for (const std::string& host : shifted_hosts[entry])
      if (!std::ranges::contains(named_hosts, host)) named_hosts.push_back(host);
    if (named_hosts.size() > count_before) ++named_faults;
  }
  const std::string value = symptom.expectation ? expectation_value(shifted.result, symptom)
                                                : amount_message(symptom.kind, shifted.remaining).text();
  return {id, {{"hosts", named_hosts}, {"faults", named_faults}, {"there", value}}};
}

void mark_as_dependent_on_target(Remedy& remedy, Message target) {
  remedy.outcome = outcomes::DependsOnTarget{std::move(target)};
  remedy.effect.trend = SymptomTrend::clear_gain;  // the trend describes the original target
  remedy.effect.other_gain = {};
  remedy.confirmation.targets = 0;
}

}  // namespace

std::vector<Rerun> reruns_with_other_targets(const Reruns& reruns, const Proposal& proposal) {
  if (reruns.symptom.unrelated) return {};
  const Scenario changed = load_rerun(reruns.plan, reruns.with(proposal)).value();
  const std::size_t shifts = count_target_shifts(changed, reruns.symptom.condition.get());
  std::vector<Rerun> requests(std::min(reruns.plan.other_targets, shifts), reruns.with(proposal));
  for (std::size_t i = 0; i < requests.size(); ++i) requests[i].target_shift = i + 1;
  return requests;
}

void try_other_targets(Reruns& reruns, Remedy& remedy) {
  const Symptom& symptom = reruns.symptom;
  std::vector<Rerun> requests = reruns_with_other_targets(reruns, remedy.proposal);
  requests.resize(reruns.plan.affordable(requests.size(), *reruns.before));
  const Result& first = reruns.get(reruns.with(remedy.proposal))->result;
  std::set<StruckHosts> tested{struck_hosts(first)};
  const WhatIfRun* worst_partial = nullptr;  // the worst run in which the change helps only in part
  for (const Rerun& rerun : requests) {
    const WhatIfRun* const shifted = reruns.get(rerun);
    if (!has_comparable_faults(first, shifted)) continue;
    const bool strikes_new_hosts = tested.insert(struck_hosts(shifted->result)).second;
    if (!strikes_new_hosts) continue;

    const HelpAtTarget help = help_at_target(reruns, remedy, rerun, *shifted);
    if (help == HelpAtTarget::none) {
      mark_as_dependent_on_target(remedy, other_target_message("fix.other-target", symptom, first, *shifted));
      return;
    }
    const bool is_worst = worst_partial == nullptr || shifted->remaining > worst_partial->remaining;
    if (help == HelpAtTarget::in_part && is_worst) worst_partial = shifted;
    ++remedy.confirmation.targets;
  }
  if (worst_partial == nullptr) return;
  mark_as_dependent_on_target(remedy, other_target_message("fix.other-target-in-part", symptom, first, *worst_partial));
}

}  // namespace kafkasim::sim
