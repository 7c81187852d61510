#include "sim/scenario/sections/operations/read_state_stores.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "core/base/lookup.hpp"
#include "core/protocol/topic_settings.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/sections/section_readers.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {
namespace {

const TopicSpec* declared_topic(const Scenario& scenario, const std::string& name) {
  return find_element(scenario.topics, [&name](const TopicSpec& topic) { return topic.name == name; });
}

bool is_changelog(const Scenario& scenario, const std::string& topic) {
  return std::ranges::any_of(scenario.consumers, [&topic](const GroupSpec& group) {
    return std::ranges::any_of(group.members, [&topic](const MemberSpec& member) {
      return member.pipeline.stateful() && member.pipeline.store.changelog == topic;
    });
  });
}

void add_changelog(Context& context, const SectionReader& store, const std::string& name, const TopicSpec& input,
                   Scenario& scenario) {
  TopicSpec topic;
  topic.name = name;
  topic.place = store.place();
  topic.partitions = input.partitions;
  topic.replication_factor = context.replicas > 0 ? context.replicas : std::min(3, scenario.cluster.brokers);
  topic.replication_factor = std::min(topic.replication_factor, scenario.cluster.brokers);
  topic.config = context.topic_defaults;
  topic.config.compacts = true;
  topic.config.deletes = false;
  topic.config.own |= own_bit("cleanup.policy");
  declare_name(context, name, "topic", store.place());
  context.topics[name] = topic.partitions;
  scenario.topics.push_back(std::move(topic));
}

}  // namespace

void read_state_store(Context& context, const SectionReader& section, const std::vector<std::string>& from,
                      PipelineSpec& pipeline, Scenario& scenario) {
  const Node* node = section.map("state.store");
  if (node == nullptr) return;
  const SectionReader store(context, *node, "pipelines/*/state.store", section.shown() + ".state.store");
  StateStoreSpec spec;
  spec.changelog = pipeline.name + "-changelog";
  store.read("changelog", spec.changelog);
  store.read("value.size", spec.value_size);
  store.read("restore.process", spec.restore_time);
  store.read("persistent", spec.persistent);
  store.read("num.standby.replicas", spec.standby_replicas);
  const int instances = section.get<int>("instances").value_or(1);
  if (spec.standby_replicas > 0 && spec.standby_replicas < instances - 1)
    store.error("num.standby.replicas",
                "the placement of standby tasks is not modelled, so every other instance must have one; write 0 or " +
                    std::to_string(instances - 1));
  if (const Node* client = section.text("client"); client != nullptr && client->text == "librdkafka")
    return section.error("client", "Kafka Streams uses the Java clients; remove 'client' or 'state.store'");
  if (from.size() == 1 && !context.topics.contains(from.front())) return;  // the unknown topic has its own error
  const TopicSpec* input = from.size() == 1 ? declared_topic(scenario, from.front()) : nullptr;
  if (input == nullptr)
    return section.error("from", "a pipeline with 'state.store' needs exactly one input topic, declared in 'topics'");
  if (spec.changelog == input->name || spec.changelog == pipeline.to || spec.changelog.starts_with("__") ||
      is_changelog(scenario, spec.changelog))
    return store.error("changelog", in_quotes(spec.changelog) + " has another use; name a separate topic");
  const TopicSpec* changelog = declared_topic(scenario, spec.changelog);
  if (changelog == nullptr && context.topics.contains(spec.changelog))
    return store.error("changelog", "the changelog must exist from the start; declare " + in_quotes(spec.changelog) +
                                        " in 'topics'");
  if (changelog != nullptr && changelog->partitions != input->partitions)
    return store.error("changelog",
                       fmt::format("a changelog has one partition for each input partition; give {} 'partitions: {}'",
                                   in_quotes(spec.changelog), input->partitions));
  if (changelog == nullptr) add_changelog(context, store, spec.changelog, *input, scenario);
  pipeline.store = std::move(spec);
}

void check_state_stores(Context& context, const Scenario& scenario) {
  for (const GroupSpec& group : scenario.consumers) {
    const auto member =
        std::ranges::find_if(group.members, [](const MemberSpec& spec) { return spec.pipeline.stateful(); });
    if (member == group.members.end()) continue;
    const auto has_tasks = [&group](const std::string& topic) {
      return std::ranges::any_of(group.members, [&topic](const MemberSpec& spec) {
        return spec.pipeline.stateful() && (spec.topics.front() == topic || spec.pipeline.store.changelog == topic);
      });
    };
    for (const Entry& entry : scenario.timeline) {
      const auto* request = entry.get_if<verbs::TopicRequest>();
      const bool resizes = entry.is<verbs::AddPartitions, verbs::DeleteTopic>() && has_tasks(request->topic.name);
      const bool resubscribes =
          entry.is<verbs::Subscribe>() && std::ranges::any_of(entry.targets, [&](const Target& t) {
            const std::string name = without_instance(t.name);
            return name == group.name || name == member->pipeline.name;
          });
      const auto* join = entry.get_if<verbs::Join>();
      const bool joins_elsewhere = join != nullptr && join->member.pipeline.name == member->pipeline.name &&
                                   (join->member.topics != member->topics || !join->member.pattern.empty());
      if (resubscribes || joins_elsewhere)
        context.error(entry.place, "the instances of a pipeline with 'state.store' must keep their input topic; remove "
                                   "this entry or 'state.store'");
      if (resizes)
        context.error(entry.place, "the input and the changelog of a pipeline with 'state.store' must keep their "
                                   "partitions; remove this entry or 'state.store'");
    }
  }
}

}  // namespace kafkasim::sim
