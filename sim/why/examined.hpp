// One run that is over, with everything that causes are read from.
#pragma once

#include <memory>
#include <optional>

#include "sim/record/chronicle.hpp"
#include "sim/record/lag_meter.hpp"
#include "sim/report/result.hpp"
#include "sim/report/story_causes.hpp"
#include "sim/simulation.hpp"
#include "sim/verdict/verdict.hpp"

namespace kafkasim::sim {

/// Looks on: whoever ran it keeps these until it is done.
class Examined {
 public:
  Examined(const View& view, const Chronicle& chronicle, const Verdict& verdict, const Result& result)
      : view_{view}, chronicle_{chronicle}, verdict_{verdict}, result_{result}, causes_{view_, chronicle_} {}
  Examined(const Examined&) = delete;
  Examined& operator=(const Examined&) = delete;

  const Scenario& scenario() const { return view_.scenario(); }
  const View& view() const { return view_; }
  const Chronicle& chronicle() const { return chronicle_; }
  const Verdict& verdict() const { return verdict_; }
  const Causes& causes() const { return causes_; }
  const Result& result() const { return result_; }

 private:
  View view_;
  const Chronicle& chronicle_;
  const Verdict& verdict_;
  const Result& result_;
  Causes causes_;
};

/// Runs a scenario to the end, to be examined.
class ExaminedRun {
 public:
  explicit ExaminedRun(std::shared_ptr<const Scenario> scenario);
  const Examined& operator*() const { return *examined_; }
  const Examined* operator->() const { return &*examined_; }

 private:
  Simulation simulation_;
  LagMeter lag_;
  Chronicle chronicle_;
  Verdict verdict_;
  Result result_;
  std::optional<Examined> examined_;  // when it is over
};

}  // namespace kafkasim::sim
