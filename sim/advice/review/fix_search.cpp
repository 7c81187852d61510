#include "sim/advice/review/fix_search.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include <fmt/format.h>

#include "core/base/stable_order.hpp"
#include "sim/advice/review/fix_candidates.hpp"
#include "sim/advice/review/record_harms.hpp"
#include "sim/scenario/reader/short_keys.hpp"

namespace kafkasim::sim {
namespace {

using ChangeList = std::vector<std::string>;  // arguments of --set with full paths
using RowGoal = std::pair<std::size_t, std::size_t>;  // a fault and a goal

constexpr std::uint64_t kFurtherSeeds = 20;

struct GoalFailure {
  std::size_t goal = 0;
  RunId id;

  // A failure without a fault can be in all other rows too, so it comes first.
  friend bool operator<(const GoalFailure& a, const GoalFailure& b) {
    return std::tuple{a.id.fault > 0, a.goal, a.id} < std::tuple{b.id.fault > 0, b.goal, b.id};
  }
};

// How far a run is from one goal.
struct Shortfall {
  std::int64_t count = 0;   // of the conditions and the clients' figures that fail; 0 if the goal holds
  std::int64_t amount = 0;  // their sum; that of the recovery times is also known if the goal holds
};

Shortfall shortfall_of(const ReviewedRun& run, const Design& design, std::size_t index) {
  constexpr std::int64_t kLongest = Duration{1h}.count();  // it stands for "not recovered"
  const ReviewGoal& goal = design.goals[index];
  Shortfall shortfall;
  for (const FailedCondition& failure : run.outcome.failures)
    if (failure.goal == index)
      shortfall = {shortfall.count + 1, shortfall.amount + std::clamp<std::int64_t>(failure.excess, 0, kLongest)};
  for (const ReviewedHarm& harm : run.harms)
    if (judged_figure(goal, {}, {&harm, 1}) != nullptr)
      shortfall = {shortfall.count + 1, shortfall.amount + harm.value.amount};
  for (const FigureValue& value : run.outcome.figures) {
    if (!goal.is_about_recovery() || value.figure != Figure::recovery) continue;
    shortfall.amount += std::min(value.amount, kLongest);
    shortfall.count += shortfall.count > 0 && Duration{value.amount} > kRecoveryGoal ? 1 : 0;
  }
  return shortfall;
}

// Whether `set` leaves nothing of an earlier argument. A map is merged with the earlier value.
bool replaces_set(const Node& tree, const std::string& set, const std::string& earlier) {
  const std::size_t sign = set.find('=');
  return set[sign + 1] != '{' && full_path(tree, earlier.substr(0, earlier.find('='))) == set.substr(0, sign);
}

ChangeList all_but(ChangeList changes, const std::string& set) {
  std::erase(changes, set);
  return changes;
}

class FixSearch {
 public:
  FixSearch(Review& review, SeedRange seeds, const JudgeHost& host)
      : original_{review}, design_{review.designs.front().design}, host_{host}, first_seeds_{seeds}, seeds_{seeds} {}

  ReviewFix run() {
    finds_failure(all_runs(first_seeds_));
    do {
      while (!open_.empty() || reopen_given_up()) repair_worst();
      drop_unneeded();
    } while (!changes_.empty() && !are_changes_confirmed());
    fix_.seeds = changes_.empty() ? first_seeds_ : seeds_;
    fix_.sets = sets_with(changes_);
    if (!changes_.empty() && further_seeds() < kFurtherSeeds && !slow_rows().empty())
      fix_.remarks.push_back(
          fmt::format("The design has many batches, so the slow recoveries had {} instead of {} further seeds. Use "
                      "--seeds to test more.",
                      further_seeds(), kFurtherSeeds));
    for (const std::string& set : changes_) {
      const ConfigChange& change = candidates_[set];
      std::string warnings;
      if (!change.tradeoff.empty()) warnings += " " + say("why.weaker", {{"guarantee", Message{change.tradeoff}}});
      for (const std::string_view risk : change.risks)
        warnings += " " + Message{"fix.risk", {{"risk", Message{risk}}}}.sentence();
      fix_.changes.push_back(
          {shortest_set(design_.tree, set), effect_of(set).value_or("") + (warnings.empty() ? "" : "." + warnings)});
    }
    judge_fix(original_, *trial(changes_), fix_);
    return std::move(fix_);
  }

 private:
  struct Option {
    const ConfigChange* change;
    ChangeList changes;  // the present ones with it
    Shortfall left{};
    std::int64_t gain = 0;  // the number of failures that it removes, less those that it adds
  };

