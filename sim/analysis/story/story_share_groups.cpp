// Lines about the members of share groups, and about records that changed state without causing a finding.
#include <algorithm>
#include <map>

#include "sim/analysis/causes/share_groups.hpp"
#include "sim/analysis/story/narration.hpp"

namespace kafkasim::sim {
namespace {

struct StampedChange {
  Stamp stamp;
  const ShareGroupChanged* change = nullptr;
  bool has_other_id = false;  // the consumer has joined again and stays a member
};

// The history dates the state of a warm start before the first event.
bool is_initial_state(const NoteSource& source) { return source.event == 0; }

void narrate_share_membership(Narration& story, const GroupSpec& group, const ShareGroupHistory& history) {
  using Reason = ShareGroupChanged::Reason;
  std::vector<StampedChange> changes;
  std::map<std::string, int> member_ids;  // by consumer
  for (const auto& [source, change] : history.assignments)
    if (is_initial_state(source)) member_ids[story.index.host_fact(source.host).name] = 1;
  for (const auto& [source, change] : history.changes) {
    if (is_initial_state(source)) continue;
    if (change.reason == Reason::joined || change.reason == Reason::left || change.reason == Reason::session_expired) {
      const int ids = member_ids[change.member] += change.reason == Reason::joined ? 1 : -1;
      changes.push_back({{source.at, source.event}, &change, change.reason == Reason::session_expired && ids > 0});
    }
  }
  const Duration session = group.prototype.share_group.session_timeout.value_or(
      story.index.view.scenario().cluster.config.share.session_timeout);
  const auto same_reason = [](const StampedChange& a, const StampedChange& b) {
    return a.change->reason == b.change->reason && a.has_other_id == b.has_other_id;
  };
  for (Bursts bursts{changes, 3s, same_reason}; bursts.next();) {
    const std::vector<StampedChange>& burst = bursts.current();
    std::vector<std::string> members;
    for (const StampedChange& stamped : burst) {
      std::string name = "consumer " + stamped.change->member;
      if (!std::ranges::contains(members, name)) members.push_back(std::move(name));
    }
    const Reason reason = burst.front().change->reason;
    const bool expired = reason == Reason::session_expired;
    const std::string_view id = burst.front().has_other_id ? "story.share.old-id-expired"
                                : expired                  ? "story.share.expired"
                                : reason == Reason::left   ? "story.share.left"
                                                           : "story.share.joined";
    StoryLine& line =
        story.add(burst.front().stamp, StoryKind::group, {}, {id, {{"group", group.name}, {"members", members}}},
                  expired ? Message{"story.share.session-expired", {{"time", session}}} : Message{});
    line.last_event = burst.back().stamp.event;
    line.minor = reason == Reason::joined && !history.partitions.empty();  // the line of the start-up follows
    for (const auto& [tp, partition] : history.partitions)
      if (partition.started.at < burst.back().stamp.at) line.minor = false;
  }
}

void narrate_share_assignments(Narration& story, const ShareGroupHistory& history) {
  std::map<HostIndex, std::vector<TopicPartition>> previous;
  for (const auto& [source, change] : history.assignments) {
    const Stamp stamp{source.at, source.event};
    const MessageArgument member{"member", story.index.name(source.host)};
    const bool changed = std::exchange(previous[source.host], change.partitions) != change.partitions;
    if (is_initial_state(source)) continue;
    if (change.reason == ShareAssignmentChanged::Reason::poll_interval_exceeded)
      story.add(stamp, StoryKind::group, {source.host},
                {"story.share.poll-interval", {member, {"group", history.name}}}, {"story.share.poll-interval-reason"});
    else if (changed && change.reason == ShareAssignmentChanged::Reason::assigned)
      story
          .add(stamp, StoryKind::group, {source.host},
               {change.partitions.empty() ? "story.share.unassigned" : "story.share.assigned",
                {member, {"partitions", story.index.names(change.partitions)}}})
          .minor = true;
  }
}

void narrate_share_start(Narration& story, const ShareGroupHistory& history) {
  Stamp first;
  for (const auto& [tp, partition] : history.partitions) {
    if (is_initial_state(partition.started)) return;
    first = std::min(first, Stamp{partition.started.at, partition.started.event});
  }
  std::vector<TopicPartition> partitions;
  for (const auto& [tp, partition] : history.partitions)
    if (partition.started.at < first.at + 1s) partitions.push_back(tp);
  if (partitions.empty() || history.changes.empty()) return;
  const auto joined = std::ranges::find_if(
      history.changes, [](const auto& dated) { return dated.note.reason == ShareGroupChanged::Reason::joined; });
  StoryLine& line =
      story.add(first, StoryKind::group, {},
                {"story.share.started", {{"group", history.name}, {"partitions", story.index.names(partitions)}}});
  if (joined != history.changes.end())
    line.reasons = story_clauses({"story.share.initialized", {{"at", joined->source.at}}}, ClauseType::detail);
}

void narrate_share_incidents(Narration& story, const GroupSpec& group, const ShareGroupHistory& history) {
  const GroupHistory& deliveries = *story.index.view.history().group(group.name);
  for (const auto& [tp, partition] : history.partitions)
    for (const ShareIncident& incident : partition.incidents) {
      const bool has_finding = incident.archived && (!incident.cause || archived_unprocessed(deliveries, tp, partition,
                                                                                             incident.offsets) > 0);
      if (has_finding || incident.offsets.empty()) continue;
      story
          .add({incident.first.at, incident.first.event}, StoryKind::group, {},
               {incident.archived ? "story.share.archived" : "story.share.available",
                {{"group", group.name},
                 {"partition", story.index.name(tp)},
                 {"count", incident.offsets.size()},
                 until_argument(incident.first.at, incident.last)}})
          .reasons = step_clauses(explain_incident(story.index, group, tp, incident).steps);
    }
}

}  // namespace

void narrate_share_groups(Narration& story) {
  for (const GroupSpec& group : story.index.view.scenario().consumers) {
    const ShareGroupHistory* history = story.index.view.share_history(group.name);
    if (history == nullptr) continue;
    narrate_share_membership(story, group, *history);
    narrate_share_assignments(story, *history);
    narrate_share_start(story, *history);
    narrate_share_incidents(story, group, *history);
  }
}

}  // namespace kafkasim::sim
