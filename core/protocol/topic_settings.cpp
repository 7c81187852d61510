#include "core/protocol/topic_settings.hpp"

#include <algorithm>
#include <iterator>

namespace kafkasim {
namespace {

struct TopicRow {
  std::string_view name;
  void (*copy)(TopicConfig& to, const TopicConfig& from);
};

template <auto... Members>
void copy_topic_setting(TopicConfig& to, const TopicConfig& from) {
  ((to.*Members = from.*Members), ...);
}

constexpr TopicRow kTopicRows[] = {
    {"min.insync.replicas", copy_topic_setting<&TopicConfig::min_insync_replicas>},
    {"unclean.leader.election.enable", copy_topic_setting<&TopicConfig::unclean_leader_election_enable>},
    {"max.message.bytes", copy_topic_setting<&TopicConfig::max_message_bytes>},
    {"segment.bytes", copy_topic_setting<&TopicConfig::segment_bytes>},
    {"flush.messages", copy_topic_setting<&TopicConfig::flush_messages>},
    {"segment.ms", copy_topic_setting<&TopicConfig::segment_ms>},
    {"retention.ms", copy_topic_setting<&TopicConfig::retention>},
    {"retention.bytes", copy_topic_setting<&TopicConfig::retention_bytes>},
    {"message.timestamp.type", copy_topic_setting<&TopicConfig::log_append_time>},
    {"compression.type", copy_topic_setting<&TopicConfig::compression>},
    {"message.timestamp.before.max.ms", copy_topic_setting<&TopicConfig::timestamp_before_max>},
    {"message.timestamp.after.max.ms", copy_topic_setting<&TopicConfig::timestamp_after_max>},
    {"segment.index.bytes", copy_topic_setting<&TopicConfig::segment_index_bytes>},
    {"index.interval.bytes", copy_topic_setting<&TopicConfig::index_interval_bytes>},
    {"flush.ms", copy_topic_setting<&TopicConfig::flush_interval>},
    {"cleanup.policy", copy_topic_setting<&TopicConfig::deletes, &TopicConfig::compacts>},
    {"min.cleanable.dirty.ratio", copy_topic_setting<&TopicConfig::min_cleanable_dirty_ratio>},
    {"delete.retention.ms", copy_topic_setting<&TopicConfig::delete_retention>},
    {"min.compaction.lag.ms", copy_topic_setting<&TopicConfig::min_compaction_lag>},
    {"max.compaction.lag.ms", copy_topic_setting<&TopicConfig::max_compaction_lag>},
    {"leader.replication.throttled.replicas", copy_topic_setting<&TopicConfig::leader_throttled>},
    {"follower.replication.throttled.replicas", copy_topic_setting<&TopicConfig::follower_throttled>},
};

constexpr std::uint32_t bit_of(const TopicRow& row) { return std::uint32_t{1} << (&row - std::begin(kTopicRows)); }

}  // namespace

bool ThrottledReplicas::contains(std::int32_t partition, BrokerId broker) const {
  if (all) return true;
  const auto listed = brokers.find(partition);
  return listed != brokers.end() &&
         std::find(listed->second.begin(), listed->second.end(), broker) != listed->second.end();
}

std::uint32_t own_bit(std::string_view setting) {
  if (setting == "internal.segment.bytes") setting = "segment.bytes";
  const TopicRow* row = std::find_if(std::begin(kTopicRows), std::end(kTopicRows),
                                     [&](const TopicRow& candidate) { return candidate.name == setting; });
  return row == std::end(kTopicRows) ? 0 : bit_of(*row);
}

TopicConfig topic_defaults(const BrokerConfig& broker) {
  constexpr std::int64_t kForever = kNever.time_since_epoch().count() / 1'000'000;
  const auto duration_of = [](std::int64_t ms) {
    return ms < 0 || ms > kForever ? kNever.time_since_epoch() : Duration{ms * 1'000'000};
  };
  TopicConfig config;
  config.min_insync_replicas = broker.min_insync_replicas;
  config.unclean_leader_election_enable = broker.unclean_leader_election_enable;
  config.max_message_bytes = broker.message_max_bytes;
  config.segment_bytes = broker.log_segment_bytes;
  config.flush_messages = broker.log_flush_interval_messages;
  const bool interval_unset = broker.log_flush_interval == kNever.time_since_epoch();
  config.flush_interval = interval_unset ? broker.log_flush_check : broker.log_flush_interval;
  config.segment_ms = duration_of(broker.log_roll_ms);
  config.retention = duration_of(broker.log_retention_ms);
  config.retention_bytes = broker.log_retention_bytes;
  config.log_append_time = broker.log_append_time;
  config.compression = broker.compression;
  config.timestamp_before_max = broker.timestamp_before_max;
  config.timestamp_after_max = broker.timestamp_after_max;
  config.segment_index_bytes = broker.log_index_size_max_bytes;
  config.index_interval_bytes = broker.log_index_interval_bytes;
  config.deletes = broker.log_deletes;
  config.compacts = broker.log_compacts;
  config.min_cleanable_dirty_ratio = broker.log_cleaner_min_cleanable_ratio;
  config.delete_retention = broker.log_cleaner_delete_retention;
  config.min_compaction_lag = broker.log_cleaner_min_compaction_lag;
  config.max_compaction_lag = broker.log_cleaner_max_compaction_lag;
  return config;
}

void configure_share_state_topic(TopicConfig& topic, const BrokerConfig& broker) {
  topic.segment_bytes = 100 << 20;  // share.coordinator.state.topic.segment.bytes
  topic.deletes = true;
  topic.compacts = false;
  topic.retention = kNever.time_since_epoch();
  topic.min_insync_replicas = broker.share.state_topic_min_isr;
  topic.own |=
      own_bit("segment.bytes") | own_bit("cleanup.policy") | own_bit("retention.ms") | own_bit("min.insync.replicas");
}

void configure_internal_topic(TopicConfig& topic, const BrokerConfig& broker, bool is_transaction_log) {
  topic.segment_bytes = 100 << 20;  // offsets.topic.segment.bytes, transaction.state.log.segment.bytes (R5.1, R4.8)
  topic.deletes = false;
  topic.compacts = true;
  topic.own |= own_bit("segment.bytes") | own_bit("cleanup.policy");
  if (!is_transaction_log) return;
  topic.min_insync_replicas = broker.transaction_state_log_min_isr;
  topic.unclean_leader_election_enable = false;
  topic.own |= own_bit("min.insync.replicas") | own_bit("unclean.leader.election.enable");
}

TopicConfig with_settings(TopicConfig topic, const TopicConfig& from, std::uint32_t own) {
  for (const TopicRow& row : kTopicRows)
    if ((own & bit_of(row)) != 0) row.copy(topic, from);
  topic.own |= own;
  return topic;
}

TopicConfig on_broker(const TopicConfig& topic, const BrokerConfig& broker) {
  const TopicConfig defaults = topic_defaults(broker);
  TopicConfig merged = topic;
  for (const TopicRow& row : kTopicRows)
    if ((topic.own & bit_of(row)) == 0) row.copy(merged, defaults);
  return merged;
}

}  // namespace kafkasim
