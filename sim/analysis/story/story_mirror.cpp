// The key events of the second cluster.
#include <algorithm>

#include "sim/analysis/story/narration.hpp"
#include "sim/run/world/mirror_state.hpp"

namespace kafkasim::sim {
namespace {

bool consumes_partition(const GroupSpec& group, const std::string& topic, std::int32_t partition) {
  return std::ranges::contains(group.topics, topic) ||
         std::ranges::any_of(group.assign, [&](const AssignedPartition& assigned) {
           return assigned.topic == topic && (assigned.partition < 0 || assigned.partition == partition);
         });
}

// The metrics of a group that has not failed over describe the first cluster, so they do not show these records.
void narrate_remaining_group(Narration& story, const MirrorState& state, const GroupSpec& group) {
  Instant first = kNever;
  std::int64_t records = 0;
  for (const auto& [tp, partition] : state.partitions) {
    if (partition.local.runs.empty() ||
        !consumes_partition(group, story.index.view.names().topic(tp.topic), tp.partition))
      continue;
    first = std::min(first, partition.local.runs.front().written);
    records += partition.local.end();
  }
  if (records > 0)
    story.add({first, 0}, StoryKind::bad, {},
              {"story.failover.group-remains", {{"group", group.name}, {"records", records}}},
              {"story.failover.one-direction"});
}

}  // namespace

void narrate_mirror(Narration& story) {
  const MirrorState* state = story.index.view.mirror();
  if (state == nullptr) return;
  for (const auto& [name, client] : state->moved) {
    if (client.first_success == kNever) continue;
    const bool group = !client.partitions.empty();
    Message line{group ? "story.failover.group-starts" : "story.failover.producer-starts", {{"name", name}}};
    if (client.last_success < client.at)  // otherwise it had no success in the first cluster
      line = {group ? "story.failover.group" : "story.failover.producer",
              {{"name", name}, {"span", client.first_success - client.last_success}}};
    story.add({client.first_success, 0}, StoryKind::action, {}, line);
  }
  for (const GroupSpec& group : story.index.view.scenario().consumers)
    if (state->find_moved(group.name) == nullptr) narrate_remaining_group(story, *state, group);
  // After a failover, the duplicates are findings.
  Instant first = kNever;
  std::int64_t duplicates = 0;
  for (const auto& [tp, partition] : state->partitions)
    for (const TargetRun& run : partition.remote.runs)
      if (run.duplicate && !partition.failed_over) {
        first = std::min(first, run.written);
        duplicates += run.count;
      }
  if (duplicates > 0)
    story.add({first, 0}, StoryKind::bad, {}, {"story.mirror.duplicates", {{"count", duplicates}}},
              {"failover.saved-position", {{"interval", story.index.view.scenario().mirror->flush_interval}}});
}

}  // namespace kafkasim::sim
