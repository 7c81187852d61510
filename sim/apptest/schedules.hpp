// The fault schedules of `kafkasim test`.
#pragma once

#include <string>
#include <vector>

#include "sim/apptest/baseline.hpp"
#include "sim/apptest/test_options.hpp"
#include "sim/common/text/message.hpp"

namespace kafkasim::sim::apptest {

struct Schedule {
  std::string name;  // of its file
  std::string kind;  // the name without that of an application
  std::string title{};
  std::string application{};  // that its fault concerns
  std::vector<std::string> entries{};
  std::string took_effect{};  // a condition; if it is empty, the application must have worked after the fault
  Message needs{};            // why it cannot run, or why it can only find a bug and not rule one out
  bool runs = true;
  wire::FeedMode feed = wire::FeedMode::after_fault;
  Duration outage{};  // no fault of it lasts longer

  /// The fault ends the process of the worker.
  bool stops_worker() const { return kind.starts_with("kill-") || kind.starts_with("sigterm-"); }
  bool stops_broker() const {
    return kind == "lagging-followers" || kind == "too-few-replicas" || kind == "rolling-restart" ||
           kind == "coordinator-crash";
  }
  bool is_rebalance() const { return kind.contains("rebalance"); }
  /// `serve` sends SIGTERM as soon as the command has succeeded. No timeline entry can name that moment.
  bool terminates_after_command() const { return kind == "sigterm-after-command" || kind == "sigterm-during-retries"; }
};

/// A kind of schedule that concerns no application.
struct LeftOut {
  std::string kind;
  Message reason;
};

/// The kinds of all schedules.
std::vector<std::string> schedule_kinds();
/// Those that concern the applications of the baseline. `early`: the faults begin with the first record.
std::vector<Schedule> schedules_for(const Baseline& baseline, const TestOptions& options, bool early);
/// The other kinds.
std::vector<LeftOut> left_out_for(const Baseline& baseline, const TestOptions& options);

}  // namespace kafkasim::sim::apptest
