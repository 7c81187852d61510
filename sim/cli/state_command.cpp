// `kafkasim state`: the actual state at one time, beside what each participant believes.
#include <algorithm>
#include <ostream>

#include "sim/api/run.hpp"
#include "sim/cli/command_line.hpp"
#include "sim/cli/inspected_runs.hpp"
#include "sim/cli/interrupt.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/record_boxes.hpp"
#include "sim/present/terminal/warnings_text.hpp"
#include "sim/run/simulation/focus_limits.hpp"
#include "sim/run/simulation/simulation.hpp"
#include "sim/run/world/observers.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"
#include "sim/state/beliefs.hpp"
#include "sim/state/described_group.hpp"

namespace kafkasim::sim {
namespace {

int reject_state(const Terminal& terminal, const std::string& problem) {
  terminal.err << "kafkasim: error: " << printable(problem) << "\n";
  return exit_code::usage;
}

// Rounded down, as in the title of a partial result.
Duration stop_time(const Scenario& scenario) { return *scenario.duration / 100ms * Duration{100ms}; }

// What the repeated run of a result directory does not cover. It is empty for a whole run.
std::string caveat_of(const Scenario& scenario) {
  const bool is_focused = scenario.focus && focus_obstacle(scenario).reason.empty();
  const std::string focused = is_focused ? say("coverage.title.focused-repeat") : "";
  if (!scenario.repeated_stop) return focused;
  return say("coverage.title.partial", {{"time", stop_time(scenario)}}) + (is_focused ? "; " : "") + focused;
}

// Prints what `kafka-consumer-groups --describe` would have printed at that time.
int describe_group(const WhyOptions& options, const ScenarioPtr& scenario, Instant at, const Terminal& terminal) {
  const std::vector<std::string> known = group_names(scenario);
  if (!std::ranges::contains(known, options.group))
    return reject_state(terminal, say("state.no-such-group", {{"group", options.group}}) + hint(options.group, known));
  std::optional<DescribedGroup> group = group_at(scenario, at, options.group);
  if (!group) return reject_state(terminal, say("state.too-late", {{"time", options.at}}));
  group->caveat = caveat_of(*scenario);
  if (!options.json && !group->caveat.empty()) terminal.err << group->caveat << "\n";
  if (!options.json && !group->remark.empty()) terminal.err << "\n" << printable(group->remark) << "\n";
  terminal.out << (options.json ? described_json(*group) : printable(described_text(*group)));
  return exit_code::holds;
}

// The analysis needs the whole run. If that run stops at a limit, the state is still shown, without problems.
std::vector<Problem> problems_at(const ScenarioPtr& scenario, Instant at, const Terminal& terminal) {
  try {
    const Result result = *run_scenario(scenario, RunWatch{});
    terminal.err << warning_lines(shown_warnings({&result, 1}));
    std::vector<Problem> problems;
    for (Problem problem : result.problems) {
      const auto applies = [&](std::size_t index) {
        const Finding& finding = findings_of(result, problem)[index];
        return finding.from <= at && at <= finding.to;
      };
      const auto is_elsewhere = [&](const ProblemPart& part) { return std::ranges::none_of(part.findings, applies); };
      if (std::ranges::all_of(problem.parts, is_elsewhere)) continue;
      if (!problem.is_sum) std::erase_if(problem.parts, is_elsewhere);
      problems.push_back(std::move(problem));
    }
    // A percentile describes the whole run. It says little about a time at which something else happens.
    const auto is_percentile = [](const Problem& problem) { return problem.kind == SymptomKind::latency; };
    if (!std::ranges::all_of(problems, is_percentile)) std::erase_if(problems, is_percentile);
    return problems;
  } catch (const RunStopped& stopped) {
    if (stopped.reason() == StopReason::interrupt || stopped.reason() == StopReason::timeout) throw;
    terminal.err << "kafkasim: " << say("state.no-findings") << "\n";
    return {};
  }
}

// Empty unless the run has few records up to that time.
std::string records_at(const ScenarioPtr& scenario, Instant at, std::size_t columns) {
  Simulation simulation{scenario};
  RecordPictures pictures;
  ObserverList observers;
  observers.add(pictures);
  simulation.inspect_at(at);
  simulation.observe(&observers);
  while (!pictures.has_given_up() && simulation.next_at() <= at && simulation.step()) {
  }
  const std::vector<RecordPicture>& taken = pictures.finish(View{simulation.world(), at});
  return taken.empty() ? "" : "\n" + record_boxes(taken.back(), columns);
}

int show_state(const WhyOptions& options, const ScenarioPtr& scenario, Instant at, const Terminal& terminal) {
  std::optional<Beliefs> beliefs = beliefs_at(scenario, at);
  if (!beliefs) return reject_state(terminal, say("state.too-late", {{"time", options.at}}));
  beliefs->caveat = caveat_of(*scenario);
  if (options.group.empty()) {
    beliefs->problems = problems_at(scenario, at, terminal);
  } else {
    beliefs->partitions.clear();
    beliefs->controller.reset();
    std::erase_if(beliefs->groups, [&](const PartitionBeliefs& group) {
      return group.partition.substr(0, group.partition.find(' ')) != options.group;
    });
  }
  if (options.json) {
    terminal.out << beliefs_json(*beliefs);
    return exit_code::holds;
  }
  const Message heading{"state.heading",
                        {{"scenario", scenario->name},
                         {"time", clock_text(at)},
                         {"variant", scenario->variant},
                         {"seed", std::to_string(scenario->seed)}}};
  terminal.out << printable_line(heading.text()) << "\n"
               << (beliefs->caveat.empty() ? "" : "(" + beliefs->caveat + ")\n")
               << printable(beliefs_text(*beliefs, static_cast<std::size_t>(terminal.columns)));
  if (options.group.empty()) terminal.out << records_at(scenario, at, static_cast<std::size_t>(terminal.columns));
  return exit_code::holds;
}

}  // namespace

int state_command(const WhyOptions& options, const Terminal& terminal) {
  const auto at = read_duration(options.at);
  if (!at) return reject_state(terminal, "--at " + options.at + ": " + at.error());
  const std::optional<InspectedRuns> runs = load_inspected(options, terminal, true);
  if (!runs) return exit_code::usage;
  if (const Scenario& first = *runs->variants.front(); first.repeated_stop && *at > *first.duration)
    return reject_state(terminal, say("state.after-stop", {{"time", options.at}, {"stop", stop_time(first)}}));
  const std::vector<GroupSpec>& groups = runs->variants.front()->consumers;
  const bool share =
      std::ranges::any_of(groups, [&](const GroupSpec& group) { return group.share() && group.name == options.group; });
  const auto show = options.group.empty() || share ? show_state : describe_group;
  return show(options, runs->variants.front(), kStart + *at, terminal);
}

}  // namespace kafkasim::sim
