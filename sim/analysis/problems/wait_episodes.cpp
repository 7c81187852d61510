// Selects the episodes of a wait that the summary tells, and finds the waits that only follow from another one.
#include <algorithm>
#include <set>

#include "sim/analysis/problems/problems.hpp"
#include "sim/record/result/incident.hpp"
#include "sim/record/result/reasons.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {
namespace {

// One fault stops many partitions in the same way, so the key omits the partition.
std::string key_of_cause(const Message& cause) { return Message{cause}.set({"partition", "-"}).key(); }

bool has_cause(const std::vector<Message>& causes, const Message& cause) {
  for (const Message& known : causes)
    if (key_of_cause(known) == key_of_cause(cause)) return true;
  return false;
}

bool has_faults_of(const Finding& finding, const Finding& other) {
  return std::includes(finding.entries.begin(), finding.entries.end(), other.entries.begin(), other.entries.end());
}

// A shorter wait belongs to an episode if it has the same faults at the same time, or repeats its kind of cause.
bool belongs_to(const Finding& finding, const Finding& longest) {
  if (!has_faults_of(longest, finding)) return false;
  if (shared_time({finding.from, finding.to}, {longest.from, longest.to}) > Duration{}) return true;
  if (finding.causes.empty() || longest.causes.empty()) return finding.causes.empty() && longest.causes.empty();
  return finding.causes.front().clause.has_template_of(longest.causes.front().clause);
}

Message partitions_named(const Result& result, const std::set<std::string>& names, bool with_noun) {
  std::set<std::string> topics;
  for (const std::string& name : names) topics.insert(name.substr(0, name.rfind('-')));
  std::int64_t all = 0;
  for (const auto& [name, figures] : result.partitions) all += topics.contains(name.substr(0, name.rfind('-'))) ? 1 : 0;
  if (names.size() <= 2)
    return {with_noun ? "problem.these-partitions" : "problem.in-partition",
            {{"partition", std::vector<std::string>{names.begin(), names.end()}}}};
  return {all == std::ssize(names) ? "problem.all-partitions" : "problem.some-partitions",
          {{"count", names.size()}, {"of", std::max(all, std::ssize(names))}}};
}

// Gives an episode its statement. Another partition can add the second cause.
void describe_episode(const Result& result, const Problem& problem, ProblemPart& episode) {
  const std::vector<Finding>& findings = findings_of(result, problem);
  const Finding& longest = findings[episode.findings.front()];
  std::set<std::string> partitions;
  std::vector<Span> periods{episode.span};
  for (const std::size_t index : episode.findings) {
    const Finding& finding = findings[index];
    const Span span{finding.from, finding.to};
    if (std::none_of(periods.begin(), periods.end(),
                     [&](Span known) { return shared_time(known, span) >= Duration{}; }))
      periods.push_back(span);
    if (shared_time(span, episode.span) < Duration{}) continue;
    partitions.insert(finding.partition_names.begin(), finding.partition_names.end());
    if (episode.reasons.size() == 1 && 2 * finding.amount >= longest.amount && !finding.causes.empty() &&
        !has_cause(episode.reasons, finding.causes.front().clause))
      episode.reasons.push_back(finding.causes.front().clause);
  }
  Message& statement = episode.statement = problem.statement;
  if (problem.figure != Figure::outage && problem.figure != Figure::pause && problem.figure != Figure::delivery_gap)
    return;
  // The figure can also be an outage of the whole producer that no single partition has.
  if (longest.amount < episode.amount - episode.amount / 100) partitions.clear();
  statement.set({"time", Duration{episode.amount}});
  if (!partitions.empty())
    statement.set({"partitions", partitions_named(result, partitions, problem.figure == Figure::pause)});
  if (partitions.size() > 1) statement.set({"most", Message{"problem.up-to"}});
  if (longest.to >= kStart + result.simulated) statement.set({"note", Message{"problem.until-the-end"}});
  if (periods.size() > 1) statement.set({"note", Message{"problem.longest-of", {{"count", periods.size()}}}});
}

// Whether `cause` is an outage or a pause that explains the wait, as far as the summary can.
bool follows_from(const Result& result, const Problem& wait, const Problem& cause) {
  if (cause.figure != Figure::outage && cause.figure != Figure::pause && cause.client != wait.client) return false;
  const ProblemPart& own = wait.short_parts.front();
  const Finding& finding = findings_of(result, wait)[own.findings.front()];
  for (const ProblemPart& episode : cause.short_parts) {
    if (shared_time(own.span, episode.span) < Duration{}) continue;
    bool is_told = !own.reasons.empty(), is_overload = false;
    for (const FindingStep& step : finding.causes) {
      is_told = is_told && has_cause(episode.reasons, step.clause);
      is_overload = is_overload || step.rates != FindingStep::Rates::none;
    }
    const bool is_as_long = !is_time(wait.kind) || 2 * own.amount <= 3 * episode.amount;
    if (is_told || wait.kind == SymptomKind::controller ||
        (is_as_long && !is_overload && has_faults_of(result.findings[episode.findings.front()], finding)))
      return true;
  }
  return false;
}

}  // namespace

void add_short_episodes(const Result& result, Problem& problem) {
  constexpr std::size_t kMostEpisodes = 3;
  const std::vector<Finding>& findings = findings_of(result, problem);
  const bool has_episodes = problem.figure == Figure::outage || problem.figure == Figure::pause;
  for (const ProblemPart& part : problem.parts)
    for (const std::size_t index : part.findings) {
      const Finding& finding = findings[index];
      if (!problem.short_parts.empty() && (!has_episodes || finding.weight == 0 || Duration{finding.amount} < 1s))
        continue;
      auto episode = problem.short_parts.begin();
      while (episode != problem.short_parts.end() && !belongs_to(finding, findings[episode->findings.front()]))
        ++episode;
      if (episode == problem.short_parts.end() && problem.short_parts.size() == kMostEpisodes) --episode;
      if (episode != problem.short_parts.end())
        episode->findings.push_back(index);
      else
        problem.short_parts.push_back({problem.short_parts.empty() ? problem.total : finding.amount,
                                       {index},
                                       short_causes(finding),
                                       {finding.from, finding.to}});
    }
  for (ProblemPart& episode : problem.short_parts) describe_episode(result, problem, episode);
  if (problem.short_parts.empty()) return;
  problem.statement = problem.short_parts.front().statement;
  if (problem.short_parts.size() > 1)
    for (ProblemPart& episode : problem.short_parts) episode.statement.set({"from", episode.span.begin});
}

void mark_consequences(const Result& result, std::vector<Problem>& problems) {
  for (Problem& wait : problems) {
    if (!is_wait(wait) || wait.short_parts.empty() || wait.figure == Figure::outage || wait.figure == Figure::pause ||
        wait.figure == Figure::unread || wait.kind == SymptomKind::blocked)
      continue;
    for (const Problem& cause : problems)
      if (&cause != &wait && is_time(cause.kind) && cause.kind != SymptomKind::controller && !cause.is_consequence &&
          cause.kind != SymptomKind::blocked && !cause.of_start_up && follows_from(result, wait, cause) &&
          (cause.figure == Figure::outage || cause.figure == Figure::pause || cause.rank > wait.rank)) {
        wait.is_consequence = true;
        wait.rank = std::min(wait.rank, cause.rank - 1);
        break;
      }
  }
}

}  // namespace kafkasim::sim
