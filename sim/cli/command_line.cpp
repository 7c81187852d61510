// Parses the arguments, calls the command, and turns its exceptions into exit statuses.
#include "sim/cli/command_line.hpp"

#include <sys/ioctl.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <exception>
#include <filesystem>
#include <iostream>
#include <new>

#include "sim/cli/arguments/argument_errors.hpp"
#include "sim/cli/arguments/command_arguments.hpp"
#include "sim/cli/command_help.hpp"
#include "sim/cli/interrupt.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/input_files.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/scenario/change/shell_text.hpp"
#include "sim/scenario/schema/option_table.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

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

int rows(const std::ostream& stream) {
  winsize size{};
  return is_terminal(stream) && ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 ? size.ws_row : 0;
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
          in == nullptr && isatty(STDIN_FILENO) != 0,
          is_terminal(out),
          rows(out)};
}

CommandHelp help_of(const CLI::App& command) {
  CommandHelp help;
  help.text = &*std::find_if(command_texts().begin(), command_texts().end(),
                             [&](const CommandText& text) { return text.name == command.get_name(); });
  help.usage = "kafkasim " + command.get_name();
  bool has_options = false;
  for (const CLI::Option* option : command.get_options()) {
    if (option == command.get_help_ptr()) continue;
    OptionHelp row{option->get_name(), option->get_description(), {}, option->get_type_name()};
    for (const std::string& name : option->get_lnames()) row.spellings.push_back("--" + name);
    for (const std::string& name : option->get_snames()) row.spellings.push_back("-" + name);
    if (option->get_positional() && option->get_items_expected_max() > 1) row.names += "...";
    if (!option->get_option_text().empty()) row.names += " " + option->get_option_text();
    if (!option->get_snames().empty()) row.text += " `-" + option->get_snames().front() + "` is the short form.";
    if (option->get_required() || option->get_positional())
      help.usage += option->get_required() ? " " + row.names : " [" + row.names + "]";
    else
      has_options = true;
    help.options.push_back(std::move(row));
  }
  if (has_options) help.usage += " [OPTIONS]";
  if (command.get_name() == "serve") help.usage += " [-- COMMAND...]";
  if (command.get_name() == "test") help.usage += " -- COMMAND...";
  return help;
}

bool takes_command(std::string_view name) { return name == "serve" || name == "test"; }

void take_seeds(Arguments& arguments) {
  if (arguments.seeds.empty()) return;
  const auto range = arguments.run.seeds = arguments.review.seeds = arguments.sweep.seeds = seed_range(arguments.seeds);
  arguments.why.seeds = range ? range->second - range->first + 1 : 0;
  if (arguments.seeds.find("..") != std::string::npos) arguments.why.seed_range = range;
}

