// Sets the figures of several runs side by side, for the plots and for the report.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "sim/run/figures/figure.hpp"

namespace kafkasim::sim {

/// Such as "lag, peak: 3,903". The text of a plot or of the report gives a figure in this form.
std::string labelled_amount(Figure figure, std::int64_t amount);

/// That form for a count that may be the total of several clients. It then ends with "in total".
std::string labelled_count(Figure figure, std::int64_t count, std::span<const FigureValue> values);

/// The client's value of the figure with this id, or null.
const FigureValue* value_with_id(std::span<const FigureValue> values, std::string_view id, std::string_view client);

struct FigureLine {
  static constexpr std::int64_t kNotMeasured = -1;

  Figure figure = Figure::none;
  std::string client;                   // empty if the line stands for all clients
  std::string label{};                  // it names the clients if the figure has several
  std::vector<std::int64_t> amounts{};  // by run
  bool differs = false;                 // compare_figures() reports it for the first run and another one
};

/// Returns the figures that the summary of some run prints, in its order. If a figure has more than `max_clients`
/// clients, they share a line with their total or their highest value.
std::vector<FigureLine> figure_lines(const std::vector<std::vector<FigureValue>>& runs, std::size_t max_clients);

/// Returns the indices of the lines that differ, the most serious harm first.
std::vector<std::size_t> differing_lines(const std::vector<FigureLine>& lines);

}  // namespace kafkasim::sim
