#include "sim/present/terminal/table_lines.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/table_cells.hpp"

namespace kafkasim::sim {
namespace {

// A row names its clients if the table has several clients on its side.
enum class ClientSide : std::uint8_t { none, writer, reader, pipeline, queue, count };

ClientSide side_of_role(ClientRole role) {
  using enum ClientRole;
  if (role == none) return ClientSide::none;
  if (role == pipeline) return ClientSide::pipeline;
  if (role == queue) return ClientSide::queue;
  return role == producer || role == group_producers || role == application || role == sender ? ClientSide::writer
                                                                                              : ClientSide::reader;
}

struct ClientCells {
  std::string client;
  std::vector<TableCell> cells;  // by run
  bool is_visible = false;       // in some run
  std::string metric{};
  Dimension dimension = Dimension::any;
};

struct CollectedRow {
  const FigureRow* type;
  ClientSide side;
  std::string label;
  std::vector<ClientCells> clients{};
};

// Clients that have the same values in a row.
struct EqualClients {
  std::vector<std::string> names;
  ReducedCells reduced;
};

// The latencies of equal clients always differ a little. If all times are below 1 s and within a tenth of each other,
// this leaves one entry with the highest ones, and returns true.
bool merge_close_times(std::vector<EqualClients>& entries) {
  EqualClients merged{{}, entries.front().reduced};
  for (std::size_t i = 0; i < merged.reduced.cells.size(); ++i) {
    Value& highest = merged.reduced.cells[i].value;
    std::int64_t lowest = highest.number;
    for (const EqualClients& entry : entries) {
      const Value& value = entry.reduced.cells[i].value;
      if (value.kind != Value::Kind::duration || !entry.reduced.notes.empty()) return false;
      lowest = std::min(lowest, value.number);
      highest.number = std::max(highest.number, value.number);
    }
    if (Duration{highest.number} >= 1s || highest.number - lowest > highest.number / 10) return false;
  }
  for (const EqualClients& entry : entries)
    merged.names.insert(merged.names.end(), entry.names.begin(), entry.names.end());
  entries = {merged};
  return true;
}

class TableLines {
 public:
  TableLines(std::span<const Result> runs, std::size_t seeds, bool details)
      : columns_{runs, seeds}, runs_{runs.size()}, seeds_{seeds}, details_{details} {
    for (std::size_t run = 0; run < runs.size(); ++run)
      for (const Measurement& measurement : measurements_of(runs[run])) collect(measurement, run);
    stable_order(rows_, [](const CollectedRow& a, const CollectedRow& b) { return a.type < b.type; });
  }

  PrintedTable build(bool plain) {
    table_ = {seeds_ > 1 ? say("summary.seeds.title", {{"seeds", seeds_}}) : say("summary.measurements"),
              plain ? columns_.data_headings() : columns_.headings()};
    for (CollectedRow& row : rows_) {
      std::erase_if(row.clients, [](const ClientCells& client) { return !client.is_visible; });
      if (row.clients.empty()) continue;
      if (row.type->kind == RowKind::note)
        add_notes(row);
      else if (plain)
        add_data_lines(row);
      else if (row.clients.size() > kMaxSeparateClients && !details_)
        add_folded_line(row);
      else
        add_lines(row);
    }
    return std::move(table_);
  }

 private:
  void collect(const Measurement& measurement, std::size_t run) {
    const ClientSide side = side_of_role(measurement.role);
    const std::string side_key = std::to_string(static_cast<int>(side));
    const std::string key = side_key + std::string{measurement.type->name} + " " + measurement.qualifier;
    const auto [row_place, is_new_row] = places_.try_emplace(key, rows_.size());
    if (is_new_row) rows_.push_back({measurement.type, side, printable_line(measurement.label())});
    std::vector<ClientCells>& clients = rows_[row_place->second].clients;
    const std::string client = measurement.role == ClientRole::group_producers
                                   ? say("summary.client.group-producers", {{"name", measurement.client}})
                                   : measurement.client;
    const auto [place, is_new] = places_.try_emplace(key + "\n" + client, clients.size());
    if (is_new) clients.push_back({printable_line(client), std::vector<TableCell>(runs_)});
    ClientCells& cells = clients[place->second];
    cells.cells[run] = measurement.shown != nullptr ? shown_cell(*measurement.shown) : TableCell{measurement.value};
    if (is_new && measurement.type->is_metric) cells.metric = figure_call(measurement.type->figure, measurement.client);
    if (measurement.shown != nullptr) cells.metric = measurement.shown->expression;
    cells.dimension = measurement.shown != nullptr ? measurement.shown->dimension : measurement.type->dimension();
    if (measurement.role == ClientRole::real_group && measurement.value.is_none())
      cells.cells[run].own_text = say("summary.not-measured");
    if (measurement.level > (details_ ? RowLevel::details : RowLevel::table) || std::exchange(cells.is_visible, true))
      return;
    if (places_.try_emplace(side_key + "\n" + client, 0).second) ++clients_by_side_[static_cast<std::size_t>(side)];
  }

  std::size_t clients_on_side(const CollectedRow& row) const {
    return clients_by_side_[static_cast<std::size_t>(row.side)];
  }

  TableLine& add_line(const CollectedRow& row, const std::string& clients, const ReducedCells& reduced) {
    table_.lines.push_back({row.type->section, row.type->kind,
                            row.label + (clients.empty() ? "" : " (" + clients + ")"), columns_.texts(reduced),
                            reduced.notes});
    return table_.lines.back();
  }

