#include "sim/advice/review/fix/fix_search.hpp"

#include <algorithm>
#include <map>
#include <ranges>
#include <utility>

#include "sim/advice/review/fix/change_choice.hpp"
#include "sim/advice/review/fix/design_check.hpp"
#include "sim/scenario/reader/short_keys.hpp"

namespace kafkasim::sim {
namespace {

// The header describes the phases.
enum class FixPhase : std::uint8_t { repair, second_attempt, drop_unneeded, confirm, done };

class FixSearch {
 public:
  FixSearch(Review& review, SeedRange seeds, const FixRunner& runner)
      : trials_{review, runner},
        design_{trials_.design()},
        failures_{design_},
        choice_{trials_, failures_},
        check_{trials_, failures_, seeds} {}

  ReviewFix run() {
    check_.check_original();
    for (FixPhase phase = FixPhase::repair; phase != FixPhase::done;) phase = run_phase(phase);
    return result();
  }

 private:
  // Returns the next phase.
  FixPhase run_phase(FixPhase phase) {
    switch (phase) {
      case FixPhase::repair:
        while (!failures_.open.empty()) repair_worst();
        return FixPhase::second_attempt;
      case FixPhase::second_attempt:
        return failures_.begin_second_attempt() ? FixPhase::repair : FixPhase::drop_unneeded;
      case FixPhase::drop_unneeded:
        drop_unneeded();
        return changes_.empty() ? FixPhase::done : FixPhase::confirm;
      case FixPhase::confirm:
        return check_.confirms(changes_) ? FixPhase::done : FixPhase::repair;
      case FixPhase::done:
        break;
    }
    return FixPhase::done;
  }

  // Handles the most serious open failure: adds a change, takes back the change that causes it, or gives up its goal.
  void repair_worst() {
    close_settled_failures();
    if (failures_.open.empty()) return;
    const GoalFailure worst = *failures_.open.begin();
    if (has_reached_run_limit()) {
      note_run_limit();
      give_up(worst);
      return;
    }
    if (add_change(worst)) return;
    if (take_back_cause(worst)) return;
    give_up(worst);
  }

  // A failure is settled if the present changes repair it, or if its goal is given up.
  void close_settled_failures() {
    trials_.run({changes_}, runs_of(failures_.open));
    std::erase_if(failures_.open, [&](const GoalFailure& failure) {
      return failures_.is_given_up(failure.id.fault, failure.goal) ||
             !trials_.fails(changes_, failure.id, failure.goal);
    });
  }

  void give_up(const GoalFailure& failure) {
    const bool is_last_attempt = failures_.is_in_second_attempt(failure);
    failures_.give_up(failure);
    if (is_last_attempt && check_.is_further_seed(failure.id.seed)) {
      // The changes meet the goal with the seeds that all rows get, so they stay. The final review has to include the
      // seed that still fails, or it would show a row that passes.
      check_.extend_seeds_to(failure.id.seed);
      failures_.keep_changes_for(failure);
    }
  }

  // The search may take as many runs as 20 reviews of the original design.
  bool has_reached_run_limit() const {
    constexpr std::size_t kMostReviews = 20;
    constexpr std::size_t kLeastRunsOfReview = 50;  // a small review has as many candidates to try as a large one
    const std::size_t runs_of_review = std::max(kLeastRunsOfReview, trials_.original().runs.size());
    return trials_.run_count() >= kMostReviews * runs_of_review;
  }

  void note_run_limit() {
    const bool is_noted = !limits_.empty() && std::holds_alternative<RunLimitReached>(limits_.back());
    if (!is_noted) limits_.emplace_back(RunLimitReached{});
  }

  // Returns false if no candidate helps.
  bool add_change(const GoalFailure& failure) {
    const std::optional<ChangeList> next = choice_.next_design(changes_, failure);
    if (!next) return false;
    for (const Change& change : *next)
      if (!std::ranges::contains(changes_, change)) run_that_needs_[change] = failure.id;
    changes_ = *next;
    return true;
  }

  // If one of the changes causes the failure, the search continues without that change. Returns false otherwise.
  bool take_back_cause(const GoalFailure& failure) {
    const std::optional<Change> cause = change_that_causes(failure);
    if (!cause) return false;
    choice_.leave_out(*cause);
    const bool has_failed_condition = !trials_.result(changes_, failure.id).outcome.failures.empty();
    limits_.emplace_back(ChangeLeftOut{.change = with_shortest_key(design_.tree, *cause),
                                       .fault = failure.id.fault,
                                       .goal = failure.goal,
                                       .fails_goal = has_failed_condition});
    changes_ = all_but(changes_, *cause);
    while (!trials_.is_valid(changes_)) changes_.pop_back();  // later changes may have depended on the cause
    failures_.open_all();
    return true;
  }

