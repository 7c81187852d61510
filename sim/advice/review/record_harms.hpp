// Selects the figures of a run that a review shows and judges. The table of figures decides which ones are harms.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "sim/advice/judge/fault_run.hpp"
#include "sim/run/figures/figure.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

/// The most serious one comes first. Each but the last has a default goal.
enum class HarmKind : std::uint8_t { missing, duplicates, order, repeated_work };

struct ReviewedHarm {
  FigureValue value;
  HarmKind kind = HarmKind::missing;
  bool is_accepted = false;  // its goal is removed, or replaced by conditions that hold

  bool fails_goal() const { return kind != HarmKind::repeated_work && !is_accepted; }
  /// Whether these are duplicates that each reader skips.
  bool is_deduplicated() const;
};

/// Whether the figure is about the sends of a group's members or a pipeline's instances.
bool is_output_of_members(const Scenario& scenario, const FigureValue& value);

/// The figures that have a `word` and are not 0, without those that the application repairs by sending again, and
/// without the order of keys between topics. A record that the application's own abort has failed is no harm.
std::vector<ReviewedHarm> harms_to_records(const Scenario& scenario, const FaultRun& run);

/// The kind of harm that a figure with a `word` counts, unless the readers deduplicate.
HarmKind harm_kind(Figure figure);

/// The most serious one, or the largest one of a kind. An accepted harm hides no other. It is null if there is none.
const ReviewedHarm* worst_harm(std::span<const ReviewedHarm> harms, std::optional<HarmKind> of_kind = std::nullopt);

/// The highest value of a figure among the clients, or null.
const FigureValue* highest_value(std::span<const FigureValue> figures, Figure figure);

/// The sum of a figure for one client, or for all.
std::int64_t amount_of(std::span<const FigureValue> figures, Figure figure, std::string_view client = {});

}  // namespace kafkasim::sim
