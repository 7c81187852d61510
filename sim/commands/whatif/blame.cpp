#include "sim/commands/whatif/blame.hpp"

#include <algorithm>
#include <map>

#include "sim/commands/whatif/timeline_entries.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/record/result/measure.hpp"
#include "sim/record/result/reasons.hpp"

namespace kafkasim::sim {
namespace {

// Keeps the outcome of each set of entries, so that no run is repeated.
class KnownTrials {
 public:
  explicit KnownTrials(const EntryReruns& reruns) : reruns_{reruns} {}

  void run(std::vector<EntrySet> removals) {
    std::erase_if(removals, [&](const EntrySet& removal) { return trials_.contains(removal); });
    const std::vector<EntryTrial> outcomes = reruns_(removals);
    for (std::size_t i = 0; i < removals.size(); ++i) trials_[removals[i]] = outcomes[i];
  }
  const EntryTrial& at(const EntrySet& removal) const { return trials_.at(removal); }

 private:
  const EntryReruns& reruns_;
  std::map<EntrySet, EntryTrial> trials_;
};

// Looks for other entries that hide the effect of this one.
void find_masking_entries(const Finding& finding, const std::vector<std::size_t>& suspects, KnownTrials& trials,
                          EntryEffect& effect) {
  std::vector<EntrySet> candidates;
  EntrySet blamed = finding.entries, all{suspects.begin(), suspects.end()};
  for (EntrySet* entries : {&blamed, &all}) entries->erase(effect.entry);
  for (const std::size_t other : suspects)
    if (other != effect.entry) candidates.push_back({other});
  if (blamed.size() > 1) candidates.push_back(blamed);
  if (all.size() > 1 && all != blamed) candidates.push_back(all);
  for (const EntrySet& others : candidates) {
    EntrySet both = others;
    both.insert(effect.entry);
    trials.run({others, both});
    const EntryTrial &with_it = trials.at(others), &without_it = trials.at(both);
    if (!with_it.remaining || !without_it.remaining) {
      effect.kind = EntryEffect::Kind::unknown;
    } else if (*without_it.remaining < *with_it.remaining &&
               measure_moves(finding, *with_it.remaining, *without_it.remaining)) {
      effect = {EntryEffect::Kind::moves_masked, effect.entry, others, without_it};
      return;
    }
  }
}

bool is_gone(const Symptom& symptom, const EntryTrial& trial) {
  return symptom.expectation ? trial.removes_symptom
                             : trial.remaining == 0 && shortest_finding(symptom.kind) == Duration{};
}

// Turns the effects into sentences, and names the entries that matter.
class BlameReport {
 public:
  BlameReport(const Scenario& scenario, const Symptom& symptom, const Finding& finding, std::int64_t baseline)
      : scenario_{scenario}, symptom_{symptom}, finding_{finding}, baseline_{baseline} {}

  Blame of(const std::vector<EntryEffect>& effects) {
    for (const EntryEffect& effect : effects) add(effect);
    const std::size_t count = sufficient_.size();
    std::sort(sufficient_.begin(), sufficient_.end());
    sufficient_.erase(std::unique(sufficient_.begin(), sufficient_.end()), sufficient_.end());
    if (count > 0)
      blame_.statements.insert(blame_.statements.begin(),
                               Message{count == 1 ? "why.needs" : "why.needs-each", {{"entries", sufficient_}}});
    if (!blame_.refuted.empty()) blame_.statements.push_back({"why.no-effect", {{"entries", texts(blame_.refuted)}}});
    return std::move(blame_);
  }

 private:
  std::vector<std::string> texts(const EntrySet& entries) const {
    std::vector<std::string> names;
    for (const std::size_t entry : entries) names.push_back(entry_text(scenario_, scenario_.timeline[entry]));
    return names;
  }

  void add(const EntryEffect& effect) {
    const bool blamed = finding_.entries.contains(effect.entry);
    const EntryTrial& trial = effect.trial;
    if (effect.kind == EntryEffect::Kind::unknown || (!blamed && trial.has_side_effects)) return;
    EntrySet entries = effect.others;
    entries.insert(effect.entry);
    const std::vector<std::string> names = texts(entries);
    const auto falls = [&](std::string_view id) {
      return Message{id,
                     {{"entries", names},
                      {"measure", is_time(finding_.kind) && finding_.scope == Finding::Scope::incident
                                      ? Message{"why.measure-of-incident", {{"partitions", finding_.partition_names}}}
                                      : Message{"why.measure"}},
                      {"before", amount_message(symptom_.kind, baseline_)},
                      {"left", remainder_message(symptom_.kind, *trial.remaining)}}};
    };
    if (effect.kind == EntryEffect::Kind::moves_masked) {
      if (*trial.remaining < baseline_ && reported_.insert(entries).second)
        blame_.statements.push_back(falls("why.together").set({"entry", texts({effect.entry})}));
      return;
    }
    if (trial.removes_symptom && !trial.has_side_effects) blame_.needed.push_back(names.front());
    // Any change of a run moves a count a little, so an entry that is not blamed must do more.
    const std::int64_t notable = is_time(symptom_.kind) ? baseline_ / 5 : baseline_ / 2;
    if (is_gone(symptom_, trial))
      sufficient_.push_back(names.front());
    else if (effect.kind == EntryEffect::Kind::moves && baseline_ - *trial.remaining > (blamed ? 0 : notable))
      blame_.statements.push_back(falls("why.falls"));
    else if (effect.kind == EntryEffect::Kind::replaced && blamed &&
             severity_of(symptom_.kind) != SymptomSeverity::delay)
      blame_.statements.push_back(falls("why.other-cause"));
    else if (effect.kind != EntryEffect::Kind::moves && blamed)
      blame_.refuted.insert(effect.entry);
  }

