#include "sim/advice/review/fault_plan.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "sim/common/text/number_format.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"
#include "sim/scenario/literals/number_parser.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kLeastAgeLimit = 1s;
constexpr const char* kRecoveryWait = "5min";

void set_key(FaultPlan& plan, std::string_view key, Node value) {
  plan.changes.emplace_back(KeyPath{{}, key}, std::move(value));
}

void remove_keys(FaultPlan& plan, std::initializer_list<std::string_view> keys) {
  for (const std::string_view key : keys) plan.changes.push_back(Change::removal({{}, key}));
}

// A skipped idle period would move the steps of a member, and its end depends on the timeline.
void keep_idle_time(FaultPlan& plan) { plan.changes.push_back(Change::of_scenario("skip.idle", "false")); }

void replace_words(Node& node, const std::map<std::string, Node>& words) {
  if (const auto word = words.find(node.text); node.is_text() && word != words.end()) node = word->second;
  for (Field& field : node.fields) replace_words(field.value, words);
  for (Node& item : node.items) replace_words(item, words);
}

void set_time(Node& entry, Instant at) {
  erase_field(entry, "at");
  entry.fields.insert(entry.fields.begin(), {"at", {}, seconds_node(at - kStart)});
}

void add_entries(const ReviewFault& fault, const FaultTarget& target, Node& timeline) {
  for (Node entry : fault.timeline.items) {
    if (fault.kind == ReviewFault::Kind::standard) {
      replace_words(entry, target.words);
      set_time(entry, target.begin + fixed_time(entry.find("at")).value_or(Duration{}));
    } else if (timeline.items.empty() && !entry.find("at") && !entry.find("when") && !entry.find("every")) {
      set_time(entry, target.begin);
    }
    timeline.items.push_back(std::move(entry));
  }
}

// A group is paused later than those that read its output, so that each one has a backlog. A share group has no
// pause().
void add_backlog(const Design& design, Instant begin, Duration until, Node& timeline) {
  for (const GroupSpec& group : design.scenario->consumers) {
    const auto writer = design.writers.of_groups.find(group.name);
    if (writer == design.writers.of_groups.end() || group.share()) continue;
    for (const auto& [verb, at] :
         {std::pair{"pause", begin - kWriterBacklog * writer->second}, std::pair{"resume", begin + until}}) {
      Node& entry = timeline.items.emplace_back();
      set_field(entry, verb, scalar_node(group.name));
      set_time(entry, at);
    }
  }
}

// The time at the end of a text such as "4s..6s" or "20s from 10s until 50s". It is 0 for other values.
Duration last_time_in(const Node* node) {
  if (node == nullptr) return {};
  const std::size_t range = node->text.rfind(".."), blank = node->text.rfind(' ');
  const std::size_t start = range != std::string::npos ? range + 2 : blank + 1;
  return read_duration(node->text.substr(start)).value_or(Duration{});
}

// A scenario must not end before a fixed time of its timeline.
Duration least_duration(const Node& timeline) {
  Duration end{};
  for (const Node& entry : timeline.items)
    end = std::max(
        end, last_time_in(entry.find("at")) + last_time_in(entry.find("every")) + last_time_in(entry.find("for")));
  return (end / 1s + 1) * 1s;
}

// A client that falls behind has no normal age. The scenario's own limits stay.
Node recovery_limits(const Design& design, const Baseline& baseline) {
  const std::vector<std::string> overloaded = overloaded_clients(baseline);
  Node limits;
  for (const FigureValue& age : baseline.run.outcome.figures) {
    if (age.figure != Figure::peak_age) continue;
    const bool has_normal_age = !std::ranges::contains(overloaded, age.client);
    const Duration twice = has_normal_age ? (Duration{age.amount} * 2 + 1ms - 1ns) / 1ms * 1ms : Duration{};
    set_field(limits, age.client, seconds_node(std::max(kLeastAgeLimit, twice)));
  }
  if (const Node* recovery = design.tree.find("recovery"); recovery != nullptr && recovery->find("limits") != nullptr)
    for (const Field& own : recovery->find("limits")->fields) set_field(limits, own.key, own.value);
  return limits;
}

void add_recovery(const Design& design, const Baseline& baseline, bool extends_traffic, FaultPlan& plan) {
  Node recovery;
  set_field(recovery, "limits", recovery_limits(design, baseline));
  if (extends_traffic) set_field(recovery, "wait", scalar_node(kRecoveryWait));
  set_key(plan, "recovery", recovery);
}

