#include "sim/record/result/problem.hpp"

#include <algorithm>

#include "sim/record/result/reasons.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {
namespace {

// Whether one first sentence holds for all records, and the parts differ only in their second one.
bool shares_first_sentence(const Problem& problem) {
  std::int64_t records = 0;
  for (const ProblemPart& part : problem.short_parts)
    if (part.reasons.size() == 2 && part.reasons[0].full_key() == problem.short_parts[0].reasons[0].full_key())
      records += part.amount;
  return problem.short_parts.size() > 1 && records == problem.total;
}

std::vector<std::string> record_details(const Problem& problem, bool counts_each_part) {
  constexpr std::size_t kMaxParts = 3;
  const std::vector<ProblemPart>& parts = problem.short_parts;
  const std::string_view id =
      problem.statement.find("redeliveries") != nullptr ? "problem.part-of-redeliveries" : "problem.part";
  const bool has_heading = shares_first_sentence(problem);
  std::vector<std::string> lines;
  if (has_heading) lines.push_back(parts[0].reasons[0].sentence());
  std::int64_t rest = problem.total;
  for (std::size_t i = 0; i < parts.size() && i < kMaxParts; ++i) {
    const std::string text = has_heading ? parts[i].reasons[1].sentence() : reason_sentences(parts[i].reasons);
    const bool is_whole = parts[i].amount == problem.total && !counts_each_part;
    lines.push_back(is_whole ? text : say(id, {{"count", parts[i].amount}, {"text", text}}));
    rest -= parts[i].amount;
  }
  if (parts.empty())
    lines.push_back(say("problem.no-cause"));
  else if (rest > 0)
    lines.push_back(say(parts.size() > kMaxParts ? "problem.more-parts" : "problem.unexplained", {{"count", rest}}));
  // Only a remark on a group reports a further harm.
  for (const Message& remark : problem.remarks)
    if (remark.find("group") != nullptr) lines.push_back(remark.sentence());
  return lines;
}

}  // namespace

bool is_concurrent(const Problem& problem, const ProblemPart& episode) {
  const Span longest = problem.parts.front().span, own = episode.span;
  return 2 * (std::min(own.end, longest.end) - std::max(own.begin, longest.begin)) >= own.end - own.begin;
}

bool is_slight(const Problem& problem) {
  return problem.kind == SymptomKind::retained ||
         (problem.kind == SymptomKind::latency && Duration{problem.total} < 1s);
}

const std::vector<Finding>& findings_of(const Result& result, const Problem& problem) {
  return problem.kind == SymptomKind::controller ? result.controller_outages : result.findings;
}

std::vector<Message> episode_causes(const Problem& problem, const ProblemPart& episode) {
  if (!episode.reasons.empty() || problem.kind == SymptomKind::controller || 8 * episode.amount < problem.total)
    return episode.reasons;
  return {{"problem.no-listed-cause"}};
}

std::vector<std::string> problem_details(const Problem& problem, bool counts_each_part) {
  if (problem.is_sum) return record_details(problem, counts_each_part);
  if (problem.parts.empty()) return {Message{"problem.no-listed-cause"}.sentence()};
  std::vector<std::string> lines;
  for (const Message& cause : episode_causes(problem, problem.short_parts.front())) lines.push_back(cause.sentence());
  return lines;
}

}  // namespace kafkasim::sim
