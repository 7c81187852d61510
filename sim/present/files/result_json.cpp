// The result document: the order of everything in it is fixed here.
#include "sim/present/files/result_json.hpp"

#include <initializer_list>
#include <utility>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/common/util/version.hpp"
#include "sim/present/files/message_json.hpp"
#include "sim/record/result/alert_figures.hpp"
#include "sim/record/result/outside_figures.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {
namespace {

void seconds(JsonWriter& json, std::string_view key, Duration value) { json.key(key).raw(seconds_text(value)); }
// kNever: it did not happen.
void seconds(JsonWriter& json, std::string_view key, Instant value) {
  if (value == kNever)
    json.key(key).null();
  else
    seconds(json, key, value - kStart);
}
void seconds(JsonWriter& json, std::string_view key, const std::optional<Instant>& value) {
  seconds(json, key, value.value_or(kNever));
}
void write_millis(JsonWriter& json, std::string_view key, Duration value) { json.key(key).raw(millis_text(value)); }
void count(JsonWriter& json, std::string_view key, std::int64_t value) { json.key(key).integer(value); }
void count(JsonWriter& json, std::string_view key, const std::optional<std::int64_t>& value) {
  if (value)
    json.key(key).integer(*value);
  else
    json.key(key).null();
}
void text(JsonWriter& json, std::string_view key, const std::string& value) { json.key(key).string(value); }
void text_or_null(JsonWriter& json, std::string_view key, const std::string& value) {
  if (value.empty())
    json.key(key).null();
  else
    json.key(key).string(value);
}

template <class Items, class Write>
void list(JsonWriter& json, std::string_view key, const Items& items, bool flat, Write&& write) {
  json.key(key).begin_array(flat);
  for (const auto& item : items) write(item);
  json.end_array();
}

template <class Figures, class Write>
void named(JsonWriter& json, std::string_view key, const Named<Figures>& all, Write&& write) {
  json.key(key).begin_object();
  for (const auto& [name, figures] : all) {
    json.key(name);
    write(figures);
  }
  json.end_object();
}

void names(JsonWriter& json, std::string_view key, const std::vector<std::string>& all) {
  list(json, key, all, true, [&](const std::string& one) { json.string(one); });
}
void ids(JsonWriter& json, std::string_view key, const std::vector<std::int64_t>& all) {
  list(json, key, all, true, [&](std::int64_t one) { json.integer(one); });
}

void bottleneck_json(JsonWriter& json, const BottleneckFigures& bottleneck) {
  json.key("bottleneck").begin_object(true);
  text(json, "resource", bottleneck.resource);
  names(json, "hosts", bottleneck.hosts);
  seconds(json, "saturated_s", bottleneck.time);
  count(json, "busy_percent", bottleneck.busy_percent);
  json.end_object();
}

void write_expectations(JsonWriter& json, const Result& result) {
  list(json, "expectations", result.expectations, false, [&](const ExpectationResult& one) {
    json.begin_object(true);
    text(json, "text", one.text);
    json.key("holds").boolean(one.holds);
    text(json, "value", one.value);
    seconds(json, "at_s", one.at);
    json.end_object();
  });
  list(json, "timeline", result.timeline, false, [&](const EntryResult& one) {
    json.begin_object(true);
    text_or_null(json, "id", one.id);
    seconds(json, "at_s", one.at);
    text(json, "verb", one.verb);
    names(json, "struck", one.hosts);
    text_or_null(json, "got", one.got);
    json.end_object();
  });
}

// Only where a scenario has queues or services.
void monitoring(JsonWriter& json, const MonitoringFigures& figures) {
  seconds(json, "clients_affected_s", figures.affected);
  list(json, "alerts", figures.alerts, false, [&](const AlertFigures& one) {
    json.begin_object(true);
    text(json, "name", one.name);
    text(json, "subject", one.subject);
    seconds(json, "pending_s", one.pending);
    seconds(json, "firing_s", one.firing);
    seconds(json, "end_s", one.end);
    if (one.firing != kNever) seconds(json, "clients_affected_s", one.affected);
    json.end_object();
  });
}

void beside_kafka(JsonWriter& json, const Result& result) {
  const auto write_all = [&](std::initializer_list<std::pair<const char*, std::int64_t>> counts) {
    json.begin_object();
    for (const auto& [key, value] : counts) count(json, key, value);
    json.end_object();
  };
  json.key("queues").begin_object();
  named(json, "queues", result.queues, [&](const QueueFigures& of) {
    write_all({{"messages", of.messages}, {"dead_lettered", of.dead_lettered}});
  });
  named(json, "producers", result.senders, [&](const SenderFigures& of) {
    write_all({{"sent", of.sent},
               {"acked", of.acked},
               {"failed", of.failed},
               {"indeterminate", of.indeterminate},
               {"lost", of.lost}});
  });
  named(json, "consumers", result.receivers, [&](const ReceiverFigures& of) {
    write_all({{"delivered", of.delivered},
               {"redelivered", of.redelivered},
               {"processed", of.processed},
               {"processed_again", of.processed_again},
               {"processed_out_of_order", of.overtaken},
               {"failures", of.failures},
               {"unread", of.unread}});
  });
  json.end_object();
}

void event_or_null(JsonWriter& json, std::string_view key, std::uint64_t event) {
  json.key(key).raw(event == 0 ? "null" : std::to_string(event));
}

void story(JsonWriter& json, const Result& result) {
  list(json, "story", result.story, false, [&](const StoryLine& one) {
    json.begin_object(true);
    seconds(json, "at_s", one.at);
    text(json, "kind", std::string{name(one.kind)});
    text(json, "text", one.text());
    text_or_null(json, "why", one.reason.text());
    text_or_null(json, "id", one.entry);
    event_or_null(json, "event", one.event);
    event_or_null(json, "cause", one.cause);
    json.key("lesser").boolean(one.minor);
    names(json, "variants", one.variants);
    write_message(json, "message", one.message);
    write_message(json, "reason", one.reason);
    json.end_object();
  });
  json.key("findings").begin_array();
  for (const Finding& finding : result.findings)
    if (finding.weight > 0) write_finding(json, finding);
  json.end_array();
}

void count_if_known(JsonWriter& json, const char* key, std::optional<std::int64_t> value) {
  if (value)
    count(json, key, *value);
  else
    json.key(key).raw("null");
}

void write_outside(JsonWriter& json, const OutsideFigures& figures) {
  json.key("applications").begin_object();
  for (const auto& [name, application] : figures.applications) {
    json.key(name).begin_object();
    count(json, "connections", application.connections);
    count(json, "rejected_connections", application.rejected);
    count(json, "requests", application.requests);
    count(json, "probable_retries", application.probable_retries);
    count(json, "committed_transactions", application.commits);
    count(json, "aborted_transactions", application.aborts);
    seconds(json, "longest_between_acks_s", application.longest_silence);
    json.key("error_responses").begin_array();
    for (const auto& [key, responses] : application.errors) {
      json.begin_object(true);
      text(json, "request", key.first);
      text(json, "error", key.second);
      count(json, "count", responses);
      json.end_object();
    }
    json.end_array();
    json.end_object();
  }
  json.end_object();
  json.key("real_groups").begin_object();
  for (const auto& [name, group] : figures.groups) {
    json.key(name).begin_object();
    count_if_known(json, "fetched", group.fetched);
    count_if_known(json, "refetched", group.refetched);
    count_if_known(json, "skipped", group.skipped);
    count_if_known(json, "fetched_and_lost", group.fetched_and_lost);
    count_if_known(json, "processed", group.processed);
    count_if_known(json, "processed_again", group.processed_again);
    count_if_known(json, "unprocessed", group.unprocessed);
    count_if_known(json, "lag", group.lag);
    count(json, "rebalances", std::max<std::int64_t>(0, std::ssize(group.rebalances) - 1));
    json.end_object();
  }
  json.end_object();
  seconds(json, "behind_wall_clock_s", figures.behind);
}

void records(JsonWriter& json, const RecordFigures& of) {
  const auto simulated = [&](const char* key, std::int64_t value) {
    count_if_known(json, key, of.outside ? std::nullopt : std::optional{value});
  };
  json.begin_object();
  count(json, "sent", of.sent);
  count(json, "acked", of.acked);
  simulated("failed", of.failed);
  simulated("failed_in_log", of.failed_in_log);
  count(json, "indeterminate", of.indeterminate);
  count(json, "in_log", of.in_log);
  count(json, "lost", of.lost);
  simulated("lost_unacked", of.lost_unacked);
  count(json, "removed", of.removed);
  count(json, "duplicated", of.duplicated);
  count(json, "reordered", of.reordered);
  simulated("reordered_by_key", of.reordered_by_key);
  simulated("split_keys", of.split_keys);
  simulated("not_taken", of.not_taken);
  for (const auto& [key, counts] : {std::pair{"errors", &of.errors}, std::pair{"exceptions", &of.exceptions}}) {
    if (of.outside && counts == &of.exceptions) {
      json.key(key).raw("null");
      continue;
    }
    json.key(key).begin_object(true);
    for (const auto& [name, times] : *counts) count(json, name, times);
    json.end_object();
  }
  json.end_object();
}

void write_delivery(JsonWriter& json, const DeliveryFigures& of) {
  json.begin_object(true);
  count(json, "delivered", of.delivered);
  count(json, "processed", of.processed);
  count(json, "redelivered", of.redelivered);
  count(json, "skipped", of.skipped);
  count(json, "out_of_order", of.out_of_order);
  count(json, "unread", of.unread);
  if (of.share) {
    count(json, "acquired", of.acquired);
    count(json, "archived", of.archived);
    count(json, "never_processed", of.unworked + of.archived_unprocessed);
  }
  json.end_object();
}

void share_group(JsonWriter& json, const ShareGroupFigures& figures) {
  json.begin_object();
  count(json, "epoch", figures.epoch);
  count(json, "members", figures.members);
  json.key("assignment").begin_object();
  for (const auto& [member, partitions] : figures.assignment) names(json, member, partitions);
  json.end_object();
  named(json, "partitions", figures.partitions, [&](const SharePartitionFigures& partition) {
    json.begin_object(true);
    count(json, "start_offset", partition.start_offset);
    count(json, "lag", partition.lag);
    count(json, "acquired", partition.acquired);
    count(json, "archived", partition.archived);
    json.end_object();
  });
  json.end_object();
}

void effects(JsonWriter& json, const EffectFigures& of) {
  json.begin_object(true);
  count(json, "once", of.once);
  count(json, "twice", of.twice);
  count(json, "missing", of.missing);
  count(json, "waiting", of.waiting);
  count(json, "unfounded", of.unfounded);
  if (!of.affected.empty())
    list(json, "harmed", of.affected, true, [&](const AffectedInputFigures& one) {
      json.begin_object(true);
      count(json, "records", one.records);
      count(json, "outputs", one.outputs);
      names(json, "places", one.places);
      text_or_null(json, "blow", one.fault);
      seconds(json, "at_s", one.at);
      json.end_object();
    });
  json.end_object();
}

void latency(JsonWriter& json, const LatencyFigures& of) {
  json.begin_object(true);
  count(json, "count", of.count);
  write_millis(json, "mean_ms", of.mean);
  write_millis(json, "p50_ms", of.p50);
  write_millis(json, "p90_ms", of.p90);
  write_millis(json, "p99_ms", of.p99);
  write_millis(json, "p999_ms", of.p999);
  write_millis(json, "max_ms", of.max);
  json.end_object();
}

void lag(JsonWriter& json, const LagFigures& of) {
  json.begin_object(true);
  // Without a commit there is nothing to count from.
  count(json, "max", of.at_end || of.max > 0 ? std::optional{of.max} : std::nullopt);
  count(json, "at_end", of.at_end);
  count(json, "max_partition", of.max_partition);
  seconds(json, "drained_s", of.drained);
  json.end_object();
}

void span(JsonWriter& json, const Span& of) {
  seconds(json, "start_s", of.begin);
  seconds(json, "end_s", of.end);
}

void group(JsonWriter& json, const GroupFigures& of) {
  json.begin_object();
  text(json, "state", of.state);
  if (of.consumer_protocol) text(json, "type", "consumer");
  count(json, "generation", of.generation);
  json.key("assignment").begin_object();
  for (const auto& [member, partitions] : of.assignment) names(json, member, partitions);
  json.end_object();
  list(json, "rebalances", of.rebalances, false, [&](const RebalanceFigures& one) {
    json.begin_object();
    span(json, one.span);
    text(json, "reason", one.reason);
    count(json, "generation", one.generation);
    count(json, "members", one.members);
    list(json, "pauses", one.pauses, false, [&](const auto& pause) {
      json.begin_object(true);
      text(json, "partition", pause.first);
      span(json, pause.second);
      json.end_object();
    });
    list(json, "anatomy", one.anatomy, false, [&](const PauseFigures& pause) {
      json.begin_object(true);
      text(json, "partition", pause.partition);
      text_or_null(json, "member", pause.member);
      span(json, pause.span);
      json.key("caught_up").boolean(pause.level);
      for (std::size_t i = 0; i < pause_part_count(pause.consumer_protocol); ++i)
        seconds(json, std::string{name(static_cast<PausePart>(i))} + "_s", pause.parts[i]);
      json.end_object();
    });
    json.end_object();
  });
  json.end_object();
}

void replica(JsonWriter& json, const ReplicaFigures& of) {
  json.begin_object(true);
  count(json, "log_start", of.log_start);
  count(json, "high_watermark", of.high_watermark);
  count(json, "log_end", of.log_end);
  list(json, "epochs", of.epochs, true, [&](const auto& epoch) {
    json.begin_array(true);
    json.integer(epoch.first);
    json.integer(epoch.second);
    json.end_array();
  });
  json.end_object();
}

void partition(JsonWriter& json, const PartitionFigures& of) {
  json.begin_object();
  count(json, "leader", of.leader);
  count(json, "leader_epoch", of.leader_epoch);
  ids(json, "isr", of.isr);
  ids(json, "elr", of.elr);
  count(json, "log_start", of.log_start);
  count(json, "high_watermark", of.high_watermark);
  count(json, "log_end", of.log_end);
  json.key("replicas").begin_object();
  for (const auto& [id, figures] : of.replicas) {
    json.key(std::to_string(id));
    replica(json, figures);
  }
  json.end_object();
  json.key("elections").begin_object(true);
  count(json, "clean", of.elections_clean);
  count(json, "unclean", of.elections_unclean);
  json.end_object();
  count(json, "isr_shrinks", of.isr_shrinks);
  count(json, "isr_expands", of.isr_expands);
  if (of.diverged > 0) count(json, "diverged", of.diverged);
  seconds(json, "unavailable_s", of.unavailable);
  list(json, "windows", of.windows, false, [&](const Span& window) {
    json.begin_object(true);
    span(json, window);
    json.end_object();
  });
  seconds(json, "under_replicated_s", of.under_replicated);
  seconds(json, "under_min_isr_s", of.under_min_isr);
  seconds(json, "offline_s", of.offline);
  seconds(json, "dead_s", of.dead);
  seconds(json, "unnoticed_s", of.unnoticed);
  json.end_object();
}

}  // namespace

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
    json.begin_array(true);
    for (const Value& item : value.items) typed_value(json, item);
    json.end_array();
  } else {
    json.null();
  }
}