  // --- The runs of changed designs

  ChangeList sets_with(const ChangeList& changes) const {
    ChangeList sets = original_.source.sets;
    for (const std::string& set : changes)
      std::erase_if(sets, [&](const std::string& own) { return replaces_set(design_.tree, set, own); });
    for (const std::string& set : changes) sets.push_back(shortest_set(design_.tree, set));
    return sets;
  }

  // It is null if the design is invalid with these changes.
  Review* trial(const ChangeList& changes) {
    if (changes.empty()) return &original_;
    const auto [known, is_new] = trials_.try_emplace(changes);
    std::optional<Review>& review = known->second;
    if (!is_new) return review ? &*review : nullptr;
    ReviewSource source{original_.source.file, original_.source.text, sets_with(changes), {}};
    const std::string& variant = design_.scenario->variant;
    for (Scenario& scenario : load_scenario(source.file, source.text, {source.sets, std::nullopt, {variant}}).scenarios)
      if (scenario.variant == variant) source.variants.push_back(std::make_shared<const Scenario>(std::move(scenario)));
    Diagnostics ignored;
    if (!source.variants.empty()) review = prepare_review(std::move(source), ignored);
    if (!review) return nullptr;
    INVARIANT(review->designs.front().rows.size() == design_.faults.size(), "a change keeps the faults");
    review->is_trial = true;
    return &*review;
  }

  void run_all(const std::vector<ChangeList>& designs, const std::vector<RunId>& ids) {
    std::vector<WantedRun> wanted;
    for (const ChangeList& changes : designs)
      if (Review* review = trial(changes))
        for (const RunId id : ids) wanted.push_back({review, 0, id});
    run_wanted(wanted, host_);
  }

  const ReviewedRun& result(const ChangeList& changes, RunId id) { return trial(changes)->designs.front().runs.at(id); }

  // A change that keeps a run from being a test meets no goal in it.
  Shortfall shortfall(const ChangeList& changes, RunId id, std::size_t goal) {
    const ReviewedRun& run = result(changes, id);
    const ReviewRow& row = original_.designs.front().rows[id.fault];
    const bool was_tested = row.not_applicable.empty() && row.untested().empty();
    const bool is_no_test = !(run.plan.untested + run.plan.not_applicable).empty() && run.outcome.failures.empty();
    return was_tested && is_no_test ? Shortfall{1, INT64_MAX} : shortfall_of(run, design_, goal);
  }

  bool fails(const ChangeList& changes, RunId id, std::size_t goal) { return shortfall(changes, id, goal).count > 0; }

  std::int64_t failures_in(const ChangeList& changes, const std::vector<RunId>& ids) {
    std::int64_t count = 0;
    for (const RunId id : ids)
      for (std::size_t goal = 0; goal < design_.goals.size(); ++goal) count += fails(changes, id, goal) ? 1 : 0;
    return count;
  }

  static std::vector<RunId> runs_of(const std::set<GoalFailure>& failures) {
    std::vector<RunId> ids;
    for (const GoalFailure& failure : failures)
      if (!std::ranges::contains(ids, failure.id)) ids.push_back(failure.id);
    return ids;
  }

  // --- Whole reviews

  bool is_given_up(std::size_t fault, std::size_t goal) const {
    // The other rows have only the harms that their faults add.
    const bool is_in_all_rows = design_.goals[goal].kind >= ReviewGoal::Kind::recovery;
    return given_up_.contains({fault, goal}) || (is_in_all_rows && given_up_.contains({0, goal}));
  }

  // The seeds so far, and at least one cycle that has not guided the search.
  SeedRange with_new_seeds() {
    std::uint64_t used = first_seeds_.second;
    for (const GoalFailure& failure : seen_)
      if (!is_given_up(failure.id.fault, failure.goal) && failure.id.seed <= seeds_.second)
        used = std::max(used, failure.id.seed);
    seeds_.second = std::max(seeds_.second, used + std::min(design_.seeds, UINT64_MAX - used));
    return seeds_;
  }

  std::vector<RunId> all_runs(SeedRange seeds) const {
    std::vector<RunId> ids;
    for (std::size_t fault = 0; fault < design_.faults.size(); ++fault)
      for (std::uint64_t i = 0; i <= seeds.second - seeds.first; ++i) ids.push_back({fault, seeds.first + i});
    return ids;
  }

