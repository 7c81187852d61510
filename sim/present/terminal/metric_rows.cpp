// Lists the rows of the summary with their weights.
#include "sim/present/terminal/metric_rows.hpp"

#include <algorithm>
#include <functional>
#include <string_view>
#include <type_traits>

#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/outside_rows.hpp"
#include "sim/present/terminal/row_builder.hpp"
#include "sim/present/terminal/schema_rows.hpp"
#include "sim/present/terminal/shown_rows.hpp"
#include "sim/record/result/start_up.hpp"

namespace kafkasim::sim {
namespace {

// A part of a latency is shown if it is at least 1/20 of the total.
constexpr std::int64_t kPartShown = 20;
// A shorter wait is neither a blocked call nor an outage.
constexpr Duration kMinNotableWait = 100ms;

std::int64_t known_lag(const LagFigures& lag, std::int64_t value) { return has_lag(lag) ? value : kUnmeasured; }

class SummaryRows : public RowBuilder {
  using enum FigureUnit;

 public:
  using RowBuilder::RowBuilder;

  void shown() { rows_ = shown_rows(variants_); }

  void records() {
    for (const Client& client : clients_of(variants_, &Result::records)) {
      if (!is_active(client)) continue;
      subject_ = {is_in_group(client) ? "summary.subject.group-producers" : "summary.subject.producer",
                  {{"name", client.name}}};
      add_figures(&Result::records, client, producer_rows(client).rows);
      if (!is_in_group(client)) {
        latencies("summary.row.produce-latency", &Result::produce_latency, client, "latency");
        split(client);
      }
      compression(client);
      if (!is_in_group(client)) add_schema_rows(variants_, client.name, subject_, rows_);
    }
  }

  void groups() {
    for (const Client& client : clients_of(variants_, &Result::delivery)) {
      subject_ = {is_share_group(client) ? "summary.subject.share-group" : "summary.subject.group",
                  {{"name", client.name}}};
      add_figures(&Result::delivery, client, group_rows(client).rows);
      add_schema_rows(variants_, client.name, subject_, rows_);
      end_to_end(client);
      lag(client);
      rebalances(client);
      recovery_breakdown(client);
    }
  }

  void pipelines() {
    for (const Client& client : clients_of(variants_, &Result::effects)) {
      subject_ = {"summary.subject.pipeline", {{"name", client.name}}};
      add_figures(&Result::effects, client);
    }
  }

  void queues() {
    for (const Client& client : clients_of(variants_, &Result::senders)) {
      subject_ = {"summary.subject.producer", {{"name", client.name}}};
      add_figures(&Result::senders, client);
    }
    for (const Client& client : clients_of(variants_, &Result::receivers)) queue_consumer(client);
    for (const Client& client : clients_of(variants_, &Result::queues)) {
      subject_ = {"summary.subject.queue", {{"name", client.name}}};
      add_figures(&Result::queues, client);
    }
  }

  // Each row has the value of the worst partition. The story names the partitions.
  void partitions() {
    const auto worst = [&](const char* label, Duration PartitionFigures::*member) {
      MetricRow row{{"summary.subject.partitions"}, {label}, {}, 64};
      std::vector<std::int64_t> values;
      for (const Result& result : variants_) {
        Duration longest{};
        for (const auto& [name, figures] : result.partitions) longest = std::max(longest, figures.*member);
        values.push_back(longest.count());
        row.cells.push_back(short_duration(longest));
      }
      if (std::all_of(values.begin(), values.end(), [](std::int64_t value) { return value == 0; })) return;
      if (Duration{*std::max_element(values.begin(), values.end())} < kMinNotableWait) row.weight = 4;
      row.weight += differ(values, true) ? 20 : 0;
      rows_.push_back(std::move(row));
    };
    worst("summary.row.dead", &PartitionFigures::dead);
    worst("summary.row.under-min-isr", &PartitionFigures::under_min_isr);
  }

  void divergence() {
    MetricRow row{{"summary.subject.partitions"}, {"summary.row.diverged"}, {}, 98};
    for (const Result& result : variants_) {
      std::int64_t offsets = 0;
      for (const auto& [name, figures] : result.partitions) offsets = std::max(offsets, figures.diverged);
      row.problem = row.problem || offsets > 0;
      row.cells.push_back(grouped(offsets));
    }
    if (row.problem) rows_.push_back(std::move(row));
  }

