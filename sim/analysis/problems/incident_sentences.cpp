// Completes the incidents: the events before them, their sentences, and the problems that they include.
#include <algorithm>

#include "core/base/stable_order.hpp"
#include "sim/analysis/problems/problem_ranks.hpp"
#include "sim/analysis/problems/problems.hpp"
#include "sim/record/result/incident.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {
namespace {

// The first record of an incident can be sent a little before the event that delays it.
constexpr Duration kEventAfterBegin = 1s, kFaultBeforeBegin = 10s, kActionBeforeBegin = 3s;

bool has_times(const Message& sentence) { return times_of(sentence).has_value(); }

const Message& without_times(const Message& sentence) {
  const MessageArgument* state = sentence.find("state");
  return state == nullptr ? sentence : state->messages.front();
}

// A sentence on a state without its own times has those of the sentence before it.
std::vector<Message> with_own_times(std::vector<Message> sentences) {
  for (std::size_t i = 1; i < sentences.size(); ++i)
    if (const MessageArgument* state = sentences[i].find("state");
        state != nullptr && !times_of(sentences[i]) && times_of(sentences[i - 1]))
      sentences[i] = Message{Message{sentences[i - 1]}.set(*state)};
  return sentences;
}

// The state without the number of its partition. One fault stops many partitions in the same way.
std::string state_of_topic(const Message& sentence) {
  Message state = without_times(sentence);
  if (const MessageArgument* partition = state.find("partition"); partition != nullptr && !partition->names.empty())
    state.set({"partition", partition->names.front().substr(0, partition->names.front().rfind('-'))});
  return state.full_key();
}

// Whether an earlier sentence has the same state for nearly all of the time. With `any_time`, the state is enough.
bool is_told(const Message& sentence, const std::vector<Message>& told, bool any_time) {
  const std::optional<Span> own = times_of(sentence);
  return std::any_of(told.begin(), told.end(), [&](const Message& earlier) {
    const std::optional<Span> other = times_of(earlier);
    if (!own || !other) return sentence.full_key() == earlier.full_key();
    const Duration length = own->end - own->begin;
    return (any_time || length - shared_time(*own, *other) <= std::max<Duration>(length / 10, 500ms)) &&
           state_of_topic(sentence) == state_of_topic(earlier);
  });
}

// The wait of another client that has this very state for the same time, or null.
const ExplainedWait* other_wait_with(const Incident& incident, const ExplainedWait& wait, const Message& sentence) {
  for (const ExplainedWait& other : incident.waits)
    for (const Message& told : other.sentences)
      if (other.subject != wait.subject && has_times(sentence) && has_times(told) && is_told(sentence, {told}, false) &&
          without_times(told).full_key() == without_times(sentence).full_key())
        return &other;
  return nullptr;
}

// The wait of a named record has no gap: it refers to the states that another client has, and repeats no others.
void add_new_sentences(const Incident& incident, const std::vector<Message>& states, const std::vector<Message>& told,
                       ExplainedWait& wait) {
  const bool names_record = wait.finding.explanation.find(StepKind::delayed_record) != nullptr;
  const bool has_news = std::any_of(states.begin(), states.end(), [&](const Message& sentence) {
    return has_times(sentence) && !is_told(sentence, told, false);
  });
  std::vector<Message> own;
  for (const ExplainedWait& other : incident.waits)
    if (other.subject == wait.subject) own.insert(own.end(), other.sentences.begin(), other.sentences.end());
  for (const Message& sentence : states) {
    const std::optional<Span> times = times_of(sentence);
    if (!is_told(sentence, told, false)) {
      wait.sentences.push_back(sentence);
    } else if (names_record && has_news && times && !is_told(sentence, own, false)) {
      const ExplainedWait* other = other_wait_with(incident, wait, sentence);
      const Message same{"incident.same-state", {{"client", other == nullptr ? Message{} : other->subject}}};
      wait.sentences.push_back(
          other == nullptr
              ? sentence
              : Message{"observed.interval", {{"from", times->begin}, {"to", times->end}, {"state", same}}});
    }
  }
}

// Leaves a wait only the sentences that are new. Its facts without times go with its states.
void add_sentences(Incident& incident) {
  std::vector<Message> told;
  std::vector<Cause> causes;
  // Of two waits of a client, the earlier one has more of a common state.
  for (auto first = incident.waits.begin(); first != incident.waits.end(); ++first)
    for (auto next = std::next(first); next != incident.waits.end() && next->subject == first->subject; ++next)
      if (later(next->span.begin, 1s) < first->span.begin && next->is_longest &&
          first->span.end <= later(next->span.end, 1s))
        std::iter_swap(first, next);
  for (ExplainedWait& wait : incident.waits) {
    const std::vector<Message> states = with_own_times(wait_states(wait.finding));
    const auto is_new_state = [&](const Message& sentence) {
      return times_of(sentence) && !is_told(sentence, told, !wait.is_longest);
    };
    const Cause cause = wait.finding.explanation.cause;
    if (std::count(causes.begin(), causes.end(), cause) > 0 &&
        std::none_of(states.begin(), states.end(), is_new_state) &&
        !(wait.is_longest && std::none_of(states.begin(), states.end(), has_times)))
      continue;
    add_new_sentences(incident, states, told, wait);
    if (wait.sentences.size() == 1 && wait.sentences.front() == states.front() &&
        wait.finding.explanation.find(StepKind::delayed_record) != nullptr)
      wait.sentences.clear();  // it only names the record
    told.insert(told.end(), wait.sentences.begin(), wait.sentences.end());

    causes.push_back(cause);
  }
  stable_order(incident.waits, [](const ExplainedWait& a, const ExplainedWait& b) {
    return (a.first_told() - kStart + 250ms) / 500ms < (b.first_told() - kStart + 250ms) / 500ms;
  });
}

class IncidentEvents {
 public:
  explicit IncidentEvents(const Result& result) : result_{result} {
    for (const StoryLine& line : result.story)
      if (line.findings.empty() && (!line.minor || line.repeated) && line.kind != StoryKind::good &&
          line.type() != ClauseType::note)
        (line.is_entry ? entries_ : others_).push_back(&line);
  }

