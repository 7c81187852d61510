// Ranks documents for a query in English.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/commands/search/word_index.hpp"

namespace kafkasim::sim {

struct SearchPassage {
  std::string_view text;
  double weight = 1;        // of an occurrence of a term
  bool is_wording = false;  // it is one way to ask for the document, so a query that resembles it counts more
};

struct SearchHit {
  std::size_t document = 0;
  double score = 0;
  double coverage = 0;  // the share of the query's words that the document is about; a rare word counts more
};

/// Ranks with BM25F. A term is a stem, a pair of adjacent stems, or a group of synonyms. Only the terms of a query
/// are counted, because most searches get a single query.
class TextSearch {
 public:
  /// `synonyms` has the format of scenarios/synonyms.txt.
  explicit TextSearch(std::string_view synonyms);

  /// Starts a document. `factor` multiplies its scores. Of equal documents, the earlier one ranks higher.
  void add_document(double factor = 1) { documents_.push_back({factor}); }
  /// Adds a passage to the last document.
  void add(const SearchPassage& passage);
  /// The relevant documents, the best first.
  std::vector<SearchHit> find(std::string_view query) const;

 private:
  struct Term {
    std::vector<StemPhrase> phrases;  // several for a group of synonyms
    double weight = 1;                // in a query

    bool operator==(const Term&) const = default;
  };
  struct Document {
    double factor = 1;
    std::vector<StemPhrase> wordings{};  // with their stop words
  };
  struct Wording {
    StemPhrase stems;
    double rarity = 0;  // the sum over the stems
  };

  std::vector<Term> terms_of(const std::vector<std::string>& words) const;
  bool is_known(const std::string& word) const;
  std::vector<std::string> corrected(const std::string& word) const;
  double rarity(double spread) const;
  Wording wording_of(const std::vector<std::string>& words) const;
  double resemblance(const Wording& query, const Document& document) const;
  void set_coverage(const std::vector<std::string>& words, const std::set<std::string>& guessed,
                    std::vector<SearchHit>& hits) const;

  WordIndex index_;
  std::vector<Document> documents_;
  std::vector<Term> synonyms_;
};

}  // namespace kafkasim::sim
