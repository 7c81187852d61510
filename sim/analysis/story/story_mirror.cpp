// The key events of the second cluster.
#include "sim/analysis/story/narration.hpp"
#include "sim/run/world/mirror_state.hpp"

namespace kafkasim::sim {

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
    story.add({client.first_success, 0}, StoryKind::action, 86, line);
  }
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
    story.add({first, 0}, StoryKind::bad, 88, {"story.mirror.duplicates", {{"count", duplicates}}},
              {"failover.saved-position", {{"interval", story.index.view.scenario().mirror->flush_interval}}});
}

}  // namespace kafkasim::sim
