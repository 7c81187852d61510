#include "sim/record/recorder/initial_notes.hpp"

#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {
namespace {

core::ClientMetadata::Leader leader_known_to(const Host& host, TopicPartition tp) {
  if (host.producer() != nullptr) return host.producer()->believed_leader(tp);
  if (host.consumer() != nullptr) return host.consumer()->metadata().leader(tp);
  if (host.share_consumer() != nullptr) return host.share_consumer()->metadata().leader(tp);
  return {};
}

void note_initial_partitions(const World& world, const ConsumerDriver& driver, EventObserver& observer) {
  const core::Consumer* consumer = world.hosts[driver.host].consumer();
  if (consumer == nullptr) return;
  const GroupHistory& group = *world.history.group(world.scenario().consumers[driver.group].name);
  if (group.owned.contains(driver.host))
    observer.noted(world, driver.host,
                   PartitionsAssigned{consumer->group_metadata().generation, consumer->assignment()});
  OffsetsCommitted commit;
  for (const TopicPartition tp : consumer->assignment()) {
    const bool has_commit = group.committed.contains(tp);
    if (has_commit) commit.offsets.emplace_back(tp, group.committed.at(tp));
    // The logs are empty, so every reset gives the same position.
    const auto reason = has_commit ? PositionSet::Why::committed : PositionSet::Why::reset_latest;
    if (const Offset position = consumer->position(tp); position.known())
      observer.noted(world, driver.host, PositionSet{tp, position, reason});
  }
  if (!commit.offsets.empty()) observer.noted(world, driver.host, std::move(commit));
}

}  // namespace

void note_initial_state(const World& world, EventObserver& observer) {
  if (!world.scenario().starts_warm) return;
  const View view{world};
  for (const Host& host : world.hosts) {
    if (host.role != Role::producer && host.role != Role::consumer) continue;
    for (const auto& [tp, registration] : view.metadata().partitions)
      if (const auto leader = leader_known_to(host, tp); leader.id.known())
        observer.noted(world, host.index, LeaderLearned{tp, leader.id, leader.epoch});
    if (const core::Producer* producer = host.producer(); producer != nullptr && producer->producer_id().known())
      observer.noted(world, host.index, ProducerIdentity{producer->producer_id(), producer->producer_epoch()});
  }
  for (const ConsumerDriver& driver : world.consumers) note_initial_partitions(world, driver, observer);
}

}  // namespace kafkasim::sim
