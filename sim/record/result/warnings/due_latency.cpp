#include "sim/record/result/warnings/due_latency.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "core/base/invariant.hpp"
#include "sim/record/result/result.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/run/metrics/statistic.hpp"
#include "sim/run/simulation/gc_roots.hpp"
#include "sim/run/world/host.hpp"

namespace kafkasim::sim {
namespace {

struct TimeFromSend {
  std::string_view name;               // of the metric, or of the figures without their statistic
  std::optional<GroupLatency> step{};  // a producer's latency has none
  bool omits_start_up = false;
};

constexpr TimeFromSend kMetricsFromSend[] = {
    {"latency"},
    {"end_to_end", GroupLatency::end_to_end},
    {"first_delivery", GroupLatency::first_delivery},
    {"time_to_processed", GroupLatency::time_to_processed},
    {"time_from_first_send", GroupLatency::time_from_first_send},
};

constexpr TimeFromSend kFiguresFromSend[] = {
    {"latency"},
    {"all_deliveries", GroupLatency::end_to_end, true},
    {"end_to_end", GroupLatency::first_delivery, true},
    {"end_to_end_with_start_up", GroupLatency::first_delivery},
    {"time_to_processed", GroupLatency::time_to_processed, true},
    {"time_from_first_send", GroupLatency::time_from_first_send, true},
};

constexpr std::pair<std::string_view, std::string_view> kFigureStatistics[] = {
    {"median_", "p50"}, {"p99_", "p99"}, {"max_", "max"}, {"mean_", "mean"}};

// The row of a metric, or null, and the statistic that the name of a figure contains.
std::pair<const TimeFromSend*, std::string_view> find_time_from_send(std::string_view metric) {
  for (const TimeFromSend& row : kMetricsFromSend)
    if (row.name == metric) return {&row, ""};
  for (const auto& [prefix, statistic] : kFigureStatistics)
    for (const TimeFromSend& row : kFiguresFromSend)
      if (metric.starts_with(prefix) && metric.substr(prefix.size()) == row.name) return {&row, statistic};
  return {};
}

const ProducerHistory& named_producer(const View& view, const std::string& name) {
  return *view.history().producer(view.find(name)->index);
}

LatencyHistogram produce_waits(const View& view, const std::vector<std::string>& producers, std::optional<Span> range) {
  LatencyHistogram waits;
  for (const std::string& name : producers) {
    const ProducerHistory& history = named_producer(view, name);
    if (!range) {
      waits.merge(history.latency_from_due ? *history.latency_from_due : history.latency);
      continue;
    }
    history.payloads.each([&](PayloadId, const Payload& payload) {
      if (payload.state == Payload::State::acked && payload.done >= range->begin && payload.done <= range->end)
        for (const RecordRun& run : payload.runs) history.late.add_waits(run, payload.done, waits);
    });
  }
  return waits;
}

LatencyHistogram group_waits(const History& history, const GroupHistory& group, GroupLatency step,
                             std::optional<Span> range) {
  if (!range) return group.latency_from_due(step);
  LatencyHistogram waits;
  if (step != GroupLatency::end_to_end) {
    group.latency(step).each_within(range->begin, range->end, [&](const TimedRecords& record) {
      record.add_waits(history.producer(record.producer)->late, waits);
    });
    return waits;
  }
  for (const Delivery& delivery : group.deliveries) {
    const Payload* payload = history.payload(delivery.payload);
    const std::optional<HostIndex> producer = history.producer_of(delivery.payload);
    if (payload == nullptr || !producer || delivery.at < range->begin || delivery.at > range->end) continue;
    const LateSends& late = history.producer(*producer)->late;
    each_part(payload->runs, delivery.skip, delivery.count,
              [&](const RecordRun& run) { late.add_waits(run, delivery.at, waits); });
  }
  return waits;
}

Value figure_statistic(const LatencyFigures& latency, std::string_view statistic) {
  if (latency.count == 0) return Value::none();
  return Value::duration(statistic == "p50" ? latency.p50 : statistic == "p99" ? latency.p99 : latency.max);
}

}  // namespace

bool counts_from_send(std::string_view metric) { return find_time_from_send(metric).first != nullptr; }

std::vector<std::string> first_producers(const View& view, std::string_view metric, const Subject& subject,
                                         std::vector<std::string> direct) {
  const TimeFromSend* row = find_time_from_send(metric).first;
  const GroupSpec* own = view.group_spec(subject.group);
  if (row == nullptr || !row->step || own == nullptr) return direct;
  std::vector<std::string> producers;
  std::vector<const GroupSpec*> readers{own};
  for (std::size_t next = 0; next < readers.size(); ++next)
    for (const ProducerSpec& producer : view.scenario().producers) {
      const auto is_read = [&](const std::string& topic) { return may_read(*readers[next], topic); };
      if (std::ranges::none_of(producer.topics, is_read)) continue;
      if (!std::ranges::contains(producers, producer.name)) producers.push_back(producer.name);
      // A dead letter can count from the send() of its original.
      const bool follows = producer.pipeline.empty() ? row->step >= GroupLatency::time_to_processed
                                                     : row->step == GroupLatency::time_from_first_send;
      const GroupSpec* writer = view.group_spec(producer.member.substr(0, producer.member.rfind('/')));
      if (follows && writer != nullptr && !std::ranges::contains(readers, writer)) readers.push_back(writer);
    }
  return producers;
}

Value latency_from_due(const View& view, const Result& result, std::string_view metric, const Subject& subject,
                       const std::vector<std::string>& producers, std::optional<Span> range) {
  const auto [row, of_figure] = find_time_from_send(metric);
  INVARIANT(row != nullptr, "the metric counts from send()");
  const std::string_view statistic = of_figure.empty() ? std::string_view{subject.word} : of_figure;
  const GroupHistory* group = view.history().group(subject.group);
  if (row->step && group == nullptr) return Value::none();
  const StartUpFigures* later = row->omits_start_up ? find_figures(result.start_ups, subject.group) : nullptr;
  if (row->step && later != nullptr && later->is_separate())
    return figure_statistic(later->from_due.at(static_cast<std::size_t>(*row->step)), statistic);
  LatencyHistogram waits =
      row->step ? group_waits(view.history(), *group, *row->step, range) : produce_waits(view, producers, range);
  // The record that was overdue for longest may never have been sent.
  if (statistic == "max" && !range)
    for (const std::string& name : producers) waits.add(named_producer(view, name).late.longest());
  return histogram_statistic(waits, statistic);
}

}  // namespace kafkasim::sim
