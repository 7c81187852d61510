#include <algorithm>
#include <atomic>
#include <functional>
#include <iterator>
#include <memory>
#include <ostream>
#include <span>
#include <sstream>

#include "core/base/invariant.hpp"
#include "sim/advice/symptoms/expectation_symptom.hpp"
#include "sim/advice/symptoms/finding_choice.hpp"
#include "sim/advice/symptoms/symptom.hpp"
#include "sim/advice/symptoms/symptom_choice.hpp"
#include "sim/analysis/story/story.hpp"
#include "sim/api/load.hpp"
#include "sim/api/run.hpp"
#include "sim/cli/cost_meter.hpp"
#include "sim/cli/interrupt.hpp"
#include "sim/cli/output/table_output.hpp"
#include "sim/cli/page_output.hpp"
#include "sim/cli/review/review_command.hpp"
#include "sim/cli/run_output.hpp"
#include "sim/cli/serve/served_run.hpp"
#include "sim/cli/start_date.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/parallel.hpp"
#include "sim/course/lessons/installed_files.hpp"
#include "sim/present/advice/page_causes.hpp"
#include "sim/present/advice/page_remedies.hpp"
#include "sim/present/documents/run_documents.hpp"
#include "sim/present/files/result_json.hpp"
#include "sim/present/terminal/expectation_rows.hpp"
#include "sim/present/terminal/progress.hpp"
#include "sim/present/terminal/summary_text.hpp"
#include "sim/present/terminal/warnings_text.hpp"
#include "sim/record/result/coverage.hpp"
#include "sim/run/simulation/focus_limits.hpp"
#include "sim/run/world/observers.hpp"
#include "sim/scenario/change/shell_text.hpp"

namespace kafkasim::sim {
namespace {

// One run: where it stands, for whoever waits in another thread, and what it left behind until its turn comes.
struct Variant {
  std::atomic<std::uint64_t> events{0};
  std::atomic<Instant> now{kStart};
  std::optional<Result> result;  // none: stopped
  PageRun page;
  std::ostringstream log;
};

// What one seed left behind until its turn comes.
struct Seeded {
  std::atomic<Instant> now{kStart};  // for whoever waits in another thread
  std::unique_ptr<Result> result;    // null: stopped
  std::string log;
};

// The output ends with one line. It has the most useful command, and names the others that take the same arguments.
SuggestedCommand with_alternatives(std::string command, const std::string& others) {
  return {std::move(command), {"summary.next.also", {{"commands", others}}}};
}

class Runner {
 public:
  Runner(RunOptions options, const Terminal& terminal)
      : options_{std::move(options)}, terminal_{terminal}, progress_{terminal} {}

