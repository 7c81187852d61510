#include "sim/run/figures/figure_comparison.hpp"

#include <algorithm>
#include <map>

#include "core/base/stable_order.hpp"
#include "core/base/time.hpp"

namespace kafkasim::sim {
namespace {

Harm harm_of(const FigureChange& change) { return row_of(change.after.figure).harm; }

bool differs_clearly(const FigureChange& change) {
  const FigureRow& row = row_of(change.after.figure);
  const auto [low, high] = std::minmax(change.before, change.after.amount);
  // A run without a settle phase always ends with some records in flight.
  const SymptomKind noise = row.figure == Figure::indeterminate ? SymptomKind::lag : *row.why;
  return is_clearly_worse(noise, row.is_time(), low, high);
}

// Each harm of both lists, also those that are equal.
std::vector<FigureChange> paired_harms(std::span<const FigureValue> before, std::span<const FigureValue> after) {
  constexpr std::int64_t kAbsent = -1;
  std::vector<FigureChange> pairs;
  std::map<std::string, std::size_t> places;
  for (const bool is_after : {false, true})
    for (const FigureValue& value : is_after ? after : before) {
      const Harm harm = row_of(value.figure).harm;
      if (harm == Harm::none) continue;
      const auto [place, is_new] = places.try_emplace(figure_call(value.figure, value.client), pairs.size());
      if (is_new) {
        pairs.push_back({value, harm == Harm::wait ? kAbsent : 0});
        pairs.back().after.amount = pairs.back().before;
      }
      FigureChange& pair = pairs[place->second];
      (is_after ? pair.after.amount : pair.before) = value.amount;
      pair.after.in_summary = pair.after.in_summary || value.in_summary;
    }
  for (FigureChange& pair : pairs)
    if (pair.before == kAbsent || pair.after.amount == kAbsent) pair.before = pair.after.amount = 0;
  return pairs;
}

// The direction of the sum of a class of counts. A part of another figure counts only if nothing else differs.
Trend trend_of_counts(const std::vector<FigureChange>& changes, Harm harm) {
  for (const bool with_parts : {false, true}) {
    std::int64_t before = 0, after = 0;
    for (const FigureChange& change : changes)
      if (harm_of(change) == harm && (with_parts || row_of(change.after.figure).is_problem())) {
        before += change.before;
        after += change.after.amount;
      }
    if (is_clearly_worse(SymptomKind::lost, false, std::min(before, after), std::max(before, after)))
      return after > before ? Trend::worse : Trend::better;
  }
  return Trend::same;
}

Trend trend_of_waits(const std::vector<FigureChange>& changes) {
  Trend trend = Trend::same;
  for (const FigureChange& change : changes) {
    if (harm_of(change) != Harm::wait || !change.after.in_summary) continue;
    const Trend own = change.is_worse() ? Trend::worse : Trend::better;
    trend = trend == Trend::same || trend == own ? own : Trend::mixed;
  }
  return trend;
}

}  // namespace

bool is_clearly_worse(SymptomKind kind, bool is_time, std::int64_t before, std::int64_t after) {
  constexpr Duration kLatencyNoise = 2ms;
  constexpr Duration kLongestWaitNoise = 250ms;
  constexpr std::int64_t kLagNoise = 20;
  std::int64_t noise = kind == SymptomKind::lag ? kLagNoise : 0;
  if (is_time) noise = (kind == SymptomKind::latency ? kLatencyNoise : kLongestWaitNoise).count();
  return after - before > std::max(noise, before / 4);
}

FigureComparison compare_figures(std::span<const FigureValue> before, std::span<const FigureValue> after) {
  std::vector<FigureChange> changes;
  std::int64_t more_missing = 0;  // also a difference that may be chance
  for (FigureChange& pair : paired_harms(before, after)) {
    const FigureRow& row = row_of(pair.after.figure);
    if (row.harm == Harm::records_missing && row.kind == RowKind::problem && row.is_problem())
      more_missing += pair.after.amount - pair.before;
    if (differs_clearly(pair)) changes.push_back(std::move(pair));
  }
  FigureComparison comparison{{}, trend_of_counts(changes, Harm::records_missing)};
  const bool loses_more = comparison.trend == Trend::worse;
  for (const Harm harm : {Harm::wrong_data, Harm::repeated_work})
    if (comparison.trend == Trend::same) comparison.trend = trend_of_counts(changes, harm);
  if (comparison.trend == Trend::same) comparison.trend = trend_of_waits(changes);
  if (more_missing != 0 && comparison.trend == (more_missing > 0 ? Trend::better : Trend::worse))
    comparison.trend = Trend::mixed;
  for (FigureChange& change : changes)
    if (!loses_more || change.is_worse() || harm_of(change) == Harm::records_missing)
      comparison.changes.push_back(std::move(change));
  stable_order(comparison.changes, [](const FigureChange& a, const FigureChange& b) {
    return harm_of(a) != harm_of(b) ? harm_of(a) < harm_of(b) : a.after.figure < b.after.figure;
  });
  return comparison;
}

std::string_view name(Trend trend) {
  static constexpr std::string_view kNames[] = {"same", "better", "worse", "mixed"};
  return kNames[static_cast<std::size_t>(trend)];
}

}  // namespace kafkasim::sim
