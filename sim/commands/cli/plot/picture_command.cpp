// `kafkasim plot SOURCE -o FILE`: one picture of a scenario or of a result directory.
#include <algorithm>
#include <cerrno>
#include <charconv>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <sstream>
#include <string_view>

#include "sim/commands/cli/command_line.hpp"
#include "sim/commands/cli/installed_files.hpp"
#include "sim/commands/cli/output_file.hpp"
#include "sim/commands/cli/saved_run.hpp"
#include "sim/commands/sweepplot/sweep_pictures.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/files.hpp"
#include "sim/common/util/input_files.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/present/files/result_directory.hpp"
#include "sim/present/files/run_folders.hpp"
#include "sim/present/plot/gnuplot.hpp"
#include "sim/present/plot/integrity_warnings.hpp"
#include "sim/present/plot/slide.hpp"
#include "sim/scenario/literals/number_parser.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

class TemporaryFolder {
 public:
  TemporaryFolder() {
    std::error_code error;
    const fs::path parent = fs::temp_directory_path(error);
    std::string name = ((error ? fs::path{"/tmp"} : parent) / "kafkasim-plot-XXXXXX").string();
    if (mkdtemp(name.data()) == nullptr) throw OutputError{name + ": cannot create it: " + std::strerror(errno)};
    path_ = name;
  }
  TemporaryFolder(const TemporaryFolder&) = delete;
  TemporaryFolder& operator=(const TemporaryFolder&) = delete;
  ~TemporaryFolder() {
    std::error_code ignored;
    fs::remove_all(path_, ignored);
  }
  const fs::path& path() const { return path_; }

 private:
  fs::path path_;
};

std::string picture_format(const fs::path& file) {
  std::string extension = file.extension().string();
  for (char& c : extension) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  if (extension != ".png" && extension != ".svg" && extension != ".pdf")
    throw OutputError{file.string() + ": the name of the picture must end with .png, .svg or .pdf"};
  return extension.substr(1);
}

// The files of a result directory are inputs, except for its pictures.
void note_result_files(const fs::path& directory) {
  std::vector<std::string> files = legacy_files(directory);
  files.insert(files.end(), {FileList::kName, kJournalFile});
  for (const auto& [file, hash] : FileList::read(directory).files) files.push_back(file);
  for (const std::string& file : files)
    if (!file.ends_with(".png") && !file.ends_with(".svg")) note_input(directory / file);
}

std::optional<double> seconds_option(const std::string& name, const std::string& text) {
  if (text.empty()) return std::nullopt;
  const Read<Duration> time = read_duration(text);
  if (!time.ok()) throw OutputError{name + ": '" + text + "' is not a time; write it as 8s or 2min"};
  return static_cast<double>(time.value.count()) / 1e9;
}

SlideOptions slide_options(const PlotOptions& options) {
  SlideOptions slide{.plots = options.plots,
                     .clients = options.clients,
                     .from = seconds_option("--from", options.from),
                     .to = seconds_option("--to", options.to),
                     .title = options.title};
  if (!options.metrics.empty()) slide.plots.emplace_back(kMetricPlots);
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

// Runs the scenario, or repeats the run of a result directory. A failed expectation does not prevent the picture.
int record_runs(const PlotOptions& options, const OutputFile& picture, const fs::path& directory,
                const Terminal& terminal) {
  RunOptions run;
  run.files = {options.source};
  run.variants = options.variants;
  run.sets = options.sets;
  run.seed = options.seed;
  run.curves = options.metrics;
  run.quiet = true;
  run.out = directory.string();
  run.after_load = [&picture] { picture.check(); };
  std::ostringstream unused;
  const int status = run_command(run, {.out = unused,
                                       .err = terminal.err,
                                       .err_colours = terminal.err_colours,
                                       .err_is_terminal = terminal.err_is_terminal,
                                       .err_columns = terminal.err_columns});
  return status == exit_code::fails ? exit_code::holds : status;
}

std::vector<RunData> chosen_runs(const fs::path& directory, const std::vector<std::string>& variants,
                                 const Terminal& terminal) {
  std::vector<RunData> runs;
  std::string known;
  for (const std::string& folder : run_folders(directory)) {
    for (const std::string& damage : integrity_warnings(directory / folder))
      terminal.err << printable_line(damage) << "\n";
    RunData run = read_run(directory, folder);
    known += (known.empty() ? "" : ", ") + run.variant;
    if (variants.empty() || std::count(variants.begin(), variants.end(), run.variant) > 0)
      runs.push_back(std::move(run));
  }
  for (const std::string& variant : variants)
    if (std::none_of(runs.begin(), runs.end(), [&](const RunData& run) { return run.variant == variant; }))
      throw OutputError{"--variant: the result has no variant '" + variant + "'; it has " +
                        (known.empty() ? "none" : known)};
  if (runs.empty())
    throw OutputError{directory.string() + ": contains no result to plot (write one with kafkasim run FILE --out DIR)"};
  return runs;
}

}  // namespace

int picture_command(const PlotOptions& options, const Terminal& terminal) {
  const std::string format = picture_format(options.output);
  if (fs::is_directory(options.source)) note_result_files(options.source);
  const OutputFile picture{options.output, "-o", [](std::string_view) { return FileAuthor::unknown; }};
  const SlideOptions slide = slide_options(options);
  if (is_sweep_directory(options.source))
    throw OutputError{options.source + ": is the directory of a sweep; leave out -o to draw its plots"};
  const TemporaryFolder work;
  fs::path directory = options.source;
  if (!fs::is_directory(directory) || !options.metrics.empty() || !options.sets.empty() || options.seed) {
    directory = work.path() / "result";
    if (const int status = record_runs(options, picture, directory, terminal); status != exit_code::holds)
      return status;
  }
  const Chart chart = slide_chart(chosen_runs(directory, options.variants, terminal), slide);
  const Plot plot{fs::path{options.output}.stem().string(), lay_out(chart), "run"};
  const Glyphs glyphs = Glyphs::installed();
  if (format != "svg" && std::any_of(plot.data_files.begin(), plot.data_files.end(),
                                     [&](const auto& file) { return !glyphs.covers(file.second); }))
    terminal.err << "kafkasim: warning: the installed fonts lack some characters, so the picture has boxes in their "
                    "place; install a font with them, or write an SVG file\n";
  draw(plot, format, glyphs, fs::absolute(shipped("plots")), work.path(), work.path() / "drawn");
  picture.write(read_file(work.path() / "drawn"));
  terminal.out << printable_line(options.output) << "\n";
  return exit_code::holds;
}

}  // namespace kafkasim::sim
