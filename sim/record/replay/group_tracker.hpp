// Records the curves of the positions and commits of each group, the partitions that each member believes to own, and
// the times at which members joined.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/id_map.hpp"
#include "core/protocol/notes.hpp"
#include "sim/record/replay/curve.hpp"
#include "sim/run/kernel/event.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {
struct Facts;
struct World;
class JsonWriter;
}  // namespace kafkasim::sim

namespace kafkasim::sim::page {

class LogTracker;
struct Resolution;

class GroupTracker {
 public:
  /// See Curve for `min_plateau`.
  GroupTracker(const World& world, Duration min_plateau);

  /// Samples the positions of the group of `host`, if it is a consumer. Call it after an event that reached this host.
  void update(const World& world, HostIndex host, Instant at);
  /// Records that the coordinator has handled a JoinGroup request of this member.
  void joined(HostIndex member, Instant at);
  void on(const World& world, HostIndex member, const PartitionsAssigned& note);
  void on(const World& world, HostIndex member, const PartitionsRevoked& note);
  void on(const World& world, HostIndex member, const PositionSet& note);
  void on(const World& world, HostIndex member, const OffsetsCommitted& note);
  void on(const World& world, const TopicDeleted& note);

  /// Writes the key `groups`.
  void write(JsonWriter& json, const World& world, const Facts& facts, const LogTracker& logs,
             const Resolution& resolution) const;

 private:
  /// The partitions that a member owns from `at` on.
  struct Assignment {
    Instant at{};
    HostIndex member = 0;
    std::vector<TopicPartition> partitions;
  };
  struct Group {
    std::string name;
    bool manual = false;  // the partitions are assigned manually with assign()
    bool share = false;   // a share group: `positions` has the number of complete offsets
    std::vector<Assignment> owners{};
    std::vector<std::pair<Instant, HostIndex>> joins{};  // the time and the sender of each JoinGroup request
    IdMap<TopicPartition, Curve> positions{}, commits{};
    /// The last values of `positions`, in the order of the history. An update looks up only the curves that change.
    std::vector<std::pair<TopicPartition, std::int64_t>> latest{};
  };
  Group* find_group(HostIndex member);
  void write(JsonWriter& json, const World& world, const Group& group) const;

  Duration min_plateau_;
  std::vector<Group> groups_;
  std::vector<std::optional<std::size_t>> group_of_;  // by host
};

}  // namespace kafkasim::sim::page
