#include "sim/advice/why/remedy_search.hpp"

#include <algorithm>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/advice/fixes/fix_table.hpp"
#include "sim/advice/fixes/non_default_settings.hpp"
#include "sim/advice/reruns/blame.hpp"
#include "sim/advice/reruns/what_if_run.hpp"
#include "sim/common/text/number_format.hpp"

namespace kafkasim::sim {
namespace {

// A change that weakens a guarantee does not count, because it helps regardless of the cause.
bool helps(const Remedy& remedy) {
  return remedy.outcome <= Remedy::Outcome::sometimes && remedy.change.tradeoff.empty();
}

bool is_same_change(const ConfigChange& a, const ConfigChange& b) {
  return a.set == b.set && a.prerequisite == b.prerequisite;
}

// A pair of changes is not worth reporting if one of them prevents the symptom alone, unless only the pair also ends
// the wait of the consumers. Nor is a pair that depends on the faults' targets as one of its changes does.
bool is_needless_pair(const Remedy& pair, const std::vector<Remedy>& tried) {
  const ConfigChange& change = pair.change;
  if (change.prerequisite.empty()) return false;
  for (const Remedy& single : tried)
    if (single.change.prerequisite.empty() && (helps(single) || (single.failed_target && pair.failed_target)) &&
        (single.change.set == change.set || single.change.set == change.prerequisite) &&
        (!single.remaining_wait || !helps(pair) || pair.remaining_wait))
      return true;
  return false;
}

// If a fix is known, a reset is still worth a rerun for a client's limit or timeout that no fix changes.
std::vector<ConfigChange> other_client_limits(std::vector<ConfigChange> resets, const std::vector<Remedy>& remedies) {
  std::erase_if(resets, [&](const ConfigChange& reset) {
    const std::string path = reset.set.substr(0, reset.set.find('=') + 1);
    const auto fixes_it = [&](const Remedy& remedy) { return helps(remedy) && remedy.change.set.starts_with(path); };
    const bool of_client = path.starts_with("producers.") || path.starts_with("consumers.");
    return !of_client || !is_count(reset.set.substr(path.size())) || std::ranges::any_of(remedies, fixes_it);
  });
  return resets;
}

// The pairs of the changes that reduce the measure most. Two changes of one setting are no pair.
std::vector<ConfigChange> pairs_of(std::vector<Remedy> tried, std::size_t most) {
  std::erase_if(tried, [](const Remedy& remedy) {
    return remedy.outcome != Remedy::Outcome::no_help || remedy.is_worse || remedy.only_fetches ||
           !remedy.change.prerequisite.empty();
  });
  stable_order(tried, [](const Remedy& a, const Remedy& b) { return a.remaining < b.remaining; });
  const auto path_of = [](const Remedy& remedy) { return remedy.change.set.substr(0, remedy.change.set.find('=')); };
  std::vector<ConfigChange> pairs;
  for (std::size_t second = 1; second < tried.size(); ++second)
    for (std::size_t first = 0; first < second && pairs.size() < most; ++first) {
      const ConfigChange &a = tried[first].change, &b = tried[second].change;
      if (path_of(tried[first]) == path_of(tried[second])) continue;
      pairs.push_back({.set = a.set, .prerequisite = b.set, .risks = a.risks, .growth = std::max(a.growth, b.growth)});
      if (a.risks != b.risks) pairs.back().risks.append_range(b.risks);
    }
  return pairs;
}

class RemedySearch {
 public:
  RemedySearch(Reruns& reruns, Finding& finding, const RemedyListener& listener)
      : reruns_{reruns},
        plan_{reruns.plan},
        before_{*reruns.before},
        symptom_{reruns.symptom},
        scenario_{*reruns.scenario},
        finding_{finding},
        listener_{listener} {}

  std::vector<Remedy> run() {
    const std::vector<ConfigChange> own = candidates(finding_);
    test(own, Report::all);
    for (std::size_t i = 0; const Finding& related : related_findings(finding_, symptom_)) {
      const bool is_wait = i++ < symptom_.waits.size();
      if (!has_fix(is_wait || symptom_.kind == SymptomKind::failed ? ChangePriority::first : ChangePriority::usual))
        test(candidates(related), Report::fixes);
    }
    const bool lacks_fix = !has_fix(ChangePriority::usual), lacks_cause = finding_.explanation.cause == Cause::unknown;
    // A longer timeout lets sends succeed, but leaves their wait.
    if (lacks_fix || (symptom_.kind == SymptomKind::failed && !has_fix(ChangePriority::first)))
      test(with_needed_removals(plan_, applicable_changes(usual_rows(symptom_.kind), finding_, symptom_, scenario_)),
           Report::gains);
    const std::size_t first_reset = reported_.size();
    if (lacks_cause ? lacks_fix : !has_fix(ChangePriority::usual))
      test(resets_to_defaults(symptom_, scenario_), Report::fixes);
    if (lacks_cause && reported_.size() > first_reset)
      finding_.explanation.append(cause_of_setting(reported_[first_reset], scenario_));
    if (!has_fix(ChangePriority::first))
      test(other_client_limits(resets_to_defaults(symptom_, scenario_), reported_), Report::fixes);
    if (!has_fix(ChangePriority::last)) test(pairs_of(tried_, 6), Report::fixes);
    if (!is_short() || !has_fix(ChangePriority::last)) test(own, Report::weaker);
    return std::move(reported_);
  }

