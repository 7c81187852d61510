// The harms to records in a finished run. They are the problems that `run` lists, without waits.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/common/text/message.hpp"
#include "sim/record/result/symptom_kind.hpp"

namespace kafkasim::sim {

class Simulation;

/// One kind of problem of one client.
struct RecordHarm {
  Figure figure = Figure::lost;
  std::string client;
  std::int64_t count = 0;
  Message statement{};
};

/// The line of `expect` that states a count.
std::string count_expectation(Figure figure, const std::string& client, std::int64_t count);

/// What a run has done to the records of all clients.
struct ProcessingOutcome {
  std::int64_t twice = 0;    // the worker's input records that were processed more than once
  std::int64_t missing = 0;  // those that will never be processed
  std::vector<RecordHarm> harms{};

  std::int64_t count_of(Figure figure, const std::string& client) const;
  /// The harms with a higher count than in `baseline`.
  std::vector<RecordHarm> worse_than(const ProcessingOutcome& baseline) const;
};

/// `worker` is a pipeline or a consumer group. The simulation must have ended.
ProcessingOutcome processing_outcome(const Simulation& run, const std::string& worker);

}  // namespace kafkasim::sim
