#include "sim/record/result/table/measurements.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/record/result/coverage.hpp"
#include "sim/record/result/outside_figures.hpp"
#include "sim/record/result/start_up.hpp"
#include "sim/record/result/table/measurement_list.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/model/outside_spec.hpp"

namespace kafkasim::sim {
namespace {

// Whether a wait needs its own row beside a similar figure.
bool is_much_longer(Duration wait, Duration other) { return wait >= 1s && wait > other + other / 10; }

// The figures of a group that StartUpFigures has for the time after the start-up.
StartUpFigures whole_run_figures(const Result& result, const std::string& name) {
  StartUpFigures whole;
  whole.latency = static_cast<const LatencyFigures&>(*find_figures(result.first_delivery, name));
  const LagFigures& lag = *find_figures(result.lag, name);
  if (lag.measured) whole.peak_committed_lag = lag.peak_committed_lag;
  whole.peak_lag = lag.peak_lag;
  if (const GroupFigures* group = find_figures(result.groups, name)) {
    whole.rebalances = std::max<std::int64_t>(0, std::ssize(group->rebalances) - 1);
    whole.pause = group->longest_pause();
  }
  return whole;
}

class RunMeasurements : MeasurementList {
 public:
  explicit RunMeasurements(const Result& result) : result_{result} {
    for (const ClientRecovery& figures : result.recovery) recoveries_[{figures.role, figures.client}] = &figures;
  }

  std::vector<Measurement> collect() {
    whole_run();
    if (result_.outside) applications(*result_.outside);
    producers();
    for (const auto& [name, figures] : result_.delivery) group(name, figures);
    for (const auto& [name, figures] : result_.effects) {
      begin(ClientRole::pipeline, without_instance(name));
      add_figures(figures.kRows, figures.values);
      recovery(ClientRole::pipeline, without_instance(name));
    }
    queues();
    std::vector<Measurement> rows = take();
    std::set<std::string> totals;
    for (const Problem& problem : result_.problems)
      if (problem.figure != Figure::none) totals.insert(figure_call(problem.figure, problem.client));
    for (Measurement& row : rows)
      if (!totals.empty() && totals.contains(figure_call(row.type->figure, row.client))) row.level = RowLevel::table;
    if (result_.has_estimates())
      for (Measurement& row : rows)
        row.is_estimate =
            row.shown != nullptr ? row.shown->is_estimate : row.type->is_estimated && row.value.is_number();
    stable_order(rows, [](const Measurement& a, const Measurement& b) { return a.type < b.type; });
    return rows;
  }

 private:
  void whole_run() {
    std::map<std::string, std::size_t> uses;  // of each label
    for (const ShownValue& shown : result_.shown) {
      const std::size_t use = ++uses[shown.label];
      add(Figure::shown, shown.measured, shown.label + (use > 1 ? " " + std::to_string(use) : ""),
          {"summary.row.shown", {{"label", shown.label}}})
          .shown = &shown;
    }
    for (const auto& [name, figures] : result_.partitions) {
      add_time(Figure::dead, figures.dead);
      add_time(Figure::under_min_isr_time, figures.under_min_isr);
      add_count(Figure::diverged, figures.diverged);
    }
    if (result_.mirror) {
      add_count(Figure::not_mirrored, (*result_.mirror)["not_mirrored"]);
      add_count(Figure::mirror_duplicates, (*result_.mirror)["duplicates"]);
    }
    if (result_.outside) {
      add_time(Figure::behind, result_.outside->behind);
      show_if(result_.outside->behind >= 100ms, {Figure::behind});
    }
    if (result_.is_partial())
      add(Figure::note, Value::boolean(true), "coverage_note." + result_.coverage->title().text(),
          {"summary.note.coverage", {{"what", result_.coverage->title()}}});
    add_note("estimate_note", "summary.note.estimate", result_.has_estimates());
  }

