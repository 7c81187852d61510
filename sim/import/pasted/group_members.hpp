// Gives the members of an imported group the subscriptions with which they own what the pasted text shows.
#pragma once

#include "sim/import/pasted/pasted_text.hpp"

namespace kafkasim::sim::pasted {

/// `client` already has the group's topics, its number of members and its assignor, and `imported` has the topics. Each
/// assumption and each remaining difference becomes a comment.
void import_members(const Group& group, ImportedClient& client, ImportedConfig& imported);

}  // namespace kafkasim::sim::pasted
