#include "sim/advice/symptoms/subject.hpp"

#include <algorithm>
#include <charconv>

#include "sim/analysis/causes/operations/store_counts.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {
namespace {

std::optional<std::size_t> positive_number(std::string_view text) {
  std::size_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc{} || end != text.data() + text.size() || value == 0) return std::nullopt;
  return value;
}

// The kinds that a user can name. `passed` has no word of its own, because the word `skipped` covers it.
std::vector<SymptomKind> kinds_with_subject_word() {
  std::vector<SymptomKind> kinds;
  for (std::size_t i = 0; i < kSymptomKinds; ++i)
    if (const auto kind = static_cast<SymptomKind>(i); kind != SymptomKind::passed) kinds.push_back(kind);
  return kinds;
}

std::optional<SymptomKind> kind_named(std::string_view word) {
  // Low throughput is not a kind of its own. The latency limits the rate of a producer that waits for each
  // acknowledgement, and the answer about the latency reports that limit.
  if (word == "throughput") return SymptomKind::latency;
  for (const SymptomKind kind : kinds_with_subject_word())
    if (word == name(kind)) return kind;
  return std::nullopt;
}

// "checkout" for "max_latency(checkout)". Empty if the word does not end with parentheses.
std::string_view client_in_parentheses(std::string_view word) {
  const std::size_t open = word.find('(');
  if (open == std::string_view::npos || !word.ends_with(')')) return {};
  word.remove_suffix(1);
  return word.substr(open + 1);
}

// `text` is the whole subject, and `word` is its part without a number: the name of a kind of problem, or of a figure.
std::optional<WhySubject> named_subject(const std::string& text, std::string_view word) {
  for (const SymptomKind kind : kWrongCountKinds)
    if (word == wrong_count_metric(kind)) return WhySubject{.text = text, .kind = kind, .is_wrong_count = true};
  if (const std::optional<SymptomKind> kind = kind_named(word)) return WhySubject{.text = text, .kind = kind};
  const FigureRow* row = find_figure(word);
  if (row == nullptr) row = figure_of_metric(word);
  if (row == nullptr) return std::nullopt;
  return WhySubject{
      .text = text, .kind = row->why, .figure = row->figure, .client = std::string{client_in_parentheses(word)}};
}

// Only the outages and the pauses of a run have numbers.
bool can_have_number(const WhySubject& subject) {
  if (subject.figure != Figure::none) return subject.figure == Figure::outage || subject.figure == Figure::pause;
  return subject.kind == SymptomKind::outage || subject.kind == SymptomKind::pause;
}

std::string unknown_subject_error(const std::string& text) {
  std::vector<std::string> words{"expectation:1"};
  words.append_range(subject_words());
  const bool looks_like_label = text.contains(' ');  // the name of a figure has no spaces
  for (const FigureRow& row : figure_rows())
    if (row.why && row.presence != RowPresence::detail) words.emplace_back(looks_like_label ? row.label : row.name);
  return say("why.bad-subject", {{"subject", text}, {"hint", hint(text, words)}});
}

}  // namespace

std::expected<WhySubject, std::string> read_subject(const std::string& text) {
  if (text.empty()) return WhySubject{};
  if (text.contains('@') || text.contains('#')) return WhySubject{.text = text, .is_record = true};
  if (const std::optional<std::size_t> expectation = positive_number(text))
    return WhySubject{.text = text, .expectation = *expectation};

  // A label can contain a colon, as in "missing: never stored".
  if (text.contains(": "))
    if (const FigureRow* row = find_figure(text); row != nullptr && row->label.contains(':'))
      return named_subject(text, text).value();

  // The other forms are WORD and WORD:NUMBER. A colon inside parentheses belongs to the name of a client.
  const std::size_t colon = text.substr(0, text.find('(')).find(':');
  const std::string word = text.substr(0, colon);
  std::optional<std::size_t> number;
  if (colon != std::string::npos) {
    number = positive_number(std::string_view{text}.substr(colon + 1));
    if (!number) return std::unexpected{say("why.bad-number", {{"subject", word}})};
  }
  if (word == "expectation") {
    if (!number) return std::unexpected{say("why.no-number")};
    return WhySubject{.text = text, .expectation = *number};
  }
  std::optional<WhySubject> subject = named_subject(text, word);
  if (!subject) return std::unexpected{unknown_subject_error(text)};
  if (!number) return *subject;
  if (!can_have_number(*subject)) return std::unexpected{say("why.not-numbered")};
  subject->number = *number;
  subject->figure = Figure::none;  // a figure measures only the longest outage or pause
  return *subject;
}

std::vector<std::string> subject_words() {
  std::vector<std::string> words;
  words.reserve(kWrongCountKinds.size() + kSymptomKinds);
  for (const SymptomKind kind : kWrongCountKinds) words.emplace_back(wrong_count_metric(kind));
  for (const SymptomKind kind : kinds_with_subject_word()) words.emplace_back(name(kind));
  return words;
}

std::string_view symptom_name(const Symptom& symptom) {
  return is_wrong_count(symptom) ? wrong_count_metric(symptom.kind) : name(symptom.kind);
}

std::string_view subject_of_kind(const Problem& problem) {
  if (is_wrong_count(problem)) return id_of(problem.figure);
  return name(problem.kind == SymptomKind::passed ? SymptomKind::skipped : problem.kind);
}

std::string_view suggested_subject(const Problem& problem) {
  // The kind `outage` has several figures, such as `outage` and `max_latency`. Only the figure tells them apart.
  if (problem.kind == SymptomKind::outage && problem.figure != Figure::none) return id_of(problem.figure);
  return subject_of_kind(problem);
}

}  // namespace kafkasim::sim
