#include "sim/commands/search/lesson_search.hpp"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <set>
#include <utility>

#include "sim/commands/search/words.hpp"

namespace kafkasim::sim {
namespace {

// How much an occurrence counts in each part of a lesson.
constexpr double kQuestionWeight = 2;
constexpr double kTitleWeight = 1.5;
constexpr double kFirstKeywordWeight = 5;
constexpr double kKeywordDecay = 0.88;  // each keyword counts less than the one before it
constexpr double kAboutWeight = 0.6;
constexpr double kOtherWeight = 0.15;

// How much a term of the query counts, compared with a word.
constexpr double kPairWeight = 0.5;
constexpr double kSynonymWeight = 0.9;

constexpr double kSaturation = 2.5;     // k1 of BM25
constexpr double kWeakestHit = 0.45;    // as a share of the best score
constexpr std::size_t kMostWords = 64;  // of a query

struct Passage {
  std::string_view text;
  double weight;
};

std::vector<std::string_view> split_at(std::string_view text, char separator) {
  std::vector<std::string_view> parts;
  while (!text.empty()) {
    parts.push_back(text.substr(0, text.find(separator)));
    text.remove_prefix(std::min(text.size(), parts.back().size() + 1));
  }
  return parts;
}

std::vector<Passage> passages_of(const LessonFile& lesson) {
  constexpr std::string_view kKeywords = "# keywords:", kNameKey = "name:";
  std::vector<Passage> passages{{lesson.name, kTitleWeight}, {lesson.folder, kAboutWeight}};
  double keyword_weight = kFirstKeywordWeight, section_weight = kQuestionWeight;
  for (const std::string_view line : split_at(lesson.text, '\n')) {
    if (line.starts_with("# yaml-language-server")) continue;
    if (line.starts_with(kKeywords)) {
      for (const std::string_view keyword : split_at(line.substr(kKeywords.size()), ','))
        passages.push_back({keyword, std::exchange(keyword_weight, keyword_weight * kKeywordDecay)});
    } else if (line.starts_with(kNameKey)) {
      passages.push_back({line.substr(kNameKey.size()), kTitleWeight});
    } else {
      if (!line.starts_with(' ') && !line.starts_with('#'))
        section_weight = line.starts_with("about:") ? kAboutWeight : kOtherWeight;
      passages.push_back({line, section_weight});
    }
  }
  return passages;
}

std::vector<std::string> stems_of(const std::vector<std::string>& words) {
  std::vector<std::string> stems;
  for (const std::string& word : words)
    if (!is_stop_word(word)) stems.push_back(word_stem(word));
  return stems;
}

}  // namespace

LessonSearch::LessonSearch(const std::vector<LessonFile>& lessons, std::string_view synonyms) {
  read_synonyms(synonyms);
  for (std::size_t i = 0; i < lessons.size(); ++i) {
    paths_.push_back(lessons[i].folder + "/" + lessons[i].name);
    for (const Passage& passage : passages_of(lessons[i])) {
      const std::vector<std::string> words = split_words(passage.text);
      for (const std::string& word : words) ++word_counts_[word];
      for (const Term& term : terms_of(words)) frequencies_[term.text][i] += passage.weight;
    }
  }
}

void LessonSearch::read_synonyms(std::string_view text) {
  for (const std::string_view line : split_at(text, '\n')) {
    if (line.starts_with('#')) continue;
    for (const std::string_view phrase : split_at(line, ',')) {
      const std::vector<std::string> words = split_words(phrase);
      for (const std::string& word : words) ++word_counts_[word];
      const Phrase stems = stems_of(words);
      if (!stems.empty()) synonyms_[stems.front()].push_back({stems, "=" + std::string{line}});
    }
  }
}

std::vector<LessonSearch::Term> LessonSearch::terms_of(const std::vector<std::string>& words) const {
  const Phrase stems = stems_of(words);
  std::vector<Term> terms;
  for (auto it = stems.begin(); it != stems.end(); ++it) {
    terms.push_back({*it, 1});
    if (it + 1 != stems.end()) terms.push_back({*it + " " + *(it + 1), kPairWeight});
    const auto candidates = synonyms_.find(*it);
    if (candidates == synonyms_.end()) continue;
    for (const Synonym& synonym : candidates->second) {
      const bool matches =
          std::mismatch(synonym.stems.begin(), synonym.stems.end(), it, stems.end()).first == synonym.stems.end();
      if (matches && terms.back().text != synonym.term) terms.push_back({synonym.term, kSynonymWeight});
    }
  }
  return terms;
}

// Guesses the meaning of an unknown word: a similar word, the start of a word, or words without their separators.
std::vector<std::string> LessonSearch::corrected(const std::string& word) const {
  const std::string stem = word_stem(word);
  if (word.size() < 4 || is_stop_word(word) || frequencies_.contains(stem) || synonyms_.contains(stem)) return {word};
  const std::size_t allowed = word.size() >= 8 ? 2 : 1;
  const std::string* best = nullptr;
  std::size_t best_distance = allowed + 1, best_count = 0;
  for (const auto& [known, count] : word_counts_) {
    // People rarely mistype the first letter, and "tracks" must not become "racks".
    const bool near =
        known.front() == word.front() && known.size() <= word.size() + allowed && word.size() <= known.size() + allowed;
    const std::size_t distance = known.starts_with(word) ? 1 : near ? typo_distance(word, known) : allowed + 1;
    if (distance > allowed || distance > best_distance || (distance == best_distance && count <= best_count)) continue;
    best = &known;
    best_distance = distance;
    best_count = count;
  }
  if (best != nullptr) return {*best};
  constexpr std::size_t kShortestPart = 3, kLongestWord = 64;
  std::vector<std::string> parts;
  for (std::size_t start = 0; start < word.size() && word.size() <= kLongestWord; start += parts.back().size()) {
    std::string part = word.substr(start);
    while (part.size() >= kShortestPart && !word_counts_.contains(part)) part.pop_back();
    if (part.size() < kShortestPart) return {word};
    parts.push_back(part);
  }
  return parts;
}

std::vector<std::size_t> LessonSearch::named_by(std::string_view query) const {
  constexpr std::string_view kRoot = "scenarios/", kExtension = ".yaml";
  if (query.starts_with(kRoot)) query.remove_prefix(kRoot.size());
  if (query.ends_with(kExtension)) query.remove_suffix(kExtension.size());
  if (query.ends_with('/')) query.remove_suffix(1);
  std::vector<std::size_t> named;
  for (std::size_t i = 0; i < paths_.size(); ++i) {
    const std::string_view path = paths_[i];
    const std::size_t slash = path.rfind('/');
    if (query.empty() || query == path || query == path.substr(0, slash) || query == path.substr(slash + 1))
      named.push_back(i);
  }
  return named;
}

std::vector<std::size_t> LessonSearch::find(std::string_view query) const {
  if (std::vector<std::size_t> named = named_by(query); !named.empty()) return named;
  std::vector<std::string> words;
  for (const std::string& word : split_words(query))
    if (words.size() < kMostWords)
      for (const std::string& part : corrected(word)) words.push_back(part);
  if (!words.empty() && stems_of(words).empty()) return named_by("");  // "what is Kafka": start at the beginning

  std::vector<double> scores(paths_.size());
  std::set<std::string> counted;
  for (const Term& term : terms_of(words)) {
    const auto found = frequencies_.find(term.text);
    if (found == frequencies_.end() || !counted.insert(term.text).second) continue;
    // A lesson that only mentions a term in passing makes the term less common than one that is about it.
    double spread = 0;
    for (const auto& [lesson, frequency] : found->second) spread += std::min(1.0, frequency);
    const double rarity = std::log(1 + static_cast<double>(paths_.size()) / (spread + 1));
    for (const auto& [lesson, frequency] : found->second)
      scores[lesson] += term.weight * rarity * frequency / (frequency + kSaturation);
  }
  const double best = scores.empty() ? 0 : *std::max_element(scores.begin(), scores.end());
  std::set<std::pair<std::int64_t, std::size_t>> ranked;  // rounded, so that every math library gives the same order
  for (std::size_t i = 0; i < scores.size(); ++i)
    if (scores[i] > 0 && scores[i] >= kWeakestHit * best) ranked.emplace(-std::llround(scores[i] * 1e6), i);
  std::vector<std::size_t> hits;
  for (const auto& [score, lesson] : ranked) hits.push_back(lesson);
  return hits;
}

}  // namespace kafkasim::sim
