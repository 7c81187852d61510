#include "sim/experiments/sweep/grid.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <ostream>
#include <set>
#include <span>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/run_limits.hpp"
#include "sim/common/util/version.hpp"
#include "sim/experiments/sweep/sweep_inputs.hpp"
#include "sim/experiments/sweep/sweep_runs.hpp"
#include "sim/run/expect/condition.hpp"
#include "sim/scenario/reader/tree_changes.hpp"
#include "sim/scenario/reader/varied_checks.hpp"
#include "sim/scenario/yaml/diagnostic_text.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxCellWarnings = 5;

Node tree_of(const std::string& file, const std::string& text) {
  Diagnostics ignored;  // the file has been checked
  return parse_yaml(file, text, ignored);
}

Loaded load_checked(const std::string& file, const std::string& text, const std::vector<Change>& changes,
                    const std::vector<std::string>& variants) {
  if (run_limits.requested != StopReason::none) throw RunStopped{run_limits.requested, ""};
  Loaded loaded = load_scenario(file, text, {{changes}, std::nullopt, variants});
  for (const Scenario& scenario : loaded.scenarios) check_conditions(scenario, loaded.diagnostics);
  return loaded;
}

void print_findings(const std::vector<Diagnostic>& findings, const Terminal& terminal) {
  if (!findings.empty())
    terminal.err << render_within(findings, terminal.err_colours, static_cast<std::size_t>(terminal.err_columns));
}

// The variants with the first axis values that make the file valid. The result is empty if there are no such values.
std::vector<ScenarioPtr> variants_of_first_valid_cell(const SweepRequest& request, const std::string& text) {
  Diagnostics problems;
  const Node root = parse_yaml(request.file, text, problems);
  if (problems.has_errors() || !root.is_map()) return {};
  SweepDefinition sweep;
  read_request(request, root, sweep, problems);  // load_grid() reports its errors
  std::vector<ScenarioPtr> variants;
  if (sweep.axes.empty() || sweep.cells() > kMaxCells) return variants;
  for (std::size_t cell = 0; cell < sweep.cells() && variants.empty(); ++cell) {
    std::vector<Change> changes = request.changes;
    changes.append_range(sweep.assignments(cell));
    const Loaded loaded = load_checked(request.file, text, changes, request.variants);
    if (has_errors(loaded.diagnostics)) continue;
    for (const Scenario& scenario : loaded.scenarios) variants.push_back(std::make_shared<const Scenario>(scenario));
  }
  return variants;
}

// The kind of each axis and the default baseline depend only on the values that some valid cell has.
void classify_axes(SweepDefinition& sweep) {
  std::vector<std::set<std::size_t>> valid_values(sweep.axes.size());
  for (std::size_t cell = 0; cell < sweep.cells(); ++cell) {
    if (!sweep.is_valid(cell)) continue;
    const std::vector<std::size_t> indexes = sweep.coordinates(cell);
    for (std::size_t i = 0; i < indexes.size(); ++i) valid_values[i].insert(indexes[i]);
  }
  for (std::size_t i = 0; i < sweep.axes.size(); ++i) {
    const std::vector<std::size_t> values(valid_values[i].begin(), valid_values[i].end());
    infer_kind(sweep.axes[i], values);
    if (!sweep.boundary && sweep.baseline.empty() && !sweep.axes[i].is_numeric() && values.size() > 1)
      sweep.baseline[i] = values.front();
  }
}

class CellLoader {
 public:
  CellLoader(const SweepRequest& request, const std::string& text, std::vector<Place> places, SweepGrid& grid,
             Diagnostics& diagnostics)
      : request_{request},
        text_{text},
        places_{std::move(places)},
        grid_{grid},
        sweep_{grid.definition},
        diagnostics_{diagnostics},
        ineffective_(places_.size()) {
    for (const Diagnostic& finding : load(request.changes, request.variants).diagnostics)
      reported_.insert(finding.message);
  }

