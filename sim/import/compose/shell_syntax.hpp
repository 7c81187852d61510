// Splits a shell script into simple commands.
#pragma once

#include "sim/import/compose/text.hpp"

namespace kafkasim::sim::compose {

/// A simple command or a keyword. Its texts still have their quotes and variables. A function definition is the two
/// words NAME and "()".
struct ShellStatement {
  Words words;
  std::string output;  // the file after > or >>
  bool appends = false;
  std::string input_word;  // the word after <<<
  std::string document;    // the text of a here-document
};

std::vector<ShellStatement> parse_shell(std::string_view script);

/// Splits a command that is written as one string, as Compose does: it removes quotes and replaces no variables.
/// `has_operator` tells whether an operator of the shell, such as &&, is outside of quotes.
Words split_command(std::string_view text, bool& has_operator);

}  // namespace kafkasim::sim::compose
