// The rows that the table of the summary can have, in their order.
#pragma once

#include <cstdint>
#include <string_view>

namespace kafkasim::sim {

enum class TableSection : std::uint8_t { scenario, durability, order, pauses, lag, latency, other };

enum class RowKind : std::uint8_t {
  count,
  problem,  // a count that should be 0
  peak,
  time,
  part,   // of the time above it
  shown,  // the scenario asks for it
  note,   // a sentence below the table, without which a figure would mislead
};

/// When the table has a row, unless measurements_of() decides that from other figures.
enum class RowPresence : std::uint8_t {
  fixed,
  if_not_zero,
  detail,  // with --metrics all, if it is not 0
};

enum class ClientRole : std::uint8_t {
  none,
  producer,
  group_producers,  // they run in the members of a group, for example to write to a retry topic
  application,
  group,
  share_group,
  real_group,
  queue_consumer,
  pipeline,
  queue,
};

struct MeasurementType {
  std::string_view name;  // in result.json; it is also the key of its figure, and the metric of its problem
  TableSection section;
  RowKind kind;
  const char* label;  // a message id
  RowPresence presence = RowPresence::if_not_zero;
  const char* statistic = "";          // the argument of the label
  ClientRole only = ClientRole::none;  // for this role, it replaces the general row of its name
};

/// Returns null if the table has no such row. The addresses of the rows have the order of the table.
const MeasurementType* find_measurement_type(std::string_view name, ClientRole role);

/// Whether the values of several clients add up. Otherwise the highest one stands for all.
constexpr bool adds_up(RowKind kind) { return kind == RowKind::count || kind == RowKind::problem; }

/// The names in result.json. ClientRole::none has an empty one.
std::string_view name(TableSection section);
std::string_view name(ClientRole role);

}  // namespace kafkasim::sim
