// Of which time an expectation speaks.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "core/base/time.hpp"
#include "sim/run/expect/compiled.hpp"

namespace kafkasim::sim {

/// When a name is asked for its value: now, at an instant, just before one, or what a counter gained in between. An
/// entry that acts at such an instant parts it: what happened earlier at the same instant lies before the entry.
struct Moment {
  enum class Kind : std::uint8_t { now, at, before, within } kind = Kind::now;
  Instant from{};
  Instant to{};
  std::optional<EntryInstant> first{};  // acts at `from`
  std::optional<EntryInstant> last{};   // acts at `to`
};

/// A part of the run.
struct PartOfRun {
  Instant from = kStart;
  Instant to = kNever;
  bool open = false;  // up to, not at, `to`
  bool reaches(Instant at) const { return open ? at < to : at <= to; }
  bool holds(Instant at) const { return at >= from && reaches(at); }
};

/// Turns the time scope of a line into instants of one run.
class TimeScopes {
 public:
  explicit TimeScopes(const View& view) : view_{view} {}

  /// Why the time that the line is about never came. Empty if it came. `over`: the run has ended.
  std::string missing(const CompiledLine& line, bool over) const;
  /// Where functions over time look; none: everywhere. At an instant, they see what came before it.
  std::optional<PartOfRun> window_of(const CompiledLine& line) const;
  /// The time that a line is about.
  PartOfRun stretch_of(const CompiledLine& line) const;
  /// The same for counters and statistics. The scope is `before`, `after`, `during` or `from`.
  Moment span_of(const CompiledLine& line) const;

  Instant struck(EntryInstant at) const;
  bool known(EntryInstant at) const { return struck(at) != kNever; }
  /// Whether the entry acts because of something at the same instant, such as a response or a condition.
  bool follows(EntryInstant at) const;

 private:
  const View& view_;
};

std::string elapsed_text(Instant at);

}  // namespace kafkasim::sim
