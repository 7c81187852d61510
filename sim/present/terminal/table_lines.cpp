#include "sim/present/terminal/table_lines.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <utility>

#include "core/base/lookup.hpp"
#include "core/base/stable_order.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/present/terminal/table_cells.hpp"
#include "sim/record/result/table/summary_rows.hpp"

namespace kafkasim::sim {
namespace {

// A row names its clients if the table has several clients on its side.
enum class ClientSide : std::uint8_t { none, writer, reader, pipeline, queue, any, count };

ClientSide side_of(const Measurement& row) {
  using enum ClientRole;
  if (row.type->roles == row_of(Figure::recovery).roles) return ClientSide::any;
  const ClientRole role = row.role;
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
  std::string remark{};  // its values in the rows that this row stands for
  bool is_shared = false;  // an earlier pipeline has counted the same records
};

struct CollectedRow {
  const FigureRow* type;
  ClientSide side;
  std::string label;
  std::vector<ClientCells> clients{};
  bool is_printed = false;
};

// Clients that have the same values in a row.
struct EqualClients {
  std::vector<std::string> names;
  ReducedCells reduced;
  std::size_t counts = 0;  // the clients that have counted different records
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
  for (const EqualClients& entry : entries) merged.names.append_range(entry.names);
  entries = {merged};
  return true;
}

class TableLines {
 public:
  TableLines(std::span<const Result> runs, std::size_t seeds, TableRows rows)
      : columns_{runs, seeds},
        runs_{runs.size()},
        seeds_{seeds},
        details_{rows == TableRows::all},
        is_summary_{rows < TableRows::standard && !runs.front().outside},
        is_lesson_{rows == TableRows::lesson} {
    for (std::size_t run = 0; run < runs.size(); ++run)
      for (const Measurement& measurement : measurements_of(runs[run])) collect(measurement, runs[run], run);
    stable_order(rows_, [](const CollectedRow& a, const CollectedRow& b) { return a.type < b.type; });
  }

  PrintedTable build(bool plain) {
    table_ = {seeds_ > 1 ? say("summary.seeds.title", {{"seeds", seeds_}}) : say("summary.measurements"),
              plain ? columns_.data_headings() : columns_.headings()};
    table_.aligns_left = is_summary_ && runs_ == 1;
    if (is_summary_) shorten();
    for (CollectedRow& row : rows_) {
      std::erase_if(row.clients, [](const ClientCells& client) { return !client.is_visible; });
      if (row.clients.empty() || !row.is_printed) continue;
      if (row.type->kind == RowKind::note)
        add_notes(row);
      else if (plain)
        add_data_lines(row);
      else if (is_folded(row))
        add_folded_line(row);
      else
        add_lines(row);
    }
    if (is_summary_) add_line_without_disorder();
    return std::move(table_);
  }

 private:
  // A line of `show` without a label adds the row of the figure that it names.
  static bool is_asked_for(const Measurement& measurement, const Result& result) {
    for (const ShownValue& shown : result.shown)
      if (shown.label == shown.expression && shown.label == figure_call(measurement.type->figure, measurement.client))
        return true;
    return false;
  }

  void collect(const Measurement& measurement, const Result& result, std::size_t run) {
    const ClientSide side = side_of(measurement);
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
    cells.cells[run].is_estimate = measurement.is_estimate;
    if (side == ClientSide::pipeline && adds_up(measurement.type->kind))
      cells.is_shared = shares_counts(result, measurement.client);
    if (is_new && measurement.type->is_metric) cells.metric = figure_call(measurement.type->figure, measurement.client);
    if (measurement.shown != nullptr) cells.metric = measurement.shown->expression;
    cells.dimension = measurement.shown != nullptr ? measurement.shown->dimension : measurement.type->dimension();
    if (measurement.role == ClientRole::real_group && measurement.value.is_none())
      cells.cells[run].own_text = say("summary.not-measured");
    const bool is_asked = is_summary_ && is_asked_for(measurement, result);
    if (!is_summary_ || is_asked || is_summary_row(measurement, result, is_lesson_))
      rows_[row_place->second].is_printed = true;
    if (measurement.level > (details_ ? RowLevel::details : RowLevel::table) && !is_asked) return;
    if (std::exchange(cells.is_visible, true)) return;
    if (places_.try_emplace(side_key + "\n" + client, 0).second) ++clients_by_side_[static_cast<std::size_t>(side)];
  }

