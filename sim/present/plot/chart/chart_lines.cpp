#include "sim/present/plot/chart/chart_lines.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <set>
#include <utility>

#include "sim/common/text/number_format.hpp"
#include "sim/present/plot/chart/bounds.hpp"
#include "sim/present/plot/chart/line_shapes.hpp"
#include "sim/present/plot/key_metrics.hpp"

namespace kafkasim::sim {
namespace chart_lines {
namespace {

using Role = DataLine::Role;

// Records that still wait at the end are in the line of the age, so that panel has no band for them.
ChartBand outcome_band(const FlowData::Outcome& outcome, Shape shape, bool is_narrow = false) {
  if (outcome.kind == "blocked") return {"send() is blocked", Palette::pale_orange, {}, 0.3};
  if (outcome.still_waits && shape == Shape::send_time) return {"these records still wait at the end"};
  if (!outcome.never_arrives() || outcome.still_waits) return {};
  const std::string partitions =
      outcome.partitions < outcome.all_partitions
          ? " (" + value_text(outcome.partitions, "") + " of " + value_text(outcome.all_partitions, "") + " partitions)"
          : "";
  return {(is_narrow ? "" : "send time of ") + outcome.kind + " records" + partitions,
          outcome.kind == "lost" ? Palette::pale_vermilion : Palette::palest_red};
}

bool shows_outcomes(const PlotRow& row, const DataLine& line) {
  return line.flow != nullptr && line.role == Role::main && (row.shape == Shape::age || row.shape == Shape::send_time);
}

double amount_of(const FigureValue& value) {
  return static_cast<double>(value.amount) / (row_of(value.figure).is_time() ? 1e9 : 1);
}

// The clear peaks of a line, or fewer if there are more than `limit`.
Points labelled_peaks(const Points& line, std::size_t limit) {
  for (const double share : {0.1, 0.2})
    if (Points peaks = clear_peaks(line, share); !peaks.empty() && peaks.size() <= limit) return peaks;
  return {peak_of(line)};
}

// Labels the first large fall of the records in a producer at which about as many sends fail.
void label_failed_sends(const RunData& run, const FlowData& flow, ChartLine& drawn) {
  constexpr double kSampling = 0.25;  // seconds
  const auto has_failed = [](const FlowData::Outcome& outcome) { return outcome.kind == "failed"; };
  if (std::ranges::none_of(flow.outcomes, has_failed)) return;
  const double top = highest(drawn.points);
  for (std::size_t i = 1; i < drawn.points.size(); ++i) {
    const Curve::Point from = drawn.points[i - 1], to = drawn.points[i];
    if (from.y - to.y <= top / 4) continue;
    double failed = 0;
    for (const std::string& producer : clients_with_column(run.records, " failed")) {
      const Points total = run.points(&RunData::records, producer + " failed");
      failed += height_at(total, to.x + kSampling) - height_at(total, from.x - kSampling);
    }
    if (failed > 0.75 * (from.y - to.y))
      return drawn.labels.push_back({"sends fail", Curve::Point{(from.x + to.x) / 2, (from.y + to.y) / 2}});
  }
}

// The periods without load in a run with `--focus`.
std::vector<Mark> left_out_periods(const RunData& run) {
  std::vector<Mark> periods;
  for (const JsonValue& period : run.result["left_out"].elements())
    periods.push_back({number_of(period["begin_s"]), number_of(period["end_s"]), false, ""});
  return periods;
}

bool is_estimated(Shape shape) { return shape != Shape::level && shape != Shape::offset && shape != Shape::metric; }

class PanelBuilder {
 public:
  PanelBuilder(const PlotRow& row, const std::vector<NamedLine>& lines, const Axis& x, bool is_narrow)
      : row_{row}, lines_{lines}, x_{x}, is_narrow_{is_narrow} {
    for (const NamedLine& line : lines) {
      quantities_.try_emplace(line.data->quantity, quantities_.size());
    }
  }

  ChartPanel build() && {
    for (const NamedLine& line : lines_) {
      const DataLine& data = *line.data;
      add_bands(line);
      ChartLine& drawn = panel_.lines.emplace_back(ChartLine{style_of(line), line.colour, shaped(data, data.points),
                                                             shaped(data, data.low), shaped(data, data.high)});
      drawn.client = data.client;
      add_labels(line, drawn);
    }
    separate_equal_lines();
    add_bounds();
    // The lag can be a narrow peak within the pale area of the producer.
    std::ranges::stable_partition(panel_.lines,
                                  [](const ChartLine& line) { return line.colour == Palette::pale_orange; });
    return std::move(panel_);
  }

