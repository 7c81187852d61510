#include "sim/commands/whatif/own_settings.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <set>
#include <string_view>

#include "sim/commands/whatif/settings_in_force.hpp"
#include "sim/commands/whatif/trials.hpp"
#include "sim/scenario/model/scenario.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"

namespace kafkasim::sim {
namespace {

// Kafka's defaults promise less than these: no cure that somebody would want.
constexpr std::array<std::string_view, 3> kPromises = {"min.insync.replicas", "isolation.level", "auto.offset.reset"};

bool share_a_topic(const std::vector<std::string>& some, const std::vector<std::string>& others) {
  return std::find_first_of(some.begin(), some.end(), others.begin(), others.end()) != some.end();
}

class OwnSettings {
 public:
  explicit OwnSettings(const Scenario& scenario) : scenario_{scenario} {}

  std::vector<Change> of(const Complaint& complaint) {
    for (const ProducerSpec& one : scenario_.producers)
      if (matches_client(one.name, complaint.of)) topics_.insert(one.topics.begin(), one.topics.end());
    for (const GroupSpec& one : scenario_.consumers)
      if (one.name == complaint.of) {
        topics_.insert(one.topics.begin(), one.topics.end());
        const FailureSpec& failure = one.prototype.failure;
        for (const RetryTopic& retry : failure.retry_topics) topics_.insert(retry.topic);
        if (!failure.dead_letter.empty()) topics_.insert(failure.dead_letter);
      }
    const std::vector<std::string> topics{topics_.begin(), topics_.end()};
    for (const ProducerSpec& one : scenario_.producers)
      if (one.pipeline.empty() && share_a_topic(one.topics, topics))
        add("producers." + one.name.substr(0, one.name.find('/')), setting_values(one.config),
            setting_values(ProducerConfig{}));
    for (const GroupSpec& one : scenario_.consumers)
      if (one.name == complaint.of && one.prototype.pipeline.name.empty())
        add("consumers." + one.name, setting_values(one.prototype.config), setting_values(ConsumerConfig{}));
    for (const TopicSpec& one : scenario_.topics)
      if (topics_.contains(one.name))
        add("topics." + one.name, setting_values(one.config), setting_values(TopicConfig{}));
    add("cluster", setting_values(scenario_.cluster.config), setting_values(BrokerConfig{}));
    return std::move(all_);
  }

 private:
  void add(const std::string& whose, const SettingValues& values, const SettingValues& usual) {
    for (const auto& [name, value] : values) {
      const auto found = std::find_if(usual.begin(), usual.end(),
                                      [&, &wanted = name](const auto& one) { return one.first == wanted; });
      const bool promise = std::find(kPromises.begin(), kPromises.end(), name) != kPromises.end();
      if (promise || found == usual.end() || found->second == value) continue;
      std::string set = whose + ".config." + name + "=" + found->second;
      if (!follow_timeline(set, scenario_)) continue;
      const bool known = std::any_of(all_.begin(), all_.end(), [&](const Change& one) { return one.set == set; });
      if (!known) all_.push_back({std::move(set), {}, false, true});
    }
  }

  const Scenario& scenario_;
  std::set<std::string> topics_;
  std::vector<Change> all_;
};

Section section_of(std::string_view path) {
  if (path.starts_with("producers.")) return Section::producer;
  if (path.starts_with("consumers.")) return Section::consumer;
  return path.starts_with("topics.") ? Section::topic : Section::broker;
}

}  // namespace

std::vector<Change> back_to_defaults(const Complaint& complaint, const Scenario& scenario) {
  return OwnSettings{scenario}.of(complaint);
}

Explanation cause_of_setting(const Trial& trial, const Scenario& scenario) {
  const std::string& set = trial.change.set;
  const std::size_t sign = set.find('='), config = set.find(".config.");
  if (config == std::string::npos) return {};  // the timeline has set it
  const std::string path = set.substr(0, sign), name = path.substr(config + 8), whose = path.substr(0, config);
  const std::size_t dot = whose.find('.');
  return {.cause = Cause::setting_of_its_own,
          .reasons = {{"reason.own-setting",
                       {{"setting", name},
                        {"owner", dot == std::string::npos ? whose : whose.substr(dot + 1)},
                        {"value", in_force(path, scenario)},
                        {"default", set.substr(sign + 1)},
                        {"meaning", setting_doc(section_of(path), name)}}}}};
}

}  // namespace kafkasim::sim
