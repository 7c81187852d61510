// The modelled settings of topics.
#include "core/protocol/settings/kafka_setting.hpp"

namespace kafkasim {
namespace topic_rows {

using enum Section;
using enum SettingType;

// clang-format off
constexpr KafkaSetting kRows[] = {
    {topic, "delete.retention.ms", integer64, "86400000", "[0,...]",
     {.inherits = "log.cleaner.delete.retention.ms", .member = &TopicConfig::delete_retention,
      .doc = "The time for which a tombstone is kept after the first compaction that reaches it."}},
    {topic, "min.compaction.lag.ms", integer64, "0", "[0,...]",
     {.added = {0, 10, 1}, .inherits = "log.cleaner.min.compaction.lag.ms", .member = &TopicConfig::min_compaction_lag,
      .doc = "The minimum age of a record before it can be compacted."}},
    {topic, "max.compaction.lag.ms", integer64, "9223372036854775807", "[1,...]",
     {.added = {2, 3}, .inherits = "log.cleaner.max.compaction.lag.ms", .member = &TopicConfig::max_compaction_lag,
      .doc = "The age of an uncompacted record at which the log is due for compaction regardless of the dirty ratio."}},
    {topic, "min.insync.replicas", integer32, "1", "[1,...]",
     {.inherits = "min.insync.replicas", .member = &TopicConfig::min_insync_replicas,
      .doc = "The minimum ISR size at which the leader accepts writes with acks=all and advances the high "
             "watermark. A value above the replication factor counts as the replication factor."}},
    {topic, "unclean.leader.election.enable", boolean, "false", "",
     {.older = {{{{0, 11}, "KIP-106", "true"}}}, .inherits = "unclean.leader.election.enable",
      .member = &TopicConfig::unclean_leader_election_enable,
      .doc = "Whether a replica outside the ISR and the ELR may become leader as a last resort, which can lose "
             "acknowledged records."}},
    {topic, "max.message.bytes", integer32, "1048588", "[0,...]",
     {.older = {{{{2, 5}, "KAFKA-4203", "1000012"}}}, .inherits = "message.max.bytes",
      .member = &TopicConfig::max_message_bytes,
      .doc = "The size of the largest record batch that the topic accepts."}},
    {topic, "segment.bytes", integer32, "1073741824", "[1048576,...]",
     {.inherits = "log.segment.bytes", .member = &TopicConfig::segment_bytes,
      .doc = "The maximum size of a log segment. A batch that does not fit rolls a new segment."}},
    {topic, "internal.segment.bytes", integer32, "null", "",
     {.added = {4, 1}, .member = &TopicConfig::segment_bytes,
      .doc = "The same as segment.bytes, but without the minimum of 1 MiB. Kafka has this internal setting for "
             "tests."}},
    {topic, "flush.messages", integer64, "9223372036854775807", "[1,...]",
     {.inherits = "log.flush.interval.messages", .member = &TopicConfig::flush_messages,
      .doc = "The number of unflushed records at which a broker flushes the log to disk (fsync)."}},
    {topic, "flush.ms", integer64, "9223372036854775807", "[0,...]",
     {.inherits = "log.flush.interval.ms", .member = &TopicConfig::flush_interval,
      .doc = "The time after which the log is due for a flush to disk. The flush happens at the broker's next "
             "check, so log.flush.scheduler.interval.ms must be set too."}},
    {topic, "segment.ms", integer64, "604800000", "[1,...]",
     {.inherits = "log.roll.ms", .member = &TopicConfig::segment_ms,
      .doc = "The range of record timestamps in a log segment after which the next append rolls a new segment."}},
    {topic, "retention.ms", integer64, "604800000", "[-1,...]",
     {.inherits = "log.retention.ms", .member = &TopicConfig::retention, .negative_is_endless = true,
      .doc = "The time for which a log segment is kept after its newest record, or -1 for no limit. It applies if "
             "cleanup.policy includes delete."}},
    {topic, "retention.bytes", integer64, "-1", "",
     {.inherits = "log.retention.bytes", .member = &TopicConfig::retention_bytes,
      .doc = "The size limit of a partition's log, or -1 for no limit. The oldest segment is deleted if at least "
             "this many bytes remain. It applies if cleanup.policy includes delete."}},
    {topic, "message.timestamp.before.max.ms", integer64, "9223372036854775807", "[0,...]",
     {.added = {3, 6}, .inherits = "log.message.timestamp.before.max.ms", .member = &TopicConfig::timestamp_before_max,
      .doc = "The maximum time by which a record's CreateTime may be behind the broker's clock. The leader rejects "
             "older records."}},
    {topic, "message.timestamp.after.max.ms", integer64, "3600000", "[0,...]",
     {.added = {3, 6}, .older = {{{{4, 0}, "KIP-1030", "9223372036854775807"}}},
      .inherits = "log.message.timestamp.after.max.ms", .member = &TopicConfig::timestamp_after_max,
      .doc = "The maximum time by which a record's CreateTime may be ahead of the broker's clock. The leader "
             "rejects later records."}},
    {topic, "segment.index.bytes", integer32, "10485760", "[4,...]",
     {.inherits = "log.index.size.max.bytes", .member = &TopicConfig::segment_index_bytes,
      .doc = "The maximum size of a segment's index. A full index rolls a new segment."}},
    {topic, "index.interval.bytes", integer32, "4096", "[0,...]",
     {.inherits = "log.index.interval.bytes", .member = &TopicConfig::index_interval_bytes,
      .doc = "The number of log bytes between two index entries."}},
    {topic, "leader.replication.throttled.replicas", list, "", "[partitionId]:[brokerId],[partitionId]:[brokerId],...",
     {.added = {0, 10, 1}, .copy_for_topic = copy_members<&TopicConfig::leader_throttled>,
      .doc = "The replicas that count against leader.replication.throttled.rate: a list of PARTITION:BROKER, or `*`."}},
    {topic, "follower.replication.throttled.replicas", list, "",
     "[partitionId]:[brokerId],[partitionId]:[brokerId],...",
     {.added = {0, 10, 1}, .copy_for_topic = copy_members<&TopicConfig::follower_throttled>,
      .doc = "The replicas that count against follower.replication.throttled.rate: a list of PARTITION:BROKER, or "
             "`*`."}},
    {topic, "min.cleanable.dirty.ratio", number, "0.5", "[0,...,1]",
     {.inherits = "log.cleaner.min.cleanable.ratio",
      .copy_for_topic = copy_members<&TopicConfig::min_cleanable_dirty_ratio>,
      .doc = "The uncompacted fraction of the log above which the log is due for compaction."}},
    {topic, "cleanup.policy", list, "delete", "[compact, delete]",
     {.inherits = "log.cleanup.policy", .copy_for_topic = copy_members<&TopicConfig::deletes, &TopicConfig::compacts>,
      .doc = "The cleanup policy: delete, compact or both. With delete, old segments are deleted by age and size. "
             "With compact, the log cleaner keeps the latest record of each key."}},
    {topic, "compression.type", string, "producer", "[uncompressed, zstd, lz4, snappy, gzip, producer]",
     {.inherits = "compression.type", .copy_for_topic = copy_members<&TopicConfig::compression>,
      .doc = "The codec with which the topic stores batches. `producer` keeps the producer's codec. With any other "
             "value, the leader recompresses each batch that has a different codec."}},
    {topic, "message.timestamp.type", string, "CreateTime", "[CreateTime, LogAppendTime]",
     {.inherits = "log.message.timestamp.type", .copy_for_topic = copy_members<&TopicConfig::log_append_time>,
      .doc = "The source of record timestamps: the producer (CreateTime) or the leader (LogAppendTime)."}},
};
// clang-format on

}  // namespace topic_rows

std::span<const KafkaSetting> modelled_topic_settings() { return topic_rows::kRows; }

}  // namespace kafkasim
