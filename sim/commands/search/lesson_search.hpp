// Ranked search over lessons. The command line and the playground both use it.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace kafkasim::sim {

struct LessonFile {
  std::string folder;
  std::string name;  // the file name without .yaml
  std::string text;
};

/// Ranks with BM25F. A term is a stem, a pair of adjacent stems, or a group of synonyms.
class LessonSearch {
 public:
  /// `synonyms` has the format of scenarios/synonyms.txt. Of equally relevant lessons, the earlier one ranks higher.
  LessonSearch(const std::vector<LessonFile>& lessons, std::string_view synonyms);

  /// The indices of the relevant lessons, the best first. An empty query finds all lessons. The name or path of a
  /// lesson finds that lesson alone, and the name of a folder finds all its lessons in their order.
  std::vector<std::size_t> find(std::string_view query) const;

 private:
  using Phrase = std::vector<std::string>;
  struct Synonym {
    Phrase stems;
    std::string term;
  };
  struct Term {
    std::string text;
    double weight = 1;  // in a query
  };

  void read_synonyms(std::string_view text);
  std::vector<Term> terms_of(const std::vector<std::string>& words) const;
  std::vector<std::string> corrected(const std::string& word) const;
  std::vector<std::size_t> named_by(std::string_view query) const;

  std::vector<std::string> paths_;                                              // "groups/a-member-joins"
  std::map<std::string, std::vector<Synonym>> synonyms_;                        // by their first stem
  std::map<std::string, std::size_t> word_counts_;                              // all known words, for correcting typos
  std::unordered_map<std::string, std::map<std::size_t, double>> frequencies_;  // weighted, by term and lesson
};

}  // namespace kafkasim::sim
