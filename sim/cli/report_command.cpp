// `kafkasim report`: writes or serves the HTML report from the data in a result directory. It runs a scenario first.
#include <algorithm>
#include <charconv>
#include <filesystem>
#include <ostream>

#include "sim/api/load.hpp"
#include "sim/cli/command_line.hpp"
#include "sim/cli/interrupt.hpp"
#include "sim/cli/learn/playground.hpp"
#include "sim/cli/page_output.hpp"
#include "sim/cli/reported_load.hpp"
#include "sim/cli/saved_run.hpp"
#include "sim/cli/serve/served_run.hpp"
#include "sim/cli/temporary_result.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/files.hpp"
#include "sim/common/util/json_value.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/parallel.hpp"
#include "sim/course/exercise/exercise.hpp"
#include "sim/course/lessons/installed_files.hpp"
#include "sim/present/advice/page_remedies.hpp"
#include "sim/present/files/result_directory.hpp"
#include "sim/present/files/run_files.hpp"
#include "sim/present/files/run_folders.hpp"
#include "sim/present/files/test_verdict.hpp"
#include "sim/present/page/page_file.hpp"
#include "sim/present/stored/stored_run.hpp"
#include "sim/present/stored/stored_scenario.hpp"
#include "sim/scenario/change/shell_text.hpp"
#include "sim/scenario/literals/text_file.hpp"
#include "sim/scenario/reader/saved_scenario.hpp"
#include "sim/web/server/http_server.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

constexpr const char* kPageFile = "report.html";

// Reads the report data of one run. Throws OutputError if the file is missing.
StoredRun open_for_page(const fs::path& folder, const std::string& directory) {
  std::error_code error;
  if (!fs::is_regular_file(folder / kPageData, error))
    throw OutputError{directory + ": lacks the data for an HTML report; `kafkasim run " + shell_path(directory) +
                      " --out DIR` repeats the runs"};
  return StoredRun{folder};
}

// Adds the data files that a saved scenario reads. They are stored next to it.
void add_data(const fs::path& directory, const std::string& name, const std::string& text, PageEngine& engine) {
  Overrides overrides = engine.overrides;
  const std::vector<SavedFile> files = files_to_save((directory / name).string(), text, overrides);
  for (const SavedFile& file : files)
    if (!file.copy_of.empty()) engine.data.push_back({file.name, read_file(file.copy_of)});
}

// Adds the saved scenarios, and the command that repeats the runs.
void add_sources(const fs::path& directory, const std::string& seed, PageContents& contents) {
  const JsonValue run = stored_command(directory);
  const Overrides overrides = read_stored_overrides(run["set"].strings());
  if (contents.engine) contents.engine->overrides = overrides;
  std::string words;
  for (const std::string& name : run["files"].strings()) {
    std::optional<StoredScenario> source = stored_scenario((directory / name).string());
    if (!source) continue;
    const std::string file = fs::path{name}.filename().string();
    contents.sources.push_back({file, std::move(source->text)});
    words += " " + shell_path(file);
    if (contents.engine) add_data(directory, name, contents.sources.back().text, *contents.engine);
  }
  if (!words.empty())
    contents.command = "kafkasim run" + words + " --seed " + seed + override_options(overrides) +
                       variant_options(run["variants"].strings());
  if (!words.empty() && run["focus"].text() == "true") contents.command += " --focus";
  if (!run["journal"].string().empty()) contents.command = "kafkasim run DIR";
}

// Finds the remedies for one run, by rerunning its scenario with each candidate change.
std::string remedies_of(const fs::path& directory, const std::string& run, const JsonValue& data,
                        const Terminal& terminal) {
  const JsonValue saved = stored_command(directory);
  const std::vector<std::string> names = saved["files"].strings();
  std::string chosen;  // with several scenarios, the one that the run's folder is named after
  for (const std::string& name : names) {
    const std::string stem = fs::path{name}.stem().string();
    if (names.size() == 1 || (run.starts_with(stem) && stem.size() > fs::path{chosen}.stem().string().size()))
      chosen = name;
  }
  if (chosen.empty())
    throw OutputError{directory.string() + ": does not contain its scenario, so no fixes can be tried"};
  WhatIfPlan plan;
  plan.file = (directory / chosen).string();
  plan.overrides = read_stored_overrides(saved["set"].strings());
  plan.variant = data["variant"].string();
  const std::string seed = data["seed"].string();
  std::from_chars(seed.data(), seed.data() + seed.size(), plan.seed);
  plan.jobs = all_cores();
  bool failed = false;
  const std::vector<std::vector<ScenarioPtr>> files =
      load_and_report({plan.file}, {plan.overrides, plan.seed, {plan.variant}}, terminal, failed);
  if (!failed)
    for (const ScenarioPtr& scenario : files.front())
      if (scenario->variant == plan.variant) return page_remedies(scenario, plan);
  return "";
}

// A program that was moved without its lessons can still serve a report.
bool has_shipped_scenarios() {
  try {
    return !shipped("scenarios").empty();
  } catch (const OutputError&) {
    return false;
  }
}

