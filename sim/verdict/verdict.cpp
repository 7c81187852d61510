#include "sim/verdict/verdict.hpp"

#include "sim/check/history.hpp"

namespace kafkasim::sim {
namespace {

RecordVerdict sum_of(const std::map<TopicPartition, RecordVerdict>& parts) {
  RecordVerdict all;
  for (const auto member : {&RecordVerdict::in_log, &RecordVerdict::lost, &RecordVerdict::lost_unacked,
                            &RecordVerdict::failed_in_log, &RecordVerdict::duplicated, &RecordVerdict::reordered})
    all.*member = DatedCount::sum([&](auto&& visit) {
      for (const auto& [tp, part] : parts) visit(part.*member);
    });
  for (const auto& [tp, part] : parts) all.indeterminate += part.indeterminate;
  return all;
}

}  // namespace

Verdict judge(const View& view) {
  Verdict verdict;
  for (const auto& [host, history] : view.history().producers()) verdict.producers[host];
  judge_lost(view, verdict, judge_stored(view, verdict));
  judge_keys(view, verdict);
  judge_delivery(view, verdict);
  judge_effects(view, verdict);

  Anomaly lost{"lost-write"}, duplicate{"duplicate"}, reordered{"nonmonotonic-send"}, skipped{"poll-skip"},
      back{"nonmonotonic-poll"};
  for (auto& [host, producer] : verdict.producers) {
    producer.all = sum_of(producer.by_partition);
    const std::string& name = view.history().host_name(host);
    const auto first = [&](const IntervalSet& records) {
      return records.empty() ? name : name + "#" + std::to_string(records.intervals().begin()->first);
    };
    const auto count = [](Anomaly& anomaly, std::int64_t times, const std::string& example) {
      if (times > 0 && anomaly.count == 0) anomaly.first = example;
      anomaly.count += times;
    };
    count(lost, producer.all.lost.total(), first(producer.lost_records));
    count(duplicate, producer.all.duplicated.total(), first(producer.duplicated_records));
    count(reordered, producer.all.reordered.total(), name);
  }
  for (const auto& [name, group] : verdict.groups) {
    if (group.all.skipped.total() > 0 && skipped.count == 0) skipped.first = name;
    skipped.count += group.all.skipped.total();
    if (group.all.out_of_order.total() > 0 && back.count == 0) back.first = name;
    back.count += group.all.out_of_order.total();
  }
  for (Anomaly* anomaly : {&lost, &duplicate, &reordered, &skipped, &back})
    if (anomaly->count > 0) verdict.anomalies.push_back(std::move(*anomaly));
  return verdict;
}

Verdict::Verdict() = default;
DEFINE_SPECIAL_MEMBERS(Verdict)

}  // namespace kafkasim::sim
