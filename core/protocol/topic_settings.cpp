#include "core/protocol/topic_settings.hpp"

#include <algorithm>

#include "core/base/invariant.hpp"
#include "core/protocol/settings/kafka_setting.hpp"

namespace kafkasim {
namespace {

// Copies the settings whose bits are in `own`. The bit of a setting is the position of its row.
void copy_topic_settings(TopicConfig& to, const TopicConfig& from, std::uint32_t own) {
  for (const KafkaSetting& setting : modelled_topic_settings()) {
    if ((own & 1) != 0) {
      setting.details.member.of<TopicConfig>().copy(to, from);
      if (setting.details.copy_for_topic != nullptr) setting.details.copy_for_topic(to, from);
    }
    own >>= 1;
  }
}

}  // namespace

bool ThrottledReplicas::contains(std::int32_t partition, BrokerId broker) const {
  if (all) return true;
  const auto listed = brokers.find(partition);
  return listed != brokers.end() && std::ranges::contains(listed->second, broker);
}

std::uint32_t own_bit(std::string_view setting) {
  if (setting == "internal.segment.bytes") setting = "segment.bytes";
  const std::span<const KafkaSetting> rows = modelled_topic_settings();
  INVARIANT(rows.size() <= 32, "TopicConfig::own has a bit for each topic setting");
  for (std::size_t i = 0; i < rows.size(); ++i)
    if (rows[i].name == setting) return std::uint32_t{1} << i;
  return 0;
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
  copy_topic_settings(topic, from, own);
  topic.own |= own;
  return topic;
}

TopicConfig on_broker(const TopicConfig& topic, const BrokerConfig& broker) {
  TopicConfig merged = topic_defaults(broker);
  copy_topic_settings(merged, topic, topic.own);
  merged.own = topic.own;
  return merged;
}

}  // namespace kafkasim
