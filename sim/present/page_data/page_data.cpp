#include "sim/present/page_data/page_data.hpp"

#include <algorithm>
#include <span>

#include "core/base/stable_order.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/version.hpp"
#include "sim/present/files/flow_json.hpp"
#include "sim/present/files/run_files.hpp"
#include "sim/present/page_data/diagram/asked_metrics.hpp"
#include "sim/present/page_data/diagram/diagram_json.hpp"
#include "sim/present/page_data/trail_json.hpp"
#include "sim/record/facts/facts.hpp"
#include "sim/record/recorder/labels.hpp"
#include "sim/record/recording/recording.hpp"
#include "sim/record/replay/json_helpers.hpp"
#include "sim/record/replay/page_recorder.hpp"
#include "sim/record/replay/record_picture.hpp"
#include "sim/record/replay/sequence_diagrams.hpp"
#include "sim/record/result/coverage.hpp"
#include "sim/record/result/outside_figures.hpp"
#include "sim/record/result/reasons.hpp"
#include "sim/record/result/result.hpp"
#include "sim/record/result/start_up.hpp"
#include "sim/record/result/table/measurements.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/view.hpp"
#include "sim/scenario/model/network_verbs.hpp"
#include "sim/scenario/model/outside_spec.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim::page {
namespace {

constexpr int kFormat = 2;
constexpr std::size_t kMaxBytes = 400'000;  // for one run, so that a report with six runs is small enough to share
constexpr std::size_t kMaxStoryLines = 400;
constexpr std::size_t kMaxProblems = 40;
constexpr std::size_t kMaxActivations = 50;    // for each timeline entry
constexpr std::size_t kMaxCauseDiagrams = 40;  // diagrams of the messages that led to a key event

std::string fault_label(const View& view, const Entry& entry, const std::vector<HostIndex>& hosts) {
  const auto* messages = entry.get_if<verbs::MessageFault>();
  if (hosts.empty()) return messages == nullptr ? verb_name(entry) : verb_name(entry) + ": " + messages->type;
  if (hosts.size() > 3) return std::to_string(hosts.size()) + " machines " + action_word(view, entry, hosts, true);
  std::vector<std::string> names;
  names.reserve(hosts.size());
  for (const HostIndex host : hosts) names.push_back(view.history().host_name(host));
  return joined(names) + " " + action_word(view, entry, hosts, hosts.size() != 1);
}

// A long run has only its longest pauses.
void write_pause_list(JsonWriter& json, const GroupFigures& group) {
  constexpr std::size_t kMaxListedPauses = 1000;
  std::vector<ListedPause> pauses = group.pauses;
  stable_order(pauses, [](const ListedPause& a, const ListedPause& b) {
    return a.span.end - a.span.begin > b.span.end - b.span.begin;
  });
  while (pauses.size() > kMaxListedPauses) pauses.pop_back();
  json.key("pauses").begin_array();
  for (const auto& [partition, span, on_assigned] : pauses)
    json.row({time_json(span.begin), time_json(span.end), partition, JsonText{seconds(on_assigned)}});
  json.end_array();
}

void write_asked(JsonWriter& json, const Result& result) {
  json.key("asked").begin_array();
  for (const AskedResult& asked : result.asked) {
    json.begin_object();
    json.fields({{"question", asked.question},
                 {"concerned", asked.concerned},
                 {"until", time_json(asked.until.value_or(kNever))}});
    json.key("answers").begin_array();
    for (const AnswerResult& answer : asked.answers) {
      json.begin_object();
      json.fields({{"text", answer.text}, {"holds", answer.holds}});
      json.key("figures").begin_array();
      for (const auto& [line, value] : answer.figures) json.row({line, value});
      json.end_array();
      json.end_object();
    }
    json.end_array();
    json.fields({{"overlooked", asked.overlooked}, {"next", asked.next}, {"next_answer", asked.next_answer}});
    json.end_object();
  }
  json.end_array();
}

void write_effects(JsonWriter& json, const Result& result) {
  json.key("effects").named(result.effects, [&](const EffectFigures& of) {
    json.begin_object();
    json.fields({{"group", of.group}, {"once", of["once"]}, {"twice", of["twice"]}, {"missing", of["missing"]}});
    json.key("harmed").list(of.affected, [&](const AffectedInputFigures& inputs) {
      json.record({{"records", inputs.records},
                   {"outputs", inputs.outputs},
                   {"places", inputs.places},
                   {"blow", inputs.fault},
                   {"t", time_json(inputs.at)}});
    });
    json.end_object();
  });
}

void write_problems(JsonWriter& json, const Result& result) {
  json.key("problems").begin_array();
  for (std::size_t i = 0; i < std::min(result.problems.size(), kMaxProblems); ++i) {
    const Problem& problem = result.problems[i];
    json.begin_object();
    json.fields({{"metric", id_of(problem.figure)},
                 {"harm", name(problem.kind)},
                 {"of", problem.client},
                 {"text", labelled_statement(problem).sentence()},
                 {"total", JsonText{is_time(problem.kind) ? seconds(problem.total) : std::to_string(problem.total)}},
                 {"timed", is_time(problem.kind)},
                 {"rank", problem.rank}});
    json.key("details").begin_array();
    for (const std::string& line : problem_details(problem)) json.string(line);
    json.end_array();
    const std::vector<ProblemEntry> entries = problem_entries(problem);
    json.key("episodes").list(std::span{entries}.subspan(1), [&](const ProblemEntry& entry) {
      json.record({{"text", entry.statement.sentence()}, {"details", entry.lines}});
    });
    json.end_object();
  }
  json.end_array();
}

bool is_key_event(const StoryLine& line, const std::vector<std::size_t>& key) {
  for (const std::size_t index : line.findings)
    if (std::ranges::binary_search(key, index)) return true;
  return !line.minor;
}

// The rows that the summary has for the real groups, also those that are not measured.
void write_real_groups(JsonWriter& json, const Result& result) {
  json.key("real_groups").begin_array();
  for (const Measurement& row : measurements_of(result)) {
    if (row.role != ClientRole::real_group || row.level != RowLevel::table || row.type->kind == RowKind::note) continue;
    const Value& value = row.value;
    json.record({{"group", row.client},
                 {"label", row.label()},
                 {"value", value.is_none()                       ? say("summary.not-measured")
                           : value.kind == Value::Kind::duration ? short_duration(Duration{value.number})
                                                                 : grouped(value.number)},
                 {"bad", row.type->kind == RowKind::problem && value.number > 0}});
  }
  json.end_array();
}

// A subset of `measurements` in result.json. A detail matters only if it is a harm, which compare_figures() reads.
void write_page_measurements(JsonWriter& json, const Result& result) {
  json.key("measurements").begin_array();
  for (const FigureValue& value : figure_values(result)) {
    const FigureRow& row = row_of(value.figure);
    if (row.presence == RowPresence::detail && !value.in_summary && row.harm == Harm::none) continue;
    json.begin_object(true);
    json.fields({{"name", row.name},
                 {"role", name(value.role)},
                 {"client", value.client},
                 {"value", value.amount == kNotRecovered ? JsonScalar{kNotRecoveredText}
                           : row.is_time()               ? JsonText{seconds_text(Duration{value.amount})}
                                                         : JsonText{std::to_string(value.amount)}},
                 {"in_summary", value.in_summary}});
    if (value.is_estimate) json.field("estimate", true);
    json.end_object();
  }
  json.end_array();
}

void write_run(JsonWriter& json, const Result& result) {
  json.fields({{"format", kFormat},
               {"version", program_version()},
               {"scenario",
                result.scenario +
                    (result.coverage && result.coverage->title() ? " (" + result.coverage->title().text() + ")" : "")},
               {"about", result.question + (result.question.empty() || result.about.empty() ? "" : " ") + result.about},
               {"variant", result.variant},
               {"kafka", result.kafka}});
  json.field("seed", std::to_string(result.seed));  // a JavaScript number cannot hold 64 bits
  json.field("fingerprint", std::string_view{result.fingerprint}.substr(0, 8));
  json.field("end", JsonText{seconds(result.simulated)});
  if (result.has_estimates())
    json.key("estimated_periods").list(result.coverage->pauses, [&](const LoadPause& pause) {
      json.row({time_json(pause.begin), time_json(pause.end)});
    });
  json.key("expectations").begin_array();
  for (const ExpectationResult& expectation : result.expectations)
    json.record({{"text", expectation.text},
                 {"holds", expectation.holds},
                 {"value", expectation.miss ? expectation.miss->text() : expectation.value}});
  if (result.coverage)
    for (const ExpectationResult& expectation : result.coverage->unjudged)
      json.record({{"text", expectation.text}, {"holds", JsonText{"null"}}, {"value", expectation.value}});
  json.end_array();
  json.key("shown").begin_array();
  for (const ShownValue& shown : result.shown)
    json.row({shown.label, (shown.is_estimate ? kEstimateMark : "") + shown_text(shown)});
  json.end_array();
  write_page_measurements(json, result);
  if (!result.asked.empty()) write_asked(json, result);
  json.key("delivery").begin_object();
  for (const auto& [group, figures] : result.delivery) {
    json.key(group).begin_object();
    json.fields({{"delivered", figures["delivered"]},
                 {"redelivered", figures["redelivered"]},
                 {"skipped", figures["skipped"]},
                 {"out_of_order", figures.share ? figures["processed_out_of_order"] : figures["out_of_order"]},
                 {"out_of_key_order", figures.known("out_of_key_order")},
                 {"unread", figures["unread"]},
                 {"unprocessed", figures["never_processed"]}});
    const GroupFigures* membership = find_figures(result.groups, group);
    json.field("pause", JsonText{seconds(membership == nullptr ? Duration{} : membership->longest_pause())});
    if (membership != nullptr) write_pause_list(json, *membership);
    json.end_object();
  }
  json.end_object();
  json.key("lag").named(result.lag, [&](const LagFigures& of) { json.record({{"peak", of.peak_lag}}); });
  json.key("committed_lag").named(result.lag, [&](const LagFigures& of) {
    json.record({{"peak", of.measured ? JsonScalar{of.peak_committed_lag} : nullptr}});
  });
  json.key("after_start_up").begin_object();
  for (const auto& [group, after] : result.start_ups)
    if (after.is_separate())
      json.key(group).record({{"from", time_json(after.end)},
                              {"pause", JsonText{seconds(after.pause)}},
                              {"peak_committed_lag", after.peak_committed_lag},
                              {"peak_lag", after.peak_lag}});
  json.end_object();
  std::vector<std::string> warnings;
  for (const RunWarning& warning : result.warnings) warnings.push_back(warning.text());
  if (!warnings.empty()) json.field("warnings", warnings);
  if (const Message hint = warm_start_hint(result)) json.field("warm_start_hint", hint.text());
  if (!result.effects.empty()) write_effects(json, result);
  if (result.outside) write_real_groups(json, result);
}

std::vector<std::string> names_in(const StoryLine& line) {
  std::vector<std::string> names;
  for (const StoryClause& event : line.events)
    for (const MessageArgument& argument : event.message.arguments()) names.append_range(argument.names);
  return names;
}

void write_story(JsonWriter& json, const Result& result, const PageRecorder& replay) {
  json.key("story").begin_array();
  const std::vector<std::size_t> key = key_findings(result);
  std::size_t diagram_count = 0;
  for (const std::size_t index : shown_story_lines(result)) {
    const StoryLine& line = result.story[index];
    const bool is_key = is_key_event(line, key);
    StoryLine labelled = line;
    add_start_up_label(result, labelled);
    json.begin_object();
    json.fields({{"t", time_json(line.at)},
                 {"kind", name(line.kind)},
                 {"text", labelled.text()},
                 {"why", reason_text(line.reason())},
                 {"id", line.entry},
                 {"event", static_cast<std::int64_t>(line.event)},
                 {"cause", static_cast<std::int64_t>(line.cause)},
                 {"lesser", !is_key}});
    if (!line.repeated) json.field("key", line.message().key());
    if (is_key && line.kind != StoryKind::fault && line.event != 0 && diagram_count++ < kMaxCauseDiagrams)
      replay.write_cause_diagram(json, {line.event, line.last_event, names_in(line)});
    json.end_object();
  }
  json.end_array();
}

void write_faults(JsonWriter& json, const View& view, const FaultSeries& faults) {
  const std::vector<Entry>& entries = view.scenario().timeline;
  json.key("faults").begin_array();
  for (std::size_t i = 0; i < entries.size(); ++i) {
    if (!entries[i].verb().fault) continue;
    const std::vector<FaultSeries::Application> activations = faults.applications(view, i);
    for (std::size_t n = 0; n < std::min(activations.size(), kMaxActivations); ++n) {
      json.begin_object();
      json.fields({{"id", entries[i].id},
                   {"verb", verb_name(entries[i])},
                   {"label", fault_label(view, entries[i], activations[n].hosts)},
                   {"start", time_json(activations[n].start)},
                   {"end", time_json(activations[n].end)}});
      json.key("who").begin_array();
      for (const HostIndex host : activations[n].hosts) json.string(view.history().host_name(host));
      json.end_array();
      json.end_object();
    }
  }
  json.end_array();
}

void write_producer_metrics(JsonWriter& json, const Result& result, std::string_view producer) {
  json.key("counts").begin_object();
  if (const RecordFigures* counts = find_figures(result.records, producer)) {
    json.fields({{"sent", (*counts)["sent"]}, {"acked", (*counts)["acked"]}});
    if (!counts->outside) json.field("failed", (*counts)["failed"]);
    json.fields({{"lost", (*counts)["lost"]},
                 {"duplicated", (*counts)["duplicated"]},
                 {"reordered", (*counts)["reordered"]},
                 {"reordered_by_key", (*counts)["reordered_by_key"]},
                 {"split_keys", (*counts)["split_keys"]}});
  }
  json.end_object();
  const LatencyFigures* latency = find_figures(result.produce_latency, producer);
  json.fields({{"longest", JsonText{seconds(latency == nullptr ? Duration{} : latency->max)}},
               {"typical", JsonText{seconds(latency == nullptr ? Duration{} : latency->p50)}},
               {"mean", JsonText{seconds(latency == nullptr ? Duration{} : latency->mean)}}});
  json.key("parts").begin_object();
  if (const SplitFigures* split = find_figures(result.latency_split, producer))
    for (std::size_t i = 0; i < kLatencyParts; ++i)
      if (i < kBasicLatencyParts || (*split)[i].mean > Duration{})
        json.key(name(static_cast<LatencyPart>(i))).raw(seconds((*split)[i].mean));
  json.end_object();
}

}  // namespace

