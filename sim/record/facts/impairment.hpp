// Impairments: the faults of hosts and links, with the times in which they were in force.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {

/// A point in a run. `event` is the number of the event in the trace.
struct Stamp {
  Instant at = kNever;
  std::uint64_t event = 0;
  bool known() const { return at != kNever; }
  friend auto operator<=>(const Stamp&, const Stamp&) = default;
};

/// The functions below define the classes of kinds. A new kind is in none of them until it is added there.
enum class ImpairmentKind : std::uint8_t {
  // The process does not run. The impairment lasts until the next process of the host runs.
  crashed,
  power_lost,
  shut_down,  // from the request on; also a member that leaves, and a restart
  halted,     // a broker stopped itself; `cause` is the failed log directory or the damaged log, if any
  exited,     // a consumer's application ended because of an exception or a failing record
  frozen,
  // Links: see Impairment::links.
  partitioned,
  messages_held,     // `links` has only the directions in which a message was held
  messages_dropped,  // `links` has only the directions in which a message was dropped
  slow_link,         // `value` is the median of the added latency and jitter
  lossy_link,        // packet loss
  narrow_link,       // reduced bandwidth
  // Storage. A full or failed log directory lasts until the broker starts again.
  slow_disk,  // `value` is the time added to a flush; `log_dir` is -1 if all directories are slow
  disk_full,
  disk_failed,
  data_lost,  // no duration
  // Applications and clocks.
  slow_processing,  // `value` is the new mean time for a record, which is longer than the usual one
  sleeping,         // from the end of the work that the member had; `value` is its length
  wrong_clock,      // `value` is the offset
  // Segment files.
  log_damaged,  // no duration
};

/// Whether the process ends, so that only a new process can follow.
constexpr bool ends_process(ImpairmentKind kind) {
  using enum ImpairmentKind;
  return kind == crashed || kind == power_lost || kind == shut_down || kind == halted || kind == exited;
}
/// Whether the process ends or is frozen.
constexpr bool is_process_outage(ImpairmentKind kind) { return ends_process(kind) || kind == ImpairmentKind::frozen; }
/// Whether the process stops or a network partition separates its host from others.
constexpr bool is_host_outage(ImpairmentKind kind) {
  return is_process_outage(kind) || kind == ImpairmentKind::partitioned;
}
/// Whether messages do not get through: the host has an outage, or messages are held or dropped.
constexpr bool blocks_messages(ImpairmentKind kind) {
  return is_host_outage(kind) || kind == ImpairmentKind::messages_held || kind == ImpairmentKind::messages_dropped;
}

/// Whether messages get through, but later than usual.
constexpr bool slows_messages(ImpairmentKind kind) {
  return kind == ImpairmentKind::slow_link || kind == ImpairmentKind::lossy_link || kind == ImpairmentKind::narrow_link;
}

/// One fault on one host. A fault that hits several hosts, or repeats, is several impairments. A producer
/// inside a consumer's process has no impairments of the process: the consumer has them.
struct Impairment {
  ImpairmentKind kind = ImpairmentKind::crashed;
  HostIndex host = 0;                                    // of a link fault: a host that the timeline entry names
  std::vector<std::pair<HostIndex, HostIndex>> links{};  // the affected directions, sorted
  Stamp begin{}, end{};                                  // end is unknown if it lasted to the end of the run
  std::optional<std::size_t> entry{};                    // the timeline entry that injected it
  std::optional<std::size_t> cause{};                    // the impairment that led to this one
  Duration value{};
  std::int32_t log_dir = 0;
  /// Of log_damaged. For a directory that has reached its capacity, it is the largest topic with the partition -1.
  TopicPartition partition{};
  std::int32_t topic_percent = 0;  // the share of that topic in the bytes of the full directory
};

/// An index into Facts::impairments.
using ImpairmentId = std::optional<std::size_t>;

}  // namespace kafkasim::sim
