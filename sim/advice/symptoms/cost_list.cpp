#include "sim/advice/symptoms/cost_list.hpp"

#include <algorithm>
#include <optional>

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

// A run that is cut off when its traffic ends always has some records in flight, which count as `indeterminate`. An
// increase by up to 1% of the sent records is normal.
bool is_normal_in_flight_increase(const FigureChange& change, const Result& after) {
  if (!after.cut_off || change.after.figure != Figure::indeterminate) return false;
  const std::int64_t one_percent = after.total["sent"] / 100;
  return change.after.amount - change.before <= one_percent;
}

// Whether the summary hides the figure because it repeats another one, or because it does no harm in this run.
bool is_redundant_figure(const FigureValue& value) {
  constexpr Harm kHarmsToRecords[] = {Harm::records_missing, Harm::wrong_data, Harm::repeated_work};
  const bool is_harm_to_records = std::ranges::contains(kHarmsToRecords, row_of(value.figure).harm);
  return !value.in_summary && (is_harm_to_records || value.figure == Figure::max_time_to_processed);
}

bool figure_change_is_cost(const FigureChange& change, const Result& before, const Result& after) {
  if (!change.is_worse() || is_normal_in_flight_increase(change, after) || is_redundant_figure(change.after))
    return false;
  // The recovery time only sums up the waits that the other figures name.
  if (change.after.figure == Figure::recovery) return false;
  if (!shows_place_of_wait(row_of(change.after.figure))) return true;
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
    costs.push_back({.source = CostSource::figure,
                     .kind = kind,
                     .before = change.before,
                     .after = change.after.amount,
                     .value = change.after});
  }
  problems.append_range(others);
  return problems;
}

// The totals that are clearly worse, one for each kind of symptom.
std::vector<ChangeCost> costs_in_totals(const Result& before, const Result& after) {
  const std::string all_clients;
  std::vector<ChangeCost> totals;
  for (std::size_t i = 0; i < kSymptomKinds; ++i) {
    const auto kind = static_cast<SymptomKind>(i);
    if (kind == SymptomKind::passed) continue;
    const std::int64_t original = amount(before, kind, all_clients);
    if (kind == SymptomKind::latency && original == 0) continue;  // the original run had no records to measure
    const std::int64_t changed = amount(after, kind, all_clients);
    if (is_clearly_worse(kind, original, changed))
      totals.push_back({.source = CostSource::total, .kind = kind, .before = original, .after = changed});
  }
  return totals;
}

std::optional<ChangeCost> cost_in_unprocessed_records(const Result& before, const Result& after) {
  const ChangeCost cost{.source = CostSource::unprocessed,
                        .kind = SymptomKind::lag,
                        .before = unprocessed_in_all_groups(before),
                        .after = unprocessed_in_all_groups(after)};
  if (!is_clearly_worse(cost.kind, cost.before, cost.after)) return std::nullopt;
  return cost;
}

}  // namespace

std::vector<ChangeCost> list_costs(const Result& before, const Result& after) {
  std::vector<ChangeCost> costs = costs_in_figures(before, after);
  costs.append_range(costs_in_totals(before, after));
  if (const std::optional<ChangeCost> unprocessed = cost_in_unprocessed_records(before, after))
    costs.push_back(*unprocessed);
  return costs;
}

bool shows_place_of_wait(const FigureRow& row) {
  constexpr Figure kPlacesOfWait[] = {Figure::pause, Figure::pause_sum, Figure::delivery_gap, Figure::peak_lag};
  return row.harm != Harm::risk && std::ranges::contains(kPlacesOfWait, row.figure);
}

}  // namespace kafkasim::sim
