// Selects the figures of a run that a review shows and judges. A figure is a number that describes a run. It is a harm
// to records if it has a word for the cells of a review (FigureRow::word), such as "lost".
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "sim/advice/judge/fault_run.hpp"
#include "sim/advice/review/design/figure_values.hpp"
#include "sim/run/figures/figure.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

/// The most serious kind comes first. Each kind except `repeated_work` has a default goal that rules it out.
enum class HarmKind : std::uint8_t { missing, duplicates, order, repeated_work };

struct ReviewedHarm {
  FigureValue value;
  HarmKind kind = HarmKind::missing;
  bool is_accepted = false;  // the user has removed the harm's goal, or replaced it with conditions that hold

  bool fails_goal() const { return kind != HarmKind::repeated_work && !is_accepted; }
  /// Whether these are duplicates that every consuming group skips. They count as repeated work.
  bool is_deduplicated() const;
};

/// Whether the figure is about the sends of a group's members or a pipeline's instances.
bool is_output_of_members(const Scenario& scenario, const FigureValue& value);

/// The harms of a run whose amount is above 0. These records do not count:
///   - records that the application sends again,
///   - records that are out of key order only between different topics, unless the group has retry topics,
///   - records that failed because the application chose to abort their transaction.
std::vector<ReviewedHarm> harms_to_records(const Scenario& scenario, const FaultRun& run);

/// The kind of harm that the figure counts. The figure must be a harm to records. Deduplication is not considered.
HarmKind harm_kind(Figure figure);

/// The worst harm, among those of `of_kind` if it is given, or null. A harm that is not accepted is worse than an
/// accepted one. After that the kind decides, and then the amount.
const ReviewedHarm* worst_harm(std::span<const ReviewedHarm> harms, std::optional<HarmKind> of_kind = std::nullopt);

}  // namespace kafkasim::sim
