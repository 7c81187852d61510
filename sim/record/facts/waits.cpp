#include "sim/record/facts/waits.hpp"

#include <iterator>

namespace kafkasim::sim {

std::string_view name(WaitKind kind) {
  static constexpr std::string_view kNames[] = {"produce",
                                                "consume",
                                                "call",
                                                "impaired",
                                                "metadata",
                                                "topic_missing",
                                                "producer_id",
                                                "linger",
                                                "in_flight_limit",
                                                "rejected",
                                                "retry_backoff",
                                                "not_started",
                                                "no_members",
                                                "partition_unknown",
                                                "session",
                                                "static_session",
                                                "rebalance",
                                                "rejoin",
                                                "heartbeat",
                                                "initial_delay",
                                                "listener",
                                                "processing",
                                                "retrying_record",
                                                "between_polls",
                                                "committing",
                                                "paused",
                                                "positioning",
                                                "pending_offsets",
                                                "fetch_min_bytes",
                                                "fetch_wait",
                                                "fetch_size",
                                                "follower_high_watermark",
                                                "transaction",
                                                "hanging_transaction",
                                                "coordinator",
                                                "stale_leader",
                                                "failover",
                                                "no_leader",
                                                "controller",
                                                "replication",
                                                "min_isr",
                                                "follower",
                                                "isr_change",
                                                "fetch_backoff",
                                                "replica_fetch_wait",
                                                "starting",
                                                "request",
                                                "reconnect_backoff",
                                                "dead_connection",
                                                "retransmission",
                                                "network",
                                                "bandwidth",
                                                "request_queue",
                                                "disk",
                                                "cold_read"};
  static_assert(std::size(kNames) == static_cast<std::size_t>(WaitKind::cold_read) + 1);
  return kNames[static_cast<std::size_t>(kind)];
}

}  // namespace kafkasim::sim
