#include "core/protocol/broker_settings.hpp"

#include <algorithm>
#include <iterator>

#include "core/protocol/topic_settings.hpp"

namespace kafkasim {
namespace {

struct DynamicRow {
  std::string_view name;
  void (*copy)(BrokerConfig& to, const BrokerConfig& from);
  std::string_view topic_setting{};  // the topic setting whose default it is
};

template <auto... Members>
void copy_broker_setting(BrokerConfig& to, const BrokerConfig& from) {
  ((to.*Members = from.*Members), ...);
}

constexpr DynamicRow kDynamicRows[] = {
    {"min.insync.replicas", copy_broker_setting<&BrokerConfig::min_insync_replicas>, "min.insync.replicas"},
    {"unclean.leader.election.enable", copy_broker_setting<&BrokerConfig::unclean_leader_election_enable>,
     "unclean.leader.election.enable"},
    {"message.max.bytes", copy_broker_setting<&BrokerConfig::message_max_bytes>, "max.message.bytes"},
    {"log.segment.bytes", copy_broker_setting<&BrokerConfig::log_segment_bytes>, "segment.bytes"},
    {"log.flush.interval.messages", copy_broker_setting<&BrokerConfig::log_flush_interval_messages>, "flush.messages"},
    {"log.flush.interval.ms", copy_broker_setting<&BrokerConfig::log_flush_interval>, "flush.ms"},
    {"log.roll.ms", copy_broker_setting<&BrokerConfig::log_roll_ms>, "segment.ms"},
    {"log.retention.ms", copy_broker_setting<&BrokerConfig::log_retention_ms>, "retention.ms"},
    {"log.retention.bytes", copy_broker_setting<&BrokerConfig::log_retention_bytes>, "retention.bytes"},
    {"log.message.timestamp.type", copy_broker_setting<&BrokerConfig::log_append_time>, "message.timestamp.type"},
    {"compression.type", copy_broker_setting<&BrokerConfig::compression>, "compression.type"},
    {"log.message.timestamp.before.max.ms", copy_broker_setting<&BrokerConfig::timestamp_before_max>,
     "message.timestamp.before.max.ms"},
    {"log.message.timestamp.after.max.ms", copy_broker_setting<&BrokerConfig::timestamp_after_max>,
     "message.timestamp.after.max.ms"},
    {"log.index.size.max.bytes", copy_broker_setting<&BrokerConfig::log_index_size_max_bytes>, "segment.index.bytes"},
    {"log.index.interval.bytes", copy_broker_setting<&BrokerConfig::log_index_interval_bytes>, "index.interval.bytes"},
    {"log.cleaner.min.cleanable.ratio", copy_broker_setting<&BrokerConfig::log_cleaner_min_cleanable_ratio>,
     "min.cleanable.dirty.ratio"},
    {"log.cleaner.delete.retention.ms", copy_broker_setting<&BrokerConfig::log_cleaner_delete_retention>,
     "delete.retention.ms"},
    {"log.cleaner.min.compaction.lag.ms", copy_broker_setting<&BrokerConfig::log_cleaner_min_compaction_lag>,
     "min.compaction.lag.ms"},
    {"log.cleaner.max.compaction.lag.ms", copy_broker_setting<&BrokerConfig::log_cleaner_max_compaction_lag>,
     "max.compaction.lag.ms"},
    {"log.cleaner.backoff.ms", copy_broker_setting<&BrokerConfig::log_cleaner_backoff>},
    {"log.cleaner.io.max.bytes.per.second", copy_broker_setting<&BrokerConfig::log_cleaner_io_max_bytes>},
    {"num.io.threads", copy_broker_setting<&BrokerConfig::num_io_threads>},
    {"num.network.threads", copy_broker_setting<&BrokerConfig::num_network_threads>},
    {"num.replica.fetchers", copy_broker_setting<&BrokerConfig::num_replica_fetchers>},
    {"num.recovery.threads.per.data.dir", copy_broker_setting<&BrokerConfig::num_recovery_threads_per_data_dir>},
    {"producer.id.expiration.ms", copy_broker_setting<&BrokerConfig::producer_id_expiration>},
    {"log.cleanup.policy", copy_broker_setting<&BrokerConfig::log_deletes, &BrokerConfig::log_compacts>,
     "cleanup.policy"},
    {"transaction.partition.verification.enable",
     copy_broker_setting<&BrokerConfig::transaction_partition_verification_enable>},
    {"group.consumer.assignment.interval.ms", copy_broker_setting<&BrokerConfig::group_consumer_assignment_interval>},
    {"leader.replication.throttled.rate", copy_broker_setting<&BrokerConfig::leader_throttled_rate>},
    {"follower.replication.throttled.rate", copy_broker_setting<&BrokerConfig::follower_throttled_rate>},
};
static_assert(std::size(kDynamicRows) <= 32, "DynamicSettings::own has a bit for each row");

constexpr std::int32_t BrokerConfig::*kPools[] = {&BrokerConfig::num_io_threads, &BrokerConfig::num_network_threads,
                                                  &BrokerConfig::num_replica_fetchers,
                                                  &BrokerConfig::num_recovery_threads_per_data_dir};

/// Calls `visit(row)` for each setting in `own`.
template <class Visit>
void each_row(std::uint32_t own, Visit&& visit) {
  for (std::size_t i = 0; i < std::size(kDynamicRows); ++i)
    if ((own & (std::uint32_t{1} << i)) != 0) visit(kDynamicRows[i]);
}

}  // namespace

std::uint32_t dynamic_bit(std::string_view setting) {
  for (std::size_t i = 0; i < std::size(kDynamicRows); ++i)
    if (kDynamicRows[i].name == setting) return std::uint32_t{1} << i;
  return 0;
}

BrokerConfig with_settings(BrokerConfig config, const DynamicSettings& settings) {
  each_row(settings.own, [&](const DynamicRow& row) { row.copy(config, *settings.values); });
  return config;
}

DynamicSettings merged(const DynamicSettings& older, const DynamicSettings& newer) {
  const BrokerConfig before = older.values ? *older.values : BrokerConfig{};
  return {SharedValue{with_settings(before, newer)}, older.own | newer.own};
}

TopicConfig with_cluster_defaults(const TopicConfig& topic, const DynamicSettings& cluster_wide) {
  std::uint32_t inherited = 0;
  each_row(cluster_wide.own, [&](const DynamicRow& row) { inherited |= own_bit(row.topic_setting); });
  inherited &= ~topic.own;
  if (inherited == 0) return topic;
  TopicConfig changed = with_settings(topic, topic_defaults(*cluster_wide.values), inherited);
  changed.own = topic.own;
  return changed;
}

bool may_resize(const BrokerConfig& current, const BrokerConfig& next) {
  return std::all_of(std::begin(kPools), std::end(kPools), [&](std::int32_t BrokerConfig::*pool) {
    const std::int64_t from = current.*pool;
    const std::int64_t to = next.*pool;
    return to == from || (to >= 1 && to >= from / 2 && to <= 2 * from);
  });
}

}  // namespace kafkasim
