// An incident: the waits of a second or more that overlap in time, of all clients of a run.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/common/text/message.hpp"
#include "sim/record/result/finding.hpp"

namespace kafkasim::sim {

/// The first two are those of a producer. An earlier measure of a client is closer to the cause of a wait.
enum class WaitMeasure : std::uint8_t { write_outage, acknowledgement, pause, delivery, delivery_gap };

/// The Problem::metric that has the maximum of this measure over the run.
Figure figure_of(WaitMeasure measure);

/// The longest wait of one partition.
struct PartitionWait {
  std::string partition;
  Span span;
};

/// The waits of one client by one measure. All times come from the history, and none from a sample.
struct IncidentFigure {
  WaitMeasure measure = WaitMeasure::write_outage;
  std::string client;  // with all its instances
  Message subject{};   // such as "producer checkout"
  Duration time{};     // of the longest wait
  Span longest{};
  /// Each partition with a wait, in the order of their begin. A pause counts however brief it is.
  std::vector<PartitionWait> partitions{};
  std::vector<std::string> topics{};  // of the client
  std::int64_t all_partitions = 0;    // of these topics
  std::int64_t episodes = 1;          // of a second or more; waits that overlap are one episode
  bool is_open = false;               // the longest wait lasts until the run ends
  bool is_minor = false;              // it is brief, or another figure of the client shows the same wait
};

/// A wait whose states the incident tells.
struct ExplainedWait {
  WaitMeasure measure = WaitMeasure::write_outage;
  Message subject;
  std::string partition;  // empty for an outage of a whole producer
  Span span{};
  bool is_longest = false;  // of its figure
  Finding finding{};
  std::vector<Message> sentences{};  // wait_states() of the finding
};

/// A line of the timeline.
struct IncidentEvent {
  Instant at{};
  Message message;
};

struct Incident {
  Span span{};
  /// All its waits belong to the start-up of one group. Only such an incident can overlap another one.
  bool of_start_up = false;
  std::vector<IncidentFigure> figures{};  // producers first; those of one client follow each other
  std::vector<ExplainedWait> waits{};     // in the order of the figures
  /// The timeline entries at its begin, and those that its waits cite. They are no claim of a cause.
  std::vector<IncidentEvent> events{};
  std::vector<std::size_t> measured_problems{};  // in Result::problems: their total is one of its figures
  std::int64_t rank = 0;  // comparable with Problem::rank

  Duration longest_wait() const;
};

/// The time that both spans cover. It is negative if they are apart.
Duration shared_time(Span a, Span b);

/// The time from the first to the last moment of the state that a sentence reports. Empty if it gives no time.
std::optional<Span> times_of(const Message& sentence);

}  // namespace kafkasim::sim
