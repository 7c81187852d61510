// The parts of a scenario that a finding is about. A finding is a problem of a run, with the explanation of its cause.
// A fix changes the keys of these parts.
#pragma once

#include <string>

#include "sim/advice/symptoms/symptom.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

/// Each pointer is null if the finding has no such part.
struct FixSubject {
  const Scenario& scenario;
  const Finding& finding;
  /// Whether the symptom is a time without a working controller. No client, topic or timeline entry can change that,
  /// so all pointers are null.
  bool is_about_controller = false;

  const ProducerSpec* producer = nullptr;
  const GroupSpec* group = nullptr;
  const TopicSpec* topic = nullptr;
  std::string topic_name{};  // is also set for an undeclared internal topic, for which `topic` is null

  // A message queue other than Kafka, such as SQS, and its consumers
  const QueueSpec* queue = nullptr;
  const QueueGroupSpec* queue_consumers = nullptr;

  const ClusterSpec& cluster() const { return scenario.cluster; }
  /// The keys that the group gives to all its members. There must be a group.
  const MemberSpec& member() const { return group->prototype; }
};

FixSubject fix_subject(const Scenario& scenario, const Finding& finding, const Symptom& symptom);

}  // namespace kafkasim::sim
