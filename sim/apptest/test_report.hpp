// The result of `kafkasim test` as text, JSON and JUnit XML.
#pragma once

#include <string>
#include <vector>

#include "sim/apptest/bugs.hpp"

namespace kafkasim::sim::apptest {

inline constexpr int kTestResultVersion = 1;

struct ScheduleResult {
  /// `reported`: the command has failed under the fault, which is no bug. `error`: it has failed without one.
  enum class Status : std::uint8_t { ok, reported, warning, bug, not_tested, error };

  Schedule schedule;
  Status status = Status::not_tested;
  std::vector<Bug> bugs{};      // with the warnings
  std::vector<Bug> expected{};  // those with a Bug::note
  std::string detail{};  // why it is not tested, or how the command has failed
  Duration took{};
  std::string file{}, log{}, recording{};  // empty if there is none
  std::string repeat{};                    // a shell command
};

struct TestReport {
  std::string baseline;                   // what the applications do, in words
  std::vector<ScheduleResult> schedules;  // the first one is the baseline
  std::vector<LeftOut> left_out;
  std::vector<std::string> notes;
  std::string error;  // why the test as a whole has no verdict
  int exit_status = 0;
  Duration took{};
};

std::string_view name(ScheduleResult::Status status);

std::string report_text(const TestReport& report, std::size_t columns, bool coloured);
std::string report_json(const TestReport& report);
std::string report_junit(const TestReport& report);

}  // namespace kafkasim::sim::apptest
