// The partitions of an internal topic that a coordinator leads, each with its state (R5.1, R5.2, R4.8).
#pragma once

#include <cstdint>

#include "core/base/dense_map.hpp"
#include "core/base/error_code.hpp"
#include "core/base/fields.hpp"
#include "core/base/ids.hpp"

namespace kafkasim::core {

/// A Shard has the members `epoch`, the leader epoch of its partition, and `loading`, which is true until its log is
/// read.
template <class Shard>
class Shards {
 public:
  /// The shard that handles the requests for a partition. `shard` is null unless error == NONE.
  struct Route {
    std::int32_t partition = 0;
    Shard* shard = nullptr;
    ErrorCode error = ErrorCode::NOT_COORDINATOR;
  };
  Route route(std::int32_t partition) {
    version_.increment();
    const auto found = shards_.find(partition);
    if (found == shards_.end()) return {partition, nullptr, ErrorCode::NOT_COORDINATOR};
    if (found->second.loading) return {partition, nullptr, ErrorCode::COORDINATOR_LOAD_IN_PROGRESS};
    return {partition, &found->second, ErrorCode::NONE};
  }

  /// A new shard starts as loading. An existing shard keeps its state and gets the new epoch.
  Shard& elect(std::int32_t partition, LeaderEpoch epoch) {
    version_.increment();
    Shard& shard = shards_[partition];
    shard.epoch = epoch;
    return shard;
  }
  void resign(std::int32_t partition) {
    version_.increment();
    shards_.erase(partition);
  }

  bool leads(std::int32_t partition) const { return shards_.contains(partition); }
  bool loading(std::int32_t partition) const {
    const Shard* shard = find(partition);
    return shard != nullptr && shard->loading;
  }
  /// Returns the shard if it is loading in `epoch`. Returns null if it is loaded or a later election has happened.
  Shard* loading_in(std::int32_t partition, LeaderEpoch epoch) {
    Shard* shard = find(partition);
    return shard != nullptr && shard->loading && shard->epoch == epoch ? shard : nullptr;
  }
  /// Returns null if the coordinator does not lead the partition. The shard may still be loading. Like all pointers to
  /// shards, the result is valid until the next elect() or resign().
  Shard* find(std::int32_t partition) {
    version_.increment();
    const auto found = shards_.find(partition);
    return found == shards_.end() ? nullptr : &found->second;
  }
  const Shard* find(std::int32_t partition) const {
    const auto found = shards_.find(partition);
    return found == shards_.end() ? nullptr : &found->second;
  }

  /// Increases with every call that may change a shard. An observer can skip the shards while the value is unchanged.
  std::uint64_t version() const { return version_.value; }

  // Iterates over pairs of partition number and shard, ordered by partition.
  auto begin() {
    version_.increment();
    return shards_.begin();
  }
  auto end() { return shards_.end(); }
  auto begin() const { return shards_.begin(); }
  auto end() const { return shards_.end(); }

  friend bool operator==(const Shards&, const Shards&) = default;
  FIELDS(shards_)
  NOT_STATE(version_)  // only observers use it

 private:
  struct Version {
    std::uint64_t value = 0;
    void increment() { ++value; }
    friend bool operator==(Version, Version) { return true; }
  };

  DenseMap<std::int32_t, Shard> shards_;
  Version version_;
};

}  // namespace kafkasim::core