  void add_data_lines(const CollectedRow& row) {
    for (const ClientCells& client : row.clients) {
      TableLine line{row.type->section, row.type->kind, row.label, {}, {}, client.client, client.metric};
      line.unit = plain_unit(client.dimension);
      for (const TableCell& cell : columns_.reduce(row.type->kind, client.cells).cells)
        line.cells.push_back(plain_text_of_cell(cell));
      table_.lines.push_back(std::move(line));
    }
  }

  std::vector<EqualClients> equal_clients(const CollectedRow& row) const {
    std::vector<EqualClients> entries;
    std::map<std::string, std::size_t> by_text;
    for (const ClientCells& client : row.clients) {
      ReducedCells reduced = columns_.reduce(row.type->kind, client.cells);
      const auto [place, is_new] =
          by_text.try_emplace(joined(columns_.texts(reduced)) + joined(reduced.notes), entries.size());
      if (is_new) entries.push_back({{}, std::move(reduced)});
      entries[place->second].names.push_back(client.client);
    }
    return entries;
  }

  // A count that several clients share must not look like their total.
  std::string client_names(const CollectedRow& row, const EqualClients& entry) const {
    const auto is_zero = [](const TableCell& cell) { return cell.value.number == 0; };
    const bool is_clear = entry.names.size() == 1 || row.type->kind == RowKind::time ||
                          std::all_of(entry.reduced.cells.begin(), entry.reduced.cells.end(), is_zero);
    if (entry.names.size() == clients_on_side(row)) return is_clear ? "" : say("summary.client.each");
    std::string names;
    for (const std::string& client : entry.names) names += (names.empty() ? "" : ", ") + client;
    return is_clear ? names : say("summary.client.each-of", {{"names", names}});
  }

  void add_lines(const CollectedRow& row) {
    std::vector<EqualClients> entries = equal_clients(row);
    const bool is_approximate = entries.size() > 1 && !details_ && merge_close_times(entries);
    for (const EqualClients& entry : entries) {
      for (std::string& cell : add_line(row, client_names(row, entry), entry.reduced).cells)
        if (is_approximate) cell.insert(0, "~");
    }
  }

  void add_folded_line(const CollectedRow& row) {
    std::vector<TableCell> cells(runs_);
    const ClientCells* worst = &row.clients.front();
    for (const ClientCells& client : row.clients) {
      for (std::size_t run = 0; run < runs_; ++run)
        combine_values(row.type->kind, client.cells[run].value, cells[run].value);
      if (client.cells.front().value.number > worst->cells.front().value.number) worst = &client;
    }
    const bool names_worst = runs_ == 1 && cells.front().value.number > 0;
    const Message clients{adds_up(row.type->kind) ? "summary.client.total" : "summary.client.worst",
                          {{"count", row.clients.size()}, {"name", names_worst ? worst->client : ""}}};
    add_line(row, clients.text(), columns_.reduce(row.type->kind, cells));
  }

  // The variants and the seeds in which a note applies to a client.
  Message limited_note(const CollectedRow& row, const ClientCells& client) const {
    std::vector<std::string> variants;
    bool lacks_seeds = false;
    for (std::size_t variant = 0; variant < columns_.variants(); ++variant) {
      std::size_t count = 0;
      for (std::size_t seed = 0; seed < seeds_; ++seed)
        count += client.cells[variant * seeds_ + seed].value.is_none() ? 0 : 1;
      if (count > 0) variants.push_back(columns_.variant_name(variant));
      lacks_seeds = lacks_seeds || (count > 0 && count < seeds_);
    }
    if (variants.size() == columns_.variants()) variants.clear();
    return {"summary.note.limited",
            {{"what", row.label},
             {"columns", variants},
             {"seeds", lacks_seeds ? Message{"summary.seeds.in-some"} : Message{}}}};
  }

  void add_notes(const CollectedRow& row) {
    constexpr std::size_t kMaxNames = 3;
    std::vector<Message> notes;
    std::vector<std::vector<std::string>> names;  // by note
    for (const ClientCells& client : row.clients) {
      const Message note = limited_note(row, client);
      const auto place = static_cast<std::size_t>(std::find(notes.begin(), notes.end(), note) - notes.begin());
      if (place == notes.size()) notes.push_back(note);
      names.resize(notes.size());
      names[place].push_back(client.client);
    }
    for (std::size_t i = 0; i < notes.size(); ++i) {
      const std::size_t count = names[i].size();
      if (count < clients_on_side(row))
        notes[i].set(
            {"clients", count > kMaxNames ? say("summary.client.some", {{"count", count}}) : joined(names[i])});
      table_.notes.push_back(notes[i].text());
    }
  }

  VariantColumns columns_;
  std::size_t runs_, seeds_;
  bool details_;
  std::vector<CollectedRow> rows_;
  std::map<std::string, std::size_t> places_;  // of the rows and their clients, while they are collected
  std::array<std::size_t, static_cast<std::size_t>(ClientSide::count)> clients_by_side_{};
  PrintedTable table_;
};

}  // namespace

PrintedTable measurement_table(std::span<const Result> runs, std::size_t seeds, bool details) {
  return TableLines{runs, seeds, details}.build(false);
}

PrintedTable measurement_data(std::span<const Result> runs, std::size_t seeds, bool details) {
  return TableLines{runs, seeds, details}.build(true);
}

}  // namespace kafkasim::sim
