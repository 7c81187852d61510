#include "sim/cli/inspected_runs.hpp"

#include <filesystem>
#include <system_error>
#include <utility>

#include "sim/cli/review/review_command.hpp"
#include "sim/cli/saved_run.hpp"
#include "sim/cli/serve/served_run.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/course/lessons/installed_files.hpp"

namespace kafkasim::sim {

std::optional<InspectedRuns> load_inspected(const WhyOptions& arguments, const Terminal& terminal, bool repeats_stops) {
  RunOptions options;
  options.files = {scenario_file(arguments.file)};
  options.overrides = arguments.overrides;
  options.seed = arguments.seed;
  options.repeats_stops = repeats_stops;
  std::error_code error;
  const std::filesystem::path input{options.files.front()};
  if (std::filesystem::exists(input / "result.json", error) && !std::filesystem::exists(input / "run.json", error))
    throw OutputError{arguments.file + ": the directory does not contain the scenario; pass the scenario file"};
  options = with_saved_run(std::move(options), terminal);
  if (options.files.size() > 1)
    throw OutputError{arguments.file + ": contains several scenarios; name one of them: " + options.files.front()};
  if (options.seeds && !options.seed) options.seed = options.seeds->first;
  // A journal belongs to the variant that was served.
  if (!arguments.variant.empty() && options.journal.empty()) options.variants = {arguments.variant};
  if (!resolve_fault(options, terminal)) return std::nullopt;
  bool failed = false;
  std::vector<std::string> texts;
  std::vector<std::vector<ScenarioPtr>> files = load_run(options, options.seed, terminal, failed, texts);
  if (failed) return std::nullopt;
  std::vector<ScenarioPtr> variants = std::move(files.front());
  keep_variants(variants, arguments.variant.empty() ? options.variants : std::vector{arguments.variant});
  return InspectedRuns{std::move(options), std::move(variants), std::move(texts.front())};
}

}  // namespace kafkasim::sim
