// The faults of a review: the standard ones of scenarios/standard-faults.yml, and the user's own faults under the
// scenario's key `review.faults`. Each fault is one row of the review's table.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/time.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

/// The names of the row without a fault, and of the row with the scenario's own timeline.
inline constexpr std::string_view kNoFault = "none", kOwnTimeline = "timeline";

struct ReviewFault {
  enum class Kind : std::uint8_t {
    none,          // the row without a fault
    standard,      // a fault of standard-faults.yml, or the row `burst`
    own,           // a fault of `review.faults`
    own_timeline,  // the scenario's run as the user wrote it
  };

  /// The kind of target. The review times a fault so that a record is at the target when the fault occurs.
  enum class Subject : std::uint8_t {
    leader,    // the leader of one partition
    rack,      // the rack of such a leader
    member,    // one member of each group
    producer,  // one instance of each producer
  };

  /// A requirement that the design must meet for the fault to apply.
  enum class Need : std::uint8_t {
    brokers,   // the cluster has two or more brokers
    quorum,    // the cluster has two or more controllers, or ZooKeeper
    racks,     // the brokers have racks
    replicas,  // the target partition has two or more replicas
    process,   // the target member has a processing time
    acks,      // the target producer waits for acknowledgements
    rate,      // the target producer has a fixed rate
  };

  Kind kind = Kind::standard;

  // The texts of the row:
  std::string name;         // for `--fault`, such as "broker-crash"
  std::string label;        // "A broker crashes for 30 s"
  std::string section;      // the heading of its rows in the picture, such as "Broker"
  std::string short_label;  // the label under that heading, such as "crashes for 30 s"

  // The target and the time:
  Subject meets = Subject::leader;  // the kind of target
  std::vector<Need> needs{};
  Duration after{};  // the target must have its record this long after the begin of the fault
  /// If it is set, the groups that write to a topic are paused from shortly before the begin until this long after the
  /// begin. Those groups then have records to write, even if the fault blocks their input.
  std::optional<Duration> backlog{};

  // The runs and their verdict:
  /// A list of timeline entries. In a standard fault, `at` counts from the begin of the fault, and placeholders such as
  /// "$leader" stand for the target.
  Node timeline{};
  bool crashes_at_each_work_step = false;  // further runs crash the member at each step of its work on a record
  bool may_miss_topics = false;  // the target is one broker or one zone, so a run may leave a topic unaffected
  bool is_double = false;        // the row has two faults at once, so only its harm to records is judged

  // From `review.faults`:
  bool is_removed = false;  // the user gave this standard fault the value `null`
  Place place{};            // of an own fault in the scenario file

  bool has_need(Need need) const { return std::ranges::contains(needs, need); }

  /// Whether it is a standard fault that restarts its targets one at a time.
  bool has_steps() const {
    return kind == Kind::standard && !timeline.items.empty() && timeline.items.front().find("one_by_one") != nullptr;
  }
};

/// The content of scenarios/standard-faults.yml.
const char* standard_faults_text();

/// The rows of a review, beginning with the one without a fault.
/// - `own_faults` is the value of `review.faults`, or null. Its errors are added to `diagnostics`.
/// - `bursts` is a list of timeline entries that replay the short peaks of the producers' rates, which the steady
///   traffic of a review leaves out. If the list has entries, they form the standard fault `burst`.
/// - With `has_own_timeline`, the last row is the scenario's own run.
std::vector<ReviewFault> review_faults(const Node* own_faults, const Node& bursts, bool has_own_timeline,
                                       Diagnostics& diagnostics);

/// Converts the label of an own fault to its name: "The database stalls!" becomes "the-database-stalls". A text that is
/// already a name stays unchanged, so a caller may pass either.
std::string name_of_label(std::string_view label);

}  // namespace kafkasim::sim