 private:
  // Whether these producers run in the members of a group, for example to write to a retry topic.
  static bool is_in_group(const Client& client) { return client.instances.front().ends_with("/sender"); }

  Adjusted<RecordFigures> producer_rows(const Client& client) const {
    const auto any = [&](auto&& test) { return any_figures(&Result::records, client, test); };
    Adjusted<RecordFigures> rows;
    // A producer may wait some hundred milliseconds at its start, so only a second counts as an outage by itself.
    FigureDisplay& outage = rows["outage"].display;
    if (any([](const RecordFigures& of) { return Duration{of["outage"]} >= kMinNotableWait; })) outage.weight = 20;
    if (any([](const RecordFigures& of) { return Duration{of["outage"]} >= 1s; })) outage.weight = 56;
    if (any([](const RecordFigures& of) { return of["outage"] > of["gap"]; }))
      outage.label = "summary.row.partition-gap";
    if (!any([](const RecordFigures& of) { return Duration{of["blocked"]} >= kMinNotableWait; })) rows.hide("blocked");
    if (is_in_group(client) ||
        std::none_of(variants_.begin(), variants_.end(), [](const Result& result) { return result.has_broker_fault; }))
      rows.hide("at_risk");
    // A loss shows the risk already, so only the full summary needs both rows.
    rows["at_risk"].closes_sum = true;
    if (any([](const RecordFigures& of) { return of["lost"] > 0; })) rows["at_risk"].display.weight = 1;
    if (!is_in_group(client)) return rows;
    rows["lost"].display.weight_if_zero = 0;
    rows.hide("acked");
    rows.hide("outage");
    rows.hide("blocked");
    return rows;
  }

  void compression(const Client& client) {
    MetricRow ratio{subject_, {"summary.row.compression-ratio"}, {}, 53};
    MetricRow payload{subject_, {"summary.row.assumed-payload"}, {}, kAlwaysShown};
    for (const Result& result : variants_) {
      std::int64_t before = 0, after = 0;
      bool assumed = false;
      for (const std::string& instance : client.instances)
        if (const RecordFigures* figures = find_figures(result.records, instance)) {
          before += figures->uncompressed_bytes;
          after += figures->compressed_bytes;
          assumed = assumed || figures->assumes_payload;
        }
      ratio.cells.push_back(before == 0 ? "-" : to_text(Value::share(after, before)));
      payload.cells.emplace_back(assumed ? "json" : "-");
    }
    const auto has_value = [](const MetricRow& row) {
      return std::any_of(row.cells.begin(), row.cells.end(), [](const std::string& cell) { return cell != "-"; });
    };
    const std::vector<ShownValue>& shown = variants_.front().shown;
    const bool in_show = std::any_of(shown.begin(), shown.end(), [&](const ShownValue& value) {
      return value.expression == "compression_ratio(" + client.name + ")";
    });
    if (has_value(ratio) && !in_show) rows_.push_back(std::move(ratio));
    if (has_value(payload)) rows_.push_back(std::move(payload));
  }

  Adjusted<DeliveryFigures> group_rows(const Client& client) const {
    const auto any = [&](auto&& test) { return any_figures(&Result::delivery, client, test); };
    Adjusted<DeliveryFigures> rows;
    // These figures say little if they only repeat another one.
    if (!any([](const DeliveryFigures& of) { return of["processed"] != of["delivered"]; })) rows.hide("processed");
    if (!any([](const DeliveryFigures& of) { return of["processed_again"] != of["redelivered"]; }))
      rows["processed_again"].display.weight = 40;
    if (!any([](const DeliveryFigures& of) { return !of.share && of["out_of_order"] > of["redelivered"]; }))
      rows.hide("out_of_order");
    if (is_share_group(client)) rows["committed_unprocessed"].display.note = "summary.note.accepted-first";
    return rows;
  }

