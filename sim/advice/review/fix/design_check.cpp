#include "sim/advice/review/fix/design_check.hpp"

#include <algorithm>

namespace kafkasim::sim {
namespace {

constexpr std::uint64_t kUsualFurtherSeedCount = 20;

}  // namespace

// The search repeats this check after each repair, so the check should fail early. The rows that have failed before are
// the most likely to fail again, so they come first.
bool DesignCheck::confirms(const ChangeList& design) {
  const auto fails_in = [&](const std::vector<RunId>& ids) { return record_failures(design, ids); };
  if (fails_in(runs_of_failed_rows(original_seeds_))) return false;
  add_new_seeds();
  if (fails_in(runs_of_failed_rows(seeds_of_all_rows()))) return false;
  if (fails_in(all_runs(original_seeds_))) return false;
  if (fails_in(all_runs(seeds_of_all_rows()))) return false;
  return !fails_in(runs_with_further_seeds(design));
}

std::optional<FewerFurtherSeeds> DesignCheck::lack_of_seeds(const ChangeList& design) {
  if (further_seed_count() == kUsualFurtherSeedCount || slow_rows(design).empty()) return std::nullopt;
  return FewerFurtherSeeds{.seeds = further_seed_count(), .usual = kUsualFurtherSeedCount};
}

// Runs the design, and returns whether it has a failure. Each row and goal adds only the failure with the lowest seed,
// because that seed needs the fewest baseline runs. `ids` must list the seeds of each row in ascending order.
bool DesignCheck::record_failures(const ChangeList& design, const std::vector<RunId>& ids) {
  trials_.run({design}, ids);
  std::set<GoalOfRow> failed_goals;
  for (const RunId id : ids)
    for (std::size_t goal = 0; goal < trials_.design().goals.size(); ++goal) {
      if (!trials_.fails(design, id, goal) || failures_.is_given_up(id.fault, goal)) continue;
      const GoalFailure failure{.goal = goal, .id = id};
      if (failed_goals.contains(failure.goal_of_row())) continue;
      failed_goals.insert(failure.goal_of_row());
      failures_.add(failure);
    }
  return !failed_goals.empty();
}

std::vector<RunId> DesignCheck::all_runs(SeedRange seeds) const {
  const auto [first, last] = seeds;
  std::vector<RunId> ids;
  for (std::size_t fault = 0; fault < trials_.design().faults.size(); ++fault)
    for (std::uint64_t offset = 0; offset <= last - first; ++offset)  // `last` can be UINT64_MAX
      ids.push_back({.fault = fault, .seed = first + offset});
  return ids;
}

std::vector<RunId> DesignCheck::runs_of_failed_rows(SeedRange seeds) const {
  std::set<std::size_t> failed_rows;
  for (const GoalFailure& failure : failures_.seen()) failed_rows.insert(failure.id.fault);
  std::vector<RunId> ids = all_runs(seeds);
  std::erase_if(ids, [&](RunId id) { return !failed_rows.contains(id.fault); });
  return ids;
}

std::vector<RunId> DesignCheck::runs_with_further_seeds(const ChangeList& design) {
  std::vector<RunId> ids;
  const std::uint64_t count = std::min(further_seed_count(), UINT64_MAX - last_seed_);
  for (const std::size_t fault : slow_rows(design))
    for (std::uint64_t offset = 1; offset <= count; ++offset)
      ids.push_back({.fault = fault, .seed = last_seed_ + offset});
  return ids;
}

std::set<std::size_t> DesignCheck::slow_rows(const ChangeList& design) {
  // A recovery can take twice as long with another seed, for example if the fault also affects a coordinator.
  constexpr Duration kLongestSafeRecovery = kRecoveryGoal / 2;
  const std::vector<ReviewGoal>& goals = trials_.design().goals;
  std::set<std::size_t> rows;
  for (const RunId id : all_runs(seeds_of_all_rows()))
    for (std::size_t goal = 0; goal < goals.size(); ++goal) {
      if (!goals[goal].applies_to(trials_.design().faults[id.fault]) || failures_.is_given_up(id.fault, goal)) continue;
      // Without the harms to records, the only figure that a goal judges is the recovery time.
      const FigureValue* recovery =
          judged_figure(goals[goal], trials_.result(design, id).outcome.figures, /*harms=*/{});
      if (recovery != nullptr && Duration{recovery->amount} > kLongestSafeRecovery) rows.insert(id.fault);
    }
  return rows;
}

// A run takes longer with more batches, so a design with many batches gets fewer further seeds. For example, 40,000
// batches in a run without a fault allow 5 seeds.
std::uint64_t DesignCheck::further_seed_count() const {
  constexpr std::int64_t kMostBatchesOfAllSeeds = 200'000;
  const DesignReview& original = trials_.original();
  const auto& [first_cycle, baselines] = *original.baselines.at(original.scale.usual).begin();
  std::int64_t batches_per_run = 0;
  for (const ObservedWork& producer : baselines.front().work.producers) batches_per_run += producer.records_or_batches;
  const std::int64_t affordable = kMostBatchesOfAllSeeds / std::max<std::int64_t>(batches_per_run, 1);
  return std::min(kUsualFurtherSeedCount, static_cast<std::uint64_t>(affordable));
}

// A seed has guided the search if it is an original seed, or if the search has repaired a failure with it. The last
// such seed must be followed by as many new seeds as a review has by default. Further seeds do not count.
void DesignCheck::add_new_seeds() {
  const auto [first_original, last_original] = original_seeds_;
  std::uint64_t last_guiding = last_original;
  for (const GoalFailure& failure : failures_.seen())
    if (!failures_.is_given_up(failure.id.fault, failure.goal) && !is_further_seed(failure.id.seed))
      last_guiding = std::max(last_guiding, failure.id.seed);
  const std::uint64_t new_seed_count = std::min(trials_.design().default_seed_count, UINT64_MAX - last_guiding);
  last_seed_ = std::max(last_seed_, last_guiding + new_seed_count);
}

}  // namespace kafkasim::sim
