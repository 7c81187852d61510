#include "sim/advice/symptoms/serious_cost.hpp"

#include <algorithm>
#include <utility>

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
  return both_are_times && cost_more_than_doubles(cost) && cost.after >= symptom.original_amount;
}

// Retention does no harm if it deletes only records that all groups have consumed. The groups then skip no more
// records.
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

bool total_outweighs(const ChangeCost& cost, const Result& before, const Result& after, const Symptom& symptom) {
  if (cost.kind == symptom.kind) return false;  // only a problem of another kind can replace the symptom
  if (cost.kind == SymptomKind::lag) return lag_outweighs(cost, before, after, symptom);
  if (cost.is_delay()) return delay_outweighs(cost, symptom);
  if (removes_only_consumed_records(cost, before, after)) return false;
  if (is_accepted_duplication(cost, before, symptom)) return false;
  return severity_of(cost.kind) <= severity_of(symptom.kind);  // the most serious severity is the lowest
}

// A single figure outweighs a symptom in one case only: counts in a state store that are too high are no better than
// counts that are too low.
bool figure_outweighs(const ChangeCost& cost, const Symptom& symptom) {
  const bool counts_were_too_low = is_wrong_count(symptom) && symptom.kind == SymptomKind::skipped;
  return counts_were_too_low && cost.value.figure == Figure::overcounted;
}

bool outweighs(const ChangeCost& cost, const Result& before, const Result& after, const Symptom& symptom) {
  switch (cost.source) {
    case CostSource::figure:
      return figure_outweighs(cost, symptom);
    case CostSource::total:
      return total_outweighs(cost, before, after, symptom);
    case CostSource::unprocessed:
      return unprocessed_outweigh(cost, before, symptom);
  }
  std::unreachable();
}

// The amount of a kind of symptom, counted only at the clients for which it gets clearly worse.
std::int64_t amount_at_worse_clients(const Result& before, const Result& after, SymptomKind kind) {
  std::int64_t total = 0;
  for (const auto& [client, value] : amounts_by_client(after, kind))
    if (is_clearly_worse(kind, amount(before, kind, client), value)) total += value;
  return std::min(total, amount(after, kind, ""));
}

}  // namespace

std::optional<SymptomAmount> first_serious_cost(const std::vector<ChangeCost>& costs, const Result& before,
                                                const Result& after, const Symptom& symptom) {
  for (const ChangeCost& cost : costs) {
    if (!outweighs(cost, before, after, symptom)) continue;
    const bool counts_records = cost.is_total() && !cost.is_delay();
    return SymptomAmount{cost.kind, counts_records ? amount_at_worse_clients(before, after, cost.kind) : cost.after};
  }
  return std::nullopt;
}

}  // namespace kafkasim::sim
