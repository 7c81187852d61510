// The verbs that cause faults of disks and wall clocks.
// verb_definition.hpp explains the parts of a verb.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "sim/scenario/model/verb_definition.hpp"

namespace kafkasim::sim::verbs {

// Descriptions that several keys share.
inline constexpr std::string_view kDir =
    "The log directory: its number, starting at 1, a partition that it holds, or `all`.";
inline constexpr std::string_view kForDisk =
    "Repairs the disk after this time. An offline directory stays offline until the broker restarts, and a halted "
    "broker needs a `start`.";

inline constexpr std::string_view kReplicaRereadsLog = "a replica that lost its data reads the log from its start";

/// A fault of one log directory of a broker, or of all of them.
struct DiskFault : Action {
  int dir = 0;                              // starts at 1; 0: all directories, unless `dir_of` is set
  std::optional<AssignedPartition> dir_of;  // selects the directory that holds this partition

  void read(ActionReader& in);
  static bool apply(World& world, std::size_t index);
  static void revert(World& world, std::size_t index, const std::vector<FaultOn>& ended);
};

/// Every write to the directory fails.
struct DiskFailure : DiskFault {
  std::string_view needs_history(const Scenario& /*scenario*/) const override { return kReplicaRereadsLog; }
};

struct SlowDisk final : DiskFault {
  static constexpr Verb kVerb{
      .name = "slow_disk",
      .weight = 95,
      .words = {"has a slow disk", "have slow disks", "has normal disk speed again", "have normal disk speed again"},
      .affects = Affects::disks,
      .fault = true,
      .undoable = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/slow_disk", ValueKind::targets, "",
       "Slows down the disk of a broker or controller. It sees no error. The entry needs `by`, `fsync` or both.",
       "{ at: 10s, slow_disk: broker 2, by: 100x, for: 20s }"},
      {"timeline/*/slow_disk/by", ValueKind::free_form, "",
       "The factor by which appends, disk reads and flushes take longer, from `1x` to `10000x`.", "100x", "10x"},
      {"timeline/*/slow_disk/fsync", ValueKind::added_duration, "0s", "The time to add to each fsync.", "+200ms"},
      {"timeline/*/slow_disk/dir", ValueKind::free_form, "all", kDir, "orders-0", "2 or orders-0"},
      {"timeline/*/slow_disk/for", ValueKind::draw, "", "Restores the speed of the disk after this time.", "20s"},
  };

  Ratio factor{1, 1};  // multiplies the time of appends, disk reads and flushes
  Duration fsync{};    // added to each fsync

  void read(ActionReader& in);
};

struct FillDisk final : DiskFailure {
  static constexpr Verb kVerb{
      .name = "fill_disk",
      .weight = 100,
      .words = {"has a full disk", "have full disks", "has free disk space again", "have free disk space again"},
      .affects = Affects::disks,
      .fault = true,
      .undoable = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/fill_disk", ValueKind::targets, "",
       "Fills the disk of a broker, so that every write fails. The log directory goes offline at the next write. If it "
       "is the broker's first directory, the broker halts. A KRaft controller halts at once.",
       "{ at: 10s, fill_disk: broker 2, for: 20s }"},
      {"timeline/*/fill_disk/dir", ValueKind::free_form, "all", kDir, "2", "2 or orders-0"},
      {"timeline/*/fill_disk/for", ValueKind::draw, "", kForDisk, "20s"},
  };
};

struct FailDisk final : DiskFailure {
  static constexpr Verb kVerb{
      .name = "fail_disk",
      .weight = 100,
      .words = {"has a disk failure", "have disk failures", "has a working disk again", "have working disks again"},
      .affects = Affects::disks,
      .fault = true,
      .undoable = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/fail_disk", ValueKind::targets, "",
       "Breaks the disk of a broker. The effect is the same as that of `fill_disk`, and the data on the disk is kept.",
       "{ at: 10s, fail_disk: broker 2, dir: 2 }"},
      {"timeline/*/fail_disk/dir", ValueKind::free_form, "all", kDir, "2", "2 or orders-0"},
      {"timeline/*/fail_disk/for", ValueKind::draw, "", kForDisk, "20s"},
  };
};

