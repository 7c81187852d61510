#include "sim/record/result/table/measurement_list.hpp"

#include <algorithm>

#include "core/base/invariant.hpp"

namespace kafkasim::sim {

void MeasurementList::begin(ClientRole role, const std::string& client) {
  if (role != role_ || client != client_) first_ = rows_.size();
  role_ = role;
  client_ = client;
}

Measurement& MeasurementList::add(Figure figure, const Value& value, const std::string& qualifier, Message label) {
  const FigureRow* type = &row_of(figure);
  INVARIANT(type->has_role(role_) || figure == Figure::note, "this kind of client has the figure");
  std::size_t i = first_;
  while (i < rows_.size() && (rows_[i].type != type || rows_[i].qualifier != qualifier)) ++i;
  if (i == rows_.size())
    rows_.push_back({type, role_, client_, {}, RowLevel::hidden, qualifier, std::move(label), first_});
  Measurement& row = rows_[i];
  combine_values(type->kind, value, row.value);
  if (type->presence == RowPresence::fixed || value.number != 0 || value.kind == Value::Kind::word)
    row.level = std::min(row.level, type->presence >= RowPresence::if_notable ? RowLevel::details : RowLevel::table);
  return row;
}

Measurement& MeasurementList::add_count(Figure figure, std::optional<std::int64_t> count) {
  return add(figure, count ? Value::integer(*count) : Value{});
}

Measurement& MeasurementList::add_time(Figure figure, Duration time) { return add(figure, Value::duration(time)); }

void MeasurementList::add_note(const char* name, const char* text, bool applies) {
  if (applies) add(Figure::note, Value::boolean(true), name, {text});
}

void MeasurementList::add_figures(std::span<const FieldRow> figures,
                                  std::span<const std::optional<std::int64_t>> values) {
  for (std::size_t i = 0; i < figures.size(); ++i) {
    const FieldRow& field = figures[i];
    if (field.figure == Figure::none || !row_of(field.figure).has_role(role_)) continue;
    const FigureRow& row = row_of(field.figure);
    const bool may_be_unknown = field.json == InJson::or_null || row.presence >= RowPresence::if_notable ||
                                role_ == ClientRole::pipeline || row.figure == Figure::processed_out_of_order;
    if (row.is_time())
      add_time(row.figure, Duration{values[i].value_or(0)});
    else
      add_count(row.figure, may_be_unknown ? values[i] : values[i].value_or(0));
  }
}

void MeasurementList::add_latency(Figure median, const LatencyFigures& latency) {
  int figure = static_cast<int>(median);
  for (const Duration time : {latency.p50, latency.p99, latency.max})
    add(static_cast<Figure>(figure++), latency.count > 0 ? Value::duration(time) : Value{});
}

void MeasurementList::add_part(const std::string& id, Duration part, Duration total) {
  const FigureRow* type = figure_with_id(id, role_);
  INVARIANT(type != nullptr, "the table has this part");
  Measurement& row = add_time(type->figure, part);
  if (part * 20 < total) row.level = RowLevel::hidden;
}

void MeasurementList::set_level(bool condition, RowLevel level, Names names) {
  for (std::size_t i = first_; condition && i < rows_.size(); ++i)
    if (std::ranges::contains(names, rows_[i].type->figure)) rows_[i].level = level;
}

void MeasurementList::hide_client() {
  for (std::size_t i = first_; i < rows_.size(); ++i) rows_[i].level = RowLevel::hidden;
}

}  // namespace kafkasim::sim
