#include "sim/present/terminal/row_builder.hpp"

#include "sim/common/text/number_format.hpp"

namespace kafkasim::sim {

void RowBuilder::begin(std::string_view subject, const std::string& client) {
  const auto [place, is_new] = by_subject_.try_emplace(std::string{subject} + " " + client, tables_.size());
  if (is_new) tables_.push_back({{subject, {{"name", client}}}, client});
  table_ = place->second;
  next_row_ = 0;
}

MetricRow& RowBuilder::add_value(const MetricRow& row, const Value& value) {
  std::vector<MetricRow>& rows = tables_[table_].rows;
  std::size_t tried = 0;
  while (tried < rows.size() && rows[(next_row_ + tried) % rows.size()].label != row.label) ++tried;
  if (tried < rows.size())
    next_row_ = (next_row_ + tried) % rows.size();
  else
    rows.insert(rows.begin() + static_cast<std::ptrdiff_t>(next_row_), row)->values.assign(columns_, {});
  MetricRow& shared = rows[next_row_++];
  shared.visible = shared.visible || row.visible;
  if (row.note) shared.note = row.note;
  Value& cell = shared.values[column_];
  bool comparable = false;
  if (!cell.is_none() && (row.kind == RowKind::count || row.kind == RowKind::problem))
    cell.number += value.number;
  else if (cell.is_none() || less(cell, value, comparable))
    cell = value;
  return shared;
}

MetricRow& RowBuilder::add(const Message& label, RowKind kind, std::optional<std::int64_t> number, bool visible) {
  Value value;
  if (number)
    value =
        kind == RowKind::time || kind == RowKind::part ? Value::duration(Duration{*number}) : Value::integer(*number);
  return add_value({label, kind, visible}, value);
}

MetricRow& RowBuilder::add_time(const Message& label, Duration time, bool visible) {
  return add(label, RowKind::time, time.count(), visible);
}

void RowBuilder::add_remark(std::string_view id, bool applies) { add({id}, RowKind::remark, applies ? 1 : 0, applies); }

void RowBuilder::add_latency(std::string_view id, const LatencyFigures& latency, bool visible) {
  const auto add_statistic = [&](const char* name, Duration time, bool paired) {
    add_value({{id, {{"statistic", name}}},
               RowKind::time,
               visible,
               paired ? Message{"summary.row.shown", {{"label", name}}} : Message{}},
              latency.count > 0 ? Value::duration(time) : Value{});
  };
  add_statistic("p50", latency.p50, false);
  add_statistic("p99", latency.p99, true);
  add_statistic("max", latency.max, true);
}

void RowBuilder::add_figures(std::span<const FigureRow> figures, std::span<const std::optional<std::int64_t>> values,
                             std::string_view hidden, std::string_view shown) {
  enum class Block : std::uint8_t { fixed, others, times };
  for (const Block block : {Block::fixed, Block::others, Block::times})
    for (std::size_t i = 0; i < figures.size(); ++i) {
      const FigureRow& figure = figures[i];
      const FigureDisplay& display = figure.display;
      const bool is_fixed = display.presence != InSummary::if_not_zero, is_time = figure.unit == FigureUnit::duration;
      if (display.label == nullptr || block != (is_time ? Block::times : is_fixed ? Block::fixed : Block::others))
        continue;
      const RowKind kind = is_time                              ? RowKind::time
                           : figure.unit == FigureUnit::problem ? RowKind::problem
                                                                : RowKind::count;
      const std::int64_t number = values[i].value_or(0);
      const bool is_hidden = hidden.find(" " + std::string{figure.key} + " ") != std::string_view::npos;
      MetricRow& row =
          add({display.label}, kind, figure.json == InJson::or_null || display.may_be_unknown ? values[i] : number,
              (is_fixed || number != 0 || figure.key == shown) && !is_hidden);
      if (display.presence == InSummary::paired) row.paired_label = row.label;
      if (display.note != nullptr && number != 0) row.note = {display.note};
    }
}

std::vector<SummaryTable> RowBuilder::take() {
  for (SummaryTable& table : tables_)
    for (MetricRow& row : table.rows) {
      row.cells.clear();
      for (const Value& value : row.values)
        row.cells.push_back(value.is_none()                       ? "-"
                            : value.kind == Value::Kind::duration ? short_duration(Duration{value.number})
                            : value.kind == Value::Kind::integer  ? grouped(value.number)
                                                                  : to_text(value));
    }
  return std::move(tables_);
}

}  // namespace kafkasim::sim
