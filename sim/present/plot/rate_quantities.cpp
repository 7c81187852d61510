// The quantities that describe each sampling interval: latencies and throughput.
#include <algorithm>
#include <cmath>
#include <limits>
#include <tuple>
#include <utility>

#include "sim/present/plot/quantity.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxProducers = 4, kMaxRates = 7;  // in a panel; the first ones in the file are shown

// Merges adjacent samples until a typical one covers enough records. Otherwise a steady low rate would alternate
// between 0 and one record per interval.
void smooth(Curve& curve, std::size_t samples) {
  std::vector<Curve::Point> merged;
  double start = 0, previous = 0, records = 0;
  for (std::size_t i = 0; i < curve.points.size(); ++i) {
    const Curve::Point point = curve.points[i];
    records += point.y * (point.x - std::exchange(previous, point.x));
    if ((i + 1) % samples != 0 && i + 1 < curve.points.size()) continue;
    merged.push_back({point.x, std::exchange(records, 0) / (point.x - std::exchange(start, point.x))});
  }
  curve.points = std::move(merged);
}

// Returns the value that three quarters of a panel's positive values do not exceed, or 0 if there is none. The panel
// with the highest such value counts, so that a slow run does not clip a fast one.
double typical_rate(const std::vector<Panel>& panels) {
  double typical = 0;
  for (const Panel& panel : panels) {
    std::vector<double> values;
    for (const Curve& curve : panel.curves)
      for (const Curve::Point& point : curve.points)
        if (point.y > 0) values.push_back(point.y);
    std::sort(values.begin(), values.end());
    if (!values.empty()) typical = std::max(typical, values[values.size() * 3 / 4]);
  }
  return typical;
}

// A line needs two adjacent samples. If a curve has none, its samples become squares, so that it remains visible.
Curve visible(Curve curve) {
  const auto joined = [](const Curve::Point& a, const Curve::Point& b) { return !std::isnan(a.y + b.y); };
  if (std::adjacent_find(curve.points.begin(), curve.points.end(), joined) == curve.points.end())
    curve.kind = Stroke::square;
  return curve;
}

}  // namespace

QuantityPlot produce_latency(const std::vector<RunData>& runs) {
  QuantityPlot quantity{"latency", "Produce latency", "latency"};
  double low = std::numeric_limits<double>::infinity();
  Colours colours = client_colours(runs);
  for (const RunData& run : runs) {
    std::vector<std::string> producers = clients_with_column(run.latency, " p99_ms");
    if (producers.size() > kMaxProducers) quantity.remark = subset_remark(kMaxProducers, producers.size(), "producers");
    producers.resize(std::min(producers.size(), kMaxProducers));
    const bool single = producers.size() == 1;
    Panel& panel = quantity.panels.emplace_back();
    for (const std::string& name : producers) {
      const int colour = single ? Palette::blue : colours.of(name);
      const Curve maximum =
          curve_of(run.latency, name + " max_ms", Stroke::dots, single ? Palette::vermilion : colour, 1e-3);
      const Curve p99 = curve_of(run.latency, name + " p99_ms", Stroke::thick, colour, 1e-3);
      const Curve median = curve_of(run.latency, name + " p50_ms", Stroke::thin, Palette::sky, 1e-3);
      for (std::size_t i = 0; i < maximum.points.size(); ++i) {
        if (std::isnan(maximum.points[i].y)) continue;
        panel.bars.push_back(
            {maximum.points[i].x, p99.points[i].y, maximum.points[i].y, single ? Palette::pale_vermilion : colour});
        if (median.points[i].y > 0) low = std::min(low, median.points[i].y);
      }
      if (std::count_if(median.points.begin(), median.points.end(), [](const auto& point) { return point.y == 0; }) > 1)
        panel.notes = {"a latency of 0 is below the axis"};
      if (single) add_curve(panel, visible(median), "median");
      add_curve(panel, visible(p99), single ? "p99" : name + " p99");
      add_curve(panel, maximum, single ? "max" : name + " max");
    }
  }
  const double high = highest(quantity.panels);
  if (high == 0) return {};  // nothing was acknowledged
  quantity.y = latency_axis(std::min(low, high), high);
  return quantity;
}

