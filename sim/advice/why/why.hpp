// `why` as a function: it runs the variants of a scenario, explains one problem, and searches for its fixes.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "sim/advice/symptoms/subject.hpp"
#include "sim/advice/why/answer.hpp"
#include "sim/advice/why/keyless_order.hpp"
#include "sim/api/load.hpp"

namespace kafkasim::sim {

struct WhyQuestion {
  std::string file, text;  // of the scenario
  Overrides overrides;
  std::vector<ScenarioPtr> variants;  // as they were loaded with these; all have the same seed
  WhySubject subject{};
  std::string client{};  // empty for the most affected one
  /// The number of extra seeds that must confirm a fix. Without it, the search limits its work.
  std::optional<std::size_t> extra_seeds{};
  std::optional<std::pair<std::uint64_t, std::uint64_t>> seed_range{};  // see WhatIfPlan::extra_seed_range
  bool is_complete = false;  // the search has no limit, and the answer gets the window of its fault
  std::size_t jobs = 0;      // the number of threads; 0 means all cores
  ScenarioRunner rerun = run_what_if;
};

/// Gets the parts of an answer in this order, each as soon as it is known. The calling thread calls it.
class WhyListener {
 public:
  virtual ~WhyListener() = default;
  /// Called a few times a second. False stops the first runs, and there is then no answer.
  virtual bool go_on() { return true; }
  virtual void variants_have_run(const std::vector<Result>& /*results*/) {}
  virtual void harm_is_known(const Answer& /*answer*/) {}
  /// The answer now has its record, and the reruns without each fault.
  virtual void evidence_is_known(const Answer& /*answer*/) {}
  virtual void changes_are_tested(const Answer& /*answer*/, const std::vector<Remedy>& /*remedies*/) {}
};

/// No variant has the problem that the question names.
struct NoAnswer {
  WhySubject subject;
  std::string client;
  std::vector<Result> results{};  // of each variant
  std::string caveat{};           // of a focused result
  bool from_journal = false;
  KeylessOrder order{};  // only if the question may be about the order of records
  Node tree{};           // of the scenario, if `order` has changes
};

/// Throws OutputError if the scenario has no such client, expectation, wait or record.
std::variant<Answer, NoAnswer> ask_why(const WhyQuestion& question, WhyListener& listener);

}  // namespace kafkasim::sim
