// The problem of one client that an answer explains, and that its reruns measure.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

/// A public metric by which the reruns measure a symptom.
struct RerunMetric {
  std::string name{};            // of the innermost metric, such as "lag"
  std::string call{};            // such as "max(lag(billing))"; empty if there is no metric
  std::optional<Span> period{};  // the measured part of the run; its end can be kNever

  explicit operator bool() const { return !call.empty(); }
  /// The period as a time scope, such as "after 10s". It is empty for the whole run.
  std::string scope() const;
  /// The call with its time scope, as a scenario writes it under `show`: "max(lag(billing)) after 10s".
  std::string expression() const { return period ? call + " " + scope() : call; }
};

/// A time as a scenario writes it, rounded down to a millisecond.
std::string written_time(Instant at);

/// A problem that `why` explains. A finding is one occurrence of a problem, with the cause that the analysis found.
struct Symptom {
  SymptomKind kind = SymptomKind::lost;
  std::string client{};    // a producer or a group; empty for any
  std::size_t number = 0;  // 2 for the second outage or pause of the run; 0 for the longest

  // These are set if the symptom is a failed expectation. A fix must then make it pass.
  std::optional<std::size_t> expectation{};  // an index into Result::expectations
  std::string expected{};                    // its text, which identifies it in other runs
  std::shared_ptr<const Line> condition{};   // the parsed text, without a label; null if it has no comparison
  bool of_call = false;                      // it is a `gets` check, which a result lists only if it fails
  bool expects_more = false;                 // too little of the problem occurred, so there is nothing to prevent
  bool too_low = false;                      // its measured value is below the expected one
  bool unrelated = false;                    // its metric measures no known kind of symptom

  // These narrow the choice of the finding.
  std::optional<Finding::Scope> scope{};  // set for lag, latency and wrong counts
  std::string problem{};                  // if Result::problems lists the symptom, the key of that entry's statement
  Figure figure = Figure::none;           // the figure that the user named, or the figure of `problem`

  // explain() adds these.
  std::optional<Finding> finding{};  // the finding that select() returns in the original run
  std::vector<Finding> waits{};      // the client's outages and pauses that overlap `finding`, with other causes

  // The class Reruns adds these.
  RerunMetric metric{};
  std::int64_t original_amount = 0;       // the value of `metric` in the original run
  bool counts_processing = false;         // `metric` counts records that are processed again, not all redeliveries
  Instant first_fault = kNever;           // the time of the first fault that `finding` blames
  std::set<std::string> fault_targets{};  // describes the hosts that the faults hit, to compare them across reruns
};

/// Whether the symptom is that the counts in a state store are too high (`duplicated`) or too low (`skipped`).
bool is_wrong_count(const Symptom& symptom);
/// Whether the problem is that the counts in a state store are too high or too low.
bool is_wrong_count(const Problem& problem);

/// The entry of Result::problems that the symptom stands for, or null.
const Problem* problem_of(const Result& result, const Symptom& symptom);

/// The symptom's expectation in any run of the scenario. Null if it has none, or if the timeline did not reach it.
const ExpectationResult* expectation_of(const Result& result, const Symptom& symptom);

/// The value that the symptom's expectation measured, as it is printed. Empty if expectation_of() is null.
std::string expectation_value(const Result& result, const Symptom& symptom);

/// The highest value of a figure among the clients that match `client`. Returns nothing if the run lacks the figure.
std::optional<FigureValue> highest_value(const Result& result, Figure figure, const std::string& client);

/// Whether `lag` is only the records that the group consumes between two commits: at most 800 at 100 records per
/// second. A group that leaves more than one second of traffic unread after the settle phase does not keep up.
bool keeps_up(const Result& result, std::string_view group, std::int64_t lag);

}  // namespace kafkasim::sim
