#include "sim/analysis/causes/waits/wait_steps.hpp"

#include <algorithm>

#include "core/base/stable_order.hpp"
#include "sim/analysis/causes/slow_records.hpp"
#include "sim/analysis/causes/waits/cause_choice.hpp"

namespace kafkasim::sim {
namespace {

// The slices of the oldest record at each sample. Between two samples, the state changes with the next phase. Without
// one, it changes halfway. With `sent_by`, a sample counts only if a record from that time or earlier waits.
std::vector<WaitSlice> slices_of(const Analyzer& analyzer, const std::vector<WaitWindow>& windows,
                                 std::optional<Instant> sent_by = std::nullopt) {
  const std::vector<Stamp>& samples = analyzer.facts.waits.samples;
  const auto change_after = [&](std::uint32_t sample) {
    const Instant at = samples[sample].at, next = sample + 1 < samples.size() ? samples[sample + 1].at : at;
    const Instant phase = analyzer.next_phase(at);
    return phase < next ? phase : at + (next - at) / 2;
  };
  std::vector<std::pair<WaitSlice, Duration>> found;
  for (const WaitWindow& window : windows) {
    const std::vector<Backlog>& backlog = window.root->backlog;
    auto entry = std::ranges::partition_point(
        backlog, [&](const Backlog& item) { return samples[item.sample].at <= window.from; });
    for (; entry != backlog.end() && samples[entry->sample].at <= window.to; ++entry) {
      const std::uint32_t sample = entry->sample;
      if (sent_by && (!entry->has_record || samples[sample].at - entry->age > *sent_by)) continue;
      const bool first = sample == 0 || samples[sample - 1].at <= window.from;
      const bool last = sample + 1 == samples.size() || samples[sample + 1].at > window.to;
      const Instant from = std::max(first ? window.from : change_after(sample - 1), samples[sample].at - entry->age);
      const Instant to = last ? window.to : change_after(sample);
      found.push_back({{window.root, sample, to - from}, entry->age});
    }
  }
  if (windows.size() > 1)
    stable_order(found, [](const auto& a, const auto& b) {
      return std::pair{a.first.sample, b.second} < std::pair{b.first.sample, a.second};
    });
  std::vector<WaitSlice> slices;
  for (const auto& [slice, age] : found)
    if (slices.empty() || slices.back().sample != slice.sample) slices.push_back(slice);
  return slices;
}

// A group's root has no record while the partition has no owner and the producer still has the record.
std::vector<WaitSlice> slices_of_record(const Analyzer& analyzer, const WeightedWait& wait) {
  std::vector<WaitSlice> slices = slices_of(analyzer, {wait.window}, wait.sent_by);
  if (wait.producer == nullptr) return slices;
  const WaitWindow unsent{wait.producer, wait.window.from, wait.window.to};
  for (const WaitSlice& slice : slices_of(analyzer, {unsent}, unsent.from)) slices.push_back(slice);
  stable_order(slices, [](const WaitSlice& a, const WaitSlice& b) { return a.sample < b.sample; });
  const auto has_same_sample = [](const WaitSlice& a, const WaitSlice& b) { return a.sample == b.sample; };
  slices.erase(std::unique(slices.begin(), slices.end(), has_same_sample), slices.end());
  return slices;
}

// The samples can miss a record, for example while its group stands beyond a truncation. The later records of its
// partition then show what it waits for.
void add_later_records(const Analyzer& analyzer, const WaitWindow& window, std::vector<WaitSlice>& slices) {
  const std::vector<Stamp>& samples = analyzer.facts.waits.samples;
  const std::size_t own = slices.size();
  std::size_t next = 0;
  Instant covered = window.from;
  for (const WaitSlice& slice : slices_of(analyzer, {window})) {
    for (; next < own && slices[next].sample <= slice.sample; ++next)
      covered = samples[slices[next].sample].at + slices[next].time;
    if (samples[slice.sample].at > later(covered, 250ms)) slices.push_back(slice);
  }
  stable_order(slices, [](const WaitSlice& a, const WaitSlice& b) { return a.sample < b.sample; });
}

Duration total_time(const std::vector<WaitSlice>& slices) {
  Duration total{};
  for (const WaitSlice& slice : slices) total += slice.time;
  return total;
}

Span span_of(const std::vector<WaitWindow>& windows) {
  Span span{kNever, kStart};
  for (const WaitWindow& window : windows) span = {std::min(span.begin, window.from), std::max(span.end, window.to)};
  return span;
}

// A busy member is only the next state. These rules find out why it was busy.
Explanation with_reason_for_work(const Analyzer& analyzer, const std::vector<WaitWindow>& windows,
                                 Explanation explanation) {
  const Span span = span_of(windows);
  explain_throughput(analyzer, explanation, span.begin, span.end);
  explain_by_slow_records(analyzer, windows, explanation);
  return explanation;
}

Explanation explain_one_wait(const Analyzer& analyzer, const std::vector<WaitWindow>& windows, WaitExtent extent) {
  if (windows.empty()) return {};
  const std::vector<WaitSlice> slices = slices_of(analyzer, windows);
  extent.span = span_of(windows);
  if (total_time(slices) < (extent.span.end - extent.span.begin) / 10) return {};
  return with_reason_for_work(analyzer, windows, explain_slices(analyzer, slices, extent));
}

// `extent` lacks only its span.
Explanation explain_record(const Analyzer& analyzer, const WeightedWait& wait, WaitExtent extent) {
  std::vector<WaitSlice> slices = slices_of_record(analyzer, wait);
  extent.span = {wait.window.from, wait.window.to};
  if (total_time(slices) < (wait.window.to - wait.window.from) / 4) return {};
  if (extent.is_unbroken && analyzer.wait(wait.window.root->wait).kind == WaitKind::consume)
    add_later_records(analyzer, wait.window, slices);
  return explain_slices(analyzer, slices, extent);
}

// The heaviest wait with one cause. A cause with a fault and the same cause without one count separately.
struct TypicalWait {
  const WeightedWait* wait = nullptr;
  Explanation explanation;
  int votes = 0;

