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

/// The instances of a client must follow each other, and share its rows. A returned row is valid until the
/// next one is added.
class MeasurementList {
 public:
  using Names = std::initializer_list<Figure>;

  void begin(ClientRole role, const std::string& client);

  /// The row gets its level from the presence of its type.
  Measurement& add(Figure figure, const Value& value, const std::string& qualifier = "", Message label = {});
  Measurement& add_count(Figure figure, std::optional<std::int64_t> count);
  Measurement& add_time(Figure figure, Duration time);
  /// `name` is that in result.json, and `text` is a message id.
  void add_note(const char* name, const char* text, bool applies);
  /// Adds the figures that have a row.
  void add_figures(std::span<const FieldRow> figures, std::span<const std::optional<std::int64_t>> values);
  /// Adds the median, the p99 and the maximum, which follow each other in the table.
  void add_latency(Figure median, const LatencyFigures& latency);
  /// A part is hidden if it is less than 1/20 of the total.
  void add_part(const std::string& id, Duration part, Duration total);

  /// Sets the level of the client's rows of these figures, if the condition holds.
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
