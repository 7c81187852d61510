// Reads a typed question or a pasted error.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace kafkasim::sim {

/// The words of a question, without polite phrases and without the parts of a log line that differ between users:
/// Java packages, client ids, addresses, partition names and large numbers. "can't" and "cant" give "not".
std::vector<std::string> question_words(std::string_view text);

/// Whether people use the word in questions on any subject, as they do with "best" or "need".
bool is_general_stem(const std::string& stem);

enum class QuestionKind : std::uint8_t {
  meaning,  // "What is retention?"
  task,     // "How do I set the retention?"
  problem,  // "Why are records not deleted?", or a statement such as "my topic still has records from last year"
  other,
};

QuestionKind question_kind(const std::vector<std::string>& words);

/// Whether the words are a whole sentence without the common terms of Kafka.
bool is_in_plain_words(const std::vector<std::string>& words);

/// "What is a topic, and how does it scale?" gives "What is a topic,". A comparison is one question.
std::string_view first_question(std::string_view text);

/// Splits a text after each comma and each sentence.
std::vector<std::string_view> question_clauses(std::string_view text);

/// The specific errors that a text names, in one spelling for RecordTooLargeException and RECORD_TOO_LARGE.
std::vector<std::string> named_errors(std::string_view text);

/// Whether similar questions ask for different things: they differ in a negation, in the role that they are about,
/// or in the direction of a comparison, or only `b` asks why.
bool questions_conflict(const std::vector<std::string>& a, const std::vector<std::string>& b);

struct NamedFailure {
  std::string_view role;  // such as "broker"; empty if the question names no failure
  bool several = false;

  bool operator==(const NamedFailure&) const = default;
};

/// Who fails in a question. "2 of 3 servers go down" gives several brokers.
NamedFailure named_failure(const std::vector<std::string>& words);

}  // namespace kafkasim::sim
