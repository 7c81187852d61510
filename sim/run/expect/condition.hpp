// A line of the expect language, compiled: ready to be asked at any instant of a run.
#pragma once

#include <memory>
#include <span>
#include <string>
#include <vector>

#include "sim/run/figures/dimension.hpp"
#include "sim/run/world/domains.hpp"
#include "sim/scenario/expression/value.hpp"
#include "sim/scenario/model/scenario.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {

class InvalidDefinitions;
class View;
struct CompiledLine;
struct Value;
struct Verdict;

/// A cheap, immutable value.
class Condition {
 public:
  Condition() = default;
  explicit Condition(std::shared_ptr<const CompiledLine> line) : line_{std::move(line)} {}

  /// Does it hold now? A line that was not compiled never does.
  bool holds(const View& view) const;
  /// As a line of a timeline `expect`: with the value that decided it.
  struct Judged {
    bool holds = false;
    std::string value;
  };
  Judged judge(const View& view) const;
  /// The left side's value now, and its type. The line must be compiled.
  Value measure(const View& view) const;
  Dimension dimension() const;
  /// Whether it names a metric that is known only at the end of the run.
  bool is_final() const;
  /// The left side of such a curve at each of the times, and last at the end of the run.
  std::vector<Value> measure_afterwards(const View& view, const Verdict& verdict, std::span<const Instant> times) const;
  /// What may change it.
  Domains domains() const;
  /// It can change while nothing happens: it asks for an age, an outage or another time that goes on.
  bool ages() const;
  const std::shared_ptr<const CompiledLine>& line() const { return line_; }

 private:
  std::shared_ptr<const CompiledLine> line_;
};

/// One item of a timeline `expect`: a line, or alternatives of which one must hold as a whole.
struct TimelineExpectation {
  std::string text;
  std::vector<std::vector<Condition>> alternatives;
};

/// The compiled expressions of the timeline. Each vector has one element for each entry.
struct TimelineConditions {
  std::vector<Condition> when;
  std::vector<Condition> wait;
  std::vector<std::vector<TimelineExpectation>> expectations;
};

/// Reads a line and looks its names up. Mistakes are added to `diagnostics` with their place.
/// `in_timeline`: names that are known at the end only are mistakes.
Condition compile_condition(const std::string& text, const Place& place, const Scenario& scenario,
                            std::vector<Diagnostic>& diagnostics, bool in_timeline = true);

/// A line of `show`: a value, no comparison.
Condition compile_shown(const ShowLine& line, const Scenario& scenario, std::vector<Diagnostic>& diagnostics);

/// The same for a metric that is sampled during the run.
Condition compile_curve(const ShowLine& line, const Scenario& scenario, std::vector<Diagnostic>& diagnostics);

/// All conditions of a scenario, for their mistakes: `when`, `wait`, timeline `expect`, `expect`, `show`.
/// Lines that use a name in `faulty` get only a syntax check.
void check_conditions(const Scenario& scenario, std::vector<Diagnostic>& diagnostics, const InvalidDefinitions& faulty);
void check_conditions(const Scenario& scenario, std::vector<Diagnostic>& diagnostics);

}  // namespace kafkasim::sim
