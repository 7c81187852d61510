#include <algorithm>
#include <map>
#include <string>

#include "core/protocol/batch.hpp"
#include "core/protocol/topic_settings.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/sections/config_rules.hpp"
#include "sim/scenario/sections/section_readers.hpp"

namespace kafkasim::sim {

namespace {

/// One row of an assignment: different brokers that exist.
std::vector<int> read_replicas(Context& context, const Node& row) {
  std::vector<int> replicas;
  if (!row.is_list()) {
    context.error(row.place, "an assignment must be a list of lists of brokers, such as [[1, 2, 3], [2, 3, 1]]");
    return replicas;
  }
  for (const Node* item : sound_items(context, row)) {
    const int id = read_broker_id(context, item->text, item->place);
    if (std::find(replicas.begin(), replicas.end(), id) != replicas.end())
      context.error(item->place, "broker " + item->text + " holds two replicas of the same partition");
    else if (id >= 0)
      replicas.push_back(id);
  }
  if (row.items.empty()) context.error(row.place, "a partition needs at least one replica");
  return replicas;
}

}  // namespace

void read_assignment(Context& context, const SectionReader& section, TopicSpec& topic) {
  const Field* field = section.field("assignment");
  if (field == nullptr) return;
  if (section.option("to") == nullptr)
    for (const std::string_view key : {"partitions", "replication.factor"})
      if (section.has(key))
        section.error(key, "'assignment' already determines this value; remove '" + std::string(key) + "'");
  if (!field->value.is_list() || field->value.items.empty()) {
    context.error(field->value.place,
                  "an assignment must be a list of lists of brokers, such as [[1, 2, 3], [2, 3, 1]]");
    return;
  }
  for (const Node& row : field->value.items) {
    topic.assignment.push_back(read_replicas(context, row));
    if (row.is_list() && field->value.items.front().items.size() != row.items.size())
      context.error(row.place, "all partitions of a topic must have the same number of replicas");
  }
  topic.partitions = static_cast<int>(topic.assignment.size());
  topic.replication_factor = std::max(1, static_cast<int>(topic.assignment.front().size()));
}

namespace {

/// Preloaded data that a broker's log would reject is an error in the file.
void check_preload(const SectionReader& section, const PreloadSpec& preload, const TopicConfig& config) {
  if (preload.spacing > Duration{} && preload.records > kNever.time_since_epoch() / 2 / preload.spacing)
    section.error("spacing",
                  "the timestamp of the first record would be too far in the past; write a smaller 'spacing'");
  const std::int64_t key = preload.key.kind == KeySpec::Kind::none ? 0
                           : preload.key.kind == KeySpec::Kind::constant
                               ? static_cast<std::int64_t>(preload.key.constant.size())
                               : 1 + static_cast<std::int64_t>(std::to_string(preload.key.keys).size());
  const std::int64_t most = std::min<std::int64_t>(config.max_message_bytes, config.segment_bytes);
  const std::int64_t count = std::min(preload.batch, preload.records);
  const std::int64_t room = (most - kBatchHeaderBytes) / (std::min(preload.value_size, most) + 8 + key);
  if (count <= room) return;
  const bool by_segment = config.segment_bytes < config.max_message_bytes;
  section.error(count > 1 ? "batch" : "value.size",
                "a batch of " + std::to_string(count) + (count == 1 ? " such record is" : " such records is") +
                    " larger than " + (by_segment ? "segment.bytes" : "max.message.bytes") + ", " +
                    std::to_string(most) + " B; " +
                    (room > 0 ? "write 'batch: " + std::to_string(room) + "' or less, or " : "") + "raise that limit");
}

void read_preload(Context& context, const Node* node, const std::string& shown, TopicSpec& topic) {
  if (node == nullptr) return;
  const SectionReader section(context, *node, "topics/*/preload", shown + ".preload");
  PreloadSpec preload;
  if (!section.read("records", preload.records) && !section.wrote("records"))
    section.error("records", "preload needs 'records'");
  section.read("spacing", preload.spacing);
  section.read("batch", preload.batch);
  section.read("value.size", preload.value_size);
  section.read("key", preload.key);
  check_preload(section, preload, topic.config);
  topic.preload = preload;
}

void check_compaction(Context& context, const UserSettings& user, const TopicSpec& topic) {
  const TopicConfig& config = topic.config;
  if (const auto violation = topic_violation(context, user, config, true))
    context.error(violation->place, violation->text + ": Kafka rejects the topic");
  if (config.compacts) return;
  for (const std::string_view key :
       {"min.cleanable.dirty.ratio", "delete.retention.ms", "min.compaction.lag.ms", "max.compaction.lag.ms"})
    if (user.has(key))
      return context.no_effect(user.place(key, topic.place),
                               in_quotes(key) + " has no effect without cleanup.policy: compact");
}

void read_topic(Context& context, const Field& field, const ClusterSpec& cluster, TopicSpec& topic) {
  const std::string shown = "topics." + field.key;
  const SectionReader section(context, field.value, "topics/*", shown);
  topic.partitions = context.partitions;
  topic.replication_factor = context.replicas > 0 ? context.replicas : std::min(3, cluster.brokers);
  section.read("partitions", topic.partitions);
  section.read("replication.factor", topic.replication_factor);
  if (topic.replication_factor > cluster.brokers && !section.has("assignment"))
    section.error("replication.factor", "replication factor " + std::to_string(topic.replication_factor) +
                                            " is above the number of brokers, " + std::to_string(cluster.brokers));
  read_assignment(context, section, topic);
  topic.config = context.topic_defaults;
  const bool transactions = topic.name == "__transaction_state";
  if (transactions || topic.name == "__consumer_offsets")
    configure_internal_topic(topic.config, cluster.config, transactions);
  if (topic.name == "__share_group_state") configure_share_state_topic(topic.config, cluster.config);
  const UserSettings user = read_config(context, section.map("config"), Section::topic, topic.config);
  check_compaction(context, user, topic);
  read_preload(context, section.map("preload"), shown, topic);
}

/// Kafka makes one name of both for its metrics, and refuses the second topic.
void check_collision(Context& context, const Field& field, std::map<std::string, std::string>& by_metric) {
  std::string metric = field.key;
  std::replace(metric.begin(), metric.end(), '.', '_');
  const std::string& other = by_metric.try_emplace(metric, field.key).first->second;
  if (other != field.key)
    context.error(field.place, "Kafka rejects the topic '" + field.key + "' because it collides with '" + other +
                                   "': the names differ only in '.' and '_'");
}

}  // namespace

void read_topics(Context& context, const Node* node, const ClusterSpec& cluster, std::vector<TopicSpec>& topics) {
  context.topic_defaults = topic_defaults(cluster.config);
  if (node == nullptr) return;
  std::map<std::string, std::string> by_metric;  // topics by their names in metrics
  for (const Field& field : node->fields) {
    TopicSpec topic;
    topic.name = field.key;
    topic.place = field.place;
    declare_name(context, field.key, "topic", field.place);
    check_collision(context, field, by_metric);
    read_topic(context, field, cluster, topic);
    context.topics[topic.name] = topic.partitions;
    topics.push_back(std::move(topic));
  }
}

}  // namespace kafkasim::sim
