#include "sim/advice/fixes/non_default_settings.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <ranges>
#include <set>
#include <string_view>

#include "core/protocol/topic_settings.hpp"
#include "sim/advice/fixes/effective_settings.hpp"
#include "sim/advice/fixes/known_risks.hpp"
#include "sim/advice/reruns/remedy.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/model/scenario.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"
#include "sim/scenario/schema/librdkafka_settings.hpp"
#include "sim/scenario/schema/releases.hpp"

namespace kafkasim::sim {
namespace {

// Kafka's defaults for these settings give weaker guarantees, or lock out every client that has no ACL.
// A reset is therefore not a useful remedy.
constexpr std::array<std::string_view, 4> kGuaranteeSettings = {"min.insync.replicas", "isolation.level",
                                                                "auto.offset.reset", "allow.everyone.if.no.acl.found"};

// A longer interval between two periodic checks only delays what the next check finds.
bool only_delays_a_check(std::string_view name, const std::string& value, const std::string& reset) {
  const bool is_periodic =
      name == "metadata.max.age.ms" || name.ends_with(".refresh.interval.ms") || name.ends_with(".check.interval.ms");
  return is_periodic && is_count(value) && is_count(reset) && std::stoll(value) > 0 &&
         std::stoll(reset) > std::stoll(value);
}

bool share_a_topic(const std::vector<std::string>& a, const std::vector<std::string>& b) {
  return std::ranges::find_first_of(a, b) != a.end();
}

// Some defaults of librdkafka follow from the other settings. These keep their values.
ProducerConfig defaults_for(const ProducerConfig& config) {
  ProducerConfig defaults = producer_defaults(config.client.kind, config.client.rules);
  if (!config.client.is_librdkafka()) {
    if (defaults.enable_idempotence) return defaults;
    // The defaults of older releases give weaker guarantees.
    defaults.enable_idempotence = config.enable_idempotence;
    if (config.acks == Acks::all) defaults.acks = config.acks;
    if (config.enable_idempotence) defaults.max_in_flight = config.max_in_flight;
    defaults.retries = std::max(defaults.retries, config.retries);
    return defaults;
  }
  defaults.enable_idempotence = config.enable_idempotence;  // off by default, which is a weaker guarantee
  defaults.transactional_id = config.transactional_id;
  finalize_librdkafka(defaults);
  return defaults;
}

ConsumerConfig defaults_for(const ConsumerConfig& config) {
  ConsumerConfig defaults = consumer_defaults(config.client.kind, config.client.rules);
  follow_rules(defaults);
  return defaults;
}

class NonDefaultSettings {
 public:
  explicit NonDefaultSettings(const Scenario& scenario) : scenario_{scenario} {}

  std::vector<ConfigChange> resets_for(const Symptom& symptom) {
    for (const ProducerSpec& producer : scenario_.producers)
      if (matches_client(producer.name, symptom.client)) topics_.insert_range(producer.topics);
    for (const GroupSpec& group : scenario_.consumers)
      if (group.name == symptom.client) {
        topics_.insert_range(group.topics);
        const FailureSpec& failure = group.prototype.failure;
        for (const RetryTopic& retry : failure.retry_topics) topics_.insert(retry.topic);
        if (!failure.dead_letter.empty()) topics_.insert(failure.dead_letter);
      }
    const std::vector<std::string> topics{std::from_range, topics_};
    for (const ProducerSpec& producer : scenario_.producers)
      if (producer.pipeline.empty() && share_a_topic(producer.topics, topics))
        add("producers." + without_instance(producer.name), setting_values(producer.config),
            setting_values(defaults_for(producer.config)));
    for (const GroupSpec& group : scenario_.consumers)
      if (group.name == symptom.client && group.prototype.pipeline.name.empty())
        add("consumers." + group.name, setting_values(group.prototype.config),
            setting_values(defaults_for(group.prototype.config)));
    const BrokerConfig broker = broker_defaults(scenario_.rules);
    for (const TopicSpec& topic : scenario_.topics)
      if (topics_.contains(topic.name))
        add("topics." + topic.name, setting_values(topic.config), setting_values(topic_defaults(broker)));
    add("cluster", setting_values(scenario_.cluster.config), setting_values(broker));
    for (ConfigChange& change : changes_) add_known_risks(change, scenario_);
    return std::move(changes_);
  }

 private:
  void add(const std::string& owner, const SettingValues& values, const SettingValues& defaults) {
    for (const auto& [name, value] : values) {
      const auto found =
          std::ranges::find_if(defaults, [&, &wanted = name](const auto& setting) { return setting.first == wanted; });
      const bool is_guarantee = std::ranges::contains(kGuaranteeSettings, name);
      if (is_guarantee || found == defaults.end() || found->second == value) continue;
      if (only_delays_a_check(name, value, found->second)) continue;
      std::string set = owner + ".config." + name + "=" + found->second;
      if (!follow_timeline(set, scenario_)) continue;
      const bool known = std::ranges::any_of(changes_, [&](const ConfigChange& change) { return change.set == set; });
      if (!known) changes_.push_back({std::move(set), {}, false, true});
    }
  }

  const Scenario& scenario_;
  std::set<std::string> topics_;
  std::vector<ConfigChange> changes_;
};

}  // namespace

std::vector<ConfigChange> resets_to_defaults(const Symptom& symptom, const Scenario& scenario) {
  return NonDefaultSettings{scenario}.resets_for(symptom);
}

Explanation cause_of_setting(const Remedy& remedy, const Scenario& scenario) {
  const std::string& set = remedy.change.set;
  const std::optional<SettingPath> path = changed_setting(set);
  if (!path) return {};  // the change is to a timeline entry
  const std::size_t sign = set.find('=');
  return {.cause = Cause::setting_of_its_own,
          .steps = {{"reason.own-setting",
                     {{"setting", path->setting},
                      {"owner", path->name.empty() ? path->owner : path->name},
                      {"value", effective_value(set.substr(0, sign), scenario)},
                      {"default", set.substr(sign + 1)},
                      {"meaning", setting_doc(section_at(*path, scenario), path->setting)}}}}};
}

}  // namespace kafkasim::sim
