#include "sim/present/page_data/diagram/steps.hpp"

#include <algorithm>

#include "sim/present/page_data/diagram/rebalance_text.hpp"
#include "sim/present/page_data/diagram/setup_text.hpp"
#include "sim/record/facts/facts.hpp"
#include "sim/record/result/alert_figures.hpp"
#include "sim/record/result/event_sentences.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim::page {
namespace {

constexpr Duration kSameStep = 500ms, kEffectOfEvent = 6s;
constexpr Duration kLongSettling = 10s;
constexpr std::size_t kMaxDiagramSteps = 38;
constexpr std::size_t kStepCharacters = 200, kMaxStepCharacters = 330, kSettlingCharacters = 350;

std::size_t characters_of(const DiagramStep& step) {
  std::size_t characters = 0;
  for (const std::string& line : step.lines) characters += line.size();
  return characters;
}

// Events without a frame between them share a step. If they are too many, the first ones get a step with one frame.
std::vector<DiagramStep> split_long_steps(std::vector<DiagramStep> steps, const std::vector<Frame>& frames) {
  std::vector<DiagramStep> parts;
  for (DiagramStep& step : steps) {
    while (step.lines.size() > 1 && characters_of(step) > kMaxStepCharacters && step.first + 1 < step.end) {
      DiagramStep part{step.kind, step.begin, {}, step.first, step.first + 1};
      while (part.lines.empty() || characters_of(part) + step.lines.front().size() <= kMaxStepCharacters) {
        part.lines.push_back(step.lines.front());
        step.lines.erase(step.lines.begin());
      }
      parts.push_back(std::move(part));
      step.begin = frames[++step.first].at;
    }
    parts.push_back(std::move(step));
  }
  return parts;
}

void limit_lines(DiagramStep& step) {
  std::int64_t omitted = 0;
  for (; step.lines.size() > 1 && characters_of(step) > kMaxStepCharacters; ++omitted) step.lines.pop_back();
  if (omitted > 0) step.lines.push_back(say("diagram.more-events", {{"count", omitted}}));
}

// Whether the machines and the replicas of two frames have the same states.
bool has_same_roles(const Frame& a, const Frame& b) {
  for (std::size_t i = 0; i < a.machines.size(); ++i)
    if (a.machines[i].state != b.machines[i].state && a.machines[i].state != "stopping") return false;
  for (std::size_t i = 0; i < a.replicas.size() && a.replicas.size() == b.replicas.size(); ++i)
    if (a.replicas[i].role != b.replicas[i].role) return false;
  return true;
}

// The effect of an event needs some time to show, and that of a fault grows. The frame must still fit the sentence, so
// it comes before a change that the timeline omits, such as a repeated one.
std::size_t frame_with_effect(const DiagramStep& step, const std::vector<Frame>& frames, Instant until) {
  const Instant from = frames[step.first].at;
  Instant target = until - from < 1s ? until : from + (until - from) / 4 * 3;
  if (step.kind != "fault") target = std::min(target, from + kEffectOfEvent);
  std::size_t shown = step.first;
  for (; shown + 1 < step.end && frames[shown + 1].at <= target; ++shown)
    if (frames[shown + 1].at > from + kSameStep && !has_same_roles(frames[shown], frames[shown + 1])) break;
  return shown;
}

// The last frame with the most links that have just carried records. A start-up has had the most time to pass then.
std::size_t busiest_frame(const DiagramStep& step, const std::vector<Frame>& frames, Instant until) {
  std::size_t best = step.first;
  std::int64_t most = 0;
  for (std::size_t i = step.first; i < step.end && frames[i].at <= until; ++i) {
    std::int64_t links = 0;
    for (const LinkFrame& link : frames[i].links)
      links += link.carries_records() && (link.is_steady || link.last_records >= frames[i].at - kSameStep) ? 1 : 0;
    if (links < most) continue;
    best = i;
    most = links;
  }
  return best;
}

// A line can cover several events in quick succession, and has the time of the first one.
bool precedes(const Frame& frame, const StoryLine& line) {
  return frame.at < line.at || (frame.last_event < line.last_event && frame.at < line.at + kSameStep);
}

// The formation of a group at the start of the run belongs to the healthy cluster.
bool is_formation(const StoryLine& line) { return line.type() == ClauseType::group_forms && line.at < kStart + 10s; }

// The summary's timeline omits the end of a large backlog, but a step that tells its growth needs that end.
bool ends_backlog(const StoryLine& line) {
  return line.kind == StoryKind::good && !line.repeated && line.events.front().message.find("group") != nullptr &&
         line.reasons.size() == 1 && line.reasons.front().message.find("records") != nullptr;
}

// Whether the line has the main finding of the worst problem, and that problem counts records.
bool shows_worst_problem(const Result& result, const StoryLine& line) {
  if (result.problems.empty()) return false;
  const Problem& worst = result.problems.front();
  if (!worst.is_sum || worst.of_start_up || worst.parts.empty() || worst.parts.front().findings.empty()) return false;
  return std::ranges::contains(line.findings, worst.parts.front().findings.front());
}

// Inserts a line that the story lacks, unless it is there already.
void insert_line(const StoryLine& added, std::vector<StoryLine>& lines) {
  const auto is_later = [&](const StoryLine& line) { return line.at > added.at; };
  const auto next = std::ranges::find_if(lines, is_later);
  if (next == lines.begin() || next[-1].at != added.at || next[-1].events[0].message != added.events[0].message)
    lines.insert(next, added);
}

// The summary's timeline, the ends of backlogs and pauses, and the alerts that fire. The worst problem gets a line
// unless it closely follows one, whose step then tells it.
std::vector<StoryLine> step_lines(const StepSources& run) {
  const Result& result = run.result;
  std::vector<StoryLine> lines;
  for (const StoryLine& line : result.story) {
    const bool is_alone = lines.empty() || line.at - lines.back().at > kEffectOfEvent;
    if (line.is_in_timeline() || ends_backlog(line)) {
      lines.push_back(line);
    } else if (is_alone && shows_worst_problem(result, line)) {
      lines.push_back(line);
      // The line counts the records of one cause, and the step also states those of all causes.
      if (const Problem& worst = result.problems.front();
          worst.figure == Figure::out_of_key_order && worst.parts.size() > 1)
        lines.back().events = story_clauses({"diagram.out-of-key-order", {{"group", worst.client}}});
    }
  }
  for (std::size_t i = 0; i < lines.size(); ++i)
    if (const StoryLine end = end_of_pauses(run, lines[i]); !end.events.empty()) insert_line(end, lines);
  if (result.monitoring == nullptr) return lines;
  for (const AlertFigures& alert : result.monitoring->alerts) {
    if (alert.firing == kNever) continue;
    const Message fires{"diagram.alert",
                        {{"name", alert.name},
                         {"subject", alert.subject},
                         {"pending", alert.pending < alert.firing ? alert.pending : kNever}}};
    insert_line({.at = alert.firing, .events = story_clauses(fires)}, lines);
  }
  return lines;
}

// The last entry of a timeline can have the time at which the traffic ends.
bool is_settling(const StoryLine& line, Stamp traffic_end) {
  const bool begins_entry = line.is_entry && line.cause == 0;
  return line.at > traffic_end.at || (line.at == traffic_end.at && line.event >= traffic_end.event && !begins_entry);
}

// What happens to records and groups matters more than the return of a broker.
int settling_priority(const StoryLine& line) {
  if (line.kind == StoryKind::cut || line.kind == StoryKind::bad) return 0;
  return line.kind == StoryKind::group || line.type() == ClauseType::leader || line.is_entry ? 1 : 2;
}

// The line of the settle phase says that the traffic ends. Its notes are as many of its events as fit.
void describe_settling(std::vector<StoryLine> lines, DiagramStep& step) {
  step.lines = {say("diagram.settling")};
  const auto restarts_machines = [&](const StoryLine& line) {
    return line.at == step.begin && line.kind == StoryKind::action && !line.is_entry && !line.events[0].hosts.empty();
  };
  if (const auto line = std::ranges::find_if(lines, restarts_machines); line != lines.end()) {
    step.lines = {event_sentences(*line, false)};
    lines.erase(line);
  }
  std::size_t used = 0;
  step.notes.resize(lines.size());
  for (int priority = 0; priority <= 2; ++priority)
    for (std::size_t i = 0; i < lines.size(); ++i) {
      if (settling_priority(lines[i]) != priority) continue;
      const std::string text = event_sentences(lines[i], false);
      if (used + text.size() > kSettlingCharacters) continue;
      used += text.size();
      step.notes[i] = {"diagram.later", {{"at", lines[i].at}, {"events", text}}};
    }
  if (const std::size_t omitted = std::erase(step.notes, Message{}); omitted > 0)
    step.notes.push_back({"diagram.more-events", {{"count", omitted}}});
}

// The step of the settle phase. It has the frames from `next` on that follow the end of the traffic.
DiagramStep settling_step(const std::vector<StoryLine>& lines, const std::vector<Frame>& frames, std::size_t next,
                          Instant traffic_end) {
  const std::size_t last = frames.size() - 1;
  while (next < last && frames[next].at < traffic_end) ++next;
  DiagramStep step{"event", traffic_end, {}, next, last, next};
  describe_settling(lines, step);
  while (step.shown < last && !lines.empty() && precedes(frames[step.shown], lines.back())) ++step.shown;
  step.end = std::max(last, step.shown + 1);
  return step;
}

// Whether a group still has records to process long after the end of the traffic.
bool drains_long(const std::vector<Frame>& frames, Instant traffic_end) {
  for (const Frame& frame : frames)
    for (const ReadingFrame& reading : frame.readings)
      if (reading.backlog > 0 && frame.at - kLongSettling >= traffic_end) return true;
  return false;
}

// A step for each line, unless it closely follows another one. `ending` gets the lines that no frame follows.
std::vector<DiagramStep> event_steps(const StepSources& run, const std::vector<StoryLine>& lines,
                                     const std::vector<Frame>& frames, DiagramStep& ending) {
  const std::size_t last = frames.size() - 1;
  std::vector<DiagramStep> steps;
  steps.push_back({"start", kStart, {say("diagram.start")}});
  std::size_t next = 1;  // the first frame that is not before the line
  for (const StoryLine& line : lines) {
    if (steps.size() > kMaxDiagramSteps) {
      steps.back().lines.push_back(say("diagram.more-events", {{"count", &lines.back() - &line + 1}}));
      break;
    }
    while (next < last && precedes(frames[next], line)) ++next;
    std::string text = event_sentences(line, false);
    if (next == last) {
      ending.lines.push_back(std::move(text));
      continue;
    }
    DiagramStep& step = steps.back();
    const bool fits = characters_of(step) + text.size() <= kStepCharacters;
    const bool follows = steps.size() == 1 ? is_formation(line) : !line.is_entry && line.at - step.begin <= kSameStep;
    if (next > step.first && !(fits && follows)) {
      step.end = next;
      // The first frame of the previous step can lie between the events of this line.
      steps.push_back({"event", std::max(line.at, frames[step.first].at)});
    }
    steps.back().first = next;
    steps.back().lines.push_back(std::move(text));
    if (const Message pauses = rebalance_pauses(run, line)) steps.back().notes = {pauses};
    if (line.kind == StoryKind::fault && line.cause == 0) steps.back().kind = "fault";
  }
  steps.back().end = last;
  return steps;
}

}  // namespace