  const Scenario& scenario_;
  const Symptom& symptom_;
  const Finding& finding_;
  std::int64_t baseline_;
  Blame blame_;
  std::vector<std::string> sufficient_;  // the entries without which nothing remains
  std::set<EntrySet> reported_;
};

void remove_refuted_faults(Blame& blame, Finding& finding) {
  std::vector<Message> refuted, confirmed;
  for (const BlamedFault& fault : finding.faults) {
    const bool is_refuted = blame.refuted.contains(fault.entry);
    for (const Message& clause : single_clauses(fault.clause)) (is_refuted ? refuted : confirmed).push_back(clause);
    if (is_refuted) blame.refuted_events.insert(fault.event);
  }
  remove_clauses(finding.explanation, [&](const Message& clause) {
    const auto is_it = [&](const Message& fault) {
      return fault.key() == clause.key() && Message{fault}.absorb(clause);
    };
    return std::any_of(refuted.begin(), refuted.end(), is_it) &&
           std::none_of(confirmed.begin(), confirmed.end(), is_it);
  });
  std::erase_if(finding.entries, [&](std::size_t entry) { return blame.refuted.contains(entry); });
}

}  // namespace

bool measure_moves(const Finding& finding, std::int64_t before, std::int64_t after) {
  return std::abs(after - before) > std::min(finding.amount, std::max(before, after)) / 50;
}

std::vector<EntryEffect> entry_effects(const Finding& finding, std::int64_t baseline,
                                       const std::vector<std::size_t>& suspects, const EntryReruns& reruns,
                                       Suspects tested) {
  KnownTrials trials{reruns};
  std::vector<EntrySet> singles;
  for (const std::size_t entry : suspects)
    if (tested == Suspects::all || finding.entries.contains(entry)) singles.push_back({entry});
  trials.run(singles);
  std::vector<EntryEffect> effects;
  for (const EntrySet& single : singles) {
    const std::size_t entry = *single.begin();
    EntryEffect& effect = effects.emplace_back(EntryEffect{.entry = entry, .trial = trials.at({entry})});
    if (!effect.trial.remaining) continue;
    const bool moves = effect.trial.removes_symptom || measure_moves(finding, baseline, *effect.trial.remaining);
    effect.kind = moves ? EntryEffect::Kind::moves : EntryEffect::Kind::none;
    if (!moves && finding.entries.contains(entry)) find_masking_entries(finding, suspects, trials, effect);
    if (effect.kind == EntryEffect::Kind::none && effect.trial.has_other_cause)
      effect.kind = EntryEffect::Kind::replaced;
  }
  return effects;
}

std::string refuted_setting(const WhatIfPlan& plan, const Scenario& scenario, const Result& before,
                            const Symptom& symptom, const Finding& finding) {
  constexpr std::size_t kMostDigits = 12;
  const auto [path, value] = setting_of_cause(finding, symptom, scenario);
  const std::int64_t baseline = amount(before, symptom);
  if (!is_count(value) || value.size() > kMostDigits || baseline == 0) return "";
  const std::int64_t current = std::stoll(value);
  // A lower timeout can matter only if it is shorter than the wait.
  const bool is_timeout = path.ends_with(".ms") && is_time(finding.kind);
  const std::int64_t lower = is_timeout ? std::min<std::int64_t>(current / 4, Duration{baseline} / 2ms) : current / 4;
  // The broker's limits may forbid one of the values. The other one alone proves nothing.
  for (const std::int64_t other : {lower, current * 4}) {
    const std::optional<std::int64_t> after = measure_with(plan, before, symptom, path + "=" + std::to_string(other));
    if (!after || other == current || measure_moves(finding, baseline, *after)) return "";
  }
  return path;
}

Blame test_blame(const WhatIfPlan& plan, const Scenario& scenario, const Result& before, const Symptom& symptom,
                 Finding& finding) {
  std::vector<std::size_t> suspects = suspect_entries(scenario, before, finding);
  // A `gets` check disappears with its own entry, which proves nothing.
  if (const ExpectationResult* expected = expectation_of(before, symptom); expected != nullptr && expected->of_call)
    std::erase_if(suspects, [&](std::size_t entry) {
      return scenario.timeline[entry].place.line == expected->line && before.timeline[entry].at == expected->at;
    });
  const std::int64_t baseline = amount(before, symptom);
  const EntryReruns reruns = [&](const std::vector<EntrySet>& removals) {
    return try_without(plan, scenario, before, symptom, removals);
  };
  Blame blame =
      BlameReport{scenario, symptom, finding, baseline}.of(entry_effects(finding, baseline, suspects, reruns));
  remove_refuted_faults(blame, finding);
  blame.refuted_setting = refuted_setting(plan, scenario, before, symptom, finding);
  if (blame.refuted_setting.empty()) return blame;
  const std::string_view lead = finding.explanation.lead;
  remove_clauses(finding.explanation, [lead](const Message& clause) { return clause.id() == lead; });
  finding.explanation.cause = Cause::unknown;
  blame.statements.push_back({"why.setting-no-effect", {{"setting", blame.refuted_setting}}});
  return blame;
}

Message remainder_message(SymptomKind kind, std::int64_t remaining) {
  if (remaining == 0 && shortest_finding(kind) > Duration{})
    return {"amount.below", {{"time", shortest_finding(kind)}}};
  if (kind == SymptomKind::outage && remaining > 0 && Duration{remaining} < 1s)
    return {"amount.at-most", {{"time", Duration{remaining}}}};
  return amount_message(kind, remaining);
}

}  // namespace kafkasim::sim
