#include "sim/present/files/run_files.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "sim/common/text/csv.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/files.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/present/files/flow_json.hpp"
#include "sim/present/files/hgrm.hpp"
#include "sim/present/files/pictures_json.hpp"
#include "sim/present/files/result_json.hpp"
#include "sim/present/files/series_csv.hpp"
#include "sim/record/recording/recording.hpp"
#include "sim/record/result/result.hpp"
#include "sim/record/result/start_up.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/history/latency_split.hpp"
#include "sim/run/history/pauses/pause_parts.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

constexpr const char* kMetricsFile = "metrics.om";

// "produce.checkout-1.hgrm" for checkout/1; should a producer be called checkout-1, it is "checkout+1".
std::string latency_file(const Scenario& scenario, const char* kind, const std::string& name) {
  std::string word = name;
  std::ranges::replace(word, '/', '-');
  const bool taken = word != name && std::ranges::any_of(scenario.producers,
                                                         [&](const ProducerSpec& other) { return other.name == word; });
  if (taken) {
    word = name;
    std::ranges::replace(word, '/', '+');
  }
  return "latency/" + std::string{kind} + "." + word + ".hgrm";
}

// The parts of produce latency: means add up to the whole.
std::string split_csv(const View& view) {
  const bool is_estimate = view.omitted() != nullptr;
  std::string text = "producer,part,records,mean_ms,p50_ms,p99_ms,max_ms";
  text += (is_estimate ? std::string{","} + kLeftOutColumn : "") + "\n";
  for (const auto& [host, producer] : view.splits().producers())
    for (std::size_t i = 0; i < kLatencyParts; ++i) {
      const LatencyHistogram& part = producer.parts[i];
      if (i >= kBasicLatencyParts && part.count() == 0) continue;
      text += fmt::format("{},{},{}", csv_field(view.history().host_name(host)), name(static_cast<LatencyPart>(i)),
                          part.count());
      for (const Duration value : {part.mean(), part.percentile(50, 100), part.percentile(99, 100), part.max()})
        text += "," + millis_text(value);
      text += is_estimate ? ",1\n" : "\n";
    }
  return text;
}

// From the loss of a partition's reader until the next one had caught up: parts add up to the whole.
std::string pauses_csv(const View& view) {
  std::string text = "group,partition,member,start_s,end_s";
  bool consumer_protocol = false;
  for (const auto& [group, history] : view.history().groups())
    for (const auto& [host, member] : history.members) consumer_protocol |= !member.protocol_changes.empty();
  const std::size_t parts = pause_part_count(consumer_protocol);
  for (std::size_t i = 0; i < parts; ++i) text += "," + std::string{name(static_cast<PausePart>(i))} + "_s";
  text += "\n";
  for (const auto& [group, history] : view.history().groups())
    for (const PauseSplit& split : pause_splits(history, view.now())) {
      text += fmt::format("{},{},{},{},{}", csv_field(group), csv_field(view.names().name(split.partition)),
                          csv_field(split.member ? view.history().host_name(*split.member) : ""),
                          seconds_text(split.begin - kStart), seconds_text(split.end - kStart));
      for (std::size_t i = 0; i < parts; ++i) text += "," + seconds_text(split.parts[i]);
      text += "\n";
    }
  return text;
}

void write_latencies(const View& view, const std::filesystem::path& folder) {
  std::filesystem::create_directory(folder / "latency");
  const auto text_of = [&view](const LatencyHistogram& latencies) {
    return hgrm_text(latencies) + (view.omitted() != nullptr ? "#[Estimate of --focus]\n" : "");
  };
  for (const auto& [host, producer] : view.history().producers())
    write_file(folder / latency_file(view.scenario(), "produce", view.history().host_name(host)),
               text_of(producer.latency));
  for (const auto& [name, group] : view.history().groups()) {
    write_file(folder / latency_file(view.scenario(), "end_to_end", name), text_of(group.end_to_end));
    write_file(folder / latency_file(view.scenario(), "first_delivery", name),
               text_of(group.first_delivery.histogram()));
    write_file(folder / latency_file(view.scenario(), "time_to_processed", name),
               text_of(group.time_to_processed.histogram()));
  }
  write_file(folder / "latency" / "split.csv", split_csv(view));
  write_file(folder / "latency" / "pauses.csv", pauses_csv(view));
}

// The settings that the name of the variant stands for.
std::string variant_settings(const Scenario& scenario) {
  std::string settings;
  for (const Trait& trait : scenario.traits)
    if (!scenario.variant.empty() && trait.of == scenario.variant) settings = trait.text;
  // A change of the timeline means nothing without the file, and a picture shows the timeline itself.
  const auto mentions = [&settings](const std::string& text) { return (" " + settings).contains(" " + text); };
  bool needs_file = mentions("without ");
  for (const Entry& entry : scenario.timeline)
    needs_file = needs_file || (!entry.id.empty() && mentions(entry.id + "."));
  return needs_file ? "" : settings;
}

