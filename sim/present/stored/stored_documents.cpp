#include "sim/present/stored/stored_documents.hpp"

#include <set>
#include <string>
#include <utility>

#include "sim/present/stored/older/json_edits.hpp"
#include "sim/present/stored/older/metric_names.hpp"
#include "sim/present/stored/older/scenario_text.hpp"

namespace kafkasim::sim {
namespace {

// The definition and the runs name their metrics and cells with the same texts, so both get the same change.
older::Json with_new_metric_names(const JsonValue& document) {
  older::Json json = older::parse(document.text());
  older::change_texts(json, [](const std::string& text) { return older::MetricNames{}.in_text(text); });
  return json;
}

}  // namespace

bool is_older_sweep(const JsonValue& document) {
  return document.is_object() && document["format_version"].unsigned_integer().value_or(1) < kSweepFormatVersion;
}

JsonValue stored_sweep(const JsonValue& definition) {
  if (!is_older_sweep(definition)) return definition;
  older::Json sweep = with_new_metric_names(definition);
  older::each_at(sweep, "scenario/sets", [&](older::Json& sets) {
    sets = older::Json::array();
    for (const std::string& set : older::convert_scenario("", definition["scenario"]["sets"].strings(), false).sets)
      sets.push_back(older::string_of(set));
  });
  older::Json metrics = older::Json::array();
  std::set<std::string> names;  // two old names can have the same successor
  older::each_at(sweep, "measures/*", [&](older::Json& metric) {
    if (const std::string figure = older::text_at(metric, "figure"); !figure.empty())
      metric["figure"] = older::MetricNames{}.of(older::NameKind::metric, figure, "");
    // A sweep without `show` had a fixed list of metrics, and some of them are no figures.
    if (older::text_at(metric, "use") == "basic") metric["use"] = metric.contains("figure") ? "summary" : "shown";
    if (names.insert(older::text_at(metric, "name")).second) metrics.push_back(metric);
  });
  sweep["measures"] = std::move(metrics);
  return older::view_of(sweep);
}

JsonValue stored_shard_inputs(const JsonValue& header) {
  if (!is_older_sweep(header)) return header["inputs"];
  older::Json inputs = older::parse(header["inputs"].text());
  older::each_at(inputs, "*", [&](older::Json& input) {
    const JsonValue stored = older::view_of(input);
    if (stored["text"] && stored["name"].string() == header["sweep"]["scenario"]["file"].string())
      input["text"] = older::string_of(older::convert_scenario(stored["text"].string(), {}, false).text);
  });
  return older::view_of(inputs);
}

JsonValue stored_sweep_run(const JsonValue& line) {
  return is_older_sweep(line) ? older::view_of(with_new_metric_names(line)) : line;
}

JsonValue stored_progress(const JsonValue& document) {
  const std::uint64_t format = document["format"].unsigned_integer().value_or(0);
  if (format == 0 || format >= kProgressFormat) return document;
  older::Json progress = older::parse(document.text());
  if (format < 2) progress.emplace("reviews", older::Json::object());
  progress.emplace("exercises", older::Json::object());
  progress["format"] = kProgressFormat;
  return older::view_of(progress);
}

}  // namespace kafkasim::sim
