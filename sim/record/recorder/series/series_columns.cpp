// The columns of the table of series.
#include <algorithm>
#include <memory>
#include <utility>

#include "core/base/invariant.hpp"
#include "sim/record/recorder/lag_meter.hpp"
#include "sim/record/recorder/series/series_recorder.hpp"
#include "sim/run/check/outside.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/expect/condition.hpp"
#include "sim/run/expect/metric_uses.hpp"
#include "sim/run/history/outside_history.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/run/progress/lag_sum.hpp"
#include "sim/run/progress/latency_window.hpp"
#include "sim/run/progress/omitted_load.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/model/admin_verbs.hpp"

namespace kafkasim::sim {
namespace {

// Returns a function that evaluates the metric `name` of one table of metrics.
auto metric_probe(std::span<const Name> table, std::string_view name, Subject subject) {
  const auto row = std::ranges::find_if(table, [name](const Name& metric) { return metric.name == name; });
  INVARIANT(row != table.end(), "a series names a metric of this table");
  return [bound = BoundName{&*row, std::move(subject)}](const View& view) {
    const Value value = bound.evaluate(view, nullptr);
    return value.is_none() ? SeriesSample{} : SeriesSample{value.number};
  };
}

bool is_real(const View& view, GroupId group) { return group.value() >= std::ssize(view.scenario().consumers); }

std::string group_label(const View& view, GroupId group) {
  return is_real(view, group) ? real_group_name(view, group) : view.names().group(group);
}

std::vector<TopicPartition> listed_partitions_of(const View& view, GroupId group) {
  std::vector<TopicPartition> partitions;
  if (const GroupSpec* spec = view.group_spec(view.names().group(group))) {
    for (const std::string& subscribed : spec->topics)
      for (const TopicPartition tp : view.partitions(view.topic(subscribed))) partitions.push_back(tp);
    for (const AssignedPartition& own : spec->assign) partitions.push_back({view.topic(own.topic), own.partition});
  } else if (view.outside()->outlines.contains(group)) {
    for (const auto& [tp, first] : view.outside()->outlines.at(group).first_offsets) partitions.push_back(tp);
  }
  return partitions;
}

// The first replicas of a partition, and then those that a `reassign` entry adds.
std::vector<BrokerId> replicas_at_any_time(const View& view, TopicPartition tp, std::vector<BrokerId> replicas) {
  const auto names_partition = [&](const AssignedPartition& named) {
    return named.topic == view.names().topic(tp.topic) && (named.partition < 0 || named.partition == tp.partition);
  };
  for (const Entry& entry : view.scenario().timeline) {
    const auto* move = entry.get_if<verbs::Reassign>();
    if (move == nullptr || std::ranges::none_of(move->partitions, names_partition)) continue;
    for (const int id : move->replicas)
      if (view.scenario().cluster.has_broker(id) && !std::ranges::contains(replicas, BrokerId{id}))
        replicas.emplace_back(id);
  }
  return replicas;
}

// The History gets the latencies of an omitted period only at its end.
template <class Client>
void advance_window(LatencyWindow& window, const LatencyHistogram& latencies, const View& view, Client client,
                    ClientLoad::Latency step) {
  const OmittedLoad* omitted = view.omitted();
  const ClientLoad* load = omitted != nullptr && omitted->is_open ? omitted->periods.back()->load.of(client) : nullptr;
  if (load == nullptr) return window.advance(latencies);
  LatencyHistogram estimated = latencies;
  estimated.add_copies(load->latencies[step], omitted->periods.back()->before(view.now(), load->records));
  window.advance(estimated);
}

SeriesSample millionths(const Value& value) {
  if (value.kind == Value::Kind::duration) return value.number / 1000;
  if (!value.is_number() && value.kind != Value::Kind::boolean) return std::nullopt;
  const double number = static_cast<double>(value.number) / static_cast<double>(value.divisor);
  return static_cast<std::int64_t>(std::clamp(number * 1e6, -9e18, 9e18));
}

}  // namespace

SeriesColumn& SeriesRecorder::add(SeriesKind kind, std::string name, Probe probe, bool in_millionths) {
  table_.columns.push_back({kind, std::move(name), in_millionths});
  SeriesColumn& series = table_.columns.back();
  if (!probe) return series;
  series.samples.resize(table_.times(kind).size());  // a column that is added during the run has no earlier values
  sampled_.push_back({&series, std::move(probe)});
  return series;
}

void SeriesRecorder::add_partition_lag(const View& view, GroupId group, TopicPartition tp) {
  add(SeriesKind::committed_lag, group_label(view, group) + " " + view.names().name(tp),
      [group, tp](const View& now) { return lag_part(now, group, LagKind::committed, tp); });
}

void SeriesRecorder::add_lags(const View& view, LagMeter& meter) {
  for (const GroupId group : all_groups(view)) {
    const std::string name = group_label(view, group);
    const auto sum = [group](LagKind kind) { return [=](const View& now) { return lag_sum(now, group, kind); }; };
    LagMeter::Columns columns{&add(SeriesKind::committed_lag, name, sum(LagKind::committed))};
    for (const TopicPartition tp : listed_partitions_of(view, group)) add_partition_lag(view, group, tp);
    if (!is_real(view, group)) {
      columns.lag = &add(SeriesKind::lag, name, sum(LagKind::unprocessed));
      columns.repeats = &add(SeriesKind::repeats, name, [group](const View& now) { return repeats_sum(now, group); });
    }
    meter.report_to(group, columns);
  }
}

void SeriesRecorder::add_rates(const View& view) {
  const auto add_rate = [this](std::string name, auto client, auto total) {
    add(SeriesKind::throughput, std::move(name), [=, last = SeriesPoint{kStart, 0}](const View& now) mutable {
      const SeriesPoint before = std::exchange(last, SeriesPoint{now.now(), total(now) + omitted_records(now, client)});
      return (last.value - before.value) * 1'000'000'000 / (last.at - before.at).count();
    });
  };
  for (const auto& producer : view.history().producers()) {
    const HostIndex host = producer.first;
    add_rate(view.host(host).name + " sent", host,
             [host](const View& now) { return sends_before(now, host, now.now() + 1ns); });
    add_rate(view.host(host).name + " acked", host,
             [host](const View& now) { return now.history().producer(host)->counts.acked; });
  }
  for (const GroupSpec& group : view.scenario().consumers)
    add_rate(group.name + " delivered", view.group(group.name),
             [id = view.group(group.name)](const View& now) { return now.history().group(id).delivered; });
}

void SeriesRecorder::add_latencies(const View& view) {
  // The first of the three columns moves their window.
  const auto add_percentiles = [this](SeriesKind kind, const std::string& client_name, auto client,
                                      ClientLoad::Latency step, auto histogram_of) {
    const auto window = std::make_shared<LatencyWindow>();
    for (const auto& [name, percent] : {std::pair{" p50_ms", 50}, {" p99_ms", 99}, {" max_ms", 100}}) {
      const auto probe = [=, rank = percent](const View& now) {
        if (rank == 50) advance_window(*window, *histogram_of(now.history()), now, client, step);
        const std::optional<Duration> value = window->percentile(rank);
        return value ? SeriesSample{value->count()} : SeriesSample{};
      };
      add(kind, client_name + name, probe, true);
    }
  };
  for (const auto& producer : view.history().producers())
    add_percentiles(SeriesKind::latency, view.host(producer.first).name, producer.first, ClientLoad::produce,
                    [host = producer.first](const History& history) { return &history.producer(host)->latency; });
  for (const GroupSpec& group : view.scenario().consumers) {
    const GroupId id = view.group(group.name);
    add_percentiles(SeriesKind::end_to_end, group.name, id, ClientLoad::end_to_end,
                    [id](const History& history) { return &history.group(id).end_to_end; });
    add_percentiles(SeriesKind::first_delivery, group.name, id, ClientLoad::first_delivery,
                    [id](const History& history) { return &history.group(id).first_delivery.histogram(); });
  }
}

// All fields of a deleted partition are empty. A level is the last extreme of its column; see record_levels().
void SeriesRecorder::add_availability(const View& view, const std::vector<TopicPartition>& partitions) {
  const std::size_t first = partitions_.size();
  partitions_.append_range(partitions);
  levels_.resize(partitions_.size());
  const auto add_field = [&](std::size_t i, const char* name, auto field) -> SeriesColumn& {
    const TopicPartition tp = partitions_[i];
    return add(SeriesKind::availability, view.names().name(tp) + name, [tp, field](const View& now) {
      const PartitionRegistration* partition = now.metadata().partition(tp);
      return partition == nullptr ? SeriesSample{} : SeriesSample{field(*partition)};
    });
  };
  for (std::size_t i = first; i < partitions_.size(); ++i) {
    levels_[i].believed =
        &add_field(i, " state", [this, i](const auto&) { return levels_[i].believed->extremes.back().value; });
    add_field(i, " leader",
              [](const auto& of) { return of.leader.known() ? SeriesSample{of.leader.value()} : SeriesSample{}; });
    add_field(i, " isr", [](const auto& of) { return std::ssize(of.isr); });
  }
  for (std::size_t i = first; i < partitions_.size(); ++i)
    levels_[i].serving =
        &add_field(i, " serving", [this, i](const auto&) { return levels_[i].serving->extremes.back().value; });
}

void SeriesRecorder::add_counts(const View& view) {
  for (const auto& producer : view.history().producers()) {
    const HostIndex host = producer.first;
    const std::string& name = view.host(host).name;
    const auto count_of = [host](const View& now) { return &now.history().producer(host)->counts; };
    add(SeriesKind::records, name + " acked",
        [count_of, host](const View& now) { return count_of(now)->acked + omitted_records(now, host); });
    if (!producer.second.outside)
      add(SeriesKind::records, name + " failed", [count_of](const View& now) { return count_of(now)->failed; });
    add(SeriesKind::records, name + " removed", [this, host, count_of](const View& now) {
      return verdict_ != nullptr ? verdict_->producers.at(host).all.removed : count_of(now)->removed;
    });
    last_columns_.push_back({SeriesKind::records, name + " at_risk"});
    sampled_.push_back({&last_columns_.back(), [host](const View& now) { return now.single_copies().peak(host); }});
  }
  for (const GroupSpec& group : view.scenario().consumers) {
    Subject subject;
    subject.group = group.name;
    const auto add_metrics = [&](std::span<const Name> table, std::initializer_list<const char*> metrics) {
      for (const char* metric : metrics)
        add(SeriesKind::records, group.name + " " + metric, metric_probe(table, metric, subject));
    };
    add_metrics(group_names(), {"delivered", "processed", "redelivered"});
    add_metrics(work_names(), {"processed_out_of_order"});
    add_metrics(group.share() ? share_names() : work_names(), {"never_processed"});
    if (group.share()) add_metrics(share_names(), {"acquired", "archived"});
  }
}

// A group gets only the columns that its requests and its witness lines can fill.
void SeriesRecorder::add_real_counts(const View& view) {
  for (const auto& [id, outline] : view.outside()->outlines) {
    const std::string name = real_group_name(view, id);
    const auto add_count = [&, group = id](const char* column, std::int64_t OutsideReading::*count) {
      add(SeriesKind::records, name + column, [group, count](const View& now) -> SeriesSample {
        const auto history = now.outside()->groups.find(group);
        if (history == now.outside()->groups.end()) return 0;
        std::int64_t total = 0;
        for (const auto& [read, reading] : history->second.partitions) total += reading.*count;
        return history->second.shared_fetches ? std::nullopt : SeriesSample{total};
      });
    };
    add_count(" fetched", &OutsideReading::fetches);
    add_count(" refetched", &OutsideReading::refetches);
    if (outline.seen != SeenStep::processed) continue;
    add_count(" processed", &OutsideReading::witnessed);
    add_count(" processed_again", &OutsideReading::witnessed_again);
    add(SeriesKind::lag, name, [group = id](const View& now) { return lag_sum(now, group, LagKind::unprocessed); });
  }
}

void SeriesRecorder::add_queues(const Scenario& scenario) {
  const auto probe = [](const char* metric, std::size_t client) {
    Subject subject;
    subject.number = static_cast<std::int64_t>(client);
    return metric_probe(queue_names(), metric, subject);
  };
  for (std::size_t i = 0; i < scenario.senders.size(); ++i) {
    const SenderSpec& sender = scenario.senders[i];
    for (const char* metric : {"acked", "failed"})
      add(SeriesKind::records, sender.name + " " + metric, probe(metric, i));
    // The metric counts a message once for each queue that lost it, so another queue may still have it.
    add(SeriesKind::records, sender.name + (sender.queues.size() > 1 ? " lost_copies" : " lost"), probe("lost", i));
  }
  for (std::size_t i = 0; i < scenario.receivers.size(); ++i) {
    const std::string& name = scenario.receivers[i].name;
    for (const char* metric : {"delivered", "processed", "redelivered", "processed_out_of_order"})
      add(SeriesKind::records, name + " " + metric, probe(metric, i));
    add(SeriesKind::lag, name, probe("unread", i));
    followed_.push_back(sampled_.back());
  }
}

void SeriesRecorder::add_offsets(const View& view, TopicPartition tp, const PartitionRegistration& partition) {
  Subject subject;
  subject.by_partition = true;
  subject.topic = view.names().topic(tp.topic);
  subject.partition = tp.partition;
  const std::string name = view.names().name(tp) + " ";
  for (const char* metric : {"log_start", "last_stable_offset", "high_watermark", "log_end"})
    add(SeriesKind::offsets, name + metric, metric_probe(cluster_names(), metric, subject));
  for (const BrokerId replica : replicas_at_any_time(view, tp, partition.replicas)) {
    subject.broker = replica.value();
    add(SeriesKind::offsets, name + "log_end on broker " + std::to_string(subject.broker),
        metric_probe(cluster_names(), "log_end", subject));
  }
}

// A column is named "LABEL [UNIT]". Times are in seconds. The columns of final metrics are added with the verdict.
void SeriesRecorder::add_curves(const View& view, const Verdict* verdict) {
  for (const ShowLine& line : sampled_curves(view.scenario())) {
    std::vector<Diagnostic> unused;
    const Condition metric = compile_curve(line, view.scenario(), unused);
    INVARIANT(metric.line() != nullptr, "the command has checked its metrics");
    if (metric.is_final() != (verdict != nullptr)) continue;
    const Dimension dimension = metric.dimension();
    const char* unit = dimension == Dimension::duration ? "s"
                       : dimension == Dimension::size   ? "bytes"
                       : dimension == Dimension::share  ? "%"
                       : dimension == Dimension::rate   ? "records/s"
                                                        : "";
    const std::string name = line.label + " [" + unit + "]";
    if (verdict == nullptr) {
      add(
          SeriesKind::curves, name, [metric](const View& now) { return millionths(metric.measure(now)); }, true);
      followed_.push_back(sampled_.back());
      continue;
    }
    const std::vector<Instant>& times = table_.times_from_zero;
    SeriesColumn& series = add(SeriesKind::curves, name, {}, true);
    for (const Value& value : metric.measure_afterwards(view, *verdict, std::span{times}.first(times.size() - 1)))
      series.samples.push_back(millionths(value));
  }
}

void SeriesRecorder::add_final_counts(const View& view, const Verdict& verdict) {
  const auto add_dated = [this](std::string name, const DatedCount& count) {
    SeriesColumn& series = add(SeriesKind::records, std::move(name), {});
    auto date = count.dates().begin();
    std::int64_t sum = 0;
    for (const Instant at : table_.times_from_zero) {
      for (; date != count.dates().end() && date->first <= at; ++date) sum += date->second;
      series.samples.emplace_back(sum);
    }
    series.samples.back() = count.total();
  };
  for (const auto& [host, producer] : verdict.producers) {
    const std::string& name = view.host(host).name;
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
  for (SeriesColumn& series : last_columns_) table_.columns.push_back(std::move(series));
  if (view.outside() == nullptr) return;
  for (const auto& [id, outline] : view.outside()->outlines) {
    DatedCount skipped, unprocessed;
    for (const auto& [read, reading] : view.outside()->groups.at(id).partitions)
      for (const OutsideGap& gap : outside_gaps(view, id, read))
        (gap.was_fetched ? unprocessed : skipped).add(gap.at, gap.records);
    const OutsideGroupVerdict judged = judge_outside_group(view, id);
    if (judged.skipped) add_dated(real_group_name(view, id) + " skipped", skipped);
    if (judged.unprocessed && outline.seen == SeenStep::processed)
      add_dated(real_group_name(view, id) + " never_processed", unprocessed);
  }
}

}  // namespace kafkasim::sim
