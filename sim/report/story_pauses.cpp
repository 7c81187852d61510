// When a partition that had lost its reader was read to its end again, and what that took.
#include <algorithm>
#include <map>
#include <utility>

#include "sim/check/pause_parts.hpp"
#include "sim/host/host.hpp"
#include "sim/record/chronicle.hpp"
#include "sim/report/story.hpp"
#include "sim/report/story_parts.hpp"
#include "sim/text/number_text.hpp"
#include "sim/view.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kWorthTelling = 5s;
constexpr std::int64_t kPartTold = 20;  // a part is told when it is a twentieth of the whole

// `old`: the group waited for the process before it, which had ended without a word.
std::string part_text(PausePart part, Duration took, const std::string& member, bool old) {
  const std::string span = short_duration(took);
  switch (part) {
    case PausePart::notice:
      return span + " until " + member + " began to join";
    case PausePart::commit:
      return span + " for its commit before that";
    case PausePart::listeners:
      return span + " in rebalance listeners";
    case PausePart::join:
      return span + (old ? " until the session of its old process had ended" : " for all to join");
    case PausePart::sync:
      return span + " for the assignment";
    case PausePart::first_fetch:
      return span + " to the first records";
    case PausePart::catch_up:
      break;
  }
  return span + " to catch up";
}

std::string parts_text(const PauseSplit& split, const std::string& member, bool old) {
  std::vector<std::string> told;
  for (std::size_t i = 0; i < kPauseParts; ++i)
    if (split.parts[i] > Duration{} && split.parts[i] * kPartTold >= split.end - split.begin)
      told.push_back(part_text(static_cast<PausePart>(i), split.parts[i], member, old));
  return joined(told);
}

}  // namespace

void tell_pauses(const Tale& tale, std::vector<StoryLine>& lines) {
  for (const auto& [group, history] : tale.view.history().groups()) {
    std::map<Generation, PauseSplit> longest;  // of each rebalance
    for (const PauseSplit& split : pause_splits(history, tale.view.now())) {
      if (!split.level || split.end - split.begin < kWorthTelling) continue;
      PauseSplit& known = longest.try_emplace(split.generation, split).first->second;
      if (split.end - split.begin > known.end - known.begin) known = split;
    }
    for (const auto& [generation, split] : longest) {
      const std::string& member = tale.view.host(*split.member).name;
      const auto& turns = tale.chronicle.rebalances();
      const bool old = std::any_of(turns.begin(), turns.end(), [&, of = group, number = generation](const auto& one) {
        return one.group == of && one.generation == number && one.predecessor && one.members == 1;
      });
      StoryLine line{split.end, StoryKind::good,
                     member + " has caught up in " + tale.view.names().name(split.partition) + ", " +
                         short_duration(split.end - split.begin) + " after it had lost its reader",
                     parts_text(split, member, old), 35};
      line.tells_of("pause", group);
      lines.push_back(std::move(line));
    }
  }
}

}  // namespace kafkasim::sim
