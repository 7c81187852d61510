// Evaluates the alert rules as Prometheus does. An evaluation only reads the cluster, so the fingerprint stays the
// same.
#pragma once

#include <vector>

#include "sim/run/expect/condition.hpp"

namespace kafkasim::sim {

struct World;

/// One element for each alert rule. Those of the standard rules are empty.
std::vector<Condition> alert_conditions(const Scenario& scenario);

/// Schedules the first evaluation, if the scenario has alert rules.
void begin_alerts(World& world);
/// Handles event_kind::alerts, and schedules the next evaluation.
void evaluate_alerts(World& world);

}  // namespace kafkasim::sim
