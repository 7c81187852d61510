#include "sim/present/page_data/diagram/rebalance_text.hpp"

#include <algorithm>
#include <ranges>
#include <set>
#include <string>
#include <utility>

#include "sim/record/facts/facts.hpp"
#include "sim/record/result/result.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim::page {
namespace {

// The members receive their assignments and call their listeners shortly after the coordinator completes a rebalance.
constexpr Duration kAssignmentDelay = 500ms;

bool is_eager(const RebalanceFact& rebalance) { return !rebalance.cooperative && !rebalance.consumer_protocol; }

// Whether the rebalance assigned the partition during this pause.
bool is_assigned_by(const RebalanceFigures& rebalance, const ListedPause& pause) {
  for (const PauseFigures& takeover : rebalance.anatomy)
    if (!takeover.member.empty() && takeover.partition == pause.partition && pause.span.begin <= takeover.span.begin &&
        takeover.span.begin < pause.span.end)
      return true;
  return false;
}

// The partitions that the rebalance assigns and whose pause begins at `from` or later, and the lengths of these pauses.
Message describe_pauses(std::string_view id, const GroupFigures& group, std::size_t rebalance, Instant from) {
  std::set<std::string> partitions;
  std::vector<std::string> earlier;
  Duration shortest = Duration::max(), longest{};
  for (const ListedPause& pause : group.pauses) {
    if (!is_assigned_by(group.rebalances[rebalance], pause)) continue;
    if (pause.span.begin < from) {
      earlier.push_back(pause.partition);
      continue;
    }
    partitions.insert(pause.partition);
    shortest = std::min(shortest, pause.span.end - pause.span.begin);
    longest = std::max(longest, pause.span.end - pause.span.begin);
  }
  if (partitions.empty()) return {};
  Message message{id, {{"partitions", std::vector<std::string>{std::from_range, partitions}}, {"time", longest}}};
  if (shortest < longest / 10 * 9) message.set({"shortest", shortest});
  return message.set({"earlier", earlier});
}

// The partitions that move, and all others that pause meanwhile, as in a listener of their owner.
Message describe_moves(const GroupFigures& group, std::size_t rebalance) {
  Span period = group.rebalances[rebalance].span;
  std::set<std::string> moved, others;
  for (const ListedPause& pause : group.pauses)
    if (is_assigned_by(group.rebalances[rebalance], pause)) {
      moved.insert(pause.partition);
      period = {std::min(period.begin, pause.span.begin), std::max(period.end, pause.span.end)};
    }
  Duration longest{};
  for (const ListedPause& pause : group.pauses)
    if (!moved.contains(pause.partition) && pause.span.begin - kAssignmentDelay < period.end &&
        period.begin < pause.span.end) {
      others.insert(pause.partition);
      longest = std::max(longest, pause.span.end - pause.span.begin);
    }
  Message message =
      describe_pauses(others.empty() ? "diagram.paused.moved" : "diagram.paused.also", group, rebalance, kStart);
  if (!message || others.empty()) return message;
  return message.set({"others", std::vector<std::string>{std::from_range, others}}).set({"longest", longest});
}

std::vector<std::string> new_owners(const RebalanceFigures& rebalance) {
  std::set<std::string> owners;
  for (const PauseFigures& pause : rebalance.anatomy)
    if (!pause.member.empty()) owners.insert(say("state.consumer", {{"name", pause.member}}));
  return {std::from_range, owners};
}

Message pauses_of_rebalance(const StepSources& run, std::size_t group, std::size_t number) {
  const std::vector<RebalanceFact>& facts = run.facts.groups[group].rebalances;
  const RebalanceFact& fact = facts[number];
  const GroupFigures* figures = find_figures(run.result.groups, run.view.scenario().consumers[group].name);
  if (figures == nullptr || fact.was_empty || fact.members == 0) return {};
  const std::vector<RebalanceFigures>& rebalances = figures->rebalances;
  std::size_t i = 0;
  while (i < rebalances.size() && rebalances[i].span.begin != fact.begin.at) ++i;
  if (i == rebalances.size()) return {};
  // An earlier pause is that of a member that has failed or left, and no effect of the protocol.
  if (is_eager(fact)) return describe_pauses("diagram.paused.eager", *figures, i, fact.begin.at);
  if (Message moved = describe_moves(*figures, i)) return moved.set({"owners", new_owners(rebalances[i])});
  const DecisionId reason = number + 1 < facts.size() ? facts[number + 1].member_reason : DecisionId{};
  const bool has_second_round = reason && i + 1 < rebalances.size() &&
                                run.facts.decisions[*reason].decided.decision == Decision::rejoin_after_revoking;
  return has_second_round ? describe_pauses("diagram.paused.first-round", *figures, i + 1, fact.end.at) : Message{};
}

// The rebalance of the group at that time, or null. Its protocol is known when it ends.
const RebalanceFact* rebalance_at(const StepSources& run, std::size_t group, Instant at) {
  for (const RebalanceFact& rebalance : run.facts.groups[group].rebalances)
    if (!rebalance.was_empty && rebalance.members > 0 && rebalance.end.known() && rebalance.begin.at <= at &&
        at < rebalance.end.at)
      return &rebalance;
  return nullptr;
}

std::vector<ListedPause> pauses_at(const StepSources& run, std::size_t group, Instant at) {
  std::vector<ListedPause> pauses;
  if (const GroupFigures* figures = find_figures(run.result.groups, run.view.scenario().consumers[group].name))
    for (const ListedPause& pause : figures->pauses)
      if (pause.span.begin <= at && at < pause.span.end) pauses.push_back(pause);
  return pauses;
}

Duration longest_pause_at(const StepSources& run, std::size_t group, Instant at) {
  Duration longest{};
  for (const ListedPause& pause : pauses_at(run, group, at))
    longest = std::max(longest, pause.span.end - pause.span.begin);
  return longest;
}

std::set<std::string> paused_at(const StepSources& run, std::size_t group, Instant at, Duration shortest = {}) {
  std::set<std::string> paused;
  for (const ListedPause& pause : pauses_at(run, group, at))
    if (pause.span.end - pause.span.begin >= shortest) paused.insert(pause.partition);
  return paused;
}

}  // namespace

