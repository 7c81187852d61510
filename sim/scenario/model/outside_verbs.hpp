// The verbs that act on the real applications of `kafkasim serve`.
// verb_definition.hpp explains the parts of a verb.
#pragma once

#include <cstddef>

#include "sim/scenario/model/verb_definition.hpp"

namespace kafkasim::sim::verbs {

struct KillWorker final : Action {
  static constexpr Verb kVerb{
      .name = "kill_worker", .weight = 100, .words = {"is killed and started again", "are killed and started again"}};
  static constexpr Option kKeys[] = {
      {"timeline/*/kill_worker", ValueKind::targets, "",
       "Kills the processes of `kafkasim serve --worker` with SIGKILL, and starts the command again. The target is the "
       "real application with the name `worker`.",
       "{ when: offset_commits(worker) >= 1, kill_worker: worker }"},
  };

  static void read(ActionReader& in);
  static bool apply(World& world, std::size_t index);
};

struct RemoveMembers final : Action {
  static constexpr Verb kVerb{
      .name = "remove_members",
      .words = {"has its members removed from their groups", "have their members removed from their groups"}};
  static constexpr Option kKeys[] = {
      {"timeline/*/remove_members", ValueKind::targets, "",
       "Removes the members of a real application from their groups, like `removeMembersFromConsumerGroup()` of the "
       "admin client. A running consumer joins again. After `kill_worker`, the group need not wait for a session "
       "timeout.",
       "{ when: received(worker) >= 100, remove_members: worker }"},
  };
  static constexpr std::string_view kNoMembers = "no members";  // its result if there was none

  static void read(ActionReader& in);
  static bool apply(World& world, std::size_t index);
};

inline constexpr VerbList<KillWorker, RemoveMembers> kOutsideVerbs;

}  // namespace kafkasim::sim::verbs
