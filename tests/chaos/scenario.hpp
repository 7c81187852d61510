// Chaos scenarios, swarm style: each seed draws a small cluster, its traffic and which kinds of fault it may meet.
#pragma once

#include <cstdint>
#include <string>

namespace kafkasim::chaos {

/// `classic` has only Java clients and the classic group protocol. For `all`, see clients.hpp.
enum class Clients : std::uint8_t { classic, all };

/// `quorum` has two to five dedicated controllers, or combined nodes. `zookeeper` uses Kafka 3.9.
enum class Control : std::uint8_t { single, quorum, zookeeper };

/// The seed draws these.
struct Options {
  Clients clients = Clients::classic;
  Control control = Control::single;
  bool old_releases = false;  // a random release that has this control plane
  bool operations = false;    // added brokers, reassignments, deleted topics and damaged logs
  bool overlapping = false;   // two or three faults that begin within 5 s
};

/// The scenario of that seed as a file's text. Its `expect` lines are what Kafka promises of it, nothing more.
std::string scenario_text(std::uint64_t seed);

/// A scenario with at most one of these: all clients, the optional features, a quorum, or ZooKeeper. The strictest
/// properties of the explanations need a run that a small change does not send on another course.
std::string single_feature_scenario(std::uint64_t seed);

/// A scenario with overlapping faults and without the applications of features.hpp. In some, a group starts late.
/// Some last for two days, and have their traffic and their faults on the second day.
std::string overlapping_scenario(std::uint64_t seed);

}  // namespace kafkasim::chaos
