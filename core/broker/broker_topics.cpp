// What a broker does when a topic is deleted, and when a client asks for a topic that does not exist (OP-1 to OP-5).
#include <algorithm>
#include <utility>

#include "core/broker/broker.hpp"
#include "core/protocol/topic_settings.hpp"

namespace kafkasim::core {

void Broker::follow_deletions(Turn& turn) {
  if (image().incarnations.empty()) return;
  const std::vector<TopicPartition> deleted = replicas_.remove_deleted_topics(turn);
  if (!deleted.empty()) {
    fetchers_.remove(deleted, turn);
    life_cycle_.set_offline_replicas(replicas_.offline_replicas(), turn);
  }
  for (const auto& [topic, incarnation] : image().incarnations)
    if (incarnation > known_incarnations_.of(topic)) coordinators_.on_topic_deleted(topic, turn);
  known_incarnations_ = image().incarnations;
}

// The response does not wait for the topic. The client asks again.
void Broker::create_missing_topics(const MetadataRequest& request, Turn& turn) {
  if (!request.allow_auto_topic_creation || request.all || !file_.auto_create_topics_enable) return;
  for (const TopicId topic : catalogue_->automatic_topics) {
    if (image().topics.contains(topic) || !std::ranges::contains(request.topics, topic)) continue;
    CreateTopicsRequest creation;
    creation.topic = topic;
    creation.config = topic_defaults(file_);
    creation.num_partitions = file_.num_partitions;
    creation.replication_factor = file_.default_replication_factor;
    creation.automatic = true;
    forwarder_.create_topic(std::move(creation), turn);
  }
}

}  // namespace kafkasim::core
