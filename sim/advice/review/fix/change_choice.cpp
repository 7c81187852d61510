// The choice repeats the failed run with each candidate. It takes the result of the first step that brings progress:
// 1. Try the candidates for the most likely cause. The best one must reduce the number of violations.
// 2. Try the other candidates. A smaller amount is enough from here on. It can be chance, so step 1 does not accept it.
// 3. If the search has given up this goal once before, try all these candidates together.
// 4. Try the candidates that weaken a guarantee.
// For example, a run in which two producers lose 30 and 20 records has 2 violations and the amount 50.
#include "sim/advice/review/fix/change_choice.hpp"

#include <algorithm>
#include <tuple>

#include "core/base/lookup.hpp"
#include "core/base/stable_order.hpp"

namespace kafkasim::sim {
namespace {

// The prerequisite comes first.
ChangeList changes_of(const Proposal& proposal) {
  if (proposal.prerequisite) return {*proposal.prerequisite, proposal.change};
  return {proposal.change};
}

}  // namespace

std::optional<ChangeList> ChangeChoice::next_design(const ChangeList& present, const GoalFailure& failure) {
  if (!trials_.result(present, failure.id).was_run) return std::nullopt;
  present_ = present;
  failure_ = failure;
  std::optional<ChangeList> next = choose();
  if (next) offered_steps_.insert({present, *next});
  return next;
}

Proposal ChangeChoice::proposal_of(const Change& change) const { return value_or(proposals_, change, Proposal{}); }

std::optional<ChangeList> ChangeChoice::choose() {
  const FixCandidates candidates = trials_.candidates(present_, failure_.id, failure_.goal);

  std::vector<TriedProposal> tried = try_candidates(candidates.for_cause);
  if (std::optional<ChangeList> design = best_with_progress(tried, Progress::fewer_violations)) return design;

  tried.append_range(try_candidates(candidates.others));
  if (std::optional<ChangeList> design = best_with_progress(tried, Progress::smaller_amount)) return design;

  // The second attempt is the last one for this goal, so it also tries the candidates in combination.
  if (failures_.is_in_second_attempt(failure_))
    if (std::optional<ChangeList> design = all_together(tried)) return design;

  tried.append_range(try_candidates(candidates.weaker));
  return best_with_progress(tried, Progress::smaller_amount);
}

// Repeats the failed run with each valid candidate. The result omits the candidates that break a more serious goal.
std::vector<ChangeChoice::TriedProposal> ChangeChoice::try_candidates(const std::vector<Proposal>& candidates) {
  const auto is_left_out = [&](const Change& change) { return left_out_.contains(change); };
  std::vector<TriedProposal> tried;
  std::vector<ChangeList> designs;
  for (const Proposal& candidate : candidates) {
    if (std::ranges::any_of(changes_of(candidate), is_left_out)) continue;
    ChangeList design = present_with(candidate);
    if (was_offered(design) || !trials_.is_valid(design)) continue;
    proposals_[candidate.change] = candidate;
    tried.push_back({.proposal = candidate, .design = design});
    designs.push_back(std::move(design));
  }
  trials_.run(designs, {failure_.id});
  std::erase_if(tried, [&](const TriedProposal& candidate) { return breaks_more_serious_goal(candidate.design); });
  for (TriedProposal& candidate : tried)
    candidate.remaining = trials_.shortfall(candidate.design, failure_.id, failure_.goal);
  return tried;
}

// The changes of the proposal replace the present changes of the same keys.
ChangeList ChangeChoice::present_with(const Proposal& proposal) const {
  ChangeList design = present_;
  for (const Change& change : changes_of(proposal)) {
    std::erase_if(design, [&](const Change& earlier) { return sets_same_key(change, earlier); });
    design.push_back(change);
  }
  return design;
}

// Some changes help only together, such as two timeouts that delay the same records. Returns the design with all
// compatible candidates if it meets the goal. The search later drops the changes that are not needed.
std::optional<ChangeList> ChangeChoice::all_together(const std::vector<TriedProposal>& tried) {
  ChangeList design = present_;
  for (const TriedProposal& candidate : tried) {
    const bool conflicts_with_other_keys = !candidate.proposal.conflicts.keys.empty();
    if (conflicts_with_other_keys) continue;
    ChangeList extended = design;
    for (const Change& change : changes_of(candidate.proposal)) {
      const auto has_key = [&](const Change& earlier) { return sets_same_key(change, earlier); };
      if (std::ranges::none_of(extended, has_key)) extended.push_back(change);
    }
    if (trials_.is_valid(extended)) design = std::move(extended);
  }
  trials_.run({design}, {failure_.id});
  if (trials_.fails(design, failure_.id, failure_.goal)) return std::nullopt;
  if (breaks_more_serious_goal(design) || was_offered(design)) return std::nullopt;
  return design;
}

std::optional<ChangeList> ChangeChoice::best_with_progress(std::vector<TriedProposal> tried, Progress required) {
  const Shortfall before = trials_.shortfall(present_, failure_.id, failure_.goal);
  std::erase_if(tried,
                [&](const TriedProposal& candidate) { return !makes_progress(before, candidate.remaining, required); });
  if (tried.empty()) return std::nullopt;
  return best_of(std::move(tried));
}

bool ChangeChoice::makes_progress(const Shortfall& before, const Shortfall& after, Progress required) {
  if (after.violations == 0) return true;
  const std::int64_t five_percent = before.amount / 20;  // a smaller difference does not count
  if (after.amount >= before.amount - five_percent) return false;
  if (required == Progress::fewer_violations) return after.violations < before.violations;
  return after.violations <= before.violations;
}

// If several candidates meet the goal in the failed run, the best few of them are finalists. All runs with an open
// failure of the same goal then decide among the finalists.
ChangeList ChangeChoice::best_of(std::vector<TriedProposal> helpful) {
  constexpr std::size_t kMostFinalists = 4;
  const auto misses_goal = [](const TriedProposal& candidate) { return candidate.remaining.violations > 0; };
  sort_best_first(helpful, {failure_.id});
  if (misses_goal(helpful.front())) return helpful.front().design;

  std::vector<TriedProposal> finalists = std::move(helpful);
  std::erase_if(finalists, misses_goal);
  finalists.resize(std::min(finalists.size(), kMostFinalists));
  std::set<GoalFailure> of_same_goal = failures_.open;
  std::erase_if(of_same_goal, [&](const GoalFailure& other) { return other.goal != failure_.goal; });
  if (finalists.size() > 1) sort_best_first(finalists, runs_of(of_same_goal));
  return finalists.front().design;
}

// Measures the gain of each candidate in the runs `ids`, and sorts the candidates. The criteria are, in this order:
// 1. fewer remaining violations,
// 2. a higher gain for each change,
// 3. a real fix before a workaround,
// 4. a smaller amount, because a shorter recovery, for example, leaves a larger margin for other seeds,
// 5. the priority of the proposal.
void ChangeChoice::sort_best_first(std::vector<TriedProposal>& tried, const std::vector<RunId>& ids) {
  std::vector<ChangeList> designs{present_};
  for (const TriedProposal& candidate : tried) designs.push_back(candidate.design);
  trials_.run(designs, ids);
  for (TriedProposal& candidate : tried)
    candidate.gain = failures_in(present_, ids) - failures_in(candidate.design, ids);

  const auto sort_key = [](const TriedProposal& candidate) {
    const Proposal& proposal = candidate.proposal;
    const std::int64_t change_count = proposal.prerequisite ? 2 : 1;
    // The factor 2 keeps the division exact.
    const std::int64_t doubled_gain_per_change = 2 * candidate.gain / change_count;
    const bool is_workaround = proposal.priority == ChangePriority::last;
    return std::tuple{candidate.remaining.violations, -doubled_gain_per_change, is_workaround,
                      candidate.remaining.amount, proposal.priority};
  };
  stable_order(tried, [&](const TriedProposal& a, const TriedProposal& b) { return sort_key(a) < sort_key(b); });
}

bool ChangeChoice::sets_same_key(const Change& change, const Change& earlier) const {
  return earlier == change || trials_.replaces(change, earlier);
}

// The goals with a lower index are more serious. Only the failed run is examined.
bool ChangeChoice::breaks_more_serious_goal(const ChangeList& design) {
  for (std::size_t goal = 0; goal < failure_.goal; ++goal)
    if (trials_.fails(design, failure_.id, goal) && !trials_.fails(present_, failure_.id, goal)) return true;
  return false;
}

std::int64_t ChangeChoice::failures_in(const ChangeList& design, const std::vector<RunId>& ids) {
  std::int64_t count = 0;
  for (const RunId id : ids)
    for (std::size_t goal = 0; goal < trials_.design().goals.size(); ++goal)
      if (trials_.fails(design, id, goal)) ++count;
  return count;
}

}  // namespace kafkasim::sim
