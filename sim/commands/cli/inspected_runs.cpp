#include "sim/commands/cli/inspected_runs.hpp"

#include <filesystem>
#include <system_error>
#include <utility>

#include "sim/commands/cli/kept_run.hpp"
#include "sim/commands/cli/shipped.hpp"
#include "sim/common/util/output_error.hpp"

namespace kafkasim::sim {

std::optional<InspectedRuns> load_inspected(const WhyOptions& why, const Terminal& terminal) {
  RunOptions options;
  options.files = {scenario_file(why.file)};
  options.sets = why.sets;
  options.seed = why.seed;
  std::error_code error;
  const std::filesystem::path home{options.files.front()};
  if (std::filesystem::exists(home / "result.json", error) && !std::filesystem::exists(home / "run.json", error))
    throw OutputError{why.file + ": the directory does not contain the scenario; pass the scenario file"};
  options = with_kept_runs(std::move(options), terminal);
  if (options.files.size() > 1)
    throw OutputError{why.file + ": contains several scenarios; name one of them: " + options.files.front()};
  if (options.seeds && !options.seed) options.seed = options.seeds->first;
  bool failed = false;
  std::vector<std::vector<ScenarioPtr>> files =
      load_files(options.files, {options.sets, options.seed}, terminal, failed);
  if (failed) return std::nullopt;
  std::vector<ScenarioPtr> variants = std::move(files.front());
  keep_variants(variants, why.variant.empty() ? options.variants : std::vector{why.variant});
  return InspectedRuns{std::move(options), std::move(variants)};
}

}  // namespace kafkasim::sim
