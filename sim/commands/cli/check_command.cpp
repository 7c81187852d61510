#include <algorithm>
#include <ostream>

#include "sim/commands/cli/installed_files.hpp"
#include "sim/commands/runner/exit_code.hpp"
#include "sim/commands/runner/load.hpp"
#include "sim/commands/sweep/grid.hpp"
#include "sim/commands/sweep/sweep_text.hpp"
#include "sim/commands/sweep/text_table.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/run/simulation/gc_roots.hpp"

namespace kafkasim::sim {
namespace {

// Nobody minds less.
constexpr std::int64_t kWorthTelling = 32 << 20;

std::string planned_size_text(std::int64_t bytes) {
  const std::int64_t megabytes = bytes >> 20;
  if (megabytes < 1024) return std::to_string(megabytes) + " MB";
  return grouped(megabytes / 1024) + "." + std::to_string(megabytes % 1024 * 10 / 1024) + " GB";
}

// Runs forget records that nobody needs any more. Who keeps them from it, and what that costs.
void tell_memory(const Scenario& scenario, std::ostream& out) {
  std::vector<GcRoot> all = gc_roots(scenario);
  const bool to_the_end = !all.empty();
  if (!to_the_end) all = late_consumer_roots(scenario);
  KeptRecords most;
  for (const GcRoot& keeper : all)
    if (const KeptRecords kept = estimate_kept_records(keeper, scenario); kept.bytes > most.bytes) most = kept;
  if (most.bytes < kWorthTelling) return;
  out << "  the run keeps up to " << grouped(most.records) << " records in memory"
      << (to_the_end ? " until it ends" : "") << " (about " << planned_size_text(most.bytes) << "):\n";
  for (const GcRoot& keeper : all) {
    out << "    ";
    if (keeper.place.line > 0) out << "line " << keeper.place.line << ": ";
    out << keeper.reason << "\n";
  }
}

}  // namespace

int check_command(const std::vector<std::string>& names, const std::vector<std::string>& sets,
                  const Terminal& terminal) {
  std::vector<SweepRequest> requests;
  for (const std::string& name : names) requests.push_back({scenario_file(name), sets});
  const std::vector<SweepSource> sources = load_sweep_sources(requests, terminal);
  bool failed = sources.size() < requests.size();
  for (std::size_t i = 0; i < sources.size(); ++i) {
    const auto& [text, variants, needs_axes] = sources[i];
    std::optional<SweepGrid> grid;
    if (has_sweep_key(text)) {
      grid = load_grid(requests[i], text, variants, terminal);
      failed = failed || !grid;
      if (!grid) continue;
      terminal.err << invalid_cells_text(grid->definition, terminal);
    }
    terminal.out << printable_line(requests[i].file) << ": ok";
    if (variants.size() > 1) terminal.out << ", " << variants.size() << " variants";
    if (grid) terminal.out << ", a sweep of " << counted(grid->definition.runs(), "run");
    terminal.out << "\n";
    if (needs_axes) terminal.out << "  it is valid only with the values of its axes; give them to `run` with --set\n";
    // Variants have most of it in common.
    if (!variants.empty()) tell_memory(*variants.front(), terminal.out);
  }
  return failed ? exit_code::usage : exit_code::holds;
}

}  // namespace kafkasim::sim
