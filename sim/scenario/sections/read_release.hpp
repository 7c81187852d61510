// The keys `kafka` and `rules`, and the errors for features that the scenario's release does not have.
#pragma once

#include "sim/scenario/sections/section.hpp"

namespace kafkasim::sim {

/// Sets the release, the rules and the cluster's defaults. Call it before any section is read.
void read_release_and_rules(Context& context, const SectionReader& top, Scenario& scenario);

/// Copies the rules, which the cluster's features may have changed, to the brokers, and reports the switches that the
/// cluster's mode does not have. Call it after read_cluster().
void finish_cluster_rules(Context& context, const SectionReader& top, Scenario& scenario);

/// Reports an error if the scenario's release is older than `since`. `feature` completes "Kafka 2.0.1 has no ...".
void require_release(Context& context, const Place& place, std::string_view feature, Release since);

/// Reports the kinds of consumers and the timeline entries that the release does not have.
void check_release_features(Context& context, const Scenario& scenario);

/// Reads a level of metadata.version or the version of a server, such as 4.2 or 4.2-IV1, as a release series.
std::optional<Release> read_server_version(Context& context, const SectionReader& section, std::string_view key);

}  // namespace kafkasim::sim
