// Ranked search over lessons. The command line and the playground both use it.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "sim/course/search/text_search.hpp"

namespace kafkasim::sim {

struct LessonFile {
  std::string folder;
  std::string name;  // the file name without .yaml
  std::string text;
};

class LessonSearch {
 public:
  /// `synonyms` has the format of scenarios/synonyms.txt. Of equally relevant lessons, the earlier one ranks higher.
  LessonSearch(const std::vector<LessonFile>& lessons, std::string_view synonyms);

  void add(const LessonFile& lesson);

  /// The indices of the relevant lessons, the best first. An empty query finds all lessons. The name or the path
  /// of a lesson finds that lesson alone, and the name of a folder finds all its lessons in their order.
  std::vector<std::size_t> find(std::string_view query) const;
  /// Only those that the query names in that way.
  std::vector<std::size_t> named_by(std::string_view query) const;

 private:
  std::vector<std::string> paths_;  // "groups/a-member-joins"
  TextSearch search_;
};

}  // namespace kafkasim::sim
