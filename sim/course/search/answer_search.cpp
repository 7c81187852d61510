#include "sim/course/search/answer_search.hpp"

#include <algorithm>
#include <cmath>

#include "sim/common/util/strings.hpp"
#include "sim/course/search/words.hpp"

namespace kafkasim::sim {
namespace {

// How much an occurrence of a word counts in each part of an entry.
constexpr double kAskedWeight = 1;
constexpr double kWordingWeight = 0.5;
constexpr double kTextWeight = 0.7;

constexpr double kLeastResemblance = 0.3;  // a fitting entry has more

// What the nearest wordings of an entry have in common with the question.
struct WordingEvidence {
  double resemblance = 0;     // from 0 to 1
  double same_words = 0;      // from 0 to 1, with stop words
  bool is_same = false;       // the question is a wording
  bool is_rephrased = false;  // the question and a wording have nearly the same terms
  bool is_quoted = false;     // the question contains an error's message
  bool names_error = false;   // the question and a wording name the same error
  bool has_role = false;      // the same role fails in the question and in a wording
  bool has_failure = false;   // they also agree on whether one or several fail
  bool has_kind = false;      // the question and the entry's own question are of the same kind
};

double share_of_question(const AskedQuestion& question, std::size_t passage) {
  double shared = 0;
  double total = 0;
  for (const QuestionTerm& term : question.terms) {
    shared += term.rarity * term.in_passage[passage];
    total += term.rarity;
  }
  return total > 0 ? shared / total : 1;
}

double share_of_wording(const AnswerIndex& index, const AskedQuestion& question, const StemPhrase& wording) {
  double shared = 0;
  double total = 0;
  std::size_t synonym_end = 0;
  for (std::size_t i = 0; i < wording.size(); ++i) {
    for (const StemPhrase& phrase : question.synonyms)
      if (i + phrase.size() <= wording.size() && std::equal(phrase.begin(), phrase.end(), &wording[i]))
        synonym_end = std::max(synonym_end, i + phrase.size());
    const double rarity = index.rarity(wording[i]);
    total += rarity;
    if (std::ranges::contains(question.stems, wording[i]))
      shared += rarity;
    else if (i < synonym_end)
      shared += rarity * kSynonymCredit;
  }
  return total > 0 ? shared / total : 1;
}

// "Why use Kafka?" and "What is Kafka?" differ only in their stop words, so this share counts all words.
double share_of_all_words(const std::vector<std::string>& a, const std::vector<std::string>& b) {
  double shared = 0;
  for (const std::string& word : a) shared += std::ranges::contains(b, word) ? 1 : 0;
  return shared / static_cast<double>(std::max(a.size(), b.size()));
}

// The words must come in the same order and close together. One word of a long message may differ: it is a name.
bool quotes_wording(const StemPhrase& question, const StemPhrase& wording) {
  constexpr std::size_t kShortestQuote = 4;
  constexpr std::size_t kShortestWithName = 6;
  constexpr std::size_t kReach = 3;
  if (wording.size() < kShortestQuote) return false;
  for (std::size_t start = 0; start < question.size(); ++start) {
    std::size_t next = start;
    std::size_t missing = 0;
    for (const WordId stem : wording) {
      const std::size_t end = std::min(question.size(), next + kReach);
      std::size_t place = next;
      while (place < end && question[place] != stem) ++place;
      missing += place < end ? 0 : 1;
      if (place < end) next = place + 1;
    }
    if (missing <= (wording.size() >= kShortestWithName ? 1U : 0U)) return true;
  }
  return false;
}

void compare_wording(const AnswerIndex& index, const AskedQuestion& question, std::size_t passage,
                     WordingEvidence& evidence) {
  constexpr double kLeastOfQuestion = 0.7;
  constexpr double kLeastOfWording = 0.75;
  const std::string& text = index.passages[passage].wording;
  const double of_question = share_of_question(question, passage);
  const bool is_asked = index.passages[passage].weight == kAskedWeight;
  if (text.empty() || (of_question == 0 && !is_asked)) return;
  const std::vector<std::string> words = question_words(text);
  if (is_asked && question.kind != QuestionKind::other) evidence.has_kind = question_kind(words) == question.kind;
  if (of_question == 0) return;
  const StemPhrase stems = content_stems(index, words);
  const double of_wording = share_of_wording(index, question, stems);
  evidence.same_words = std::max(evidence.same_words, share_of_all_words(words, question.words));
  const double resemblance = of_question * of_wording;
  const bool conflicts = resemblance > kLeastResemblance && questions_conflict(words, question.words);
  evidence.resemblance = std::max(evidence.resemblance, conflicts ? kLeastResemblance : resemblance);
  evidence.is_same |= words == question.words;
  evidence.is_rephrased |=
      of_question >= kLeastOfQuestion && of_wording >= kLeastOfWording && !stems.empty() && !conflicts;
  evidence.is_quoted |= !text.ends_with('?') && quotes_wording(question.stems, stems);
  if (!question.errors.empty())
    for (const std::string& error : named_errors(text)) evidence.names_error |= error == question.errors.back();
  if (question.failure.role.empty()) return;
  const NamedFailure failure = named_failure(words);
  evidence.has_role |= failure.role == question.failure.role;
  evidence.has_failure |= failure == question.failure;
}

double entry_score(double relevance, const WordingEvidence& evidence) {
  constexpr double kResemblanceWeight = 0.35;
  constexpr double kSameWordsWeight = 0.5;
  constexpr double kLiteralFactor = 1.4;
  constexpr double kRoleFactor = 1.15;
  constexpr double kFailureFactor = 1.3;
  constexpr double kKindFactor = 1.25;
  return (relevance + kResemblanceWeight * evidence.resemblance) * (1 + kSameWordsWeight * evidence.same_words) *
         (evidence.is_same || evidence.is_quoted || evidence.names_error ? kLiteralFactor : 1) *
         (evidence.has_role ? kRoleFactor : 1) * (evidence.has_failure ? kFailureFactor : 1) *
         (evidence.has_kind ? kKindFactor : 1);
}

// The other wordings of an answer are not printed, and may name a fact that its text lacks.
bool prints_term(const AnswerIndex& index, const QuestionTerm& term, std::size_t entry) {
  for (std::size_t i = 0; i < index.passages.size(); ++i) {
    const AnswerPassage& passage = index.passages[i];
    const bool is_printed = entry >= index.answers || passage.wording.empty() || passage.weight == kAskedWeight;
    if (passage.entry == entry && is_printed && term.in_passage[i] > 0) return true;
  }
  return false;
}

// The share of the question whose words the printed entry does not even mention.
double unmentioned_share(const AnswerIndex& index, const AskedQuestion& question, std::size_t entry) {
  double missing = 0;
  double total = 0;
  for (const QuestionTerm& term : question.terms) {
    missing += prints_term(index, term, entry) ? 0 : term.rarity;
    total += term.rarity;
  }
  return total > 0 ? missing / total : 0;
}

// The share of the question that each entry is about. A word that is only in the entry's text counts in part.
std::vector<double> entry_coverage(const AnswerIndex& index, const AskedQuestion& question) {
  constexpr double kTextCredit = 0.5;
  std::vector<double> coverage(index.entries);
  double total = 0;
  for (const QuestionTerm& term : question.terms) {
    const double weight =
        std::log(1 + static_cast<double>(index.entries) / (1 + index.text.index().spread_of(term.stem)));
    std::vector<double> credit(index.entries);
    for (std::size_t i = 0; i < index.passages.size(); ++i)
      if (term.in_passage[i] > 0)
        credit[index.passages[i].entry] += index.passages[i].wording.empty() ? kTextCredit : 1;
    for (std::size_t i = 0; i < credit.size(); ++i) coverage[i] += weight * std::min(1.0, credit[i]);
    total += weight;
  }
  for (double& share : coverage) share = total > 0 ? share / total : 1;
  return coverage;
}

// `rival` is the score of the next entry, as a share of this entry's score.
bool entry_fits(const AskedQuestion& question, const WordingEvidence& evidence, double unmentioned, double rival) {
  constexpr double kCloseRival = 0.92;
  constexpr double kDistantRival = 0.65;
  constexpr double kMostUnmentioned = 0.15;
  if (evidence.is_same) return true;
  if (rival > kCloseRival) return false;
  if (evidence.names_error || (evidence.is_quoted && rival <= kDistantRival)) return true;
  if (!question.failure.role.empty() && !evidence.has_failure) return false;
  if (unmentioned > kMostUnmentioned) return false;
  return evidence.is_rephrased || (rival <= kDistantRival && evidence.resemblance > kLeastResemblance);
}

// Everyday words occur in many answers by chance. If a question has only such words and resembles no wording, it most
// likely describes a common symptom. The wording "symptom" marks the answers that explain one.
void prefer_symptoms(const AnswerIndex& index, const std::vector<WordingEvidence>& evidence,
                     std::vector<double>& scores) {
  constexpr double kSymptomFactor = 2;
  for (const WordingEvidence& entry : evidence)
    if (entry.resemblance > kLeastResemblance || entry.is_quoted || entry.names_error) return;
  for (const AnswerPassage& passage : index.passages)
    if (passage.wording == "symptom") scores[passage.entry] *= kSymptomFactor;
}

AnswerHits closest_entries(const AnswerIndex& index, std::string_view text) {
  constexpr double kDefinitionFactor = 0.65;
  constexpr double kWeakestEntry = 0.15;  // as a share of the best score
  constexpr std::size_t kMostEntries = 16;
  constexpr double kLeastCoverage = 0.33;
  const AskedQuestion question{index, text};
  if (question.words.empty()) return {};
  std::vector<double> scores = entry_relevance(index, question);
  const double least = scores.empty() ? 0 : kWeakestEntry * *std::ranges::max_element(scores);
  std::vector<WordingEvidence> evidence(index.entries);
  for (std::size_t i = 0; i < index.passages.size(); ++i)
    if (const std::size_t entry = index.passages[i].entry; scores[entry] >= least)
      compare_wording(index, question, i, evidence[entry]);
  for (std::size_t i = 0; i < scores.size(); ++i)
    scores[i] = entry_score(scores[i], evidence[i]) * (i < index.answers ? 1 : kDefinitionFactor);
  if (question.kind != QuestionKind::meaning && question.kind != QuestionKind::task &&
      is_in_plain_words(question.words))
    prefer_symptoms(index, evidence, scores);
  AnswerHits hits{ranked_by_score(scores, kWeakestEntry)};
  if (hits.entries.empty()) return hits;
  hits.entries.resize(std::min(hits.entries.size(), kMostEntries));
  const std::size_t best = hits.entries.front();
  double rival = 0;
  for (const std::size_t other : hits.entries)  // a definition casts no doubt on an answer
    if (other != best && (other < index.answers || best >= index.answers)) rival = std::max(rival, scores[other]);
  hits.fits = entry_fits(question, evidence[best], unmentioned_share(index, question, best), rival / scores[best]);
  const std::vector<double> coverage = entry_coverage(index, question);
  for (const std::size_t entry : hits.entries) hits.is_known |= coverage[entry] >= kLeastCoverage;
  return hits;
}

// A remark such as "I have an exam tomorrow" has no number, no name and no subject of any answer. A shorter clause,
// such as "in cassandra", may change the meaning of the question.
bool is_side_remark(const AnswerIndex& index, std::string_view clause) {
  constexpr std::size_t kShortestRemark = 3;
  if (split_words(clause).size() < kShortestRemark) return false;
  if (clause.find_first_of("0123456789=?") != std::string_view::npos) return false;
  for (const std::string_view word : split_at(clause.substr(1), " "))
    if (word.size() > 1 && word.front() >= 'A' && word.front() <= 'Z' && !word.starts_with("Kafka")) return false;
  const AskedQuestion remark{index, clause};
  for (const QuestionTerm& term : remark.terms)
    if (is_subject(index, term)) return false;
  return remark.failure.role.empty();
}

std::string without_side_remarks(const AnswerIndex& index, std::string_view query) {
  constexpr std::size_t kMostClauses = 8;
  const std::vector<std::string_view> clauses = question_clauses(query);
  std::string rest;
  for (const std::string_view clause : clauses)
    if (clauses.size() > kMostClauses || !is_side_remark(index, clause)) rest += clause;
  return rest;
}

void move_entry_to_front(std::size_t entry, AnswerHits& hits) {
  std::erase(hits.entries, entry);
  hits.entries.insert(hits.entries.begin(), entry);
}

}  // namespace

void AnswerSearch::add_passage(std::string_view text, double weight, bool is_wording) {
  // How much a passage lowers the rarity of its words. Hundreds of settings would make "log" a common word.
  constexpr double kSpreadOfAnswer = 0.4;
  constexpr double kSpreadOfDefinition = 0.02;
  index_.text.add_document();
  index_.text.add({text, index_.entries == index_.answers ? kSpreadOfAnswer : kSpreadOfDefinition});
  index_.passages.push_back({index_.entries - 1, weight, std::string{is_wording ? text : ""}});
}

void AnswerSearch::add_answer(const ModelAnswer& answer) {
  index_.answers = ++index_.entries;
  add_passage(answer.question, kAskedWeight, true);
  add_passage(answer.text, kTextWeight, false);
  for (const std::string& wording : answer.wordings) add_passage(wording, kWordingWeight, true);
}

void AnswerSearch::add_definition(const std::vector<std::string>& names, std::string_view text) {
  ++index_.entries;
  add_passage(text, kTextWeight / 2, false);
  for (const std::string& name : names) add_passage(name, kWordingWeight / static_cast<double>(names.size()), true);
}

AnswerHits AnswerSearch::find(std::string_view query) const {
  AnswerHits hits = closest_entries(index_, query);
  if (const std::string rest = without_side_remarks(index_, query); !hits.fits && rest != query)
    if (AnswerHits of_rest = closest_entries(index_, rest); of_rest.fits) hits = std::move(of_rest);
  // A user who copies a suggested question must get its answer.
  for (const AnswerPassage& passage : index_.passages)
    if (passage.wording == query && query.ends_with('?')) {
      move_entry_to_front(passage.entry, hits);
      hits.fits = true;
    }
  const std::string_view first = first_question(query);
  if (hits.fits || hits.entries.empty() || first.size() == query.size()) return hits;
  // The answer to the first of two questions comes first. It fits only if it is also the closest to both, and
  // mentions most of their words.
  constexpr double kMostUnmentionedOfBoth = 1.0 / 3;
  if (const AnswerHits of_first = closest_entries(index_, first); of_first.fits) {
    hits.fits = of_first.entries.front() == hits.entries.front() &&
                unmentioned_share(index_, AskedQuestion{index_, query}, hits.entries.front()) <= kMostUnmentionedOfBoth;
    hits.is_known = true;
    move_entry_to_front(of_first.entries.front(), hits);
  }
  return hits;
}

}  // namespace kafkasim::sim
