#include "sim/commands/search/answer_search.hpp"

#include <algorithm>

namespace kafkasim::sim {
namespace {

std::vector<SearchHit> fitting_hits(const TextSearch& search, std::string_view query) {
  constexpr double kLeastCoverage = 0.33;
  std::vector<SearchHit> hits = search.find(query);
  std::erase_if(hits, [](const SearchHit& hit) { return hit.coverage < kLeastCoverage; });
  return hits;
}

// "What is a topic, and how does it scale?" gives "What is a topic,".
std::string_view first_question(std::string_view query) {
  std::size_t end = query.find("? ");
  for (const char* next : {" and how ", " and what ", " and why ", " and when ", " and where ", " and which "})
    end = std::min(end, query.find(next));
  // A comparison is one question.
  const bool compares =
      query.find("differ", end) != std::string_view::npos || query.find("compar", end) != std::string_view::npos;
  return compares ? query : query.substr(0, end);
}

}  // namespace

void add_answer(const ModelAnswer& answer, TextSearch& search) {
  constexpr double kAskedWeight = 3, kWordingWeight = 1.2, kTextWeight = 0.4;
  search.add_document();
  search.add({answer.question, kAskedWeight, true});
  search.add({answer.text, kTextWeight});
  for (const std::string& wording : answer.wordings) search.add({wording, kWordingWeight, true});
}

std::vector<SearchHit> best_answers(const TextSearch& search, std::string_view query) {
  std::vector<SearchHit> hits = fitting_hits(search, query);
  const std::string_view first = first_question(query);
  if (first.size() == query.size()) return hits;
  const std::vector<SearchHit> of_first = fitting_hits(search, first);
  if (of_first.empty()) return hits;
  std::erase_if(hits, [&](const SearchHit& hit) { return hit.document == of_first.front().document; });
  hits.insert(hits.begin(), of_first.front());
  return hits;
}

}  // namespace kafkasim::sim
