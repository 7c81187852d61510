// A problem: one kind of harm to one client. The summary, `why` and the report all use the ranked list of them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/common/text/message.hpp"
#include "sim/record/result/finding.hpp"

namespace kafkasim::sim {

/// Records with the same history, or one episode of a wait.
struct ProblemPart {
  std::int64_t amount = 0;
  std::vector<std::size_t> findings;  // in Result::findings, the largest first; it may be empty; see findings_of()
  std::vector<Message> reasons{};     // the history of the records, or the states of the wait in the order of time
  Span span{};
  Message statement{};  // of a short part of a wait
};

struct Problem {
  /// The figure that gives `total`. It is `none` for a problem that no figure measures, such as an exception.
  Figure figure = Figure::none;
  SymptomKind kind = SymptomKind::lost;
  std::string client;      // with all its instances
  std::int64_t total = 0;  // records, or nanoseconds if is_time(kind)
  /// Whether the parts and `unexplained` add up to `total`. Otherwise `total` is a maximum, and so is the first part.
  bool is_sum = true;
  std::vector<ProblemPart> parts{};  // the largest first
  std::int64_t unexplained = 0;
  /// What the summary tells, with short_causes() as the reasons. A sum merges the parts with the same sentences. A wait
  /// has its longest episode for each fault.
  std::vector<ProblemPart> short_parts{};
  Message statement{};
  std::vector<Message> remarks{};  // sentences on all parts together
  bool of_start_up = false;  // only the start-up of a group has caused it
  bool is_consequence = false;  // it is a wait that an outage, a pause or a worse wait explains
  /// Larger is worse, also between runs. It weighs the size as well as the kind.
  std::int64_t rank = 0;
};

inline bool is_wait(const Problem& problem) { return is_time(problem.kind) || problem.kind == SymptomKind::lag; }

/// Whether the problem is worth an entry only if there is no other: a short median latency, or a pending cleanup.
bool is_slight(const Problem& problem);

/// Whether most of the episode lies within the longest one.
bool is_concurrent(const Problem& problem, const ProblemPart& episode);

/// The findings to which the parts of the problem refer.
const std::vector<Finding>& findings_of(const Result& result, const Problem& problem);

/// The sentences below a short part of a wait: its causes, or else a pointer to `why --all`.
std::vector<Message> episode_causes(const Problem& problem, const ProblemPart& episode);

/// The lines below the problem's statement, each of one or more sentences.
/// With `counts_each_part`, a history has its count even if it is that of all records.
std::vector<std::string> problem_details(const Problem& problem, bool counts_each_part = false);

}  // namespace kafkasim::sim