std::vector<Message> rebalance_state(const StepSources& run, std::size_t group, const Frame& frame) {
  const std::string& name = frame.groups[group].name;
  std::vector<Message> sentences;
  if (frame.groups[group].application) {
    if (frame.groups[group].state == "rebalancing") sentences.push_back({"diagram.real.rebalance", {{"group", name}}});
    for (const Finding& pause : run.result.findings)
      if (pause.kind == SymptomKind::pause && pause.client == name && pause.from <= frame.at && frame.at < pause.to)
        sentences.push_back({"diagram.paused", {{"partitions", pause.partition_names}}});
    return sentences;
  }
  const std::set<std::string> paused = paused_at(run, group, frame.at);
  std::size_t partitions = 0;
  for (const ReadingFrame& reading : frame.readings) partitions += reading.group == group && !reading.member ? 1 : 0;
  if (const RebalanceFact* rebalance = rebalance_at(run, group, frame.at))
    sentences.push_back({!is_eager(*rebalance)        ? "diagram.rebalance.incremental"
                         : paused.size() < partitions ? "diagram.rebalance.eager-begins"
                                                      : "diagram.rebalance.eager",
                         {{"group", name}}});
  if (paused.size() > 1 && paused.size() == partitions)
    sentences.push_back({"diagram.paused.all", {{"count", partitions}}});
  else if (!paused.empty())
    sentences.push_back({"diagram.paused", {{"partitions", std::vector<std::string>{std::from_range, paused}}}});
  return sentences;
}

std::size_t frame_with_pause(const StepSources& run, const std::vector<Frame>& frames, std::size_t shown,
                             std::size_t first, std::size_t end) {
  for (std::size_t group = 0; group < run.facts.groups.size(); ++group) {
    if (rebalance_at(run, group, frames[shown].at) == nullptr) continue;
    // Beside long pauses, the last milliseconds of a rebalance do not stand for the step.
    const Duration shortest = longest_pause_at(run, group, frames[shown].at) / 10;
    std::size_t most = paused_at(run, group, frames[shown].at, shortest).size();
    for (std::size_t i = end; i-- > first;)
      if (const std::size_t paused = paused_at(run, group, frames[i].at, shortest).size(); paused > most) {
        shown = i;
        most = paused;
      }
    break;
  }
  return shown;
}

StoryLine end_of_pauses(const StepSources& run, const StoryLine& line) {
  const MessageArgument* name =
      line.type() == ClauseType::rebalance_end ? line.events.front().message.find("group") : nullptr;
  const GroupFigures* figures = name == nullptr ? nullptr : find_figures(run.result.groups, name->names.front());
  if (figures == nullptr) return {};
  const Instant assigned = line.at + kAssignmentDelay;
  Instant end = assigned;
  for (Instant before = kNever; std::exchange(before, end) != end;)
    for (const ListedPause& pause : figures->pauses)
      if (pause.span.begin <= end) end = std::max(end, pause.span.end);
  if (end == assigned || end >= run.view.now()) return {};
  for (const RebalanceFigures& later : figures->rebalances)
    if (assigned < later.span.end && later.span.end <= end) return {};  // its own line tells the end
  return {.at = end, .events = story_clauses({"diagram.paused.end", {{"group", name->names.front()}}})};
}

Message rebalance_pauses(const StepSources& run, const StoryLine& line) {
  if (line.type() != ClauseType::rebalance_end) return {};
  const MessageArgument* name = line.events.front().message.find("group");
  for (std::size_t group = 0; group < run.facts.groups.size() && name != nullptr; ++group) {
    if (run.view.scenario().consumers[group].name != name->names.front()) continue;
    const std::vector<RebalanceFact>& rebalances = run.facts.groups[group].rebalances;
    for (std::size_t i = 0; i < rebalances.size(); ++i)
      if (rebalances[i].end.event == line.event) return pauses_of_rebalance(run, group, i);
  }
  return {};
}

Message rebalance_pauses(const StepSources& run, const Problem& problem) {
  if (problem.kind != SymptomKind::pause || problem.parts.empty()) return {};
  const Span pause = problem.parts.front().span;
  for (std::size_t group = 0; group < run.facts.groups.size(); ++group) {
    if (run.view.scenario().consumers[group].name != problem.client) continue;
    const std::vector<RebalanceFact>& rebalances = run.facts.groups[group].rebalances;
    for (std::size_t i = rebalances.size(); i-- > 0;)
      if (rebalances[i].end.known() && rebalances[i].begin.at < pause.end && pause.begin < rebalances[i].end.at)
        return pauses_of_rebalance(run, group, i);
  }
  return {};
}

}  // namespace kafkasim::sim::page
