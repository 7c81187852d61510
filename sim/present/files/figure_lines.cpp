#include "sim/present/files/figure_lines.hpp"

#include <algorithm>

#include "sim/run/figures/figure_comparison.hpp"

namespace kafkasim::sim {
namespace {

// The clients for which some summary prints the figure.
std::vector<std::string> printed_clients(Figure figure, const std::vector<std::vector<FigureValue>>& runs) {
  std::vector<std::string> clients;
  for (const std::vector<FigureValue>& run : runs)
    for (const FigureValue& value : run)
      if (value.figure == figure && value.in_summary && !std::ranges::contains(clients, value.client))
        clients.push_back(value.client);
  return clients;
}

bool belongs_to_line(const FigureValue& value, const FigureLine& line) {
  return value.figure == line.figure && (line.client.empty() || value.client == line.client);
}

std::int64_t line_amount(const FigureLine& line, std::span<const FigureValue> run) {
  const RowKind kind = row_of(line.figure).kind;
  std::int64_t amount = FigureLine::kNotMeasured;
  for (const FigureValue& value : run)
    if (belongs_to_line(value, line))
      amount = adds_up(kind) && amount > 0 ? amount + value.amount : std::max(amount, value.amount);
  return amount;
}

}  // namespace

std::string labelled_amount(Figure figure, std::int64_t amount) {
  return figure_message({.figure = figure, .amount = amount}).text();
}

std::string labelled_count(Figure figure, std::int64_t count, std::span<const FigureValue> values) {
  bool is_own = false;
  for (const FigureValue& value : values) is_own = is_own || (value.figure == figure && value.amount == count);
  return labelled_amount(figure, count) + (is_own ? "" : " in total");
}

const FigureValue* value_with_id(std::span<const FigureValue> values, std::string_view id, std::string_view client) {
  for (const FigureValue& value : values)
    if (value.client == client && id_of(value.figure) == id) return &value;
  return nullptr;
}

std::vector<FigureLine> figure_lines(const std::vector<std::vector<FigureValue>>& runs, std::size_t max_clients) {
  std::vector<FigureLine> lines;
  for (const FigureRow& row : figure_rows()) {
    const std::vector<std::string> clients = printed_clients(row.figure, runs);
    const bool is_shared = clients.size() > max_clients;
    for (const std::string& client : clients) {
      const std::string names = is_shared ? say(adds_up(row.kind) ? "summary.client.total" : "summary.client.worst",
                                                {{"count", clients.size()}})
                                          : client;
      FigureLine line{row.figure, is_shared ? "" : client, std::string{row.label}};
      if (clients.size() > 1) line.label += " (" + names + ")";
      for (const std::vector<FigureValue>& run : runs) line.amounts.push_back(line_amount(line, run));
      lines.push_back(std::move(line));
      if (is_shared) break;
    }
  }
  for (std::size_t run = 1; run < runs.size(); ++run)
    for (const FigureChange& change : compare_figures(runs.front(), runs[run]).changes)
      for (FigureLine& line : lines) line.differs = line.differs || belongs_to_line(change.after, line);
  return lines;
}

std::vector<std::size_t> differing_lines(const std::vector<FigureLine>& lines) {
  std::vector<std::size_t> indices;
  for (int harm = 0; harm < static_cast<int>(Harm::none); ++harm)
    for (std::size_t i = 0; i < lines.size(); ++i)
      if (lines[i].differs && row_of(lines[i].figure).harm == static_cast<Harm>(harm)) indices.push_back(i);
  return indices;
}

}  // namespace kafkasim::sim
