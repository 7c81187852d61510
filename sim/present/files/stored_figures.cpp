#include "sim/present/files/stored_figures.hpp"

#include <cmath>
#include <optional>

#include "sim/common/text/csv.hpp"
#include "sim/common/text/number_format.hpp"

namespace kafkasim::sim {
namespace {

std::optional<ClientRole> role_named(std::string_view text) {
  for (int number = 0; number <= static_cast<int>(ClientRole::sender); ++number)
    if (const auto role = static_cast<ClientRole>(number); name(role) == text) return role;
  return std::nullopt;
}

}  // namespace

const FigureRow* figure_named(std::string_view figure, std::string_view role) {
  const std::optional<ClientRole> known = role_named(role);
  return known ? figure_with_id(figure, *known) : nullptr;
}

std::vector<FigureValue> stored_figures(const JsonValue& document) {
  std::vector<FigureValue> values;
  for (const JsonValue& stored : document["measurements"].elements()) {
    const std::string role = stored["role"].string(), text = stored["value"].text();
    const FigureRow* row = figure_named(stored["name"].string(), role);
    if (row == nullptr || !row->is_metric) continue;
    const bool is_open = row->figure == Figure::recovery && text == kNotRecoveredText;
    const double amount = Csv{{""}, {{text}}}.number(0, 0) * (row->is_time() ? 1e9 : 1);
    if (is_open || (amount >= 0 && amount < (row->is_time() ? 4e18 : 1e15)))
      values.push_back({row->figure, role_named(role).value(), stored["client"].string(),
                        is_open ? kNotRecovered : std::llround(amount), stored["in_summary"].text() == "true", 0,
                        stored["estimate"].text() == "true"});
  }
  return values;
}

}  // namespace kafkasim::sim