// `own` is the scenario's own `expect`, or null.
void add_goals(const Design& design, const ReviewFault& fault, const Node* own, FaultPlan& plan) {
  Node expect = own == nullptr ? Node{} : *own;
  expect.kind = Node::Kind::list;
  plan.goal_of_line.assign(expect.items.size(), design.goal_of_expectations());
  const std::size_t own_lines = expect.items.size();
  for (std::size_t goal = 0; goal < design.goals.size(); ++goal)
    for (Node& condition : design.goals[goal].conditions_under(fault)) {
      expect.items.push_back(std::move(condition));
      plan.goal_of_line.push_back(goal);
    }
  if (expect.items.size() > own_lines) set_key(plan, "expect", expect);
}

void add_steady_run(const Design& design, const ReviewFault& fault, Duration duration, FaultPlan& plan) {
  plan.changes = design.steady_changes;
  set_key(plan, "name", scalar_node(design.scenario->name + ": " + fault.label));
  set_key(plan, "duration", seconds_node(duration));
  add_goals(design, fault, nullptr, plan);
}

// `first` precedes the entries of the fault.
FaultPlan plan_with_targets(const Design& design, const ReviewFault& fault, const FaultTargets& chosen,
                            std::vector<Node> first = {}, Duration least = {}) {
  Node timeline;
  timeline.kind = Node::Kind::list;
  timeline.items = std::move(first);
  for (const FaultTarget& target : chosen.targets) add_entries(fault, target, timeline);
  if (fault.backlog) add_backlog(design, chosen.targets.front().begin, *fault.backlog, timeline);
  FaultPlan plan = chosen.plan;
  add_steady_run(design, fault, std::max(least, least_duration(timeline)), plan);
  plan.timeline = yaml_text(timeline, YamlStyle::one_line);
  set_key(plan, "timeline", std::move(timeline));
  return plan;
}

std::vector<Node> entries_of(const std::optional<HeldRecord>& held, const FaultTarget& target) {
  return held ? std::vector{held->entry(target.work->name)} : std::vector<Node>{};
}

}  // namespace

FaultPlan plan_baseline(const Design& design, Instant end) {
  FaultPlan plan;
  add_steady_run(design, design.faults[kRowWithoutFault], end - kStart, plan);
  remove_keys(plan, {"recovery"});
  return plan;
}

FaultPlan plan_draft(const Design& design, const ReviewFault& fault) {
  return plan_with_targets(design, fault, {{{design.begin}}});
}

FaultPlan plan_fault(const Design& design, const ReviewFault& fault, const Baseline& baseline,
                     const FaultTargets& chosen) {
  if (chosen.targets.empty()) return chosen.plan;
  FaultPlan plan = plan_with_targets(design, fault, chosen);
  add_recovery(design, baseline, true, plan);
  return plan;
}

FaultPlan plan_own_timeline(const Design& design, const ReviewFault& fault, const Baseline& baseline, bool extends) {
  FaultPlan plan;
  if (const Node* timeline = design.tree.find("timeline")) plan.timeline = yaml_text(*timeline, YamlStyle::one_line);
  if (extends) remove_keys(plan, {"expect", "ask"});
  add_recovery(design, baseline, extends, plan);
  add_goals(design, fault, extends ? nullptr : design.tree.find("expect"), plan);
  return plan;
}

FaultPlan plan_own_start(const Design& design) {
  FaultPlan plan;
  remove_keys(plan, {"timeline", "expect", "show", "ask", "plots", "challenge", "exercise", "recovery"});
  if (!design.scenario->duration) set_key(plan, "duration", seconds_node(design.end - kStart));
  return plan;
}

// The traffic lasts for two transactions, or for two automatic commits.
FaultPlan plan_step_search(const Design& design, const ReviewFault& fault, const FaultTarget& target,
                           const std::optional<HeldRecord>& held) {
  Duration longest_round{};
  for (const GroupSpec& group : design.scenario->consumers)
    for (const MemberSpec& member : group.members)
      if (group.name == target.work->owner)
        longest_round = std::max({longest_round, member.pipeline.span, member.config.auto_commit_interval});
  const Duration least = (target.begin - kStart) + (design.end - design.begin) + 2 * longest_round;
  FaultPlan plan = plan_with_targets(design, fault, {{target}}, entries_of(held, target), least);
  remove_keys(plan, {"recovery"});
  keep_idle_time(plan);
  return plan;
}

FaultPlan plan_step(const Design& design, const ReviewFault& fault, const Baseline& baseline, FaultTargets chosen,
                    std::size_t index, const HarmfulStep& step) {
  for (FaultTarget& target : chosen.targets) target.begin = target.work->first_moment(step.crash).value_or(step.crash);
  chosen.targets.at(index).begin = step.crash;
  FaultPlan plan = plan_with_targets(design, fault, chosen, entries_of(step.held, chosen.targets.at(index)));
  add_recovery(design, baseline, true, plan);
  keep_idle_time(plan);
  if (step.held)
    plan.assumption = "An automatic commit of group " + chosen.targets.at(index).work->owner +
                      " comes while a record is processed. One record takes longer in that run, so that they overlap.";
  return plan;
}

}  // namespace kafkasim::sim
