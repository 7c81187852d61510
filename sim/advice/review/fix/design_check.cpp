#include "sim/advice/review/fix/design_check.hpp"

#include <algorithm>

namespace kafkasim::sim {
namespace {

constexpr std::uint64_t kFurtherSeeds = 20;

}  // namespace

// Each change repeats these stages. The rows that have failed before are the most likely to fail, so they come first.
bool DesignCheck::confirms(const ChangeList& design) {
  if (finds_failure(design, runs_of_failed_rows(first_seeds_))) return false;
  add_new_seeds();
  return !finds_failure(design, runs_of_failed_rows(seeds_)) && !finds_failure(design, all_runs(first_seeds_)) &&
         !finds_failure(design, all_runs(seeds_)) && !finds_failure(design, further_runs(design));
}

std::optional<FewerFurtherSeeds> DesignCheck::lack_of_seeds(const ChangeList& design) {
  if (further_seeds() == kFurtherSeeds || slow_rows(design).empty()) return std::nullopt;
  return FewerFurtherSeeds{further_seeds(), kFurtherSeeds};
}

// Lists one failure for each row and goal: that of the first seed, which needs the fewest baselines.
bool DesignCheck::finds_failure(const ChangeList& design, const std::vector<RunId>& ids) {
  trials_.run({design}, ids);
  std::set<std::pair<std::size_t, std::size_t>> found;  // by fault and goal
  for (const RunId id : ids)
    for (std::size_t goal = 0; goal < trials_.design().goals.size(); ++goal)
      if (trials_.fails(design, id, goal) && !failures_.is_given_up(id.fault, goal) &&
          found.emplace(id.fault, goal).second)
        failures_.add({goal, id});
  return !found.empty();
}

std::vector<RunId> DesignCheck::all_runs(SeedRange seeds) const {
  std::vector<RunId> ids;
  for (std::size_t fault = 0; fault < trials_.design().faults.size(); ++fault)
    for (std::uint64_t i = 0; i <= seeds.second - seeds.first; ++i) ids.push_back({fault, seeds.first + i});
  return ids;
}

std::vector<RunId> DesignCheck::runs_of_failed_rows(SeedRange seeds) const {
  std::vector<RunId> ids = all_runs(seeds);
  std::erase_if(ids, [&](RunId id) {
    return std::ranges::none_of(failures_.seen(),
                                [&](const GoalFailure& failure) { return failure.id.fault == id.fault; });
  });
  return ids;
}

// A recovery can take twice as long with another seed, for example if the fault also affects a coordinator. A row that
// has used half of its time therefore gets further seeds.
std::vector<RunId> DesignCheck::further_runs(const ChangeList& design) {
  std::vector<RunId> ids;
  const std::uint64_t count = std::min(further_seeds(), UINT64_MAX - seeds_.second);
  for (const std::size_t fault : slow_rows(design))
    for (std::uint64_t i = 1; i <= count; ++i) ids.push_back({fault, seeds_.second + i});
  return ids;
}

std::set<std::size_t> DesignCheck::slow_rows(const ChangeList& design) {
  const std::vector<ReviewGoal>& goals = trials_.design().goals;
  std::set<std::size_t> rows;
  for (const RunId id : all_runs(seeds_))
    for (std::size_t goal = 0; goal < goals.size(); ++goal) {
      if (!goals[goal].applies_to(trials_.design().faults[id.fault]) || failures_.is_given_up(id.fault, goal)) continue;
      const FigureValue* time = judged_figure(goals[goal], trials_.result(design, id).outcome.figures, {});
      if (time != nullptr && Duration{time->amount} > kRecoveryGoal / 2) rows.insert(id.fault);
    }
  return rows;
}

// The time of a run grows with its batches, so a design with many of them gets fewer seeds.
std::uint64_t DesignCheck::further_seeds() const {
  constexpr std::int64_t kMostBatches = 200'000;  // in the runs without a fault of all further seeds
  const Baseline& first = trials_.original().baselines.begin()->second.front();
  std::int64_t batches = 0;
  for (const ObservedWork& producer : first.work.producers) batches += producer.records;
  return std::min(kFurtherSeeds, static_cast<std::uint64_t>(kMostBatches / std::max<std::int64_t>(batches, 1)));
}

// After the last seed that has guided the search, each row gets as many seeds again as a review has by default.
void DesignCheck::add_new_seeds() {
  std::uint64_t used = first_seeds_.second;
  for (const GoalFailure& failure : failures_.seen())
    if (!failures_.is_given_up(failure.id.fault, failure.goal) && failure.id.seed <= seeds_.second)
      used = std::max(used, failure.id.seed);
  seeds_.second = std::max(seeds_.second, used + std::min(trials_.design().seeds, UINT64_MAX - used));
}

}  // namespace kafkasim::sim
