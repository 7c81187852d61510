// Joins the stories of several variants. A line that they have in common is shown once.
#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/analysis/story/narration.hpp"
#include "sim/common/text/number_format.hpp"

namespace kafkasim::sim {
namespace {

// Different settings shift later events slightly. Lines that are further apart than this are different lines.
constexpr Duration kSameLineTolerance = 100ms;
constexpr int kMinVariantWeight = 50;
constexpr std::size_t kHeadingRows = 2;  // about this many rows name variants

// One line in all the stories that have it.
struct SharedLine {
  std::vector<StoryLine*> lines;  // by story; null if the story lacks it
  const StoryLine& first() const {
    return **std::find_if(lines.begin(), lines.end(), [](const StoryLine* line) { return line != nullptr; });
  }
};

// Times and durations are printed rounded, so they need not be equal to the nanosecond.
bool same_number(const MessageArgument& a, const MessageArgument& b) {
  if (a.type == MessageArgument::Type::time)
    return instant_text(at_nanoseconds(a.number)) == instant_text(at_nanoseconds(b.number));
  if (a.type == MessageArgument::Type::duration)
    return short_duration(Duration{a.number}) == short_duration(Duration{b.number});
  return a.number == b.number;
}

bool same_message(const Message& a, const Message& b) {
  const auto same_argument = [](const MessageArgument& x, const MessageArgument& y) {
    return x.name == y.name && x.type == y.type && x.names == y.names && (x.number == y.number || same_number(x, y)) &&
           std::equal(x.messages.begin(), x.messages.end(), y.messages.begin(), y.messages.end(), same_message);
  };
  return a.id() == b.id() && std::equal(a.arguments().begin(), a.arguments().end(), b.arguments().begin(),
                                        b.arguments().end(), same_argument);
}

bool same_line(const StoryLine& a, const StoryLine& b) {
  return a.kind == b.kind && a.entry == b.entry && a.repeats == b.repeats && same_message(a.message, b.message) &&
         same_message(a.reason, b.reason);
}

Duration time_between(const StoryLine& a, const StoryLine& b) { return a.at < b.at ? b.at - a.at : a.at - b.at; }

constexpr std::size_t kNoLine = SIZE_MAX;

std::size_t count_stories(const SharedLine& shared) {
  return static_cast<std::size_t>(
      std::count_if(shared.lines.begin(), shared.lines.end(), [](const StoryLine* line) { return line != nullptr; }));
}

// The index of the earlier line that covers an event of that story, or kNoLine.
std::size_t find_event(const std::vector<SharedLine>& before, std::size_t story, std::uint64_t event) {
  for (std::size_t i = 0; i < before.size() && event != 0; ++i)
    if (const StoryLine* other = before[i].lines[story]; other != nullptr && covers_event(*other, event)) return i;
  return kNoLine;
}

// The index of the line that shows the cause, else of the last fault before it. Faults and actions need no cause.
std::size_t find_cause(const std::vector<SharedLine>& before, std::size_t story, const StoryLine& line) {
  if (const std::size_t cause = find_event(before, story, line.cause); cause != kNoLine) return cause;
  if (line.kind == StoryKind::fault || line.kind == StoryKind::action) return kNoLine;
  for (std::size_t i = before.size(); i-- > 0;)
    if (const StoryLine* other = before[i].lines[story]; other != nullptr && other->kind == StoryKind::fault) return i;
  return kNoLine;
}

// Handles equal lines with different causes. If all variants have the line, it is shown after their own lines.
// Otherwise it is shown once for each cause.
void split_by_cause(std::vector<SharedLine>& merged) {
  std::vector<SharedLine> result;
  for (SharedLine& shared : merged) {
    std::vector<std::pair<std::size_t, SharedLine>> by_cause;
    bool after_variant_lines = false;
    for (std::size_t s = 0; s < shared.lines.size(); ++s) {
      if (shared.lines[s] == nullptr) continue;
      const std::size_t cause = find_cause(result, s, *shared.lines[s]);
      after_variant_lines = after_variant_lines || (cause != kNoLine && result[cause].first().after_variant_lines);
      auto matching =
          std::find_if(by_cause.begin(), by_cause.end(), [cause](const auto& group) { return group.first == cause; });
      if (matching == by_cause.end())
        matching =
            by_cause.insert(matching, {cause, SharedLine{std::vector<StoryLine*>(shared.lines.size(), nullptr)}});
      matching->second.lines[s] = shared.lines[s];
    }
    const bool in_all_stories = count_stories(shared) == shared.lines.size();
    for (StoryLine* line : shared.lines)
      if (line != nullptr) line->after_variant_lines = after_variant_lines || (in_all_stories && by_cause.size() > 1);
    if (in_all_stories)
      result.push_back(std::move(shared));
    else
      for (auto& [cause, part] : by_cause) result.push_back(std::move(part));
  }
  merged = std::move(result);
}

// If a line of one variant is shown, so are the lines of other variants that differ only in time or numbers. A variant
// without its line would seem unaffected.
void link_similar_lines(const std::vector<SharedLine>& merged, std::vector<Candidate>& candidates) {
  std::map<std::string, std::vector<std::size_t>> by_key;
  for (std::size_t i = 0; i < merged.size(); ++i)
    if (!candidates[i].excluded && count_stories(merged[i]) < merged[i].lines.size() &&
        candidates[i].weight < kAlwaysShownWeight)
      by_key[merged[i].first().message.key()].push_back(i);
  for (const auto& [key, lines] : by_key)
    for (const std::size_t line : lines)
      for (const std::size_t other : lines) {
        const auto both = [&](std::size_t s) {
          return merged[line].lines[s] != nullptr && merged[other].lines[s] != nullptr;
        };
        bool same_story = false;
        for (std::size_t s = 0; s < merged[line].lines.size(); ++s) same_story = same_story || both(s);
        if (!same_story) candidates[line].similar.push_back(other);
      }
}

}  // namespace

void merge_variant_stories(std::vector<std::vector<StoryLine>*> stories) {
  if (stories.size() < 2) return;
  std::vector<SharedLine> merged;
  for (std::size_t s = 0; s < stories.size(); ++s)
    for (StoryLine& line : *stories[s]) {
      SharedLine* closest = nullptr;
      for (SharedLine& shared : merged)
        if (shared.lines[s] == nullptr && time_between(shared.first(), line) <= kSameLineTolerance &&
            same_line(shared.first(), line) &&
            (closest == nullptr || time_between(shared.first(), line) < time_between(closest->first(), line)))
          closest = &shared;
      if (closest == nullptr)
        closest = &merged.emplace_back(SharedLine{std::vector<StoryLine*>(stories.size(), nullptr)});
      closest->lines[s] = &line;
    }
  stable_order(merged, [](const SharedLine& a, const SharedLine& b) { return a.first().at < b.first().at; });
  split_by_cause(merged);
  std::vector<Candidate> candidates;
  for (const SharedLine& shared : merged) {
    Candidate candidate{shared.first().weight, rows_of(shared.first()), {}, {}, true};
    for (std::size_t s = 0; s < stories.size(); ++s) {
      if (shared.lines[s] == nullptr) continue;
      candidate.excluded = candidate.excluded && shared.lines[s]->repeated;
      const std::size_t cause = find_event(merged, s, shared.lines[s]->cause);
      if (cause < candidates.size()) candidate.causes.push_back(cause);
    }
    // A line of low weight is not shown for only some of the variants.
    candidate.excluded =
        candidate.excluded || (count_stories(shared) < stories.size() && candidate.weight < kMinVariantWeight);
    candidates.push_back(std::move(candidate));
  }
  link_similar_lines(merged, candidates);
  const std::vector<bool> kept = select_lines(candidates, kDefaultStoryRows - kHeadingRows);
  for (std::size_t i = 0; i < merged.size(); ++i) {
    std::vector<std::string> variants;
    Instant last = kStart, first = kNever;
    for (const StoryLine* line : merged[i].lines) {
      if (line == nullptr) continue;
      variants.insert(variants.end(), line->variants.begin(), line->variants.end());
      first = std::min(first, line->at);
      last = std::max(last, line->at);
    }
    for (StoryLine* line : merged[i].lines) {
      if (line == nullptr) continue;
      line->variants = variants;
      line->minor = !kept[i];
      line->spread = last - first;
    }
  }
}

}  // namespace kafkasim::sim