  void producers() {
    const Named<RecordFigures>& records = result_.records;
    for (std::size_t first = 0, end = 0; first < records.size(); first = end) {
      const std::string client = without_instance(records[first].first);
      const bool is_sender = is_member_producer(records[first].first);
      for (++end; end < records.size() && without_instance(records[end].first) == client;) ++end;
      if (records[first].second.outside) continue;
      begin(is_sender ? ClientRole::group_producers : ClientRole::producer, client);
      RecordFigures total;
      Duration slowest{};
      for (std::size_t i = first; i < end; ++i) {
        slowest = std::max(slowest, producer_instance(records[i].first, records[i].second));
        total.add(records[i].second);
      }
      producer_levels(total, records[first].second, slowest);
      add_note("instances_note", "summary.note.instances", end - first > 1);
      if (!is_sender) schemas(client);
      if (!is_sender) recovery(ClientRole::producer, client);
      if (total["sent"] + total["not_taken"] == 0) hide_client();
    }
  }

  // Returns its highest latency.
  Duration producer_instance(const std::string& name, const RecordFigures& figures) {
    add_figures(figures.kRows, figures.values);
    add_note("partition_gap_note", "summary.note.partition-gap", Duration{figures["outage"] - figures["gap"]} >= 1s);
    if (figures.uncompressed_bytes > 0)
      add(Figure::compression_ratio, Value::share(figures.compressed_bytes, figures.uncompressed_bytes));
    if (figures.assumes_payload) add(Figure::assumed_payload, Value::word("json"));
    const LatencyFigures* latency = find_figures(result_.produce_latency, name);
    if (latency == nullptr) return {};
    const auto all_instances = result_.client_latency.find(without_instance(name));
    add_latency(Figure::median_latency,
                all_instances == result_.client_latency.end() ? *latency : all_instances->second);
    if (figures.median_before_fault) add_time(Figure::median_latency_before_fault, *figures.median_before_fault);
    // The highest parts of several instances would not add up.
    if (const SplitFigures* parts = find_figures(result_.latency_split, name);
        parts != nullptr && latency->count > 0 && name == without_instance(name))
      latency_parts(latency->mean, *parts);
    return latency->max;
  }

  void producer_levels(const RecordFigures& total, const RecordFigures& instance, Duration slowest) {
    const bool is_spared = result_.has_broker_fault && result_.total["lost"] == 0;
    show_if(is_spared && total["at_risk"] > 0, {Figure::at_risk});
    hide_if(!result_.has_broker_fault, {Figure::at_risk});
    if (result_.has_broker_fault && total["at_risk"] > 0)
      add(Figure::note, Value::boolean(true), "at_risk_note", {"summary.note.at-risk"}).level =
          is_spared ? RowLevel::table : RowLevel::details;
    add_note("may_lose_note", "summary.note.may-lose",
             is_spared && !instance.awaits_followers && total["at_risk"] == 0);
    show_if(instance.keyed && total["reordered"] > 0, {Figure::reordered_by_key});
    const bool blocks = Duration{total["blocked"]} >= 500ms;
    show_if(blocks, {Figure::blocked});
    show_if(Duration{total["overdue"]} >= 500ms, {Figure::overdue});
    add_note("behind_send_note", "summary.note.behind-send", blocks);
    show_if(result_.delivery.empty(), {Figure::p99_latency, Figure::max_latency});
    show_if(is_much_longer(slowest, Duration{total["outage"]}), {Figure::max_latency});
  }

  void latency_parts(Duration mean, const SplitFigures& parts) {
    add_time(Figure::mean_latency, mean);
    for (std::size_t i = 0; i < kLatencyParts; ++i)
      add_part("latency_" + std::string{name(static_cast<LatencyPart>(i))}, parts[i].mean, mean);
  }