Message labelled_statement(const Problem& problem) {
  const bool has_label = problem.of_start_up && problem.kind != SymptomKind::passed;
  return has_label ? Message{"summary.during-start-up", {{"what", problem.statement}}} : problem.statement;
}

std::vector<std::size_t> key_findings(const Result& result) {
  constexpr std::size_t kKeyProblems = 8, kKeyParts = 3;
  std::vector<std::size_t> key;
  for (std::size_t i = 0; i < std::min(result.problems.size(), kKeyProblems); ++i)
    if (const Problem& problem = result.problems[i]; problem.kind != SymptomKind::controller)
      for (std::size_t part = 0; part < std::min(problem.parts.size(), kKeyParts); ++part)
        if (!problem.parts[part].findings.empty()) key.push_back(problem.parts[part].findings[0]);
  std::ranges::sort(key);
  return key;
}

std::vector<std::size_t> shown_story_lines(const Result& result) {
  const std::vector<std::size_t> key = key_findings(result);
  std::vector<std::size_t> shown;
  for (std::size_t i = 0; i < result.story.size() && shown.size() < kMaxStoryLines; ++i)
    if (result.story.size() <= kMaxStoryLines || is_key_event(result.story[i], key)) shown.push_back(i);
  return shown;
}

}  // namespace kafkasim::sim::page

