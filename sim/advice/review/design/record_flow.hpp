// Which clients of a design write and read each topic.
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

/// Whether the producer sends by itself, and not for a member or on a command of the timeline.
bool has_own_rate(const ProducerSpec& producer);

/// The topics that the group reads, with its retry topics.
std::set<std::string> topics_read_by(const GroupSpec& group);
/// The group's retry topics and dead letter topics.
std::set<std::string> failure_topics_of(const GroupSpec& group);
/// The output and the changelog of a pipeline, and the topics for failed records if any record fails.
std::set<std::string> topics_written_by(const GroupSpec& group);

/// Such as "topic audit" or "the topics a, b, c and 7 more".
std::string topics_phrase(std::vector<std::string> topics);

/// Whether the producer's records reach the group, directly or through other groups.
bool reaches_group(const Scenario& scenario, const ProducerSpec& producer, const GroupSpec& group);
/// Whether a producer gives keys to the records that reach this group.
bool gets_keyed_records(const Scenario& scenario, const GroupSpec& group);

/// Whether each group that reads the topic skips a second copy of a record, directly or behind a pipeline. The result
/// is false if no group reads the topic, because the readers are then unknown.
bool is_deduplicated(const Scenario& scenario, const std::string& topic);

/// The depth is the least number of groups that a record has passed when it is written. If a producer writes topic a,
/// and a group copies a to b, then a has depth 0, and the group and b have depth 1.
struct WriterDepths {
  std::map<std::string, int> of_topics;  // only those that get records
  std::map<std::string, int> of_groups;  // only those that write
};
WriterDepths writer_depths(const Scenario& scenario);

/// Topics and clients between which records flow, directly or through groups. No record leaves them.
struct ConnectedClients {
  std::set<std::string> topics{};
  std::vector<std::size_t> producers{};  // in Scenario::producers, with those that send for a member
  std::vector<std::size_t> groups{};     // in Scenario::consumers
};
std::vector<ConnectedClients> connected_clients(const Scenario& scenario);

/// Divides the producers for which has_own_rate() is true into sets of indices into Scenario::producers. Two producers
/// are in one set if their records meet in a topic or in a group.
std::vector<std::vector<std::size_t>> connected_producers(const Scenario& scenario);

}  // namespace kafkasim::sim
