#include "sim/import/cluster_plan.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "core/base/lookup.hpp"
#include "core/base/stable_order.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/import/imported_nodes.hpp"
#include "sim/scenario/schema/option_table.hpp"
#include "sim/scenario/schema/releases.hpp"

namespace kafkasim::sim {
namespace {

constexpr int kMostBrokers = 100;
constexpr int kInternalReplicas = 3;
constexpr int kAssumedControllers = 3;  // the smallest quorum that survives a failure
// With ELR, the first controller writes its min.insync.replicas as the dynamic default of the cluster.
constexpr Release kControllerDecidesMinIsr{4, 1};
// A broker that does not set a topic default leaves it to the controller.
constexpr Release kControllerDecidesTopicDefaults{4, 3};

constexpr const char* kControllerSettings[] = {
    "auto.leader.rebalance.enable",   "broker.session.timeout.ms",           "delete.topic.enable",
    "unclean.leader.election.enable", "unclean.leader.election.interval.ms", "leader.imbalance.check.interval.seconds"};
constexpr const char* kTopicDefaults[] = {"num.partitions", "default.replication.factor"};
// A scenario has one value of these for the whole cluster.
constexpr const char* kClusterWide[] = {"num.partitions",
                                        "default.replication.factor",
                                        "log.cleanup.policy",
                                        "offsets.topic.replication.factor",
                                        "offsets.topic.num.partitions",
                                        "transaction.state.log.replication.factor",
                                        "transaction.state.log.min.isr",
                                        "share.coordinator.state.topic.replication.factor",
                                        "share.coordinator.state.topic.min.isr"};

class ClusterPlanner {
 public:
  explicit ClusterPlanner(ImportedConfig& imported) : imported_{imported} {}

  ClusterPlan plan() {
    for (const ImportedNode& node : imported_.nodes) add(node);
    std::ranges::stable_partition(plan_.brokers, [](const auto& it) { return it.combined; });
    if (plan_.brokers.size() > kMostBrokers) {
      imported_.remark("The files describe more than 100 brokers. The scenario has 100.");
      plan_.brokers.resize(kMostBrokers);
    }
    share_settings();
    if (controller_config_) take_controller_settings();
    for (const auto& [name, value] : imported_.cluster_settings) plan_.config[name] = value;
    // The defaults of a scenario differ from Kafka's.
    if (std::ranges::any_of(imported_.nodes, [](const auto& it) { return !it.is_excerpt; }))
      for (const char* name : kTopicDefaults) plan_.config.try_emplace(name, "1");
    const bool is_complete = describes_every_broker();
    add_known_brokers(is_complete);
    if (imported_.broker_count > 0)
      plan_.brokers.resize(static_cast<std::size_t>(std::clamp(imported_.broker_count, brokers(), kMostBrokers)));
    else if (!is_complete)
      add_brokers();
    if (is_kraft()) count_controllers();
    if (!imported_.nodes.empty()) state_replication();
    check_racks();
    return std::move(plan_);
  }

