#include "core/protocol/notes.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/record/trace/trace_log.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {
namespace {

constexpr const char* kBrokerStates[] = {"starting", "recovery", "running", "pending_shutdown", "stopped"};
constexpr const char* kGroupStates[] = {"Empty", "PreparingRebalance", "CompletingRebalance", "Stable",
                                        "Dead",  "Assigning",          "Reconciling"};
constexpr const char* kMemberStates[] = {"stable", "unrevoked_partitions", "unreleased_partitions"};
constexpr const char* kReasons[] = {"none",   "join",         "leave",    "expired",
                                    "rejoin", "subscription", "metadata", "pending_sync"};
constexpr const char* kWhy[] = {"committed", "reset_earliest", "reset_latest",
                                "truncated", "seek",           "reset_by_duration"};

template <std::size_t size, class Enum>
const char* word(const char* const (&words)[size], Enum value) {
  return words[static_cast<std::size_t>(value)];
}

// One overload per note: its name and its fields.
struct NoteWriter {
  JsonWriter& json;
  const Catalogue& names;
  bool consumer_protocol;  // the note comes from a member with group.protocol=consumer

  void kind(std::string_view name) { json.key("note").string(name); }
  void at(TopicPartition tp) {
    json.key("partition")
        .string(tp.topic.known() && tp.partition >= 0 ? names.name(tp)
                : tp.topic.known()                    ? names.topic(tp.topic)
                                                      : "");
  }
  void number(std::string_view key, std::int64_t value) { json.key(key).integer(value); }
  void batch(PayloadId id) { json.key("batch").string(batch_name(id)); }
  void error(ErrorCode code) { json.key("error").string(name(code)); }
  void list(std::string_view key, const std::vector<BrokerId>& all) {
    json.key(key).list(all, [&](const BrokerId id) { json.integer(id.value()); }, true);
  }
  void list(std::string_view key, const std::vector<TopicPartition>& all) {
    json.key(key).list(all, [&](const TopicPartition tp) { json.string(names.name(tp)); }, true);
  }
  void registration(std::string_view key, const PartitionRegistration& of) {
    json.key(key).begin_object(true);
    number("leader", of.leader.value());
    number("leader_epoch", of.leader_epoch.value());
    number("partition_epoch", of.partition_epoch.value());
    list("isr", of.isr);
    list("elr", of.elr);
    json.end_object();
  }

