// The plot `ownership`: a block of partitions for each run and group, with the number, the longest and the sum of its
// pauses.
#include <algorithm>
#include <cmath>

#include "sim/present/plot/chart/header.hpp"
#include "sim/present/plot/draw/header_strips.hpp"
#include "sim/present/plot/key_metrics.hpp"
#include "sim/present/plot/pictures/pause_panel.hpp"
#include "sim/present/plot/slide.hpp"

namespace kafkasim::sim {
namespace ownership {
namespace {

constexpr std::size_t kMaxBlocks = 6;
constexpr double kLinesPerEm = 0.85, kLargeWidth = 1.15 / kLinesPerEm;  // of the labels, and of large ones
constexpr double kLongestTitle = 13, kSumWidth = 16.5;                  // ems
constexpr double kLowestBlock = 4.9, kHighestRow = 4, kBlockGap = 0.5, kAxisHeight = 1.7;  // lines

struct Block {
  std::size_t run = 0;
  JsonValue chart;
  std::vector<std::string> titles{};  // the run and the group, as far as they tell the blocks apart

  double sum() const { return std::fmax(0, number_of(chart["sum_s"])); }
  double rows() const { return std::min(12.0, static_cast<double>(chart["rows"].elements().size())); }
};

std::vector<Block> worst_blocks(const std::vector<RunData>& runs, const SlideOptions& options, Slide& chart) {
  std::vector<Block> blocks, shown;
  std::vector<double> sums;
  bool has_groups = false;
  for (std::size_t r = 0; r < runs.size(); ++r) {
    has_groups = has_groups || pause_charts(runs[r], {}).size() > 1;
    for (const JsonValue& group : pause_charts(runs[r], options))
      sums.push_back(blocks.emplace_back(Block{r, group}).sum());
  }
  for (const std::size_t i : worst_indices(sums, kMaxBlocks)) {
    Block& block = shown.emplace_back(blocks[i]);
    if (runs.size() > 1) block.titles.push_back(name_of(runs, runs[block.run]));
    if (runs.size() == 1 || has_groups) block.titles.push_back(runs[block.run].label_of(block.chart["group"].string()));
    if (const std::string note = block.chart["note"].string(); !chart.remark.contains(note))
      chart.remark += (chart.remark.empty() ? "" : "; ") + note;
  }
  leave_out(shown.size(), blocks.size(), "the worst ", has_groups ? "groups" : "runs",
            has_groups ? "--client" : "--variant", chart);
  return shown;
}

// From the last timeline entry before the first pause to the end of the last pause, with a margin.
Axis pause_axis(const std::vector<Block>& blocks, const std::vector<RunData>& runs, const Axis& whole) {
  double first = HUGE_VAL, last = 0, end = 0;
  for (const Block& block : blocks) {
    const double begin = number_of(block.chart["first_s"]);
    double cause = begin;
    for (const Mark& mark : runs[block.run].marks) cause = mark.begin <= begin + 1e-3 ? mark.begin : cause;
    first = std::fmin(first, cause);
    last = std::fmax(last, number_of(block.chart["last_s"]));
    end = std::max(end, runs[block.run].last);
    // A group that forms late in one run must not have an empty block there.
    for (const JsonValue& row : block.chart["rows"].elements())
      if (const std::vector<JsonValue> owners = row["owners"].elements();
          !owners.empty() && !owners[0].elements().empty())
        last = std::fmax(last, number_of(owners[0].elements()[0]));
  }
  if (!(first < last)) return whole;
  const double margin = std::max(0.12 * (last - first), 0.05);
  return time_axis(std::max(0.0, first - margin), std::min(last + margin, std::max(end, last)));
}

Panel axis_panel(const Axis& x, double em) {
  Panel panel{.rows = {{0, ""}}, .height = kAxisHeight, .framed = false, .attached = true};
  panel.curves.push_back({Stroke::hairline, Palette::dark_grey, {{x.low, 0.1}, {x.high, 0.1}}});
  double free = -HUGE_VAL;
  for (const Tick& tick : x.ticks) {
    panel.curves.push_back({Stroke::hairline, Palette::dark_grey, {{tick.at, 0.1}, {tick.at, 0.4}}});
    const double half = text_width(tick.label) * em / 2;
    if (tick.at - half < free) continue;
    panel.labels.push_back({tick.at - half, 1.1, tick.label});
    free = tick.at + half + em;
  }
  return panel;
}

// `left` is the position of the texts, and `scale` has the time axis.
void add_block_figures(const Block& block, double bar_per_second, double left, PanelScale scale, Panel& panel) {
  double y = 0.6;
  for (const std::string& title : block.titles) {
    const bool is_first = y < 1;
    panel.labels.push_back({left, y, elide_middle(title, kLongestTitle / (is_first ? kLargeWidth : 1.15)),
                            Palette::black, is_first ? TextLabel::Style::large : TextLabel::Style::bold});
    y += 1.25;
  }
  for (const char* figure : {"count", "longest"}) {
    panel.labels.push_back({left, y, block.chart[figure].string()});
    y += 1.1;
  }
  if (y < panel.height && number_of(block.chart["pauses"]) > 0)
    panel.labels.push_back({left, y, block.chart["partitions"].string(), Palette::dark_grey});
  const std::vector<std::string> costs = block.chart["costs"].strings();
  const double start = scale.x.high + 1.5 * scale.em,
               middle = (panel.height - 1.1 * static_cast<double>(costs.size())) / 2;
  for (std::size_t i = 0; i < costs.size(); ++i)
    panel.labels.push_back({start, middle + 1.35 + 1.1 * static_cast<double>(i), costs[i], Palette::dark_grey});
  const double length = bar_per_second * block.sum();
  if (length > 0) panel.boxes.push_back({start, start + length, middle + 0.7, middle - 0.7, Palette::dark_grey});
  panel.labels.push_back(
      {start + length + scale.em / 2, middle, block.chart["sum"].string(), Palette::black, TextLabel::Style::large});
}

}  // namespace
}  // namespace ownership

std::optional<Slide> ownership_slide(const std::vector<RunData>& runs, const SlideOptions& options) {
  using namespace ownership;
  Slide chart = empty_slide(runs, options);
  chart.x = time_axis_of(runs, options, 0);
  const std::vector<Block> blocks = worst_blocks(runs, options, chart);
  if (blocks.empty()) return std::nullopt;
  const Axis x = options.from || options.to ? chart.x : pause_axis(blocks, runs, chart.x);
  double titles = 0, names = 0, largest_sum = 1e-9, sums = 0, rows = 0;
  std::vector<double> is_drawn(runs.size());
  for (const Block& block : blocks) {
    titles =
        std::max({titles, text_width(block.chart["longest"].string()), text_width(block.chart["partitions"].string()),
                  kLargeWidth * text_width(block.titles.front()), 1.15 * text_width(block.titles.back())});
    names = std::max(names, pause_name_width(block.chart));
    largest_sum = std::max(largest_sum, block.sum());
    sums = std::max(sums, kLargeWidth * text_width(block.chart["sum"].string()));
    rows += block.rows();
    is_drawn[block.run] = 1;
  }
  if (rows <= 18) chart.zoom *= 1.12;
  const double margin = std::min(titles, kLongestTitle) + names + 1.8;
  chart.left = 1 + margin * kLinesPerEm;
  // The panels reach beyond the time axis, and have the sums there.
  const double width = label_width(chart) - kSumWidth + 1.5, em = (x.high - x.low) / width;
  chart.x = {x.low, x.low + label_width(chart) * em, false, {}};
  const std::vector<RunData> drawn =
      worst_runs(runs, is_drawn, static_cast<std::size_t>(std::ranges::count(is_drawn, 1)));
  // Several runs leave no space for their causes, and their pauses have labels.
  std::vector<ChartColumn> header = headers_of(drawn, true, x, options);
  if (drawn.size() > 1) header.front().causes.clear();
  for (HeaderItem& item : header.front().faults)
    for (TimeBar& bar : item.bars) bar.colour = Palette::mid_grey;  // the runs have no colours here
  const std::vector<Panel> strips = header_strips(header, x, width);
  Panel strip{.rows = {{0, ""}}, .framed = false};
  if (!strips.empty()) strip = strips.front();
  strip.height = std::max(strip.height, 1.3);
  strip.labels.push_back(
      {x.high + 2.2 * em, strip.height - 0.6, "Partition pauses, sum", Palette::black, TextLabel::Style::bold});
  Panel sample{.height = 24.0 / static_cast<double>(blocks.size())};
  for (const Block& block : blocks) draw_pause_rows(block.chart, {x, em}, x.high, false, sample, chart.legend);
  chart.panels = {strip, axis_panel(x, em)};
  constexpr double kCaptions = 1.5;  // lines
  const double spare = spare_lines(chart) - kCaptions - 2 * kBlockGap * static_cast<double>(blocks.size());
  for (const Block& block : blocks) {
    Panel panel{.rows = {{0, ""}}, .framed = false};
    panel.height = std::max(
        kLowestBlock, block.rows() * std::min(spare / rows, rows <= 12 && blocks.size() == 1 ? spare : kHighestRow));
    draw_pause_rows(block.chart, {x, em}, runs[block.run].last, true, panel, chart.legend);
    const ChartColumn own{.faults = headers_of({&runs[block.run], 1}, true, x, options).front().faults};
    for (const double at : header_times(own, x, width))
      panel.guides.push_back({Stroke::hairline, Palette::mid_grey, {{at, 0}, {at, panel.height}}});
    add_block_figures(block, std::max(2.0, kSumWidth - 1.5 - sums) * em / largest_sum, x.low - margin * em, {x, em},
                      panel);
    if (&block != blocks.data())
      chart.panels.insert(chart.panels.end() - 1,
                          Panel{.rows = {{0, ""}}, .height = 0.3, .framed = false, .attached = true});
    chart.panels.insert(chart.panels.end() - 1, std::move(panel));
  }
  return chart;
}

}  // namespace kafkasim::sim
