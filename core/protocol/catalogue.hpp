// The names of topics, groups and transactional ids, shared by all processes. Only real clients add names during a run.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "core/base/ids.hpp"

namespace kafkasim {

/// An application can take a new group id at each start. For a coordinator, each of these ids is another group. They
/// share the name of the first id, and so its coordinator, its ACLs and its settings.
inline constexpr std::int32_t kRenewedGroup = 1 << 30, kRenewableGroups = 1 << 14;
constexpr GroupId renewed_id(GroupId first, std::uint16_t renewals) {
  return renewals == 0 ? first : GroupId{kRenewedGroup + renewals * kRenewableGroups + first.value()};
}
constexpr GroupId first_id(GroupId id) {
  return id.value() < kRenewedGroup ? id : GroupId{id.value() % kRenewableGroups};
}

/// Topic and group names by id. Ids are indices; internal topics are ordinary entries.
struct Catalogue {
  std::vector<std::string> topics;
  std::vector<std::string> groups;
  /// `__consumer_offsets`; unknown id when no scenario part needs it.
  TopicId offsets_topic;
  std::vector<std::string> transactional_ids{};
  /// `__transaction_state`; unknown id when no scenario part needs it.
  TopicId transactions_topic{};
  /// `__share_group_state`; unknown id unless the scenario has a share group. Only then do brokers serve share groups.
  TopicId share_state_topic{};
  /// The topics that a broker may create automatically, ascending. Each other topic waits for a CreateTopics request.
  std::vector<TopicId> automatic_topics{};

  bool is_internal(TopicId id) const {
    return id == offsets_topic || id == transactions_topic || id == share_state_topic;
  }
  const std::string& topic(TopicId id) const { return topics.at(static_cast<std::size_t>(id.value())); }
  const std::string& group(GroupId id) const { return groups.at(static_cast<std::size_t>(first_id(id).value())); }
  const std::string& transactional_id(TransactionalId id) const {
    return transactional_ids.at(static_cast<std::size_t>(id.value()));
  }
  /// "orders-0", as Kafka prints partitions.
  std::string name(TopicPartition tp) const { return topic(tp.topic) + "-" + std::to_string(tp.partition); }

  friend bool operator==(const Catalogue&, const Catalogue&) = default;
};

/// Shared: copies of a Simulation point at the same catalogue. Names are no state: whoever holds them
/// is compared without.
struct CataloguePtr : std::shared_ptr<const Catalogue> {
  using shared_ptr::shared_ptr;
  CataloguePtr(std::shared_ptr<const Catalogue> names) : shared_ptr{std::move(names)} {}
  friend bool operator==(const CataloguePtr&, const CataloguePtr&) { return true; }
};

}  // namespace kafkasim