std::string report_html(const std::string& directory, const ReportOptions& options, const Terminal& terminal) {
  const bool live = options.live || options.serve;
  const bool what_if = options.remedies;
  const std::optional<TestVerdict> verdict = read_test_verdict(directory);
  const std::vector<std::string> runs = verdict ? verdict->runs : run_folders(directory);
  if (runs.empty())
    throw OutputError{directory + ": contains no result to report (write one with kafkasim run FILE --out " +
                      shell_path(directory) + ")"};
  RunOptions saved;
  const fs::path home = fs::path{directory} / (verdict ? runs.front() : "");
  saved.journal = read_json(home / "run.json")["journal"].string();
  if (live) reject_journal(saved, options.serve ? "--serve" : "--live");
  if (what_if) reject_journal(saved, "--what-if");
  PageContents contents;
  if (live) contents.engine = PageEngine{options.serve ? kServedEngine : page_engine(), {}, {}};
  std::string title, seed;
  for (std::size_t i = 0; i < std::min(runs.size(), kMaxPageRuns); ++i) {
    const fs::path folder = fs::path{directory} / runs[i];
    StoredRun stored = open_for_page(folder, directory);
    std::string text = stored.json_text(std::string{kPageData});
    const JsonValue data = JsonValue::parse(text);
    if (!data["format"]) throw OutputError{(folder / kPageData).string() + ": is damaged"};
    if (i == 0) title = data["scenario"].string(), seed = data["seed"].string();
    contents.runs.push_back({verdict ? fs::path{runs[i]}.filename().string() : runs[i], std::move(text),
                             std::move(stored), what_if ? remedies_of(directory, runs[i], data, terminal) : ""});
    stop_if_interrupted();
  }
  add_sources(home, seed, contents);
  if (verdict) {
    title = verdict->heading;
    contents.write_more_fields = [&verdict](JsonWriter& json) { write_test_verdict(json.key("test"), *verdict); };
    terminal.err << verdict->heading << "\n";
  } else if (options.serve && has_shipped_scenarios()) {
    contents.write_more_fields = [](JsonWriter& json) { write_playground_data(json); };
  }
  if (live && contents.sources.empty())
    throw OutputError{directory + ": does not contain its scenario, so the report cannot rerun it"};
  if (runs.size() > kMaxPageRuns)
    terminal.err << "the report shows the first " << kMaxPageRuns << " of " << runs.size() << " runs\n";
  return page_html(contents, title);
}

bool report_needs_run(const ReportOptions& options) {
  return !fs::is_directory(options.source) || !options.variants.empty() || !options.overrides.empty() || options.seed ||
         options.focus;
}

RunOptions report_run_options(const ReportOptions& options) {
  RunOptions run;
  run.files = {options.source};
  run.variants = options.variants;
  run.overrides = options.overrides;
  run.seed = options.seed;
  run.focus = options.focus;
  return run;
}

// With a variant or a setting, the user asks for a run of the scenario.
bool opens_as_exercise(const std::string& file, const ReportOptions& options) {
  std::error_code error;
  return options.overrides.empty() && options.variants.empty() && fs::is_regular_file(file, error) &&
         is_exercise(read_text_file(file).text.value_or(""));
}

int serve_report(const ReportOptions& options, const Terminal& terminal) {
  std::string html;
  if (options.source.empty()) {
    html = playground_html();
  } else if (const std::string file = scenario_file(options.source); opens_as_exercise(file, options)) {
    if (const int status = check_command({file}, {}, {terminal.err, terminal.err}); status != exit_code::holds)
      return status;
    html = playground_html(file);
  } else if (report_needs_run(options)) {
    const TemporaryResult result;
    const int status = result.record(report_run_options(options), "report", terminal);
    if (status != exit_code::holds) return status;
    html = report_html(result.directory().string(), options, terminal);
  } else {
    html = report_html(options.source, options, terminal);
  }
  serve_page(html, options.port, {own_program().string(), options.request_timeout}, terminal.out, terminal.err);
  return exit_code::holds;
}

}  // namespace

int report_command(const ReportOptions& options, const Terminal& terminal) {
  if (options.serve) return serve_report(options, terminal);
  std::string directory = options.source;
  const bool is_result = fs::is_directory(directory);
  const bool runs = report_needs_run(options);
  if (!runs && options.output.empty()) {
    const std::string html = report_html(directory, options, terminal);
    ResultDirectory output{directory};
    output.check_conflicts({kPageFile});
    write_file(output.path() / kPageFile, html);
    output.add();
    terminal.out << printable_line((fs::path{directory} / kPageFile).string()) << "\n";
    return exit_code::holds;
  }
  const std::string name = options.output.empty() ? kPageFile : options.output;
  if (is_result) note_result_files(directory);
  const OutputFile file = page_output(name, "-o", terminal);
  const TemporaryResult result;
  if (runs) {
    RunOptions run = report_run_options(options);
    run.after_load = [&file] { file.check(); };
    if (const int status = result.record(run, "report", terminal); status != exit_code::holds) return status;
    directory = result.directory().string();
  }
  file.write(report_html(directory, options, terminal));
  terminal.out << printable_line(name) << "\n";
  return exit_code::holds;
}

}  // namespace kafkasim::sim
