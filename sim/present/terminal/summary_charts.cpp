// Draws the end-to-end latency, or else the committed lag, as one row of characters for each variant, with the faults
// below.
#include <algorithm>
#include <array>
#include <tuple>

#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/style.hpp"
#include "sim/present/terminal/summary_text.hpp"
#include "sim/record/recorder/flow/flow.hpp"
#include "sim/record/result/incident.hpp"

namespace kafkasim::sim {
namespace {

class TextCharts {
 public:
  TextCharts(const std::vector<Result>& variants, const TextOptions& options)
      : variants_{variants}, options_{options}, style_{options.coloured} {
    for (const Result& result : variants) {
      left_ = std::max(left_, std::min<std::size_t>(width(result.variant), 20));
      end_ = std::max(end_, result.simulated);
    }
    cells_ = std::min<std::size_t>(60, options.columns - std::min(options.columns - 8, left_ + 18));
  }

  // Draws the worst group, on one linear scale for all variants.
  std::string chart(bool is_latency) const {
    std::string group;
    std::pair<std::int64_t, std::int64_t> worst{0, 0};
    for (const Result& result : variants_)
      for (const auto& [name, figures] : result.delivery)
        if (const Flow* flow = flow_of(result, name); flow != nullptr && is_long_enough(*flow, is_latency))
          if (const std::pair rank{is_latency ? flow->harmed : 0, peak(result, name, is_latency)}; rank > worst)
            std::tie(group, worst) = std::pair{name, rank};
    std::int64_t top = 0;
    for (const Result& result : variants_) top = std::max(top, peak(result, group, is_latency));
    if (top == 0) return "";
    Message title{is_latency ? "summary.chart.latency" : "summary.chart.lag",
                  {{"group", group}, {"top", is_latency ? short_duration(Duration{top}) : grouped(top)}}};
    std::string text;
    bool is_clipped = false, has_undelivered = false;
    for (const Result& result : variants_) {
      const std::vector<std::int64_t> values = cell_values(result, group, is_latency);
      for (const std::int64_t value : values)
        if (value > top) (value == kNeverArrives.count() ? has_undelivered : is_clipped) = true;
      text += row(result.variant, style_(Colour::cyan, bars(values, top)));
    }
    if (is_clipped) title = {"summary.after-start-up", {{"what", title}}};
    if (has_undelivered) title = {"summary.chart.never", {{"what", title}}};
    std::string heading;
    for (const std::string& line : wrap(title.text(), options_.columns - 2)) heading += "  " + line + "\n";
    return heading + text;
  }

  // The time axis, with a mark for each fault that begins or ends.
  std::string axis() const {
    std::string marks(cells_, '-');
    for (const Result& result : variants_)
      for (const StoryLine& line : result.story)
        if (line.kind == StoryKind::fault) marks[cell_of(line.at)] = '^';
    const bool faults = marks.find('^') != std::string::npos;
    return row(faults ? say("summary.chart.faults") : "", marks + " " + style_(Colour::dim, short_duration(end_)));
  }

 private:
  std::size_t cell_of(Instant at) const {
    const double share =
        static_cast<double>((at - kStart).count()) / static_cast<double>(std::max<std::int64_t>(1, end_.count()));
    return std::min(cells_ - 1, static_cast<std::size_t>(share * static_cast<double>(cells_)));
  }

  static const Flow* flow_of(const Result& result, const std::string& group) {
    if (!result.flows) return nullptr;
    for (const Flow& flow : result.flows->clients)
      if (flow.is_group && flow.name == group) return &flow;
    return nullptr;
  }

  static bool is_long_enough(const Flow& flow, bool is_latency) {
    constexpr std::ptrdiff_t kMinSamples = 10;
    const auto has_lag = [](std::int64_t lag) { return lag > 0; };
    return (is_latency ? std::ssize(flow.latency) : std::count_if(flow.lag.begin(), flow.lag.end(), has_lag)) >=
           kMinSamples;
  }

  // The figure of the table.
  static std::int64_t peak(const Result& result, const std::string& group, bool is_latency) {
    const StartUpFigures* figures = find_figures(result.start_ups, group);
    return figures == nullptr ? 0 : is_latency ? figures->latency.max.count() : figures->max_lag.value_or(0);
  }

  // A cell has the highest value of its time, or -1.
  std::vector<std::int64_t> cell_values(const Result& result, const std::string& group, bool is_latency) const {
    std::vector<std::int64_t> values(cells_, -1);
    const Flow* flow = flow_of(result, group);
    if (flow == nullptr) return values;
    if (is_latency) {
      for (const LatencyRow& sent : flow->latency)
        for (std::size_t cell = cell_of(sent.from); cell <= cell_of(sent.to - 1ns); ++cell)
          values[cell] = std::max<std::int64_t>(values[cell], sent.max.count());
      return values;
    }
    auto gap = flow->lag_gaps.begin();
    for (std::size_t i = 0; i < flow->lag.size(); ++i) {
      const Instant at = result.flows->sample_times[i];
      while (gap != flow->lag_gaps.end() && gap->to < at) ++gap;
      if (gap != flow->lag_gaps.end() && at > gap->from) continue;
      const std::size_t last = cell_of(at), next = i == 0 ? 0 : cell_of(result.flows->sample_times[i - 1]) + 1;
      for (std::size_t cell = std::min(next, last); cell <= last; ++cell)
        values[cell] = std::max(values[cell], flow->lag[i]);
    }
    return values;
  }

  std::string bars(const std::vector<std::int64_t>& values, std::int64_t top) const {
    static constexpr std::array kBlocks = {"\u2581", "\u2582", "\u2583", "\u2584",
                                           "\u2585", "\u2586", "\u2587", "\u2588"};
    static constexpr std::array kPlain = {"_", ".", ":", "-", "=", "+", "*", "#"};
    std::string text;
    for (const std::int64_t value : values) {
      const auto level = static_cast<std::size_t>((std::clamp<std::int64_t>(value, 0, top) * 7 + top / 2) / top);
      text += value < 0 ? " " : value == kNeverArrives.count() ? "x" : (options_.unicode ? kBlocks : kPlain)[level];
    }
    return text;
  }

  std::string row(const std::string& label, const std::string& content) const {
    return "    " + pad_right(cut_start(label, left_), left_) + "  " + content + "\n";
  }

  const std::vector<Result>& variants_;
  const TextOptions& options_;
  Style style_;
  std::size_t left_ = 6, cells_ = 0;
  Duration end_{};
};

}  // namespace

std::string charts_text(const std::vector<Result>& variants, const TextOptions& options) {
  constexpr std::size_t kMaxVariants = 4;
  if (variants.size() > kMaxVariants || std::none_of(variants.begin(), variants.end(), has_incident)) return "";
  const TextCharts charts{variants, options};
  std::string text = charts.chart(true);
  if (text.empty()) text = charts.chart(false);
  return text.empty() ? text : text + charts.axis();
}

}  // namespace kafkasim::sim
