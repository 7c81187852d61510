// Turns the trail of a record, the recorded steps from send() to its deliveries, into the messages that `why` prints.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/common/text/message.hpp"
#include "sim/record/recorder/trail/trail.hpp"

namespace kafkasim::sim {

class View;

/// One event in the history of a record.
struct RecordEvent {
  Instant at{};
  std::uint64_t event = 0;  // the number of the simulation event
  Message message;
  bool is_minor = false;  // a detail such as a retry or a replication, which a short history leaves out
};

/// The events from the call of send() to the deliveries. The trail also has the steps after a delivery and the state of
/// the record at the end of the run, which the list leaves out.
std::vector<RecordEvent> record_events(const View& view, const Trail& trail);
/// The partition and the offset of the last append, such as "orders-0@42". It is empty without an append.
std::string record_place(const View& view, const Trail& trail);

}  // namespace kafkasim::sim
