// What the controller does for an operator: elections by request, new topics and partitions, changed settings.
#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/controller/admin_changes.hpp"
#include "core/controller/controller.hpp"
#include "core/controller/placement.hpp"
#include "core/controller/reassignment.hpp"
#include "core/controller/removals.hpp"
#include "core/protocol/broker_settings.hpp"
#include "core/protocol/topic_settings.hpp"

namespace kafkasim::core {

namespace {

using Assignments = std::vector<std::vector<BrokerId>>;

/// A broker that shuts down gets no new replicas; one that is fenced does, after all others.
std::vector<UsableBroker> usable_brokers(const MetadataImage& image, const BrokerRegistry& registry) {
  std::vector<UsableBroker> usable;
  for (const auto& [id, broker] : image.brokers)
    if (!registry.at(id).shutting_down()) usable.push_back({id, broker.rack, broker.fenced});
  return usable;
}

/// Replicas given by hand: somebody, nobody twice, registered brokers only, as many for each partition.
bool well_formed(const MetadataImage& image, const Assignments& given, std::size_t replication_factor) {
  return std::all_of(given.begin(), given.end(), [&](std::vector<BrokerId> replicas) {
    std::sort(replicas.begin(), replicas.end());
    return !replicas.empty() && replicas.size() == replication_factor &&
           std::adjacent_find(replicas.begin(), replicas.end()) == replicas.end() &&
           std::all_of(replicas.begin(), replicas.end(), [&](BrokerId id) { return image.broker(id) != nullptr; });
  });
}

/// Partition records from number `first` on. Each needs an active replica; `otherwise` is the error.
ErrorCode add_partitions(const MetadataImage& image, TopicId topic, std::int32_t first, Assignments&& assignments,
                         ErrorCode otherwise, Write& write) {
  const std::vector<BrokerId> active = active_brokers(image);
  for (std::vector<BrokerId>& replicas : assignments) {
    const bool somebody = std::any_of(replicas.begin(), replicas.end(),
                                      [&](BrokerId replica) { return std::ranges::contains(active, replica); });
    if (!somebody) return otherwise;
    write.push_back({PartitionRecord{{topic, first++}, new_partition(std::move(replicas), active)}});
  }
  return ErrorCode::NONE;
}

/// R3.28: of one topic, or of all where it is unknown.
void clear_elr(const MetadataImage& image, TopicId topic, Write& write) {
  for (const auto& [tp, partition] : image.partitions) {
    if ((topic.known() && tp.topic != topic) || (partition.elr.empty() && partition.last_known_elr.empty())) continue;
    PartitionRegistration cleared = partition;
    cleared.elr.clear();
    cleared.last_known_elr.clear();
    cleared.partition_epoch = PartitionEpoch{partition.partition_epoch.value() + 1};
    write.push_back({PartitionRecord{tp, std::move(cleared)}});
  }
}

/// LogConfig.validate: the topic's own settings count together with the defaults in force.
bool consistent_topic(const MetadataImage& image, const TopicConfig& topic) {
  const auto on_all = image.settings.find(BrokerId{});
  const TopicConfig config = on_all == image.settings.end() ? topic : with_cluster_defaults(topic, on_all->second);
  return config.min_compaction_lag <= config.max_compaction_lag;
}

/// Who is under a new minimum stays in service until its ISR changes. What a topic is told for the first time counts as
/// new, whatever its value.
ErrorCode alter_topic(const MetadataImage& image, const IncrementalAlterConfigsRequest& request, Write& write) {
  const auto topic = image.topics.find(request.topic);
  if (topic == image.topics.end()) return ErrorCode::UNKNOWN_TOPIC_OR_PARTITION;
  if (request.invalid_config) return ErrorCode::INVALID_CONFIG;
  TopicConfig config = with_settings(topic->second, request.set, request.set.own);
  config.own &= ~request.deleted;
  if (!consistent_topic(image, config)) return ErrorCode::INVALID_CONFIG;
  write.push_back({TopicRecord{request.topic, config}});
  const std::uint32_t minimum = own_bit("min.insync.replicas");
  const bool said_before = (topic->second.own & minimum) != 0;
  if ((request.set.own & minimum) != 0 &&
      (!said_before || config.min_insync_replicas != topic->second.min_insync_replicas))
    clear_elr(image, request.topic, write);
  return ErrorCode::NONE;
}

/// With ELR there is one min.insync.replicas for all brokers (ConfigurationControlManager).
ErrorCode alter_brokers(const MetadataImage& image, const IncrementalAlterConfigsRequest& request, bool elr_enabled,
                        Write& write) {
  const bool minimum = (request.set_on_brokers.own & dynamic_bit("min.insync.replicas")) != 0;
  const bool deleted = (request.deleted & dynamic_bit("min.insync.replicas")) != 0;
  if (minimum && elr_enabled && (request.broker->known() || deleted)) return ErrorCode::INVALID_CONFIG;
  if (request.broker->known() && image.broker(*request.broker) == nullptr) return ErrorCode::BROKER_ID_NOT_REGISTERED;
  write.push_back({BrokerSettingsRecord{*request.broker, request.set_on_brokers, request.deleted}});
  if (minimum && elr_enabled) clear_elr(image, TopicId{}, write);
  return ErrorCode::NONE;
}

ErrorCode alter_group(BrokerConfig current, const IncrementalAlterConfigsRequest& request, Write& write) {
  const ConsumerGroupConfig effective =
      request.set_on_group.over(request.replaces_group ? ConsumerGroupConfig{} : current.consumer_groups[request.group])
          .over({current.group_consumer_session_timeout, current.group_consumer_heartbeat_interval});
  if (request.invalid_config || effective.heartbeat_interval >= effective.session_timeout)
    return ErrorCode::INVALID_CONFIG;
  write.push_back({GroupSettingsRecord{request.group, request.set_on_group, request.replaces_group}});
  return ErrorCode::NONE;
}

struct NewPartitions {
  TopicId topic;
  std::int32_t first = 0;  // number of the first one
  std::int32_t count = 0;
  std::int32_t replication_factor = 0;
  const Assignments& assignments;  // by hand; empty: by the placer
};

/// By hand or by the placer (R3.32); the answer says which of Kafka's checks failed.
ErrorCode add_new_partitions(const MetadataImage& image, const NewPartitions& asked, const Placer& placer,
                             Write& write) {
  if (!asked.assignments.empty()) {
    if (!well_formed(image, asked.assignments, static_cast<std::size_t>(asked.replication_factor)))
      return ErrorCode::INVALID_REPLICA_ASSIGNMENT;
    return add_partitions(image, asked.topic, asked.first, Assignments{asked.assignments},
                          ErrorCode::INVALID_REPLICA_ASSIGNMENT, write);
  }
  Choices& choices = placer.choices.about(placer.topic_name);
  Placement placement = place_replicas(placer.brokers, asked.count, asked.replication_factor, choices);
  if (placement.error != ErrorCode::NONE) return placement.error;
  return add_partitions(image, asked.topic, asked.first, std::move(placement.replicas),
                        ErrorCode::INVALID_REPLICATION_FACTOR, write);
}

}  // namespace

ErrorCode create_topic(const MetadataImage& image, const CreateTopicsRequest& request, const Placer& placer,
                       Write& write) {
  if (image.topics.contains(request.topic)) return ErrorCode::TOPIC_ALREADY_EXISTS;
  if (request.invalid_config || !consistent_topic(image, request.config)) return ErrorCode::INVALID_CONFIG;
  // The first assignment says how many replicas each partition has.
  const auto factor = request.assignments.empty() ? request.replication_factor
                                                  : static_cast<std::int32_t>(request.assignments.front().size());
  write.push_back({TopicRecord{request.topic, request.config}});
  const ErrorCode error =
      add_new_partitions(image, {request.topic, 0, request.num_partitions, factor, request.assignments}, placer, write);
  if (error != ErrorCode::NONE) write.clear();
  return error;
}

ErrorCode create_partitions(const MetadataImage& image, const CreatePartitionsRequest& request, const Placer& placer,
                            Write& write) {
  const std::int32_t present = image.partition_count(request.topic);
  const std::int32_t more = request.count - present;
  if (present == 0) return ErrorCode::UNKNOWN_TOPIC_OR_PARTITION;
  if (more <= 0) return ErrorCode::INVALID_PARTITIONS;
  if (!request.assignments.empty() && std::cmp_not_equal(request.assignments.size(), more))
    return ErrorCode::INVALID_REPLICA_ASSIGNMENT;
  const auto factor = static_cast<std::int32_t>(image.partition({request.topic, 0})->replicas.size());
  const ErrorCode error =
      add_new_partitions(image, {request.topic, present, more, factor, request.assignments}, placer, write);
  if (error != ErrorCode::NONE) write.clear();
  return error;
}

ErrorCode alter_config(const MetadataImage& image, const IncrementalAlterConfigsRequest& request, bool elr_enabled,
                       Write& write) {
  return request.broker ? alter_brokers(image, request, elr_enabled, write) : alter_topic(image, request, write);
}

void Controller::on_elect_leaders(RequestToken from, const ElectLeadersRequest& request, Turn& turn) {
  ElectLeadersResponse response;
  Write write;
  for (const TopicPartition tp : request.partitions)
    response.partitions.push_back({tp, elect_leader(log_.latest(), tp, request.unclean, rules_, write)});
  append(std::move(write), turn, {Decision::requested_election});
  reply_when_committed(from, std::move(response), turn);
}

void Controller::on_create_topic(RequestToken from, const CreateTopicsRequest& request, Turn& turn) {
  Write write;
  const Placer placer{usable_brokers(log_.latest(), registry_), turn.choices, catalogue_->topic(request.topic)};
  const CreateTopicsResponse response{create_topic(log_.latest(), request, placer, write)};
  append(std::move(write), turn,
         request.automatic ? Decided{Decision::topic_created_automatically, {request.topic, 0}} : Decided{});
  reply_when_committed(from, response, turn);
}

void Controller::on_delete_topic(RequestToken from, const DeleteTopicsRequest& request, Turn& turn) {
  Write write;
  const ErrorCode error = delete_topic(log_.latest(), request.topic, config_.delete_topic_enable, write);
  append(std::move(write), turn, {Decision::topic_deleted, {request.topic, 0}});
  reply_when_committed(from, DeleteTopicsResponse{error}, turn);
}

void Controller::on_unregister_broker(RequestToken from, const UnregisterBrokerRequest& request, Turn& turn) {
  Write write;
  const ErrorCode error = unregister_broker(log_.latest(), request.broker, rules_, write);
  append(std::move(write), turn, {.decision = Decision::broker_unregistered, .broker = request.broker});
  reply_when_committed(from, UnregisterBrokerResponse{error}, turn);
}

void Controller::on_create_partitions(RequestToken from, const CreatePartitionsRequest& request, Turn& turn) {
  Write write;
  const Placer placer{usable_brokers(log_.latest(), registry_), turn.choices, catalogue_->topic(request.topic)};
  const CreatePartitionsResponse response{create_partitions(log_.latest(), request, placer, write)};
  append(std::move(write), turn);
  reply_when_committed(from, response, turn);
}

void Controller::on_reassign(RequestToken from, const AlterPartitionReassignmentsRequest& request, Turn& turn) {
  AlterPartitionReassignmentsResponse response;
  Write write;
  const std::vector<BrokerId>* replicas = request.replicas.empty() ? nullptr : &request.replicas;
  for (const TopicPartition tp : request.partitions)
    response.partitions.push_back(reassign_partition(log_.latest(), tp, replicas, rules_, write));
  append(std::move(write), turn,
         {replicas == nullptr ? Decision::reassignment_cancelled : Decision::reassignment_started});
  reply_when_committed(from, std::move(response), turn);
}

void Controller::on_alter_config(RequestToken from, const IncrementalAlterConfigsRequest& request, Turn& turn) {
  Write write;
  const ErrorCode error = request.group.known()
                              ? alter_group(log_.latest().settings_of(BrokerId{}, config_), request, write)
                              : alter_config(log_.latest(), request, rules_.elr_enabled, write);
  if (error != ErrorCode::NONE) return turn.out.reply(from, IncrementalAlterConfigsResponse{error});
  const bool clears_elr = write.size() > 1;
  append(std::move(write), turn, {clears_elr ? Decision::min_isr_changed : Decision::none});
  reply_when_committed(from, IncrementalAlterConfigsResponse{}, turn);
}

}  // namespace kafkasim::core
