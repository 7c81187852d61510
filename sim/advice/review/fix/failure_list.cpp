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

void FailureList::give_up(const GoalFailure& failure) {
  attempts_[{failure.id.fault, failure.goal}] =
      is_in_second_attempt(failure) ? Attempt::second_failed : Attempt::first_failed;
}

bool FailureList::is_given_up(std::size_t fault, std::size_t goal) const {
  const auto has_failed = [&](std::size_t row) {
    const Attempt state = state_of(row, goal);
    return state != Attempt::first && state != Attempt::second;
  };
  // The goals before `recovery` are about harm to records, and a row counts only the harm that its fault adds. Any
  // other goal that fails without a fault also fails in all other rows.
  const bool spreads_to_all_rows = design_.goals[goal].kind >= ReviewGoal::Kind::recovery;
  return has_failed(fault) || (spreads_to_all_rows && has_failed(kRowWithoutFault));
}

bool FailureList::begin_second_attempt() {
  for (auto& [goal_of_row, state] : attempts_) {
    if (state != Attempt::first_failed) continue;
    state = Attempt::second;
    open_all();
    return true;
  }
  return false;
}

bool FailureList::is_worth_a_change(std::size_t fault, std::size_t goal) const {
  return !is_given_up(fault, goal) || state_of(fault, goal) == Attempt::second_failed_keeping_changes;
}

FailureList::Attempt FailureList::state_of(std::size_t fault, std::size_t goal) const {
  return value_or(attempts_, std::pair{fault, goal}, Attempt::first);
}

}  // namespace kafkasim::sim
