// The parts of a scenario that a finding is about. The table of fixes changes these.
#pragma once

#include <string>

#include "sim/advice/symptoms/symptom.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

/// Each pointer is null if the finding has no such part.
struct FixSubject {
  const Scenario& scenario;
  const Finding& finding;
  /// The symptom is a time without a working controller. No client, topic or timeline entry can change that.
  bool is_about_controller = false;
  const ProducerSpec* producer = nullptr;
  const GroupSpec* group = nullptr;
  const TopicSpec* topic = nullptr;
  std::string topic_name{};  // also of an internal topic, which the scenario need not declare
  const QueueSpec* queue = nullptr;
  const QueueGroupSpec* queue_consumers = nullptr;

  const ClusterSpec& cluster() const { return scenario.cluster; }
  /// The keys that the group gives to all its members. There must be a group.
  const MemberSpec& member() const { return group->prototype; }
};

FixSubject fix_subject(const Scenario& scenario, const Finding& finding, const Symptom& symptom);

}  // namespace kafkasim::sim
