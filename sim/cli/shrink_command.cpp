#include "sim/cli/shrink_command.hpp"

#include <memory>
#include <ostream>

#include <fmt/format.h>

#include "sim/cli/inspected_runs.hpp"
#include "sim/cli/serve/served_run.hpp"
#include "sim/common/text/message.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/parallel.hpp"
#include "sim/experiments/shrink/shrinker.hpp"
#include "sim/present/terminal/progress.hpp"
#include "sim/scenario/change/shell_text.hpp"

namespace kafkasim::sim {
namespace {

std::optional<ShrunkScenario> shrink_with_progress(ShrinkPlan plan, const Terminal& terminal) {
  Progress progress{terminal};
  const ProgressLine line{progress};
  plan.progress = [&](std::size_t runs, const Complexity& best) {
    progress.show_search(best.machines == 0 ? say("shrink.progress.original")
                                            : say("shrink.progress", {{"runs", runs}, {"entries", best.entries}}));
  };
  return shrink(plan);
}

void print_shrunk(const ShrinkPlan& plan, const ShrunkScenario& shrunk, const Terminal& terminal) {
  const WritingResults writing;
  terminal.out << shrunk_file(plan, shrunk) << std::flush;
  if (!terminal.out) throw OutputError{"cannot write the results to standard output"};
  if (shrunk.stop != StopReason::none) throw RunStopped{shrunk.stop, say("shrink.stopped")};
  terminal.err << say("shrink.summary", {{"runs", shrunk.runs},
                                         {"entries_before", shrunk.before.entries},
                                         {"entries", shrunk.after.entries},
                                         {"machines_before", shrunk.before.machines},
                                         {"machines", shrunk.after.machines}})
               << "\n";
  if (!shrunk.complete) terminal.err << say("shrink.budget", {{"runs", plan.max_runs}}) << "\n";
  if (shrunk.after.sample_files > 0) terminal.err << say("shrink.samples") << "\n";
}

}  // namespace

int shrink_command(const ShrinkOptions& options, const Terminal& terminal) {
  const WhyOptions& run = options.run;
  const std::optional<InspectedRuns> input = load_inspected(run, terminal);
  if (!input) return exit_code::usage;
  reject_journal(input->options, "shrink");
  const std::size_t jobs = run.jobs == 0 ? all_cores() : run.jobs;
  std::optional<UnknownExpectation> unknown;
  std::size_t passing = 0;
  // A directory from `run --seeds` has several seeds. The variants were loaded with the first one.
  const auto& seeds = input->options.seeds;
  const std::uint64_t further_seeds = seeds && !run.seed ? seeds->second - seeds->first : 0;
  for (std::uint64_t offset = 0; offset <= further_seeds; ++offset) {
    for (const ScenarioPtr& variant : input->variants) {
      const auto scenario = std::make_shared<Scenario>(*variant);
      scenario->seed += offset;
      scenario->focus.reset();  // the smaller file must fail in a whole run
      const ShrinkPlan plan{scenario, input->text, input->options.overrides, run.of, options.max_runs, jobs, {}};
      try {
        if (const std::optional<ShrunkScenario> shrunk = shrink_with_progress(plan, terminal)) {
          print_shrunk(plan, *shrunk, terminal);
          return exit_code::holds;
        }
        ++passing;
      } catch (const UnknownExpectation& error) {  // another variant or seed may have the expectation
        if (!unknown) unknown = error;
      }
    }
  }
  if (passing == 0) throw UnknownExpectation{*unknown};
  const std::uint64_t first = input->variants.front()->seed;
  const std::string tried =
      further_seeds == 0 ? "seed " + std::to_string(first) : fmt::format("seeds {}..{}", first, first + further_seeds);
  const std::string command = "kafkasim run " + shell_path(run.file) + variant_options({run.variant}) +
                              override_options(run.overrides) + " --seeds 1..100";
  throw OutputError{say(run.of.empty() ? "shrink.no-failure" : "shrink.of.passes",
                        {{"text", run.of}, {"seeds", tried}, {"command", command}})};
}

}  // namespace kafkasim::sim
