// Turns the values that a row has in all runs into the cells of the table's columns.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <vector>

#include "sim/record/result/table/measurements.hpp"

namespace kafkasim::sim {

struct TableCell {
  Value value{};
  std::string own_text{};  // if it is empty, the value is printed in the usual format
  bool is_estimate = false;
};

/// "-" stands for a value that was not measured.
std::string text_of_cell(const TableCell& cell);
/// A number without its unit and without commas, or a word. It is empty for a value that was not measured.
std::string plain_text_of_cell(const TableCell& cell);
/// The unit of such a number, as in the files of a sweep.
const char* plain_unit(Dimension dimension);
TableCell shown_cell(const ShownValue& shown);

struct ReducedCells {
  std::vector<TableCell> cells{};    // for each variant one, or with several seeds the minimum, median and maximum
  std::vector<std::string> notes{};  // such as "in 3 of 20 seeds"
};

/// Each variant is a column, in which several seeds give a range. The seeds of a single variant have three columns.
class VariantColumns {
 public:
  /// `runs` has `seeds` results for each variant in turn, and must outlive this object.
  VariantColumns(std::span<const Result> runs, std::size_t seeds);

  std::size_t variants() const { return runs_.size() / seeds_; }
  std::string variant_name(std::size_t variant) const;
  /// A single run needs no heading.
  std::vector<std::string> headings() const;
  /// A heading for each of the reduced cells.
  std::vector<std::string> data_headings() const;
  /// `cells` has a value for each run.
  ReducedCells reduce(RowKind kind, const std::vector<TableCell>& cells) const;
  /// The text of each column.
  std::vector<std::string> texts(const ReducedCells& reduced) const;

 private:
  void reduce_seeds(RowKind kind, std::span<const TableCell> cells, std::size_t variant, ReducedCells& reduced) const;

  std::span<const Result> runs_;
  std::size_t seeds_;
};

}  // namespace kafkasim::sim
