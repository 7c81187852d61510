// Wraps suggested commands to the width of the terminal, so that they can still be pasted into a shell.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "sim/common/text/message.hpp"

namespace kafkasim::sim {

struct SuggestedCommand {
  std::string command;  // one command, or several separated by semicolons
  Message remark{};     // describes the command
};

/// Breaks a command into rows of at most `columns`, as far as its words allow. The rows can be pasted into a shell:
/// each ends in a semicolon or a backslash. The remark follows in parentheses if everything fits in one row.
std::vector<std::string> command_rows(const SuggestedCommand& suggestion, std::size_t columns);

}  // namespace kafkasim::sim