  void group(const std::string& name, const DeliveryFigures& figures) {
    begin(figures.share ? ClientRole::share_group : ClientRole::group, name);
    add_figures(figures.kRows, figures.values);
    const bool has_keys = figures.known("out_of_key_order").has_value();
    hide_if(!has_keys, {Figure::out_of_key_order});
    add_count(Figure::out_of_key_order_across_topics, figures.across_topics);
    add_note("first_processing_note", "summary.note.first-processing",
             has_keys && figures["processed_again"] + figures["redelivered"] > 0);
    add_note("no_keys_note", "summary.note.no-keys",
             !has_keys && !figures.share && figures.has_several_partitions && figures["processed"] > 0);
    show_if(result_.total["sent"] == 0, {Figure::delivered});
    // No other row has the total, or the records that are missing for these reasons.
    const std::int64_t largest_part =
        std::max({figures["missing_failed"], figures["missing_lost"], figures["missing_before_start"],
                  figures["missing_skipped"], figures["missing_dropped"], figures["missing_archived"],
                  figures["missing_given_up"], figures["missing_dead_lettered"]});
    show_if(figures["missing"] > largest_part, {Figure::missing_records});
    show_if(figures["missing_aborted"] > 0, {Figure::missing_aborted});
    show_if(figures["missing_deleted"] > 0, {Figure::missing_deleted});
    show_if(figures["missing_forwarded"] > 0, {Figure::missing_forwarded});
    show_if(figures["missing_dead_letter_lost"] > 0, {Figure::missing_dead_letter_lost});
    show_if(figures["missing_deduplicated"] > 0, {Figure::missing_deduplicated});
    // A run that ends with its traffic leaves the records of the last moment unprocessed.
    const bool are_few = figures["unfinished"] * (result_.simulated / 1s) <= result_.total["sent"];
    show_if(figures["unfinished"] > 0 && !figures.is_scripted && !(result_.cut_off && are_few), {Figure::unfinished});
    // These figures would only repeat another one.
    hide_if(figures["processed"] == figures["delivered"], {Figure::processed});
    hide_if(figures.share || figures["out_of_order"] <= figures["redelivered"], {Figure::out_of_order});
    const StartUpFigures whole = whole_run_figures(result_, name), *start_up = find_figures(result_.start_ups, name);
    const StartUpFigures& later = start_up != nullptr ? *start_up : whole;
    group_pauses(name, later, figures);
    group_lag(*find_figures(result_.lag, name), later, figures);
    group_latency(later);
    chain_latency(later, find_figures(result_.time_from_first_send, name) != nullptr);
    // Preloaded records have no send time.
    hide_if(later.latency.count == 0 && figures["delivered"] > 0,
            {Figure::median_end_to_end, Figure::p99_end_to_end, Figure::max_end_to_end});
    group_start_up(later, whole, figures.share);
    schemas(name);
    recovery(figures.share ? ClientRole::share_group : ClientRole::group, name);
  }

  // The row of a pipeline covers its group. A client that only follows a script has no traffic to recover under.
  void recovery(ClientRole role, const std::string& client) {
    const auto found = recoveries_.find({role, client});
    if (found == recoveries_.end()) return;
    const ClientRecovery& figures = *found->second;
    add_time(Figure::peak_age, figures.peak_age);
    if (!figures.recovery) return;
    add_time(Figure::recovery, *figures.recovery);
    add_time(Figure::step_recovery, figures.step_recovery);
    set_level(figures.is_of_pipeline || !figures.had_load, RowLevel::details, {Figure::recovery});
  }

  void group_pauses(const std::string& name, const StartUpFigures& later, const DeliveryFigures& delivery) {
    add_time(Figure::delivery_gap, delivery.waited);
    show_if(is_much_longer(delivery.waited, std::max(later.latency.max, later.longest_wait)), {Figure::delivery_gap});
    if (delivery.share && later.pause == Duration{}) return;
    add_count(Figure::rebalances_after_start_up, later.rebalances);
    add_time(Figure::pause, later.pause);
    show_if(later.rebalances > 0, {Figure::pause});
    add_part("pause_on_assigned", later.on_assigned, later.pause);
    const GroupFigures* figures = find_figures(result_.groups, name);
    if (figures == nullptr) return;
    Duration sum{};
    for (const ListedPause& pause : figures->pauses)
      if (!later.is_separate() || pause.span.end > later.end) sum += pause.span.end - pause.span.begin;
    add_time(Figure::pause_sum, sum);
    show_if(sum > later.pause, {Figure::pause_sum});
    if (const PauseFigures* pause = figures->longest_takeover(after_start_up(result_, name))) takeover_parts(*pause);
  }

