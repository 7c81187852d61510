#include "sim/cli/learn/prompt.hpp"

#include <poll.h>
#include <unistd.h>

#include <istream>
#include <ostream>

#include "sim/cli/interrupt.hpp"
#include "sim/common/text/message.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/hints.hpp"
#include "sim/scenario/literals/number_parser.hpp"

namespace kafkasim::sim {

std::optional<std::string> read_line(const Terminal& terminal) {
  if (terminal.in_is_terminal && terminal.in->rdbuf()->in_avail() <= 0) {
    pollfd keyboard{STDIN_FILENO, POLLIN, 0};
    while (poll(&keyboard, 1, 300) <= 0)  // notices Ctrl-C while it waits
      if (interrupted()) return std::nullopt;
  }
  std::string line;
  if (!std::getline(*terminal.in, line)) return std::nullopt;
  if (line.ends_with('\r')) line.pop_back();
  if (line.size() == 1 && line[0] >= 'A' && line[0] <= 'Z') line[0] = static_cast<char>(line[0] - 'A' + 'a');
  return std::string{trimmed(line)};
}

StudentReply read_reply(std::size_t answers, const Terminal& terminal) {
  for (;;) {
    terminal.out << say("drill.prompt", {{"count", answers}}) << " " << std::flush;
    const std::optional<std::string> line = read_line(terminal);
    if (!terminal.in_is_terminal) terminal.out << printable(line.value_or("")) << "\n";
    if (!line || *line == "q") {
      terminal.out << "\n";
      return {};
    }
    if (line->empty()) return {StudentReply::Kind::skip};
    const auto number = read_integer(*line);
    if (number && *number >= 1 && *number <= static_cast<std::int64_t>(answers))
      return {StudentReply::Kind::answer, static_cast<std::size_t>(*number) - 1};
    const std::string problem = say("drill.invalid-answer", {{"input", in_quotes(*line)}, {"count", answers}});
    if (!terminal.in_is_terminal) throw OutputError{problem};
    terminal.out << printable_line(problem) << "\n";
  }
}

}  // namespace kafkasim::sim
