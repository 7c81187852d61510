// The verbs that cause network faults, and the verbs that end the effect of another entry.
// verb_definition.hpp explains the parts of a verb.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/model/verb_definition.hpp"

namespace kafkasim::sim::verbs {

// Descriptions that several keys share.
inline constexpr std::string_view kForLinks =
    "Restores the links after this time. Without `for`, the fault lasts until a `heal`.";
inline constexpr std::string_view kDirection =
    "The packets that are affected: those that the targets send (`out`), those that they receive (`in`), or `both`.";
inline constexpr std::string_view kSenders = "Affects only messages that these machines send.";
inline constexpr std::string_view kReceivers = "Affects only messages that are sent to these machines.";

/// The packets that a fault affects, seen from its targets.
enum class Direction : std::uint8_t { both, out, in };

struct NetworkFault : Action {
  static void revert(World& world, std::size_t index, const std::vector<FaultOn>& ended);
};

/// Intercepts the requests or the responses of one Kafka API.
struct MessageFault : NetworkFault {
  std::string type;                // as written, such as "Fetch request"
  std::vector<std::size_t> kinds;  // indexes of the alternatives of Request and Response
  bool responses = false;
  std::vector<Target> from;           // empty: all senders
  std::vector<Target> to;             // empty: all receivers
  std::optional<std::int64_t> count;  // the most messages to intercept; none: no limit

  TargetLists other_targets() const override { return {&from, &to}; }
  void read(ActionReader& in);
  bool apply(World& world, std::size_t index) const;
};

/// Ends the effect of another entry.
struct Reversal : Action {
  std::string id;  // of the other entry

  void read(ActionReader& in);
  bool apply(World& world, std::size_t index) const;
};

struct Isolate final : NetworkFault {
  static constexpr Verb kVerb{
      .name = "isolate",
      .weight = 100,
      .words = {"is isolated", "are isolated", "is no longer isolated", "are no longer isolated"},
      .affects = Affects::links,
      .fault = true,
      .undoable = true,
      .blocks_links = true,
      .time_sensitive = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/isolate", ValueKind::targets, "",
       "Drops all packets between the targets and every other machine, including the controller and the clients. The "
       "targets can still reach each other.",
       "{ at: 10s, isolate: leader of orders-0, except: clients, for: 20s }"},
      {"timeline/*/isolate/except", ValueKind::words, "",
       "With `clients`, producers and consumers can still reach the targets.", "clients", "clients"},
      {"timeline/*/isolate/for", ValueKind::draw, "", kForLinks, "20s"},
  };

  bool except_clients = false;

  void read(ActionReader& in);
  bool apply(World& world, std::size_t index) const;
};

struct Cut final : NetworkFault {
  static constexpr Verb kVerb{
      .name = "cut",
      .weight = 100,
      .words = {"is partitioned", "are partitioned", "is no longer partitioned", "are no longer partitioned"},
      .affects = Affects::links,
      .fault = true,
      .undoable = true,
      .blocks_links = true,
      .time_sensitive = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/cut", ValueKind::targets, "",
       "Drops all packets between the targets and the machines in `from`. All other links keep working.",
       "{ at: 10s, cut: leader of orders-0, from: controller, for: 20s }"},
      {"timeline/*/cut/from", ValueKind::targets, "", "The machines on the other side. This key is required.",
       "followers of orders-0"},
      {"timeline/*/cut/direction", ValueKind::words, "both", kDirection, "out", "both out in"},
      {"timeline/*/cut/for", ValueKind::draw, "", kForLinks, "20s"},
  };

  std::vector<Target> from;
  Direction direction = Direction::both;

  TargetLists other_targets() const override { return {&from}; }
  void read(ActionReader& in);
  bool apply(World& world, std::size_t index) const;
};

struct Partition final : NetworkFault {
  static constexpr Verb kVerb{.name = "partition",
                              .weight = 100,
                              .words = {"", "are split by a network partition"},
                              .affects = Affects::links,
                              .fault = true,
                              .undoable = true,
                              .blocks_links = true,
                              .time_sensitive = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/partition", ValueKind::free_form, "",
       "Creates a network partition. The value is a list of two or more groups, and each group is a list of targets. "
       "Packets between different groups are dropped. A machine in two groups reaches both. A machine in no group, "
       "such as the controller or a client, reaches every machine. Add `others` to one group to include all remaining "
       "machines.",
       "{ at: 10s, partition: [[leader of orders-0], [others]], for: 20s }", "[[broker 1], [broker 2, broker 3]]"},
      {"timeline/*/partition/for", ValueKind::draw, "", kForLinks, "20s"},
  };

  std::vector<std::vector<Target>> sides;

  TargetLists other_targets() const override {
    TargetLists lists;
    for (const std::vector<Target>& side : sides) lists.push_back(&side);
    return lists;
  }
  void read(ActionReader& in);
  bool apply(World& world, std::size_t index) const;
};