  bool has_cause_of(const TypicalWait& other) const {
    return explanation.cause == other.explanation.cause &&
           explanation.impairments.empty() == other.explanation.impairments.empty();
  }
};

// Spreads the votes evenly over the weight of the waits, and returns the cause that gets the most.
TypicalWait vote_on_cause(const Analyzer& analyzer, const std::vector<WeightedWait>& waits, const WaitExtent& extent,
                          int votes) {
  double total = 0, passed = 0;
  for (const WeightedWait& wait : waits) total += wait.weight;
  std::vector<TypicalWait> candidates;
  int vote = 0;
  for (const WeightedWait& wait : waits) {
    passed += wait.weight;
    const int before = vote;
    while (vote < votes && (2 * vote + 1) * total <= 2 * votes * passed) ++vote;
    if (vote == before) continue;
    TypicalWait next{&wait, explain_record(analyzer, wait, extent)};
    auto known = std::ranges::find_if(candidates, [&](const TypicalWait& other) { return other.has_cause_of(next); });
    if (known == candidates.end()) known = candidates.insert(known, next);
    next.votes = known->votes += vote - before;
    if (wait.weight > known->wait->weight) *known = std::move(next);
  }
  return std::move(*std::ranges::max_element(
      candidates, [](const TypicalWait& a, const TypicalWait& b) { return a.votes < b.votes; }));
}

}  // namespace

Duration waiting_time(const Analyzer& analyzer, const std::vector<WaitWindow>& windows, Duration shortest) {
  std::vector<std::pair<Instant, Instant>> periods;
  for (const WaitWindow& window : windows)
    for (const Backlog& entry : window.root->backlog)
      if (const Instant at = analyzer.facts.waits.samples[entry.sample].at;
          entry.age >= shortest && at > window.from && at - entry.age < window.to)
        periods.emplace_back(std::max(window.from, at - entry.age), std::min(window.to, at));
  std::ranges::sort(periods);
  Duration total{};
  Instant counted = kStart;
  for (const auto& [from, to] : periods) {
    if (to > counted) total += to - std::max(from, counted);
    counted = std::max(counted, to);
  }
  return total;
}

Explanation explain_waits(const Analyzer& analyzer, const std::vector<WaitWindow>& windows, bool is_pause) {
  return explain_one_wait(analyzer, windows, {.is_unbroken = true, .is_pause = is_pause});
}

Explanation explain_timed_out_wait(const Analyzer& analyzer, const std::vector<WaitWindow>& windows) {
  return explain_one_wait(analyzer, windows, {});
}

Explanation explain_waiting_time(const Analyzer& analyzer, const std::vector<WaitWindow>& windows) {
  return with_reason_for_work(analyzer, windows,
                              explain_slices(analyzer, slices_of(analyzer, windows), {.span = span_of(windows)}));
}

std::pair<WeightedWait, Explanation> explain_typical_wait(const Analyzer& analyzer,
                                                          const std::vector<WeightedWait>& waits, Duration latency,
                                                          Finding::Scope scope) {
  constexpr int kVotes = 7, kClearMajority = 5, kRecountVotes = 35;
  const WaitExtent extent{.is_unbroken = scope == Finding::Scope::maximum,
                          .of_record = latency,
                          .is_median = scope == Finding::Scope::median};
  TypicalWait winner = vote_on_cause(analyzer, waits, extent, kVotes);
  // Without a clear majority, a single wait would decide.
  if (winner.votes < kClearMajority)
    if (TypicalWait recounted = vote_on_cause(analyzer, waits, extent, kRecountVotes); !recounted.has_cause_of(winner))
      winner = std::move(recounted);
  return {*winner.wait, with_reason_for_work(analyzer, {winner.wait->window}, std::move(winner.explanation))};
}

Explanation explain_brief_waits(const Analyzer& analyzer, const std::vector<WaitSlice>& slices, Duration latency,
                                Finding::Scope scope) {
  if (slices.empty()) return {};
  const std::vector<Stamp>& samples = analyzer.facts.waits.samples;
  std::vector<WaitWindow> windows;
  for (const WaitSlice& slice : slices) {
    if (windows.empty() || windows.back().root != slice.root) windows.push_back({slice.root, samples[slice.sample].at});
    windows.back().to = samples[slice.sample].at;
  }
  Explanation explanation = explain_slices(analyzer, slices,
                                           {.span = span_of(windows),
                                            .is_of_many = true,
                                            .of_record = latency,
                                            .is_median = scope == Finding::Scope::median});
  if (explanation.cause == Cause::slow_record) return explanation;
  explain_throughput(analyzer, explanation, span_of(windows).begin, span_of(windows).end);
  return explanation;
}

}  // namespace kafkasim::sim
