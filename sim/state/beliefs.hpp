// The actual state of a run at one time, next to what each broker and client believes.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/common/text/message.hpp"
#include "sim/record/result/problem.hpp"
#include "sim/run/world/observer.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

/// The view that one broker or client has of a partition.
struct Belief {
  std::string name;  // "broker 2", "checkout", "billing/1"
  Message label;     // the name with its kind: "producer checkout"
  Message description;
  Message stale_reason{};  // why the belief is out of date; empty if it is correct
};
/// The actual state of a partition or queue, and the views of it.
struct PartitionBeliefs {
  std::string partition;
  Message truth;  // the controller's metadata, and whether the leader serves requests
  std::vector<Belief> beliefs;
};
struct Beliefs {
  Instant at{};
  std::vector<Message> impaired;  // processes that are down, frozen, isolated or fenced
  std::vector<PartitionBeliefs> partitions;
  std::vector<PartitionBeliefs> groups{};  // share groups and those of the consumer protocol; `partition` is a title
  std::optional<PartitionBeliefs> controller{};  // unless the cluster has one dedicated KRaft controller
  std::vector<Problem> problems{};  // those in progress at this time; the caller takes them from a complete run
  std::string caveat{};             // of a focused or partial run
};

class View;
struct Host;
/// Whether a network partition separates the host from all other brokers and controllers.
bool is_cut_off(const View& view, const Host& host);

/// Runs the scenario up to `at`. Returns nothing if the run ends earlier.
std::optional<Beliefs> beliefs_at(std::shared_ptr<const Scenario> scenario, Instant at);

std::string beliefs_text(const Beliefs& beliefs, std::size_t columns);
std::string beliefs_json(const Beliefs& beliefs);

}  // namespace kafkasim::sim
