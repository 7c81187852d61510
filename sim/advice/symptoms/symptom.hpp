// The symptom that a user asks `why` about, and the selection of the finding that explains it.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

/// The parsed subject of `why`, such as "lost", "outage:2", "expectation:1", "3", "orders-0@42" or "checkout#4711".
struct WhySubject {
  std::optional<SymptomKind> kind;
  std::size_t number = 0;       // 2 for outage:2, the second outage of the run; 0 for the longest
  std::size_t expectation = 0;  // counted from 1; 0 if the subject is no expectation
  std::string record;           // as the user wrote it
  bool wrong_count = false;     // "overcounted" or "undercounted"; see is_wrong_count()
  /// Set for the name or the label of a figure, unless that is also the name of `kind`. Without a `kind`, the figure
  /// is no harm.
  Figure figure = Figure::none;
  std::string client{};  // the text in parentheses after a figure
};
struct ParsedSubject {
  WhySubject asked;
  std::string problem;  // the error message; empty if the text is valid
};
ParsedSubject read_subject(std::string_view text);
/// The names of the problems that read_subject() accepts.
std::vector<std::string> subject_words();

/// A problem of one client in a run. What-if runs measure how much of it remains after a change.
struct Symptom {
  SymptomKind kind = SymptomKind::lost;
  std::string client{};                      // a producer or a group
  std::size_t number = 0;                    // as in WhySubject
  std::optional<std::size_t> expectation{};  // an index into Result::expectations; a remedy must make it pass
  std::string expected{};                    // the text of the expectation
  bool of_call = false;                      // it is a `gets` check, which a result lists only if it fails
  /// The expectation failed because too little of the problem occurred. There is then nothing to prevent.
  bool expects_more = false;
  bool too_low = false;                   // the value of the expectation must rise, as that of `acked` may
  bool unrelated = false;                 // the expectation's metric measures no known kind of symptom
  std::optional<Finding::Scope> scope{};  // set for lag, latency and wrong counts
  std::optional<Finding> finding{};       // the one that select() returns in the original run
  std::string metric{};                   // the expression that judges every rerun; see Reruns
  std::int64_t baseline = 0;              // its value in the original run
  std::string problem{};           // the key of its statement in Result::problems; empty if it is not in that list
  std::vector<Finding> waits{};    // the client's outages and pauses that overlap the finding and have other causes
  Figure figure = Figure::none;    // the one that the user named, or that of `problem`
  bool counts_processing = false;  // `metric` counts the records that are processed again, and not all redeliveries
  Instant first_fault = kNever;    // of those that the finding blames
  std::set<std::string> fault_targets{};  // see fault_targets()
};

/// Whether the symptom is that the counts in a state store are too high (`duplicated`) or too low (`skipped`).
bool is_wrong_count(const Symptom& symptom);
/// The subject of `why` for the symptom, such as "lost" or "overcounted".
std::string_view subject_name(const Symptom& symptom);
/// The subject that a user types to ask about the problem.
std::string_view subject_to_ask(const Problem& problem);
/// The word that the text offers for it. The subject `outage` also covers a max latency, which gets its metric here.
std::string_view word_to_ask(const Problem& problem);

/// The finding that explains most of a symptom.
struct Selection {
  const Finding* finding = nullptr;  // points into Result::findings; null if there is none
  /// numbers of affected records: with the finding's cause, and with any cause
  std::int64_t share = 0, total_affected = 0;
};
Selection select(const Result& result, const Symptom& symptom);

/// The key event of the admin request whose rejection failed this `gets` check. Null for other checks and for timeouts.
const StoryLine* rejected_request(const Result& result, const ExpectationResult& expected);
/// Why the request of that key event was rejected. Empty if only the error code is known.
std::vector<Message> rejection_reasons(const Result& result, const StoryLine& request);

/// The symptom's expectation in any run of the scenario. Null if it has none, or if the timeline did not reach it.
const ExpectationResult* expectation_of(const Result& result, const Symptom& symptom);

/// The value that this expectation measured, as it is printed. Empty if expectation_of() is null.
std::string expectation_value(const Result& result, const Symptom& symptom);

/// The amount that the headline states for the symptom in this run: a count, or a time in nanoseconds.
std::int64_t amount(const Result& result, const Symptom& symptom);

/// Whether the finding that explains the symptom belongs to the start-up of a group.
bool is_start_up_effect(const Result& result, const Symptom& symptom);

/// Whether a lag is only what the group consumes between two commits.
bool keeps_up(const Result& result, std::string_view group, std::int64_t lag);

/// The symptom that an expectation measures. expectation_symptom.cpp defines this function.
Symptom expectation_symptom(const Result& result, std::size_t expectation);

/// Whether the expectation's metric has the argument `key`, as out_of_order(billing, key) has.
bool selects_keys(const ExpectationResult& expected);

/// The symptom that the user names. Returns nothing if it did not occur. `number` is as in WhySubject. An empty
/// `client` means any client.
std::optional<Symptom> named_symptom(const Result& result, SymptomKind asked_kind, std::size_t number,
                                     const std::string& client);

/// The highest value of a figure among the clients that match `client`. Returns nothing if the run lacks the figure.
std::optional<FigureValue> highest_value(const Result& result, Figure figure, const std::string& client);
/// The symptom behind that value, or else the closest one. Returns nothing if the value is 0, or if the figure is no
/// harm.
std::optional<Symptom> figure_symptom(const Result& result, Figure figure, const std::string& client);

/// The wrong counts of the most affected pipeline that matches `client`. Returns nothing if there are none.
std::optional<Symptom> wrong_count_symptom(const Result& result, SymptomKind kind, const std::string& client);

/// The symptom that stands for an entry of Result::problems. select() returns the finding of its largest part.
Symptom problem_symptom(const Result& result, const Problem& problem);
/// The entry of Result::problems that the symptom stands for, or null.
const Problem* problem_of(const Result& result, const Symptom& symptom);

/// The subject of `why` if the user names none: a failed expectation, or else the first of Result::problems.
std::optional<Symptom> default_symptom(const Result& result, const std::string& client);

/// The client that is most affected by this kind of symptom. Empty if no client is affected.
std::string most_affected_client(const Result& result, SymptomKind kind);

/// Whether the analysis has made this finding for the metric of the symptom's expectation.
bool is_made_for(const Finding& finding, const Symptom& symptom);

}  // namespace kafkasim::sim
