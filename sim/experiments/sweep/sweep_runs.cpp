#include "sim/experiments/sweep/sweep_runs.hpp"

#include <algorithm>
#include <atomic>
#include <mutex>
#include <set>

#include "core/base/invariant.hpp"
#include "sim/common/util/parallel.hpp"
#include "sim/common/util/run_limits.hpp"
#include "sim/experiments/sweep/boundary_search.hpp"
#include "sim/experiments/sweep/start_up_metrics.hpp"
#include "sim/present/terminal/progress.hpp"
#include "sim/present/terminal/table_cells.hpp"
#include "sim/record/result/table/measurements.hpp"
#include "sim/record/result/warnings/warnings.hpp"
#include "sim/run/expect/compiled.hpp"
#include "sim/run/expect/evaluate.hpp"
#include "sim/run/expect/type_check.hpp"
#include "sim/run/simulation/simulation.hpp"
#include "sim/run/simulation/warm_start.hpp"
#include "sim/run/world/observers.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/model/mirror_spec.hpp"

namespace kafkasim::sim {
namespace {

std::optional<double> numeric_value(const Value& value) {
  if (!value.is_number() && value.kind != Value::Kind::boolean) return std::nullopt;
  const double divisor = value.kind == Value::Kind::duration ? 1e6 : static_cast<double>(value.divisor);
  return static_cast<double>(value.number) / divisor;
}

// Returns nullopt if a mean of such values has no meaning.
std::optional<std::string> unit_of(Dimension dimension) {
  return dimension == Dimension::flag || dimension <= Dimension::rate
             ? std::optional<std::string>{plain_unit(dimension)}
             : std::nullopt;
}

struct MetricSource {
  SweepMetric metric;
  std::size_t line = 0;  // of `show`
};

std::vector<MetricSource> metric_sources(const Scenario& scenario, Diagnostics& diagnostics) {
  std::vector<MetricSource> sources;
  std::set<std::string> names{kThroughputMetric, kNotTakenMetric, kFailedMetric};
  for (std::size_t i = 0; i < scenario.show.size(); ++i) {
    const ShowLine& line = scenario.show[i];
    std::vector<Diagnostic> none;
    const Condition compiled = compile_shown(line, scenario, none);
    const auto unit = compiled.line() ? unit_of(dimension_of(compiled.line()->test.left)) : std::nullopt;
    const std::string& name = line.label.empty() || names.contains(line.label) ? line.text : line.label;
    if (!unit)
      diagnostics.warning({scenario.file}, in_quotes(line.text) + " is not a quantity, so the sweep leaves it out");
    else if (names.insert(name).second)
      sources.push_back({{name, line.text, *unit}, i});
  }
  return sources;
}

bool is_pipeline_producer(const Scenario& scenario, ClientRole role, const std::string& client) {
  return role == ClientRole::producer &&
         std::ranges::any_of(scenario.producers,
                             [&client](const ProducerSpec& producer) { return producer.pipeline == client; });
}

void add_figure_metrics(const Scenario& scenario, ClientRole role, const std::string& process, SweepUse use,
                        std::vector<SweepMetric>& metrics) {
  const std::string client = without_instance(process);
  if (!metrics.empty() && metrics.back().role == role && metrics.back().client == client) return;  // another instance
  for (const FigureRow& row : figure_rows()) {
    if (!row.is_metric || !row.has_role(role)) continue;
    if (use == SweepUse::harm ? row.harm >= Harm::wait : row.presence == RowPresence::detail) continue;
    // Only a timeline has faults. The producer of a pipeline has the name of the pipeline, which has this figure.
    if (row.figure == Figure::recovery && (scenario.timeline.empty() || is_pipeline_producer(scenario, role, client)))
      continue;
    const std::string call = figure_call(row.figure, client);
    metrics.push_back({call, call, *unit_of(row.dimension()), use, row.figure, role, client});
  }
}

// Evaluates a metric that needs no past values. The scenario stays unchanged, so the run is the one that `run` makes.
std::optional<double> final_value(const std::string& expression, const View& view, const Verdict& verdict) {
  std::vector<Diagnostic> errors;
  const Condition condition = compile_condition(expression + " >= 0", {}, view.scenario(), errors, false);
  return condition.line() ? numeric_value(evaluate_line(*condition.line(), view, &verdict).measured) : std::nullopt;
}

// All producers share one period, so the rates of producers that run one after the other do not add up. A producer that
// forwards the records of a consumer is left out, because those records are already counted.
std::optional<double> achieved_throughput(const View& view) {
  std::optional<std::int64_t> acked;
  Instant from = kNever, to = kStart;
  for (const Host& host : view.hosts()) {
    if (host.role != Role::producer) continue;
    if (!view.scenario().producers[view.producer_driver(host.index)->spec].member.empty()) continue;
    const ProducerHistory& history = *view.history().producer(host.index);
    acked = acked.value_or(0) + history.counts.acked;
    from = std::min(from, history.first_sent);
    to = std::max(to, history.last_acked);
  }
  if (!acked) return std::nullopt;
  return to > from ? static_cast<double>(*acked * 1'000'000'000) / static_cast<double>(nanoseconds(to - from)) : 0;
}

void record_outcome(const Simulation& simulation, LagMeter& lag, RunRecord& record) {
  const View view = simulation.view();
  Verdict verdict = judge(view);
  Result result = make_result(simulation, verdict, lag);
  add_warnings(view, result);
  record.fingerprint = result.fingerprint;
  for (const ExpectationResult& outcome : result.expectations) {
    record.expectations.emplace_back(outcome.text, outcome.holds);
    if (!outcome.holds) record.status = RunStatus::failed;
    if (outcome.miss)  // the tables have only the verdict
      record.warnings[outcome.miss->key()] =
          Message{"warning.missed", {{"text", outcome.text}, {"reason", outcome.miss->text()}}}.sentence();
  }
  for (const RunWarning& warning : result.warnings) record.warnings[warning.key()] = warning.text();
  if (!record.expectations.empty()) record.values[kFailedMetric] = record.status == RunStatus::failed ? 100 : 0;
  for (const auto& [group, start_up] : result.start_ups) {
    record.has_start_up = record.has_start_up || start_up.is_separate();
    record.warm_start_helps = record.warm_start_helps || start_up.warm_start_helps;
  }
  for (const Measurement& row : measurements_of(result)) {
    if (!row.type->is_metric || !row.value.is_number()) continue;
    const std::string call = figure_call(row.type->figure, row.client);
    record.values[call] = *numeric_value(row.value);
    if (row.level == RowLevel::table) record.summary_rows.push_back(call);
  }
  Diagnostics ignored;
  for (const auto& [metric, line] : metric_sources(view.scenario(), ignored)) {
    if (const auto value = numeric_value(result.shown[line].measured)) record.values[metric.name] = *value;
    record_after_start_up(view.scenario(), result, metric, record);
  }
  if (const auto rate = achieved_throughput(view)) record.values[kThroughputMetric] = *rate;
  if (const auto records = final_value("not_taken()", view, verdict)) record.values[kNotTakenMetric] = *records;
}

}  // namespace

std::vector<SweepMetric> metrics_of(const Scenario& scenario, Diagnostics& diagnostics) {
  std::vector<SweepMetric> metrics;
  for (MetricSource& source : metric_sources(scenario, diagnostics)) metrics.push_back(std::move(source.metric));
  for (SweepMetric& metric : start_up_metrics(scenario, metrics)) metrics.push_back(std::move(metric));
  return metrics;
}

std::vector<SweepMetric> figure_metrics_of(const Scenario& scenario) {
  Diagnostics ignored;
  const std::vector<MetricSource> sources = metric_sources(scenario, ignored);
  // A mirror adds its own lines after those of the user.
  const bool has_show =
      !sources.empty() && (!scenario.mirror || scenario.show[sources.front().line].place != scenario.mirror->place);
  const SweepUse use = has_show ? SweepUse::harm : SweepUse::summary;
  std::vector<SweepMetric> metrics;
  using enum ClientRole;
  const auto add = [&](ClientRole role, const std::string& name) {
    add_figure_metrics(scenario, role, name, use, metrics);
  };
  add(none, "");
  for (const ProducerSpec& spec : scenario.producers)
    add(is_member_producer(spec.name) ? group_producers : producer, spec.name);
  for (const GroupSpec& spec : scenario.consumers) {
    add(spec.share() ? share_group : group, spec.name);
    for (const MemberSpec& member : spec.members)
      if (!member.pipeline.name.empty()) add(pipeline, member.pipeline.name);
  }
  for (const SenderSpec& spec : scenario.senders) add(sender, spec.name);
  for (const QueueGroupSpec& spec : scenario.receivers) add(queue_consumer, spec.name);
  for (const auto& spec : scenario.queues) add(queue, spec.name);
  return metrics;
}

RunRecord simulate_run(const Scenario& scenario, std::uint64_t seed) {
  auto seeded = std::make_shared<Scenario>(scenario);
  seeded->seed = seed;
  try {
    Simulation simulation{seeded};
    simulation.leave_out_latency_parts();
    LagMeter lag{simulation.world()};
    ObserverList observers;
    observers.add(lag);
    simulation.observe(lag.watches_events() ? &observers : nullptr);
    simulation.run();
    simulation.observe(nullptr);
    RunRecord record{.seed = seed};
    record_outcome(simulation, lag, record);
    return record;
  } catch (const WarmStartFailed& failure) {
    return {.seed = seed, .status = RunStatus::stalled, .error = failure.what()};
  } catch (const InvariantViolation& violation) {
    return {.seed = seed, .status = RunStatus::broken, .error = violation.what()};
  } catch (const RunStopped& stopped) {
    if (stopped.reason() != StopReason::no_progress) throw;
    return {.seed = seed, .status = RunStatus::stalled, .error = stopped.what()};
  }
}

std::vector<std::uint32_t> open_tasks(const SweepDefinition& sweep,
                                      const std::function<bool(std::size_t task)>& selected,
                                      const std::function<bool(std::size_t run)>& stored) {
  std::vector<std::uint32_t> tasks;
  for (std::size_t task = 0; task < sweep.run_numbers(); task += sweep.cells_per_task())
    if ((sweep.boundary || (sweep.is_valid(sweep.cell_of(task)) && !stored(task))) && selected(task))
      tasks.push_back(static_cast<std::uint32_t>(task));
  return tasks;
}

void simulate_missing_runs(const SweepGrid& grid, const std::function<bool(std::size_t task)>& selected,
                           std::size_t jobs, RunStore& store, const Terminal& terminal) {
  const SweepDefinition& sweep = grid.definition;
  const std::vector<std::uint32_t> tasks = open_tasks(sweep, selected, [&](std::size_t run) { return store.has(run); });
  std::mutex store_mutex;
  const auto record_of = [&](std::size_t cell, std::uint64_t seed) {
    if (const std::lock_guard lock{store_mutex}; store.has(sweep.run_number(cell, seed)))
      return store.get(sweep.run_number(cell, seed));
    try {
      RunRecord record = simulate_run(*grid.scenarios[cell], seed);
      record.cell = cell;
      const std::lock_guard lock{store_mutex};
      store.add(record);
      return record;
    } catch (const RunStopped& stopped) {
      if (stopped.reason() != StopReason::event_limit) throw RunStopped{stopped.reason(), ""};
      throw RunStopped{stopped.reason(), stopped.what() + ("\n  in the run with" + sweep.run_options(cell, seed))};
    }
  };
  std::atomic<std::size_t> finished{0}, failed{0};
  Progress progress{terminal};
  const ProgressLine line{progress};
  OrderedWork pieces;
  pieces.work = [&](std::size_t i) {
    const std::size_t first_cell = sweep.cell_of(tasks[i]);
    const std::uint64_t seed = sweep.seed_of(tasks[i]);
    if (sweep.boundary)
      search_boundary(sweep, first_cell,
                      [&](std::size_t cell) { return fails_boundary(record_of(cell, seed), sweep); });
    else if (record_of(first_cell, seed).status != RunStatus::passed)
      ++failed;
    ++finished;
  };
  pieces.waiting = [&] {
    progress.show_bar(finished, tasks.size(), sweep.boundary ? "searches" : "runs", failed);
    return run_limits.requested == StopReason::none;
  };
  pieces.done = [&](std::size_t) { return pieces.waiting(); };
  if (!run_ordered(tasks.size(), jobs, pieces)) throw RunStopped{run_limits.requested, ""};
}

}  // namespace kafkasim::sim