 private:
  bool is_kraft() const { return imported_.release.zookeeper_servers == 0; }
  int brokers() const { return static_cast<int>(plan_.brokers.size()); }
  int number(const char* name, int otherwise) const {
    const int value = parse_count(value_in(plan_.config, name), 32'767);
    return value > 0 ? value : otherwise;
  }

  // Returns the value of a setting or else Kafka's default, for comparisons.
  std::string effective(const ImportedSettings& config, const std::string& name) const {
    const KafkaSetting* setting = find_setting(Section::broker, name);
    if (config.contains(name) || setting == nullptr) return lower_case(value_in(config, name));
    return lower_case(setting_in(imported_.release.number, *setting).fallback);
  }

  bool is_decided_by_controller(std::string_view name) const {
    return std::ranges::contains(kControllerSettings, name) ||
           (name == "min.insync.replicas" && imported_.release.number >= kControllerDecidesMinIsr);
  }

  void add(const ImportedNode& node) {
    imported_.place = node.name;
    const ImportedSettings config = checked_settings(node, imported_);
    voters_ = std::max(voters_, static_cast<int>(list_items(raw_value(node, "controller.quorum.voters")).size()));
    quorum_servers_ = std::max(
        quorum_servers_, static_cast<int>(list_items(raw_value(node, "controller.quorum.bootstrap.servers")).size()));
    if (node.ephemeral)
      imported_.omit("ephemeral storage", "a replaced node loses its data, but a node of the scenario keeps its disk");
    const bool controls = is_kraft() && is_controller(node);
    if (controls) {
      (is_broker(node) ? combined_ : dedicated_) += node.count;
      if (!controller_config_) controller_config_ = config;
      for (const ImportedSettings* settings : {&config, &std::as_const(*controller_config_)})
        for (const auto& [name, value] : *settings)
          if (is_decided_by_controller(name) && effective(config, name) != effective(*controller_config_, name))
            imported_.remark("The controllers have different values for " + name + ". The first one's value is used.");
    }
    if (!is_broker(node)) return list_controller_settings(node, config);
    const std::string dirs = raw_value(node, find_raw(node, "log.dirs") != nullptr ? "log.dirs" : "log.dir");
    const int log_dirs =
        std::clamp(node.log_dirs > 0 ? node.log_dirs : static_cast<int>(list_items(dirs).size()), 1, 100);
    if (plan_.brokers.empty()) {
      plan_.log_dirs = log_dirs;
      plan_.disk_capacity = node.disk_capacity;
    } else if (plan_.log_dirs != log_dirs || plan_.disk_capacity != node.disk_capacity) {
      imported_.remark("The brokers have different disks. In the scenario, all have those of the first broker.");
    }
    for (int i = 0; i < std::min(node.count, kMostBrokers + 1); ++i)
      plan_.brokers.push_back(
          {node.count == 1 ? node_id(node) : "",
           node.racks.empty() ? raw_value(node, "broker.rack") : node.racks[plan_.brokers.size() % node.racks.size()],
           config, controls});
  }

  // A dedicated controller contributes only the settings that a controller decides. The others are listed, unless
  // the scenario gets the same value from a broker.
  void list_controller_settings(const ImportedNode& node, const ImportedSettings& config) {
    for (const auto& [name, value] : config) {
      const RawSetting* raw = find_raw(node, name);
      const bool is_topic_default = name == kTopicDefaults[0] || name == kTopicDefaults[1];
      if (raw == nullptr || raw->written.empty() || is_topic_default || is_decided_by_controller(name)) continue;
      if (name.starts_with("controller.") || name.starts_with("metadata."))
        controller_only_[name] = value;
      else if (std::ranges::none_of(imported_.nodes, [&](const ImportedNode& other) {
                 return is_broker(other) && raw_value(other, raw->name) == raw_value(node, raw->name);
               }))
        imported_.omit(raw->written, "", OmissionKind::controller);
    }
  }

  // Moves the settings that all brokers share to the cluster.
  void share_settings() {
    plan_.config = controller_only_;
    if (plan_.brokers.empty()) return;
    for (const char* name : kClusterWide) {
      const std::string first = value_in(plan_.brokers.front().config, name);
      const std::string used = effective(plan_.brokers.front().config, name);
      for (PlannedBroker& broker : plan_.brokers) {
        if (effective(broker.config, name) != used)
          imported_.remark(std::string{"The brokers have different values for "} + name +
                           ". The first broker's value is used.");
        broker.config.erase(name);
      }
      if (!first.empty()) plan_.config[name] = first;
    }
    for (const auto& setting : ImportedSettings{plan_.brokers.front().config}) {
      if (std::ranges::any_of(plan_.brokers, [&](const auto& broker) {
            return value_in(broker.config, setting.first) != setting.second;
          }))
        continue;
      plan_.config.insert(setting);
      for (PlannedBroker& broker : plan_.brokers) broker.config.erase(setting.first);
    }
  }

  void take_controller_settings() {
    const ImportedSettings& controller = *controller_config_;
    const auto decided = [&](const auto& setting) { return is_decided_by_controller(setting.first); };
    std::erase_if(plan_.config, decided);
    for (PlannedBroker& broker : plan_.brokers) std::erase_if(broker.config, decided);
    for (const auto& setting : controller)
      if (decided(setting)) plan_.config.insert(setting);
    for (const ImportedNode& node : imported_.nodes)
      for (const RawSetting& setting : node.settings) {
        if (is_controller(node) || !is_decided_by_controller(setting.name) ||
            &setting != find_raw(node, setting.name) ||
            raw_value(node, setting.name) == value_in(controller, setting.name))
          continue;
        imported_.place = node.name;
        imported_.omit(setting.written.empty() ? setting.name : setting.written,
                       "Kafka takes this setting from the controller, so the brokers' value is not used");
      }
    for (const char* name : kTopicDefaults) {
      if (imported_.nodes.front().is_excerpt && !controller.contains(name)) continue;
      const std::string value = controller.contains(name) ? controller.at(name) : "1";
      if (imported_.release.number >= kControllerDecidesTopicDefaults || plan_.brokers.empty())
        plan_.config.try_emplace(name, value);
      if (value == std::to_string(number(name, 1))) continue;
      plan_.creation_defaults[name] = value;
      imported_.remark(fmt::format(
          "{}{} applies only to automatically created topics. The controller's value, {}, applies to the others.",
          "The brokers' ", name, value));
    }
  }

  // A deployment has all brokers. The file of a single broker may stand for a larger cluster.
  bool describes_every_broker() const {
    if (plan_.brokers.empty()) return false;
    if (std::ranges::none_of(imported_.nodes, [](const auto& it) { return it.is_sample; })) return true;
    const int quorum = std::max(voters_, quorum_servers_);
    if (combined_ > 0 && quorum > 0) return combined_ + dedicated_ >= quorum;
    return brokers() > 1;
  }

  // The brokers that the tools of a running cluster show. The scenario numbers them in the order of their ids.
  void add_known_brokers(bool is_complete) {
    if (imported_.broker_ids.empty()) return;
    const auto with_id = [this](const std::string& id) {
      return std::ranges::find_if(plan_.brokers, [&id](const auto& it) { return it.real_id == id; });
    };
    const bool is_deployment = is_complete && std::ssize(imported_.broker_ids) <= brokers() &&
                               std::ranges::none_of(imported_.nodes, [](const auto& it) { return it.is_sample; });
    const int described = brokers();
    for (const int id : imported_.broker_ids)
      if (with_id(std::to_string(id)) != plan_.brokers.end())
        continue;
      else if (const auto unnamed = with_id(""); unnamed != plan_.brokers.end())
        unnamed->real_id = std::to_string(id);
      else if (!is_deployment && brokers() < kMostBrokers)
        plan_.brokers.push_back({std::to_string(id), "", {}});
    if (brokers() > described && imported_.broker_count == 0)
      imported_.remark("The files name " + with_count(brokers(), "broker") +
                       ". If your cluster has more, raise cluster.brokers.");
    stable_order(plan_.brokers, [](const PlannedBroker& a, const PlannedBroker& b) {
      return std::pair{a.real_id.size() - 1, a.real_id} < std::pair{b.real_id.size() - 1, b.real_id};  // "" is last
    });
    std::vector<std::string> renamed;
    for (std::size_t i = 0; i < plan_.brokers.size(); ++i)
      if (const std::string& id = plan_.brokers[i].real_id; !id.empty() && id != std::to_string(i + 1))
        renamed.push_back(id + " is broker " + std::to_string(i + 1));
    if (!renamed.empty()) imported_.remark("A scenario numbers its brokers from 1: id " + joined(renamed, ", ") + ".");
  }

  void add_brokers() {
    const int described = brokers();
    // The partitions of a running cluster show its size better than the default of an internal topic does.
    const bool is_observed =
        imported_.nodes.empty() && described > 0 && std::ranges::any_of(imported_.topics, [&](const auto& topic) {
          return std::ssize(topic.assignment) > described;
        });
    int needed = std::max({described, number("offsets.topic.replication.factor", is_observed ? 1 : kInternalReplicas),
                           number("default.replication.factor", 1), number("min.insync.replicas", 1)});
    for (const ImportedTopic& topic : imported_.topics) {
      needed = std::max(needed, parse_count(topic.replicas));
      for (const auto& replicas : topic.assignment) needed = std::max(needed, static_cast<int>(replicas.size()));
    }
    if (combined_ > 0 && dedicated_ == 0) {  // the other voters are assumed to be combined nodes, too
      combined_ = std::max({combined_, voters_, quorum_servers_});
      needed = std::max(needed, combined_);
    }
    plan_.brokers.resize(static_cast<std::size_t>(std::min(needed, kMostBrokers)));
    plan_.has_assumed_brokers = described == 1 || described < brokers();  // one broker does not show the others
    if (described == 0)
      imported_.remark("The files describe no broker, so the scenario has " + std::to_string(brokers()) + ".");
    else if (described < brokers())
      imported_.remark(
          fmt::format("The files describe {}, but the replication factors or the voters need {}. The other brokers are "
                      "assumed to have the same configuration.",
                      with_count(described, "broker"), brokers()));
  }

  void count_controllers() {
    const int described = combined_ + dedicated_;
    plan_.combined = combined_ > 0 && dedicated_ == 0;
    plan_.has_assumed_controllers = described == 0 && voters_ == 0 && quorum_servers_ < kAssumedControllers;
    int count = voters_ > 0 ? voters_ : std::max(described, quorum_servers_);
    if (plan_.has_assumed_controllers) count = kAssumedControllers;
    if (described == 0 && std::max(voters_, quorum_servers_) > 0)
      imported_.remark("The files describe no controller. The controllers are assumed to have the brokers' settings.");
    if (described > 0 && described < count)
      imported_.remark(
          fmt::format("The quorum has {}, but the files describe {}. The others are assumed to run elsewhere.{}",
                      with_count(count, "controller"), described,
                      described * 2 <= count ? " Without them, the real cluster has no active controller." : ""));
    if (described > count) imported_.remark("The scenario has only the controllers that are voters.");
    if (plan_.combined && count > combined_) plan_.combined = false;
    if (combined_ > 0 && !plan_.combined)
      imported_.remark("Only some controllers are also brokers. In the scenario, all controllers are dedicated.");
    const int most = static_cast<int>(find_option("cluster/controllers")->high);
    if (count > most) imported_.remark("The scenario has only " + with_count(most, "controller") + ".");
    plan_.controllers = std::min(count, most);
  }

  // Whether a broker has the setting without a usable value. Kafka's default does not apply then.
  bool has_unknown_value(const char* name) const {
    return std::ranges::any_of(imported_.nodes, [&](const ImportedNode& node) {
      return is_broker(node) && find_raw(node, name) != nullptr && parse_count(raw_value(node, name)) == 0;
    });
  }

  // A scenario lowers the defaults of the internal topics to its number of brokers. Kafka does not.
  void state_replication() {
    if (brokers() < kInternalReplicas)
      for (const char* name : {"offsets.topic.replication.factor", "transaction.state.log.replication.factor",
                               "transaction.state.log.min.isr"})
        if (!is_newer_setting(imported_.release.number, Section::broker, name) && !has_unknown_value(name))
          plan_.config.try_emplace(name, find_setting(Section::broker, name)->fallback);
    const auto warn = [&](const char* name, const char* result) {
      if (number(name, 1) > brokers())
        imported_.remark(fmt::format("{} is {}, but the cluster has {}. {}", name, value_in(plan_.config, name),
                                     with_count(brokers(), "broker"), result));
    };
    if (imported_.release.number >= Release{0, 11})  // KIP-115
      warn("offsets.topic.replication.factor", "No consumer group can form or commit offsets.");
    warn("transaction.state.log.replication.factor", "No transaction can begin.");
    warn("default.replication.factor", "Kafka creates no topic with this default.");
  }

  void check_racks() {
    const auto with_rack =
        std::ranges::count_if(plan_.brokers, [](const PlannedBroker& broker) { return !broker.rack.empty(); });
    if (with_rack == 0 || with_rack == brokers()) return;
    imported_.place.clear();
    for (const ImportedNode& node : imported_.nodes)
      if (const RawSetting* rack = find_raw(node, "broker.rack")) imported_.omissions.erase({rack->written, ""});
    imported_.omit("broker.rack", "the files do not give the rack of every broker; set cluster.racks");
    for (PlannedBroker& broker : plan_.brokers) broker.rack.clear();
  }

  ImportedConfig& imported_;
  ClusterPlan plan_;
  std::optional<ImportedSettings> controller_config_;  // of the first controller
  ImportedSettings controller_only_;                   // the quorum settings of dedicated controllers
  int combined_ = 0, dedicated_ = 0, voters_ = 0, quorum_servers_ = 0;
};

}  // namespace

ClusterPlan plan_cluster(ImportedConfig& imported) { return ClusterPlanner{imported}.plan(); }

std::string value_in(const ImportedSettings& settings, const std::string& name) { return value_or(settings, name, ""); }

std::string with_count(int count, const std::string& noun) {
  return fmt::format("{} {}{}", count, noun, count == 1 ? "" : "s");
}

}  // namespace kafkasim::sim
