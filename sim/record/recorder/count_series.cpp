#include "sim/record/recorder/count_series.hpp"

#include <algorithm>
#include <limits>
#include <map>

#include "core/base/invariant.hpp"
#include "core/log/log.hpp"
#include "sim/common/text/csv.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/record/recorder/series.hpp"
#include "sim/run/check/failover.hpp"
#include "sim/run/check/positions.hpp"
#include "sim/run/check/share_groups.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/model/admin_verbs.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxOffsetPartitions = 16;

// A scenario without a duration may end after milliseconds or after hours, so its interval grows with the time.
Duration interval_after(const Scenario& scenario, Instant at) {
  if (scenario.duration) return sampling_interval(*scenario.duration);
  return at - kStart < 400ms ? Duration{1ms} : sampling_interval(at - kStart);
}

// Returns a function that evaluates the metric `name` of one table of metrics.
auto metric_probe(std::span<const Name> table, std::string_view name, Subject subject) {
  const auto row = std::find_if(table.begin(), table.end(), [name](const Name& metric) { return metric.name == name; });
  INVARIANT(row != table.end(), "a series names a metric of this table");
  return [bound = BoundName{&*row, std::move(subject)}](const View& view) -> std::optional<std::int64_t> {
    const Value value = bound.evaluate(view, nullptr);
    return value.is_none() ? std::nullopt : std::optional<std::int64_t>{value.number};
  };
}

Subject partition_subject(const View& view, TopicPartition tp) {
  Subject subject;
  subject.by_partition = true;
  subject.topic = view.names().topics[static_cast<std::size_t>(tp.topic.value())];
  subject.partition = tp.partition;
  return subject;
}

std::optional<std::int64_t> committed_offset(const View& view, const GroupSpec& group, TopicPartition tp) {
  Subject subject = partition_subject(view, tp);
  subject.group = group.name;
  return metric_probe(group_names(), "committed", std::move(subject))(view);
}

using OffsetRanges = std::vector<std::pair<std::int64_t, std::int64_t>>;  // each is [first, end)

// Returns the offsets that the group's members have polled and not processed. The ranges can overlap.
std::map<TopicPartition, OffsetRanges> polled_offsets(const View& view, const GroupSpec& group) {
  std::map<TopicPartition, OffsetRanges> polled;
  for (const ConsumerDriver& driver : view.members(view.group(group.name))) {
    std::int64_t processed =
        driver.done_of_front + done_before(view.host(driver.host), driver, view.now(), std::nullopt);
    for (const PolledRecords& range : driver.to_process) {
      const std::int64_t skipped = std::min<std::int64_t>(processed, range.count);
      processed -= skipped;
      polled[range.partition].emplace_back(range.first.value() + skipped, range.first.value() + range.count);
    }
    for (const auto& [tp, open] : driver.work.open) {
      OffsetRanges& ranges = polled[tp];
      for (const std::int64_t offset : open.offsets)
        if (!ranges.empty() && ranges.back().second == offset)
          ++ranges.back().second;
        else
          ranges.emplace_back(offset, offset + 1);
    }
  }
  return polled;
}

std::int64_t distinct_offsets_below(OffsetRanges ranges, std::int64_t limit) {
  std::sort(ranges.begin(), ranges.end());
  std::int64_t count = 0, counted_end = 0;
  for (const auto& [first, end] : ranges) {
    count += std::max<std::int64_t>(0, std::min(end, limit) - std::max(first, counted_end));
    counted_end = std::max(counted_end, end);
  }
  return count;
}

// Counts the records that the group will receive, and those that its members have polled and not processed. A record
// counts once, even if several members hold it, or if a member holds it and the group will receive it again.
std::int64_t backlog_of(const View& view, const GroupSpec& group) {
  if (group.share()) {
    std::int64_t incomplete = 0;
    for (const TopicPartition tp : partitions_read(view, group)) incomplete += share_backlog(view, group.name, tp);
    return incomplete;
  }
  if (moved_client(view, group.name) != nullptr) {
    std::int64_t unread = 0;
    for (const TopicPartition tp : partitions_read(view, group)) unread += unread_of(view, group.name, tp);
    return unread;
  }
  std::map<TopicPartition, OffsetRanges> polled = polled_offsets(view, group);
  std::int64_t records = 0;
  for (const auto& [tp, owner, position, log, unread] : progress_of(view, group)) {
    std::int64_t next_offset = std::numeric_limits<std::int64_t>::max();  // the first that the group will receive
    if (log != nullptr) {
      records += unread;
      if (unread > 0) next_offset = std::max(position, log->log_start()).value();
      // The next owner of a partition will receive its uncommitted records again.
      const std::optional<std::int64_t> commit =
          owner == nullptr && position.known() ? committed_offset(view, group, tp) : std::nullopt;
      const Offset to = std::min(position, log->log_end());
      if (const Offset from = commit ? std::max(Offset{*commit}, log->log_start()) : to; from < to) {
        records += records_in(*log, from.value(), to.value(), group.prototype.config.read_committed);
        next_offset = from.value();
      }
    }
    if (auto ranges = polled.extract(tp)) records += distinct_offsets_below(std::move(ranges.mapped()), next_offset);
  }
  // The timeline can assign other partitions than those of the group's definition.
  for (auto& [tp, ranges] : polled)
    records += distinct_offsets_below(std::move(ranges), std::numeric_limits<std::int64_t>::max());
  return records;
}

