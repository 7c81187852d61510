// Collects the measurements of a run, one client after the other.
#pragma once

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/record/result/table/measurements.hpp"

namespace kafkasim::sim {

/// The instances of a client must follow each other, and share its rows. A name is that of a MeasurementType. A
/// returned row is valid until the next one is added.
class MeasurementList {
 public:
  using Names = std::initializer_list<std::string_view>;

  void begin(ClientRole role, const std::string& client);

  /// The row gets its level from the presence of its type.
  Measurement& add(std::string_view name, const Value& value, const std::string& qualifier = "", Message label = {});
  Measurement& add_count(std::string_view name, std::optional<std::int64_t> count);
  Measurement& add_time(std::string_view name, Duration time);
  void add_note(std::string_view name, bool applies);
  /// Adds the figures that have a row.
  void add_figures(std::span<const FigureRow> figures, std::span<const std::optional<std::int64_t>> values);
  /// Adds the rows "median_NAME", "p99_NAME" and "max_NAME".
  void add_latency(const std::string& name, const LatencyFigures& latency);
  /// A part is hidden if it is less than 1/20 of the total.
  void add_part(std::string_view name, const std::string& qualifier, const char* label, Duration part, Duration total);

  /// Sets the level of the client's rows with these names, if the condition holds.
  void set_level(bool condition, RowLevel level, Names names);
  void show_if(bool condition, Names names) { set_level(condition, RowLevel::table, names); }
  void hide_if(bool condition, Names names) { set_level(condition, RowLevel::hidden, names); }
  void hide_client();

  std::vector<Measurement> take() { return std::move(rows_); }

 private:
  std::vector<Measurement> rows_;
  ClientRole role_ = ClientRole::none;
  std::string client_;
  std::size_t first_ = 0;  // the first row of the client
};

}  // namespace kafkasim::sim
