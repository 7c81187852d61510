#include "sim/common/util/version.hpp"
#include "sim/present/files/result_json.hpp"
#include "tests/sim/present/terminal/result_sample.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim {

TEST_CASE("the result document, whole", "[report]") {
  // test_measurements.py compares the rows of the table with the summary.
  std::string document = result_document({sample_result()});
  const std::size_t rows = document.find("  \"measurements\": [");
  CHECK(document.find(R"({"section": "durability", "name": "lost", "label": "acknowledged, then lost", )"
                      R"-("role": "producer", "client": "checkout", "metric": "lost(checkout)", )-"
                      R"("harm": "records_missing", "in_summary": true, "value": 4004, "unit": null})") !=
        std::string::npos);
  document.erase(rows, document.find("  \"measurement_notes\"") - rows);
  CHECK(document == R"json({
  "schema_version": 2,
  "version": ")json" + std::string{program_version()} +
                        R"json(",
  "scenario": "the leader dies",
  "variant": null,
  "kafka": "4.3",
  "seed": 7,
  "fingerprint": "0123456789abcdef0123456789abcdef",
  "verdict": "fails",
  "expectations": [
    {"text": "lost(checkout) == 0", "holds": false, "value": "4004", "at_s": 41.000000000},
    {"text": "leader(orders-0) == 2", "holds": true, "value": "2", "at_s": 12.000000000},
    {"text": "acked(checkout) > 0", "holds": true, "value": "60000", "at_s": 41.000000000}
  ],
  "timeline": [
    {"id": "kill", "at_s": 10.000000000, "verb": "crash", "struck": ["broker 1"], "got": null, "outcome": "applied"},
    {"id": null, "at_s": null, "verb": "start", "struck": [], "got": null, "outcome": "never_ran"}
  ],
  "warnings": [],
  "shown_values": {
    "slowest answer": {"value": 8.600000000, "unit": "s", "text": "8.6 s", "expression": "latency(checkout, max) after kill"},
    "batches(checkout)": {"value": 1200, "unit": null, "text": "1200", "expression": "batches(checkout)"}
  },
  "story": [
    {"at_s": 10.000000000, "kind": "fault", "message_ids": ["story.note", "story.note"], "text": "broker 1 crashes", "why": "leader of orders-0", "id": "kill", "event": 901, "cause": null, "lesser": false, "variants": []},
    {"at_s": 18.412000000, "kind": "election", "message_ids": ["story.note", "story.note"], "text": "broker 2 leads orders-0, ISR 2,3", "why": "no heartbeat for 9 s: broker 1 crashed at 10 s", "id": null, "event": 2210, "cause": 901, "lesser": false, "variants": []},
    {"at_s": 18.655000000, "kind": "good", "message_ids": ["story.note"], "text": "writes resume after 8.6 s", "why": null, "id": null, "event": null, "cause": null, "lesser": false, "variants": []}
  ],
  "reactions": [],
  "problems": [],
  "measurement_notes": [],
  "records": {
    "checkout": {
      "sent": 60000,
      "acked": 60000,
      "failed": 0,
      "failed_in_log": 0,
      "indeterminate": 0,
      "in_log": 55996,
      "lost": 4004,
      "lost_unacked": 0,
      "removed": 0,
      "duplicated": 0,
      "reordered": 0,
      "reordered_by_key": 0,
      "split_keys": 0,
      "not_taken": 0,
      "errors": {"NETWORK_EXCEPTION": 5},
      "exceptions": {}
    },
    "total": {
      "sent": 60000,
      "acked": 60000,
      "failed": 0,
      "failed_in_log": 0,
      "indeterminate": 0,
      "in_log": 55996,
      "lost": 4004,
      "lost_unacked": 0,
      "removed": 0,
      "duplicated": 0,
      "reordered": 0,
      "reordered_by_key": 0,
      "split_keys": 0,
      "not_taken": 0,
      "errors": {"NETWORK_EXCEPTION": 5},
      "exceptions": {}
    }
  },
  "delivery": {
    "billing": {"delivered": 55996, "processed": 55996, "redelivered": 0, "out_of_key_order": null, "skipped": 0, "out_of_order": 0, "unread": 0, "delivered_and_lost": 0, "once": 0, "twice": 0, "waiting": 0, "not_meant": 0, "missing": 0, "missing_failed": 0, "missing_aborted": 0, "missing_lost": 0, "missing_before_start": 0, "missing_deleted": 0, "missing_skipped": 0, "missing_dropped": 0, "missing_archived": 0, "missing_forwarded": 0, "missing_dead_letter_lost": 0, "missing_deduplicated": 0, "missing_given_up": 0, "missing_dead_lettered": 0}
  },
  "latency": {
    "produce": {
      "checkout": {"count": 60000, "mean_ms": 1.000000, "p50_ms": 0.800000, "p90_ms": 2.000000, "p99_ms": 8300.000000, "p999_ms": 8500.000000, "max_ms": 8600.000000}
    },
    "end_to_end": {
      "billing": {"count": 55996, "mean_ms": 3.000000, "p50_ms": 2.000000, "p90_ms": 4.000000, "p99_ms": 9000.000000, "p999_ms": 9000.000000, "max_ms": 9100.000000}
    },
    "first_delivery": {
      "billing": {"count": 55996, "mean_ms": 3.000000, "p50_ms": 2.000000, "p90_ms": 4.000000, "p99_ms": 9000.000000, "p999_ms": 9000.000000, "max_ms": 9100.000000}
    },
    "time_to_processed": {},
    "slowest_delivery": {
      "billing": {"record": "checkout#7", "partition": "orders-0", "offset": 7, "member": "billing/1", "sent_s": 0.000000000, "end_s": 9.100000000}
    },
    "slowest_processing": {},
    "split": {
      "checkout": {
        "client_queue": {"count": 60000, "mean_ms": 0.980000, "p50_ms": 0.780000, "p90_ms": 1.980000, "p99_ms": 8299.000000, "p999_ms": 8499.000000, "max_ms": 8599.000000},
        "retries": {"count": 60000, "mean_ms": 0.000000, "p50_ms": 0.000000, "p90_ms": 0.000000, "p99_ms": 0.000000, "p999_ms": 0.000000, "max_ms": 0.000000},
        "network": {"count": 60000, "mean_ms": 0.020000, "p50_ms": 0.020000, "p90_ms": 0.020000, "p99_ms": 0.020000, "p999_ms": 0.020000, "max_ms": 0.020000},
        "broker_queue": {"count": 60000, "mean_ms": 0.000000, "p50_ms": 0.000000, "p90_ms": 0.000000, "p99_ms": 0.000000, "p999_ms": 0.000000, "max_ms": 0.000000},
        "append": {"count": 60000, "mean_ms": 0.000000, "p50_ms": 0.000000, "p90_ms": 0.000000, "p99_ms": 0.000000, "p999_ms": 0.000000, "max_ms": 0.000000},
        "replication": {"count": 60000, "mean_ms": 0.000000, "p50_ms": 0.000000, "p90_ms": 0.000000, "p99_ms": 0.000000, "p999_ms": 0.000000, "max_ms": 0.000000},
        "purgatory": {"count": 60000, "mean_ms": 0.000000, "p50_ms": 0.000000, "p90_ms": 0.000000, "p99_ms": 0.000000, "p999_ms": 0.000000, "max_ms": 0.000000}
      }
    }
  },
  "lag": {
    "billing": {"peak": 16000, "peak_s": 19.000000000}
  },
  "committed_lag": {
    "billing": {"peak": 17180, "at_end": 0, "partition_peak": 17180, "drained_s": 40.000000000}
  },
  "groups": {
    "billing": {
      "state": "Stable",
      "generation": 2,
      "assignment": {
        "billing/1": ["orders-0"]
      },
      "pauses": [
        {"partition": "orders-0", "start_s": 18.000000000, "end_s": 21.000000000, "on_assigned_s": 0.000000000}
      ],
      "rebalances": [
        {
          "start_s": 0.000000000,
          "end_s": 3.000000000,
          "reason": "join",
          "generation": 1,
          "members": 2,
          "anatomy": []
        },
        {
          "start_s": 20.000000000,
          "end_s": 21.000000000,
          "reason": "expired",
          "generation": 2,
          "members": 1,
          "anatomy": []
        }
      ]
    }
  },
  "partitions": {
    "orders-0": {
      "leader": 2,
      "leader_epoch": 1,
      "isr": [2, 3],
      "elr": [1],
      "log_start": 0,
      "high_watermark": 55996,
      "log_end": 55996,
      "replicas": {
        "1": {"log_start": 0, "high_watermark": null, "log_end": 16007, "epochs": [[0, 0]]},
        "2": {"log_start": 0, "high_watermark": 55996, "log_end": 55996, "epochs": [[0, 0], [1, 16007]]}
      },
      "elections": {"clean": 1, "unclean": 0},
      "isr_shrinks": 1,
      "isr_expands": 0,
      "unavailable_s": 8.600000000,
      "windows": [
        {"start_s": 10.000000000, "end_s": 18.600000000}
      ],
      "under_replicated_s": 0.000000000,
      "under_min_isr_s": 0.000000000,
      "offline_s": 8.400000000,
      "dead_s": 8.500000000,
      "unnoticed_s": 8.400000000
    }
  },
  "anomalies": [
    {"id": "lost-write", "count": 4004, "first": "checkout#16007"}
  ],
  "pending": [
    "broker 1 is down"
  ],
  "events": 123456,
  "simulated_s": 41.000000000
}
)json");
}