  void queue_consumer(const Client& client) {
    subject_ = {"summary.subject.queue-consumer", {{"name", client.name}}};
    Adjusted<ReceiverFigures> rows;
    // Messages without keys have no order to keep.
    if (!any_figures(&Result::receivers, client, [](const ReceiverFigures& of) { return of.keyed; })) {
      rows["processed_out_of_order"].unit = count;
      if (!has_expectation(rows["processed_out_of_order"], client.name)) rows.hide("processed_out_of_order");
    }
    add_figures(&Result::receivers, client, rows.rows);
  }

  // Whether the test holds for an instance of the client in some variant.
  template <class Values, class Predicate>
  bool any_figures(const Named<Values> Result::*member, const Client& client, Predicate&& test) const {
    for (const Result& result : variants_)
      for (const std::string& instance : client.instances)
        if (const Values* figures = find_figures(result.*member, instance); figures != nullptr && test(*figures))
          return true;
    return false;
  }

  // A producer that sends nothing in any variant gets no rows.
  bool is_active(const Client& client) const {
    return any_figures(&Result::records, client,
                       [](const RecordFigures& of) { return !of.outside && of["sent"] + of["not_taken"] > 0; });
  }

  // In all variants that have the group.
  bool is_share_group(const Client& client) const {
    return !any_figures(&Result::delivery, client, [](const DeliveryFigures& of) { return !of.share; });
  }

  // A group catches up after the load ends, so the lag at the end of the run would say little.
  void lag(const Client& client) {
    bool uncommitted = false, from_first_commit = false, below_unread = false;
    for (const Result& result : variants_) {
      const LagFigures* figures = find_figures(result.lag, client.name);
      const DeliveryFigures* read = find_figures(result.delivery, client.name);
      if (figures == nullptr || read == nullptr) continue;
      uncommitted = uncommitted || (!has_lag(*figures) && (*read)["delivered"] + (*read)["unread"] > 0);
      from_first_commit = from_first_commit || figures->at_first_commit;
      below_unread = below_unread || (*read)["unread"] > 2 * figures->max;
    }
    const char* const note = is_share_group(client) ? (uncommitted ? "summary.note.no-start-offset" : nullptr)
                             : uncommitted          ? "summary.note.no-commit"
                             : from_first_commit    ? "summary.note.lag-from-first-commit"
                             : below_unread         ? "summary.note.lag-below-unread"
                                                    : nullptr;
    const auto maximum = [](const LagFigures& measured) { return known_lag(measured, measured.max); };
    const auto last = [](const LagFigures& measured) { return measured.with_traffic.value_or(kUnmeasured); };
    const auto row = [&](const char* label, const std::vector<std::function<std::int64_t(const LagFigures&)>>& figures,
                         int weight, const char* remark) {
      add<LagFigures>({label}, &Result::lag, client, figures,
                      row_of(count, uncommitted ? 30 : 0, weight, {"lag"}, remark));
    };
    const bool separate = separates(client, [&](const Result& result, const StartUpFigures& after) {
      return after.max_lag.value_or(0) < find_figures(result.lag, client.name)->max;
    });
    const std::size_t first = rows_.size();
    if (variants_.size() == 1)
      row("summary.row.lag", {maximum, last}, 52, note);
    else
      row("summary.row.max-lag", {maximum}, 52, note);
    if (separate) {
      mark_with_start_up(first);
      const auto later_maximum = [](const StartUpFigures& after) { return after.max_lag.value_or(kUnmeasured); };
      const auto at_end = [&](const StartUpFigures&) { return last(*find_figures(variants_[0].lag, client.name)); };
      if (variants_.size() == 1)
        add_later({"summary.row.later-lag"}, client, {later_maximum, at_end}, count, 52);
      else
        add_later({"summary.row.later-max-lag"}, client, {later_maximum}, count, 52);
    }
    if (variants_.size() > 1) row("summary.row.final-lag", {last}, 48, nullptr);
  }

  // Whether the start-up changes a figure in some variant, and all variants have a value without it.
  template <class Predicate>
  bool separates(const Client& client, Predicate&& changes) const {
    bool changed = false;
    for (const Result& result : variants_)
      if (const StartUpFigures* start_up = find_figures(result.start_ups, client.name)) {
        if (start_up->kind == StartUpFigures::Kind::mixed) return false;
        changed = changed || (start_up->is_separate() && changes(result, *start_up));
      }
    return changed;
  }