// What the plots need beside the series.
std::string plots_json(const Scenario& scenario, const Named<StartUpFigures>& start_ups) {
  JsonWriter json;
  json.begin_object();
  json.fields({{"format", 2}, {"plots", scenario.plots}, {"goals", scenario.goals}});
  json.field("variant_settings", variant_settings(scenario));
  std::vector<std::string> metric_labels, metrics;
  for (const ShowLine& curve : scenario.curves) {
    metric_labels.push_back(curve.label);
    metrics.push_back(curve.text);
  }
  if (!metrics.empty()) json.fields({{"metric_labels", metric_labels}, {"metrics", metrics}});
  json.key("labels").begin_object();
  for (const Trait& label : scenario.labels) json.field(label.of, label.text);
  json.end_object();
  json.key("start_up_end_s").begin_object();
  for (const auto& [group, start_up] : start_ups)
    if (start_up.is_separate()) json.field(group, JsonText{seconds_text(start_up.end - kStart)});
  json.end_object();
  json.key("processed_after_start_up").begin_object();
  for (const auto& [group, start_up] : start_ups) {
    if (!start_up.is_separate()) continue;
    json.key(group).begin_array();
    for (const auto& [latency, records] : start_up.distribution) json.row({JsonText{millis_text(latency)}, records});
    json.end_array();
  }
  json.end_object();
  json.end_object();
  return json.take() + "\n";
}

}  // namespace

void need_run_files(const std::filesystem::path& folder, const FileChoice& files, std::int64_t start_date,
                    RecordingNeeds& needs) {
  needs.facts = needs.series = needs.drawings = true;
  needs.range = files;
  if (files.trace) needs.trace = folder / kTraceFile;
  if (files.metrics) needs.metrics_start_date = start_date;
}

std::vector<std::string> run_file_names(const Scenario& scenario, const FileChoice& choice) {
  std::vector<std::string> files{"result.json", std::string{kPageData}, "latency/split.csv", "latency/pauses.csv"};
  for (const char* file : {"plots.json", "flow.json", "pictures.json", "extremes.csv", "faults.csv", "changes.csv"})
    files.push_back("series/" + std::string{file});
  for (const std::string_view kind : kSeriesKindNames)
    if (kind != "curves" || !scenario.curves.empty()) files.push_back("series/" + std::string{kind} + ".csv");
  if (choice.trace) files.emplace_back(kTraceFile);
  if (!scenario.topics.empty()) files.emplace_back(kMetricsFile);
  for (const ProducerSpec& producer : scenario.producers)
    files.push_back(latency_file(scenario, "produce", producer.name));
  for (const GroupSpec& group : scenario.consumers)
    for (const char* kind : {"end_to_end", "first_delivery", "time_to_processed"})
      files.push_back(latency_file(scenario, kind, group.name));
  return files;
}

std::string drawings_json(const Recording& recording, const Result& result) {
  std::vector<PauseChart> pauses;
  for (const auto& [group, rows] : recording.owners)
    pauses.push_back(pause_chart(group, rows, after_start_up(result, group)));
  return pictures_json(recording.order, std::move(pauses), variant_settings(recording.view.scenario()), &result);
}

std::map<std::string, std::string> plotted_files(const Recording& recording, const Result& result) {
  const Scenario& scenario = recording.view.scenario();
  std::map<std::string, std::string> files{
      {"result.json", result_document({result})},
      {"series/changes.csv", recording.changes_csv},
      {"series/faults.csv", recording.faults->csv(recording.view, recording.facts)},
      {"series/plots.json", plots_json(scenario, result.start_ups)},
      {"series/flow.json", flow_json(result, SIZE_MAX) + "\n"},
      {"series/pictures.json", drawings_json(recording, result) + "\n"}};
  for (auto& [name, text] : series_csv(recording.series))
    if (name != "curves.csv" || !scenario.curves.empty()) files["series/" + name] = std::move(text);
  return files;
}

void write_run_files(const std::filesystem::path& folder, const Recording& recording, const Result& result) {
  std::filesystem::create_directory(folder / "series");
  if (recording.open_metrics) write_file(folder / kMetricsFile, *recording.open_metrics);
  write_latencies(recording.view, folder);
  for (const auto& [name, text] : plotted_files(recording, result)) write_file(folder / name, text);
}

}  // namespace kafkasim::sim