  void operator()(const BatchClosed& n) {
    kind("BatchClosed"), batch(n.payload), at(n.partition), number("bytes", n.size_bytes);
    std::int64_t records = 0;
    for (const RecordRun& run : n.runs) records += run.count;
    number("records", records);
    if (!n.runs.empty())
      number("first", n.runs.front().first), number("handed_over", nanoseconds(n.runs.front().handed_over));
  }
  void operator()(const BatchSent& n) {
    kind("BatchSent"), batch(n.payload), at(n.partition), number("broker", n.broker.value()),
        number("attempt", n.attempt);
  }
  void operator()(const BatchAcked& n) {
    kind("BatchAcked"), batch(n.payload), at(n.partition), number("base_offset", n.base_offset.value());
  }
  void operator()(const BatchFailed& n) { kind("BatchFailed"), batch(n.payload), at(n.partition), error(n.error); }
  void operator()(const BatchError& n) {
    kind("BatchError"), batch(n.payload), at(n.partition), error(n.error), json.key("retried").boolean(n.retried);
  }
  void operator()(const RecordsRejected& n) {
    kind("RecordsRejected"), at(n.partition), number("first", n.run.first), number("records", n.run.count),
        error(n.error);
  }
  void operator()(const ProducerIdentity& n) {
    kind("ProducerIdentity"), number("producer_id", n.producer_id.value()), number("epoch", n.epoch.value());
  }
  void operator()(const ConnectionLost& n) {
    kind("ConnectionLost"), number("peer", n.peer.value()), number("in_flight", n.in_flight);
    json.fields({{"timed_out", n.timed_out}, {"refused", n.refused}});
  }
  void operator()(const LeaderLearned& n) {
    kind("LeaderLearned"), at(n.partition), number("leader", n.leader.value()), number("epoch", n.epoch.value());
  }
  void operator()(const PartitionsAssigned& n) {
    kind("PartitionsAssigned"), number(consumer_protocol ? "epoch" : "generation", n.generation.value()),
        list("partitions", n.partitions);
    if (!n.kept.empty()) list("kept", n.kept);
  }
  void operator()(const PartitionsRevoked& n) {
    kind("PartitionsRevoked"), list("partitions", n.partitions), json.key("lost").boolean(n.lost);
  }
  void operator()(const PositionSet& n) {
    kind("PositionSet"), at(n.partition), number("position", n.position.value()), json.field("why", word(kWhy, n.why));
  }
  void operator()(const OffsetsCommitted& n) {
    kind("OffsetsCommitted");
    json.key("offsets").begin_object(true);
    for (const auto& [tp, offset] : n.offsets) number(names.name(tp), offset.value());
    json.end_object();
  }
  void operator()(const ClientError& n) { kind("ClientError"), json.key("api").string(n.api), error(n.error); }
  void operator()(const ConsumerException& n) {
    kind("ConsumerException");
    json.field("exception", n.exception.empty() ? exception_name(n.error) : n.exception);
  }
  void operator()(const BecameLeader& n) {
    kind("BecameLeader"), at(n.partition), number("epoch", n.epoch.value()),
        number("epoch_start", n.epoch_start.value());
  }
  void operator()(const BecameFollower& n) {
    kind("BecameFollower"), at(n.partition), number("epoch", n.epoch.value()), number("leader", n.leader.value());
  }
  void operator()(const SegmentsDeleted& n) {
    kind("SegmentsDeleted"), at(n.partition), number("log_start", n.log_start.value());
  }
  void operator()(const LogCompacted& n) {
    std::int64_t records = 0;
    for (const CompactedRecords& one : n.records)
      for (const OffsetRun& run : one.records) records += run.count;
    kind("LogCompacted"), at(n.partition), number("upto", n.upto.value()), number("records", records);
  }
  void operator()(const DamageFound& n) {
    kind("DamageFound"), at(n.partition), number("from", n.from.value()), number("to", n.to.value());
    number("fatal", n.fatal ? 1 : 0);
  }
  void operator()(const PartitionWork& n) {
    kind(n.kind == PartitionWork::Kind::loading ? "LoadingLogs" : "ApplyingMetadata");
    number("partitions", n.partitions), number("ns", nanoseconds(n.time));
  }
  void operator()(const LogDirFailed& n) { kind("LogDirFailed"), number("dir", n.dir + 1); }
  void operator()(const ReplicaDeleted& n) { kind("ReplicaDeleted"), at(n.partition); }
  void operator()(const LogAppended& n) {
    kind("LogAppended"), at(n.partition), number("from", n.from.value()), number("to", n.to.value());
    if (n.payload.client >= 0) batch(n.payload);
  }
  void operator()(const BatchKnown& n) {
    kind("BatchKnown"), at(n.partition), number("from", n.from.value()), batch(n.payload);
  }
  void operator()(const LogTruncated& n) {
    kind("LogTruncated"), at(n.partition), number("from", n.from.value()), number("to", n.to.value());
    if (n.to_high_watermark) json.key("to_high_watermark").boolean(true);
  }
  void operator()(const HighWatermarkMoved& n) {
    kind("HighWatermarkMoved"), at(n.partition), number("to", n.to.value());
  }
  void operator()(const BrokerStateChanged& n) {
    kind("BrokerStateChanged"), json.key("state").string(word(kBrokerStates, n.state));
  }
  void operator()(const GroupStateChanged& n) {
    kind("GroupStateChanged"), json.key("group").string(names.group(n.group)),
        number(n.type == GroupType::consumer ? "epoch" : "generation", n.generation.value());
    json.fields({{"state", word(kGroupStates, n.state)}, {"reason", word(kReasons, n.reason)}});
    number("members", n.members);
  }
  void operator()(const TargetAssignmentComputed& n) {
    kind("TargetAssignmentComputed"), json.key("group").string(names.group(n.group)), number("epoch", n.epoch);
    json.field("assignor", n.assignor);
    number("members", n.members), number("partition_count", n.partitions), number("moved", n.moved);
  }
  void operator()(const MemberReconciled& n) {
    kind("MemberReconciled"), json.key("group").string(names.group(n.group)), json.key("member").string(n.member);
    number("epoch", n.epoch), json.key("state").string(word(kMemberStates, n.state));
    list("added", n.added), list("revoking", n.revoking), list("released", n.released);
  }
  void operator()(const ControllerChanged& n) {
    kind("ControllerChanged"), number("controller", n.controller.value()), number("epoch", n.epoch);
  }
  void operator()(const QuorumRoleChanged& n) {
    kind("QuorumRoleChanged"), number("voter", n.voter.value()), json.key("role").string(name(n.role));
    json.key("reason").string(name(n.reason)), number("epoch", n.epoch), number("leader", n.leader.value());
  }
  void operator()(const MetadataCommitted& n) {
    kind("MetadataCommitted"), number("leader", n.leader.value()), number("epoch", n.epoch), number("end", n.end);
  }
  void operator()(const MetadataTruncated& n) {
    kind("MetadataTruncated"), number("voter", n.voter.value()), number("from", n.from), number("to", n.to);
  }
  void operator()(const TransactionStateChanged& n) {
    kind("TransactionStateChanged"), json.key("transactional_id").string(names.transactional_id(n.transactional_id));
    number("producer_id", n.producer_id.value()), number("epoch", n.producer_epoch.value());
    json.field("state", name(n.state));
    number("partitions", n.partitions);
    json.field("timed_out", n.timed_out);
  }
  void share_partition(SharePartitionKey key) { json.key("group").string(names.group(key.group)), at(key.partition); }
  void share_records(const ShareStateBatch& records) {
    number("first", records.first.value()), number("last", records.last.value());
    json.key("state").string(name(records.state)), number("delivery_count", records.delivery_count);
  }
  void share_state(const ShareState& state) {
    share_partition(state.key), number("start_offset", state.start_offset.value());
    json.key("batches").begin_array(true);
    for (const ShareStateBatch& records : state.batches)
      json.begin_object(true), share_records(records), json.end_object();
    json.end_array();
  }
  void operator()(const ShareRecordsChanged& n) {
    kind("ShareRecordsChanged"), share_partition(n.key), share_records(n.records);
    json.field("cause", name(n.cause));
    if (!n.member.empty()) json.key("member").string(n.member);
  }
  void operator()(const ShareStateLoaded& n) {
    kind("ShareStateLoaded"), share_state(n.state), json.key("reset").boolean(n.reset);
  }
  void operator()(const ShareStateStored& n) { kind("ShareStateStored"), share_state(n.change); }
  void operator()(const ShareGroupChanged& n) {
    kind("ShareGroupChanged"), json.key("group").string(names.group(n.group)), number("epoch", n.epoch);
    json.key("reason").string(name(n.reason)), number("members", n.members);
    if (!n.member.empty()) json.key("member").string(n.member);
  }
  void operator()(const ShareAssignmentChanged& n) {
    kind("ShareAssignmentChanged"), number("member_epoch", n.member_epoch), list("partitions", n.partitions);
    json.field("reason", name(n.reason));
  }
  void operator()(const ShareAcknowledgementsCompleted& n) {
    kind("ShareAcknowledgementsCompleted"), at(n.partition), error(n.error);
    json.key("batches").begin_array(true);
    for (const AcknowledgementBatch& records : n.batches) {
      json.begin_object(true), number("first", records.first.value()), number("last", records.last.value());
      json.key("type").string(name(records.type)), json.end_object();
    }
    json.end_array();
  }
  void operator()(const TopicDeleted& n) {
    kind("TopicDeleted"), json.key("topic").string(names.topic(n.topic)), number("partition_count", n.partitions);
  }
  void operator()(const ZooKeeperEvent& n) {
    kind("ZooKeeperEvent"), json.key("event").string(name(n.kind));
    if (n.broker.known()) number("broker", n.broker.value());
    if (n.epoch != 0) number("controller_epoch", n.epoch);
    if (n.count != 0) number("count", n.count);
    if (n.duration != Duration{}) number("duration", nanoseconds(n.duration));
    if (n.partition.topic.known()) at(n.partition);
  }
  void operator()(const BrokerFencing& n) {
    kind("BrokerFencing"), number("broker", n.broker.value()), json.key("fenced").boolean(n.fenced);
  }
  void operator()(const BrokerRegistered& n) {
    kind("BrokerRegistered"), number("broker", n.broker.value()), error(n.error);
  }
  void operator()(const PartitionChanged& n) {
    kind("PartitionChanged"), at(n.partition), registration("before", n.before), registration("after", n.after);
    json.field("unclean", n.unclean);
  }
  void operator()(const Decided& n) {
    kind("Decided"), json.key("decision").string(name(n.decision));
    if (n.partition.topic.known()) at(n.partition);
    if (n.group.known()) json.key("group").string(names.group(n.group));
    if (n.transactional_id.known()) json.key("transactional_id").string(names.transactional_id(n.transactional_id));
    if (n.broker.known()) number("broker", n.broker.value());
    if (n.payload.client >= 0) batch(n.payload);
    if (n.error != ErrorCode::NONE) error(n.error);
    if (!n.member.empty()) json.key("member").string(n.member);
    if (!n.other.empty()) json.key("other").string(n.other);
    if (!n.member_id.empty()) json.key("member_id").string(n.member_id);
    const std::string_view setting = setting_of(n);
    if (!setting.empty()) json.key("setting").string(setting);
    if (n.limit != 0 || !setting.empty()) number("limit", n.limit);
    if (n.observed != 0) number("observed", n.observed);
  }
};

}  // namespace

void write_note(JsonWriter& json, const World& world, HostIndex who, const Note& note) {
  json.begin_object(true);
  const core::Consumer* consumer = world.hosts.at(who).consumer();
  NoteWriter writer{json, *world.plan->names, consumer != nullptr && consumer->protocol() == GroupProtocol::consumer};
  note.visit(writer);
  json.field("who", world.hosts.at(who).name);
  json.end_object();
}

}  // namespace kafkasim::sim
