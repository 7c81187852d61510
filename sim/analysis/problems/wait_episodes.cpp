// Selects the episodes of a wait that get an entry, and finds the waits that only follow from another one.
#include <algorithm>
#include <ranges>
#include <set>

#include "sim/analysis/problems/problems.hpp"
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
bool has_cause(const ProblemPart& episode, const Message& cause) {
  for (const Message& known : episode.sentences())
    if ((known.has_template_of(cause) && subject_of(known) == subject_of(cause)) || fault_in(known) == fault_in(cause))
      return true;
  return false;
}

bool has_faults_of(const Finding& whole, const Finding& part) {
  return std::ranges::includes(whole.entries, part.entries);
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

// Whether a wait at another time has no cause besides those of the episode.
bool repeats_episode(const Finding& finding, const ProblemPart& episode, const std::vector<Finding>& findings) {
  const Finding& longest = findings[episode.findings.front()];
  if (repeats(finding, longest)) return true;
  if (finding.entries.empty() || !has_faults_of(longest, finding)) return false;
  if (finding.causes.empty()) return 8 * finding.amount >= longest.amount;
  // A repeated fault stops each partition in its own way, and the order of the causes can differ.
  for (const std::size_t index : episode.findings) {
    const Finding& other = findings[index];
    if (2 * shared_time({finding.from, finding.to}, {other.from, other.to}) >= finding.to - finding.from) return true;
    const Message& own = finding.causes.front().clause;
    for (const FindingStep& cause : other.causes)
      if (cause.clause.has_template_of(own) &&
          (has_faults_of(finding, other) || subject_of(cause.clause) == subject_of(own)))
        return true;
  }
  return false;
}

// A shorter wait belongs to an episode if it repeats it, or has the same faults at the same time. A much shorter one
// must also not be the second stop of its partition.
bool belongs_to(const Finding& finding, const ProblemPart& episode, const std::vector<Finding>& findings) {
  const Finding& longest = findings[episode.findings.front()];
  if (!is_during(finding, episode)) return repeats_episode(finding, episode, findings);
  if (!finding.entries.empty() && has_faults_of(longest, finding) && 8 * finding.amount >= longest.amount) return true;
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
            {{"partition", std::vector<std::string>{std::from_range, names}}}};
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

// Whether the client stops for a time, so that each stop can have its own entry.
bool has_episodes(const Problem& problem, const Finding& longest) {
  return problem.figure == Figure::outage || problem.figure == Figure::pause ||
         (problem.figure == Figure::none && longest.type() == FindingType::consumer_stall);
}

// Notes the times at which the causes of an episode recur in a wait at another time.
void add_recurrences(const std::vector<ProblemCause>& recurring, ProblemPart& episode) {
  for (const ProblemCause& cause : recurring) {
    const auto overlaps = [&](const Span& span) { return shared_time(span, cause.span) > Duration{}; };
    ProblemCause* same = nullptr;
    bool is_known = false;
    for (ProblemCause& known : episode.causes) {
      if (known.id != cause.id) continue;
      same = &known;
      is_known = is_known || overlaps(known.span) || std::ranges::any_of(known.again, overlaps);
    }
    if (same != nullptr && !is_known) same->again.push_back(cause.span);
  }
}

// Extends a cause of the episode to another partition, or adds the second cause.
void add_cause(const ProblemCause& cause, bool is_repeat, bool has_new_partition, ProblemPart& episode) {
  for (ProblemCause& known : episode.causes)
    if (subject_of(known.sentence) == subject_of(cause.sentence) && known.sentence.absorb(cause.sentence)) return;
  const bool is_new = !has_cause(episode, cause.sentence) || (is_repeat && cause.sentence.find("partition") != nullptr);
  if (is_new && episode.causes.size() == 1 && (!is_repeat || has_new_partition)) episode.causes.push_back(cause);
}

// Names the members that had no partition while another one was busy. The final assignment shows them if the last
// rebalance has ended before the wait.
Message idle_members(const Result& result, const Problem& problem, const ProblemPart& episode) {
  const GroupFigures* group = find_figures(result.groups, problem.client);
  const auto is_busy = [](const ProblemCause& cause) { return has_property(cause.id, CauseProperty::consumer_busy); };
  if (group == nullptr || group->rebalances.empty() || problem.kind == SymptomKind::pause ||
      std::ranges::none_of(episode.causes, is_busy))
    return {};
  const RebalanceFigures& last = group->rebalances.back();
  if (last.span.end >= episode.span.end || last.members != std::ssize(group->assignment)) return {};
  std::vector<std::string> idle;
  std::int64_t partitions = 0;
  for (const auto& [member, owned] : group->assignment) {
    if (owned.empty()) idle.push_back(member);
    partitions += std::ssize(owned);
  }
  if (idle.empty() || partitions == 0) return {};
  Message remark{"problem.idle-members", {{"member", idle}}};
  if (group->rebalances.size() > 1) remark.set({"since", last.span.end});
  if (partitions < last.members) remark.set({"partitions", partitions}).set({"members", last.members});
  return remark;
}

// Gives an episode its statement, and the causes in its other partitions.
void describe_episode(const Result& result, const Problem& problem, ProblemPart& episode) {
  const std::vector<Finding>& findings = findings_of(result, problem);
  const Finding& longest = findings[episode.findings.front()];
  std::set<std::string> partitions;
  Span period = episode.span;
  bool has_repeats = false, begins_together = longest.symptom.find("later") == nullptr;
  bool is_of_one_instance = true;
  for (const std::size_t index : episode.findings) {
    const Finding& finding = findings[index];
    is_of_one_instance = is_of_one_instance && finding.client == longest.client;
    const bool is_repeat = !is_during(finding, episode);
    const bool has_new_partition = !finding.partition_names.empty() && !partitions.contains(finding.partition_names[0]);
    has_repeats = has_repeats || is_repeat;
    begins_together = begins_together && std::chrono::abs(finding.from - longest.from) < 1s;
    period = envelope({period, {finding.from, finding.to}});
    partitions.insert_range(finding.partition_names);
    if (8 * finding.amount >= longest.amount && !finding.causes.empty())
      add_cause(typed_causes(result, finding).front(), is_repeat, has_new_partition, episode);
  }
  for (const std::size_t index : episode.findings)
    if (!is_during(findings[index], episode)) add_recurrences(typed_causes(result, findings[index]), episode);
  Message& statement = episode.statement = problem.statement;
  if (!has_episodes(problem, longest) && problem.figure != Figure::delivery_gap) return;
  // The finding of a rebalance has only its longest pauses.
  if (const GroupFigures* group = find_figures(result.groups, problem.client);
      group != nullptr && problem.figure == Figure::pause) {
    if (problem.parts.size() == 1 && add_like_pauses(result, problem.client, *group, episode.amount, period))
      has_repeats = true;
    for (const ListedPause& pause : group->pauses)
      if (has_repeats && shared_time(pause.span, period) >= 1s) partitions.insert(pause.partition);
  }
  // Only some partitions have the longest pause if an eager rebalance or another fault stops the others later.
  if (longest.symptom.find("later") != nullptr && !has_repeats && episode.causes.size() == 1 &&
      Duration{longest.amount} >= 10s)
    episode.remarks.push_back(
        {"problem.later-pauses", {*longest.symptom.find("later"), *longest.symptom.find("from")}});
  // The figure can also be an outage of the whole producer that no single partition has.
  if (longest.amount < episode.amount - episode.amount / 100) partitions.clear();
  statement.set({"time", Duration{episode.amount}});
  // The other instances of a producer can still write.
  if (problem.figure == Figure::outage && is_of_one_instance && longest.client != problem.client)
    statement.set({"client", client_message(ClientRole::producer, longest.client)});
  if (!partitions.empty())
    statement.set({"partitions", partitions_named(result, partitions, problem.figure == Figure::pause)});
  if (partitions.size() > 1) statement.set({"count", partitions.size()});
  if (has_repeats && problem.figure == Figure::outage) statement.set({"count", 2});
  if (partitions.size() > 1 || has_repeats) statement.set({"most", Message{"problem.up-to"}});
  if (longest.to >= kStart + result.simulated) statement.set({"note", Message{"problem.until-the-end"}});
  // The times tell several episodes apart.
  const bool is_one_of_several = problem.parts.size() > 1 || problem.figure == Figure::none;
  if (has_repeats || (!begins_together && is_one_of_several))
    statement.set(
        {"note", Message{has_repeats && problem.figure != Figure::outage ? "problem.repeated" : "problem.period",
                         {{"from", period.begin}, {"to", period.end}}}});
  else if (is_one_of_several)
    statement.set({"from", episode.span.begin});
}

// Whether the entry of `cause` explains the wait too: it has the wait's causes, or the same faults for about as long.
bool follows_from(const Result& result, const Problem& wait, const Problem& cause) {
  const ProblemPart& own = wait.parts.front();
  const Finding& finding = findings_of(result, wait)[own.findings.front()];
  // An open transaction also holds back the records of other producers, and has its own fixes.
  const bool is_held_back = finding.explanation.cause == Cause::open_transaction && cause.client != wait.client;
  for (const ProblemPart& episode : cause.parts) {
    bool has_causes = !own.causes.empty(), is_overload = false;
    for (const FindingStep& step : finding.causes) {
      has_causes = has_causes && has_cause(episode, step.clause);
      is_overload = is_overload || step.rates != FindingStep::Rates::none;
    }
    if (has_causes && cause.client == wait.client && cause.rank > wait.rank) return true;
    for (const std::size_t index : episode.findings) {
      const Finding& other = result.findings[index];
      if (!is_time(other.kind) || shared_time(own.span, {other.from, other.to}) < Duration{}) continue;
      const bool is_as_long = !is_time(wait.kind) || 2 * own.amount <= 3 * other.amount;
      if (wait.kind == SymptomKind::controller || (has_causes && is_as_long) ||
          (is_as_long && !is_overload && !is_held_back && has_faults_of(other, finding)))
        return true;
    }
  }
  return false;
}

}  // namespace

