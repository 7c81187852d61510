// Reads the replies of a student in `learn` and `drill`.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "sim/present/terminal/terminal.hpp"

namespace kafkasim::sim {

struct StudentReply {
  enum class Kind : std::uint8_t { answer, skip, quit };
  Kind kind = Kind::quit;
  std::optional<std::size_t> answer{};  // an index
};

/// Returns a trimmed line, with a single letter in lower case. Returns nothing at the end of the input or after an
/// interrupt.
std::optional<std::string> read_line(const Terminal& terminal);
/// Asks for one of the answers. On a terminal, an invalid reply repeats the prompt. From a file, it throws OutputError.
StudentReply read_reply(std::size_t answers, const Terminal& terminal);

}  // namespace kafkasim::sim
