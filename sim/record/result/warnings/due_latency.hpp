// The value that a latency metric would have if each record counted from the time at which it was due.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/record/result/steps/step.hpp"
#include "sim/scenario/expression/value.hpp"

namespace kafkasim::sim {

class View;
struct Result;
struct Subject;

/// Whether the metric or the figure with this name is a statistic of times that begin at send().
bool counts_from_send(std::string_view metric);

/// The producers whose overdue sends the metric leaves out. `direct` has those that write to the subject's topics.
std::vector<std::string> first_producers(const View& view, std::string_view metric, const Subject& subject,
                                         std::vector<std::string> direct);

/// counts_from_send() must hold for `metric`, and `producers` are its first_producers(). With `range`, only the records
/// count that reach the metric's step in that time. Returns none if there is no record.
Value latency_from_due(const View& view, const Result& result, std::string_view metric, const Subject& subject,
                       const std::vector<std::string>& producers, std::optional<Span> range);

}  // namespace kafkasim::sim
