#include "sim/api/load.hpp"

#include <algorithm>
#include <string_view>
#include <tuple>

#include "core/base/stable_order.hpp"
#include "sim/common/text/message.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/common/util/utf8.hpp"
#include "sim/present/stored/stored_scenario.hpp"
#include "sim/run/expect/compiled.hpp"
#include "sim/run/expect/condition.hpp"
#include "sim/scenario/reader/varied_values.hpp"
#include "sim/scenario/rewrites/rewrite_trial.hpp"
#include "sim/scenario/yaml/diagnostic_text.hpp"
#include "sim/scenario/yaml/private_values.hpp"

namespace kafkasim::sim {
namespace {

// Lines of the expect language are checked after the reader has let the file go.
void add_source_lines(const std::string& file, const std::string& text, std::vector<Diagnostic>& findings) {
  const std::vector<std::string_view> lines = split_at(text, "\n");
  for (Diagnostic& finding : findings)
    if (finding.source.empty() && finding.place.file == file && finding.place.line > 0 &&
        static_cast<std::size_t>(finding.place.line) <= lines.size())
      attach_source_line(finding, lines[static_cast<std::size_t>(finding.place.line) - 1]);
  stable_order(findings, [](const Diagnostic& a, const Diagnostic& b) {
    return std::tie(a.place.line, a.place.column) < std::tie(b.place.line, b.place.column);
  });
}

// What a terminal would obey stands there as a question mark, so that the caret still fits.
void make_harmless(std::string& source) {
  for (std::size_t i = 0; i < source.size();) {
    const Utf8Character next = first_character(std::string_view{source}.substr(i));
    const std::size_t bytes = std::max<std::size_t>(next.bytes, 1);
    const std::string_view character = std::string_view{source}.substr(i, bytes);
    if (character != "\t" && printable_line(character) != character) source.replace(i, bytes, bytes, '?');
    i += bytes;
  }
}

void add_distinct(std::vector<Diagnostic> findings, std::vector<Diagnostic>& all) {
  for (Diagnostic& finding : findings)
    if (std::find(all.begin(), all.end(), finding) == all.end()) all.push_back(std::move(finding));
}

void add_condition_errors(Loaded& loaded) {
  const std::size_t read = loaded.diagnostics.size();
  for (const Scenario& scenario : loaded.scenarios) check_conditions(scenario, loaded.diagnostics);
  for (const Scenario& draft : loaded.drafts) check_conditions(draft, loaded.diagnostics, loaded.faulty);
  for (std::size_t i = read; i < loaded.diagnostics.size(); ++i)
    loaded.diagnostics[i].message += lookalike_hint(loaded.diagnostics[i].message);
}

TrialLoad trial_load(const WrittenScenario& changed, LoadOptions options) {
  options.overrides.changes = changed.changes;
  Loaded loaded = load_scenario(changed.file, changed.text, options);
  add_condition_errors(loaded);
  std::size_t size = 0;
  for (const Scenario& one : loaded.drafts.empty() ? loaded.scenarios : loaded.drafts) {
    size += 1 + one.topics.size() + one.producers.size() + one.timeline.size() + one.expect.size();
    for (const GroupSpec& group : one.consumers) size += 1 + group.members.size();
  }
  return {std::move(loaded.diagnostics), size};
}

}  // namespace

std::string first_error(const std::string& file, const std::string& text, const std::vector<Change>& changes) {
  for (const Diagnostic& finding : trial_load({file, text, changes}, {}).diagnostics)
    if (finding.severity == Diagnostic::Severity::error) return printable(finding.message);
  return "";
}

void make_printable(std::vector<Diagnostic>& findings) {
  for (Diagnostic& finding : findings) {
    finding.message = printable(finding.message);
    finding.place.file = printable_line(finding.place.file);
    make_harmless(finding.source);
  }
}

LoadedFiles load_files(const std::vector<std::string>& files, const LoadOptions& options) {
  LoadedFiles all;
  for (const std::string& file : files) {
    Loaded loaded = load_any_scenario(file, options);
    add_condition_errors(loaded);
    add_source_lines(file, loaded.text, loaded.diagnostics);
    // Variants share most lines: a mistake is shown once.
    std::vector<Diagnostic> findings;
    add_distinct(std::move(loaded.diagnostics), findings);
    const auto load = [&](const WrittenScenario& changed) { return trial_load(changed, options); };
    try_rewrites({file, loaded.text, options.overrides.changes}, load, findings);
    add_distinct(std::move(findings), all.findings);
    all.texts.push_back(std::move(loaded.text));
    all.scenarios.emplace_back();
    for (Scenario& scenario : loaded.scenarios)
      all.scenarios.back().push_back(std::make_shared<const Scenario>(std::move(scenario)));
  }
  make_printable(all.findings);
  if (has_errors(all.findings)) all.scenarios.clear();
  return all;
}

void add_curves(std::vector<ScenarioPtr>& variants, const std::vector<std::string>& metrics) {
  for (ScenarioPtr& variant : variants) {
    if (metrics.empty() && variant->curves.empty()) continue;
    auto scenario = std::make_shared<Scenario>(*variant);
    if (!metrics.empty()) scenario->curves.clear();
    for (const std::string& metric : metrics) {
      const std::size_t colon = metric.find(": ");
      const ShowLine line{metric.substr(0, colon), colon == std::string::npos ? metric : metric.substr(colon + 2), {}};
      if (std::vector<Diagnostic> problems; !compile_curve(line, *scenario, problems).line())
        throw OutputError{"--metric '" + metric +
                          "': " + (problems.empty() ? "write a metric" : problems.back().message)};
      scenario->curves.push_back(line);
    }
    for (ShowLine& line : scenario->curves) {
      line.place = {};  // see sampled_curves()
      std::vector<Diagnostic> unused;
      const Condition compiled = compile_curve(line, *scenario, unused);
      bool is_cumulative = false;
      each_name(compiled.line()->test, false, [&](const Term& term, bool over_time) {
        is_cumulative = is_cumulative || over_time || term.name.name->measure == Measure::statistic;
      });
      if (is_cumulative)
        line.label += compiled.is_final() || compiled.line()->scope.kind == TimeScope::Kind::plain
                          ? " since the start of the run"
                          : ", cumulative";
    }
    variant = std::move(scenario);
  }
}

void set_focus(std::vector<ScenarioPtr>& variants) {
  for (ScenarioPtr& variant : variants) {
    auto scenario = std::make_shared<Scenario>(*variant);
    scenario->focus.emplace();
    variant = std::move(scenario);
  }
}

void keep_variants(std::vector<ScenarioPtr>& variants, const std::vector<std::string>& wanted) {
  if (wanted.empty()) return;
  std::vector<std::string> names;
  for (const ScenarioPtr& scenario : variants) names.push_back(scenario->variant);
  for (const std::string& name : wanted)
    if (std::none_of(names.begin(), names.end(), [&](const auto& known) { return selects_variant(name, known); }))
      throw OutputError{"there is no variant '" + name + "'" +
                        (names.front().empty() ? ": the scenario has none" : hint(name, names))};
  std::erase_if(variants, [&](const ScenarioPtr& one) {
    return std::none_of(wanted.begin(), wanted.end(),
                        [&](const auto& name) { return selects_variant(name, one->variant); });
  });
}

}  // namespace kafkasim::sim
