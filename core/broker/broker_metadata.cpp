// A broker and the metadata log: replaying, publishing to its rooms, answering clients (R3.34-R3.36).
#include <algorithm>
#include <set>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/broker/broker.hpp"
#include "core/broker/share/share_host.hpp"

namespace kafkasim::core {

void Broker::on_metadata(MetadataFetchResponse&& response, Turn& turn) {
  if (response.snapshot) {
    INVARIANT(!published_, "only a wiped disk is behind the start of the metadata log");
    replicas_.load_snapshot(*response.snapshot);
  }
  if (!response.records.empty())
    INVARIANT(response.base_offset == image().end, "an observer is sent what follows its image");
  std::set<TopicPartition> changed;
  for (const MetadataRecord& record : response.records) {
    if (const auto* partition = get_if<PartitionRecord>(&record)) changed.insert(partition->partition);
  }
  replicas_.replay(response.records);
  if (!image().incarnations.empty())
    std::erase_if(changed, [this](TopicPartition tp) { return image().partition(tp) == nullptr; });
  follow_deletions(turn);
  if (image().end >= response.high_watermark) caught_up_ = true;
  for (const MetadataRecord& record : response.records)
    if (const auto* topic = get_if<TopicRecord>(&record)) changed_topics_.push_back(topic->topic);
  const bool settings_may_differ = !published_ || !response.records.empty();
  if (!published_) {
    publish_first(turn);
  } else if (!changes_in_turn()) {
    publish({changed.begin(), changed.end()}, false, turn);
  } else if (begin_replica_changes({changed.begin(), changed.end()}, turn)) {
    return;
  }
  finish_metadata(settings_may_differ, turn);
}

// The settings of the broker come last, so the changes of the replicas saw the old ones.
void Broker::finish_metadata(bool settings_may_differ, Turn& turn) {
  life_cycle_.metadata_replayed(image().end - 1);
  for (const TopicId topic : std::exchange(changed_topics_, {})) replicas_.reconfigure(topic, turn);
  if (published_ && settings_may_differ) follow_settings(turn);
  observer_.fetch_from(image().end, turn);
}

void Broker::publish_first(Turn& turn) {
  if (published_ || !caught_up_ || !load_time_over_) return;
  published_ = true;
  replicas_.start(false, turn);
  replicas_.remove_strays(turn);
  publish(replicas_.assigned(), false, turn);
  follow_settings(turn);
}

/// Settings of brokers are checked by the one that is asked, before the controller hears of them (ConfigAdminManager).
bool Broker::takes(const IncrementalAlterConfigsRequest& request) const {
  if (!request.broker) return true;
  if (request.invalid_config || (request.broker->known() && *request.broker != id_)) return false;
  MetadataImage next = image();
  next.replay(BrokerSettingsRecord{*request.broker, request.set_on_brokers, request.deleted});
  return may_resize(replicas_.config(), next.settings_of(id_, file_));
}

/// Kafka takes what was set on this broker and on all as a whole: where a pool of threads would change too much at
/// once, nothing of it.
void Broker::follow_settings(Turn& turn) {
  const BrokerConfig now = replicas_.config();
  const BrokerConfig next = image().settings_of(id_, file_);
  if (next == now || !may_resize(now, next)) return;
  replicas_.set(next, turn);
  verifies_ = next.transaction_partition_verification_enable;
  coordinators_.set_verification(verifies_);
  coordinators_.set_dynamic_settings(next);
  if (next.num_replica_fetchers != now.num_replica_fetchers) {
    FetcherTurn in = with_fetchers(turn);
    fetchers_.resize(next.num_replica_fetchers, life_cycle_.state() == BrokerLifecycle::State::pending_shutdown, in);
  }
  if (next.num_io_threads != now.num_io_threads || next.num_network_threads != now.num_network_threads)
    turn.out.add(ResizeThreads{next.num_io_threads, next.num_network_threads});
}

// R3.34: the image is in place already; then leaders, followers, fetchers, coordinators.
void Broker::publish(const std::vector<TopicPartition>& changed, bool long_ago, Turn& turn) {
  follow_replicas(replicas_.apply(changed, turn), long_ago, {}, turn);
}

void Broker::follow_replicas(const std::vector<ReplicaManager::Transition>& transitions, bool long_ago, Duration spent,
                             Turn& turn) {
  FetcherTurn in = with_fetchers(turn);
  fetchers_.apply(transitions, life_cycle_.state() == BrokerLifecycle::State::pending_shutdown, in);
  coordinators_.apply(transitions, long_ago, spent, replicas_, turn);
  if (shares_) shares_->apply(transitions, long_ago, replicas_, turn);
}

namespace {

bool is_shareable(const MetadataResponse& response) {
  constexpr std::size_t kMinSharedPartitions = 1000;
  const auto has_leader = [&response](const MetadataResponse::Partition& partition) {
    return std::binary_search(response.brokers.begin(), response.brokers.end(), partition.leader);
  };
  return response.partitions.size() >= kMinSharedPartitions &&
         std::all_of(response.partitions.begin(), response.partitions.end(), has_leader);
}

}  // namespace

MetadataResponse Broker::metadata(const MetadataRequest& request) const {
  MetadataResponse response;
  response.incarnations = image().incarnations;
  if (const auto status = zookeeper_status()) response.controller = status->controller;
  if (observer_.in_quorum()) response.controller = id_;  // KIP-590: clients are told a broker, which forwards
  for (const auto& [broker, registration] : image().brokers) {
    if (!registration.fenced) response.brokers.push_back(broker);
  }
  std::vector<TopicId> topics = request.topics;
  if (request.all) {
    topics.clear();
    for (const auto& [topic, config] : image().topics) topics.push_back(topic);
  }
  std::sort(topics.begin(), topics.end());
  topics.erase(std::unique(topics.begin(), topics.end()), topics.end());
  const bool may_share = request.accepts_shared && !request.racks;
  if (may_share && shared_metadata_.end == image().end && shared_metadata_.topics == topics)
    response.shared_partitions = shared_metadata_.partitions;
  for (const TopicId topic : topics) {
    if (!image().topics.contains(topic)) response.unknown.push_back(topic);
    if (response.shared_partitions) continue;
    const auto& all = image().partitions;
    for (auto at = all.lower_bound({topic, 0}); at != all.end() && at->first.topic == topic; ++at) {
      const PartitionRegistration& known = at->second;
      const bool led = known.leader.known() && image().broker(known.leader) != nullptr;
      response.partitions.push_back({at->first, led ? ErrorCode::NONE : ErrorCode::LEADER_NOT_AVAILABLE,
                                     led ? known.leader : BrokerId{}, known.leader_epoch});
      if (!request.racks) continue;
      std::vector<std::string>& racks = response.racks.emplace_back(at->first, std::vector<std::string>{}).second;
      std::vector<BrokerId>& online = response.online.emplace_back(at->first, std::vector<BrokerId>{}).second;
      for (const BrokerId replica : known.replicas)
        if (const BrokerRegistration* broker = image().broker(replica); broker != nullptr) {
          racks.push_back(broker->fenced ? "" : broker->rack);
          if (!broker->fenced && !broker->has_offline(at->first)) online.push_back(replica);
        }
    }
  }
  if (may_share && is_shareable(response)) {
    response.shared_partitions = SharedValue{std::exchange(response.partitions, {})};
    shared_metadata_ = {image().end, std::move(topics), response.shared_partitions};
  }
  return response;
}

}  // namespace kafkasim::core
