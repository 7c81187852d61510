// The closed list of the causes of a wait, which `run` and `why` print below it.
#include "sim/common/text/catalogue.hpp"

namespace kafkasim::sim {
namespace {

constexpr Template kCauseTemplates[] = {
    {"cause.down", "down"},
    {"cause.without-power", "down after a power loss"},
    {"cause.frozen", "frozen"},
    {"cause.closing", "shutting down and then down"},
    {"cause.restarting", "down and then restarting"},
    {"cause.isolated", "isolated[ from {peer}]"},
    {"cause.from-leader", "the leader"},
    {"cause.from-coordinator", "the coordinator"},
    {"cause.group-coordinator", "the group's coordinator"},
    {"cause.txn-coordinator", "the transaction coordinator"},
    {"cause.expiry", "its session expired at"},
    {"cause.earlier-expiry", "its expired session led to an election at"},
    {"cause.static", "as a static member"},
    {"cause.commits-each", "and waited for a commit after each one"},
    {"cause.halted", "halted"},
    {"cause.slowed", "during the slowdown"},

    {"cause.leader", "{host} was {condition}, but stayed the leader of {partition}[ ({role})] until [{expiry} ]{at}"},
    {"cause.leader-kept",
     "{host} was {condition} from {from}[ to {to}], and stayed the leader of {partition}[ ({role})]"
     "[ until the topic was deleted at {deleted}]"},
    {"cause.follower",
     "{host} {host?was|were} {condition}, but stayed in the ISR of {partition}[ ({role})] until {at}"},
    {"cause.follower-kept",
     "{host} {host?was|were} {condition} from {from}[ to {to}], but still in the ISR of {partition}[ ({role})]"
     "[ until the topic was deleted at {deleted}]"},
    {"cause.isr-not-changed",
     "{leader} could not reach the controller to remove {host} from the ISR of {partition}[ ({role})]"},
    {"cause.slow-follower", "{fault}, and {partition}[ ({role})] waited for {host} in its ISR"},
    {"cause.min-isr",
     "[without {missing}, ]the ISR of {partition}[ ({role})] was below {minimum} from {from}[ to {to}][, {effect}]"},
    {"cause.rejected", "and the producer got {error}[ from {at}]"},
    {"cause.repeated-min-isr", "the ISR of {partition}[ ({role})] was repeatedly below {minimum}"},
    {"cause.only-replica",
     "{partition}[ ({role})] had no replica besides {host}, which was {condition} from {from}[ to {to}]"},
    {"cause.no-leader",
     "{partition}[ ({role})] had no leader from {from}[ to {to}], because no in-sync replica was available[ (last: "
     "{last})]"},
    {"cause.no-controller", "no controller was available from {from}[ to {to}][ {task}]"},
    {"cause.to-replace", "to replace {host} as the leader of {partition}[ ({role})]"},
    {"cause.to-remove", "to remove {host} from the ISR"},
    {"cause.new-session",
     "the controller that took over at {restart} gave each broker a new session, so {host} stayed the leader of "
     "{partition}[ ({role})] until {at}"},
    {"cause.new-session.zookeeper",
     "ZooKeeper began each session again when it recovered at {restart}, so {host} stayed the leader of {partition}[ "
     "({role})] until {at}"},
    {"cause.unaware-leader",
     "{peer} could not reach the controller and still acted as the leader of {partition}[ ({role})], so {host} kept "
     "using it"},
    {"cause.outdated-leader",
     "{peer} had not learned of its successor and still acted as the leader of {partition}[ ({role})], so {host} kept "
     "using it"},
    {"cause.former-leader", "{host} still used {peer}, the former leader of {partition}[ ({role})]"},
    {"cause.no-failover",
     "{host} still reached the controller, which therefore elected no other leader for {partition}[ ({role})]"},
    {"cause.no-failover.zookeeper",
     "{host} kept its ZooKeeper session, so the controller elected no other leader for {partition}[ ({role})]"},
    {"cause.disk-full", "{host} ran out of disk space[ and {effect}][. Topic {topic} had filled most of that space]"},
    {"cause.request-timeout",
     "{host} waited for {peer}, the former leader of {partition}[ ({role})], until its request timed out after {time}, "
     "at {at}"},
    {"cause.no-response",
     "{host} kept waiting for {peer}, the former leader of {partition}[ ({role})], which was {condition}[ until {to}]"},

    {"cause.member",
     "{host} {host?was|were} {condition}, but stayed in the group[ {static}] until [{expiry} ]{at}[ (a new "
     "coordinator, "
     "active from {renewed}, had renewed it)]"},
    {"cause.member-kept",
     "{host} {host?was|were} {condition} from {from}[ to {to}], and stayed in the group with {host?its|their} "
     "partitions[ (a new coordinator, active from {renewed}, renewed the session)]"},
    {"cause.new-member-id",
     "{host} restarted at {restart} with a new member id, so the group waited until the old session expired at {at}[ "
     "(a new coordinator, active from {renewed}, had renewed it)]"},
    {"cause.late-poll", "{host} did not call poll() within max.poll.interval.ms = {limit}"},
    {"cause.two-polls",
     "{host} needed more than max.poll.interval.ms = {limit} for two polls together. With the consumer protocol, a "
     "poll() that finds buffered records can skip the restart of that timer"},
    {"cause.long-record", "{host} needed {time} for one record, more than max.poll.interval.ms = {limit}"},
    {"cause.long-poll",
     "{host} needed more than max.poll.interval.ms = {limit} for the records of one poll()[, at {each} each]"},
    {"cause.rebalance", "in the {count?rebalance|rebalances}, the partitions waited about {parts}", "parts | count"},
    {"cause.long-rebalance", "the rebalance waited about {parts}", "parts"},
    {"cause.join",
     "{host} joined at {at}, so the other members gave up their partitions for an eager rebalance that waited for "
     "{peer}"},
    {"cause.leave",
     "{host} left at {at}, so the other members gave up their partitions for an eager rebalance that waited for "
     "{peer}"},
    {"cause.fatal-error", "{host} had the fatal error {exception} at {at}, and stopped working"},
    {"cause.handover", "the partitions waited about {parts}", "parts"},
    {"cause.part", "{time} for {what}"},
    {"cause.part.heartbeat", "the next heartbeat (every {interval})"},
    {"cause.part.initial-delay", "more members (group.initial.rebalance.delay.ms)"},
    {"cause.part.listener", "the {host?listener|listeners} of {host#consumer}"},
    {"cause.part.commit", "the {host?commit|commits} of {host#consumer}"},
    {"cause.part.poll", "the next poll() of {host#consumer}"},
    {"cause.overload",
     "[from {since} to {until}, ]{member#consumer} could {member?process|each process} at most {capacity:record}[ "
     "{slowed}], "
     "and {member?got|each got} {least}[ to {most}][ from {partitions} partitions]"
     "[ (the hot partition {hot} got {share} % of all records)]"},
    {"cause.busy",
     "{host} was processing earlier records[, at {each} each][ {slowed}][, with another {poll_time} for each poll()][, "
     "{commits}]"},

    {"cause.transaction",
     "an open transaction of {host}[, which was {condition},] held back {partition}[ ({role})] from read_committed "
     "consumers[ until it was aborted at {at} (transaction.timeout.ms = {time})]"},
    {"cause.pending-offsets",
     "an open transaction of {host}[, which was {condition},] had pending offsets of group {group}, so OffsetFetch "
     "returned UNSTABLE_OFFSET_COMMIT[ until that transaction was aborted at {at} (transaction.timeout.ms = {time})]"},
    {"cause.backoff",
     "{host} waited for {host?its|their} retry backoff (retry.backoff.ms = {backoff})[, after {peer} had rejected a "
     "batch "
     "with {error}]"},
    {"cause.rejections", "{peer} kept rejecting the batches of {host} for {partition}[ ({role})] with {error}"},
    {"cause.partition-fetch-limit",
     "{host} got only about {size} of a partition with each fetch (max.partition.fetch.bytes), although more records "
     "were waiting"},
    {"cause.fetch-limit",
     "{host} got only about {size} with each fetch (fetch.max.bytes), although more records were waiting"},
    {"cause.serial-replication",
     "a broker serves a connection one request at a time, and a request of {host} waited about {time} for replication"},
    {"cause.serial-append",
     "a broker serves a connection one request at a time, and the append of a request of {host} took about {time}"},
    {"cause.full-buffer",
     "{host} kept its buffer full (buffer.memory = {size}), so each record waited behind a full buffer"},
    {"cause.limit",
     "{limit}[, and {host} tried to send {offered}/s in total][, and topic {topic} got {offered}/s in total]"},
    {"cause.queued",
     "the requests of {host} queued for up to {time}, because a broker serves a connection one request at a time"},
    {"cause.cut", "{host} {host?was|were} isolated from {peer} from {from}[ to {to}]"},
    {"cause.stopped", "{host} {host?was|were} {condition} from {from}[ to {to}]"},
    {"cause.repeated-stops", "{host} was repeatedly {condition}"},
    {"cause.no-members",
     "{host} {host?was|were} {condition} from {from}[ to {to}], and no other member could take over"},
};

}  // namespace

std::span<const Template> cause_templates() { return kCauseTemplates; }

}  // namespace kafkasim::sim
