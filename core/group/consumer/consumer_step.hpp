// The input and the output of one operation on a consumer group.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include "core/base/time.hpp"
#include "core/group/consumer/rules.hpp"
#include "core/group/consumer/topic_metadata.hpp"
#include "core/protocol/config.hpp"
#include "core/protocol/consumer_group_records.hpp"
#include "core/protocol/notes.hpp"

namespace kafkasim::core {

enum class ConsumerTimer : std::uint8_t {
  session,
  revocation,  // the rebalance timeout of a member of the consumer protocol
  join,        // the rebalance timeout of a classic member that must rejoin
  sync,        // the rebalance timeout of a classic member that must send SyncGroup
  patterns,    // the resolution of the group's regular expressions; it has no member
};

struct ConsumerTimerChange {
  ConsumerTimer timer = ConsumerTimer::session;
  MemberId member;
  std::optional<Duration> delay{};  // no value cancels the timer
  bool keeps_running = false;       // a timer that is already set stays as it is
};

/// The group must become a classic group (R5.26).
struct Downgrade {
  std::set<MemberId> removed;  // these members are not part of the classic group
  bool rebalance = true;
  GroupStateChanged::Reason reason = GroupStateChanged::Reason::leave;
};

struct ConsumerStep {
  Instant wall;
  const BrokerConfig& config;
  const SubscribableTopics& topics;
  const ConsumerGroupRules& rules;

  std::vector<ConsumerGroupRecord> records{};  // to append as one batch; the group has applied them
  std::vector<ConsumerGroupRecord> undo{};     // the values that they replaced, in the same order
  std::vector<ConsumerTimerChange> timers{};
  std::vector<Note> notes{};
  std::optional<Downgrade> downgrade{};
};

}  // namespace kafkasim::core
