// Compares a rerun with the original run in all measurements of the summary. `before` is the original run, and
// `after` is the rerun with a change. A cost of the change is a measurement that gets clearly worse.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "sim/advice/symptoms/symptom.hpp"
#include "sim/run/figures/figure_comparison.hpp"

namespace kafkasim::sim {

/// A kind of symptom with its amount: a count, or a time in nanoseconds.
using SymptomAmount = std::pair<SymptomKind, std::int64_t>;

struct MeasuredCosts {
  std::vector<Message> statements;       // for each client, the worst measurement that gets clearly worse
  std::optional<SymptomAmount> serious;  // the first cost that is at least as serious as the symptom
};

/// Whether an amount grows by more than runs vary by chance.
bool is_clearly_worse(SymptomKind kind, std::int64_t before, std::int64_t after);

/// The costs of a change that should prevent `symptom`.
MeasuredCosts measured_costs(const Result& before, const Result& after, const Symptom& symptom);

/// Such as "write outage, longest (producer checkout): 9.8 s -> 12 s".
Message change_message(const FigureChange& change);

/// The change_message() of a figure of this kind that gets clearly worse. Empty if there is none. Of several figures,
/// it prefers one of the symptom's client, then the symptom's own figure, and then one that the summary shows.
Message worse_figure(const Result& before, const Result& after, SymptomKind kind, const Symptom& symptom);

/// The sum of the largest backlogs of all groups. Unlike the consumer lag, it does not depend on commits.
std::int64_t largest_backlog(const Result& result);

}  // namespace kafkasim::sim
