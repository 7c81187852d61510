// The command line as a function: main() only hands over its arguments, tests call the same.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <iosfwd>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/api/exit_code.hpp"
#include "sim/present/terminal/terminal.hpp"
#include "sim/record/recorder/file_choice.hpp"
#include "sim/scenario/change/overrides.hpp"

namespace kafkasim::sim {

class EventObserver;
namespace wire {
struct Replay;
}

struct RunOptions {
  std::vector<std::string> files;
  std::vector<std::string> variants;  // empty: all
  Overrides overrides;
  std::optional<std::uint64_t> seed;
  std::optional<std::pair<std::uint64_t, std::uint64_t>> seeds;  // first and last
  std::size_t jobs = 0;                                          // threads for variants and seeds; 0 = all cores
  bool json = false;
  bool quiet = false;
  bool focus = false;
  bool is_unchanged_rerun = false;  // all overrides and the seeds come from a result directory
  bool keeps_partial = false;  // see RunWatch
  bool repeats_stops = false;  // the runs of a partial result end where they were stopped
  std::string stopped_result;  // then the result.json that has those times
  bool stats = false;      // what each run cost, on standard error
  std::string story;       // "all": lesser events too
  std::string figures;     // "all": not only those that differ or matter
  bool all = false;        // both of these, and all checks of a lesson
  std::string out;         // directory; "" = none
  FileChoice recording;    // of that directory
  std::string product;     // if that directory is temporary: what is made from it, "picture" or "report"
  std::string start_date;  // of the OpenMetrics file; "" = the default
  std::string report;      // file of the page; "" = none
  bool remedies = false;   // ... with what would have saved each loss
  std::string table;       // see TableOutput
  std::string log = "error";
  std::vector<std::string> curves;  // metrics that are sampled into series/curves.csv, each with an optional "LABEL: "
  std::string journal;                         // the file, if a directory of `serve` is run
  std::shared_ptr<const wire::Replay> replay;  // its content, once it is loaded
  std::function<void()> after_load;            // called when all inputs have been read, before the first run
  EventObserver* observer = nullptr;  // for programs built on this one: sees every event of a run without --seeds
};

struct AssignOptions {
  std::string assignor;
  std::vector<std::string> topics;   // NAME:PARTITIONS
  std::vector<std::string> members;  // NAME[:TOPIC+TOPIC...]
  std::vector<std::string> owned;    // NAME=TOPIC-0+TOPIC-1[@GENERATION]: before
  std::vector<std::string> joining;  // after the first assignment; as members
  std::vector<std::string> leaving;  // NAME
};

struct RulesOptions {
  std::string from;
  std::string to;  // empty: the default release
  bool json = false;
};

struct WhyOptions {
  std::string file;  // or a directory with a kept run
  std::string subject;
  std::string of;       // producer or group; "" = who suffered most
  std::string variant;  // "" = the one that suffered most
  Overrides overrides;
  std::optional<std::uint64_t> seed;
  std::optional<std::size_t> seeds;  // further ones with which a change must help, too; none: the default
  std::optional<std::pair<std::uint64_t, std::uint64_t>> seed_range;  // where to look for them; none: after `seed`
  std::size_t jobs = 0;                                               // 0 = all cores
  std::string at;                                                     // of `state`
  std::string group;  // the same, of this group alone; "" = of everybody
  bool all_changes = false;  // list the changes without effect too
  bool json = false;
};

struct ExploreOptions {
  std::string file;     // or a directory with a kept run
  std::string crash;    // pipeline whose work is interrupted
  std::string variant;  // "" = all
  Overrides overrides;
  std::optional<std::uint64_t> seed;
  std::size_t jobs = 0;  // 0 = all cores
  std::string out;       // directory for the scenarios; "" = none
  bool json = false;
};

struct SweepOutput {
  std::string directory;  // empty: none
  bool csv = false, json = false;
  bool all = false;   // each row of the summary gets a table with its statistics
  std::string table;  // see TableOutput
};

struct SweepOptions {
  std::string file;
  std::vector<std::string> vary, baseline, variants;
  Overrides overrides;                                           // only changes
  std::optional<std::pair<std::uint64_t, std::uint64_t>> seeds;  // first and last
  std::size_t jobs = 0;                                          // 0 = all cores
  std::optional<std::string> shard;                              // I/N
  std::optional<std::string> boundary;                           // PATH=LOW..HIGH
  std::string expectation, precision;                            // of the boundary; empty: the default
  bool dry_run = false;
  SweepOutput output;
};

struct DrillOptions {
  std::vector<std::string> words;  // of the lessons; or scenario files
  std::optional<std::uint64_t> seed;
  std::size_t from = 1;  // number of the first question
  bool list = false;     // the questions alone
  bool in_order = false;  // `from` was given, so the schedule does not reorder the questions
  bool shuffle = false, interview = false;
  bool open = false;  // only the open questions
  std::optional<std::size_t> limit;
  std::string anki;  // a file
};

struct LearnOptions {
  std::vector<std::string> words;  // a step or a question; empty: where the student stopped
  bool list = false, reset = false, answers = false;
};

struct ExerciseOptions {
  std::vector<std::string> words;  // a number or a file, and then NAME=VALUE for each change
  bool list = false, hint = false, solution = false, check = false, reset = false;
  std::optional<std::string> replay;  // a fault
  std::optional<std::uint64_t> seed;
};

/// Shows a ticket, or judges changes. The status is 1 if a goal fails.
int exercise_command(const ExerciseOptions& options, const Terminal& terminal);
int run_command(const RunOptions& options, const Terminal& terminal);
/// What caused a harm, and which single changes prevent it.
int why_command(const WhyOptions& given, const Terminal& terminal);
/// Truth beside what each participant believes at an instant.
int state_command(const WhyOptions& options, const Terminal& terminal);
/// Where a crash makes a pipeline lose or repeat work. Code 1 when one does.
int explore_command(const ExploreOptions& options, const Terminal& terminal);
/// Runs a scenario for each combination of settings and each random seed.
int sweep_command(const SweepOptions& options, const Terminal& terminal);
/// Combines the outputs of `sweep --shard`.
int merge_command(const std::vector<std::string>& files, const SweepOutput& output, const Terminal& terminal);
int check_command(const std::vector<std::string>& files, const Overrides& overrides, const Terminal& terminal);
/// The lessons that are relevant to the words, or all lessons. Without `all`, a search shows only the best hits.
int list_command(const std::vector<std::string>& words, bool all, const Terminal& terminal);
/// The metrics whose name or description has all the words.
int metrics_command(const std::vector<std::string>& words, const Terminal& terminal);
int learn_command(const LearnOptions& options, const Terminal& terminal);
int explain_command(const std::vector<std::string>& words, const Terminal& terminal);
/// Asks the questions of lessons, runs them and says who was right. Code 1 when a bet was wrong.
int drill_command(const DrillOptions& options, const Terminal& terminal);
/// Kafka's own files as a scenario on standard output; what was left out on standard error.
int import_command(const std::vector<std::string>& files, const std::string& cluster,
                   const std::vector<std::string>& profiles, const Terminal& terminal);
struct NewOptions {
  std::string lesson;  // "" = the starter scenario
  std::string output;  // "" = scenario.yaml, or the file name of the lesson
};
/// Writes a scenario to a file that does not exist yet.
int new_command(const NewOptions& options, const Terminal& terminal);
struct PlotOptions {
  std::string source;  // a result directory; with `output`, also a scenario
  std::string output;  // one picture; "" = all plots, into the directory
  std::vector<std::string> plots, metrics, variants, clients;
  Overrides overrides;
  std::optional<std::uint64_t> seed;
  std::string from, to, size, title, layout;
  bool focus = false;
};
int plot_command(const PlotOptions& options, const Terminal& terminal);
/// The form of `plot` that writes one picture.
int picture_command(const PlotOptions& given, const Terminal& terminal);
struct ReportOptions {
  std::string source;  // a result directory or a scenario
  std::string output;  // "" = report.html
  std::vector<std::string> variants;
  Overrides overrides;
  std::optional<std::uint64_t> seed;
  bool focus = false;
  bool live = false;      // with the engine, so that its scenario can be changed and run there
  bool remedies = false;  // with what would have saved each loss
  bool serve = false;     // serve the page instead of writing it; without a source, the playground
  int port = 0;
  Duration request_timeout = 2min;
};
/// The page of a result directory or of a scenario.
int report_command(const ReportOptions& options, const Terminal& terminal);
/// Two result directories, run by run. Code 1 when a pair is not the same.
int compare_command(const std::string& left, const std::string& right, const Terminal& terminal);
int assign_command(const AssignOptions& options, const Terminal& terminal);
/// The differences between two Kafka releases.
int rules_command(const RulesOptions& options, const Terminal& terminal);

/// Everything from the arguments to the exit code. Colours and progress only with real terminals behind the streams.
/// `in`: none: standard input.
int run_command_line(int argc, const char* const* argv, std::ostream& out, std::ostream& err,
                     std::istream* in = nullptr);

}  // namespace kafkasim::sim
