// The pictures of a result: of each run, and of all of them side by side.
#include <algorithm>
#include <filesystem>
#include <ostream>
#include <set>
#include <vector>

#include "sim/cli/command_line.hpp"
#include "sim/cli/interrupt.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/parallel.hpp"
#include "sim/common/util/version.hpp"
#include "sim/course/lessons/installed_files.hpp"
#include "sim/experiments/sweepplot/sweep_pictures.hpp"
#include "sim/present/files/result_directory.hpp"
#include "sim/present/files/run_folders.hpp"
#include "sim/present/files/test_verdict.hpp"
#include "sim/present/plot/gnuplot.hpp"
#include "sim/present/plot/integrity_warnings.hpp"
#include "sim/present/plot/plots.hpp"
#include "sim/present/terminal/progress.hpp"
#include "sim/scenario/change/shell_text.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

class Plotter {
 public:
  Plotter(const fs::path& directory, const Terminal& terminal)
      : directory_{directory}, output_{directory}, scripts_{fs::absolute(shipped("plots"))}, progress_{terminal} {}

  // Draws the pictures into a folder of the directory. Returns false if it was interrupted.
  bool draw_all(const std::vector<Plot>& pictures, const fs::path& folder) {
    struct Task {
      const Plot* picture;
      std::string format;
      fs::path file;
    };
    std::vector<Task> tasks;
    std::vector<std::string> files;
    for (const Plot& picture : pictures)
      for (const char* format : {"svg", "png"}) {
        tasks.push_back({&picture, format, folder / (picture.name + "." + format)});
        files.push_back(tasks.back().file.string());
      }
    // A picture that somebody wrote into stays his; the others are drawn.
    const std::vector<std::string> taken = output_.conflicts(files);
    if (!taken.empty() && taken.size() == files.size()) output_.check_conflicts(files);
    std::erase_if(tasks, [&](const Task& task) { return std::ranges::contains(taken, task.file.string()); });
    kept_.insert(kept_.end(), taken.begin(), taken.end());
    output_.folder(folder);
    OrderedWork pieces;
    pieces.work = [&](std::size_t i) {
      const fs::path work = output_.folder(".columns-" + std::to_string(i));
      draw(*tasks[i].picture, tasks[i].format, glyphs_, scripts_, work, output_.path() / tasks[i].file);
      fs::remove_all(work);
    };
    pieces.done = [&](std::size_t i) {
      drawn_.push_back(directory_ / tasks[i].file);
      return !interrupted();
    };
    pieces.waiting = [] { return !interrupted(); };
    return run_ordered(tasks.size(), all_cores(), pieces);
  }

  void show(std::size_t done, std::size_t of) { progress_.show_runs(done, of, 0); }
  // `replace` also removes the unchanged pictures that were not drawn again.
  void publish(bool replace) {
    progress_.clear();
    replace ? output_.publish() : output_.add();
  }
  const std::vector<fs::path>& drawn() const { return drawn_; }
  // Pictures that were not drawn anew, relative.
  const std::vector<std::string>& kept() const { return kept_; }

 private:
  fs::path directory_;
  ResultDirectory output_;
  fs::path scripts_;
  Progress progress_;
  Glyphs glyphs_ = Glyphs::installed();
  std::vector<fs::path> drawn_;
  std::vector<std::string> kept_;
};

// The first picture has a line of its own, so that the others do not hide it.
void list_sweep_pictures(const std::vector<fs::path>& files, const Terminal& terminal) {
  const auto is_png = [](const fs::path& file) { return file.extension() == ".png"; };
  const auto png = std::find_if(files.begin(), files.end(), is_png);
  const fs::path& first = png != files.end() ? *png : files.front();
  std::string others;
  for (const fs::path& file : files)
    if (&file != &first && (is_png(file) || png == files.end())) others += " " + file.filename().string();
  terminal.out << printable_line(first.string()) << "\n";
  terminal.out << (others.empty() ? "also as SVG" : "also there, and all as SVG:" + others) << "\n";
}

// Publishes and lists the pictures, and returns the exit status.
int finish_plots(Plotter& plotter, bool whole, bool is_sweep, const std::string& directory, const Terminal& terminal) {
  if (!whole) {
    terminal.err << "kafkasim: interrupted; no plot was changed\n";
    return exit_code::interrupted;
  }
  if (plotter.drawn().empty()) throw OutputError{directory + ": contains no data to plot"};
  // The directory of a sweep may have pictures with other values, which no longer match its runs.
  plotter.publish(is_sweep);
  for (const std::string& picture : plotter.kept())
    terminal.err << printable_line((fs::path{directory} / picture).string())
                 << ": not replaced, because kafkasim did not write it or it was modified; move it to get a new plot\n";
  if (is_sweep)
    list_sweep_pictures(plotter.drawn(), terminal);
  else
    for (const fs::path& picture : plotter.drawn()) terminal.out << printable_line(picture.string()) << "\n";
  return exit_code::holds;
}

