// The ledger of a group: each sent or preloaded record has one fate. docs/reference/measurements.md has the rules.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

#include "core/base/id_map.hpp"
#include "core/base/ids.hpp"
#include "sim/run/history/dated_count.hpp"
#include "sim/run/history/interval_set.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {

class SentRecords;
class View;
struct GroupSpec;

/// If several apply to a record, for example to two copies of it, the record has the first one.
enum class Fate : std::uint8_t {
  twice,  // or more often
  once,
  dead_lettered,  // and the dead letter is not lost
  given_up,
  deduplicated,  // the application took it for the record that it had processed at that offset
  waiting,
  dead_letter_lost,
  forwarded,  // sent to a retry topic, where no copy of it waits
  archived,
  dropped,  // delivered, and neither finished nor to be delivered again
  skipped,
  deleted,  // before the group's position reached it
  before_start,
  compacted,
  lost,
  failed,
  failed_commit,  // aborted, although its application never chooses to abort
  aborted,
  not_meant,  // for another reason than compaction or an abort
};
inline constexpr std::size_t kFates = static_cast<std::size_t>(Fate::not_meant) + 1;

constexpr bool counts_as_missing(Fate fate) {
  return fate != Fate::twice && fate != Fate::once && fate != Fate::waiting && fate != Fate::compacted &&
         fate != Fate::aborted && fate != Fate::not_meant;
}

struct PartitionLedger {
  DatedCount skipped;           // Fate::skipped, and the aborted records that a read_uncommitted member has passed
  IntervalSet skipped_offsets;  // of those in the current log of the first cluster, one for each record
  std::int64_t never_processed = 0;  // Fate::dropped and Fate::archived
  std::int64_t unfinished = 0;       // Fate::waiting, and held by a member or below the group's position
};

struct GroupLedger {
  std::array<std::int64_t, kFates> fates{};
  IdMap<TopicPartition, PartitionLedger> partitions;
  // The unreceived records below the group's start that its isolation level does not hide, and the deleted part of
  // them. Unlike Fate::before_start, they include preloaded records.
  std::int64_t below_start = 0, deleted_below_start = 0;
  // The forwarded records that the group has processed after another one of their lineage, by their sender.
  IdMap<HostIndex, std::int64_t> further_copies;

  std::int64_t operator[](Fate fate) const { return fates[static_cast<std::size_t>(fate)]; }
  std::int64_t missing() const;
  std::int64_t not_meant() const {
    return (*this)[Fate::compacted] + (*this)[Fate::aborted] + (*this)[Fate::not_meant];
  }
  std::int64_t never_processed() const { return (*this)[Fate::dropped] + (*this)[Fate::archived]; }
};

/// Asserts that the fates add up to the number of records.
GroupLedger make_ledger(const View& view, const GroupSpec& group, SentRecords& sent);
GroupLedger make_ledger(const View& view, const GroupSpec& group);

}  // namespace kafkasim::sim
