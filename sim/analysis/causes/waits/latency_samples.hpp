// Selects the samples that show the records of a latency statistic. It reads every sample of a client.
#pragma once

#include <utility>
#include <vector>

#include "sim/analysis/causes/analyzer.hpp"
#include "sim/analysis/causes/waits/wait_steps.hpp"

namespace kafkasim::sim {

class LatencyHistogram;

/// The records that a statistic of the latency stands for, and the waits in which the samples saw them.
class LatencySamples {
 public:
  /// `during` is the time in which the roots show the waits of the client.
  LatencySamples(const Analyzer& analyzer, const LatencyHistogram& histogram, Finding::Scope scope, Duration latency,
                 Span during);

  /// `records` is the number of all records that took the way of this root.
  void add(const WaitRoot& root, std::int64_t records);

 protected:
  /// The weighted slices of the short waits. It extends the time of the finding to them.
  std::vector<WaitSlice> brief_slices(Finding& finding) const;

  const Analyzer& analyzer_;
  Duration latency_;
  Duration oldest_{};                // the highest age in the short waits
  std::vector<WeightedWait> waits_;  // those with enough samples
  double unsampled_ = 0;             // the weight of the others

 private:
  static constexpr std::uint32_t kFewestSamples = 3;  // before the last one of a wait

  Duration shortest_, longest_;  // the latencies that count as that of the statistic
  Duration slowest_, youngest_{};
  Span during_;
  std::vector<WaitSlice> brief_;
  std::vector<std::pair<std::size_t, double>> shares_;  // for each root: its end in `brief_`, and its records
};

}  // namespace kafkasim::sim
