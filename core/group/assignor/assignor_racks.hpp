// The racks of members and partitions, for rack-aware assignment (KIP-881).
#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace kafkasim::core {

/// Racks are used if some member is in a rack that has a replica, and not every partition has replicas in all racks.
/// Otherwise misplaced() and near() are always false.
class AssignorRacks {
 public:
  AssignorRacks() = default;
  /// `members` has each member's rack, or "". `partitions` has the racks of each partition's replicas, or null if
  /// unknown. The other functions take indexes into these two vectors.
  AssignorRacks(const std::vector<std::string>& members,
                const std::vector<const std::vector<std::string>*>& partitions);

  bool used() const { return !member_racks_.empty(); }
  /// Whether the member is in a rack without a replica of the partition. A member without a rack is neither misplaced
  /// nor near.
  bool misplaced(std::size_t member, std::size_t partition) const;
  /// Whether the member is in a rack with a replica of the partition.
  bool near(std::size_t member, std::size_t partition) const;
  /// The number of members for which near() is true.
  std::size_t members_near(std::size_t partition) const;

 private:
  static constexpr std::size_t kNone = static_cast<std::size_t>(-1);
  std::vector<std::size_t> member_racks_;           // by member; empty if racks are not used
  std::vector<std::vector<bool>> partition_racks_;  // by partition and rack
  std::vector<std::size_t> members_in_;             // the number of members in each rack
};

}  // namespace kafkasim::core
