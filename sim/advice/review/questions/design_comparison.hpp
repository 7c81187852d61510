// The differences between the reviews of two designs, for `review OLD NEW`.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/advice/review/review_table.hpp"

namespace kafkasim::sim {

struct ChangedSetting {
  std::string key;                           // the shortest form of its path, as for --set
  std::optional<std::string> before, after;  // as YAML; none if the file lacks the key, and its default is unknown
};

/// One way in which a row differs.
struct RowDifference {
  enum class Direction : std::uint8_t { worse, better, other };
  enum class Subject : std::uint8_t {
    harm,    // the worst harm of the kind `harm`
    figure,  // the highest value of `figure`
    goal,    // the verdict on the goal with the name `goal`, which has conditions
    alert,   // whether an alert fires when one is needed
    test,    // whether the row applies and is tested
  };
  Direction direction = Direction::other;
  Subject subject = Subject::test;
  HarmKind harm = HarmKind::missing;
  Figure figure = Figure::none;
  std::string goal{};
};

struct ComparedRow {
  std::optional<std::size_t> before, after;  // the index of the row in each design, if that design has it
  std::vector<RowDifference> differences{};
};

struct DesignComparison {
  std::vector<ChangedSetting> settings;
  std::vector<ComparedRow> rows;  // those that apply to either design, and are finished in both
  std::size_t unfinished_rows = 0;
};

/// A figure differs if its values with the seeds of one design all lie clearly above those of the other. A row whose
/// verdict on a goal has changed always differs.
DesignComparison compare_designs(const DesignReview& before, const DesignReview& after);

/// Whether a run of the row fails the goal with this name.
bool fails_goal_named(const DesignReview& review, std::size_t row, const std::string& goal);

}  // namespace kafkasim::sim
