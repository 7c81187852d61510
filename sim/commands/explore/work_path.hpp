// The way of one round of work through the cluster: each event that follows from it, where it happened, and how far the
// work was then. Those are the points at which a machine can crash in the middle of it.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "core/base/time.hpp"
#include "sim/commands/explore/work_round.hpp"
#include "sim/common/text/message.hpp"
#include "sim/run/net/topology.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

/// How far a round is: what of it has left the instance, and will arrive whatever becomes of that. Of a group that
/// writes nothing its work takes the place of the output.
enum class WorkPhase : std::uint8_t {
  in_hand,           // nothing
  part_sent,         // of the output; no offsets
  all_sent,          // the output; no offsets
  only_offsets,      // the offsets, and no output
  offsets_and_part,  // ... and part of the output
  both_sent,
  part_in_transaction,  // of the output, while the transaction is open
  all_in_transaction,
  decided,  // the coordinator will commit, and markers are on their way
  complete  // the markers are there
};
/// `writes`: the worker is a pipeline.
Message phase_message(WorkPhase phase, bool writes);

/// After that event a machine crashes, before anything else happens.
struct CrashPoint {
  std::uint64_t event = 0;
  Instant at{};
  std::size_t party = 0;  // in WorkPath::parties
  WorkPhase phase = WorkPhase::in_hand;
};

/// A machine that has to do with the round.
struct Party {
  HostIndex host = 0;
  std::string target;          // as a timeline names it
  std::vector<Message> parts;  // its roles, such as "the leader of orders-0"
};

struct WorkPath {
  std::vector<Party> parties;  // the instance first
  std::vector<CrashPoint> points;
  Instant begins{}, ends{};
};

/// Between two of its events nothing changes for a machine, so it crashes once after each. When the instance turns to
/// the next records the points of this round are over for it.
WorkPath path_of(const std::shared_ptr<const Scenario>& scenario, const WorkRound& round);

}  // namespace kafkasim::sim
