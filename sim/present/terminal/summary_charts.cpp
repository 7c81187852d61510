// Draws consumer lag and end-to-end latency as one row of characters for each variant, with the faults below.
#include <algorithm>
#include <array>
#include <cmath>

#include "sim/common/text/csv.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/style.hpp"
#include "sim/present/terminal/summary_text.hpp"
#include "sim/record/result/start_up.hpp"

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

  // Draws the group with the highest peak, on one linear scale for all variants.
  std::string chart(std::string Result::* series, const std::string& suffix, bool is_time) const {
    constexpr std::size_t kMinSamples = 10;
    std::vector<Csv> tables;
    std::string group;
    double top = 0;
    double top_of_start_up = 0;
    for (const Result& result : variants_) {
      const Csv& table = tables.emplace_back(parse_csv(result.*series));
      for (const auto& [name, figures] : result.delivery) {
        const std::size_t column = table.column(name + suffix);
        std::size_t samples = 0;
        double peak = 0;
        const double from = static_cast<double>(nanoseconds(after_start_up(result, name) - kStart)) / 1e9;
        for (std::size_t row = 0; row < table.rows.size(); ++row) {
          samples += table.number(row, column) > 0 ? 1 : 0;
          double& highest = (row == 0 ? 0 : table.number(row - 1, 0)) < from ? top_of_start_up : peak;
          highest = std::fmax(highest, table.number(row, column));
        }
        if (samples < kMinSamples || peak <= top) continue;
        group = name;
        top = peak;
      }
    }
    if (group.empty()) return "";
    const std::string limit = is_time ? short_duration(Duration{std::llround(top * 1e6)}) : grouped(std::llround(top));
    const Message scale{is_time ? "summary.chart.latency" : "summary.chart.lag", {{"group", group}, {"top", limit}}};
    const std::string title = top_of_start_up > top ? say("summary.after-start-up", {{"what", scale}}) : scale.text();
    std::string text = "  " + cut_short(title, options_.columns - 2) + "\n";
    for (std::size_t i = 0; i < tables.size(); ++i)
      text += row(variants_[i].variant, style_(Colour::cyan, bars(tables[i], group + suffix, top)));
    return text;
  }

  // The time axis, with a mark for each fault that begins or ends.
  std::string axis() const {
    std::string marks(cells_, '-');
    for (const Result& result : variants_)
      for (const StoryLine& line : result.story)
        if (line.kind == StoryKind::fault) marks[cell_of(static_cast<double>((line.at - kStart).count()))] = '^';
    const bool faults = marks.find('^') != std::string::npos;
    return row(faults ? say("summary.chart.faults") : "", marks + " " + style_(Colour::dim, short_duration(end_)));
  }

 private:
  std::size_t cell_of(double nanoseconds) const {
    const double share = nanoseconds / static_cast<double>(std::max<std::int64_t>(1, end_.count()));
    return std::min(cells_ - 1, static_cast<std::size_t>(share * static_cast<double>(cells_)));
  }

  // A cell shows the highest sample of its time, and is blank without one.
  std::string bars(const Csv& table, const std::string& name, double top) const {
    static constexpr std::array kBlocks = {"\u2581", "\u2582", "\u2583", "\u2584",
                                           "\u2585", "\u2586", "\u2587", "\u2588"};
    static constexpr std::array kPlain = {"_", ".", ":", "-", "=", "+", "*", "#"};
    std::vector<double> values(cells_, std::nan(""));
    const std::size_t column = table.column(name);
    for (std::size_t i = 0; i < table.rows.size(); ++i) {
      double& value = values[cell_of(table.number(i, 0) * 1e9)];
      value = std::fmax(value, table.number(i, column));
    }
    std::string text;
    for (const double value : values) {
      const auto level = static_cast<std::size_t>(std::lround(std::fmin(1, std::fmax(0, value / top)) * 7));
      text += std::isnan(value) ? " " : (options_.unicode ? kBlocks : kPlain)[level];
    }
    return text;
  }

  std::string row(const std::string& label, const std::string& content) const {
    return "    " + pad_right(cut_short(label, left_), left_) + "  " + content + "\n";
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
  if (variants.size() > kMaxVariants) return "";
  const TextCharts charts{variants, options};
  const std::string text =
      charts.chart(&Result::lag_series, "", false) + charts.chart(&Result::end_to_end_series, " p99_ms", true);
  return text.empty() ? text : text + charts.axis();
}

}  // namespace kafkasim::sim
