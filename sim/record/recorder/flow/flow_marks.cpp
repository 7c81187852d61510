#include "sim/record/recorder/flow/flow_marks.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "sim/run/check/verdict.hpp"
#include "sim/run/history/history.hpp"

namespace kafkasim::sim {
namespace {

// The reasons for which a group does not receive records that are in the log.
struct UndeliveredReasons {
  std::int64_t unread = 0, skipped = 0, before_start = 0;
  bool aborted = false, compacted = false;
};

UndeliveredReasons undelivered_reasons(const View& view, const Verdict& verdict, const GroupHistory& group) {
  const GroupVerdict& judged = verdict.groups.find(group.name)->second;
  UndeliveredReasons reasons{judged.all.unread, judged.all.skipped.total()};
  for (const auto& [tp, began] : group.began) {
    const PartitionHistory& partition = view.history().partition(tp);
    reasons.aborted =
        reasons.aborted || ((group.reads_committed(tp) || group.filtered.contains(tp)) && !partition.aborted.empty());
    reasons.compacted = reasons.compacted || !partition.compacted.empty();
    const std::int64_t start = group.replaced_from.contains(tp) ? group.replaced_from.at(tp) : began;
    if (start <= partition.preloaded) continue;
    reasons.before_start += partition.data_offsets(partition.preloaded, start).size();
    if (const auto read = group.partitions.find(tp); read != group.partitions.end())
      reasons.before_start -= read->second.handed_out.count(partition.preloaded, start);
  }
  return reasons;
}

// The label gives a reason only if that reason accounts for exactly these records.
const char* missing_label(const FlowCounts& client, const UndeliveredReasons& reasons, std::int64_t records) {
  if (records == client.dropped) return "flow.dropped";
  if (records == client.pending) return "flow.pending";
  if (records == reasons.unread || (records < reasons.unread && reasons.skipped + client.pending + client.dropped == 0))
    return "flow.unread";
  if (records == reasons.skipped) return "flow.skipped";
  return client.flow.is_group ? "flow.missing" : "flow.unacknowledged";
}

// A run can end with its traffic. The last records are then in transit, unless they have waited clearly longer than
// those that arrived before them.
bool are_in_transit(const FlowGrid& grid, const FlowCounts& client) {
  constexpr int kRecent = 20;  // intervals
  const std::vector<Instant> periods = flow_periods(grid, client, FlowInterval::missing);
  if (periods.empty()) return false;
  Duration usual{};
  int seen = 0;
  for (std::size_t i = client.intervals.size(); i-- > 0 && seen < kRecent;) {
    usual = std::max(usual, client.intervals[i].latencies.max());
    seen += client.intervals[i].latencies.count() > 0 && grid.edges[i] < periods.front() ? 1 : 0;
  }
  return grid.edges.back() - periods.front() <= 2 * usual + grid.shown / 100;
}

// A record that fails before it has a partition could belong to any of them.
void add_harmed_partitions(const Verdict& verdict, FlowCounts& client) {
  std::set<TopicPartition> with_skipped;
  if (client.flow.is_group)
    for (const auto& [tp, records] : verdict.groups.find(client.flow.name)->second.by_partition)
      if (records.skipped.total() > 0) with_skipped.insert(tp);
  const auto has_partition = [](TopicPartition tp) { return tp.partition >= 0; };
  for (FlowMark& mark : client.flow.marks) {
    if (mark.figure != Figure::lost && mark.figure != Figure::failed && mark.figure != Figure::skipped) continue;
    const std::set<TopicPartition>& harmed = mark.figure == Figure::lost     ? client.with_lost
                                             : mark.figure == Figure::failed ? client.with_failed
                                                                             : with_skipped;
    if (!std::ranges::all_of(harmed, has_partition)) continue;
    mark.partitions = std::ssize(harmed);
    mark.all_partitions = std::ranges::count_if(client.partitions, has_partition);
  }
}

}  // namespace

void add_flow_marks(const View& view, const Verdict& verdict, const FlowGrid& grid, FlowCounts& client) {
  using enum FlowInterval::Count;
  const GroupHistory* group = client.flow.is_group ? view.history().group(client.flow.name) : nullptr;
  const UndeliveredReasons reasons =
      group != nullptr ? undelivered_reasons(view, verdict, *group) : UndeliveredReasons{};
  const bool is_filtered =
      (reasons.aborted || reasons.compacted) && reasons.unread + reasons.skipped + client.pending + client.dropped == 0;
  std::int64_t early = reasons.before_start;
  for (FlowInterval& interval : client.intervals) {
    auto& counts = interval.counts;
    const std::int64_t rest =
        std::max<std::int64_t>(0, counts[sent] - interval.latencies.count() - counts[explained] - counts[replaced]);
    counts[before_start] = std::min(rest, early);
    early -= counts[before_start];
    counts[is_filtered ? filtered : missing] = rest - counts[before_start];
  }
  const auto add = [&](const char* kind, FlowInterval::Count count, const char* label, std::int64_t records,
                       Figure figure = Figure::none) {
    if (std::vector<Instant> edges = flow_periods(grid, client, count); records > 0 && !edges.empty())
      client.flow.marks.push_back({kind, Message{label, {{"records", records}, {"time", view.now() - edges.front()}}},
                                   std::move(edges), false, figure, records});
    return records;
  };
  client.unfinished = std::min(client.total(missing), reasons.unread + client.pending);
  if (reasons.skipped + client.dropped == 0 && are_in_transit(grid, client)) {
    client.unfinished = 0;
    if (grid.edges.back() - flow_periods(grid, client, missing).front() > grid.shown / 50 &&
        add("omitted", missing, "flow.in-transit", client.total(missing)) > 0)
      client.flow.marks.back().in_transit = true;
    for (FlowInterval& interval : client.intervals) interval.counts[missing] = 0;
  }
  std::int64_t& harmed = client.flow.harmed;
  harmed += add("lost", lost,
                group == nullptr                ? "flow.acknowledged-and-lost"
                : client.total(became_lost) > 0 ? "flow.lost"
                                                : "flow.lost-after-delivery",
                client.total(lost), Figure::lost);
  harmed += add("failed", failed, "flow.failed", client.total(failed), Figure::failed);
  harmed += add("missing", missing, missing_label(client, reasons, client.total(missing)), client.total(missing),
                client.total(missing) == reasons.skipped ? Figure::skipped : Figure::none);
  if (client.unfinished > 0 && client.unfinished == client.total(missing)) client.flow.marks.back().still_waits = true;
  add_harmed_partitions(verdict, client);
  add("omitted", resent, "flow.resent", client.total(resent));
  add("duplicated", duplicated, "flow.duplicated", client.copies, Figure::duplicated);
  if (client.total(before_start) * 8 > client.total(sent))  // the shaded start-up stands for a smaller share
    add("omitted", before_start, "flow.before-start", client.total(before_start));
  add("omitted", filtered,
      !reasons.compacted ? "flow.aborted"
      : reasons.aborted  ? "flow.filtered"
                         : "flow.compacted",
      client.total(filtered));
  if (group != nullptr) {
    add("redelivered", redelivered, "flow.redelivered", group->redelivered, Figure::redelivered);
    if (group->aborted_reads() > 0) client.flow.note = {"flow.aborted-reads", {{"records", group->aborted_reads()}}};
  }
  // The first send() of a producer waits briefly for metadata.
  if (const Duration blocked{client.total(blocked_ns)}; blocked >= 250ms)
    client.flow.marks.push_back({"blocked", Message{"flow.blocked", {{"time", blocked}}},
                                 flow_periods(grid, client, blocked_ns, (blocked / 5000).count())});
}

}  // namespace kafkasim::sim
