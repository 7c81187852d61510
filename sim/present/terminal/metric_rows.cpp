#include "sim/present/terminal/metric_rows.hpp"

#include <algorithm>
#include <set>

#include "sim/present/terminal/outside_rows.hpp"
#include "sim/present/terminal/shown_rows.hpp"
#include "sim/record/result/start_up.hpp"

namespace kafkasim::sim {
namespace {

// A part of a time is shown if it is at least 1/20 of the total.
constexpr std::int64_t kPartShown = 20;
// A shorter time in a blocked call or without a leader is a detail.
constexpr Duration kMinNotableWait = 100ms;

// The figures of a group that StartUpFigures has for the time after the start-up.
StartUpFigures whole_run_figures(const Result& result, const std::string& name) {
  StartUpFigures whole;
  whole.latency = static_cast<const LatencyFigures&>(*find_figures(result.first_delivery, name));
  if (const LagFigures& lag = *find_figures(result.lag, name); lag.measured) whole.max_lag = lag.max;
  if (const GroupFigures* group = find_figures(result.groups, name)) {
    whole.rebalances = std::max<std::int64_t>(0, std::ssize(group->rebalances) - 1);
    whole.pause = group->longest_pause();
  }
  return whole;
}

class SummaryRows : public RowBuilder {
 public:
  SummaryRows(const std::vector<Result>& runs, bool details) : RowBuilder{runs.size()}, details_{details} {
    for (const Result& result : runs) {
      for (const auto& [name, figures] : result.records)
        if (!figures.outside && figures["sent"] + figures["not_taken"] > 0) active_producers_.insert(client_of(name));
      for (const auto& [name, figures] : result.delivery)
        if (!figures.share) consumer_groups_.insert(name);
    }
  }

  void applications(const Result& result) { add_outside_rows(result, *this); }

  void pipelines(const Result& result) {
    for (const auto& [name, figures] : result.effects) {
      begin("summary.subject.pipeline", client_of(name));
      add_figures(figures.kRows, figures.values);
    }
  }

  void producers(const Result& result) {
    std::string previous;
    for (const auto& [name, figures] : result.records) {
      const std::string client = client_of(name);
      if (figures.outside || !active_producers_.contains(client)) continue;
      // A sender runs in a member of a group, for example to write to a retry topic.
      const bool is_sender = name.ends_with("/sender"), is_first = std::exchange(previous, client) != client;
      begin(is_sender ? "summary.subject.group-producers" : "summary.subject.producer", client);
      producer(result, name, figures);
      if (is_first && !is_sender) schemas(result, client);
      add_remark("summary.note.instances", !is_first);
    }
    for (const auto& [name, figures] : result.senders) {
      begin("summary.subject.producer", client_of(name));
      add_figures(figures.kRows, figures.values);
    }
  }

  void groups(const Result& result) {
    for (const auto& [name, figures] : result.delivery) {
      begin(consumer_groups_.contains(name) ? "summary.subject.group" : "summary.subject.share-group", name);
      std::string repeated = " ";  // these figures say nothing new
      if (figures["processed"] == figures["delivered"]) repeated += "processed ";
      if (figures.share || figures["out_of_order"] <= figures["redelivered"]) repeated += "out_of_order ";
      add_figures(figures.kRows, figures.values, repeated, figures.known("out_of_key_order") ? "out_of_key_order" : "");
      group_waits(result, name, figures);
      if (details_) recovery_parts(result, name);
      schemas(result, name);
    }
  }

  void queues(const Result& result) {
    for (const auto& [name, figures] : result.receivers) {
      begin("summary.subject.queue-consumer", client_of(name));
      // Messages without keys have no order to keep.
      add_figures(figures.kRows, figures.values, figures.keyed || details_ ? "" : " processed_out_of_order ");
    }
    for (const auto& [name, figures] : result.queues) {
      begin("summary.subject.queue", name);
      add_figures(figures.kRows, figures.values);
    }
  }

  void partitions(const Result& result) {
    for (const auto& [name, figures] : result.partitions) {
      begin("summary.subject.partitions", "");
      add_time({"summary.row.dead"}, figures.dead, is_notable(figures.dead));
      add_time({"summary.row.under-min-isr"}, figures.under_min_isr, is_notable(figures.under_min_isr));
      add({"summary.row.diverged"}, RowKind::peak, figures.diverged, figures.diverged > 0);
    }
  }

