#include "sim/experiments/sweep/run_record.hpp"

#include <algorithm>
#include <array>
#include <cstdlib>

#include "sim/experiments/sweep/statistics.hpp"
#include "sim/experiments/sweep/unit_number.hpp"
#include "sim/run/metrics/outcome_fingerprint.hpp"
#include "sim/scenario/change/shell_text.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::array<std::string_view, 4> kStatusNames{"passed", "failed", "stalled", "broken"};

std::optional<RunStatus> status_in(const JsonValue& line) {
  for (std::size_t i = 0; i < kStatusNames.size(); ++i)
    if (line["status"].string() == kStatusNames[i]) return static_cast<RunStatus>(i);
  return std::nullopt;
}

}  // namespace

std::optional<double> RunRecord::value(const std::string& metric) const {
  const auto found = values.find(metric);
  return found == values.end() ? std::nullopt : std::optional{found->second};
}

bool same_outcome(const RunRecord& a, const RunRecord& b) {
  return same_events(a.fingerprint, b.fingerprint) && std::ranges::all_of(a.values, [&b](const auto& value) {
           return decimal_text(b.value(value.first).value_or(value.second)) == decimal_text(value.second);
         });
}

std::string record_line(const RunRecord& record, const SweepDefinition& sweep) {
  JsonWriter json{JsonWriter::Style::one_line};
  json.begin_object();
  write_cell(json.key("cell"), sweep, record.cell);
  json.key("seed").raw(std::to_string(record.seed));
  json.fields({{"fingerprint", record.fingerprint}, {"status", kStatusNames[static_cast<std::size_t>(record.status)]}});
  json.key("expectations").begin_array();
  for (const auto& [text, holds] : record.expectations) {
    json.record({{"text", text}, {"holds", holds}}, false);
  }
  json.end_array();
  json.key("measures").begin_object();
  bool has_summary_rows = false;
  for (const SweepMetric& metric : sweep.metrics) {
    has_summary_rows = has_summary_rows || metric.can_be_summary_row();
    const std::optional<double> value = record.value(metric.name);
    if (value == kNotRecoveredMillis)
      json.field(metric.name, kNotRecoveredText);
    else
      json.key(metric.name).raw(value ? decimal_text(*value) : "null");
  }
  json.end_object();
  if (has_summary_rows && !record.fingerprint.empty()) {
    json.key("summary_rows").begin_array();
    for (const std::string& metric : record.summary_rows) json.string(metric);
    json.end_array();
  }
  if (record.has_start_up) json.field("has_start_up", true);
  if (record.warm_start_helps) json.field("warm_start_helps", true);
  if (!record.warnings.empty()) {
    json.key("warnings").begin_object();
    for (const auto& [key, text] : record.warnings) json.field(key, text);
    json.end_object();
  }
  if (!record.error.empty()) {
    json.field("error", record.error);
    json.key("replay").string("kafkasim run " + shell_path(sweep.file) + set_options(sweep.changes) +
                              sweep.run_options(record.cell, record.seed));
  }
  json.field("format_version", kSweepFormatVersion);
  json.end_object();
  return json.text() + "\n";
}

bool is_record(const JsonValue& line) {
  return line["cell"].is_object() && line["seed"].unsigned_integer() && status_in(line) && line["measures"].is_object();
}

std::optional<RunRecord> read_run_record(const JsonValue& stored, const SweepDefinition& sweep) {
  if (!is_record(stored)) return std::nullopt;
  const JsonValue line = stored_sweep_run(stored);
  const std::optional<std::size_t> cell = read_cell(line["cell"], sweep);
  const std::uint64_t seed = *line["seed"].unsigned_integer();
  if (!cell || !sweep.is_valid(*cell) || seed < sweep.first_seed || seed > sweep.last_seed) return std::nullopt;
  RunRecord record{*cell, seed, line["fingerprint"].string(), *status_in(line)};
  for (const JsonValue& expectation : line["expectations"].elements())
    record.expectations.emplace_back(expectation["text"].string(), expectation["holds"].text() == "true");
  const JsonValue values = line["measures"];
  for (const SweepMetric& metric : sweep.metrics)
    if (values[metric.name].string() == kNotRecoveredText)
      record.values[metric.name] = kNotRecoveredMillis;
    else if (const std::string text = values[metric.name].text(); !text.empty() && text != "null")
      record.values[metric.name] = std::strtod(text.c_str(), nullptr);
  record.summary_rows = line["summary_rows"].strings();
  record.has_start_up = line["has_start_up"].text() == "true";
  record.warm_start_helps = line["warm_start_helps"].text() == "true";
  for (const std::string& key : line["warnings"].keys()) record.warnings[key] = line["warnings"][key].string();
  record.error = line["error"].string();
  return record;
}

}  // namespace kafkasim::sim