bool lacks_a_broker(const std::vector<BrokerId>& brokers, const std::vector<BrokerId>& required) {
  return std::any_of(required.begin(), required.end(),
                     [&](BrokerId id) { return std::find(brokers.begin(), brokers.end(), id) == brokers.end(); });
}

// The replicas of a partition at time 0, and then those that a `reassign` entry adds.
std::vector<BrokerId> replicas_at_any_time(const View& view, TopicPartition tp) {
  std::vector<BrokerId> replicas = view.metadata().partition(tp)->replicas;
  const auto names_partition = [&](const AssignedPartition& named) {
    return named.topic == view.names().topic(tp.topic) && (named.partition < 0 || named.partition == tp.partition);
  };
  for (const Entry& entry : view.scenario().timeline) {
    const auto* move = entry.get_if<verbs::Reassign>();
    if (move == nullptr || std::none_of(move->partitions.begin(), move->partitions.end(), names_partition)) continue;
    for (const int id : move->replicas)
      if (view.scenario().cluster.has_broker(id) && std::count(replicas.begin(), replicas.end(), BrokerId{id}) == 0)
        replicas.emplace_back(id);
  }
  return replicas;
}

}  // namespace

CountRecorder::CountRecorder(const World& world) : faults_{world} {
  const View view{world};
  add_kafka_clients(view);
  add_queue_producers(view);
  add_queue_consumers(view);
  add_offsets(view);
}

void CountRecorder::add_kafka_clients(const View& view) {
  for (const Host& host : view.hosts()) {
    if (view.history().producer(host.index) == nullptr) continue;
    const auto counter = [index = host.index](std::int64_t RecordCounts::*member) {
      return [index, member](const View& now) { return now.history().producer(index)->counts.*member; };
    };
    records_.push_back({host.name + " acked", counter(&RecordCounts::acked)});
    if (host.role != Role::outside) records_.push_back({host.name + " failed", counter(&RecordCounts::failed)});
    records_.push_back({host.name + " removed", counter(&RecordCounts::removed)});
  }
  for (const GroupSpec& group : view.scenario().consumers) {
    Subject subject;
    subject.group = group.name;
    for (const char* metric : {"delivered", "processed", "redelivered"})
      records_.push_back({group.name + " " + metric, metric_probe(group_names(), metric, subject)});
    records_.push_back(
        {group.name + " processed_out_of_order", metric_probe(work_names(), "processed_out_of_order", subject)});
    records_.push_back({group.name + " never_processed",
                        metric_probe(group.share() ? share_names() : work_names(), "never_processed", subject)});
    for (const char* metric : {"acquired", "archived"})
      if (group.share()) records_.push_back({group.name + " " + metric, metric_probe(share_names(), metric, subject)});
    backlog_.push_back({group.name, [&group](const View& now) { return backlog_of(now, group); }});
  }
}

void CountRecorder::add_queue_producers(const View& view) {
  const Scenario& scenario = view.scenario();
  Subject subject;
  for (std::size_t i = 0; i < scenario.senders.size(); ++i) {
    subject.number = static_cast<std::int64_t>(i);
    const SenderSpec& sender = scenario.senders[i];
    for (const char* metric : {"acked", "failed"})
      records_.push_back({sender.name + " " + metric, metric_probe(queue_names(), metric, subject)});
    // The metric counts a message once for each queue that lost it, so another queue may still have it.
    records_.push_back({sender.name + (sender.queues.size() > 1 ? " lost_copies" : " lost"),
                        metric_probe(queue_names(), "lost", subject)});
  }
}

void CountRecorder::add_queue_consumers(const View& view) {
  const Scenario& scenario = view.scenario();
  Subject subject;
  for (std::size_t i = 0; i < scenario.receivers.size(); ++i) {
    subject.number = static_cast<std::int64_t>(i);
    const std::string& name = scenario.receivers[i].name;
    for (const char* metric : {"delivered", "processed", "redelivered", "processed_out_of_order"})
      records_.push_back({name + " " + metric, metric_probe(queue_names(), metric, subject)});
    backlog_.push_back({name, metric_probe(queue_names(), "unread", subject)});
  }
}

