#include "sim/advice/symptoms/measured_costs.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <string>

#include "core/base/stable_order.hpp"
#include "sim/advice/symptoms/consumer_wait.hpp"
#include "sim/analysis/problems/problem_kinds.hpp"
#include "sim/record/result/table/measurements.hpp"
#include "sim/run/figures/figure_comparison.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

// What a measurement says about the cost of a change. Of two equally serious ones, the earlier role is printed.
enum class CostRole : std::uint8_t {
  direct,
  // It also grows if records only wait in another place, such as the log and not the producer. It is a cost only if
  // the group gets or processes its records later.
  place_of_wait,
  minor,
  total,  // the lasting harm of all clients, without a failure before a successful resend, for example
  unprocessed
};

struct SummaryValue {
  SymptomKind kind;
  std::int64_t original, value;  // without and with the change
  CostRole role = CostRole::direct;
  FigureValue figure{};  // it is `none` for a total, and its client is empty for a figure of the whole run

  bool is_total() const { return role == CostRole::total; }
};

// The records that no consumer has processed, including those that were polled. A remedy must not increase them.
// Redelivered records do not count, because they may have been processed once.
std::int64_t unprocessed(const Result& result) {
  std::int64_t total = 0;
  for (const auto& [name, delivery] : result.delivery) {
    // The application has also finished with records that it sent to another topic, skipped or deduplicated.
    const std::int64_t finished = delivery["processed"] + delivery["sent_on"] + delivery["dead_lettered"] -
                                  delivery["dead_lettered_again"] + delivery.abandoned +
                                  std::max<std::int64_t>(0, delivery["deduplicated"] - delivery["redelivered"]);
    total += delivery["unread"] + std::max<std::int64_t>(0, delivery["delivered"] - delivery["redelivered"] - finished);
  }
  return total;
}

bool finishes_later(const Result& before, const Result& after, const std::string& group) {
  const StartUpFigures* original = find_figures(before.start_ups, group);
  const StartUpFigures* changed = find_figures(after.start_ups, group);
  return longer_wait_of(before, after, group) ||
         (original != nullptr && changed != nullptr &&
          is_clearly_worse(SymptomKind::outage, original->time_to_processed.max.count(),
                           changed->time_to_processed.max.count()));
}

CostRole role_of(const FigureRow& row) {
  if (row.harm == Harm::risk) return CostRole::minor;
  const bool is_place = row.figure == Figure::pause || row.figure == Figure::pause_sum ||
                        row.figure == Figure::delivery_gap || row.figure == Figure::peak_lag;
  return is_place ? CostRole::place_of_wait : CostRole::direct;
}

// Each figure that is clearly worse, and each such total of the run.
std::vector<SummaryValue> worse_values(const Result& before, const Result& after) {
  std::vector<SummaryValue> worse, others;
  for (const FigureChange& change : compare_figures(figure_values(before), figure_values(after)).changes) {
    const FigureRow& row = row_of(change.after.figure);
    const SummaryValue cost{row.harm == Harm::risk ? SymptomKind::errors : *row.why, change.before, change.after.amount,
                            role_of(row), change.after};
    // A run without a settle phase always ends with some records in flight.
    const bool in_flight =
        after.cut_off && row.figure == Figure::indeterminate && cost.value - cost.original <= after.total["sent"] / 100;
    // Such a figure repeats another one, or does no harm in this run.
    const bool is_left_out =
        (row.harm < Harm::wait || row.figure == Figure::max_time_to_processed) && !change.after.in_summary;
    // The recovery time only sums up the waits that the other figures name.
    if (!change.is_worse() || in_flight || is_left_out || row.figure == Figure::recovery) continue;
    if (cost.role != CostRole::place_of_wait || finishes_later(before, after, change.after.client))
      (row.is_problem() ? worse : others).push_back(cost);
  }
  worse.append_range(others);
  const auto add = [&](SymptomKind kind, std::int64_t original, std::int64_t value, CostRole role) {
    const bool had_no_records = kind == SymptomKind::latency && original == 0;
    if (!had_no_records && is_clearly_worse(kind, original, value)) worse.push_back({kind, original, value, role});
  };
  for (std::size_t i = 0; i < kSymptomKinds; ++i)
    if (const auto kind = static_cast<SymptomKind>(i); kind != SymptomKind::passed)
      add(kind, amount(before, kind, ""), amount(after, kind, ""), CostRole::total);
  add(SymptomKind::lag, unprocessed(before), unprocessed(after), CostRole::unprocessed);
  return worse;
}

