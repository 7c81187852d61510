#include "sim/scenario/schema/scale_rules.hpp"

#include <algorithm>

#include "core/protocol/settings/kafka_setting.hpp"
#include "sim/common/util/strings.hpp"

namespace kafkasim::sim {
namespace {

struct ScaleRuleRow {
  std::string_view section;  // as in Option::path
  ScaleRule rule;
  std::string_view keys;  // separated by blanks
};

// `same` does not mean that any value allows any factor. For example, `commit: sync.record` costs a round trip for each
// record. sim/advice/review/scale/scale_limits.cpp checks the values.
constexpr ScaleRuleRow kScaleRulesOfKeys[] = {
    // The review checks the timeline and the conditions for each row. An alert matters only in a condition.
    {"", ScaleRule::ignored,
     "name about timeline expect show plots labels ask step challenge exercise review variants sweep monitoring"},
    {"", ScaleRule::same,
     "kafka rules seed start duration settle recovery skip.idle cluster registry topics producers consumers pipelines"},
    {"rules", ScaleRule::same, "*"},
    {"recovery", ScaleRule::same, "limits wait"},
    {"recovery/limits", ScaleRule::same, "*"},
    {"registry", ScaleRule::same, "compatibility"},

    {"cluster", ScaleRule::same,
     "brokers first.broker controllers controllers.rack combined zookeeper racks config brokers.config features "
     "network host disk"},
    {"cluster/brokers.config", ScaleRule::same, "*"},
    {"cluster/features", ScaleRule::same, "eligible.leader.replicas.version metadata.version transaction.version"},
    {"cluster/network", ScaleRule::same, "latency jitter bandwidth between.racks clients"},
    {"cluster/host", ScaleRule::same,
     "start stop teardown recovery page.cache zero.copy replica.first partitions.included partition.metadata "
     "replica.change replica.create log.open segment.open log.recover log.close"},
    // `seek`, `access` and `stalls` are costs of each append, and a model has fewer appends.
    {"cluster/disk", ScaleRule::same, "throughput fsync writeback dirs"},

    {"topics", ScaleRule::same, "*"},
    {"topics/*", ScaleRule::same, "partitions replication.factor assignment config schemas preload"},
    {"topics/*/preload", ScaleRule::same, "key"},
    {"topics/*/preload", ScaleRule::divided, "records batch"},
    {"topics/*/preload", ScaleRule::multiplied, "spacing value.size"},

    {"producers", ScaleRule::same, "*"},
    {"producers/*", ScaleRule::same,
     "topic topics instances on.failure resend.after phase transaction start stop payload key partition schema "
     "on.queue.full on.refused client principal rack bootstrap config"},
    {"producers/*", ScaleRule::divided, "rate burst count"},
    {"producers/*", ScaleRule::multiplied, "value.size key.size headers"},
    {"producers/*/rate/*", ScaleRule::same, "for"},
    {"producers/*/rate/*", ScaleRule::divided, "rate"},
    {"producers/*/transaction", ScaleRule::same, "abort hang"},
    {"producers/*/transaction", ScaleRule::divided, "every"},

    {"consumers", ScaleRule::same, "*"},
    {"consumers/*", ScaleRule::same,
     "group topics pattern assign members process.poll poll.every heartbeats commit schema on.error on.commit.error "
     "on.commit.error.restart on.failure slow.records workers deduplicate on.revoked on.lost on.assigned static start "
     "stop client principal rack bootstrap config"},
    {"consumers/*", ScaleRule::divided, "consume"},
    {"consumers/*", ScaleRule::multiplied, "process"},
    {"consumers/*/on.failure", ScaleRule::same,
     "fail fail.during fail.times then retries keep.polling retry_topics dead_letter restart"},
    {"consumers/*/on.failure", ScaleRule::multiplied, "backoff backoff.max"},
    {"consumers/*/on.failure/retry_topics/*", ScaleRule::same, "topic delay"},
    {"consumers/*/slow.records", ScaleRule::same, "during times"},
    {"consumers/*/slow.records", ScaleRule::multiplied, "process share"},
    {"consumers/*/workers", ScaleRule::same, "threads order"},
    {"consumers/*/workers", ScaleRule::divided, "pause.above"},
    {"consumers/*/members", ScaleRule::same, "*"},
    {"consumers/*/members/*", ScaleRule::same,
     "topics pattern on.revoked on.lost on.assigned static process.poll poll.every commit start stop rack config"},
    {"consumers/*/members/*", ScaleRule::divided, "consume"},
    {"consumers/*/members/*", ScaleRule::multiplied, "process"},

    {"pipelines", ScaleRule::same, "*"},
    {"pipelines/*", ScaleRule::same,
     "from to group instances delivery transaction on.abort deduplicate state.store slow.records start client "
     "principal rack payload config consumer.config producer.config"},
    {"pipelines/*", ScaleRule::multiplied, "process headers"},
    {"pipelines/*/transaction", ScaleRule::divided, "every"},
    {"pipelines/*/state.store", ScaleRule::same, "changelog persistent num.standby.replicas"},
    {"pipelines/*/state.store", ScaleRule::multiplied, "value.size restore.process"},
    {"pipelines/*/slow.records", ScaleRule::same, "during times"},
    {"pipelines/*/slow.records", ScaleRule::multiplied, "process share"},

    // A model has fewer batch headers, and compresses better. It therefore cannot test a quota or a low bandwidth.
    {"timeline/*", ScaleRule::same,
     "id at every after delay note crash power_loss shutdown start restart freeze thaw isolate cut partition degrade "
     "drop heal sleep leave pause resume slow rate elect"},
    {"timeline/*/crash", ScaleRule::same, "for"},
    {"timeline/*/power_loss", ScaleRule::same, "for"},
    {"timeline/*/shutdown", ScaleRule::same, "for"},
    {"timeline/*/restart", ScaleRule::same, "down one_by_one between next.when"},
    {"timeline/*/freeze", ScaleRule::same, "for"},
    {"timeline/*/isolate", ScaleRule::same, "except for"},
    {"timeline/*/cut", ScaleRule::same, "from direction for"},
    {"timeline/*/partition", ScaleRule::same, "for"},
    {"timeline/*/degrade", ScaleRule::same, "to latency jitter direction for"},
    {"timeline/*/drop", ScaleRule::same, "from to count for"},
    {"timeline/*/sleep", ScaleRule::same, "for"},
    {"timeline/*/pause", ScaleRule::same, "partitions"},
    {"timeline/*/resume", ScaleRule::same, "partitions"},
    {"timeline/*/slow", ScaleRule::same, "per for"},
    {"timeline/*/slow", ScaleRule::multiplied, "process"},
    {"timeline/*/rate", ScaleRule::same, "for"},
    {"timeline/*/rate", ScaleRule::divided, "to"},
    {"timeline/*/elect", ScaleRule::same, "type"},
};

constexpr std::string_view kSettingsThatCountRecords =
    "max.poll.records queue.buffering.max.messages batch.num.messages queued.min.messages";

// The times are not listed. A model has the same bytes, so the sizes stay too.
constexpr std::string_view kSettingsThatScaleModelsKeep =
    // Producers
    "acks request.required.acks enable.idempotence retries message.send.max.retries max.in.flight "
    "max.in.flight.requests.per.connection transactional.id batch.size buffer.memory max.request.size "
    "queue.buffering.max.kbytes compression.type compression.codec partitioner partitioner.class "
    "partitioner.ignore.keys partitioner.adaptive.partitioning.enable enable.gapless.guarantee "
    // Consumers
    "auto.offset.reset enable.auto.commit enable.auto.offset.store isolation.level group.id group.instance.id "
    "group.protocol group.remote.assignor partition.assignment.strategy client.rack fetch.min.bytes fetch.max.bytes "
    "max.partition.fetch.bytes fetch.message.max.bytes queued.max.messages.kbytes exclude.internal.topics "
    // All clients
    "allow.auto.create.topics metadata.recovery.strategy security.protocol send.buffer.bytes "
    // Topics
    "min.insync.replicas unclean.leader.election.enable cleanup.policy min.cleanable.dirty.ratio retention.bytes "
    "segment.bytes max.message.bytes message.timestamp.type "
    // Brokers
    "auto.create.topics.enable auto.leader.rebalance.enable controlled.shutdown.enable delete.topic.enable "
    "default.replication.factor num.partitions num.io.threads num.network.threads num.replica.fetchers "
    "num.recovery.threads.per.data.dir queued.max.requests message.max.bytes replica.fetch.max.bytes "
    "replica.fetch.min.bytes replica.fetch.response.max.bytes replica.selector.class log.cleanup.policy "
    "log.cleaner.enable log.retention.bytes log.segment.bytes log.message.timestamp.type "
    "offsets.topic.num.partitions offsets.topic.replication.factor transaction.state.log.num.partitions "
    "transaction.state.log.replication.factor transaction.state.log.min.isr security.inter.broker.protocol "
    "socket.receive.buffer.bytes group.coordinator.rebalance.protocols group.consumer.assignors";

bool is_setting_with_time_unit(std::string_view name) {
  constexpr std::string_view kUnits[] = {".ms", ".seconds", ".minutes", ".hours"};
  // A flush by time costs an fsync for each append if the time is short.
  return std::ranges::any_of(kUnits, [&](std::string_view unit) { return name.ends_with(unit); }) &&
         !name.contains("flush");
}

}  // namespace

ScaleRule scale_rule_of_key(std::string_view path) {
  const std::size_t slash = path.rfind('/');
  const std::string_view section = slash == std::string_view::npos ? "" : path.substr(0, slash);
  const std::string_view key = path.substr(slash + 1);
  for (const ScaleRuleRow& row : kScaleRulesOfKeys)
    if (row.section == section && has_word(row.keys, key)) return row.rule;
  return ScaleRule::prevents;
}

ScaleRule scale_rule_of_setting(std::string_view name) {
  if (has_word(kSettingsThatCountRecords, name)) return ScaleRule::divided;
  if (has_word(kSettingsThatScaleModelsKeep, name) || is_setting_with_time_unit(name)) return ScaleRule::same;
  const bool has_no_effect = std::ranges::contains(unmodelled_settings(), name, &KafkaSetting::name);
  return has_no_effect ? ScaleRule::ignored : ScaleRule::prevents;
}

}  // namespace kafkasim::sim
