#include "sim/record/result/problem.hpp"

#include <algorithm>
#include <numeric>
#include <set>

#include "core/base/stable_order.hpp"
#include "sim/record/result/reasons.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxShownParts = 3;

// The number of sentences that all parts have at their start, or at their end.
std::size_t shared_sentences(const Problem& problem, bool at_end, std::size_t taken) {
  const auto sentence = [at_end](const ProblemPart& part, std::size_t i) {
    return part.reasons[at_end ? part.reasons.size() - 1 - i : i].full_key();
  };
  if (problem.unexplained > 0) return 0;
  for (std::size_t i = 0;; ++i)
    for (const ProblemPart& part : problem.parts)  // each part keeps a sentence of its own
      if (i + taken + 1 >= part.reasons.size() || sentence(part, i) != sentence(problem.parts[0], i)) return i;
}

std::vector<std::string> record_details(const Problem& problem) {
  const std::vector<ProblemPart>& parts = problem.parts;
  if (parts.empty()) return {say("problem.no-cause")};
  if (parts[0].amount == problem.total) return {reason_sentences(parts[0].reasons)};
  const auto sentences = [](const ProblemPart& part, std::size_t from, std::size_t before_end) {
    return reason_sentences({part.reasons.begin() + static_cast<std::ptrdiff_t>(from),
                             part.reasons.end() - static_cast<std::ptrdiff_t>(before_end)});
  };
  const std::size_t head = shared_sentences(problem, false, 0), tail = shared_sentences(problem, true, head);
  std::vector<std::string> lines;
  if (head > 0) lines.push_back(sentences(parts[0], 0, parts[0].reasons.size() - head));
  std::int64_t rest = problem.total - problem.unexplained;
  const std::size_t shown = parts.size() > kMaxShownParts + 1 ? kMaxShownParts : parts.size();
  std::vector<std::size_t> order(shown);
  std::iota(order.begin(), order.end(), 0);
  stable_order(order, [&](std::size_t a, std::size_t b) { return parts[a].span.end < parts[b].span.end; });
  for (const std::size_t i : order) {
    lines.push_back(say("problem.part", {{"count", parts[i].amount}, {"text", sentences(parts[i], head, tail)}}));
    rest -= parts[i].amount;
  }
  if (rest > 0) lines.push_back(say("problem.more-parts", {{"count", rest}, {"parts", parts.size() - shown}}));
  if (tail > 0) lines.push_back(sentences(parts[0], parts[0].reasons.size() - tail, 0));
  if (problem.unexplained > 0) lines.push_back(say("problem.unexplained", {{"count", problem.unexplained}}));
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
  if (!episode.reasons.empty() || problem.kind == SymptomKind::controller) return episode.reasons;
  return {{"problem.no-listed-cause"}};
}

std::vector<std::string> problem_details(const Problem& problem) {
  std::vector<std::string> lines;
  if (problem.is_sum) {
    lines = record_details(problem);
    if (!problem.remarks.empty()) lines.push_back(reason_sentences(problem.remarks));
    return lines;
  }
  if (problem.parts.empty())
    return {Message{is_wait(problem) ? "problem.no-listed-cause" : "problem.no-cause"}.sentence()};
  for (const Message& cause :
       is_wait(problem) ? episode_causes(problem, problem.short_parts.front()) : problem.parts.front().reasons)
    lines.push_back(cause.sentence());
  return lines;
}

}  // namespace kafkasim::sim
