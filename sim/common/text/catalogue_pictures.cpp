// The texts of the pictures of the order, of the pauses and of the flows. `plot` and the report share them.
#include "sim/common/text/catalogue.hpp"

namespace kafkasim::sim {

std::span<const Template> picture_templates() {
  static constexpr Template kTemplates[] = {
      {"picture.row.sent", "Sent"},
      {"picture.row.sent-by", "by send()"},
      {"picture.row.stored", "Stored"},
      {"picture.row.stored-by", "by offset"},
      {"picture.row.delivered", "Delivered"},
      {"picture.row.delivered-by", "by poll()"},
      {"picture.row.processed", "Processed"},
      {"picture.row.processed-by", "by finish time"},
      {"picture.order.keys-kept", "Each key is in order"},
      {"picture.order.all-kept", "All records are in order"},
      {"picture.order.kept", "Each partition is in order"},
      {"picture.order.only-delivered", "Delivered out of order"},
      {"picture.order.late-in-key", "comes after a later record of its key"},
      {"picture.order.late-in-partition", "comes after a later record of its partition"},
      {"picture.order.key", "key {letter}"},
      {"picture.order.key-is", "{letter} is {key}"},
      {"picture.order.keys", "Key {keys}."},
      {"picture.order.excerpt", "Excerpt: {shown} of [{mark}]{sent:record}."},
      {"picture.order.not-stored", "not in the log"},
      {"picture.cause.retry", "The producer retried a batch, and a later batch was stored first."},
      {"picture.cause.second-copy", "A record was sent twice, and its second copy follows later records."},
      {"picture.cause.resent", "The application sent a record again, after later ones."},
      {"picture.cause.threads", "Worker threads process the records in parallel, without an order."},
      {"picture.cause.retry-topic", "A failed record waits in a retry topic while later ones are processed."},
      {"picture.cause.new-partitions", "New partitions moved the key, and two partitions have no common order."},
      {"picture.cause.share-group", "A share group does not keep the order of a partition."},
      {"picture.cause.stored", "A later record reached the log first."},
      {"picture.cause.split-key", "The key is in more than one partition, and these have no common order."},
      {"picture.cause.delivered", "The log is in order, but poll() returned a later record first."},
      {"picture.cause.processed", "The records were delivered in order, but a later one was finished first."},
      {"picture.cause.elsewhere", "The excerpt does not show these records."},
      {"picture.cause.split-but-kept", "A key is in more than one partition, so nothing guarantees this order."},
      {"picture.cause.other-keys", "Keys in different partitions have no common order."},
      {"picture.cause.other-partitions", "Different partitions have no common order."},
      {"picture.pauses.count", "{count:pause}"},
      {"picture.pauses.none", "no pause"},
      {"picture.pauses.longest", "longest {time}"},
      {"picture.pauses.rows", "{count:partition}"},
      {"picture.pauses.partitions", "{paused} of {all:partition}"},
      {"picture.pauses.several", "several"},
      {"picture.pauses.some-rows", "the worst {drawn} of {all} partitions"},
      {"picture.pauses.longest-only", "the longest {drawn} of {all} pauses"},
      {"picture.wait.second-round", "until round 2"},
      {"picture.wait.heartbeat", "until a heartbeat and poll()"},
      {"picture.wait.listener", "mostly in a rebalance listener"},
      {"picture.wait.join", "mostly in JoinGroup"},
      {"picture.wait.session", "mostly until the session timeout"},
      {"picture.wait.removal", "mostly until the old member is removed"},
      {"picture.wait.rejoin", "until the same member rejoins"},
      {"picture.wait.open", "until the end of the run"},
      {"picture.wait.unassigned", "no new assignment"},
  };
  return kTemplates;
}

}  // namespace kafkasim::sim
