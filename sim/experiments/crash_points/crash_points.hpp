// Finds the points at which a machine can crash during one round of work. It follows each event that the round causes,
// and records the event's host and the phase of the work.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "core/base/time.hpp"
#include "sim/common/text/message.hpp"
#include "sim/experiments/crash_points/work_round.hpp"
#include "sim/run/net/topology.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

/// The progress of a round. Sent data has left the instance, and arrives even if the instance crashes. For a consumer
/// group without output, "sent" means processed.
enum class WorkPhase : std::uint8_t {
  in_hand,           // nothing is sent
  part_sent,         // part of the output is sent, and no offsets
  all_sent,          // all output is sent, and no offsets
  only_offsets,      // the offsets are sent, and no output
  offsets_and_part,  // the offsets and part of the output are sent
  both_sent,
  covered,              // an automatic commit has stored the offset of a record that is not processed yet
  part_in_transaction,  // part of the output is sent in an open transaction
  all_in_transaction,
  decided,  // the coordinator has decided to commit, and the markers are in flight
  complete  // the markers are written
};
/// Describes a phase. `writes` is true for a pipeline and false for a consumer group.
Message phase_message(WorkPhase phase, bool writes);

/// The crash is the last entry of the scenario's timeline. The copy has it at this time.
std::shared_ptr<const Scenario> with_crash_at(const Scenario& scenario, Instant at);
/// A time that no run reaches. A copy of a run with such a crash can get another time.
inline constexpr Instant kAfterTheRun = kStart + std::chrono::hours{24 * 365 * 100};

/// A crash of one machine directly after an event.
struct CrashPoint {
  std::uint64_t event = 0;
  Instant at{};
  std::size_t participant = 0;  // an index into CrashPoints::participants
  WorkPhase phase = WorkPhase::in_hand;
};

/// A machine that takes part in the round.
struct RoundParticipant {
  HostIndex host = 0;
  std::string target;          // as a timeline names it
  std::vector<Message> roles;  // such as "the leader of orders-0"
};

/// All crash points of a round, in order of time.
struct CrashPoints {
  std::vector<RoundParticipant> participants;  // the application instance comes first
  std::vector<CrashPoint> points;
  Instant begins{}, ends{};  // of the round
};

/// A machine's state changes only at its own events, so it gets one crash point after each of them. The instance gets
/// no more points once it starts on the next records.
CrashPoints find_crash_points(const std::shared_ptr<const Scenario>& scenario, const WorkRound& round);

}  // namespace kafkasim::sim
