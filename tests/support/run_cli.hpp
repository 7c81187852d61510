// Runs the command line of kafkasim inside the test process.
#pragma once

#include <sstream>
#include <string>
#include <vector>

#include "sim/cli/command_line.hpp"

namespace kafkasim::sim::testing {

/// The exit status, standard output and standard error of a command.
struct CliResult {
  int code = 0;
  std::string out, err;
};

/// `input` is the standard input of the command.
inline CliResult run_cli(std::vector<std::string> arguments, const std::string& input = "") {
  arguments.insert(arguments.begin(), "kafkasim");
  std::vector<const char*> argv;
  for (const std::string& argument : arguments) argv.push_back(argument.c_str());
  std::ostringstream out, err;
  std::istringstream in{input};
  const int code = run_command_line(static_cast<int>(argv.size()), argv.data(), out, err, &in);
  return {code, out.str(), err.str()};
}

}  // namespace kafkasim::sim::testing
