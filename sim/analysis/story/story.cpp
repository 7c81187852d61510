// Collects and orders the lines of a run, and compares those of variants.
#include "sim/analysis/story/story.hpp"

#include <algorithm>
#include <limits>
#include <tuple>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/analysis/causes/share_groups.hpp"
#include "sim/analysis/story/narration.hpp"
#include "sim/scenario/model/control_verbs.hpp"

namespace kafkasim::sim {
namespace {

// These kinds of line are details. So are the steps of a group's start-up, and the log tails of internal topics.
constexpr std::string_view kMinorLines[] = {"story.condition-met",  "story.disconnect",
                                            "story.caught-up",      "story.caught-up-after-pause",
                                            "story.share.assigned", "story.share.unassigned"};

// A line without an event comes after the events of its time.
auto line_position(const StoryLine& line) {
  return std::tuple{line.at, line.event == 0 ? std::numeric_limits<std::uint64_t>::max() : line.event,
                    line.is_reaction};
}

// "broker 2" comes before "broker 10".
void sort_names(Message& message) {
  const auto rank = [](std::string_view name) {
    return std::tuple{name.substr(0, name.find_last_not_of("0123456789") + 1), name.size(), name};
  };
  const std::vector<MessageArgument> arguments = message.arguments();
  for (MessageArgument argument : arguments) {
    stable_order(argument.names, [&](const std::string& a, const std::string& b) { return rank(a) < rank(b); });
    message.set(std::move(argument));
  }
}

// The line of the event that met the condition of a `wait` gets its id. Without such a line, the `wait` gets its own.
void name_waits(Narration& story) {
  for (const ActionFact& action : story.index.facts.actions) {
    const Entry& entry = story.index.view.scenario().timeline[action.entry];
    if (!verbs::waits_for_condition(entry) || entry.id.empty() || action.ended) continue;
    const auto met = std::find_if(story.lines.begin(), story.lines.end(), [&](const StoryLine& line) {
      if (line.message.id() == "story.member-removed") return false;  // the rebalance in its event gets the id
      return line.entry.empty() && !line.is_reaction && covers_event(line, action.stamp.event);
    });
    if (met == story.lines.end()) {
      story
          .add(action.stamp, StoryKind::action,
               {"story.condition-met", {{"condition", entry.get<verbs::Wait>().condition.text}}})
          .entry = entry.id;
      continue;
    }
    met->entry = entry.id;
  }
}

}  // namespace

StoryLine& Narration::add(Stamp stamp, StoryKind kind, Message message, Message reason) {
  StoryLine& line = lines.emplace_back(StoryLine{stamp.at, kind, std::move(message), std::move(reason)});
  line.minor = std::count(std::begin(kMinorLines), std::end(kMinorLines), line.message.id()) > 0;
  line.event = line.last_event = stamp.event;
  return line;
}

std::uint64_t Narration::event_of(ImpairmentId impairment) const {
  return impairment ? index.facts.impairments[*impairment].begin.event : 0;
}

bool Narration::is_internal(TopicId topic) const { return index.view.names().is_internal(topic); }

MessageArgument present_if(bool condition, MessageArgument argument) {
  if (!condition) argument.type = MessageArgument::Type::absent;
  return argument;
}

MessageArgument until_argument(Instant first, Instant last) { return {"until", last < first + 1s ? kNever : last}; }

MessageArgument by_argument(Instant first, Instant last) { return {"by", last < first + 100ms ? kNever : last}; }

Message first_clause(const Message& message) {
  return message.id() == "clauses" ? message.find("parts")->messages.front() : message;
}

std::vector<Message> merged_clauses(const std::vector<Message>& messages) {
  const Message whole = clauses(messages);
  if (!whole) return {};
  if (whole.id() != "clauses") return {whole};
  std::vector<Message> merged;
  for (const Message& clause : whole.find("parts")->messages)
    if (std::none_of(merged.begin(), merged.end(), [&](Message& earlier) { return earlier.absorb(clause); }))
      merged.push_back(clause);
  for (Message& clause : merged) sort_names(clause);
  return merged;
}

std::vector<StoryLine> narrate(const FactIndex& index, const Result& result, std::vector<StoryLine> finding_lines) {
  Narration story{index, result, {}};
  narrate_timeline(story);
  narrate_brokers(story);
  narrate_controllers(story);
  narrate_partitions(story);
  narrate_quotas_and_versions(story);
  narrate_access_failures(story);
  narrate_operations(story);
  narrate_groups(story);
  narrate_share_groups(story);
  narrate_mirror(story);
  narrate_outside(story);
  narrate_clients(story);
  narrate_applications(story);
  narrate_restores(story);
  for (StoryLine& line : story.lines) {
    name_share_groups(index, line.message);
    name_share_groups(index, line.reason);
  }
  // In one event, a finding comes after the facts that it follows from.
  for (StoryLine& line : finding_lines) story.lines.push_back(std::move(line));
  name_waits(story);
  std::vector<StoryLine> lines = std::move(story.lines);
  stable_order(lines, [](const StoryLine& a, const StoryLine& b) { return line_position(a) < line_position(b); });
  fold_repeats(lines, result.findings);
  if (const std::string& variant = index.view.scenario().variant; !variant.empty())
    for (StoryLine& line : lines) line.variants = {variant};
  return lines;
}

bool covers_event(const StoryLine& line, std::uint64_t event) {
  return event != 0 && (line.event == event || (line.event < event && event <= line.last_event));
}

void merge_variant_stories(std::vector<std::vector<StoryLine>*> stories) {
  constexpr Duration kTolerance = 100ms;  // different settings shift later events slightly
  for (std::size_t first = 0; first + 1 < stories.size(); ++first)
    for (StoryLine& line : *stories[first]) {
      if (line.variants.size() != 1) continue;
      std::vector<StoryLine*> equal;
      for (std::size_t next = first + 1; next < stories.size(); ++next)
        for (StoryLine& other : *stories[next]) {
          if (other.at > line.at + kTolerance) break;
          if (other.at + kTolerance < line.at || other.variants.size() != 1 || other.entry != line.entry ||
              other.repeats != line.repeats || other.message.text() != line.message.text() ||
              other.reason.text() != line.reason.text())
            continue;
          line.variants.push_back(other.variants.front());
          equal.push_back(&other);
          break;
        }
      for (StoryLine* other : equal) other->variants = line.variants;
    }
}

}  // namespace kafkasim::sim
