#include "sim/commands/sweep/grid.hpp"

#include <algorithm>
#include <ostream>
#include <set>

#include "sim/commands/sweep/sweep_runs.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/files.hpp"
#include "sim/common/util/run_limits.hpp"
#include "sim/common/util/version.hpp"
#include "sim/run/expect/condition.hpp"
#include "sim/scenario/reader/saved_scenario.hpp"
#include "sim/scenario/yaml/diagnostic_text.hpp"
#include "sim/scenario/yaml/private_values.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxCellWarnings = 5;

Node tree_of(const std::string& file, const std::string& text) {
  Diagnostics ignored;  // the file has been checked
  return parse_yaml(file, text, ignored);
}

// Copies the scenario and its files, and computes their hash. The hash leaves out comments and `sweep:`, so that a
// sweep can be resumed with more values.
void add_inputs(const SweepRequest& request, const std::string& text, SweepGrid& grid) {
  SweepDefinition& sweep = grid.definition;
  sweep.sets = request.sets;
  files_to_save(request.file, text, sweep.sets);
  std::vector<std::string> written = request.sets;
  std::erase_if(written, [](const std::string& set) { return is_unmodelled_key(set.substr(0, set.find('='))); });
  for (const SweepAxis& axis : sweep.axes)
    for (const SweepValue& value : axis.values) written.push_back(axis.name + "=" + value.text);
  std::vector<std::string> adapted = written;
  for (const SavedFile& file : files_to_save(request.file, text, adapted))
    grid.inputs.push_back({"scenario/" + file.name, file.copy_of.empty() ? file.text : read_file(file.copy_of)});
  sweep.file = grid.inputs.front().name;

  Node root = tree_of("", grid.inputs.front().text);
  std::erase_if(root.fields, [](const Field& field) { return field.key == "sweep" || field.key == "about"; });
  std::string content = yaml_text(root);
  for (const std::string& set : sweep.sets) content += "\n" + set;
  for (std::size_t i = 1; i < grid.inputs.size(); ++i) content += "\n" + content_hash(grid.inputs[i].text);
  for (std::size_t i = sweep.sets.size(); i < adapted.size(); ++i)
    if (adapted[i] != written[i]) content += "\n" + adapted[i];  // the value names a properties file
  sweep.hash = content_hash(content);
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
    for (const Diagnostic& finding : load(text_, request.sets).diagnostics) reported_.insert(finding.message);
  }

  // The reader returns all variants at once, so the file is read once for each combination of the other axes.
  void load_cells() {
    const bool has_variants = !sweep_.axes.empty() && sweep_.axes.front().name == kVariantAxis;
    const std::size_t variants = has_variants ? sweep_.axes.front().values.size() : 1;
    const std::size_t combinations = sweep_.cells() / variants;
    grid_.scenarios.resize(sweep_.cells());
    for (std::size_t combination = 0; combination < combinations; ++combination) {
      if (run_limits.requested != StopReason::none) throw RunStopped{run_limits.requested, ""};
      std::vector<std::string> sets = request_.sets;
      const std::vector<std::string> assignments = sweep_.assignments(combination);
      sets.insert(sets.end(), assignments.begin() + (has_variants ? 1 : 0), assignments.end());
      const Loaded loaded = load(text_, sets);
      for (std::size_t i = 0; i < variants; ++i) {
        const std::string variant = has_variants ? sweep_.axes.front().values[i].text : "";
        if (has_variants && has_errors(loaded.diagnostics))
          add_cell(i * combinations + combination, variant, load(text_of_variant(variant), sets));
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

  Loaded load(const std::string& text, const std::vector<std::string>& sets) const {
    Loaded loaded = load_scenario(request_.file, text, {sets, std::nullopt});
    for (const Scenario& scenario : loaded.scenarios) check_conditions(scenario, loaded.diagnostics);
    return loaded;
  }

  // An error in one variant makes the reader reject all of them. In this text every variant has the settings of the
  // given one. The other names must remain, because expectations refer to them.
  std::string text_of_variant(const std::string& variant) const {
    Node root = tree_of(request_.file, text_);
    const Node settings = *root.find("variants")->find(variant);
    for (Field& field : root.find("variants")->fields) field.value = settings;
    return yaml_text(root);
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
        if (axis && finding.message.find("no effect") != std::string::npos && ineffective_axes.insert(*axis).second)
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
  std::set<std::string> names;
  for (const ScenarioPtr& scenario : grid.scenarios) {
    if (scenario == nullptr) continue;
    for (const SweepMetric& metric : metrics_of(*scenario, diagnostics))
      if (names.insert(metric.name).second) grid.definition.metrics.push_back(metric);
  }
  grid.definition.metrics.push_back({kThroughputMetric, "", "records/s"});
  grid.definition.metrics.push_back({kNotTakenMetric, "not_taken()", ""});
  grid.definition.metrics.push_back({kFailedMetric, "", "%"});
}

}  // namespace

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
  if (!findings.empty())
    terminal.err << render_within(findings, terminal.err_colours, static_cast<std::size_t>(terminal.err_columns));
  if (has_errors(findings)) return std::nullopt;
  add_inputs(request, text, grid);
  return grid;
}

}  // namespace kafkasim::sim