  // Returns the last change whose removal repairs the failure, or the last of all changes if no single removal does.
  // Returns nothing if the original design fails too.
  std::optional<Change> change_that_causes(const GoalFailure& failure) {
    if (changes_.empty() || !original_row_meets_goal(failure)) return std::nullopt;
    const ChangeList original_design;
    std::vector<ChangeList> designs{original_design};
    for (const Change& change : changes_) designs.push_back(all_but(changes_, change));
    trials_.run(designs, {failure.id});
    // The original review may not have had this seed.
    if (trials_.fails(original_design, failure.id, failure.goal)) return std::nullopt;

    for (const Change& change : std::views::reverse(changes_)) {
      const ChangeList others = all_but(changes_, change);
      if (trials_.is_valid(others) && !trials_.fails(others, failure.id, failure.goal)) return change;
    }
    return changes_.back();
  }

  bool original_row_meets_goal(const GoalFailure& failure) const {
    const DesignReview& original = trials_.original();
    if (original.rows[failure.id.fault].runs.empty()) return false;
    return original.goal_row(failure.goal).cells[failure.id.fault].failed_seeds == 0;
  }

  // A removal can make another change unneeded, so all remaining changes are tested again after each removal.
  void drop_unneeded() {
    while (const std::optional<Change> unneeded = last_unneeded_change()) changes_ = all_but(changes_, *unneeded);
  }

  std::optional<Change> last_unneeded_change() {
    for (const Change& change : std::views::reverse(changes_))
      if (std::holds_alternative<NoKnownNeed>(need_for(change))) return change;
    return std::nullopt;
  }

  // Tries the run that most likely needs the change, and only then all runs that have ever failed.
  ChangeNeed need_for(const Change& change) {
    const ChangeList others = all_but(changes_, change);
    if (!trials_.is_valid(others)) return NeededByAnotherChange{};
    std::optional<PreventedFailure> prevented = first_prevented_failure(others, {run_that_needs_.at(change)});
    if (!prevented) prevented = first_prevented_failure(others, runs_of(failures_.seen()));
    if (!prevented) return NoKnownNeed{};
    run_that_needs_[change] = prevented->run;
    return *std::move(prevented);
  }

  // Finds a goal that one of the runs fails with `fewer_changes`, and meets with all present changes.
  std::optional<PreventedFailure> first_prevented_failure(const ChangeList& fewer_changes,
                                                          const std::vector<RunId>& ids) {
    trials_.run({changes_, fewer_changes}, ids);
    for (const RunId id : ids)
      for (std::size_t goal = 0; goal < design_.goals.size(); ++goal) {
        const bool is_prevented = trials_.fails(fewer_changes, id, goal) && !trials_.fails(changes_, id, goal);
        if (is_prevented && failures_.is_worth_a_change(id.fault, goal))
          return PreventedFailure{.run = id,
                                  .goal = goal,
                                  .without = trials_.result(fewer_changes, id),
                                  .with = trials_.result(changes_, id)};
      }
    return std::nullopt;
  }

  ReviewFix result() {
    ReviewFix fix{.seeds = changes_.empty() ? check_.original_seeds() : check_.seeds_of_all_rows(), .limits = limits_};
    if (!changes_.empty())
      if (const std::optional<FewerFurtherSeeds> lack = check_.lack_of_seeds(changes_)) fix.limits.emplace_back(*lack);
    for (const Change& change : changes_)
      fix.changes.push_back({.change = with_shortest_key(design_.tree, change),
                             .proposal = choice_.proposal_of(change),
                             .need = need_for(change)});
    fix.changed = *trials_.review_of(changes_);
    fix.changed.designs.front().fill_rows(fix.seeds);
    return fix;
  }

  DesignTrials trials_;
  const Design& design_;
  FailureList failures_;
  ChangeChoice choice_;
  DesignCheck check_;

  ChangeList changes_;                      // the present design
  std::map<Change, RunId> run_that_needs_;  // for each change, the run that most likely needs it
  std::vector<SearchLimit> limits_;
};

}  // namespace

ReviewFix find_fix(Review& review, SeedRange seeds, const FixRunner& runner) {
  return FixSearch{review, seeds, runner}.run();
}

}  // namespace kafkasim::sim
