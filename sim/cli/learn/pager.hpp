// Splits the text between two replies of a student into screens that fit the terminal.
#pragma once

#include <string>
#include <vector>

#include "sim/present/terminal/terminal.hpp"

namespace kafkasim::sim {

/// Each screen leaves one line for a prompt. It splits nothing unless the input and the output are a terminal with a
/// known height.
class Pager {
 public:
  explicit Pager(const Terminal& terminal) : terminal_{terminal} {}

  /// Whether the text fits one screen.
  bool fits(const std::string& text) const;
  /// Prints the blocks, which consist of whole lines. It breaks a block only if that block alone exceeds a screen. The
  /// caller prints the prompt of the last screen. Returns false if the student quits before that screen.
  bool show(const std::vector<std::string>& blocks);

 private:
  bool is_interactive() const { return terminal_.in_is_terminal && terminal_.out_is_terminal; }
  void print(std::string screen);

  const Terminal& terminal_;
  bool is_first_screen_ = true;
};

}  // namespace kafkasim::sim
