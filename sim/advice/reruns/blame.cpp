#include "sim/advice/reruns/blame.hpp"

#include <algorithm>
#include <map>

#include "sim/advice/reruns/prevention.hpp"
#include "sim/advice/symptoms/run_totals.hpp"
#include "sim/advice/symptoms/timeline_entries.hpp"
#include "sim/common/text/number_format.hpp"

namespace kafkasim::sim {
namespace {

// Whether two values of a metric differ by more than 2 %.
bool metric_moves(std::int64_t before, std::int64_t after) {
  return std::abs(after - before) > std::max(before, after) / 50;
}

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
    } else if (*without_it.remaining < *with_it.remaining && metric_moves(*with_it.remaining, *without_it.remaining)) {
      effect = {EntryEffect::Kind::moves_masked, effect.entry, others, without_it, effect.alone};
      return;
    }
  }
}

// Turns the effects into sentences, and names the entries that matter. Each fault gets a sentence if any entry does,
// because one fault alone would be read as the only cause.
class BlameReport {
 public:
  BlameReport(const Scenario& scenario, const Symptom& symptom, const Finding& finding)
      : scenario_{scenario}, symptom_{symptom}, finding_{finding}, baseline_{symptom.baseline} {}

  Blame of(const std::vector<EntryEffect>& effects) {
    for (const EntryEffect& effect : effects) add(effect);
    if (!sufficient_.empty())
      blame_.statements.insert(blame_.statements.begin(),
                               about(sufficient_.size() == 1 ? "why.needs" : "why.needs-each", sufficient_));
    if (lacks_a_fault_) return {std::move(blame_.needed), {}, {}};
    if (blame_.statements.empty() && joint_.empty()) return std::move(blame_);
    for (const Message& statement : other_faults_) blame_.statements.push_back(statement);
    for (const Message& statement : joint_) blame_.statements.push_back(statement);
    return std::move(blame_);
  }

 private:
  std::vector<std::string> texts(const EntrySet& entries) const {
    std::vector<std::string> names;
    for (const std::size_t entry : entries) names.push_back(entry_text(scenario_, scenario_.timeline[entry]));
    return names;
  }

  Message about(std::string_view id, const EntrySet& entries) const {
    std::vector<std::string> names;
    for (const std::size_t entry : entries) names.push_back(entry_name(scenario_, scenario_.timeline[entry]));
    return {id, {{"entries", texts(entries)}, {"names", names}}};
  }

  // The answer states a failed expectation with its own value, so the reruns do too.
  Message value_without(std::string_view id, const EntrySet& entries, const EntryTrial& trial) const {
    const Message left = amount_message(symptom_.kind, *trial.remaining);
    return about(id, entries)
        .set({"metric", symptom_.metric.expression()})
        .set({"before", amount_message(symptom_.kind, baseline_)})
        .set({"left", left})
        .set({"value", trial.expectation_value.empty() ? left.text() : trial.expectation_value});
  }

  void add(const EntryEffect& effect) {
    const bool blamed = finding_.entries.contains(effect.entry);
    const bool is_fault = scenario_.timeline[effect.entry].verb().fault;
    const EntryTrial& trial = effect.alone;
    if (!trial.remaining) lacks_a_fault_ = lacks_a_fault_ || blamed || is_fault;
    if (!trial.remaining || (!blamed && !is_fault && trial.has_side_effects)) return;
    if (is_fault && trial.is_similar) blame_.without_effect.insert(effect.entry);
    const EntrySet alone{effect.entry};
    if (effect.kind == EntryEffect::Kind::moves_masked && *effect.trial.remaining < baseline_) {
      EntrySet entries = effect.others;
      entries.insert(effect.entry);
      if (reported_.insert(entries).second)
        joint_.push_back(value_without("why.together", entries, effect.trial).set({"entry", texts(alone)}));
    }
    if (trial.removes_symptom && !trial.has_side_effects) blame_.needed.push_back(texts(alone).front());
    // Any change of a run moves a count a little, so an entry that is not blamed must do more.
    const std::int64_t notable = is_time(symptom_.kind) ? baseline_ / 5 : baseline_ / 2;
    const bool has_value = symptom_.metric || !trial.expectation_value.empty();
    if (symptom_.expectation ? trial.removes_symptom : *trial.remaining == 0)
      sufficient_.insert(effect.entry);
    else if (effect.kind == EntryEffect::Kind::moves && baseline_ - *trial.remaining > (blamed ? 0 : notable))
      blame_.statements.push_back(value_without("why.falls", alone, trial));
    else if (effect.kind == EntryEffect::Kind::none && blamed && symptom_.metric)
      blame_.statements.push_back(value_without("why.no-effect", alone, trial));
    else if ((blamed || is_fault) && has_value)
      other_faults_.push_back(value_without("why.without", alone, trial));
  }

