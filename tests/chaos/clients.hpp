// Generates the clients of a chaos scenario for `Clients::all`: groups of the classic protocol, the consumer protocol
// or both, share groups, pipelines, librdkafka clients and slow records.
#pragma once

#include <string>
#include <vector>

#include "tests/chaos/faults.hpp"

namespace kafkasim::chaos {

struct Producer {
  std::string name, acks;
  bool idempotent = false;
  bool librdkafka = false;
};

/// The text of a scenario's consumers and pipelines, and their guarantees.
struct Consumers {
  std::string sections;
  /// These lines of `expect` hold if no partition loses a record that was visible to consumers.
  std::vector<std::string> expectations;
};

/// Returns the line of a librdkafka producer, and fills in `producer`, which has its name already.
std::string librdkafka_producer(Producer& producer, const std::string& topic, Draws& draws);

/// Adds the groups and their members to `cast`. A pipeline writes to the topic "out", which the scenario must have.
Consumers generate_consumers(const std::vector<std::string>& topics, Cast& cast, Draws& draws);

/// The faults and changes that concern only these clients.
const std::vector<FaultKind>& client_fault_kinds();

}  // namespace kafkasim::chaos
