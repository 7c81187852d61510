#include "sim/present/terminal/client_tables.hpp"

#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/row_builder.hpp"

namespace kafkasim::sim {
namespace {

// The indexes of the tables, by the kind of their subject.
std::vector<std::vector<std::size_t>> tables_by_kind(const std::vector<SummaryTable>& tables) {
  std::vector<std::vector<std::size_t>> kinds;
  for (std::size_t i = 0; i < tables.size(); ++i) {
    std::size_t kind = 0;
    while (kind < kinds.size() && tables[kinds[kind].front()].subject.id() != tables[i].subject.id()) ++kind;
    if (kind == kinds.size()) kinds.emplace_back();
    kinds[kind].push_back(i);
  }
  return kinds;
}

// Gives each client a column, or else combines the values of all clients in each run.
SummaryTable joined_clients(const std::vector<SummaryTable>& tables, const std::vector<std::size_t>& clients,
                            bool as_columns) {
  const std::size_t runs = tables[clients.front()].rows.front().values.size();
  RowBuilder rows{as_columns ? clients.size() : runs};
  for (std::size_t i = 0; i < clients.size(); ++i)
    for (std::size_t run = 0; run < runs; ++run) {
      rows.select_column(as_columns ? i : run);
      rows.begin(tables[clients[i]].subject.id(), "");
      for (const MetricRow& row : tables[clients[i]].rows) rows.add_value(row, row.values[run]);
    }
  return std::move(rows.take().front());
}

void mark_as_folded(SummaryTable& table, std::size_t clients, std::initializer_list<const char*> remarks) {
  table.subject = {"summary.subject.folded", {{"subject", table.subject}, {"count", clients}}};
  for (MetricRow& row : table.rows) {
    if (row.kind == RowKind::remark) row.label = {"summary.note.of-some-clients", {{"what", row.label}}};
    for (const Value& value : row.values) row.visible = row.visible && value.kind != Value::Kind::word;
  }
  for (const char* remark : remarks) table.rows.push_back({{remark}, RowKind::remark});
}

void keep_total_and_worst(MetricRow& row, const std::vector<std::string>& clients) {
  std::size_t worst = 0;
  std::int64_t total = 0;
  for (std::size_t i = 0; i < clients.size(); ++i) {
    bool comparable = false;
    if (row.values[worst].is_none() || less(row.values[worst], row.values[i], comparable)) worst = i;
    total += row.values[i].number;
  }
  const bool has_worst = row.kind != RowKind::count;
  row.cells = {!has_worst || row.kind == RowKind::problem ? grouped(total) : "", has_worst ? row.cells[worst] : "",
               has_worst && total > 0 ? clients[worst] : ""};
  row.paired_label = {};
}

}  // namespace

void name_columns(SummaryTable& table, const std::vector<std::string>& names) {
  table.columns = names;
  for (MetricRow& row : table.rows) {
    if (row.kind != RowKind::remark) continue;
    std::vector<std::string> concerned;
    for (std::size_t i = 0; i < row.values.size(); ++i)
      if (row.values[i].number != 0) concerned.push_back(names[i]);
    if (!concerned.empty() && concerned.size() < names.size())
      row.label = {"summary.note.of-columns", {{"columns", concerned}, {"what", row.label}}};
  }
}

std::vector<SummaryTable> with_folded_clients(const std::vector<SummaryTable>& tables) {
  std::vector<SummaryTable> folded;
  for (const std::vector<std::size_t>& clients : tables_by_kind(tables))
    if (clients.size() > kMaxSeparateClients)
      mark_as_folded(folded.emplace_back(joined_clients(tables, clients, false)), clients.size(),
                     {"summary.note.folded", "summary.note.unfold"});
    else
      for (const std::size_t client : clients) folded.push_back(tables[client]);
  return folded;
}

std::vector<SummaryTable> with_client_columns(const std::vector<SummaryTable>& tables, bool fold) {
  std::vector<SummaryTable> result;
  for (const std::vector<std::size_t>& clients : tables_by_kind(tables)) {
    if (clients.size() == 1) {
      result.push_back(tables[clients.front()]);
      continue;
    }
    SummaryTable& table = result.emplace_back(joined_clients(tables, clients, true));
    std::vector<std::string> names;
    for (const std::size_t client : clients) names.push_back(printable_line(tables[client].client));
    if (!fold || clients.size() <= kMaxSeparateClients) {
      name_columns(table, names);
      continue;
    }
    table.columns = {say("summary.column.total"), say("summary.column.worst"), say("summary.column.worst-client")};
    for (MetricRow& row : table.rows) keep_total_and_worst(row, names);
    mark_as_folded(table, clients.size(), {"summary.note.unfold"});
  }
  return result;
}

}  // namespace kafkasim::sim
