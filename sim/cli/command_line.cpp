// Arguments to options: the only file that knows CLI11.
#include "sim/cli/command_line.hpp"

#include <sys/ioctl.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <charconv>
#include <cstdlib>
#include <exception>
#include <filesystem>
#include <iostream>
#include <new>

#include "sim/kernel/trace.hpp"
#include "sim/measure/names.hpp"
#include "sim/report/version.hpp"
#include "sim/scenario/diagnostics.hpp"
#include "sim/scenario/option_table.hpp"
#include "sim/text/number_text.hpp"

namespace kafkasim::sim {
namespace {

bool is_terminal(const std::ostream& stream) {
  if (&stream == &std::cout) return isatty(STDOUT_FILENO) != 0;
  if (&stream == &std::cerr) return isatty(STDERR_FILENO) != 0;
  return false;
}

// What goes into a pipe or a file is the same everywhere.
constexpr int kColumns = 110;

constexpr int kErrColumns = 160;

int columns(const std::ostream& stream, int file, int otherwise) {
  winsize size{};
  if (!is_terminal(stream) || ioctl(file, TIOCGWINSZ, &size) != 0 || size.ws_col == 0) return otherwise;
  return std::clamp<int>(size.ws_col, 60, 120);
}

bool wants_colours() {
  const char *const no_color = std::getenv("NO_COLOR"), *const term = std::getenv("TERM");
  return (no_color == nullptr || *no_color == '\0') && (term == nullptr || std::string_view{term} != "dumb");
}

Terminal terminal_of(std::ostream& out, std::ostream& err, std::istream* in) {
  const bool colours = wants_colours();
  return {out,
          err,
          colours && is_terminal(out),
          colours && is_terminal(err),
          is_terminal(err),
          columns(out, STDOUT_FILENO, kColumns),
          columns(err, STDERR_FILENO, kErrColumns),
          in == nullptr ? &std::cin : in,
          in == nullptr && isatty(STDIN_FILENO) != 0};
}

constexpr std::uint64_t kMostSeeds = 1'000'000;
constexpr const char* kCures =
    "Try single changes for whatever went wrong, and show on the page what would have saved it";

// As in a scenario file: digits without a sign, and none that would mean another base elsewhere.
std::optional<std::uint64_t> whole_number(std::string_view text) {
  std::uint64_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  const bool leading_zero = text.size() > 1 && text.front() == '0';
  if (error != std::errc{} || end != text.data() + text.size() || leading_zero) return std::nullopt;
  return value;
}

std::string check_number(const std::string& text) {
  return whole_number(text) ? "" : "'" + text + "' is no whole number from 0 on, such as 7";
}

// "1..50"
std::optional<std::pair<std::uint64_t, std::uint64_t>> seed_range(const std::string& text) {
  const std::size_t dots = text.find("..");
  if (dots == std::string::npos) return std::nullopt;
  const auto first = whole_number(std::string_view{text}.substr(0, dots));
  const auto last = whole_number(std::string_view{text}.substr(dots + 2));
  if (!first || !last || *first > *last) return std::nullopt;
  return std::pair{*first, *last};
}

struct Arguments {
  RunOptions run;
  AssignOptions assign;
  WhyOptions why;
  ExploreOptions explore;
  std::vector<std::string> check_files, check_sets, words, import_files;
  std::string plot_directory;
  ReportOptions report;
  DrillOptions drill;
  std::string left, right;  // of compare
  std::string seeds;
};

void describe_run(CLI::App& app, Arguments& arguments) {
  CLI::App* run = app.add_subcommand("run", "Run scenarios and give the verdict");
  RunOptions& options = arguments.run;
  run->add_option("FILE", options.files, "Scenario files; or a directory written by --out, to run the same again")
      ->required();
  CLI::Option* seed = run->add_option("--seed", options.seed, "Seed of the run; outranks the file");
  seed->check([](const std::string& text) -> std::string {
    return seed_range(text + ".." + text) ? "" : "'" + text + "' is no seed: a whole number from 0 to 2^64 - 1";
  });
  run->add_option("--seeds", arguments.seeds, "A..B: once for each seed; every expectation must hold for every one")
      ->excludes(seed)
      ->check([](const std::string& text) -> std::string {
        const auto range = seed_range(text);
        if (!range) return "'" + text + "' is no range such as 1..50";
        return range->second - range->first < kMostSeeds ? "" : "'" + text + "' is more than a million seeds";
      });
  run->add_option("--jobs", options.jobs, "Threads for variants and --seeds; the results are the same for any number")
      ->check(check_number)
      ->check(CLI::Range(1, 1024));
  run->add_option("--set", options.sets, "PATH=VALUE, e.g. producers.checkout.config.acks=1; may be repeated")
      ->allow_extra_args(false);
  CLI::Option* json = run->add_flag("--json", options.json, "The result document on standard output, and nothing else");
  run->add_flag("--quiet", options.quiet, "One line per run, and the expectations that fail")->excludes(json);
  run->add_flag("--stats", options.stats,
                "What each run cost: events by kind, time per event, memory; on standard error")
      ->excludes("--seeds");
  run->add_option("--story", options.story, "all: lesser events too")->check(CLI::IsMember({"short", "all"}));
  run->add_option("--figures", options.figures, "all: not only those that differ or matter")
      ->check(CLI::IsMember({"few", "all"}));
  run->add_option("--out", options.out,
                  "Directory for result, events, series, latencies and the scenario; only what kafkasim wrote there "
                  "before is replaced");
  run->add_option("--report", options.report, "File for a page (HTML) on which the run can be seen")
      ->excludes("--seeds");
  run->add_flag("--cures", options.cures, kCures)->needs("--report");
  run->add_option("--log", options.log, "Log on standard error")
      ->check(CLI::IsMember({"trace", "debug", "info", "warn", "error", "off"}));
}

void describe_why(CLI::App& app, Arguments& arguments) {
  WhyOptions& options = arguments.why;
  CLI::App* why = app.add_subcommand("why", "Say why something went wrong, and try what would have prevented it");
  CLI::App* state = app.add_subcommand("state", "Show what is true at an instant, and who believes what");
  for (CLI::App* command : {why, state}) {
    command->add_option("FILE", options.file, "Scenario file, or a directory written by run --out")->required();
    command->add_option("--variant", options.variant, "One of the file's variants");
    command->add_option("--seed", options.seed, "Seed of the run; outranks the file")->check(check_number);
    command->add_option("--set", options.sets, "PATH=VALUE; may be repeated")->allow_extra_args(false);
    command->add_flag("--json", options.json, "As a JSON document");
  }
  why->add_option(
      "SUBJECT", options.subject,
      "lost, failed, skipped, reordered, duplicated, outage, pause, lag, latency; outage:2 is the second one; "
      "a number is an expectation; orders-0@42 or checkout#4711 a record. Without it: the worst");
  why->add_option("--of", options.of, "Producer or group that suffered");
  why->add_option("--seeds", options.seeds, "Further seeds with which a change must help, too")
      ->check(check_number)
      ->check(CLI::Range(0, 1000));
  why->add_option("--jobs", options.jobs, "Threads; the answer is the same for any number")
      ->check(check_number)
      ->check(CLI::Range(1, 1024));
  state->add_option("--at", options.at, "Simulated time, such as 14.3s")->required();
  state->add_option("--group", options.group, "The tables that kafka-consumer-groups --describe prints of it then");
}

void describe_explore(CLI::App& app, ExploreOptions& options) {
  CLI::App* explore =
      app.add_subcommand("explore", "Crash each machine at every step of a pipeline's work: what is lost or repeated?");
  explore->add_option("FILE", options.file, "Scenario file, or a directory written by run --out")->required();
  explore->add_option("--crash", options.crash, "PIPELINE or consumer group whose work is interrupted")->required();
  explore->add_option("--variant", options.variant, "One of the file's variants; without it, each of them");
  explore->add_option("--seed", options.seed, "Seed of the runs; outranks the file")->check(check_number);
  explore->add_option("--set", options.sets, "PATH=VALUE; may be repeated")->allow_extra_args(false);
  explore->add_option("--jobs", options.jobs, "Threads; the answer is the same for any number")
      ->check(check_number)
      ->check(CLI::Range(1, 1024));
  explore->add_option("--out", options.out,
                      "Directory for a scenario file of each crash that does harm; only what kafkasim wrote there "
                      "before is replaced");
  explore->add_flag("--json", options.json, "As a JSON document, scenarios included");
}

void describe_others(CLI::App& app, Arguments& arguments) {
  CLI::App* check = app.add_subcommand("check", "Read scenarios and show every mistake, without running them");
  check->add_option("FILE", arguments.check_files, "Scenario files")->required();
  check->add_option("--set", arguments.check_sets, "PATH=VALUE; may be repeated")->allow_extra_args(false);
  CLI::App* list = app.add_subcommand("list", "Scenarios that come with the program, by the question they answer");
  list->add_option("WORD", arguments.words, "Only those in which all these words stand");
  CLI::App* drill =
      app.add_subcommand("drill", "Bet on what a cluster will do, then see it: questions as in an interview");
  drill->add_option("WORD", arguments.drill.words, "Only lessons in which all these words stand; or scenario files");
  drill->add_flag("--list", arguments.drill.list, "The questions alone");
  drill->add_option("--from", arguments.drill.from, "Number of the question to begin with")
      ->check(check_number)
      ->check(CLI::Range(1, 100'000));
  drill->add_option("--seed", arguments.drill.seed, "Seed of the runs")->check(check_number);
  CLI::App* importing = app.add_subcommand("import", "Make a scenario of files that a real cluster has");
  importing
      ->add_option(
          "FILE", arguments.import_files,
          "Kafka's properties files, docker-compose.yml, Strimzi resources, Spring's application.yml or .properties")
      ->required();
  app.add_subcommand("schema", "JSON Schema of scenario files, for editors");
  app.add_subcommand("names", "Measured names for expect, when and wait, as a Markdown table");
  CLI::App* plot = app.add_subcommand("plot", "Draw the plots of a result directory (SVG and PNG, with gnuplot)");
  plot->add_option("DIR", arguments.plot_directory, "Directory written by run --out")->required();
  CLI::App* report =
      app.add_subcommand("report", "Write the page of a result directory: one HTML file, for offline use");
  report->add_option("DIR", arguments.report.directory, "Directory written by run --out")->required();
  report->add_flag("--live", arguments.report.live,
                   "With the engine: the scenario can be changed and run again in the page");
  report->add_flag("--cures", arguments.report.cures, kCures);
  CLI::App* compare = app.add_subcommand("compare", "Show the first event where two results part, and what led to it");
  compare->add_option("DIR1", arguments.left, "Directory written by run --out")->required();
  compare->add_option("DIR2", arguments.right, "Another one")->required();
  CLI::App* assign = app.add_subcommand("assign", "Show what a partition assignor gives to which member");
  assign->add_option("ASSIGNOR", arguments.assign.assignor, "range, roundrobin, sticky or cooperative-sticky")
      ->required();
  assign->add_option("--topic", arguments.assign.topics, "NAME:PARTITIONS; may be repeated")
      ->required()
      ->allow_extra_args(false);
  assign
      ->add_option("--member", arguments.assign.members,
                   "NAME, or NAME:TOPIC+TOPIC for what it subscribes to; may be repeated")
      ->required()
      ->allow_extra_args(false);
  assign
      ->add_option("--owned", arguments.assign.owned,
                   "NAME=TOPIC-0+TOPIC-1: what a member has already (NAME=...@3: since generation 3); may be repeated")
      ->allow_extra_args(false);
  assign
      ->add_option("--join", arguments.assign.joining,
                   "A member, as with --member, that joins when the others have their partitions; may be repeated")
      ->allow_extra_args(false);
  assign->add_option("--leave", arguments.assign.leaving, "NAME of a member that leaves then; may be repeated")
      ->allow_extra_args(false);
}

int dispatch(const CLI::App& app, Arguments& arguments, const Terminal& terminal) {
  if (!arguments.seeds.empty()) arguments.run.seeds = seed_range(arguments.seeds);
  if (app.got_subcommand("run")) return run_command(arguments.run, terminal);
  if (app.got_subcommand("why")) return why_command(arguments.why, terminal);
  if (app.got_subcommand("state")) return state_command(arguments.why, terminal);
  if (app.got_subcommand("explore")) return explore_command(arguments.explore, terminal);
  if (app.got_subcommand("check")) return check_command(arguments.check_files, arguments.check_sets, terminal);
  if (app.got_subcommand("list")) return list_command(arguments.words, terminal);
  if (app.got_subcommand("drill")) return drill_command(arguments.drill, terminal);
  if (app.got_subcommand("import")) return import_command(arguments.import_files, terminal);
  if (app.got_subcommand("plot")) return plot_command(arguments.plot_directory, terminal);
  if (app.got_subcommand("report")) return report_command(arguments.report, terminal);
  if (app.got_subcommand("compare")) return compare_command(arguments.left, arguments.right, terminal);
  if (app.got_subcommand("assign")) return assign_command(arguments.assign, terminal);
  terminal.out << (app.got_subcommand("schema") ? schema() : names_markdown());
  return exit_code::holds;
}

// CLI11 would say that a command is missing. Empty: the first word is a command or an option.
std::string unknown_command(const CLI::App& app, int argc, const char* const* argv) {
  if (argc < 2 || argv[1][0] == '-') return {};
  const std::string word = argv[1];
  std::vector<std::string> known;
  for (const CLI::App* command : app.get_subcommands([](const CLI::App*) { return true; }))
    known.push_back(command->get_name());
  if (std::find(known.begin(), known.end(), word) != known.end()) return {};
  std::error_code error;
  const bool file = std::filesystem::exists(word, error);
  return "unknown command '" + word + "'" + (file ? "; did you mean 'kafkasim run " + word + "'?" : hint(word, known));
}

}  // namespace

constexpr const char* kGreeting =
    "kafkasim simulates an Apache Kafka cluster: what is lost, duplicated, delayed or unavailable, and why.\n\n"
    "  kafkasim run acks-and-a-leader-crash    a first verdict\n"
    "  kafkasim list consumer crash            scenarios about what you have in mind\n"
    "  kafkasim drill                          bet on what a cluster will do, then see it\n"
    "  kafkasim --help                         all commands\n";

int run_command_line(int argc, const char* const* argv, std::ostream& out, std::ostream& err, std::istream* in) {
  CLI::App app{"Simulates an Apache Kafka cluster: what was lost, duplicated, delayed or unavailable, and why.",
               "kafkasim"};
  app.set_version_flag("--version", program_name() + " (commit " + program_commit() + ")");
  app.require_subcommand(1);
  app.footer(
      "Exit: 0 all expectations hold (compare: the same; drill: all bets were right; explore: no crash does harm), 1 "
      "one fails, 2 usage or scenario "
      "error, 3 broken invariant, 130 interrupted.");
  Arguments arguments;
  describe_run(app, arguments);
  describe_why(app, arguments);
  describe_explore(app, arguments.explore);
  describe_others(app, arguments);
  if (argc > 1 && argv[1] == std::string_view{"help"}) {  // "help why" is "why --help"
    std::vector<const char*> words{argv[0]};
    if (argc > 2) words.push_back(argv[2]);
    words.push_back("--help");
    return run_command_line(static_cast<int>(words.size()), words.data(), out, err, in);
  }
  if (argc < 2) {  // a status that no script takes for a success
    err << kGreeting;
    return exit_code::usage;
  }
  if (const std::string problem = unknown_command(app, argc, argv); !problem.empty()) {
    err << "kafkasim: error: " << printable(problem) << "\n";
    return exit_code::usage;
  }
  try {
    app.parse(argc, argv);
    if ((app.get_subcommand("run")->count("--out") > 0 && arguments.run.out.empty()) ||
        (app.get_subcommand("explore")->count("--out") > 0 && arguments.explore.out.empty()))
      throw CLI::ValidationError("--out", "wants a directory");
    if (app.get_subcommand("run")->count("--report") > 0 && arguments.run.report.empty())
      throw CLI::ValidationError("--report", "wants a file");
    const int code = dispatch(app, arguments, terminal_of(out, err, in));
    out.flush();
    if (!out) throw OutputError{"cannot write the results to standard output"};
    return code;
  } catch (const CLI::ParseError& error) {
    return app.exit(error, out, err) == 0 ? exit_code::holds : exit_code::usage;
  } catch (const OutputError& error) {
    err << "kafkasim: error: " << printable(error.what()) << "\n";
    return exit_code::usage;
  } catch (const std::filesystem::filesystem_error& error) {  // somebody took files away, or a disk failed
    err << "kafkasim: error: " << printable_line(error.path1().string()) << ": " << error.code().message() << "\n";
    return exit_code::usage;
  } catch (const std::bad_alloc&) {
    err << "kafkasim: error: not enough memory for this run\n";
    return exit_code::usage;
  } catch (const std::exception& error) {  // a broken invariant, or what nobody expected
    err << "kafkasim: internal error: " << error.what() << "\n";
    return exit_code::broken;
  }
}

}  // namespace kafkasim::sim