void shown_values(JsonWriter& json, const Result& result) {
  json.key("shown_values").begin_object();
  for (const ShownValue& shown : result.shown) {
    json.key(shown.label).begin_object(true);
    typed_value(json.key("value"), shown.measured);
    text_or_null(json, "unit",
                 shown.dimension == Dimension::duration ? "s"
                 : shown.dimension == Dimension::size   ? "B"
                 : shown.dimension == Dimension::share  ? "%"
                 : shown.dimension == Dimension::rate   ? "records/s"
                                                        : "");
    text(json, "expression", shown.expression);
    json.end_object();
  }
  json.end_object();
}

void write(JsonWriter& json, const Result& result) {
  json.begin_object();
  count(json, "schema_version", 1);
  json.key("version").string(program_version());
  text(json, "scenario", result.scenario);
  text_or_null(json, "variant", result.variant);
  text(json, "kafka", result.kafka);
  json.key("seed").raw(std::to_string(result.seed));
  text(json, "fingerprint", result.fingerprint);
  text(json, "verdict", result.holds() ? "holds" : "fails");
  write_expectations(json, result);
  json.key("shown").begin_object();
  for (const ShownValue& one : result.shown) {
    json.key(one.label);
    if (is_count(one.value))
      json.raw(one.value);
    else
      json.string(one.value);
  }
  json.end_object();
  if (!result.shown.empty()) shown_values(json, result);
  story(json, result);
  json.key("records").begin_object();
  for (const auto& [name, figures] : result.records) {
    json.key(name);
    records(json, figures);
  }
  json.key("total");
  records(json, result.total);
  json.end_object();
  named(json, "delivery", result.delivery, [&](const DeliveryFigures& one) { write_delivery(json, one); });
  if (!result.effects.empty())
    named(json, "effects", result.effects, [&](const EffectFigures& one) { effects(json, one); });
  json.key("latency").begin_object();
  named(json, "produce", result.produce_latency, [&](const LatencyFigures& one) { latency(json, one); });
  named(json, "end_to_end", result.end_to_end_latency, [&](const LatencyFigures& one) { latency(json, one); });
  named(json, "split", result.latency_split, [&](const SplitFigures& parts) {
    json.begin_object();
    for (std::size_t i = 0; i < kLatencyParts; ++i) {
      if (i >= kBasicLatencyParts && parts[i].mean == Duration{}) continue;
      json.key(name(static_cast<LatencyPart>(i)));
      latency(json, parts[i]);
    }
    json.end_object();
  });
  json.end_object();
  named(json, "lag", result.lag, [&](const LagFigures& one) { lag(json, one); });
  named(json, "groups", result.groups, [&](const GroupFigures& one) { group(json, one); });
  if (!result.share_groups.empty())
    named(json, "share_groups", result.share_groups, [&](const ShareGroupFigures& one) { share_group(json, one); });
  named(json, "partitions", result.partitions, [&](const PartitionFigures& one) { partition(json, one); });
  if (result.bottleneck) bottleneck_json(json, *result.bottleneck);
  if (!result.controllers.empty())
    list(json, "controllers", result.controllers, false, [&](const ControllerFigures& one) {
      json.begin_object(true);
      text(json, "host", one.host);
      count(json, "epoch", one.epoch);
      seconds(json, "start_s", one.span.begin);
      seconds(json, "end_s", one.span.end);
      json.end_object();
    });
  if (result.outside) write_outside(json, *result.outside);
  if (result.monitoring) monitoring(json, *result.monitoring);
  if (!result.queues.empty() || !result.senders.empty() || !result.receivers.empty()) beside_kafka(json, result);
  list(json, "anomalies", result.anomalies, false, [&](const Anomaly& one) {
    json.begin_object(true);
    text(json, "id", one.id);
    count(json, "count", one.count);
    text(json, "first", one.first);
    json.end_object();
  });
  list(json, "pending", result.pending, false, [&](const std::string& one) { json.string(one); });
  json.key("events").raw(std::to_string(result.events));
  seconds(json, "simulated_s", result.simulated);
  if (result.skipped > Duration{}) seconds(json, "skipped_idle_s", result.skipped);
  json.end_object();
}

std::string result_document(const std::vector<Result>& results) {
  JsonWriter json;
  if (results.size() == 1) {
    write(json, results.front());
  } else {
    json.begin_array();
    for (const Result& result : results) write(json, result);
    json.end_array();
  }
  return json.take();
}

}  // namespace kafkasim::sim
