// cost_statements() has four steps:
// 1. It orders the costs, the most serious first.
// 2. It drops the costs of the whole run that other costs already show.
// 3. It words the first cost of each client.
// 4. It limits the number of the statements.
#include "sim/advice/symptoms/cost_statements.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/advice/symptoms/measured_costs.hpp"
#include "sim/analysis/problems/problem_kinds.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

// The two wordings of one cost. The text of an answer prints only `amounts`. The JSON of an answer has both.
struct CostWordings {
  Message amounts;   // such as "records unprocessed at the end 0 -> 120"
  Message sentence;  // such as "the run ends with 120 unprocessed records"
};

CostWordings figure_cost_wordings(const ChangeCost& cost) {
  return {.amounts = change_message({.after = cost.value, .before = cost.before}),
          .sentence = ProblemFigure{cost.value}.statement()};
}

Message labelled_cost_amounts(const Message& label, const ChangeCost& cost) {
  return Message{"fix.figure", {{"label", label}, {"from", cost.before}, {"to", cost.after}}};
}

// The label is fixed, because drop_repeated_run_costs() leaves no total but that of the removed records.
CostWordings total_cost_wordings(const ChangeCost& cost) {
  const Message run{"name.run"};
  return {.amounts = labelled_cost_amounts(Message{"fix.label.removed"}, cost),
          .sentence = Message{"total." + std::string{name(cost.kind)},
                              {{"of", run.text()}, {"amount", amount_message(cost.kind, cost.after)}}}};
}

CostWordings unprocessed_cost_wordings(const ChangeCost& cost) {
  const Message run{"name.run"};
  return {.amounts = labelled_cost_amounts(Message{"fix.label.unprocessed"}, cost),
          .sentence = Message{"fix.unprocessed", {{"client", run}, {"count", cost.after}}}};
}

CostWordings cost_wordings(const ChangeCost& cost) {
  switch (cost.source) {
    case CostSource::figure:
      return figure_cost_wordings(cost);
    case CostSource::total:
      return total_cost_wordings(cost);
    case CostSource::unprocessed:
      return unprocessed_cost_wordings(cost);
  }
  std::unreachable();
}

// The text of "fix.cost" is its argument `figure`. The arguments `statement` and `before` appear only in the JSON.
Message cost_message(const ChangeCost& cost) {
  const CostWordings wordings = cost_wordings(cost);
  Message message{"fix.cost", {{"figure", wordings.amounts}, {"statement", wordings.sentence}}};
  if (cost.before > 0)
    message.set(is_time(cost.kind) ? MessageArgument{"before", amount_message(cost.kind, cost.before)}
                                   : MessageArgument{"before", cost.before});
  return message;
}

// States that a producer which awaits each send gets slower, if its original rate was more than a quarter higher.
// For example, a fall from 130 to 100 records per second counts, and a fall from 120 to 100 does not.
std::optional<Message> lower_rate(const Result& before, const std::string& producer, const RecordFigures& changed) {
  const RecordFigures* original = find_figures(before.records, producer);
  if (original == nullptr) return std::nullopt;
  const std::int64_t original_rate = (*original)["awaited_rate"];
  const std::int64_t rate = changed["awaited_rate"];
  if (original_rate <= rate + rate / 4) return std::nullopt;
  return Message{
      "fix.lower-rate",
      {{"client", Message{"problem.of-producer", {{"name", producer}}}}, {"before", original_rate}, {"after", rate}}};
}

// Of two costs with the same severity, the one with the earlier rank is printed.
enum class CostRank : std::uint8_t {
  direct_harm,    // a figure that shows a harm by itself, such as lost records
  place_of_wait,  // a figure that shows where records wait, such as the peak lag
  minor,          // a figure of a risk that has done no harm in this run, or of a few duplicates
  total,
  unprocessed,
};