void add_episodes(const Result& result, Problem& problem) {
  constexpr std::size_t kMostEpisodes = 3;
  const std::vector<Finding>& findings = findings_of(result, problem);
  std::vector<ProblemPart>& parts = problem.parts;
  for (const std::size_t index : problem.findings) {
    const Finding& finding = findings[index];
    if (!parts.empty() && (!has_episodes(problem, finding) || finding.weight == 0 || Duration{finding.amount} < 1s))
      continue;
    auto episode = parts.begin();
    while (episode != parts.end() && !belongs_to(finding, *episode, findings)) ++episode;
    // All waits that are much shorter than the longest one share an episode.
    if (episode == parts.end() && !parts.empty() &&
        (parts.size() == kMostEpisodes || 8 * parts.back().amount < problem.total))
      --episode;
    if (episode != parts.end())
      episode->findings.push_back(index);
    else
      parts.push_back({parts.empty() ? problem.total : finding.amount,
                       {index},
                       typed_causes(result, finding),
                       span_of(result, finding)});
  }
  for (ProblemPart& episode : parts) {
    describe_episode(result, problem, episode);
    if (const Message idle = idle_members(result, problem, episode)) episode.remarks.push_back(idle);
  }
  if (parts.empty()) return;
  problem.statement = parts[0].statement;
  if (problem.figure != Figure::none) problem.statement.set({"from", kNever});
}

