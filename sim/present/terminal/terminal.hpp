// The standard streams of a command, and the capabilities of the terminals behind them.
#pragma once

#include <iosfwd>

namespace kafkasim::sim {

struct Terminal {
  std::ostream& out;  // results only
  std::ostream& err;  // progress, log lines and errors
  bool out_colours = false;
  bool err_colours = false;
  bool err_is_terminal = false;
  int columns = 100;           // the width of `out`
  int err_columns = 160;       // the width of `err`
  std::istream* in = nullptr;  // the user's answers in a drill; only a drill needs it
  bool in_is_terminal = false;
  bool out_is_terminal = false;
  int rows = 0;  // the height of `out`; 0 if it is unknown or no terminal
};

}  // namespace kafkasim::sim
