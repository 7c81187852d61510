#include "sim/advice/fixes/non_default_settings.hpp"

#include <algorithm>
#include <array>
#include <ranges>
#include <set>
#include <string_view>
#include <utility>

#include "core/protocol/topic_settings.hpp"
#include "sim/advice/fixes/key_translation.hpp"
#include "sim/advice/fixes/known_risks.hpp"
#include "sim/advice/fixes/value_comparison.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/scenario/change/key_values.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/model/scenario.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"
#include "sim/scenario/schema/librdkafka_settings.hpp"
#include "sim/scenario/schema/releases.hpp"

namespace kafkasim::sim {
namespace {

// Kafka's defaults for these settings give weaker guarantees, or lock out every client that has no ACL.
// A reset is therefore not a useful fix.
constexpr std::array<std::string_view, 4> kGuaranteeSettings = {"min.insync.replicas", "isolation.level",
                                                                "auto.offset.reset", "allow.everyone.if.no.acl.found"};

// A longer interval between two periodic checks only delays what the next check finds.
bool only_delays_a_check(std::string_view name, const std::string& value, const std::string& default_value) {
  const bool is_periodic =
      name == "metadata.max.age.ms" || name.ends_with(".refresh.interval.ms") || name.ends_with(".check.interval.ms");
  if (!is_periodic || !is_count(value) || !is_count(default_value)) return false;
  const std::int64_t interval = std::stoll(value);
  return interval > 0 && std::stoll(default_value) > interval;
}

bool share_a_topic(const std::vector<std::string>& a, const std::vector<std::string>& b) {
  return std::ranges::find_first_of(a, b) != a.end();
}

// In older releases, the Java producer is not idempotent by default, and its other defaults give weaker guarantees too.
// The result then keeps the stronger values of `config`, so that no reset is proposed for them.
ProducerConfig java_defaults_for(const ProducerConfig& config) {
  ProducerConfig defaults = producer_defaults(config.client.kind, config.client.rules);
  if (defaults.enable_idempotence) return defaults;
  defaults.enable_idempotence = config.enable_idempotence;
  if (config.acks == Acks::all) defaults.acks = config.acks;
  if (config.enable_idempotence) defaults.max_in_flight = config.max_in_flight;
  defaults.retries = std::max(defaults.retries, config.retries);
  return defaults;
}

// librdkafka is not idempotent by default, which is a weaker guarantee. The result keeps the idempotence and the
// transactional.id of `config`, and has the defaults that librdkafka derives from those two settings.
ProducerConfig librdkafka_defaults_for(const ProducerConfig& config) {
  ProducerConfig defaults = producer_defaults(config.client.kind, config.client.rules);
  defaults.enable_idempotence = config.enable_idempotence;
  defaults.transactional_id = config.transactional_id;
  finalize_librdkafka(defaults);
  return defaults;
}

ProducerConfig defaults_for(const ProducerConfig& config) {
  return config.client.is_librdkafka() ? librdkafka_defaults_for(config) : java_defaults_for(config);
}

ConsumerConfig defaults_for(const ConsumerConfig& config) {
  ConsumerConfig defaults = consumer_defaults(config.client.kind, config.client.rules);
  follow_rules(defaults);
  return defaults;
}

// The topics that the client writes or reads, with its retry topics and its dead letter topic.
std::vector<std::string> topics_of_client(const std::string& client, const Scenario& scenario) {
  std::set<std::string> topics;
  for (const ProducerSpec& producer : scenario.producers)
    if (matches_client(producer.name, client)) topics.insert_range(producer.topics);
  for (const GroupSpec& group : scenario.consumers) {
    if (group.name != client) continue;
    topics.insert_range(group.topics);
    const FailureSpec& failure = group.prototype.failure;
    for (const RetryTopic& retry : failure.retry_topics) topics.insert(retry.topic);
    if (!failure.dead_letter.empty()) topics.insert(failure.dead_letter);
  }
  return {std::from_range, topics};
}

std::vector<Change> resets_of(const KeyOwner& owner, const SettingValues& values, const SettingValues& defaults) {
  std::vector<Change> resets;
  for (const auto& [name, value] : values) {
    const auto row = std::ranges::find(defaults, name, &SettingValues::value_type::first);
    if (row == defaults.end()) continue;
    const std::string& default_value = row->second;
    if (value == default_value) continue;
    if (std::ranges::contains(kGuaranteeSettings, name) || only_delays_a_check(name, value, default_value)) continue;
    resets.emplace_back(path_of_setting(owner, name), default_value);
  }
  return resets;
}

// The resets for the producers of the client's topics, the client's group, those topics and the brokers, in that order.
// The producers and groups of pipelines are left out.
std::vector<Change> resets_around(const std::string& client, const Scenario& scenario) {
  const std::vector<std::string> topics = topics_of_client(client, scenario);
  const BrokerConfig broker = broker_defaults(scenario.rules);
  std::vector<Change> resets;
  const auto add = [&](const KeyOwner& owner, const auto& config, const auto& defaults) {
    resets.append_range(resets_of(owner, setting_values(config), setting_values(defaults)));
  };
  for (const ProducerSpec& producer : scenario.producers)
    if (producer.pipeline.empty() && share_a_topic(producer.topics, topics))
      add(KeyOwner::producer(without_instance(producer.name)), producer.config, defaults_for(producer.config));
  for (const GroupSpec& group : scenario.consumers)
    if (group.name == client && group.prototype.pipeline.name.empty())
      add(KeyOwner::group(group.name), group.prototype.config, defaults_for(group.prototype.config));
  for (const TopicSpec& topic : scenario.topics)
    if (std::ranges::contains(topics, topic.name))
      add(KeyOwner::topic(topic.name), topic.config, topic_defaults(broker));
  add(KeyOwner::cluster(), scenario.cluster.config, broker);
  return resets;
}

}  // namespace

std::vector<Proposal> resets_to_defaults(const Symptom& symptom, const Scenario& scenario) {
  std::vector<Proposal> proposals;
  for (const Change& reset : resets_around(symptom.client, scenario)) {
    const std::optional<Change> change = for_timeline(reset, scenario);
    // The instances of a producer have the same settings, so the same reset can occur several times.
    if (!change || std::ranges::contains(proposals, *change, &Proposal::change)) continue;
    Proposal proposal{.change = *change, .restores_default = true};
    set_direction_and_growth(proposal, scenario);
    add_known_risks(proposal, scenario);
    proposals.push_back(std::move(proposal));
  }
  return proposals;
}

Explanation cause_of_setting(const Change& reset, const Scenario& scenario) {
  const KeyPath& path = reset.path();
  if (path.setting().empty()) return {};  // the change is to a timeline entry
  return {.cause = Cause::setting_of_its_own,
          .steps = {{"reason.own-setting",
                     {{"setting", path.setting()},
                      {"owner", path.owner().name.empty() ? "cluster" : path.owner().name},
                      {"value", current_value(path, scenario).value_or("")},
                      {"default", reset.yaml()},
                      {"meaning", setting_doc(section_at(path, scenario), path.setting())}}}}};
}

}  // namespace kafkasim::sim
