#include "sim/record/result/story_line.hpp"

#include <algorithm>

namespace kafkasim::sim {

bool StoryClause::absorb(const StoryClause& other) {
  if (!message.absorb(other.message)) return false;
  for (const HostIndex host : other.hosts)
    if (!std::ranges::contains(hosts, host)) hosts.push_back(host);
  for (const std::size_t fault : other.faults)
    if (!std::ranges::contains(faults, fault)) faults.push_back(fault);
  return true;
}

std::vector<StoryClause> story_clauses(const Message& message, ClauseType type) {
  std::vector<StoryClause> parts;
  for (const Message& part : message.parts()) parts.push_back({part, type});
  return parts;
}

Message joined_message(const std::vector<StoryClause>& parts) {
  std::vector<Message> messages;
  for (const StoryClause& part : parts) messages.push_back(part.message);
  return clauses(messages);
}

bool StoryLine::is_in_timeline() const {
  return !minor && (findings.empty() || events.front().message.find("fatal") != nullptr);
}

std::string StoryLine::text() const {
  return repeats == 0 ? message().text() : message().text() + "; " + repetition.text();
}

}  // namespace kafkasim::sim
