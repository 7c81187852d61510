// The answer of `kafkasim why` as data, and its text and JSON forms.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/commands/whatif/blame.hpp"
#include "sim/commands/whatif/fault_window.hpp"
#include "sim/commands/whatif/remedy.hpp"
#include "sim/commands/whatif/symptom.hpp"
#include "sim/commands/why/record_tracer.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

class JsonWriter;

/// A further problem of the run, and the note that the answer prints for it.
struct OtherProblem {
  Problem problem;
  Message note;
  Cause cause = Cause::unknown;  // of its largest part
};

struct Answer {
  std::string scenario, variant;
  std::uint64_t seed = 1;
  Symptom symptom;
  std::int64_t amount = 0;  // of the symptom: records, or nanoseconds
  Message headline;
  std::optional<FigureValue> figure;           // the row of the summary that the symptom stands for
  bool states_figure = false;                  // the user has named it, so the text begins with it
  Finding finding;                             // its `symptom` message is empty if there is no finding
  Finding stored_anyway;                       // of the failed records that are in the log; it may be empty too
  std::int64_t share = 0, total_affected = 0;  // see Selection
  std::vector<StoryLine> story;  // the events that led to the symptom, or the main events if the cause is unknown
  std::string record, place;     // the traced record, and its partition and offset
  std::vector<RecordEvent> record_events;
  bool cause_is_open = false;  // the explanation is printed, and only the reruns can still show a cause
  bool from_journal = false;  // no change can be tried
  std::vector<Remedy> remedies;
  Node tree;  // of the scenario; the text has the short keys that are valid there
  Blame blame;
  std::optional<FaultWindow> fault_window;
  std::string caveat;            // of a focused result
  Duration left_out{};           // the healthy time without load in the reruns
  std::size_t shortened_to = 0;  // the extra seeds of a shortened search; 0 if the search was complete
  std::vector<OtherProblem> other_problems;                     // set only if the user named no subject
  std::vector<std::string> unaffected_variants;                 // variants that do not have the symptom
  std::vector<Message> milder_variants;                         // variants that have much less of it
  Message start_up;        // says that the problem belongs to the start-up of a group
  Message throughput;      // says that the producer waits for each acknowledgement
  Message absent_problem;  // says that the problem that the user named did not occur

  /// The reasons, and the rule behind them, as two paragraphs.
  std::array<std::string, 2> cause_paragraphs() const;
};

/// The part of an answer that needs no further run.
Answer explain(const Result& result, Symptom symptom);

/// The first of the run's problems that have other kinds than the symptom, one for each kind.
std::vector<Problem> other_problems(const Result& result, const Symptom& symptom);

/// The indices of the story lines that show a finding and its evidence.
std::vector<std::size_t> evidence_lines(const Result& result, const Finding& finding);

/// Describes the outcome and the weakened guarantee of a remedy. Empty if the scenario is invalid with the change.
/// `figures` are further remarks.
Message outcome_message(const Remedy& remedy, SymptomKind kind, const std::vector<Message>& figures = {});
/// The measured costs and the general risks of a remedy that has an effect, as sentences.
std::vector<std::string> remedy_warnings(const Remedy& remedy);
/// The best remedy comes first, and those that weaken a guarantee come last.
std::vector<const Remedy*> in_order_of_use(const std::vector<Remedy>& remedies);
Message fault_window_message(const FaultWindow& fault_window);

/// The two parts of answer_text(). The first one needs no rerun.
std::string explanation_text(const Answer& answer, std::size_t columns);
std::string reruns_text(const Answer& answer, std::size_t columns, bool all_changes);
/// Changes without effect take one line together, unless `all_changes` is set.
std::string answer_text(const Answer& answer, std::size_t columns, bool all_changes = false);
std::string answer_json(const Answer& answer);
/// Writes the member `figure` of an answer.
void write_figure(JsonWriter& json, const std::optional<FigureValue>& figure);

}  // namespace kafkasim::sim