  static Message after_label(const Message& label) { return {"summary.after-start-up", {{"what", label}}}; }

  // The rows from `first` on cover the whole run. Only the full summary needs them beside those after the start-up.
  void mark_with_start_up(std::size_t first) {
    for (std::size_t i = first; i < rows_.size(); ++i) {
      rows_[i].weight = 5;
      rows_[i].note = {"summary.note.with-start-up"};
    }
  }

  void add_later(const Message& label, const Client& client,
                 const std::vector<std::function<std::int64_t(const StartUpFigures&)>>& figures, FigureUnit unit,
                 int weight) {
    add<StartUpFigures>(label, &Result::start_ups, client, figures, row_of(unit, 5, weight));
  }

  void rebalances(const Client& client) {
    const auto number = [](const GroupFigures& of) { return std::max<std::int64_t>(0, std::ssize(of.rebalances) - 1); };
    const std::size_t first = rows_.size();
    add<GroupFigures>({"summary.row.rebalances"}, &Result::groups, client, {number},
                      row_of(count, 0, 40, {"rebalances", "generation"}));
    add<GroupFigures>({"summary.row.pause"}, &Result::groups, client,
                      {[](const GroupFigures& group) { return group.longest_pause().count(); }},
                      row_of(duration, 0, 66, {"rebalance_pause", "paused_partition_seconds"}));
    if (!separates(client, [&](const Result& result, const StartUpFigures& after) {
          const GroupFigures* whole = find_figures(result.groups, client.name);
          return whole != nullptr && (after.rebalances < number(*whole) || after.pause < whole->longest_pause());
        }))
      return;
    mark_with_start_up(first);
    add_later(after_label({"summary.row.rebalances"}), client,
              {[](const StartUpFigures& after) { return after.rebalances; }}, count, 40);
    add_later({"summary.row.later-pause"}, client, {[](const StartUpFigures& after) { return after.pause.count(); }},
              duration, 66);
  }

  // The start-up of a group dominates the high percentiles of a healthy run, so it gets its own row.
  void end_to_end(const Client& client) {
    const std::size_t first = rows_.size();
    latencies("summary.row.end-to-end", &Result::end_to_end_latency, client, "end_to_end");
    if (!separates(client, [](const Result&, const StartUpFigures& of) { return of.separates_latency(); })) return;
    mark_with_start_up(first);
    latencies("summary.row.end-to-end", &Result::start_ups, client, "end_to_end");
    add_later({"summary.row.start-up"}, client, {[](const StartUpFigures& of) { return of.longest_latency.count(); }},
              duration, 45);
  }

  static const LatencyFigures& latency_in(const LatencyFigures& figures) { return figures; }
  static const LatencyFigures& latency_in(const StartUpFigures& figures) { return figures.latency; }

  // A single run has one row. Variants have a row for each percentile, which keeps the columns narrow.
  template <class Values>
  void latencies(const char* label, const Named<Values> Result::* member, const Client& client, std::string_view name) {
    const auto value = [](Duration LatencyFigures::* figure) {
      return [figure](const Values& figures) {
        return latency_in(figures).count == 0 ? kUnmeasured : (latency_in(figures).*figure).count();
      };
    };
    const auto row = [&](const char* statistic, const std::vector<std::function<std::int64_t(const Values&)>>& figures,
                         int weight) {
      const Message text{label, {{"statistic", statistic}}};
      add<Values>(std::is_same_v<Values, StartUpFigures> ? after_label(text) : text, member, client, figures,
                  row_of(duration, 0, weight, {name}));
    };
    const auto p50 = value(&LatencyFigures::p50), p99 = value(&LatencyFigures::p99), max = value(&LatencyFigures::max);
    if (variants_.size() == 1 && client.instances.size() == 1) return row("p50 / p99 / max", {p50, p99, max}, 55);
    row("p50", {p50}, 46);
    row("p99", {p99}, 50);
    row("max", {max}, 44);
  }