namespace kafkasim::sim {

void need_page_data(RecordingNeeds& needs) {
  needs.facts = needs.series = needs.drawings = needs.boxes = needs.replay = true;
}

std::string page_data(const Recording& recording, const Result& result, const std::string& causes) {
  const View& view = recording.view;
  const Facts& facts = recording.facts;
  const Verdict& verdict = recording.verdict;
  PageRecorder& replay = *recording.replay;
  replay.finish(facts, verdict, [&](const std::string& producer, TopicPartition tp, Instant acked) {
    for (const Finding& finding : result.findings)
      if (finding.kind == SymptomKind::lost && matches_client(producer, finding.client) && finding.from <= acked &&
          acked <= finding.to && std::ranges::contains(finding.partitions, tp))
        return std::max(acked, finding.stamp.at);
    return acked;
  });
  constexpr std::size_t kMaxFlows = 8;
  const std::string flow = flow_json(result, kMaxFlows), drawings = drawings_json(recording, result);
  const std::string diagram = page::diagram_json({view, facts, result}, replay.frames());
  std::string text;
  // Halves the resolution of the curves until the data is small enough.
  for (page::Resolution resolution{.end = view.now()}; resolution.divisor >= 50; resolution.divisor /= 2) {
    JsonWriter json{JsonWriter::Style::one_line};
    json.begin_object();
    page::write_run(json, result);
    page::write_story(json, result, replay);
    page::write_problems(json, result);
    json.key("causes").raw(causes);
    page::write_faults(json, view, *recording.faults);
    replay.write(json, facts, verdict, resolution);
    json.key("producers").begin_object();
    for (const auto& [host, history] : view.history().producers()) {
      json.key(view.history().host_name(host)).begin_object();
      page::write_producer_metrics(json, result, view.history().host_name(host));
      replay.write_producer(json, host, resolution);
      json.end_object();
    }
    json.end_object();
    json.key("flow").raw(flow);
    json.key("drawings").raw(drawings);
    json.key("diagram").raw(diagram);
    json.field("timeline_end", page::time_json(facts.traffic_end.at));
    if (!recording.trails.empty()) page::write_trails(json.key("followed"), view, recording.trails);
    if (!recording.boxes.empty()) write_pictures(json.key("pictures"), recording.boxes);
    if (const StepTexts& step = view.scenario().step; !step.idea.empty())
      json.key("step").record({{"idea", step.idea},
                               {"about", view.scenario().about},
                               {"interview", step.interview},
                               {"change", step.change},
                               {"outcome", step.outcome}});
    json.end_object();
    text = json.take();
    if (text.size() <= page::kMaxBytes) break;
  }
  return text + "\n";
}

}  // namespace kafkasim::sim
