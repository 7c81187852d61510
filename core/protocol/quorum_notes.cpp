#include "core/protocol/quorum_notes.hpp"

#include <cstddef>

namespace kafkasim {

std::string_view name(QuorumRole role) {
  constexpr std::string_view kNames[] = {"unattached", "follower", "prospective", "candidate", "leader", "resigned"};
  return kNames[static_cast<std::size_t>(role)];
}

std::string_view name(QuorumReason reason) {
  constexpr std::string_view kNames[] = {"started",      "fetch_timeout",    "leader_resigned",   "election_timeout",
                                         "split_vote",   "pre_vote_granted", "pre_vote_rejected", "elected",
                                         "higher_epoch", "leader_found",     "check_quorum",      "shutdown"};
  return kNames[static_cast<std::size_t>(reason)];
}

}  // namespace kafkasim
