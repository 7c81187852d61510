// The templates of share groups: their waits, findings, key events and rows of the summary.
#include "sim/common/text/catalogue.hpp"

namespace kafkasim::sim {

// NOLINTNEXTLINE(readability-function-size): the function is a table
std::span<const Template> share_templates() {
  static constexpr Template kTemplates[] = {
      {"wait.share_joining",
       "share group {group} had not assigned {partition} to a running member yet (heartbeat interval: {time})"},
      {"wait.share_session",
       "{partition} was assigned to {host}, whose session had not expired (share.session.timeout.ms = {time})"},
      {"wait.share_state", "share group {group} could not store its state in {partition}"},
      {"wait.share_lock",
       "{host} held the acquisition lock on the oldest record (share.record.lock.duration.ms = {time})"},
      {"wait.share_lock_limit",
       "{partition} had reached the limit on records in flight (share.partition.max.record.locks = {limit})"},
      {"wait.share_held_batch",
       "{host} held several records while other members were idle (max.poll.records = {limit})"},
      {"wait.share_commit", "{host} waited in commitSync()"},
      {"finding.share.redelivered",
       "share group {group} receives {count:record} of {partitions#partition} again[, {part} of them already "
       "processed][, until {until}]"},
      {"finding.share.archived",
       "share group {group} archives {count:record} of {partitions#partition} that it has not processed[, until "
       "{until}]"},
      {"finding.share.lag", "share group {group} has {count:record} that {count?is|are} not acknowledged at {at}"},
      {"reason.share.lock_expired",
       "the acquisition lock of {member} expired (share.record.lock.duration.ms = {lock})"},
      {"reason.share.released", "{member} released the {single?record|records}"},
      {"reason.share.rejected", "{member} rejected the {single?record|records}"},
      {"reason.share.session_closed",
       "{member} closed its share session before it acknowledged the {single?record|records}"},
      {"reason.share.connection_closed",
       "the connection between {member} and {broker} closed before the {single?record was|records were} acknowledged"},
      {"reason.share.new-leader",
       "{broker} took over the partition and loaded its stored state at {at}, which has no acquisitions"},
      {"reason.share.state-lost",
       "{broker} found no stored start offset at {at} and applied share.auto.offset.reset again"},
      {"reason.share.delivery-limit", "the delivery count reached the limit (share.delivery.count.limit = {limit})"},
      {"reason.share.processing-failed", "the application failed to process the {single?record|records}"},
      {"reason.share.accepted-first", "{member} had accepted the records before processing them"},
      {"reason.share.reset", "the group had no start offset, and share.auto.offset.reset is {policy}"},
      {"reason.share.deleted", "the log start offset passed the records before the group acquired them"},
      {"reason.share.parallel", "{members} members of the share group received records"},
      {"reason.share.redelivery-order", "records were redelivered after later ones"},
      {"reason.share.rates", "the group completed about {consumed}, and its partitions received {written}"},
      {"story.share.joined", "{members#consumer} {members?joins|join} share group {group}"},
      {"story.share.left", "{members#consumer} {members?leaves|leave} share group {group}"},
      {"story.share.expired", "the coordinator removes {members#consumer} from share group {group}"},
      {"story.share.session-expired", "the session expired (share.session.timeout.ms = {time})"},
      {"story.share.assigned", "{member} is assigned {partitions#partition}"},
      {"story.share.unassigned", "{member} has no partitions"},
      {"story.share.poll-interval", "{member} leaves share group {group} until its next poll()"},
      {"story.share.poll-interval-reason", "it did not call poll() within max.poll.interval.ms"},
      {"story.share.started", "share group {group} starts consuming {partitions#partition}"},
      {"story.share.initialized",
       "the first member joined at {at}, and partitions are assigned only after their state is initialized"},
      {"story.share.available",
       "{count:record} of {partition} {count?is|are} available to share group {group} again[, until {until}]"},
      {"story.share.archived",
       "share group {group} archives {count:record} of {partition} that it has processed[, until {until}]"},
      {"story.acknowledge", "{hosts} {does} with {type}[ for {partitions}][ for {offsets}]"},
      {"summary.subject.share-group", "share group {name}"},
      {"summary.row.acquired", "acquired"},
      {"summary.note.acquired", "locked at the end of the run"},
      {"summary.row.archived", "archived"},
      {"summary.note.archived", "rejected, or at the delivery count limit"},
      {"summary.note.no-start-offset", "undefined without a start offset"},
      {"summary.pending.share.not-joined", "consumer {consumer} has not joined its share group"},
      {"summary.pending.share.acknowledgements", "consumer {consumer} has acknowledgements in flight"},
      {"summary.pending.share.backlog", "share group {group} has not acknowledged all records of {partition}"},
      {"explore.share-group",
       "explore cannot crash the share group '{worker}'; use sweep with the time of a crash instead"},
  };
  return kTemplates;
}

}  // namespace kafkasim::sim
