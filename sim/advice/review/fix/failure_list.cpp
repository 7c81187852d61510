#include "sim/advice/review/fix/failure_list.hpp"

#include <algorithm>

#include "core/base/lookup.hpp"

namespace kafkasim::sim {

std::vector<RunId> runs_of(const std::set<GoalFailure>& failures) {
  std::vector<RunId> ids;
  for (const GoalFailure& failure : failures)
    if (!std::ranges::contains(ids, failure.id)) ids.push_back(failure.id);
  return ids;
}

void FailureList::add(const GoalFailure& failure) {
  open.insert(failure);
  seen_.insert(failure);
}

bool FailureList::is_given_up(std::size_t fault, std::size_t goal) const {
  if (latest_attempt({.fault = fault, .goal = goal}).has_failed) return true;
  // A row counts only the harm to records that its fault adds, so the row without a fault does not decide these goals.
  if (design_.goals[goal].is_default_about_records()) return false;
  // A goal about recovery or with conditions fails in all rows if it fails without a fault.
  return latest_attempt({.fault = kRowWithoutFault, .goal = goal}).has_failed;
}

bool FailureList::begin_second_attempt() {
  for (auto& [goal_of_row, attempt] : attempts_) {
    const bool has_failed_first_attempt = attempt.has_failed && !attempt.is_second;
    if (!has_failed_first_attempt) continue;
    attempt = {.is_second = true, .has_failed = false};
    open_all();
    return true;
  }
  return false;
}

bool FailureList::is_in_second_attempt(const GoalFailure& failure) const {
  const Attempt attempt = latest_attempt(failure.goal_of_row());
  return attempt.is_second && !attempt.has_failed;
}

bool FailureList::is_worth_a_change(std::size_t fault, std::size_t goal) const {
  return !is_given_up(fault, goal) || goals_keeping_changes_.contains({.fault = fault, .goal = goal});
}

FailureList::Attempt FailureList::latest_attempt(GoalOfRow goal) const { return value_or(attempts_, goal, Attempt{}); }

}  // namespace kafkasim::sim
