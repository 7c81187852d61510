#include "sim/record/recorder/lag_meter.hpp"

#include <utility>

#include "core/group/coordinator.hpp"
#include "core/replication/partition.hpp"
#include "sim/record/recorder/series/series_table.hpp"
#include "sim/run/progress/lag_sum.hpp"
#include "sim/run/progress/omitted_load.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

LagMeter::LagMeter(const World& world)
    : groups_(world.scenario().consumers.size()), start_ups_{world}, real_{world}, now_{world.now()} {}

void LagMeter::report_to(GroupId group, Columns columns) {
  if (group.value() >= std::ssize(groups_)) return real_.report_to(group, *columns.committed);
  groups_[static_cast<std::size_t>(group.value())].columns = columns;
}

void LagMeter::executing(const World& world, std::uint64_t /*number*/, const Event& event) {
  if (event.at == now_) return;
  if (real_.is_needed()) real_.measure(View{world, now_});
  // Most events change no lag.
  const LagCache& cache = world.lag_cache;
  if (!cache.changed.empty() || cache.version != version_ ||
      std::pair{View{world}.metadata().end, View{world}.served_metadata().end} != cache.metadata_end)
    look(world);
  traffic_ = world.phase == Phase::traffic;
  now_ = event.at;
  start_ups_.advance(world, now_);
}

const LagFigures& LagMeter::finish(const World& world, std::size_t group) {
  look(world);
  return groups_[group].figures;
}

const RealLagMeter& LagMeter::finish_real(const World& world) {
  real_.measure(View{world});
  return real_;
}

void LagMeter::look(const World& world) {
  const View view{world, now_};
  LagCache& cache = current_lag_cache(view);
  if (std::exchange(version_, cache.version) != cache.version)
    for (std::size_t group = 0; group < groups_.size(); ++group) cache.mark_changed(group);
  changed_.swap(cache.changed);
  for (const std::size_t group : changed_) {
    measure(view, group);
    cache.groups[group].changed = false;
    if (cache.groups[group].commits_changed) cache.mark_changed(group);  // its coordinator is loading
  }
  changed_.clear();
}

void LagMeter::measure(const View& view, std::size_t number) {
  const GroupId id{static_cast<std::int32_t>(number)};
  Group& group = groups_[number];
  LagFigures& figures = group.figures;
  GroupLag& cached = view.lag_cache().groups[number];
  constexpr auto kCommitted = static_cast<std::size_t>(LagKind::committed);
  GroupLag::Sum& sum = cached.sums[kCommitted];
  const std::optional<std::int64_t> lag = figures.at_end = lag_sum(view, id, LagKind::committed);
  const Columns& columns = group.columns;
  if (columns.committed != nullptr) columns.committed->observe(now_, lag);
  if (const std::int64_t unknown = std::ssize(cached.parts) - sum.known;
      records_gaps_ &&
      (std::exchange(group.unknown, unknown) != unknown || (unknown > 0 && now_ >= group.next_gap_check)))
    update_gaps(view, number);
  if (traffic_) figures.with_traffic = lag;
  figures.measured = figures.measured || lag.has_value();
  // Another reader of the cache may have seen a value that did not last until the end of its instant.
  if (sum.largest > figures.max_partition && cached.parts.at(sum.largest_in).lag[kCommitted] != sum.largest) {
    sum.largest = figures.max_partition;
    for (const auto& [tp, part] : cached.parts) sum.largest = std::max(sum.largest, part.lag[kCommitted]);
  }
  figures.max_partition = sum.largest;
  if (lag > figures.peak_committed_lag) {
    figures.at_first_commit = figures.peak_committed_lag == 0 && *lag > 1;
    figures.peak_committed_lag = *lag;
    figures.peak_committed_lag_at = now_;
    figures.drained.reset();
    group.partitions = sum.known;
  } else if (lag == 0 && figures.peak_committed_lag > 0 && !figures.drained && sum.known >= group.partitions) {
    if (view.omitted() == nullptr || !view.omitted()->contains(now_)) figures.drained = now_;  // else it lacks load
  }

  if (start_ups_.group(number).completed != kNever)
    measure_after_start_up(view, number, cached.appended, cached.backlog_may_jump);

  // The backlog costs more to compute. Below its peak, a bound is enough.
  group.bound += std::exchange(cached.appended, 0);
  const std::int64_t peak = columns.lag == nullptr ? figures.peak_lag : columns.lag->high.value_or(SeriesPoint{}).value;
  // Only a jump can add repeats.
  if (cached.backlog_may_jump && columns.repeats != nullptr) columns.repeats->observe(now_, repeats_sum(view, id));
  if (!std::exchange(cached.backlog_may_jump, false) && group.bound <= peak) return;
  const std::optional<std::int64_t> backlog = lag_sum(view, id, LagKind::unprocessed);
  group.bound = backlog.value_or(0);
  if (columns.lag != nullptr) columns.lag->observe(now_, backlog);
  if (group.bound <= figures.peak_lag) return;
  figures.peak_lag = group.bound;
  figures.peak_lag_at = now_;
}

void LagMeter::update_gaps(const View& view, std::size_t number) {
  groups_[number].next_gap_check = later(now_, 100ms);
  bool lacks_leader = false, lacks_offset = false;
  const GroupLag& cached = view.lag_cache().groups[number];
  for (const auto& [tp, part] : cached.parts) {
    if (part.lag[static_cast<std::size_t>(LagKind::committed)] >= 0 || view.metadata().partition(tp) == nullptr)
      continue;
    const core::Partition* leader = view.leader_replica(tp);
    lacks_leader = leader == nullptr || !leader->is_leader();
    if (lacks_leader) break;
    lacks_offset = lacks_offset || view.history().partition(tp).log_end > 0;
  }
  std::vector<LagGap>& gaps = groups_[number].gaps;
  const bool is_open = !gaps.empty() && gaps.back().to == kNever, is_unknown = lacks_leader || lacks_offset;
  using enum LagGap::Reason;
  const GroupId id{static_cast<std::int32_t>(number)};
  const core::GroupCoordinator* coordinator = lacks_offset ? view.coordinator(id) : nullptr;
  const std::int32_t shard = coordinator != nullptr ? view.offsets_partition(id).partition : 0;
  const bool loads = coordinator != nullptr && !view.history().group(id).committed.empty() &&
                     (coordinator->loading(shard) || !coordinator->leads(shard));
  const LagGap::Reason reason = lacks_leader ? no_leader : loads ? loading : no_offset;
  // A new coordinator loads the offsets at the end of its failover.
  if (is_open && is_unknown && (gaps.back().reason == reason || reason == loading)) return;
  if (is_open) gaps.back().to = now_;
  if (is_unknown) gaps.push_back({now_, kNever, reason});
}

void LagMeter::measure_after_start_up(const View& view, std::size_t number, std::int64_t appended, bool may_jump) {
  LagFigures& figures = groups_[number].figures;
  std::int64_t& bound = groups_[number].later_bound;
  figures.peak_committed_lag_after_start_up =
      std::max(figures.peak_committed_lag_after_start_up, figures.at_end.value_or(0));
  if (bound < 0 || may_jump || bound + appended > figures.peak_lag_after_start_up)
    bound = lag_sum(view, GroupId{static_cast<std::int32_t>(number)}, LagKind::unprocessed).value_or(0);
  else
    bound += appended;
  figures.peak_lag_after_start_up = std::max(figures.peak_lag_after_start_up, bound);
}

}  // namespace kafkasim::sim
