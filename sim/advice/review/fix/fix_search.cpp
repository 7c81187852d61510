#include "sim/advice/review/fix/fix_search.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "sim/advice/review/fix/change_choice.hpp"
#include "sim/advice/review/fix/design_check.hpp"
#include "sim/scenario/reader/short_keys.hpp"

namespace kafkasim::sim {
namespace {

enum class FixPhase : std::uint8_t {
  repair,          // the most serious open failure gets a change, loses its cause, or is given up
  second_attempt,  // a goal that was given up opens again
  drop_unneeded,   // each change must be needed by a run that has failed
  confirm,         // whole reviews look for new failures
  done
};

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

  void repair_worst() {
    trials_.run({changes_}, runs_of(failures_.open));
    std::erase_if(failures_.open, [&](const GoalFailure& failure) {
      return failures_.is_given_up(failure.id.fault, failure.goal) ||
             !trials_.fails(changes_, failure.id, failure.goal);
    });
    if (failures_.open.empty()) return;
    const GoalFailure worst = *failures_.open.begin();
    if (has_runs_left() && (add_change(worst) || take_back_cause(worst))) return;
    const bool is_final = failures_.is_in_second_attempt(worst);
    failures_.give_up(worst);
    if (!is_final || worst.id.seed <= check_.seeds().second) return;
    // Only a further seed fails, and the final review must show it.
    check_.extend_seeds_to(worst.id.seed);
    failures_.note_met_in_part(worst);
  }

  bool has_runs_left() {
    constexpr std::size_t kMostReviews = 20;
    constexpr std::size_t kLeastRunsOfReview = 50;  // a review with few faults has as many candidates as another one
    if (trials_.run_count() < kMostReviews * std::max(kLeastRunsOfReview, trials_.original().runs.size())) return true;
    if (limits_.empty() || !std::holds_alternative<RunLimitReached>(limits_.back()))
      limits_.emplace_back(RunLimitReached{});
    return false;
  }

  bool add_change(const GoalFailure& failure) {
    const std::optional<ChangeList> next = choice_.next_design(changes_, failure);
    if (!next) return false;
    for (const Change& change : *next)
      if (!std::ranges::contains(changes_, change)) reasons_[change] = failure.id;
    changes_ = *next;
    return true;
  }

  // If the original design meets the goal in that row, a change has broken it. The search then goes on without it.
  bool take_back_cause(const GoalFailure& failure) {
    const DesignReview& original = trials_.original();
    if (changes_.empty() || original.rows[failure.id.fault].runs.empty() ||
        original.goal_row(failure.goal).cells[failure.id.fault].failed_seeds > 0)
      return false;
    std::vector<ChangeList> designs{ChangeList{}};
    for (const Change& change : changes_) designs.push_back(all_but(changes_, change));
    trials_.run(designs, {failure.id});
    if (trials_.fails({}, failure.id, failure.goal)) return false;

    Change cause = changes_.back();  // if no single change is the cause
    for (const Change& change : changes_)
      if (const ChangeList others = all_but(changes_, change);
          trials_.is_valid(others) && !trials_.fails(others, failure.id, failure.goal))
        cause = change;
    choice_.leave_out(cause);
    limits_.emplace_back(ChangeLeftOut{with_shortest_key(design_.tree, cause), failure.id.fault, failure.goal,
                                       !trials_.result(changes_, failure.id).outcome.failures.empty()});
    changes_ = all_but(changes_, cause);
    while (!trials_.is_valid(changes_)) changes_.pop_back();
    failures_.open_all();
    return true;
  }

  // It looks first at the run for which the change was added, and then at all runs that have failed.
  ChangeNeed need_for(const Change& change) {
    const ChangeList others = all_but(changes_, change);
    if (!trials_.is_valid(others)) return NeededByAnotherChange{};
    for (const std::vector<RunId>& ids : {std::vector{reasons_.at(change)}, runs_of(failures_.seen())}) {
      trials_.run({changes_, others}, ids);
      for (const RunId id : ids)
        for (std::size_t goal = 0; goal < design_.goals.size(); ++goal) {
          if (!trials_.fails(others, id, goal) || trials_.fails(changes_, id, goal) ||
              !failures_.is_worth_a_change(id.fault, goal))
            continue;
          reasons_[change] = id;
          return PreventedFailure{id, goal, trials_.result(others, id), trials_.result(changes_, id)};
        }
    }
    return NoKnownNeed{};
  }

  // The last change is tested first. After each removal, all changes are tested again.
  void drop_unneeded() {
    for (std::size_t i = changes_.size(); i-- > 0;) {
      if (!std::holds_alternative<NoKnownNeed>(need_for(changes_[i]))) continue;
      changes_ = all_but(changes_, changes_[i]);
      i = changes_.size();
    }
  }

  ReviewFix result() {
    ReviewFix fix{.seeds = changes_.empty() ? check_.first_seeds() : check_.seeds(), .limits = limits_};
    if (!changes_.empty())
      if (const std::optional<FewerFurtherSeeds> lack = check_.lack_of_seeds(changes_)) fix.limits.emplace_back(*lack);
    for (const Change& change : changes_)
      fix.changes.push_back({with_shortest_key(design_.tree, change), choice_.proposal_of(change), need_for(change)});
    fix.changed = *trials_.review_of(changes_);
    fix.changed.designs.front().fill_rows(fix.seeds);
    return fix;
  }

  DesignTrials trials_;
  const Design& design_;
  FailureList failures_;
  ChangeChoice choice_;
  DesignCheck check_;
  ChangeList changes_;
  std::map<Change, RunId> reasons_;  // for each change, the run that most likely needs it
  std::vector<SearchLimit> limits_;
};

}  // namespace

ReviewFix find_fix(Review& review, SeedRange seeds, const FixRunner& runner) {
  return FixSearch{review, seeds, runner}.run();
}

}  // namespace kafkasim::sim
