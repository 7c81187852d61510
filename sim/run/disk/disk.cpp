#include "sim/run/disk/disk.hpp"

#include <algorithm>

#include "core/base/id_map.hpp"
#include "core/base/invariant.hpp"
#include "core/base/lookup.hpp"

namespace kafkasim::sim {
namespace {

// The part of a new access in which no slow append keeps the disk busy anyway.
Duration added_work(const DiskQueue& disk, Instant from, Duration time) {
  const Instant begin = std::max({from, disk.busy_until, disk.writes_until});
  return time - std::min(time, std::max(disk.appends_until, begin) - begin);
}

}  // namespace

Instant DiskQueue::serve(Instant from, Duration cost) {
  work += added_work(*this, from, scaled(cost));
  busy_until = std::max(busy_until, from) + scaled(cost);
  return busy_until;
}

void DiskQueue::write_behind(Instant now, Duration cost) {
  work += added_work(*this, now, scaled(cost));
  writes_until = std::max(writes_until, now) + scaled(cost);
}

void Disk::scan(Instant now, Duration age, const IdMap<TopicPartition, Point>& log_ends) {
  for (const auto& [tp, end] : log_ends) {
    Marks& marks = marks_[tp];
    const auto young = std::find_if(marks.begin(), marks.end(), [&](const Mark& mark) { return mark.at + age > now; });
    for (auto mark = marks.begin(); mark != young; ++mark) flushed(tp, mark->end);
    marks.erase(marks.begin(), young);
    if (marks.empty() || marks.back().end.offset != end.offset) marks.push_back({now, end});
  }
}

void Disk::flushed(TopicPartition tp, Point end) {
  Point& durable = durable_[tp];
  if (end.offset > durable.offset) durable = end;
}

void Disk::truncated(TopicPartition tp, Point end) {
  const auto cut = [&end](Point& point) {
    if (end.offset < point.offset) point = end;
  };
  if (const auto found = durable_.find(tp); found != durable_.end()) cut(found->second);
  if (const auto found = marks_.find(tp); found != marks_.end())
    for (Mark& mark : found->second) cut(mark.end);
}

void Disk::deleted(TopicPartition tp) {
  durable_.erase(tp);
  marks_.erase(tp);
}

Disk::Point Disk::durable_end(TopicPartition tp) const { return value_or(durable_, tp, Point{}); }

}  // namespace kafkasim::sim
