#include "sim/advice/review/scale/backlog_controls.hpp"

#include <algorithm>
#include <chrono>
#include <set>
#include <utility>

#include "sim/advice/review/fault_plan.hpp"
#include "sim/advice/review/plan_runner.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kBeginOfBacklog = 1s;

void add_control_entry(const char* verb, const std::string& target, std::optional<Duration> length, Node& timeline) {
  timeline.kind = Node::Kind::list;
  Node& entry = timeline.items.emplace_back();
  set_field(entry, "at", seconds_node(kBeginOfBacklog));
  set_field(entry, verb, scalar_node(target));
  if (length) set_field(entry, "for", seconds_node(*length));
}

// The groups then read the small batches of a steady traffic.
Node backlog_of_groups(const Design& design, Duration length) {
  Node timeline;
  for (const GroupSpec& group : design.scenario->consumers) add_control_entry("sleep", group.name, length, timeline);
  return timeline;
}

// The busiest partition also moves, because its new leader can be farther from the producer.
Node backlog_of_producers(const Design& design, const ControlRun& steady, Duration length) {
  Node timeline;
  std::set<std::string> names;
  for (const ProducerSpec& producer : design.traffic.producers)
    if (has_own_rate(producer)) names.insert(without_instance(producer.name));
  for (const std::string& name : names) add_control_entry("freeze", name, length, timeline);
  const ObservedWork* busiest = nullptr;
  for (const ObservedWork& partition : steady.work.partitions)
    if (!partition.is_internal() && (busiest == nullptr || partition.records_or_batches > busiest->records_or_batches))
      busiest = &partition;
  if (busiest != nullptr && busiest->replicas.size() > 1)
    add_control_entry("shutdown", busiest->leader, std::nullopt, timeline);
  return timeline;
}

bool has_unrecovered_client(const ReviewedRun& run) {
  const FigureValue* recovery = highest_value(run.outcome.figures, Figure::recovery);
  return recovery != nullptr && recovery->amount == kNotRecovered;
}

// A client that has not recovered needs at least the rest of the run.
bool is_recovery_alike(std::int64_t real, std::int64_t in_model, Duration rest_of_run) {
  constexpr Duration kResolution = 700ms;  // the time between two records of a partition in the smallest model
  const Duration first = std::min(Duration{real}, rest_of_run), second = std::min(Duration{in_model}, rest_of_run);
  return std::chrono::abs(first - second) <= kResolution + first / 10;
}

}  // namespace

BacklogControls::BacklogControls(const ReviewSource& source, const Design& design, const ControlRun& steady,
                                 const JudgeHost& host)
    : source_{source}, design_{design}, host_{host} {
  constexpr Duration kLongestBacklog = 5s;
  const Duration length = std::min(steady.end - kStart, kLongestBacklog);
  std::vector<Node> timelines{backlog_of_producers(design, steady, length), backlog_of_groups(design, length)};
  std::erase_if(timelines, [](const Node& timeline) { return timeline.items.empty(); });
  controls_.resize(timelines.size());
  host.for_each(timelines.size(), [&](std::size_t i) {
    // The first run suffices for a client that is up to half busy, and the second for one that is 85 % busy.
    for (const int lengths : {2, 7}) {
      Control& control = controls_[i];
      control.rest_of_run = length * lengths + 1s;
      control.run = run(plan_control(design, steady, timelines[i], kBeginOfBacklog + control.rest_of_run), {});
      if (!has_unrecovered_client(control.run)) break;
    }
  });
}

std::string BacklogControls::difference_in(const ScaleModel& model) const {
  std::vector<ReviewedRun> runs(controls_.size());
  host_.for_each(runs.size(), [&](std::size_t i) { runs[i] = run(controls_[i].run.plan, model); });
  for (std::size_t i = 0; i < runs.size(); ++i)
    for (const FigureValue& real : controls_[i].run.outcome.figures) {
      if (real.figure != Figure::recovery) continue;
      const std::int64_t in_model = amount_of(runs[i].outcome.figures, Figure::recovery, real.client);
      if (!is_recovery_alike(real.amount, in_model, controls_[i].rest_of_run))
        return "the time that " + real.client + " needs for a backlog";
    }
  return "";
}

ReviewedRun BacklogControls::run(FaultPlan plan, const ScaleModel& model) const {
  const RowRequest request{.source = source_, .design = design_, .fault = kRowWithoutFault, .scale = model};
  return PlanRunner{request, host_}.run(std::move(plan));
}

}  // namespace kafkasim::sim
