// The sections of the table of fixes that have the rows for causes, and the changes that several rows share. fix.hpp
// explains the form of a row. fix_table.cpp has further rows, which are chosen by the kind of symptom.
#pragma once

#include <span>

#include "sim/advice/fixes/fix.hpp"
#include "sim/advice/fixes/table/conditions.hpp"
#include "sim/advice/fixes/table/owners.hpp"
#include "sim/advice/fixes/table/values.hpp"

namespace kafkasim::sim::fixes {

// Each section has its own file in this folder. fix_table.cpp joins the sections in the order below. The fixes for one
// cause are tried by their priority, and then in the order of the joined rows.
std::span<const Fix> availability_fixes();
std::span<const Fix> compaction_and_polling_fixes();
std::span<const Fix> replication_fixes();
std::span<const Fix> mirror_fixes();
std::span<const Fix> broker_log_fixes();
std::span<const Fix> retention_fixes();
std::span<const Fix> administration_fixes();
std::span<const Fix> producer_fixes();
std::span<const Fix> consumer_fixes();
std::span<const Fix> outage_fixes();
std::span<const Fix> rebalance_fixes();
std::span<const Fix> throughput_fixes();
std::span<const Fix> share_group_fixes();

// A session timeout needs a heartbeat interval that fits it.
inline constexpr FixChange kUsualHeartbeat =
    lower(of::group, "config.heartbeat.interval.ms", "3000").only_if(when::uses_classic_protocol);
inline constexpr FixChange kShortHeartbeat =
    lower(of::group, "config.heartbeat.interval.ms", "2000").only_if(when::uses_classic_protocol);
inline constexpr FixChange kFastBrokerHeartbeat = lower(of::cluster, "config.broker.heartbeat.interval.ms", "500");

// A longer request timeout needs a delivery timeout that is at least as long.
inline constexpr FixChange kUsualDeliveryTimeout = raise(of::producer, "config.delivery.timeout.ms", "120000");

inline constexpr FixChange kCompression =
    set(of::producer, "config.compression.type", "zstd").only_if(when::is_uncompressed);

// One more replica, for a topic without and with an explicit assignment. If each broker has a replica already, the new
// replica needs one more broker.
inline constexpr FixChange kOneMoreReplica = set(of::topic, "replication.factor", to::one_more_replica)
                                                 .only_if(when::can_add_one_replica, when::has_no_explicit_assignment);
inline constexpr FixChange kOneMoreAssignedReplica =
    set(of::topic, "assignment", to::one_more_assigned_replica)
        .only_if(when::can_add_one_replica, when::has_explicit_assignment);
inline constexpr FixChange kOneMoreBroker = set(of::cluster, "brokers", to::one_more_broker)
                                                .only_if(when::can_add_one_replica, when::has_replica_on_each_broker);

// A replication throttle needs a new timeline entry that sets the rate, and the list of throttled replicas.
inline constexpr FixChange kThrottle =
    set(of::new_throttle_entry, "", to::follower_throttle).only_if(when::has_traffic_to_throttle);
inline constexpr FixChange kThrottledReplicas =
    set(of::topic, "config.follower.replication.throttled.replicas", "\"*\"");

// A value of `on.failure`. The scenario needs the topics `retries` and `dlt` for it.
inline constexpr const char* kWithRetryTopic =
    "{ then: retry_topics, retry_topics: [{ topic: retries, delay: 5s }], dead_letter: dlt }";

}  // namespace kafkasim::sim::fixes
