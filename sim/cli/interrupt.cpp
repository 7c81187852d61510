#include "sim/cli/interrupt.hpp"

#include <sys/time.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <csignal>
#include <ctime>
#include <string_view>

#include "sim/cli/command_line.hpp"

namespace kafkasim::sim {
namespace {

constexpr unsigned kGraceSeconds = 2;

void request_stop(StopReason reason) {
  run_limits.requested = reason;
  alarm(kGraceSeconds);
}

[[noreturn]] void exit_at_once(StopReason reason) {
  const std::string_view message =
      reason == StopReason::timeout ? "\nkafkasim: --timeout was reached\n" : "\nkafkasim: interrupted\n";
  [[maybe_unused]] const auto written = ::write(STDERR_FILENO, message.data(), message.size());
  _exit(reason == StopReason::timeout ? exit_code::limit : exit_code::interrupted);
}

std::atomic<std::int64_t> first_interrupt_ms{0};

extern "C" void on_interrupt(int) {
  constexpr std::int64_t kEchoMs = 100;  // a wrapper such as timeout(1) delivers one Ctrl-C twice
  timespec time{};
  clock_gettime(CLOCK_MONOTONIC, &time);
  const std::int64_t now_ms = std::int64_t{time.tv_sec} * 1000 + time.tv_nsec / 1'000'000;
  if (run_limits.requested != StopReason::interrupt) {
    first_interrupt_ms = now_ms;
    request_stop(StopReason::interrupt);
  } else if (now_ms > first_interrupt_ms + kEchoMs && run_limits.reports_partial && run_limits.writers == 0) {
    exit_at_once(StopReason::interrupt);
  }
}

extern "C" void on_alarm(int) {
  const StopReason reason = run_limits.requested;
  if (reason == StopReason::none || run_limits.writers > 0 || run_limits.reports_partial)
    return request_stop(reason == StopReason::none ? StopReason::timeout : reason);
  exit_at_once(reason);
}

}  // namespace

void watch_interrupts() {
  std::signal(SIGALRM, on_alarm);
  std::signal(SIGINT, on_interrupt);
  std::signal(SIGTERM, on_interrupt);
}

bool interrupted() { return run_limits.requested != StopReason::none; }

void stop_if_interrupted() {
  if (interrupted()) throw RunStopped{run_limits.requested, ""};
}

CommandLimits::CommandLimits(std::optional<std::uint64_t> max_events, std::optional<Duration> timeout) {
  run_limits.max_events = max_events.value_or(RunLimits::kUnlimited);
  if (!timeout) return;
  constexpr std::int64_t kPerSecond = 1'000'000;
  const std::int64_t microseconds = std::max<std::int64_t>(1, *timeout / 1us);
  itimerval timer{};
  timer.it_value.tv_sec = microseconds / kPerSecond;
  timer.it_value.tv_usec = static_cast<suseconds_t>(microseconds % kPerSecond);
  std::signal(SIGALRM, on_alarm);
  setitimer(ITIMER_REAL, &timer, nullptr);
}

CommandLimits::~CommandLimits() {
  alarm(0);
  run_limits.reports_partial = false;
  run_limits.max_events = RunLimits::kUnlimited;
  StopReason timed_out = StopReason::timeout;
  run_limits.requested.compare_exchange_strong(timed_out, StopReason::none);
}

}  // namespace kafkasim::sim
