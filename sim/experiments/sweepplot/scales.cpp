#include "sim/experiments/sweepplot/scales.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

#include "core/base/stable_order.hpp"
#include "sim/experiments/sweep/text_table.hpp"

namespace kafkasim::sim {
namespace {

constexpr double kMaxNameWidth = 20;  // ems; the name of the vertical axis must fit the height of a slide

std::string with_unit(const std::string& name, const std::string& unit) {
  return elide_middle(name, kMaxNameWidth) + (unit.empty() || name.ends_with("." + unit) ? "" : " (" + unit + ")");
}

Scale linear_scale(double low, double high, const std::string& name, const std::string& unit, bool whole = false) {
  if (high <= low) high = low + 1;
  const bool seconds = unit == "ms" && std::max(-low, high) >= 2000;
  const double minimum = std::max((high - low) / 8, whole ? 1 : 1e-6);
  const double power = std::pow(10.0, std::floor(std::log10(minimum)));
  const double step = power * (minimum <= power ? 1 : minimum <= 2 * power ? 2 : minimum <= 5 * power ? 5 : 10);
  const double margin = (high - low) * 0.03;
  Scale scale{{low - margin, high + margin, false, {}}, with_unit(name, seconds ? "s" : unit)};
  const double first = std::ceil(scale.axis.low / step);
  for (int i = 0; i < 20 && (first + i) * step <= scale.axis.high; ++i) {
    const double at = (first + i) * step;
    scale.axis.ticks.push_back({at, rounded_text(seconds ? at / 1000 : at)});
  }
  return scale;
}

// Kafka's settings are plain numbers, and only the names of those in milliseconds say their unit.
std::string setting_unit(const SweepAxis& axis) {
  for (const char* ending : {".batch.size", ".buffer.memory", ".max.request.size"})
    if (axis.name.ends_with(ending)) return "bytes";
  return axis.unit;
}

}  // namespace

Scale setting_scale(const SweepDefinition& sweep, std::size_t axis) {
  const SweepAxis& setting = sweep.axes[axis];
  std::vector<Tick> ticks;
  for (const SweepValue& value : setting.values)
    if (value.number) ticks.push_back({*value.number, value.text});
  stable_order(ticks, [](const Tick& a, const Tick& b) { return a.at < b.at; });
  const double low = ticks.front().at, high = ticks.back().at;
  const std::string name = axis_headings(sweep)[axis];
  if (low > 0 && high >= 16 * low && ticks[ticks.size() / 2].at < 0.3 * high) {
    const double margin = std::pow(high / low, 0.03);
    const std::size_t stride = ticks.size() / 20 + 1;
    Scale scale{{low / margin, high * margin, true, {}},
                with_unit(name, setting.unit.empty() ? setting_unit(setting) : "") + ", log scale"};
    for (std::size_t i = 0; i < ticks.size(); i += stride) scale.axis.ticks.push_back(ticks[i]);
    return scale;
  }
  const bool whole = std::ranges::all_of(ticks, [](const Tick& t) { return t.at == std::floor(t.at); });
  return linear_scale(low, high, name, setting_unit(setting), whole);
}

Scale quantity_scale(const SweepQuantity& quantity, bool logarithmic) {
  if (quantity.is_failure_share()) return linear_scale(0, 100, "Failed runs", "%");
  double low = 0, high = 0, highest_mean = 0;
  double lowest_mean = std::numeric_limits<double>::infinity(), lowest_positive = lowest_mean;
  for (const std::optional<CellEstimate>& cell : quantity.cells) {
    if (!cell) continue;
    const ConfidenceInterval range = cell->interval.value_or(ConfidenceInterval{cell->mean, cell->mean});
    low = std::min(low, range.low);
    high = std::max(high, range.high);
    lowest_mean = std::min(lowest_mean, cell->mean);
    highest_mean = std::max(highest_mean, cell->mean);
    if (cell->mean > 0) lowest_positive = std::min(lowest_positive, cell->mean);
  }
  const SweepMetric& metric = quantity.metric;
  const std::string name{metric.figure == Figure::none ? metric.name : row_of(metric.figure).label};
  const std::string& unit = metric.unit;
  if (quantity.is_difference) return linear_scale(low, high, "Difference", unit);
  if (quantity.is_latency() && highest_mean > 0 &&
      (logarithmic || (lowest_mean > 0 && highest_mean > 100 * lowest_mean))) {
    Scale scale{latency_axis(lowest_positive / 1100, high / 1000), with_unit(name, "") + ", log scale"};
    scale.axis.low *= 1000;
    scale.axis.high *= 1000;
    for (Tick& tick : scale.axis.ticks) tick.at *= 1000;
    return scale;
  }
  // Student's interval can reach below 0 for a metric that cannot.
  return linear_scale(lowest_mean < 0 ? low : 0, high, name == kThroughputMetric ? "Achieved throughput" : name, unit);
}

std::string estimate_text(double number, const std::string& unit) {
  if (unit == "ms" && std::abs(number) >= 1000) return estimate_text(number / 1000, "s");
  if (number != 0 && std::abs(number) < 1000) {
    const double scale = std::pow(10.0, 2 - std::floor(std::log10(std::abs(number))));
    number = std::round(number * scale) / scale;
  }
  return rounded_text(number) + (unit.empty() ? "" : unit == "records/s" ? "/s" : unit == "bytes" ? " B" : " " + unit);
}

}  // namespace kafkasim::sim