  int run() {
    bool failed = false;
    std::vector<std::string> texts;
    std::vector<std::vector<ScenarioPtr>> files = load_run(options_, first_seed(), terminal_, failed, texts);
    if (failed) return exit_code::usage;
    for (std::vector<ScenarioPtr>& variants : files) keep_variants(variants, options_.variants);
    for (std::vector<ScenarioPtr>& variants : files)
      if (!options_.out.empty()) add_curves(variants, options_.curves);
    if (options_.after_load) options_.after_load();
    if (options_.all) options_.story = options_.figures = "all";
    if (options_.seeds && (options_.story == "all" || options_.figures == "all")) tell(say("run.single-run-options"));
    if (const auto type = std::filesystem::path{options_.out}.extension();
        type == ".png" || type == ".svg" || type == ".pdf" || type == ".html")
      tell(say("warning.picture",
               {{"name", options_.out}, {"word", shell_path(options_.out)}, {"page", type == ".html"}}));
    table_.emplace(options_.table, options_.json ? "--json" : options_.quiet ? "--quiet" : nullptr);
    if (table_->is_requested() && files.size() > 1) throw OutputError{"--table: give only one scenario"};
    if (!options_.out.empty()) output_.emplace(options_, files, texts);
    if (!options_.report.empty()) page_ = page_output(options_.report, "--report", terminal_);
    try {
      const bool whole =
          options_.seeds ? std::all_of(files.begin(), files.end(), [this](const auto& file) { return all_seeds(file); })
                         : variants(files);
      if (const auto partial = std::find_if(results_.begin(), results_.end(), std::mem_fn(&Result::is_partial));
          partial != results_.end() && interrupted()) {
        if (std::error_code error; page_ && std::filesystem::exists(options_.report, error))
          tell(say("run.stopped.earlier-report", {{"file", options_.report}}));
        else if (page_)
          write_page(files.front().front(), texts);
        if (options_.json) terminal_.out << result_document(results_);
        throw RunStopped{partial->coverage->stop->reason, partial->coverage->stop->position};
      }
      if (!whole) stop_if_interrupted();
      if (output_) tell(output_->publish(results_));
      if (page_) write_page(files.front().front(), texts);
      if (table_->is_requested()) write_table(results_.size() / files.front().size());
    } catch (const RunStopped& stopped) {
      throw RunStopped{stopped.reason(), stopped.what() + what_is_kept(stopped)};
    } catch (const OutputError& error) {
      throw OutputError{output_ ? output_->with_final_paths(error.what()) : error.what()};
    }
    if (options_.replay) check_replay(options_, results_.front(), terminal_);
    if (options_.json) terminal_.out << result_document(results_);
    if (output_ && !page_ && prints_text() && !options_.quiet) terminal_.out << what_next();
    for (const Result& result : results_)
      if (!result.holds()) return exit_code::fails;
    return std::any_of(results_.begin(), results_.end(), std::mem_fn(&Result::has_unjudged)) ? exit_code::limit
                                                                                             : exit_code::holds;
  }

 private:
  std::size_t threads() const { return options_.jobs == 0 ? all_cores() : options_.jobs; }

  // A journal has only the requests of the whole run.
  bool keeps_partial() const { return options_.keeps_partial && !options_.replay; }

  std::optional<std::uint64_t> first_seed() const {
    return options_.seeds ? std::optional{options_.seeds->first} : options_.seed;
  }

  void tell(const std::string& message) {
    if (!message.empty()) terminal_.err << "kafkasim: " << printable(message) << "\n";
  }

  std::string variant_words() const { return variant_options(options_.variants); }

  void write_page(const ScenarioPtr& first, const std::vector<std::string>& texts) {
    PageContents contents{std::move(pages_), page_sources(options_, texts), ""};
    std::string words;
    for (const PageSource& source : contents.sources) words += " " + shell_path(source.file);
    contents.command = "kafkasim run" + words + " --seed " + std::to_string(first->seed) +
                       override_options(options_.overrides) + variant_words() + (options_.focus ? " --focus" : "");
    page_->write(page_html(contents, first->name));
    if (runs_ > kMaxPageRuns) tell(say("run.report.truncated", {{"shown", kMaxPageRuns}, {"runs", runs_}}));
    if (prints_text() && !options_.quiet)
      terminal_.out << "  " << say("run.report.written", {{"file", printable_line(options_.report)}}) << "\n";
  }

  bool prints_text() const { return !options_.json && !table_->is_printed(); }

  // A printed table has no place for the warnings and the details of a failure, so they go to standard error.
  void write_table(std::size_t seeds) {
    const TableRows rows = options_.figures == "all" && !options_.seeds ? TableRows::all : TableRows::standard;
    PrintedTable table = (table_->is_csv() ? measurement_data : measurement_table)(results_, seeds, rows);
    add_verdict_lines(table, results_, seeds, table_->is_csv() ? VerdictCells::plain : VerdictCells::text);
    table_->write(table, terminal_.out);
    if (!table_->is_printed()) return;
    terminal_.err << warning_lines(shown_warnings(results_));
    for (const Result& result : results_)
      if (!result.holds() || result.has_unjudged()) terminal_.err << quiet_text(result, {});
  }

