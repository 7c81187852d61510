// The model answers to interview questions, and the search over them and the definitions.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/course/lessons/definitions.hpp"
#include "sim/course/search/answer_search.hpp"

namespace kafkasim::sim {

/// The entries of scenarios/answers.txt, in the order of the course. Throws OutputError if the file is missing.
std::vector<ModelAnswer> shipped_answers();

/// A model answer, or the definition of a term, a setting or an error of Kafka.
struct FoundAnswer {
  ModelAnswer answer;  // of a definition, only `question` is set: it is the heading
  std::optional<Definition> definition{};
  bool fits = false;  // it answers the query; otherwise it is only close
  bool is_remote = false;  // the query shares only a few of its words with this entry and with all others
};

/// The closest entries first. Only the first one can fit. A setting or an error that the query names exactly fits.
std::vector<FoundAnswer> find_answers(std::string_view query);

/// The line that names the step which teaches the answer, or says that there is none.
std::string course_pointer(const ModelAnswer& answer);

/// All answers as a Markdown page.
std::string revision_sheet();

}  // namespace kafkasim::sim
