// The faults of a review: the standard ones of scenarios/standard-faults.yml, and those of the key `review.faults`.
#pragma once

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

/// The first comment of standard-faults.yml describes the members.
struct ReviewFault {
  enum class Kind : std::uint8_t { none, standard, own, own_timeline };
  enum class Subject : std::uint8_t { leader, rack, member, producer };

  Kind kind = Kind::standard;
  std::string name, label, section, short_label;
  Subject meets = Subject::leader;
  Duration after{};
  std::optional<Duration> backlog{};
  bool tries_each_step = false;
  bool can_spare_topics = false;  // its target is one broker or one zone, so a run can leave a topic out
  std::vector<std::string> needs{};
  bool is_double = false;
  bool is_removed = false;  // by `null` under `review.faults`
  Node timeline{};
  Place place{};  // of an own fault

  /// Whether it is a standard fault that restarts its targets one at a time.
  bool has_steps() const {
    return kind == Kind::standard && !timeline.items.empty() && timeline.items.front().find("one_by_one") != nullptr;
  }
};

/// The content of scenarios/standard-faults.yml.
const char* standard_faults_text();

/// The rows of a review, beginning with the one without a fault. `own` is the value of `review.faults`, or null. The
/// entries of `bursts` are one more standard fault, if there are any.
std::vector<ReviewFault> review_faults(const Node* own, const Node& bursts, bool has_own_timeline,
                                       Diagnostics& diagnostics);

/// The name of an own fault, such as "the-database-stalls". Each name is its own name.
std::string name_of_label(std::string_view label);

}  // namespace kafkasim::sim