 private:
  Points shaped(const DataLine& line, Points points) const {
    if (points.empty() || row_.shape == Shape::percentile) return points;
    if (row_.has_dots && line.flow != nullptr)
      points = line.flow->latency_dots(line.role == Role::median ? FlowData::median : FlowData::p99, x_.low, x_.high);
    for (Curve::Point& point : points) point.y = point.y == HUGE_VAL ? std::nan("") : point.y;
    if (row_.shape == Shape::rate) points = smoothed_rates(without_bursts(points, line.quantity == "delivered"));
    if (row_.shape == Shape::total || row_.shape == Shape::metric || row_.shape == Shape::offset)
      points = with_steps(points);
    points = part_of_line(points, x_.low, x_.high);
    return row_.shape == Shape::level || row_.shape == Shape::waiting ? without_jitter(points, x_) : points;
  }

  // The lines of one owner have its colour, so their dashes tell them apart.
  LineStyle style_of(const NamedLine& line) const {
    using enum LineStyle;
    const DataLine& data = *line.data;
    if (row_.shape == Shape::latency || (row_.has_dots && data.flow != nullptr))
      return data.role == Role::main && !data.secondary ? large_dots : small_dots;
    if (!line.owner.empty()) return std::array{plain, dashed, dotted, thin}[quantities_.at(data.quantity) % 4];
    if (data.role == Role::repeats) return dashed;
    if (row_.shape == Shape::waiting && data.high.empty()) return area;
    if (row_.shape == Shape::send_time) return data.role == Role::median ? plain : widest;
    return data.secondary ? thin : plain;
  }

  // Of lines that coincide, each is narrower than the one behind it, or has dashes.
  void separate_equal_lines() {
    using enum LineStyle;
    constexpr std::array kLayers{widest, wide, thin, dashed, dotted};
    const bool by_ratio = row_.shape == Shape::percentile || row_.shape == Shape::send_time;
    const std::vector<ChartLine> lines = panel_.lines;
    for (std::size_t i = 0; i < lines.size(); ++i) {
      const auto hides = [&](const ChartLine& other) {
        return lines[i].style == plain && other.style == plain &&
               (coincides(lines[i].points, other.points, by_ratio) ||
                coincides(other.points, lines[i].points, by_ratio));
      };
      const auto equal = std::ranges::count_if(lines, hides);
      const auto behind = static_cast<std::size_t>(std::count_if(lines.data(), &lines[i], hides));
      if (equal == 2 && behind == 0) panel_.lines[i].style = widest;
      if (equal > 2) panel_.lines[i].style = kLayers[std::min(behind, kLayers.size() - 1)];
    }
  }

  // A bound names its variants or clients, unless it holds for all of them.
  void add_bounds() {
    constexpr std::size_t kMaxBounds = 4;
    std::set<std::string> names;
    std::map<double, std::vector<std::string>> owners;  // by value
    for (const NamedLine& line : lines_) {
      if (line.data->role != Role::main || line.data->secondary) continue;
      names.insert(line.owner);
      for (const ChartBound& bound : bounds_of(*line.run, *line.data, row_.shape)) {
        if (!owners.contains(bound.value) && panel_.bounds.size() < kMaxBounds) panel_.bounds.push_back(bound);
        if (!std::ranges::contains(owners[bound.value], line.owner)) owners[bound.value].push_back(line.owner);
      }
    }
    for (ChartBound& bound : panel_.bounds)
      if (!bound.label.empty() && owners[bound.value].size() < names.size())
        bound.label += " (" + joined(owners[bound.value]) + ")";
  }

  void add_band(ChartBand band, const std::vector<Mark>& times) {
    const auto known =
        std::ranges::find_if(panel_.bands, [&](const ChartBand& other) { return other.label == band.label; });
    for (const Mark& time : times)
      if (time.end > x_.low && time.begin < x_.high)
        (known != panel_.bands.end() ? *known : band)
            .periods.push_back({std::max(time.begin, x_.low), std::min(time.end, x_.high)});
    if (!band.label.empty() && !band.periods.empty()) panel_.bands.push_back(std::move(band));
  }

  // The end of the start-up that the line's figure leaves out, or 0.
  double start_up_of(const NamedLine& line) const {
    if (line.data->flow != nullptr) return line.data->flow->start_up_end;
    return row_.has_start_up ? start_up_end(*line.run, line.data->client) : 0;
  }

