#include "sim/record/replay/run.hpp"

#include <algorithm>
#include <set>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/version.hpp"
#include "sim/record/recorder/labels.hpp"
#include "sim/record/recorder/series.hpp"
#include "sim/record/replay/closeups.hpp"
#include "sim/record/replay/machines.hpp"
#include "sim/record/replay/write.hpp"
#include "sim/record/result/result.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/timeline.hpp"
#include "sim/run/world/view.hpp"
#include "sim/scenario/model/scenario.hpp"
#include "sim/scenario/verbs/verbs.hpp"

namespace kafkasim::sim::page {
namespace {

constexpr int kFormat = 1;
constexpr std::size_t kMostProducers = 8;  // in curves over time
constexpr std::size_t kMostLines = 400;    // of a story
constexpr std::size_t kMostFindings = 400;
constexpr std::size_t kMostStrikes = 50;  // of one timeline entry
constexpr std::size_t kMostLed = 40;      // pictures of what led to one

template <class Figures>
const Figures* find(const Named<Figures>& all, std::string_view name) {
  for (const auto& [known, figures] : all)
    if (known == name) return &figures;
  return nullptr;
}

std::string fault_label(const View& view, const Entry& entry, const std::vector<HostIndex>& hosts) {
  if (hosts.empty()) return entry.text.empty() ? verb_name(entry) : verb_name(entry) + ": " + entry.text;
  if (hosts.size() > 3) return std::to_string(hosts.size()) + " machines " + verb_word(entry, true);
  std::vector<std::string> names;
  names.reserve(hosts.size());
  for (const HostIndex host : hosts) names.push_back(view.host(host).name);
  return joined(names) + " " + verb_word(entry, hosts.size() != 1);
}

void write_asked(JsonWriter& json, const Result& result) {
  json.key("asked").begin_array();
  for (const AskedResult& one : result.asked) {
    json.begin_object();
    write_text(json, "question", one.question);
    json.key("concerned").boolean(one.concerned);
    write_time(json, "until", one.until.value_or(kNever));
    json.key("answers").begin_array();
    for (const AnswerResult& answer : one.answers) {
      json.begin_object();
      write_text(json, "text", answer.text);
      json.key("holds").boolean(answer.holds);
      json.key("figures").begin_array();
      for (const auto& [line, value] : answer.figures) {
        json.begin_array();
        json.string(line);
        json.string(value);
        json.end_array();
      }
      json.end_array();
      json.end_object();
    }
    json.end_array();
    write_text(json, "overlooked", one.overlooked);
    write_text(json, "next", one.next);
    json.end_object();
  }
  json.end_array();
}

std::string group_of(const Scenario& scenario, const std::string& pipeline) {
  for (const GroupSpec& group : scenario.consumers)
    for (const MemberSpec& member : group.members)
      if (member.pipeline.name == pipeline) return group.name;
  return {};
}

void write_effects(JsonWriter& json, const Result& result, const Scenario& scenario) {
  json.key("effects").begin_object();
  for (const auto& [pipeline, figures] : result.effects) {
    json.key(pipeline).begin_object();
    write_text(json, "group", group_of(scenario, pipeline));
    write_count(json, "once", figures.once);
    write_count(json, "twice", figures.twice);
    write_count(json, "missing", figures.missing);
    json.key("harmed").begin_array();
    for (const AffectedInputFigures& one : figures.affected) {
      json.begin_object();
      write_count(json, "records", one.records);
      write_count(json, "outputs", one.outputs);
      json.key("places").begin_array();
      for (const std::string& place : one.places) json.string(place);
      json.end_array();
      write_text(json, "blow", one.fault);
      json.key("t");
      if (one.at == kNever)
        json.null();
      else
        json.raw(seconds(one.at - kStart));
      json.end_object();
    }
    json.end_array();
    json.end_object();
  }
  json.end_object();
}

void write_line_findings(JsonWriter& json, const StoryLine& line, const std::vector<std::size_t>& shown) {
  if (line.findings.empty()) return;
  json.key("findings").begin_array();
  for (const std::size_t index : line.findings)
    if (const auto at = std::lower_bound(shown.begin(), shown.end(), index); at != shown.end() && *at == index)
      json.integer(at - shown.begin());
  json.end_array();
}

}  // namespace

void write_run(JsonWriter& json, const Result& result, const Scenario& scenario) {
  write_count(json, "format", kFormat);
  write_text(json, "version", program_version());
  write_text(json, "scenario", result.scenario);
  write_text(json, "about",
             result.question + (result.question.empty() || result.about.empty() ? "" : " ") + result.about);
  write_text(json, "variant", result.variant);
  write_text(json, "kafka", result.kafka);
  json.key("seed").string(std::to_string(result.seed));  // more digits than a page's numbers have
  write_text(json, "fingerprint", std::string_view{result.fingerprint}.substr(0, 8));
  json.key("end").raw(seconds(result.simulated));
  json.key("expectations").begin_array();
  for (const ExpectationResult& one : result.expectations) {
    json.begin_object();
    write_text(json, "text", one.text);
    json.key("holds").boolean(one.holds);
    write_text(json, "value", one.value);
    json.end_object();
  }
  json.end_array();
  json.key("shown").begin_array();
  for (const ShownValue& one : result.shown) {
    json.begin_array();
    json.string(one.label);
    json.string(one.value);
    json.end_array();
  }
  json.end_array();
  if (!result.asked.empty()) write_asked(json, result);
  json.key("delivery").begin_object();
  for (const auto& [group, figures] : result.delivery) {
    json.key(group).begin_object();
    write_count(json, "delivered", figures.delivered);
    write_count(json, "redelivered", figures.redelivered);
    write_count(json, "skipped", figures.skipped);
    write_count(json, "out_of_order", figures.out_of_order);
    write_count(json, "unread", figures.unread);
    write_count(json, "unprocessed", figures.unworked);
    const GroupFigures* membership = find(result.groups, group);
    json.key("pause").raw(seconds(membership == nullptr ? Duration{} : membership->longest_pause()));
    json.end_object();
  }
  json.end_object();
  if (!result.effects.empty()) write_effects(json, result, scenario);
}

std::vector<std::size_t> shown_findings(const Result& result) {
  std::vector<std::size_t> shown;
  for (std::size_t i = 0; i < result.findings.size() && shown.size() < kMostFindings; ++i)
    if (result.findings.size() <= kMostFindings || result.findings[i].weight > 0) shown.push_back(i);
  return shown;
}

std::vector<std::size_t> told_lines(const std::vector<StoryLine>& story) {
  std::vector<std::size_t> told;
  for (std::size_t i = 0; i < story.size() && told.size() < kMostLines; ++i)
    if (story.size() <= kMostLines || !story[i].minor) told.push_back(i);
  return told;
}

void write_story(JsonWriter& json, const Result& result, const Closeups& closeups, const World& world) {
  json.key("story").begin_array();
  const std::vector<std::size_t> findings = shown_findings(result);
  std::size_t led = 0;
  for (const std::size_t place : told_lines(result.story)) {
    const StoryLine& line = result.story[place];
    json.begin_object();
    write_time(json, "t", line.at);
    write_text(json, "kind", name(line.kind));
    write_text(json, "text", line.text());
    write_text(json, "why", line.reason.text());
    write_text(json, "id", line.entry);
    write_count(json, "event", static_cast<std::int64_t>(line.event));
    write_count(json, "cause", static_cast<std::int64_t>(line.cause));
    json.key("lesser").boolean(line.minor);
    if (!line.repeated) write_text(json, "key", line.message.key());
    write_line_findings(json, line, findings);
    if (!line.minor && line.kind != StoryKind::fault && line.event != 0 && led++ < kMostLed)
      closeups.write_led(json, "led", world, line.event);
    json.end_object();
  }
  json.end_array();
}

void write_faults(JsonWriter& json, const View& view, const Machines& machines) {
  const std::vector<Entry>& entries = view.scenario().timeline;
  json.key("faults").begin_array();
  for (std::size_t i = 0; i < entries.size(); ++i) {
    const EntryState& state = view.timeline().entries[i];
    if (state.struck == kNever || !row_of(entries[i].verb).fault) continue;
    // Whatever cannot be undone has struck once, and has no span.
    std::vector<Machines::Strike> strikes = machines.strikes(i);
    if (strikes.size() < 2) strikes = {{state.struck, state.ended, state.hosts}};
    for (std::size_t time = 0; time < std::min(strikes.size(), kMostStrikes); ++time) {
      json.begin_object();
      write_text(json, "id", entries[i].id);
      write_text(json, "verb", verb_name(entries[i]));
      write_text(json, "label", fault_label(view, entries[i], strikes[time].who));
      write_time(json, "start", strikes[time].from);
      write_time(json, "end", strikes[time].to);
      json.key("who").begin_array();
      for (const HostIndex host : strikes[time].who) json.string(view.host(host).name);
      json.end_array();
      json.end_object();
    }
  }
  json.end_array();
}

void write_figures(JsonWriter& json, const Result& result, std::string_view producer) {
  json.key("counts").begin_object();
  if (const RecordFigures* of = find(result.records, producer)) {
    write_count(json, "sent", of->sent);
    write_count(json, "acked", of->acked);
    write_count(json, "failed", of->failed);
    write_count(json, "lost", of->lost);
    write_count(json, "duplicated", of->duplicated);
    write_count(json, "reordered", of->reordered);
    write_count(json, "reordered_by_key", of->reordered_by_key);
    write_count(json, "split_keys", of->split_keys);
  }
  json.end_object();
  const LatencyFigures* latency = find(result.produce_latency, producer);
  json.key("longest").raw(seconds(latency == nullptr ? Duration{} : latency->max));
  json.key("typical").raw(seconds(latency == nullptr ? Duration{} : latency->p50));
  json.key("mean").raw(seconds(latency == nullptr ? Duration{} : latency->mean));
  json.key("parts").begin_object();
  if (const SplitFigures* split = find(result.latency_split, producer))
    for (std::size_t i = 0; i < kLatencyParts; ++i)
      json.key(name(static_cast<LatencyPart>(i))).raw(seconds((*split)[i].mean));
  json.end_object();
}

void write_series(JsonWriter& json, const Scenario& scenario,
                  const std::vector<std::pair<std::string, std::string>>& series) {
  std::set<std::string> producers, groups;
  for (const ProducerSpec& one : scenario.producers)
    if (producers.size() < kMostProducers) producers.insert(one.name);
  for (const GroupSpec& one : scenario.consumers) groups.insert(one.name);
  // "checkout p50_ms", "billing delivered", "billing"
  const auto owner = [](const std::string& column) { return column.substr(0, column.rfind(' ')); };
  json.key("series").begin_object();
  json.key("step").raw(seconds(sampling_interval(scenario.duration.value_or(40s))));
  for (const auto& [file, text] : series) {
    const std::string table = file.substr(0, file.find('.'));
    if (table == "latency")
      write_columns(json.key(table), text, [&](const std::string& name) {
        return producers.contains(owner(name)) && !name.ends_with("p99_ms");
      });
    if (table == "throughput")
      write_columns(json.key(table), text, [&](const std::string& name) {
        return producers.contains(owner(name)) || (name.ends_with(" delivered") && groups.contains(owner(name)));
      });
    if (table == "lag")
      write_columns(json.key(table), text, [&](const std::string& name) { return groups.contains(name); });
  }
  json.end_object();
}

}  // namespace kafkasim::sim::page
