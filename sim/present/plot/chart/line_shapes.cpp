#include "sim/present/plot/chart/line_shapes.hpp"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <utility>

namespace kafkasim::sim {
namespace {

constexpr double kJitterSteps = 70;  // on an axis

}  // namespace

Points without_bursts(Points rates, bool is_polled) {
  constexpr std::size_t kNeighbours = 4;
  std::vector<std::size_t> bursts;
  for (std::size_t i = 0; i < rates.size(); ++i)
    if (rates[i].y > 0) bursts.push_back(i);
  if (bursts.size() < 2) return rates;
  const auto longest_gap = [&bursts](std::size_t from, std::size_t to) {  // in samples, between these bursts
    std::size_t gap = 0;
    for (std::size_t k = from; k < std::min(to, bursts.size() - 1); ++k) gap = std::max(gap, bursts[k + 1] - bursts[k]);
    return gap > 0 ? gap : SIZE_MAX;
  };
  const std::size_t limit =
      is_polled ? rates.size() : static_cast<std::size_t>(std::ceil(1 / std::fmax(1e-6, rates[1].x - rates[0].x)));
  for (std::size_t k = 0, start = bursts[0]; k < bursts.size(); ++k) {
    const std::size_t around =
        std::min(longest_gap(k - std::min(k, kNeighbours), k), longest_gap(k + 1, k + 1 + kNeighbours));
    const std::size_t period = around == SIZE_MAX ? 1 : std::min(limit, around);
    const bool is_last = k + 1 == bursts.size(), recurs = !is_last && bursts[k + 1] - bursts[k] <= 2 * period;
    const std::size_t end = recurs ? bursts[k + 1] : std::min(rates.size(), bursts[k] + period);
    if (recurs && 10 * (end - start) < 9 * period) continue;
    double sum = 0;
    for (std::size_t i = start; i < end; ++i) sum += std::fmax(0, rates[i].y);
    for (std::size_t i = start; i < end; ++i) rates[i].y = sum / static_cast<double>(end - start);
    if (!is_last) start = bursts[k + 1];
  }
  return rates;
}

Points smoothed_rates(const Points& rates) {
  constexpr double kRecords = 20;  // in a typical averaged interval
  std::vector<double> records;
  for (std::size_t i = 1; i < rates.size(); ++i)
    if (rates[i].y > 0) records.push_back(rates[i].y * (rates[i].x - rates[i - 1].x));
  if (records.empty()) return rates;
  std::ranges::sort(records);
  const double typical = records[records.size() / 2];
  const std::size_t samples = typical < kRecords / 4 ? 10 : typical < kRecords ? 5 : 1;
  Points averages;
  double start = std::max(0.0, 2 * rates[0].x - rates[1].x), previous = start, sum = 0;
  for (std::size_t i = 0; i < rates.size(); ++i) {
    sum += rates[i].y * (rates[i].x - std::exchange(previous, rates[i].x));
    if ((i + 1) % samples != 0 && i + 1 < rates.size()) continue;
    averages.push_back({rates[i].x, std::exchange(sum, 0) / (rates[i].x - std::exchange(start, rates[i].x))});
  }
  return averages;
}

Points with_steps(const Points& points) {
  Points line;
  for (std::size_t i = 0; i < points.size(); ++i) {
    if (i >= 2 && points[i - 1].y == points[i - 2].y && std::abs(points[i].y - points[i - 1].y) > 0)
      line.push_back({points[i].x, points[i - 1].y});
    line.push_back(points[i]);
  }
  return line;
}

bool jitters(const Points& line) {
  double travel = 0;
  for (std::size_t i = 1; i < line.size(); ++i) travel += std::fmax(0, std::abs(line[i].y - line[i - 1].y));
  return travel > kJitterSteps * highest(line);
}

Points without_jitter(const Points& line, const Axis& x) {
  if (!jitters(line)) return line;
  const double step = (x.high - x.low) / kJitterSteps;
  Points upper;
  for (const Curve::Point& point : line)
    if (upper.empty() || std::isnan(point.y + upper.back().y) ||
        std::floor(point.x / step) > std::floor(upper.back().x / step))
      upper.push_back(point);
    else if (point.y > upper.back().y)
      upper.back() = point;
  upper.insert(upper.begin(), {line.front().x, upper.front().y});
  upper.push_back({line.back().x, upper.back().y});
  return upper;
}

double height_at(const Points& line, double x) {
  const auto after = std::ranges::partition_point(line, [&](const Curve::Point& point) { return point.x < x; });
  if (after == line.end() || after == line.begin()) return std::nan("");
  const Curve::Point& before = *std::prev(after);
  return std::lerp(before.y, after->y, (x - before.x) / (after->x - before.x));
}

// On a linear axis, the time at about 0 does not count, because most lines share it.
bool coincides(const Points& line, const Points& other, bool by_ratio) {
  const double top = std::max(highest(line), highest(other));
  std::size_t visible = 0, covered = 0;
  for (const Curve::Point& point : line) {
    const double height = height_at(other, point.x);
    if (std::isnan(point.y + height) || (!by_ratio && point.y < top / 20)) continue;
    ++visible;
    covered += std::abs(point.y - height) <= 0.02 * (by_ratio ? point.y : top) ? 1 : 0;
  }
  return visible > 0 && 2 * covered >= visible;
}

Curve::Point peak_of(const Points& line) {
  Curve::Point peak = end_of(line);
  for (auto point = line.rbegin(); point != line.rend(); ++point)
    if (point->y > peak.y || (point->y == peak.y && peak.y > 0)) peak = *point;
  return peak;
}

Curve::Point end_of(const Points& line) {
  const auto last = std::find_if(line.rbegin(), line.rend(), [](const auto& point) { return !std::isnan(point.y); });
  return last == line.rend() ? Curve::Point{} : *last;
}

Curve::Point point_near(const Points& line, double value) {
  const auto distance = [&](const Curve::Point& point) {
    constexpr double kOnAStep = 1.5;  // a label beside a step would seem to name another line
    const double before = (&point == &line.front() ? point : *(&point - 1)).y,
                 after = (&point == &line.back() ? point : *(&point + 1)).y;
    const bool is_on_step = std::fmax(before, after) > 2 * std::fmin(before, after);
    return std::abs(std::log((point.y + 1e-9) / (value + 1e-9))) + (is_on_step ? kOnAStep : 0);
  };
  double least = HUGE_VAL;
  for (const Curve::Point& point : line) least = std::fmin(least, distance(point));
  Points near;
  for (const Curve::Point& point : line)
    if (distance(point) <= least + 0.15) near.push_back(point);
  return near.empty() ? Curve::Point{} : near[near.size() / 2];
}

Curve::Point largest_fall(const Points& line) {
  Curve::Point middle;
  double largest = 0;
  for (std::size_t i = 1; i < line.size(); ++i)
    if (const double fall = line[i - 1].y - line[i].y; fall > largest) {
      largest = fall;
      middle = {line[i].x, line[i].y + fall / 2};
    }
  return middle;
}

Points clear_peaks(const Points& line, double share) {
  const double top = highest(line);
  Points peaks;
  bool is_high = false;
  for (const Curve::Point& point : line) {
    const bool was_high = std::exchange(is_high, point.y > 0.625 * share * top);
    if (is_high && !was_high) peaks.push_back(point);
    if (is_high && point.y > peaks.back().y) peaks.back() = point;
  }
  std::erase_if(peaks, [&](const Curve::Point& peak) { return peak.y < share * top; });
  return peaks;
}

}  // namespace kafkasim::sim
