// Gives figures the values of their metrics.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "sim/record/result/fields.hpp"
#include "sim/run/metrics/metric_table.hpp"

namespace kafkasim::sim {

/// Reads the figures of one table, for any number of subjects.
class FieldReader {
 public:
  /// `subjects` has the beginnings of the signatures that fit the table, the best first. See Name::signature.
  FieldReader(std::span<const FieldRow> rows, std::initializer_list<std::string_view> subjects);

  /// A figure stays unknown if its metric is `none`, or does not exist for this kind of subject.
  void read(const View& view, const Verdict& verdict, Subject subject,
            std::span<std::optional<std::int64_t>> values) const;

 private:
  std::span<const FieldRow> rows_;
  std::vector<const Name*> metrics_;  // by row
};

}  // namespace kafkasim::sim
