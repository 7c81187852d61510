#include "sim/record/recorder/series/series_recorder.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "sim/common/text/csv.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/record/recorder/partition_availability.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/progress/omitted_load.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxOffsetPartitions = 16;

// As the controller believes: 3 fully replicated, 2 under-replicated, 1 below min.insync.replicas, 0 no leader.
int believed_availability(const View& view, TopicPartition tp, const PartitionRegistration& partition) {
  if (!partition.leader.known()) return 0;
  if (std::ssize(partition.isr) < view.metadata().effective_min_isr(tp.topic)) return 1;
  return partition.is_under_replicated() ? 2 : 3;
}

// A scenario without a duration may end after milliseconds or after hours.
Duration interval_after(const Scenario& scenario, Instant at) {
  if (scenario.duration) return sampling_interval(*scenario.duration);
  return at - kStart < 400ms ? Duration{1ms} : sampling_interval(at - kStart);
}

bool lacks_a_broker(const std::vector<BrokerId>& brokers, const std::vector<BrokerId>& required) {
  return std::ranges::any_of(required, [&](BrokerId id) { return !std::ranges::contains(brokers, id); });
}

// A lag without load is 0, which says nothing about the lag of a whole run. So these samples have no value.
[[gnu::cold]] void mark_omitted_load(const OmittedLoad& omitted, SeriesTable& table) {
  for (const auto& period : omitted.periods) table.omitted.emplace_back(period->begin, period->end);
  for (SeriesColumn& series : table.columns) {
    if (!has_peaks(series.kind)) continue;
    for (std::size_t i = 0; i < series.samples.size(); ++i)
      if (omitted.contains(table.times(series.kind)[i])) series.samples[i].reset();
    std::erase_if(series.extremes,
                  [&](const SeriesPoint& point) { return point.value == 0 && omitted.contains(point.at); });
  }
}

}  // namespace

std::int64_t sends_before(const View& view, HostIndex producer, Instant until) {
  const ProducerDriver* driver = view.producer_driver(producer);
  const std::int64_t counted = view.history().producer(producer)->counts.sent;
  if (driver == nullptr) return counted;
  return counted + sends_due(view.host(producer), view.scenario().producers[driver->spec], *driver, until);
}

SeriesRecorder::SeriesRecorder(const World& world, const FileChoice& range, LagMeter& lag)
    : range_{range}, faults_{world} {
  const View view{world};
  const std::optional<Duration>& duration = world.scenario().duration;
  if (range_.to == kNever && duration) range_.to = kStart + *duration;
  table_.interval = sampling_interval(duration.value_or(40s));
  next_end_ = next_sample(kStart, table_.interval);
  add_lags(view, lag);
  add_rates(view);
  add_latencies(view);
  std::vector<TopicPartition> partitions;
  for (const TopicId topic : view.topics_of_interest())
    for (const TopicPartition tp : view.partitions(topic)) partitions.push_back(tp);
  add_availability(view, partitions);
  add_counts(view);
  add_queues(view.scenario());
  if (view.outside() != nullptr) add_real_counts(view);
  for (std::size_t i = 0; i < std::min(partitions.size(), kMaxOffsetPartitions); ++i)
    add_offsets(view, partitions[i], *view.metadata().partition(partitions[i]));
  add_curves(view, nullptr);
}

Instant SeriesRecorder::next_sample(Instant last, Duration interval) const {
  constexpr std::int64_t kSamples = 400;
  if (last < range_.from) return std::min(last + interval, range_.from);
  if (last >= range_.to) return last + interval;
  return std::min(range_.to, last + std::clamp<Duration>((range_.to - range_.from) / kSamples, 1us, interval));
}

void SeriesRecorder::sample(const View& view, bool from_zero) {
  if (!from_zero) record_levels(view);
  (from_zero ? table_.times_from_zero : table_.interval_ends).push_back(view.now());
  for (const auto& [series, probe] : sampled_) {
    if (starts_at_zero(series->kind) == from_zero) series->samples.push_back(probe(view));
    if (from_zero) series->end_interval();
  }
}

// Each change of a level is an extreme, so that a short outage has its exact start and end.
void SeriesRecorder::record_levels(const View& view) {
  const std::vector<int> serving = availability_levels(view, partitions_);
  const auto record = [&view](SeriesColumn& series, int level) {
    if (series.extremes.empty() || series.extremes.back().value != level) series.add_extreme(view.now(), level);
  };
  for (std::size_t i = 0; i < partitions_.size(); ++i)
    if (const PartitionRegistration* partition = view.metadata().partition(partitions_[i])) {
      record(*levels_[i].serving, serving[i]);
      record(*levels_[i].believed, believed_availability(view, partitions_[i], *partition));
    }
}