  // What single changes would have saved.
  std::string remedies(const ScenarioPtr& scenario) const {
    WhatIfPlan plan;
    plan.file = scenario->file;
    plan.overrides = options_.overrides;
    plan.variant = scenario->variant;
    plan.seed = scenario->seed;
    plan.jobs = all_cores();
    return page_remedies(scenario, plan);
  }

  // What tells a run from the others of the page.
  std::string label(const Scenario& scenario) const {
    if (options_.files.size() < 2) return scenario.variant;
    const std::string file = std::filesystem::path{scenario.file}.stem().string();
    return file + (scenario.variant.empty() ? "" : "." + scenario.variant);
  }

  std::string what_is_kept(const RunStopped& stopped) {
    const WritingResults writing;
    const std::string separator = *stopped.what() == '\0' ? "" : "\n  ";
    if (!options_.product.empty()) return separator + say("run.stopped.no-product", {{"product", options_.product}});
    if (output_) return separator + output_->publish_finished(results_);
    return stopped.reason() == StopReason::interrupt ? separator + say("run.stopped.no-directory") : "";
  }

  std::string what_next() const {
    const std::string directory = shell_path(options_.out);
    const std::optional<std::string> why = options_.files.size() == 1 ? what_to_ask(results_) : std::nullopt;
    return commands_text({"summary.next"},
                         {why ? with_alternatives("kafkasim why " + directory + *why, "report, plot")
                              : with_alternatives("kafkasim report " + directory, "plot")},
                         text_options({}));
  }

  // Behind `why FILE`: the first expectation that failed, else nothing when any harm was done; none: all is well.
  std::optional<std::string> what_to_ask(const std::vector<Result>& results) const {
    for (const Result& result : results)
      for (std::size_t i = 0; i < result.expectations.size(); ++i)
        if (!result.coverage && !result.expectations[i].holds && !expectation_symptom(result, i).unrelated)
          return " " + std::to_string(i + 1) + variant_options({result.variant});
    for (const Result& result : results)
      for (const Problem& problem : result.problems)
        if (!problem.of_start_up && problem.kind != SymptomKind::passed && problem.kind != SymptomKind::removed)
          return options_.variants.empty() ? "" : variant_options({result.variant});
    return std::nullopt;
  }

  RunWatch watch(std::ostream& log) const {
    return {.log = &log, .log_level = options_.log, .go_on = [](std::uint64_t, Instant) { return !interrupted(); }};
  }

  RunDocuments documents(const std::string& folder) const {
    RunDocuments made;
    if (output_) made.folder = output_->folder(folder);
    made.files = options_.recording;
    made.start_date = parse_start_date(options_.start_date).value_or(kDefaultStartDate);
    made.causes = page_causes;
    return made;
  }

  std::string folder(const ScenarioPtr& scenario, std::optional<std::uint64_t> seed = std::nullopt) const {
    return output_ ? output_->name(scenario.get(), seed) : "";
  }

  void keep(std::vector<Result>& results) {
    results_.insert(results_.end(), std::move_iterator{results.begin()}, std::move_iterator{results.end()});
    results.clear();
  }

  // A broken invariant says how to see it again.
  std::optional<Result> recorded(const ScenarioPtr& scenario, RunWatch watch, const RunDocuments& written) const {
    if (written.is_wanted()) watch.output = &written;
    try {
      return interrupted() ? std::nullopt : run_scenario(scenario, watch);
    } catch (const InvariantViolation& broken) {
      throw InvariantViolation{std::string{broken.what()} + "\n  replay: " +
                               replay_command(scenario->file, scenario->seed, options_.overrides) + variant_words()};
    }
  }

  // Someone takes part while it runs, or reads its log: one run after the other, in this thread.
  bool watched_closely() const {
    return options_.stats || options_.observer != nullptr || (options_.log != "error" && options_.log != "off");
  }

