// One line of a run's story: an event and its reason.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/common/text/message.hpp"

namespace kafkasim::sim {

/// fault: the timeline injects or ends a fault. action: anything else that the timeline or a client does. election:
/// leaders, ISRs and fencing. group: rebalances and positions. cut: log truncation. bad: a finding or a failure. good:
/// a recovery.
enum class StoryKind : std::uint8_t { fault, action, election, group, cut, bad, good };

inline std::string_view name(StoryKind kind) {
  static constexpr std::string_view kNames[] = {"fault", "action", "election", "group", "cut", "bad", "good"};
  return kNames[static_cast<std::size_t>(kind)];
}

struct StoryLine {
  Instant at{};
  StoryKind kind = StoryKind::action;
  Message message;
  Message reason{};
  std::string entry{};                  // the id of the timeline entry that it is, or that waited for it
  std::uint64_t event = 0;              // in the trace
  std::uint64_t last_event = 0;         // if the line covers several events
  std::uint64_t cause = 0;              // the event that led to it; 0 if none is known
  std::vector<std::size_t> findings{};  // in Result::findings: the findings that it shows
  std::int64_t repeats = 0;             // later lines of the same kind that this line counts
  Message repetition{};                 // their number and their times
  bool repeated = false;                // an earlier line counts it among its repeats
  bool minor = false;                   // it is repeated, or a detail by its kind
  bool is_entry = false;                // it is the start or the end of a timeline entry
  bool is_reaction = false;             // it reacts to the other lines of its event, so it follows them
  std::vector<std::string> variants{};  // the variants that have this line

  /// Whether the summary's timeline shows the line. Its only findings are the exceptions that stop a client.
  bool is_in_timeline() const { return !minor && (findings.empty() || message.find("fatal") != nullptr); }
  /// The message, and how often it repeats.
  std::string text() const { return repeats == 0 ? message.text() : message.text() + "; " + repetition.text(); }
  friend bool operator==(const StoryLine&, const StoryLine&) = default;
};

/// The clauses of a message or a reason.
inline std::vector<Message> story_clauses(const Message& message) {
  if (message.id() == "clauses") return message.find("parts")->messages;
  return std::vector<Message>(message ? 1 : 0, message);
}

}  // namespace kafkasim::sim
