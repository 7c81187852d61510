// Divides the time of a wait among its causes.
#include <algorithm>
#include <set>

#include "core/base/stable_order.hpp"
#include "sim/analysis/causes/analyzer.hpp"
#include "sim/analysis/causes/slow_records.hpp"

namespace kafkasim::sim {
namespace {

struct SeenChain {
  Explanation explanation;
  std::size_t share = 0;
  Duration time{};
};

// The time in which one cause was present. Causes that are present together each get the whole time.
struct WaitShare {
  Cause cause = Cause::unknown;
  std::optional<HostIndex> member{};  // a rebalance has a share for each member that it waits for
  bool healed = false;                // TCP retransmits after the fault has ended
  Duration time{};
  Instant first = kNever;
};

class WaitProfile {
 public:
  WaitProfile(const Analyzer& analyzer, const std::vector<WaitWindow>& windows, bool one_wait, Duration latency)
      : analyzer_{analyzer}, one_wait_{one_wait}, latency_{latency} {
    constexpr std::size_t kMaxSamples = 3000;
    std::size_t samples = 0, visited = 0;
    for (const WaitWindow& window : windows) {
      const auto [first, end] = backlog_in(window);
      samples += static_cast<std::size_t>(end - first);
      if (first != end) ++windows_;
      if (one_wait) latency_ = std::max(latency_, window.to - window.from);
    }
    const std::size_t stride = 1 + samples / kMaxSamples;
    for (const WaitWindow& window : windows)
      for (auto [next, end] = backlog_in(window); next != end; ++next)
        if (visited++ % stride == 0) add(window, next->sample, static_cast<std::int64_t>(stride));
  }

  Explanation explain() const {
    const bool timed = one_wait_ && windows_ == 1;
    constexpr std::int64_t kShownPercent = 15, kDominantPercent = 85, kCausePercent = 25;
    constexpr std::size_t kMaxShown = 3;
    std::vector<std::size_t> shown;
    for (std::size_t i = 0; i < shares_.size(); ++i)
      if (percent(shares_[i]) >= kShownPercent && !clauses_of(i).reasons.empty()) shown.push_back(i);
    stable_order(shown, [&](std::size_t a, std::size_t b) { return shares_[a].time > shares_[b].time; });
    // If little waited during a stall, waiting did not cause it.
    if (shown.empty() || (timed && total_ < latency_ / 10)) return {};
    shown.resize(std::min(shown.size(), kMaxShown));
    Explanation explanation = clauses_of(shown.front());
    if (percent(shares_[shown.front()]) < kCausePercent) explanation.cause = Cause::unknown;
    if (shown.size() == 1 && percent(shares_[shown.front()]) >= kDominantPercent) return explanation;
    explanation.reasons.clear();
    if (timed) stable_order(shown, [&](std::size_t a, std::size_t b) { return shares_[a].first < shares_[b].first; });
    std::vector<Message> cited;
    Duration counted{};
    for (const std::size_t i : shown) {
      Explanation part = clauses_of(i);
      const std::vector<Message> whole = part.reasons;
      std::erase_if(part.reasons, [&](const Message& clause) {
        return std::find(cited.begin(), cited.end(), clause) != cited.end();
      });
      if (part.reasons.empty() || (part.reasons.size() == 1 && part.reasons.back() == whole.back()))
        part.reasons = whole;
      cited.insert(cited.end(), part.reasons.begin(), part.reasons.end());
      part.reasons = {timed ? Message{"share.time", {{"time", shares_[i].time}, {"reason", part.reason()}}}
                            : Message{"share.percent", {{"percent", percent(shares_[i])}, {"reason", part.reason()}}}};
      counted += shares_[i].time;
      if (counted > total_ + total_ / 50) part.reasons = {Message{"share.meanwhile", {{"share", part.reason()}}}};
      part.cause = Cause::unknown;
      explanation.append(part);
    }
    return explanation;
  }

 private:
  using BacklogRange = std::pair<std::vector<Backlog>::const_iterator, std::vector<Backlog>::const_iterator>;

  Instant begin_of(std::uint32_t sample) const { return sample == 0 ? kStart : end_of(sample - 1); }
  Instant end_of(std::uint32_t sample) const { return analyzer_.facts.waits.samples[sample].at; }
  std::int64_t percent(const WaitShare& share) const { return share.time / std::max<Duration>(total_ / 100, 1ns); }

  BacklogRange backlog_in(const WaitWindow& window) const {
    const std::vector<Backlog>& backlog = window.root->backlog;
    const auto first = std::partition_point(backlog.begin(), backlog.end(),
                                            [&](const Backlog& entry) { return end_of(entry.sample) <= window.from; });
    return {first, std::partition_point(first, backlog.end(),
                                        [&](const Backlog& entry) { return begin_of(entry.sample) < window.to; })};
  }

