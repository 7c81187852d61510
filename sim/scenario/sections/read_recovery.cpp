#include "sim/scenario/sections/read_recovery.hpp"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "sim/scenario/literals/hints.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {

void read_recovery(Context& context, const SectionReader& top, Scenario& scenario) {
  const Node* node = top.map("recovery");
  if (node == nullptr) return;
  const SectionReader section(context, *node, "recovery", "recovery");
  RecoverySpec& spec = scenario.recovery;
  if (section.read("wait", spec.wait))
    spec.earliest_end = std::exchange(scenario.duration, std::nullopt).value_or(Duration{});
  const Node* limits = section.map("limits");
  if (limits == nullptr) return;
  // The keys are the user's, and each has the rules of one option. check_recovery() reports wrong names.
  Node named = *limits;
  std::erase_if(named.fields, [](const Field& field) { return field.key != without_instance(field.key); });
  std::vector<Option> options(named.fields.size(), *find_option("recovery/limits/*"));
  std::vector<const Option*> allowed;
  for (std::size_t i = 0; i < options.size(); ++i) {
    options[i].path = named.fields[i].key;
    allowed.push_back(&options[i]);
  }
  const SectionReader clients(context, named, std::move(allowed), "recovery.limits");
  for (const Field& field : named.fields)
    if (const auto limit = clients.get<Duration>(field.key)) spec.limits[field.key] = *limit;
}

void check_recovery(Context& context, const SectionReader& top, const Scenario& scenario) {
  const Field* section = top.field("recovery");
  if (section == nullptr || !section->value.is_map()) return;
  if (scenario.recovery.wait && scenario.outside)
    context.error(section->value.find_field("wait")->place,
                  "real applications decide when the traffic ends, so 'wait' cannot apply; remove it");
  if (scenario.recovery.wait && (!scenario.senders.empty() || !scenario.receivers.empty()))
    context.error(section->value.find_field("wait")->place,
                  "the recovery is measured only for clients of Kafka; remove 'wait', and set a 'duration'");
  const Node* limits = section->value.find("limits");
  if (limits == nullptr) return;
  std::vector<std::string> clients;
  for (const ProducerSpec& producer : scenario.producers) clients.push_back(without_instance(producer.name));
  for (const GroupSpec& group : scenario.consumers) clients.push_back(group.name);
  for (const Field& field : limits->fields)
    if (!std::ranges::contains(clients, field.key))
      context.error(field.place, in_quotes(field.key) + " is no producer, group or pipeline of this scenario" +
                                     hint(field.key, clients));
}

}  // namespace kafkasim::sim