struct LoseData final : Action {
  static constexpr Verb kVerb{.name = "lose_data",
                              .weight = 100,
                              .words = {"loses data", "lose data"},
                              .fault = true,
                              .can_lose_data = true,
                              .reports_failure = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/lose_data", ValueKind::targets, "",
       "Deletes log data from the disk of a broker. The broker must be down, or the run fails. The entry needs "
       "`partitions`, `to` or `all`.",
       "[{ at: 10s, crash: broker 2, for: 15s }, { lose_data: broker 2, all: true }]"},
      {"timeline/*/lose_data/partitions", ValueKind::names, "",
       "The partitions that lose data. The default is all partitions on the broker.", "[orders-0]"},
      {"timeline/*/lose_data/to", ValueKind::count, "",
       "Truncates the logs to this offset. Records with lower offsets are kept. Without `to`, the partitions lose all "
       "their records.",
       "100", "", 0},
      {"timeline/*/lose_data/all", ValueKind::boolean, "false",
       "Replaces the disk with an empty one. The broker also loses its copy of the metadata log. It cannot be combined "
       "with `partitions` or `to`. It also applies to a KRaft controller, if a majority of the controllers still has "
       "the committed metadata afterwards. Otherwise the run fails.",
       "true"},
      {"timeline/*/lose_data/marker", ValueKind::words, "",
       "With `clean`, the broker keeps the clean shutdown marker of an earlier `shutdown`, so the controller cannot "
       "tell that data is missing. By default the marker is deleted too.",
       "clean", "clean"},
  };

  std::vector<AssignedPartition> partitions;  // empty: all partitions
  std::optional<std::int64_t> to;             // the offset to truncate to; none: all records are lost
  bool keep_marker = false;

  std::string_view needs_history(const Scenario& /*scenario*/) const override { return kReplicaRereadsLog; }
  void read(ActionReader& in);
  bool apply(World& world, std::size_t index) const;
};

struct Damage final : Action {
  static constexpr Verb kVerb{.name = "damage",
                              .weight = 100,
                              .words = {"has a damaged log", "have damaged logs"},
                              .fault = true,
                              .can_lose_data = true,
                              .reports_failure = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/damage", ValueKind::targets, "",
       "Damages a segment file of a broker. The broker must be down, or the run fails. After a crash, log recovery "
       "truncates the log at the damage. After a clean shutdown, the broker does not check the log. The entry needs "
       "`partition` and one of `cut`, `append` and `flip`.",
       "[{ at: 10s, crash: broker 2, for: 15s }, { damage: broker 2, partition: orders-0, cut: 30B }]"},
      {"timeline/*/damage/partition", ValueKind::free_form, "", "The partition whose log is damaged.", "orders-0",
       "orders-0"},
      {"timeline/*/damage/cut", ValueKind::size, "",
       "Removes this many bytes from the end of the log, like an incomplete write.", "30B", "", 1},
      {"timeline/*/damage/append", ValueKind::size, "", "Appends this many zero bytes to the active segment.", "50B",
       "", 1, 1'073'741'824},
      {"timeline/*/damage/flip", ValueKind::count, "",
       "Changes a byte in the batch that holds this offset, so that its checksum is wrong.", "10", "", 0},
  };

  AssignedPartition partition;
  std::optional<std::int64_t> cut, append;  // bytes
  std::optional<std::int64_t> flip;         // an offset

  std::string_view needs_history(const Scenario& /*scenario*/) const override { return kReplicaRereadsLog; }
  void read(ActionReader& in);
  bool apply(World& world, std::size_t index) const;
};

struct Clock final : Action {
  static constexpr Verb kVerb{
      .name = "clock",
      .weight = 90,
      .words = {"has clock skew", "have clock skew", "has the correct time again", "have the correct time again"},
      .fault = true,
      .undoable = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/clock", ValueKind::targets, "",
       "Makes the wall clock of a machine wrong. This affects record timestamps, time-based retention and the "
       "assignment interval of a coordinator. Timeouts use "
       "a monotonic clock and are not affected. The entry needs `by`, `drift` or both.",
       "{ at: 10s, clock: checkout, by: -2h }"},
      {"timeline/*/clock/by", ValueKind::added_duration, "0s",
       "The offset of the clock. A positive value sets it ahead, and a negative value sets it back.", "+5min", "",
       -86'400'000'000'000'000, 86'400'000'000'000'000},
      {"timeline/*/clock/drift", ValueKind::free_form, "0ppm",
       "How much too fast the clock runs, from `-500000ppm` to `1000000ppm`. A negative value makes it run slow.",
       "100ppm", "100ppm"},
      {"timeline/*/clock/for", ValueKind::draw, "", "Corrects the clock after this time.", "20s"},
  };

  Duration by{};               // the offset of the clock; a positive value sets it ahead
  std::int64_t drift_ppb = 0;  // parts per billion

  void read(ActionReader& in);
  static bool apply(World& world, std::size_t index);
  static void revert(World& world, std::size_t index, const std::vector<FaultOn>& ended);
};

inline constexpr VerbList<SlowDisk, FillDisk, FailDisk, LoseData, Clock, Damage> kMachineVerbs;

}  // namespace kafkasim::sim::verbs
