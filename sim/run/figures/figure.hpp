// A figure is a number that describes a run, such as its lost records. figure_rows.inc has one row for each figure, and
// every command takes the name, the label and the meaning of a figure from there.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "sim/common/text/message.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/run/figures/dimension.hpp"

namespace kafkasim::sim {

enum class Figure : std::uint8_t {
#define KAFKASIM_FIGURE(name, ...) name,
#include "sim/run/figures/figure_rows.inc"
#undef KAFKASIM_FIGURE
  none
};
inline constexpr std::size_t kFigureCount = static_cast<std::size_t>(Figure::none);

/// Whether the figure counts the records that are missing in a group for one reason. These add up to `missing_records`.
constexpr bool is_missing_reason(Figure figure) {
  return figure > Figure::missing_records && figure <= Figure::missing_dead_lettered;
}

/// `why` tries the kinds in this order, and prefers the earlier of two. symptom_kind.cpp has a row for each kind.
enum class SymptomKind : std::uint8_t {
  lost,        // acknowledged, and in no log
  failed,      // never stored: rejected, expired, or never passed to send()
  removed,     // by retention or compaction
  passed,      // written before a group started at the end, or deleted before it started
  skipped,     // a group never receives the record, or never processes it
  reordered,   // stored, delivered or processed after a later one
  uncertain,   // reported as failed, and stored
  duplicated,  // stored or delivered more than once
  outage,      // the longest time without an acknowledgement or a delivery
  pause,       // the longest time that a partition had no consumer
  lag,         // consumer lag when the traffic ended
  latency,     // the 99th percentile
  // amount() measures `aborted`. Only findings have an amount of the other three.
  aborted,       // delivered records of aborted transactions
  errors,        // calls that threw, and requests that were rejected
  blocked,       // the time that a call blocked
  retained,      // records that retention or compaction has not removed yet
  split,         // keys of a producer that another producer's partitioner puts into another partition
  controller,    // the longest time without a working controller. Its findings are Result::controller_outages.
  reassignment,  // the time that a reassignment was in progress
  diverged,      // offsets at which the replicas of a producer's partition have different records
};
inline constexpr std::size_t kSymptomKinds = 20;

enum class TableSection : std::uint8_t { scenario, durability, order, pauses, lag, latency, other, expectations };

enum class RowKind : std::uint8_t {
  count,
  problem,  // a count that should be 0
  peak,
  share,  // a percentage
  time,
  part,   // of the time above it
  shown,  // the scenario asks for it
  note,   // a sentence below the table
};

/// When the standard table has the row. The summary of `run` prints a part of that table: see summary_rows.hpp.
enum class RowPresence : std::uint8_t {
  fixed,
  if_not_zero,
  if_notable,  // as `detail`, unless measurements_of() finds that the other rows would mislead without it
  detail,      // with --metrics all, if it is not 0
};

enum class ClientRole : std::uint8_t {
  none,  // the figure belongs to the whole run
  producer,
  group_producers,  // they run in the members of a group, for example to write to a retry topic
  application,
  group,
  share_group,
  real_group,
  queue_consumer,
  pipeline,
  queue,
  sender,  // a producer that uses queues or calls services
};

/// A set of roles.
using ClientRoles = std::uint32_t;
constexpr ClientRoles role_bit(ClientRole role) { return ClientRoles{1} << static_cast<unsigned>(role); }

/// The classes of harm, the most serious first. A lower value is better, unless the class is `none`.
enum class Harm : std::uint8_t {
  records_missing,
  wrong_data,
  repeated_work,
  wait,
  risk,  // it has done no harm in this run
  none,
};

/// How the list of problems treats a harm.
enum class Listing : std::uint8_t {
  own,       // it is a problem
  expected,  // it is a problem that Kafka's guarantees allow, so it ranks below a long wait
  none,      // another figure or a finding reports the same records or the same wait
};

/// A metric with the word that follows its subject, as in blocked(P, max).
struct FigureMetric {
  std::string_view name{};
  std::string_view word{};
};

/// A figure that people expect another one to cover.
struct SimilarFigure {
  Figure figure = Figure::none;
  std::string_view difference{};  // a message id
};

struct FigureRow {
  Figure figure;
  std::string_view enumerator;
  TableSection section;
  RowKind kind;
  ClientRoles roles;  // the kinds of client that have it
  std::string_view label;
  std::string_view definition;
  RowPresence presence = RowPresence::if_not_zero;
  /// Its metric, and its name in `why`, `explain` and the JSON. It is unique among the figures of one role.
  std::string_view name = enumerator;
  FigureMetric source{};  // the metric that measures it
  Harm harm = Harm::none;
  std::optional<SymptomKind> why{};  // what `why` explains for it
  Listing problem = Listing::own;
  std::string_view related{};  // other metrics that measure the same harm, separated by spaces
  SimilarFigure similar[3]{};
  /// False if a client has several rows of it, if it is no number, or if only the explanation of a run counts it.
  bool is_metric = true;
  /// Follows the count in a cell of `review`, as in "20 lost". `review` judges only the harms to records that have one.
  std::string_view word{};
  /// It covers the records of a healthy cluster too, so a run with `--focus` has an estimate of it.
  bool is_estimated = false;