  // The reader returns all variants at once, so the file is read once for each combination of the other axes.
  void load_cells() {
    const bool has_variants = !sweep_.axes.empty() && sweep_.axes.front().name == kVariantAxis;
    const std::size_t variants = has_variants ? sweep_.axes.front().values.size() : 1;
    const std::size_t combinations = sweep_.cells() / variants;
    grid_.scenarios.resize(sweep_.cells());
    const std::string folder = std::filesystem::path{request_.file}.parent_path().string();
    Node root = tree_of(request_.file, text_);
    Diagnostics ignored;  // load() reports them
    for (const Change& change : request_.changes) apply_change(ignored, root, change, folder);
    for (std::size_t combination = 0; combination < combinations; ++combination) {
      std::vector<Change> changes = request_.changes;
      const std::vector<Change> assignments = sweep_.assignments(combination);
      changes.insert(changes.end(), assignments.begin() + (has_variants ? 1 : 0), assignments.end());
      const std::size_t first_axis = has_variants ? 1 : 0;
      if (const auto axis = first_overridden(root, std::span{assignments}.subspan(first_axis), {}, folder))
        return diagnostics_.error(places_[first_axis + *axis], kOverriddenValue);
      const Loaded loaded = load(changes, request_.variants);
      for (std::size_t i = 0; i < variants; ++i) {
        const std::string variant = has_variants ? sweep_.axes.front().values[i].text : "";
        if (has_variants && has_errors(loaded.diagnostics))
          add_cell(i * combinations + combination, variant, load(changes, {variant}));
        else
          add_cell(i * combinations + combination, variant, loaded);
      }
    }
    report();
  }

 private:
  struct Ineffective {
    std::size_t cells = 0;
    std::string reason;
  };

  Loaded load(const std::vector<Change>& changes, const std::vector<std::string>& variants) const {
    return load_checked(request_.file, text_, changes, variants);
  }

  // The axis whose value caused a finding.
  std::optional<std::size_t> axis_of(const Diagnostic& finding) const {
    for (std::size_t i = 0; i < sweep_.axes.size(); ++i)
      if ((finding.place.file + "=").starts_with("--set " + sweep_.axes[i].name + "=")) return i;
    return std::nullopt;
  }

  void add_cell(std::size_t cell, const std::string& variant, const Loaded& loaded) {
    std::set<std::size_t> ineffective_axes;
    for (const Diagnostic& finding : loaded.diagnostics) {
      const std::optional<std::size_t> axis = axis_of(finding);
      const Place place = axis ? places_[*axis] : Place{finding.place.file};
      if (finding.severity == Diagnostic::Severity::error) {
        if (sweep_.invalid_cells.emplace(cell, finding.message).second && cell == 0) first_error_ = place;
      } else if (!has_errors(loaded.diagnostics)) {
        if (axis && finding.no_effect && ineffective_axes.insert(*axis).second)
          ineffective_[*axis] = {ineffective_[*axis].cells + 1, finding.message};
        if (warnings_.size() < kMaxCellWarnings && reported_.insert(finding.message).second)
          warnings_.emplace_back(place, "with " + sweep_.cell_text(cell) + ": " + finding.message);
      }
    }
    for (const Scenario& scenario : loaded.scenarios)
      if (scenario.variant == variant && sweep_.is_valid(cell))
        grid_.scenarios[cell] = std::make_shared<const Scenario>(scenario);
  }

  void report() {
    const std::size_t valid_cells = sweep_.cells() - sweep_.invalid_cells.size();
    if (valid_cells == 0) return diagnostics_.error(first_error_, sweep_.invalid_cells.begin()->second);
    for (std::size_t i = 0; i < places_.size(); ++i)
      if (ineffective_[i].cells == valid_cells)
        diagnostics_.error(places_[i], "this axis cannot change the results: " + ineffective_[i].reason);
    if (diagnostics_.has_errors()) return;
    for (const auto& [place, message] : warnings_) diagnostics_.warning(place, message);
  }