  void add_bands(const NamedLine& line) {
    const DataLine& data = *line.data;
    const double visible = (x_.high - x_.low) / 200, start_up = start_up_of(line);
    if (start_up > x_.low + visible) add_band({"start-up of the group", Hue::start_up}, {{0, start_up, false, ""}});
    const bool has_estimate = line.run->result["estimates"] && is_estimated(row_.shape);
    add_band({has_estimate ? "estimated" : "load left out", Hue::left_out}, left_out_periods(*line.run));
    if (shows_outcomes(row_, data))
      for (const FlowData::Outcome& outcome : data.flow->outcomes) {
        ChartBand band = outcome_band(outcome, row_.shape, is_narrow_);
        if (!band.label.empty() && !line.owner.empty()) band.label.insert(0, line.owner + ": ");
        add_band(std::move(band), outcome.times);
      }
    if (!row_.has_lag_gaps || data.secondary) return;
    for (const FlowData& flow : line.run->flows)
      for (const Mark& gap : flow.committed_lag_gaps)
        if (flow.name == data.client && !std::isnan(flow.peak_committed_lag) && gap.end > start_up + visible &&
            gap.end - gap.begin > visible)
          add_band({"committed lag unknown: " + gap.label}, {gap});
  }

  // The heading names the only quantity of a row.
  std::string name_of_line(const NamedLine& line) const {
    const DataLine& data = *line.data;
    bool has_quantities = row_.shape == Shape::rate || row_.shape == Shape::send_time || row_.shape == Shape::latency;
    for (const DataLine& other : row_.lines)
      has_quantities =
          has_quantities || (other.quantity != data.quantity && (line.owner.empty() || quantities_.size() > 1));
    if (!has_quantities) return line.owner;
    return line.owner.empty() ? data.quantity : line.owner + ", " + data.quantity;
  }

  void add_labels(const NamedLine& line, ChartLine& drawn) const {
    const DataLine& data = *line.data;
    const std::string name = name_of_line(line);
    const auto named = [&](const char* separator, const std::string& text) {
      return name.empty() ? text : name + separator + text;
    };
    const Points after_start_up = part_of_line(drawn.points, start_up_of(line), HUGE_VAL);
    const Curve::Point peak = peak_of(after_start_up);
    const char* const unit = data.is_time ? "s" : "";
    const FigureValue figure = data.value != nullptr ? *data.value : FigureValue{};
    const double height = data.is_time ? peak.y : std::round(peak.y);
    const std::string amount = (figure.is_estimate ? kEstimateMark : "") +
                               value_text(data.value != nullptr ? amount_of(figure) : height, unit);
    std::vector<LineLabel>& labels = drawn.labels;
    if (row_.shape == Shape::percentile) {
      for (const double rank : {kMedianRank, kP99Rank})
        for (const Curve::Point& point : part_of_line(drawn.points, rank, HUGE_VAL)) {
          const char* const mark = line.run->result["estimates"] ? kEstimateMark : "";
          labels.push_back({mark + value_text(point.y, unit), Curve::Point{rank, point.y}, true});
          break;
        }
      if (!name.empty()) labels.push_back({name});
    } else if (!data.high.empty() && !data.figure.empty()) {
      labels.push_back({named(": ", data.figure), peak});
    } else if (row_.shape == Shape::age) {
      add_age_labels(line, drawn);
    } else if (row_.shape == Shape::send_time) {
      add_latency_labels(line, name, drawn);
    } else if (data.role == Role::repeats && line.owner.empty()) {
      for (const Curve::Point& own : labelled_peaks(after_start_up, is_narrow_ ? 1 : 3))
        labels.push_back({value_text(std::round(own.y), "") + (own.x == peak.x ? " " + data.quantity : ""), own});
    } else if (row_.shape == Shape::waiting && line.owner.empty()) {
      labels.push_back({data.quantity == "lag" ? "lag " + amount : amount + " " + data.quantity, peak, false, figure});
      if (data.quantity == "in the producer") label_failed_sends(*line.run, *data.flow, drawn);
    } else if (row_.shape == Shape::total) {
      labels.push_back(
          {named(": ", amount), figure.figure == Figure::at_risk ? peak : end_of(drawn.points), false, figure});
    } else if (row_.shape == Shape::metric) {
      labels.push_back(metric_label(drawn.points, unit));
      labels.back().text = named(": ", labels.back().text);
    } else if (row_.shape == Shape::rate || row_.shape == Shape::offset || (data.is_time && data.secondary)) {
      if (!data.figure.empty()) labels.push_back({data.figure, largest_fall(drawn.points)});
      labels.push_back({name});
    } else {
      labels.push_back({named(", ", "peak " + amount), peak, false, figure});
    }
  }