int dispatch(const CLI::App& app, Arguments& arguments, const Terminal& terminal) {
  forget_inputs();  // tests run many commands in one process
  take_seeds(arguments);
  std::optional<Duration> timeout;
  if (!arguments.timeout.empty()) timeout = read_timeout(arguments.timeout).value_or(Duration{});
  if (arguments.report.serve && timeout) {  // it limits each request, not the server
    arguments.report.request_timeout = *timeout;
    timeout.reset();
  }
  const CommandLimits limits{arguments.max_events, timeout};
  arguments.run.keeps_partial = true;
  if (app.got_subcommand("run")) return run_command(arguments.run, terminal);
  if (app.got_subcommand("review")) return review_command(arguments.review, terminal);
  if (app.got_subcommand("serve")) return serve_command(arguments.serve, terminal);
  if (app.got_subcommand("test")) return test_command(arguments.test, terminal);
  if (app.got_subcommand("tell")) return tell_command(arguments.words, arguments.tell_port, terminal);
  if (app.got_subcommand("why")) return why_command(arguments.why, terminal);
  if (app.got_subcommand("state")) return state_command(arguments.why, terminal);
  if (app.got_subcommand("explore")) return explore_command(arguments.explore, terminal);
  if (app.got_subcommand("shrink")) return shrink_command(arguments.shrink, terminal);
  if (app.got_subcommand("sweep")) return sweep_command(arguments.sweep, terminal);
  if (app.got_subcommand("merge")) return merge_command(arguments.shard_files, arguments.sweep.output, terminal);
  if (app.got_subcommand("check")) return check_command(arguments.check_files, arguments.check_overrides, terminal);
  if (app.got_subcommand("list")) return list_command(arguments.words, arguments.all_hits, terminal);
  if (app.got_subcommand("metrics")) return metrics_command(arguments.words, terminal);
  if (app.got_subcommand("learn")) return learn_command(arguments.learn, terminal);
  if (app.got_subcommand("exercise")) return exercise_command(arguments.exercise, terminal);
  if (app.got_subcommand("explain")) return explain_command(arguments.words, terminal);
  if (app.got_subcommand("drill")) return drill_command(arguments.drill, terminal);
  if (app.got_subcommand("import"))
    return import_command(arguments.import_files, arguments.import_cluster, arguments.import_profiles, terminal);
  if (app.got_subcommand("new")) return new_command(arguments.new_file, terminal);
  if (app.got_subcommand("plot")) return plot_command(arguments.plot, terminal);
  if (app.got_subcommand("report")) return report_command(arguments.report, terminal);
  if (app.got_subcommand("compare")) return compare_command(arguments.left, arguments.right, terminal);
  if (app.got_subcommand("assign")) return assign_command(arguments.assign, terminal);
  if (app.got_subcommand("rules")) return rules_command(arguments.rules, terminal);
  terminal.out << schema();
  return exit_code::holds;
}

int tell_stop(const RunStopped& stopped, std::ostream& err) {
  const StopReason reason = stopped.reason();
  std::string text = reason == StopReason::interrupt     ? "interrupted"
                     : reason == StopReason::timeout     ? "--timeout was reached"
                     : reason == StopReason::no_progress ? "error"
                                                         : "";
  if (!text.empty() && *stopped.what() != '\0') text += reason == StopReason::interrupt ? "; " : ": ";
  err << "kafkasim: " << printable(text + stopped.what()) << "\n";
  return reason == StopReason::interrupt     ? exit_code::interrupted
         : reason == StopReason::no_progress ? exit_code::usage
                                             : exit_code::limit;
}

// CLI11 would say that a command is missing. Empty: the first word is a command or an option.
std::string unknown_command(const CLI::App& app, int argc, const char* const* argv) {
  if (argc < 2 || argv[1][0] == '-') return {};
  const std::string word = argv[1];
  std::vector<std::string> known;
  for (const CLI::App* command : app.get_subcommands([](const CLI::App*) { return true; }))
    known.push_back(command->get_name());
  known.insert(known.end(), {"playground", "help"});
  if (std::find(known.begin(), known.end(), word) != known.end()) return {};
  std::error_code error;
  const bool file = std::filesystem::exists(word, error);
  return "unknown command '" + word + "'" +
         (file ? "; to run this scenario, write: kafkasim run " + shell_path(word) : hint(word, known));
}

// The first example of each command that needs a scenario names a lesson. The result is empty if it has a scenario.
std::string missing_scenario_text(const CLI::App& app) {
  for (const CommandText& text : command_texts()) {
    const std::string name{text.name};
    for (const char* positional : {"FILE", "SOURCE"})
      if (const CLI::Option* file = app.get_subcommand(name)->get_option_no_throw(positional);
          app.got_subcommand(name) && file != nullptr && file->count() == 0)
        return "kafkasim: error: " + name + " needs a scenario file or the name of a lesson. For example:\n  " +
               std::string{text.examples.front().command} +
               "\nkafkasim list shows the lessons, and kafkasim new writes a scenario file.\n";
  }
  return "";
}

