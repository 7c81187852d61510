#include "sim/present/plot/slide.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/present/plot/chart/chart_builder.hpp"
#include "sim/present/plot/chart/header.hpp"
#include "sim/present/plot/draw/chart_slide.hpp"
#include "sim/present/plot/other_harm.hpp"
#include "sim/present/plot/pictures/first_problem.hpp"
#include "sim/present/plot/seed_bands.hpp"
#include "sim/scenario/model/plot_names.hpp"

namespace kafkasim::sim {
namespace {

using WholeSlide = std::optional<Slide> (*)(const std::vector<RunData>&, const SlideOptions&);
constexpr std::pair<std::string_view, WholeSlide> kWholeSlides[] = {
    {"values", values_slide}, {"ownership", ownership_slide},       {"ordering", ordering_slide},
    {"pauses", pauses_slide}, {"availability", availability_slide}, {"latency-split", latency_split_slide}};

void check_clients(const std::vector<RunData>& runs, const SlideOptions& options) {
  std::vector<std::string> known;
  for (const RunData& run : runs)
    for (std::size_t i = 1; i < run.records.names.size(); ++i)
      if (std::string name = run.records.names[i].substr(0, run.records.names[i].find(' '));
          !std::ranges::contains(known, name))
        known.push_back(std::move(name));
  for (const std::string& client : options.clients) {
    const SlideOptions chosen{.clients = {client}};
    if (std::ranges::any_of(known, [&](const std::string& name) { return chosen.includes(name); })) continue;
    throw OutputError{"--client: there is no client '" + client + "'; the clients are: " + joined(known, ", ")};
  }
}

std::string scenario_title(const std::vector<RunData>& runs) {
  const RunData& first = runs.front();
  if (runs.size() == 1) return first.scenario + (first.variant.empty() ? "" : " [" + first.variant + "]");
  const bool same_scenario =
      std::ranges::all_of(runs, [&](const RunData& run) { return run.scenario == first.scenario; });
  return same_scenario ? first.scenario : std::to_string(runs.size()) + " runs side by side";
}

std::optional<Slide> with_other_harm(std::optional<Slide> slide, const std::vector<RunData>& runs,
                                     const SlideOptions& options) {
  if (slide) slide->captions = other_harm(runs, options, slide->panels);
  return slide;
}

// Each variant needs a column for the panel of its problem.
Slide default_picture(std::vector<PlotRow> rows, const std::vector<RunData>& runs, SlideOptions options) {
  const bool has_only_flows = rows.back().lines.front().flow != nullptr;
  const ProblemPanel problem = has_only_flows ? problem_panel_of(runs, options) : ProblemPanel::none;
  if (problem != ProblemPanel::none && runs.size() > 1) options.layout = SlideOptions::Layout::columns;
  Arrangement arrangement = arrange(std::move(rows), runs, options);
  for (RunData& subject : arrangement.subjects) subject.has_pause_panel = problem == ProblemPanel::pauses;
  Chart chart = chart_of(arrangement, runs, options);
  if (problem == ProblemPanel::order) {  // that panel has its own figures
    chart.captions.clear();
    for (ChartColumn& column : chart.columns) column.figures.clear();
  }
  Slide slide = slide_of(chart, empty_slide(runs, options), problem_row(problem, arrangement.subjects, options));
  if (!slide.panels.back().y) slide.subheading = faults_in_words(runs);
  return slide;
}

// Many runs are compared by their totals, unless they can share their panels.
Slide default_slide(const std::vector<RunData>& runs, const SlideOptions& options) {
  std::vector<PlotRow> rows = default_rows(runs, options);
  const bool has_choice = options.from || options.to || !options.clients.empty();
  const bool are_many = runs.size() > (!rows.empty() && can_share_panels(rows) ? kMaxSharedLines : kMaxChartColumns);
  std::optional<Slide> slide;
  if (are_many && !has_several_seeds(runs) && !has_choice && options.layout == SlideOptions::Layout::automatic)
    slide = bars_slide(runs, options);
  if (!slide && !rows.empty()) return default_picture(std::move(rows), runs, options);
  if (!slide && has_choice) throw OutputError{"no chosen client sent or consumed a record in this time"};
  if (!slide) slide = values_slide(runs, options);
  if (!slide) slide = availability_slide(runs, options);
  if (!slide) slide.emplace(empty_slide(runs, options)).panels.push_back({.caption = "No records"});
  return with_other_harm(std::move(slide), runs, options).value_or(Slide{});
}

}  // namespace

bool SlideOptions::includes(const std::string& client) const {
  return clients.empty() || std::ranges::any_of(clients, [&](const std::string& chosen) {
           return client == chosen || client.starts_with(chosen + "/");
         });
}

bool SlideOptions::includes_instance_of(const std::string& client) const {
  for (const std::string& chosen : clients)
    if (chosen.starts_with(client + "/")) return true;
  return includes(client);
}

void check_slide_options(const SlideOptions& options) {
  if (options.to && *options.to < options.from.value_or(0) + 1e-5)
    throw OutputError{"--to must be later than the start of the time axis"};
  for (const std::string& name : options.plots) {
    const PlotName* plot = find_plot(name);
    if (plot == nullptr && name != "overview" && name != kMetricPlots)
      throw OutputError{"--plot: there is no plot '" + name + "'; kafkasim plot --help lists them"};
    if ((plot != nullptr ? plot->alone : name == "overview") && options.plots.size() > 1)
      throw OutputError{"--plot: '" + name + "' fills the whole picture; draw the others into another file"};
    if (plot != nullptr && !plot->over_time && (options.from || options.to))
      throw OutputError{"--plot: '" + name + "' has no time axis; leave out --from and --to"};
    if (name == "values" && !options.clients.empty())
      throw OutputError{"--plot: 'values' draws the lines of `show`; leave out --client"};
  }
}

std::optional<Slide> named_chart(const std::vector<RunData>& runs, const SlideOptions& options) {
  if (options.plots.empty()) return std::nullopt;
  for (const auto& [whole, slide] : kWholeSlides)
    if (options.plots.front() == whole) return with_other_harm(slide(runs, options), runs, options);
  const std::optional<Chart> chart = chart_of_plot(runs, options);
  return chart ? std::optional{slide_of(*chart, empty_slide(runs, options))} : std::nullopt;
}

Slide slide_chart(const std::vector<RunData>& runs, SlideOptions options) {
  check_clients(runs, options);
  std::erase(options.plots, "overview");
  if (!options.plots.empty()) {
    if (std::optional<Slide> slide = named_chart(runs, options)) return std::move(*slide);
    const auto has_no_data = [&](const std::string& name) { return rows_of(name, runs, options).empty(); };
    throw OutputError{"the plot '" + *std::ranges::find_if(options.plots, has_no_data) +
                      "' has no data in this run; choose another plot, client or time range"};
  }
  // The scenario's plots apply unless the options ask for something that they cannot show.
  if (const std::vector<std::string>& own = runs.front().plots; std::ranges::all_of(own, [&](const std::string& name) {
        if (name == kMetricPlots) return options.clients.empty();
        const PlotName* plot = find_plot(name);
        return plot != nullptr && (plot->over_time || !(options.from || options.to)) &&
               (name != "values" || options.clients.empty());
      }))
    options.plots = own;
  std::optional<Slide> slide = named_chart(runs, options);
  options.plots.clear();
  return slide ? std::move(*slide) : default_slide(runs, options);
}

std::string name_of(std::span<const RunData> runs, const RunData& run) {
  if (runs.size() == 1 || !run.label.empty()) return run.label;
  std::set<std::string> scenarios, variants;
  for (const RunData& other : runs) {
    scenarios.insert(other.scenario);
    variants.insert(other.variant);
  }
  // Prefers the variant's or the scenario's name if it is unique.
  if (scenarios.size() == 1 && variants.size() == runs.size()) return run.variant;
  if (scenarios.size() == runs.size()) return run.scenario;
  return run.folder;
}

std::string heading_of(const std::vector<RunData>& runs, const SlideOptions& options) {
  constexpr std::size_t kFewestSamples = 10;  // with fewer, the lines would show changes at wrong times
  for (const RunData& run : runs)
    if (run.result["verdict"].string() == "partial" && run.throughput.rows.size() < kFewestSamples)
      throw OutputError{
          "the run stopped too early for a plot, because its samples are spread over the planned duration; for "
          "new samples, name the whole result directory, with --from 0s -o FILE.png"};
  // It comes first, because a long heading loses its end.
  std::string caveat;
  for (const RunData& run : runs)
    if (const std::string own = run.result["caveat"].string(); !own.empty())
      caveat = caveat.empty() || caveat == own ? own : own.substr(0, own.find(':'));  // without the runs' own times
  return (caveat.empty() ? "" : "(" + caveat + ") ") + (options.title.empty() ? scenario_title(runs) : options.title);
}

Slide empty_slide(const std::vector<RunData>& runs, const SlideOptions& options) {
  Slide chart;
  chart.heading = heading_of(runs, options);
  chart.has_fixed_shape = true;
  chart.shape = options.height / options.width * 16 / 9;
  chart.scale = options.width / 1920;
  chart.zoom = 0.9 * std::min(1.0, chart.shape);
  return chart;
}

// A run may go on for minutes after its traffic, until it has settled. The default axis leaves that time out.
Axis time_axis_of(const std::vector<RunData>& runs, const SlideOptions& options, double last_change, double least) {
  constexpr double kRoom = 1.12, kFarthestRepair = 3;  // times the last change
  const bool is_whole = last_change == 0 && least == 0;
  double end = 0;
  for (const RunData& run : runs) {
    end = std::max(end, run.last);
    last_change = std::max(last_change, last_header_time(run));
  }
  const double farthest = kFarthestRepair * last_change;
  for (const RunData& run : runs)
    for (const Mark& mark : run.marks)
      if (mark.end < std::min(run.last, farthest)) last_change = std::max(last_change, mark.end);
  const double from = options.from.value_or(0);
  if (from >= end) throw OutputError{"--from must be before the end of the run at " + short_seconds(end)};
  return time_axis(
      from, options.to.value_or(options.from || is_whole ? end : std::min(end, std::max(last_change * kRoom, least))));
}

}  // namespace kafkasim::sim