  // Each clear peak of a single line has its height. The highest one is the summary's figure, unless records still
  // wait.
  void add_age_labels(const NamedLine& line, ChartLine& drawn) const {
    Points after_start_up = part_of_line(drawn.points, start_up_of(line), HUGE_VAL);
    // The start-up can end while the line falls from its peak. The point at that time is no peak.
    if (after_start_up.size() > 1 && after_start_up[0].x == start_up_of(line) &&
        after_start_up[0].y > after_start_up[1].y)
      after_start_up.erase(after_start_up.begin());
    const bool has_one = !line.owner.empty() || highest(after_start_up) < 1;  // the axis has at least a second
    for (const Curve::Point& peak : labelled_peaks(after_start_up, has_one ? 1 : is_narrow_ ? 2 : 4)) {
      const FigureValue* value = line.data->value;
      const bool is_figure = value != nullptr && std::abs(amount_of(*value) - peak.y) <= peak.y / 500;
      const bool is_open = !is_figure && peak.x >= line.run->last - 1e-3;
      const std::string amount = value_text(is_figure ? amount_of(*value) : peak.y, "s");
      const std::string text = is_open ? amount + " at the end" : line.owner.empty() ? amount : "peak " + amount;
      drawn.labels.push_back(
          {line.owner.empty() ? text : line.owner + ", " + text, peak, false, is_figure ? *value : FigureValue{}});
    }
  }

  // The summary's percentiles are those of all records, so a label stands where its line is closest to that value.
  void add_latency_labels(const NamedLine& line, const std::string& name, ChartLine& drawn) const {
    const DataLine& data = *line.data;
    if (data.value == nullptr) {
      drawn.labels.push_back({name});
    } else {
      const std::string amount =
          (data.value->is_estimate ? kEstimateMark : "") + value_text(amount_of(*data.value), "s");
      drawn.labels.push_back({is_narrow_ ? name + ": " + amount : name + " (whole run: " + amount + ")",
                              point_near(drawn.points, amount_of(*data.value)), false, *data.value});
    }
    if (data.flow == nullptr || data.role != Role::main || !line.owner.empty()) return;
    Points slowest = data.flow->latency_dots(FlowData::slowest_arrived, std::max(x_.low, start_up_of(line)), x_.high);
    std::erase_if(slowest, [](const Curve::Point& point) { return point.y == HUGE_VAL; });
    if (const Curve::Point peak = peak_of(slowest); peak.y > 0)
      drawn.labels.insert(drawn.labels.begin(), {"max " + value_text(peak.y, "s"), peak, true});
  }

  // The last value. A line that returns to its first value has its peak or its dip instead.
  static LineLabel metric_label(const Points& points, const char* unit) {
    const Curve::Point last = end_of(points);
    Curve::Point low = last, high = last;
    double first = std::nan("");
    for (const Curve::Point& point : points) {
      if (std::isnan(first)) first = point.y;
      low = point.y < low.y ? point : low;
      high = point.y > high.y ? point : high;
    }
    const double visible = (high.y - low.y) / 5;
    if (std::abs(last.y - first) > visible) return {value_text(last.y, unit) + " at the end", last};
    if (high.y > std::max(first, last.y) + visible) return {"peak " + value_text(high.y, unit), high};
    if (low.y < std::min(first, last.y) - visible) return {"lowest " + value_text(low.y, unit), low};
    return {value_text(last.y, unit), last};
  }

