// The program as typed on a command line, inside the process of the test.
#pragma once

#include <sstream>
#include <string>
#include <vector>

#include "sim/commands/cli/command_line.hpp"

namespace kafkasim::sim::testing {

struct Typed {
  int code = 0;
  std::string out, err;
};

/// `input`: what he answers when he is asked.
inline Typed type(std::vector<std::string> arguments, const std::string& input = "") {
  arguments.insert(arguments.begin(), "kafkasim");
  std::vector<const char*> argv;
  for (const std::string& one : arguments) argv.push_back(one.c_str());
  std::ostringstream out, err;
  std::istringstream in{input};
  const int code = run_command_line(static_cast<int>(argv.size()), argv.data(), out, err, &in);
  return {code, out.str(), err.str()};
}

}  // namespace kafkasim::sim::testing
