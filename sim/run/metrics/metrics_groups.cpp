// Consumer groups: deliveries, lag, positions, membership, rebalances.
#include <algorithm>

#include "core/group/coordinator.hpp"
#include "core/log/log.hpp"
#include "core/replication/partition.hpp"
#include "sim/run/check/pauses.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/history/group_terms.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/run/progress/group_view.hpp"
#include "sim/run/progress/omitted_load.hpp"
#include "sim/run/progress/progress.hpp"
#include "sim/run/workload/record_keys.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/producer_driver.hpp"

namespace kafkasim::sim {
namespace {

const GroupHistory& history(const Asked& asked) { return *asked.view.history().group(asked.subject.group); }

// Partitions the group reads, narrowed by the subject.
std::vector<TopicPartition> read_by(const Asked& asked) {
  if (asked.subject.by_partition) return partitions_of(asked);
  return GroupProgress{asked.view, asked.subject.group}.partitions();
}

const core::Consumer* member(const Asked& asked) {
  const Host* host = asked.view.find(asked.subject.member);
  return host == nullptr ? nullptr : host->consumer();
}

// Members in number order, running ones.
std::vector<const core::Consumer*> members_of(const Asked& asked) {
  std::vector<const core::Consumer*> result;
  for (const ConsumerDriver& driver : asked.view.members(asked.view.group(asked.subject.group)))
    if (const core::Consumer* consumer = asked.view.host(driver.host).consumer()) result.push_back(consumer);
  return result;
}

Value offset(Offset at) { return at.known() ? Value::integer(at.value()) : Value::none(); }

// --- deliveries ----------------------------------------------------------------------------------------------------

// The estimate of `--focus` has no single partitions.
std::int64_t omitted_deliveries(const Asked& asked) {
  if (asked.view.omitted() == nullptr || asked.subject.partition >= 0) return 0;
  return omitted_records(asked.view, asked.view.group(asked.subject.group), topic_of(asked));
}

Value delivered(const Asked& asked) {
  std::int64_t total = omitted_deliveries(asked);
  if (!asked.subject.by_partition) return Value::integer(total + history(asked).delivered);
  for (const TopicPartition tp : partitions_of(asked))
    if (const auto at = history(asked).partitions.find(tp); at != history(asked).partitions.end())
      total += at->second.delivered;
  return Value::integer(total);
}
// What members are working through counts record by record: visit(host, driver).
template <class Visit>
void each_member(const Asked& asked, Visit&& visit) {
  for (const ConsumerDriver& driver : asked.view.members(asked.view.group(asked.subject.group)))
    visit(asked.view.host(driver.host), driver);
}
Value processed(const Asked& asked) {
  std::int64_t total = omitted_deliveries(asked);
  const auto add = [&](std::int64_t counted, std::optional<TopicPartition> tp) {
    total += counted;
    each_member(asked, [&](const Host& host, const ConsumerDriver& driver) {
      total += done_before(host, driver, asked.view.now(), tp);
    });
  };
  if (!asked.subject.by_partition) {
    add(history(asked).processed, std::nullopt);
    return Value::integer(total);
  }
  for (const TopicPartition tp : partitions_of(asked)) {
    const auto at = history(asked).partitions.find(tp);
    add(at == history(asked).partitions.end() ? 0 : at->second.processed, tp);
  }
  return Value::integer(total);
}
void processings(const Asked& asked, Instant from, Instant to, std::vector<Instant>& out) {
  each_member(asked,
              [&](const Host& host, const ConsumerDriver& driver) { done_instants(host, driver, from, to, out); });
}
Value redelivered(const Asked& asked) { return Value::integer(history(asked).redelivered); }
Value bytes_between_racks(const Asked& asked) { return Value::integer(history(asked).bytes_between_racks); }

template <class Visit>
void each_verdict(const Asked& asked, Visit&& visit) {
  const auto found = asked.verdict->groups.find(asked.subject.group);
  if (found == asked.verdict->groups.end()) return;
  if (!asked.subject.by_partition) {
    visit(found->second.all);
    return;
  }
  for (const TopicPartition tp : partitions_of(asked))
    if (const auto at = found->second.by_partition.find(tp); at != found->second.by_partition.end()) visit(at->second);
}
template <DatedCount DeliveryVerdict::*which>
Value judged(const Asked& asked) {
  if (asked.verdict == nullptr) return Value::none();
  std::int64_t total = 0;
  each_verdict(asked, [&](const DeliveryVerdict& at) { total += (at.*which).total(); });
  return Value::integer(total);
}
template <DatedCount DeliveryVerdict::*which>
void dates(const Asked& asked, std::map<Instant, std::int64_t>& out) {
  each_verdict(asked, [&](const DeliveryVerdict& at) {
    for (const auto& [when, count] : (at.*which).dates()) out[when] += count;
  });
}

// --- lag -----------------------------------------------------------------------------------------------------------

// The sum over the partitions for which `lag_in(consumer, partition)` has a value.
template <class LagIn>
Value member_lag(const Asked& asked, LagIn&& lag_in) {
  const core::Consumer* consumer = member(asked);
  if (consumer == nullptr) return Value::none();
  std::int64_t total = 0;
  bool any = false;
  for (const TopicPartition tp : partitions_of(asked))
    if (const auto value = lag_in(*consumer, tp)) {
      total += *value;
      any = true;
    }
  return any ? Value::integer(total) : Value::none();
}
Value records_lag(const Asked& asked) {
  return member_lag(asked, [](const core::Consumer& consumer, TopicPartition tp) { return consumer.records_lag(tp); });
}
Value current_lag(const Asked& asked) {
  return member_lag(asked, [](const core::Consumer& consumer, TopicPartition tp) { return consumer.current_lag(tp); });
}
Value committed(const Asked& asked) {
  return per_partition(asked, [](const Asked& of, TopicPartition tp) {
    return offset(GroupProgress{of.view, of.subject.group}.committed(tp));
  });
}
Value position(const Asked& asked) {
  return per_partition(asked, [](const Asked& of, TopicPartition tp) {
    if (of.subject.member.empty()) return offset(GroupProgress{of.view, of.subject.group}.position(tp));
    const core::Consumer* consumer = member(of);
    return consumer == nullptr ? Value::none() : offset(consumer->position(tp));
  });
}
Value first_offset(const Asked& asked) {
  return per_partition(asked, [](const Asked& of, TopicPartition tp) {
    const Host* host = of.view.find(of.subject.member);
    for (const Delivery& one : history(of).deliveries)
      if (host != nullptr && one.member == host->index && one.partition == tp) return offset(one.first);
    return Value::none();
  });
}

Value read(const Asked& asked) {
  std::vector<Value> values;
  for (const Delivery& one : history(asked).deliveries) {
    const Payload* payload = asked.view.history().payload(one.payload);
    const auto host = asked.view.history().producer_of(one.payload);
    if (payload == nullptr || !host) continue;
    for (std::int32_t i = 0; i < one.count; ++i)
      append_item(values, value_of(asked.view, *host, History::record(*payload, one.skip + i).first));
  }
  return Value::list(std::move(values));
}

// What a reader that keeps a table of the newest values has under that key.
Value table(const Asked& asked) {
  Value latest = Value::none();
  const std::string& wanted = asked.subject.word;
  for (const Delivery& one : history(asked).deliveries) {
    const Payload* payload = asked.view.history().payload(one.payload);
    const auto host = asked.view.history().producer_of(one.payload);
    if (payload != nullptr && host) {
      const ProducerDriver* driver = asked.view.producer_driver(*host);
      for (std::int32_t i = 0; i < one.count; ++i)
        if (const std::int64_t index = History::record(*payload, one.skip + i).first; key_of(driver, index) == wanted)
          latest = value_of(asked.view, *host, index);
      continue;
    }
    // It lay there at time 0.
    const auto topic = static_cast<std::size_t>(one.partition.topic.value());
    const std::vector<TopicSpec>& topics = asked.view.scenario().topics;
    if (topic >= topics.size() || !topics[topic].preload) continue;  // a broker wrote it, as in an internal topic
    const TopicSpec& held = topics[topic];
    const KeyModel keys = preloaded_keys(asked.view.scenario(), held);
    if (!keys.keyed()) continue;
    const std::int64_t first = (std::int64_t{one.payload.serial} - 1) * held.preload->batch + one.skip;
    for (std::int64_t number = first; number < first + one.count; ++number)
      if (keys.text(number) == wanted)
        latest = Value::word(asked.view.names().name(one.partition) + "#" + std::to_string(number));
  }
  return latest;
}

// --- membership ----------------------------------------------------------------------------------------------------

Value state(const Asked& asked) {
  const auto group = group_summary(asked.view, asked.subject.group);
  return group ? Value::word(std::string{state_name(group->state)}) : Value::none();
}
template <std::int32_t core::GroupSummary::*number>
Value summary_number(const Asked& asked) {
  const auto group = group_summary(asked.view, asked.subject.group);
  return group ? Value::integer(*group.*number) : Value::none();
}
Value assignor(const Asked& asked) {
  const auto group = group_description(asked.view, asked.subject.group);
  return !group || group->assignor.empty() ? Value::none() : Value::word(group->assignor);
}
Value group_type(const Asked& asked) {
  const auto group = group_summary(asked.view, asked.subject.group);
  return group ? Value::word(group->type == GroupType::consumer ? "consumer" : "classic") : Value::none();
}

Value names_of(const Asked& asked, const std::vector<TopicPartition>& partitions) {
  std::vector<Value> list;
  for (const TopicPartition tp : partitions) list.push_back(Value::word(asked.view.names().name(tp)));
  return Value::set(std::move(list));
}
Value assignment_of_member(const Asked& asked) {
  const core::Consumer* consumer = member(asked);
  return consumer == nullptr ? Value::none() : names_of(asked, consumer->assignment());
}
Value target_assignment(const Asked& asked) {
  const core::Consumer* consumer = member(asked);
  const core::GroupCoordinator* coordinator = consumer == nullptr ? nullptr : asked.view.coordinator(consumer->group());
  const auto known =
      coordinator == nullptr ? std::nullopt : coordinator->describe(consumer->group(), consumer->member_id());
  return known ? names_of(asked, known->target) : Value::none();
}
Value assignment(const Asked& asked) {
  std::vector<Value> lists;
  for (const core::Consumer* consumer : members_of(asked)) lists.push_back(names_of(asked, consumer->assignment()));
  return Value::list(std::move(lists));
}
Value owner_name(const Asked& asked, TopicPartition tp) {
  const core::Consumer* owner = GroupProgress{asked.view, asked.subject.group}.owner(tp);
  return owner == nullptr ? Value::none() : Value::word(owner->client_id());
}
Value owner(const Asked& asked) { return per_partition(asked, owner_name); }
Value owners(const Asked& asked) {
  std::vector<Value> list;
  for (const TopicPartition tp : read_by(asked)) list.push_back(owner_name(asked, tp));
  return Value::list(std::move(list));
}

// --- rebalances ----------------------------------------------------------------------------------------------------

Value rebalances(const Asked& asked) {
  // Those after the first formation.
  const auto& all = history(asked).rebalances;
  return Value::integer(std::max<std::int64_t>(0, static_cast<std::int64_t>(all.size()) - 1));
}
Value reason(const Asked& asked) {
  for (const Rebalance& one : history(asked).rebalances)
    if (one.led_to(*asked.subject.number)) return Value::word(std::string{reason_name(one.reason)});
  return Value::none();
}
// As much of each pause as lies between two instants.
template <class Visit>
void each_pause(const Asked& asked, Instant from, Instant to, Visit&& visit) {
  const std::vector<TopicPartition> wanted = read_by(asked);
  const auto look = [&](const std::vector<Rebalance::Pause>& pauses) {
    for (const Rebalance::Pause& pause : pauses)
      if (std::find(wanted.begin(), wanted.end(), pause.partition) != wanted.end())
        visit(std::max(Duration{}, std::min(pause.end, to) - std::max(pause.begin, from)));
  };
  if (!asked.subject.number) return look(pauses_of(asked.view, history(asked)));
  for (const Rebalance& one : history(asked).rebalances)
    if (one.led_to(*asked.subject.number)) look(pauses_of(history(asked), one, asked.view.now()));
}
Value longest_pause_within(const Asked& asked, Instant from, Instant to) {
  Duration longest{};
  each_pause(asked, from, to, [&](Duration pause) { longest = std::max(longest, pause); });
  return Value::duration(longest);
}
Value longest_pause_of_run(const Asked& asked) { return longest_pause_within(asked, kStart, asked.view.now()); }
Value paused_within(const Asked& asked, Instant from, Instant to) {
  Duration total{};
  each_pause(asked, from, to, [&](Duration pause) { total += pause; });
  return Value::duration(total);
}
Value paused_partition_seconds(const Asked& asked) { return paused_within(asked, kStart, asked.view.now()); }

constexpr Domains kReading = domain::consumers | domain::groups | domain::logs | domain::metadata;

constexpr std::string_view kGroupTypeNames[] = {"classic", "consumer"};

constexpr Name kGroupsNames[] = {
    {"delivered", "G, tp?", Measure::counter, Dimension::count, domain::consumers,
     "The number of records that poll() returned to the group's members, including redeliveries.", delivered},
    {"processed", "G, tp?", Measure::counter, Dimension::count, domain::consumers,
     "The number of records that the group's members finished processing, including reprocessed records. With "
     "`process: manual`, the records of a poll count when the next poll begins.",
     processed, nullptr, Past::none, nullptr, processings},
    {"redelivered", "G", Measure::counter, Dimension::count, domain::consumers,
     "The number of records that poll() returned again after it had returned them to a member of the group. A "
     "duplicate in the log is not a redelivery.",
     redelivered},
    {"bytes_between_racks", "G", Measure::counter, Dimension::size, domain::consumers | domain::brokers,
     "The bytes of fetch responses that the group's members received from brokers in another rack. A member without "
     "a rack counts as being in the first broker's rack.",
     bytes_between_racks},
    {"skipped", "G, tp?", Measure::final, Dimension::count, domain::consumers,
     "The number of records that the group's position has passed, and of which poll() has returned no copy. It is "
     "`missing_skipped`, plus the aborted records that a read_uncommitted member has passed. An aborted record does "
     "not count if a read_committed member has moved the position past it. With a time scope, a record counts when the "
     "position passes it.",
     judged<&DeliveryVerdict::skipped>, dates<&DeliveryVerdict::skipped>},
    {"out_of_order", "G, tp?", Measure::final, Dimension::count, domain::consumers,
     "The number of records that poll() returned after it had returned a higher offset of the same partition to the "
     "group. Redeliveries count too.",
     judged<&DeliveryVerdict::out_of_order>, dates<&DeliveryVerdict::out_of_order>},
    {"unread", "G, tp?", Measure::state, Dimension::count, kReading,
     "The number of records between the group's position and the log end offset, including records above the high "
     "watermark. Before the group has a position, the whole log counts if auto.offset.reset is earliest, and "
     "nothing otherwise. With auto.offset.reset=none, a partition that was added later counts too. It is `none` if "
     "no replica has a log.",
     lag_metric<LagKind::unread>},
    {"lag", "G, tp?", Measure::state, Dimension::count, kReading,
     "The records in the log that the group has not processed: the `unread` records, and those that "
     "poll() has returned and a member has not finished. A record that the group has processed before does not count "
     "again, so a replay shows only in `committed_lag` and `unread`. For a share group, acknowledged and archived "
     "records do not count either.",
     lag_metric<LagKind::unprocessed>, nullptr, Past::none, nullptr, processings},
    {"committed_lag", "G, tp?", Measure::state, Dimension::count, kReading,
     "The committed lag, which Kafka's tools call consumer lag: the high watermark minus the committed offset, at "
     "least 0, summed over the partitions. Partitions without a committed offset or a running leader are left out. It "
     "is `none` if that leaves no partition.",
     lag_metric<LagKind::committed>},
    {"stable_lag", "G, tp?", Measure::state, Dimension::count, kReading,
     "The same as `committed_lag`, but measured from the last stable offset.", lag_metric<LagKind::stable>},
    {"position_lag", "G, tp?", Measure::state, Dimension::count, kReading,
     "The high watermark minus the group's position, at least 0, summed over the partitions. Partitions without a "
     "position or a running leader are left out. It is `none` if that leaves no partition.",
     lag_metric<LagKind::position>},
    {"records_lag", "M, tp", Measure::state, Dimension::count, domain::consumers,
     "The consumer's records-lag metric: the high watermark in its latest fetch response minus its position, "
     "updated only when poll() takes fetched data. With read_committed it uses the last stable offset. It is `none` "
     "before the first update and if the member does not own the partition. For a topic, it is the sum over the "
     "member's partitions.",
     records_lag},
    {"current_lag", "M, tp", Measure::state, Dimension::count, domain::consumers,
     "The result of the consumer's currentLag(): the high watermark in its latest fetch response minus its current "
     "position. With read_committed it uses the last stable offset. It is `none` if the member does not know both "
     "offsets. For a topic, it is the sum over the member's partitions.",
     current_lag},
    {"committed", "G, tp", Measure::state, each_partition(Dimension::count), domain::groups | domain::metadata,
     "The group's committed offset at the group coordinator. While there is no coordinator, it is the last commit "
     "that was acknowledged to a member. It is `none` if there is no committed offset.",
     committed},
    {"position", "M, tp | G, tp", Measure::state, each_partition(Dimension::count), domain::consumers,
     "The offset of the next record that poll() will return. For a group, it is the position of the partition's "
     "owner, or of the previous owner until the new one has a position. It is `none` if there is no position.",
     position},
    {"first_offset", "M, tp", Measure::state, each_partition(Dimension::count), domain::consumers,
     "The offset of the first record that poll() returned to the member from this partition. It is `none` if there "
     "was no such record.",
     first_offset, nullptr, Past::deliveries},
    {"read", "G", Measure::state, Dimension::list, domain::consumers,
     "The values of the records that poll() returned to the group, in order of delivery. A tombstone is `none`, and "
     "preloaded records are left out.",
     read, nullptr, Past::deliveries},
    {"table", "G, word", Measure::state, Dimension::word, domain::consumers,
     "The last value that poll() returned to the group for this key. It is `none` if that record was a tombstone or "
     "the key was never delivered.",
     table, nullptr, Past::deliveries},
    {"state", "G", Measure::state, Dimension::word, domain::groups | domain::metadata,
     "The state of the group at its coordinator: Empty, Stable or Dead, in a classic group also PreparingRebalance or "
     "CompletingRebalance, and in a consumer group also Assigning or Reconciling. It is `none` if there is no "
     "coordinator or the coordinator does not know the group.",
     state, nullptr, Past::none, nullptr, nullptr, kGroupStateNames},
    {"generation", "G", Measure::state, Dimension::count, domain::groups | domain::metadata,
     "The same as `group_epoch`.", summary_number<&core::GroupSummary::epoch>},
    {"group_epoch", "G", Measure::state, Dimension::count, domain::groups | domain::metadata,
     "The group epoch at the coordinator, or the generation of a classic group. It is `none` when `state` is `none`.",
     summary_number<&core::GroupSummary::epoch>},
    {"assignment_epoch", "G", Measure::state, Dimension::count, domain::groups | domain::metadata,
     "The group epoch for which the coordinator computed the target assignment, or the generation of a classic group. "
     "It is `none` when `state` is `none`.",
     summary_number<&core::GroupSummary::assignment_epoch>},
    {"group_type", "G", Measure::state, Dimension::word, domain::groups | domain::metadata,
     "The type of the group at its coordinator: classic or consumer. It is `none` when `state` is `none`.", group_type,
     nullptr, Past::none, nullptr, nullptr, kGroupTypeNames},
    {"assignor", "G", Measure::state, Dimension::word, domain::groups | domain::metadata,
     "The name of the group's assignor, such as range or uniform. It is `none` if none is selected or `state` is "
     "`none`.",
     assignor},
    {"members", "G", Measure::state, Dimension::count, domain::groups | domain::metadata,
     "The number of members of the group at its coordinator. It is `none` when `state` is `none`.",
     summary_number<&core::GroupSummary::members>},
    {"classic_members", "G", Measure::state, Dimension::count, domain::groups | domain::metadata,
     "The number of those members that use the classic protocol. It is `none` when `state` is `none`.",
     summary_number<&core::GroupSummary::classic_members>},
    {"target_assignment", "M", Measure::state, Dimension::list, domain::consumers | domain::groups | domain::metadata,
     "The set of partitions that the coordinator wants the member to own. It is `none` while the member is not running "
     "or the coordinator does not know it.",
     target_assignment},
    {"assignment", "M", Measure::state, Dimension::list, domain::consumers,
     "The set of partitions that the member considers assigned to it. It is `none` while the member is not running.",
     assignment_of_member},
    {"assignment", "G", Measure::state, Dimension::list, domain::consumers,
     "A list with the set of assigned partitions of each running member, ordered by member number.", assignment},
    {"owner", "G, tp", Measure::state, each_partition(Dimension::word), domain::consumers,
     "The member that owns the partition, such as billing/2. If two members claim it, the one with the later "
     "generation or member epoch counts. It is `none` if no running member claims it.",
     owner},
    {"owners", "G, tp?", Measure::state, Dimension::list, domain::consumers,
     "A list with the `owner` of each partition that the group consumes, ordered by topic and partition number.",
     owners},
    {"rebalances", "G", Measure::counter, Dimension::count, domain::groups,
     "The number of rebalances that have started, not counting the one that first formed the group. Each round of a "
     "cooperative rebalance counts. In the consumer protocol, a rebalance starts when the epoch of a stable group "
     "rises, and includes all further epochs until the group is stable again.",
     rebalances},
    {"reason", "G, number", Measure::state, Dimension::word, domain::groups,
     "The trigger of the rebalance that led to this generation or group epoch: join, leave, expired, rejoin, "
     "subscription, "
     "metadata or pending_sync. It is `none` if no rebalance led to it.",
     reason, nullptr, Past::none, nullptr, nullptr, kRebalanceReasonNames},
    {"rebalance_pause", "G, tp?, number?", Measure::statistic, Dimension::duration, domain::consumers | domain::groups,
     "The longest time in which a partition was not consumed because it was revoked, or its owner was in a rebalance "
     "listener, down, frozen or unreachable. A listener also pauses the partitions that its member keeps. If the owner "
     "is removed from the group, the pause starts at about the last record that it received. No pause starts while a "
     "member still processes records of the partition. The pause ends when the partition has an owner that has left "
     "its listener, when its owner resumes, or when the run ends. A number selects the rebalance that led to that "
     "generation or group epoch.",
     longest_pause_of_run, nullptr, Past::none, longest_pause_within},
    {"paused_partition_seconds", "G", Measure::statistic, Dimension::duration, domain::consumers | domain::groups,
     "The sum of all pauses of all partitions of the group, as defined for `rebalance_pause`.",
     paused_partition_seconds, nullptr, Past::none, paused_within},
};

}  // namespace

std::span<const Name> group_names() { return kGroupsNames; }

}  // namespace kafkasim::sim
