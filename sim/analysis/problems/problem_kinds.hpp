// The figures of a run that can be problems.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/record/result/finding_type.hpp"
#include "sim/record/result/symptom_kind.hpp"

namespace kafkasim::sim {

/// The classes of problems, the least serious first. A problem of a later class comes before any of an earlier one.
/// Within a class, the larger count or the longer time comes first. A wait other than a write outage or a pause counts
/// with two thirds of its time, so that it follows the outage or the pause that it includes.
enum class ProblemClass : std::uint8_t {
  start_up,    // only the start-up of a group has caused it
  cleanup,     // retention and compaction
  harmless,    // no record is late, missing or wrong in the end, as after a failure and a resend
  short_wait,  // below kLongWait
  expected,    // what an application must expect, such as redeliveries and failed sends that are in the log
  long_wait,   // a short wait becomes one at kLongWait
  shown,       // an expected effect whose metric the scenario has under `show`
  unread,      // records that are still unread at the end
  wrong_data,  // duplicates in the log or in an output, a wrong order, a wrong count
  missing,     // records that are never stored or never processed, and applications that stop
  lost,        // acknowledged records that are in no log
  diverged,    // replicas with different records
};
inline constexpr Duration kLongWait = 5s;

/// The value of a harm for one client.
struct ProblemFigure {
  FigureValue value;    // it may be 0
  Message qualifier{};  // such as "after start-up"

  /// Such as "producer checkout loses 3 acknowledged records".
  Message statement() const;
};

/// The harms of all clients. Those of one client follow each other, in the order in which they claim findings.
/// Redeliveries include the records that are processed again, so those are listed beside them only `with_repeats`.
std::vector<ProblemFigure> problem_figures(const Result& result, bool with_repeats = false);

/// Whether findings of this type can explain the figure. Their kind must also be its `why`.
bool is_explained_by(Figure figure, FindingType type);

}  // namespace kafkasim::sim
