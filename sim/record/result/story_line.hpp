// One line of a run's story: an event and its reason.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/protocol/decision.hpp"
#include "sim/common/text/message.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {

/// fault: the timeline injects or ends a fault. action: anything else that the timeline or a client does. election:
/// leaders, ISRs and fencing. group: rebalances and positions. cut: log truncation. bad: a finding or a failure. good:
/// a recovery.
enum class StoryKind : std::uint8_t { fault, action, election, group, cut, bad, good };

inline std::string_view name(StoryKind kind) {
  static constexpr std::string_view kNames[] = {"fault", "action", "election", "group", "cut", "bad", "good"};
  return kNames[static_cast<std::size_t>(kind)];
}

/// What a clause states, as far as code must tell clauses apart. StoryKind classifies every line.
enum class ClauseType : std::uint8_t {
  other,
  // Events.
  note,
  admin_request,
  finalize_request,  // the admin request that sets metadata.version
  finalize_rejected,
  real_application,  // what the requests of a real application show
  fenced,
  unfenced,
  leader,
  no_leader,
  elected_while_down,
  isr_shrink,
  offsets_isr_shrink,  // of a group's partition of __consumer_offsets
  isr_expand,
  coordinator,
  member_removed,
  rebalance_begin,
  rebalance_end,
  group_forms,
  group_empty,
  dead_letters,
  truncation,
  slowdown_end,
  // Reasons.
  decision,
  fault,
  role,           // of the host that a timeline entry has chosen
  error,          // the result of a call
  no_controller,  // an admin request had to wait for a controller
  new_session,    // a broker's session began again without a heartbeat
  detail,         // any other reason that did not trigger the event
};

/// An event of a line, or a reason for it. Its time is that of its line, and a fault has its own times.
struct StoryClause {
  Message message;
  ClauseType type = ClauseType::other;
  std::vector<HostIndex> hosts{};     // the machines that it is about; empty for a whole group, topic or cluster
  std::vector<std::size_t> faults{};  // in Facts::impairments: those that it states
  Decision decision = Decision::none;
  std::string_view variant{};               // of the decision's wording: see variant_id()
  ClauseType explains = ClauseType::other;  // of a reason: the event that it belongs to, if the line has several

  /// Merges a clause that differs only in the names of one argument. Returns false, and changes nothing, otherwise.
  bool absorb(const StoryClause& other);
  friend bool operator==(const StoryClause&, const StoryClause&) = default;
};

/// One clause for each part of the message.
std::vector<StoryClause> story_clauses(const Message& message, ClauseType type = ClauseType::other);
/// The clauses as one message.
Message joined_message(const std::vector<StoryClause>& parts);

/// When the section Timeline of the summary prints a line that is not minor.
enum class Relevance : std::uint8_t {
  always,
  if_it_ends_a_wait,  // a machine returns to the cluster
  routine,            // never: another line implies it, or it is a client's usual reaction
};

struct StoryLine {
  Instant at{};
  StoryKind kind = StoryKind::action;
  std::vector<StoryClause> events;  // only a line on the controller's decisions has several
  std::vector<StoryClause> reasons{};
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
  Relevance relevance = Relevance::always;
  bool is_after_traffic = false;
  std::vector<std::string> variants{};  // the variants that have this line

  /// The type of its first event.
  ClauseType type() const { return events.empty() ? ClauseType::other : events.front().type; }
  Message message() const { return joined_message(events); }
  Message reason() const { return joined_message(reasons); }
  /// Whether the line is one of the run's main events. Its only findings are the exceptions that stop a client.
  bool is_in_timeline() const;
  /// The message, and how often it repeats.
  std::string text() const;
  friend bool operator==(const StoryLine&, const StoryLine&) = default;
};

}  // namespace kafkasim::sim
