#include "sim/analysis/causes/waits/cause_shares.hpp"

#include <algorithm>
#include <string>

#include "core/base/stable_order.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/history/pauses/pause_parts.hpp"

namespace kafkasim::sim {
namespace {

// Whether a sentence is the other one with the condition of its host, whose fault began during that cause.
bool adds_condition(const Message& sentence, const Message& other) {
  return sentence && sentence.has_template_of(other) && sentence.find("condition") != nullptr &&
         sentence.find("at") != nullptr && other.find("condition") == nullptr &&
         Message{sentence}.set({"condition", kNever}).full_key() ==
             Message{other}.set({"condition", kNever}).full_key();
}

std::vector<CauseShares::Sample> thinned(const WaitFacts& waits, const std::vector<WaitSlice>& slices) {
  constexpr std::size_t kMostSamples = 300;
  const std::size_t step = 1 + slices.size() / kMostSamples;
  std::vector<CauseShares::Sample> samples;
  for (std::size_t i = 0; i < slices.size(); ++i) {
    const Instant at = waits.samples[slices[i].sample].at;
    if (i % step == 0) samples.push_back({slices[i].root->wait, slices[i].sample, {}, {at, at}});
    samples.back().time += slices[i].time;
    samples.back().span.end = std::max(samples.back().span.end, at);
  }
  return samples;
}

}  // namespace

CauseShares::CauseShares(const Analyzer& analyzer, const std::vector<WaitSlice>& slices, const WaitExtent& extent)
    : analyzer_{analyzer}, extent_{extent}, samples_{thinned(analyzer.facts.waits, slices)} {
  for (std::size_t i = 0; i < samples_.size(); ++i) read(i);
  if (extent.is_unbroken) total_ = std::max(total_, extent.span.end - extent.span.begin);
  if (extent.is_pause) drop_unreadable_records();
  drop_overdue_heartbeats();
  drop_masked_faults();
  merge_repeats();
  stable_order(shares_, CauseShare::is_longer);
  stable_order(parts_, CauseShare::is_longer);
}

const GroupHistory* CauseShares::group() const {
  for (const Sample& sample : samples_)
    if (const std::int32_t number = analyzer_.wait(sample.root).group; number >= 0)
      return analyzer_.index.view.history().group(analyzer_.index.group_spec(number).name);
  return nullptr;
}

void CauseShares::count(CauseShare& share, std::size_t sample, const ListedCause& chain) const {
  share.chains.emplace_back(sample, &chain);
  if (!share.samples.empty() && share.samples.back() == sample) return;
  share.samples.push_back(sample);
  share.time += samples_[sample].time;
}

void CauseShares::recount(CauseShare& share, CauseShare::Chains chains) const {
  stable_order(chains, [](const auto& a, const auto& b) { return a.first < b.first; });
  share = {share.first, std::move(share.step)};
  for (const auto& [sample, chain] : chains) count(share, sample, *chain);
}

void CauseShares::read(std::size_t number) {
  const Sample& sample = samples_[number];
  const Wait& root = analyzer_.wait(sample.root);
  const Instant at = sample.span.begin - 1ns;
  total_ += sample.time;
  const std::size_t phase = analyzer_.phase_at(at);
  std::vector<const ListedCause*> present;
  for (WaitChain& chain : analyzer_.graph.chains(sample.root, sample.number)) {
    const KnownChains::Entry known = known_.add(std::move(chain), phase);
    if (known.is_new) {
      known.number = listed_.size();
      ListedCause::Kind& kind =
          listed_.emplace_back(listed_cause({analyzer_, known.chain, at, std::max(at, extent_.span.end)})).kind;
      // A partition pauses until its new owner polls, however fast that member is.
      if (kind == ListedCause::Kind::busy_member && extent_.is_pause) kind = ListedCause::Kind::rebalance;
    }
    present.push_back(&listed_[known.number]);
  }
  const auto is_of_root = [&](const ListedCause* chain) { return chain->step && chain->partition == root.partition; };
  const bool has_own_partition = std::ranges::any_of(present, is_of_root);
  // A side effect, such as a request to the former leader, does not stand for a partition that is unavailable.
  if (const ListedCause* unavailable = unavailability(root, at, phase);
      unavailable != nullptr && !is_own_fault(present)) {
    const Message no_controller{"cause.no-controller"};
    if (!has_own_partition)
      std::erase_if(present,
                    [&](const ListedCause* chain) { return !chain->step.clause.has_template_of(no_controller); });
    const auto states_it = [&](const ListedCause* chain) { return chain->step.clause == unavailable->step.clause; };
    if (std::ranges::none_of(present, states_it)) present.push_back(unavailable);
  }
  for (const ListedCause* chain : present)
    // A request waits for all its partitions, which mostly wait for the same fault.
    if (!has_own_partition || !chain->partition.topic.known() || chain->partition == root.partition)
      count(share_of(*chain), number, *chain);
  for (const ListedCause* chain : present)
    if (chain->kind == ListedCause::Kind::rebalance) add_part(*chain, present, number);
}

const ListedCause* CauseShares::unavailability(const Wait& root, Instant at, std::size_t phase) {
  if (root.kind != WaitKind::produce || outdated_at(analyzer_.facts.outdated_metadata, at) != nullptr) return nullptr;
  const auto [known, is_new] = unavailable_.try_emplace({root.partition, root.host, phase});
  if (is_new) known->second = unavailable_partition(analyzer_, root, at);
  return known->second.step ? &known->second : nullptr;
}

bool CauseShares::is_own_fault(const std::vector<const ListedCause*>& present) const {
  for (const ListedCause* chain : present)
    if (chain->fault && !analyzer_.index.host_fact(fault_of(*chain).host).is_server()) return true;
  return false;
}

CauseShare& CauseShares::share_of(const ListedCause& chain) {
  for (CauseShare& share : shares_) {
    if (share.kind() != chain.kind) continue;
    if (share.step.is(StepKind::slow_work) && chain.step.is(StepKind::slow_work) &&
        share.step.hosts == chain.step.hosts)
      return share;
    if (adds_condition(chain.step.clause, share.step.clause)) share.step = chain.step;
    if (adds_condition(share.step.clause, chain.step.clause)) return share;
    const bool is_same = chain.kind == ListedCause::Kind::none     ? share.first->fault == chain.fault
                         : chain.kind != ListedCause::Kind::worded ? true
                         : chain.is_of_one_host                    ? share.step.clause == chain.step.clause
                                                                   : share.step.absorb(chain.step);
    if (is_same) return share;
  }
  return shares_.emplace_back(CauseShare{&chain, chain.step});
}

// A member whose listener is still running looks as if it waited for its heartbeat. The history tells them apart.
bool CauseShares::waited_for_heartbeat() {
  if (has_heartbeat_) return *has_heartbeat_;
  has_heartbeat_ = true;
  if (!extent_.is_pause || root().kind != WaitKind::consume || extent_.span.end - extent_.span.begin < 1s) return true;
  for (const PauseSplit& split : pause_splits(*group(), analyzer_.facts.end.at, extent_.span.begin, extent_.span.end))
    if (split.partition == root().partition)
      has_heartbeat_ = split.parts[static_cast<std::size_t>(PausePart::heartbeat)] >= 100ms ||
                       split.parts[static_cast<std::size_t>(PausePart::listeners)] < 100ms;
  return *has_heartbeat_;
}

// The next heartbeat counts only while no member is busy.
void CauseShares::add_part(const ListedCause& chain, const std::vector<const ListedCause*>& present,
                           std::size_t number) {
  const Wait& state = *chain.state;
  for (const ListedCause* other : present)
    if (is_heartbeat(state) && other->kind != ListedCause::Kind::none &&
        (other->kind != ListedCause::Kind::rebalance || !is_heartbeat(*other->state)))
      return;
  if (state.kind == WaitKind::member_heartbeat && !waited_for_heartbeat()) return;
  const Message part = rebalance_part(analyzer_.index, state);
  for (CauseShare& known : parts_)
    if (known.step.clause.absorb(part)) return count(known, number, chain);
  count(parts_.emplace_back(CauseShare{&chain, part}), number, chain);
}

// A partition pauses because it has no working owner. It does not matter then whether its records could be read.
void CauseShares::drop_unreadable_records() {
  const auto holds_records = [&](const auto& seen) {
    const ListedCause& chain = *seen.second;
    return chain.fault && analyzer_.index.host_fact(fault_of(chain).host).is_server() &&
           chain.partition == analyzer_.wait(samples_[seen.first].root).partition;
  };
  std::vector<bool> is_needed(samples_.size()), is_dropped(samples_.size());
  for (CauseShare& share : shares_) {
    for (const auto& seen : share.chains) (holds_records(seen) ? is_dropped : is_needed)[seen.first] = true;
    if (auto chains = share.chains; std::erase_if(chains, holds_records) > 0) recount(share, std::move(chains));
  }
  for (std::size_t i = 0; i < samples_.size(); ++i)
    if (is_dropped[i] && !is_needed[i]) total_ -= samples_[i].time;
}

// Something else than the next heartbeat keeps a group in a state that lasts for several heartbeat intervals.
void CauseShares::drop_overdue_heartbeats() {
  constexpr std::int64_t kMostIntervals = 3;
  struct Run {
    std::size_t last = 0;
    Duration time{};
  };
  for (CauseShare& share : shares_) {
    if (share.kind() != ListedCause::Kind::rebalance) continue;
    std::map<const Wait*, Run> runs;
    std::set<const Wait*> overdue;
    for (const auto& [sample, chain] : share.chains) {
      if (!has_heartbeat_timer(*chain->state) || extent_.is_of_many) continue;
      Run& run = runs[chain->state];
      if (sample != run.last) run = {sample, (sample == run.last + 1 ? run.time : Duration{}) + samples_[sample].time};
      if (run.time > kMostIntervals * Duration{chain->state->limit} + 1s) overdue.insert(chain->state);
    }
    const auto without_overdue = [&](CauseShare& own) {
      auto chains = own.chains;
      std::erase_if(chains, [&](const auto& seen) { return overdue.contains(seen.second->state); });
      recount(own, std::move(chains));
    };
    if (overdue.empty()) return;
    without_overdue(share);
    for (CauseShare& part : parts_) without_overdue(part);
  }
}

// A slow link or a fault of the client has no effect while the partition is blocked anyway. That is so from the
// begin of the blocking fault until the last sample that shows it. A link that was slow before delays the response
// that ends the wait as it delays each other one.
void CauseShares::drop_masked_faults() {
  std::vector<Span> blocked;
  for (const CauseShare& share : shares_)
    if (const ListedCause& chain = *share.first;
        chain.step && chain.partition.topic.known() && chain.fault && is_host_outage(fault_of(chain).kind) &&
        !share.samples.empty())
      blocked.push_back({fault_of(chain).begin.at, samples_[share.samples.back()].span.end});
  if (blocked.empty() || extent_.is_of_many || root().kind == WaitKind::call) return;
  std::vector<bool> is_needed(samples_.size()), is_masked(samples_.size());
  for (CauseShare& share : shares_) {
    const ListedCause& chain = *share.first;
    const bool can_be_masked = chain.is_plain_fault && (slows_messages(fault_of(chain).kind) ||
                                                        !analyzer_.index.host_fact(fault_of(chain).host).is_server());
    auto chains = share.chains;
    std::erase_if(chains, [&](const auto& seen) {
      const Instant at = samples_[seen.first].span.begin;
      const auto has_sample = [&](const Span& span) {
        const Impairment& fault = fault_of(chain);
        const bool was_slow = fault.kind == ImpairmentKind::slow_link && fault.begin.at < span.begin;
        return span.begin <= at && at < span.end + (was_slow ? fault.value : Duration{});
      };
      const bool is_void = can_be_masked && std::ranges::any_of(blocked, has_sample);
      (is_void ? is_masked : is_needed)[seen.first] = true;
      return is_void;
    });
    if (chains.size() < share.chains.size()) recount(share, std::move(chains));
  }
  for (std::size_t i = 0; i < samples_.size(); ++i)
    if (is_masked[i] && !is_needed[i]) total_ -= samples_[i].time;
}

// A cause that returns again and again has one sentence without times, unless one occurrence has most of its time.
void CauseShares::merge_repeats() {
  constexpr std::size_t kFewestRepeats = 3;
  std::map<std::string, std::vector<CauseShare*>> by_sentence;
  for (CauseShare& share : shares_)
    if (share.first->repeated && share.time > Duration{})
      by_sentence[share.first->repeated.full_key() + std::string{share.step.clause.id()}].push_back(&share);
  for (const auto& [sentence, repeats] : by_sentence) {
    CauseShare merged{repeats.front()->first, repeats.front()->first->repeated};
    Duration longest{};
    CauseShare::Chains chains;
    std::set<ImpairmentId> faults;
    for (const CauseShare* share : repeats) {
      longest = std::max(longest, share->time);
      chains.append_range(share->chains);
      faults.insert(share->first->fault);
    }
    recount(merged, std::move(chains));
    const bool is_of_stops = merged.step.clause.find("host") != nullptr;
    if ((is_of_stops ? faults.size() : repeats.size()) < kFewestRepeats || 2 * longest >= merged.time) continue;
    for (CauseShare* share : repeats) recount(*share, {});
    *repeats.front() = std::move(merged);
  }
}

Duration CauseShares::uncovered(const CauseShare& share, const std::vector<bool>& is_covered) const {
  Duration time{};
  for (const std::size_t sample : share.samples) time += is_covered[sample] ? Duration{} : samples_[sample].time;
  return time;
}

std::set<std::size_t> CauseShares::faults_of(const CauseShare& share) const {
  std::map<std::size_t, CauseShare> by_fault;
  for (const auto& [sample, chain] : share.chains) {
    if (chain->fault) count(by_fault[*chain->fault], sample, *chain);
    for (const std::size_t fault : chain->facts.impairments) count(by_fault[fault], sample, *chain);
  }
  std::set<std::size_t> faults;
  for (const auto& [fault, own] : by_fault)
    if (10 * own.time >= total_ || 2 * own.time >= share.time || share.step.clause == share.first->repeated)
      faults.insert(fault);
  return faults;
}

const ListedCause& CauseShares::deciding_chain(const CauseShare& share) const {
  std::map<Cause, CauseShare> by_id;
  for (const auto& [sample, chain] : share.chains) count(by_id[chain->step.cause], sample, *chain);
  if (by_id.size() > 1) by_id.erase(Cause::unknown);
  const auto is_shorter = [](const auto& a, const auto& b) { return a.second.time < b.second.time; };
  std::map<std::optional<HostIndex>, CauseShare> by_host;
  for (const auto& [sample, chain] : std::ranges::max_element(by_id, is_shorter)->second.chains)
    count(by_host[chain->facts.host], sample, *chain);
  const auto& chains = std::ranges::max_element(by_host, is_shorter)->second.chains;
  return *chains[chains.size() / 2].second;
}

FindingStep CauseShares::with_period(FindingStep step, const CauseShare& share, Cause id) const {
  step.cause = id;
  step.period = Span{kNever, kStart};
  for (const std::size_t sample : share.samples)
    step.period = Span{std::min(step.period->begin, samples_[sample].span.begin),
                       std::max(step.period->end, samples_[sample].span.end)};
  return step;
}

}  // namespace kafkasim::sim