  const PlotRow& row_;
  const std::vector<NamedLine>& lines_;
  const Axis& x_;
  bool is_narrow_;
  std::map<std::string, std::size_t> quantities_;  // with their numbers
  ChartPanel panel_;
};

// A burst after an outage would flatten the other rates. So the axis ends at 2.5 times the upper quartile of a line,
// and a label gives the height of the burst.
double limit_bursts(std::vector<ChartPanel>& panels, double high) {
  double typical = 0;
  for (const ChartPanel& panel : panels)
    for (const ChartLine& line : panel.lines) {
      std::vector<double> rates;
      for (const Curve::Point& point : line.points)
        if (point.y > 0) rates.push_back(point.y);
      std::ranges::sort(rates);
      if (!rates.empty()) typical = std::max(typical, rates[rates.size() * 3 / 4]);
    }
  high = std::min(high, 2.5 * typical);
  for (ChartPanel& panel : panels)
    for (ChartLine& line : panel.lines)
      if (const Curve::Point peak = peak_of(line.points); peak.y > 1.15 * high)
        line.labels.push_back({"up to " + value_text(peak.y, "records/s"), Curve::Point{peak.x, high}});
  return high;
}

// A logarithmic axis has no place for 0, so it gets one below the lowest latency.
Axis logarithmic_axis(double lowest_positive, double high, bool has_zero, std::vector<ChartPanel>& panels) {
  constexpr double kLeastRatio = 6;
  if (high == 0) lowest_positive = high = 1e-3;
  // A label fits below the lowest line and above the highest one.
  const double ratio = high / lowest_positive, room = std::max(std::pow(ratio, 0.09), std::sqrt(kLeastRatio / ratio));
  Axis axis = latency_axis(lowest_positive / std::max(room, 1.25), high * std::max(room, 1.25));
  axis.low = lowest_positive / std::max(room, 1.25);
  axis.high = high * std::max(room, 1.25);
  std::erase_if(axis.ticks, [&](const Tick& tick) { return tick.at < axis.low || tick.at > axis.high; });
  if (!has_zero) return axis;
  const double zero = axis.low / 10;
  axis.ticks.insert(axis.ticks.begin(), {zero, "0"});
  axis.low = zero / 2;
  for (ChartPanel& panel : panels)
    for (ChartLine& line : panel.lines) {
      for (Points* points : {&line.points, &line.low, &line.high})
        for (Curve::Point& point : *points) point.y = point.y == 0 ? zero : point.y;
      for (LineLabel& label : line.labels)
        if (label.at && label.at->y == 0) label.at->y = zero;
    }
  return axis;
}

}  // namespace
}  // namespace chart_lines

ChartPanel chart_panel(const PlotRow& row, const std::vector<NamedLine>& lines, const Axis& x, bool is_narrow) {
  return chart_lines::PanelBuilder{row, lines, x, is_narrow}.build();
}

bool has_harm_bands(const PlotRow& row, const DataLine& line) {
  if (!chart_lines::shows_outcomes(row, line)) return false;
  for (const FlowData::Outcome& outcome : line.flow->outcomes)
    if (!chart_lines::outcome_band(outcome, row.shape).label.empty()) return true;
  return false;
}

Axis fit_value_axis(const PlotRow& row, std::vector<ChartPanel>& panels) {
  constexpr double kFarthestBound = 4;  // times the highest value; a higher one would flatten the lines
  double low = 0, lowest_positive = HUGE_VAL, high = 0;
  bool has_zero = false;
  const auto include = [&](double value) {
    low = std::fmin(low, value);
    high = std::fmax(high, value);
    if (value > 0) lowest_positive = std::min(lowest_positive, value);
    has_zero = has_zero || value == 0;
  };
  for (const ChartPanel& panel : panels)
    for (const ChartLine& line : panel.lines) {
      for (const Points* points : {&line.points, &line.low, &line.high})
        for (const Curve::Point& point : *points) include(point.y);
      for (const LineLabel& label : line.labels)
        if (label.has_dot && label.at) include(label.at->y);
    }
  if (row.shape == Shape::rate) high = chart_lines::limit_bursts(panels, high);
  // A usual latency and a lag of a few records are flat.
  high = std::max(high, row.shape == Shape::age ? 1.0 : row.shape == Shape::waiting ? 20 : 0);
  const bool is_logarithmic =
      row.shape == Shape::latency || row.shape == Shape::send_time || row.shape == Shape::percentile;
  const double farthest = is_logarithmic ? HUGE_VAL : kFarthestBound * high;
  for (const ChartPanel& panel : panels)
    for (const ChartBound& bound : panel.bounds)
      if (bound.value <= farthest) include(bound.value);
  if (is_logarithmic) return chart_lines::logarithmic_axis(lowest_positive, high, has_zero, panels);
  // A label fits above the peak.
  const bool is_time = !row.lines.empty() && row.lines.front().is_time;
  if (row.shape == Shape::waiting && panels.size() > 2) high *= 1.25;
  Axis axis = is_time ? duration_axis(std::max(high, -low) * 1.06) : count_axis(std::max(high, -low) * 1.13);
  for (std::size_t i = 1, count = axis.ticks.size(); count > 6 && i < axis.ticks.size(); ++i)
    axis.ticks.erase(axis.ticks.begin() + static_cast<std::ptrdiff_t>(i));
  for (const Tick& tick : std::vector<Tick>{axis.ticks})
    if (tick.at > 0 && -tick.at >= low * 1.1) axis.ticks.insert(axis.ticks.begin(), {-tick.at, "-" + tick.label});
  axis.low = low * 1.1 - axis.high / 60;  // a line at 0 stays clear of the frame
  return axis;
}

}  // namespace kafkasim::sim
