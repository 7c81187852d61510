#include "sim/advice/why/remedy_tests.hpp"

#include <algorithm>

#include "sim/advice/fixes/proposals.hpp"

namespace kafkasim::sim {
namespace {

// The listener gets the results after each batch, so the work of a batch limits how long a user waits for the next
// line. A search without a budget tests all proposals in one batch.
std::size_t batch_size(const Reruns& reruns) {
  constexpr std::int64_t kWorkOfBatch = 1'500'000;  // in simulated events
  constexpr std::int64_t kSmallestBatch = 2;
  if (reruns.plan.budget == nullptr) return SIZE_MAX;
  return static_cast<std::size_t>(std::max(kSmallestBatch, kWorkOfBatch / work_of(*reruns.before)));
}

// The proposals that the mode tests, in the order of their priority.
std::vector<Proposal> proposals_to_test(const std::vector<Proposal>& proposals, RemedyTestMode mode) {
  const bool wants_weaker = mode == RemedyTestMode::test_weaker_guarantees;
  std::vector<Proposal> chosen;
  for (const ChangePriority priority : {ChangePriority::first, ChangePriority::usual, ChangePriority::last})
    for (const Proposal& proposal : proposals)
      if (proposal.priority == priority && proposal.weakens_guarantee() == wants_weaker) chosen.push_back(proposal);
  return chosen;
}

bool is_conclusive_and_harmless(const Remedy& remedy) {
  const OutcomeGroup group = remedy.group();
  const bool is_conclusive_without_other_symptom =
      group == OutcomeGroup::prevents || group == OutcomeGroup::sometimes || group == OutcomeGroup::no_help;
  return is_conclusive_without_other_symptom && !remedy.is_worse();
}

bool is_reported_in_mode(const Remedy& remedy, RemedyTestMode mode) {
  if (mode == RemedyTestMode::report_fixes) {
    const bool is_reliable_fix = is_fix(remedy) && !remedy.helps_by_chance();
    return is_reliable_fix || remedy.is<outcomes::DependsOnTarget>();
  }
  if (mode == RemedyTestMode::report_harmless) return is_conclusive_and_harmless(remedy);
  return true;
}

// A proposal holds a second change in `prerequisite`.
bool is_pair_of_changes(const Remedy& remedy) { return remedy.proposal.prerequisite.has_value(); }

// Whether `single` has only one change, and that change is one of the two in `pair`.
bool is_one_change_of_pair(const Remedy& single, const Remedy& pair) {
  if (is_pair_of_changes(single)) return false;
  const Change& change = single.proposal.change;
  return change == pair.proposal.change || change == pair.proposal.prerequisite;
}

bool helps_as_much_as_pair(const Remedy& single, const Remedy& pair) {
  // A change can improve the metric although a group still waits for its records. A pair that ends this wait is better.
  const bool only_pair_ends_wait = single.effect.remaining_wait && is_fix(pair) && !pair.effect.remaining_wait;
  if (only_pair_ends_wait) return false;
  const bool both_depend_on_target = single.is<outcomes::DependsOnTarget>() && pair.is<outcomes::DependsOnTarget>();
  return is_fix(single) || both_depend_on_target;
}

// A pair of changes is needless if one of its changes has helped as much alone.
bool is_needless_pair(const Remedy& remedy, const std::vector<Remedy>& tried) {
  if (!is_pair_of_changes(remedy)) return false;
  return std::ranges::any_of(tried, [&](const Remedy& single) {
    return is_one_change_of_pair(single, remedy) && helps_as_much_as_pair(single, remedy);
  });
}

}  // namespace

bool is_fix(const Remedy& remedy) { return remedy.removes_symptom() && !remedy.proposal.weakens_guarantee(); }

void RemedyTests::test(const std::vector<Proposal>& proposals, RemedyTestMode mode) {
  std::vector<Proposal> batch;
  for (const Proposal& proposal : proposals_to_test(proposals, mode)) {
    const auto is_same = [&](const Proposal& other) { return other.has_same_changes(proposal); };
    if (was_tried(proposal) || std::ranges::any_of(batch, is_same)) continue;
    if (can_afford(batch.size() + 1)) batch.push_back(proposal);
    if (batch.size() == batch_size(reruns_)) {
      test_batch_and_next_values(batch, mode);
      batch.clear();
    }
  }
  if (!batch.empty()) test_batch_and_next_values(batch, mode);
}

void RemedyTests::test_batch_and_next_values(const std::vector<Proposal>& batch, RemedyTestMode mode) {
  const std::vector<Remedy> results = run_and_report(batch, mode);
  test(next_values(results), mode);  // the recursion ends when no change has a further value to test
}

std::vector<Remedy> RemedyTests::run_and_report(const std::vector<Proposal>& proposals, RemedyTestMode mode) {
  const std::vector<Remedy> results = try_changes(reruns_, proposals, seeds_);
  tried_.append_range(results);
  std::vector<Remedy> to_report;
  for (const Remedy& remedy : results)
    if (is_reported_in_mode(remedy, mode) && !is_needless_pair(remedy, tried_)) to_report.push_back(remedy);
  reported_.append_range(to_report);
  if (listener_) listener_(to_report);
  return results;
}

// For each change that only reduces the symptom, the proposal that moves the same setting one step further.
std::vector<Proposal> RemedyTests::next_values(const std::vector<Remedy>& results) const {
  std::vector<Proposal> next;
  for (const Remedy& remedy : results) {
    if (!remedy.is<outcomes::Reduces>()) continue;
    const std::vector<Proposal> further =
        further_values(remedy.proposal, fix_subject(*reruns_.scenario, finding_, reruns_.symptom));
    if (!further.empty()) next.push_back(further.front());
  }
  return next;
}

bool RemedyTests::can_afford(std::size_t rerun_count) const {
  return reruns_.plan.affordable(rerun_count, *reruns_.before) >= rerun_count;
}

bool RemedyTests::was_tried(const Proposal& proposal) const {
  return std::ranges::any_of(tried_, [&](const Remedy& known) { return known.proposal.has_same_changes(proposal); });
}

}  // namespace kafkasim::sim
