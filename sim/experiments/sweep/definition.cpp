#include "sim/experiments/sweep/definition.hpp"

#include <cstdlib>

#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/experiments/sweep/unit_number.hpp"
#include "sim/run/kernel/fingerprint.hpp"
#include "sim/scenario/change/shell_text.hpp"

namespace kafkasim::sim {
namespace {

constexpr const char* kSweepFormat = "kafkasim-sweep";
constexpr const char* kUseNames[] = {"shown", "summary", "harm"};

void write_axis(JsonWriter& json, const SweepAxis& axis) {
  json.begin_object();
  json.fields({{"name", axis.name}, {"kind", axis.kind}, {"unit", axis.unit}});
  json.key("values").begin_array();
  for (const SweepValue& value : axis.values) {
    json.begin_object(true);
    json.field("text", value.text);
    if (value.number) json.key("number").raw(decimal_text(*value.number));
    json.end_object();
  }
  json.end_array();
  json.end_object();
}

SweepAxis axis_from_json(const JsonValue& json) {
  SweepAxis axis{json["name"].string(), json["kind"].string(), json["unit"].string()};
  for (const JsonValue& value : json["values"].elements()) {
    axis.values.push_back({value["text"].string()});
    if (value["number"]) axis.values.back().number = std::strtod(value["number"].text().c_str(), nullptr);
  }
  return axis;
}

void write_metric(JsonWriter& json, const SweepMetric& metric) {
  json.begin_object(true);
  json.fields({{"name", metric.name}, {"expression", metric.expression}, {"unit", metric.unit}});
  if (metric.use != SweepUse::shown) json.field("use", kUseNames[static_cast<std::size_t>(metric.use)]);
  if (metric.figure != Figure::none)
    json.fields({{"figure", row_of(metric.figure).name}, {"role", name(metric.role)}, {"client", metric.client}});
  json.end_object();
}

SweepMetric metric_from_json(const JsonValue& json) {
  SweepMetric metric{json["name"].string(), json["expression"].string(), json["unit"].string()};
  const std::string use = json["use"].string(), figure = json["figure"].string(), role = json["role"].string();
  for (std::size_t i = 0; i < std::size(kUseNames); ++i)
    if (use == kUseNames[i]) metric.use = static_cast<SweepUse>(i);
  for (int i = 0; i < static_cast<int>(ClientRole::sender); ++i)  // a sender has the name of a producer
    if (role == name(static_cast<ClientRole>(i))) metric.role = static_cast<ClientRole>(i);
  if (const FigureRow* row = figure_with_id(figure, metric.role)) metric.figure = row->figure;
  metric.client = json["client"].string();
  return metric;
}

}  // namespace

std::size_t SweepDefinition::cells() const {
  std::size_t count = 1;
  for (const SweepAxis& axis : axes) count = std::min(count * axis.values.size(), kMaxCells + 1);
  return count;
}

std::size_t SweepDefinition::run_number(std::size_t cell, std::uint64_t seed) const {
  return static_cast<std::size_t>(seed - first_seed) * cells() + cell;
}

std::vector<std::size_t> SweepDefinition::coordinates(std::size_t cell) const {
  std::vector<std::size_t> indexes(axes.size());
  for (std::size_t i = axes.size(); i-- > 0; cell /= axes[i].values.size()) indexes[i] = cell % axes[i].values.size();
  return indexes;
}

std::size_t SweepDefinition::cell_at(const std::vector<std::size_t>& coordinates) const {
  std::size_t cell = 0;
  for (std::size_t i = 0; i < axes.size(); ++i) cell = cell * axes[i].values.size() + coordinates[i];
  return cell;
}

std::optional<std::size_t> SweepDefinition::baseline_of(std::size_t cell) const {
  std::vector<std::size_t> indexes = coordinates(cell);
  for (const auto& [axis, value] : baseline) indexes[axis] = value;
  const std::size_t other = cell_at(indexes);
  return other != cell && is_valid(other) ? std::optional{other} : std::nullopt;
}

std::vector<Change> SweepDefinition::assignments(std::size_t cell) const {
  const std::vector<std::size_t> indexes = coordinates(cell);
  std::vector<Change> values;
  for (std::size_t i = 0; i < axes.size(); ++i)
    values.emplace_back(KeyPath::parse(axes[i].name), axes[i].values[indexes[i]].text);
  return values;
}

std::string SweepDefinition::cell_text(std::size_t cell) const {
  const std::string text = joined(change_texts(assignments(cell)), ", ");
  return text.empty() ? "the scenario" : text;
}

std::string SweepDefinition::run_options(std::size_t cell, std::uint64_t seed) const {
  const std::vector<Change> values = assignments(cell);
  std::string options;
  for (std::size_t i = 0; i < axes.size(); ++i)
    options += axes[i].name == kVariantAxis ? " --variant " + shell_word(values[i].yaml()) : set_options({values[i]});
  return options + " --seed " + std::to_string(seed);
}

void write_cell(JsonWriter& json, const SweepDefinition& sweep, std::size_t cell) {
  const std::vector<std::size_t> indexes = sweep.coordinates(cell);
  json.begin_object(true);
  for (std::size_t i = 0; i < indexes.size(); ++i)
    json.field(sweep.axes[i].name, sweep.axes[i].values[indexes[i]].text);
  json.end_object();
}

std::optional<std::size_t> read_cell(const JsonValue& json, const SweepDefinition& sweep) {
  if (!json.is_object() || json.keys().size() != sweep.axes.size()) return std::nullopt;
  std::vector<std::size_t> indexes;
  for (const SweepAxis& axis : sweep.axes) {
    const std::optional<std::size_t> index = axis.find(json[axis.name].string());
    if (!index) return std::nullopt;
    indexes.push_back(*index);
  }
  return sweep.cell_at(indexes);
}

void write_definition(JsonWriter& json, const SweepDefinition& sweep) {
  json.fields({{"format", kSweepFormat}, {"format_version", kSweepFormatVersion}, {"version", sweep.version}});
  json.key("scenario").begin_object();
  json.fields({{"name", sweep.title}, {"file", sweep.file}, {"hash", sweep.hash}});
  json.key("sets").list(sweep.changes, [&](const Change& change) { json.string(change.text()); }, true);
  json.end_object();
  json.key("axes").list(sweep.axes, [&](const SweepAxis& axis) { write_axis(json, axis); });
  json.key("seeds").begin_object(true);
  json.key("first").raw(std::to_string(sweep.first_seed));
  json.key("last").raw(std::to_string(sweep.last_seed));
  json.end_object();
  json.key("measures").begin_array();
  for (const SweepMetric& metric : sweep.metrics) write_metric(json, metric);
  json.end_array();
  json.key("baseline").begin_object(true);
  for (const auto& [axis, value] : sweep.baseline)
    json.field(sweep.axes[axis].name, sweep.axes[axis].values[value].text);
  json.end_object();
  if (sweep.boundary) {
    json.key("boundary").begin_object(true);
    json.field("expectation", *sweep.boundary);
    json.end_object();
  }
  json.key("invalid_cells").begin_array();
  for (const auto& [cell, reason] : sweep.invalid_cells) {
    json.begin_object(true);
    write_cell(json.key("cell"), sweep, cell);
    json.field("reason", reason);
    json.end_object();
  }
  json.end_array();
}

void require_known_format(const JsonValue& json, const std::string& source) {
  if (json["format_version"].unsigned_integer().value_or(0) > kSweepFormatVersion)
    throw OutputError{source + ": has format version " + json["format_version"].text() + "; use a later kafkasim"};
}

SweepDefinition read_definition(const JsonValue& stored, const std::string& source) {
  const JsonValue json = stored_sweep(stored);
  const auto require = [&](bool condition) {
    if (!condition) throw OutputError{source + ": is damaged, or `kafkasim sweep` did not write it"};
  };
  require(json["format"].string() == kSweepFormat);
  require_known_format(json, source);
  SweepDefinition sweep;
  sweep.version = json["version"].string();
  sweep.title = json["scenario"]["name"].string();
  sweep.file = json["scenario"]["file"].string();
  sweep.hash = json["scenario"]["hash"].string();
  sweep.changes = parse_changes(json["scenario"]["sets"].strings());
  for (const JsonValue& axis : json["axes"].elements()) sweep.axes.push_back(axis_from_json(axis));
  const auto first = json["seeds"]["first"].unsigned_integer(), last = json["seeds"]["last"].unsigned_integer();
  require(first && last && *first <= *last && *last - *first < kMaxSweepRuns);
  sweep.first_seed = *first;
  sweep.last_seed = *last;
  require(sweep.cells() > 0 && sweep.cells() <= kMaxCells && sweep.run_numbers() <= kMaxSweepRuns);
  for (const JsonValue& metric : json["measures"].elements()) sweep.metrics.push_back(metric_from_json(metric));
  for (std::size_t i = 0; i < sweep.axes.size(); ++i)
    if (const auto value = sweep.axes[i].find(json["baseline"][sweep.axes[i].name].string()))
      sweep.baseline[i] = *value;
  if (json["boundary"]) sweep.boundary = json["boundary"]["expectation"].string();
  require(!sweep.boundary || (!sweep.axes.empty() && sweep.axes.back().is_numeric()));
  for (const JsonValue& entry : json["invalid_cells"].elements()) {
    const std::optional<std::size_t> cell = read_cell(entry["cell"], sweep);
    require(cell.has_value());
    sweep.invalid_cells[*cell] = entry["reason"].string();
  }
  return sweep;
}

std::string origin_difference(const SweepDefinition& other, const SweepDefinition& sweep) {
  if (other.version != sweep.version) return "kafkasim " + other.version + " instead of " + sweep.version;
  if (other.changes != sweep.changes)
    return "other --set options (" + (other.changes.empty() ? "none" : set_options(other.changes).substr(1)) + ")";
  if (other.hash == sweep.hash) return "";
  return other.title != sweep.title ? "another scenario, " + in_quotes(other.title)
                                    : "another version of the scenario or of a file that it reads";
}

std::string content_hash(std::string_view text) {
  Fingerprint hash;
  hash.absorb(text);
  return hash.hex();
}

}  // namespace kafkasim::sim
