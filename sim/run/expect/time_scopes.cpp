#include "sim/run/expect/time_scopes.hpp"

#include <algorithm>
#include <utility>

#include "sim/run/world/timeline.hpp"
#include "sim/run/world/view.hpp"
#include "sim/scenario/model/control_verbs.hpp"

namespace kafkasim::sim {

std::string elapsed_text(Instant at) { return to_text(Value::duration(at - kStart)); }

std::string TimeScopes::missing(const CompiledLine& line, bool run_ended) const {
  const TimeScope& scope = line.scope;
  if ((scope.kind == TimeScope::Kind::at_instant && scope.at > view_.now()) ||
      (scope.kind != TimeScope::Kind::before && line.entry.time > view_.now()))
    return (run_ended ? "the run ended at " : "the run has only reached ") + elapsed_text(view_.now());
  for (const auto& [id, at] : {std::pair{&scope.id, &line.entry}, std::pair{&scope.to, &line.to}})
    if (!id->empty() && !known(*at)) return "'" + *id + (at->end ? "' never came" : "' never happened");
  if (scope.kind == TimeScope::Kind::from_to && applied_at(line.to) < applied_at(line.entry))
    return "'" + scope.to + "' came before '" + scope.id + "'";
  return "";
}

std::optional<RunInterval> TimeScopes::window_of(const CompiledLine& line) const {
  switch (line.scope.kind) {
    case TimeScope::Kind::at_instant:
      return RunInterval{kStart, line.scope.at};
    case TimeScope::Kind::at_entry:
      return RunInterval{kStart, applied_at(line.entry), true};
    case TimeScope::Kind::before:
    case TimeScope::Kind::after:
    case TimeScope::Kind::during:
    case TimeScope::Kind::from_to:
      return interval_of(line);
    default:
      return std::nullopt;
  }
}

RunInterval TimeScopes::interval_of(const CompiledLine& line) const {
  const Instant now = view_.now();
  switch (line.scope.kind) {
    case TimeScope::Kind::before:
      return {kStart, applied_at(line.entry), true};
    case TimeScope::Kind::after:
      return {applied_at(line.entry), now};
    case TimeScope::Kind::during: {
      const Instant undone = applied_at({line.entry.entry, true});
      return {applied_at(line.entry), std::min(undone, now), undone <= now};
    }
    case TimeScope::Kind::from_to:
      return {applied_at(line.entry), applied_at(line.to), true};
    default:
      return {kStart, now};
  }
}

Moment TimeScopes::span_of(const CompiledLine& line) const {
  const RunInterval interval = interval_of(line);
  Moment span{Moment::Kind::within, interval.from, interval.to};
  const TimeScope::Kind kind = line.scope.kind;
  if (kind != TimeScope::Kind::before && !line.entry.time) span.first = line.entry;
  const EntryInstant end = kind == TimeScope::Kind::before    ? line.entry
                           : kind == TimeScope::Kind::from_to ? line.to
                                                              : EntryInstant{line.entry.entry, true};
  if (end.time)
    span.to -= Duration{1};  // adjacent windows must not count an instant twice
  else if (kind != TimeScope::Kind::after && known(end))
    span.last = end;
  return span;
}

Instant TimeScopes::applied_at(EntryInstant at) const {
  if (at.time) return *at.time;
  const EntryState& state = view_.timeline().entries.at(at.entry);
  return at.end ? state.ended : state.applied_at;
}

bool TimeScopes::follows(EntryInstant at) const {
  const Entry& entry = view_.scenario().timeline[at.entry];
  return !at.end && (entry.when.kind == When::Kind::previous || entry.when.kind == When::Kind::condition ||
                     entry.is<verbs::Wait>());
}

}  // namespace kafkasim::sim
