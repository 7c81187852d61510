#include "core/controller/removals.hpp"

namespace kafkasim::core {

ErrorCode delete_topic(const MetadataImage& image, TopicId topic, bool enabled, Write& write) {
  if (!enabled) return ErrorCode::TOPIC_DELETION_DISABLED;
  if (!image.topics.contains(topic)) return ErrorCode::UNKNOWN_TOPIC_OR_PARTITION;
  write.push_back({RemoveTopicRecord{topic}});
  return ErrorCode::NONE;
}

ErrorCode unregister_broker(const MetadataImage& image, BrokerId broker, const ElectionRules& rules, Write& write) {
  const BrokerRegistration* registration = image.broker(broker);
  if (registration == nullptr) return ErrorCode::BROKER_ID_NOT_REGISTERED;
  if (!registration->fenced) add_fencing(image, broker, rules, write);
  write.push_back({UnregisterBrokerRecord{broker}});
  return ErrorCode::NONE;
}

}  // namespace kafkasim::core
