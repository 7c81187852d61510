#include "sim/present/page_data/diagram/steps.hpp"

#include <algorithm>

#include "sim/present/page_data/page_data.hpp"
#include "sim/record/result/alert_figures.hpp"
#include "sim/record/result/event_sentences.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim::page {
namespace {

constexpr Duration kSameStep = 500ms, kEffectOfEvent = 6s;
constexpr std::size_t kMaxDiagramSteps = 38;
constexpr std::size_t kStepCharacters = 200, kMaxStepCharacters = 330, kResultCharacters = 380;

std::size_t characters_of(const DiagramStep& step) {
  std::size_t characters = 0;
  for (const std::string& line : step.lines) characters += line.size();
  return characters;
}

std::string without_full_stop(const Message& message) {
  std::string text = message.sentence();
  if (text.ends_with('.')) text.pop_back();
  return text;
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
      links += link.carries_records() && link.last_records >= frames[i].at - kSameStep ? 1 : 0;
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

// The summary's timeline, and the alerts that fire.
std::vector<StoryLine> step_lines(const Result& result) {
  std::vector<StoryLine> lines;
  for (const StoryLine& line : result.story)
    if (line.is_in_timeline()) lines.push_back(line);
  if (result.monitoring == nullptr) return lines;
  for (const AlertFigures& alert : result.monitoring->alerts) {
    if (alert.firing == kNever) continue;
    const Message fires{"diagram.alert",
                        {{"name", alert.name}, {"pending", alert.pending < alert.firing ? alert.pending : kNever}}};
    const auto is_later = [&](const StoryLine& line) { return line.at > alert.firing; };
    lines.insert(std::find_if(lines.begin(), lines.end(), is_later),
                 {.at = alert.firing, .events = story_clauses(fires)});
  }
  return lines;
}

}  // namespace

std::vector<DiagramStep> diagram_steps(const Result& result, const std::vector<Frame>& frames, Instant traffic_end) {
  const std::size_t last = frames.size() - 1;
  std::vector<DiagramStep> steps;
  steps.push_back({"start", kStart, {say("diagram.start")}});
  DiagramStep ending{"result", frames[last].at, {}, last, last + 1, last};
  std::size_t next = 1;  // the first frame that is not before the line
  std::int64_t omitted = 0;
  for (const StoryLine& line : step_lines(result)) {
    if (steps.size() > kMaxDiagramSteps) {
      ++omitted;
      continue;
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
    if (line.kind == StoryKind::fault && line.cause == 0) steps.back().kind = "fault";
  }
  steps.back().end = last;
  steps = split_long_steps(std::move(steps), frames);
  for (std::size_t i = 0; i < steps.size(); ++i) {
    DiagramStep& step = steps[i];
    const Instant until = i + 1 < steps.size() ? steps[i + 1].begin : ending.begin;
    step.shown =
        i == 0 ? busiest_frame(step, frames, until)
               : frame_with_effect(step, frames, step.begin + 1s < traffic_end ? std::min(until, traffic_end) : until);
    limit_lines(step);
  }
  if (steps.front().end == 1) steps.front().lines = {say("diagram.initial-state")};
  if (omitted > 0) steps.back().lines.push_back(say("diagram.more-events", {{"count", omitted}}));
  limit_lines(ending);
  ending.lines.push_back(result.problems.empty() ? say("diagram.no-problem")
                                                 : without_full_stop(labelled_statement(result.problems.front())));
  steps.push_back(std::move(ending));
  return steps;
}

std::string result_sentences(const Result& result) {
  std::string text;
  const auto add = [&](const std::string& sentences) {
    if (!text.empty() && text.size() + sentences.size() > kResultCharacters) return false;
    text += (text.empty() ? "" : " ") + sentences;
    return true;
  };
  Problem worst = result.problems.front();
  if (!worst.is_sum && worst.parts.size() > 1) worst.parts.resize(1);  // the other parts are shorter episodes
  for (const std::string& line : problem_details(worst))
    if (line.find(say("observed.nothing")) == std::string::npos && !add(line)) return text;
  if (result.problems.size() > 1) add(say("diagram.also", {{"problem", labelled_statement(result.problems[1])}}));
  return text;
}

}  // namespace kafkasim::sim::page