  // A lesson has only the worst client of a short time, and also that of each time and peak if it shows its own
  // figures. Each summary has only the client that recovers last.
  bool is_folded(const CollectedRow& row) const {
    if (details_ || row.clients.size() == 1) return false;
    if (row.clients.size() > kMaxSeparateClients || (is_summary_ && row.type->figure == Figure::recovery)) return true;
    if (!is_lesson_ || adds_up(row.type->kind)) return false;
    if (rows_.front().type->kind == RowKind::shown) return true;
    return row.type->kind == RowKind::time && highest_value(row) < Duration{100ms}.count();
  }

  // Returns null unless the row is printed.
  CollectedRow* printed_row(Figure figure) {
    return find_element(rows_, [&](CollectedRow& row) { return row.type->figure == figure && row.is_printed; });
  }

  bool has_printed_row(TableSection section) const {
    for (const CollectedRow& row : rows_)
      if (row.type->section == section && row.is_printed) return true;
    return false;
  }

  // Moves the values of a single run's row into the remarks of another row.
  void join_rows(Figure main, Figure other) {
    CollectedRow *row = printed_row(main), *joined_row = printed_row(other);
    if (row == nullptr || joined_row == nullptr) return;
    if (is_folded(*row)) {
      joined_row->is_printed = rows_.front().type->kind != RowKind::shown;
      return;
    }
    for (ClientCells& source : joined_row->clients)
      for (ClientCells& client : row->clients) {
        if (client.client != source.client || !client.is_visible || !std::exchange(source.is_visible, false)) continue;
        const std::int64_t number = source.cells.front().value.number;
        if (source.cells.front().value.is_none()) continue;
        if (!client.remark.empty()) client.remark += ", ";
        client.remark += other == Figure::pause_sum ? say("summary.row.pause-sum", {{"time", Duration{number}}})
                         : other == Figure::peak_committed_lag ? say("summary.row.committed-lag", {{"lag", number}})
                                                               : say("summary.row.rebalances", {{"count", number}});
      }
  }

  // The row of the lost records takes over the acknowledged ones if all variants have the same number. A lesson
  // omits them otherwise.
  void join_acknowledged() {
    CollectedRow* row = printed_row(Figure::acked);
    if (row == nullptr) return;
    row->is_printed = !is_lesson_;
    for (const ClientCells& client : row->clients)
      for (const TableCell& cell : client.cells)
        if (cell.value.number != client.cells.front().value.number) return;
    row->is_printed = false;
    acknowledged_ = row;
  }

  // A 0 must not lead the section if records are missing for another reason.
  void move_zero_lost_down() {
    std::size_t place = 0;
    while (place < rows_.size() && rows_[place].type->figure != Figure::lost) ++place;
    if (place == rows_.size() || highest_value(rows_[place]) > 0) return;
    for (; place + 1 < rows_.size() && rows_[place + 1].type->section == TableSection::durability; ++place)
      std::swap(rows_[place], rows_[place + 1]);
  }

  static std::int64_t highest_value(const CollectedRow& row) {
    std::int64_t highest = 0;
    for (const ClientCells& client : row.clients)
      for (const TableCell& cell : client.cells) highest = std::max(highest, cell.value.number);
    return highest;
  }

