// The wait of a group until it has processed its records, wherever they are delayed: in the producer, in a broker, in
// the log or in the consumer. `before` is the original run, and `after` is the rerun with a change.
#pragma once

#include <optional>
#include <string>

#include "sim/record/result/result.hpp"
#include "sim/run/figures/figure_comparison.hpp"

namespace kafkasim::sim {

/// The longest wait of a group after its start-up, without and with a change. It is the longest time from send() to the
/// end of processing, or the longest delivery gap if that is longer, because a record may never arrive.
struct GroupWait {
  std::string group;
  Duration before{}, after{};
  FigureChange figure{};  // the figure that gives `after`, with its value in both runs
};

/// The wait of this group, if the change makes it longer by more than a tenth and 250 ms.
std::optional<GroupWait> longer_wait_of_group(const Result& before, const Result& after, const std::string& group);

/// The wait that the change lengthens. If `client` is a group, only its own wait counts. Otherwise the result is the
/// first wait of any group that grows by more than a quarter and 250 ms.
std::optional<GroupWait> longer_wait(const Result& before, const Result& after, const std::string& client);

/// A long wait of a group that remains with the change. `harm` is the wait of `client` that the change should remove.
/// A group's wait counts if it was at least half of `harm`, and at least half of it remains: with a harm of 10 s, a
/// wait that falls from 6 s to 4 s counts. If `client` is a group, only that group and groups that the change adds
/// count.
std::optional<GroupWait> remaining_wait(const Result& before, const Result& after, const std::string& client,
                                        Duration harm);

}  // namespace kafkasim::sim