// The amount of a kind of symptom at the clients that have noticeably more of it.
std::int64_t added_amount(const Result& before, const Result& after, SymptomKind kind) {
  std::int64_t total = 0;
  for (const auto& [client, value] : amounts_by_client(after, kind))
    if (is_clearly_worse(kind, amount(before, kind, client), value)) total += value;
  return std::min(total, amount(after, kind, ""));
}

bool outweighs(const SummaryValue& cost, const Result& before, const Result& after, const Symptom& symptom) {
  const SymptomSeverity severity = severity_of(symptom.kind);
  if (cost.role == CostRole::unprocessed)
    return severity != SymptomSeverity::loss && cost.value - cost.original > before.total["sent"] / 100;
  // Counts that are too high are no better than counts that are too low.
  if (cost.figure.figure == Figure::overcounted) return is_wrong_count(symptom) && symptom.kind == SymptomKind::skipped;
  if (!cost.is_total() || cost.kind == symptom.kind) return false;
  const bool doubles = cost.value > 2 * cost.original;
  // A change that prevents reordering or duplicates is no remedy if the group falls behind instead.
  if (cost.kind == SymptomKind::lag)
    return severity != SymptomSeverity::loss && severity != SymptomSeverity::delay && doubles &&
           cost.value > after.total["sent"] / 5 &&
           is_clearly_worse(cost.kind, largest_backlog(before), largest_backlog(after));
  // One kind of wait often turns into another. It counts only if it is as long as the original wait.
  if (severity_of(cost.kind) == SymptomSeverity::delay)
    return is_time(cost.kind) && is_time(symptom.kind) && doubles && cost.value >= symptom.baseline;
  // Retention may delete records that all groups have consumed.
  if (cost.kind == SymptomKind::removed && !after.delivery.empty() &&
      amount(after, SymptomKind::skipped, "") <= amount(before, SymptomKind::skipped, ""))
    return false;
  // An earlier rebalance or retry can repeat a few records, which at-least-once delivery allows.
  if (severity == SymptomSeverity::delay && severity_of(cost.kind) == SymptomSeverity::duplication &&
      cost.value - cost.original <= before.total["sent"] / 1000)
    return false;
  return severity_of(cost.kind) <= severity;
}

Message cost_message(const SummaryValue& after) {
  const Message run{"name.run"};
  const Message statement = after.figure.figure != Figure::none ? ProblemFigure{after.figure}.statement()
                            : after.is_total()
                                ? Message{"total." + std::string{name(after.kind)},
                                          {{"of", run.text()}, {"amount", amount_message(after.kind, after.value)}}}
                                : Message{"fix.unprocessed", {{"client", run}, {"count", after.value}}};
  const Message figure =
      after.figure.figure != Figure::none
          ? change_message({after.figure, after.original})
          : Message{"fix.figure",
                    {{"label", Message{after.is_total() ? "fix.label.removed" : "fix.label.unprocessed"}},
                     {"from", after.original},
                     {"to", after.value}}};
  Message cost{"fix.cost", {{"figure", figure}, {"statement", statement}}};
  if (after.original > 0)
    cost.set(is_time(after.kind) ? MessageArgument{"before", amount_message(after.kind, after.original)}
                                 : MessageArgument{"before", after.original});
  return cost;
}

// The rate of the producer's awaited sends, if it falls clearly. Otherwise the message is empty.
Message lower_rate(const Result& before, const std::string& name, const RecordFigures& figures) {
  const RecordFigures* original = find_figures(before.records, name);
  const std::int64_t rate = figures["awaited_rate"];
  if (original == nullptr || (*original)["awaited_rate"] <= rate + rate / 4) return {};
  return {"fix.lower-rate",
          {{"client", Message{"problem.of-producer", {{"name", name}}}},
           {"before", (*original)["awaited_rate"]},
           {"after", rate}}};
}

