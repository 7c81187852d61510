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
  // The scenario.
  std::string file, text;  // its path and its content
  Overrides overrides;
  std::vector<ScenarioPtr> variants;  // loaded from `text` with `overrides`; all have the same seed

  // What the user asks about.
  WhySubject subject{};
  std::string client{};  // empty for the most affected client

  // The effort of the search for fixes. The search has a budget unless `extra_seeds` or `is_complete` is set.
  std::optional<std::size_t> extra_seeds{};  // the number of other seeds with which a fix must also help
  /// The first and the last seed that may serve as an extra seed. The default is the seeds after the scenario's seed.
  std::optional<std::pair<std::uint64_t, std::uint64_t>> seed_range{};
  bool is_complete = false;            // the answer also gets the injection times at which its fault does the harm
  std::size_t jobs = 0;                // the number of threads; 0 means all cores
  ScenarioRunner rerun = run_what_if;  // performs each rerun; a test can replace it
};

/// Gets the parts of an answer in this order, each as soon as it is known. All calls come from the thread that
/// has called ask_why().
class WhyListener {
 public:
  virtual ~WhyListener() = default;
  /// Called a few times a second. Returning false stops the first runs of the variants, which gives a NoAnswer.
  virtual bool go_on() { return true; }
  virtual void variants_have_run(const std::vector<Result>& /*results*/) {}
  /// The answer now has its headline and its causes.
  virtual void harm_is_known(const Answer& /*answer*/) {}
  /// The answer now has the history of its record, and the results of the reruns without each fault.
  virtual void evidence_is_known(const Answer& /*answer*/) {}
  /// Can be called several times. `remedies` has only the changes that were tested since the previous call.
  virtual void changes_are_tested(const Answer& /*answer*/, const std::vector<Remedy>& /*remedies*/) {}
};

/// No variant has the problem that the question names.
struct NoAnswer {
  WhySubject subject;
  std::string client;
  std::vector<Result> results{};  // one for each variant
  std::string caveat{};           // says that a run has left out load (`--focus`); otherwise empty
  bool from_journal = false;      // the run is a recording of real applications
  KeylessOrder order{};           // advice on records without a key; set only if the question may be about order
  Node tree{};                    // the scenario's YAML; set only if `order` has changes
};

/// Throws OutputError if the scenario has no such client, expectation, wait or record.
std::variant<Answer, NoAnswer> ask_why(const WhyQuestion& question, WhyListener& listener);

}  // namespace kafkasim::sim
