// The result document: the order of everything in it is fixed here.
#include "sim/present/files/result_json.hpp"

#include <iterator>
#include <span>
#include <utility>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/common/util/version.hpp"
#include "sim/present/files/message_json.hpp"
#include "sim/present/files/problem_json.hpp"
#include "sim/record/result/alert_figures.hpp"
#include "sim/record/result/coverage.hpp"
#include "sim/record/result/outside_figures.hpp"
#include "sim/record/result/reasons.hpp"
#include "sim/record/result/result.hpp"
#include "sim/record/result/table/measurements.hpp"

namespace kafkasim::sim {
namespace {

JsonText in_seconds(Duration value) { return {seconds_text(value)}; }
// kNever: it did not happen.
JsonText in_seconds(Instant value) { return value == kNever ? JsonText{"null"} : in_seconds(value - kStart); }
JsonText in_seconds(const std::optional<Instant>& value) { return in_seconds(value.value_or(kNever)); }
JsonText in_millis(Duration value) { return {millis_text(value)}; }
JsonText event_or_null(std::uint64_t event) { return {event == 0 ? "null" : std::to_string(event)}; }
constexpr auto text_or_null = &JsonScalar::or_null;

// What decides about the figures that not every subject has.
struct JsonSubject {
  bool real = false, share_group = false;
};

// Adds the figures to the open object.
void write_values(JsonWriter& json, std::span<const FieldRow> rows, std::span<const std::optional<std::int64_t>> values,
                  JsonSubject subject) {
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const FieldRow& row = rows[i];
    if (row.json == InJson::never || (row.json == InJson::if_share_group && !subject.share_group)) continue;
    const std::int64_t value = values[i].value_or(0);
    if ((row.json == InJson::if_simulated && subject.real) || (row.json == InJson::or_null && !values[i]))
      json.field(row.key, nullptr);
    else if (row.unit == FieldUnit::duration)
      json.field(row.key, in_seconds(Duration{value}));
    else if (row.unit == FieldUnit::flag)
      json.field(row.key, value != 0);
    else
      json.field(row.key, value);
  }
}

template <const FieldTable& Table>
void write_figures(JsonWriter& json, const Figures<Table>& figures, JsonSubject subject = {}) {
  write_values(json, Table, figures.values, subject);
}

template <const FieldTable& Table>
void write_object(JsonWriter& json, const Figures<Table>& figures, bool flat = false, JsonSubject subject = {}) {
  json.begin_object(flat);
  write_figures(json, figures, subject);
  json.end_object();
}

void write_ids(JsonWriter& json, const std::vector<std::int64_t>& ids) {
  json.list(ids, [&](std::int64_t id) { json.integer(id); }, true);
}

void write_assignment(JsonWriter& json, const Named<std::vector<std::string>>& members) {
  json.key("assignment").named(members, [&](const std::vector<std::string>& partitions) { json.value(partitions); });
}

void typed_value(JsonWriter& json, const Value& value) {
  if (value.is_not_recovered()) {
    json.string(kNotRecoveredText);
  } else if (value.kind == Value::Kind::duration) {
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

const char* json_unit(Dimension dimension) {
  return dimension == Dimension::duration ? "s"
         : dimension == Dimension::size   ? "B"
         : dimension == Dimension::share  ? "%"
         : dimension == Dimension::rate   ? "records/s"
                                          : "";
}

// It has each row with a value, because the table can print a 0 beside the value of another run.
void write_measurements(JsonWriter& json, const Result& result) {
  const std::vector<Measurement> rows = measurements_of(result);
  json.key("measurements").list(rows, [&](const Measurement& row) {
    if (row.type->kind == RowKind::note || (row.value.is_none() && row.level == RowLevel::hidden)) return;
    json.begin_object(true);
    json.fields({{"section", name(row.type->section)},
                 {"name", row.name()},
                 {"label", row.label()},
                 {"role", text_or_null(name(row.role))},
                 {"client", text_or_null(row.client)},
                 {"metric", text_or_null(row.type->is_metric ? figure_call(row.type->figure, row.client) : "")},
                 {"harm", text_or_null(name(row.type->harm))},
                 {"in_summary", row.level == RowLevel::table}});
    typed_value(json.key("value"), row.value);
    json.field("unit", text_or_null(json_unit(row.dimension())));
    if (row.is_estimate) json.field("estimate", true);
    json.end_object();
  });
  json.key("measurement_notes").list(rows, [&](const Measurement& row) {
    if (row.type->kind == RowKind::note)
      json.record({{"name", row.name()}, {"client", text_or_null(row.client)}, {"text", row.label()}});
  });
}

void shown_values(JsonWriter& json, const Result& result) {
  json.key("shown_values").begin_object();
  for (const ShownValue& shown : result.shown) {
    json.key(shown.label).begin_object(true);
    typed_value(json.key("value"), shown.measured);
    json.fields(
        {{"unit", text_or_null(json_unit(shown.dimension))}, {"text", shown.value}, {"expression", shown.expression}});
    if (shown.is_estimate) json.field("estimate", true);
    json.end_object();
  }
  json.end_object();
}

// The fields outside `measurements` that include the load that `--focus` has left out. A star stands for each client.
constexpr const char* kEstimatedFields[] = {
    "records.*.sent",       "records.*.acked",        "records.*.in_log",          "delivery.*.delivered",
    "delivery.*.processed", "delivery.*.once",        "latency.produce",           "latency.end_to_end",
    "latency.split",        "latency.first_delivery", "latency.time_to_processed", "after_start_up.*.*_ms",
    "delivery.*.not_meant",
};

void write_coverage(JsonWriter& json, const Coverage& coverage) {
  json.field("caveat", text_or_null(coverage.title() ? coverage.title().text() : ""));
  if (const std::optional<EarlyStop>& stop = coverage.stop)
    json.key("partial").record({{"reason", stop->reason == StopReason::timeout ? "timeout" : "interrupt"},
                                {"stopped_at_s", in_seconds(stop->at)},
                                {"entries_not_applied", stop->entries}});
  if (coverage.is_focused)
    json.key("left_out").list(coverage.pauses, [&](const LoadPause& pause) {
      json.record({{"begin_s", in_seconds(pause.begin)}, {"end_s", in_seconds(pause.end)}});
    });
  if (!coverage.pauses.empty())
    json.field("estimates", std::vector<std::string>(std::begin(kEstimatedFields), std::end(kEstimatedFields)));
  if (!coverage.obstacle.reason.empty()) json.field("load_kept_because", coverage.obstacle.reason);
  json.key("not_judged").list(coverage.unjudged, [&](const ExpectationResult& one) {
    json.record({{"text", one.text}, {"value", one.value}});
  });
}

void write_expectations(JsonWriter& json, const Result& result) {
  json.key("expectations").list(result.expectations, [&](const ExpectationResult& one) {
    json.begin_object(true);
    json.fields({{"text", one.text}, {"holds", one.holds}, {"value", one.value}, {"at_s", in_seconds(one.at)}});
    if (one.kind != Outcome::Kind::expectation) json.field("id", outcome_id(one.kind));
    if (one.miss) json.fields({{"reason", one.miss->text()}, {"suggestion", text_or_null(one.miss->suggestion)}});
    json.end_object();
  });
  json.key("timeline").list(result.timeline, [&](const EntryResult& one) {
    json.record({{"id", text_or_null(one.id)},
                 {"at_s", in_seconds(one.at)},
                 {"verb", one.verb},
                 {"struck", one.hosts},
                 {"got", text_or_null(one.got)},
                 {"outcome", name(one.outcome)}});
  });
  json.key("warnings").list(result.warnings, [&](const RunWarning& warning) {
    json.record({{"line", warning.place.line},
                 {"message_ids", message_ids(warning.problem)},
                 {"text", warning.text()},
                 {"suggestion", text_or_null(warning.suggestion)}});
  });
  shown_values(json, result);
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
  json.key("queues").named(result.queues, [&](const QueueFigures& of) { write_object(json, of); });
  json.key("producers").named(result.senders, [&](const SenderFigures& of) { write_object(json, of); });
  json.key("consumers").named(result.receivers, [&](const ReceiverFigures& of) { write_object(json, of); });
  json.end_object();
}

void write_reaction(JsonWriter& json, const ClusterReaction& reaction) {
  constexpr const char* kCauses[] = {"", "fault", "recovery", "action"};
  json.begin_object(true);
  json.fields({{"kind", kReactionNames[static_cast<std::size_t>(reaction.kind)]},
               {"at_s", in_seconds(reaction.at)},
               {"host", text_or_null(reaction.host)},
               {"former", text_or_null(reaction.former)},
               {"client", text_or_null(reaction.client)},
               {"partitions", reaction.partitions}});
  if (const ReactionCause& cause = reaction.cause)
    json.key("cause").record({{"kind", kCauses[static_cast<std::size_t>(cause.kind)]},
                              {"at_s", in_seconds(cause.at)},
                              {"host", text_or_null(cause.host)}});
  else
    json.field("cause", nullptr);
  json.end_object();
}

void write_key_events(JsonWriter& json, const Result& result) {
  json.key("story").list(result.story, [&](const StoryLine& one) {
    json.record({{"at_s", in_seconds(one.at)},
                 {"kind", name(one.kind)},
                 {"message_ids", message_ids(clauses({one.message(), one.reason()}))},
                 {"text", one.text()},
                 {"why", text_or_null(reason_text(one.reason()))},
                 {"id", text_or_null(one.entry)},
                 {"event", event_or_null(one.event)},
                 {"cause", event_or_null(one.cause)},
                 {"lesser", one.minor},
                 {"variants", one.variants}});
  });
  json.key("reactions").list(result.reactions, [&](const ClusterReaction& one) { write_reaction(json, one); });
  json.key("problems").list(result.problems, [&](const Problem& problem) {
    write_problem(json, problem, is_in_summary({&result, 1}, problem));
  });
}

void write_outside(JsonWriter& json, const OutsideFigures& figures) {
  json.key("applications").named(figures.applications, [&](const OutsideApplicationFigures& of) {
    json.begin_object();
    write_figures(json, of);
    json.fields({{"topics", of.topics}, {"acks", of.acks}, {"libraries", of.libraries}, {"groups", of.groups}});
    json.key("outputs").named(of.outputs, [&](const OutputFigures& output) {
      json.begin_object();
      write_figures(json, output);
      json.field("acks", output.acks);
      json.key("words").list(output.words, [&](const OutsideWords& words) { json.row({words.distinct, words.hash}); });
      json.end_object();
    });
    json.key("error_responses").list(of.errors, [&](const auto& error) {
      json.record({{"request", error.first.first},
                   {"error", error.first.second},
                   {"count", error.second},
                   {"injected", of.injected_of(error.first)}});
    });
    json.end_object();
  });
  json.key("real_groups").named(figures.groups, [&](const OutsideGroupFigures& of) { write_object(json, of); });
  json.field("behind_wall_clock_s", in_seconds(figures.behind));
}

void write_records(JsonWriter& json, const RecordFigures& of) {
  const auto write_count = [&](std::int64_t count) { json.integer(count); };
  json.begin_object();
  write_figures(json, of, {.real = of.outside});
  json.key("errors").named(of.errors, write_count, true);
  if (of.outside)
    json.field("exceptions", nullptr);
  else
    json.key("exceptions").named(of.exceptions, write_count, true);
  json.end_object();
}

void write_share_group(JsonWriter& json, const ShareGroupFigures& group) {
  json.begin_object();
  json.fields({{"epoch", group.epoch}, {"members", group.members}});
  write_assignment(json, group.assignment);
  json.key("partitions").named(group.partitions, [&](const SharePartitionFigures& of) {
    json.record({{"start_offset", of.start_offset},
                 {"committed_lag", of.committed_lag},
                 {"acquired", of.acquired},
                 {"archived", of.archived}});
  });
  json.end_object();
}

void write_pipeline(JsonWriter& json, const EffectFigures& of) {
  json.begin_object(true);
  write_figures(json, of);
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
  json.key("first_delivery").named(result.first_delivery, latency);
  json.key("time_to_processed").named(result.time_to_processed, latency);
  if (!result.time_from_first_send.empty())
    json.key("time_from_first_send").named(result.time_from_first_send, latency);
  const auto slowest = [&](const StepLatencyFigures& of) {
    if (of.count == 0) return void(json.value(nullptr));
    json.record({{"record", of.slowest.record},
                 {"partition", of.slowest.partition},
                 {"offset", of.slowest.offset},
                 {"member", of.slowest.member},
                 {"sent_s", in_seconds(of.slowest.span.begin)},
                 {"end_s", in_seconds(of.slowest.span.end)}});
  };
  json.key("slowest_delivery").named(result.first_delivery, slowest);
  json.key("slowest_processing").named(result.time_to_processed, slowest);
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
    json.record({{"peak", of.peak_lag}, {"peak_s", in_seconds(of.peak_lag_at)}});
  });
  json.key("committed_lag").named(result.lag, [&](const LagFigures& of) {
    json.record({{"peak", of.measured ? JsonScalar{of.peak_committed_lag} : nullptr},
                 {"at_end", of.at_end},
                 {"partition_peak", of.max_partition},
                 {"drained_s", in_seconds(of.drained)}});
  });
  json.key("groups").named(result.groups, [&](const GroupFigures& of) {
    json.begin_object();
    json.field("state", of.state);
    if (of.consumer_protocol) json.field("type", "consumer");
    json.field("generation", of.generation);
    write_assignment(json, of.assignment);
    json.key("pauses").list(of.pauses, [&](const ListedPause& pause) {
      json.record({{"partition", pause.partition},
                   {"start_s", in_seconds(pause.span.begin)},
                   {"end_s", in_seconds(pause.span.end)},
                   {"on_assigned_s", in_seconds(pause.on_assigned)}});
    });
    json.key("rebalances").list(of.rebalances, [&](const RebalanceFigures& one) { write_rebalance(json, one); });
    json.end_object();
  });
  if (!result.share_groups.empty())
    json.key("share_groups").named(result.share_groups, [&](const auto& group) { write_share_group(json, group); });
}

void write_start_ups(JsonWriter& json, const Result& result) {
  Named<StartUpFigures> separate;
  for (const auto& entry : result.start_ups)
    if (entry.second.is_separate()) separate.push_back(entry);
  if (separate.empty()) return;
  json.key("after_start_up").named(separate, [&](const StartUpFigures& of) {
    json.record({{"from_s", in_seconds(of.end)},
                 {"p50_ms", in_millis(of.all_deliveries.p50)},
                 {"p99_ms", in_millis(of.all_deliveries.p99)},
                 {"max_ms", in_millis(of.all_deliveries.max)},
                 {"peak_committed_lag", of.peak_committed_lag},
                 {"peak_lag", of.peak_lag},
                 {"rebalances", of.rebalances},
                 {"pause_s", in_seconds(of.pause)},
                 {"first_delivery_p50_ms", in_millis(of.latency.p50)},
                 {"first_delivery_p99_ms", in_millis(of.latency.p99)},
                 {"first_delivery_max_ms", in_millis(of.latency.max)},
                 {"time_to_processed_p50_ms", in_millis(of.time_to_processed.p50)},
                 {"time_to_processed_p99_ms", in_millis(of.time_to_processed.p99)},
                 {"time_to_processed_max_ms", in_millis(of.time_to_processed.max)}});
  });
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
  if (result.mirror) write_object(json.key("mirror"), *result.mirror, true);
  if (result.outside) write_outside(json, *result.outside);
  if (result.monitoring) write_monitoring(json, *result.monitoring);
  if (!result.queues.empty() || !result.senders.empty() || !result.receivers.empty()) write_queues(json, result);
}

}  // namespace

void write(JsonWriter& json, const Result& result) {
  json.begin_object();
  json.fields({{"schema_version", kResultSchemaVersion},
               {"version", program_version()},
               {"scenario", result.scenario},
               {"variant", text_or_null(result.variant)},
               {"kafka", result.kafka},
               {"seed", JsonText{std::to_string(result.seed)}},
               {"fingerprint", result.fingerprint},
               {"verdict", result.is_partial()     ? "partial"
                           : !result.holds()       ? "fails"
                           : result.has_unjudged() ? "not_judged"
                                                   : "holds"}});
  if (result.coverage) write_coverage(json, *result.coverage);
  write_expectations(json, result);
  write_key_events(json, result);
  write_measurements(json, result);
  json.key("records").begin_object();
  for (const auto& [name, figures] : result.records) write_records(json.key(name), figures);
  write_records(json.key("total"), result.total);
  json.end_object();
  json.key("delivery").named(result.delivery, [&](const DeliveryFigures& one) {
    write_object(json, one, true, {.share_group = one.share});
  });
  if (!result.effects.empty())
    json.key("effects").named(result.effects, [&](const EffectFigures& one) { write_pipeline(json, one); });
  write_latencies(json, result);
  write_groups(json, result);
  write_start_ups(json, result);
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
