#include "sim/advice/symptoms/metric_problems.hpp"

#include <algorithm>

#include "sim/run/metrics/metric_table.hpp"
#include "sim/scenario/model/mirror_spec.hpp"

namespace kafkasim::sim {
namespace {

// The metrics that are not a figure of the summary, or that have several kinds. The first row that matches applies.
const std::vector<MetricProblems>& metric_problem_rows() {
  using enum SymptomKind;
  static const std::vector<MetricProblems> kRows = {
      // Writes and the contents of the log.
      {.metrics = {"unclean_elections"}, .too_high = {lost}},
      {.metrics = {"torn_transactions"}, .too_high = {lost, aborted}},
      {.metrics = {"failed", "lost_unacked", "not_taken", "indeterminate", "abandoned"},
       .too_high = {failed, uncertain, outage}},
      {.metrics = {"acked", "sent", "stored"},
       .too_high = {duplicated},
       .too_low = {failed, uncertain, errors, outage, blocked},
       .depends_on_all_producers = true},
      {.metrics = {"throughput"}, .too_low = {failed, outage, lag, latency, blocked}, .depends_on_all_producers = true},
      {.metrics = {"in_log", "log_end", "values"},
       .too_high = {duplicated, uncertain, retained, reordered},
       .too_low = {lost, failed, removed, reordered, outage},
       .depends_on_all_producers = true},
      {.metrics = {"exceptions"}, .too_high = {failed, errors, uncertain}},
      {.metrics = {"errors", "retries"}, .too_high = {errors, failed, outage}},
      {.metrics = {"batch_splits"}, .too_high = {errors}},
      {.metrics = {"removed", "log_start"}, .too_high = {removed}, .too_low = {retained}},
      {.metrics = {"deduplicated"}, .too_high = {duplicated}},
      {.metrics = {"reordered", "out_of_order", "processed_out_of_order", "out_of_key_order"},
       .too_high = {reordered, duplicated}},
      {.metrics = {"differing"}, .too_high = {diverged}},
      {.metrics = {"identical"}, .too_high = {diverged}, .too_low = {diverged}},

      // The records that consumers receive and process.
      {.metrics = {"skipped", "never_processed", "missed", "given_up", "archived", "unprocessed", "committed_early"},
       .too_high = {skipped, passed}},
      {.metrics = {"not_mirrored"}, .too_high = {skipped, passed}, .client = kMirrorName},
      {.metrics = {"effects"}, .argument = "once", .too_high = {skipped, duplicated}, .too_low = {skipped, duplicated}},
      {.metrics = {"effects"}, .argument = "missing", .too_high = {skipped}},
      {.metrics = {"effects"}, .too_high = {duplicated}},
      {.metrics = {"anomalies"}, .argument = "duplicate", .too_high = {duplicated}},
      {.metrics = {"anomalies"}, .argument = "nonmonotonic-send", .too_high = {reordered}},
      {.metrics = {"anomalies"}, .argument = "nonmonotonic-poll", .too_high = {duplicated, reordered}},
      {.metrics = {"anomalies"}, .argument = "poll-skip", .too_high = {skipped}},
      {.metrics = {"anomalies"}, .argument = "aborted-read", .too_high = {aborted}},
      {.metrics = {"anomalies"}, .too_high = {lost, diverged}},
      {.metrics = {"delivered", "processed", "fetched", "received"},
       .too_high = {duplicated, aborted, retained},
       .too_low = {skipped, passed, lost, failed, lag, outage, errors},
       .depends_on_all_producers = true},
      {.metrics = {"committed", "position"}, .too_high = {skipped}, .too_low = {lag, errors}},
      {.metrics = {"high_watermark", "last_stable_offset"}, .too_low = {outage, lost}},

      // Lag and waits.
      {.metrics = {"records_lag", "current_lag", "burrow", "in_hand"}, .too_high = {lag}},
      {.metrics = {"mirror_lag", "mirror_lag_time"}, .too_high = {lag}, .client = kMirrorName},
      {.metrics = {"gap", "partition_gap", "unavailable", "dead", "offline", "unnoticed", "under_min_isr",
                   "failover_time"},
       .too_high = {outage, pause}},
      {.metrics = {"open_transactions", "held_for", "withheld", "restore_time"}, .too_high = {outage, pause}},
      {.metrics = {"blocked", "overdue"}, .too_high = {blocked, outage}},
      {.metrics = {"commit_wait"}, .too_high = {latency}},
      {.metrics = {"throttled"}, .too_high = {latency, outage, lag}},

      // Rebalances and the members of a group.
      {.metrics = {"pause_part"}, .too_high = {pause}},
      {.metrics = {"rebalances", "generation", "group_epoch", "moved", "poll_timeouts"}, .too_high = {pause}},
      {.metrics = {"members"}, .too_low = {errors, pause}},

      // Reassignments and the controller.
      {.metrics = {"adding", "removing"}, .too_high = {reassignment}},
      {.metrics = {"controller_changes", "controller_epoch"}, .too_high = {controller}},
      {.metrics = {"controller", "controller_ready"}, .too_high = {controller}, .too_low = {controller}},
  };
  return kRows;
}

constexpr std::string_view kMetricsWithoutProblem[] = {
    // The state or the work of a client.
    "batches", "batch_records", "batch_bytes", "runs", "partition_of", "partition_share", "producer_epoch", "alive",
    "believes", "first_offset", "read", "table", "state", "assignment_epoch", "group_type", "assignor", "protocol",
    "classic_members", "target_assignment", "assignment", "owner", "owners", "reason", "callbacks", "member_epoch",
    "reads_from", "aborted_skipped", "bytes_between_racks", "compression_ratio", "produced_bytes", "recompressed",
    "cpu", "schema_version", "latest_schema", "restored_records", "restoring_tasks", "wiped_stores",
    "transaction_state", "transaction_epoch", "client_state", "held_by", "acquired", "deliveries", "start_offset",
    "messages", "mirrored", "committed_transactions", "aborted_transactions", "offset_commits",
    // The sum of the waits of several clients. The findings of one client do not explain it.
    "time_from_first_send", "median_time_from_first_send", "p99_time_from_first_send", "max_time_from_first_send",
    // The failures that the scenario itself gives to records, and the application's planned reaction to them.
    "failures", "retried", "sent_on", "dead_lettered", "error_headers", "unreadable_offset",
    // The state or the load of the cluster, which need not affect a client.
    "leader", "leader_epoch", "partition_epoch", "isr", "elr", "last_known_leader", "replicas", "epochs", "offsets",
    "offset_at", "segments", "size", "dir", "first_dirty", "truncations", "under_replicated", "recovering", "elections",
    "isr_shrinks", "isr_expands", "fenced", "registered", "leads", "held", "compression_cpu", "produce_mb_per_s",
    "fetch_mb_per_s", "read_from_cache", "read_from_disk", "network_threads_busy", "io_threads_busy", "disk_busy",
    "link_busy", "bottleneck", "firing", "alerts_fired"};

// The row that all figures of this kind share: a problem of the kind makes the figure too high. The rows are static,
// because callers keep pointers to them.
const MetricProblems& row_for_figures_of(SymptomKind kind) {
  static const std::vector<MetricProblems> kRowByKind = [] {
    std::vector<MetricProblems> rows(kSymptomKinds);
    for (std::size_t i = 0; i < kSymptomKinds; ++i) rows[i].too_high = {static_cast<SymptomKind>(i)};
    return rows;
  }();
  return kRowByKind[static_cast<std::size_t>(kind)];
}

}  // namespace

const MetricProblems* problems_of_metric(std::string_view metric, std::span<const std::string_view> arguments) {
  for (const MetricProblems& row : metric_problem_rows()) {
    const bool arguments_match = row.argument.empty() || std::ranges::contains(arguments, row.argument);
    if (arguments_match && std::ranges::contains(row.metrics, metric)) return &row;
  }
  if (measures_no_problem(metric)) return nullptr;
  // For any other metric, the table of figures gives the kind.
  const FigureRow* figure = figure_of_metric(metric);
  if (figure == nullptr || !figure->why) return nullptr;
  return &row_for_figures_of(*figure->why);
}

const FigureRow* summary_figure(std::string_view metric) {
  const std::vector<const Name*> rows = find_names(metric);
  return rows.empty() || rows.front()->figure == Figure::none ? nullptr : &row_of(rows.front()->figure);
}

bool measures_no_problem(std::string_view metric) { return std::ranges::contains(kMetricsWithoutProblem, metric); }

}  // namespace kafkasim::sim
