// The result document: the order of everything in it is fixed here.
#include "sim/present/files/result_json.hpp"

#include <utility>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/common/util/version.hpp"
#include "sim/present/files/message_json.hpp"
#include "sim/record/result/alert_figures.hpp"
#include "sim/record/result/outside_figures.hpp"
#include "sim/record/result/reasons.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {
namespace {

JsonText in_seconds(Duration value) { return {seconds_text(value)}; }
// kNever: it did not happen.
JsonText in_seconds(Instant value) { return value == kNever ? JsonText{"null"} : in_seconds(value - kStart); }
JsonText in_seconds(const std::optional<Instant>& value) { return in_seconds(value.value_or(kNever)); }
JsonText in_millis(Duration value) { return {millis_text(value)}; }
JsonText event_or_null(std::uint64_t event) { return {event == 0 ? "null" : std::to_string(event)}; }
constexpr auto text_or_null = &JsonScalar::or_null;

void write_ids(JsonWriter& json, const std::vector<std::int64_t>& ids) {
  json.list(ids, [&](std::int64_t id) { json.integer(id); }, true);
}

void write_assignment(JsonWriter& json, const Named<std::vector<std::string>>& members) {
  json.key("assignment").named(members, [&](const std::vector<std::string>& partitions) { json.value(partitions); });
}

void typed_value(JsonWriter& json, const Value& value) {
  if (value.kind == Value::Kind::duration) {
    json.raw(seconds_text(Duration{value.number}));
  } else if (value.is_number()) {
    json.raw(to_text(Value::ratio(value.number, value.divisor)));
  } else if (value.kind == Value::Kind::boolean) {
    json.boolean(value.truthy());
  } else if (value.kind == Value::Kind::word) {
    json.string(value.text);
  } else if (value.kind == Value::Kind::list || value.kind == Value::Kind::set) {
    json.list(value.items, [&](const Value& item) { typed_value(json, item); }, true);
  } else {
    json.null();
  }
}

void shown_values(JsonWriter& json, const Result& result) {
  json.key("shown_values").begin_object();
  for (const ShownValue& shown : result.shown) {
    json.key(shown.label).begin_object(true);
    typed_value(json.key("value"), shown.measured);
    const char* const unit = shown.dimension == Dimension::duration ? "s"
                             : shown.dimension == Dimension::size   ? "B"
                             : shown.dimension == Dimension::share  ? "%"
                             : shown.dimension == Dimension::rate   ? "records/s"
                                                                    : "";
    json.fields({{"unit", text_or_null(unit)}, {"expression", shown.expression}});
    json.end_object();
  }
  json.end_object();
}

void write_expectations(JsonWriter& json, const Result& result) {
  json.key("expectations").list(result.expectations, [&](const ExpectationResult& one) {
    json.record({{"text", one.text}, {"holds", one.holds}, {"value", one.value}, {"at_s", in_seconds(one.at)}});
  });
  json.key("timeline").list(result.timeline, [&](const EntryResult& one) {
    json.record({{"id", text_or_null(one.id)},
                 {"at_s", in_seconds(one.at)},
                 {"verb", one.verb},
                 {"struck", one.hosts},
                 {"got", text_or_null(one.got)}});
  });
  json.key("shown").begin_object();
  for (const ShownValue& one : result.shown)
    json.field(one.label, is_count(one.value) ? JsonScalar{JsonText{one.value}} : JsonScalar{one.value});
  json.end_object();
  if (!result.shown.empty()) shown_values(json, result);
}

void write_monitoring(JsonWriter& json, const MonitoringFigures& figures) {
  json.field("clients_affected_s", in_seconds(figures.affected));
  json.key("alerts").list(figures.alerts, [&](const AlertFigures& one) {
    json.begin_object(true);
    json.fields({{"name", one.name},
                 {"subject", one.subject},
                 {"pending_s", in_seconds(one.pending)},
                 {"firing_s", in_seconds(one.firing)},
                 {"end_s", in_seconds(one.end)}});
    if (one.firing != kNever) json.field("clients_affected_s", in_seconds(one.affected));
    json.end_object();
  });
}

void write_queues(JsonWriter& json, const Result& result) {
  json.key("queues").begin_object();
  json.key("queues").named(result.queues, [&](const QueueFigures& of) {
    json.record({{"messages", of.messages}, {"dead_lettered", of.dead_lettered}}, false);
  });
  json.key("producers").named(result.senders, [&](const SenderFigures& of) {
    json.record({{"sent", of.sent},
                 {"acked", of.acked},
                 {"failed", of.failed},
                 {"indeterminate", of.indeterminate},
                 {"lost", of.lost}},
                false);
  });
  json.key("consumers").named(result.receivers, [&](const ReceiverFigures& of) {
    json.record({{"delivered", of.delivered},
                 {"redelivered", of.redelivered},
                 {"processed", of.processed},
                 {"processed_again", of.processed_again},
                 {"processed_out_of_order", of.overtaken},
                 {"failures", of.failures},
                 {"unread", of.unread}},
                false);
  });
  json.end_object();
}

void write_key_events(JsonWriter& json, const Result& result) {
  json.key("story").list(result.story, [&](const StoryLine& one) {
    json.begin_object(true);
    json.fields({{"at_s", in_seconds(one.at)},
                 {"kind", name(one.kind)},
                 {"text", one.text()},
                 {"why", text_or_null(reason_text(one.reason))},
                 {"id", text_or_null(one.entry)},
                 {"event", event_or_null(one.event)},
                 {"cause", event_or_null(one.cause)},
                 {"lesser", one.minor},
                 {"variants", one.variants}});
    write_message(json, "message", one.message);
    write_message(json, "reason", one.reason);
    json.end_object();
  });
  json.key("findings").list(result.findings, [&](const Finding& finding) {
    if (finding.weight > 0) write_finding(json, finding);
  });
}

void write_outside(JsonWriter& json, const OutsideFigures& figures) {
  json.key("applications").named(figures.applications, [&](const OutsideApplicationFigures& of) {
    std::int64_t repeats = 0;
    for (const auto& [topic, counts] : of.topics) repeats += counts.repeats;
    std::vector<std::string> acks;
    for (const Acks used : of.acks) acks.push_back(used == Acks::all ? "all" : std::to_string(static_cast<int>(used)));
    json.begin_object();
    json.fields({{"connections", of.connections},
                 {"rejected_connections", of.rejected},
                 {"requests", of.requests},
                 {"probable_retries", of.probable_retries},
                 {"committed_transactions", of.commits},
                 {"aborted_transactions", of.aborts},
                 {"longest_between_acks_s", in_seconds(of.longest_silence)},
                 {"topics", of.topic_names},
                 {"acks", acks},
                 {"lacks_idempotence", of.lacks_idempotence},
                 {"stored", of.stored},
                 {"extra_copies", of.extra_copies},
                 {"resent", of.resent},
                 {"equal_records", repeats},
                 {"abandoned_rejected", of.abandoned_rejected},
                 {"abandoned_unfinished", of.abandoned_unfinished},
                 {"received", of.received},
                 {"offset_commits", of.offset_commits},
                 {"commits_in_transactions", of.commits_in_transactions},
                 {"uncommitted_reads", of.uncommitted_reads},
                 {"aborted_reads", of.aborted_reads},
                 {"poll_timeouts", of.poll_timeouts.size()}});
    json.key("error_responses").list(of.errors, [&](const auto& error) {
      json.record({{"request", error.first.first}, {"error", error.first.second}, {"count", error.second}});
    });
    json.end_object();
  });
  json.key("real_groups").named(figures.groups, [&](const OutsideGroupFigures& of) {
    json.record({{"fetched", of.fetched},
                 {"refetched", of.refetched},
                 {"skipped", of.skipped},
                 {"fetched_and_lost", of.fetched_and_lost},
                 {"processed", of.processed},
                 {"processed_again", of.processed_again},
                 {"unprocessed", of.unprocessed},
                 {"lag", of.lag},
                 {"has_uncommitted", of.has_uncommitted},
                 {"rebalances", std::max<std::int64_t>(0, std::ssize(of.rebalances) - 1)}},
                false);
  });
  json.field("behind_wall_clock_s", in_seconds(figures.behind));
}

void write_records(JsonWriter& json, const RecordFigures& of) {
  const auto simulated = [&](std::int64_t value) { return of.outside ? JsonScalar{nullptr} : JsonScalar{value}; };
  const auto write_count = [&](std::int64_t count) { json.integer(count); };
  json.begin_object();
  json.fields({{"sent", of.sent},
               {"acked", of.acked},
               {"failed", simulated(of.failed)},
               {"failed_in_log", simulated(of.failed_in_log)},
               {"indeterminate", of.indeterminate},
               {"in_log", of.in_log},
               {"lost", of.lost}});
  json.fields({{"lost_unacked", simulated(of.lost_unacked)},
               {"removed", of.removed},
               {"duplicated", of.duplicated},
               {"reordered", of.reordered},
               {"reordered_by_key", simulated(of.reordered_by_key)},
               {"split_keys", simulated(of.split_keys)},
               {"not_taken", simulated(of.not_taken)}});
  json.key("errors").named(of.errors, write_count, true);
  if (of.outside)
    json.field("exceptions", nullptr);
  else
    json.key("exceptions").named(of.exceptions, write_count, true);
  json.end_object();
}

void write_delivery(JsonWriter& json, const DeliveryFigures& of) {
  json.begin_object(true);
  json.fields({{"delivered", of.delivered},
               {"processed", of.processed},
               {"redelivered", of.redelivered},
               {"skipped", of.skipped},
               {"out_of_order", of.out_of_order},
               {"unread", of.unread}});
  if (of.share)
    json.fields({{"acquired", of.acquired},
                 {"archived", of.archived},
                 {"never_processed", of.unworked + of.archived_unprocessed}});
  json.end_object();
}

void write_share_group(JsonWriter& json, const ShareGroupFigures& group) {
  json.begin_object();
  json.fields({{"epoch", group.epoch}, {"members", group.members}});
  write_assignment(json, group.assignment);
  json.key("partitions").named(group.partitions, [&](const SharePartitionFigures& of) {
    json.record(
        {{"start_offset", of.start_offset}, {"lag", of.lag}, {"acquired", of.acquired}, {"archived", of.archived}});
  });
  json.end_object();
}

void write_pipeline(JsonWriter& json, const EffectFigures& of) {
  json.begin_object(true);
  json.fields({{"once", of.once},
               {"twice", of.twice},
               {"missing", of.missing},
               {"waiting", of.waiting},
               {"unfounded", of.unfounded}});
  if (!of.affected.empty())
    json.key("harmed").list(of.affected, [&](const AffectedInputFigures& one) {
      json.record({{"records", one.records},
                   {"outputs", one.outputs},
                   {"places", one.places},
                   {"blow", text_or_null(one.fault)},
                   {"at_s", in_seconds(one.at)}});
    });
  json.end_object();
}

void write_latencies(JsonWriter& json, const Result& result) {
  const auto latency = [&](const LatencyFigures& of) {
    json.record({{"count", of.count},
                 {"mean_ms", in_millis(of.mean)},
                 {"p50_ms", in_millis(of.p50)},
                 {"p90_ms", in_millis(of.p90)},
                 {"p99_ms", in_millis(of.p99)},
                 {"p999_ms", in_millis(of.p999)},
                 {"max_ms", in_millis(of.max)}});
  };
  json.key("latency").begin_object();
  json.key("produce").named(result.produce_latency, latency);
  json.key("end_to_end").named(result.end_to_end_latency, latency);
  json.key("split").named(result.latency_split, [&](const SplitFigures& parts) {
    json.begin_object();
    for (std::size_t i = 0; i < kLatencyParts; ++i) {
      if (i >= kBasicLatencyParts && parts[i].mean == Duration{}) continue;
      json.key(name(static_cast<LatencyPart>(i)));
      latency(parts[i]);
    }
    json.end_object();
  });
  json.end_object();
}

void write_rebalance(JsonWriter& json, const RebalanceFigures& of) {
  json.begin_object();
  json.fields({{"start_s", in_seconds(of.span.begin)},
               {"end_s", in_seconds(of.span.end)},
               {"reason", of.reason},
               {"generation", of.generation},
               {"members", of.members}});
  json.key("pauses").list(of.pauses, [&](const auto& pause) {
    json.record({{"partition", pause.first},
                 {"start_s", in_seconds(pause.second.begin)},
                 {"end_s", in_seconds(pause.second.end)}});
  });
  json.key("anatomy").list(of.anatomy, [&](const PauseFigures& pause) {
    json.begin_object(true);
    json.fields({{"partition", pause.partition},
                 {"member", text_or_null(pause.member)},
                 {"start_s", in_seconds(pause.span.begin)},
                 {"end_s", in_seconds(pause.span.end)},
                 {"caught_up", pause.level}});
    for (std::size_t i = 0; i < pause_part_count(pause.consumer_protocol); ++i)
      json.field(std::string{name(static_cast<PausePart>(i))} + "_s", in_seconds(pause.parts[i]));
    json.end_object();
  });
  json.end_object();
}

void write_groups(JsonWriter& json, const Result& result) {
  json.key("lag").named(result.lag, [&](const LagFigures& of) {
    json.record({{"max", of.measured ? JsonScalar{of.max} : nullptr},
                 {"at_end", of.at_end},
                 {"max_partition", of.max_partition},
                 {"drained_s", in_seconds(of.drained)},
                 {"max_backlog", of.max_backlog},
                 {"max_backlog_s", in_seconds(of.max_backlog_at)}});
  });
  json.key("groups").named(result.groups, [&](const GroupFigures& of) {
    json.begin_object();
    json.field("state", of.state);
    if (of.consumer_protocol) json.field("type", "consumer");
    json.field("generation", of.generation);
    write_assignment(json, of.assignment);
    json.key("rebalances").list(of.rebalances, [&](const RebalanceFigures& one) { write_rebalance(json, one); });
    json.end_object();
  });
  if (!result.share_groups.empty())
    json.key("share_groups").named(result.share_groups, [&](const auto& group) { write_share_group(json, group); });
}

void write_partition(JsonWriter& json, const PartitionFigures& of) {
  json.begin_object();
  json.fields({{"leader", of.leader}, {"leader_epoch", of.leader_epoch}});
  write_ids(json.key("isr"), of.isr);
  write_ids(json.key("elr"), of.elr);
  json.fields({{"log_start", of.log_start}, {"high_watermark", of.high_watermark}, {"log_end", of.log_end}});
  json.key("replicas").begin_object();
  for (const auto& [id, replica] : of.replicas) {
    json.key(std::to_string(id)).begin_object(true);
    json.fields(
        {{"log_start", replica.log_start}, {"high_watermark", replica.high_watermark}, {"log_end", replica.log_end}});
    json.key("epochs").list(replica.epochs, [&](const auto& epoch) { json.row({epoch.first, epoch.second}); });
    json.end_object();
  }
  json.end_object();
  json.key("elections").record({{"clean", of.elections_clean}, {"unclean", of.elections_unclean}});
  json.fields({{"isr_shrinks", of.isr_shrinks}, {"isr_expands", of.isr_expands}});
  if (of.diverged > 0) json.field("diverged", of.diverged);
  json.field("unavailable_s", in_seconds(of.unavailable));
  json.key("windows").list(of.windows, [&](const Span& window) {
    json.record({{"start_s", in_seconds(window.begin)}, {"end_s", in_seconds(window.end)}});
  });
  json.fields({{"under_replicated_s", in_seconds(of.under_replicated)},
               {"under_min_isr_s", in_seconds(of.under_min_isr)},
               {"offline_s", in_seconds(of.offline)},
               {"dead_s", in_seconds(of.dead)},
               {"unnoticed_s", in_seconds(of.unnoticed)}});
  json.end_object();
}

// A result has these sections only if its scenario uses their feature.
void write_features(JsonWriter& json, const Result& result) {
  if (const auto& of = result.bottleneck)
    json.key("bottleneck")
        .record({{"resource", of->resource},
                 {"hosts", of->hosts},
                 {"saturated_s", in_seconds(of->time)},
                 {"busy_percent", of->busy_percent}});
  if (!result.controllers.empty())
    json.key("controllers").list(result.controllers, [&](const ControllerFigures& one) {
      json.record({{"host", one.host},
                   {"epoch", one.epoch},
                   {"start_s", in_seconds(one.span.begin)},
                   {"end_s", in_seconds(one.span.end)}});
    });
  if (const auto& of = result.mirror)
    json.key("mirror").record({{"mirrored", of->mirrored},
                               {"duplicates", of->duplicates},
                               {"not_mirrored", of->not_mirrored},
                               {"lag", of->lag}});
  if (result.outside) write_outside(json, *result.outside);
  if (result.monitoring) write_monitoring(json, *result.monitoring);
  if (!result.queues.empty() || !result.senders.empty() || !result.receivers.empty()) write_queues(json, result);
}

}  // namespace

