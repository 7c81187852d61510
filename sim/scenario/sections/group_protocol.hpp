// The rules between group.protocol and the other settings of a consumer, and the settings of a group (KIP-848).
#pragma once

#include "sim/scenario/sections/config_rules.hpp"
#include "sim/scenario/sections/context.hpp"

namespace kafkasim::sim {

/// Reports the settings in `user` that the protocol in `config` does not allow (C-70). A member that changes the
/// protocol does not inherit such settings, so only those of this one map are checked.
void check_group_protocol(Context& context, const UserSettings& user, const ConsumerConfig& config);

/// The settings in `user` that the coordinator keeps for a whole group, such as consumer.session.timeout.ms, and that
/// are outside the broker's limits.
std::vector<Violation> exceeded_group_limits(const Context& context, const UserSettings& user,
                                             const ConsumerGroupConfig& group);

/// Reports these, and a heartbeat interval that is not below the session timeout.
void check_group_settings(Context& context, const UserSettings& user, const ConsumerGroupConfig& group);

/// Reports the settings of a whole group in a `config` that is for single members.
void reject_group_settings(Context& context, const UserSettings& user);

/// Copies the settings of each group into the configuration of every broker.
void add_group_settings(Scenario& scenario);

}  // namespace kafkasim::sim
