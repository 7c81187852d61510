// Selects the episodes of a wait that the summary tells, and finds the waits that only follow from another one.
#include <algorithm>
#include <set>

#include "core/base/stable_order.hpp"
#include "sim/analysis/problems/problems.hpp"
#include "sim/record/result/incident.hpp"
#include "sim/record/result/reasons.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {
namespace {

std::vector<std::string> subject_of(const Message& cause) {
  const MessageArgument* subject = cause.find("host") != nullptr ? cause.find("host") : cause.find("member");
  return subject == nullptr ? std::vector<std::string>{} : subject->names;
}

// The fault that a sentence states as a clause, or else the sentence.
const Message& fault_in(const Message& cause) {
  return cause.find("fault") != nullptr ? cause.find("fault")->messages.front() : cause;
}

// One fault stops many partitions in the same way, so the partition and the numbers do not count.
bool has_cause(const std::vector<Message>& causes, const Message& cause) {
  for (const Message& known : causes)
    if ((known.has_template_of(cause) && subject_of(known) == subject_of(cause)) || fault_in(known) == fault_in(cause))
      return true;
  return false;
}

bool has_faults_of(const Finding& whole, const Finding& part) {
  return std::includes(whole.entries.begin(), whole.entries.end(), part.entries.begin(), part.entries.end());
}

// Whether most of the wait lies in the episode.
bool is_during(const Finding& finding, const ProblemPart& episode) {
  return 2 * shared_time({finding.from, finding.to}, episode.span) >= finding.to - finding.from;
}

// Whether a wait repeats another one at another time.
bool repeats(const Finding& finding, const Finding& other) {
  if (finding.causes.empty() || other.causes.empty())
    return finding.causes.empty() && other.causes.empty() && has_faults_of(other, finding);
  const Message &own = finding.causes.front().clause, &known = other.causes.front().clause;
  return own.has_template_of(known) && (has_faults_of(other, finding) || subject_of(own) == subject_of(known));
}

// A shorter wait belongs to an episode if it has the same faults, or repeats it. A much shorter one with these faults
// must also be at the same time, and not be the second stop of its partition.
bool belongs_to(const Finding& finding, const ProblemPart& episode, const std::vector<Finding>& findings) {
  const Finding& longest = findings[episode.findings.front()];
  if (!finding.entries.empty() && has_faults_of(longest, finding) && 8 * finding.amount >= longest.amount) return true;
  if (!is_during(finding, episode)) return repeats(finding, longest);
  for (const std::size_t index : episode.findings)
    if (const Finding& other = findings[index]; other.type() == FindingType::write_outage &&
                                                other.client == finding.client &&
                                                other.partitions == finding.partitions)
      return repeats(finding, other) || repeats(finding, longest);
  return has_faults_of(longest, finding);
}

Message partitions_named(const Result& result, const std::set<std::string>& names, bool with_noun) {
  std::set<std::string> topics;
  for (const std::string& name : names) topics.insert(name.substr(0, name.rfind('-')));
  std::int64_t of_topics = 0;
  for (const auto& [name, figures] : result.partitions)
    of_topics += topics.contains(name.substr(0, name.rfind('-'))) ? 1 : 0;
  if (names.size() <= 2)
    return {with_noun ? "problem.these-partitions" : "problem.in-partition",
            {{"partition", std::vector<std::string>{names.begin(), names.end()}}}};
  return {of_topics <= std::ssize(names) ? "problem.all-partitions" : "problem.some-partitions",
          {{"count", names.size()}, {"of", of_topics}}};
}

// Extends `period` by the pauses after the start-up that are at least half as long as `longest`. A pause without a
// rebalance, such as that of a static member, can have no finding at all. Returns whether there was one.
bool add_like_pauses(const Result& result, const std::string& name, const GroupFigures& group, std::int64_t longest,
                     Span& period) {
  const StartUpFigures* start_up = find_figures(result.start_ups, name);
  const Instant started = start_up != nullptr && start_up->is_separate() ? start_up->end : kStart;
  bool has_one = false;
  for (const ListedPause& pause : group.pauses)
    if (2 * (pause.span.end - pause.span.begin).count() >= longest && shared_time(pause.span, period) < Duration{} &&
        pause.span.begin >= started) {
      has_one = true;
      period = envelope({period, pause.span});
    }
  return has_one;
}

// Gives an episode its statement. Another partition can add the second cause.
void describe_episode(const Result& result, const Problem& problem, ProblemPart& episode) {
  const std::vector<Finding>& findings = findings_of(result, problem);
  const Finding& longest = findings[episode.findings.front()];
  std::set<std::string> partitions;
  Span period = episode.span;
  bool has_repeats = false, begins_together = longest.symptom.find("later") == nullptr;
  for (const std::size_t index : episode.findings) {
    const Finding& finding = findings[index];
    const bool is_repeat = !is_during(finding, episode);
    const bool has_new_partition = !finding.partition_names.empty() && !partitions.contains(finding.partition_names[0]);
    has_repeats = has_repeats || is_repeat;
    begins_together = begins_together && std::chrono::abs(finding.from - longest.from) < 1s;
    period = envelope({period, {finding.from, finding.to}});
    partitions.insert(finding.partition_names.begin(), finding.partition_names.end());
    if (8 * finding.amount < longest.amount || finding.causes.empty()) continue;
    const Message& cause = finding.causes.front().clause;
    bool is_told = false;
    for (Message& known : episode.reasons)
      is_told = is_told || (subject_of(known) == subject_of(cause) && known.absorb(cause));
    const bool is_new = !has_cause(episode.reasons, cause) || (is_repeat && cause.find("partition") != nullptr);
    if (!is_told && is_new && episode.reasons.size() == 1 && (!is_repeat || has_new_partition))
      episode.reasons.push_back(cause);
  }
  Message& statement = episode.statement = problem.statement;
  if (problem.figure != Figure::outage && problem.figure != Figure::pause && problem.figure != Figure::delivery_gap)
    return;
  // The finding of a rebalance has only its longest pauses.
  if (const GroupFigures* group = find_figures(result.groups, problem.client);
      group != nullptr && problem.figure == Figure::pause) {
    if (problem.short_parts.size() == 1 && add_like_pauses(result, problem.client, *group, episode.amount, period))
      has_repeats = true;
    for (const ListedPause& pause : group->pauses)
      if (has_repeats && shared_time(pause.span, period) >= 1s) partitions.insert(pause.partition);
  }
  // Only some partitions have the longest pause if an eager rebalance or another fault stops the others later.
  if (longest.symptom.find("later") != nullptr && !has_repeats && episode.reasons.size() == 1 &&
      Duration{longest.amount} >= 10s)
    episode.reasons.push_back(
        {"problem.later-pauses", {*longest.symptom.find("later"), *longest.symptom.find("from")}});
  // The figure can also be an outage of the whole producer that no single partition has.
  if (longest.amount < episode.amount - episode.amount / 100) partitions.clear();
  statement.set({"time", Duration{episode.amount}});
  if (!partitions.empty())
    statement.set({"partitions", partitions_named(result, partitions, problem.figure == Figure::pause)});
  if (partitions.size() > 1) statement.set({"count", partitions.size()});
  if (has_repeats && problem.figure == Figure::outage) statement.set({"count", 2});
  if (partitions.size() > 1 || has_repeats) statement.set({"most", Message{"problem.up-to"}});
  if (longest.to >= kStart + result.simulated) statement.set({"note", Message{"problem.until-the-end"}});
  // The times tell several episodes apart.
  if (has_repeats || (!begins_together && problem.short_parts.size() > 1))
    statement.set(
        {"note", Message{has_repeats && problem.figure != Figure::outage ? "problem.repeated" : "problem.period",
                         {{"from", period.begin}, {"to", period.end}}}});
  else if (problem.short_parts.size() > 1)
    statement.set({"from", episode.span.begin});
}

// Whether the entry of `cause` explains the wait too: it has the wait's causes, or the same faults for about as long.
bool follows_from(const Result& result, const Problem& wait, const Problem& cause) {
  const ProblemPart& own = wait.short_parts.front();
  const Finding& finding = findings_of(result, wait)[own.findings.front()];
  for (const ProblemPart& episode : cause.short_parts) {
    bool is_told = !own.reasons.empty(), is_overload = false;
    for (const FindingStep& step : finding.causes) {
      is_told = is_told && has_cause(episode.reasons, step.clause);
      is_overload = is_overload || step.rates != FindingStep::Rates::none;
    }
    if (is_told && cause.client == wait.client && cause.rank > wait.rank) return true;
    for (const std::size_t index : episode.findings) {
      const Finding& other = result.findings[index];
      if (!is_time(other.kind) || shared_time(own.span, {other.from, other.to}) < Duration{}) continue;
      const bool is_as_long = !is_time(wait.kind) || 2 * own.amount <= 3 * other.amount;
      if (wait.kind == SymptomKind::controller || (is_told && is_as_long) ||
          (is_as_long && !is_overload && has_faults_of(other, finding)))
        return true;
    }
  }
  return false;
}

}  // namespace

