// The measure of a finding: the one quantity that its headline states and that every rerun evaluates.
#pragma once

#include <cstdint>

#include "sim/record/result/finding.hpp"

namespace kafkasim::sim {

struct Result;

/// The value of the finding's measure in `run`, which is the finding's own run or a changed one. In its own run, a
/// finding on a time or on lag gets its own amount.
///
/// - An outage, a pause or a blocked call: the longest one of the same client that overlaps it. An outage must also be
///   in the same partition. Outages and blocked calls below 1 s count as 0.
/// - Latency and lag: the same statistic of the same client.
/// - A count: the findings of the same kind and client that share a partition with it and are at most 5 s away.
std::int64_t measure_of(const Finding& finding, const Result& run);

/// Whether measure_of() needs the findings of `run`, and not only its metrics.
bool is_measured_by_findings(const Finding& finding);

/// Whether the measure is the peak of the backlog. Unlike consumer lag, it does not depend on commits.
bool measures_backlog(const Finding& finding);

/// Whether `run` has the finding's problem, at about its time, only with other causes.
bool has_other_cause(const Finding& finding, const Result& run);

/// Whether `other` is the same problem as `finding` at any time: it has the same kind, client and quantity.
bool is_same_problem(const Finding& finding, const Finding& other);

/// For a problem that only its findings measure: the length below which it has no finding. Otherwise 0.
constexpr Duration shortest_finding(SymptomKind kind) {
  return kind == SymptomKind::blocked ? 1s : kind == SymptomKind::reassignment ? 5s : 0s;
}

}  // namespace kafkasim::sim
