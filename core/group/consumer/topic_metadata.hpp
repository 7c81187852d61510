// The part of the cluster's metadata that consumer groups depend on.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/protocol/metadata_records.hpp"

namespace kafkasim::core {

class SubscribableTopics {
 public:
  /// Takes constant time if the image has not changed since the last call.
  void update(const MetadataImage& image);

  /// 0 if the topic does not exist.
  std::int32_t partition_count(TopicId topic) const { return entry(topic).partitions; }
  /// Covers the topic's id, its partition count and the racks of its replicas. 0 if the topic does not exist.
  std::uint64_t hash(TopicId topic) const { return entry(topic).hash; }

  /// The end offset of the current image, of the last one that changed a hash, and of the last one with a new topic.
  std::int64_t version() const { return version_; }
  std::int64_t changed_version() const { return changed_version_; }
  std::int64_t new_topic_version() const { return new_topic_version_; }

  friend bool operator==(const SubscribableTopics&, const SubscribableTopics&) = default;
  FIELDS(entries_, version_, changed_version_, new_topic_version_)

 private:
  struct Entry {
    std::int32_t partitions = 0;
    std::uint64_t hash = 0;
    friend bool operator==(const Entry&, const Entry&) = default;
    FIELDS(partitions, hash)
  };
  Entry entry(TopicId topic) const {
    const auto index = static_cast<std::size_t>(topic.value());
    return index < entries_.size() ? entries_[index] : Entry{};
  }

  std::vector<Entry> entries_;  // by topic id
  std::int64_t version_ = -1;
  std::int64_t changed_version_ = 0;
  std::int64_t new_topic_version_ = 0;
};

}  // namespace kafkasim::core