  // The mean produce latency, and a row for each significant part of it.
  void split(const Client& client) {
    static constexpr const char* kLabels[kLatencyParts] = {
        "summary.row.latency.client-queue", "summary.row.latency.retries",     "summary.row.latency.network",
        "summary.row.latency.broker-queue", "summary.row.latency.append",      "summary.row.latency.replication",
        "summary.row.latency.purgatory",    "summary.row.latency.compression", "summary.row.latency.throttled"};
    if (client.instances.size() > 1) return;
    const auto mean = [&](const Result& result) {
      const LatencyFigures* total = find_figures(result.produce_latency, client.name);
      return total == nullptr ? Duration{} : total->mean;
    };
    const std::size_t first = rows_.size();
    add<LatencyFigures>(
        {"summary.row.produce-latency", {{"statistic", "mean"}}}, &Result::produce_latency, client,
        {[](const LatencyFigures& latency) { return latency.count == 0 ? kUnmeasured : latency.mean.count(); }},
        row_of(duration, 0, 20));
    for (std::size_t i = 0; i < kLatencyParts; ++i) {
      MetricRow row{.subject = subject_, .label = {kLabels[i]}, .weight = 18, .part = true};
      bool significant = false;
      for (const Result& result : variants_) {
        const SplitFigures* figures = find_figures(result.latency_split, client.name);
        const Duration part = figures == nullptr ? Duration{} : (*figures)[i].mean;
        significant = significant || (part > Duration{} && part * kPartShown >= mean(result));
        row.cells.push_back(part > Duration{} ? short_duration(part) : "-");
      }
      if (significant) rows_.push_back(std::move(row));
    }
    if (rows_.size() == first + 1) rows_.pop_back();
  }

  // The longest time from a partition losing its owner until the new owner caught up, and its significant parts.
  void recovery_breakdown(const Client& client) {
    static constexpr const char* kLabels[kPauseParts] = {
        "summary.row.pause.notice",   "summary.row.pause.commit", "summary.row.pause.listeners",
        "summary.row.pause.join",     "summary.row.pause.sync",   "summary.row.pause.first-fetch",
        "summary.row.pause.catch-up", "summary.row.pause.target", "summary.row.pause.heartbeat"};
    std::vector<const PauseFigures*> longest;
    MetricRow total{subject_, {"summary.row.recovery"}, {}, 20};
    for (const Result& result : variants_) {
      const GroupFigures* figures = find_figures(result.groups, client.name);
      longest.push_back(figures == nullptr ? nullptr : figures->longest_recovery(after_start_up(result, client.name)));
      if (figures != nullptr && longest.back() != figures->longest_recovery())
        total.label = after_label({"summary.row.recovery"});
      const PauseFigures* const pause = longest.back();
      total.cells.push_back(pause == nullptr ? "-" : short_duration(pause->span.end - pause->span.begin));
    }
    if (std::all_of(longest.begin(), longest.end(), [](const PauseFigures* pause) { return pause == nullptr; })) return;
    rows_.push_back(std::move(total));
    const bool consumer_protocol = std::any_of(longest.begin(), longest.end(), [](const PauseFigures* pause) {
      return pause != nullptr && pause->consumer_protocol;
    });
    for (const PausePart step : kPauseOrder) {
      const auto i = static_cast<std::size_t>(step);
      const char* label = consumer_protocol && step == PausePart::notice ? "summary.row.pause.detection" : kLabels[i];
      MetricRow row{.subject = subject_, .label = {label}, .weight = 18, .part = true};
      bool significant = false;
      for (const PauseFigures* const pause : longest) {
        const Duration part = pause == nullptr ? Duration{} : pause->parts[i];
        significant = significant || (part > Duration{} && part * kPartShown >= pause->span.end - pause->span.begin);
        row.cells.push_back(part > Duration{} ? short_duration(part) : "-");
      }
      if (significant) rows_.push_back(std::move(row));
    }
  }
};

}  // namespace

bool has_lag(const LagFigures& lag) { return lag.measured; }

std::vector<MetricRow> metric_rows(const std::vector<Result>& variants) {
  SummaryRows rows{variants};
  rows.shown();
  rows.pipelines();
  rows.records();
  rows.groups();
  rows.queues();
  rows.partitions();
  rows.divergence();
  std::vector<MetricRow> joined = outside_rows(variants);
  for (MetricRow& row : rows.take()) joined.push_back(std::move(row));
  return joined;
}

}  // namespace kafkasim::sim
