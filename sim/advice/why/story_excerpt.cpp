#include "sim/advice/why/story_excerpt.hpp"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/analysis/story/story.hpp"

namespace kafkasim::sim {
namespace {

// The priorities, from the lowest to the highest.
enum class ExcerptPriority : std::uint8_t { minor_event, other_event, fault_or_finding };

ExcerptPriority excerpt_priority(const StoryLine& line) {
  const bool is_new_fault = line.kind == StoryKind::fault && !line.repeated;
  if (is_new_fault || !line.findings.empty()) return ExcerptPriority::fault_or_finding;
  return line.minor ? ExcerptPriority::minor_event : ExcerptPriority::other_event;
}

// `lines` has indices into `story`. The function keeps the few with the highest priority, in the order of the story.
std::vector<std::size_t> most_important_lines(const std::vector<StoryLine>& story, std::vector<std::size_t> lines) {
  constexpr std::size_t kMostExcerptLines = 8;
  stable_order(lines,
               [&](std::size_t a, std::size_t b) { return excerpt_priority(story[a]) > excerpt_priority(story[b]); });
  lines.resize(std::min(lines.size(), kMostExcerptLines));
  std::ranges::sort(lines);
  return lines;
}

std::vector<std::size_t> main_events(const std::vector<StoryLine>& story) {
  std::vector<std::size_t> lines;
  for (std::size_t i = 0; i < story.size(); ++i)
    if (!story[i].repeated) lines.push_back(i);
  return most_important_lines(story, std::move(lines));
}

bool line_shows_finding(const Result& result, const StoryLine& line, const Finding& finding) {
  // A controller outage is not in Result::findings, so no line refers to it.
  if (finding.kind == SymptomKind::controller) return false;
  const auto index = static_cast<std::size_t>(&finding - result.findings.data());
  return std::ranges::contains(line.findings, index);
}

// The evidence of a finding is the set of the simulation events that led to it. A line covers a range of events that
// begins at `line.event`, and shows evidence if that range has such an event. A line that shows a finding never counts.
bool line_shows_evidence(const StoryLine& line, const Finding& finding) {
  if (!line.findings.empty()) return false;
  const auto& evidence = finding.explanation.evidence;
  const auto first_evidence_from_line = evidence.lower_bound(line.event);
  return first_evidence_from_line != evidence.end() && covers_event(line, *first_evidence_from_line);
}

}  // namespace

std::vector<std::size_t> evidence_lines(const Result& result, const Finding& finding) {
  std::vector<std::size_t> lines;
  for (std::size_t i = 0; i < result.story.size(); ++i) {
    const StoryLine& line = result.story[i];
    if (line_shows_evidence(line, finding) || line_shows_finding(result, line, finding)) lines.push_back(i);
  }
  return most_important_lines(result.story, std::move(lines));
}

std::vector<StoryLine> story_excerpt(const Result& result, const Finding* finding) {
  std::vector<StoryLine> excerpt;
  if (finding == nullptr || finding->explanation.cause == Cause::unknown) {
    for (const std::size_t line : main_events(result.story)) excerpt.push_back(result.story[line]);
    return excerpt;
  }
  for (const std::size_t line : evidence_lines(result, *finding)) {
    excerpt.push_back(result.story[line]);
    excerpt.back().repeats = 0;  // the evidence is this event, without its later repeats
  }
  return excerpt;
}

}  // namespace kafkasim::sim