 private:
  static std::string client_of(const std::string& instance) { return instance.substr(0, instance.find('/')); }
  bool is_notable(Duration wait) const { return details_ ? wait > Duration{} : wait >= kMinNotableWait; }

  void producer(const Result& result, const std::string& name, const RecordFigures& figures) {
    std::string hidden = result.has_broker_fault ? " " : " at_risk ";
    if (!is_notable(Duration{figures["blocked"]})) hidden += "blocked ";
    const bool key_order_in_doubt = figures.keyed && figures["reordered"] > 0;
    add_figures(figures.kRows, figures.values, hidden, key_order_in_doubt ? "reordered_by_key" : "");
    add_remark("summary.note.partition-gap", Duration{figures["outage"] - figures["gap"]} >= 1s);
    if (const LatencyFigures* latency = find_figures(result.produce_latency, name)) {
      add_latency("summary.row.produce-latency", *latency);
      add_remark("summary.note.behind-send", Duration{figures["blocked"]} >= 5 * kMinNotableWait);
      // The highest parts of several instances would not add up.
      if (details_ && latency->count > 0 && name == client_of(name))
        latency_parts(latency->mean, *find_figures(result.latency_split, name));
    }
    // The total decides, because the instances of a producer share a table.
    add_remark("summary.note.may-lose",
               result.has_broker_fault && !figures.awaits_followers && result.total["lost"] == 0);
    const bool compresses = figures.uncompressed_bytes > 0;
    add_value({{"summary.row.compression-ratio"}, RowKind::peak, compresses},
              compresses ? Value::share(figures.compressed_bytes, figures.uncompressed_bytes) : Value{});
    add_value({{"summary.row.assumed-payload"}, RowKind::peak, figures.assumes_payload},
              figures.assumes_payload ? Value::word("json") : Value{});
  }

  void group_waits(const Result& result, const std::string& name, const DeliveryFigures& delivery) {
    const StartUpFigures whole = whole_run_figures(result, name), *start_up = find_figures(result.start_ups, name);
    const StartUpFigures& later = start_up != nullptr ? *start_up : whole;
    const bool has_pauses = !delivery.share || later.pause > Duration{};
    add({"summary.row.rebalances"}, RowKind::count, has_pauses ? std::optional{later.rebalances} : std::nullopt,
        has_pauses);
    add_value({{"summary.row.pause"}, RowKind::time, has_pauses, {"summary.row.pause"}},
              has_pauses ? Value::duration(later.pause) : Value{});
    add_part("summary.row.pause.on-assigned", later.on_assigned, later.pause);
    lag(*find_figures(result.lag, name), later.max_lag, delivery);
    add_latency("summary.row.end-to-end", later.latency);
    add_latency("summary.row.time-to-processed", later.time_to_processed, details_ || later.has_late_processing());
    add_latency("summary.row.all-deliveries", later.all_deliveries,
                details_ && later.all_deliveries.count > later.latency.count);
    add_remark(consumer_groups_.contains(name) ? "summary.note.after-start-up" : "summary.note.lag-after-start-up",
               later.is_separate());
    add_remark("summary.note.with-start-up", later.kind == StartUpFigures::Kind::mixed);
    add_value({{"summary.row.start-up"}, RowKind::time, later.separates_latency()},
              later.is_separate() ? Value::duration(later.longest_latency) : Value{});
    bool has_gap = false;
    for (const Problem& problem : result.problems)
      has_gap = has_gap || (problem.metric == "delivery_gap" && problem.client == name);
    add_time({"summary.row.delivery-gap"}, delivery.waited, has_gap).note = {"summary.note.whole-run"};
    if (!details_) return;
    const auto label = [](const char* id) { return Message{"summary.row.with-start-up", {{"what", Message{id}}}}; };
    add(label("summary.row.rebalances"), RowKind::count, whole.rebalances, whole.rebalances > later.rebalances);
    add_time(label("summary.row.pause"), whole.pause, whole.pause > later.pause);
    add(label("summary.row.max-lag"), RowKind::peak, whole.max_lag, whole.max_lag != later.max_lag);
    add_latency("summary.row.whole-end-to-end", whole.latency, later.is_separate());
  }

