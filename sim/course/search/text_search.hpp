// Ranks documents for a query in English.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/course/search/word_index.hpp"

namespace kafkasim::sim {

struct SearchPassage {
  std::string_view text;
  double weight = 1;  // of an occurrence of a term
};

/// The indices of the positive scores that reach `least_share` of the highest one, the highest first.
std::vector<std::size_t> ranked_by_score(const std::vector<double>& scores, double least_share);

/// Ranks with BM25F. A term is a stem, a pair of adjacent stems, or a group of synonyms. Only the terms of a query
/// are counted, because most searches get a single query.
class TextSearch {
 public:
  /// `synonyms` has the format of scenarios/synonyms.txt.
  explicit TextSearch(std::string_view synonyms);

  /// Starts a document. Of equal documents, the earlier one ranks higher.
  void add_document() { ++documents_; }
  /// Adds a passage to the last document. Returns its stems, with those of stop words, until the next call.
  const StemPhrase& add(const SearchPassage& passage);
  /// The relevant documents, the best first.
  std::vector<std::size_t> find(std::string_view query) const;

  struct Synonyms {
    std::span<const StemPhrase> phrases;
    std::size_t length = 0;  // of the phrase that was found
  };
  /// The groups of synonyms that have a phrase at the start of `stems`.
  std::vector<Synonyms> synonyms_at(std::span<const WordId> stems) const;
  /// Guesses the meaning of an unknown word: a similar word, the start of a word, or words without their separators.
  std::vector<std::string> corrected(const std::string& word) const;
  const WordIndex& index() const { return index_; }

 private:
  struct Term {
    std::vector<StemPhrase> phrases;  // several for a group of synonyms
    double weight = 1;                // in a query

    bool operator==(const Term&) const = default;
  };

  std::vector<Term> terms_of(const std::vector<std::string>& words) const;
  bool is_known(const std::string& word) const;

  WordIndex index_;
  std::size_t documents_ = 0;
  std::vector<Term> synonyms_;
};

}  // namespace kafkasim::sim
