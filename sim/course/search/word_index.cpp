#include "sim/course/search/word_index.hpp"

#include <algorithm>

#include "sim/course/search/words.hpp"

namespace kafkasim::sim {
namespace {

void count_occurrence(double weight, double& frequency, double& spread) {
  spread += std::min(1.0, frequency + weight) - std::min(1.0, frequency);
  frequency += weight;
}

bool phrase_starts_at(const StemPhrase& phrase, const WordId* place) {
  for (const WordId stem : phrase)
    if (stem == kNoWord || stem != *place++) return false;
  return true;
}

}  // namespace

std::size_t WordIds::slot_of(std::string_view word) const {
  std::uint32_t hash = 2166136261U;  // FNV-1a
  for (const char c : word) hash = (hash ^ static_cast<unsigned char>(c)) * 16777619U;
  for (;; ++hash) {
    const std::size_t slot = hash & (slots_.size() - 1);
    if (slots_[slot] == kNoWord || words_[slots_[slot]] == word) return slot;
  }
}

WordId WordIds::add(std::string_view word) {
  if (words_.size() * 2 > slots_.size()) {
    slots_ = std::vector<WordId>(slots_.size() * 4);
    for (WordId id = 1; id < words_.size(); ++id) slots_[slot_of(words_[id])] = id;
  }
  WordId& id = slots_[slot_of(word)];
  if (id == kNoWord) {
    id = static_cast<WordId>(words_.size());
    words_.emplace_back(word);
  }
  return id;
}

std::string marked_stem(std::string_view word) {
  return is_stop_word(word) ? std::string{"-"}.append(word) : word_stem(std::string{word});
}

void WordIndex::add_word(std::string_view word) {
  const WordId id = words_.add(word);
  if (id == counts_.size()) {
    counts_.push_back(0);
    stem_of_.push_back(stems_.add(marked_stem(word)));
    if (stem_of_.back() == spreads_.size()) {
      spreads_.push_back(0);
      last_frequencies_.push_back(0);
      last_documents_.push_back(0);
    }
  }
  ++counts_[id];
  added_.push_back(stem_of_[id]);
}

const StemPhrase& WordIndex::add_words(std::string_view text) {
  added_.clear();
  for (WordSplitter splitter{text}; splitter.next();) add_word(splitter.word());
  return added_;
}

const StemPhrase& WordIndex::add_passage(std::string_view text, std::size_t document, double weight) {
  for (const WordId stem : add_words(text)) {
    if (is_stop_stem(stem)) continue;
    sequence_.push_back(stem);
    if (last_documents_[stem] != document) last_frequencies_[stem] = 0;
    last_documents_[stem] = document;
    count_occurrence(weight, last_frequencies_[stem], spreads_[stem]);
  }
  sequence_.push_back(kNoWord);
  documents_.push_back(document);
  weights_.push_back(weight);
  return added_;
}

TermFrequencies WordIndex::frequencies(std::span<const StemPhrase> phrases, std::size_t documents) const {
  TermFrequencies found{std::vector<double>(documents)};
  std::vector<std::uint32_t> phrases_from(spreads_.size());  // by stem
  for (const StemPhrase& phrase : phrases) ++phrases_from[phrase.front()];
  std::size_t passage = 0;
  for (const WordId& stem : sequence_) {
    passage += stem == kNoWord ? 1 : 0;
    if (phrases_from[stem] == 0) continue;
    for (const StemPhrase& phrase : phrases) {
      if (!phrase_starts_at(phrase, &stem)) continue;
      count_occurrence(weights_[passage], found.by_document[documents_[passage]], found.spread);
      break;
    }
  }
  return found;
}

}  // namespace kafkasim::sim
