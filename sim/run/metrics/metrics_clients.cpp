// Clients: errors, batches, latencies, gaps, beliefs.
#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "sim/run/check/outages.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/history/latency_split.hpp"
#include "sim/run/history/single_copies.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/run/progress/omitted_load.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/producer_driver.hpp"

namespace kafkasim::sim {
namespace {

// As a catch clause of Java's takes it: a BufferExhaustedException is a TimeoutException, too.
bool catches(std::string_view wanted, std::string_view thrown) {
  return wanted.empty() || wanted == thrown ||
         (thrown == exception_name(ErrorCode::BUFFER_EXHAUSTED) &&
          wanted == exception_name(ErrorCode::REQUEST_TIMED_OUT));
}

std::int64_t count_errors(const std::map<ErrorCode, std::int64_t>& errors, const std::string& wanted,
                          bool as_exception) {
  std::int64_t total = 0;
  for (const auto& [code, count] : errors)
    if (librdkafka_name(code) == wanted ||
        (as_exception ? catches(wanted, exception_name(code)) : wanted.empty() || name(code) == wanted))
      total += count;
  return total;
}

Value producer_errors(const Asked& asked) {
  std::int64_t total = 0;
  for (const HostIndex host : producers_of(asked))
    total += count_errors(asked.view.history().producer(host)->errors, asked.subject.word, false);
  return Value::integer(total);
}
Value group_errors(const Asked& asked) {
  return Value::integer(
      count_errors(asked.view.history().group(asked.subject.group)->errors, asked.subject.word, false));
}
Value producer_exceptions(const Asked& asked) {
  std::int64_t total = 0;
  for (const HostIndex host : producers_of(asked))
    total += count_errors(asked.view.history().producer(host)->exceptions, asked.subject.word, true);
  return Value::integer(total);
}
Value group_exceptions(const Asked& asked) {
  std::int64_t total = 0;
  for (const auto& [name, count] : asked.view.history().group(asked.subject.group)->exceptions)
    if (catches(asked.subject.word, name)) total += count;
  return Value::integer(total);
}
Value broker_errors(const Asked& asked) {
  const auto& rejected = asked.view.history().rejected_registrations();
  std::int64_t total = 0;
  if (const auto errors = rejected.find(static_cast<HostIndex>(asked.subject.broker)); errors != rejected.end())
    for (const auto& [error, count] : errors->second)
      if (asked.subject.word.empty() || name(error) == asked.subject.word) total += count;
  return Value::integer(total);
}

template <std::int64_t ProducerHistory::*member>
Value total(const Asked& asked) {
  std::int64_t sum = 0;
  for (const HostIndex host : producers_of(asked)) sum += asked.view.history().producer(host)->*member;
  return Value::integer(sum);
}

Value peak_at_risk(const Asked& asked) {
  std::int64_t sum = 0;
  for (const HostIndex host : producers_of(asked)) {
    const ProducerDriver* driver = asked.view.producer_driver(host);
    if (driver == nullptr) return Value::none();
    const ProducerSpec& spec = asked.view.scenario().producers[driver->spec];
    if (spec.config.acks == Acks::none) return Value::none();
    for (const auto& [tp, counts] : asked.view.history().producer(host)->by_partition)
      if (const PartitionRegistration* state = asked.view.metadata().partition(tp);
          state != nullptr && state->replicas.size() == 1)
        return Value::none();
    sum += asked.view.single_copies().peak(host);
  }
  return Value::integer(sum);
}

template <std::map<std::int64_t, std::int64_t> ProducerHistory::*member>
Value sizes(const Asked& asked) {
  std::map<std::int64_t, std::int64_t> all;
  for (const HostIndex host : producers_of(asked))
    for (const auto& [size, count] : asked.view.history().producer(host)->*member) all[size] += count;
  return statistic_of(all, asked.subject.word);
}

// Of the batches that were closed between two instants.
template <std::int32_t Payload::*member>
Value sizes_within(const Asked& asked, Instant from, Instant to) {
  std::map<std::int64_t, std::int64_t> all;
  for (const HostIndex host : producers_of(asked))
    asked.view.history().producer(host)->payloads.each([&](PayloadId, const Payload& payload) {
      if (payload.closed >= from && payload.closed <= to) ++all[payload.*member];
    });
  return statistic_of(all, asked.subject.word);
}

Value runs(const Asked& asked) {
  std::map<std::int64_t, std::int64_t> all;
  for (const HostIndex host : producers_of(asked)) {
    RunMeter meter = asked.view.history().producer(host)->runs;
    // What lies in the buffer has its partition already.
    if (const core::Producer* process = asked.view.host(host).producer())
      process->each_unsent([&meter](TopicPartition tp, const RecordRun& run) {
        if (tp.partition < 0)
          meter.skip(run);
        else
          meter.add(tp, run);
      });
    for (const auto& [length, count] : meter.lengths()) all[length] += count;
  }
  return statistic_of(all, asked.subject.word);
}

Value blocked(const Asked& asked) {
  LatencyHistogram all;
  for (const HostIndex host : producers_of(asked)) {
    const ProducerHistory& history = *asked.view.history().producer(host);
    all.merge(history.blocked);
    if (const std::int64_t at_once = history.counts.sent - history.blocked.count(); at_once > 0)
      all.add(Duration{}, at_once);
    // A call that has not returned counts as far as it has come.
    if (const ProducerDriver* driver = asked.view.producer_driver(host);
        driver != nullptr && driver->blocked && !driver->calling)
      all.add(asked.view.now() - driver->blocked_since, 1);
  }
  return histogram_statistic(all, asked.subject.word);
}

Value overdue(const Asked& asked) {
  const View& view = asked.view;
  Duration longest{};
  for (const HostIndex host : producers_of(asked))
    if (const ProducerDriver* driver = view.producer_driver(host))
      longest = std::max({longest, view.history().producer(host)->late.longest(),
                          overdue_by(view.host(host), view.scenario().producers[driver->spec], *driver, view.now())});
  return Value::duration(longest);
}

Value latency(const Asked& asked) {
  LatencyHistogram all;
  const auto& splits = asked.view.splits().producers();
  for (const HostIndex host : producers_of(asked)) {
    if (!asked.subject.number)
      all.merge(asked.view.history().producer(host)->latency);
    else if (const auto split = splits.find(host); split != splits.end())
      all.merge(split->second.parts[static_cast<std::size_t>(*asked.subject.number)]);
  }
  return histogram_statistic(all, asked.subject.word);
}
// Records by when they were answered, or handed over: visit(payload, run).
template <class Visit>
void each_run(const Asked& asked, Visit&& visit) {
  for (const HostIndex host : producers_of(asked))
    asked.view.history().producer(host)->payloads.each([&](PayloadId, const Payload& payload) {
      for (const RecordRun& run : payload.runs) visit(payload, run);
    });
}

Value latency_within(const Asked& asked, Instant from, Instant to) {
  if (asked.subject.number) return latency(asked);  // parts are kept as a sum only
  LatencyHistogram answered;
  each_run(asked, [&](const Payload& payload, const RecordRun& run) {
    if (payload.state == Payload::State::acked && payload.done >= from && payload.done <= to)
      answered.add_run(payload.done - run.handed_over, run.spacing, run.count);
  });
  return histogram_statistic(answered, asked.subject.word);
}
Value end_to_end(const Asked& asked) {
  return histogram_statistic(asked.view.history().group(asked.subject.group)->end_to_end, asked.subject.word);
}
Value end_to_end_within(const Asked& asked, Instant from, Instant to) {
  LatencyHistogram delivered;
  for (const Delivery& one : asked.view.history().group(asked.subject.group)->deliveries) {
    const Payload* payload = asked.view.history().payload(one.payload);
    if (payload == nullptr || one.at < from || one.at > to) continue;
    each_part(payload->runs, one.skip, one.count,
              [&](const RecordRun& run) { delivered.add_run(one.at - run.handed_over, run.spacing, run.count); });
  }
  return histogram_statistic(delivered, asked.subject.word);
}

Value producer_gap(const Asked& asked) {
  Duration longest{};
  for (const HostIndex host : producers_of(asked)) {
    if (!asked.subject.by_partition) {
      longest = std::max(longest, asked.view.history().producer(host)->gap.longest(asked.view.now()));
      continue;
    }
    for (const TopicPartition tp : partitions_of(asked))
      longest = std::max(longest, outages_of(asked.view, host, tp).longest(asked.view.now()));
  }
  return Value::duration(longest);
}
Value producer_gap_within(const Asked& asked, Instant from, Instant to) {
  Duration longest{};
  for (const HostIndex host : producers_of(asked)) {
    if (!asked.subject.by_partition)
      longest = std::max(longest, outage_within(asked.view, {host}, std::nullopt, from, to));
    else
      for (const TopicPartition tp : partitions_of(asked))
        longest = std::max(longest, outage_within(asked.view, {host}, tp, from, to));
  }
  return Value::duration(longest);
}
Value producer_partition_gap(const Asked& asked) {
  Duration longest{};
  for (const HostIndex host : producers_of(asked))
    for (const auto& [tp, gap] : asked.view.history().producer(host)->gap_by_partition)
      longest = std::max(longest, outages_of(asked.view, host, tp).longest(asked.view.now()));
  return Value::duration(longest);
}
Value producer_partition_gap_within(const Asked& asked, Instant from, Instant to) {
  Duration longest{};
  for (const HostIndex host : producers_of(asked))
    for (const auto& [tp, gap] : asked.view.history().producer(host)->gap_by_partition)
      longest = std::max(longest, outage_within(asked.view, {host}, tp, from, to));
  return Value::duration(longest);
}
Value unavailable_within(const Asked& asked, Instant from, Instant to) {
  std::vector<HostIndex> all;
  for (const auto& [host, producer] : asked.view.history().producers()) all.push_back(host);
  Duration longest{};
  for (const TopicPartition tp : partitions_of(asked))
    longest = std::max(longest, outage_within(asked.view, all, tp, from, to));
  return Value::duration(longest);
}
Value unavailable(const Asked& asked) {
  Duration longest{};
  for (const TopicPartition tp : partitions_of(asked))
    longest = std::max(longest, outages_of(asked.view, tp).longest(asked.view.now()));
  return Value::duration(longest);
}

Value not_taken(const Asked& asked) {
  std::int64_t total = 0;
  for (const HostIndex host : producers_of(asked)) total += records_not_taken(asked.view, host);
  return Value::integer(total);
}

Value producer_throughput(const Asked& asked) {
  std::int64_t acked = 0;
  Instant from = kNever, to = kStart;
  for (const HostIndex host : producers_of(asked)) {
    const ProducerHistory& history = *asked.view.history().producer(host);
    acked += history.counts.acked + omitted_records(asked.view, host);
    from = std::min(from, history.first_sent);
    to = std::max({to, history.last_acked, last_omitted(asked.view, host)});
  }
  return per_second(acked, from, to);
}

Value producer_throughput_within(const Asked& asked, Instant from, Instant to) {
  std::int64_t acked = 0;
  each_run(asked, [&](const Payload& payload, const RecordRun& run) {
    if (payload.state == Payload::State::acked && payload.done >= from && payload.done <= to) acked += run.count;
  });
  Instant first = kNever;
  for (const HostIndex host : producers_of(asked))
    first = std::min(first, asked.view.history().producer(host)->first_sent);
  return per_second(acked, std::max(from, first), to);
}

Value producer_epoch(const Asked& asked) {
  for (const HostIndex host : producers_of(asked))
    if (const core::Producer* producer = asked.view.host(host).producer())
      return Value::integer(producer->producer_epoch().value());
  return Value::none();
}

// The process of that name, or else the members of the group or the instances of the producer.
std::vector<const Host*> processes_of(const Asked& asked) {
  const std::string& wanted = asked.subject.process;
  if (const Host* host = asked.view.find(wanted)) return {host};
  const bool group = asked.view.history().group(wanted) != nullptr;
  const std::string prefix = wanted + "/";
  std::vector<const Host*> all;
  for (const Host& host : asked.view.hosts())
    if (host.name.starts_with(prefix) && (!group || host.role == Role::consumer)) all.push_back(&host);
  return all;
}

Value alive(const Asked& asked) {
  const auto processes = processes_of(asked);
  return Value::boolean(std::any_of(processes.begin(), processes.end(), [](const Host* host) { return host->up(); }));
}

BrokerId leader_known_to(const Host& host, TopicPartition tp) {
  if (const core::Producer* producer = host.producer()) return producer->believed_leader(tp).id;
  if (const core::Consumer* consumer = host.consumer()) return consumer->believed_leader(tp);
  if (const core::ShareConsumer* consumer = host.share_consumer()) return consumer->metadata().leader(tp).id;
  const PartitionRegistration* at = nullptr;
  if (const core::Controller* controller = host.controller()) at = controller->image().partition(tp);
  if (const core::Broker* broker = host.broker()) at = broker->image().partition(tp);  // also on a combined node
  return at == nullptr ? BrokerId{} : at->leader;
}

Value believes(const Asked& asked) {
  const TopicPartition tp{asked.view.topic(asked.subject.topic), asked.subject.partition};
  if (!tp.topic.known()) return Value::none();
  BrokerId agreed;
  for (const Host* host : processes_of(asked)) {
    const BrokerId leader = leader_known_to(*host, tp);
    if (!leader.known()) continue;
    if (agreed.known() && agreed != leader) return Value::none();
    agreed = leader;
  }
  return agreed.known() ? Value::integer(agreed.value()) : Value::none();
}

Value anomalies(const Asked& asked) {
  if (asked.verdict == nullptr) return Value::none();
  const auto found = asked.verdict->anomaly_dates.find(asked.subject.word);
  return Value::integer(found == asked.verdict->anomaly_dates.end() ? 0 : found->second.total());
}

void anomaly_dates(const Asked& asked, std::map<Instant, std::int64_t>& out) {
  const auto found = asked.verdict->anomaly_dates.find(asked.subject.word);
  if (found == asked.verdict->anomaly_dates.end()) return;
  for (const auto& [when, count] : found->second.dates()) out[when] += count;
}

// Whether the subject names this partition or its topic.
bool names_partition(const Subject& subject, TopicId topic, TopicPartition tp) {
  return tp.topic == topic && (subject.partition < 0 || tp.partition == subject.partition);
}

Value partition_share(const Asked& asked) {
  const TopicId topic = asked.view.topic(asked.subject.topic);
  std::int64_t here = 0, all = 0;
  for (const HostIndex host : producers_of(asked))
    for (const auto& [tp, counts] : asked.view.history().producer(host)->by_partition) {
      if (tp.partition < 0) continue;  // it never got to one
      all += counts.sent;
      if (names_partition(asked.subject, topic, tp)) here += counts.sent;
    }
  return all == 0 ? Value::none() : Value::share(here, all);
}

Value partition_share_within(const Asked& asked, Instant from, Instant to) {
  const TopicId topic = asked.view.topic(asked.subject.topic);
  std::int64_t here = 0, all = 0;
  each_run(asked, [&](const Payload& payload, const RecordRun& run) {
    for (std::int32_t i = 0; i < run.count; ++i) {
      if (run.timestamp(i) < from || run.timestamp(i) > to) continue;
      ++all;
      if (names_partition(asked.subject, topic, payload.partition)) ++here;
    }
  });
  return all == 0 ? Value::none() : Value::share(here, all);
}

Value partition_of(const Asked& asked) {
  for (const HostIndex host : producers_of(asked)) {
    const KeyModel& keys = asked.view.producer_driver(host)->keys;
    if (!keys.keyed()) continue;
    const auto holds = [&](const Payload& payload) {
      for (const RecordRun& run : payload.runs)
        for (std::int32_t i = 0; i < run.count; ++i)
          if (keys.text(run.first + i) == asked.subject.word) return true;
      return false;
    };
    if (const Payload* latest = asked.view.history().producer(host)->payloads.last(holds))
      return Value::integer(latest->partition.partition);
  }
  return Value::none();
}

constexpr Name kClientsNames[] = {
    {"errors", "P?, error?", Measure::counter, Dimension::count, domain::producers,
     "The number of errors on the producer's batches, one for each failed attempt. It includes errors that the "
     "client generates itself, such as NETWORK_EXCEPTION and REQUEST_TIMED_OUT.",
     producer_errors},
    {"errors", "G, error?", Measure::counter, Dimension::count, domain::consumers,
     "The number of error codes in responses to the group's members. Each code counts once per response.",
     group_errors},
    {"errors", "broker, error?", Measure::counter, Dimension::count, domain::metadata,
     "The number of times that the controller rejected the broker's registration.", broker_errors},
    {"exceptions", "P?, exception?", Measure::counter, Dimension::count, domain::producers,
     "The number of exceptions that the producer's application received: one for each failed record and one for "
     "each other call that threw. BufferExhaustedException also counts as TimeoutException, its superclass.",
     producer_exceptions},
    {"exceptions", "G, exception?", Measure::counter, Dimension::count, domain::consumers,
     "The number of exceptions that poll() and other consumer calls threw in the group's members.", group_exceptions},
    {"retries", "P?", Measure::counter, Dimension::count, domain::producers,
     "The number of times that the producer retried a batch. Splitting a batch that is too large is not a retry.",
     total<&ProducerHistory::retries>},
    {"at_risk", "P", Measure::statistic, Dimension::count, domain::producers,
     "The most records at the same time that a leader had acknowledged and that no follower had. With `acks=1`, a "
     "record counts from its append on. With `acks=all`, it counts only if the leader is alone in the ISR. For several "
     "instances, the value is the sum of their peaks. It is `none` for `acks=0`, for a topic with one replica, and for "
     "a real application.",
     peak_at_risk},
    {"batches", "P", Measure::counter, Dimension::count, domain::producers,
     "The number of batches that the producer sent, not counting retries.", total<&ProducerHistory::batches>},
    {"batch_records", "P, statistic", Measure::statistic, Dimension::count, domain::producers,
     "The number of records per batch sent.", sizes<&ProducerHistory::batch_records>, nullptr, Past::dates,
     sizes_within<&Payload::records>},
    {"batch_bytes", "P, statistic", Measure::statistic, Dimension::size, domain::producers,
     "The size of the batches sent, including the batch header.", sizes<&ProducerHistory::batch_bytes>, nullptr,
     Past::dates, sizes_within<&Payload::size_bytes>},
    {"runs", "P, statistic", Measure::statistic, Dimension::count, domain::producers,
     "The number of consecutive records that the producer sent to one partition before it switched to another.", runs},
    {"partition_of", "P, word", Measure::state, Dimension::count, domain::producers,
     "The partition number of the producer's latest batch that contains this key. It is `none` if there is no such "
     "batch or the producer has no `key` setting.",
     partition_of, nullptr, Past::records},
    {"partition_share", "P, tp", Measure::statistic, Dimension::share, domain::producers,
     "The percentage of the producer's records that went to this partition or topic.", partition_share, nullptr,
     Past::dates, partition_share_within},
    {"blocked", "P, statistic", Measure::statistic, Dimension::duration, domain::producers,
     "The time that send() blocked, per record, while it waited for metadata, a schema or buffer memory.", blocked},
    {"overdue", "P", Measure::statistic, Dimension::duration, domain::producers,
     "The longest time by which a send() was overdue at the producer's rate, because the application was blocked or "
     "frozen.",
     overdue},
    {"producer_epoch", "P", Measure::state, Dimension::count, domain::producers,
     "The producer epoch that the client holds, or -1 while it has none, as without idempotence. It is `none` while "
     "the producer is not running.",
     producer_epoch},
    {"latency", "P, part?, statistic", Measure::statistic, Dimension::duration, domain::producers,
     "The time from send() to the acknowledgement, per acknowledged record, or one part of that time: client_queue, "
     "retries, network, broker_queue, append, replication, purgatory, compression or throttled. The last two parts are "
     "`none` if the producer never had them.",
     latency, nullptr, Past::dates, latency_within},
    {"end_to_end", "G, statistic", Measure::statistic, Dimension::duration, domain::consumers,
     "The time from send() until poll() returns the record to a member of the group, per delivery. Redeliveries count "
     "and preloaded records do not.",
     end_to_end, nullptr, Past::dates, end_to_end_within},
    {"gap", "P?, tp?", Measure::statistic, Dimension::duration, domain::producers,
     "The longest write outage: a time in which a producer had records outstanding and received no acknowledgement. "
     "Failed records do not end an outage; if no acknowledgement follows, it ends with the last failure. "
     "Without PARTITION, an acknowledgement from any partition ends an outage; give the topic to get the longest "
     "outage of one of its partitions. With several producers, the value is the maximum.",
     producer_gap, nullptr, Past::dates, producer_gap_within},
    {"partition_gap", "P", Measure::statistic, Dimension::duration, domain::producers,
     "The longest `gap` of one of the producer's partitions, in any topic.", producer_partition_gap, nullptr,
     Past::dates, producer_partition_gap_within},
    {"unavailable", "tp", Measure::statistic, Dimension::duration, domain::producers,
     "The longest write outage of the partition: a time in which records for it were outstanding and no producer "
     "received an acknowledgement from it. It is measured like `gap`.",
     unavailable, nullptr, Past::dates, unavailable_within},
    {"not_taken", "P?", Measure::state, Dimension::count, domain::producers,
     "The number of records that were due but never passed to send(), because an earlier call blocked the "
     "application (backpressure) or an error stopped it.",
     not_taken},
    {"throughput", "P", Measure::statistic, Dimension::rate, domain::producers,
     "The number of acknowledged records per second, from the first send() to the last acknowledgement.",
     producer_throughput, nullptr, Past::dates, producer_throughput_within},
    {"alive", "X", Measure::state, Dimension::flag, domain::hosts,
     "True while the process is running, even if it is frozen. For a group, or a producer with instances, it is "
     "true while at least one member or instance is running.",
     alive},
    {"believes", "X, leader", Measure::state, Dimension::broker,
     domain::brokers | domain::producers | domain::consumers,
     "The leader of the partition according to the metadata of this broker or client, which can be stale. It is "
     "`none` if the process knows no leader or is not running. For a group, or a producer with instances, it is "
     "also `none` if the members or instances know different leaders.",
     believes},
    {"anomalies", "anomaly", Measure::final, Dimension::count, domain::producers | domain::consumers,
     "The number of anomalies of one type, by its Jepsen name. The detected types are lost-write, duplicate, "
     "nonmonotonic-send, poll-skip, nonmonotonic-poll, aborted-read and inconsistent-offsets.",
     anomalies, anomaly_dates},
};

}  // namespace

std::span<const Name> client_names() { return kClientsNames; }

}  // namespace kafkasim::sim
