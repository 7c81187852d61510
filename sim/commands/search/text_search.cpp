#include "sim/commands/search/text_search.hpp"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <utility>

#include "sim/commands/search/words.hpp"

namespace kafkasim::sim {
namespace {

// How much a term of the query counts, compared with a word.
constexpr double kPairWeight = 0.5;
constexpr double kSynonymWeight = 0.9;

constexpr double kSaturation = 2.5;     // k1 of BM25
constexpr double kWeakestHit = 0.45;    // as a share of the best score
constexpr std::size_t kMostWords = 64;  // of a query

constexpr double kStopWordRarity = 0.4;  // in the comparison of a query with a wording
constexpr double kResemblanceWeight = 2;

bool has_stem(const StemPhrase& stems, WordId stem) { return std::count(stems.begin(), stems.end(), stem) > 0; }

}  // namespace

TextSearch::TextSearch(std::string_view synonyms) {
  for (const std::string_view line : split_at(synonyms, '\n')) {
    if (line.starts_with('#')) continue;
    Term group{{}, kSynonymWeight};
    for (const std::string_view phrase : split_at(line, ',')) {
      StemPhrase stems;
      for (const WordId stem : index_.add_words(phrase))
        if (!index_.is_stop_stem(stem)) stems.push_back(stem);
      if (!stems.empty()) group.phrases.push_back(std::move(stems));
    }
    synonyms_.push_back(std::move(group));
  }
}

void TextSearch::add(const SearchPassage& passage) {
  const StemPhrase& stems = index_.add_passage(passage.text, documents_.size() - 1, passage.weight);
  if (passage.is_wording) documents_.back().wordings.push_back(stems);
}

std::vector<TextSearch::Term> TextSearch::terms_of(const std::vector<std::string>& words) const {
  StemPhrase stems;
  for (const std::string& word : words)
    if (!is_stop_word(word)) stems.push_back(index_.stems().find(word_stem(word)));
  std::vector<Term> terms;
  for (auto it = stems.begin(); it != stems.end(); ++it) {
    terms.push_back({{StemPhrase{*it}}, 1});
    if (it + 1 != stems.end()) terms.push_back({{StemPhrase{*it, *(it + 1)}}, kPairWeight});
    for (const Term& group : synonyms_)
      for (const StemPhrase& phrase : group.phrases)
        if (std::mismatch(phrase.begin(), phrase.end(), it, stems.end()).first == phrase.end()) {
          terms.push_back(group);
          break;
        }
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

// Guesses the meaning of an unknown word: a similar word, the start of a word, or words without their separators.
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

double TextSearch::rarity(double spread) const {
  return std::log(1 + static_cast<double>(documents_.size()) / (1 + spread));
}

// "Why use Kafka?" and "What is Kafka?" differ only in their stop words, so a wording keeps those.
TextSearch::Wording TextSearch::wording_of(const std::vector<std::string>& words) const {
  Wording wording;
  std::set<std::string> seen;
  for (const std::string& word : words) {
    const std::string stem = marked_stem(word);
    if (!seen.insert(stem).second) continue;
    wording.stems.push_back(index_.stems().find(stem));
    wording.rarity += is_stop_word(word) ? kStopWordRarity : rarity(index_.spread_of(wording.stems.back()));
  }
  return wording;
}

// The weighted Jaccard index of the query and the nearest wording.
double TextSearch::resemblance(const Wording& query, const Document& document) const {
  double best = 0;
  for (const StemPhrase& wording : document.wordings) {
    double shared = 0, further = 0;
    for (const WordId& stem : wording) {
      if (std::count(wording.data(), &stem, stem) > 0) continue;  // a repeated word counts once
      (has_stem(query.stems, stem) ? shared : further) +=
          index_.is_stop_stem(stem) ? kStopWordRarity : rarity(index_.spread_of(stem));
    }
    if (shared > 0) best = std::max(best, shared / (query.rarity + further));
  }
  return best;
}

void TextSearch::set_coverage(const std::vector<std::string>& words, const std::set<std::string>& guessed,
                              std::vector<SearchHit>& hits) const {
  constexpr double kAbout = 0.8;  // a term with a lower frequency is only mentioned, and counts in part
  constexpr double kGuessed = 0.3;
  double total = 0;
  for (const std::string& word : words) {
    const std::vector<Term> terms = terms_of({word});
    if (terms.empty()) continue;
    std::vector<double> highest(hits.size());
    for (const Term& term : terms) {
      const TermFrequencies found = index_.frequencies(term.phrases, documents_.size());
      for (std::size_t i = 0; i < hits.size(); ++i)
        highest[i] = std::max(highest[i], found.by_document[hits[i].document]);
    }
    const double weight = rarity(index_.spread_of(terms.front().phrases.front().front()));
    total += weight;
    for (std::size_t i = 0; i < hits.size(); ++i)
      hits[i].coverage += weight * std::min(guessed.contains(word) ? kGuessed : 1.0, highest[i] / kAbout);
  }
  for (SearchHit& hit : hits) hit.coverage = total == 0 ? 1 : hit.coverage / total;
}

std::vector<SearchHit> TextSearch::find(std::string_view query) const {
  std::vector<std::string> words;
  std::set<std::string> guessed;  // a short unknown word is often another word, and not a typo
  for (const std::string& word : split_words(query)) {
    if (words.size() >= kMostWords) break;
    for (const std::string& part : corrected(word)) {
      words.push_back(part);
      if (part != word && word.size() < 6) guessed.insert(part);
    }
  }
  std::vector<double> scores(documents_.size());
  const std::vector<Term> terms = terms_of(words);
  for (const Term& term : terms) {
    if (std::count(terms.data(), &term, term) > 0) continue;  // a repeated term counts once
    const auto [frequencies, spread] = index_.frequencies(term.phrases, documents_.size());
    const double weight = term.weight * rarity(spread);
    for (std::size_t i = 0; i < scores.size(); ++i)
      scores[i] += weight * frequencies[i] / (frequencies[i] + kSaturation);
  }
  const Wording wording = wording_of(words);
  for (std::size_t i = 0; i < scores.size(); ++i)
    if (scores[i] > 0 || terms.empty())
      scores[i] = documents_[i].factor *
                  (scores[i] + (1 + scores[i]) * kResemblanceWeight * resemblance(wording, documents_[i]));
  const double best = scores.empty() ? 0 : *std::max_element(scores.begin(), scores.end());
  std::set<std::pair<std::int64_t, std::size_t>> ranked;  // rounded, so that every math library gives the same order
  for (std::size_t i = 0; i < scores.size(); ++i)
    if (scores[i] > 0 && scores[i] >= kWeakestHit * best) ranked.emplace(-std::llround(scores[i] * 1e6), i);
  std::vector<SearchHit> hits;
  for (const auto& [score, document] : ranked) hits.push_back({document, scores[document]});
  set_coverage(words, guessed, hits);
  return hits;
}

}  // namespace kafkasim::sim