std::size_t help_columns(const std::ostream& out) {
  return static_cast<std::size_t>(columns(out, STDOUT_FILENO, kColumns));
}

}  // namespace

std::vector<CommandHelp> command_help() {
  CLI::App app;
  Arguments arguments;
  describe(app, arguments);
  std::vector<CommandHelp> help;
  for (const CommandText& text : command_texts()) help.push_back(help_of(*app.get_subcommand(std::string{text.name})));
  return help;
}

int run_command_line(int argc, const char* const* argv, std::ostream& out, std::ostream& err, std::istream* in) {
  CLI::App app{"", "kafkasim"};
  Arguments arguments;
  describe(app, arguments);
  if (argc > 1 && argv[1] == std::string_view{"help"}) {
    if (argc == 2) {
      out << all_commands_text(help_columns(out));
      return exit_code::holds;
    }
    const char* const words[] = {argv[0], argv[2], "--help"};  // "help why" is "why --help"
    return run_command_line(3, words, out, err, in);
  }
  if (argc > 1 && argv[1] == std::string_view{"playground"}) {
    std::vector<const char*> words{argv[0], "report", "--serve"};
    words.insert(words.end(), argv + 2, argv + argc);
    return run_command_line(static_cast<int>(words.size()), words.data(), out, err, in);
  }
  if (argc < 2) {  // a status that no script takes for a success
    err << first_help_text(help_columns(out));
    return exit_code::usage;
  }
  if (const std::string problem = unknown_command(app, argc, argv); !problem.empty()) {
    err << "kafkasim: error: " << printable(problem) << "\n";
    return exit_code::usage;
  }
  try {
    // The words of an application's command are no options.
    const char* const* dashes = std::find(argv, argv + argc, std::string_view{"--"});
    const bool has_command = argc > 1 && takes_command(argv[1]) && dashes != argv + argc;
    if (argc > 3 && argv[1] == std::string_view{"test"} && !has_command && *argv[2] != '-' && *argv[3] != '-')
      throw CLI::ValidationError("test", "write -- before the command of your application");
    if (has_command) arguments.test.processes.command = arguments.serve.processes.command = {dashes + 1, argv + argc};
    app.parse(has_command ? static_cast<int>(dashes - argv) : argc, argv);
    if (has_command && arguments.serve.processes.command.empty()) throw CLI::ValidationError("--", "needs a command");
    if ((app.get_subcommand("run")->count("--out") > 0 && arguments.run.out.empty()) ||
        (app.get_subcommand("explore")->count("--out") > 0 && arguments.explore.out.empty()))
      throw CLI::ValidationError("--out", "needs a directory");
    if (app.get_subcommand("run")->count("--report") > 0 && arguments.run.report.empty())
      throw CLI::ValidationError("--report", "needs a file name");
    if (app.got_subcommand("report") && arguments.report.source.empty() && !arguments.report.serve)
      throw CLI::RequiredError("SOURCE");
    const int code = dispatch(app, arguments, terminal_of(out, err, in));
    out.flush();
    if (!out) throw OutputError{"cannot write the results to standard output"};
    return code;
  } catch (const CLI::CallForHelp&) {
    const std::size_t width = help_columns(out);
    const std::vector<CLI::App*> commands = app.get_subcommands();
    out << (commands.empty() ? first_help_text(width) : command_help_text(help_of(*commands.front()), width));
    return exit_code::holds;
  } catch (const CLI::ParseError& error) {
    if (error.get_exit_code() == 0) return app.exit(error, out, err);  // --version
    const bool is_missing = error.get_exit_code() == static_cast<int>(CLI::ExitCodes::RequiredError);
    const std::string text = is_missing && !has_unknown_option(app) ? missing_scenario_text(app) : "";
    err << (text.empty() ? "kafkasim: error: " + printable(parse_error_text(app, error)) + "\n" : text);
    return exit_code::usage;
  } catch (const RunStopped& stopped) {
    return tell_stop(stopped, err);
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
