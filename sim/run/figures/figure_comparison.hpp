// Says what got better and what got worse from one run to another. Every command that compares runs uses this.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "sim/run/figures/figure.hpp"

namespace kafkasim::sim {

enum class Trend : std::uint8_t { same, better, worse, mixed };

/// A harm of one client that differs by more than runs vary by chance.
struct FigureChange {
  FigureValue after;
  std::int64_t before = 0;

  bool is_worse() const { return after.amount > before; }
};

struct FigureComparison {
  /// The most serious class of harm first, and within a class in the order of the table. It leaves out what improves
  /// while more records go missing, because a record that never arrives is neither late nor out of order.
  std::vector<FigureChange> changes;
  /// The most serious class that differs decides. Its counts are added up, and its waits must all agree. A run that
  /// misses even slightly more records is never the better one.
  Trend trend = Trend::same;
};

/// A count that one list lacks is 0. A wait that one list lacks is not compared.
FigureComparison compare_figures(std::span<const FigureValue> before, std::span<const FigureValue> after);

/// Whether an amount grows by more than runs vary by chance: by a quarter, and by more than the noise of its kind.
bool is_clearly_worse(SymptomKind kind, bool is_time, std::int64_t before, std::int64_t after);

std::string_view name(Trend trend);

}  // namespace kafkasim::sim
