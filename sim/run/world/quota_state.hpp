// The state of client quotas in a run. It exists from the first quota on.
#pragma once

#include <array>
#include <map>
#include <optional>
#include <vector>

#include "core/base/id_map.hpp"
#include "core/broker/client_quotas.hpp"
#include "sim/run/history/histogram.hpp"
#include "sim/run/net/connection.hpp"

namespace kafkasim::sim {

/// A broker's decision to throttle one response.
struct Throttle {
  Correlation correlation = 0;
  Duration time{};
  Instant until{};
  QuotaType type = QuotaType::produce;
  std::int64_t limit = 0;
  std::size_t entry = 0;  // see QuotaState::set_by
  friend bool operator==(const Throttle&, const Throttle&) = default;
  FIELDS(correlation, time, until, type, limit, entry)
};

/// A client's connection to a broker.
struct MeteredConnection {
  // The request that the broker works on. Its connection has only one at a time (R6.2).
  std::optional<Correlation> serving;
  Duration thread_time{};
  std::int64_t produced_bytes = 0;
  std::int64_t fetch_max_bytes = 0, partition_max_bytes = 0;

  std::optional<Throttle> last;
  std::optional<Response> delayed;  // before KIP-219: the response to `last`
  friend bool operator==(const MeteredConnection&, const MeteredConnection&) = default;
  FIELDS(serving, thread_time, produced_bytes, fetch_max_bytes, partition_max_bytes, last, delayed)
};

/// The rates that one process of a broker has measured.
struct BrokerRates {
  std::uint16_t generation = 0;
  std::array<std::map<QuotaEntity, core::QuotaRate>, kQuotaTypes> of_type;
  friend bool operator==(const BrokerRates&, const BrokerRates&) = default;
  FIELDS(generation, of_type)
};

/// No timeline has so many entries.
inline constexpr std::size_t kFirstQuotaOfClient = 1 << 30;

struct QuotaState {
  std::array<core::QuotaTable, kQuotaTypes> tables;
  /// Timeline entries, or kFirstQuotaOfClient plus an index into `set_by_clients`.
  std::array<std::map<QuotaEntity, std::size_t>, kQuotaTypes> set_by;
  std::vector<QuotaEntity> set_by_clients;
  IdMap<HostIndex, BrokerRates> brokers;
  IdMap<ConnectionId, MeteredConnection> connections;
  IdMap<HostIndex, LatencyHistogram> throttle_times;  // of each client's throttled responses

  /// The throttle that is in force on the connection, or null.
  const Throttle* throttle_on(ConnectionId connection, Instant now) const {
    const auto found = connections.find(connection);
    const bool in_force = found != connections.end() && found->second.last && found->second.last->until > now;
    return in_force ? &*found->second.last : nullptr;
  }
  friend bool operator==(const QuotaState&, const QuotaState&) = default;
  FIELDS(tables, set_by, set_by_clients, brokers, connections, throttle_times)
};

}  // namespace kafkasim::sim
