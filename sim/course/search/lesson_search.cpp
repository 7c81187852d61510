#include "sim/course/search/lesson_search.hpp"

#include <algorithm>
#include <utility>

#include "sim/common/util/strings.hpp"
#include "sim/course/search/words.hpp"

namespace kafkasim::sim {
namespace {

// How much an occurrence counts in each part of a lesson.
constexpr double kQuestionWeight = 2;
constexpr double kTitleWeight = 1.5;
constexpr double kFirstKeywordWeight = 5;
constexpr double kKeywordDecay = 0.88;  // each keyword counts less than the one before it
constexpr double kAboutWeight = 0.6;
constexpr double kOtherWeight = 0.15;

void add_lesson(const LessonFile& lesson, TextSearch& search) {
  constexpr std::string_view kKeywords = "# keywords:", kNameKey = "name:";
  search.add_document();
  search.add({lesson.name, kTitleWeight});
  search.add({lesson.folder, kAboutWeight});
  double keyword_weight = kFirstKeywordWeight, section_weight = kQuestionWeight;
  for (const std::string_view line : split_at(lesson.text, "\n")) {
    if (line.starts_with(' ')) {
      search.add({line, section_weight});
    } else if (line.starts_with(kKeywords)) {
      for (const std::string_view keyword : split_at(line.substr(kKeywords.size()), ","))
        search.add({keyword, std::exchange(keyword_weight, keyword_weight * kKeywordDecay)});
    } else if (line.starts_with(kNameKey)) {
      search.add({line.substr(kNameKey.size()), kTitleWeight});
    } else if (!line.starts_with("# yaml-language-server")) {
      if (!line.starts_with('#')) section_weight = line.starts_with("about:") ? kAboutWeight : kOtherWeight;
      search.add({line, section_weight});
    }
  }
}

}  // namespace

LessonSearch::LessonSearch(const std::vector<LessonFile>& lessons, std::string_view synonyms) : search_{synonyms} {
  for (const LessonFile& lesson : lessons) add(lesson);
}

void LessonSearch::add(const LessonFile& lesson) {
  paths_.push_back(lesson.folder + "/" + lesson.name);
  add_lesson(lesson, search_);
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
  std::vector<std::size_t> lessons = named_by(query);
  if (!lessons.empty()) return lessons;
  // "what is Kafka": start at the beginning
  if (const std::vector<std::string> words = split_words(query);
      !words.empty() && std::ranges::all_of(words, is_stop_word))
    return named_by("");
  return search_.find(query);
}

}  // namespace kafkasim::sim
