// The placeholders of the fix table that have a value only if the design of a scenario has a known weakness.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

using PlaceholderValues = std::map<std::string_view, std::string>;

/// The name of the group that takes the busy topics of another group ends with it.
inline constexpr std::string_view kBusyGroupSuffix = "-busy";

/// Each pointer may be null. The placeholders are:
///
///   {unhashed} {by key}          the producer, if it bypasses the partitioner, and the choice that uses it again
///   {not sticky}                 the same producer, if its library has a sticky partitioner
///   {no key}                     the producer, if its records have no key
///   {tiny transactions}          the producer, if each transaction has only a few records
///   {p bootstrap} {g bootstrap}  the producer or the group, if its bootstrap list lacks a broker
///   {batching}                   the group, if each poll has a fixed processing time
///   {failing} {transient}        the group, if records fail, and if they succeed in a later attempt
///   {retry topic} {its topics}   an `on.failure` with a retry topic, if the group has none, and its new topics
///   {its rack}                   the rack of the group
///   {long session}               twice the longest time for which a member of the group is busy, in milliseconds
///   {ends at commit}             the group, if a failed commit ends its application
///   {own commits}                the group, if each of its workers commits its own record
///   {revocation commits}         the group, if it has workers and its rebalance listener commits
///   {own ids}                    the change that gives each application of a shared group its own id
///   {extra replicas}             a replication factor above 3, if the cluster has the brokers for it
///   {one more replica}           the topic's key and value for that, if it has two or more and no {extra replicas}
///   {one more broker}            the number of brokers, if that replica needs another one
///   {uncompressed}               the producer, if it does not compress
///   {short session}              the group, if it uses the classic protocol with a session of at most 10 s
///   {throttle}                   an entry that limits followers to 1.5 times their share of the topic's traffic
///   {across racks}               the topic's explicit assignment, with its replicas in as many racks as possible
///   {successor} {later pipeline} a later producer that can take the transactional.id, and its pipeline
///   {largest topic}              the topic with the most bytes, and {size limits} a quarter of the disk for it
///   {three racks} {all racks}    the brokers' racks with further ones; these racks, if all members are in one of them
///   {final partitions}           the number of partitions after the timeline has added some
PlaceholderValues design_values(const Scenario& scenario, const ProducerSpec* producer, const GroupSpec* group,
                                const TopicSpec* topic);

/// The value of `consumers` with which the group keeps only the topic `quiet`. It is empty unless that topic has much
/// less traffic than the group's other topics.
std::string own_group_for(const std::string& quiet, const GroupSpec& group, const Scenario& scenario);

/// The topic's explicit assignment, in which each partition takes brokers up to `last_broker` until it has `replicas`.
std::vector<std::vector<int>> filled_assignment(const TopicSpec& topic, std::size_t replicas,
                                                const ClusterSpec& cluster, int last_broker);

}  // namespace kafkasim::sim
