// The owners of the keys that the table of fixes changes. "The topic", "the producer" and "the group" are those of the
// FixSubject. Each function returns nothing if the scenario lacks its part, and the row is then skipped.
#pragma once

#include <optional>

#include "sim/advice/fixes/fix_subject.hpp"
#include "sim/scenario/change/key_path.hpp"

namespace kafkasim::sim::fixes::of {

// The parts that each scenario has
std::optional<KeyOwner> scenario(const FixSubject& subject);
std::optional<KeyOwner> cluster(const FixSubject& subject);
std::optional<KeyOwner> registry(const FixSubject& subject);
std::optional<KeyOwner> mirror(const FixSubject& subject);

// Topics and queues
std::optional<KeyOwner> topic(const FixSubject& subject);
/// The topic that receives the most bytes per second.
std::optional<KeyOwner> largest_topic(const FixSubject& subject);
/// A topic "dead-letters", which the change adds to the scenario.
std::optional<KeyOwner> new_dead_letter_topic(const FixSubject& subject);
std::optional<KeyOwner> queue(const FixSubject& subject);

// Producers, and pipelines. A pipeline is an application that consumes, processes and produces.
std::optional<KeyOwner> producer(const FixSubject& subject);
/// The pipeline or the producer, if each of its transactions has only a few records.
std::optional<KeyOwner> writer_of_tiny_transactions(const FixSubject& subject);
/// A producer of the same topics that starts later, and that can take the producer's transactional.id.
std::optional<KeyOwner> successor(const FixSubject& subject);
std::optional<KeyOwner> pipeline_of_successor(const FixSubject& subject);
/// The pipeline to which the producer belongs.
std::optional<KeyOwner> pipeline(const FixSubject& subject);
/// The first pipeline of the group that has a state store.
std::optional<KeyOwner> stateful_pipeline(const FixSubject& subject);

// Consumers
std::optional<KeyOwner> group(const FixSubject& subject);
/// The group, or else the first group that reads the topic.
std::optional<KeyOwner> reader(const FixSubject& subject);
/// If exactly two applications share the group id, the application that gets a new id.
std::optional<KeyOwner> leaving_application(const FixSubject& subject);
std::optional<KeyOwner> queue_consumers(const FixSubject& subject);

// Timeline entries. Of several that fit, the last one is chosen.
/// A rolling restart of brokers.
std::optional<KeyOwner> rolling_restart(const FixSubject& subject);
/// A rolling restart of clients.
std::optional<KeyOwner> deployment(const FixSubject& subject);
/// A restart that stops all its targets at once.
std::optional<KeyOwner> simultaneous_restart(const FixSubject& subject);
std::optional<KeyOwner> unclean_election(const FixSubject& subject);
/// The start of a process with a version that is older than the scenario's release.
std::optional<KeyOwner> rollback(const FixSubject& subject);
/// An entry "throttle", which the change adds to the timeline.
std::optional<KeyOwner> new_throttle_entry(const FixSubject& subject);

// The timeline entries with the lowest limit of their kind
std::optional<KeyOwner> throttled_reassignment(const FixSubject& subject);
std::optional<KeyOwner> producer_quota(const FixSubject& subject);
std::optional<KeyOwner> consumer_quota(const FixSubject& subject);
std::optional<KeyOwner> request_quota(const FixSubject& subject);

}  // namespace kafkasim::sim::fixes::of