  // `waiting`: called now and then; false stops the run.
  void run_variant(const ScenarioPtr& scenario, bool with_page, const std::function<bool()>& waiting,
                   Variant& run) const {
    const bool closely = watched_closely();
    RunWatch watched = watch(closely ? terminal_.err : run.log);
    RunDocuments written = documents(folder(scenario));
    ObserverList observers;
    if (options_.observer != nullptr) observers.add(*options_.observer);
    std::optional<CostMeter> cost;
    if (options_.stats) observers.add(cost.emplace());
    if (closely) watched.observer = &observers;
    watched.keeps_partial = keeps_partial();
    watched.go_on = [&](std::uint64_t events, Instant now) {
      run.events = events;
      run.now = now;
      return waiting();
    };
    if (with_page) {
      written.page = &run.page.data;
      written.stored = &run.page.stored;
    }
    watched.story = !options_.quiet || output_ || with_page || table_->is_requested();
    run.result = recorded(scenario, watched, written);
    if (run.result && cost) run.log << cost->text();
  }

  TextOptions text_options(std::vector<SuggestedCommand> next) const {
    return {terminal_.out_colours, static_cast<std::size_t>(terminal_.columns), std::move(next),
            options_.story == "all", options_.figures == "all"};
  }

  // The answer of a lesson describes the lesson as it is shipped, so a changed or failed run does not end with it.
  TextOptions summary_options(const Scenario& scenario, const std::vector<Result>& results) const {
    TextOptions text = text_options({});
    text.lesson = !options_.all && !options_.focus && options_.overrides.empty() && !scenario.question.empty() &&
                  !scenario.about.empty() &&
                  std::all_of(results.begin(), results.end(), [](const Result& one) { return one.holds(); }) &&
                  is_shipped_scenario(scenario.file);
    text.next = next(scenario, results);
    return text;
  }

  // Without a journal, nothing can be repeated.
  std::vector<SuggestedCommand> replay_suggestions(const std::vector<Result>& results) const {
    const std::optional<std::string> asked = what_to_ask(results);
    if (!asked) return {};
    if (options_.journal.empty()) return {{"kafkasim serve ... --out DIR; kafkasim why DIR", {"run.next.why"}}};
    return {{"kafkasim why " + shell_path(std::filesystem::path{options_.journal}.parent_path().string()) + *asked,
             {"run.next.why"}}};
  }

  std::vector<SuggestedCommand> next(const Scenario& scenario, const std::vector<Result>& results) const {
    if (output_) return {};  // told once, when everything is in place
    if (std::any_of(results.begin(), results.end(), std::mem_fn(&Result::is_partial))) return {};
    if (options_.replay) return replay_suggestions(results);
    const bool holds = std::all_of(results.begin(), results.end(), [](const Result& one) { return one.holds(); });
    std::string same = override_options(options_.overrides);
    if (options_.seed || !holds) same += " --seed " + std::to_string(scenario.seed);
    const std::string file = shell_path(short_name(scenario.file));
    const std::string again = options_.all ? "run --seeds 1..20" : "run --all";
    if (const auto asked = what_to_ask(results); asked && !options_.focus)  // `why` would begin with a whole run
      return {with_alternatives("kafkasim why " + file + *asked + same, "plot, " + again)};
    if (options_.focus) same += " --focus";
    return {with_alternatives("kafkasim plot " + file + same + variant_words() + " -o plot.png", again)};
  }

  void separate() {
    if (printed_ && !options_.quiet) terminal_.out << "\n";
    printed_ = true;
  }

