#include "sim/course/exercise/setting_notes.hpp"

#include <algorithm>
#include <string_view>

#include "sim/scenario/schema/kafka_settings.hpp"
#include "sim/scenario/schema/option_table.hpp"
#include "sim/scenario/schema/setting_path.hpp"

namespace kafkasim::sim {
namespace {

struct SettingNoteRow {
  std::string_view section;  // empty for any
  std::string_view name, step, definition;
};

constexpr SettingNoteRow kSettingNotes[] = {
    {"cluster", "brokers", "replicas", "The number of brokers."},
    {"cluster", "racks", "racks",
     "The zones over which the brokers are spread (broker.rack). Kafka spreads the replicas of a partition over them."},
    {"cluster", "replica.lag.time.max.ms", "in-sync-replicas",
     "The leader removes a follower from the ISR if it has not caught up for this time. It checks twice in that time."},
    {"cluster", "num.network.threads", "", "The threads of a broker that read requests and write responses."},
    {"cluster", "num.io.threads", "", "The threads of a broker that process requests."},
    {"", "min.insync.replicas", "min-insync-replicas",
     "The leader rejects writes with acks=all while the ISR has fewer replicas than this. Since Kafka 3.7, a "
     "value above the replication factor counts as that factor."},
    {"", "unclean.leader.election.enable", "min-insync-replicas",
     "Whether a replica that may lack committed records can become the leader if no in-sync replica is left."},
    {"timeline", "for", "", "How long the effect of the entry lasts. This is a key of kafkasim's scenarios."},
    {"topics", "partitions", "more-partitions", "The number of partitions with which the topic is created."},
    {"topics", "replication.factor", "replicas", "The number of replicas of each partition."},
    {"topics", "retention.ms", "retention", "How long the topic keeps its records."},
    {"producers", "acks", "acks-1-or-all",
     "What the producer waits for: nothing (0), the leader (1), or all in-sync replicas (all or -1)."},
    {"producers", "linger.ms", "batching", "How long the producer waits for more records before it sends a batch."},
    {"producers", "buffer.memory", "", "The memory for records that are not acknowledged yet."},
    {"producers", "compression.type", "compression", "The codec with which the producer compresses its batches."},
    {"producers", "request.timeout.ms", "",
     "How long the producer waits for a response. Then it disconnects, looks up the leader and retries."},
    {"producers", "delivery.timeout.ms", "failover",
     "The time limit for a record, with all retries. It must be at least request.timeout.ms plus linger.ms."},
    {"producers", "retries", "idempotent-producer", "How often the producer may retry a batch."},
    {"producers", "enable.idempotence", "idempotent-producer",
     "The producer numbers its batches, and the broker drops duplicates and rejects gaps. It needs acks=all and "
     "retries."},
    {"producers", "max.in.flight.requests.per.connection", "",
     "The number of requests to one broker that may wait for their responses."},
    {"producers", "key", "partitions-and-keys", "The application's choice of the key of each record."},
    {"producers", "partition", "partitions-and-keys",
     "How a record gets its partition. In Kafka, the partitioner or the application chooses it."},
    {"producers", "on.failure", "",
     "What the application does if a send fails: call send() again, or ignore it. Kafka has no such setting."},
    {"consumers", "members", "consumer-groups", "The number of consumers that you run in the group."},
    {"consumers", "static", "a-clean-stop",
     "Whether each member has a group.instance.id. It keeps that id across restarts, and does not leave when it "
     "stops."},
    {"consumers", "commit", "at-least-once",
     "When the application commits: before it processes a poll's records, after them (sync or async), after each "
     "record (sync.record), or every 5 s (auto, which is enable.auto.commit). All but auto are calls in your code."},
    {"consumers", "deduplicate", "exactly-once",
     "What the application stores with each result, in one transaction, to recognize a repeated record: nothing, its "
     "offset, or an id in the record. Kafka has no such setting."},
    {"consumers", "workers.order", "",
     "Which records a member's threads process one after the other: none, those of a key, or those of a partition. "
     "Kafka has no such setting."},
    {"consumers", "on.failure.then", "dead-letters",
     "What the application does with a record that still fails: crash, skip it, or write it to a dead letter topic. "
     "Kafka has no such setting."},
    {"consumers", "on.failure.retries", "dead-letters",
     "How often the application retries a record that fails. Kafka has no such setting."},
    {"consumers", "on.failure.backoff", "dead-letters",
     "How long the application waits before each retry. Kafka has no such setting."},
    {"consumers", "on.failure.keep.polling", "",
     "Whether the application calls pause() and keeps calling poll() while it waits. Kafka has no such setting."},
    {"consumers", "max.poll.records", "consumers-pull", "The most records that one poll() returns."},
    {"consumers", "max.poll.interval.ms", "a-crashed-member",
     "A member leaves its group if the time between two polls is longer than this. A static member keeps its "
     "partitions until its session times out."},
    {"consumers", "session.timeout.ms", "a-crashed-member",
     "The coordinator removes a member that has sent no heartbeat for this time."},
    {"consumers", "heartbeat.interval.ms", "a-clean-stop", "The time between a member's heartbeats."},
    {"consumers", "partition.assignment.strategy", "a-rebalance",
     "The assignor. With cooperative-sticky, a rebalance is cooperative. With the others, it is eager."},
    {"consumers", "auto.offset.reset", "offset-reset",
     "Where the group starts in a partition for which it has no valid committed offset."},
    {"consumers", "isolation.level", "transactions", "Whether the consumer hides open and aborted transactions."},
};

}  // namespace

SettingOwner setting_owner(const Node& root, const std::string& path) {
  if (const std::optional<SettingPath> setting = setting_path(path)) {
    if (setting->name.empty()) return {"cluster", "cluster", std::string{setting->setting}};
    return {std::string{setting->top}, std::string{setting->name}, std::string{setting->setting}};
  }
  const std::size_t first = path.find('.');
  if (first == std::string::npos) return {"cluster", "cluster", path};
  const std::string section = path.substr(0, first), rest = path.substr(first + 1);
  if (section != "timeline" && find_option(section + "/*") == nullptr)
    return {"cluster", "cluster", section == "cluster" ? rest : path};
  std::string name = rest.substr(0, rest.find('.'));
  if (const Node* named = root.find(section))
    for (const Field& field : named->fields)
      if (field.key.size() > name.size() && (rest + ".").starts_with(field.key + ".")) name = field.key;
  return {section, name, name == rest ? path : rest.substr(name.size() + 1)};
}

SettingNote setting_note(const SettingOwner& owner, const std::string& path) {
  const std::string &section = owner.section, &name = owner.key;
  for (const SettingNoteRow& row : kSettingNotes)
    if (row.name == name && (row.section.empty() || row.section == section))
      return {std::string{row.definition}, std::string{row.step}};
  if (const std::optional<SettingPath> setting = setting_path(path))
    return {std::string{setting_doc(setting->section, setting->setting)}, ""};
  for (const Option& option : option_table()) {
    std::string dotted{option.path};
    std::ranges::replace(dotted, '/', '.');
    if (dotted == path || dotted == section + ".*." + name)
      return {std::string{option.doc} + " This is a key of kafkasim's scenarios.", ""};
  }
  return {};
}

}  // namespace kafkasim::sim
