// The checks of `acl` and `expire` that need the clients of the scenario.
#pragma once

namespace kafkasim::sim {

struct Context;
struct Scenario;

/// Reports unknown resources and unsupported combinations, and warns of entries that cannot have an effect.
void check_security(Context& context, const Scenario& scenario);
/// Warns of quotas that apply to no client.
void check_quotas(Context& context, const Scenario& scenario);

}  // namespace kafkasim::sim