  const Scenario& scenario_;
  const Symptom& symptom_;
  const Finding& finding_;
  std::int64_t baseline_;
  Blame blame_;
  EntrySet sufficient_;  // the entries without which nothing remains
  std::vector<Message> other_faults_, joint_;
  std::set<EntrySet> reported_;
  bool lacks_a_fault_ = false;  // the rerun without one of them did not finish
};

EntryTrial trial_of(const Symptom& symptom, const Result& before, const WhatIfRun& after) {
  if (after.unfinished) return {};
  const auto is_near = [](std::int64_t from, std::int64_t to) { return std::abs(to - from) <= from / 10; };
  EntryTrial trial{
      .remaining = after.remaining,
      .removes_symptom = is_prevented(symptom, symptom.baseline, after),
      .has_side_effects = reads_nothing(symptom, after.result) || keeps_a_problem(symptom, before, after.result),
      .expectation_value = expectation_value(after.result, symptom)};
  trial.is_similar =
      symptom.baseline > 0 && !trial.removes_symptom && is_near(symptom.baseline, after.remaining) &&
      is_near(total_pause(before, symptom.client).count(), total_pause(after.result, symptom.client).count());
  return trial;
}

// Returns one trial for each set of entries. Beyond the budget, the runs count as unfinished.
std::vector<EntryTrial> try_without(Reruns& reruns, const std::vector<EntrySet>& removals) {
  std::vector<Rerun> requests(reruns.plan.affordable(removals.size(), *reruns.before), reruns.without_change());
  for (std::size_t i = 0; i < requests.size(); ++i) requests[i].without = removals[i];
  std::vector<EntryTrial> trials;
  for (const WhatIfRun* after : reruns.get_all(requests))
    trials.push_back(trial_of(reruns.symptom, *reruns.before, *after));
  trials.resize(removals.size());
  return trials;
}

std::vector<std::size_t> suspects_of(const Reruns& reruns, const Finding& finding) {
  const Result& before = *reruns.before;
  // The reruns measure a whole sum, to which a fault after its largest finding can add.
  Finding measured = finding;
  if (const Problem* problem = problem_of(before, reruns.symptom); problem != nullptr && problem->is_sum)
    for (const ProblemPart& part : problem->parts) measured.to = std::max(measured.to, part.span.end);
  std::vector<std::size_t> suspects = suspect_entries(*reruns.scenario, before, measured);
  // A `gets` check disappears with its own entry, which proves nothing.
  if (const ExpectationResult* expected = expectation_of(before, reruns.symptom);
      expected != nullptr && expected->of_call)
    std::erase_if(suspects, [&](std::size_t entry) {
      return reruns.scenario->timeline[entry].place.line == expected->line && before.timeline[entry].at == expected->at;
    });
  return suspects;
}

}  // namespace

std::vector<EntryEffect> entry_effects(const Finding& finding, std::int64_t baseline,
                                       const std::vector<std::size_t>& suspects, const EntryReruns& reruns) {
  KnownTrials trials{reruns};
  std::vector<EntrySet> singles;
  for (const std::size_t entry : suspects) singles.push_back({entry});
  trials.run(singles);
  std::vector<EntryEffect> effects;
  for (const EntrySet& single : singles) {
    const std::size_t entry = *single.begin();
    EntryEffect& effect =
        effects.emplace_back(EntryEffect{.entry = entry, .trial = trials.at({entry}), .alone = trials.at({entry})});
    if (!effect.trial.remaining) continue;
    const bool moves = effect.trial.removes_symptom || metric_moves(baseline, *effect.trial.remaining);
    effect.kind = moves ? EntryEffect::Kind::moves : EntryEffect::Kind::none;
    if (!moves && finding.entries.contains(entry)) find_masking_entries(finding, suspects, trials, effect);
  }
  return effects;
}

std::vector<Rerun> first_blame_reruns(const Reruns& reruns, const Finding& finding) {
  std::vector<Rerun> singles;
  for (const std::size_t entry : suspects_of(reruns, finding))
    singles.push_back({.seed = reruns.plan.seed, .without = {entry}});
  return singles;
}

Blame test_blame(Reruns& reruns, const Finding& finding) {
  const EntryReruns without = [&](const std::vector<EntrySet>& removals) { return try_without(reruns, removals); };
  return BlameReport{*reruns.scenario, reruns.symptom, finding}.of(
      entry_effects(finding, reruns.symptom.baseline, suspects_of(reruns, finding), without));
}

}  // namespace kafkasim::sim