void add_short_episodes(const Result& result, Problem& problem) {
  constexpr std::size_t kMostEpisodes = 3;
  const std::vector<Finding>& findings = findings_of(result, problem);
  const bool has_episodes = problem.figure == Figure::outage || problem.figure == Figure::pause;
  std::vector<std::size_t> by_length;
  for (const ProblemPart& part : problem.parts)
    by_length.insert(by_length.end(), part.findings.begin(), part.findings.end());
  stable_order(by_length, [&](std::size_t a, std::size_t b) { return findings[a].amount > findings[b].amount; });
  for (const std::size_t index : by_length) {
    const Finding& finding = findings[index];
    if (!problem.short_parts.empty() && (!has_episodes || finding.weight == 0 || Duration{finding.amount} < 1s))
      continue;
    auto episode = problem.short_parts.begin();
    while (episode != problem.short_parts.end() && !belongs_to(finding, *episode, findings)) ++episode;
    // All waits that are much shorter than the longest one share an episode.
    if (episode == problem.short_parts.end() && !problem.short_parts.empty() &&
        (problem.short_parts.size() == kMostEpisodes || 8 * problem.short_parts.back().amount < problem.total))
      --episode;
    if (episode != problem.short_parts.end())
      episode->findings.push_back(index);
    else
      problem.short_parts.push_back({problem.short_parts.empty() ? problem.total : finding.amount,
                                     {index},
                                     short_causes(finding),
                                     {finding.from, finding.to}});
  }
  for (ProblemPart& episode : problem.short_parts) describe_episode(result, problem, episode);
  if (!problem.short_parts.empty()) problem.statement = Message{problem.short_parts[0].statement}.set({"from", kNever});
}

void mark_consequences(const Result& result, std::vector<Problem>& problems) {
  for (Problem& wait : problems) {
    if (!is_wait(wait) || wait.short_parts.empty() || wait.figure == Figure::outage || wait.figure == Figure::pause ||
        wait.figure == Figure::unread || wait.kind == SymptomKind::blocked)
      continue;
    for (const Problem& cause : problems)
      if (const bool is_stop = cause.figure == Figure::outage || cause.figure == Figure::pause;
          is_wait(cause) && !cause.is_consequence && !cause.of_start_up && cause.kind != SymptomKind::blocked &&
          cause.kind != SymptomKind::controller &&
          (is_stop || (cause.client == wait.client && cause.rank > wait.rank)) && follows_from(result, wait, cause)) {
        wait.is_consequence = true;
        wait.rank = std::min(wait.rank, cause.rank - 1);
        break;
      }
  }
}

}  // namespace kafkasim::sim
