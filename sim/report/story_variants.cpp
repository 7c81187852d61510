// Several variants, one story: what is common is one line.
#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/report/story.hpp"

namespace kafkasim::sim {
namespace {

// Settings that differ shift what follows by a moment; more than that is another time, and another line.
constexpr Duration kMoment = 100ms;
constexpr int kMatters = 50;
constexpr std::size_t kHeadings = 2;  // rows that name variants, roughly

// The same line in the stories that have it.
struct Shared {
  std::vector<StoryLine*> lines;  // by story; null: not there
  const StoryLine& first() const {
    return **std::find_if(lines.begin(), lines.end(), [](const StoryLine* line) { return line != nullptr; });
  }
};

bool same_words(const StoryLine& a, const StoryLine& b) {
  return a.kind == b.kind && a.entry == b.entry && a.text == b.text && a.why == b.why;
}

Duration apart(const StoryLine& a, const StoryLine& b) { return a.at < b.at ? b.at - a.at : a.at - b.at; }

constexpr std::size_t kNoLine = SIZE_MAX;

std::size_t stories_of(const Shared& one) {
  return static_cast<std::size_t>(
      std::count_if(one.lines.begin(), one.lines.end(), [](const StoryLine* line) { return line != nullptr; }));
}

// The line before that tells of an event in that story.
std::size_t find_event(const std::vector<Shared>& before, std::size_t story, std::uint64_t event) {
  for (std::size_t i = 0; i < before.size() && event != 0; ++i)
    if (const StoryLine* other = before[i].lines[story]; other != nullptr && tells_of(*other, event)) return i;
  return kNoLine;
}

// What led to a line in a story: its cause, else the last fault before it. The timeline's doings need none.
std::size_t led_to(const std::vector<Shared>& before, std::size_t story, const StoryLine& line) {
  if (const std::size_t cause = find_event(before, story, line.cause); cause != kNoLine) return cause;
  if (line.kind == StoryKind::fault || line.kind == StoryKind::action) return kNoLine;
  for (std::size_t i = before.size(); i-- > 0;)
    if (const StoryLine* other = before[i].lines[story]; other != nullptr && other->kind == StoryKind::fault) return i;
  return kNoLine;
}

// The same words after different causes: when they are true of all variants they are told behind what each of these did
// for itself, else once for each cause.
void tell_apart(std::vector<Shared>& all) {
  std::vector<Shared> told;
  for (Shared& one : all) {
    std::vector<std::pair<std::size_t, Shared>> by_cause;
    bool after = false;
    for (std::size_t s = 0; s < one.lines.size(); ++s) {
      if (one.lines[s] == nullptr) continue;
      const std::size_t cause = led_to(told, s, *one.lines[s]);
      after = after || (cause != kNoLine && told[cause].first().after);
      auto same =
          std::find_if(by_cause.begin(), by_cause.end(), [cause](const auto& group) { return group.first == cause; });
      if (same == by_cause.end())
        same = by_cause.insert(same, {cause, Shared{std::vector<StoryLine*>(one.lines.size(), nullptr)}});
      same->second.lines[s] = one.lines[s];
    }
    const bool of_all = stories_of(one) == one.lines.size();
    for (StoryLine* line : one.lines)
      if (line != nullptr) line->after = after || (of_all && by_cause.size() > 1);
    if (of_all)
      told.push_back(std::move(one));
    else
      for (auto& [cause, shared] : by_cause) told.push_back(std::move(shared));
  }
  all = std::move(told);
}

std::string without_numbers(const std::string& text) {
  std::string rest;
  for (const char c : text)
    if ((c < '0' || c > '9') && c != '.' && c != ',') rest += c;
  return rest;
}

// What is told of one variant is told of the others, too, where they have it at another time or with other numbers:
// whose line is missing seems to have been spared.
void tell_alike(const std::vector<Shared>& all, std::vector<Candidate>& candidates) {
  std::map<std::string, std::vector<std::size_t>> by_words;
  for (std::size_t i = 0; i < all.size(); ++i)
    if (!candidates[i].excluded && stories_of(all[i]) < all[i].lines.size() && candidates[i].weight < kDecisive)
      by_words[without_numbers(all[i].first().text)].push_back(i);
  for (const auto& [words, lines] : by_words)
    for (const std::size_t one : lines)
      for (const std::size_t other : lines) {
        const auto both = [&](std::size_t s) { return all[one].lines[s] != nullptr && all[other].lines[s] != nullptr; };
        bool same_story = false;
        for (std::size_t s = 0; s < all[one].lines.size(); ++s) same_story = same_story || both(s);
        if (!same_story) candidates[one].alike.push_back(other);
      }
}

}  // namespace

void share(std::vector<std::vector<StoryLine>*> stories) {
  if (stories.size() < 2) return;
  std::vector<Shared> all;
  for (std::size_t s = 0; s < stories.size(); ++s)
    for (StoryLine& line : *stories[s]) {
      Shared* closest = nullptr;
      for (Shared& one : all)
        if (one.lines[s] == nullptr && same_words(one.first(), line) && apart(one.first(), line) <= kMoment &&
            (closest == nullptr || apart(one.first(), line) < apart(closest->first(), line)))
          closest = &one;
      if (closest == nullptr) closest = &all.emplace_back(Shared{std::vector<StoryLine*>(stories.size(), nullptr)});
      closest->lines[s] = &line;
    }
  stable_order(all, [](const Shared& a, const Shared& b) { return a.first().at < b.first().at; });
  tell_apart(all);
  std::vector<Candidate> candidates;
  for (const Shared& one : all) {
    Candidate candidate{one.first().weight, rows_of(one.first()), {}, {}, true};
    for (std::size_t s = 0; s < stories.size(); ++s) {
      if (one.lines[s] == nullptr) continue;
      candidate.excluded = candidate.excluded && one.lines[s]->repeated;
      const std::size_t cause = find_event(all, s, one.lines[s]->cause);
      if (cause < candidates.size()) candidate.causes.push_back(cause);
    }
    // Small differences are none: what is told of one variant alone must matter.
    candidate.excluded = candidate.excluded || (stories_of(one) < stories.size() && candidate.weight < kMatters);
    candidates.push_back(std::move(candidate));
  }
  tell_alike(all, candidates);
  const std::vector<bool> kept = choose(candidates, kUsualLength - kHeadings);
  for (std::size_t i = 0; i < all.size(); ++i) {
    std::vector<std::string> variants;
    Instant last = kStart, first = kNever;
    for (const StoryLine* line : all[i].lines) {
      if (line == nullptr) continue;
      variants.insert(variants.end(), line->variants.begin(), line->variants.end());
      first = std::min(first, line->at);
      last = std::max(last, line->at);
    }
    for (StoryLine* line : all[i].lines) {
      if (line == nullptr) continue;
      line->variants = variants;
      line->lesser = !kept[i];
      line->spread = last - first;
    }
  }
}

}  // namespace kafkasim::sim