int plot_sweep(const std::string& directory, const Terminal& terminal) {
  const SweepPictures pictures = pictures_of(read_estimates(directory));
  for (const std::string& note : pictures.notes) terminal.err << "kafkasim: " << printable_line(note) << "\n";
  std::vector<Plot> plots;
  if (pictures.overview) plots.push_back({"overview", lay_out(*pictures.overview), "run"});
  for (const SweepChart& chart : pictures.charts) plots.push_back(sweep_plot(chart));
  Plotter plotter{directory, terminal};
  const bool whole = plotter.draw_all(plots, "");
  return finish_plots(plotter, whole, true, directory, terminal);
}

// The pictures of a test are those of its failing run, with the verdict as their heading.
int plot_test(const std::string& directory, const TestVerdict& verdict, const Terminal& terminal) {
  terminal.err << verdict.heading << "\n";
  RunData run = read_run(directory, verdict.runs.front());
  run.scenario = verdict.heading;
  Plotter plotter{directory, terminal};
  const bool whole = plotter.draw_all(plots_of({run}), "");
  return finish_plots(plotter, whole, false, directory, terminal);
}

bool chooses_one_picture(const PlotOptions& options) {
  for (const std::vector<std::string>* list : {&options.plots, &options.metrics, &options.variants, &options.clients})
    if (!list->empty()) return true;
  return !options.overrides.empty() || options.seed || options.focus ||
         !(options.from + options.to + options.size + options.title + options.layout).empty();
}

}  // namespace

int plot_command(const PlotOptions& options, const Terminal& terminal) {
  const std::string& directory = options.source;
  // Standard input and pipes are scenarios too. So is a missing YAML file, for which the reader has the right error.
  const fs::path extension = fs::path{directory}.extension();
  const bool is_scenario = !fs::is_directory(directory) && (directory == "-" || fs::exists(scenario_file(directory)) ||
                                                            extension == ".yaml" || extension == ".yml");
  if (!options.output.empty() || is_scenario) return picture_command(options, terminal);
  if (fs::is_directory(directory) && chooses_one_picture(options))
    throw OutputError{directory + ": the options describe one picture of this directory; add -o FILE.png"};
  if (is_sweep_directory(directory)) return plot_sweep(directory, terminal);
  if (const std::optional<TestVerdict> verdict = read_test_verdict(directory))
    return plot_test(directory, *verdict, terminal);
  const std::vector<std::string> runs =
      fs::is_directory(directory) ? run_folders(directory) : std::vector<std::string>{};
  if (runs.empty())
    throw OutputError{directory + ": contains no result to plot (write one with kafkasim run FILE --out " +
                      shell_path(directory) + ")"};
  Plotter plotter{directory, terminal};
  bool told = false;
  std::set<std::string> read_before;
  // Before a picture looks odd: what it shows was damaged, or another version wrote it.
  const auto read = [&](const std::string& folder) {
    const fs::path home = folder.empty() ? fs::path{directory} : fs::path{directory} / folder;
    const bool first = read_before.insert(folder).second;
    if (first)
      for (const std::string& damage : integrity_warnings(home)) terminal.err << printable_line(damage) << "\n";
    RunData run = read_run(directory, folder);
    if (first && !run.has_result)
      terminal.err << printable_line((home / "result.json").string())
                   << ": not the result of a run, so the plots do not show the run's name\n";
    else if (!told && run.version != program_version())
      terminal.err << printable_line(directory) << ": written by " << version_text(run.version) << "\n";
    told = true;
    return run;
  };
  // Results that somebody collected in a folder have their own pictures; here they stand side by side.
  const bool one_result = runs.size() == 1 || fs::exists(fs::path{directory} / "result.json");
  bool whole = true;
  // The comparison comes first, so that the first file is the overview of the whole result.
  if (runs.size() > 1) {
    std::vector<RunData> all;
    for (std::size_t i = 0; i < runs.size() && !interrupted(); ++i) all.push_back(read(runs[i]));
    whole = !interrupted() && plotter.draw_all(plots_of(all), "");
  }
  for (std::size_t i = 0; whole && one_result && i < runs.size(); ++i) {
    whole = plotter.draw_all(plots_of({read(runs[i])}), runs[i]);
    plotter.show(i + 1, runs.size());
  }
  return finish_plots(plotter, whole, false, directory, terminal);
}

}  // namespace kafkasim::sim
