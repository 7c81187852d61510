// A finding: a problem that one client had, its cause, and the events that prove it.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/base/ids.hpp"
#include "sim/record/facts/impairment.hpp"
#include "sim/record/result/cause.hpp"
#include "sim/record/result/harm.hpp"

namespace kafkasim::sim {

/// Every clause states a recorded fact, so the clauses are true even if the cause is unknown.
struct Explanation {
  Cause cause = Cause::unknown;
  std::vector<Message> reasons{};       // from the symptom to its root
  std::set<std::uint64_t> evidence{};   // events in the trace
  std::set<std::size_t> impairments{};  // that it blames
  std::optional<HostIndex> host{};      // the producer, member, broker or queue whose behaviour decided
  TopicPartition partition{};           // where it was decided

  Message reason() const { return clauses(reasons); }
  /// Adds the clauses and the evidence of `deeper`, and takes its cause if this one has none.
  void append(const Explanation& deeper);
  /// Takes in an explanation that differs only in names. Returns false, and changes nothing, otherwise.
  bool absorb(const Explanation& other);
};

struct Finding {
  /// What the amount measures. An incident has its own time; the others sum up the run.
  enum class Scope : std::uint8_t { incident, maximum, p99, median, end_of_traffic, end_of_run };

  Harm harm = Harm::lost;
  std::string of;  // a producer, group, pipeline, sender or the consumers of a queue
  Message symptom;
  std::int64_t amount = 0;  // records, calls or nanoseconds
  Stamp stamp{};            // where the story shows it
  Instant from = kNever, to = kNever;
  std::vector<TopicPartition> partitions{};
  Explanation why{};
  int weight = 0;  // in the story; 0 leaves it out
  Scope scope = Scope::incident;
  std::size_t number = 0;     // of an outage or a pause, as `why outage:2` counts them
  std::int64_t part = 0;      // a second count that the symptom shows
  std::int64_t example = -1;  // the index of one lost record

  // The names behind the indices, for those who have only the result.
  std::vector<std::string> partition_names{};
  std::string deciding_host{}, deciding_topic{};
  BrokerId deciding_broker{};
  std::set<std::size_t> entries{};  // of the timeline, which injected the impairments
};

}  // namespace kafkasim::sim
