// English text as search terms: splitting, stop words, stemming and edit distance.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace kafkasim::sim {

/// The lower-case words of a text. Punctuation and camel case separate words, so `CommitFailedException` and
/// `commit.failed.exception` give the same three.
std::vector<std::string> split_words(std::string_view text);

/// Gives the words of `split_words` one by one, and copies only those with a capital letter.
class WordSplitter {
 public:
  explicit WordSplitter(std::string_view text) : text_{text} {}

  /// Moves to the next word. Returns false at the end of the text.
  bool next();
  std::string_view word() const { return word_; }

 private:
  std::string_view text_, token_;  // what is left of the text, and of the current run of letters and digits
  bool is_camel_case_ = false;     // of the token
  std::string_view word_;
  std::string lower_case_;
};

/// Whether a lower-case word says nothing about the subject of a lesson, such as "the" or "kafka".
bool is_stop_word(std::string_view word);

/// A lower-case word without its inflection: "rebalances", "rebalanced" and "rebalancing" have the same stem.
/// The stem of "two" is "2".
std::string word_stem(std::string word);

/// The words of a text, or their stems, without separators.
std::string joined_words(std::string_view text, bool stemmed);

}  // namespace kafkasim::sim
