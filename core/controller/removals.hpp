// The controller's decisions on requests that remove a topic or a broker.
#pragma once

#include "core/base/error_code.hpp"
#include "core/controller/partition_changes.hpp"

namespace kafkasim::core {

/// OP-1. Appends the deletion to `write`, or returns the error for the response. `enabled` is delete.topic.enable.
/// The caller reports Decision::topic_deleted and the note TopicDeleted when the record is committed.
ErrorCode delete_topic(const MetadataImage& image, TopicId topic, bool enabled, Write& write);

/// OP-6. The broker leaves every ISR and every leadership, and then its registration is removed. It stays in the
/// replica lists. The caller reports Decision::broker_unregistered.
ErrorCode unregister_broker(const MetadataImage& image, BrokerId broker, const ElectionRules& rules, Write& write);

}  // namespace kafkasim::core
