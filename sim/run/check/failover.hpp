// The checks of topics and groups that have failed over, and the lag of the mirror. After a failover, the logs of the
// second cluster take the place of a topic's logs. All functions accept a run without a mirror.
#pragma once

#include <cstdint>
#include <set>
#include <string_view>

#include "core/protocol/batch.hpp"
#include "sim/run/history/interval_set.hpp"

namespace kafkasim::sim {

class StoredRecords;
class View;
struct MovedClient;
struct Verdict;

/// Null unless the producer instance or group has failed over.
const MovedClient* moved_client(const View& view, std::string_view name);
/// Whether any client has failed over.
bool has_failover(const View& view);
/// Whether a client of the partition's topic has failed over.
bool is_failed_over(const View& view, TopicPartition tp);

/// The source offsets that consumers can read and that the mirror has not replicated. It is 0 for other partitions.
std::int64_t mirror_lag(const View& view, TopicPartition tp);
/// The age of the oldest of those records.
Duration mirror_lag_time(const View& view, TopicPartition tp);

/// What has become of the records of a source partition in the mirror.
struct MirrorCounts {
  std::int64_t mirrored = 0, duplicates = 0;  // `mirrored` includes the duplicates
  // The records that left the source before the mirror fetched them.
  std::int64_t compacted = 0;
  IntervalSet deleted{};  // their offsets

  std::int64_t not_mirrored() const { return compacted + deleted.size(); }
};
MirrorCounts mirror_counts(const View& view, TopicPartition tp);

/// Adds the records of the partitions that have failed over. It leaves out the mirror's duplicates.
void store_second_cluster(const View& view, StoredRecords& stored);
/// Adds the mirror's duplicates, and the records that groups skipped in the second cluster.
void judge_failover(const View& view, Verdict& verdict);
/// The replicated records that a group never received because it resumed after them.
std::int64_t skipped_in_remote_topic(const View& view, std::string_view group, TopicPartition tp);
/// The acknowledged batches of failed-over partitions at offsets that the mirror never reached.
std::set<PayloadId> unreplicated_batches(const View& view);

}  // namespace kafkasim::sim
