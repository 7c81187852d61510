// Time scopes of expressions (`at`, `before`, `after`, `during`, `from`), resolved to the times of one run.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "core/base/time.hpp"
#include "sim/run/expect/compiled.hpp"

namespace kafkasim::sim {

/// The time for which a metric is evaluated: now, at a time, just before a time, or the growth of a counter within an
/// interval. If a timeline entry is applied at a bound, earlier events with the same time count as before the entry.
struct Moment {
  enum class Kind : std::uint8_t { now, at, before, within } kind = Kind::now;
  Instant from{};
  Instant to{};
  std::optional<EntryInstant> first{};  // the entry that is applied at `from`
  std::optional<EntryInstant> last{};   // the entry that is applied at `to`
};

/// An interval of simulated time.
struct RunInterval {
  Instant from = kStart;
  Instant to = kNever;
  bool open = false;  // `to` itself is excluded
  bool reaches(Instant at) const { return open ? at < to : at <= to; }
  bool holds(Instant at) const { return at >= from && reaches(at); }
};

/// Turns the time scope of a line into instants of one run.
class TimeScopes {
 public:
  explicit TimeScopes(const View& view) : view_{view} {}

  /// The reason why the time that the line refers to never came; empty if it came. `run_ended` selects the wording.
  std::string missing(const CompiledLine& line, bool run_ended) const;
  /// The interval that functions over time search; nullopt for the whole run. With `at`, it ends at that time.
  std::optional<RunInterval> window_of(const CompiledLine& line) const;
  /// The interval that the line refers to.
  RunInterval interval_of(const CompiledLine& line) const;
  /// The interval for counters and statistics. The scope must be `before`, `after`, `during` or `from`.
  Moment span_of(const CompiledLine& line) const;

  /// When the entry was applied or reverted; kNever if that has not happened.
  Instant applied_at(EntryInstant at) const;
  /// Whether the entry has been applied or reverted, as `at` asks.
  bool known(EntryInstant at) const { return applied_at(at) != kNever; }
  /// Whether the entry is triggered by another event at the same time: the end of the previous entry, or a condition.
  bool follows(EntryInstant at) const;

 private:
  const View& view_;
};

/// Formats a time as the duration since the start of the run.
std::string elapsed_text(Instant at);

}  // namespace kafkasim::sim
