// What `kafkasim test` tells `kafkasim serve` about one run. It is passed in an environment variable.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <string>

#include "core/base/time.hpp"
#include "sim/serve/server/feed_pace.hpp"

namespace kafkasim::sim::wire {

inline constexpr const char* kTestVariable = "KAFKASIM_TEST_PLAN";
/// The endings of the files with the output of each process.
inline constexpr const char *kCommandLog = ".command.log", *kWorkerLog = ".worker.log", *kCheckLog = ".check.log";

struct TestPlan {
  pid_t parent = 0;  // the run is killed when this is no longer its parent process; 0: there is no test
  FeedMode feed = FeedMode::steady;
  UsualCommits commits = UsualCommits::complete;
  /// A worker has stalled if it is idle for this long without a reason to wait. 0: only the patience counts.
  Duration stall{};
  std::int64_t writes = 0;  // the records of a worker that only writes or never commits, in a run without faults
  bool terminates_after_command = false;
  std::string logs{};  // the path of the output files, without their endings

  std::string text() const;
  static TestPlan of(const std::string& text);
};

}  // namespace kafkasim::sim::wire
