#include "sim/run/simulation/producer_traits.hpp"

#include <algorithm>

#include "sim/run/check/verdict.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/client_verbs.hpp"

namespace kafkasim::sim {

bool may_have_keys(const Scenario& scenario, const ProducerSpec& producer) {
  return producer.key.kind != KeySpec::Kind::none || !producer.member.empty() ||
         std::ranges::any_of(scenario.timeline, verbs::sends_given_keys);
}

bool may_resend(const Scenario& scenario, const ProducerSpec& producer) {
  for (const Entry& entry : scenario.timeline)
    if (entry.is<verbs::Resend>()) return true;
  for (const GroupSpec& group : scenario.consumers)
    for (const MemberSpec& member : group.members)
      if (member.pipeline.on() && member.pipeline.name == producer.pipeline)
        return member.pipeline.mode == DeliveryMode::at_least_once;
  return producer.on_failure == OnSendFailure::resend || producer.resend_after;
}

bool keeps_keys_together(const Scenario& scenario, const ProducerSpec& producer) {
  for (const Entry& entry : scenario.timeline)
    if (entry.is<verbs::Send, verbs::DeleteTopic>()) return false;
  return producer.topics.size() == 1 && !scenario.outside && !scenario.mirror && !keys_can_split(scenario, producer);
}

}  // namespace kafkasim::sim
