#include "sim/scenario/reader/shadowed_keys.hpp"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/common/util/strings.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"
#include "sim/scenario/schema/option_table.hpp"

namespace kafkasim::sim {
namespace {

std::span<const Field> fields_below(const Node* map, std::string_view key) {
  const Node* below = map == nullptr ? nullptr : map->find(key);
  return below == nullptr ? std::span<const Field>{} : below->fields;
}

bool has_key_below(const Node& map, std::string_view section, std::string_view key) {
  const Node* below = map.find(section);
  return below != nullptr && below->find(key) != nullptr;
}

// Whether a value of the setting `name` hides one of the broker setting `fallback`, directly or through others.
bool takes_precedence(Section section, std::string_view name, std::string_view fallback) {
  for (const KafkaSetting* setting = find_setting(section, name); setting != nullptr;
       setting = find_setting(Section::broker, setting->details.inherits))
    if (setting->details.inherits == fallback) return true;
  return false;
}

class ShadowedKeys {
 public:
  ShadowedKeys(Diagnostics& diagnostics, const Node& root, const Scenario& scenario)
      : diagnostics_{diagnostics}, root_{root}, scenario_{scenario} {}

  void check() const {
    for (const Field& group : fields_below(&root_, "consumers")) check_group(group);
    for (const Field& pipeline : fields_below(&root_, "pipelines")) check_pipeline(pipeline.value);
    for (const Field& setting : fields_below(root_.find("cluster"), "config"))
      if (is_from_option(setting)) check_broker_setting(setting);
  }

 private:
  static bool is_from_option(const Field& field) { return field.value.place.line == 0; }

  void report(const Field& field, const std::string& reason) const {
    diagnostics_.no_effect(field.value.place, in_quotes(field.key) + " has no effect, because " + reason);
  }

  // The overrides of each member, also of those that join. Empty if some member has none.
  std::vector<const Node*> overrides_of_members(const Field& group) const {
    std::vector<const Node*> overrides;
    const std::span<const Field> members = fields_below(&group.value, "members");
    for (const Field& member : members) overrides.push_back(&member.value);
    for (std::size_t number = 1; number <= members.size(); ++number)
      if (!has_key_below(group.value, "members", std::to_string(number))) return {};
    const Node *timeline = root_.find("timeline"), *id = group.value.find("group");
    const auto is_group = [&](const Node& name) { return name.text == group.key || (id && name.text == id->text); };
    for (std::size_t i = 0; timeline != nullptr && !members.empty() && i < timeline->items.size(); ++i)
      if (const Node* join = timeline->items[i].find("join");
          join != nullptr && (is_group(*join) || std::ranges::any_of(join->items, is_group)))
        overrides.push_back(&timeline->items[i]);
    return overrides;
  }

  void check_group(const Field& group) const {
    const std::vector<const Node*> members = overrides_of_members(group);
    const auto check = [&](const Field& field, const auto& overrides) {
      if (is_from_option(field) && !members.empty() && std::ranges::all_of(members, overrides))
        report(field, "each member of " + in_quotes(group.key) + " has its own value; change it under 'members'");
    };
    for (const Field& field : group.value.fields) {
      if (field.key == "config" || find_option("consumers/*/members/*/" + field.key) == nullptr) continue;
      const bool subscribes = field.key == "topics" || field.key == "pattern";
      check(field, [&](const Node* member) {
        return subscribes ? member->find("topics") || member->find("pattern") : member->find(field.key) != nullptr;
      });
    }
    for (const Field& setting : fields_below(&group.value, "config"))
      check(setting, [&](const Node* member) { return has_key_below(*member, "config", setting.key); });
  }

  void check_pipeline(const Node& pipeline) const {
    const Node* client = pipeline.find("client");
    const bool is_java = client == nullptr || client->text != "librdkafka";
    for (const Field& setting : fields_below(&pipeline, "config")) {
      std::vector<std::string> owners;
      bool applies = false;
      const auto check = [&](Section section, const char* own) {
        if (find_setting(section, setting.key) == nullptr) return;
        applies = applies || !has_key_below(pipeline, own, setting.key);
        owners.push_back(in_quotes(own));
      };
      check(is_java ? Section::consumer : Section::librdkafka_consumer, "consumer.config");
      check(is_java ? Section::producer : Section::librdkafka_producer, "producer.config");
      if (is_from_option(setting) && !applies && !owners.empty())
        report(setting, "the pipeline has another value under " + joined(owners, " and ") + "; change it there");
    }
  }

  void check_broker_setting(const Field& setting) const {
    const Node* cluster = root_.find("cluster");
    for (const Field& other : fields_below(cluster, "config"))
      if (takes_precedence(Section::broker, other.key, setting.key))
        return report(setting, in_quotes(other.key) + " overrides it; change that setting");
    if (each_broker_overrides(*cluster, setting.key))
      report(setting, "each broker has its own value; change it under 'brokers.config'");
    else if (each_topic_overrides(setting.key))
      report(setting, "each topic has its own value; change it under 'topics'");
  }

  // Only for a setting that no dedicated controller reads, because such a controller has no entry of its own.
  bool each_broker_overrides(const Node& cluster, const std::string& name) const {
    const std::span<const Field> brokers = fields_below(&cluster, "brokers.config");
    const bool is_local = name.starts_with("replica.") || name.starts_with("group.") ||
                          (name.starts_with("num.") && (name.ends_with(".threads") || name.ends_with(".fetchers")));
    const auto has_own_value = [&](const Field& broker) { return broker.value.find(name) != nullptr; };
    return is_local && std::ssize(brokers) == scenario_.cluster.brokers && scenario_.cluster.added_brokers.empty() &&
           std::ranges::all_of(brokers, has_own_value);
  }

  // Whether the run can have a topic that the file does not list, and that takes this default.
  bool reaches_other_topics(const std::string& name) const {
    const auto creates_topic = [](const Entry& entry) { return entry.is<verbs::CreateTopic>(); };
    if (!scenario_.automatic_topics.empty() || scenario_.outside || scenario_.mirror || root_.find("pipelines") ||
        std::ranges::any_of(scenario_.timeline, creates_topic))
      return true;
    // Kafka's own topics have their own sizes and their own retention.
    if (name == "num.partitions" || name == "default.replication.factor" || name.starts_with("log.retention."))
      return false;
    const auto is_transactional = [](const ProducerSpec& producer) { return !producer.transactional_id.empty(); };
    return !scenario_.consumers.empty() || std::ranges::any_of(scenario_.producers, is_transactional);
  }

  bool each_topic_overrides(const std::string& name) const {
    const std::string_view key = name == "num.partitions"               ? "partitions"
                                 : name == "default.replication.factor" ? "replication.factor"
                                                                        : "";
    const auto overrides = [&](const Field& topic) {
      if (!key.empty()) return topic.value.find(key) != nullptr || topic.value.find("assignment") != nullptr;
      const std::span<const Field> config = fields_below(&topic.value, "config");
      return std::ranges::any_of(config,
                                 [&](const Field& own) { return takes_precedence(Section::topic, own.key, name); });
    };
    const std::span<const Field> topics = fields_below(&root_, "topics");
    return !topics.empty() && std::ranges::all_of(topics, overrides) && !reaches_other_topics(name);
  }

  Diagnostics& diagnostics_;
  const Node& root_;
  const Scenario& scenario_;
};

}  // namespace

void warn_of_shadowed_keys(Diagnostics& diagnostics, const Node& root, const Scenario& scenario) {
  ShadowedKeys{diagnostics, root, scenario}.check();
}

}  // namespace kafkasim::sim
