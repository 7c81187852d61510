#include "sim/advice/symptoms/measured_costs.hpp"

#include <tuple>

#include "sim/advice/symptoms/cost_list.hpp"
#include "sim/advice/symptoms/cost_statements.hpp"
#include "sim/advice/symptoms/serious_cost.hpp"
#include "sim/record/result/table/measurements.hpp"
#include "sim/run/figures/figure_comparison.hpp"

namespace kafkasim::sim {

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
