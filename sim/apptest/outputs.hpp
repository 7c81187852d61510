// Splits what an application has written by topic, so that each topic is judged by itself.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "sim/apptest/baseline.hpp"

namespace kafkasim::sim::apptest {

/// One application in a run and in both runs without faults. Its figures of written records are those of `topic`.
struct Output {
  std::string topic;  // empty: all its topics
  ObservedApplication now, first, second;

  /// It has stored records without faults, and no two of one run are equal.
  bool has_distinct_records() const;
  /// It reads records, and the runs without faults differ in the number that it has stored.
  bool varies() const;
  /// The places of the words that differ for each record, and that are the same in both runs without faults.
  std::vector<std::size_t> id_places() const;
  /// The stored records of `of` without copies. Records with the same id are copies, whatever their timestamps are.
  std::int64_t distinct_records(const ObservedApplication& of) const;
};

/// All topics of the application with this index together.
Output whole_output(std::size_t application, const Observed& run, const Baseline& baseline);
/// One output for each topic that it writes without faults, or else the whole one. It omits Baseline::side_topics.
std::vector<Output> outputs_of(std::size_t application, const Observed& run, const Baseline& baseline);

}  // namespace kafkasim::sim::apptest
