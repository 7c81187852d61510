#include "tests/chaos/corruptions.hpp"

#include <algorithm>
#include <stdexcept>

#include "sim/record/result/result.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::chaos {
namespace {

sim::Finding& first_loss(sim::Result& result) {
  for (sim::Finding& finding : result.findings)
    if (finding.kind == sim::SymptomKind::lost) return finding;
  throw std::logic_error{"this corruption needs a scenario that loses records"};
}

void add_second_leader(sim::World& world) {
  for (const sim::Host& host : world.hosts)
    world.invariants.note(world, host.index, BecameLeader{TopicPartition{TopicId{0}, 0}, LeaderEpoch{0}, Offset{0}});
}

void add_false_clause(sim::Result& result) {
  first_loss(result).explanation.steps.push_back(
      {"impairment.crashed", {{"host", "broker 3"}, {"at", kStart}, {"time", Duration{}}}});
}

void reverse_history(sim::Result& result) {
  std::vector<sim::FindingStep>& steps = first_loss(result).explanation.steps;
  std::ranges::reverse(steps);
}

void lengthen_reasons(sim::Result& result) {
  for (sim::StoryLine& line : result.story) line.reasons.assign(3, line.events.front());
}

// `why` looks for this kind only in Result::controller_outages.
void add_story_problem(sim::Result& result) {
  result.story.front().findings.push_back(result.findings.size());
  result.story.front().reasons.clear();  // a line with a finding has no cause of its own
  result.findings.push_back(first_loss(result));
  result.findings.back().kind = sim::SymptomKind::controller;
}

void enlarge_worst_problem(sim::Result& result) {
  sim::Problem& problem = result.problems.at(0);
  ++problem.unexplained;
  problem.statement.set({"count", ++problem.total});
}

void hide_story_lines(sim::Result& result, sim::StoryKind kind) {
  for (sim::StoryLine& line : result.story) line.minor = line.minor || line.kind == kind;
}

void remove_causes(sim::Result& result) {
  for (sim::Finding& finding : result.findings) finding.explanation.cause = sim::Cause::unknown;
}

void blame_last_entry(sim::Result& result) { first_loss(result).entries.insert(result.timeline.size() - 1); }

sim::GroupHistory& first_group(sim::World& world) {
  return const_cast<sim::GroupHistory&>(world.history.group(GroupId{0}));
}

void move_start_to_the_end(sim::World& world) {
  sim::GroupHistory& group = first_group(world);
  for (auto& [tp, began] : group.began) {
    began = world.history.partition(tp).log_end;
    group.began_after[tp] = world.history.partition(tp).appends;
    if (group.partitions.contains(tp)) group.partitions.at(tp).handed_out = {};
  }
}

void count_redeliveries_by_offset(sim::World& world) {
  sim::GroupHistory& group = first_group(world);
  group.redelivered = 0;
  for (const auto& [tp, part] : group.partitions) group.redelivered += part.delivered - part.handed_out.size();
}

void forget_dropped_records(sim::World& world) {
  for (auto& [tp, part] : first_group(world).partitions) part.records.given_up = part.records.delivered;
}

template <sim::RecordLatency sim::GroupHistory::*to, sim::RecordLatency sim::GroupHistory::*from>
void confuse_latencies(sim::World& world) {
  if (world.phase == sim::Phase::over) first_group(world).*to = first_group(world).*from;
}

// A leader then withholds records from its followers before it crashes.
void delay_replication_before_crash(sim::Scenario& scenario) {
  scenario.cluster.host.delays_before_crash = true;
  scenario.cluster.host.replication_delay = {100ms, 100ms};
}

constexpr Corruption kCorruptions[] = {
    {.name = "none"},
    {.name = "early-effect", .faulted = delay_replication_before_crash},
    {.name = "second-leader", .world = add_second_leader},
    {.name = "stale-lag-cache", .world = [](sim::World& world) { world.lag_cache.changed.clear(); }},
    {.name = "start-at-the-end", .world = move_start_to_the_end},
    {.name = "redelivered-by-offset", .world = count_redeliveries_by_offset},
    {.name = "no-dropped-records", .world = forget_dropped_records},
    {.name = "no-repeated-work", .world = [](sim::World& world) { first_group(world).work.clear(); }},
    {.name = "forgotten-keys", .world = [](sim::World& world) { first_group(world).key_order = {}; }},
    {.name = "delivered-when-processed",
     .world = confuse_latencies<&sim::GroupHistory::first_delivery, &sim::GroupHistory::time_to_processed>},
    {.name = "processed-when-delivered",
     .world = confuse_latencies<&sim::GroupHistory::time_to_processed, &sim::GroupHistory::first_delivery>},
    {.name = "other-events", .result = [](sim::Result& result) { result.events_fingerprint += "0"; }},
    {.name = "extra-send", .result = [](sim::Result& result) { result.total.set("sent", result.total["sent"] + 1); }},
    {.name = "analysis-throws", .findings = [](sim::Result&) { throw std::logic_error{"a planted exception"}; }},
    {.name = "false-clause", .findings = add_false_clause},
    {.name = "reversed-history", .findings = reverse_history},
    {.name = "event-after-the-end",
     .result = [](sim::Result& result) { first_loss(result).explanation.evidence.insert(result.events + 1); }},
    {.name = "extra-loss", .result = [](sim::Result& result) { ++first_loss(result).amount; }},
    {.name = "larger-problem", .result = enlarge_worst_problem},
    {.name = "extra-remainder", .result = [](sim::Result& result) { ++result.problems.at(0).unexplained; }},
    {.name = "harm-without-entry",
     .result = [](sim::Result& result) { result.problems.at(0).figure = sim::Figure::none; }},
    {.name = "cause-after-the-end",
     .result = [](sim::Result& result) { result.problems.at(0).parts.at(0).causes.at(0).span.end = kNever; }},
    {.name = "three-clauses", .result = lengthen_reasons},
    {.name = "problem-only-in-story", .result = add_story_problem},
    {.name = "story-without-findings",
     .result =
         [](sim::Result& result) {
           for (sim::StoryLine& line : result.story) line.findings.clear();
         }},
    {.name = "hidden-elections",
     .result = [](sim::Result& result) { hide_story_lines(result, sim::StoryKind::election); }},
    {.name = "hidden-rebalances",
     .result = [](sim::Result& result) { hide_story_lines(result, sim::StoryKind::group); }},
    {.name = "no-causes", .result = remove_causes},
    {.name = "blames-last-entry", .result = blame_last_entry},
    {.name = "blames-harmless-fault", .disturbed = blame_last_entry},
    {.name = "harmless-fault-adds", .disturbed = add_story_problem},
    {.name = "harmless-fault-removes", .disturbed = [](sim::Result& result) { result.findings.clear(); }},
};

const Corruption* selected_corruption = kCorruptions;

}  // namespace

bool select_corruption(std::string_view name) {
  for (const Corruption& row : kCorruptions)
    if (row.name == name) selected_corruption = &row;
  return selected_corruption->name == name;
}

const Corruption& corruption() { return *selected_corruption; }

}  // namespace kafkasim::chaos
