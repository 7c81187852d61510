// Finds the words of a question in the answers.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "sim/course/search/question_text.hpp"
#include "sim/course/search/text_search.hpp"

namespace kafkasim::sim {

struct AnswerPassage {
  std::size_t entry = 0;
  double weight = 1;
  std::string wording;  // one way to ask for the entry; empty for its text
};

struct AnswerIndex {
  TextSearch text;  // each passage is one of its documents
  std::vector<AnswerPassage> passages{};
  std::size_t entries = 0;
  std::size_t answers = 0;  // the other entries are definitions

  /// High for a stem that few answers use, unless it is a general word.
  double rarity(WordId stem) const;
};

/// A word of a question that is not a stop word.
struct QuestionTerm {
  WordId stem = kNoWord;
  double rarity = 0;
  std::vector<double> in_passage{};  // 1 for the word itself, less for a synonym, or 0
  std::vector<double> in_entry{};    // the weighted sum over the entry's passages
};

struct AskedQuestion {
  AskedQuestion(const AnswerIndex& index, std::string_view text);

  std::vector<std::string> words;   // with corrected spelling
  StemPhrase stems;                 // without stop words
  std::vector<QuestionTerm> terms;  // one for each distinct stem
  std::vector<StemPhrase> synonyms;
  std::vector<std::string> errors;
  NamedFailure failure;
  QuestionKind kind = QuestionKind::other;
};

/// How much a synonym counts, compared with the word itself.
inline constexpr double kSynonymCredit = 0.8;

/// The stems of the words that are not stop words.
StemPhrase content_stems(const AnswerIndex& index, const std::vector<std::string>& words);

/// False for a word that the answers use only in passing, such as "already", however rare it is.
bool is_subject(const AnswerIndex& index, const QuestionTerm& term);

/// The BM25F score of each entry over words and pairs of words, relative to the length of the question. An entry
/// that lacks some of the words counts less.
std::vector<double> entry_relevance(const AnswerIndex& index, const AskedQuestion& question);

}  // namespace kafkasim::sim
