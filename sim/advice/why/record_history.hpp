// Repeats a run to collect the history of one record: its events from send() to its deliveries. That run can have its
// own thread, so that the search for fixes need not wait for it.
#pragma once

#include <cstdint>
#include <exception>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/advice/why/answer.hpp"
#include "sim/common/util/thread.hpp"
#include "sim/record/recorder/trail/trail.hpp"

namespace kafkasim::sim {

class RecordHistory {
 public:
  enum class RunOn : std::uint8_t { calling_thread, own_thread };

  /// Starts the run. With RunOn::calling_thread, the constructor returns only after the run.
  RecordHistory(const std::shared_ptr<const Scenario>& scenario, const RecordName& record, RunOn run_on);

  /// Waits for the run, and sets the answer's `place` and `record_events`. Throws what the run has thrown.
  void add_to(Answer& answer);

 private:
  void follow(const std::shared_ptr<const Scenario>& scenario, const RecordName& record);

  std::string place_;
  std::vector<RecordEvent> events_;
  std::exception_ptr error_;
  std::optional<Thread> thread_;  // the last member, so that the thread ends before the other members do
};

}  // namespace kafkasim::sim