  // Each change repeats these runs. The rows that have failed before are the most likely to fail, so they come first.
  bool are_changes_confirmed() {
    const auto of_failed_rows = [&](std::vector<RunId> ids) {
      std::erase_if(ids, [&](RunId id) {
        return std::ranges::none_of(seen_, [&](const GoalFailure& failure) { return failure.id.fault == id.fault; });
      });
      return ids;
    };
    return !finds_failure(of_failed_rows(all_runs(first_seeds_))) &&
           !finds_failure(of_failed_rows(all_runs(with_new_seeds()))) && !finds_failure(all_runs(first_seeds_)) &&
           !finds_failure(all_runs(seeds_)) && !finds_failure(further_runs());
  }

  // The time of a run grows with its batches, so a design with many of them gets fewer seeds.
  std::uint64_t further_seeds() const {
    constexpr std::int64_t kMostBatches = 200'000;  // in the runs without a fault of all further seeds
    std::int64_t batches = 0;
    for (const ObservedWork& producer : original_.designs.front().baselines.begin()->second.front().work.producers)
      batches += producer.records;
    return std::min(kFurtherSeeds, static_cast<std::uint64_t>(kMostBatches / std::max<std::int64_t>(batches, 1)));
  }

  // A recovery can take twice as long with another seed, for example if the fault also affects a coordinator. A row
  // that has used half of its time therefore gets more seeds.
  std::set<std::size_t> slow_rows() {
    std::set<std::size_t> rows;
    for (const RunId id : all_runs(seeds_))
      for (std::size_t goal = 0; goal < design_.goals.size(); ++goal) {
        const ReviewGoal& judged = design_.goals[goal];
        const FigureValue* time = judged_figure(judged, result(changes_, id).outcome.figures, {});
        if (time != nullptr && Duration{time->amount} > kRecoveryGoal / 2 &&
            judged.applies_to(design_.faults[id.fault]) && !is_given_up(id.fault, goal))
          rows.insert(id.fault);
      }
    return rows;
  }

  std::vector<RunId> further_runs() {
    std::vector<RunId> ids;
    for (const std::size_t fault : slow_rows())
      for (std::uint64_t i = 0; i < std::min(further_seeds(), UINT64_MAX - seeds_.second); ++i)
        ids.push_back({fault, seeds_.second + 1 + i});
    return ids;
  }

  // Opens one failure for each row and goal: that of the first seed, which needs the fewest baselines.
  bool finds_failure(const std::vector<RunId>& ids) {
    run_all({changes_}, ids);
    std::set<RowGoal> found;
    for (const RunId id : ids)
      for (std::size_t goal = 0; goal < design_.goals.size(); ++goal)
        if (fails(changes_, id, goal) && !is_given_up(id.fault, goal) && found.insert({id.fault, goal}).second)
          open_.insert({goal, id});
    seen_.insert_range(open_);
    return !open_.empty();
  }

  // --- One more change

  void repair_worst() {
    run_all({changes_}, runs_of(open_));
    std::erase_if(open_, [&](const GoalFailure& failure) {
      return is_given_up(failure.id.fault, failure.goal) || !fails(changes_, failure.id, failure.goal);
    });
    if (open_.empty()) return;
    const GoalFailure worst = *open_.begin();
    if (has_runs_left() && (add_change(worst) || take_back_cause(worst))) return;
    const RowGoal goal{worst.id.fault, worst.goal};
    given_up_.insert(goal);
    if (worst.id.seed <= seeds_.second || !reopened_.contains(goal)) return;
    // The result must show this failure, and it keeps the changes that meet the goal with the earlier seeds.
    seeds_.second = worst.id.seed;
    met_in_part_.insert(goal);
  }

  // A later change can be the one that a candidate has lacked, so each goal of a row gets a second attempt.
  bool reopen_given_up() {
    for (const RowGoal& goal : given_up_)
      if (reopened_.insert(goal).second) {
        given_up_.erase(RowGoal{goal});
        open_ = seen_;
        return true;
      }
    return false;
  }

  bool has_runs_left() {
    constexpr std::size_t kMostReviews = 20;
    std::size_t runs = 0;
    for (const auto& [changes, review] : trials_) runs += review ? review->designs.front().runs.size() : 0;
    // A review with few faults has as many candidates as another one.
    const bool has_left = runs < kMostReviews * std::max<std::size_t>(50, original_.designs.front().runs.size());
    const std::string remark = "The search has reached its limit of runs, so it has not tried all changes.";
    if (!has_left && (fix_.remarks.empty() || fix_.remarks.back() != remark)) fix_.remarks.push_back(remark);
    return has_left;
  }

