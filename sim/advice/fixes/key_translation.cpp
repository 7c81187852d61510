#include "sim/advice/fixes/key_translation.hpp"

#include <algorithm>

#include "sim/scenario/change/key_values.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"
#include "sim/scenario/schema/librdkafka_settings.hpp"

namespace kafkasim::sim {
namespace {

// An entry changes a setting of a topic or a group with `alter_config`, or gives new settings to its target clients.
bool changes_setting(const Entry& entry, const KeyPath& path) {
  const KeyOwner& owner = path.owner();
  if (const auto* request = entry.get_if<verbs::AlterConfig>()) {
    const bool alters_owner = owner == KeyOwner::topic(request->topic.name) || owner == KeyOwner::group(request->group);
    if (alters_owner) return std::ranges::contains(request->settings, path.setting());
  }
  const bool is_client = owner.kind == KeyOwner::Kind::producer || owner.kind == KeyOwner::Kind::group;
  const bool targets_client = is_client && std::ranges::contains(entry.targets, owner.name, &Target::name);
  return targets_client && std::ranges::contains(entry.action().new_settings(), path.setting(), &SettingText::name);
}

std::optional<Change> producer_change_in_pipeline(const Change& change, const KeyOwner& pipeline) {
  const KeyPath& path = change.path();
  if (path.is_own_setting()) return change.moved_to({pipeline, "producer." + path.key()});
  if (path.is_below("transaction")) return change.moved_to({pipeline, path.key()});
  return std::nullopt;
}

std::optional<Change> group_change_in_pipeline(const Change& change, const GroupSpec& group) {
  const KeyPath& path = change.path();
  const KeyOwner pipeline = KeyOwner::pipeline(group.prototype.pipeline.name);
  if (path.is_own_setting()) return change.moved_to({pipeline, "consumer." + path.key()});
  if (path.key() == "members") return change.moved_to({pipeline, "instances"});
  const bool pipeline_has_same_key =
      path.key() == "process" || path.key() == "deduplicate" || path.key() == "rack" || path.is_below("slow");
  if (pipeline_has_same_key) return change.moved_to({pipeline, path.key()});
  // A pipeline has no key `static`. A group.instance.id has the same effect, but several instances cannot share one.
  if (path.key() == "static" && change.yaml() == "true" && group.members.size() == 1)
    return Change{{pipeline, "consumer.config.group.instance.id"}, pipeline.name};
  return std::nullopt;
}

}  // namespace

std::optional<Change> for_client_library(const Change& change, const Scenario& scenario) {
  const KeyPath& path = change.path();
  const ClientConfig* client = client_at(path, scenario);
  if (client == nullptr) return change;
  const std::string& setting = path.setting();
  const Section section = path.section();
  const bool is_java_setting = find_setting(section, setting) != nullptr;
  if (!client->is_librdkafka()) {
    const bool needs_librdkafka = !is_java_setting && is_modelled(section_of(section, ClientKind::librdkafka), setting);
    if (needs_librdkafka) return std::nullopt;
    return change;
  }

  if (!is_java_setting) return change;
  // librdkafka has no such setting. The key `consume` is the number of records that the application takes at once.
  if (setting == "max.poll.records") return change.moved_to({path.owner(), "consume"});
  if (!has_same_value_in_librdkafka(section, setting)) return std::nullopt;
  return change.moved_to(path_of_setting(path.owner(), librdkafka_equivalent(section, setting)));
}

std::optional<Change> for_timeline(const Change& change, const Scenario& scenario) {
  if (!change.path().is_own_setting()) return change;
  const Entry* last = nullptr;
  for (const Entry& entry : scenario.timeline)
    if (changes_setting(entry, change.path())) last = &entry;
  if (last == nullptr) return change;
  if (last->id.empty()) return std::nullopt;
  const std::string key_prefix = last->is<verbs::AlterConfig>() ? "set." : "config.";
  return change.moved_to({KeyOwner::entry(last->id), key_prefix + change.path().setting()});
}

std::optional<Change> for_pipeline(const Change& change, const Scenario& scenario) {
  const KeyOwner& owner = change.path().owner();
  for (const GroupSpec& group : scenario.consumers) {
    // A pipeline's producer has the name of the pipeline. Several pipelines can share a group, so each member counts.
    const auto is_owner = [&](const MemberSpec& member) { return owner == KeyOwner::producer(member.pipeline.name); };
    if (is_owner(group.prototype) || std::ranges::any_of(group.members, is_owner))
      return producer_change_in_pipeline(change, KeyOwner::pipeline(owner.name));
    if (owner == KeyOwner::group(group.name) && !group.prototype.pipeline.name.empty())
      return group_change_in_pipeline(change, group);
  }
  return change;
}

}  // namespace kafkasim::sim
