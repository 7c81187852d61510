#include "sim/analysis/causes/waits/latency_samples.hpp"

#include <algorithm>

#include "sim/run/history/histogram.hpp"

namespace kafkasim::sim {

LatencySamples::LatencySamples(const Analyzer& analyzer, const LatencyHistogram& histogram, Finding::Scope scope,
                               Duration latency, Span during)
    : analyzer_{analyzer},
      latency_{latency},
      shortest_{latency / 10 * (scope == Finding::Scope::median ? 7 : 8)},
      longest_{scope == Finding::Scope::median    ? latency / 10 * 14
               : scope == Finding::Scope::maximum ? latency
                                                  : histogram.max()},
      slowest_{scope == Finding::Scope::maximum ? latency : histogram.max()},
      during_{during} {
  // A sample cannot tell how long its record will wait. It shows a slow record only if that is older than most are.
  const Duration median = histogram.percentile(50, 100);
  if (latency > median + median / 2) youngest_ = median + median / 8;
}

void LatencySamples::add(const WaitRoot& root, std::int64_t records) {
  const std::vector<Stamp>& samples = analyzer_.facts.waits.samples;
  const auto sent_at = [&](const Backlog& entry) { return samples[entry.sample].at - entry.age; };
  const auto share = static_cast<double>(records);
  const std::size_t earlier = brief_.size();
  for (std::size_t i = 0; i < root.backlog.size() && samples[root.backlog[i].sample].at <= during_.end; ++i) {
    const Backlog& entry = root.backlog[i];
    // A record that is older than the slowest one never arrived.
    if (!entry.has_record || entry.age > slowest_ || samples[entry.sample].at < during_.begin) continue;
    const Instant at = samples[entry.sample].at;
    // The first sample after an idle time does not stand for that time.
    Duration distance = at - (entry.sample == 0 ? kStart : samples[entry.sample - 1].at);
    if (entry.sample + 1 < samples.size()) distance = std::min(distance, 3 * (samples[entry.sample + 1].at - at));
    if (entry.age >= youngest_ && entry.age <= 2 * latency_) {
      brief_.push_back({&root, entry.sample, distance});
      oldest_ = std::max(oldest_, entry.age);
    }
    const bool followed = i + 1 < root.backlog.size() && root.backlog[i + 1].sample == entry.sample + 1;
    const Instant next = followed && root.backlog[i + 1].has_record ? sent_at(root.backlog[i + 1]) : at;
    if (next <= sent_at(entry)) continue;
    // The wait of the oldest record ends here, and so do those of the records that were sent before `next`.
    const bool sampled = entry.sample >= kFewestSamples && samples[entry.sample - kFewestSamples].at >= sent_at(entry);
    if (!sampled && entry.age >= shortest_ / 2 && entry.age <= longest_)
      unsampled_ += share * static_cast<double>(distance.count());
    const Duration traffic = std::min(longest_, entry.age) - std::max(shortest_, at - next);
    if (!sampled || traffic <= Duration{}) continue;
    // Records that joined a long wait near its end have only that part of it.
    const Instant from = entry.age > 2 * longest_ ? at - latency_ : sent_at(entry);
    if (from > analyzer_.facts.traffic_end.at) continue;  // no record was sent that late
    waits_.push_back(
        {{&root, from, at}, share * static_cast<double>(traffic.count()), from == sent_at(entry) ? from : from - 1ns});
  }
  if (brief_.size() > earlier) shares_.emplace_back(brief_.size(), share);
}

std::vector<WaitSlice> LatencySamples::brief_slices(Finding& finding) const {
  double most = 1;
  for (const auto& [end, share] : shares_) most = std::max(most, share);
  std::vector<WaitSlice> slices = brief_;
  std::size_t i = 0;
  for (const auto& [end, share] : shares_)
    for (; i < end; ++i) {
      const Instant at = analyzer_.facts.waits.samples[slices[i].sample].at;
      finding.from = i == 0 ? at : std::min(finding.from, at);
      finding.to = std::max(finding.to, at);
      slices[i].time = slices[i].time / 1000 * static_cast<std::int64_t>(1000 * share / most);
    }
  return slices;
}

}  // namespace kafkasim::sim
