// The verb that moves clients to the second cluster. verb_definition.hpp explains the parts of a verb.
#pragma once

#include <cstddef>

#include "sim/scenario/model/verb_definition.hpp"

namespace kafkasim::sim::verbs {

struct FailOver final : Action {
  static constexpr Verb kVerb{.name = "fail_over",
                              .weight = 99,
                              .words = {"fails over to the second cluster", "fail over to the second cluster"},
                              .harmless = true,
                              .ok_when_done = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/fail_over", ValueKind::targets, "",
       "Stops producers and consumer groups at once, and starts them in the second cluster. The scenario needs a "
       "`mirror`.",
       "{ at: 20s, fail_over: [checkout, billing], offsets: translated }"},
      {"timeline/*/fail_over/offsets", ValueKind::words, "synced",
       "Where a group resumes. `synced`: at the offsets that `sync.group.offsets.enabled` has committed in the second "
       "cluster. `translated`: at the newest checkpoint. `same`: at the offsets that it committed in the first "
       "cluster. `earliest`, `latest`: at the start or end of the logs. Without a valid offset, `auto.offset.reset` "
       "applies.",
       "translated", "synced translated same earliest latest"},
  };

  FailoverOffsets offsets = FailoverOffsets::synced;

  void read(ActionReader& in);
  bool apply(World& world, std::size_t index) const;
};

inline constexpr VerbList<FailOver> kMirrorVerbs;

}  // namespace kafkasim::sim::verbs
