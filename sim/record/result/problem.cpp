#include "sim/record/result/problem.hpp"

#include <algorithm>

#include "sim/record/result/reasons.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {
namespace {

// The names in the first argument that has one of the roles, or else those of the clauses inside the sentence.
std::vector<std::string> names_in_role(const Message& sentence, std::initializer_list<std::string_view> roles) {
  for (const std::string_view role : roles)
    if (const MessageArgument* argument = sentence.find(role); argument != nullptr && !argument->names.empty())
      return argument->names;
  for (const MessageArgument& argument : sentence.arguments())
    for (const Message& clause : argument.messages)
      if (std::vector<std::string> names = names_in_role(clause, roles); !names.empty()) return names;
  return {};
}

// Whether one first sentence holds for all records, and the parts differ only in their second one.
bool shares_first_sentence(const Problem& problem) {
  std::int64_t records = 0;
  for (const ProblemPart& part : problem.parts)
    if (part.causes.size() == 2 && part.causes[0].sentence.full_key() == problem.parts[0].causes[0].sentence.full_key())
      records += part.amount;
  return problem.parts.size() > 1 && records == problem.total;
}

std::vector<std::string> record_details(const Problem& problem, DetailOptions options) {
  constexpr std::size_t kMaxParts = 3;
  const std::vector<ProblemPart>& parts = problem.parts;
  const std::size_t shown = options.has_all_parts ? parts.size() : std::min(parts.size(), kMaxParts);
  const std::string_view id =
      problem.statement.find("redeliveries") != nullptr ? "problem.part-of-redeliveries" : "problem.part";
  const bool has_heading = shares_first_sentence(problem);
  std::vector<std::string> lines;
  if (has_heading) lines.push_back(parts[0].causes[0].sentence.sentence());
  std::int64_t rest = problem.total;
  for (const ProblemPart& part : std::span{parts}.first(shown)) {
    const std::string text = has_heading ? part.causes[1].sentence.sentence() : reason_sentences(part.sentences());
    const bool is_whole = part.amount == problem.total && !options.counts_each_part;
    lines.push_back(is_whole ? text : say(id, {{"count", part.amount}, {"text", text}}));
    rest -= part.amount;
  }
  if (parts.empty())
    lines.push_back(say("problem.no-cause"));
  else if (rest > 0)
    lines.push_back(say(shown < parts.size() ? "problem.more-parts" : "problem.unexplained", {{"count", rest}}));
  for (const Message& remark : problem.remarks) lines.push_back(remark.sentence());
  return lines;
}

std::vector<std::string> episode_details(const Problem& problem, const ProblemPart& episode) {
  std::vector<std::string> lines;
  for (const Message& sentence : episode_sentences(problem, episode)) lines.push_back(sentence.sentence());
  return lines;
}

bool is_minor_wait(const Problem& problem) { return is_wait(problem) && (problem.of_start_up || is_slight(problem)); }

}  // namespace

std::vector<std::string> ProblemCause::subject() const {
  const std::vector<std::string> machines =
      names_in_role(sentence, {"subject", "host", "member", "consumer", "broker", "brokers", "leader", "peer"});
  return machines.empty() ? names_in_role(sentence, {"partition", "queue"}) : machines;
}

std::vector<Message> ProblemPart::sentences() const {
  std::vector<Message> messages;
  for (const ProblemCause& cause : causes) messages.push_back(cause.sentence);
  return messages;
}

bool is_slight(const Problem& problem) {
  return problem.kind == SymptomKind::retained ||
         (problem.kind == SymptomKind::latency && Duration{problem.total} < 1s);
}

bool is_in_summary(std::span<const Result> variants, const Problem& problem) {
  if (!is_minor_wait(problem)) return !problem.is_consequence;
  for (const Result& result : variants)
    if (!std::ranges::all_of(result.problems, is_minor_wait)) return false;
  return !problem.is_consequence;
}

const std::vector<Finding>& findings_of(const Result& result, const Problem& problem) {
  return problem.kind == SymptomKind::controller ? result.controller_outages : result.findings;
}

std::vector<Message> episode_sentences(const Problem& problem, const ProblemPart& episode) {
  std::vector<Message> sentences = episode.sentences();
  if (sentences.empty() && problem.kind != SymptomKind::controller && 8 * episode.amount >= problem.total)
    sentences.emplace_back("problem.no-listed-cause");
  sentences.append_range(episode.remarks);
  return sentences;
}

std::vector<std::string> problem_details(const Problem& problem, DetailOptions options) {
  if (problem.is_sum) return record_details(problem, options);
  if (problem.parts.empty()) return {Message{"problem.no-listed-cause"}.sentence()};
  return episode_details(problem, problem.parts.front());
}

std::vector<ProblemEntry> problem_entries(const Problem& problem, DetailOptions options) {
  if (problem.is_sum || problem.parts.empty()) return {{problem.statement, problem_details(problem, options)}};
  std::vector<ProblemEntry> entries;
  for (const ProblemPart& episode : problem.parts)
    entries.push_back({episode.statement, episode_details(problem, episode)});
  return entries;
}

}  // namespace kafkasim::sim
