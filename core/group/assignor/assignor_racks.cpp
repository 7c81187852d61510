#include "core/group/assignor/assignor_racks.hpp"

#include <algorithm>
#include <map>
#include <ranges>
#include <set>

namespace kafkasim::core {
namespace {

std::set<std::string> known_racks(const std::vector<std::string>& racks) {
  std::set<std::string> names{std::from_range, racks};
  names.erase("");
  return names;
}

}  // namespace

AssignorRacks::AssignorRacks(const std::vector<std::string>& members,
                             const std::vector<const std::vector<std::string>*>& partitions) {
  std::map<std::string, std::size_t> numbers;
  for (const std::string& rack : members)
    if (!rack.empty()) numbers.try_emplace(rack, numbers.size());
  if (numbers.empty()) return;

  std::set<std::string> replica_racks;
  for (const std::vector<std::string>* racks : partitions)
    if (racks != nullptr) replica_racks.merge(known_racks(*racks));
  const bool overlap =
      std::ranges::any_of(replica_racks, [&](const std::string& rack) { return numbers.contains(rack); });
  const bool same_everywhere = std::ranges::all_of(partitions, [&](const std::vector<std::string>* racks) {
    return racks != nullptr && known_racks(*racks) == replica_racks;
  });
  if (!overlap || same_everywhere) return;

  members_in_.resize(numbers.size());
  for (const std::string& rack : members) {
    member_racks_.push_back(rack.empty() ? kNone : numbers.at(rack));
    if (!rack.empty()) ++members_in_[numbers.at(rack)];
  }
  for (const std::vector<std::string>* racks : partitions) {
    std::vector<bool>& has_replica = partition_racks_.emplace_back(numbers.size(), false);
    if (racks == nullptr) continue;
    for (const std::string& rack : *racks)
      if (const auto known = numbers.find(rack); known != numbers.end()) has_replica[known->second] = true;
  }
}

bool AssignorRacks::misplaced(std::size_t member, std::size_t partition) const {
  return used() && member_racks_[member] != kNone && !partition_racks_[partition][member_racks_[member]];
}

bool AssignorRacks::near(std::size_t member, std::size_t partition) const {
  return used() && member_racks_[member] != kNone && partition_racks_[partition][member_racks_[member]];
}

std::size_t AssignorRacks::members_near(std::size_t partition) const {
  std::size_t count = 0;
  for (std::size_t rack = 0; rack < members_in_.size(); ++rack)
    if (partition_racks_[partition][rack]) count += members_in_[rack];
  return count;
}

}  // namespace kafkasim::core