struct Degrade final : NetworkFault {
  static constexpr Verb kVerb{
      .name = "degrade",
      .weight = 100,
      .words = {"has a degraded link", "have degraded links", "has a normal link again", "have normal links again"},
      .affects = Affects::links,
      .fault = true,
      .undoable = true,
      .time_sensitive = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/degrade", ValueKind::targets, "",
       "Makes the network links of the targets slow or lossy. The entry needs at least one of `latency`, `jitter`, "
       "`loss` and `bandwidth`. The effects of several entries add up.",
       "{ at: 10s, degrade: broker 2, latency: 50ms, loss: 1%, for: 20s }"},
      {"timeline/*/degrade/to", ValueKind::targets, "",
       "Degrades only the links to these machines. The default is all links of the targets.", "broker 3"},
      {"timeline/*/degrade/latency", ValueKind::offset_distribution, "",
       "The latency to add in each affected direction. It cannot be negative.", "50ms"},
      {"timeline/*/degrade/jitter", ValueKind::duration_distribution, "",
       "A random delay to add to each message. A plain duration means a uniform distribution from 0 to that duration.",
       "10ms"},
      {"timeline/*/degrade/loss", ValueKind::share, "",
       "The share of TCP segments that are lost. TCP retransmits them, so applications see delays and no missing data.",
       "1%"},
      {"timeline/*/degrade/bandwidth", ValueKind::bandwidth, "",
       "A bandwidth limit for each direction. With `to`, it applies to each link. Without `to`, all links of a target "
       "share it.",
       "10Mbit/s", "", 1},
      {"timeline/*/degrade/direction", ValueKind::words, "both", kDirection, "out", "both out in"},
      {"timeline/*/degrade/for", ValueKind::draw, "", kForLinks, "20s"},
  };

  std::vector<Target> to;  // empty: all links of the targets
  Direction direction = Direction::both;
  DistributionSpec latency;
  DistributionSpec jitter;          // a constant means a uniform distribution from 0 to that value
  Ratio loss{};                     // the share of TCP segments
  std::int64_t bandwidth_bits = 0;  // per second; 0: unchanged

  TargetLists other_targets() const override { return {&to}; }
  void read(ActionReader& in);
  bool apply(World& world, std::size_t index) const;
};

struct Hold final : MessageFault {
  static constexpr Verb kVerb{.name = "hold",
                              .weight = 95,
                              .words = {"has messages held back", "have messages held back"},
                              .affects = Affects::links,
                              .fault = true,
                              .undoable = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/hold", ValueKind::free_form, "",
       "Holds back messages of one type until they are released, including those already in flight. The value is the "
       "name of a Kafka API, followed by `request` or `response`. Other messages are still delivered.",
       "{ at: 10s, hold: Fetch request, from: followers of orders-0, for: 5s }", "Fetch request"},
      {"timeline/*/hold/from", ValueKind::targets, "", kSenders, "broker 2"},
      {"timeline/*/hold/to", ValueKind::targets, "", kReceivers, "broker 1"},
      {"timeline/*/hold/count", ValueKind::count, "", "Holds only the first messages, up to this number.", "1", "", 1,
       1'000'000'000},
      {"timeline/*/hold/for", ValueKind::draw, "",
       "Releases the messages after this time. Without `for`, they are held until a `release`.", "5s"},
  };
};

struct Release final : Reversal {
  static constexpr Verb kVerb{.name = "release", .weight = 85, .harmless = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/release", ValueKind::name, "",
       "Ends the `hold` entry with this id and delivers the held messages in their original order.",
       "[{ id: late, at: 10s, hold: Produce response, to: checkout }, { at: 15s, release: late }]"},
  };
};

struct Drop final : MessageFault {
  static constexpr Verb kVerb{.name = "drop",
                              .weight = 95,
                              .words = {"has messages dropped", "have messages dropped"},
                              .affects = Affects::links,
                              .fault = true,
                              .undoable = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/drop", ValueKind::free_form, "",
       "Discards messages of one type. Each discarded message also resets its connection at both ends. The value has "
       "the same form as for `hold`.",
       "{ at: 10s, drop: Produce response, to: checkout, count: 1 }", "Produce response"},
      {"timeline/*/drop/from", ValueKind::targets, "", kSenders, "broker 1"},
      {"timeline/*/drop/to", ValueKind::targets, "", kReceivers, "checkout"},
      {"timeline/*/drop/count", ValueKind::count, "", "Discards only the first messages, up to this number.", "1", "",
       1, 1'000'000'000},
      {"timeline/*/drop/for", ValueKind::draw, "", "Stops discarding messages after this time.", "5s"},
  };
};

struct Heal final : Reversal {
  static constexpr Verb kVerb{.name = "heal", .weight = 85, .harmless = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/heal", ValueKind::name, "",
       "Ends network faults: `isolate`, `cut`, `partition`, `degrade`, `hold` and `drop`. The value is `all` or the id "
       "of one such entry.",
       "[{ at: 10s, isolate: broker 1 }, { at: 30s, heal: all }]"},
  };

  bool all_faults = false;  // `heal: all`; `id` is then unused

  void read(ActionReader& in);
  bool apply(World& world, std::size_t index) const;
};

struct Undo final : Reversal {
  static constexpr Verb kVerb{.name = "undo", .weight = 60, .harmless = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/undo", ValueKind::name, "",
       "Ends the effect of the entry with this id, as the end of its `for` would. It works for every verb that has "
       "`for`, except `sleep`.",
       "[{ id: kill, at: 10s, crash: broker 1 }, { when: fenced(broker 1), undo: kill }]"},
  };
};

/// The targets of the entry's `from` key. The list is empty if the verb has no such key.
inline std::vector<Target> from_targets(const Entry& entry) {
  if (const auto* cut = entry.get_if<Cut>()) return cut->from;
  const auto* fault = entry.get_if<MessageFault>();
  return fault == nullptr ? std::vector<Target>{} : fault->from;
}

inline constexpr VerbList<Isolate, Cut, Partition, Degrade, Hold, Release, Drop, Heal, Undo> kNetworkVerbs;

}  // namespace kafkasim::sim::verbs
