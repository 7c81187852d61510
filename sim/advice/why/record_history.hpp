// Repeats a run to follow one record. That run can have its own thread, so that the reruns need not wait for it.
#pragma once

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
  /// Without a thread of its own, the constructor waits for the run.
  RecordHistory(const std::shared_ptr<const Scenario>& scenario, const RecordName& record, bool has_own_thread);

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
