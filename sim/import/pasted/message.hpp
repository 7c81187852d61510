// Separates configuration files from the message that contains them.
#pragma once

#include <string>
#include <vector>

#include "sim/import/pasted/pasted_text.hpp"

namespace kafkasim::sim::pasted {

struct CodeBlock {
  std::string text;  // begins with empty lines, so that its lines keep their numbers
  int first_line = 0, last_line = 0;
  bool is_closed = false;
};

struct Message {
  std::string text;  // all lines but a stated version
  std::vector<CodeBlock> blocks;
  std::vector<int> lines_outside;  // of the blocks, without empty lines
  bool has_setting_outside = false;
};

/// Finds the Markdown code blocks, or else the YAML between other lines. A stated version goes to `found`.
Message split_message(const std::string& path, const std::string& text, Statements statements, Text& found);

}  // namespace kafkasim::sim::pasted
