// The metrics of share groups. Those that depend only on deliveries and processing are in the other tables.
#include <algorithm>

#include "sim/run/check/share_groups.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/history/share_history.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/run/progress/progress.hpp"
#include "sim/run/workload/record_keys.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/producer_driver.hpp"

namespace kafkasim::sim {
namespace {

const ShareGroupHistory& share_history_of(const Asked& asked) { return *asked.view.share_history(asked.subject.group); }

// The sum of `count(tp, history)` over the selected partitions that have a history.
template <class Count>
Value share_sum(const Asked& asked, Count&& count) {
  const Subject& subject = asked.subject;
  std::int64_t total = 0;
  for (const auto& [tp, partition] : share_history_of(asked).partitions)
    if (!subject.by_partition || (asked.view.names().topic(tp.topic) == subject.topic &&
                                  (subject.partition < 0 || subject.partition == tp.partition)))
      total += count(tp, partition);
  return Value::integer(total);
}

Value acquired(const Asked& asked) {
  return share_sum(asked, [&](TopicPartition tp, const SharePartitionHistory&) {
    return share_partition_of(asked.view, asked.subject.group, tp).value_or(core::SharePartitionView{}).acquired;
  });
}

Value archived(const Asked& asked) {
  return share_sum(asked,
                   [](TopicPartition, const SharePartitionHistory& partition) { return partition.archived.size(); });
}

Value share_never_processed(const Asked& asked) {
  const GroupHistory& group = *asked.view.history().group(asked.subject.group);
  const GroupLedger* ledger = asked.verdict != nullptr ? &asked.verdict->groups.at(group.name).ledger : nullptr;
  if (ledger != nullptr && !asked.subject.by_partition) return Value::integer(ledger->never_processed());
  // The ledger does not know the partition of each record of a producer that resends.
  const bool has_partitions = ledger != nullptr && !ledger->partitions.contains(TopicPartition{});
  return share_sum(asked, [&](TopicPartition tp, const SharePartitionHistory& partition) {
    if (has_partitions) return ledger->partitions.contains(tp) ? ledger->partitions.at(tp).never_processed : 0;
    std::int64_t records = archived_unprocessed(group, tp, partition, partition.archived);
    for (const Unworked& accepted : accepted_unprocessed(group, tp, partition)) records += accepted.records;
    return records;
  });
}

Value start_offset(const Asked& asked) {
  return per_partition(asked, [](const Asked& request, TopicPartition tp) {
    const SharePartitionHistory* partition = share_history_of(request).find(tp);
    return partition == nullptr ? Value::none() : Value::integer(partition->start_offset());
  });
}

Value share_deliveries(const Asked& asked) {
  const View& view = asked.view;
  std::vector<KeyModel> preloaded;
  for (const TopicSpec& topic : view.scenario().topics) preloaded.push_back(preloaded_keys(view.scenario(), topic));
  std::int64_t total = 0;
  for (const Delivery& delivery : view.history().group(asked.subject.group)->deliveries) {
    const Payload* payload = view.history().payload(delivery.payload);
    const auto topic = static_cast<std::size_t>(delivery.partition.topic.value());
    for (std::int32_t i = 0; i < delivery.count; ++i) {
      std::optional<std::string> key;
      if (payload != nullptr)
        key = key_of(view.producer_driver(*view.history().producer_of(delivery.payload)),
                     History::record(*payload, delivery.skip + i).first);
      else if (topic < preloaded.size() && preloaded[topic].keyed())
        key = preloaded[topic].text(delivery.first.value() + i);
      total += key == asked.subject.word ? 1 : 0;
    }
  }
  return Value::integer(total);
}

const core::ShareConsumer* share_member_of(const Asked& asked) {
  const Host* host = asked.view.find(asked.subject.member);
  return host == nullptr ? nullptr : host->share_consumer();
}

Value share_member_delivered(const Asked& asked) {
  const Host* host = asked.view.find(asked.subject.member);
  const auto& delivered = share_history_of(asked).delivered;
  const auto found = host == nullptr ? delivered.end() : delivered.find(host->index);
  return Value::integer(found == delivered.end() ? 0 : found->second);
}

Value assigned_partitions(const Asked& asked, const core::ShareConsumer& consumer) {
  std::vector<Value> names;
  for (const TopicPartition tp : consumer.assignment()) names.push_back(Value::word(asked.view.names().name(tp)));
  return Value::set(std::move(names));
}

Value share_assignment(const Asked& asked) {
  if (!asked.subject.member.empty()) {
    const core::ShareConsumer* consumer = share_member_of(asked);
    return consumer == nullptr ? Value::none() : assigned_partitions(asked, *consumer);
  }
  std::vector<Value> sets;
  for (const Host* host : share_members(asked.view, asked.subject.group))
    if (host->share_consumer() != nullptr) sets.push_back(assigned_partitions(asked, *host->share_consumer()));
  return Value::list(std::move(sets));
}

Value share_member_epoch(const Asked& asked) {
  const core::ShareConsumer* consumer = share_member_of(asked);
  return consumer == nullptr || consumer->member_epoch() == 0 ? Value::none()
                                                              : Value::integer(consumer->member_epoch());
}

Value share_group_epoch(const Asked& asked) {
  const auto group = share_group_of(asked.view, asked.subject.group);
  if (group) return Value::integer(group->epoch);
  const auto& changes = share_history_of(asked).changes;
  return changes.empty() ? Value::none() : Value::integer(changes.back().note.epoch);
}

Value share_group_size(const Asked& asked) {
  const auto group = share_group_of(asked.view, asked.subject.group);
  return group ? Value::integer(std::ssize(group->members)) : Value::none();
}

constexpr std::string_view kShareGroupStates[] = {"Empty", "Stable"};

Value share_group_state(const Asked& asked) {
  const auto group = share_group_of(asked.view, asked.subject.group);
  return group ? Value::word(std::string{kShareGroupStates[group->members.empty() ? 0 : 1]}) : Value::none();
}

constexpr Domains kShareState = domain::groups | domain::brokers | domain::logs | domain::metadata;

constexpr Name kShareMetrics[] = {
    {"committed_lag", "share_group, tp?", Measure::state, Dimension::count, kShareState,
     "The number of offsets below the high watermark that are neither acknowledged nor archived. Partitions without a "
     "start offset or a running leader are left out. It is `none` if that leaves no partition.",
     lag_metric<LagKind::committed>},
    {"acquired", "share_group, tp?", Measure::state, Dimension::count, kShareState,
     "The number of records under an acquisition lock at the current leaders.", acquired},
    {"archived", "share_group, tp?", Measure::state, Dimension::count, domain::groups,
     "The number of records that were archived because a member rejected them or they reached the delivery count "
     "limit.",
     archived},
    {"never_processed", "share_group, tp?", Measure::state, Dimension::count, domain::groups | domain::consumers,
     "The number of records that the group has not processed and will not receive again: archived records, and records "
     "that a member accepted before its process ended.",
     share_never_processed},
    {"deliveries", "share_group, word", Measure::counter, Dimension::count, domain::consumers,
     "The number of times that poll() returned a record with this key, including redeliveries.", share_deliveries,
     nullptr, Past::deliveries},
    {"delivered", "share_member", Measure::counter, Dimension::count, domain::consumers,
     "The number of records that poll() returned to the member, including redeliveries. A renewed record does not "
     "count again.",
     share_member_delivered},
    {"start_offset", "share_group, tp", Measure::state, each_partition(Dimension::count), domain::groups,
     "The share-partition start offset: the first offset that is neither acknowledged nor archived. It is `none` until "
     "a leader has determined it.",
     start_offset},
    {"state", "share_group", Measure::state, Dimension::word, kShareState,
     "The state of the share group at its coordinator: Empty or Stable. It is `none` if no coordinator knows the "
     "group.",
     share_group_state, nullptr, Past::none, nullptr, nullptr, kShareGroupStates},
    {"members", "share_group", Measure::state, Dimension::count, kShareState,
     "The number of members of the share group at its coordinator. It is `none` when `state` is `none`.",
     share_group_size},
    {"group_epoch", "share_group", Measure::state, Dimension::count, kShareState,
     "The epoch of the share group. While there is no coordinator, it is the last one. It is `none` before the first "
     "member joins.",
     share_group_epoch},
    {"member_epoch", "share_member", Measure::state, Dimension::count, domain::consumers,
     "The epoch that the share consumer holds. It is `none` while it is not a member or is not running.",
     share_member_epoch},
    {"assignment", "share_member | share_group", Measure::state, Dimension::list, domain::consumers,
     "The set of partitions from which the member fetches. For a group, it is a list with the set of each running "
     "member.",
     share_assignment},
};

}  // namespace

std::span<const Name> share_names() { return kShareMetrics; }

bool applies_to_share_groups(const Name& row) {
  static constexpr std::string_view kCommon[] = {"aborted_reads",
                                                 "before_start",
                                                 "deleted_before_start",
                                                 "partition_gap",
                                                 "lag",
                                                 "bytes_between_racks",
                                                 "cpu",
                                                 "dead_lettered",
                                                 "dead_lettered_again",
                                                 "deduplicated",
                                                 "end_to_end",
                                                 "errors",
                                                 "exceptions",
                                                 "failures",
                                                 "first_delivery",
                                                 "time_to_processed",
                                                 "time_from_first_send",
                                                 "out_of_key_order",
                                                 "first_offset",
                                                 "gap",
                                                 "given_up",
                                                 "in_hand",
                                                 "out_of_order",
                                                 "throttled",
                                                 "processed",
                                                 "processed_again",
                                                 "processed_out_of_order",
                                                 "read",
                                                 "redelivered",
                                                 "retried",
                                                 "skipped",
                                                 "table",
                                                 "throughput",
                                                 "unread"};
  if (row.signature.starts_with("share_")) return true;
  if (row.name == "delivered") return row.signature == "G, tp?";
  return std::ranges::contains(kCommon, row.name);
}

}  // namespace kafkasim::sim
