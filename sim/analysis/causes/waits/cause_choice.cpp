#include "sim/analysis/causes/waits/cause_choice.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/analysis/causes/slow_records.hpp"
#include "sim/analysis/causes/waits/cause_sentences.hpp"

namespace kafkasim::sim {
namespace cause_choice {

struct Chosen {
  const CauseShare* share;
  FindingStep step;
};

// Whether the sentence of `cause` has the host and the condition that `fault` states.
bool includes_fault(const Message& cause, const Message& fault) {
  for (const char* name : {"host", "condition"})
    if (cause.find(name) == nullptr || fault.find(name) == nullptr || !(*cause.find(name) == *fault.find(name)))
      return false;
  return true;
}

bool has_other_fault(const CauseShares& shares, const CauseShare& share, const std::set<std::size_t>& named) {
  const std::set<std::size_t> faults = shares.faults_of(share);
  return !std::ranges::includes(named, faults);
}

// Whether the share also rests on the fault of a machine that its origin does not name.
bool has_other_machine(const CauseShares& shares, const CauseShare& share, const FindingStep& origin) {
  const MessageArgument* named = origin.clause.find("host");
  if (named == nullptr) return false;
  for (const std::size_t fault : shares.faults_of(share)) {
    const std::string name = shares.analyzer().index.name(shares.analyzer().facts.impairments[fault].host);
    if (!std::ranges::contains(named->names, name)) return true;
  }
  return false;
}

// A fault alone adds nothing to a cause that states this fault and its effect.
bool is_part_of_another(const CauseShares& shares, const CauseShare& share) {
  for (const CauseShare& other : shares.causes())
    if (share.first->is_plain_fault && !other.first->is_plain_fault && 10 * other.time >= shares.total() &&
        includes_fault(other.step.clause, share.step.clause))
      return true;
  return false;
}

std::vector<Chosen> choose(const CauseShares& shares) {
  constexpr std::size_t kMostCauses = 2;
  std::vector<Chosen> chosen;
  std::vector<const CauseShare*> unnamed;
  std::set<std::size_t> named_faults;
  std::vector<bool> is_covered(shares.samples().size());
  for (const CauseShare& share : shares.causes()) {
    if (10 * share.time < shares.total() || share.samples.empty()) break;
    if (!is_part_of_another(shares, share)) {
      FindingStep step = chosen.size() == kMostCauses ? FindingStep{} : sentence_of(shares, share);
      if (!step) unnamed.push_back(&share);
      if (!step || (!share.has_fault() && 10 * shares.uncovered(share, is_covered) < shares.total())) continue;
      named_faults.merge(shares.faults_of(share));
      chosen.push_back({&share, std::move(step)});
    }
    for (const std::size_t sample : share.samples) is_covered[sample] = true;
  }
  // If two faults contribute, the text names both or neither.
  for (const CauseShare* share : unnamed)
    if (4 * shares.uncovered(*share, is_covered) >= shares.total() && has_other_fault(shares, *share, named_faults))
      return {};
  Duration covered{};
  for (std::size_t i = 0; i < shares.samples().size(); ++i)
    covered += is_covered[i] ? shares.samples()[i].time : Duration{};
  return 2 * covered >= shares.total() ? chosen : std::vector<Chosen>{};
}

// The companion that has at least half the time of the first cause. A join stops other partitions however late it is.
CauseShare companion_of(const CauseShares& shares, const std::vector<Chosen>& chosen) {
  std::vector<CauseShare> companions;
  for (const Chosen& cause : chosen)
    for (const auto& [sample, chain] : cause.share->chains) {
      if (!chain->companion) continue;
      auto known = companions.begin();
      while (known != companions.end() && !known->step.absorb(chain->companion)) ++known;
      if (known == companions.end() && &cause != &chosen.front()) continue;
      if (known == companions.end()) known = companions.insert(known, CauseShare{chain, chain->companion});
      known->chains.emplace_back(sample, chain);
    }
  for (CauseShare& companion : companions) shares.recount(companion, companion.chains);
  stable_order(companions, CauseShare::is_longer);
  for (CauseShare& companion : companions)
    if (2 * companion.time >= chosen.front().share->time ||
        (companion.step.cause == Cause::join_during_stall && companion.time >= 1s))
      return std::move(companion);
  return {};
}

// Whether the first cause and its companion say enough without the second cause.
bool is_dispensable(const CauseShares& shares, const CauseShare& second, const CauseShare& first,
                    const CauseShare& companion) {
  if (2 * first.time < shares.total()) return false;
  if (!second.has_fault()) return 4 * second.time < shares.total() || companion.first->companion_leads;
  std::set<std::size_t> named = shares.faults_of(first);
  named.merge(shares.faults_of(companion));
  return !has_other_fault(shares, second, named);
}

void cite_faults(const CauseShares& shares, const CauseShare& share, Explanation& explanation) {
  for (const std::size_t fault : shares.faults_of(share)) shares.analyzer().cite(explanation, fault);
}

void add_lesser_cause(Cause id, Explanation& explanation) {
  std::vector<Cause>& lesser = explanation.lesser_causes;
  if (id != Cause::unknown && id != explanation.cause && !std::ranges::contains(lesser, id)) lesser.push_back(id);
}

void add_causes(const CauseShares& shares, const std::vector<Chosen>& chosen, Explanation& explanation) {
  std::vector<FindingStep> causes;
  for (const Chosen& cause : chosen) {
    const ListedCause& chain = shares.deciding_chain(*cause.share);
    causes.push_back(shares.with_period(cause.step, *cause.share, chain.step.cause));
    explanation.append(chain.facts);
    // The sentence of a rebalance names only the member. The fixes depend on what kept it busy.
    if (const Span period = *causes.back().period; chain.kind == ListedCause::Kind::rebalance && chain.state != nullptr)
      if (FindingStep slow = slow_activity(shares.analyzer().index, chain.state->host, period.begin, period.end))
        explanation.steps.push_back(std::move(slow));
    cite_faults(shares, *cause.share, explanation);
  }
  const CauseShare& first = *chosen.front().share;
  std::vector<FindingStep> told = causes;
  if (const CauseShare companion = companion_of(shares, chosen); companion.step) {
    causes.push_back(shares.with_period(companion.step, companion, companion.step.cause));
    if (chosen.size() == 1 || is_dispensable(shares, *chosen.back().share, first, companion)) {
      told = companion.first->companion_leads ? std::vector{causes.back(), causes.front()}
                                              : std::vector{causes.front(), causes.back()};
      if (!companion.first->companion_leads || !has_other_machine(shares, first, companion.step))
        told.back().emphasis = FindingStep::Emphasis::detail;
    }
  } else if (const FindingStep detail = chosen.size() == 1 ? second_sentence_of(shares, first) : FindingStep{}) {
    told.emplace_back(detail).emphasis = FindingStep::Emphasis::detail;
  }
  explanation.cause = told.front().cause != Cause::unknown ? told.front().cause : told.back().cause;
  for (const FindingStep& cause : causes) add_lesser_cause(cause.cause, explanation);
  explanation.causes = std::move(told);
}

Explanation explain(const CauseShares& shares) {
  Explanation explanation{.is_sampled = true};
  std::vector<Chosen> chosen = choose(shares);
  if (!chosen.empty()) add_causes(shares, chosen, explanation);
  // Without a sentence, the reruns of `why` can still test the faults and the id.
  for (const CauseShare& share : shares.causes()) {
    if (20 * share.time < 3 * shares.total() || share.samples.empty()) break;
    const ListedCause& chain = shares.deciding_chain(share);
    const Cause id = chain.companion_leads ? chain.companion.cause : chain.step.cause;
    if (chosen.empty()) cite_faults(shares, share, explanation);
    if (explanation.cause == Cause::unknown && 4 * share.time >= shares.total()) {
      explanation.cause = id;
      explanation.host = chain.facts.host;
      explanation.partition = chain.facts.partition;
    }
    add_lesser_cause(id, explanation);
  }
  return explanation;
}

}  // namespace cause_choice

Explanation explain_slices(const Analyzer& analyzer, const std::vector<WaitSlice>& slices, const WaitExtent& extent) {
  return slices.empty() ? Explanation{} : cause_choice::explain(CauseShares{analyzer, slices, extent});
}

}  // namespace kafkasim::sim