  // Each file's variants (or the file itself) with one seed, on all cores; taken in order and told file by file.
  bool variants(const std::vector<std::vector<ScenarioPtr>>& files) {
    std::vector<ScenarioPtr> all;
    for (const auto& file : files) all.insert(all.end(), file.begin(), file.end());
    runs_ = all.size();
    std::vector<Variant> runs(all.size());
    std::vector<Result> results;  // of the file that is being told
    auto file = files.begin();
    std::size_t awaited = 0;
    const std::size_t pages = page_ ? kMaxPageRuns : 0;
    const auto waiting = [&] {
      double done = 0;
      for (std::size_t i = 0; i < all.size(); ++i) done += i < awaited ? 1 : share_done(*all[i], runs[i].now);
      const Variant& run = runs[awaited];
      progress_.show(*all[awaited], run.events, run.now, done / static_cast<double>(all.size()));
      return keeps_partial() || !interrupted();
    };
    const auto take = [&](std::size_t i) {
      awaited = std::min(i + 1, all.size() - 1);
      progress_.clear();
      terminal_.err << runs[i].log.str();
      if (!runs[i].result) return false;
      if (i < pages) {
        pages_.push_back({label(*all[i]), std::move(runs[i].page.data), std::move(runs[i].page.stored),
                          options_.remedies && !interrupted() ? remedies(all[i]) : ""});
        if (interrupted() && !runs[i].result->is_partial()) return pages_.pop_back(), false;
      }
      results.push_back(std::move(*runs[i].result));
      if (output_) output_->mark_finished(folder(all[i]));
      if (results.size() == file->size()) tell_variants(*file++, results);
      return true;
    };
    progress_.advise([first = all.front(), is_focused = options_.focus] {
      return say(is_focused || !focus_obstacle(*first).reason.empty() ? "run.quicker.smaller" : "run.quicker.focus");
    });
    const ProgressLine line{progress_};
    bool whole = true;
    const auto keep_unfinished_file = [&] {
      share_stories(results);
      keep(results);
    };
    try {
      if (watched_closely()) {
        for (std::size_t i = 0; whole && i < all.size(); ++i) {
          run_variant(all[i], i < pages, waiting, runs[i]);
          whole = take(i);
        }
      } else {
        const auto go_on = [] { return !interrupted(); };
        const auto work = [&](std::size_t i) { run_variant(all[i], i < pages, go_on, runs[i]); };
        // Three variants on two cores end sooner side by side than when the third has one to itself.
        const bool few = options_.jobs == 0 && all.size() < 2 * threads();
        whole = run_ordered(all.size(), few ? all.size() : threads(), {work, take, waiting});
      }
    } catch (const RunStopped&) {
      keep_unfinished_file();
      throw;
    }
    if (std::any_of(results.begin(), results.end(), std::mem_fn(&Result::is_partial))) tell_variants(*file, results);
    keep_unfinished_file();
    return whole;
  }

  static void share_stories(std::vector<Result>& results) {
    std::vector<std::vector<StoryLine>*> stories;
    for (Result& result : results) stories.push_back(&result.story);
    merge_variant_stories(std::move(stories));
  }

  void tell_variants(const std::vector<ScenarioPtr>& scenarios, std::vector<Result>& results) {
    share_stories(results);
    if (prints_text()) {
      separate();
      if (options_.quiet)
        for (const Result& result : results) terminal_.out << quiet_text(result, text_options({}));
      else
        terminal_.out << summary_text(results, summary_options(*scenarios.front(), results));
      terminal_.out.flush();
    }
    if (options_.quiet) terminal_.err << warning_lines(shown_warnings(results));
    keep(results);
  }

