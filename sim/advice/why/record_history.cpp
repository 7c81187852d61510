#include "sim/advice/why/record_history.hpp"

#include <system_error>

#include "sim/record/recorder/trail/trail_recorder.hpp"
#include "sim/run/simulation/simulation.hpp"

namespace kafkasim::sim {

RecordHistory::RecordHistory(const std::shared_ptr<const Scenario>& scenario, const RecordName& record, RunOn run_on) {
  if (run_on == RunOn::calling_thread) {
    follow(scenario, record);
    return;
  }
  try {
    thread_.emplace([this, scenario, record] { follow(scenario, record); });
  } catch (const std::system_error&) {  // the system cannot start a thread
    follow(scenario, record);
  }
}

void RecordHistory::follow(const std::shared_ptr<const Scenario>& scenario, const RecordName& record) {
  try {
    Simulation simulation{scenario};
    TrailRecorder recorder{simulation.world(), record};
    simulation.observe(&recorder);
    simulation.run();
    for (const Trail& trail : recorder.finish(simulation.world())) {
      place_ = record_place(simulation.view(), trail);
      events_ = record_events(simulation.view(), trail);
    }
  } catch (...) {
    error_ = std::current_exception();
  }
}

void RecordHistory::add_to(Answer& answer) {
  thread_.reset();  // waits for the thread
  if (error_) std::rethrow_exception(error_);
  answer.place = place_;
  answer.record_events = events_;
}

}  // namespace kafkasim::sim
