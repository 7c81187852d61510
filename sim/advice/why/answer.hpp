// The answer of `kafkasim why` as data.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/advice/reruns/blame.hpp"
#include "sim/advice/reruns/fault_window.hpp"
#include "sim/advice/reruns/remedy.hpp"
#include "sim/advice/symptoms/symptom.hpp"
#include "sim/advice/why/record_events.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

/// A further problem of the run, and the note that the answer prints for it.
struct OtherProblem {
  Problem problem;
  Message note;
  Cause cause = Cause::unknown;  // of its largest part
  std::string subject;           // the name with which the user can ask for it; empty if there is none
};

struct Answer {
  std::string scenario, variant;
  std::uint64_t seed = 1;
  Symptom symptom;
  std::int64_t amount = 0;            // of the symptom: records, or nanoseconds
  Message headline;                   // the harm, or the failed expectation
  Message harm;                       // below a failed expectation; it may be empty
  std::optional<Problem> problem;     // the harm with its causes; a wait has only the explained episode
  std::vector<Message> reasons;       // of a rejected admin request or a risk, which are no problems
  Message stored_total;               // says how many of the failed records are in the log
  Message measure;                    // names the value that the reruns compare, if the headline has another one
  std::optional<FigureValue> figure;  // the row of the summary that the symptom stands for
  bool states_figure = false;         // the user has named it, so the text begins with it
  Finding finding;                    // its `symptom` message is empty if there is no finding
  std::int64_t share = 0;             // see Selection
  std::vector<StoryLine> story;       // the events that led to the symptom, or the main events if the cause is unknown
  std::string record, place;          // the traced record, and its partition and offset
  std::vector<RecordEvent> record_events;
  bool names_record = false;  // the user has asked for the record
  bool from_journal = false;  // no change can be tried
  std::vector<Remedy> remedies;
  Node tree;  // of the scenario; the text has the short keys that are valid there
  Blame blame;
  std::optional<FaultWindow> fault_window;
  std::string caveat;                            // of a focused result
  Duration left_out{};                           // the healthy time without load in the reruns
  bool is_shortened = false;                     // the search has left something untested
  bool is_unmeasured = false;                    // no metric could judge a rerun
  std::vector<OtherProblem> other_problems;      // set only if the user named no subject
  std::vector<std::string> unaffected_variants;  // variants that do not have the symptom
  Message start_up;                              // says that the problem belongs to the start-up of a group
  std::vector<Message> late_wait;                // see late_wait()
  Message throughput;                            // says that the producer waits for each acknowledgement
  Message absent_problem;                        // says that the problem that the user named did not occur

  /// The lines below the harm, as the summary has them. There are none without a problem or a reason.
  std::vector<std::string> causes(bool has_all_parts = false) const;
  /// Whether one of those lines states a cause.
  bool has_cause() const;
  /// Whether the explained wait has a second cause, which the reruns can still remove.
  bool has_second_cause() const;
  /// Removes it if `blame` shows no effect of any fault behind it. Reruns never remove the first cause, because another
  /// fault can hide its effect.
  void test_second_cause(const Result& result);
};

/// The part of an answer that needs no further run.
Answer explain(const Result& result, Symptom symptom);

/// The first of the run's problems that have other kinds than the symptom, one for each kind.
std::vector<Problem> other_problems(const Result& result, const Symptom& symptom);

/// The indices of the story lines that show a finding and its evidence.
std::vector<std::size_t> evidence_lines(const Result& result, const Finding& finding);

/// Says what the reruns measure. It is empty if that is the number in the headline. `result` has no change.
Message measure_of(const Result& result, const Answer& answer);

}  // namespace kafkasim::sim
