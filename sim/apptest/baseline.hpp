// What the two runs without faults show about the applications.
#pragma once

#include <set>
#include <string>

#include "sim/apptest/observed.hpp"
#include "sim/serve/server/feed_pace.hpp"

namespace kafkasim::sim::apptest {

inline constexpr const char* kBaseline = "baseline";

/// A feed is steady in the first run, and sends all its records at once in the second.
struct Baseline {
  Observed first, second;
  Duration took{};            // the longer one
  std::string early_group{};  // see group_that_commits_early()
  std::set<std::string> side_topics{};  // the worker also writes them without input, such as a log of its starts

  /// The worker writes records and reads none, and the command drives it without Kafka, for example over HTTP.
  bool has_writer() const;
  /// The index of the application whose records `--records` states: such a worker, or else the first one.
  std::size_t subject() const { return has_writer() ? index_of_worker() : 0; }
  /// It is 0 if there is no worker.
  std::size_t index_of_worker() const;
  /// The records that the worker has left in its own partitions: unread, or without a witness line and a commit.
  static std::int64_t records_left(const Observed& run);
  /// It has left more than a tenth of the feed in both runs, so it also stalls without a fault.
  bool stalls() const;
  wire::UsualCommits commits() const;
  /// The worker of this run has no unread records, and has committed as much as it does without faults.
  bool is_finished(const Observed& run) const;
  bool has_finished_input() const { return is_finished(first) && is_finished(second); }
  /// The worker writes few records to some topic, or a varying number. Only a run without input can show why.
  bool may_have_side_topics() const;
  /// `idle` is a run without input that is at least as long as the other two.
  void find_side_topics(const Observed& idle);
  /// A backward commit of the group has shown that the commit before it was ahead of the processing.
  bool commits_ahead(const std::string& group) const;
  bool has_witness_lines() const;
  /// The witness file had lines for this group. A group with a new name in each run counts if it is the only one.
  bool has_witness(const std::string& group) const;
};

}  // namespace kafkasim::sim::apptest
