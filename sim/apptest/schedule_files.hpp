// The scenario files in which `kafkasim test` runs its schedules.
#pragma once

#include <cstdint>
#include <string>
#include <utility>

#include "sim/apptest/schedules.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim::apptest {

/// A group that has committed records before their witness lines, and that a condition can name. Otherwise "".
std::string group_that_commits_early(const Baseline& baseline, const Node& base);
/// The name and the partitions of an option NAME[:PARTITIONS]. Throws OutputError.
std::pair<std::string, std::int64_t> topic_option(const std::string& option);
/// The user's cluster or the default one, with short timeouts and with the applications. Throws OutputError.
Node base_scenario(const TestOptions& options);
/// `baseline` is null before it has run.
std::string schedule_text(const Node& base, const Schedule& schedule, const Baseline* baseline,
                          const TestOptions& options);

}  // namespace kafkasim::sim::apptest