QuantityPlot end_to_end_latency(const std::vector<RunData>& runs) {
  QuantityPlot quantity{"end-to-end", "End-to-end latency", "latency"};
  quantity.footnote = "from send() until poll() returns the record";
  double low = std::numeric_limits<double>::infinity();
  Colours colours = client_colours(runs);
  for (const RunData& run : runs) {
    std::vector<std::string> groups = clients_with_column(run.end_to_end, " p99_ms");
    if (groups.size() > kMaxProducers) quantity.remark = subset_remark(kMaxProducers, groups.size(), "groups");
    groups.resize(std::min(groups.size(), kMaxProducers));
    Panel& panel = quantity.panels.emplace_back();
    for (const std::string& name : groups) {
      const auto add = [&](const char* column, int kind, int colour, const std::string& label) {
        const Curve curve = without_short_gaps(curve_of(run.end_to_end, name + column, kind, colour, 1e-3));
        for (const Curve::Point& point : curve.points) low = point.y > 0 ? std::min(low, point.y) : low;
        add_curve(panel, curve, label);
        if (Curve dots = isolated_points(curve); !dots.points.empty()) panel.curves.push_back(std::move(dots));
      };
      add(" p99_ms", Stroke::thick, colours.of(name), groups.size() == 1 ? "p99" : name + " p99");
      if (groups.size() == 1) add(" p50_ms", Stroke::thin, Palette::orange, "median");
    }
    if (const double end = start_up_end(run, groups); end > 0) {
      panel.boxes.push_back({0, end, 1e-9, 1e9, Palette::pale_blue});
      panel.legend.push_back({Stroke::square, Palette::pale_blue, "start-up"});
    }
  }
  const double high = highest(quantity.panels);
  if (high == 0) return {};
  quantity.y = latency_axis(std::min(low, high), high);
  for (Panel& panel : quantity.panels)
    for (Box& box : panel.boxes) std::tie(box.bottom, box.top) = std::pair{quantity.y.low, quantity.y.high};
  return quantity;
}

QuantityPlot throughput(const std::vector<RunData>& runs) {
  QuantityPlot quantity{"throughput", "Throughput", "records/s"};
  Colours colours = client_colours(runs);
  for (const RunData& run : runs) {
    const Csv& series = run.throughput;
    Panel& panel = quantity.panels.emplace_back();
    std::vector<std::string> sent = clients_with_column(series, " sent");
    sent.resize(std::min(sent.size(), kMaxProducers));
    for (const std::string& name : sent)
      add_curve(panel, curve_of(series, name + " sent", Stroke::wide, Palette::grey),
                sent.size() == 1 ? name + " sent" : "sent");
    std::size_t total = 0;
    // Rates are often equal, so later curves are thinner or dashed.
    for (const std::string& name : clients_with_column(series, " acked"))
      if (++total <= kMaxRates)
        add_curve(panel, curve_of(series, name + " acked", total == 1 ? Stroke::thick : Stroke::thin, colours.of(name)),
                  name + " acknowledged");
    for (const std::string& name : clients_with_column(series, " delivered"))
      if (++total <= kMaxRates)
        add_curve(panel, curve_of(series, name + " delivered", Stroke::dashed, colours.of(name)), name + " delivered");
    if (total > kMaxRates) quantity.remark = subset_remark(kMaxRates, total, "curves");
  }
  const double typical = typical_rate(quantity.panels);
  if (typical == 0) return {};
  for (Panel& panel : quantity.panels)
    for (Curve& curve : panel.curves) {
      const double records = typical * curve.points.front().x;
      smooth(curve, records < 5 ? 10 : records < 20 ? 5 : 1);
    }
  // Typical values determine the height, so that a burst after an outage does not flatten the curves.
  const double limit = typical_rate(quantity.panels) * 2.5, maximum = highest(quantity.panels);
  if (maximum > limit)
    quantity.remark += std::string{quantity.remark.empty() ? "" : "; "} + "higher bursts are clipped";
  quantity.y = count_axis(std::min(limit, maximum));
  return quantity;
}

}  // namespace kafkasim::sim
