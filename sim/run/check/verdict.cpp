#include "sim/run/check/verdict.hpp"

#include <map>
#include <string>
#include <string_view>

#include "core/base/id_map.hpp"
#include "sim/run/check/failover.hpp"
#include "sim/run/check/outside.hpp"
#include "sim/run/history/history.hpp"

namespace kafkasim::sim {
namespace {

RecordVerdict sum_of(const IdMap<TopicPartition, RecordVerdict>& parts) {
  RecordVerdict all;
  for (const auto member :
       {&RecordVerdict::in_log, &RecordVerdict::lost, &RecordVerdict::lost_unacked, &RecordVerdict::failed_in_log,
        &RecordVerdict::uncertain, &RecordVerdict::duplicated, &RecordVerdict::reordered})
    all.*member = DatedCount::sum([&](auto&& visit) {
      for (const auto& [tp, part] : parts) visit(part.*member);
    });
  for (const auto& [tp, part] : parts) all.removed += part.removed;
  return all;
}

void list_anomalies(const View& view, Verdict& verdict) {
  std::map<std::string, std::string, std::less<>> examples;
  const auto add = [&](const char* id, const DatedCount& found, const std::string& example) {
    if (found.total() == 0) return;
    examples.try_emplace(id, example);
    DatedCount& all = verdict.anomaly_dates[id];
    all = DatedCount::sum([&](auto&& visit) {
      visit(all);
      visit(found);
    });
  };
  for (const auto& [host, producer] : verdict.producers) {
    const std::string& name = view.history().host_name(host);
    const auto first = [&](const IntervalSet& records) {
      return records.empty() ? name : name + "#" + std::to_string(records.intervals().begin()->first);
    };
    add("lost-write", producer.all.lost, first(producer.lost_records));
    add("duplicate", producer.all.duplicated, first(producer.duplicated_records));
    add("nonmonotonic-send", producer.all.reordered, name);
  }
  for (const auto& [name, group] : verdict.groups) {
    add("poll-skip", group.all.skipped, name);
    // A share group promises no order.
    if (view.share_history(name) == nullptr) add("nonmonotonic-poll", group.all.out_of_order, name);
  }
  // A read_uncommitted consumer is meant to receive aborted records.
  for (const GroupSpec& group : view.scenario().consumers)
    for (const auto& [tp, part] : view.history().group(group.name)->partitions)
      add("aborted-read", part.aborted_read_committed, group.name);
  for (const auto& [tp, partition] : view.history().partitions())
    if (!partition.read_and_lost.empty())
      add("inconsistent-offsets", partition.read_and_lost_dates, view.names().name(tp));
  for (const std::string_view id : kDetectedAnomalies)
    if (const auto found = verdict.anomaly_dates.find(id); found != verdict.anomaly_dates.end())
      verdict.anomalies.push_back({found->first, found->second.total(), examples.at(found->first)});
}

}  // namespace

Verdict judge(const View& view) {
  Verdict verdict;
  for (const auto& [host, history] : view.history().producers()) verdict.producers[host];
  judge_lost(view, verdict, judge_stored(view, verdict));
  judge_outside_order(view, verdict);
  judge_keys(view, verdict);
  judge_delivery(view, verdict);
  judge_failover(view, verdict);
  judge_effects(view, verdict);
  for (auto& [host, producer] : verdict.producers) producer.all = sum_of(producer.by_partition);
  list_anomalies(view, verdict);
  return verdict;
}

Verdict::Verdict() = default;
DEFINE_SPECIAL_MEMBERS(Verdict)

}  // namespace kafkasim::sim
