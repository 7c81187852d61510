// The words of a review's table. The terminal, the Markdown page, the picture and the JSON all take them from here.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/advice/review/review_table.hpp"

namespace kafkasim::sim {

/// The figures that the table of one design has after the harm to records.
inline constexpr Figure kReviewColumns[] = {Figure::outage, Figure::pause, Figure::peak_lag, Figure::recovery};

/// Such as "14 faults".
std::string counted_faults(std::size_t count);

/// The worst harm to records in the row's runs, such as "130 out of order" or "none". It names the client if the
/// design has several of its kind.
std::string harm_cell(const ReviewRow& row, std::optional<HarmKind> of_kind = std::nullopt);
/// The highest value of a figure, with its client as above. A wait below 1 s is a dash.
std::string figure_cell(const ReviewFault& fault, const ReviewRow& row, Figure figure);

/// The text of a cell whose row fails only a goal with conditions. The note of that cell has the goal's label.
inline constexpr const char* kFailsAGoal = "fails a goal";

/// A row in one cell: the worst harm to records, or else the recovery time.
struct DesignCell {
  enum class Kind : std::uint8_t { missing, wrong, late, recovered, not_tested, plain };
  Kind kind = Kind::plain;
  std::string text{}, note{};
  Duration recovery{};  // of `late` and `recovered`; 0 if the clients have not recovered
};
DesignCell design_cell(const DesignReview& review, std::size_t fault);

/// One row of the table, with the index of its fault in each design.
struct TableFault {
  static constexpr std::size_t kAbsent = SIZE_MAX;
  const ReviewFault* fault = nullptr;
  std::vector<std::size_t> indices{};
};
/// The finished rows that apply to any design.
std::vector<TableFault> table_faults(const Review& review);
DesignCell design_cell(const Review& review, const TableFault& row, std::size_t design);

/// Above a design's column, such as "loses records in 4". The first line is about its losses.
std::vector<DesignCell> column_verdicts(const DesignReview& review);

struct GoalSummary {
  RowVerdict verdict = RowVerdict::pending;
  std::string label, where;  // "in 4 faults", or the label of the only one
};
/// One for each goal. That of the scenario's expectations is `not_applicable` if there are none.
std::vector<GoalSummary> goal_summaries(const DesignReview& review);

/// Such as "Orders under 14 faults".
std::string review_title(const Review& review);
/// Such as "worst of 3 runs each, Kafka 4.3, scale 1:100".
std::string review_method(const Review& review);
/// A sentence that explains the marks of the estimates, or "" if no design has a scale model.
std::string estimate_legend(const Review& review);
/// Why a large design runs at full size, and why a design has a lower factor than the `wanted` one.
std::vector<std::string> scale_notes(const Review& review, std::optional<std::int64_t> wanted);
/// The design's heading, or else its variant's name if there are several designs, or else "".
std::string design_name(const Review& review, const DesignReview& design);
/// One sentence for each row or goal with this verdict, which is `not_tested` or `not_applicable`.
std::vector<std::string> omission_notes(const Review& review, RowVerdict verdict);
/// What decides the verdict of a row although the design leaves it open.
std::vector<std::string> assumption_notes(const Review& review);
/// What the review changes in the traffic.
std::vector<std::string> traffic_notes(const Review& review);
/// How to accept a harm that follows from the design alone.
std::vector<std::string> acceptance_notes(const Review& review);

/// As in the JSON and the CSV file.
std::string_view name(RowVerdict verdict);
std::string_view name(DesignCell::Kind kind);

}  // namespace kafkasim::sim