std::string step_line(const Message& message) {
  std::string text = message.sentence();
  if (text.ends_with('.')) text.pop_back();
  return text;
}

std::vector<DiagramStep> diagram_steps(const StepSources& run, const std::vector<Frame>& frames) {
  const std::size_t last = frames.size() - 1;
  const Instant traffic_end = run.facts.traffic_end.at;
  std::vector<StoryLine> lines, settling;
  for (StoryLine& line : step_lines(run))
    (settling.empty() && !is_settling(line, run.facts.traffic_end) ? lines : settling).push_back(std::move(line));
  DiagramStep ending{"result", frames[last].at, {}, last, last + 1, last};
  std::vector<DiagramStep> steps = event_steps(run, lines, frames, ending);
  const bool settles = !settling.empty() || drains_long(frames, traffic_end);
  DiagramStep settle_phase;
  if (settles) {
    settle_phase = settling_step(settling, frames, steps.back().first + 1, traffic_end);
    settle_phase.begin = std::max(settle_phase.begin, frames[steps.back().first].at);
    settle_phase.lines.insert_range(settle_phase.lines.begin(), ending.lines);
    ending.lines.clear();
    steps.back().end = settle_phase.first;
  }
  steps = split_long_steps(std::move(steps), frames);
  for (std::size_t i = 0; i < steps.size(); ++i) {
    DiagramStep& step = steps[i];
    const Instant until = i + 1 < steps.size() ? steps[i + 1].begin : ending.begin;
    // Without an event during the traffic, the first step must not show the end of the run.
    const Instant early = std::max(Instant{} + kEffectOfEvent, Instant{} + (traffic_end - Instant{}) / 10);
    step.shown =
        i == 0 ? busiest_frame(step, frames, until < traffic_end ? until : std::min(until, early))
               : frame_with_effect(step, frames, step.begin + 1s < traffic_end ? std::min(until, traffic_end) : until);
    if (i > 0) step.shown = frame_with_pause(run, frames, step.shown, step.first, step.end);
    limit_lines(step);
  }
  DiagramStep& start = steps.front();
  if (start.end == 1) start.lines = {say("diagram.initial-state")};
  if (const Message variant = variant_difference(run.result)) start.lines.push_back(step_line(variant));
  start.notes = setup_sentences(run, frames[start.shown]);
  if (settles) steps.push_back(std::move(settle_phase));
  limit_lines(ending);
  steps.push_back(std::move(ending));
  return steps;
}

}  // namespace kafkasim::sim::page
