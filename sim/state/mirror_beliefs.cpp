#include "sim/state/mirror_beliefs.hpp"

#include "sim/run/check/failover.hpp"
#include "sim/run/world/mirror_state.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {
namespace {

// Empty if the group has neither a position nor a checkpoint in the partition.
Message second_cluster_offsets(const MirrorState& state, const std::string& group, TopicPartition tp) {
  if (const MovedClient* client = state.find_moved(group); client != nullptr && client->partitions.contains(tp)) {
    if (client->resumed == kNever) return {"state.mirror.joining"};
    const ResumedPartition& resumed = client->partitions.at(tp);
    return {"state.mirror.position", {{"remote", resumed.remote_next}, {"local", resumed.local_next}}};
  }
  const auto found = state.checkpoints.find({group, tp});
  if (found == state.checkpoints.end()) return {};
  const MirrorCheckpoint& checkpoint = found->second;
  return {"state.mirror.checkpoint",
          {{"at", checkpoint.at}, {"source", checkpoint.offsets.source}, {"target", checkpoint.offsets.target}}};
}

}  // namespace

void add_mirror_beliefs(const View& view, std::vector<PartitionBeliefs>& beliefs) {
  const MirrorState* state = view.mirror();
  if (state == nullptr) return;
  for (const auto& [tp, partition] : state->partitions) {
    PartitionBeliefs& section = beliefs.emplace_back();
    section.partition = Message{"state.mirror.title", {{"partition", view.names().name(tp)}}}.text();
    section.truth = {
        "state.mirror.logs",
        {{"remote", partition.remote.end()}, {"local", partition.local.end()}, {"lag", mirror_lag(view, tp)}}};
    section.beliefs.push_back(
        {std::string{kMirrorName},
         {"state.process", {{"name", kMirrorName}}},
         {"state.mirror.process", {{"position", partition.position}, {"saved", partition.saved}}}});
    for (const std::string& group : view.names().groups)
      if (const Message offsets = second_cluster_offsets(*state, group, tp))
        section.beliefs.push_back({group, {"state.mirror.group", {{"name", group}}}, offsets});
  }
}

}  // namespace kafkasim::sim
