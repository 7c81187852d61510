// A finding's `deciding_host` names the producer, group member, broker or queue whose behaviour caused the symptom. Its
// `deciding_topic` names the topic in which that happened. Both take precedence over the client that has the symptom.
#include "sim/advice/fixes/fix_subject.hpp"

#include <algorithm>

#include "core/base/lookup.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

template <class Spec>
const Spec* part_named(const std::vector<Spec>& specs, const std::string& name) {
  return find_element(specs, [&](const Spec& spec) { return spec.name == name; });
}

// The deciding host, if it is a producer. Otherwise, for the symptom of a group, the first producer that writes to one
// of the group's topics. For any other symptom, the producer that has the symptom.
const ProducerSpec* producer_behind(const Scenario& scenario, const Finding& finding, const Symptom& symptom) {
  if (const ProducerSpec* named = part_named(scenario.producers, finding.deciding_host)) return named;
  if (const GroupSpec* group = part_named(scenario.consumers, symptom.client)) {
    return find_element(scenario.producers, [&](const ProducerSpec& producer) {
      return std::ranges::find_first_of(producer.topics, group->topics) != producer.topics.end();
    });
  }
  return find_element(scenario.producers,
                      [&](const ProducerSpec& producer) { return matches_client(producer.name, symptom.client); });
}

// The group that has the symptom, unless the deciding host is a member of another group, such as a pipeline that writes
// the input of the first group. A member has a name such as "billing/2".
const GroupSpec* group_behind(const Scenario& scenario, const Finding& finding, const Symptom& symptom) {
  const GroupSpec* affected = part_named(scenario.consumers, symptom.client);
  if (affected == nullptr) return nullptr;
  const GroupSpec* named = find_element(
      scenario.consumers, [&](const GroupSpec& group) { return finding.deciding_host.starts_with(group.name + "/"); });
  return named != nullptr ? named : affected;
}

std::string topic_behind(const FixSubject& subject) {
  if (!subject.finding.deciding_topic.empty()) return subject.finding.deciding_topic;
  if (subject.group != nullptr && !subject.group->topics.empty()) return subject.group->topics.front();
  if (subject.producer != nullptr && !subject.producer->topics.empty()) return subject.producer->topics.front();
  return "";
}

}  // namespace

FixSubject fix_subject(const Scenario& scenario, const Finding& finding, const Symptom& symptom) {
  FixSubject subject{
      .scenario = scenario, .finding = finding, .is_about_controller = symptom.kind == SymptomKind::controller};
  if (subject.is_about_controller) return subject;
  subject.producer = producer_behind(scenario, finding, symptom);
  subject.group = group_behind(scenario, finding, symptom);
  subject.topic_name = topic_behind(subject);
  subject.topic = part_named(scenario.topics, subject.topic_name);
  subject.queue = part_named(scenario.queues, finding.deciding_host);
  subject.queue_consumers = part_named(scenario.receivers, symptom.client);
  return subject;
}

}  // namespace kafkasim::sim
