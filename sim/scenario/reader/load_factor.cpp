#include "sim/scenario/reader/load_factor.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/spec_parser.hpp"

namespace kafkasim::sim {
namespace {

double value_of_decimal(const Decimal& decimal) {
  const Ratio ratio = to_ratio(decimal);
  return static_cast<double>(ratio.numerator) / static_cast<double>(ratio.denominator);
}

// Multiplies a rate such as "100/s", and keeps its unit. Any other text stays, so that the reader reports its error.
std::string multiplied_rate(std::string_view rate, double factor) {
  const std::size_t slash = rate.find('/');
  const auto number = read_decimal(trimmed(rate.substr(0, slash)));
  if (slash == std::string_view::npos || !number) return std::string{rate};
  std::string digits = fmt::format("{:.6f}", value_of_decimal(*number) * factor);  // a rate has at most six decimals
  digits.erase(digits.find_last_not_of('0') + 1);
  if (digits.ends_with('.')) digits.pop_back();
  return digits + std::string{rate.substr(slash)};
}

// The text is a rate, a ramp such as "100/s..900/s", or a call such as "poisson(100/s)".
std::string multiplied_rates(std::string_view text, double factor) {
  if (const auto call = read_call(text); call && call->has_parentheses) {
    std::vector<std::string> arguments;
    arguments.reserve(call->arguments.size());
    for (const std::string_view argument : call->arguments) arguments.push_back(multiplied_rate(argument, factor));
    return fmt::format("{}({})", call->name, joined(arguments, ", "));
  }
  const std::size_t dots = text.find("..");
  if (dots == std::string_view::npos) return multiplied_rate(text, factor);
  return multiplied_rate(text.substr(0, dots), factor) + ".." + multiplied_rate(text.substr(dots + 2), factor);
}

// `rate` is a text or a list of steps, or null.
void multiply_rate_node(Node* rate, double factor) {
  if (rate == nullptr) return;
  if (rate->is_text()) rate->text = multiplied_rates(rate->text, factor);
  for (Node& step : rate->items) multiply_rate_node(step.find("rate"), factor);
}

// `entries` is a list of timeline entries, or a single entry.
void multiply_rates_of_entries(Node& entries, double factor) {
  if (entries.find("rate") != nullptr) multiply_rate_node(entries.find("to"), factor);
  for (Node& entry : entries.items) multiply_rates_of_entries(entry, factor);
}

bool has_number_of_records(const Node& rate) { return rate.is_list() || rate.text.contains('/'); }

}  // namespace

void multiply_rates(Diagnostics& diagnostics, Node& root, const Node& factor) {
  constexpr double kLeastLoad = 0.001, kMostLoad = 1000;
  const double load = read_decimal(factor.text).transform(value_of_decimal).value_or(0);
  if (load < kLeastLoad || load > kMostLoad)
    return diagnostics.error(factor.place, "'load' is a factor from 0.001 to 1000, such as 1.5");
  bool has_rate = false;
  if (Node* producers = root.find("producers"))
    for (Field& producer : producers->fields) {
      Node* rate = producer.value.find("rate");
      has_rate = has_rate || (rate != nullptr && has_number_of_records(*rate));
      multiply_rate_node(rate, load);
    }
  if (!has_rate) diagnostics.error(factor.place, "'load' needs a producer with a rate, such as 100/s");
  if (Node* timeline = root.find("timeline")) multiply_rates_of_entries(*timeline, load);
  Node* review = root.find("review");
  if (Node* faults = review == nullptr ? nullptr : review->find("faults"))
    for (Field& fault : faults->fields) multiply_rates_of_entries(fault.value, load);
}

}  // namespace kafkasim::sim
