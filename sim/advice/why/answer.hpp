// The answer of `kafkasim why` as data.
//
// The terms:
// - A symptom is the problem that the answer explains, such as the lost records of one producer.
// - The harm is what has happened to the client, such as the loss of 12 records.
// - A finding is one occurrence of a symptom, with the cause that the analysis of the run has found.
// - A wait is a symptom such as an outage, a pause or a lag. An episode is one period of that wait.
// - A figure is one measured value in the summary of a run, such as `max_latency`.
// - A rerun repeats the run with one change, or without a fault. A budget can limit the work of all reruns.
// - A focused run leaves out the load of the times in which the cluster is healthy.
// - A journal is the recording of a run with real applications.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/advice/reruns/blame.hpp"
#include "sim/advice/reruns/fault_window.hpp"
#include "sim/advice/reruns/remedy.hpp"
#include "sim/advice/symptoms/symptom.hpp"
#include "sim/advice/why/record_events.hpp"
#include "sim/advice/why/story_excerpt.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

/// A further problem of the run, and the note that the answer prints for it.
struct OtherProblem {
  Problem problem;
  Message note;
  Cause cause = Cause::unknown;  // the cause of the problem's largest part
  std::string subject;           // the name with which the user can ask about the problem; empty if there is none
};

/// A message or a string is empty if it does not apply to the answer.
struct Answer {
  // The explained run.
  std::string scenario, variant;
  std::uint64_t seed = 1;
  bool from_journal = false;  // the run comes from a journal, so no rerun can test a change

  // The symptom and the headline.
  Symptom symptom;
  std::int64_t amount = 0;            // the size of the symptom, in records or in nanoseconds
  Message headline;                   // states the harm, the failed expectation, or the record that the user has named
  Message harm;                       // states the harm if the headline states an expectation or a lost record
  std::optional<FigureValue> figure;  // the row of the summary that the symptom stands for
  bool states_figure = false;         // the user has named `figure`, so the text begins with that row

  // The causes and their evidence.
  std::optional<Problem> problem;  // the harm with its causes; a wait has only the explained episode
  std::vector<Message> reasons;    // explain a rejected admin request or records at risk, which the run does not list
  Finding finding;                 // explains most of the symptom; `finding.symptom` is empty if there is no finding
  std::int64_t share = 0;          // the number of affected records that have the cause of `finding`
  std::vector<StoryLine> story;    // the events that led to the symptom, or the main events if the cause is unknown

  // The history of one record.
  std::string record;  // such as "checkout#4711"
  std::string place;   // the record's partition and offset, such as "orders-0@42"
  std::vector<RecordEvent> record_events;
  bool names_record = false;  // the user has asked about this record; otherwise the record is an example

  // The results of the reruns.
  Message measure;                          // names the value that the reruns compare, if the headline has another one
  Blame blame;                              // what the reruns without each fault show
  std::vector<Remedy> remedies;             // the tested changes that are worth reporting
  Node tree;                                // the scenario's YAML, which decides the shortest key of a change
  std::optional<FaultWindow> fault_window;  // the injection times at which the fault causes the symptom
  Duration left_out{};                      // the time in which focused reruns have no load
  bool is_cut_by_budget = false;            // the budget has left a change, a fault or a seed untested
  bool is_unmeasured = false;               // no metric shows the symptom, so no change was tested

  // The notes.
  std::string caveat;                            // says what the explained run has left out, if that run is focused
  Message stored_total;                          // says how many of the failed records are in the log
  Message start_up;                              // says that the problem belongs to the start-up of a group
  std::vector<Message> late_wait;                // say that a wait long after the first fault sets the recovery time
  Message throughput;                            // says that the producer waits for each acknowledgement
  Message absent_problem;                        // says that the problem that the user named did not occur
  std::vector<OtherProblem> other_problems;      // set only if the user named no subject
  std::vector<std::string> unaffected_variants;  // the variants that do not have the symptom

  /// The lines that explain `problem` and `reasons`, worded as in the summary of a run. If `has_all_parts` is false,
  /// the lines give only the number of the problem's smaller parts, and not their causes.
  std::vector<std::string> causes(bool has_all_parts = false) const;
  /// Whether a line of causes() states a cause.
  bool has_cause() const;
  /// Whether `problem` is a wait with two causes.
  bool has_second_cause() const;
  /// Removes the second cause from `problem` if `blame` shows that none of the faults behind that cause has an effect.
  /// The first cause always stays, because another fault can hide its effect.
  void remove_refuted_second_cause(const Result& result);
};

/// Returns the part of an answer that needs no further run: the headline, the causes, the story and some notes.
Answer explain(const Result& result, Symptom symptom);

}  // namespace kafkasim::sim
