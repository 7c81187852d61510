// Lists the rows of the summary with their weights.
#include "sim/present/terminal/metric_rows.hpp"

#include <algorithm>
#include <functional>
#include <string_view>

#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/outside_rows.hpp"
#include "sim/present/terminal/row_builder.hpp"
#include "sim/present/terminal/schema_rows.hpp"
#include "sim/present/terminal/shown_rows.hpp"

namespace kafkasim::sim {
namespace {

// A part of a latency is shown if it is at least 1/20 of the total.
constexpr std::int64_t kPartShown = 20;
// A shorter wait is neither a blocked call nor an outage.
constexpr Duration kMinNotableWait = 100ms;

std::int64_t known_lag(const LagFigures& lag, std::int64_t value) { return has_lag(lag) ? value : kUnmeasured; }

class SummaryRows : public RowBuilder {
 public:
  using RowBuilder::RowBuilder;

  void shown() { rows_ = shown_rows(variants_); }

  void records() {
    for (const Client& client : clients_of(variants_, &Result::records)) {
      if (!is_active(client)) continue;
      subject_ = {is_in_group(client) ? "summary.subject.group-producers" : "summary.subject.producer",
                  {{"name", client.name}}};
      const auto count = [&](const char* label, std::int64_t RecordFigures::*figure, const Weight& weight) {
        add_count(label, &Result::records, client, figure, weight);
      };
      if (!is_in_group(client)) count("summary.row.acked", &RecordFigures::acked, {60, 60, {"acked", "sent"}});
      count("summary.row.failed", &RecordFigures::failed, {0, 92, {"failed", "exceptions"}, kProblem});
      count("summary.row.failed-in-log", &RecordFigures::failed_in_log, {0, 92, {"failed_in_log"}, kProblem});
      count("summary.row.indeterminate", &RecordFigures::indeterminate,
            {0, 80, {"indeterminate"}, kNeutral, "summary.note.indeterminate"});
      count("summary.row.not-taken", &RecordFigures::not_taken,
            {0, 90, {"not_taken"}, kProblem, "summary.note.not-taken"});
      count("summary.row.lost", &RecordFigures::lost,
            {is_in_group(client) ? 0 : 58, 98, {"lost"}, kProblem, "summary.note.lost"});
      count("summary.row.duplicated", &RecordFigures::duplicated, {0, 93, {"duplicated"}, kProblem});
      count("summary.row.reordered", &RecordFigures::reordered, {0, 93, {"reordered"}, kProblem});
      count("summary.row.reordered-by-key", &RecordFigures::reordered_by_key, {0, 91, {"reordered"}, kProblem});
      count("summary.row.split-keys", &RecordFigures::split_keys, {0, 90, {"split_keys"}, kProblem});
      if (!is_in_group(client)) producer_times(client);
      compression(client);
      if (!is_in_group(client)) add_schema_rows(variants_, client.name, subject_, rows_);
    }
  }

  void groups() {
    for (const Client& client : clients_of(variants_, &Result::delivery)) {
      subject_ = {is_share_group(client) ? "summary.subject.share-group" : "summary.subject.group",
                  {{"name", client.name}}};
      deliveries(client);
      add_schema_rows(variants_, client.name, subject_, rows_);
      end_to_end(client);
      lag(client);
      add<GroupFigures>({"summary.row.rebalances"}, &Result::groups, client, {[](const GroupFigures& group) {
                          return std::max<std::int64_t>(0, std::ssize(group.rebalances) - 1);
                        }},
                        {0, 40, {"rebalances", "generation"}});
      add<GroupFigures>({"summary.row.pause"}, &Result::groups, client,
                        {[](const GroupFigures& group) { return group.longest_pause().count(); }},
                        {0, 66, {"rebalance_pause", "paused_partition_seconds"}, kTime});
      recovery_breakdown(client);
    }
  }

