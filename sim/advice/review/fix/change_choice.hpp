// Chooses the change with which `review --fix` repairs one failure, which is a goal that one run fails. A candidate is
// a proposal that may repair the failure. A design is given as the list of its changes to the original design.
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

  /// Returns `present` with more changes, or nothing if no candidate helps. The failed run must have happened with
  /// `present`. The step from one design to another is never offered twice, so the search ends.
  std::optional<ChangeList> next_design(const ChangeList& present, const GoalFailure& failure);

  /// Excludes the change from all later choices.
  void leave_out(const Change& change) { left_out_.insert(change); }
  /// The last proposal that was tried for this change. The proposal is empty if the change was only a prerequisite.
  Proposal proposal_of(const Change& change) const;

 private:
  /// A candidate that has been tried in the failed run.
  struct TriedProposal {
    Proposal proposal;
    ChangeList design;      // the present design with the proposal
    Shortfall remaining{};  // in the failed run
    std::int64_t gain = 0;  // the number of failures that the proposal removes, minus those that it adds
  };
  /// What a candidate must achieve if it does not meet the goal.
  enum class Progress : std::uint8_t {
    fewer_violations,  // a smaller amount and fewer violations
    smaller_amount     // a smaller amount and no additional violation
  };

  std::optional<ChangeList> choose();
  std::vector<TriedProposal> try_candidates(const std::vector<Proposal>& candidates);
  ChangeList present_with(const Proposal& proposal) const;
  std::optional<ChangeList> all_together(const std::vector<TriedProposal>& tried);
  std::optional<ChangeList> best_with_progress(std::vector<TriedProposal> tried, Progress required);
  static bool makes_progress(const Shortfall& before, const Shortfall& after, Progress required);
  ChangeList best_of(std::vector<TriedProposal> helpful);
  void sort_best_first(std::vector<TriedProposal>& tried, const std::vector<RunId>& ids);

  bool sets_same_key(const Change& change, const Change& earlier) const;
  bool was_offered(const ChangeList& design) const { return offered_steps_.contains({present_, design}); }
  bool breaks_more_serious_goal(const ChangeList& design);
  std::int64_t failures_in(const ChangeList& design, const std::vector<RunId>& ids);

  DesignTrials& trials_;
  const FailureList& failures_;

  // The arguments of the current call of next_design():
  ChangeList present_;
  GoalFailure failure_;

  // The state that lasts for the whole search:
  std::set<std::pair<ChangeList, ChangeList>> offered_steps_;  // pairs of a design and the next design
  std::set<Change> left_out_;
  std::map<Change, Proposal> proposals_;
};

}  // namespace kafkasim::sim
