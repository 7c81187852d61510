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

// A change must meet the goal in the failed run, or come 5 % nearer to it. A smaller amount alone can be chance, so it
// counts only if `accepts_same_count`.
bool is_progress(const Shortfall& now, const Shortfall& left, bool accepts_same_count) {
  const bool is_less = left.amount < now.amount - now.amount / 20;
  return left.count == 0 || (is_less && (left.count < now.count || (accepts_same_count && left.count == now.count)));
}

}  // namespace

std::optional<ChangeList> ChangeChoice::next_design(const ChangeList& present, const GoalFailure& failure) {
  if (!trials_.result(present, failure.id).was_run) return std::nullopt;
  present_ = present;
  failure_ = failure;
  std::optional<ChangeList> next = choose();
  if (next) steps_.insert({present, *next});
  return next;
}

Proposal ChangeChoice::proposal_of(const Change& change) const { return value_or(proposals_, change, Proposal{}); }

// Each list of candidates is tried only if the earlier ones have brought no progress.
std::optional<ChangeList> ChangeChoice::choose() {
  const Shortfall now = trials_.shortfall(present_, failure_.id, failure_.goal);
  const FixCandidates candidates = trials_.candidates(present_, failure_.id, failure_.goal);
  std::vector<Option> tried;
  for (const std::vector<Proposal>* list : {&candidates.for_cause, &candidates.others, &candidates.weaker}) {
    if (list == &candidates.weaker && failures_.is_in_second_attempt(failure_))
      if (std::optional<ChangeList> design = all_together(tried)) return design;
    tried.append_range(try_candidates(*list));
    std::vector<Option> helpful = tried;
    std::erase_if(helpful,
                  [&](const Option& option) { return !is_progress(now, option.left, list != &candidates.for_cause); });
    if (!helpful.empty()) return best_of(std::move(helpful));
  }
  return std::nullopt;
}

// Returns the candidates that are valid, with their effect on the failed run. None fails a more serious goal in it.
std::vector<ChangeChoice::Option> ChangeChoice::try_candidates(const std::vector<Proposal>& candidates) {
  std::vector<Option> options;
  std::vector<ChangeList> designs;
  for (const Proposal& candidate : candidates) {
    ChangeList design = present_;
    bool is_left_out = false;
    for (const Change& change : changes_of(candidate)) {
      std::erase_if(design, [&](const Change& own) { return own == change || trials_.replaces(change, own); });
      design.push_back(change);
      is_left_out = is_left_out || left_out_.contains(change);
    }
    if (is_left_out || steps_.contains({present_, design}) || !trials_.is_valid(design)) continue;
    proposals_[candidate.change] = candidate;
    options.push_back({candidate, design});
    designs.push_back(std::move(design));
  }
  trials_.run(designs, {failure_.id});
  std::erase_if(options, [&](const Option& option) { return breaks_earlier_goal(option.design); });
  for (Option& option : options) option.left = trials_.shortfall(option.design, failure_.id, failure_.goal);
  return options;
}

// Some changes help only together, such as two timeouts that delay the same records. This takes all options, if they
// meet the goal. The search drops most of them later.
std::optional<ChangeList> ChangeChoice::all_together(const std::vector<Option>& options) {
  ChangeList design = present_;
  for (const Option& option : options) {
    if (!option.proposal.conflicts.keys.empty()) continue;
    ChangeList more = design;
    for (const Change& change : changes_of(option.proposal)) {
      const auto has_key = [&](const Change& own) { return own == change || trials_.replaces(change, own); };
      if (std::ranges::none_of(more, has_key)) more.push_back(change);
    }
    if (trials_.is_valid(more)) design = std::move(more);
  }
  trials_.run({design}, {failure_.id});
  if (trials_.fails(design, failure_.id, failure_.goal) || breaks_earlier_goal(design) ||
      steps_.contains({present_, design}))
    return std::nullopt;
  return design;
}

// If several options meet the goal in the failed run, the other open failures of that goal decide among the best.
ChangeList ChangeChoice::best_of(std::vector<Option> options) {
  constexpr std::size_t kMostFinalists = 4;
  rank(options, {failure_.id});
  if (options.front().left.count > 0) return options.front().design;
  std::erase_if(options, [](const Option& option) { return option.left.count > 0; });
  options.resize(std::min(options.size(), kMostFinalists));
  std::set<GoalFailure> similar = failures_.open;
  std::erase_if(similar, [&](const GoalFailure& other) { return other.goal != failure_.goal; });
  if (options.size() > 1) rank(options, runs_of(similar));
  return options.front().design;
}

// The best one removes the most failures of these runs for each of its changes. A workaround comes last among equal
// ones, and a shorter recovery leaves more room for other seeds.
void ChangeChoice::rank(std::vector<Option>& options, const std::vector<RunId>& ids) {
  std::vector<ChangeList> designs{present_};
  for (const Option& option : options) designs.push_back(option.design);
  trials_.run(designs, ids);
  for (Option& option : options) option.gain = failures_in(present_, ids) - failures_in(option.design, ids);
  const auto order = [](const Option& option) {
    const Proposal& proposal = option.proposal;
    const std::int64_t gain_of_two_changes = option.gain * (proposal.prerequisite ? 1 : 2);
    return std::tuple{option.left.count, -gain_of_two_changes, proposal.priority == ChangePriority::last,
                      option.left.amount, proposal.priority};
  };
  stable_order(options, [&](const Option& a, const Option& b) { return order(a) < order(b); });
}

bool ChangeChoice::breaks_earlier_goal(const ChangeList& design) {
  for (std::size_t goal = 0; goal < failure_.goal; ++goal)
    if (trials_.fails(design, failure_.id, goal) && !trials_.fails(present_, failure_.id, goal)) return true;
  return false;
}

std::int64_t ChangeChoice::failures_in(const ChangeList& design, const std::vector<RunId>& ids) {
  std::int64_t count = 0;
  for (const RunId id : ids)
    for (std::size_t goal = 0; goal < trials_.design().goals.size(); ++goal)
      count += trials_.fails(design, id, goal) ? 1 : 0;
  return count;
}

}  // namespace kafkasim::sim
