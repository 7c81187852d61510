#include "sim/advice/symptoms/cost_list.hpp"

#include <algorithm>

#include "sim/advice/symptoms/consumer_wait.hpp"
#include "sim/advice/symptoms/measured_costs.hpp"
#include "sim/record/result/table/measurements.hpp"
#include "sim/run/figures/figure_comparison.hpp"

namespace kafkasim::sim {
namespace {

// The records that the application has finished with: it has processed them, sent them to another topic, skipped them
// or deduplicated them.
std::int64_t records_finished_by_group(const DeliveryFigures& delivery) {
  const std::int64_t dead_lettered = delivery["dead_lettered"] - delivery["dead_lettered_again"];
  const std::int64_t deduplicated = std::max<std::int64_t>(0, delivery["deduplicated"] - delivery["redelivered"]);
  return delivery["processed"] + delivery["sent_on"] + dead_lettered + delivery.abandoned + deduplicated;
}

// The records that no consumer has processed, including those that were polled. Redelivered records do not count,
// because they may have been processed once.
std::int64_t unprocessed_in_all_groups(const Result& result) {
  std::int64_t total = 0;
  for (const auto& [name, delivery] : result.delivery) {
    const std::int64_t first_deliveries = delivery["delivered"] - delivery["redelivered"];
    total += delivery["unread"] + std::max<std::int64_t>(0, first_deliveries - records_finished_by_group(delivery));
  }
  return total;
}

// Whether the group gets or processes its records later with the change.
bool finishes_later(const Result& before, const Result& after, const std::string& group) {
  if (longer_wait_of_group(before, after, group)) return true;
  const StartUpFigures* original = find_figures(before.start_ups, group);
  const StartUpFigures* changed = find_figures(after.start_ups, group);
  if (original == nullptr || changed == nullptr) return false;
  return is_clearly_worse(SymptomKind::outage, original->time_to_processed.max.count(),
                          changed->time_to_processed.max.count());
}

CostRole role_of(const FigureRow& row) {
  constexpr Figure kPlacesOfWait[] = {Figure::pause, Figure::pause_sum, Figure::delivery_gap, Figure::peak_lag};
  if (row.harm == Harm::risk) return CostRole::minor;
  return std::ranges::contains(kPlacesOfWait, row.figure) ? CostRole::place_of_wait : CostRole::direct;
}

// A run without a settle phase always ends with some records in flight. An increase by 1% of the records is normal.
bool is_normal_in_flight_increase(const FigureChange& change, const Result& after) {
  if (!after.cut_off || change.after.figure != Figure::indeterminate) return false;
  const std::int64_t one_percent = after.total["sent"] / 100;
  return change.after.amount - change.before <= one_percent;
}

// Whether the summary hides the figure because it repeats another one, or because it does no harm in this run.
bool is_redundant_figure(const FigureValue& value) {
  const bool is_harm_to_records = row_of(value.figure).harm < Harm::wait;
  return !value.in_summary && (is_harm_to_records || value.figure == Figure::max_time_to_processed);
}

bool figure_change_is_cost(const FigureChange& change, const Result& before, const Result& after) {
  if (!change.is_worse() || is_normal_in_flight_increase(change, after) || is_redundant_figure(change.after))
    return false;
  // The recovery time only sums up the waits that the other figures name.
  if (change.after.figure == Figure::recovery) return false;
  if (role_of(row_of(change.after.figure)) != CostRole::place_of_wait) return true;
  return finishes_later(before, after, change.after.client);
}

// The figures that are problems come first.
std::vector<ChangeCost> costs_in_figures(const Result& before, const Result& after) {
  std::vector<ChangeCost> problems, others;
  for (const FigureChange& change : compare_figures(figure_values(before), figure_values(after)).changes) {
    if (!figure_change_is_cost(change, before, after)) continue;
    const FigureRow& row = row_of(change.after.figure);
    // A risk of loss is less serious than a loss, so a risk gets the kind `errors`, which has the lowest severity.
    const SymptomKind kind = row.harm == Harm::risk ? SymptomKind::errors : *row.why;
    std::vector<ChangeCost>& costs = row.is_problem() ? problems : others;
    costs.push_back({.kind = kind,
                     .before = change.before,
                     .after = change.after.amount,
                     .role = role_of(row),
                     .value = change.after});
  }
  problems.append_range(others);
  return problems;
}

// The total of each kind of symptom, and then the unprocessed records, as far as they are clearly worse.
std::vector<ChangeCost> costs_in_totals(const Result& before, const Result& after) {
  std::vector<ChangeCost> totals;
  for (std::size_t i = 0; i < kSymptomKinds; ++i) {
    const auto kind = static_cast<SymptomKind>(i);
    if (kind == SymptomKind::passed) continue;
    const std::int64_t original = amount(before, kind, "");
    if (kind == SymptomKind::latency && original == 0) continue;  // the original run had no records to measure
    totals.push_back({.kind = kind, .before = original, .after = amount(after, kind, ""), .role = CostRole::total});
  }
  totals.push_back({.kind = SymptomKind::lag,
                    .before = unprocessed_in_all_groups(before),
                    .after = unprocessed_in_all_groups(after),
                    .role = CostRole::unprocessed});
  std::erase_if(totals,
                [](const ChangeCost& total) { return !is_clearly_worse(total.kind, total.before, total.after); });
  return totals;
}

}  // namespace

std::vector<ChangeCost> list_costs(const Result& before, const Result& after) {
  std::vector<ChangeCost> costs = costs_in_figures(before, after);
  costs.append_range(costs_in_totals(before, after));
  return costs;
}

}  // namespace kafkasim::sim