TEST_CASE("several results are an array", "[report]") {
  const std::string two = result_document({sample_result(), sample_result()});
  CHECK(two.substr(0, 8) == "[\n  {\n  ");
  CHECK(two.substr(two.size() - 7) == "\n  }\n]\n");
}

TEST_CASE("a rebalance that never ended has no end in the document", "[report]") {
  Result result = sample_result();
  result.groups.front().second.rebalances.back().span.end = kNever;
  CHECK(result_document({result}).find("\"end_s\": null") != std::string::npos);
}

TEST_CASE("the way back of a paused partition stands in the document, part by part", "[report]") {
  Result result = sample_result();
  result.groups.front().second.rebalances.back().anatomy = {
      {"orders-0", "billing/1", {kStart + 18s, kStart + 25s}, true, {2s, 0s, 500ms, 1s, 100ms, 400ms, 3s}}};
  CHECK_THAT(result_document({result}),
             Catch::Contains(R"({"partition": "orders-0", "member": "billing/1", "start_s": 18.000000000, )"
                             R"("end_s": 25.000000000, "caught_up": true, "notice_s": 2.000000000, )"
                             R"("commit_s": 0.000000000, "listeners_s": 0.500000000, "join_s": 1.000000000, )"
                             R"("sync_s": 0.100000000, "first_fetch_s": 0.400000000, "catch_up_s": 3.000000000})"));
}

TEST_CASE("the total adds up", "[report]") {
  RecordFigures total;
  total.add(sample_result().total);
  total.add(sample_result().total);
  CHECK(total["lost"] == 8008);
  CHECK(total.errors.at("NETWORK_EXCEPTION") == 10);
  CHECK(Duration{total["outage"]} == 8600ms);
}

}  // namespace kafkasim::sim