  // The calls follow the order of the incidents. No event belongs to two of them.
  void add_to(Incident& incident) {
    const Instant begin = incident.span.begin, latest = later(begin, kEventAfterBegin);
    std::vector<const StoryLine*> before = between(entries_, taken_, latest);
    std::erase_if(before, [&](const StoryLine* line) {
      const Duration limit = line->kind == StoryKind::fault ? kFaultBeforeBegin : kActionBeforeBegin;
      return begin - line->at > limit && !is_cited(incident, *line);
    });
    // A fault says more than another entry of the same time, such as a `send`.
    for (const StoryLine* fault : std::vector{before})
      std::erase_if(before, [&](const StoryLine* line) {
        return fault->kind == StoryKind::fault && line->kind != StoryKind::fault && line->at == fault->at;
      });
    if (before.empty()) before = between(others_, std::max(taken_, begin - kEventAfterBegin), later(begin, 100ms));
    // If the findings cite none of these events, the last one stands for them.
    const bool has_cited =
        std::any_of(before.begin(), before.end(), [&](const StoryLine* line) { return is_cited(incident, *line); });
    for (const StoryLine* line : before)
      if (has_cited ? is_cited(incident, *line) || is_fault_at(*line, begin) : line->at == before.back()->at)
        incident.events.push_back({line->at, line->message()});
    for (const StoryLine* line : between(entries_, latest + 1ns, incident.span.end))
      if (is_cited(incident, *line) || starts_a_wait(incident, *line))
        incident.events.push_back({line->at, line->message()});
    taken_ = (incident.events.empty() ? begin : std::max(begin, incident.events.back().at)) + 1ns;
  }

