// Lists the waits of all clients, with the exact times that the history has. The metrics are the maxima of these waits.
#pragma once

#include <string>
#include <vector>

#include "sim/analysis/causes/analyzer.hpp"
#include "sim/record/result/incident.hpp"

namespace kafkasim::sim {

/// A producer with all its instances, or a group.
struct WaitingClient {
  std::string name;
  Message subject;
  std::vector<TopicId> topics{};
  /// A second, unless linger.ms and fetch.max.wait.ms make the client's usual waits about as long.
  Duration shortest = 1s;
};

struct MeasuredWait {
  std::size_t client = 0;  // in MeasuredWaits::clients
  WaitMeasure measure = WaitMeasure::write_outage;
  std::int32_t owner = 0;      // as for Analyzer::roots()
  TopicPartition partition{};  // unknown for an outage of a whole producer
  Span span{};
  Span period{};          // it contains `span`, and the waits of the other records that were late at the same time
  bool is_brief = false;  // it is no incident by itself
  bool of_start_up = false;

  Duration length() const { return span.end - span.begin; }
  bool is_of_record() const { return measure == WaitMeasure::acknowledgement || measure == WaitMeasure::delivery; }
  bool is_of_producer() const { return measure <= WaitMeasure::acknowledgement; }
};

struct MeasuredWaits {
  std::vector<WaitingClient> clients;  // producers first
  std::vector<MeasuredWait> waits;     // each pause, and each other wait of a second or more
};

/// It leaves out real applications, and groups that poll only when the timeline says so.
MeasuredWaits measure_waits(const Analyzer& analyzer);

}  // namespace kafkasim::sim
