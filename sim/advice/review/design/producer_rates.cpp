#include "sim/advice/review/design/producer_rates.hpp"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "sim/scenario/edit/scenario_tree.hpp"

namespace kafkasim::sim {
namespace {

constexpr RateUnit kRateUnits[] = {{"/s", 1}, {"/min", 60}, {"/h", 3600}};

// Rounds to three significant digits, but keeps all digits before the point and at most three after it.
double with_three_significant_digits(double rate) {
  if (rate >= 100) return std::round(rate);
  if (rate >= 10) return std::round(rate * 10) / 10;
  if (rate >= 1) return std::round(rate * 100) / 100;
  return std::round(rate * 1000) / 1000;
}

// Omits trailing zeros: "12", "12.5", "0.125".
std::string with_up_to_three_decimals(double number) {
  std::string text = fmt::format("{:.3f}", number);
  text.erase(text.find_last_not_of('0') + 1);
  if (text.ends_with('.')) text.pop_back();
  return text;
}

// A whole or high rate is written per second. Any other rate is written per hour, so that rounding changes it little.
std::string whole_number_rate(double per_second) {
  constexpr double kLeastHighRate = 100;
  constexpr double kSecondsPerHour = 3600;
  if (per_second == std::floor(per_second) || per_second >= kLeastHighRate)
    return std::to_string(std::llround(per_second)) + "/s";
  return std::to_string(std::max(1LL, std::llround(per_second * kSecondsPerHour))) + "/h";
}

}  // namespace

bool is_fixed_rate(const RateSpec& rate) {
  using enum RateSpec::Kind;
  return rate.kind == even || rate.kind == poisson || rate.kind == on_off;
}

Duration send_interval(const ProducerSpec& producer) {
  constexpr double kMostSeconds = 1e6;  // the bound prevents an overflow
  constexpr double kNanosPerSecond = 1e9;
  if (!is_fixed_rate(producer.rate)) return {};
  const Ratio rate = producer.rate.per_second;
  const double seconds = static_cast<double>(producer.burst * rate.denominator) / static_cast<double>(rate.numerator);
  return Duration{std::llround(std::min(seconds, kMostSeconds) * kNanosPerSecond)} + producer.rate.off;
}

double records_per_second(const ProducerSpec& producer) {
  const RateSpec& rate = producer.rate;
  if (!is_fixed_rate(rate)) return 0;
  const double while_sending =
      static_cast<double>(rate.per_second.numerator) / static_cast<double>(rate.per_second.denominator);
  if (rate.kind != RateSpec::Kind::on_off) return while_sending;
  return while_sending * static_cast<double>(rate.on.count()) / static_cast<double>((rate.on + rate.off).count());
}

std::string scenario_rate_text(const RateSpec& rate, std::int64_t factor) {
  using enum RateSpec::Kind;
  if (!is_fixed_rate(rate)) return "";
  const Ratio ratio = rate.per_second;
  const double per_second = static_cast<double>(ratio.numerator * factor) / static_cast<double>(ratio.denominator);
  const std::string number = whole_number_rate(per_second);
  if (rate.kind == on_off)
    return fmt::format("on_off({}, {}, {})", number, seconds_node(rate.on).text, seconds_node(rate.off).text);
  return rate.kind == poisson ? "poisson(" + number + ")" : number;
}

RateUnit unit_of_steps(const Node* steps) {
  constexpr RateUnit kPerSecond = kRateUnits[0];
  if (steps == nullptr) return kPerSecond;
  for (const Node& step : steps->items)
    for (const RateUnit unit : kRateUnits)
      if (const Node* rate = step.find("rate"); rate != nullptr && rate->text.ends_with(unit.suffix)) return unit;
  return kPerSecond;
}

std::string rate_in_unit(double per_second, RateUnit unit) {
  const double rate = std::max(per_second, kLowestStepRate) * unit.seconds;
  return with_up_to_three_decimals(with_three_significant_digits(rate)) + unit.suffix;
}

}  // namespace kafkasim::sim
