// Consumer groups over time: states, who owns what, where they stand, what they committed, who joined a rebalance when.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/protocol/notes.hpp"
#include "sim/record/replay/curve.hpp"
#include "sim/run/kernel/event.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {
struct World;
class JsonWriter;
}  // namespace kafkasim::sim

namespace kafkasim::sim::page {

class Logs;
struct Detail;

class Groups {
 public:
  Groups(const World& world, Duration rest);

  /// An event that reached this host is over: its member may stand elsewhere now.
  void look(const World& world, HostIndex host, Instant at);
  /// A coordinator has served its JoinGroup.
  void joined(HostIndex member, Instant at);
  void on(const World& world, const GroupStateChanged& note);
  void on(const World& world, HostIndex who, const PartitionsAssigned& note);
  void on(const World& world, HostIndex who, const PartitionsRevoked& note);
  void on(const World& world, HostIndex who, const PositionSet& note);
  void on(const World& world, HostIndex who, const OffsetsCommitted& note);

  /// Key `groups`.
  void write(JsonWriter& json, const World& world, const Logs& logs, const Detail& detail) const;

 private:
  struct State {
    Instant at{};
    GroupStateChanged::State state = GroupStateChanged::State::empty;
    std::int32_t generation = 0, members = 0;
  };
  struct Owned {
    Instant at{};
    HostIndex who = 0;
    std::vector<TopicPartition> partitions;
  };
  struct Group {
    std::string name;
    bool fixed = false;  // partitions are assigned by hand
    std::vector<State> states{};
    std::vector<Owned> owners{};
    std::vector<std::pair<Instant, HostIndex>> joins{};  // while a rebalance is under way
    std::map<TopicPartition, Curve> positions{}, commits{};
  };
  Group* of(HostIndex member);
  void write(JsonWriter& json, const World& world, const Group& group) const;

  Duration rest_;
  std::vector<Group> groups_;
  std::vector<std::optional<std::size_t>> group_of_;  // by host
};

}  // namespace kafkasim::sim::page