  void pipelines() {
    for (const Client& client : clients_of(variants_, &Result::effects)) {
      subject_ = {"summary.subject.pipeline", {{"name", client.name}}};
      const auto count = [&](const char* label, std::int64_t EffectFigures::*figure, const Weight& weight) {
        add_count(label, &Result::effects, client, figure, weight);
      };
      count("summary.row.effect-once", &EffectFigures::once, {96, 96, {"effects"}});
      count("summary.row.effect-twice", &EffectFigures::twice, {95, 97, {"effects"}, kProblem});
      count("summary.row.effect-missing", &EffectFigures::missing, {95, 97, {"effects"}, kProblem});
      count("summary.row.effect-waiting", &EffectFigures::waiting, {0, 96, {"effects"}});
      count("summary.row.effect-aborted", &EffectFigures::unfounded, {0, 97, {"effects"}, kProblem});
      add_findings("summary.row.overcounted", "finding.overcounted", client, {0, 97, {"overcounted"}, kProblem});
      add_findings("summary.row.undercounted", "finding.undercounted", client, {0, 97, {"undercounted"}, kProblem});
    }
  }

  void queues() {
    for (const Client& client : clients_of(variants_, &Result::senders)) {
      subject_ = {"summary.subject.producer", {{"name", client.name}}};
      const auto count = [&](const char* label, std::int64_t SenderFigures::*figure, const Weight& weight) {
        add_count(label, &Result::senders, client, figure, weight);
      };
      count("summary.row.acked", &SenderFigures::acked, {60, 60, {"acked", "sent"}});
      count("summary.row.failed", &SenderFigures::failed, {0, 92, {"failed"}, kProblem});
      count("summary.row.indeterminate", &SenderFigures::indeterminate,
            {0, 80, {"indeterminate"}, kNeutral, "summary.note.indeterminate"});
      count("summary.row.lost", &SenderFigures::lost, {0, 98, {"lost"}, kProblem, "summary.note.lost-in-queue"});
    }
    for (const Client& client : clients_of(variants_, &Result::receivers)) queue_consumer(client);
    for (const Client& client : clients_of(variants_, &Result::queues)) {
      subject_ = {"summary.subject.queue", {{"name", client.name}}};
      add<QueueFigures>({"summary.row.messages"}, &Result::queues, client,
                        {[](const QueueFigures& queue) { return queue.read ? 0 : queue.messages; }},
                        {0, 78, {}, kNeutral, "summary.note.no-consumers"});
      add_count("summary.row.dead-lettered", &Result::queues, client, &QueueFigures::dead_lettered,
                {0, 90, {"dead_lettered"}, kProblem});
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

  void producer_times(const Client& client) {
    // A producer may wait some hundred milliseconds at its start, so only a second counts as an outage by itself.
    const auto lasts = [&](Duration minimum) {
      return any_records(client, [minimum](const RecordFigures& counts) { return counts.gap >= minimum; });
    };
    const int weight = lasts(1s) ? 56 : lasts(kMinNotableWait) ? 20 : 4;
    add<RecordFigures>({has_partition_outage(client) ? "summary.row.partition-gap" : "summary.row.gap"},
                       &Result::records, client, {[](const RecordFigures& counts) { return counts.gap.count(); }},
                       {weight, weight, {"gap", "unavailable"}, kTime});
    add<RecordFigures>({"summary.row.blocked"}, &Result::records, client, {[](const RecordFigures& counts) {
                         return counts.blocked < kMinNotableWait ? 0 : counts.blocked.count();
                       }},
                       {0, 57, {}, kTime});
    latencies("summary.row.produce-latency", &Result::produce_latency, client, "latency");
    split(client);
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
    add_count("summary.row.recompressed", &Result::records, client, &RecordFigures::recompressed,
              {0, 53, {"recompressed"}});
    if (has_value(payload)) rows_.push_back(std::move(payload));
  }

  void deliveries(const Client& client) {
    const auto count = [&](const char* label, std::int64_t DeliveryFigures::*figure, const Weight& weight) {
      add_count(label, &Result::delivery, client, figure, weight);
    };
    count("summary.row.delivered", &DeliveryFigures::delivered, {54, 54, {"delivered", "read"}});
    if (processed_differs(client)) count("summary.row.processed", &DeliveryFigures::processed, {0, 72, {"processed"}});
    count("summary.row.redelivered", &DeliveryFigures::redelivered, {0, 91, {"redelivered"}, kProblem});
    count("summary.row.never-processed", &DeliveryFigures::unworked,
          {0,
           95,
           {"never_processed", "processed"},
           kProblem,
           is_share_group(client) ? "summary.note.accepted-first" : "summary.note.never-processed"});
    // This row matters less if it only repeats the number of redelivered records.
    count("summary.row.processed-again", &DeliveryFigures::processed_again,
          {0, reprocessed_differs(client) ? 93 : 40, {"processed_again"}, kProblem});
    count("summary.row.processed-out-of-order", &DeliveryFigures::overtaken,
          {0, 93, {"processed_out_of_order"}, kProblem});
    count("summary.row.archived", &DeliveryFigures::archived, {0, 94, {"archived"}, kProblem, "summary.note.archived"});
    count("summary.row.acquired", &DeliveryFigures::acquired, {0, 70, {"acquired"}, kNeutral, "summary.note.acquired"});
    count("summary.row.retried", &DeliveryFigures::retried, {0, 90, {"retried", "failures"}});
    count("summary.row.sent-on", &DeliveryFigures::sent_on, {0, 89, {"sent_on"}});
    count("summary.row.dead-lettered", &DeliveryFigures::dead_lettered,
          {0, 92, {"dead_lettered", "dead_lettered_again"}});
    count("summary.row.dead-lettered-again", &DeliveryFigures::dead_lettered_again,
          {0, 93, {"dead_lettered_again"}, kProblem});
    count("summary.row.given-up", &DeliveryFigures::given_up, {0, 94, {"given_up"}, kProblem});
    count("summary.row.deduplicated", &DeliveryFigures::deduplicated, {0, 90, {"deduplicated"}});
    count("summary.row.skipped", &DeliveryFigures::skipped, {0, 94, {"skipped"}, kProblem, "summary.note.skipped"});
    count("summary.row.aborted-reads", &DeliveryFigures::aborted,
          {0, 92, {"aborted_reads"}, kProblem, "summary.note.aborted-reads"});
    count("summary.row.before-start", &DeliveryFigures::passed_over, {0, 24, {"skipped"}});
    count("summary.row.compacted", &DeliveryFigures::compacted, {0, 62, {"delivered", "read"}});
    count("summary.row.deleted-before-start", &DeliveryFigures::came_late, {0, 60, {"delivered", "skipped"}});
    if (out_of_order(client))
      count("summary.row.out-of-order", &DeliveryFigures::out_of_order, {0, 92, {"out_of_order"}, kProblem});
    count("summary.row.unread", &DeliveryFigures::unread, {0, 78, {"unread"}});
  }

  void queue_consumer(const Client& client) {
    subject_ = {"summary.subject.queue-consumer", {{"name", client.name}}};
    const auto count = [&](const char* label, std::int64_t ReceiverFigures::*figure, const Weight& weight) {
      add_count(label, &Result::receivers, client, figure, weight);
    };
    count("summary.row.delivered", &ReceiverFigures::delivered, {54, 54, {"delivered"}});
    count("summary.row.processed", &ReceiverFigures::processed, {55, 55, {"processed"}});
    count("summary.row.redelivered", &ReceiverFigures::redelivered, {0, 91, {"redelivered"}, kProblem});
    count("summary.row.processed-again", &ReceiverFigures::processed_again, {0, 93, {"processed_again"}, kProblem});
    const bool keyed = std::any_of(variants_.begin(), variants_.end(), [&](const Result& result) {
      const ReceiverFigures* figures = find_figures(result.receivers, client.name);
      return figures != nullptr && figures->keyed;
    });
    const Weight order{0, 93, {"processed_out_of_order"}, keyed ? kProblem : kNeutral};
    if (keyed || has_expectation(order, client.name))
      count("summary.row.processed-out-of-order", &ReceiverFigures::overtaken, order);
    count("summary.row.unread", &ReceiverFigures::unread, {0, 78, {"unread"}});
  }

  template <class Predicate>
  bool any_records(const Client& client, Predicate&& test) const {
    return std::any_of(variants_.begin(), variants_.end(), [&](const Result& result) {
      return std::any_of(client.instances.begin(), client.instances.end(), [&](const std::string& instance) {
        const RecordFigures* figures = find_figures(result.records, instance);
        return figures != nullptr && test(*figures);
      });
    });
  }

  // A producer that sends nothing in any variant gets no rows.
  bool is_active(const Client& client) const {
    return any_records(
        client, [](const RecordFigures& figures) { return !figures.outside && figures.sent + figures.not_taken > 0; });
  }

  // Whether the longest write outage of a partition exceeds that of the producer as a whole.
  bool has_partition_outage(const Client& client) const {
    return any_records(client, [](const RecordFigures& figures) { return figures.gap > figures.silence; });
  }

  // In all variants that have the group.
  bool is_share_group(const Client& client) const {
    return std::all_of(variants_.begin(), variants_.end(), [&](const Result& result) {
      const DeliveryFigures* figures = find_figures(result.delivery, client.name);
      return figures == nullptr || figures->share;
    });
  }

  bool processed_differs(const Client& client) const {
    return std::any_of(variants_.begin(), variants_.end(), [&](const Result& result) {
      const DeliveryFigures* figures = find_figures(result.delivery, client.name);
      return figures != nullptr && figures->processed != figures->delivered;
    });
  }

  bool reprocessed_differs(const Client& client) const {
    return std::any_of(variants_.begin(), variants_.end(), [&](const Result& result) {
      const DeliveryFigures* figures = find_figures(result.delivery, client.name);
      return figures != nullptr && figures->processed_again != figures->redelivered;
    });
  }

  // Whether more records were delivered out of order than redelivery explains.
  bool out_of_order(const Client& client) const {
    return std::any_of(variants_.begin(), variants_.end(), [&](const Result& result) {
      const DeliveryFigures* figures = find_figures(result.delivery, client.name);
      return figures != nullptr && !figures->share && figures->out_of_order > figures->redelivered;
    });
  }

  // A group catches up after the load ends, so the lag at the end of the run would say little.
  void lag(const Client& client) {
    bool uncommitted = false, from_first_commit = false, below_unread = false;
    for (const Result& result : variants_) {
      const LagFigures* figures = find_figures(result.lag, client.name);
      const DeliveryFigures* read = find_figures(result.delivery, client.name);
      if (figures == nullptr || read == nullptr) continue;
      uncommitted = uncommitted || (!has_lag(*figures) && read->delivered + read->unread > 0);
      from_first_commit = from_first_commit || figures->at_first_commit;
      below_unread = below_unread || read->unread > 2 * figures->max;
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
                      {uncommitted ? 30 : 0, weight, {"lag"}, kNeutral, remark});
    };
    if (variants_.size() == 1) return row("summary.row.lag", {maximum, last}, 52, note);
    row("summary.row.max-lag", {maximum}, 52, note);
    row("summary.row.final-lag", {last}, 48, nullptr);
  }

  // The start-up of a group dominates the high percentiles of a healthy run, so it gets its own row.
  void end_to_end(const Client& client) {
    const bool separate = std::all_of(variants_.begin(), variants_.end(), [&](const Result& result) {
      return find_figures(result.start_up_latency, client.name) != nullptr;
    });
    latencies("summary.row.end-to-end", &Result::end_to_end_latency, client, "end_to_end", separate ? -45 : 0);
    if (!separate) return;
    latencies("summary.row.after-start-up", &Result::latency_after_start_up, client, "end_to_end");
    add<LatencyFigures>({"summary.row.start-up"}, &Result::start_up_latency, client,
                        {[](const LatencyFigures& latency) { return latency.max.count(); }}, {0, 45, {}, kTime});
  }

  // A single run has one row. Variants have a row for each percentile, which keeps the columns narrow.
  void latencies(const char* label, const Named<LatencyFigures> Result::* member, const Client& client,
                 std::string_view name, int bonus = 0) {
    const auto value = [](Duration LatencyFigures::*figure) {
      return [figure](const LatencyFigures& latency) {
        return latency.count == 0 ? kUnmeasured : (latency.*figure).count();
      };
    };
    const auto row = [&](const char* statistic,
                         const std::vector<std::function<std::int64_t(const LatencyFigures&)>>& figures, int weight) {
      add<LatencyFigures>({label, {{"statistic", statistic}}}, member, client, figures,
                          {0, weight + bonus, {name}, kTime});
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
        {0, 20, {}, kTime});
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
      longest.push_back(figures == nullptr ? nullptr : figures->longest_recovery());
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