  // A group catches up after the load ends, so the lag at the end of the run would say little.
  void lag(const LagFigures& figures, std::optional<std::int64_t> maximum, const DeliveryFigures& delivery) {
    add({"summary.row.max-lag"}, RowKind::peak, maximum);
    add({"summary.row.final-lag"}, RowKind::peak, figures.with_traffic).paired_label = {"summary.row.final-lag"};
    add_remark("summary.note.no-start-offset", !figures.measured && delivery.share);
    const bool commits = figures.measured && !delivery.share;
    add_remark("summary.note.no-commit", !figures.measured && !delivery.share);
    add_remark("summary.note.lag-from-first-commit", commits && figures.at_first_commit && maximum == figures.max);
    add_remark("summary.note.lag-below-unread",
               commits && !figures.at_first_commit && delivery["unread"] > 2 * figures.max);
  }

  void add_part(const char* label, Duration part, Duration total) {
    add({label}, RowKind::part, part.count(), part > Duration{} && part * kPartShown >= total);
  }

  void latency_parts(Duration mean, const SplitFigures& parts) {
    static constexpr const char* kLabels[kLatencyParts] = {
        "summary.row.latency.client-queue", "summary.row.latency.retries",     "summary.row.latency.network",
        "summary.row.latency.broker-queue", "summary.row.latency.append",      "summary.row.latency.replication",
        "summary.row.latency.purgatory",    "summary.row.latency.compression", "summary.row.latency.throttled"};
    add_time({"summary.row.produce-latency", {{"statistic", "mean"}}}, mean);
    for (std::size_t i = 0; i < kLatencyParts; ++i) add_part(kLabels[i], parts[i].mean, mean);
  }

  // The longest time from a partition losing its owner until the new owner caught up.
  void recovery_parts(const Result& result, const std::string& name) {
    static constexpr const char* kLabels[kPauseParts] = {
        "summary.row.pause.notice",   "summary.row.pause.commit", "summary.row.pause.listeners",
        "summary.row.pause.join",     "summary.row.pause.sync",   "summary.row.pause.first-fetch",
        "summary.row.pause.catch-up", "summary.row.pause.target", "summary.row.pause.heartbeat"};
    const GroupFigures* group = find_figures(result.groups, name);
    const PauseFigures* pause = group == nullptr ? nullptr : group->longest_recovery(after_start_up(result, name));
    if (pause == nullptr) return;
    const Duration total = pause->span.end - pause->span.begin;
    add_time({"summary.row.recovery"}, total);
    for (const PausePart step : kPauseOrder) {
      const auto i = static_cast<std::size_t>(step);
      add_part(pause->consumer_protocol && step == PausePart::notice ? "summary.row.pause.detection" : kLabels[i],
               pause->parts[i], total);
    }
  }

  // The schema versions that the client's processes write, or read with each version of their own.
  void schemas(const Result& result, const std::string& client) {
    std::map<std::pair<std::string, std::int64_t>, std::set<std::int64_t>> uses;
    for (const SchemaUse& use : result.schemas)
      if (matches_client(use.client, client)) uses[{use.topic, use.reader}].insert(use.version);
    for (const auto& [use, versions] : uses) {
      std::string list;
      for (const std::int64_t version : versions) list += (list.empty() ? "v" : ", v") + std::to_string(version);
      const Message label{use.second == 0 ? "summary.row.schemas-written" : "summary.row.schemas-read",
                          {{"topic", use.first}, {"own", use.second}}};
      add_value({label, RowKind::peak}, Value::word(list));
    }
  }

  bool details_;
  std::set<std::string> active_producers_, consumer_groups_;  // in some run
};

}  // namespace

std::vector<SummaryTable> summary_tables(const std::vector<Result>& runs, bool details) {
  SummaryRows rows{runs, details};
  for (const auto add : {&SummaryRows::applications, &SummaryRows::pipelines, &SummaryRows::producers,
                         &SummaryRows::groups, &SummaryRows::queues, &SummaryRows::partitions})
    for (std::size_t run = 0; run < runs.size(); ++run) {
      rows.select_column(run);
      (rows.*add)(runs[run]);
    }
  std::vector<SummaryTable> tables = rows.take();
  tables.insert(tables.begin(), shown_table(runs));
  return tables;
}

}  // namespace kafkasim::sim