void write(JsonWriter& json, const Result& result) {
  json.begin_object();
  json.fields({{"schema_version", 1},
               {"version", program_version()},
               {"scenario", result.scenario},
               {"variant", text_or_null(result.variant)},
               {"kafka", result.kafka},
               {"seed", JsonText{std::to_string(result.seed)}},
               {"fingerprint", result.fingerprint},
               {"events_fingerprint", result.events_fingerprint},
               {"verdict", result.holds() ? "holds" : "fails"}});
  write_expectations(json, result);
  write_key_events(json, result);
  json.key("records").begin_object();
  for (const auto& [name, figures] : result.records) write_records(json.key(name), figures);
  write_records(json.key("total"), result.total);
  json.end_object();
  json.key("delivery").named(result.delivery, [&](const DeliveryFigures& one) { write_delivery(json, one); });
  if (!result.effects.empty())
    json.key("effects").named(result.effects, [&](const EffectFigures& one) { write_pipeline(json, one); });
  write_latencies(json, result);
  write_groups(json, result);
  json.key("partitions").named(result.partitions, [&](const PartitionFigures& one) { write_partition(json, one); });
  write_features(json, result);
  json.key("anomalies").list(result.anomalies, [&](const Anomaly& one) {
    json.record({{"id", one.id}, {"count", one.count}, {"first", one.first}});
  });
  json.key("pending").list(result.pending, [&](const std::string& one) { json.string(one); });
  json.fields({{"events", result.events}, {"simulated_s", in_seconds(result.simulated)}});
  if (result.skipped > Duration{}) json.field("skipped_idle_s", in_seconds(result.skipped));
  json.end_object();
}

std::string result_document(const std::vector<Result>& results) {
  JsonWriter json;
  if (results.size() == 1) {
    write(json, results.front());
  } else {
    json.list(results, [&](const Result& result) { write(json, result); });
  }
  return json.take();
}

}  // namespace kafkasim::sim