  // The standard row that has the figure and the values of a line of `show`, and replaces it. It is null if the label
  // of the line tells clients apart, or if the user has chosen it.
  CollectedRow* repeated_row(const CollectedRow& shown) {
    const ClientCells& own = shown.clients.front();
    const bool has_label = shown.label != own.metric;
    const std::size_t open = own.metric.rfind('(');
    if ((has_label && !is_lesson_) || open == std::string::npos) return nullptr;
    const std::size_t begin = own.metric.starts_with("max(") && open > 4 ? 4 : 0;
    const FigureRow* figure = figure_of_metric(own.metric.substr(begin, open - begin));
    for (CollectedRow& row : rows_) {
      if (row.type->kind == RowKind::shown) continue;
      for (const ClientCells& client : row.clients)
        if (client.is_visible && client.metric == shown.label) return &row;
      if (figure == nullptr || figure->section != row.type->section || row.clients.size() > 1 ||
          !row.clients.front().is_visible)
        continue;
      bool is_equal = figure == row.type || figure->section == TableSection::latency;
      for (std::size_t run = 0; run < runs_; ++run)
        is_equal = is_equal && own.cells[run].value.number == row.clients.front().cells[run].value.number;
      if (is_equal && has_label && row.type->figure != Figure::acked) return &row;
    }
    return nullptr;
  }

  // Turns the standard table into that of the summary.
  void shorten() {
    for (CollectedRow& row : rows_)
      if (CollectedRow* standard = row.type->kind == RowKind::shown ? repeated_row(row) : nullptr) {
        standard->is_printed = true;
        row.is_printed = false;
      }
    for (CollectedRow& row : rows_) {
      if (has_printed_row(row.type->section) || row.type->section == TableSection::scenario) continue;
      // A section without a harm keeps its first row. Order has a line for all its rows, unless that would be false.
      const bool is_order = row.type->section == TableSection::order;
      const bool is_disorder = is_order && row.type->kind == RowKind::problem && highest_value(row) > 0;
      for (ClientCells& client : row.clients) {
        client.is_visible = client.is_visible || is_disorder;
        if (client.is_visible && (is_disorder || !is_order) && row.type->section != TableSection::other)
          row.is_printed = true;
      }
    }
    move_zero_lost_down();
    join_acknowledged();
    if (runs_ > 1) return;
    join_rows(Figure::pause, Figure::pause_sum);
    join_rows(Figure::pause, Figure::rebalances_after_start_up);
    join_rows(Figure::peak_lag, Figure::peak_committed_lag);
  }

  void add_line_without_disorder() {
    if (table_.lines.empty() || has_printed_row(TableSection::order)) return;
    auto place = table_.lines.begin();
    while (place != table_.lines.end() && place->section < TableSection::order) ++place;
    if (place == table_.lines.begin() || std::prev(place)->section != TableSection::durability) return;
    table_.lines.insert(place, {TableSection::order, RowKind::problem, say("summary.row.in-order"),
                                std::vector<std::string>(runs_, "0")});
  }

  // Adds the number of records that these clients got acknowledged to a line of lost records. All count if it is null.
  void add_acknowledged(TableLine& line, const std::vector<std::string>* names) const {
    TableCell total{Value::integer(0)};
    for (const ClientCells& client : acknowledged_->clients)
      if (names == nullptr || std::ranges::contains(*names, client.client))
        total.value.number += client.cells.front().value.number;
    for (const TableCell& cell : acknowledged_->clients.front().cells) total.is_estimate |= cell.is_estimate;
    const std::string text =
        say("summary.row.of-total", {{"part", runs_ == 1 ? line.cells[0] : ""}, {"total", text_of_cell(total)}});
    if (runs_ == 1)
      line.cells.front() = text;
    else if (line.label.ends_with(')'))
      line.label.insert(line.label.size() - 1, "; " + text);
    else
      line.label += " (" + text + ")";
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
      for (const TableCell& cell : columns_.reduce(row.type->kind, client.cells).cells) {
        line.cells.push_back(plain_text_of_cell(cell));
        if (cell.is_estimate) line.label = row.label + " " + say("summary.row.estimate");
      }
      table_.lines.push_back(std::move(line));
    }
  }

