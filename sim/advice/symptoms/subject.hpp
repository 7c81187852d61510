// What a user asks `why` about, and the words with which they can ask.
#pragma once

#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/advice/symptoms/symptom.hpp"

namespace kafkasim::sim {

/// The parsed subject of `why`, such as "lost", "outage:2", "expectation:1", "3", "orders-0@42" or "checkout#4711".
struct WhySubject {
  std::string text{};  // as the user wrote it; empty if `why` chooses the subject
  std::optional<SymptomKind> kind{};
  std::size_t number = 0;       // 2 for outage:2, the second outage of the run; 0 for the longest
  std::size_t expectation = 0;  // counted from 1; 0 if the subject is no expectation
  bool is_record = false;       // it names one record, as "orders-0@42" and "checkout#4711" do
  bool is_wrong_count = false;  // "overcounted" or "undercounted"
  /// Set if the user names a figure of the summary, such as "max_latency", unless that word is also the name of a kind.
  /// If the figure measures no problem, `kind` is empty.
  Figure figure = Figure::none;
  std::string client{};  // "checkout" for "max_latency(checkout)"
};

/// Parses a subject. The error is a message for the user.
std::expected<WhySubject, std::string> read_subject(const std::string& text);
/// The names of the problems that read_subject() accepts.
std::vector<std::string> subject_words();

// The next three functions give a problem its name. They differ in two cases:
//
//   problem                              symptom_name()   subject_of_kind()   suggested_subject()
//   acknowledged records are lost        "lost"           "lost"             "lost"
//   a group starts after some records    "passed over"    "skipped"          "skipped"
//   the maximum latency of a producer    "outage"         "outage"           "max_latency"

/// The name of the symptom's kind, or "overcounted" or "undercounted". read_subject() rejects "passed over".
std::string_view symptom_name(const Symptom& symptom);
/// The subject that covers the problem's whole kind. It is one of subject_words().
std::string_view subject_of_kind(const Problem& problem);
/// The subject that an answer suggests to the user for this problem. It names the figure if the kind is `outage`.
std::string_view suggested_subject(const Problem& problem);

}  // namespace kafkasim::sim
