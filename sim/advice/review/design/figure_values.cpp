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

std::string reviewed_amount_text(const FigureValue& value) {
  constexpr std::int64_t kLeastModelRecords = 20;
  const FigureRow& row = row_of(value.figure);
  if (!value.is_estimate || value.amount == kNotRecovered) return amount_text(value.figure, value.amount);
  if (row.is_time()) return kEstimateMark + amount_text(value.figure, value.amount);
  if (const std::int64_t least = kLeastModelRecords * value.scale; value.amount < least)
    return row.word.empty() ? "<" + amount_text(value.figure, least) : "some";
  std::int64_t step = 1;  // it leaves two digits
  while (value.amount / step >= 100) step *= 10;
  return kEstimateMark + amount_text(value.figure, (value.amount + step / 2) / step * step);
}

}  // namespace kafkasim::sim
