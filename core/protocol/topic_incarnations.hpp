// Tells apart topics that had the same name at different times. Kafka uses topic ids for that (KIP-516).
#pragma once

#include <cstdint>

#include "core/base/fields.hpp"
#include "core/base/id_map.hpp"
#include "core/base/ids.hpp"
#include "core/base/shared_map.hpp"

namespace kafkasim {

/// A TopicId stands for a name. The incarnation of a topic is the number of times that its name was deleted before.
/// The two together stand for Kafka's topic id. Copies share their entries, so a request can carry all of them.
class TopicIncarnations {
 public:
  std::int32_t of(TopicId topic) const {
    if (deletions_.empty()) return 0;
    const auto found = deletions_.find(topic);
    return found == deletions_.end() ? 0 : found->second;
  }
  void count_deletion(TopicId topic) { ++deletions_[topic]; }
  /// Whether no topic was ever deleted.
  bool empty() const { return deletions_.empty(); }
  /// The names that were deleted, each with its current incarnation.
  auto begin() const { return deletions_.begin(); }
  auto end() const { return deletions_.end(); }

  friend bool operator==(const TopicIncarnations&, const TopicIncarnations&) = default;
  FIELDS(deletions_)

 private:
  SharedMap<IdMap<TopicId, std::int32_t>> deletions_;
};

}  // namespace kafkasim