  // Each variant with every seed, on all cores, told in order; of a range only the sum is told.
  bool all_seeds(const std::vector<ScenarioPtr>& scenarios) {
    const std::uint64_t first = options_.seeds->first;
    const std::size_t seeds = options_.seeds->second - first + 1;
    std::vector<Seeded> runs(scenarios.size() * seeds);
    std::vector<Result> results;  // of the variant that is being told
    std::size_t failed = 0, told = 0;
    // Those that were begun and not told yet.
    const auto under_way = [&] {
      double share = 0;
      for (std::size_t i = told; i < runs.size() && (i < told + threads() || runs[i].now.load() > kStart); ++i)
        share += share_done(*scenarios[i / seeds], runs[i].now);
      return share;
    };
    OrderedWork pieces;
    pieces.work = [&](std::size_t i) {
      auto scenario = std::make_shared<Scenario>(*scenarios[i / seeds]);
      scenario->seed = first + i % seeds;
      std::ostringstream log;
      RunWatch watched = watch(log);
      const RunDocuments written = documents(folder(scenarios[i / seeds], scenario->seed));
      watched.story = options_.json || output_;
      watched.go_on = [&runs, i](std::uint64_t, Instant now) {
        runs[i].now = now;
        return !interrupted();
      };
      std::optional<Result> result = recorded(scenario, watched, written);
      runs[i].log = log.str();
      if (!result) return;
      runs[i].result = std::make_unique<Result>(std::move(*result));
    };
    pieces.done = [&](std::size_t i) {
      progress_.clear();
      terminal_.err << runs[i].log;
      if (!runs[i].result) return false;
      failed += runs[i].result->holds() ? 0 : 1;
      if (options_.quiet) terminal_.out << quiet_text(*runs[i].result, text_options({}));
      results.push_back(std::move(*runs[i].result));
      runs[i].result.reset();
      runs[i].log.clear();
      told = i + 1;
      if (output_) output_->mark_finished(folder(scenarios[i / seeds], first + i % seeds));
      if (results.size() == seeds) tell_seeds(results);
      if (told == runs.size()) tell_seeds_table(*scenarios.front(), std::span{results_}.last(told), seeds);
      progress_.show_runs(told, runs.size(), failed, under_way());
      return true;
    };
    pieces.waiting = [&] {
      progress_.show_runs(told, runs.size(), failed, under_way());
      return !interrupted();
    };
    const ProgressLine line{progress_};
    try {
      const bool whole = run_ordered(runs.size(), threads(), pieces);
      keep(results);
      return whole;
    } catch (const RunStopped&) {
      keep(results);
      throw;
    }
  }

  void tell_seeds(std::vector<Result>& results) {
    if (prints_text()) {
      separate();
      terminal_.out << seeds_text(results, text_options({}), !options_.quiet);
      if (const std::string hint = warm_start_text(results, text_options({}));
          !hint.empty() && !std::exchange(has_named_warm_start_, true))
        terminal_.out << hint;
      terminal_.out.flush();
    }
    if (options_.quiet) terminal_.err << warning_lines(shown_warnings(results));
    keep(results);
  }

  // `runs` has all seeds of each variant of a file.
  void tell_seeds_table(const Scenario& scenario, std::span<const Result> runs, std::size_t seeds) {
    if (!prints_text()) return;
    terminal_.out << "\n" << seeds_ending(runs, seeds, text_options({}));
    for (const Result& result : runs) {
      if (result.holds()) continue;
      const std::string command = replay_command(short_name(scenario.file), result.seed, options_.overrides) +
                                  variant_words() + (options_.focus ? " --focus" : "");
      terminal_.out << commands_text(
          {"run.next.replay-label"},
          {what_to_ask({result}) ? with_alternatives(command, "why") : SuggestedCommand{command}}, text_options({}));
      break;
    }
    terminal_.out.flush();
  }

  RunOptions options_;
  const Terminal& terminal_;
  Progress progress_;
  std::optional<RunOutput> output_;
  std::optional<OutputFile> page_;
  std::optional<TableOutput> table_;
  std::vector<PageRun> pages_;
  bool has_named_warm_start_ = false;
  std::vector<Result> results_;
  std::size_t runs_ = 0;  // in all, without seeds
  bool printed_ = false;
};

}  // namespace

int run_command(const RunOptions& options, const Terminal& terminal) {
  try {
    RunOptions named = options;
    for (std::string& file : named.files) file = scenario_file(file);
    named = with_saved_run(std::move(named), terminal);
    if (!resolve_fault(named, terminal)) return exit_code::usage;
    return Runner{std::move(named), terminal}.run();
  } catch (const InvariantViolation& broken) {
    terminal.err << "kafkasim: internal error: " << broken.what() << "\n";
    return exit_code::broken;
  }
}

}  // namespace kafkasim::sim
