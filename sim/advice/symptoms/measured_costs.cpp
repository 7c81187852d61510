#include "sim/advice/symptoms/measured_costs.hpp"

#include <algorithm>
#include <tuple>

#include "sim/advice/symptoms/cost_list.hpp"
#include "sim/advice/symptoms/cost_statements.hpp"
#include "sim/record/result/table/measurements.hpp"
#include "sim/run/figures/figure_comparison.hpp"

namespace kafkasim::sim {
namespace {

bool cost_more_than_doubles(const ChangeCost& cost) { return cost.after > 2 * cost.before; }

// Unprocessed records outweigh any symptom but a loss, if they grow by more than 1% of the sent records.
bool unprocessed_outweigh(const ChangeCost& cost, const Result& before, const Symptom& symptom) {
  const std::int64_t one_percent = before.total["sent"] / 100;
  return severity_of(symptom.kind) != SymptomSeverity::loss && cost.increase() > one_percent;
}

// A change that prevents reordering or duplicates is no remedy if the groups fall far behind instead.
bool lag_outweighs(const ChangeCost& cost, const Result& before, const Result& after, const Symptom& symptom) {
  const SymptomSeverity severity = severity_of(symptom.kind);
  if (severity != SymptomSeverity::reordering && severity != SymptomSeverity::duplication) return false;
  const std::int64_t fifth_of_records = after.total["sent"] / 5;
  if (!cost_more_than_doubles(cost) || cost.after <= fifth_of_records) return false;
  // Later commits alone raise the lag too, so the backlog must confirm it.
  return is_clearly_worse(SymptomKind::lag, largest_backlog(before), largest_backlog(after));
}

// One kind of wait often turns into another. The new wait counts only if it is as long as the symptom's wait was.
bool delay_outweighs(const ChangeCost& cost, const Symptom& symptom) {
  const bool both_are_times = is_time(cost.kind) && is_time(symptom.kind);
  return both_are_times && cost_more_than_doubles(cost) && cost.after >= symptom.baseline;
}

// Retention may delete records that all groups have consumed.
bool removes_only_consumed_records(const ChangeCost& cost, const Result& before, const Result& after) {
  if (cost.kind != SymptomKind::removed || after.delivery.empty()) return false;
  return amount(after, SymptomKind::skipped, "") <= amount(before, SymptomKind::skipped, "");
}

// A fix for a delay makes a rebalance or a retry happen earlier, which can repeat a few records. At-least-once delivery
// allows that, so up to 0.1% of the sent records are accepted.
bool is_accepted_duplication(const ChangeCost& cost, const Result& before, const Symptom& symptom) {
  const bool fixes_delay = severity_of(symptom.kind) == SymptomSeverity::delay;
  const bool is_duplication = severity_of(cost.kind) == SymptomSeverity::duplication;
  const std::int64_t one_per_thousand = before.total["sent"] / 1000;
  return fixes_delay && is_duplication && cost.increase() <= one_per_thousand;
}

// Whether the cost is at least as serious as the symptom that the change should prevent.
bool outweighs(const ChangeCost& cost, const Result& before, const Result& after, const Symptom& symptom) {
  if (cost.role == CostRole::unprocessed) return unprocessed_outweigh(cost, before, symptom);
  // Counts in a state store that are too high are no better than counts that are too low.
  if (cost.value.figure == Figure::overcounted) return is_wrong_count(symptom) && symptom.kind == SymptomKind::skipped;
  // Apart from those two costs, only the totals of other kinds count.
  if (!cost.is_total() || cost.kind == symptom.kind) return false;
  if (cost.kind == SymptomKind::lag) return lag_outweighs(cost, before, after, symptom);
  if (cost.is_delay()) return delay_outweighs(cost, symptom);
  if (removes_only_consumed_records(cost, before, after)) return false;
  if (is_accepted_duplication(cost, before, symptom)) return false;
  return severity_of(cost.kind) <= severity_of(symptom.kind);  // the most serious severity is the lowest
}

// The amount of a kind of symptom, counted only at the clients for which it gets clearly worse.
std::int64_t amount_at_worse_clients(const Result& before, const Result& after, SymptomKind kind) {
  std::int64_t total = 0;
  for (const auto& [client, value] : amounts_by_client(after, kind))
    if (is_clearly_worse(kind, amount(before, kind, client), value)) total += value;
  return std::min(total, amount(after, kind, ""));
}

std::optional<SymptomAmount> first_serious_cost(const std::vector<ChangeCost>& costs, const Result& before,
                                                const Result& after, const Symptom& symptom) {
  for (const ChangeCost& cost : costs) {
    if (!outweighs(cost, before, after, symptom)) continue;
    const bool counts_records = cost.is_total() && !cost.is_delay();
    return SymptomAmount{cost.kind, counts_records ? amount_at_worse_clients(before, after, cost.kind) : cost.after};
  }
  return std::nullopt;
}

}  // namespace

bool is_clearly_worse(SymptomKind kind, std::int64_t before, std::int64_t after) {
  return is_clearly_worse(kind, is_time(kind), before, after);
}

Message change_message(const FigureChange& change) {
  const FigureValue& value = change.after;
  const FigureRow& row = row_of(value.figure);
  const auto type = row.is_time() ? MessageArgument::Type::duration : MessageArgument::Type::count;
  return {"fix.figure",
          {{"label", row.label},
           {"client", client_message(value.role, value.client)},
           {"from", type, change.before},
           {"to", type, value.amount}}};
}

Message worse_figure(const Result& before, const Result& after, SymptomKind kind, const Symptom& symptom) {
  const auto preference = [&](const FigureValue& value) {
    return std::tuple{value.client == symptom.client, value.figure == symptom.figure, value.in_summary};
  };
  std::optional<FigureChange> best;
  for (const FigureChange& change : compare_figures(figure_values(before), figure_values(after)).changes) {
    const Figure figure = change.after.figure;
    if (!change.is_worse() || row_of(figure).why != kind) continue;
    // The recovery time only sums up other waits, so it counts only if it is the symptom's own figure.
    if (figure == Figure::recovery && symptom.figure != Figure::recovery) continue;
    if (!best || preference(change.after) > preference(best->after)) best = change;
  }
  return best ? change_message(*best) : Message{};
}

std::int64_t largest_backlog(const Result& result) {
  std::int64_t total = 0;
  for (const auto& [name, lag] : result.lag) total += lag.peak_lag;
  for (const auto& [name, figures] : result.receivers) total += figures["unread"];
  return total;
}

MeasuredCosts measured_costs(const Result& before, const Result& after, const Symptom& symptom) {
  const std::vector<ChangeCost> costs = list_costs(before, after);
  return {.statements = cost_statements(costs, before, after),
          .serious = first_serious_cost(costs, before, after, symptom)};
}

}  // namespace kafkasim::sim
