// A consumer group at one time, as `kafka-consumer-groups --describe` shows it, with the status that Burrow would
// report.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/time.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

struct DescribedPartition {
  std::string topic;
  std::int32_t partition = 0;
  std::optional<std::int64_t> committed, log_end;  // unset without a commit, and without a leader
  std::string member, host, client;                // empty if the partition has no owner
  std::string burrow;                              // Burrow's status
  /// Returns nothing if one of the two offsets is unknown.
  std::optional<std::int64_t> lag() const;
};

struct DescribedMember {
  std::string id, instance, host, client;  // `instance` is empty for a dynamic member
  std::vector<std::string> partitions;
  // The remaining fields are set only in a group of the consumer protocol.
  std::int32_t epoch = 0;
  bool upgraded = false;  // it uses the consumer protocol
  std::vector<std::string> target{};
};

struct DescribedGroup {
  Instant at{};
  std::string name;
  std::string remark;       // the warning or error that Kafka's tool prints, if any
  std::string state;        // empty if the coordinator is unreachable or does not know the group
  std::string assignor;     // in a classic group, empty unless it is stable
  std::string coordinator;  // "broker 2"
  std::string burrow;       // Burrow's status; empty if the group has committed nothing
  std::string caveat;       // of a focused or partial run
  bool consumer_protocol = false;
  std::int32_t epoch = 0, assignment_epoch = 0;  // only for the consumer protocol
  std::vector<DescribedPartition> partitions;
  std::vector<DescribedMember> members;
};

/// The groups of the scenario, and those of the real applications in a recorded run.
std::vector<std::string> group_names(std::shared_ptr<const Scenario> scenario);

/// Runs the scenario up to `at`. Returns nothing if the run ends earlier.
std::optional<DescribedGroup> group_at(std::shared_ptr<const Scenario> scenario, Instant at, const std::string& group);

/// The tables of offsets, members and state, in the layout of Kafka's tool.
std::string described_text(const DescribedGroup& group);
std::string described_json(const DescribedGroup& group);

}  // namespace kafkasim::sim
