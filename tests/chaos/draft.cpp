#include <utility>

#include "core/base/invariant.hpp"
#include "tests/chaos/features.hpp"

namespace kafkasim::chaos {

Draft::Draft(std::string scenario, Cast cast, int duration_s)
    : scenario_{std::move(scenario)}, cast_{std::move(cast)}, duration_s_{duration_s} {}

// The position after the opening brace of the owner's line.
std::size_t Draft::keys_of(const std::string& owner) const {
  const std::string start = (owner == "cluster" ? "\n" : "\n  ") + owner + ": { ";
  const std::size_t found = scenario_.find(start);
  INVARIANT(found != std::string::npos, "a chaos scenario has a line for each owner");
  return found + start.size();
}

bool Draft::has(const std::string& owner, const std::string& part) const {
  const std::size_t keys = keys_of(owner);
  return scenario_.find(part, keys) < scenario_.find('\n', keys);
}

void Draft::add_key(const std::string& owner, const std::string& key_and_value) {
  scenario_.insert(keys_of(owner), key_and_value + ", ");
}

void Draft::add_to_map(const std::string& owner, const std::string& map, const std::string& key_and_value) {
  const std::string start = map + ": { ";
  if (has(owner, start))
    scenario_.insert(scenario_.find(start, keys_of(owner)) + start.size(), key_and_value + ", ");
  else
    add_key(owner, start + key_and_value + " }");
}

void Draft::configure(const std::string& owner, const std::string& setting, const std::string& value) {
  if (!has(owner, setting)) add_to_map(owner, "config", setting + ": " + value);
}

void Draft::add_line(const std::string& section, const std::string& line) {
  const std::string heading = "\n" + section + ":\n";
  if (!scenario_.contains(heading)) scenario_ += section + ":\n";
  std::size_t end = scenario_.find(heading) + heading.size();
  while (end < scenario_.size() && scenario_[end] == ' ') end = scenario_.find('\n', end) + 1;
  scenario_.insert(end, "  " + line + "\n");
}

void Draft::add_script(int at_ms, const std::vector<std::string>& steps) {
  const std::string start = "\n  - { at: ";
  std::string line = text({"- { at: ", std::to_string(at_ms), "ms, ", steps.front(), " }"});
  for (std::size_t i = 1; i < steps.size(); ++i) line += text({"\n  - { ", steps[i], " }"});
  for (std::size_t at = scenario_.find(start); at != std::string::npos; at = scenario_.find(start, at + 1)) {
    if (std::stoi(scenario_.substr(at + start.size(), 9)) <= at_ms) continue;
    scenario_.insert(at, "\n  " + line);
    return;
  }
  add_line("timeline", line);
}

void Draft::drop_expectations(const std::string& part) {
  const std::string heading = "\nexpect:\n";
  const std::size_t section = scenario_.find(heading);
  if (section == std::string::npos) return;
  const std::size_t first = section + heading.size();
  std::size_t line = first;
  while (line < scenario_.size() && scenario_[line] == ' ') {
    const std::size_t next = scenario_.find('\n', line) + 1;
    if (scenario_.find(part, line) < next)
      scenario_.erase(line, next - line);
    else
      line = next;
  }
  if (line == first) scenario_.erase(section + 1, heading.size() - 1);
}

}  // namespace kafkasim::chaos
