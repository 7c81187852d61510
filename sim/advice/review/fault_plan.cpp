#include "sim/advice/review/fault_plan.hpp"

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>

#include "sim/common/text/number_format.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/model/monitoring_spec.hpp"

namespace kafkasim::sim {
namespace {

// Whether the traffic of a run continues after its `duration`, until the clients have recovered.
enum class TrafficEnd : std::uint8_t { at_duration, at_recovery };

void set_key(FaultPlan& plan, std::string_view key, Node value) {
  plan.changes.emplace_back(KeyPath{{}, key}, std::move(value));
}

void remove_keys(FaultPlan& plan, std::initializer_list<std::string_view> keys) {
  for (const std::string_view key : keys) plan.changes.push_back(Change::removal({{}, key}));
}

// The simulator can skip idle periods, and the timeline decides where such a period ends. The steps of a member would
// then have other times in the run with the crash than in the search for those steps.
void keep_idle_time(FaultPlan& plan) { plan.changes.push_back(Change::of_scenario("skip.idle", "false")); }

void replace_fault_placeholders(Node& node, const std::map<std::string, Node>& values) {
  if (node.is_text() && values.contains(node.text)) node = values.at(node.text);
  for (Field& field : node.fields) replace_fault_placeholders(field.value, values);
  for (Node& item : node.items) replace_fault_placeholders(item, values);
}

// Makes `at` the first key of the timeline entry.
void set_time(Node& entry, Instant at) {
  erase_field(entry, "at");
  entry.fields.insert(entry.fields.begin(), {"at", {}, seconds_node(at - kStart)});
}

// Appends the entries of the fault for one target. The times of a standard fault count from the target's begin. An own
// fault keeps its times, and its first entry gets the begin if it has no time.
void add_entries(const ReviewFault& fault, const FaultTarget& target, Node& timeline) {
  for (Node entry : fault.timeline.items) {
    if (fault.kind == ReviewFault::Kind::standard) {
      replace_fault_placeholders(entry, target.placeholders);
      set_time(entry, target.begin + fixed_time(entry.find("at")).value_or(Duration{}));
    } else {
      const bool has_time = entry.find("at") || entry.find("when") || entry.find("every");
      if (timeline.items.empty() && !has_time) set_time(entry, target.begin);
    }
    timeline.items.push_back(std::move(entry));
  }
}

// Pauses the groups that write to a topic, and resumes them after the begin. A group is paused later than the groups
// that read its output, so that each group has a backlog: if group A feeds group B, B (depth 2) is paused 4 s before
// the begin, and A (depth 1) 2 s before the begin.
void add_backlog(const Design& design, Instant begin, Duration resume_after, Node& timeline) {
  const auto add_entry = [&](const char* verb, const GroupSpec& group, Instant at) {
    Node& entry = timeline.items.emplace_back();
    set_field(entry, verb, scalar_node(group.name));
    set_time(entry, at);
  };
  for (const GroupSpec& group : design.scenario->consumers) {
    if (!design.writers.of_groups.contains(group.name)) continue;
    if (group.share()) continue;  // a share consumer has no pause()
    const int depth = design.writers.of_groups.at(group.name);
    add_entry("pause", group, begin - kWriterBacklog * depth);
    add_entry("resume", group, begin + resume_after);
  }
}

// The time at the end of a text such as "5s", "4s..6s" or "20s from 10s until 50s". It is 0 for other values.
Duration last_time_in(const Node* node) {
  if (node == nullptr) return {};
  const std::string& text = node->text;
  std::size_t start = 0;
  if (const std::size_t dots = text.rfind(".."); dots != std::string::npos)
    start = dots + 2;
  else if (const std::size_t blank = text.rfind(' '); blank != std::string::npos)
    start = blank + 1;
  return read_duration(text.substr(start)).value_or(Duration{});
}

// A scenario must not end before a fixed time of its timeline. The result is the next whole second after the last one.
Duration duration_for_timeline(const Node& timeline) {
  Duration end{};
  for (const Node& entry : timeline.items) {
    const Duration last_begin = last_time_in(entry.find("at")) + last_time_in(entry.find("every"));
    end = std::max(end, last_begin + last_time_in(entry.find("for")));
  }
  return (end / 1s + 1) * 1s;
}

// Twice the client's peak age without a fault, rounded up to a millisecond.
Duration doubled_peak_age(const FigureValue& peak_age) {
  return (Duration{peak_age.amount} * 2 + 1ms - 1ns) / 1ms * 1ms;
}

// The value of `recovery.limits`. The age of a record is the time that it has waited. A client has recovered when the
// age of its records is within its limit again.
Node recovery_limits(const Design& design, const Baseline& baseline) {
  constexpr Duration kLeastAgeLimit = 1s;
  const std::vector<std::string> overloaded = overloaded_clients(baseline);
  Node limits;
  for (const FigureValue& age : baseline.run.outcome.figures) {
    if (age.figure != Figure::peak_age) continue;
    // A client that falls behind without a fault has no normal age, so that client gets the least limit.
    const bool has_normal_age = !std::ranges::contains(overloaded, age.client);
    const Duration limit = has_normal_age ? std::max(kLeastAgeLimit, doubled_peak_age(age)) : kLeastAgeLimit;
    set_field(limits, age.client, seconds_node(limit));
  }
  // The scenario's own limits take precedence.
  const Node* own_recovery = design.tree.find("recovery");
  if (own_recovery == nullptr) return limits;
  if (const Node* own_limits = own_recovery->find("limits"))
    for (const Field& own : own_limits->fields) set_field(limits, own.key, own.value);
  return limits;
}

void add_recovery(const Design& design, const Baseline& baseline, TrafficEnd traffic_end, FaultPlan& plan) {
  constexpr const char* kLongestRecoveryWait = "5min";
  Node recovery;
  set_field(recovery, "limits", recovery_limits(design, baseline));
  if (traffic_end == TrafficEnd::at_recovery) set_field(recovery, "wait", scalar_node(kLongestRecoveryWait));
  set_key(plan, "recovery", recovery);
}

// Sets `expect` to the lines of `own_expect`, followed by the conditions of the goals. `own_expect` is the scenario's
// own `expect` if the run keeps it. If the goals add no condition, the key needs no change.
void add_goals(const Design& design, const ReviewFault& fault, FaultPlan& plan, const Node* own_expect = nullptr) {
  Node expect = own_expect == nullptr ? Node{} : *own_expect;
  expect.kind = Node::Kind::list;
  const std::size_t own_lines = expect.items.size();
  plan.goal_of_line.assign(own_lines, design.goal_of_expectations());
  for (std::size_t goal = 0; goal < design.goals.size(); ++goal)
    for (Node& condition : design.goals[goal].conditions_under(fault)) {
      expect.items.push_back(std::move(condition));
      plan.goal_of_line.push_back(goal);
    }
  if (expect.items.size() > own_lines) set_key(plan, "expect", expect);
}

// Sets the changes that all runs with steady traffic have: that traffic, the name, the duration and the goals.
void set_steady_run(const Design& design, const ReviewFault& fault, Duration duration, FaultPlan& plan) {
  plan.changes = design.steady_changes;
  set_key(plan, "name", scalar_node(design.scenario->name + ": " + fault.label));
  set_key(plan, "duration", seconds_node(duration));
  add_goals(design, fault, plan);
}

// The timeline has `leading_entries`, and then the fault's entries for each target. The run lasts at least
// `min_duration`.
FaultPlan plan_with_targets(const Design& design, const ReviewFault& fault, const FaultTargets& chosen,
                            std::vector<Node> leading_entries = {}, Duration min_duration = {}) {
  Node timeline;
  timeline.kind = Node::Kind::list;
  timeline.items = std::move(leading_entries);
  for (const FaultTarget& target : chosen.targets) add_entries(fault, target, timeline);
  if (fault.backlog) add_backlog(design, chosen.targets.front().begin, *fault.backlog, timeline);
  FaultPlan plan = chosen.plan;
  // An alert on a count, such as that of the dead letters, needs a scrape after the fault.
  const Duration last_scrape = design.has_alerts() ? design.scenario->monitoring->every : Duration{};
  set_steady_run(design, fault, std::max(min_duration, duration_for_timeline(timeline) + last_scrape), plan);
  plan.timeline = yaml_text(timeline, YamlStyle::one_line);
  set_key(plan, "timeline", std::move(timeline));
  return plan;
}

std::vector<Node> entries_for_held_record(const std::optional<HeldRecord>& held, const FaultTarget& target) {
  return held ? std::vector{held->entry(target.work->name)} : std::vector<Node>{};
}

// The longest transaction or interval of automatic commits that a member of the group has.
Duration longest_commit_interval(const Scenario& scenario, const std::string& group_name) {
  Duration longest{};
  for (const GroupSpec& group : scenario.consumers) {
    if (group.name != group_name) continue;
    for (const MemberSpec& member : group.members)
      longest = std::max({longest, member.pipeline.span, member.config.auto_commit_interval});
  }
  return longest;
}

}  // namespace

FaultPlan plan_baseline(const Design& design, Instant end) {
  FaultPlan plan;
  set_steady_run(design, design.faults[kRowWithoutFault], end - kStart, plan);
  remove_keys(plan, {"recovery"});
  return plan;
}

FaultPlan plan_control(const Design& design, const Baseline& baseline, Node timeline, Duration duration) {
  FaultPlan plan;
  set_steady_run(design, design.faults[kRowWithoutFault], duration, plan);
  set_key(plan, "timeline", std::move(timeline));
  add_recovery(design, baseline, TrafficEnd::at_duration, plan);
  return plan;
}

FaultPlan plan_draft(const Design& design, const ReviewFault& fault) {
  const FaultTarget target{.begin = design.begin};
  return plan_with_targets(design, fault, FaultTargets{.targets = {target}});
}

FaultPlan plan_fault(const Design& design, const ReviewFault& fault, const Baseline& baseline,
                     const FaultTargets& chosen) {
  if (chosen.targets.empty()) return chosen.plan;
  FaultPlan plan = plan_with_targets(design, fault, chosen);
  add_recovery(design, baseline, TrafficEnd::at_recovery, plan);
  return plan;
}

FaultPlan plan_own_timeline(const Design& design, const ReviewFault& fault, const Baseline& baseline,
                            OwnTimelineMode mode) {
  FaultPlan plan;
  if (const Node* timeline = design.tree.find("timeline")) plan.timeline = yaml_text(*timeline, YamlStyle::one_line);
  if (mode == OwnTimelineMode::extended) {
    remove_keys(plan, {"expect", "ask"});
    add_recovery(design, baseline, TrafficEnd::at_recovery, plan);
    add_goals(design, fault, plan);
  } else {
    add_recovery(design, baseline, TrafficEnd::at_duration, plan);
    add_goals(design, fault, plan, design.tree.find("expect"));
  }
  return plan;
}

FaultPlan plan_own_start(const Design& design) {
  FaultPlan plan;
  remove_keys(plan, {"timeline", "expect", "show", "ask", "plots", "challenge", "exercise", "recovery"});
  if (!design.scenario->duration) set_key(plan, "duration", seconds_node(design.end - kStart));
  return plan;
}

FaultPlan plan_step_search(const Design& design, const ReviewFault& fault, const FaultTarget& target,
                           const std::optional<HeldRecord>& held) {
  // After the begin, the traffic lasts as long as without a fault, and then for two more commits of the member.
  const Duration steady_length = design.end - design.begin;
  const Duration two_commits = 2 * longest_commit_interval(*design.scenario, target.work->owner);
  const Duration min_duration = (target.begin - kStart) + steady_length + two_commits;
  FaultPlan plan = plan_with_targets(design, fault, FaultTargets{.targets = {target}},
                                     entries_for_held_record(held, target), min_duration);
  remove_keys(plan, {"recovery"});
  keep_idle_time(plan);
  return plan;
}

FaultPlan plan_step(const Design& design, const ReviewFault& fault, const Baseline& baseline, FaultTargets chosen,
                    std::size_t index, const HarmfulStep& step) {
  // Each other target crashes when it next has a record, or together with the stepped target if it gets no more.
  for (FaultTarget& target : chosen.targets) target.begin = target.work->first_moment(step.crash).value_or(step.crash);
  FaultTarget& stepped_target = chosen.targets.at(index);
  stepped_target.begin = step.crash;
  FaultPlan plan = plan_with_targets(design, fault, chosen, entries_for_held_record(step.held, stepped_target));
  add_recovery(design, baseline, TrafficEnd::at_recovery, plan);
  keep_idle_time(plan);
  if (step.held)
    plan.assumption = "An automatic commit of group " + stepped_target.work->owner +
                      " comes while a record is processed. One record takes longer in that run, so that they overlap.";
  return plan;
}

}  // namespace kafkasim::sim
