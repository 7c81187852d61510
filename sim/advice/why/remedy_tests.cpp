#include "sim/advice/why/remedy_tests.hpp"

#include <algorithm>
#include <utility>

#include "sim/advice/fixes/proposals.hpp"

namespace kafkasim::sim {
namespace {

// The listener gets each batch, so a batch is about as long as a user waits for the next line.
std::size_t batch_size(const Reruns& reruns) {
  constexpr std::int64_t kWorkOfBatch = 1'500'000;
  if (reruns.plan.budget == nullptr) return SIZE_MAX;
  return static_cast<std::size_t>(std::max<std::int64_t>(2, kWorkOfBatch / work_of(*reruns.before)));
}

bool is_wanted(const Remedy& remedy, Reported reported) {
  if (reported == Reported::fixes)
    return (is_fix(remedy) && !remedy.helps_by_chance()) || remedy.is<outcomes::DependsOnTarget>();
  return reported != Reported::gains || (remedy.group() <= OutcomeGroup::no_help && !remedy.is_worse());
}

// Whether a pair of changes says nothing new after one of its changes alone.
bool is_covered_by(const Remedy& pair, const Remedy& single) {
  const bool is_part = !single.proposal.prerequisite && (single.proposal.change == pair.proposal.change ||
                                                         single.proposal.change == pair.proposal.prerequisite);
  const bool both_depend_on_target = single.is<outcomes::DependsOnTarget>() && pair.is<outcomes::DependsOnTarget>();
  const bool only_pair_ends_wait = single.effect.remaining_wait && is_fix(pair) && !pair.effect.remaining_wait;
  return is_part && (is_fix(single) || both_depend_on_target) && !only_pair_ends_wait;
}

bool is_needless_pair(const Remedy& remedy, const std::vector<Remedy>& tried) {
  return remedy.proposal.prerequisite &&
         std::ranges::any_of(tried, [&](const Remedy& single) { return is_covered_by(remedy, single); });
}

}  // namespace

bool is_fix(const Remedy& remedy) { return remedy.removes_symptom() && !remedy.proposal.weakens_guarantee(); }

void RemedyTests::test(const std::vector<Proposal>& proposals, Reported reported) {
  std::vector<Proposal> batch;
  for (const ChangePriority priority : {ChangePriority::first, ChangePriority::usual, ChangePriority::last})
    for (const Proposal& proposal : proposals) {
      if (proposal.priority != priority || proposal.weakens_guarantee() != (reported == Reported::weaker)) continue;
      const auto is_same = [&](const Proposal& other) { return other.has_same_changes(proposal); };
      if (was_tried(proposal) || std::ranges::any_of(batch, is_same)) continue;
      if (reruns_.plan.affordable(batch.size() + 1, *reruns_.before) > batch.size()) batch.push_back(proposal);
      if (batch.size() == batch_size(reruns_)) test_batch(std::exchange(batch, {}), reported);
    }
  if (!batch.empty()) test_batch(batch, reported);
}

void RemedyTests::test_batch(const std::vector<Proposal>& proposals, Reported reported) {
  const std::vector<Remedy> results = try_changes(reruns_, proposals, seeds_);
  tried_.append_range(results);
  std::vector<Remedy> news;
  std::vector<Proposal> next_values;
  for (const Remedy& remedy : results) {
    if (is_wanted(remedy, reported) && !is_needless_pair(remedy, tried_)) news.push_back(remedy);
    if (!remedy.is<outcomes::Reduces>()) continue;
    const std::vector<Proposal> further =
        further_values(remedy.proposal, fix_subject(*reruns_.scenario, finding_, reruns_.symptom));
    if (!further.empty()) next_values.push_back(further.front());
  }
  reported_.append_range(news);
  if (listener_) listener_(news);
  test(next_values, reported);
}

bool RemedyTests::was_tried(const Proposal& proposal) const {
  return std::ranges::any_of(tried_, [&](const Remedy& known) { return known.proposal.has_same_changes(proposal); });
}

}  // namespace kafkasim::sim