  void add(const WaitWindow& window, std::uint32_t sample, std::int64_t stride) {
    const Instant from = std::max(window.from, begin_of(sample)), to = std::min(window.to, end_of(sample));
    const Duration time = (to - from) * stride;
    total_ += time;
    std::set<std::size_t> present;
    for (const WaitChain& chain : analyzer_.graph.chains(window.root->wait, sample)) {
      const auto [seen, inserted] = chains_.try_emplace({chain, analyzer_.phase_at(end_of(sample) - 1ns)});
      if (inserted) {
        seen->second.explanation = explain_chain(analyzer_, chain, end_of(sample) - 1ns);
        seen->second.share = share_of(seen->second.explanation);
      }
      // A sample that stands for a long time may have caught a request during its short transit.
      const Wait& last = analyzer_.wait(chain.back());
      if (one_wait_ && seen->second.explanation.cause == Cause::far_away && time > 50 * Duration{last.limit}) continue;
      // A batch lingers only once, so linger.ms cannot explain a much longer wait.
      if (last.kind == WaitKind::linger && 3 * Duration{last.limit} < latency_) continue;
      seen->second.time += time;
      present.insert(seen->second.share);
    }
    for (const std::size_t share : present) {
      shares_[share].time += time;
      shares_[share].first = std::min(shares_[share].first, from);
    }
  }

  std::size_t share_of(const Explanation& explanation) {
    const bool healed = !explanation.reasons.empty() && explanation.reasons.back().id() == "reason.healed";
    const bool rebalance = explanation.cause == Cause::busy_member_holds_the_rebalance ||
                           explanation.cause == Cause::busy_member_delays_reconciliation;
    const std::optional<HostIndex> member = rebalance ? explanation.host : std::nullopt;
    for (std::size_t i = 0; i < shares_.size(); ++i)
      if (shares_[i].cause == explanation.cause && shares_[i].member == member && shares_[i].healed == healed) return i;
    shares_.push_back({explanation.cause, member, healed});
    return shares_.size() - 1;
  }

  // The longest chain of a share, with the hosts and faults of its parallel chains.
  Explanation clauses_of(std::size_t share) const {
    std::vector<const SeenChain*> seen;
    for (const auto& [chain, known] : chains_)
      if (known.share == share) seen.push_back(&known);
    stable_order(seen, [](const SeenChain* a, const SeenChain* b) { return a->time > b->time; });
    Explanation explanation = seen.front()->explanation;
    const std::size_t length = explanation.reasons.size();
    // Busy members take turns, so a short chain names one too.
    const std::int64_t shortest = has_property(explanation.cause, CauseProperty::consumer_busy) ? 10 : 2;
    for (std::size_t i = 1; i < seen.size() && seen[i]->time * shortest >= seen.front()->time; ++i) {
      const Explanation& parallel = seen[i]->explanation;
      if (explanation.absorb(parallel) || length == 0 || parallel.reasons.size() != length ||
          parallel.impairments.empty())
        continue;
      // The chains may differ in the fault at their end.
      Explanation merged = explanation;
      bool similar = explanation.reasons.size() < length + 2;
      for (std::size_t step = 0; similar && step + 1 < length; ++step)
        similar = merged.reasons[step].absorb(parallel.reasons[step]);
      if (!similar) continue;
      merged.append(
          {.reasons = {parallel.reasons.back()}, .evidence = parallel.evidence, .impairments = parallel.impairments});
      explanation = std::move(merged);
    }
    return explanation;
  }

  const Analyzer& analyzer_;
  bool one_wait_;
  Duration latency_;                                               // the length of the wait to explain, or 0
  std::map<std::pair<WaitChain, std::size_t>, SeenChain> chains_;  // by chain and phase
  std::vector<WaitShare> shares_;
  Duration total_{};
  std::size_t windows_ = 0;  // the number of windows that have samples
};

}  // namespace

Explanation explain_waits(const Analyzer& analyzer, const std::vector<WaitWindow>& windows, bool one_wait,
                          Duration latency) {
  Explanation explanation = WaitProfile{analyzer, windows, one_wait, latency}.explain();
  Instant from = kNever, to = kStart;
  for (const WaitWindow& window : windows) {
    from = std::min(from, window.from);
    to = std::max(to, window.to);
  }
  explain_throughput(analyzer, explanation, from, to);
  explain_by_slow_records(analyzer, windows, explanation);
  return explanation;
}

}  // namespace kafkasim::sim
