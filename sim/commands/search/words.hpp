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

/// Whether a lower-case word says nothing about the subject of a lesson, such as "the" or "kafka".
bool is_stop_word(std::string_view word);

/// A lower-case word without its inflection: "rebalances", "rebalanced" and "rebalancing" have the same stem.
std::string word_stem(std::string word);

/// The number of insertions, deletions, replacements and swaps of adjacent letters that turn `a` into `b`.
std::size_t typo_distance(std::string_view a, std::string_view b);

}  // namespace kafkasim::sim
