#include "sim/cli/learn/pager.hpp"

#include <algorithm>
#include <cstddef>
#include <ostream>
#include <utility>

#include "sim/cli/learn/prompt.hpp"

namespace kafkasim::sim {

bool Pager::fits(const std::string& text) const {
  if (!is_interactive() || terminal_.rows == 0) return true;
  // print() can omit an empty last line.
  return std::ranges::count(text, '\n') - (text.ends_with("\n\n") ? 1 : 0) < terminal_.rows;
}

bool Pager::show(const std::vector<std::string>& blocks) {
  std::string screen;
  for (const std::string& block : blocks)
    for (std::size_t start = 0, end = 0; start < block.size(); start = end) {
      end = fits(block) ? block.size() : std::min(block.find('\n', start), block.size() - 1) + 1;
      const std::string part = block.substr(start, end - start);
      if (!screen.empty() && !fits(screen + part)) {
        print(std::exchange(screen, ""));
        terminal_.out << "Enter: more    q: quit  " << std::flush;
        if (read_line(terminal_).value_or("q") == "q") {
          terminal_.out << "\n";
          return false;
        }
      }
      screen += part;
    }
  print(std::move(screen));
  return true;
}

// The empty lines above and below the text are printed only if there is room for them.
void Pager::print(std::string screen) {
  const auto has_spare_line = [&] { return fits(screen + ".\n"); };
  const bool ends_with_gap = screen.ends_with("\n\n");
  if (ends_with_gap) screen.pop_back();
  if (ends_with_gap && has_spare_line()) screen += '\n';
  if (!std::exchange(is_first_screen_, false) && is_interactive() && has_spare_line()) terminal_.out << "\n";
  terminal_.out << screen;
}

}  // namespace kafkasim::sim