  // The time from a partition losing its owner until the new owner caught up.
  void takeover_parts(const PauseFigures& pause) {
    const Duration total = pause.span.end - pause.span.begin;
    add_time(Figure::takeover, total);
    // The part `notice` has another meaning in the consumer protocol.
    const Duration notice = pause.parts[static_cast<std::size_t>(PausePart::notice)];
    const Duration detection = pause.consumer_protocol ? notice : Duration{};
    add_part("takeover_detection", detection, total);
    for (const PausePart step : kPauseOrder) {
      const auto i = static_cast<std::size_t>(step);
      add_part("takeover_" + std::string{name(step)},
               step == PausePart::notice ? notice - detection : pause.parts[i], total);
    }
  }

  void group_lag(const LagFigures& figures, const StartUpFigures& later, const DeliveryFigures& delivery) {
    add_count(Figure::peak_lag, later.peak_lag);
    add_count(delivery.share ? Figure::peak_share_lag : Figure::peak_committed_lag, later.peak_committed_lag);
    add_note("no_start_offset_note", "summary.note.no-start-offset", delivery.share && !figures.measured);
    add_note("no_commit_note", "summary.note.no-commit", !delivery.share && !figures.measured);
    if (delivery.share || !figures.measured) return;
    add_count(Figure::committed_lag_at_end_of_load, figures.with_traffic).level = RowLevel::details;
    add_note("lag_from_first_commit_note", "summary.note.lag-from-first-commit",
             figures.at_first_commit && later.peak_committed_lag == figures.peak_committed_lag);
    add_note("lag_below_unread_note", "summary.note.lag-below-unread",
             !figures.at_first_commit && delivery["unread"] > 2 * figures.peak_committed_lag);
  }

  void group_latency(const StartUpFigures& later) {
    add_latency(Figure::median_end_to_end, later.latency);
    add_latency(Figure::median_time_to_processed, later.time_to_processed);
    show_if(later.has_late_processing(), {Figure::median_time_to_processed});
    if (later.time_to_processed.count > 0) {
      Measurement& slowest = add_time(Figure::max_time_to_processed, later.time_to_processed.max);
      slowest.level = RowLevel::table;
      slowest.is_repetition = !later.has_late_processing();
    }
    add_latency(Figure::median_all_deliveries, later.all_deliveries);
    hide_if(later.all_deliveries.count <= later.latency.count,
            {Figure::median_all_deliveries, Figure::p99_all_deliveries, Figure::max_all_deliveries});
  }

  // Without forwarded records, these figures only repeat the time from send().
  void chain_latency(const StartUpFigures& later, bool has_forwarded_records) {
    const LatencyFigures &chain = later.time_from_first_send, &own = later.time_to_processed;
    add_latency(Figure::median_time_from_first_send, chain);
    const bool differs = has_forwarded_records && chain.count > 0 && (chain.p50 != own.p50 || chain.max != own.max);
    show_if(differs, {Figure::median_time_from_first_send, Figure::max_time_from_first_send});
    hide_if(!differs,
            {Figure::median_time_from_first_send, Figure::p99_time_from_first_send, Figure::max_time_from_first_send});
  }