// Orders the costs: harm to records comes before delays, but a few duplicates come after them. Of two delays, a row of
// the summary comes first.
void order_costs(std::vector<SummaryValue>& costs, std::int64_t records) {
  const auto rank = [&](const SummaryValue& cost) {
    const SymptomSeverity severity = severity_of(cost.kind);
    const bool is_few = severity == SymptomSeverity::duplication && cost.value - cost.original <= records / 100;
    const CostRole role = is_few ? std::max(cost.role, CostRole::minor) : cost.role;
    return std::array{static_cast<int>(is_few ? SymptomSeverity::delay : severity), static_cast<int>(role),
                      cost.figure.in_summary ? 0 : 1};
  };
  stable_order(costs, [&](const SummaryValue& a, const SummaryValue& b) { return rank(a) < rank(b); });
}

// The first cost of each client, and one of the whole run if no client has a cost of its kind.
std::vector<Message> one_for_each_client(std::vector<SummaryValue> costs, const Result& before, const Result& after) {
  constexpr std::size_t kMostCosts = 3;
  order_costs(costs, after.total["sent"]);
  std::array<bool, kSymptomKinds> at_a_client{};
  for (const SummaryValue& cost : costs)
    if (!cost.figure.client.empty()) at_a_client.at(static_cast<std::size_t>(cost.kind)) = true;
  std::vector<Message> statements;
  std::set<std::string> stated;
  const auto add = [&](const std::string& client, const Message& statement) {
    if (statement && stated.insert(client).second) statements.push_back(statement);
  };
  const auto is_delay = [](const SummaryValue& cost) { return severity_of(cost.kind) == SymptomSeverity::delay; };
  // A total adds up several figures, so the table does not have it. No figure counts the removed records.
  std::erase_if(costs, [&](const SummaryValue& cost) {
    return cost.figure.client.empty() && (at_a_client.at(static_cast<std::size_t>(cost.kind)) ||
                                          (cost.is_total() && cost.kind != SymptomKind::removed));
  });
  for (std::size_t i = 0; i < costs.size() && !is_delay(costs[i]); ++i)
    add(costs[i].figure.client, cost_message(costs[i]));
  // For a producer that awaits each send, the rate says more than a latency.
  for (const auto& [name, figures] : after.records) add(without_instance(name), lower_rate(before, name, figures));
  for (const SummaryValue& cost : costs) add(cost.figure.client, cost_message(cost));
  if (statements.size() <= kMostCosts) return statements;
  const std::size_t more = statements.size() - kMostCosts;
  statements.resize(kMostCosts);
  statements.push_back({"fix.more-clients", {{"count", more}}});
  return statements;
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
  Message best;
  int best_rank = -1;
  for (const FigureChange& change : compare_figures(figure_values(before), figure_values(after)).changes) {
    const FigureValue& value = change.after;
    const int rank = (value.client == symptom.client ? 4 : 0) + (value.figure == symptom.figure ? 2 : 0) +
                     (value.in_summary ? 1 : 0);
    if (value.figure == Figure::recovery && symptom.figure != Figure::recovery) continue;
    if (!change.is_worse() || row_of(value.figure).why != kind || rank <= best_rank) continue;
    best = change_message(change);
    best_rank = rank;
  }
  return best;
}

std::int64_t largest_backlog(const Result& result) {
  std::int64_t total = 0;
  for (const auto& [name, lag] : result.lag) total += lag.peak_lag;
  for (const auto& [name, figures] : result.receivers) total += figures["unread"];
  return total;
}

MeasuredCosts measured_costs(const Result& before, const Result& after, const Symptom& symptom) {
  const std::vector<SummaryValue> worse = worse_values(before, after);
  MeasuredCosts costs{one_for_each_client(worse, before, after), std::nullopt};
  for (const SummaryValue& cost : worse) {
    const bool counts_records = cost.is_total() && severity_of(cost.kind) != SymptomSeverity::delay;
    if (!costs.serious && outweighs(cost, before, after, symptom))
      costs.serious = {cost.kind, counts_records ? added_amount(before, after, cost.kind) : cost.value};
  }
  return costs;
}

}  // namespace kafkasim::sim
