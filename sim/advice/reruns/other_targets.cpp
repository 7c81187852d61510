#include "sim/advice/reruns/other_targets.hpp"

#include <algorithm>
#include <set>
#include <string>

#include "sim/advice/reruns/fault_targets.hpp"
#include "sim/advice/reruns/prevention.hpp"

namespace kafkasim::sim {
namespace {

// The machines that each timeline entry has struck.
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
    for (const std::string& host : entry.hosts) count += host.starts_with("broker ") ? 1 : 0;
  return count;
}

// Racks can differ in size, and the failure of more brokers is another fault.
bool has_same_faults(const Result& first, const WhatIfRun* other) {
  return other != nullptr && !other->unfinished && entries_applied(other->result) >= entries_applied(first) &&
         struck_brokers(other->result) <= struck_brokers(first);
}

// The run without the change in which the faults strike the same machines as in `changed`. Its shift is another one
// if the change adds brokers or members. If no shift gives these machines, it is the run with the same shift.
const WhatIfRun* unchanged_run(Reruns& reruns, const Rerun& rerun, const Result& changed) {
  const auto with_shift = [&](std::size_t shift) {
    const WhatIfRun* const run = reruns.get({.seed = rerun.seed, .target_shift = shift});
    return run != nullptr && !run->unfinished ? run : nullptr;
  };
  const WhatIfRun* const same_shift = with_shift(rerun.target_shift);
  if (same_shift == nullptr || struck_hosts(same_shift->result) == struck_hosts(changed)) return same_shift;
  const std::size_t wanted = std::min(reruns.plan.other_targets, count_target_shifts(*reruns.scenario, nullptr));
  const std::size_t shifts = reruns.plan.affordable(wanted, *reruns.before);
  for (std::size_t shift = 0; shift <= shifts; ++shift)
    if (const WhatIfRun* run = with_shift(shift); run != nullptr && struck_hosts(run->result) == struck_hosts(changed))
      return run;
  return same_shift;
}

enum class HelpAtTarget : std::uint8_t { as_before, in_part, none };

// The problem can be larger at another target, so the run is also compared with one without the change.
HelpAtTarget help_at_target(Reruns& reruns, const Remedy& remedy, const Rerun& rerun, const WhatIfRun& after) {
  const Symptom& symptom = reruns.symptom;
  const auto helps = [&](std::int64_t from) {
    return remedy.is<outcomes::Prevents>() ? is_gone(symptom, from, after) : is_a_gain(from, after.remaining);
  };
  if (helps(symptom.baseline)) return HelpAtTarget::as_before;
  const WhatIfRun* const unchanged = symptom.expectation ? nullptr : unchanged_run(reruns, rerun, after.result);
  if (unchanged == nullptr) return HelpAtTarget::none;
  if (helps(unchanged->remaining)) return HelpAtTarget::as_before;
  const bool reduces =
      !reads_nothing(symptom, after.result) && is_clearly_less(symptom, unchanged->remaining, after.remaining);
  return reduces ? HelpAtTarget::in_part : HelpAtTarget::none;
}

// Names the machines that the faults strike in `after` instead, and the symptom there.
Message other_target_message(std::string_view id, const Symptom& symptom, const Result& first, const WhatIfRun& after) {
  const StruckHosts earlier = struck_hosts(first), hosts = struck_hosts(after.result);
  std::vector<std::string> moved;
  std::int64_t faults = 0;  // those that add a machine to `moved`
  for (std::size_t i = 0; i < std::min(hosts.size(), earlier.size()); ++i) {
    if (hosts[i] == earlier[i]) continue;
    const std::size_t known = moved.size();
    for (const std::string& host : hosts[i])
      if (!std::ranges::contains(moved, host)) moved.push_back(host);
    faults += moved.size() > known ? 1 : 0;
  }
  const std::string value = symptom.expectation ? expectation_value(after.result, symptom)
                                                : amount_message(symptom.kind, after.remaining).text();
  return {id, {{"hosts", moved}, {"faults", faults}, {"there", value}}};
}

void fail_with_target(Remedy& remedy, Message target) {
  remedy.outcome = outcomes::DependsOnTarget{std::move(target)};
  remedy.effect.trend = SymptomTrend::clear_gain;
  remedy.effect.other_gain = {};
  remedy.confirmation.targets = 0;
}

}  // namespace

std::vector<Rerun> reruns_with_other_targets(const Reruns& reruns, const Proposal& proposal) {
  if (reruns.symptom.unrelated) return {};
  const Scenario changed = load_rerun(reruns.plan, reruns.with(proposal)).value();
  const std::size_t shifts = count_target_shifts(changed, reruns.symptom.condition.get());
  std::vector<Rerun> shifted(std::min(reruns.plan.other_targets, shifts), reruns.with(proposal));
  for (std::size_t i = 0; i < shifted.size(); ++i) shifted[i].target_shift = i + 1;
  return shifted;
}

void try_other_targets(Reruns& reruns, Remedy& remedy) {
  std::vector<Rerun> shifted = reruns_with_other_targets(reruns, remedy.proposal);
  shifted.resize(reruns.plan.affordable(shifted.size(), *reruns.before));
  const Result& first = reruns.get(reruns.with(remedy.proposal))->result;
  std::set<StruckHosts> tested{struck_hosts(first)};
  const WhatIfRun* partial = nullptr;  // the worst run in which the change helps only in part
  for (const Rerun& rerun : shifted) {
    const WhatIfRun* const after = reruns.get(rerun);
    if (!has_same_faults(first, after) || !tested.insert(struck_hosts(after->result)).second) continue;
    const HelpAtTarget help = help_at_target(reruns, remedy, rerun, *after);
    if (help == HelpAtTarget::none)
      return fail_with_target(remedy, other_target_message("fix.other-target", reruns.symptom, first, *after));
    if (help == HelpAtTarget::in_part && (partial == nullptr || after->remaining > partial->remaining)) partial = after;
    ++remedy.confirmation.targets;
  }
  if (partial != nullptr)
    fail_with_target(remedy, other_target_message("fix.other-target-in-part", reruns.symptom, first, *partial));
}

}  // namespace kafkasim::sim