 private:
  static std::vector<const StoryLine*> between(const std::vector<const StoryLine*>& lines, Instant from, Instant to) {
    const auto first =
        std::partition_point(lines.begin(), lines.end(), [&](const StoryLine* line) { return line->at < from; });
    return {first, std::partition_point(first, lines.end(), [&](const StoryLine* line) { return line->at <= to; })};
  }

  static bool is_fault_at(const StoryLine& line, Instant begin) {
    return line.kind == StoryKind::fault && line.cause == 0 && begin - line.at <= kEventAfterBegin;
  }

  bool is_cited(const Incident& incident, const StoryLine& line) const {
    for (const ExplainedWait& wait : incident.waits)
      for (const std::size_t entry : wait.finding.entries)
        if (line.is_entry && result_.timeline[entry].at == line.at) return true;
    return false;
  }

  // The end of a fault has a cause, which is its start.
  static bool starts_a_wait(const Incident& incident, const StoryLine& line) {
    for (const IncidentFigure& figure : incident.figures)
      for (const PartitionWait& wait : figure.partitions)
        if (line.cause == 0 && (figure.measure == WaitMeasure::pause || figure.measure == WaitMeasure::write_outage) &&
            std::chrono::abs(wait.span.begin - line.at) <= 250ms)
          return true;
    return false;
  }

  const Result& result_;
  std::vector<const StoryLine*> entries_, others_;
  Instant taken_ = kStart;
};

bool has_figure(const Incident& incident, const Problem& problem) {
  return std::any_of(incident.figures.begin(), incident.figures.end(), [&](const IncidentFigure& figure) {
    return figure_of(figure.measure) == problem.figure && figure.client == problem.client &&
           figure.time.count() == problem.total;
  });
}

bool has_sentence_like(const Incident& incident, const Message& reason) {
  for (const ExplainedWait& wait : incident.waits)
    for (const Message& sentence : wait.sentences)
      if (without_times(sentence).has_template_of(without_times(reason))) return true;
  return false;
}

// A backlog or a blocked call would repeat the sentences of a wait that has the same client, time and cause. Unread
// records are worse than any wait, so they keep their entry.
bool explains(const Result& result, const Incident& incident, const Problem& problem) {
  if (problem.is_sum || problem.parts.empty() || problem.kind == SymptomKind::errors ||
      severity_of(problem.kind) != SymptomSeverity::delay || problem.figure == Figure::unread)
    return false;
  // The peak of a backlog can be an instant, whose states explain nothing.
  if (const Span peak = problem.parts.front().span; problem.kind == SymptomKind::lag && peak.end - peak.begin < 100ms)
    return shared_time(incident.span, peak) >= Duration{};
  for (const Message& reason : problem.parts.front().reasons)
    if (!has_sentence_like(incident, reason)) return false;
  const Finding& main = findings_of(result, problem)[problem.parts.front().findings.front()];
  return shared_time(incident.span, problem.parts.front().span) > Duration{} &&
         std::any_of(incident.waits.begin(), incident.waits.end(), [&](const ExplainedWait& wait) {
           return !wait.sentences.empty() && matches_client(wait.finding.client, problem.client) &&
                  wait.finding.explanation.cause == main.explanation.cause && main.explanation.cause != Cause::unknown;
         });
}

void assign_problem(Result& result, std::size_t index) {
  const Problem& problem = result.problems[index];
  for (Incident& incident : result.incidents)
    if (!incident.of_start_up && has_figure(incident, problem)) return incident.measured_problems.push_back(index);
  for (Incident& incident : result.incidents)
    if (explains(result, incident, problem)) {
      incident.rank = std::max(incident.rank, problem.rank);
      return incident.explained_problems.push_back(index);
    }
}

}  // namespace

void complete_incidents(Result& result) {
  IncidentEvents events{result};
  for (Incident& incident : result.incidents) {
    incident.rank = incident_rank(incident);
    if (incident.of_start_up) continue;
    events.add_to(incident);
    add_sentences(incident);
  }
  for (std::size_t i = 0; i < result.problems.size(); ++i) assign_problem(result, i);
}

}  // namespace kafkasim::sim
