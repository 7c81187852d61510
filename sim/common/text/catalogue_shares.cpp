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
       "{host} held several records while other members were idle (a member acquires whole batches until it has "
       "max.poll.records = {limit})"},
      {"wait.share_commit", "{host} waited in commitSync()"},
      {"finding.share.redelivered",
       "share group {group} gets {count} {count?redelivery|redeliveries} from {partitions#partition}[, including "
       "{part:record} that it had already processed][, until {until}]"},
      {"finding.share.archived",
       "share group {group} archives {count:record} of {partitions#partition} that it has not processed[, until "
       "{until}]"},
      {"finding.share.lag", "share group {group} has {count:record} that {count?is|are} not acknowledged at {at}"},
      {"finding.share.late-acknowledgement",
       "a late acknowledgement of {client} fails with {error} for {count:record}[, until {until}]"},
      {"reason.share.lock-expired",
       "the acquisition {member?lock|locks} of {member} expired (share.record.lock.duration.ms = {lock})"},
      {"reason.share.too-many-records",
       "{member} had acquired more than {member?it|they} could process in that time ({time} per record)"},
      {"reason.share.large-polls",
       "each member acquired up to {records:record} (max.poll.records), so {members:member} could fill the limit while "
       "the others were idle"},
      {"reason.share.released", "{member} released the {single?record|records}"},
      {"reason.share.rejected", "{member} rejected the {single?record|records}"},
      {"reason.share.session-closed",
       "{member} closed {member?its share session before it|their share sessions before they} acknowledged the "
       "{single?record|records}"},
      {"reason.share.connection-closed",
       "the {member?connection|connections} between {member} and {broker} closed before the {single?record was|records "
       "were} acknowledged"},
      {"reason.share.new-leader",
       "{broker} began a new leader epoch and loaded the stored state at {at}, without the acquisitions"},
      {"reason.share.state-lost",
       "{broker} found no stored start offset at {at} and applied share.auto.offset.reset again"},
      {"reason.share.delivery-limit", "the delivery count reached the limit (share.delivery.count.limit = {limit})"},
      {"reason.share.unexpected-fetch-error",
       "a ShareFetch response had an error code that the Java share consumer does not handle"},
      {"reason.share.processing-failed", "the application failed to process the {single?record|records}"},
      {"reason.share.accepted-first", "{member} had accepted the records before processing them"},
      {"reason.share.reset", "the group had no start offset, and share.auto.offset.reset is {policy}"},
      {"reason.share.deleted", "the log start offset passed the records before the group acquired them"},
      {"reason.share.parallel", "the records went to {members} members of the share group"},
      {"reason.share.redelivery-order", "records were redelivered after later ones"},
      {"reason.share.rates",
       "the group acknowledged about {consumed} while its partitions received {written} between {from} and {to}"},
      {"story.share.joined", "{members#consumer} {members?joins|join} share group {group}"},
      {"story.share.left", "{members#consumer} {members?leaves|leave} share group {group}"},
      {"story.share.expired", "the coordinator removes {members#consumer} from share group {group}"},
      {"story.share.old-id-expired",
       "the coordinator removes the old member ID of {members#consumer} from share group {group}"},
      {"story.share.session-expired", "the session expired (share.session.timeout.ms = {time})"},
      {"story.share.assigned", "{member} is assigned {partitions#partition}"},
      {"story.share.unassigned", "{member} has no partitions"},
      {"story.share.poll-interval", "{member} leaves share group {group} until its next poll()"},
      {"story.share.poll-interval-reason", "it did not call poll() within max.poll.interval.ms"},
      {"story.share.started", "start-up: share group {group} starts consuming {partitions#partition}"},
      {"story.share.initialized",
       "the first member joined at {at}, and partitions are assigned only after their state is initialized"},
      {"story.share.available",
       "{count:record} of {partition} {count?is|are} available to share group {group} again[, until {until}]"},
      {"story.share.archived",
       "share group {group} archives {count:record} of {partition} that it has processed[, until {until}]"},
      {"story.acknowledge", "{hosts} {does} with {type}[ for {partitions}][ for {offsets}]"},
      {"summary.note.no-start-offset", "the lag is undefined without a start offset"},
      {"summary.pending.share.not-joined", "consumer {consumer} has not joined its share group"},
      {"summary.pending.share.acknowledgements", "consumer {consumer} has acknowledgements in flight"},
      {"summary.pending.share.backlog", "share group {group} has not acknowledged all records of {partition}"},
      {"explore.share-group",
       "explore cannot crash the share group '{worker}'; use sweep with the time of a crash instead"},
      {"state.share.unknown", "no coordinator knows this share group"},
      {"state.share.group", "share group with {members:member}, epoch {epoch}"},
      {"state.share.not-running", "is not running, and is a member until its session expires"},
      {"state.share.no-member", "is not a member, and has {records:record} to acknowledge"},
      {"state.share.member", "epoch {epoch}[, assigned {partitions#partition}], {records:record} to acknowledge"},
      {"state.share.title", "{group} in {partition}"},
      {"state.share.no-start-offset", "no start offset yet"},
      {"state.share.not-loaded", "start offset {start}; no running leader has loaded the state"},
      {"state.share.window", "start offset {start}, end offset {end}, {acquired} acquired, lag {lag}"},
      {"state.share.offset", "offset {first}"},
      {"state.share.offsets", "offsets {first} to {last}"},
      {"state.share.records", "{state}[ by {holder}], delivery count {count}[, locked until {until}]"},
      {"state.share.omitted", "further ranges, not shown"},
      {"drill.setup.share-group", "share group[ {name}]"},
      {"rule.failing-record.share",
       "a share consumer that retries a record in place delays the other records that it has acquired, and their locks "
       "keep running"},
      {"rule.ended-by-a-record.share",
       "a share group redelivers the records of a consumer that has ended, until they reach "
       "share.delivery.count.limit"},
      {"rule.given-up-by-the-application.share",
       "a share group never redelivers a record that the application has skipped and accepted. A dead letter topic "
       "would keep it"},
      {"rule.slow-record.share",
       "a share consumer processes its records one after another, so a slow record delays the others that it has "
       "acquired"},
      {"rule.aborted-input-was-read.share",
       "share.isolation.level = read_uncommitted, the default, delivers records before their transaction ends. Use "
       "read_committed to skip aborted records"},
      {"reason.read-uncommitted.share", "the group used share.isolation.level = read_uncommitted"},
      {"reason.share.offsets-reused",
       "the log had lost records that the group had completed, and new records got their offsets"},
      {"rule.share-offsets-reused",
       "a share group stores its state by offset, and its start offset does not move back when the log is truncated"},
  };
  return kTemplates;
}

}  // namespace kafkasim::sim
