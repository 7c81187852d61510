#include "sim/present/stored/stored_scenario.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "sim/common/util/files.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/present/stored/older/json_edits.hpp"
#include "sim/present/stored/older/metric_names.hpp"
#include "sim/present/stored/older/scenario_text.hpp"
#include "sim/present/stored/stored_documents.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/literals/text_file.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

JsonValue rules_of_version_1(const older::ConvertedScenario& scenario) {
  older::Json rules{{"passes_missed_harms", true}};
  for (const auto& [variant, delay] : scenario.replication_delays)
    rules["replication_delay"][older::string_of(variant).get<std::string>()] = older::string_of(delay);
  return older::view_of(rules);
}

// A copy is in the folder `scenario` of its directory, or in a numbered folder within that one.
std::optional<fs::path> directory_of_copy(const fs::path& file) {
  for (const fs::path& folder : {file.parent_path(), file.parent_path().parent_path()})
    if (folder.filename() == "scenario") return folder.parent_path();
  return std::nullopt;
}

void use_stored_rules(const JsonValue& rules, Scenario& scenario) {
  scenario.passes_missed_harms = rules["passes_missed_harms"].text() == "true";
  const JsonValue delays = rules["replication_delay"];
  const auto delay = read_draw((delays[scenario.variant] ? delays[scenario.variant] : delays[""]).string());
  if (!delay || delay->high > 100ms) return;
  scenario.cluster.host.replication_delay = *delay;
  scenario.cluster.host.delays_before_crash = true;
}

}  // namespace

JsonValue stored_command(const fs::path& directory) {
  const JsonValue run = read_json(directory / "run.json");
  if (run["format"].unsigned_integer() > std::uint64_t{kSavedRunFormat})
    throw OutputError{directory.string() + ": has format version " + run["format"].text() + "; use a later kafkasim"};
  const std::vector<std::string> files = run["files"].strings(), sets = run["set"].strings();
  if (run["format"] || files.empty() || sets.empty()) return run;
  const std::string text = read_text_file((directory / files.front()).string()).text.value_or("");
  older::Json converted = older::parse(run.text());
  converted["set"] = older::Json::array();
  for (const std::string& set : older::convert_scenario(text, sets, static_cast<bool>(run["journal"])).sets)
    converted["set"].push_back(older::string_of(set));
  return older::view_of(converted);
}

std::optional<StoredScenario> stored_scenario(const std::string& file) {
  std::error_code error;
  const fs::path path = fs::absolute(file, error).lexically_normal();
  const std::optional<fs::path> directory = directory_of_copy(path);
  if (!directory || MemoryFiles::is_active()) return std::nullopt;
  const std::string name = path.lexically_relative(*directory).string();
  const JsonValue run = read_json(*directory / "run.json"), sweep = read_json(*directory / "sweep.json");
  const std::vector<std::string> files = run["files"].strings();
  const bool is_of_run = std::ranges::contains(files, name);
  if (!is_of_run && sweep["scenario"]["file"].string() != name) return std::nullopt;
  const std::optional<std::string> text = read_text_file(file).text;
  if (!text) return std::nullopt;
  if (is_of_run ? static_cast<bool>(run["format"]) : !is_older_sweep(sweep))
    return StoredScenario{*text, false, run["rules"]};
  const older::ConvertedScenario converted = older::convert_scenario(
      *text, (is_of_run ? run["set"] : sweep["scenario"]["sets"]).strings(), static_cast<bool>(run["journal"]));
  return StoredScenario{converted.text, converted.text != *text, rules_of_version_1(converted)};
}

Loaded load_any_scenario(const std::string& file, const LoadOptions& options) {
  std::optional<StoredScenario> copy = stored_scenario(file);
  if (!copy) return load_scenario_file(file, options);
  Loaded loaded = load_scenario(file, copy->text, options);
  loaded.text = std::move(copy->text);
  for (Scenario& scenario : loaded.scenarios) use_stored_rules(copy->rules, scenario);
  if (copy->is_converted)
    loaded.diagnostics.push_back({Diagnostic::Severity::warning,
                                  {file, 0, 0},
                                  "an earlier release stored this file, so its old names keep their old meaning; to "
                                  "write today's names in it, copy it out of its directory",
                                  {}});
  return loaded;
}

void convert_linked_scenario(std::string& text, std::vector<std::string>& sets) {
  older::ConvertedScenario converted = older::convert_scenario(text, sets, false);
  text = std::move(converted.text);
  sets = std::move(converted.sets);
}

std::string linked_lesson(const std::string& name) { return older::new_name(older::NameKind::lesson, name); }

}  // namespace kafkasim::sim