  const SweepRequest& request_;
  const std::string& text_;
  const std::vector<Place> places_;  // of the axes
  SweepGrid& grid_;
  SweepDefinition& sweep_;
  Diagnostics& diagnostics_;
  std::vector<Ineffective> ineffective_;  // for each axis, the cells in which the reader says that it has no effect
  std::set<std::string> reported_;
  std::vector<std::pair<Place, std::string>> warnings_;
  Place first_error_;
};

// Cells can differ in their clients and in `show`, so the sweep has the union of their metrics.
void add_metrics(SweepGrid& grid, Diagnostics& diagnostics) {
  std::vector<SweepMetric>& metrics = grid.definition.metrics;
  std::map<std::string, std::size_t> places;
  // The figures come last, so that the other metrics have the same places with any figures.
  for (const bool are_figures : {false, true}) {
    for (const ScenarioPtr& scenario : grid.scenarios) {
      if (scenario == nullptr) continue;
      for (SweepMetric& metric : are_figures ? figure_metrics_of(*scenario) : metrics_of(*scenario, diagnostics)) {
        const auto [place, is_new] = places.try_emplace(metric.name, metrics.size());
        if (is_new) metrics.push_back(metric);
        if (SweepMetric& kept = metrics[place->second]; metric.use < kept.use) kept = std::move(metric);
      }
    }
    if (are_figures) break;
    metrics.push_back({kThroughputMetric, "", "records/s"});
    metrics.push_back({kNotTakenMetric, "not_taken()", ""});
    metrics.push_back({kFailedMetric, "", "%"});
  }
}

}  // namespace

std::vector<SweepSource> load_sweep_sources(const std::vector<SweepRequest>& requests, const Terminal& terminal) {
  std::vector<SweepSource> sources;
  std::vector<Diagnostic> findings;
  for (const SweepRequest& request : requests) {
    LoadedFiles loaded = load_files({request.file}, {{request.changes}, std::nullopt, request.variants});
    SweepSource source{std::move(loaded.texts.front()), {}, has_errors(loaded.findings)};
    source.variants = source.needs_axes ? variants_of_first_valid_cell(request, source.text) : loaded.scenarios.front();
    for (const Diagnostic& finding : loaded.findings)
      if ((source.variants.empty() || finding.severity != Diagnostic::Severity::error) &&
          !std::ranges::contains(findings, finding))
        findings.push_back(finding);
    sources.push_back(std::move(source));
  }
  print_findings(findings, terminal);
  if (has_errors(findings)) sources.clear();
  return sources;
}

bool has_sweep_key(const std::string& text) { return tree_of("", text).find("sweep") != nullptr; }

std::optional<SweepGrid> load_grid(const SweepRequest& request, const std::string& text,
                                   const std::vector<ScenarioPtr>& variants, const Terminal& terminal) {
  SweepGrid grid;
  SweepDefinition& sweep = grid.definition;
  sweep.version = program_version();
  sweep.title = variants.front()->name;
  std::vector<std::string> names;
  for (const ScenarioPtr& variant : variants) names.push_back(variant->variant);
  if (!names.front().empty()) sweep.axes.push_back(make_axis(std::string{kVariantAxis}, names));

  Diagnostics diagnostics;
  diagnostics.add_source(request.file, text);
  std::vector<Place> places = read_request(request, tree_of(request.file, text), sweep, diagnostics);
  if (!diagnostics.has_errors()) CellLoader{request, text, std::move(places), grid, diagnostics}.load_cells();
  if (!diagnostics.has_errors()) add_metrics(grid, diagnostics);
  std::vector<Diagnostic> findings = diagnostics.sorted();
  make_printable(findings);
  print_findings(findings, terminal);
  if (has_errors(findings)) return std::nullopt;
  classify_axes(sweep);
  grid.inputs = collect_inputs(request, text, sweep);
  return grid;
}

}  // namespace kafkasim::sim