CostRank figure_cost_rank(const FigureRow& row) {
  if (row.harm == Harm::risk) return CostRank::minor;
  return shows_place_of_wait(row) ? CostRank::place_of_wait : CostRank::direct_harm;
}

CostRank cost_rank(const ChangeCost& cost) {
  switch (cost.source) {
    case CostSource::figure:
      return figure_cost_rank(row_of(cost.value.figure));
    case CostSource::total:
      return CostRank::total;
    case CostSource::unprocessed:
      return CostRank::unprocessed;
  }
  std::unreachable();
}

// Orders the costs by severity (loss, reordering, duplication, delay), and then by rank. If both are equal, a figure
// that the summary shows comes before one that it hides.
void order_costs(std::vector<ChangeCost>& costs, std::int64_t sent) {
  const std::int64_t one_percent = sent / 100;
  const auto sort_key = [&](const ChangeCost& cost) {
    const SymptomSeverity severity = severity_of(cost.kind);
    const bool is_hidden = !cost.value.in_summary;
    // A few additional duplicates count as a delay, and their rank is `minor` at best.
    const bool adds_few_duplicates = severity == SymptomSeverity::duplication && cost.increase() <= one_percent;
    if (adds_few_duplicates)
      return std::tuple{SymptomSeverity::delay, std::max(cost_rank(cost), CostRank::minor), is_hidden};
    return std::tuple{severity, cost_rank(cost), is_hidden};
  };
  stable_order(costs, [&](const ChangeCost& a, const ChangeCost& b) { return sort_key(a) < sort_key(b); });
}

// Drops the costs of the whole run that other costs already show.
void drop_repeated_run_costs(std::vector<ChangeCost>& costs) {
  std::set<SymptomKind> kinds_at_clients;
  for (const ChangeCost& cost : costs)
    if (!cost.client().empty()) kinds_at_clients.insert(cost.kind);
  std::erase_if(costs, [&](const ChangeCost& cost) {
    if (!cost.client().empty()) return false;
    // A total only adds up figures. The exception is the removed records, which no figure counts.
    const bool adds_up_figures = cost.is_total() && cost.kind != SymptomKind::removed;
    return adds_up_figures || kinds_at_clients.contains(cost.kind);
  });
}

// One statement for each client. A harm to records comes first, then a lower send rate, and then a delay, because the
// rate says more than a latency for a producer that awaits each send. order_costs() must have ordered `costs`, so
// that the harms to records precede the first delay.
std::vector<Message> one_for_each_client(const std::vector<ChangeCost>& costs, const Result& before,
                                         const Result& after) {
  std::vector<Message> statements;
  std::set<std::string> stated_clients;
  const auto add_if_first = [&](const std::string& client, const Message& statement) {
    if (stated_clients.contains(client)) return;
    stated_clients.insert(client);
    statements.push_back(statement);
  };
  const auto first_delay = std::ranges::find_if(costs, &ChangeCost::is_delay);
  for (auto cost = costs.begin(); cost != first_delay; ++cost) add_if_first(cost->client(), cost_message(*cost));
  for (const auto& [producer, figures] : after.records)
    if (const std::optional<Message> slower = lower_rate(before, producer, figures))
      add_if_first(without_instance(producer), *slower);
  for (auto cost = first_delay; cost != costs.end(); ++cost) add_if_first(cost->client(), cost_message(*cost));
  return statements;
}

}  // namespace

std::vector<Message> cost_statements(std::vector<ChangeCost> costs, const Result& before, const Result& after) {
  constexpr std::size_t kMostCosts = 3;
  order_costs(costs, after.total["sent"]);
  drop_repeated_run_costs(costs);
  std::vector<Message> statements = one_for_each_client(costs, before, after);
  if (statements.size() <= kMostCosts) return statements;
  const std::size_t more = statements.size() - kMostCosts;
  statements.resize(kMostCosts);
  statements.push_back({"fix.more-clients", {{"count", more}}});
  return statements;
}

}  // namespace kafkasim::sim
