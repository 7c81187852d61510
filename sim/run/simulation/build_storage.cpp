#include "sim/run/simulation/build_storage.hpp"

#include <algorithm>
#include <utility>

#include "core/base/lookup.hpp"
#include "core/controller/placement.hpp"
#include "core/protocol/broker_settings.hpp"
#include "core/protocol/topic_settings.hpp"
#include "sim/run/simulation/build_catalogue.hpp"
#include "sim/run/workload/record_keys.hpp"

namespace kafkasim::sim {
namespace {

std::vector<std::vector<BrokerId>> placed(World& world, std::string_view topic, std::int32_t partitions,
                                          std::int32_t factor) {
  const Scenario& scenario = world.scenario();
  std::vector<core::UsableBroker> usable;
  for (int i = scenario.cluster.first_broker; i <= scenario.cluster.last_broker(); ++i)
    usable.push_back({BrokerId{i}, rack_of(scenario, i), false});
  Choices& choices = world.rng.choices(world.rng.stream_id("placement")).about(topic);
  core::Placement placement = core::place_replicas(std::move(usable), partitions, factor, choices);
  INVARIANT(placement.error == ErrorCode::NONE, "the reader refuses a replication factor above the brokers");
  return std::move(placement.replicas);
}

std::vector<std::vector<BrokerId>> replicas_of(World& world, const TopicSpec& topic) {
  std::vector<std::vector<BrokerId>> replicas;
  for (const auto& list : topic.assignment) {
    replicas.emplace_back();
    for (const int id : list) replicas.back().push_back(BrokerId{id});
  }
  if (!replicas.empty()) return replicas;
  return placed(world, topic.name, topic.partitions, topic.replication_factor);
}

}  // namespace

std::string rack_of(const Scenario& scenario, int broker) { return value_or(scenario.cluster.racks, broker, ""); }

MetadataImage initial_metadata(World& world) {
  const Scenario& scenario = world.scenario();
  MetadataImage image;
  if (scenario.cluster.elr) {  // then one value of the cluster counts, whatever a broker's file says
    BrokerConfig minimum;
    minimum.min_insync_replicas = scenario.cluster.config.min_insync_replicas;
    image.settings[BrokerId{}] = {SharedValue{minimum}, dynamic_bit("min.insync.replicas")};
  }
  std::vector<BrokerId> active;
  for (int i = scenario.cluster.first_broker; i <= scenario.cluster.last_broker(); ++i) {
    active.push_back(BrokerId{i});
    image.replay(RegisterBrokerRecord{BrokerId{i},
                                      {.epoch = BrokerEpoch{image.end},
                                       .incarnation = world.next_incarnation++,
                                       .rack = rack_of(scenario, i),
                                       .fenced = false,
                                       .in_controlled_shutdown = false,
                                       .offline_replicas = {}}});
  }
  const auto add_topic = [&](TopicId id, const TopicConfig& config, std::vector<std::vector<BrokerId>> replicas) {
    image.replay(TopicRecord{id, config});
    for (std::size_t p = 0; p < replicas.size(); ++p)
      image.replay(
          PartitionRecord{{id, static_cast<std::int32_t>(p)}, core::new_partition(std::move(replicas[p]), active)});
  };
  std::int32_t next = 0;
  for (const TopicSpec& topic : scenario.topics) add_topic(TopicId{next++}, topic.config, replicas_of(world, topic));
  const BrokerConfig& config = scenario.cluster.config;
  const auto add_internal = [&](std::string_view name, TopicConfig settings, std::int32_t partitions,
                                std::int32_t replicas) {
    const TopicId id{next++};
    const bool transactions = name == kTransactionsTopic;
    if (transactions ? scenario.cluster.lacks_transactions_topic : scenario.cluster.lacks_offsets_topic) return;
    configure_internal_topic(settings, config, transactions);
    const auto factor = std::min<std::int32_t>(replicas, scenario.cluster.brokers);
    add_topic(id, settings, placed(world, name, partitions, factor));
  };
  if (world.plan->names->offsets_topic == TopicId{next}) {
    TopicConfig offsets;
    offsets.min_insync_replicas = config.min_insync_replicas;
    add_internal(kOffsetsTopic, offsets, config.offsets_topic_num_partitions, config.offsets_topic_replication_factor);
  }
  if (world.plan->names->transactions_topic == TopicId{next}) {
    add_internal(kTransactionsTopic, {}, config.transaction_state_log_num_partitions,
                 config.transaction_state_log_replication_factor);
  }
  if (world.plan->names->share_state_topic == TopicId{next} && !scenario.cluster.lacks_share_state_topic) {
    TopicConfig settings;
    configure_share_state_topic(settings, config);
    const auto factor = std::min<std::int32_t>(config.share.state_topic_replication_factor, scenario.cluster.brokers);
    add_topic(TopicId{next}, settings,
              placed(world, kShareStateTopic, config.share.state_topic_num_partitions, factor));
  }
  return image;
}

core::StoredReplica initial_replica(const World& world, TopicPartition tp, const MetadataImage& image) {
  const Scenario& scenario = world.scenario();
  core::StoredReplica replica;
  replica.log = core::Log{image.topics.at(tp.topic)};
  replica.log.assign_epoch_start(LeaderEpoch{0});
  if (static_cast<std::size_t>(tp.topic.value()) >= scenario.topics.size()) return replica;
  const TopicSpec& topic = scenario.topics[static_cast<std::size_t>(tp.topic.value())];
  if (!topic.preload) return replica;
  const PreloadSpec& preload = *topic.preload;
  const KeyModel keys = preloaded_keys(scenario, topic);
  std::uint32_t serial = 0;
  for (std::int64_t done = 0; done < preload.records; done += preload.batch) {
    const auto count = static_cast<std::int32_t>(std::min(preload.batch, preload.records - done));
    Batch batch;
    batch.set_records(count);
    batch.size_bytes = static_cast<std::int32_t>(kBatchHeaderBytes + count * (preload.value_size + 8));
    RecordKeys known;
    for (std::int64_t i = done; keys.keyed() && i < done + count; ++i) {
      const std::string key = keys.text(i);
      const auto key_bytes = static_cast<std::int32_t>(key.size());
      batch.size_bytes += key_bytes;
      known.push_back({key_hash(key), static_cast<std::int32_t>(preload.value_size + 8) + key_bytes, false});
    }
    if (world.plan->compacts(tp.topic) && keys.keyed()) batch.keys = RecordKeysPtr{std::move(known)};
    batch.max_timestamp = kStart - preload.spacing * (preload.records - done - count);
    batch.spacing = preload.spacing;
    batch.payload = {0, ++serial};
    const core::AppendResult result = replica.log.append_as_leader(batch, LeaderEpoch{0});
    INVARIANT(result.appended(), "preloaded batches are legal");
  }
  replica.log.flush();
  replica.high_watermark = replica.log.log_end();
  replica.recovery_point = replica.log.log_end();
  return replica;
}

}  // namespace kafkasim::sim
