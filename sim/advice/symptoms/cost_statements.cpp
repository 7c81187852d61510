#include "sim/advice/symptoms/cost_statements.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <tuple>

#include "core/base/stable_order.hpp"
#include "sim/advice/symptoms/measured_costs.hpp"
#include "sim/analysis/problems/problem_kinds.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

// The cost as a sentence, such as "producer checkout loses 3 acknowledged records".
Message cost_as_sentence(const ChangeCost& cost) {
  if (cost.value.figure != Figure::none) return ProblemFigure{cost.value}.statement();
  const Message run{"name.run"};
  if (cost.is_total())
    return Message{"total." + std::string{name(cost.kind)},
                   {{"of", run.text()}, {"amount", amount_message(cost.kind, cost.after)}}};
  return Message{"fix.unprocessed", {{"client", run}, {"count", cost.after}}};
}

// The cost as a label with its amounts in both runs. The only total that gets a statement is that of removed records.
Message cost_as_amounts(const ChangeCost& cost) {
  if (cost.value.figure != Figure::none) return change_message({.after = cost.value, .before = cost.before});
  const Message label{cost.is_total() ? "fix.label.removed" : "fix.label.unprocessed"};
  return Message{"fix.figure", {{"label", label}, {"from", cost.before}, {"to", cost.after}}};
}

Message cost_message(const ChangeCost& cost) {
  const Message statement = cost_as_sentence(cost);
  const Message figure = cost_as_amounts(cost);
  Message message{"fix.cost", {{"figure", figure}, {"statement", statement}}};
  if (cost.before > 0)
    message.set(is_time(cost.kind) ? MessageArgument{"before", amount_message(cost.kind, cost.before)}
                                   : MessageArgument{"before", cost.before});
  return message;
}

// States that a producer which awaits each send gets slower, if its original rate was more than a quarter higher.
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

// Orders the costs by severity, then by role, and then puts the figures that the summary shows first. Additional
// duplicates of at most 1% of the sent records rank as a minor delay.
void order_costs(std::vector<ChangeCost>& costs, std::int64_t sent) {
  const std::int64_t one_percent = sent / 100;
  const auto rank = [&](const ChangeCost& cost) {
    SymptomSeverity severity = severity_of(cost.kind);
    CostRole role = cost.role;
    if (severity == SymptomSeverity::duplication && cost.increase() <= one_percent) {
      severity = SymptomSeverity::delay;
      role = std::max(role, CostRole::minor);
    }
    const bool is_hidden = !cost.value.in_summary;
    return std::tuple{severity, role, is_hidden};
  };
  stable_order(costs, [&](const ChangeCost& a, const ChangeCost& b) { return rank(a) < rank(b); });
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
// rate says more than a latency for a producer that awaits each send. `costs` must be ordered.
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
