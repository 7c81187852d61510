// The wording of quotas, and the facts about servers that are too old for metadata.version.
#pragma once

#include "core/base/client_quota.hpp"
#include "sim/analysis/causes/fact_index.hpp"

namespace kafkasim::sim {

/// The entity of the `quota` entry with this index in the timeline.
Message quota_entity(const FactIndex& index, std::size_t entry);
/// Names the other clients that have the user of a throttled client, if the quota is that of the user. Else empty.
Message describe_shared_quota(const FactIndex& index, const Wait& throttle);
/// A request_percentage, from nanoseconds per second.
std::string request_percentage(std::int64_t limit);
/// The quota's name with its value.
Message quota_limit(QuotaType type, std::int64_t limit);

/// A wait of the client for a quota at this broker between two times, or null if no sample shows one.
const Wait* throttle_between(const FactIndex& index, HostIndex client, HostIndex broker, Instant from, Instant to);

/// The decision because of which this server is outside the cluster at this time, if its software is too old.
DecisionId too_old_at(const FactIndex& index, HostIndex server, Instant at);

}  // namespace kafkasim::sim
