// The state of a rebalance listener (ConsumerRebalanceListener; C-51). The calling thread waits until it returns.
#pragma once

#include <optional>

#include "core/base/fields.hpp"
#include "core/client/consumer/application_call.hpp"
#include "core/client/consumer/membership.hpp"

namespace kafkasim::core::consumer {

/// The callbacks in which the application does work, so that the consumer must wait for them to return. The application
/// is notified of all rebalance events in any case.
struct ListenerCallbacks {
  bool revoked = false;  // also covers lost partitions
  bool assigned = false;
  friend bool operator==(const ListenerCallbacks&, const ListenerCallbacks&) = default;
  FIELDS(revoked, assigned)
};

/// A callback that has not returned yet.
struct RunningListener {
  AssignmentChange change;               // the part that has not been applied yet
  std::optional<ApplicationCall> outer;  // the suspended call, while the listener makes a call of its own
  bool unsubscribes = false;             // unsubscribe() invoked the listener; the member leaves afterwards
  bool closes = false;                   // close() was requested meanwhile and runs next
  friend bool operator==(const RunningListener&, const RunningListener&) = default;
  FIELDS(change, outer, unsubscribes, closes)
};

}  // namespace kafkasim::core::consumer