  void group_start_up(const StartUpFigures& later, const StartUpFigures& whole, bool share) {
    add_note("lag_after_start_up_note", "summary.note.lag-after-start-up", share && later.is_separate());
    add_note("after_start_up_note", "summary.note.after-start-up", !share && later.is_separate());
    add_note("with_start_up_note", "summary.note.with-start-up", later.kind == StartUpFigures::Kind::mixed);
    const auto add_whole = [&](Figure figure, const Value& value, bool differs) {
      add(figure, value).level = differs ? RowLevel::details : RowLevel::hidden;
    };
    if (!share) add_whole(Figure::rebalances, Value::integer(whole.rebalances), whole.rebalances > later.rebalances);
    add_whole(Figure::pause_with_start_up, Value::duration(whole.pause), whole.pause > later.pause);
    add_whole(Figure::peak_lag_with_start_up, Value::integer(whole.peak_lag),
              whole.peak_lag != later.peak_lag);
    if (whole.peak_committed_lag)
      add_whole(share ? Figure::peak_share_lag_with_start_up : Figure::peak_committed_lag_with_start_up,
                Value::integer(*whole.peak_committed_lag), whole.peak_committed_lag != later.peak_committed_lag);
    if (later.is_separate()) add_time(Figure::max_in_start_up, later.longest_latency);
    if (whole.latency.count == 0) return;
    add_whole(Figure::median_end_to_end_with_start_up, Value::duration(whole.latency.p50), later.is_separate());
    add_whole(Figure::p99_end_to_end_with_start_up, Value::duration(whole.latency.p99), later.is_separate());
    add_whole(Figure::max_end_to_end_with_start_up, Value::duration(whole.latency.max), later.is_separate());
  }

  // The schema versions that the client's processes write, or read with each version of their own.
  void schemas(const std::string& client) {
    std::vector<const SchemaUse*> uses;
    for (const SchemaUse& use : result_.schemas)
      if (matches_client(use.client, client)) uses.push_back(&use);
    stable_order(uses, [](const SchemaUse* a, const SchemaUse* b) {
      return a->topic != b->topic     ? a->topic < b->topic
             : a->reader != b->reader ? a->reader < b->reader
                                      : a->version < b->version;
    });
    std::string list;
    for (std::size_t i = 0; i < uses.size(); ++i) {
      const SchemaUse& use = *uses[i];
      const bool is_last = i + 1 == uses.size() || uses[i + 1]->topic != use.topic || uses[i + 1]->reader != use.reader;
      if (is_last || uses[i + 1]->version != use.version)
        list += (list.empty() ? "v" : ", v") + std::to_string(use.version);
      if (!is_last) continue;
      add(Figure::schemas, Value::word(std::exchange(list, "")),
          use.topic + (use.reader == 0 ? "" : ".v" + std::to_string(use.reader)),
          {use.reader == 0 ? "summary.row.schemas-written" : "summary.row.schemas-read",
           {{"topic", use.topic}, {"own", use.reader}}});
    }
  }

  void queues() {
    for (const auto& [name, figures] : result_.senders) {
      begin(ClientRole::sender, without_instance(name));
      add_figures(figures.kRows, figures.values);
    }
    for (const auto& [name, figures] : result_.receivers) {
      begin(ClientRole::queue_consumer, without_instance(name));
      add_figures(figures.kRows, figures.values);
      show_if(true, {Figure::delivered, Figure::processed});
      set_level(!figures.keyed, RowLevel::details, {Figure::processed_out_of_order});  // they have no order to keep
    }
    for (const auto& [name, figures] : result_.queues) {
      begin(ClientRole::queue, name);
      add_figures(figures.kRows, figures.values);
    }
  }

