// The wording of reassignments, of added and removed brokers, and of deleted and automatically created topics.
#include "sim/common/text/catalogue.hpp"

namespace kafkasim::sim {

// NOLINTNEXTLINE(readability-function-size): the function is a table
std::span<const Template> operation_templates() {
  static constexpr Template kTemplates[] = {
      {"decision.topic_created_automatically", "{topic} was created automatically at {at}"},
      {"decision.topic_deleted", "{topic} was deleted at {at}"},
      {"decision.broker_unregistered", "an admin client unregistered {subject}"},
      {"decision.deleted_topic_offsets_removed", "the coordinator removed the committed offsets of the deleted topic"},
      {"decision.leader_throttled",
       "{host} throttled the fetches of {subject} (leader.replication.throttled.rate = {size}/s)"},
      {"decision.follower_throttled",
       "{subject} throttled its fetches (follower.replication.throttled.rate = {size}/s)"},
      {"finding.reassignment-long",
       "the reassignment of {partitions#partition} takes {partitions?|up to }{time}{partitions?| for each}"},
      {"finding.reassignment-incomplete",
       "the reassignment of {partitions#partition} is still in progress after {partitions?|up to }{time}"},
      {"finding.reassignment-abandoned",
       "the reassignment of {partitions#partition} ends after {partitions?|up to }{time} without completing"},
      {"total.reassignment", "the longest reassignment of {of} takes {amount}"},
      {"reason.new-replica-behind", "a new replica could not catch up"},
      {"reason.in-sync-traffic", "in-sync replicas used up to {rate}/s, which counts against the throttle"},
      {"reason.copies-the-log", "the new replicas had to copy the whole log"},
      {"reason.fewer-partitions", "the new topic with that name has fewer partitions"},
      {"cost.faster-copy", "the copying takes more of the network and the disks from the clients"},
      {"cost.no-deletion", "no topic can be deleted"},
      {"state.condition.not-added", "not added yet"},
      {"state.condition.removed", "removed from the cluster"},
      {"state.topic.deleted", "deleted"},
      {"state.replica.obsolete", "still has a log of the deleted topic"},
      {"position.new-topic", "a new topic with the same name began at offset 0"},
      {"position.of-deleted-topic", "the consumer had kept its position in the deleted topic"},
      {"rule.reassignment-copies-the-log",
       "a reassignment completes when every new replica has copied the log and joined the ISR"},
      {"reason.no-batch-to-fetch",
       "compaction had removed the leader's last batches, so the new replica did not reach the log end offset"},
      {"rule.last-batch-compacted",
       "a follower takes its log end offset from the batches that it fetches. Before Kafka 4.0, the log cleaner could "
       "remove the last batch of a log (KAFKA-17076). The follower then waits for the next record"},
      {"rule.reassignment-throttled",
       "a throttled replica copies the log at the throttle rate minus the throttled traffic of in-sync replicas, and "
       "it must "
       "also keep up with new records"},
      {"rule.throttle-below-traffic",
       "in-sync replicas are never throttled, but their traffic counts against the throttle, so a throttle below that "
       "traffic leaves nothing for a new replica"},
      {"rule.new-replica-unavailable",
       "a reassignment has no timeout: it waits until every new replica is in the ISR, or until it is cancelled"},
      {"rule.topic-deleted",
       "deleting a topic removes its partitions with all their records, whether or not consumers have read them, and "
       "requests for these partitions then fail"},
      {"rule.topic-recreated",
       "a topic that is created again begins at offset 0 without committed offsets, but a running consumer can keep "
       "its old position"},
      {"story.admin.delete-topic", "an admin client {succeeded?deletes|tries to delete} topic {topic}"},
      {"story.admin.remove-broker", "an admin client {succeeded?removes|tries to remove} {hosts} from the cluster"},
      {"story.admin.set-throttle",
       "an admin client {succeeded?sets|tries to set} the replication throttle to {rate}/s"},
      {"story.admin.remove-throttle",
       "an admin client {succeeded?removes|tries to remove} the replication throttle of {partitions}"},
      {"story.new-broker-empty", "{broker} has no replicas"},
      {"story.no-automatic-move", "Kafka does not move existing partitions to a new broker"},
      {"story.new-broker-follows", "{broker} has {count:replica} at the end, but leads no partition"},
      {"story.unregistered", "the controller unregisters {broker}"},
      {"story.unregistered-with-replicas",
       "the controller unregisters {broker}, which is still a replica of {partitions#partition}[ in {topics#topic}]"},
      {"story.no-replacement", "Kafka does not replace these replicas until they are reassigned"},
      {"story.topic-created-automatically",
       "topic {topic} is created automatically with {partitions:partition} and a replication factor of {replicas}"},
      {"story.metadata-request-creates", "a client asked for its metadata (auto.create.topics.enable = true)"},
      {"story.deleted-topic-offsets",
       "the coordinator removes the committed offsets of group {group} for topic {topic}"},
      {"story.position-of-deleted-topic",
       "{member} resumes {partition} at offset {offset}, which was its position in the deleted topic"},
      {"story.commit-to-new-topic", "a commit stored that position for the new topic with the same name"},
      {"story.new-broker-running", "{host} is running"},
      {"finding.topic-deleted", "{count:record} from {client}[ in {partitions#partition}] {count?is|are} deleted"},
      {"reason.new-replica-at-invalid-batch", "a new replica could not fetch past an invalid batch of its leader"},
      {"reason.recently-caught-up",
       "the high watermark of {partition} waited for {broker}, which was outside the ISR but had been caught up within "
       "replica.lag.time.max.ms"},
      {"reason.offline-not-reported",
       "the controller did not know that the replica of {partition} on {broker} was offline"},
      {"reason.not-reassigned", "partition {partition} had not been reassigned before the removal"},
      {"story.throttled-replica", "{broker} is throttled while it catches up on {partitions#partition}"},
      {"story.throttle-remains", "a throttle applies until it is removed, also without a reassignment"},
      {"story.replicas-unregistered-brokers", "{brokers#broker} {brokers?was|were} not registered"},
      {"reason.old-replica-needed", "the reassignment needed an existing replica that was unavailable"},
      {"summary.pending.partition.moving", "the reassignment of {partition} is not complete"},
      {"journey.topic-deleted", "it is deleted with topic {topic}"},
      {"story.deleted-unread", "the deleted topic had {count:record} that group {group} had not received"},
  };
  return kTemplates;
}

}  // namespace kafkasim::sim
