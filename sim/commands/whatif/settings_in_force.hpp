// What a scenario sets things to, and where.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

/// The value that stands for a path of `--set`; "" = nobody knows.
std::string in_force(std::string_view path, const Scenario& scenario);
/// `set` is PATH=VALUE, or with < or >. Where the timeline changes that setting it is its entry's value that counts:
/// the path leads there then. False: that entry has no id.
bool follow_timeline(std::string& set, const Scenario& scenario);
/// "[[1, 2], [2, 3]]"
std::string assignment_text(const std::vector<std::vector<int>>& partitions);

}  // namespace kafkasim::sim