void SeriesRecorder::end_instant(const View& view) {
  for (const auto& [series, probe] : followed_) series->observe(view.now(), probe(view));
  if (std::exchange(levels_may_change_, false)) record_levels(view);
}

bool SeriesRecorder::watches(std::size_t note_kind) const {
  return note_kind == kNoteKind<PartitionChanged> || note_kind == kNoteKind<LogTruncated>;
}

void SeriesRecorder::executing(const World& world, std::uint64_t, const Event& event) {
  faults_.observe(world, event.at);
  if ((world.touched & domain::timeline) != 0) levels_may_change_ = true;
  if (event.at != now_ && (levels_may_change_ || !followed_.empty())) end_instant(View{world, now_});
  now_ = event.at;
  if (event.kind == event_kind::entry) levels_may_change_ = true;
  for (; next_end_ < event.at; next_end_ = next_sample(next_end_, table_.interval))
    sample(View{world, next_end_}, false);
  while (next_from_zero_ < event.at) {
    sample(View{world, next_from_zero_}, true);
    next_from_zero_ = next_sample(next_from_zero_, interval_after(world.scenario(), next_from_zero_));
  }
}

void SeriesRecorder::noted(const World& world, HostIndex who, const Note& note) {
  if (const auto* truncated = get_if<LogTruncated>(&note)) return add_truncation(View{world}, who, *truncated);
  levels_may_change_ = true;
  add_change(View{world}, get<PartitionChanged>(note));
}

// A follower can refill its log between two samples, so both ends of a truncation are extremes. The replica need not
// have a sampled column.
void SeriesRecorder::add_truncation(const View& view, HostIndex broker, const LogTruncated& truncated) {
  const std::string partition = view.names().name(truncated.partition);
  if (truncated.from <= truncated.to || partition.starts_with("__")) return;
  table_.columns.push_back({SeriesKind::offsets, partition + " log_end on " + view.host(broker).name});
  for (const Offset end : {truncated.from, truncated.to}) table_.columns.back().add_extreme(view.now(), end.value());
}

// A topic that is created again keeps its columns.
void SeriesRecorder::add_partition(const View& view, TopicPartition tp, const PartitionRegistration& partition) {
  if (std::ranges::contains(partitions_, tp)) return;
  if (partitions_.size() < kMaxOffsetPartitions) add_offsets(view, tp, partition);
  add_availability(view, {tp});
  for (const GroupSpec& group : view.scenario().consumers)
    if (std::ranges::contains(group.topics, view.names().topic(tp.topic)))
      add_partition_lag(view, view.group(group.name), tp);
}

// The conditions are those of the metrics `elections`, `isr_shrinks` and `isr_expands`.
void SeriesRecorder::add_change(const View& view, const PartitionChanged& changed) {
  const PartitionRegistration &before = changed.before, &after = changed.after;
  const std::string partition = view.names().name(changed.partition);
  if (partition.starts_with("__")) return;
  if (before.replicas.empty()) return add_partition(view, changed.partition, after);
  std::vector<BrokerId> members = after.isr;
  std::ranges::sort(members);
  std::string isr;
  for (const BrokerId id : members) isr += (isr.empty() ? "" : " ") + std::to_string(id.value());
  const auto add_row = [&](const char* change) {
    changes_ += fmt::format("{},{},{},{},{}\n", seconds_text(view.now() - kStart), csv_field(partition), change,
                            after.leader.known() ? std::to_string(after.leader.value()) : "", isr);
  };
  if (after.leader.known() && after.leader_epoch > before.leader_epoch)
    add_row(changed.unclean ? "unclean_election" : "election");
  if (before.leader.known() && !after.leader.known()) add_row("offline");
  if (lacks_a_broker(after.isr, before.isr)) add_row("isr_shrink");
  if (lacks_a_broker(before.isr, after.isr)) add_row("isr_expand");
}

SeriesTable SeriesRecorder::finish(const World& world, const Verdict& verdict) {
  const View view{world};
  faults_.observe(world, world.now());
  end_instant(view);
  if (view.now() > (table_.interval_ends.empty() ? kStart : table_.interval_ends.back())) sample(view, false);
  verdict_ = &verdict;
  sample(view, true);
  add_curves(view, &verdict);
  add_final_counts(view, verdict);
  if (view.omitted() != nullptr) mark_omitted_load(*view.omitted(), table_);
  return std::move(table_);
}

}  // namespace kafkasim::sim
