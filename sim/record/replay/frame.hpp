// A frame is the exact state of the cluster and its clients at one time. The cluster diagram of the report draws it.
// sim/web/app/model/diagram.d.ts describes the fields.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/error_code.hpp"
#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim::page {

struct MachineFrame {
  enum class Kind : std::uint8_t { other, controller, broker, producer, consumer };
  Kind kind = Kind::other;
  HostIndex host = 0;
  std::string_view name{}, rack{};  // they refer to the world
  bool is_present = true;  // false for a broker outside the cluster, and for a consumer before it joins
  std::string_view state{}, role{};
  std::string_view transaction{};  // a message id
  Duration silence{}, session_timeout{};
  bool is_removed = false;  // a fenced broker, or a consumer that its coordinator has removed
  bool has_offline_dir = false;
  std::string_view acks{};
  std::int64_t sent = 0, acked = 0, failed = 0, waiting = 0, lost = 0;
  Duration outage{};  // the time for which a producer has had no acknowledgement from a partition
};

struct PartitionFrame {
  TopicPartition tp;
  std::optional<HostIndex> leader{};
  bool under_min_isr = false;
  std::optional<std::int64_t> watermark{};
  std::int64_t unstable = 0;
};

struct ReplicaFrame {
  enum class Role : std::uint8_t { leader, stale_leader, in_sync, out_of_sync };
  TopicPartition tp;
  HostIndex broker = 0;
  Role role = Role::leader;
  bool offline = false;
  std::int64_t start = 0, end = 0, only_here = 0, diverged = 0;
};

/// A partition that a group reads. With `member`, that consumer believes to own the partition.
struct ReadingFrame {
  TopicPartition tp;
  std::size_t group = 0;  // in Frame::groups
  std::optional<HostIndex> member{};
  std::int64_t backlog = 0;
  // The other fields are set only without `member`, and not for a share group.
  enum class Owner : std::uint8_t { present, down, none };
  Owner owner = Owner::present;
  Offset position{}, committed{};
};

struct GroupFrame {
  std::string name{};
  std::string_view kind{}, state{};
  std::optional<HostIndex> coordinator{};
  std::int64_t redelivered = 0, late = 0, skipped = 0, never_processed = 0;
  // Only of a real group:
  std::optional<HostIndex> application{};  // it stands for all members
  std::string_view until{};                // see Flow::until
};

struct LinkFrame {
  enum class Kind : std::uint8_t { produce, replicate, consume };
  enum class State : std::uint8_t { idle, flow, slow, waits, rejected, broken };
  Kind kind = Kind::produce;
  TopicPartition tp;
  HostIndex client = 0, broker = 0;
  State state = State::idle;
  ErrorCode error = ErrorCode::NONE;
  bool stale = false;
  Instant last_records = kEarliest;
  std::size_t group = 0;   // of a consumer
  bool is_steady = false;  // it has carried records often, so its state does not depend on the step

  bool carries_records() const { return state == State::flow || state == State::slow; }
  bool is_stalled() const { return state >= State::waits; }
};

struct Frame {
  Instant at{};
  std::uint64_t last_event = 0;          // in the trace
  std::vector<MachineFrame> machines{};  // by host
  std::vector<PartitionFrame> partitions{};
  std::vector<ReplicaFrame> replicas{};
  std::vector<GroupFrame> groups{};      // as in Scenario::consumers, and then the real ones
  std::vector<ReadingFrame> readings{};  // in the order of the groups
  std::vector<LinkFrame> links{};
  std::vector<std::pair<HostIndex, HostIndex>> cuts{};  // sorted senders and receivers whose messages are dropped
};

}  // namespace kafkasim::sim::page
