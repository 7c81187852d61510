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
  bool is_record = false;
  bool is_wrong_count = false;  // "overcounted" or "undercounted"
  /// Set for the name or the label of a figure, unless that is also the name of `kind`. Without a `kind`, the figure
  /// is no harm.
  Figure figure = Figure::none;
  std::string client{};  // the text in parentheses after a figure
};

/// The error is a message for the user.
std::expected<WhySubject, std::string> read_subject(const std::string& text);
/// The names of the problems that read_subject() accepts.
std::vector<std::string> subject_words();

/// The subject of `why` for the symptom, such as "lost" or "overcounted".
std::string_view subject_name(const Symptom& symptom);
/// The subject that a user types to ask about the problem.
std::string_view subject_to_ask(const Problem& problem);
/// The word that the text offers for it. The subject `outage` also covers a max latency, which gets its metric here.
std::string_view word_to_ask(const Problem& problem);

}  // namespace kafkasim::sim