  bool breaks_earlier_goal(const ChangeList& changes, const GoalFailure& failure) {
    for (std::size_t goal = 0; goal < failure.goal; ++goal)
      if (fails(changes, failure.id, goal) && !fails(changes_, failure.id, goal)) return true;
    return false;
  }

  // The candidates that are valid, with their effect on the failed run. None fails a more serious goal in it.
  std::vector<Option> options_of(const std::vector<ConfigChange>& candidates, const GoalFailure& failure) {
    std::vector<Option> options;
    std::vector<ChangeList> designs;
    for (const ConfigChange& candidate : candidates) {
      ChangeList changes = changes_;
      for (const std::string& set : {candidate.prerequisite, candidate.set}) {
        if (set.empty()) continue;
        std::erase_if(changes,
                      [&](const std::string& own) { return own == set || replaces_set(design_.tree, set, own); });
        changes.push_back(set);
      }
      if (left_out_.contains(candidate.set) || left_out_.contains(candidate.prerequisite) ||
          steps_.contains({changes_, changes}) || trial(changes) == nullptr)
        continue;
      candidates_[candidate.set] = candidate;
      options.push_back({&candidate, changes});
      designs.push_back(std::move(changes));
    }
    run_all(designs, {failure.id});
    std::erase_if(options, [&](const Option& option) { return breaks_earlier_goal(option.changes, failure); });
    for (Option& option : options) option.left = shortfall(option.changes, failure.id, failure.goal);
    return options;
  }

  // The best one removes the most failures of these runs for each of its settings. A workaround comes last among equal
  // ones, and a shorter recovery leaves more room for other seeds.
  void rank_options(std::vector<Option>& options, const std::vector<RunId>& ids) {
    std::vector<ChangeList> designs{changes_};
    for (const Option& option : options) designs.push_back(option.changes);
    run_all(designs, ids);
    for (Option& option : options) option.gain = failures_in(changes_, ids) - failures_in(option.changes, ids);
    const auto rank = [](const Option& option) {
      const ConfigChange& change = *option.change;
      return std::tuple{option.left.count, -option.gain * (change.prerequisite.empty() ? 2 : 1),
                        change.priority == ChangePriority::last, option.left.amount, change.priority};
    };
    stable_order(options, [&](const Option& a, const Option& b) { return rank(a) < rank(b); });
  }

  // Some changes help only together, such as two timeouts that delay the same records. This takes all candidates that
  // keep the guarantees, if they meet the goal. drop_unneeded() then removes most of them.
  bool add_all_changes(const std::vector<Option>& options, const GoalFailure& failure) {
    ChangeList changes = changes_;
    for (const Option& option : options) {
      if (!option.change->conflicts.keys.empty()) continue;
      ChangeList more = changes;
      for (const std::string& set : {option.change->prerequisite, option.change->set}) {
        const auto has_key = [&](const std::string& own) { return own == set || replaces_set(design_.tree, set, own); };
        if (!set.empty() && std::ranges::none_of(more, has_key)) more.push_back(set);
      }
      if (trial(more) != nullptr) changes = std::move(more);
    }
    run_all({changes}, {failure.id});
    if (fails(changes, failure.id, failure.goal) || breaks_earlier_goal(changes, failure) ||
        steps_.contains({changes_, changes}))
      return false;
    take_step(changes, failure.id);
    return true;
  }

  void take_step(const ChangeList& changes, RunId reason) {
    for (const std::string& set : changes)
      if (!std::ranges::contains(changes_, set)) reasons_[set] = reason;
    steps_.insert({changes_, changes});
    changes_ = changes;
  }

