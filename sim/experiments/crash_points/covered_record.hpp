// Finds a moment at which an automatic commit has stored the offset of a record that is not processed yet. The commit's
// timer and the records have no fixed phase in a real system, so this moment comes sooner or later. A run may miss it
// for a long time, and one record then takes just long enough to meet the next commit.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "core/base/time.hpp"
#include "sim/run/net/topology.hpp"
#include "sim/scenario/model/scenario.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

/// A record that takes longer than the others.
struct HeldRecord {
  Instant begin{};
  Duration process{};

  /// The entry of a timeline that gives the member's next record this time.
  Node entry(const std::string& member) const;
};

struct CoveredRecord {
  Instant crash{};  // directly after the commit
  std::optional<HeldRecord> held{};
};

/// Returns the scenario with the record's entry.
using WithHeldRecord = std::function<std::shared_ptr<const Scenario>(const HeldRecord&)>;

/// Whether a commit of this member can leave while it has unfinished records, without a call of the application.
bool commits_in_background(const MemberSpec& member);

/// Looks at the member's first commits from `from` on. Returns nothing if none of them can cover such a record.
std::optional<CoveredRecord> find_covered_record(const std::shared_ptr<const Scenario>& scenario, HostIndex member,
                                                 Instant from, const WithHeldRecord& with_held);

}  // namespace kafkasim::sim
