#include "sim/record/recorder/series.hpp"

#include <algorithm>
#include <charconv>

#include "core/group/coordinator.hpp"
#include "core/replication/partition.hpp"
#include "sim/common/text/csv.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/record/recorder/labels.hpp"
#include "sim/record/recorder/partition_availability.hpp"
#include "sim/run/check/failover.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {
namespace {

int partition_count(const TopicSpec& topic) {
  return topic.assignment.empty() ? topic.partitions : static_cast<int>(topic.assignment.size());
}

const TopicSpec* find_topic(const Scenario& scenario, std::string_view name) {
  for (const TopicSpec& topic : scenario.topics)
    if (topic.name == name) return &topic;
  return nullptr;
}

Subject of_group(const std::string& group) {
  Subject subject;
  subject.group = group;
  return subject;
}

Subject of_partition(const std::string& group, const std::string& topic, int partition) {
  Subject subject = of_group(group);
  subject.by_partition = true;
  subject.topic = topic;
  subject.partition = partition;
  return subject;
}

// The metric `lag` of one partition. The metric itself would look up the coordinator and keep a cache for each one.
Value committed_lag(const View& view, const core::CommittedOffsets& offsets, TopicPartition tp) {
  const auto committed = offsets.find(tp);
  if (committed == offsets.end() || !committed->second.offset.known()) return Value::none();
  const core::Partition* leader = view.leader_replica(tp);
  if (leader == nullptr || !leader->high_watermark().known()) return Value::none();
  return Value::integer(std::max<std::int64_t>(0, leader->high_watermark() - committed->second.offset));
}

void field(std::string& row, std::string_view text) { row.append(",").append(text); }
void field(std::string& row, std::int64_t value) {
  char text[24] = {','};
  row.append(text, static_cast<std::size_t>(std::to_chars(text + 1, std::end(text), value).ptr - text));
}

}  // namespace

Duration sampling_interval(Duration length) {
  const std::int64_t wanted = std::max<std::int64_t>(length.count() / 400, 1);
  std::int64_t unit = 10'000'000;
  while (true) {
    for (const std::int64_t factor : {1, 2, 5})
      if (unit * factor >= wanted) return Duration{unit * factor};
    unit *= 10;
  }
}

SeriesRecorder::SeriesRecorder(const World& world)
    : interval_{sampling_interval(world.scenario().duration.value_or(40s))}, next_{kStart + interval_} {
  const Scenario& scenario = world.scenario();
  lag_ = throughput_head_ = latency_ = availability_ = "time_s";
  for (const Host& host : world.hosts)
    if (world.history.producer(host.index) != nullptr) {
      producers_.push_back({.host = host.index, .sent = {}, .latencies = {}});
      for (const char* what : {" sent", " acked"}) field(throughput_head_, csv_field(host.name + what));
      for (const char* what : {" p50_ms", " p99_ms", " max_ms"}) field(latency_, csv_field(host.name + what));
    }
  for (const GroupSpec& spec : scenario.consumers) {
    Group group{spec.name, 0, {of_group(spec.name)}};
    field(lag_, csv_field(spec.name));
    const auto add = [&](const std::string& topic, int partition) {
      group.lags.push_back(of_partition(spec.name, topic, partition));
      field(lag_, csv_field(spec.name + " " + topic + "-" + std::to_string(partition)));
    };
    for (const std::string& name : spec.topics)
      if (const TopicSpec* topic = find_topic(scenario, name))
        for (int p = 0; p < partition_count(*topic); ++p) add(name, p);
    for (const AssignedPartition& one : spec.assign) add(one.topic, one.partition);
    field(throughput_head_, csv_field(spec.name + " delivered"));
    groups_.push_back(std::move(group));
  }
  const View view{world};
  for (const TopicSpec& topic : scenario.topics)
    for (int p = 0; p < partition_count(topic); ++p) {
      partitions_.push_back({view.topic(topic.name), p});
      const std::string name = topic.name + "-" + std::to_string(p);
      for (const char* what : {" state", " leader", " isr"}) field(availability_, csv_field(name + what));
    }
  // Behind the rest, where no reader of earlier releases looks.
  for (const TopicSpec& topic : scenario.topics)
    for (int p = 0; p < partition_count(topic); ++p)
      field(availability_, csv_field(topic.name + "-" + std::to_string(p) + " serving"));
  for (std::string* header : {&lag_, &throughput_head_, &latency_, &availability_}) *header += '\n';
}

void SeriesRecorder::executing(const World& world, std::uint64_t, const Event& event) {
  // The event is not executed yet: the state is that of every instant up to it.
  for (; next_ < event.at; next_ += interval_) sample(world, next_);
}

bool SeriesRecorder::watches(std::size_t note_kind) const {
  return note_kind == kNoteKind<BatchClosed> || note_kind == kNoteKind<RecordsRejected> ||
         note_kind == kNoteKind<BatchAcked>;
}

void SeriesRecorder::noted(const World& world, HostIndex who, const Note& note) {
  const auto producer = std::partition_point(producers_.begin(), producers_.end(),
                                             [who](const Producer& earlier) { return earlier.host < who; });
  if (producer == producers_.end() || producer->host != who) return;
  if (const auto* closed = get_if<BatchClosed>(&note)) {
    for (const RecordRun& run : closed->runs) sent(*producer, run);
  } else if (const auto* rejected = get_if<RecordsRejected>(&note)) {
    sent(*producer, rejected->run);
  } else if (const auto* acked = get_if<BatchAcked>(&note)) {
    const Payload* payload = world.history.payload(acked->payload);
    if (payload == nullptr) return;
    for (const RecordRun& run : payload->runs)
      for (std::int32_t i = 0; i < run.count; ++i)
        producer->latencies.push_back(nanoseconds(world.now() - run.timestamp(i)));
  }
}

