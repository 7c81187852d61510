// The help texts. `--help`, the manual page and docs/reference/command-line.md are all made from them.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace kafkasim::sim {

struct CommandExample {
  std::string_view comment;
  std::string_view command;
};

struct CommandText {
  std::string_view name;
  std::string_view summary;
  std::string_view description;  // an empty line separates paragraphs
  std::vector<CommandExample> examples;
  std::string_view statuses;  // the text after "Exit status: "
};

struct OptionHelp {
  std::string names;  // "--seed N"
  std::string text;
  std::vector<std::string> spellings{};  // the long form and the short form
  std::string type{};                    // as CLI11 describes the value; it lists a fixed set of words as {A,B}
};

struct CommandHelp {
  const CommandText* text = nullptr;
  std::string usage;
  std::vector<OptionHelp> options;  // the positional arguments first
};

inline constexpr std::string_view kProgramDescription =
    "kafkasim simulates an Apache Kafka cluster under faults. It shows which records are lost, duplicated, reordered "
    "or delayed, and explains why. A scenario is a YAML file with a cluster, topics, clients, faults and expectations. "
    "The same scenario, random seed and version always give the same output.";

inline constexpr std::string_view kProgramStatuses =
    "0 success, 1 an expectation failed (see each command), 2 an error in the command line or the scenario, 3 a bug in "
    "kafkasim (please report it), 4 stopped by --max-events or --timeout, 130 interrupted.";

/// In the order of the manual. A test runs the examples in this order, in one directory.
std::span<const CommandText> command_texts();

/// Those of `kafkasim help`. The same test runs them.
std::vector<CommandExample> program_examples();

/// The texts together with the options that the parser knows. command_line.cpp defines this function.
std::vector<CommandHelp> command_help();

// These texts are wrapped to `columns`.

/// The output of `kafkasim --help`: the ten commands that users need first. It fits a screen of 80 by 24 characters.
std::string first_help_text(std::size_t columns);
/// The output of `kafkasim help`.
std::string all_commands_text(std::size_t columns);
/// The output of `kafkasim COMMAND --help`.
std::string command_help_text(const CommandHelp& help, std::size_t columns);

}  // namespace kafkasim::sim
