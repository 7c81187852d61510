// Chooses the change with which `review --fix` repairs one failure.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "sim/advice/review/fix/design_trials.hpp"
#include "sim/advice/review/fix/failure_list.hpp"

namespace kafkasim::sim {

class ChangeChoice {
 public:
  ChangeChoice(DesignTrials& trials, const FailureList& failures) : trials_{trials}, failures_{failures} {}

  /// Returns the present design with more changes, or nothing if no candidate helps. It never offers a step twice, so
  /// the search ends. The failed run must have happened with `present`.
  std::optional<ChangeList> next_design(const ChangeList& present, const GoalFailure& failure);

  /// The change is not offered again.
  void leave_out(const Change& change) { left_out_.insert(change); }
  /// The last proposal that was tried for this change. It is empty if the change was only a prerequisite.
  Proposal proposal_of(const Change& change) const;

 private:
  struct Option {
    Proposal proposal;
    ChangeList design;      // the present one with it
    Shortfall left{};       // in the failed run
    std::int64_t gain = 0;  // the number of failures that it removes, less those that it adds
  };

  std::optional<ChangeList> choose();
  std::vector<Option> try_candidates(const std::vector<Proposal>& candidates);
  std::optional<ChangeList> all_together(const std::vector<Option>& options);
  ChangeList best_of(std::vector<Option> options);
  void rank(std::vector<Option>& options, const std::vector<RunId>& ids);
  bool breaks_earlier_goal(const ChangeList& design);
  std::int64_t failures_in(const ChangeList& design, const std::vector<RunId>& ids);

  DesignTrials& trials_;
  const FailureList& failures_;
  ChangeList present_;   // of the current call
  GoalFailure failure_;  // of the current call
  std::set<std::pair<ChangeList, ChangeList>> steps_;
  std::set<Change> left_out_;
  std::map<Change, Proposal> proposals_;
};

}  // namespace kafkasim::sim
