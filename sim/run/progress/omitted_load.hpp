// The estimate of the load that `--focus` has left out. Each omitted period counts as copies of the calm seconds before
// it. The metrics add its records to those of the History, whose counts and offsets cover only simulated records.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "core/base/id_map.hpp"
#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "sim/run/history/histogram.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {

class View;

/// The records of one producer or group in some time.
struct ClientLoad {
  /// The places in `latencies`. A producer's latency is followed by its parts, if the run measures them.
  enum Latency : std::uint8_t { produce = 0, end_to_end = 0, first_delivery = 1, time_to_processed = 2 };

  std::int64_t records = 0;
  IdMap<TopicId, std::int64_t> by_topic{};  // only in an OmittedPeriod
  std::vector<LatencyHistogram> latencies{};
  std::int64_t lag = 0;  // of a group, at the end of that time
};

struct ClusterLoad {
  IdMap<HostIndex, ClientLoad> producers;  // only those that send
  std::vector<ClientLoad> groups;          // as in the scenario

  /// Null if the client has no records.
  const ClientLoad* of(HostIndex producer) const;
  const ClientLoad* of(GroupId group) const;
};

/// The records of `load` are those that were left out. Its latencies are those of the calm seconds before `begin`.
struct OmittedPeriod {
  Instant begin{}, end{};
  ClusterLoad load;

  /// The part of some of its records that belongs to the time before `until`.
  std::int64_t before(Instant until, std::int64_t records) const;
};

struct OmittedLoad {
  std::vector<std::shared_ptr<const OmittedPeriod>> periods;  // in the order of time
  bool is_open = false;  // the last period goes on, so the histograms of the History do not have its records yet

  /// Whether a period has `begin < at <= end`.
  bool contains(Instant at) const;
};

/// The time up to which the omitted records count. The traffic of a stopped run can end within a period.
Instant omitted_until(const View& view);

/// The omitted records of a client until now, in all topics or in one. They count as sent, acknowledged, stored,
/// delivered and processed once.
std::int64_t omitted_records(const View& view, HostIndex producer, std::optional<TopicId> topic = {});
std::int64_t omitted_records(const View& view, GroupId group, std::optional<TopicId> topic = {});

/// The time of a client's last omitted record until now, or kStart.
Instant last_omitted(const View& view, HostIndex producer);
Instant last_omitted(const View& view, GroupId group);

}  // namespace kafkasim::sim
