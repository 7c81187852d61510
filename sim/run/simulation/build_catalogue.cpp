#include "sim/run/simulation/build_catalogue.hpp"

#include <algorithm>
#include <memory>

#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/model/outside_spec.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

bool commits_offsets(const Scenario& scenario) {
  const auto sends_offsets = [](const Entry& entry) { return entry.is<verbs::SendOffsets>(); };
  return std::ranges::any_of(scenario.timeline, sends_offsets) ||
         std::ranges::any_of(scenario.consumers, [](const GroupSpec& group) { return group.has_id(); });
}

}  // namespace

CataloguePtr build_catalogue(const Scenario& scenario) {
  auto names = std::make_shared<Catalogue>();
  for (const TopicSpec& topic : scenario.topics) names->topics.push_back(topic.name);
  const auto id_of = [&](std::string_view topic, bool wanted) {
    const auto listed = std::ranges::find(names->topics, topic);
    if (listed != names->topics.end()) return TopicId{static_cast<std::int32_t>(listed - names->topics.begin())};
    if (!wanted) return TopicId{};
    names->topics.emplace_back(topic);
    return TopicId{static_cast<std::int32_t>(names->topics.size()) - 1};
  };
  for (const ProducerSpec& producer : scenario.producers) {
    const std::string& id = producer.transactional_id;
    auto& ids = names->transactional_ids;
    if (!id.empty() && !std::ranges::contains(ids, id)) ids.push_back(id);
  }
  names->offsets_topic = id_of(kOffsetsTopic, commits_offsets(scenario) || scenario.outside);
  if (!names->transactional_ids.empty() || scenario.outside)
    names->transactions_topic = id_of(kTransactionsTopic, true);
  if (std::ranges::any_of(scenario.consumers, [](const GroupSpec& group) { return group.share(); }))
    names->share_state_topic = id_of(kShareStateTopic, true);
  for (const Entry& entry : scenario.timeline)
    if (const auto* create = entry.get_if<verbs::CreateTopic>();
        create != nullptr && !std::ranges::contains(names->topics, create->topic.name))
      names->topics.push_back(create->topic.name);
  for (const TopicSpec& topic : scenario.automatic_topics) names->automatic_topics.push_back(id_of(topic.name, true));
  std::ranges::sort(names->automatic_topics);
  for (const GroupSpec& group : scenario.consumers) names->groups.push_back(group.name);
  return names;
}

}  // namespace kafkasim::sim
