// Records: sent, acknowledged, stored, lost.
#include <algorithm>

#include "sim/run/check/verdict.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/run/progress/omitted_load.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/producer_driver.hpp"

namespace kafkasim::sim {
namespace {

// Partitions the subject means; with a whole topic also its records that no partition was chosen for.
std::vector<TopicPartition> parts_of(const Asked& asked) {
  std::vector<TopicPartition> parts = partitions_of(asked);
  if (!asked.subject.topic.empty() && asked.subject.partition < 0)
    parts.push_back({asked.view.topic(asked.subject.topic), -1});
  return parts;
}

// Adds up one count over the producers and partitions that the subject means.
template <class OfProducer, class OfPartition>
std::int64_t sum(const Asked& asked, OfProducer&& of_producer, OfPartition&& of_partition) {
  std::int64_t total = 0;
  for (const HostIndex host : producers_of(asked)) {
    const ProducerHistory* history = asked.view.history().producer(host);
    if (history == nullptr) continue;
    if (!asked.subject.by_partition) {
      total += of_producer(*history);
      continue;
    }
    for (const TopicPartition tp : parts_of(asked))
      if (const auto at = history->by_partition.find(tp); at != history->by_partition.end())
        total += of_partition(at->second);
  }
  return total;
}

template <std::int64_t RecordCounts::* member>
Value record_count(const Asked& asked) {
  return Value::integer(sum(
      asked, [](const ProducerHistory& at) { return at.counts.*member; },
      [](const RecordCounts& at) { return at.*member; }));
}

// Records that count as sent though the world has not handed them over yet. Those of a partition are known with their
// batch.
template <class Visit>
void each_eager(const Asked& asked, Visit&& visit) {
  if (asked.subject.by_partition) return;
  for (const HostIndex host : producers_of(asked))
    if (const ProducerDriver* driver = asked.view.producer_driver(host))
      visit(asked.view.host(host), asked.view.scenario().producers[driver->spec], *driver);
}

std::int64_t due(const Asked& asked) {
  std::int64_t total = 0;
  each_eager(asked, [&](const Host& host, const ProducerSpec& spec, const ProducerDriver& driver) {
    total += sends_due(host, spec, driver, asked.view.now());
  });
  return total;
}

void sends(const Asked& asked, Instant from, Instant to, std::vector<Instant>& out) {
  each_eager(asked, [&](const Host& host, const ProducerSpec& spec, const ProducerDriver& driver) {
    send_instants(host, spec, driver, from, to, out);
  });
}

// The estimate of `--focus` has no single partitions.
std::int64_t omitted(const Asked& asked) {
  if (asked.view.omitted() == nullptr || asked.subject.partition >= 0) return 0;
  std::int64_t total = 0;
  for (const HostIndex host : producers_of(asked)) total += omitted_records(asked.view, host, topic_of(asked));
  return total;
}

Value sent(const Asked& asked) {
  return Value::integer(record_count<&RecordCounts::sent>(asked).number + due(asked) + omitted(asked));
}

Value acked(const Asked& asked) {
  return Value::integer(record_count<&RecordCounts::acked>(asked).number + omitted(asked));
}

// Records in the buffers of producers that wait for these partitions. Of a whole producer they count as sent.
std::int64_t buffered(const Asked& asked) {
  if (!asked.subject.by_partition) return 0;
  const std::vector<TopicPartition> wanted = parts_of(asked);
  std::int64_t total = 0;
  for (const HostIndex host : producers_of(asked))
    if (const core::Producer* process = asked.view.host(host).producer())
      process->each_unsent([&](TopicPartition tp, const RecordRun& run) {
        if (std::find(wanted.begin(), wanted.end(), tp) != wanted.end()) total += run.count;
      });
  return total;
}

Value indeterminate(const Asked& asked) {
  const auto open = [](const RecordCounts& at) { return at.sent - at.acked - at.failed; };
  const std::int64_t sent = sum(
      asked, [&](const ProducerHistory& at) { return open(at.counts); }, open);
  return Value::integer(due(asked) + buffered(asked) + sent);
}

// Retention takes them from the front; of what was left, compaction may have taken some before.
std::int64_t preloaded_gone(const PartitionHistory& of) {
  return of.preloaded_deleted + of.preloaded_removed + of.preloaded_compacted.count(of.preloaded_removed, of.preloaded);
}

template <class Visit>
void each_record_verdict(const Asked& asked, Visit&& visit) {
  for (const HostIndex host : producers_of(asked)) {
    const auto found = asked.verdict->producers.find(host);
    if (found == asked.verdict->producers.end()) continue;
    if (!asked.subject.by_partition) {
      visit(found->second.all);
      continue;
    }
    for (const TopicPartition tp : parts_of(asked))
      if (const auto at = found->second.by_partition.find(tp); at != found->second.by_partition.end())
        visit(at->second);
  }
}

// Those that lay in the logs at time 0 are nobody's, but their partition's.
Value removed(const Asked& asked) {
  std::int64_t total = asked.verdict == nullptr ? record_count<&RecordCounts::removed>(asked).number : 0;
  if (asked.verdict != nullptr) each_record_verdict(asked, [&](const RecordVerdict& of) { total += of.removed; });
  if (asked.subject.producers.empty())
    for (const TopicPartition tp : partitions_of(asked)) total += preloaded_gone(asked.view.history().partition(tp));
  return Value::integer(total);
}

template <DatedCount RecordVerdict::* member>
Value checked_records(const Asked& asked) {
  if (asked.verdict == nullptr) return Value::none();
  std::int64_t total = 0;
  each_record_verdict(asked, [&](const RecordVerdict& at) { total += (at.*member).total(); });
  return Value::integer(total);
}

template <DatedCount RecordVerdict::* member>
void record_dates(const Asked& asked, std::map<Instant, std::int64_t>& out) {
  each_record_verdict(asked, [&](const RecordVerdict& at) {
    for (const auto& [when, count] : (at.*member).dates()) out[when] += count;
  });
}

std::int64_t preloaded(const Asked& asked) {
  std::int64_t total = 0;
  if (!asked.subject.producers.empty()) return total;
  for (const TopicPartition tp : partitions_of(asked))
    if (const auto at = asked.verdict->preloaded.find(tp); at != asked.verdict->preloaded.end()) total += at->second;
  return total;
}

Value in_log(const Asked& asked) {
  if (asked.verdict == nullptr) return Value::none();
  return Value::integer(checked_records<&RecordVerdict::in_log>(asked).number + preloaded(asked) + omitted(asked));
}

void in_log_dates(const Asked& asked, std::map<Instant, std::int64_t>& out) {
  if (const std::int64_t there = preloaded(asked); there > 0) out[kStart] += there;
  record_dates<&RecordVerdict::in_log>(asked, out);
}

template <class Visit>
void each_producer(const Asked& asked, Visit&& visit) {
  for (const HostIndex host : producers_of(asked))
    if (const auto found = asked.verdict->producers.find(host); found != asked.verdict->producers.end())
      visit(found->second);
}

Value reordered_by_key(const Asked& asked) {
  if (asked.verdict == nullptr) return Value::none();
  std::int64_t total = 0;
  each_producer(asked, [&](const ProducerVerdict& of) { total += of.reordered_by_key.total(); });
  return Value::integer(total);
}

void reordered_by_key_dates(const Asked& asked, std::map<Instant, std::int64_t>& out) {
  each_producer(asked, [&](const ProducerVerdict& of) {
    for (const auto& [when, count] : of.reordered_by_key.dates()) out[when] += count;
  });
}

Value split_keys(const Asked& asked) {
  if (asked.verdict == nullptr) return Value::none();
  std::int64_t total = 0;
  each_producer(asked, [&](const ProducerVerdict& of) { total += of.split_keys; });
  return Value::integer(total);
}

void split_keys_dates(const Asked& asked, std::map<Instant, std::int64_t>& out) {
  each_producer(asked, [&](const ProducerVerdict& of) {
    for (const auto& [when, count] : of.split_dates.dates()) out[when] += count;
  });
}

constexpr std::string_view kWhose = "R?, tp?";

constexpr Name kRecordsNames[] = {
    {"sent", kWhose, Measure::counter, Dimension::count, domain::producers,
     "The number of records passed to send(). For a topic or partition, a record counts when its batch is closed or "
     "send() rejects it.",
     sent, nullptr, Past::none, nullptr, sends},
    {"acked", kWhose, Measure::counter, Dimension::count, domain::producers,
     "The number of records that the producer reported to the application as acknowledged.", acked},
    {"failed", kWhose, Measure::counter, Dimension::count, domain::producers,
     "The number of records that the producer reported to the application as failed, including records that send() "
     "rejected.",
     record_count<&RecordCounts::failed>},
    {"removed", kWhose, Measure::counter, Dimension::count, domain::producers | domain::logs,
     "The number of records that retention, DeleteRecords or compaction removed from the leader's log. Preloaded "
     "records count unless a producer is named.",
     removed},
    {"indeterminate", kWhose, Measure::state, Dimension::count, domain::producers,
     "The number of records that were passed to send() and have been neither acknowledged nor reported as failed.",
     indeterminate, nullptr, Past::none, nullptr, sends},
    {"in_log", kWhose, Measure::final, Dimension::count, domain::producers,
     "The number of distinct records in the leader's log at the end of the run, or in the longest log if there is "
     "no leader. Preloaded records count unless a producer is named.",
     in_log, in_log_dates, Past::dates},
    {"failed_in_log", kWhose, Measure::final, Dimension::count, domain::producers,
     "The number of records that were reported as failed but are in the log at the end of the run, also if the "
     "application sent them again. A record counts once for each failure.",
     checked_records<&RecordVerdict::failed_in_log>, record_dates<&RecordVerdict::failed_in_log>},
    {"lost", kWhose, Measure::final, Dimension::count, domain::producers,
     "The number of acknowledged records that are missing from the log at the end of the run, or unreadable on all "
     "replicas. Records removed by retention or compaction do not count, unless only a replica that had diverged "
     "from the leader removed them.",
     checked_records<&RecordVerdict::lost>, record_dates<&RecordVerdict::lost>},
    {"lost_unacked", kWhose, Measure::final, Dimension::count, domain::producers,
     "The number of records that were sent, were never acknowledged, and are missing from the log at the end of the "
     "run. It includes records left in a producer's buffer when the process or the run ended.",
     checked_records<&RecordVerdict::lost_unacked>, record_dates<&RecordVerdict::lost_unacked>},
    {"duplicated", kWhose, Measure::final, Dimension::count, domain::producers,
     "The number of extra copies of records in the log. A copy still counts after retention, compaction or an admin "
     "client has deleted it, but not after a truncation.",
     checked_records<&RecordVerdict::duplicated>, record_dates<&RecordVerdict::duplicated>},
    {"reordered", kWhose, Measure::final, Dimension::count, domain::producers,
     "The number of records written out of order: the partition's log has them after a record that the same "
     "producer sent later. It still counts if one of them is deleted later.",
     checked_records<&RecordVerdict::reordered>, record_dates<&RecordVerdict::reordered>},
    {"reordered", "P, key", Measure::final, Dimension::count, domain::producers,
     "The number of records written out of order within a key: the partition's log has them after a record with the "
     "same key that the producer sent later.",
     reordered_by_key, reordered_by_key_dates},
    {"split_keys", "P", Measure::final, Dimension::count, domain::producers,
     "The number of the producer's keys that have records in more than one partition of a topic, also deleted "
     "ones. Records of producers that hash keys with another function count too. With a time scope, a key counts when "
     "its first record in a second partition is acknowledged.",
     split_keys, split_keys_dates},
};

}  // namespace

std::span<const Name> record_names() { return kRecordsNames; }

}  // namespace kafkasim::sim
