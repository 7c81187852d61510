#include "sim/advice/review/design/figure_values.hpp"

namespace kafkasim::sim {

std::int64_t amount_of(std::span<const FigureValue> figures, Figure figure, std::string_view client) {
  std::int64_t sum = 0;
  for (const FigureValue& value : figures)
    if (value.figure == figure && (client.empty() || value.client == client)) sum += value.amount;
  return sum;
}

const FigureValue* highest_value(std::span<const FigureValue> figures, Figure figure) {
  const FigureValue* highest = nullptr;
  for (const FigureValue& value : figures)
    if (value.figure == figure && (highest == nullptr || value.amount > highest->amount)) highest = &value;
  return highest;
}

}  // namespace kafkasim::sim
