// The words of documents as ids. A search reads all lessons for each query, so this is the part that must be fast.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace kafkasim::sim {

using WordId = std::uint32_t;
inline constexpr WordId kNoWord = 0;

/// Numbers distinct words from 1.
class WordIds {
 public:
  /// The id of the word, which may be new.
  WordId add(std::string_view word);
  /// Returns kNoWord for an unknown word.
  WordId find(std::string_view word) const { return slots_[slot_of(word)]; }
  /// Indexed by id.
  const std::vector<std::string>& words() const { return words_; }

 private:
  std::size_t slot_of(std::string_view word) const;

  std::vector<std::string> words_{""};
  std::vector<WordId> slots_ = std::vector<WordId>(1024);  // a hash table; its size is a power of two
};

/// The ids of adjacent stems.
using StemPhrase = std::vector<WordId>;

struct TermFrequencies {
  std::vector<double> by_document;  // the sum of the weights of the occurrences
  double spread = 0;                // the number of documents with the term; one with a sum below 1 counts in part
};

/// Stems each distinct word once, and keeps all passages as one sequence of stems.
class WordIndex {
 public:
  /// Makes the words of a text known. Returns their stems, with those of stop words, until the next call.
  const StemPhrase& add_words(std::string_view text);
  /// Also stores the text as a passage. Documents must come in ascending order.
  const StemPhrase& add_passage(std::string_view text, std::size_t document, double weight);

  const WordIds& words() const { return words_; }
  /// As `marked_stem` gives them.
  const WordIds& stems() const { return stems_; }
  std::size_t count_of(WordId word) const { return counts_[word]; }
  bool is_stop_stem(WordId stem) const { return stems_.words()[stem].starts_with('-'); }
  double spread_of(WordId stem) const { return spreads_[stem]; }
  /// Counts the places where one of the phrases starts. A phrase skips stop words, but stays within a passage.
  TermFrequencies frequencies(std::span<const StemPhrase> phrases, std::size_t documents) const;

 private:
  void add_word(std::string_view word);

  WordIds words_, stems_;
  std::vector<std::uint32_t> counts_{0}, stem_of_{kNoWord};  // by word
  std::vector<double> spreads_{0}, last_frequencies_{0};     // by stem; the frequency is that in its last document
  std::vector<std::size_t> last_documents_{0};               // by stem
  std::vector<std::size_t> documents_;                       // by passage
  std::vector<double> weights_;                              // by passage
  StemPhrase sequence_;                                      // without stop words; kNoWord ends each passage
  StemPhrase added_;
};

/// The stem of a word. A stop word stays whole after a "-", so that it differs from every stem.
std::string marked_stem(std::string_view word);

}  // namespace kafkasim::sim
