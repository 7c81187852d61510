#include "sim/why/examined.hpp"

#include <string>
#include <utility>

#include "core/base/invariant.hpp"
#include "sim/measure/evaluate.hpp"
#include "sim/report/observers.hpp"
#include "sim/text/number_text.hpp"

namespace kafkasim::sim {

ExaminedRun::ExaminedRun(std::shared_ptr<const Scenario> scenario)
    : simulation_{std::move(scenario)}, lag_{simulation_.world()}, chronicle_{simulation_.world()} {
  ObserverList observers;
  observers.add(lag_);
  observers.add(chronicle_);
  simulation_.observe(&observers);
  try {
    simulation_.run();
  } catch (const InvariantViolation& broken) {
    throw InvariantViolation{std::string{broken.what()} + "\n  seed " +
                             std::to_string(simulation_.view().scenario().seed) + ", simulated time " +
                             clock_text(simulation_.now()) + ", event " + std::to_string(simulation_.events())};
  }
  simulation_.observe(nullptr);
  const View view = simulation_.view();
  verdict_ = judge(view);
  result_ = make_result(simulation_, verdict_, evaluate_expectations(view, verdict_), lag_);
  chronicle_.finish(simulation_.world());
  result_.story = tell(view, verdict_, chronicle_);
  examined_.emplace(view, chronicle_, verdict_, result_);
}

}  // namespace kafkasim::sim
