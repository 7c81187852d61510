// Truth beside what each participant believes, at one instant of a run.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/protocol/notes.hpp"
#include "sim/common/text/message.hpp"
#include "sim/record/result/finding.hpp"
#include "sim/run/world/observer.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

struct Belief {
  std::string who;  // "broker 2", "checkout", "billing/1"
  Message label;    // the same with its kind: "producer checkout"
  Message says;
  Message wrong{};  // why the belief is out of date; empty if it is correct
};
struct PartitionBeliefs {
  std::string partition;
  Message truth;  // the controller's metadata, and whether the leader serves requests
  std::vector<Belief> beliefs;
};
struct Beliefs {
  Instant at{};
  std::vector<Message> away;  // processes that are down, frozen, isolated or fenced
  std::vector<PartitionBeliefs> partitions;
  std::vector<Finding> findings{};  // in force at that time; the caller takes them from a whole run
};

class View;
struct Host;
/// It reaches no broker but itself, and no controller.
bool is_cut_off(const View& view, const Host& host);

/// Runs the scenario until then. Nothing when it is over before.
std::optional<Beliefs> beliefs_at(std::shared_ptr<const Scenario> scenario, Instant at);

std::string beliefs_text(const Beliefs& beliefs, std::size_t columns);
std::string beliefs_json(const Beliefs& beliefs);

}  // namespace kafkasim::sim
