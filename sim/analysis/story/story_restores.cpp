// Lines about the restores of state stores.
#include <algorithm>

#include "sim/analysis/story/narration.hpp"
#include "sim/run/world/state_stores.hpp"

namespace kafkasim::sim {

void narrate_restores(Narration& story) {
  constexpr Duration kNotableRestore = 1s;
  constexpr std::string_view kSources[] = {"story.restore.no-state", "story.restore.checkpoint",
                                           "story.restore.standby", "story.restore.wiped"};
  const FactIndex& index = story.index;
  const StateStores* stores = index.view.state_stores();
  if (stores == nullptr) return;
  for (const StoreRestore& restore : stores->restores) {
    const Duration time = std::min(restore.end, index.facts.end.at) - restore.begin;
    const bool slow = time >= kNotableRestore;
    if (!slow && restore.records == 0 && restore.from == 0) continue;  // the changelog was empty
    story.add({restore.begin, restore.event}, slow ? StoryKind::bad : StoryKind::group, {restore.member},
              {restore.completed ? "story.restore" : "story.restore-incomplete",
               {{"member", index.name(restore.member)},
                {"partition", index.name(restore.changelog)},
                {"records", restore.records},
                {"time", time}}},
              {kSources[static_cast<std::size_t>(restore.source)], {{"offset", restore.from}}});
  }
}

}  // namespace kafkasim::sim
