// Members of groups, one by one, and what depends on keys and times of the records they were handed.
#include <algorithm>

#include "core/log/log.hpp"
#include "core/replication/partition.hpp"
#include "sim/run/check/rule_delivery.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/history/share_history.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/run/progress/log_records.hpp"
#include "sim/run/progress/omitted_load.hpp"
#include "sim/run/progress/progress.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/producer_driver.hpp"

namespace kafkasim::sim {
namespace {

const GroupHistory& of_group(const Asked& asked) { return *asked.view.history().group(asked.subject.group); }

const MemberHistory& of_member(const Asked& asked) {
  static const MemberHistory kNothing;
  const Host* host = asked.view.find(asked.subject.member);
  const auto& members = of_group(asked).members;
  const auto found = host == nullptr ? members.end() : members.find(host->index);
  return found == members.end() ? kNothing : found->second;
}

const core::Consumer* consumer_of(const Asked& asked) {
  const Host* host = asked.view.find(asked.subject.member);
  return host == nullptr ? nullptr : host->consumer();
}

Value member_errors(const Asked& asked) {
  std::int64_t total = 0;
  for (const auto& [code, count] : of_member(asked).errors)
    if (asked.subject.word.empty() || name(code) == asked.subject.word) total += count;
  return Value::integer(total);
}

Value member_exceptions(const Asked& asked) {
  std::int64_t total = 0;
  for (const auto& [exception, count] : of_member(asked).exceptions)
    if (asked.subject.word.empty() || exception == asked.subject.word) total += count;
  return Value::integer(total);
}

Value callbacks(const Asked& asked) {
  const MemberHistory& member = of_member(asked);
  if (asked.subject.word == "assigned") return Value::integer(member.assigned);
  return Value::integer(asked.subject.word == "revoked" ? member.revoked : member.lost);
}

// Classic groups call it a generation.
Value member_epoch(const Asked& asked) {
  const core::Consumer* consumer = consumer_of(asked);
  const bool known = consumer != nullptr && consumer->generation().known();
  return known ? Value::integer(consumer->generation().value()) : Value::none();
}

Value moved(const Asked& asked) {
  for (const Rebalance& one : of_group(asked).rebalances)
    if (one.led_to(*asked.subject.number)) return Value::integer(one.moved);
  return Value::none();
}

Value reads_from(const Asked& asked) {
  return per_partition(asked, [](const Asked& of, TopicPartition tp) {
    const core::Consumer* consumer = consumer_of(of);
    const BrokerId from = consumer == nullptr ? BrokerId{} : consumer->reads_from(tp);
    return from.known() ? Value::integer(from.value()) : Value::none();
  });
}

// The longest that `find` tells of the group's outages, or in those of its partitions.
template <class Find>
Value longest_gap(const Asked& asked, Find&& find) {
  const GroupHistory& group = of_group(asked);
  if (!asked.subject.by_partition) return Value::duration(find(group.gap));
  Duration longest{};
  for (const TopicPartition tp : partitions_of(asked))
    if (const auto found = group.gap_by_partition.find(tp); found != group.gap_by_partition.end())
      longest = std::max(longest, find(found->second));
  return Value::duration(longest);
}

Value group_gap(const Asked& asked) {
  return longest_gap(asked, [&asked](const GapMeter& gap) { return gap.longest(asked.view.now()); });
}

// Shorter ones than a second are not kept one by one.
Value group_gap_within(const Asked& asked, Instant from, Instant to) {
  return longest_gap(asked, [&](const GapMeter& gap) {
    Duration longest{};
    for (const GapMeter::Window& one : gap.windows(asked.view.now()))
      longest = std::max(longest, std::min(one.end, to) - std::max(one.begin, from));
    return longest;
  });
}

Value partition_gap_within(const Asked& asked, Instant from, Instant to) {
  Duration longest{};
  for (const auto& [tp, gap] : of_group(asked).gap_by_partition)
    for (const GapMeter::Window& window : gap.windows(asked.view.now()))
      longest = std::max(longest, std::min(window.end, to) - std::max(window.begin, from));
  return Value::duration(longest);
}

Value partition_gap(const Asked& asked) {
  Duration longest{};
  for (const auto& [tp, gap] : of_group(asked).gap_by_partition)
    longest = std::max(longest, gap.longest(asked.view.now()));
  return Value::duration(longest);
}

const GroupSpec& spec_of_group(const Asked& asked) {
  const std::vector<GroupSpec>& groups = asked.view.scenario().consumers;
  return *std::find_if(groups.begin(), groups.end(),
                       [&](const GroupSpec& group) { return group.name == asked.subject.group; });
}

// The records below the offsets at which the group started. With `Deleted`, the group started at the log start offset.
// The ledger exists only at the end. Until then, each offset counts.
template <bool Deleted>
Value before_start(const Asked& asked) {
  const GroupSpec& group = spec_of_group(asked);
  const bool from_end =
      group.share() ? group.prototype.share_group.auto_offset_reset != ShareOffsetReset::earliest
                    : !group.members.empty() && group.members.front().config.auto_offset_reset == OffsetReset::latest;
  std::int64_t records = 0;
  const auto add = [&](TopicPartition tp, std::int64_t began) {
    records += records_before_start(asked.view, group, tp, began, Deleted);
  };
  if (from_end == Deleted) return Value::integer(0);
  if (asked.verdict != nullptr) {
    const GroupLedger& ledger = asked.verdict->groups.at(group.name).ledger;
    return Value::integer(Deleted ? ledger.deleted_below_start : ledger.below_start);
  }
  if (const ShareGroupHistory* share = asked.view.share_history(group.name))
    for (const auto& [tp, partition] : share->partitions) add(tp, partition.began);
  else
    for (const auto& [tp, began] : of_group(asked).began) add(tp, began);
  return Value::integer(records);
}

Value aborted_skipped(const Asked& asked) {
  const GroupHistory& group = of_group(asked);
  std::int64_t records = 0;
  if (!asked.view.history().has_transactions()) return Value::integer(0);
  for (const auto& [tp, began] : group.began)
    if (const core::Log* log = authoritative_log(asked.view, tp)) {
      const std::int64_t end = log->log_end().value(), from = std::clamp(began, log->log_start().value(), end);
      const IntervalSet visible = group.visible_offsets(asked.view.history().partition(tp), tp, from, end);
      records += records_in(*log, from, end, false) - records_at(*log, visible, from, end, !group.has_read_uncommitted);
    }
  return Value::integer(records);
}

Value member_delivered(const Asked& asked) { return Value::integer(of_member(asked).delivered); }

Value member_gap_within(const Asked& asked, Instant from, Instant to) {
  const Host* host = asked.view.find(asked.subject.member);
  Duration longest{};
  Instant previous = kNever;
  for (const Delivery& one : of_group(asked).deliveries) {
    if (host == nullptr || one.member != host->index) continue;
    if (previous != kNever) longest = std::max(longest, std::min(one.at, to) - std::max(previous, from));
    previous = one.at;
  }
  if (previous == kNever) return Value::none();
  return Value::duration(std::max(longest, std::min(asked.view.now(), to) - std::max(previous, from)));
}

Value member_gap(const Asked& asked) { return member_gap_within(asked, kStart, asked.view.now()); }

Value group_throughput(const Asked& asked) {
  const GroupHistory& group = of_group(asked);
  const GroupId id = asked.view.group(asked.subject.group);
  return per_second(group.delivered + omitted_records(asked.view, id), group.reads_since,
                    std::max(group.last_delivery, last_omitted(asked.view, id)));
}

Value group_throughput_within(const Asked& asked, Instant from, Instant to) {
  std::int64_t records = 0;
  for (const Delivery& one : of_group(asked).deliveries)
    if (one.at >= from && one.at <= to) records += one.count;
  return per_second(records, std::max(from, of_group(asked).reads_since), to);
}

// --- by time --------------------------------------------------------------------------------------------------------

// The batch with the first record from `from` on and below `to`; markers of transactions are none.
const Batch* first_record(const core::Log& log, Offset from, Offset to) {
  if (from >= to) return nullptr;
  auto at = std::lower_bound(log.batches().begin(), log.batches().end(), from,
                             [](const Batch& one, Offset offset) { return one.next_offset() <= offset; });
  while (at != log.batches().end() && (at->kind == Batch::Kind::control || at->record_count == 0)) ++at;
  return at == log.batches().end() || at->base_offset >= to ? nullptr : &*at;
}

// How old the first record is that a client can see and the group has not committed.
Value committed_time_lag(const Asked& asked) {
  const GroupProgress progress{asked.view, asked.subject.group};
  std::optional<Duration> longest;
  for (const TopicPartition tp : asked.subject.by_partition ? partitions_of(asked) : progress.partitions()) {
    const core::Partition* leader = asked.view.leader_replica(tp);
    const Offset committed = progress.committed(tp);
    if (leader == nullptr || !committed.known()) continue;
    Duration age{};
    const Offset first = std::max(committed, leader->log().log_start());
    if (const Batch* batch = first_record(leader->log(), first, leader->high_watermark()))
      age = asked.view.now() -
            batch->timestamp(static_cast<std::int32_t>(std::max<std::int64_t>(0, first - batch->base_offset)));
    longest = std::max(longest.value_or(Duration{}), age);
  }
  return longest ? Value::duration(*longest) : Value::none();
}

// --- by key ---------------------------------------------------------------------------------------------------------

// Calls visit(when, delivered after a later one of its producer) for each record in the order in which they were handed
// out; `by_key`: only records with a key, among those of their key.
template <class Visit>
void each_delivered(const Asked& asked, bool by_key, Visit&& visit) {
  std::map<std::pair<HostIndex, std::string>, std::int64_t> latest;
  for (const Delivery& one : of_group(asked).deliveries) {
    const Payload* payload = asked.view.history().payload(one.payload);
    const auto producer = asked.view.history().producer_of(one.payload);
    if (payload == nullptr || !producer) continue;
    for (std::int32_t i = 0; i < one.count; ++i) {
      const std::int64_t index = History::record(*payload, one.skip + i).first;
      const std::optional<std::string> key =
          by_key ? key_of(asked.view.producer_driver(*producer), index) : std::string{};
      if (!key) continue;
      std::int64_t& last = latest.try_emplace({*producer, *key}, index).first->second;
      visit(one.at, index < last);
      last = std::max(last, index);
    }
  }
}

Value out_of_order(const Asked& asked) {
  std::int64_t total = 0;
  each_delivered(asked, asked.subject.word == "key", [&](Instant, bool inverted) { total += inverted ? 1 : 0; });
  return Value::integer(total);
}

void out_of_order_dates(const Asked& asked, std::map<Instant, std::int64_t>& out) {
  each_delivered(asked, asked.subject.word == "key", [&](Instant at, bool inverted) {
    if (inverted) ++out[at];
  });
}

constexpr Name kMembersNames[] = {
    {"errors", "M, error?", Measure::counter, Dimension::count, domain::consumers,
     "The number of error codes in responses to the member. Each code counts once per response.", member_errors},
    {"exceptions", "M, exception?", Measure::counter, Dimension::count, domain::consumers,
     "The number of exceptions that poll() and other consumer calls threw in the member.", member_exceptions},
    {"callbacks", "M, callback", Measure::counter, Dimension::count, domain::consumers,
     "The number of calls of one method of the member's rebalance listener: onPartitionsAssigned (assigned), "
     "onPartitionsRevoked (revoked) or onPartitionsLost (lost).",
     callbacks},
    {"member_epoch", "M", Measure::state, Dimension::count, domain::consumers,
     "The member epoch that the member holds, or its generation in the classic protocol. It is `none` while the member "
     "has neither or is not running.",
     member_epoch},
    {"moved", "G, number", Measure::state, Dimension::count, domain::consumers | domain::groups,
     "The number of partitions that were assigned to a different member than before in the rebalance that led to "
     "this generation or group epoch. It is `none` if no rebalance led to it.",
     moved},
    {"reads_from", "M, tp", Measure::state, each_partition(Dimension::broker), domain::consumers,
     "The broker from which the member fetches the partition: its preferred read replica, or else the leader. It is "
     "`none` if the member does not own the partition or knows no leader.",
     reads_from},
    {"gap", "G, tp?", Measure::statistic, Dimension::duration, domain::consumers,
     "The longest time in which poll() returned no record to the group although the leader's log had records beyond "
     "the group's position. With a time scope, gaps shorter than 1 s are ignored.",
     group_gap, nullptr, Past::none, group_gap_within},
    {"partition_gap", "G", Measure::statistic, Dimension::duration, domain::consumers,
     "The longest `gap` of one of the group's partitions, in any topic.", partition_gap, nullptr, Past::none,
     partition_gap_within},
    {"before_start", "G", Measure::state, Dimension::count, domain::consumers,
     "The number of records that were written before the group started at the end of the log, as with "
     "auto.offset.reset=latest. Aborted records do not count under read_committed.",
     before_start<false>},
    {"deleted_before_start", "G", Measure::state, Dimension::count, domain::consumers,
     "The number of records that were deleted before the group started at the earliest offset.", before_start<true>},
    {"aborted_skipped", "G", Measure::state, Dimension::count, domain::consumers,
     "The number of records of aborted transactions that the log has from the group's start offset on, and that the "
     "group never receives because the member that reads them uses read_committed.",
     aborted_skipped},
    {"gap", "M", Measure::statistic, Dimension::duration, domain::consumers,
     "The longest time after the member's first record in which poll() returned no record to it, whether or not "
     "records were available. It is `none` before the first record.",
     member_gap, nullptr, Past::deliveries, member_gap_within},
    {"delivered", "M", Measure::counter, Dimension::count, domain::consumers,
     "The number of records that poll() returned to the member, including redeliveries.", member_delivered},
    {"throughput", "G", Measure::statistic, Dimension::rate, domain::consumers,
     "The number of records that poll() returned per second, from the group's first assignment to its last delivery.",
     group_throughput, nullptr, Past::polls, group_throughput_within},
    {"committed_time_lag", "G, tp?", Measure::state, Dimension::duration,
     domain::consumers | domain::groups | domain::logs | domain::metadata,
     "The committed lag as a time: the age, by its timestamp, of the first record between the committed offset and "
     "the high watermark. The value is the maximum over the partitions, and 0 s without lag. It is `none` if no "
     "partition has a running leader and a committed offset.",
     committed_time_lag, nullptr, Past::none, nullptr, ages},
    {"out_of_order", "G, key", Measure::final, Dimension::count, domain::consumers,
     "The number of records that poll() returned after a record with the same key that the same producer sent "
     "later. Redeliveries count too.",
     out_of_order, out_of_order_dates, Past::deliveries},
    {"out_of_order", "G, producer", Measure::final, Dimension::count, domain::consumers,
     "The number of records that poll() returned after any record that the same producer sent later, across topics, "
     "partitions and keys. Redeliveries count too.",
     out_of_order, out_of_order_dates, Past::deliveries},
};

}  // namespace

std::span<const Name> member_names() { return kMembersNames; }

}  // namespace kafkasim::sim