  std::vector<EqualClients> equal_clients(const CollectedRow& row) const {
    std::vector<EqualClients> entries;
    std::map<std::string, std::size_t> by_text;
    for (const ClientCells& client : row.clients) {
      ReducedCells reduced = columns_.reduce(row.type->kind, client.cells);
      if (!client.remark.empty()) reduced.notes.push_back(client.remark);
      const auto [place, is_new] =
          by_text.try_emplace(joined(columns_.texts(reduced)) + joined(reduced.notes), entries.size());
      if (is_new) entries.push_back({{}, std::move(reduced)});
      entries[place->second].names.push_back(client.client);
      entries[place->second].counts += client.is_shared ? 0 : 1;
    }
    return entries;
  }

  static bool is_zero(const EqualClients& entry) {
    for (const TableCell& cell : entry.reduced.cells)
      if (cell.value.number != 0) return false;
    return true;
  }

  // A count that several clients share must not look like their total.
  std::string client_names(const CollectedRow& row, const EqualClients& entry) const {
    const bool is_clear = entry.counts <= 1 || row.type->kind == RowKind::time || is_zero(entry);
    if (entry.names.size() == clients_on_side(row)) return is_clear ? "" : say("summary.client.each");
    const std::string names = joined(entry.names, ", ");
    return is_clear ? names : say("summary.client.each-of", {{"names", names}});
  }

  void add_lines(const CollectedRow& row) {
    std::vector<EqualClients> entries = equal_clients(row);
    const bool is_approximate = entries.size() > 1 && !details_ && merge_close_times(entries);
    for (const EqualClients& entry : entries) {
      TableLine& line = add_line(row, client_names(row, entry), entry.reduced);
      for (std::string& cell : line.cells)
        if (is_approximate && !cell.starts_with(kEstimateMark)) cell.insert(0, kEstimateMark);
      if (row.type->figure == Figure::lost && acknowledged_ != nullptr && (entry.names.size() == 1 || is_zero(entry)))
        add_acknowledged(line, &entry.names);
    }
  }

  void add_folded_line(const CollectedRow& row) {
    std::vector<TableCell> cells(runs_);
    const ClientCells* worst = &row.clients.front();
    for (const ClientCells& client : row.clients) {
      for (std::size_t run = 0; run < runs_ && !client.is_shared; ++run) {
        combine_values(row.type->kind, client.cells[run].value, cells[run].value);
        cells[run].is_estimate |= client.cells[run].is_estimate;
      }
      if (client.cells.front().value.number > worst->cells.front().value.number) worst = &client;
    }
    const bool names_worst = runs_ == 1 && cells.front().value.number > 0;
    const Message clients{adds_up(row.type->kind) ? "summary.client.total" : "summary.client.worst",
                          {{"count", row.clients.size()}, {"name", names_worst ? worst->client : ""}}};
    TableLine& line = add_line(row, clients.text(), columns_.reduce(row.type->kind, cells));
    if (row.type->figure == Figure::lost && acknowledged_ != nullptr) add_acknowledged(line, nullptr);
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
      const auto place = static_cast<std::size_t>(std::ranges::find(notes, note) - notes.begin());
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
  bool details_, is_summary_, is_lesson_;
  std::vector<CollectedRow> rows_;
  const CollectedRow* acknowledged_ = nullptr;  // if the lines of the lost records have its values
  std::map<std::string, std::size_t> places_;  // of the rows and their clients, while they are collected
  std::array<std::size_t, static_cast<std::size_t>(ClientSide::count)> clients_by_side_{};
  PrintedTable table_;
};

}  // namespace

PrintedTable measurement_table(std::span<const Result> runs, std::size_t seeds, TableRows rows) {
  return TableLines{runs, seeds, rows}.build(false);
}

PrintedTable measurement_data(std::span<const Result> runs, std::size_t seeds, TableRows rows) {
  return TableLines{runs, seeds, rows}.build(true);
}

}  // namespace kafkasim::sim
