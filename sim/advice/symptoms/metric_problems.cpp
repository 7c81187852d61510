#include "sim/advice/symptoms/metric_problems.hpp"

#include <algorithm>
#include <string>

#include "sim/run/metrics/metric_table.hpp"
#include "sim/scenario/model/mirror_spec.hpp"

namespace kafkasim::sim {
namespace {

// The metrics that are no figure, or that have several kinds. The first row that matches applies.
const std::vector<MetricProblems>& metric_problem_rows() {
  using enum SymptomKind;
  static const std::vector<MetricProblems> kRows = {
      {" unclean_elections ", {lost}},
      {" torn_transactions ", {lost, aborted}},
      {" failed lost_unacked not_taken indeterminate abandoned ", {failed, uncertain, outage}},
      {" acked sent stored ", {duplicated}, {failed, uncertain, errors, outage, blocked}},
      {" throughput ", {}, {failed, outage, lag, latency, blocked}},
      {" in_log log_end values ",
       {duplicated, uncertain, retained, reordered},
       {lost, failed, removed, reordered, outage}},
      {" exceptions ", {failed, errors, uncertain}},
      {" errors retries ", {errors, failed, outage}},
      {" batch_splits ", {errors}},
      {" removed log_start ", {removed}, {retained}},
      {" deduplicated ", {duplicated}},
      {" reordered out_of_order processed_out_of_order out_of_key_order ", {reordered, duplicated}},
      {" differing ", {diverged}},
      {" identical ", {diverged}, {diverged}},
      {" skipped never_processed missed given_up archived unprocessed committed_early ", {skipped, passed}},
      {" not_mirrored ", {skipped, passed}, {}, {}, kMirrorName},
      {" effects ", {skipped, duplicated}, {skipped, duplicated}, "once"},
      {" effects ", {skipped}, {}, "missing"},
      {" effects ", {duplicated}},
      {" anomalies ", {duplicated}, {}, "duplicate"},
      {" anomalies ", {reordered}, {}, "nonmonotonic-send"},
      {" anomalies ", {duplicated, reordered}, {}, "nonmonotonic-poll"},
      {" anomalies ", {skipped}, {}, "poll-skip"},
      {" anomalies ", {aborted}, {}, "aborted-read"},
      {" anomalies ", {lost, diverged}},
      {" delivered processed fetched received ",
       {duplicated, aborted, retained},
       {skipped, passed, lost, failed, lag, outage, errors}},
      {" committed position ", {skipped}, {lag, errors}},
      {" high_watermark last_stable_offset ", {}, {outage, lost}},
      {" records_lag current_lag burrow in_hand ", {lag}},
      {" mirror_lag mirror_lag_time ", {lag}, {}, {}, kMirrorName},
      {" gap partition_gap unavailable dead offline unnoticed under_min_isr failover_time ", {outage, pause}},
      {" open_transactions held_for withheld restore_time ", {outage, pause}},
      {" blocked overdue ", {blocked, outage}},
      {" commit_wait ", {latency}},
      {" throttled ", {latency, outage, lag}},
      {" pause_part ", {pause}},
      {" rebalances generation group_epoch moved poll_timeouts ", {pause}},
      {" members ", {}, {errors, pause}},
      {" adding removing ", {reassignment}},
      {" controller_changes controller_epoch ", {controller}},
      {" controller controller_ready ", {controller}, {controller}},
  };
  return kRows;
}

constexpr std::string_view kMetricsWithoutProblem =
    // The state or the work of a client.
    " batches batch_records batch_bytes runs partition_of partition_share producer_epoch alive believes first_offset "
    "read table state assignment_epoch group_type assignor protocol classic_members target_assignment assignment "
    "owner owners reason callbacks member_epoch reads_from aborted_skipped bytes_between_racks compression_ratio "
    "produced_bytes recompressed cpu schema_version latest_schema restored_records restoring_tasks wiped_stores "
    "transaction_state transaction_epoch client_state held_by acquired deliveries start_offset messages mirrored "
    "committed_transactions aborted_transactions offset_commits "
    // The sum of the waits of several clients. The findings of one client do not explain it.
    "time_from_first_send median_time_from_first_send p99_time_from_first_send max_time_from_first_send "
    // The failures that the scenario itself gives to records, and the application's planned reaction to them.
    "failures retried sent_on dead_lettered error_headers unreadable_offset "
    // The state or the load of the cluster, which need not affect a client.
    "leader leader_epoch partition_epoch isr elr last_known_leader replicas epochs offsets offset_at segments size "
    "dir first_dirty truncations under_replicated recovering elections isr_shrinks isr_expands fenced registered "
    "leads held compression_cpu produce_mb_per_s fetch_mb_per_s read_from_cache read_from_disk network_threads_busy "
    "io_threads_busy disk_busy link_busy bottleneck firing alerts_fired ";

bool lists_metric(std::string_view list, std::string_view metric) {
  return list.contains(" " + std::string{metric} + " ");
}

}  // namespace

const MetricProblems* problems_of_metric(std::string_view metric, std::span<const std::string_view> words) {
  for (const MetricProblems& row : metric_problem_rows())
    if (lists_metric(row.metrics, metric) && (row.word.empty() || std::ranges::contains(words, row.word))) return &row;
  // Any other figure measures the kind of its row.
  static const std::vector<MetricProblems> kOfKind = [] {
    std::vector<MetricProblems> rows;
    for (std::size_t kind = 0; kind < kSymptomKinds; ++kind) rows.push_back({"", {static_cast<SymptomKind>(kind)}});
    return rows;
  }();
  const FigureRow* figure = measures_no_problem(metric) ? nullptr : figure_of_metric(metric);
  return figure != nullptr && figure->why ? &kOfKind[static_cast<std::size_t>(*figure->why)] : nullptr;
}

const FigureRow* summary_figure(std::string_view metric) {
  const std::vector<const Name*> rows = find_names(metric);
  return rows.empty() || rows.front()->figure == Figure::none ? nullptr : &row_of(rows.front()->figure);
}

bool measures_no_problem(std::string_view metric) { return lists_metric(kMetricsWithoutProblem, metric); }

}  // namespace kafkasim::sim
