// A line that shows that something goes on: on a terminal, for long work only.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <utility>

#include "core/base/time.hpp"
#include "sim/present/terminal/terminal.hpp"

namespace kafkasim::sim {

struct Scenario;

/// ", about 2 min left" once a share of the work (0 to 1) took that long; "" while nobody can tell.
std::string time_left(Duration spent, double share);
/// How much of a run lies before `now`: 0 to 1; 0 where nobody knows its end.
double share_done(const Scenario& scenario, Instant now);

class Progress {
 public:
  explicit Progress(const Terminal& terminal) : terminal_{terminal} {}
  /// At most a few times a second, and not in the first one. `share` of all the work is done (0 to 1).
  void show(const Scenario& scenario, std::uint64_t events, Instant now, double share);
  /// The same of many runs: how many of them are done, how many failed. `under_way`: what is done of those that are
  /// not, in runs.
  void show_runs(std::size_t done, std::size_t of, std::size_t failed, double under_way = 0);
  /// Like show_runs(), with a bar in front. `noun` is a plural, such as "runs".
  void show_bar(std::size_t done, std::size_t of, const char* noun, std::size_t failed);
  /// The following counts of runs belong to a new step of the work, so the earlier time says nothing about their speed.
  void begin_step() { step_begin_ = Clock::now(); }
  /// Work whose end nobody knows: how long it has taken so far.
  void show_search(const std::string& what);
  /// What show() adds when the work will take more than a minute. It calls the function at most once.
  void advise(std::function<std::string()> quicker) { find_quicker_ = std::move(quicker); }
  void clear();

 private:
  bool due();
  std::string count_text(std::size_t done, std::size_t of, const char* noun, std::size_t failed,
                         double under_way) const;
  void put(const std::string& line);
  std::size_t room() const;  // columns of the terminal's row
  Duration spent() const;

  using Clock = std::chrono::steady_clock;  // of the person waiting; no part of any result
  const Terminal& terminal_;
  const Clock::time_point begin_ = Clock::now();
  Clock::time_point step_begin_ = begin_;
  Clock::time_point next_ = begin_ + std::chrono::seconds{1};
  bool shown_ = false;
  std::function<std::string()> find_quicker_;
  std::string quicker_;
};

/// Takes the line away on every way out of a scope.
class ProgressLine {
 public:
  explicit ProgressLine(Progress& progress) : progress_{progress} {}
  ~ProgressLine() { progress_.clear(); }
  ProgressLine(const ProgressLine&) = delete;
  ProgressLine& operator=(const ProgressLine&) = delete;

 private:
  Progress& progress_;
};

}  // namespace kafkasim::sim
