#include "sim/record/result/problem.hpp"

#include <algorithm>

#include "sim/record/result/reasons.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxShownParts = 3;

bool has_sentence(const std::vector<Message>& reasons, const Message& sentence) {
  return std::find(reasons.begin(), reasons.end(), sentence) != reasons.end();
}

// The sentences that all parts have stand once, before the parts.
std::vector<std::string> record_details(const Problem& problem) {
  std::vector<std::string> lines;
  const std::vector<ProblemPart>& parts = problem.parts;
  std::vector<Message> common = parts.empty() || problem.unexplained > 0 ? std::vector<Message>{} : parts[0].reasons;
  for (const ProblemPart& part : parts)
    std::erase_if(common, [&](const Message& sentence) { return !has_sentence(part.reasons, sentence); });
  if (!common.empty()) lines.push_back(reason_sentences(common));
  std::int64_t rest = problem.total - problem.unexplained;
  const std::size_t shown = parts.size() > kMaxShownParts + 1 ? kMaxShownParts : parts.size();
  for (std::size_t i = 0; i < shown; ++i) {
    std::vector<Message> own = parts[i].reasons;
    std::erase_if(own, [&](const Message& sentence) { return has_sentence(common, sentence); });
    if (!own.empty())
      lines.push_back(say("problem.part", {{"count", parts[i].amount}, {"text", reason_sentences(own)}}));
    rest -= parts[i].amount;
  }
  if (rest > 0) lines.push_back(say("problem.more-parts", {{"count", rest}, {"parts", parts.size() - shown}}));
  if (problem.unexplained > 0)
    lines.push_back(say(parts.empty() ? "problem.no-cause" : "problem.unexplained", {{"count", problem.unexplained}}));
  return lines;
}

}  // namespace

const std::vector<Finding>& findings_of(const Result& result, const Problem& problem) {
  return problem.kind == SymptomKind::controller ? result.controller_outages : result.findings;
}

std::vector<std::string> problem_details(const Problem& problem) {
  if (problem.is_sum) return record_details(problem);
  std::vector<std::string> lines;
  if (problem.parts.empty() || problem.parts[0].reasons.empty()) lines.push_back(say("problem.no-cause"));
  for (std::size_t i = 0; i < problem.parts.size(); ++i) {
    const ProblemPart& part = problem.parts[i];
    if (i == kMaxShownParts) {
      lines.push_back(say("problem.more-episodes", {{"count", problem.parts.size() - i}}));
      break;
    }
    if (i == 0)
      for (const Message& reason : part.reasons) lines.push_back(reason_sentences({reason}));
    else
      lines.push_back(say("problem.episode", {{"amount", amount_message(problem.kind, part.amount)},
                                              {"from", part.span.begin},
                                              {"text", reason_sentences(part.reasons)}}));
  }
  return lines;
}

}  // namespace kafkasim::sim
