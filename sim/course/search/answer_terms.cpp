#include "sim/course/search/answer_terms.hpp"

#include <algorithm>
#include <cmath>
#include <span>

#include "sim/common/util/strings.hpp"
#include "sim/course/search/words.hpp"

namespace kafkasim::sim {
namespace {

void credit_phrases(const AnswerIndex& index, std::span<const StemPhrase> phrases, double credit,
                    std::span<QuestionTerm> terms) {
  const std::vector<double> found = index.text.index().frequencies(phrases, index.passages.size()).by_document;
  for (QuestionTerm& term : terms) {
    term.in_passage.resize(found.size());
    term.in_entry.resize(index.entries);
    for (std::size_t i = 0; i < found.size(); ++i) {
      if (found[i] == 0 || term.in_passage[i] >= credit) continue;
      // A synonym says less about the subject of a whole entry than about a wording that matches in other words, too.
      const double gain = std::pow(credit, 3) - std::pow(term.in_passage[i], 3);
      term.in_entry[index.passages[i].entry] += gain * index.passages[i].weight;
      term.in_passage[i] = credit;
    }
  }
}

void add_relevance(const QuestionTerm& term, double weight, std::vector<double>& relevance) {
  constexpr double kHalfFrequency = 1.5;  // k1 of BM25
  for (std::size_t i = 0; i < relevance.size(); ++i)
    relevance[i] += weight * term.in_entry[i] / (term.in_entry[i] + kHalfFrequency);
}

}  // namespace

double AnswerIndex::rarity(WordId stem) const {
  constexpr double kSmoothing = 3;  // in so few texts, many common English words are rare by chance
  constexpr double kGeneralWeight = 0.4;
  return std::log(1 + static_cast<double>(answers) / (kSmoothing + text.index().spread_of(stem))) *
         (is_general_stem(text.index().stems().words()[stem]) ? kGeneralWeight : 1);
}

StemPhrase content_stems(const AnswerIndex& index, const std::vector<std::string>& words) {
  StemPhrase stems;
  for (const std::string& word : words)
    if (!is_stop_word(word)) stems.push_back(index.text.index().stems().find(word_stem(word)));
  return stems;
}

AskedQuestion::AskedQuestion(const AnswerIndex& index, std::string_view text) {
  constexpr std::size_t kLongestQuestion = 96;
  constexpr std::size_t kShortestTypo = 6;  // a shorter unknown word is often another word, unless letters are swapped
  for (const std::string& word : question_words(text)) {
    if (words.size() >= kLongestQuestion) break;
    if (typo_distance(word, "kafka") == 1) continue;
    const std::vector<std::string> guess = index.text.corrected(word);
    if (word.size() >= kShortestTypo || (!guess.empty() && word.find_first_not_of(guess.front()) == std::string::npos))
      words.append_range(guess);
    else
      words.push_back(word);
  }
  errors = named_errors(text);
  failure = named_failure(words);
  kind = question_kind(words);
  stems = content_stems(index, words);
  std::vector<QuestionTerm> occurrences;
  for (const WordId stem : stems) occurrences.push_back({stem, index.rarity(stem)});
  for (std::size_t i = 0; i < stems.size(); ++i) {
    const StemPhrase itself{stems[i]};
    credit_phrases(index, {&itself, 1}, 1, {&occurrences[i], 1});
    for (const TextSearch::Synonyms& group : index.text.synonyms_at(std::span<const WordId>{stems}.subspan(i))) {
      credit_phrases(index, group.phrases, kSynonymCredit, {&occurrences[i], group.length});
      synonyms.append_range(group.phrases);
      // "msg" is a rare word for a common thing.
      if (const StemPhrase& usual = group.phrases.front(); group.length == 1 && usual.size() == 1)
        occurrences[i].rarity = std::min(occurrences[i].rarity, index.rarity(usual.front()));
    }
    if (stems[i] == kNoWord || std::count(stems.data(), &stems[i], stems[i]) == 0) terms.push_back(occurrences[i]);
  }
}

bool is_subject(const AnswerIndex& index, const QuestionTerm& term) {
  constexpr double kSubjectFrequency = 2.1;
  for (std::size_t i = 0; i < index.answers; ++i)
    if (term.in_entry[i] >= kSubjectFrequency) return true;
  return false;
}

std::vector<double> entry_relevance(const AnswerIndex& index, const AskedQuestion& question) {
  constexpr double kPairRarity = 1;
  std::vector<double> relevance(index.entries), covered(index.entries);
  double total = 0;
  for (const QuestionTerm& term : question.terms) {
    add_relevance(term, term.rarity, relevance);
    for (std::size_t i = 0; i < covered.size(); ++i) covered[i] += term.in_entry[i] > 0 ? term.rarity : 0;
    if (term.stem != kNoWord) total += term.rarity;
  }
  for (std::size_t i = 1; i < question.stems.size(); ++i) {
    const StemPhrase phrase{question.stems[i - 1], question.stems[i]};
    QuestionTerm pair;
    credit_phrases(index, {&phrase, 1}, 1, {&pair, 1});
    add_relevance(pair, kPairRarity, relevance);
  }
  for (std::size_t i = 0; i < relevance.size(); ++i)
    relevance[i] = total > 0 ? relevance[i] / total * std::sqrt(covered[i] / total) : 0;
  return relevance;
}

}  // namespace kafkasim::sim
