// The descriptions of classic groups and consumer groups.
#include "core/group/consumer/reconciliation.hpp"
#include "core/group/consumer_groups.hpp"
#include "core/group/coordinator.hpp"

namespace kafkasim::core {
namespace {

MemberDescription description_of(const ClassicGroup& group, const GroupMember& member) {
  return {.id = member.id,
          .client = member.current_client(),
          .listed_client = member.client,
          .instance_id = member.instance_id,
          .epoch = group.generation().value(),
          .topics = member.subscription,
          .assigned = member.assignment,
          .target = member.assignment,
          .pending_revocation = {},
          .session_timeout = member.session_timeout,
          .rebalance_timeout = member.rebalance_timeout};
}

MemberDescription description_of(const ConsumerGroup& group, const MemberId& id, const BrokerConfig& config,
                                 bool has_initial_session) {
  const ConsumerMember& member = group.members().at(id);
  const ConsumerMemberMetadata& metadata = *member.metadata;
  const bool has_group_timeout = !metadata.classic || has_initial_session;
  return {.id = id,
          .client = metadata.client,
          .listed_client = metadata.client,
          .instance_id = metadata.instance_id,
          .protocol = metadata.classic ? GroupType::classic : GroupType::consumer,
          .epoch = member.current().epoch,
          .state = member.current().state,
          .topics = group.topics_of(metadata),
          .assigned = without_epochs(member.current().assigned),
          .target = member.target(),
          .pending_revocation = without_epochs(member.current().pending_revocation),
          .session_timeout = has_group_timeout ? effective_config(config, group.id()).session_timeout
                                               : metadata.classic->session_timeout,
          .rebalance_timeout = metadata.rebalance_timeout,
          .has_group_timeout = has_group_timeout};
}

}  // namespace

std::optional<GroupSummary> GroupCoordinator::summary(GroupId id) const {
  if (const ConsumerGroup* known = consumer_group(id))
    return GroupSummary{GroupType::consumer,       known->state(), known->epoch(),
                        known->assignment_epoch(), known->size(),  known->classic_members()};
  const ClassicGroup* classic = group(id);
  if (classic == nullptr) return std::nullopt;
  const std::int32_t generation = classic->generation().value();
  const auto size = static_cast<std::int32_t>(classic->members().size());
  return GroupSummary{GroupType::classic, classic->state(), generation, generation, size, size};
}

std::optional<GroupDescription> GroupCoordinator::describe(GroupId id) const {
  const std::optional<GroupSummary> known = summary(id);
  if (!known) return std::nullopt;
  GroupDescription description{*known, {}, {}, {}};
  const auto add_members = [&](const auto& members) {
    for (const auto& entry : members) description.member_descriptions.push_back(describe(id, entry.first).value());
  };
  if (const ConsumerGroup* consumer = consumer_group(id)) {
    description.assignor = consumer->assignor(config_);
    description.assigned_at = consumer->assigned_at();
    add_members(consumer->members());
  } else if (const ClassicGroup* classic = group(id)) {
    description.assignor = classic->protocol();
    description.leader = classic->leader();
    add_members(classic->members());
  }
  return description;
}

std::optional<MemberDescription> GroupCoordinator::describe(GroupId id, const MemberId& member) const {
  const DeadlineKey session{id, DeadlineKey::Kind::session, member};
  std::optional<MemberDescription> description;
  if (const ConsumerGroup* consumer = consumer_group(id)) {
    if (consumer->member(member) != nullptr)
      description = description_of(*consumer, member, config_, consumer_->initial_sessions.contains(session));
  } else if (const ClassicGroup* classic = group(id)) {
    if (const GroupMember* known = classic->member(member)) description = description_of(*classic, *known);
  }
  if (description) description->session_deadline = deadlines_.of(session);
  return description;
}

const MemberId* GroupCoordinator::owner(GroupId id, TopicPartition partition) const {
  const ConsumerGroup* known = consumer_group(id);
  return known == nullptr ? nullptr : known->owner(partition);
}

}  // namespace kafkasim::core
