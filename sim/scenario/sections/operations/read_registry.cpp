#include "sim/scenario/sections/operations/read_registry.hpp"

#include <algorithm>

#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/model/process_verbs.hpp"

namespace kafkasim::sim {
namespace {

std::vector<SchemaChange> read_schema_changes(Context& context, const Node& node) {
  std::vector<SchemaChange> changes;
  if (!node.is_map()) {
    context.error(node.place, "'schemas' must be a map from version to change, such as { 2: add optional }");
    return changes;
  }
  const std::vector<std::string> words(std::begin(kSchemaChangeWords), std::end(kSchemaChangeWords));
  bool has_optional_field = false;
  for (const Field& field : node.fields) {
    if (const std::string next = std::to_string(changes.size() + 2); field.key != next) {
      context.error(field.place, "schema versions must be consecutive and start at 2; write " + next + " here");
      break;
    }
    const auto word = std::ranges::find(words, field.value.text);
    if (word == words.end())
      context.error(field.value.place,
                    in_quotes(field.value.text) + " is not a change of a schema" + hint(field.value.text, words));
    changes.push_back(word == words.end() ? SchemaChange::add_optional
                                          : static_cast<SchemaChange>(word - words.begin()));
    if (changes.back() == SchemaChange::make_required && !std::exchange(has_optional_field, false))
      context.error(field.value.place, "'make required' needs an earlier 'add optional'; or write 'add required'");
    has_optional_field = has_optional_field || changes.back() == SchemaChange::add_optional;
  }
  return changes;
}

// Reports `what` if one of the topics uses the registry.
void reject_with_schemas(Context& context, const RegistrySpec& registry, const std::vector<std::string>& topics,
                         const Place& place, const std::string& what) {
  for (const std::string& topic : topics)
    if (registry.topics.contains(topic))
      return context.error(
          place, not_modelled("a topic with 'schemas' for " + what) + "; remove 'schemas' from " + in_quotes(topic));
}

// Empty if the member can use a deserializer with a registry.
std::string without_deserializer(const MemberSpec& member) {
  if (member.pipeline.on()) return "a pipeline";
  if (member.share) return "a share group";
  if (member.config.client.is_librdkafka()) return "a librdkafka client";
  if (member.workers.threads > 0) return "a consumer with 'workers'";
  return member.manual ? "a consumer with 'process: manual'" : "";
}

void check_registry_group(Context& context, const Scenario& scenario, const GroupSpec& group) {
  std::vector<std::string> topics = group.topics;
  for (const AssignedPartition& partition : group.assign) topics.push_back(partition.topic);
  std::string what = without_deserializer(group.prototype);
  for (const MemberSpec& member : group.members)
    if (what.empty()) what = without_deserializer(member);
  for (const Entry& entry : scenario.timeline) {
    const auto is_member = [&](const Target& to) { return without_instance(to.name) == group.name; };
    if (std::ranges::none_of(entry.targets, is_member)) continue;
    if (const auto* join = entry.get_if<verbs::Join>(); join != nullptr && what.empty())
      what = without_deserializer(join->member);
    if (const auto* call = entry.get_if<verbs::Subscribe>()) topics.append_range(call->topics);
  }
  if (!what.empty()) reject_with_schemas(context, scenario.registry, topics, group.place, what);
  const FailureSpec& failure = group.prototype.failure;
  std::vector<std::string> copies{failure.dead_letter};
  for (const RetryTopic& retry : failure.retry_topics) copies.push_back(retry.topic);
  reject_with_schemas(context, scenario.registry, copies, group.place, "forwarded records");
  if (!failure.unreadable) return;
  if (!scenario.registry.enabled())
    context.error(group.place, "'fail: unreadable' needs a topic with 'schemas', such as { 2: remove required }");
  else if (failure.retries > 0 || (failure.then != OnRecordFailure::skip && failure.then != OnRecordFailure::crash &&
                                   failure.then != OnRecordFailure::dead_letter))
    context.error(group.place,
                  "with 'fail: unreadable', write then: skip, crash or dead_letter(TOPIC), and no 'retries'; to "
                  "retry or to close the consumer, use 'on.error' instead of 'on.failure'");
}

// Whether a target, or a target of an entry that it names, satisfies `test`.
template <class Test>
bool any_resolved_target(const Context& context, const std::vector<Target>& targets, const Test& test) {
  std::vector<const std::vector<Target>*> lists{&targets};
  for (std::size_t i = 0; i < lists.size(); ++i)
    for (const Target& target : *lists[i]) {
      const auto named = context.entry_targets.find(target.name);
      if (target.kind != TargetKind::entry || named == context.entry_targets.end()) {
        if (test(target)) return true;
      } else if (!std::ranges::contains(lists, &named->second)) {
        lists.push_back(&named->second);
      }
    }
  return false;
}

void check_registry_entry(Context& context, const Entry& entry) {
  const auto* start = entry.get_if<verbs::ProcessStart>();
  const auto has_no_schema = [&](const Target& target) {
    const bool is_client = target.kind == TargetKind::client || target.kind == TargetKind::clients;
    return !is_client || context.beside_kafka(without_instance(target.name));
  };
  if (start != nullptr && start->schema > 0 && any_resolved_target(context, entry.targets, has_no_schema))
    context.error(entry.place, "only Kafka producers and consumers have a 'schema'; name them as the targets");
  const auto is_registry = [](const Target& target) { return target.kind == TargetKind::registry; };
  bool named = any_resolved_target(context, entry.targets, is_registry);
  for (const std::vector<Target>* targets : entry.action().other_targets())
    named = named || any_resolved_target(context, *targets, is_registry);
  if (!named || entry.verb().stops_process || entry.verb().blocks_links || entry.is<verbs::Freeze, verbs::Thaw>())
    return;
  if (start == nullptr)
    context.error(entry.place, not_modelled(in_quotes(entry.verb().name) + " for the schema registry") +
                                   "; use crash, freeze or isolate");
  else if (!start->config.empty())
    context.error(entry.place, "the schema registry has no Kafka settings; remove 'config'");
}

}  // namespace

void read_registry(Context& context, const SectionReader& top, RegistrySpec& registry) {
  const Field* topics = top.field("topics");
  if (topics != nullptr)
    for (const Field& topic : topics->value.fields)
      if (const Node* schemas = topic.value.is_map() ? topic.value.find("schemas") : nullptr) {
        const std::vector<SchemaChange>& changes = registry.topics[topic.key] = read_schema_changes(context, *schemas);
        context.schema_versions = std::max(context.schema_versions, static_cast<int>(changes.size()) + 1);
        if (!context.names.contains("registry") || topic.key == "registry")
          declare_name(context, "registry", "schema registry", schemas->place);
      }
  const Node* node = top.map("registry");
  if (node == nullptr) return;
  SectionReader{context, *node, "registry", "registry"}.read("compatibility", registry.compatibility);
  if (!registry.enabled())
    top.error("registry", "no topic uses the schema registry; add 'schemas: {}' to a topic, or its later versions");
}

int read_schema_version(const Context& context, const SectionReader& section, int otherwise) {
  const auto version = section.option("schema") == nullptr ? std::nullopt : section.get<int>("schema");
  if (!version) return context.schema_versions > 0 ? otherwise : 0;
  if (*version <= context.schema_versions) return *version;
  section.error("schema", "no topic has the schema version " + std::to_string(*version) +
                              "; list the versions in a topic, such as schemas: { 2: add optional }");
  return 0;
}

void check_registry(Context& context, const Scenario& scenario) {
  for (const GroupSpec& group : scenario.consumers)
    if (scenario.registry.enabled() || group.prototype.failure.unreadable)
      check_registry_group(context, scenario, group);
  if (!scenario.registry.enabled()) return;
  for (const ProducerSpec& producer : scenario.producers)
    if (!producer.pipeline.empty() || producer.config.client.is_librdkafka())
      reject_with_schemas(context, scenario.registry, producer.topics, producer.place,
                          producer.pipeline.empty() ? "a librdkafka client" : "a pipeline");
  for (const Entry& entry : scenario.timeline) check_registry_entry(context, entry);
}

}  // namespace kafkasim::sim
