#include "sim/present/plot/seed_bands.hpp"

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "sim/common/util/median.hpp"
#include "sim/present/plot/key_metrics.hpp"

namespace kafkasim::sim {
namespace {

// Returns the highest value of the line after each position's predecessor, or NaN where the line has a gap.
std::vector<double> peaks_at(const Points& line, const std::vector<double>& positions, bool keeps_last) {
  std::vector<double> peaks;
  std::size_t next = 0;
  for (const double x : positions) {
    double peak = std::nan("");
    for (; next < line.size() && line[next].x <= x; ++next) peak = std::fmax(peak, line[next].y);
    if (std::isnan(peak) && next > 0 && (next < line.size() || keeps_last)) {
      const Curve::Point &before = line[next - 1], &after = line[std::min(next, line.size() - 1)];
      const bool slopes = after.x > before.x && std::isfinite(before.y + after.y);
      peak = slopes ? std::lerp(before.y, after.y, (x - before.x) / (after.x - before.x)) : before.y;
    }
    peaks.push_back(peak);
  }
  return peaks;
}

// The range of the seeds' figures, or else of their totals or peaks.
std::string range_figure(const std::vector<const DataLine*>& seeds, Shape shape) {
  if (shape != Shape::total && shape != Shape::age && shape != Shape::waiting && shape != Shape::level) return "";
  const DataLine& any = *seeds.front();
  double low = HUGE_VAL, high = 0;
  for (const DataLine* line : seeds) {
    const double value = line->value != nullptr ? static_cast<double>(line->value->amount) / (any.is_time ? 1e9 : 1)
                         : any.is_time          ? highest(line->points)
                                                : std::round(highest(line->points));
    low = std::min(low, value);
    high = std::max(high, value);
  }
  const std::string least = value_text(low, any.is_time ? "s" : ""), most = value_text(high, any.is_time ? "s" : "");
  return (shape == Shape::total ? "" : "peak ") + least + (least == most ? "" : " to " + most);
}

DataLine median_line(const std::vector<const DataLine*>& seeds, const PlotRow& row) {
  constexpr int kSteps = 400;
  double first = HUGE_VAL, last = 0;
  for (const DataLine* line : seeds) {
    first = std::min(first, line->points.front().x);
    last = std::max(last, line->points.back().x);
  }
  first = std::max(first, 0.0);
  std::vector<double> positions;
  for (int i = 0; i <= kSteps; ++i) {
    const double share = static_cast<double>(i) / kSteps;
    positions.push_back(row.shape == Shape::percentile ? first * std::pow(last / first, share)
                                                       : std::lerp(first, last, share));
  }
  std::vector<std::vector<double>> known(positions.size());
  for (const DataLine* line : seeds) {
    const std::vector<double> peaks = peaks_at(
        line->points, positions, row.shape == Shape::total || row.shape == Shape::waiting || row.shape == Shape::age);
    for (std::size_t i = 0; i < peaks.size(); ++i)
      if (!std::isnan(peaks[i])) known[i].push_back(peaks[i]);
  }
  DataLine median = *seeds.front();
  median.points.clear();
  median.flow = nullptr;
  median.value = nullptr;
  median.figure = range_figure(seeds, row.shape);
  if (median.colour == Palette::pale_orange) median.colour = Hue::in_producer;  // it is a line, and no area
  for (std::size_t i = 0; i < positions.size(); ++i) {
    std::vector<double>& values = known[i];
    std::ranges::sort(values);
    if (values.empty()) values.push_back(std::nan(""));
    median.points.push_back({positions[i], median_of_sorted(values)});
    median.low.push_back({positions[i], values.front()});
    median.high.push_back({positions[i], values.back()});
  }
  return median;
}

// The time by which the first fault of the run is earlier than that of the reference.
double fault_shift(const RunData& run, const RunData& reference) {
  const auto first_fault = [](const RunData& of) {
    const auto fault = std::ranges::find_if(of.marks, [](const Mark& mark) { return mark.fault; });
    return fault == of.marks.end() ? std::nan("") : fault->begin;
  };
  const double shift = first_fault(reference) - first_fault(run);
  return std::isnan(shift) ? 0 : shift;
}

const RunData& first_of_variant(const std::vector<RunData>& runs, const RunData& run) {
  return *std::ranges::find_if(runs, [&](const RunData& other) { return other.variant == run.variant; });
}

}  // namespace

std::string seeds_subheading(const std::vector<RunData>& runs, std::size_t variants) {
  constexpr double kVisible = 0.01;  // seconds
  bool is_aligned = false;
  for (const RunData& run : runs)
    is_aligned = is_aligned || std::abs(fault_shift(run, first_of_variant(runs, run))) > kVisible;
  return fmt::format("Median and range of {} seeds{}. Events and causes are those of seed {}.", runs.size() / variants,
                     is_aligned ? ", aligned at the first fault" : "", runs.front().result["seed"].text());
}

bool has_several_seeds(const std::vector<RunData>& runs) {
  std::set<std::string> variants, cases;
  for (const RunData& run : runs) {
    const std::string seed = "seed-" + run.result["seed"].text();
    if (run.scenario != runs.front().scenario || !run.folder.contains(seed) || !run.label.empty()) return false;
    variants.insert(run.variant);
    cases.insert(seed + " " + run.variant);
  }
  return cases.size() == runs.size() && variants.size() < runs.size();
}

std::vector<RunData> combine_seeds(const std::vector<RunData>& runs, std::vector<PlotRow>& rows) {
  std::vector<RunData> variants;
  std::vector<std::size_t> variant_of;
  for (const RunData& run : runs) {
    std::size_t index = 0;
    while (index < variants.size() && variants[index].variant != run.variant) ++index;
    if (index == variants.size()) variants.push_back(run);
    variant_of.push_back(index);
    if (std::abs(fault_shift(run, variants[index])) > run.last / 100) variants[index].traffic_end = std::nan("");
  }
  for (PlotRow& row : rows) {
    std::vector<DataLine> medians;
    for (DataLine& line : row.lines) {
      const double shift =
          row.shape == Shape::percentile ? 0 : fault_shift(runs[line.run], variants[variant_of[line.run]]);
      for (Curve::Point& point : line.points) point.x += shift;
      line.run = variant_of[line.run];
    }
    for (const DataLine& line : row.lines) {
      std::vector<const DataLine*> seeds;
      for (const DataLine& other : row.lines)
        if (other.run == line.run && other.client == line.client && other.quantity == line.quantity)
          seeds.push_back(&other);
      if (seeds.front() == &line) medians.push_back(median_line(seeds, row));
    }
    row.lines = std::move(medians);
  }
  return variants;
}

}  // namespace kafkasim::sim