 private:
  // The results that are worth reporting.
  enum class Report : std::uint8_t {
    all,
    weaker,  // all, of the changes that weaken a guarantee; the other values leave these changes out
    gains,   // all but those that make something worse, because nothing in the run suggests these changes
    fixes    // those that help with most seeds
  };

  std::vector<ConfigChange> candidates(const Finding& finding) const {
    return with_needed_removals(plan_, candidate_changes(finding, symptom_, scenario_));
  }

  bool is_short() const { return plan_.budget != nullptr && plan_.budget->has_shortened; }

  // A search with few runs is content with any fix.
  bool has_fix(ChangePriority lowest) const {
    for (const Remedy& remedy : reported_)
      if (helps(remedy) && (is_short() || remedy.change.priority <= lowest)) return true;
    return false;
  }

  bool was_tried(const ConfigChange& change) const {
    for (const Remedy& known : tried_)
      if (is_same_change(known.change, change)) return true;
    return false;
  }

  // Tests the changes in batches, those that correct the design first. The listener gets each batch, so a batch is
  // about as long as a user waits for the next line.
  void test(const std::vector<ConfigChange>& changes, Report report) {
    constexpr std::int64_t kWorkOfBatch = 1'500'000;
    const std::size_t batch_size =
        plan_.budget == nullptr ? changes.size()
                                : static_cast<std::size_t>(std::max<std::int64_t>(2, kWorkOfBatch / work_of(before_)));
    std::vector<ConfigChange> batch;
    for (const ChangePriority priority : {ChangePriority::first, ChangePriority::usual, ChangePriority::last})
      for (const ConfigChange& change : changes) {
        if (change.priority != priority || change.tradeoff.empty() == (report == Report::weaker) || was_tried(change))
          continue;
        if (std::ranges::any_of(batch, [&](const ConfigChange& other) { return is_same_change(other, change); }))
          continue;
        if (plan_.affordable(batch.size() + 1, before_) > batch.size()) batch.push_back(change);
        if (batch.size() == batch_size) test_batch(std::exchange(batch, {}), report);
      }
    if (!batch.empty()) test_batch(batch, report);
  }

  void test_batch(const std::vector<ConfigChange>& changes, Report report) {
    const std::vector<Remedy> results = try_changes(reruns_, changes, seeds_);
    for (const Remedy& remedy : results) tried_.push_back(remedy);
    std::vector<ConfigChange> next;
    for (const Remedy& remedy : results)
      if (remedy.outcome == Remedy::Outcome::no_help && remedy.partly_reduced && !remedy.is_worse &&
          !remedy.failed_target)
        if (const auto further = further_values(remedy.change, finding_, symptom_, scenario_); !further.empty())
          next.push_back(further.front());
    std::vector<Remedy> news;
    for (const Remedy& remedy : results) {
      const bool is_fix = (helps(remedy) && !remedy.helps_by_chance()) || remedy.failed_target;
      const bool is_harmless = remedy.outcome <= Remedy::Outcome::no_help && !remedy.is_worse;
      const bool is_wanted = report == Report::fixes ? is_fix : report != Report::gains || is_harmless;
      if (!is_wanted || is_needless_pair(remedy, tried_)) continue;
      news.push_back(remedy);
      reported_.push_back(remedy);
    }
    if (listener_) listener_(news);
    test(next, report);
  }

  Reruns& reruns_;
  const WhatIfPlan& plan_;
  const Result& before_;
  const Symptom& symptom_;
  const Scenario& scenario_;
  Finding& finding_;
  const RemedyListener& listener_;
  AffectedSeeds seeds_;
  std::vector<Remedy> tried_, reported_;
};

}  // namespace

bool begin_reruns(Reruns& reruns, const Finding& finding) {
  const WhatIfPlan& plan = reruns.plan;
  std::vector<Rerun> first = first_blame_reruns(reruns, finding);
  first.insert(first.begin(), reruns.with({}));
  for (const ConfigChange& change :
       with_needed_removals(plan, candidate_changes(finding, reruns.symptom, *reruns.scenario)))
    if (!change.already_set && change.tradeoff.empty()) first.push_back(reruns.with(change));
  if (plan.budget != nullptr)
    first.resize(std::min(first.size(), 1 + static_cast<std::size_t>(plan.budget->total / work_of(*reruns.before))));
  reruns.expect(first);
  if (reruns.symptom.metric.empty()) reruns.choose_metric();
  return reruns.symptom.expectation || !reruns.symptom.metric.empty();
}

std::vector<Remedy> find_remedies(Reruns& reruns, Finding& finding, const RemedyListener& listener) {
  return RemedySearch{reruns, finding, listener}.run();
}

}  // namespace kafkasim::sim
