// The list of the figures of one run, which every command reads.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/common/text/message.hpp"
#include "sim/record/result/result.hpp"
#include "sim/run/figures/figure.hpp"

namespace kafkasim::sim {

enum class RowLevel : std::uint8_t {
  table,    // the standard table, which --table, --seeds and sweeps print
  details,  // with --metrics all
  hidden,   // it is printed only beside the value of another run
};

struct Measurement {
  const FigureRow* type = nullptr;
  ClientRole role = ClientRole::none;
  std::string client{};  // with all its instances
  Value value{};         // none if it was not measured
  RowLevel level = RowLevel::hidden;
  std::string qualifier{};            // tells apart the rows of one type, such as the notes
  Message own_label{};                // replaces the label of the type
  std::size_t client_number = 0;      // as in FigureValue
  const ShownValue* shown = nullptr;  // the line of `show` in the Result
  bool is_repetition = false;         // it is in the table although another row has about the same value
  bool is_estimate = false;           // of a focused run

  /// The field `name` in result.json.
  std::string name() const;
  std::string label() const;
  Dimension dimension() const;
};

/// The rows in the order of the table. Each harm that is not 0 has the level `table`, and so has each figure that is
/// the total of a problem.
std::vector<Measurement> measurements_of(const Result& result);

/// The numbers among them that are metrics, for compare_figures().
std::vector<FigureValue> figure_values(const Result& result);

/// Adds `value` to `total`, or keeps the higher one; see adds_up().
void combine_values(RowKind kind, const Value& value, Value& total);

}  // namespace kafkasim::sim