void SeriesRecorder::sent(Producer& producer, const RecordRun& run) const {
  for (std::int32_t i = 0; i < run.count; ++i) {
    // Row k speaks of (k * interval, (k + 1) * interval].
    const std::int64_t at = std::max<std::int64_t>(1, nanoseconds(run.timestamp(i)));
    const auto row = static_cast<std::size_t>((at - 1) / interval_.count());
    if (row >= producer.sent.size()) producer.sent.resize(row + 1, 0);
    ++producer.sent[row];
  }
}

void SeriesRecorder::finish(const World& world) {
  if (world.now() > last_) sample(world, world.now());
}

void SeriesRecorder::sample(const World& world, Instant at) {
  const View view{world};
  const std::string time = seconds_text(at - kStart);
  for (std::string* series : {&lag_, &latency_, &availability_}) *series += time;
  sample_lag(view);
  sample_traffic(view, at);
  sample_latency();
  sample_availability(view);
  for (std::string* series : {&lag_, &latency_, &availability_}) *series += '\n';
  last_ = at;
}

void SeriesRecorder::sample_lag(const View& view) {
  static const Name& kLag = metric_of_group("lag", false);
  static const Name& kShareLag = metric_of_group("lag", true);
  for (const Group& group : groups_) {
    const bool share = view.share_history(group.name) != nullptr;
    const GroupId id = view.group(group.name);
    const core::GroupCoordinator* coordinator =
        share || moved_client(view, group.name) != nullptr ? nullptr : view.coordinator(id);
    for (const Subject& subject : group.lags) {
      const Value lag =
          coordinator != nullptr && subject.partition >= 0
              ? committed_lag(view, coordinator->committed(id), {view.topic(subject.topic), subject.partition})
              : (share ? kShareLag : kLag).evaluate({view, subject, nullptr});
      lag.is_none() ? field(lag_, "NaN") : field(lag_, lag.number);  // nothing is committed yet: there is no lag
    }
  }
}

void SeriesRecorder::sample_traffic(const View& view, Instant at) {
  Traffic row{at, {}, {}};
  for (Producer& producer : producers_) {
    const std::int64_t acked = view.history().producer(producer.host)->counts.acked;
    row.acked.push_back(acked - std::exchange(producer.acked, acked));
  }
  for (Group& group : groups_) {
    const std::int64_t delivered = view.history().group(group.name)->delivered;
    row.delivered.push_back(delivered - std::exchange(group.delivered, delivered));
  }
  traffic_.push_back(std::move(row));
}

void SeriesRecorder::sample_latency() {
  for (Producer& producer : producers_) {
    std::vector<std::int64_t>& latencies = producer.latencies;
    auto from = latencies.begin();  // no value before it is larger than one after it
    for (const std::size_t per_cent : {50, 99, 100}) {
      if (latencies.empty()) {
        field(latency_, "NaN");
        continue;
      }
      const auto rank = latencies.begin() + static_cast<std::ptrdiff_t>((latencies.size() * per_cent + 99) / 100 - 1);
      std::nth_element(std::exchange(from, rank), rank, latencies.end());
      field(latency_, millis_text(Duration{*rank}));
    }
    latencies.clear();
  }
}

// Written at the end: what was handed over is known when its batch leaves, which may be much later.
std::string SeriesRecorder::throughput() const {
  std::string text = throughput_head_;
  Instant before = kStart;
  for (std::size_t row = 0; row < traffic_.size(); ++row) {
    const Traffic& traffic = traffic_[row];
    const Duration span = traffic.at - before;
    before = traffic.at;
    const auto per_second = [span](std::int64_t count) { return count * 1'000'000'000 / span.count(); };
    text += seconds_text(traffic.at - kStart);
    for (std::size_t p = 0; p < producers_.size(); ++p) {
      const std::vector<std::int64_t>& sent = producers_[p].sent;
      field(text, per_second(row < sent.size() ? sent[row] : 0));
      field(text, per_second(traffic.acked[p]));
    }
    for (const std::int64_t delivered : traffic.delivered) field(text, per_second(delivered));
    text += '\n';
  }
  return text;
}

// state, as the controller believes: 3 every replica in sync, 2 some missing, 1 fewer than min.insync.replicas, 0 no
// leader. serving: the truth in the same numbers (availability_level). All fields of a deleted partition are empty.
void SeriesRecorder::sample_availability(const View& view) {
  const std::vector<int> levels = availability_levels(view, partitions_);
  std::string serving;
  for (std::size_t i = 0; i < partitions_.size(); ++i) {
    const TopicPartition tp = partitions_[i];
    const PartitionRegistration* of = view.metadata().partition(tp);
    if (of == nullptr) {
      availability_ += ",,,";
      serving += ',';
      continue;
    }
    const auto in_sync = static_cast<std::int32_t>(of->isr.size());
    int state = 3;
    if (of->isr.size() < of->replicas.size()) state = 2;
    if (in_sync < view.metadata().effective_min_isr(tp.topic)) state = 1;
    if (!of->leader.known()) state = 0;
    field(availability_, state);
    of->leader.known() ? field(availability_, of->leader.value()) : field(availability_, "");
    field(availability_, in_sync);
    field(serving, levels[i]);
  }
  availability_ += serving;
}

std::vector<std::pair<std::string, std::string>> SeriesRecorder::files() const {
  return {{"lag.csv", lag_},
          {"throughput.csv", throughput()},
          {"latency.csv", latency_},
          {"availability.csv", availability_}};
}

}  // namespace kafkasim::sim