void CountRecorder::add_offsets(const View& view) {
  std::size_t partitions = 0;
  for (const TopicSpec& topic : view.scenario().topics)
    for (const TopicPartition tp : view.partitions(view.topic(topic.name))) {
      if (++partitions > kMaxOffsetPartitions) return;
      Subject subject = partition_subject(view, tp);
      const std::string name = view.names().name(tp) + " ";
      for (const char* metric : {"log_start", "last_stable_offset", "high_watermark", "log_end"})
        offsets_.push_back({name + metric, metric_probe(cluster_names(), metric, subject)});
      for (const BrokerId replica : replicas_at_any_time(view, tp)) {
        subject.broker = replica.value();
        offsets_.push_back({name + "log_end on broker " + std::to_string(subject.broker),
                            metric_probe(cluster_names(), "log_end", subject)});
      }
    }
}

bool CountRecorder::watches(std::size_t note_kind) const { return note_kind == kNoteKind<PartitionChanged>; }

void CountRecorder::executing(const World& world, std::uint64_t, const Event& event) {
  faults_.observe(world, event.at);
  for (; next_ < event.at; next_ += interval_after(world.scenario(), next_)) sample(world, next_);
}

// The conditions are those of the metrics `elections`, `isr_shrinks` and `isr_expands`.
void CountRecorder::noted(const World& world, HostIndex, const Note& note) {
  const auto& changed = get<PartitionChanged>(note);
  const PartitionRegistration &before = changed.before, &after = changed.after;
  const std::string partition = View{world}.names().name(changed.partition);
  if (before.replicas.empty() || partition.starts_with("__")) return;
  std::vector<BrokerId> members = after.isr;
  std::sort(members.begin(), members.end());
  std::string isr;
  for (const BrokerId id : members) isr += (isr.empty() ? "" : " ") + std::to_string(id.value());
  const auto add = [&](const char* change) {
    changes_ += seconds_text(world.now() - kStart) + "," + csv_field(partition) + "," + change + "," +
                (after.leader.known() ? std::to_string(after.leader.value()) : "") + "," + isr + "\n";
  };
  if (after.leader.known() && after.leader_epoch > before.leader_epoch)
    add(changed.unclean ? "unclean_election" : "election");
  if (before.leader.known() && !after.leader.known()) add("offline");
  if (lacks_a_broker(after.isr, before.isr)) add("isr_shrink");
  if (lacks_a_broker(before.isr, after.isr)) add("isr_expand");
}

void CountRecorder::sample(const World& world, Instant at) {
  const View view{world, at};
  times_.push_back(at);
  for (std::vector<Column>* table : {&backlog_, &records_, &offsets_})
    for (Column& column : *table) column.values.push_back(column.probe(view));
}

void CountRecorder::add_dated(std::string name, const DatedCount& count) {
  Column column{std::move(name)};
  auto date = count.dates().begin();
  std::int64_t sum = 0;
  for (const Instant at : times_) {
    for (; date != count.dates().end() && date->first <= at; ++date) sum += date->second;
    column.values.emplace_back(sum);
  }
  column.values.back() = count.total();
  records_.push_back(std::move(column));
}

std::string CountRecorder::csv(const std::vector<Column>& columns) const {
  std::string text = "time_s";
  for (const Column& column : columns) text += "," + csv_field(column.name);
  for (std::size_t row = 0; row < times_.size(); ++row) {
    text += "\n" + seconds_text(times_[row] - kStart);
    for (const Column& column : columns)
      text += column.values[row] ? "," + std::to_string(*column.values[row]) : ",NaN";
  }
  return text + "\n";
}

std::vector<std::pair<std::string, std::string>> CountRecorder::finish(const World& world, const Verdict& verdict) {
  sample(world, world.now());
  faults_.observe(world, world.now());
  for (const auto& [host, producer] : verdict.producers) {
    const std::string& name = View{world}.host(host).name;
    add_dated(name + " lost", producer.all.lost);
    add_dated(name + " duplicated", producer.all.duplicated);
    add_dated(name + " reordered", producer.all.reordered);
  }
  for (const auto& [name, group] : verdict.groups) add_dated(name + " skipped", group.all.skipped);
  for (const auto& [name, pipeline] : verdict.pipelines) {
    add_dated(name + " effects_once", pipeline.once);
    add_dated(name + " effects_twice", pipeline.twice);
    add_dated(name + " effects_missing", pipeline.missing);
  }
  return {{"backlog.csv", csv(backlog_)},
          {"records.csv", csv(records_)},
          {"offsets.csv", csv(offsets_)},
          {"changes.csv", changes_},
          {"faults.csv", faults_.csv(View{world})}};
}

}  // namespace kafkasim::sim
