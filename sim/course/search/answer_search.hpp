// The model answers to interview questions, and their place in a search.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/course/search/answer_terms.hpp"

namespace kafkasim::sim {

/// An entry of scenarios/answers.txt.
struct ModelAnswer {
  std::string question;
  std::string text{};
  std::string step{};                   // the name of the nearest step of the course
  std::vector<std::string> lessons{};   // whose runs show the point
  std::vector<std::string> wordings{};  // other ways to ask
  std::vector<std::string> points{};    // what a good answer mentions
  bool is_essential = false;            // the drill begins with these questions
  bool is_taught = true;                // otherwise the step only gives the chapter
};

struct AnswerHits {
  std::vector<std::size_t> entries;  // in the numbering of their addition, the closest first
  bool fits = false;                 // the first entry answers the query; otherwise it is only the closest
  bool is_known = false;             // an entry is about a substantial part of the query
};

/// Ranks generously, so that the right entry is among the closest, but calls an entry fitting only on strong evidence.
class AnswerSearch {
 public:
  /// `synonyms` has the format of scenarios/synonyms.txt.
  explicit AnswerSearch(std::string_view synonyms) : index_{TextSearch{synonyms}} {}

  void add_answer(const ModelAnswer& answer);
  /// Definitions come after all answers. A definition ranks below an answer that matches equally well.
  void add_definition(const std::vector<std::string>& names, std::string_view text);
  AnswerHits find(std::string_view query) const;

 private:
  void add_passage(std::string_view text, double weight, bool is_wording);

  AnswerIndex index_;
};

}  // namespace kafkasim::sim
