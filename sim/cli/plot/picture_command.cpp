// `kafkasim plot`: one picture of a scenario, or with -o of a result directory.
#include <algorithm>
#include <charconv>
#include <cmath>
#include <filesystem>

#include "sim/cli/command_line.hpp"
#include "sim/cli/plot/picture_file.hpp"
#include "sim/cli/saved_run.hpp"
#include "sim/cli/temporary_result.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/course/lessons/installed_files.hpp"
#include "sim/experiments/sweepplot/sweep_pictures.hpp"
#include "sim/present/files/run_folders.hpp"
#include "sim/present/files/test_verdict.hpp"
#include "sim/present/plot/integrity_warnings.hpp"
#include "sim/present/plot/slide.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/model/plot_names.hpp"
#include "sim/scenario/reader/varied_values.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

std::optional<double> seconds_option(const std::string& name, const std::string& text) {
  if (text.empty()) return std::nullopt;
  const auto time = read_duration(text);
  if (!time) throw OutputError{name + ": '" + text + "' is not a time; write it as 8s or 2min"};
  return static_cast<double>(time->count()) / 1e9;
}

SlideOptions slide_options(const PlotOptions& options) {
  SlideOptions slide{.plots = options.plots,
                     .clients = options.clients,
                     .from = seconds_option("--from", options.from),
                     .to = seconds_option("--to", options.to),
                     .title = options.title};
  if (!options.metrics.empty()) slide.plots.emplace_back(kMetricPlots);
  if (options.layout == "overlay")
    slide.layout = SlideOptions::Layout::overlay;
  else if (options.layout == "columns")
    slide.layout = SlideOptions::Layout::columns;
  else if (!options.layout.empty())
    throw OutputError{"--layout: there is no layout '" + options.layout + "'; write overlay or columns"};
  check_slide_options(slide);
  if (options.size.empty()) return slide;
  int width = 0, height = 0;
  const char* const end = options.size.data() + options.size.size();
  const char* const cross = std::from_chars(options.size.data(), end, width).ptr;
  const bool whole = cross != end && *cross == 'x' && std::from_chars(cross + 1, end, height).ptr == end;
  if (!whole || width < 320 || width > 8000 || height < width / 3 || height > width * 2)
    throw OutputError{
        "--size: write it as 1600x900, with a width from 320 to 8000 and a height from a third of the "
        "width to twice the width"};
  slide.width = width;
  slide.height = height;
  return slide;
}

// Runs the scenario, or repeats the run of a result directory, and records what the picture needs.
int record_runs(const PlotOptions& options, const SlideOptions& slide, const PictureFile& picture,
                const TemporaryResult& result, const Terminal& terminal) {
  const auto instant = [](double seconds) { return kStart + Duration{std::llround(seconds * 1e9)}; };
  RunOptions run;
  run.files = {options.source};
  run.variants = options.variants;
  run.overrides = options.overrides;
  run.seed = options.seed;
  run.focus = options.focus;
  run.curves = options.metrics;
  run.recording.page = false;
  if (slide.from || slide.to) {
    run.recording.from = instant(slide.from.value_or(0));
    run.recording.to = slide.to ? instant(*slide.to) : kNever;
  }
  run.after_load = [&picture] { picture.check(); };
  return result.record(run, "picture", terminal);
}

std::vector<RunData> chosen_runs(const fs::path& directory, const std::vector<std::string>& variants,
                                 const Terminal& terminal) {
  std::vector<RunData> runs;
  std::vector<std::string> known;
  for (const std::string& folder : run_folders(directory)) {
    for (const std::string& damage : integrity_warnings(directory / folder))
      terminal.err << printable_line(damage) << "\n";
    RunData run = read_run(directory, folder);
    if (!known.empty() || !run.variant.empty()) known.push_back(run.variant);
    if (variants.empty() ||
        std::ranges::any_of(variants, [&](const auto& name) { return selects_variant(name, run.variant); }))
      runs.push_back(std::move(run));
  }
  for (const std::string& variant : variants)
    if (std::ranges::none_of(runs, [&](const RunData& run) { return selects_variant(variant, run.variant); }))
      throw OutputError{"--variant: the result has no variant '" + variant + "'; it has " +
                        (known.empty() ? "none" : joined(known, ", "))};
  if (runs.empty())
    throw OutputError{directory.string() + ": contains no result to plot (write one with kafkasim run FILE --out DIR)"};
  return runs;
}

// Names the plots that show a latency of --metric for each interval.
void suggest_latency_plots(const PlotOptions& options, const Terminal& terminal) {
  for (const auto& [call, plot] :
       {std::pair{"latency(", "latency"}, {"end_to_end(", "end-to-end"}, {"first_delivery(", "end-to-end"}}) {
    bool is_used = false;
    for (const std::string& metric : options.metrics)
      if (const std::size_t at = metric.rfind(call); at != std::string::npos)
        is_used = is_used || at == 0 || metric[at - 1] != '_';
    if (is_used && !std::ranges::contains(options.plots, plot))
      terminal.err << "kafkasim: " << call << ") is cumulative; for each interval, use --plot " << plot << "\n";
  }
}

}  // namespace

int picture_command(const PlotOptions& given, const Terminal& terminal) {
  PlotOptions options = given;
  if (const std::optional<TestVerdict> verdict = read_test_verdict(options.source)) {
    terminal.err << verdict->heading << "\n";
    note_result_files(options.source);
    options.source = (fs::path{options.source} / verdict->runs.front()).string();
    if (options.title.empty()) options.title = verdict->heading;
  }
  const bool is_named = !options.output.empty();
  const fs::path source = scenario_file(options.source);
  const bool is_stream = source == "-" || source.parent_path() == "/dev" || source.parent_path() == "/dev/fd";
  const std::string name = is_named ? options.output : (is_stream ? "scenario" : source.stem().string()) + ".png";
  if (fs::is_directory(options.source)) note_result_files(options.source);
  const PictureFile picture{name, is_named};
  const SlideOptions slide = slide_options(options);
  if (is_sweep_directory(options.source))
    throw OutputError{options.source + ": is the directory of a sweep; leave out -o to draw its plots"};
  const TemporaryResult work;
  fs::path directory = options.source;
  const bool resamples = (slide.from || slide.to) && is_repeatable(directory);
  if (!fs::is_directory(directory) || resamples || !options.metrics.empty() || !options.overrides.empty() ||
      options.seed || options.focus) {
    if (const int status = record_runs(options, slide, picture, work, terminal); status != exit_code::holds)
      return status;
    directory = work.directory();
  }
  const Slide chart = slide_chart(chosen_runs(directory, options.variants, terminal), slide);
  if (!is_legible(chart))
    throw OutputError{"the plots do not fit into the picture; choose fewer plots or variants, or a higher --size"};
  if (!chart.advice.empty()) terminal.err << "kafkasim: " << printable_line(chart.advice) << "\n";
  suggest_latency_plots(options, terminal);
  picture.write(chart, terminal);
  terminal.out << printable_line(name) << "\n";
  return exit_code::holds;
}

}  // namespace kafkasim::sim
