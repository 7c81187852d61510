#include "sim/course/search/text_search.hpp"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <set>
#include <utility>

#include "sim/common/util/strings.hpp"
#include "sim/course/search/words.hpp"

namespace kafkasim::sim {
namespace {

// How much a term of the query counts, compared with a word.
constexpr double kPairWeight = 0.5;
constexpr double kSynonymWeight = 0.9;

constexpr double kSaturation = 2.5;     // k1 of BM25
constexpr double kWeakestHit = 0.45;    // as a share of the best score
constexpr std::size_t kMostWords = 64;  // of a query

}  // namespace

std::vector<std::size_t> ranked_by_score(const std::vector<double>& scores, double least_share) {
  const double best = scores.empty() ? 0 : *std::ranges::max_element(scores);
  std::set<std::pair<std::int64_t, std::size_t>> ranked;  // rounded, so that every math library gives the same order
  for (std::size_t i = 0; i < scores.size(); ++i)
    if (scores[i] > 0 && scores[i] >= least_share * best) ranked.emplace(-std::llround(scores[i] * 1e6), i);
  std::vector<std::size_t> indices;
  for (const auto& [score, index] : ranked) indices.push_back(index);
  return indices;
}

TextSearch::TextSearch(std::string_view synonyms) {
  for (const std::string_view line : split_at(synonyms, "\n")) {
    if (line.starts_with('#')) continue;
    Term group{{}, kSynonymWeight};
    for (const std::string_view phrase : split_at(line, ",")) {
      StemPhrase stems;
      for (const WordId stem : index_.add_words(phrase))
        if (!index_.is_stop_stem(stem)) stems.push_back(stem);
      if (!stems.empty()) group.phrases.push_back(std::move(stems));
    }
    synonyms_.push_back(std::move(group));
  }
}

const StemPhrase& TextSearch::add(const SearchPassage& passage) {
  return index_.add_passage(passage.text, documents_ - 1, passage.weight);
}

std::vector<TextSearch::Synonyms> TextSearch::synonyms_at(std::span<const WordId> stems) const {
  std::vector<Synonyms> found;
  for (const Term& group : synonyms_) {
    std::size_t length = 0;
    for (const StemPhrase& phrase : group.phrases)
      if (phrase.size() <= stems.size() && std::equal(phrase.begin(), phrase.end(), stems.begin()))
        length = std::max(length, phrase.size());
    if (length > 0) found.push_back({group.phrases, length});
  }
  return found;
}

std::vector<TextSearch::Term> TextSearch::terms_of(const std::vector<std::string>& words) const {
  StemPhrase stems;
  for (const std::string& word : words)
    if (!is_stop_word(word)) stems.push_back(index_.stems().find(word_stem(word)));
  std::vector<Term> terms;
  for (auto it = stems.begin(); it != stems.end(); ++it) {
    terms.push_back({{StemPhrase{*it}}, 1});
    if (it + 1 != stems.end()) terms.push_back({{StemPhrase{*it, *(it + 1)}}, kPairWeight});
    for (const Synonyms& group :
         synonyms_at(std::span<const WordId>{stems}.last(static_cast<std::size_t>(stems.end() - it))))
      terms.push_back({{group.phrases.begin(), group.phrases.end()}, kSynonymWeight});
  }
  return terms;
}

// Whether a document has the stem of the word, or a synonym starts with it.
bool TextSearch::is_known(const std::string& word) const {
  const WordId stem = index_.stems().find(word_stem(word));
  if (index_.spread_of(stem) > 0) return true;
  for (const Term& group : synonyms_)
    for (const StemPhrase& phrase : group.phrases)
      if (phrase.front() == stem) return true;
  return false;
}

std::vector<std::string> TextSearch::corrected(const std::string& word) const {
  if (word.size() < 4 || is_stop_word(word) || is_known(word)) return {word};
  const std::size_t allowed = word.size() >= 8 ? 2 : 1;
  const std::string* best = nullptr;
  std::size_t best_distance = allowed + 1, best_count = 0;
  for (const std::string& known : index_.words().words()) {
    // People rarely mistype the first letter, and "tracks" must not become "racks".
    if (!known.starts_with(word.front())) continue;
    const bool near = known.size() <= word.size() + allowed && word.size() <= known.size() + allowed;
    const std::size_t distance = known.starts_with(word) ? 1 : near ? typo_distance(word, known) : allowed + 1;
    if (distance > allowed || is_stop_word(known) || distance > best_distance) continue;
    const std::size_t count = index_.count_of(index_.words().find(known));
    if (best != nullptr && distance == best_distance && (count == best_count ? known > *best : count < best_count))
      continue;
    best = &known;
    best_distance = distance;
    best_count = count;
  }
  if (best != nullptr) return {*best};
  constexpr std::size_t kShortestPart = 3, kLongestWord = 64;
  std::vector<std::string> parts;
  for (std::size_t start = 0; start < word.size() && word.size() <= kLongestWord; start += parts.back().size()) {
    std::string part = word.substr(start);
    while (part.size() >= kShortestPart && index_.words().find(part) == kNoWord) part.pop_back();
    if (part.size() < kShortestPart) return {word};
    parts.push_back(part);
  }
  return parts;
}

std::vector<std::size_t> TextSearch::find(std::string_view query) const {
  std::vector<std::string> words;
  for (const std::string& word : split_words(query)) {
    if (words.size() >= kMostWords) break;
    for (const std::string& part : corrected(word)) words.push_back(part);
  }
  std::vector<double> scores(documents_);
  const std::vector<Term> terms = terms_of(words);
  for (const Term& term : terms) {
    if (std::count(terms.data(), &term, term) > 0) continue;  // a repeated term counts once
    const auto [frequencies, spread] = index_.frequencies(term.phrases, documents_);
    const double weight = term.weight * std::log(1 + static_cast<double>(documents_) / (1 + spread));
    for (std::size_t i = 0; i < scores.size(); ++i)
      scores[i] += weight * frequencies[i] / (frequencies[i] + kSaturation);
  }
  return ranked_by_score(scores, kWeakestHit);
}

}  // namespace kafkasim::sim
