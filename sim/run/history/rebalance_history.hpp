// The history of rebalances per member: the steps of each join, and the partitions that the member took over.
#pragma once

#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "core/client/consumer/join_step.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {

/// A partition that had no consumer for a while, and its new owner. pause_parts.hpp splits the pause into steps.
struct Takeover {
  TopicPartition partition;
  HostIndex member = 0;
  Generation generation;
  Instant since{};                 // when consumption stopped
  Instant assigned{};              // when the partition was assigned to `member`
  Instant first_poll = kNever;     // when poll() first returned records, or found none to consume
  Instant caught_up = kNever;      // when the member reached the log end that a broker last reported to it
  Instant lost = kNever;           // when the member lost the partition before it caught up
  HostIndex previous = 0;          // the previous owner
  bool consumer_protocol = false;  // `member` uses group.protocol=consumer
  friend bool operator==(const Takeover&, const Takeover&) = default;
  FIELDS(partition, member, generation, since, assigned, first_poll, caught_up, lost, previous, consumer_protocol)
};

/// From the time `at`, the member waits in this step of joining its group.
struct JoinStepChange {
  Instant at{};
  core::consumer::JoinStep step = core::consumer::JoinStep::none;
  friend bool operator==(const JoinStepChange&, const JoinStepChange&) = default;
  FIELDS(at, step)
};

/// A time in the state Assigning: the group epoch is ahead of the target assignment.
struct AssigningPeriod {
  Instant begin{};
  Instant end = kNever;
  friend bool operator==(const AssigningPeriod&, const AssigningPeriod&) = default;
  FIELDS(begin, end)
};

}  // namespace kafkasim::sim
