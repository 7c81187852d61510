// Partitions, replicas, brokers and the controller.
#include <algorithm>

#include "core/log/log.hpp"
#include "core/replication/partition.hpp"
#include "sim/run/check/divergence.hpp"
#include "sim/run/history/controller_history.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/run/world/compacted_logs.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/producer_driver.hpp"
#include "sim/run/world/timeline.hpp"

namespace kafkasim::sim {
namespace {

Value brokers(const std::vector<BrokerId>& ids, bool ordered) {
  std::vector<Value> list;
  for (const BrokerId id : ids) list.push_back(Value::integer(id.value()));
  return ordered ? Value::list(std::move(list)) : Value::set(std::move(list));
}

const PartitionRegistration* at(const Asked& asked, TopicPartition tp) { return asked.view.metadata().partition(tp); }

template <Value (*one)(const PartitionRegistration&)>
Value registered(const Asked& asked) {
  return per_partition(asked, [](const Asked& of, TopicPartition tp) {
    const PartitionRegistration* registration = at(of, tp);
    return registration == nullptr ? Value::none() : one(*registration);
  });
}

Value leader_of(const PartitionRegistration& of) {
  return of.leader.known() ? Value::integer(of.leader.value()) : Value::none();
}
Value epoch_of(const PartitionRegistration& of) { return Value::integer(of.leader_epoch.value()); }
Value partition_epoch_of(const PartitionRegistration& of) { return Value::integer(of.partition_epoch.value()); }
Value isr_of(const PartitionRegistration& of) { return brokers(of.isr, false); }
Value elr_of(const PartitionRegistration& of) { return brokers(of.elr, false); }
Value replica_list(const PartitionRegistration& of) { return brokers(of.replicas, true); }
Value adding_of(const PartitionRegistration& of) { return brokers(of.adding, false); }
Value removing_of(const PartitionRegistration& of) { return brokers(of.removing, false); }
Value last_known_of(const PartitionRegistration& of) {
  return of.last_known_elr.empty() ? Value::none() : Value::integer(of.last_known_elr.front().value());
}

// The replica asked about: on the named broker, else the leader's.
const core::Log* log_of(const Asked& asked, TopicPartition tp) {
  if (asked.subject.broker >= 0) return asked.view.log(tp, BrokerId{asked.subject.broker});
  const core::Partition* leader = asked.view.leader_replica(tp);
  return leader == nullptr ? nullptr : &leader->log();
}
const core::Partition* replica_of(const Asked& asked, TopicPartition tp) {
  return asked.subject.broker >= 0 ? asked.view.replica(tp, BrokerId{asked.subject.broker})
                                   : asked.view.leader_replica(tp);
}

template <Value (*one)(const Asked&, const core::Log&)>
Value of_log(const Asked& asked) {
  return per_partition(asked, [](const Asked& of, TopicPartition tp) {
    const core::Log* log = log_of(of, tp);
    return log == nullptr ? Value::none() : one(of, *log);
  });
}
// Numbers of a whole topic are summed only by those who ask for a sum; states are listed.
Value log_end(const Asked&, const core::Log& log) { return Value::integer(log.log_end().value()); }
Value log_start(const Asked&, const core::Log& log) { return Value::integer(log.log_start().value()); }
Value epochs(const Asked&, const core::Log& log) {
  std::vector<Value> list;
  for (const auto& entry : log.epochs().entries())
    list.push_back(Value::list({Value::integer(entry.epoch.value()), Value::integer(entry.start.value())}));
  return Value::list(std::move(list));
}
Value batches(const Asked&, const core::Log& log) {
  std::vector<Value> list;
  for (const Batch& batch : log.batches())
    append_item(list, Value::list({Value::integer(batch.base_offset.value()),
                                   Value::integer(batch.last_offset().value()), Value::integer(batch.record_count)}));
  return Value::list(std::move(list));
}
template <class Use>
void each_record(const Batch& batch, Use&& use) {
  for (const OffsetRun& run : batch.runs())
    for (std::int32_t delta = run.first; delta < run.end(); ++delta) use(delta);
}
Value values(const Asked& asked, const core::Log& log) {
  std::vector<Value> list;
  const History& history = asked.view.history();
  for (const Batch& batch : log.batches()) {
    if (batch.kind == Batch::Kind::control) continue;  // a marker has no value
    const Payload* payload = history.payload(batch.payload);
    const auto host = history.producer_of(batch.payload);
    each_record(batch, [&](std::int32_t delta) {
      const bool known = payload != nullptr && host;
      append_item(list, known ? value_of(asked.view, *host, History::record(*payload, delta).first) : Value::none());
    });
  }
  return Value::list(std::move(list));
}
Value offsets(const Asked&, const core::Log& log) {
  std::vector<Value> list;
  for (const Batch& batch : log.batches())
    each_record(batch,
                [&](std::int32_t delta) { append_item(list, Value::integer((batch.base_offset + delta).value())); });
  return Value::list(std::move(list));
}

Value segment_count(const Asked&, const core::Log& log) {
  std::vector<Value> list;
  const auto& all = log.segments();
  for (std::size_t i = 0; i < all.size(); ++i) {
    const std::int64_t end = i + 1 < all.size() ? all[i + 1].position : log.end_position();
    append_item(list, Value::list({Value::integer(all[i].base.value()), Value::integer(end - all[i].position)}));
  }
  return Value::list(std::move(list));
}
Value size(const Asked&, const core::Log& log) { return Value::integer(log.size_bytes()); }

// A replica as its broker keeps it, running or not; null when it has none.
const core::StoredReplica* stored_on(const Asked& asked, BrokerId id, TopicPartition tp) {
  const Host* host = asked.view.broker_host(id);
  const core::Broker* broker = host == nullptr ? nullptr : host->broker();
  const core::LogDir* disk = broker != nullptr                  ? &broker->disk()
                             : host != nullptr && host->log_dir ? &*host->log_dir
                                                                : nullptr;
  if (disk == nullptr) return nullptr;
  const auto found = disk->replicas.find(tp);
  return found == disk->replicas.end() ? nullptr : &found->second;
}

Value dir(const Asked& asked) {
  return per_partition(asked, [](const Asked& of, TopicPartition tp) {
    const core::StoredReplica* stored = stored_on(of, BrokerId{of.subject.broker}, tp);
    return stored == nullptr ? Value::none() : Value::integer(stored->dir + 1);
  });
}

Value first_dirty(const Asked& asked) {
  return per_partition(asked, [](const Asked& of, TopicPartition tp) {
    const core::Log* log = log_of(of, tp);
    const core::Partition* leader = of.view.leader_replica(tp);
    const BrokerId id = of.subject.broker >= 0 ? BrokerId{of.subject.broker}
                        : leader != nullptr    ? leader->self()
                                               : BrokerId{};
    const core::StoredReplica* stored = stored_on(of, id, tp);
    if (log == nullptr || stored == nullptr) return Value::none();
    return Value::integer(std::max(stored->cleaned, log->log_start()).value());
  });
}

Value high_watermark(const Asked& asked) {
  return per_partition(asked, [](const Asked& of, TopicPartition tp) {
    const core::Partition* replica = replica_of(of, tp);
    return replica == nullptr ? Value::none() : Value::integer(replica->high_watermark().value());
  });
}

Value last_stable_offset(const Asked& asked) {
  return per_partition(asked, [](const Asked& of, TopicPartition tp) {
    const core::Partition* leader = of.view.leader_replica(tp);
    return leader == nullptr ? Value::none() : Value::integer(leader->last_stable_offset().value());
  });
}
Value open_transactions(const Asked&, const core::Log& log) {
  return Value::integer(static_cast<std::int64_t>(log.producers().open().size()));
}

// Batches that a log has forgotten were the same everywhere (sim/run/simulation/history_gc.hpp); each replica deletes
// files by itself.
bool same(const core::Log& a, const core::Log& b) {
  if (a.log_end() != b.log_end() || a.log_start() != b.log_start()) return false;
  if (a.config().compacts) return first_conflict(a, b, a.log_start()).first == nullptr;
  const Offset held = std::max(a.first_held(), b.first_held());
  const Offset start = a.log_start();
  const auto from = [&](const core::Log& log) {
    return std::find_if(log.batches().begin(), log.batches().end(),
                        [&](const Batch& batch) { return batch.base_offset >= held && batch.next_offset() > start; });
  };
  return std::equal(from(a), a.batches().end(), from(b), b.batches().end(), core::same_batch);
}
Value identical(const Asked& asked) {
  for (const TopicPartition tp : partitions_of(asked)) {
    const PartitionRegistration* registration = at(asked, tp);
    if (registration == nullptr) return Value::none();  // not there yet
    const core::Log* first = nullptr;
    for (const BrokerId replica : registration->replicas) {
      const core::Log* log = asked.view.log(tp, replica);
      if (log == nullptr || (first != nullptr && !same(*first, *log))) return Value::boolean(false);
      first = log;
    }
  }
  return Value::boolean(true);
}
Value differing(const Asked& asked) {
  std::vector<Value> list;
  for (const TopicPartition tp : partitions_of(asked)) {
    std::vector<const core::Log*> logs;
    std::int64_t end = 0;
    if (at(asked, tp) == nullptr) continue;  // not there yet
    for (const BrokerId replica : at(asked, tp)->replicas)
      if (const core::Log* log = asked.view.log(tp, replica)) {
        logs.push_back(log);
        end = std::max(end, log->log_end().value());
      }
    for (std::int64_t o = 0; o < end; ++o) {
      const auto batch = [o](const core::Log* log) {
        return Offset{o} < log->log_end() && log->first_held() <= Offset{o} ? log->batch_at(Offset{o}) : nullptr;
      };
      for (const core::Log* log : logs) {
        const Batch* a = batch(logs.front());
        const Batch* b = batch(log);
        // What one cleaner has taken and another one not yet is no difference.
        const bool differ = log->config().compacts ? a != nullptr && b != nullptr && !same_origin(*a, *b)
                                                   : (a == nullptr) != (b == nullptr) || (a != nullptr && !(*a == *b));
        if (differ) {
          append_item(list, Value::integer(o));
          break;
        }
      }
    }
  }
  return Value::list(std::move(list));
}
Value diverged(const Asked& asked) {
  std::int64_t total = 0;
  for (const TopicPartition tp : partitions_of(asked)) total += diverged_offsets(divergences(asked.view, tp));
  return Value::integer(total);
}
Value truncations_in(const Asked& asked, TopicPartition tp) {
  std::vector<Value> list;
  const Host* host = asked.view.broker_host(BrokerId{asked.subject.broker});
  const PartitionHistory& history = asked.view.history().partition(tp);
  if (const auto found = host == nullptr ? history.truncations.end() : history.truncations.find(host->index);
      found != history.truncations.end())
    for (const Offset end : found->second) list.push_back(Value::integer(end.value()));
  return Value::list(std::move(list));
}
Value truncations(const Asked& asked) { return per_partition(asked, truncations_in); }

// --- true or false of a partition, or how many ---------------------------------------------------------------------

bool lacks_replicas(const Asked&, const PartitionRegistration& of, TopicPartition) { return of.is_under_replicated(); }
bool is_offline(const Asked&, const PartitionRegistration& of, TopicPartition) { return !of.leader.known(); }
bool is_under_min_isr(const Asked& asked, const PartitionRegistration& of, TopicPartition tp) {
  return static_cast<std::int32_t>(of.isr.size()) < asked.view.metadata().effective_min_isr(tp.topic);
}
template <bool (*test)(const Asked&, const PartitionRegistration&, TopicPartition),
          std::int64_t PartitionCounts::*total>
Value flag(const Asked& asked) {
  if (!asked.subject.topic.empty())
    return per_partition(asked, [](const Asked& of, TopicPartition tp) {
      const PartitionRegistration* registration = at(of, tp);
      return registration == nullptr ? Value::none() : Value::boolean(test(of, *registration, tp));
    });
  return Value::integer(asked.view.partition_counts().*total);
}

template <std::int64_t PartitionHistory::* member>
Value cluster_count(const Asked& asked) {
  std::int64_t total = 0;
  for (const TopicPartition tp : partitions_of(asked)) total += asked.view.history().partition(tp).*member;
  return Value::integer(total);
}
Value elections(const Asked& asked) {
  return Value::integer(cluster_count<&PartitionHistory::elections_clean>(asked).number +
                        cluster_count<&PartitionHistory::elections_unclean>(asked).number);
}

// Times of a whole topic are a maximum. `end`: where the part that is asked for ends.
template <Instant (*end)(const DeadTime&)>
Value dead_within(const Asked& asked, Instant from, Instant to) {
  Duration longest{};
  for (const TopicPartition tp : partitions_of(asked)) {
    Duration total{};
    for (const DeadTime& one : asked.view.history().partition(tp).dead)
      total += std::max(Duration{}, std::min(end(one), to) - std::max(one.begin, from));
    longest = std::max(longest, total);
  }
  return Value::duration(longest);
}
template <Instant (*end)(const DeadTime&)>
Value dead_time(const Asked& asked) {
  return dead_within<end>(asked, kStart, asked.view.now());
}
Instant whole(const DeadTime& of) { return of.end; }
Instant unnoticed(const DeadTime& of) { return std::min(of.noticed, of.end); }

// --- brokers and controller ----------------------------------------------------------------------------------------

Value fenced(const Asked& asked) {
  const BrokerRegistration* of = asked.view.metadata().broker(BrokerId{asked.subject.broker});
  return Value::boolean(of == nullptr || of->fenced);
}
Value registered_broker(const Asked& asked) {
  const BrokerRegistration* broker = asked.view.metadata().broker(BrokerId{asked.subject.broker});
  return Value::boolean(broker != nullptr && !(broker->fenced && asked.view.scenario().cluster.zookeeper > 0));
}
Value leads(const Asked& asked) {
  std::int64_t count = 0;
  for (const auto& [tp, registration] : asked.view.metadata().partitions)
    if (registration.leader == BrokerId{asked.subject.broker}) ++count;
  return Value::integer(count);
}
Value controller(const Asked& asked) {
  const BrokerId active = asked.view.active_controller();
  return active.known() ? Value::integer(active.value()) : Value::none();
}
Value controller_ready(const Asked& asked) {
  const BrokerId active = asked.view.active_controller();
  if (!active.known()) return Value::boolean(false);
  const core::Broker* broker = asked.view.broker(active);
  const auto status = broker == nullptr ? std::nullopt : broker->zookeeper_status();
  return Value::boolean(!status || status->role == core::ZooKeeperStatus::Role::controller);
}
Value controller_epoch(const Asked& asked) {
  const std::vector<ControllerTerm>& terms = asked.view.controllers().terms();
  return terms.empty() ? Value::none() : Value::integer(terms.back().epoch);
}

Value held(const Asked& asked) {
  return Value::integer(asked.view.timeline().entries[static_cast<std::size_t>(*asked.subject.number)].caught);
}

Value controller_changes(const Asked& asked) {
  return Value::integer(std::max<std::int64_t>(std::ssize(asked.view.controllers().terms()) - 1, 0));
}

Value recovering_of(const PartitionRegistration& of) { return Value::boolean(of.recovering); }

// What ListOffsets answers a client.
Value offset_at(const Asked& asked) {
  return per_partition(asked, [](const Asked& of, TopicPartition tp) {
    const core::Partition* leader = of.view.leader_replica(tp);
    if (leader == nullptr) return Value::none();
    const auto answer = leader->list_offset({tp, LeaderEpoch{}, OffsetSpec::timestamp, of.subject.instant}, false);
    return answer.offset.known() ? Value::integer(answer.offset.value()) : Value::none();
  });
}

constexpr Domains kTruth = domain::metadata;
constexpr Domains kLogs = domain::logs | domain::metadata | domain::hosts;

constexpr Name kClusterNames[] = {
    {"leader", "tp", Measure::state, each_partition(Dimension::broker), kTruth,
     "The leader of the partition according to the controller. It is `none` while the partition is offline.",
     registered<leader_of>},
    {"leader_epoch", "tp", Measure::state, each_partition(Dimension::count), kTruth,
     "The leader epoch of the partition according to the controller.", registered<epoch_of>},
    {"partition_epoch", "tp", Measure::state, each_partition(Dimension::count), kTruth,
     "The partition epoch according to the controller.", registered<partition_epoch_of>},
    {"isr", "tp", Measure::state, each_partition(Dimension::list), kTruth,
     "The set of in-sync replicas (ISR) according to the controller.", registered<isr_of>},
    {"elr", "tp", Measure::state, each_partition(Dimension::list), kTruth,
     "The set of eligible leader replicas (ELR) according to the controller.", registered<elr_of>},
    {"last_known_leader", "tp", Measure::state, each_partition(Dimension::broker), kTruth,
     "The last known leader, which the controller records when a partition goes offline and ELR is enabled. It is "
     "`none` if no such leader is recorded.",
     registered<last_known_of>},
    {"replicas", "tp", Measure::state, each_partition(Dimension::list), kTruth,
     "The list of assigned replicas, with the preferred leader first.", registered<replica_list>},
    {"adding", "tp", Measure::state, each_partition(Dimension::list), kTruth,
     "The replicas that a reassignment in progress adds.", registered<adding_of>},
    {"removing", "tp", Measure::state, each_partition(Dimension::list), kTruth,
     "The replicas that a reassignment in progress removes when it completes.", registered<removing_of>},
    {"high_watermark", "tp | replica", Measure::state, each_partition(Dimension::count), kLogs,
     "The high watermark of the leader, or of the named replica. It is `none` if there is no leader to ask or the "
     "broker is down.",
     high_watermark},
    {"last_stable_offset", "tp", Measure::state, each_partition(Dimension::count), kLogs,
     "The leader's last stable offset: the first offset of the oldest open transaction, or else the high watermark. It "
     "is `none` without a running leader.",
     last_stable_offset},
    {"open_transactions", "tp", Measure::state, each_partition(Dimension::count), kLogs,
     "The number of transactions that have records but no commit or abort marker in the leader's log. It is `none` "
     "without a running leader.",
     of_log<open_transactions>},
    {"log_end", "tp | replica", Measure::state, each_partition(Dimension::count), kLogs,
     "The log end offset of the leader, or of the named replica.", of_log<log_end>},
    {"log_start", "tp | replica", Measure::state, each_partition(Dimension::count), kLogs,
     "The log start offset of the leader, or of the named replica.", of_log<log_start>},
    {"epochs", "tp | replica", Measure::state, each_partition(Dimension::list), kLogs,
     "The leader epoch cache of the leader, or of the named replica, as a list of `[epoch, start offset]`.",
     of_log<epochs>},
    {"batches", "tp | replica", Measure::state, each_partition(Dimension::list), kLogs,
     "The record batches in the log of the leader, or of the named replica, as a list of `[base offset, last "
     "offset, record count]`.",
     of_log<batches>, nullptr, Past::records},
    {"values", "tp | replica", Measure::state, each_partition(Dimension::list), kLogs,
     "The record values in the log of the leader, or of the named replica, in offset order. Tombstones and "
     "preloaded records are `none`, and transaction markers are left out.",
     of_log<values>, nullptr, Past::records},
    {"offsets", "tp | replica", Measure::state, each_partition(Dimension::list), kLogs,
     "The offsets in the log of the leader, or of the named replica, including those of transaction markers.",
     of_log<offsets>, nullptr, Past::records},
    {"offset_at", "tp, time", Measure::state, each_partition(Dimension::count), kLogs,
     "The offset of the first record whose timestamp is at or after the given time, as ListOffsets returns it. It "
     "is `none` if there is no such record or no running leader.",
     offset_at, nullptr, Past::records},
    {"segments", "tp | replica", Measure::state, each_partition(Dimension::list), kLogs,
     "The log segments of the leader, or of the named replica, as a list of `[base offset, bytes]`.",
     of_log<segment_count>},
    {"size", "tp | replica", Measure::state, each_partition(Dimension::size), kLogs,
     "The total size of the log segments of the leader, or of the named replica, without indexes.", of_log<size>},
    {"dir", "replica", Measure::state, each_partition(Dimension::count), kLogs,
     "The number of the log directory that holds the replica, counted from 1. It is `none` if the broker has no "
     "such replica.",
     dir},
    {"first_dirty", "tp | replica", Measure::state, each_partition(Dimension::count), kLogs,
     "The first dirty offset of the leader, or of the named replica: the offset up to which the log has been "
     "compacted. It is the log start offset before the first compaction.",
     first_dirty},
    {"identical", "tp", Measure::state, Dimension::flag, kLogs,
     "True if all replicas have the same log start offset, log end offset and batches. In a compacted topic, "
     "records that only some replicas have removed are not a difference. For a topic, all partitions must match.",
     identical},
    {"differing", "tp", Measure::state, Dimension::list, kLogs,
     "The list of offsets at which the logs of the replicas differ, including offsets that only some replicas have. "
     "In a compacted topic, only conflicting batches count.",
     differing, nullptr, Past::records},
    {"diverged", "tp?", Measure::state, Dimension::count, kLogs,
     "The number of offsets below the high watermark at which an in-sync replica has another record than the leader. "
     "A follower that has stopped fetching because of such a record also counts. A partition without a running "
     "leader counts as 0.",
     diverged},
    {"truncations", "replica", Measure::state, each_partition(Dimension::list), domain::logs,
     "The list of offsets to which the replica has truncated its log, oldest truncation first.", truncations},
    {"under_replicated", "tp?", Measure::state, each_partition(Dimension::flag), kTruth,
     "True if the ISR is smaller than the replication factor, which omits the replicas that a reassignment adds. "
     "Without an argument, it is the number of such partitions, including those of internal topics.",
     flag<lacks_replicas, &PartitionCounts::under_replicated>},
    {"under_min_isr", "tp?", Measure::state, each_partition(Dimension::flag), kTruth,
     "True if the ISR is smaller than min.insync.replicas, capped at the replication factor. Without an argument, "
     "it is the number of such partitions, including those of internal topics.",
     flag<is_under_min_isr, &PartitionCounts::under_min_isr>},
    {"offline", "tp?", Measure::state, each_partition(Dimension::flag), kTruth,
     "True if the partition has no leader according to the controller. Without an argument, it is the number of "
     "such partitions, including those of internal topics.",
     flag<is_offline, &PartitionCounts::offline>},
    {"dead", "tp", Measure::statistic, Dimension::duration, kTruth | domain::hosts | domain::brokers,
     "The total time in which no running, unfrozen broker acted as leader of the partition, whether or not the "
     "controller knew it. A leader that is only unreachable still counts as running.",
     dead_time<whole>, nullptr, Past::none, dead_within<whole>},
    {"unnoticed", "tp", Measure::statistic, Dimension::duration, kTruth | domain::hosts | domain::brokers,
     "The part of `dead` in which the controller still listed the failed broker as leader: the failure detection "
     "time.",
     dead_time<unnoticed>, nullptr, Past::none, dead_within<unnoticed>},
    {"recovering", "tp", Measure::state, each_partition(Dimension::flag), kTruth,
     "True if the leader was elected uncleanly and has not yet reported to the controller that it has recovered.",
     registered<recovering_of>},
    {"elections", "tp?", Measure::counter, Dimension::count, kTruth,
     "The number of leader elections, clean and unclean. An election is a change that leaves the partition with a "
     "leader and a higher leader epoch.",
     elections},
    {"unclean_elections", "tp?", Measure::counter, Dimension::count, kTruth,
     "The number of elections in which the new leader was in neither the ISR nor the ELR.",
     cluster_count<&PartitionHistory::elections_unclean>},
    {"isr_shrinks", "tp?", Measure::counter, Dimension::count, kTruth,
     "The number of ISR changes that removed at least one replica.", cluster_count<&PartitionHistory::isr_shrinks>},
    {"isr_expands", "tp?", Measure::counter, Dimension::count, kTruth,
     "The number of ISR changes that added at least one replica.", cluster_count<&PartitionHistory::isr_expands>},
    {"fenced", "broker", Measure::state, Dimension::flag, kTruth,
     "True if the controller has fenced the broker or the broker is not registered.", fenced},
    {"registered", "broker", Measure::state, Dimension::flag, kTruth,
     "True if the controller has a registration for the broker, fenced or not. In ZooKeeper mode, the "
     "registration ends with the broker's session.",
     registered_broker},
    {"leads", "broker", Measure::state, Dimension::count, kTruth,
     "The number of partitions that the broker leads according to the controller, including those of internal "
     "topics.",
     leads},
    {"held", "hold", Measure::counter, Dimension::count, domain::timeline,
     "The number of messages that the `hold` or `drop` entry with this id has held back or discarded so far.", held},
    {"controller_changes", "", Measure::counter, Dimension::count, kTruth | domain::hosts,
     "The number of times that a controller has become active after time 0. It includes the restart of a single "
     "controller and the re-election of the same one.",
     controller_changes},
    {"controller", "", Measure::state, Dimension::broker, kTruth | domain::hosts,
     "The node id of the active controller. It is `none` while no controller is active. A frozen or isolated "
     "controller counts until it resigns or another one is active.",
     controller},
    {"controller_ready", "", Measure::state, Dimension::flag, kTruth | domain::hosts | domain::brokers,
     "True if a controller is active and has loaded the metadata.", controller_ready},
    {"controller_epoch", "", Measure::state, Dimension::count, kTruth | domain::hosts,
     "The epoch of the controller that is active or was active last. It is 1 at the start, and always with a single "
     "KRaft controller.",
     controller_epoch},
};

}  // namespace

std::span<const Name> cluster_names() { return kClusterNames; }

}  // namespace kafkasim::sim
