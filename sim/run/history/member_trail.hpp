// What the history keeps of members that join: what they waited for, and the partitions that they took over.
#pragma once

#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "core/client/consumer/join_step.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {

/// A partition that nobody read for a while, and the member that then got it: sim/run/history/pause_parts.hpp.
struct Takeover {
  TopicPartition partition;
  HostIndex member = 0;
  Generation generation;
  Instant since{};         // nobody read it
  Instant assigned{};      // to that member
  Instant first = kNever;  // it was handed something, or there was nothing to read
  Instant level = kNever;  // it had read to the end that a broker had last told it
  Instant lost = kNever;   // the partition, before that
  friend bool operator==(const Takeover&, const Takeover&) = default;
  FIELDS(partition, member, generation, since, assigned, first, level, lost)
};

/// From then on a member waits for that.
struct JoinTurn {
  Instant at{};
  core::consumer::JoinStep step = core::consumer::JoinStep::none;
  friend bool operator==(const JoinTurn&, const JoinTurn&) = default;
  FIELDS(at, step)
};

}  // namespace kafkasim::sim