  constexpr bool has_role(ClientRole role) const { return (roles & role_bit(role)) != 0; }
  constexpr bool is_time() const { return kind == RowKind::time || kind == RowKind::part; }
  constexpr bool is_problem() const { return harm != Harm::none && problem != Listing::none; }
  constexpr Dimension dimension() const {
    return is_time() ? Dimension::duration : kind == RowKind::share ? Dimension::share : Dimension::count;
  }
};

/// The amount of Figure::recovery if the traffic ended first. It is higher than any time.
inline constexpr std::int64_t kNotRecovered = kNotRecoveredTime.count();

/// It stands before an estimate in each text.
inline constexpr const char* kEstimateMark = "~";

/// The value of a figure for one client, with all its instances.
struct FigureValue {
  Figure figure = Figure::none;
  ClientRole role = ClientRole::none;
  std::string client{};
  std::int64_t amount = 0;        // a count, nanoseconds, or a whole percentage
  bool in_summary = true;         // otherwise it is a detail, or it only repeats another figure
  std::size_t client_number = 0;  // it rises in the order of the scenario
  bool is_estimate = false;       // of a focused run, or of a scale model
  std::int64_t scale = 1;         // a scale model has counted `amount / scale` records
};

std::span<const FigureRow> figure_rows();
/// `figure` is not Figure::none.
const FigureRow& row_of(Figure figure);
/// The name of a figure. That of Figure::none is empty.
std::string_view id_of(Figure figure);

/// The following functions return null if there is no such figure.
const FigureRow* figure_with_id(std::string_view id, ClientRole role);
/// Accepts a name or a label, in any case. Clients can follow in parentheses.
const FigureRow* find_figure(std::string_view text);
/// The figure whose harm a metric measures, such as the write outage for `gap`. `role` selects among several.
const FigureRow* figure_of_metric(std::string_view metric, ClientRole role = ClientRole::none);

/// The expression that gives the figure in `expect` and `show`, such as "outage(checkout)".
std::string figure_call(Figure figure, std::string_view client);
/// That expression with a placeholder, such as "outage(PRODUCER)".
std::string figure_usage(const FigureRow& row);

/// An amount as the summary prints it, such as "3,993" or "9.8 s".
std::string amount_text(Figure figure, std::int64_t amount);
/// Such as "producer checkout". It is empty for a figure of the whole run.
Message client_message(ClientRole role, const std::string& client);
/// Such as "write outage, longest (producer checkout): 9.8 s".
Message figure_message(const FigureValue& value);

/// Whether the values of several clients add up. Otherwise the highest one stands for all.
constexpr bool adds_up(RowKind kind) { return kind == RowKind::count || kind == RowKind::problem; }

/// The names in result.json. Those of ClientRole::none and Harm::none are empty.
std::string_view name(TableSection section);
std::string_view name(ClientRole role);
std::string_view name(Harm harm);

}  // namespace kafkasim::sim