  // A change must meet the goal in the failed run, or come 5 % nearer to it. A smaller amount alone can be chance, so
  // it counts only after all usual changes have been tried.
  bool add_change(const GoalFailure& failure) {
    constexpr std::size_t kMostFinalists = 4;
    if (!result(changes_, failure.id).was_run) return false;
    const Shortfall now = shortfall(changes_, failure.id, failure.goal);
    const FixCandidates candidates = fix_candidates({trial(changes_), 0, failure.id}, failure.goal, host_);
    std::vector<Option> tried, options;
    for (std::size_t list = 0; list < candidates.size() && options.empty(); ++list) {
      const bool weakens_guarantees = list + 1 == candidates.size();
      if (weakens_guarantees && reopened_.contains({failure.id.fault, failure.goal}) && add_all_changes(tried, failure))
        return true;
      for (Option& option : options_of(candidates[list], failure)) tried.push_back(std::move(option));
      std::ranges::copy_if(tried, std::back_inserter(options), [&](const Option& option) {
        const Shortfall& left = option.left;
        const bool is_less = left.amount < now.amount - now.amount / 20;
        return left.count == 0 || (is_less && (list > 0 ? left.count <= now.count : left.count < now.count));
      });
    }
    if (options.empty()) return false;
    rank_options(options, {failure.id});
    const std::int64_t least = options.front().left.count;
    std::erase_if(options, [&](const Option& option) { return option.left.count > least; });
    options.resize(std::min(options.size(), least == 0 ? kMostFinalists : 1));
    std::set<GoalFailure> similar;
    for (const GoalFailure& other : open_)
      if (other.goal == failure.goal) similar.insert(other);
    if (options.size() > 1) rank_options(options, runs_of(similar));
    const Option& best = options.front();
    take_step(best.changes, failure.id);
    return true;
  }

  // --- One change less

  // If the original design meets the goal in that row, a change has broken it. The search then goes on without it.
  bool take_back_cause(const GoalFailure& failure) {
    const DesignReview& original = original_.designs.front();
    if (changes_.empty() || original.rows[failure.id.fault].runs.empty() ||
        original.goal_row(failure.goal).cells[failure.id.fault].failed_seeds > 0)
      return false;
    std::vector<ChangeList> designs{{}};
    for (const std::string& set : changes_) designs.push_back(all_but(changes_, set));
    run_all(designs, {failure.id});
    if (fails({}, failure.id, failure.goal)) return false;
    std::string cause = changes_.back();
    for (const std::string& set : changes_)
      if (const ChangeList others = all_but(changes_, set); trial(others) && !fails(others, failure.id, failure.goal))
        cause = set;
    left_out_.insert(cause);
    const bool is_test = !result(changes_, failure.id).outcome.failures.empty();
    fix_.remarks.push_back(
        shortest_set(design_.tree, cause) + " is left out, because the row \"" +
        design_.faults[failure.id.fault].label + "\" then " +
        (is_test ? "fails the goal \"" + design_.goals[failure.goal].label + "\"." : "is not tested."));
    for (changes_ = all_but(changes_, cause); trial(changes_) == nullptr;) changes_.pop_back();
    open_ = seen_;
    return true;
  }

  // What goes wrong without the change in a run that has failed before. Returns nothing if they all pass.
  std::optional<std::string> effect_of(const std::string& set) {
    const ChangeList others = all_but(changes_, set);
    if (trial(others) == nullptr) return "Another change needs it";
    for (const std::vector<RunId>& ids : {std::vector{reasons_.at(set)}, runs_of(seen_)}) {
      run_all({changes_, others}, ids);
      for (const RunId id : ids)
        for (std::size_t goal = 0; goal < design_.goals.size(); ++goal)
          if (fails(others, id, goal) && !fails(changes_, id, goal) &&
              (!is_given_up(id.fault, goal) || met_in_part_.contains({id.fault, goal}))) {
            reasons_[set] = id;
            return effect_of_change(design_, id.fault, goal, result(others, id), result(changes_, id)) +
                   (id.seed > seeds_.second ? " (seed " + std::to_string(id.seed) + ")" : "");
          }
    }
    return std::nullopt;
  }

  void drop_unneeded() {
    for (std::size_t i = changes_.size(); i-- > 0;) {
      if (effect_of(changes_[i])) continue;
      changes_ = all_but(changes_, changes_[i]);
      i = changes_.size();
    }
  }

  Review& original_;
  const Design& design_;
  const JudgeHost& host_;
  SeedRange first_seeds_, seeds_;  // those of the original review, and all so far
  std::map<ChangeList, std::optional<Review>> trials_;
  ChangeList changes_;
  std::set<GoalFailure> open_, seen_;                       // those that await a repair, and all so far
  std::set<RowGoal> given_up_, reopened_, met_in_part_;
  std::set<std::pair<ChangeList, ChangeList>> steps_;       // the search takes no step twice, so it ends
  std::set<std::string> left_out_;
  std::map<std::string, RunId> reasons_;  // for each change, the run that most likely needs it
  std::map<std::string, ConfigChange> candidates_;  // all that were tried, by their argument of --set
  ReviewFix fix_;
};

}  // namespace

ReviewFix find_fix(Review& review, SeedRange seeds, const JudgeHost& host) {
  return FixSearch{review, seeds, host}.run();
}

}  // namespace kafkasim::sim
