#include "sim/record/result/table/measurement_list.hpp"

#include <algorithm>

#include "core/base/invariant.hpp"

namespace kafkasim::sim {

void MeasurementList::begin(ClientRole role, const std::string& client) {
  if (role != role_ || client != client_) first_ = rows_.size();
  role_ = role;
  client_ = client;
}

Measurement& MeasurementList::add(std::string_view name, const Value& value, const std::string& qualifier,
                                  Message label) {
  const MeasurementType* type = find_measurement_type(name, role_);
  INVARIANT(type != nullptr, "the table has this row");
  std::size_t i = first_;
  while (i < rows_.size() && (rows_[i].type != type || rows_[i].qualifier != qualifier)) ++i;
  if (i == rows_.size()) rows_.push_back({type, role_, client_, {}, RowLevel::hidden, qualifier, std::move(label)});
  Measurement& row = rows_[i];
  combine_values(type->kind, value, row.value);
  if (type->presence == RowPresence::fixed || value.number != 0 || value.kind == Value::Kind::word)
    row.level = std::min(row.level, type->presence == RowPresence::detail ? RowLevel::details : RowLevel::table);
  return row;
}

Measurement& MeasurementList::add_count(std::string_view name, std::optional<std::int64_t> count) {
  return add(name, count ? Value::integer(*count) : Value{});
}

Measurement& MeasurementList::add_time(std::string_view name, Duration time) {
  return add(name, Value::duration(time));
}

void MeasurementList::add_note(std::string_view name, bool applies) {
  if (applies) add(name, Value::boolean(true));
}

void MeasurementList::add_figures(std::span<const FigureRow> figures,
                                  std::span<const std::optional<std::int64_t>> values) {
  for (std::size_t i = 0; i < figures.size(); ++i) {
    const FigureRow& figure = figures[i];
    const MeasurementType* type = find_measurement_type(figure.key, role_);
    if (type == nullptr) continue;
    const bool may_be_unknown = figure.json == InJson::or_null || type->presence == RowPresence::detail;
    if (figure.unit == FigureUnit::duration)
      add_time(figure.key, Duration{values[i].value_or(0)});
    else
      add_count(figure.key, may_be_unknown ? values[i] : values[i].value_or(0));
  }
}

void MeasurementList::add_latency(const std::string& name, const LatencyFigures& latency) {
  const auto value = [&](Duration time) { return latency.count > 0 ? Value::duration(time) : Value{}; };
  add("median_" + name, value(latency.p50));
  add("p99_" + name, value(latency.p99));
  add("max_" + name, value(latency.max));
}

void MeasurementList::add_part(std::string_view name, const std::string& qualifier, const char* label, Duration part,
                               Duration total) {
  Measurement& row = add(name, Value::duration(part), qualifier, {label});
  if (part * 20 < total) row.level = RowLevel::hidden;
}

void MeasurementList::set_level(bool condition, RowLevel level, Names names) {
  for (std::size_t i = first_; condition && i < rows_.size(); ++i)
    if (std::find(names.begin(), names.end(), rows_[i].type->name) != names.end()) rows_[i].level = level;
}

void MeasurementList::hide_client() {
  for (std::size_t i = first_; i < rows_.size(); ++i) rows_[i].level = RowLevel::hidden;
}

}  // namespace kafkasim::sim