  void applications(const OutsideFigures& outside) {
    for (const auto& [name, figures] : outside.applications) application(name, figures);
    for (const auto& [name, figures] : outside.groups) {
      if (figures.known("fetched") == 0 && !figures.has_joined && !figures.known("committed_lag_at_end")) continue;
      begin(ClientRole::real_group, name);
      add_figures(figures.kRows, figures.values);
      add(Figure::pause, figures.known("pause_s") ? Value::duration(Duration{figures["pause_s"]}) : Value{});
      show_if(figures["rebalances"] > 0, {Figure::pause});
      show_if(true, {Figure::processed, Figure::skipped, Figure::processed_again});
      add(Figure::max_end_to_end, {});
      add_note("no_lines_note", "summary.note.no-lines", !figures.known("processed"));
      add_note("refetched_note", "summary.note.refetched", figures["refetched"] > 0);
      add_note("shared_fetches_note", "summary.note.shared-fetches", !figures.known("fetched"));
      add_note("no_commit_note", "summary.note.no-commit", !figures.known("committed_lag_at_end"));
    }
  }

  void application(const std::string& name, const OutsideApplicationFigures& figures) {
    begin(ClientRole::application, name);
    add_figures(figures.kRows, figures.values);
    hide_if(true, {Figure::unread});  // the row of its group has the lag
    hide_if(figures["sent"] == 0, {Figure::acked, Figure::lost, Figure::duplicated, Figure::reordered});
    add_latency(Figure::median_request_latency, *find_figures(result_.produce_latency, name));
    set_level(name == kFeedName, RowLevel::details,
              {Figure::longest_between_acks, Figure::median_request_latency, Figure::p99_request_latency,
               Figure::max_request_latency});
    add_note("equal_copies_note", "summary.note.equal-copies", figures["equal_copies"] > figures["resent"]);
    add_note("real_duplicates_note", "summary.note.real-duplicates", figures["duplicated"] > 0);
    add_note("probable_retries_note", "summary.note.probable-retries", figures["probable_retries"] > 0);
    add_note("resent_note", "summary.note.resent", figures["resent"] > 0);
    for (const auto& [key, count] : figures.errors) {
      const auto& [request, error] = key;
      if (request == "ApiVersions" || error == "MEMBER_ID_REQUIRED") continue;  // both are part of a normal start
      const std::int64_t own = count - figures.injected_of(key);
      add(Figure::error_responses, Value::integer(own), request + "." + error,
          {"summary.row.error-responses", {{"request", request}, {"error", error}}});
      add_note("fenced_producer_note", "summary.note.fenced-producer",
               own > 0 && (error == "PRODUCER_FENCED" || error == "INVALID_PRODUCER_EPOCH"));
    }
    for (const auto& [key, count] : figures.injected)
      add(Figure::injected_errors, Value::integer(count), key.first + "." + key.second,
          {"summary.row.injected-errors", {{"request", key.first}, {"error", key.second}}});
  }

  const Result& result_;
  std::map<std::pair<ClientRole, std::string_view>, const ClientRecovery*> recoveries_;
};

}  // namespace

std::string Measurement::name() const {
  if (type->kind == RowKind::note) return qualifier;
  return std::string{type->name} + (qualifier.empty() ? "" : "." + qualifier);
}

std::string Measurement::label() const { return own_label ? own_label.text() : std::string{type->label}; }

Dimension Measurement::dimension() const {
  return shown != nullptr                      ? shown->dimension
         : value.kind == Value::Kind::duration ? Dimension::duration
         : value.kind == Value::Kind::share    ? Dimension::share
                                               : Dimension::any;
}

std::vector<Measurement> measurements_of(const Result& result) { return RunMeasurements{result}.collect(); }

std::vector<FigureValue> figure_values(const Result& result) {
  std::vector<FigureValue> values;
  for (const Measurement& row : measurements_of(result))
    if (row.type->is_metric && row.value.is_number())
      values.push_back({row.type->figure, row.role, row.client, row.value.number / row.value.divisor,
                        row.level == RowLevel::table && !row.is_repetition, row.client_number, row.is_estimate});
  return values;
}

void combine_values(RowKind kind, const Value& value, Value& total) {
  bool comparable = false;
  if (!total.is_none() && adds_up(kind))
    total.number += value.number;
  else if (total.is_none() || less(total, value, comparable))
    total = value;
}

}  // namespace kafkasim::sim
