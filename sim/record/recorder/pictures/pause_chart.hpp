// The partitions of one group over time, with their owners and their pauses. The picture of the pauses draws them.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/time.hpp"
#include "sim/common/text/message.hpp"

namespace kafkasim::sim {

struct PauseRow {
  struct Owner {
    Instant since{};
    std::string member;
  };
  struct Period {
    Instant begin{}, end{};
    Message wait{};  // of a pause: what it waited for, if one step stands out
  };
  std::string partition;
  std::vector<Owner> owners{};   // each differs from the one before it
  std::vector<Period> pauses{};  // in the order of time
  std::int64_t partitions = 1;   // the row also stands for others with the same first owner and nearly the same pauses
};

struct PauseChart {
  std::string group;
  std::vector<PauseRow> rows{};
  // pause_chart() sets the other members. The figures are those of the summary, and cover all partitions.
  std::int64_t partitions = 0, paused_partitions = 0, pauses = 0, drawn = 0;
  Duration longest{}, sum{};
  Instant first = kNever, last = kStart;  // the begin of the first pause, and the end of the last one
};

/// Drops the pauses that end by `start_up_end`, and computes the figures. It sorts the rows by their first owners after
/// that time. A large group gets one row for equal partitions, and keeps only its longest pauses.
PauseChart pause_chart(std::string group, std::vector<PauseRow> rows, Instant start_up_end);

}  // namespace kafkasim::sim