bool is_told(const Result& result, const std::vector<Problem>& problems, const Finding& wait) {
  // Only the longest pauses have a finding.
  if (const GroupFigures* group = find_figures(result.groups, wait.client))
    for (const ListedPause& pause : group->pauses)
      if (2 * shared_time({wait.from, wait.to}, pause.span) >= wait.to - wait.from) return true;
  for (const Problem& problem : problems) {
    const bool is_own = problem.client == wait.client;
    if (!is_wait(problem) || problem.kind == SymptomKind::blocked || (!is_own && problem.figure != Figure::outage))
      continue;
    if (is_own && is_time(problem.kind) && !problem.of_start_up && 8 * wait.amount < problem.total) return true;
    for (const ProblemPart& episode : problem.parts) {
      if (is_own && !wait.causes.empty() && has_cause(episode, wait.causes.front().clause)) return true;
      for (const std::size_t index : episode.findings) {
        const Finding& other = result.findings[index];
        if (is_own && !wait.causes.empty() && repeats(wait, other)) return true;
        // A statistic covers the whole run, and says nothing about one wait.
        const bool is_one_wait = other.scope == Finding::Scope::incident || other.scope == Finding::Scope::maximum;
        if (is_time(other.kind) && is_one_wait && (is_own || has_faults_of(other, wait)) &&
            2 * shared_time({wait.from, wait.to}, {other.from, other.to}) >= wait.to - wait.from)
          return true;
      }
    }
  }
  return false;
}

void mark_consequences(const Result& result, std::vector<Problem>& problems) {
  for (Problem& wait : problems) {
    if (!is_wait(wait) || wait.parts.empty() || wait.figure == Figure::outage || wait.figure == Figure::pause ||
        wait.figure == Figure::unread || wait.figure == Figure::unfinished || wait.kind == SymptomKind::blocked)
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
