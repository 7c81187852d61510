// The consumer groups of one coordinator, and what it needs to revert their writes.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/id_map.hpp"
#include "core/group/classic/classic_group.hpp"
#include "core/group/consumer/consumer_group.hpp"
#include "core/group/deadlines.hpp"

namespace kafkasim::core {

/// An operation changes the state at once, and Kafka reverts it if the log refuses its records (R5.4).
struct UnconfirmedChange {
  GroupId group;
  std::vector<ConsumerGroupRecord> undo{};
  std::vector<Note> notes{};                   // they are reported when the log has accepted the records
  bool created = false;                        // the operation created the consumer group
  std::optional<ClassicGroup> classic{};       // the classic group that it converted
  std::optional<ConsumerGroup> deleted{};      // the consumer group that it converted or deleted
  std::map<DeadlineKey, Instant> deadlines{};  // of `classic` or `deleted`
  std::optional<DeadlineKey> trigger{};        // the deadline that started it
  friend bool operator==(const UnconfirmedChange&, const UnconfirmedChange&) = default;
  FIELDS(group, undo, notes, created, classic, deleted, deadlines, trigger)
};

struct ConsumerGroups {
  IdMap<GroupId, ConsumerGroup> groups;
  std::map<std::uint64_t, UnconfirmedChange> unconfirmed;  // by the token of the write; empty between turns
  std::set<DeadlineKey> initial_sessions;                  // no request has renewed them since start_timers()
  SubscribableTopics topics;
  ConsumerGroupRules rules;
  friend bool operator==(const ConsumerGroups&, const ConsumerGroups&) = default;
  FIELDS(groups, unconfirmed, initial_sessions, topics, rules)
};

/// One request or deadline of a consumer group, from its start until its records are handed to the broker.
struct ConsumerOperation {
  ConsumerStep step;
  UnconfirmedChange change;
  GroupRecords records{};  // those that precede step.records
};

}  // namespace kafkasim::core
