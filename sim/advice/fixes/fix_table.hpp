// The changes that are tried for each cause and each kind of symptom: those that help, and those that people expect to
// help.
#pragma once

#include <array>
#include <string_view>
#include <vector>

#include "sim/record/result/cause.hpp"
#include "sim/record/result/symptom_kind.hpp"

namespace kafkasim::sim {

/// `set` is PATH=VALUE. With < or > in place of =, the change is tried only if it lowers or raises the setting. A row
/// is left out if the scenario has nothing for one of its placeholders:
///
///   {p} {t} {g} {pipe} {q} {r}  the producer, topic, group, pipeline, queue and the queue's consumers
///   {reader}                    the group, or else the first group that reads the topic
///   {store} {standbys}          the group's pipeline, if it has a state store, and its instances minus one
///   {classic} {kip848}          the group, if the deciding member uses the classic protocol, or the consumer protocol
///   {size limit}                the broker's setting for the size of a group with that protocol
///   {loop}                      the producer, if it groups its records into transactions or belongs to a pipeline
///   {idempotent librdkafka}     the producer, if it is that
///   {keyless}                   the producer, if the partitioner spreads its records without keys
///   {skewed} {10a}              the producer, if it has few or uneven keys; ten times the N of its await(N)
///   {deploy} {new topic}        the rolling restart of clients; a dead letter topic, if {unused} has no value
///   {4p} {threads} {defaults}   four times the partitions; worker threads, if the group has none; an empty map
///   {async} {several}           the group, if it commits asynchronously, or has several members
///   {backoff}                   a backoff with which the group's retries outlast its `fail.during`
///   {its id} {own id}           the first producer's transactional.id, and an unused id
///   {2p} {2m} {all}             twice the partitions, twice the members, one member for each partition
///   {fit} {w/4}                 the records of half a max.poll.interval.ms, a quarter of the processing time
///   {s/4}                       a quarter of the processing time of a slow record. It has a value only if the
///                               finding names a slow record, and {fit} and {w/4} only if it names none
///   {10r} {10v} {10c}           ten times the retention, visibility timeout or disk capacity
///   {more}                      the assignment with three replicas
///   {roll} {by hand}            the timeline's rolling restart, and its unclean election
///   {throttled move} {10t}      the `reassign` entry with the lowest throttle, and ten times that throttle
///   {kip903} {elr}              the first release with that fix, if the cluster is older and uses KRaft
///   {KRaft unclean}             the first release whose KRaft controller obeys the topic's unclean election setting
///   {kip62} {kip91} {kip211}    the first release with that change, if the scenario's is older
///   {before kip91}              "true" before KIP-91, and {queue timeout} the setting that expires a batch there
///   {poll limit} {poll size}    session.timeout.ms and max.poll.records, if the consumer has no heartbeat thread
///   {max batch}                 the topic's max.message.bytes
///   {KRaft session}             broker.session.timeout.ms, and {ZooKeeper session} its counterpart, each in its mode
///   {more voters}               the next odd number of controllers, and {more servers} of ZooKeeper servers
///   {separate}                  "false", if the controllers run on combined nodes
///   {unused} {calm}             a topic without a producer, and negligible disk stalls
///   {quiet topic}               the groups, with a new one for the other topics, if a waiting topic is quiet
///   {at once}                   the entry that restarts processes at the same time
///
/// design_values.hpp lists further placeholders.
struct FixRow {
  std::array<Cause, 10> causes;  // the row applies to these; the unused elements are Cause::unknown
  std::string_view set;
  std::string_view tradeoff{};      // the id of the message that names the guarantee that the change weakens
  std::string_view prerequisite{};  // a second change that allows `set` or makes it effective, in the same form
  bool needs_fault = false;         // it changes a failure timeout, which matters only if something fails
};

std::vector<FixRow> all_fix_rows();
/// The rows for the cause, and then those for the kind of symptom, which have no cause.
std::vector<FixRow> rows_for(SymptomKind kind, Cause cause);
/// The rows that are worth a rerun for this kind of symptom if no other row helps.
std::vector<FixRow> usual_rows(SymptomKind kind);

}  // namespace kafkasim::sim
