// A share group at its group coordinator: members, epochs and assignments (R5.60, R5.61).
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/id_map.hpp"
#include "core/protocol/metadata_records.hpp"
#include "core/protocol/share_messages.hpp"
#include "core/share/share_settings.hpp"

namespace kafkasim::core {

/// An operation only returns records. The caller appends them to the log, and replays them if that succeeds.
class ShareGroup {
 public:
  explicit ShareGroup(GroupId id) : record_{id} {}

  struct Change {
    ShareGroupHeartbeatResponse response{};
    ShareRecords records{};
    std::vector<ShareGroupChanged> notes{};
  };
  /// `wall` is the coordinator's clock.
  Change heartbeat(const ShareGroupHeartbeatRequest& request, const ShareGroupSettings& settings,
                   const MetadataImage& image, Instant wall) const;
  /// Removes a member, which must exist. The other members get its partitions at their next heartbeats.
  Change remove(const std::string& member_id, ShareGroupChanged::Reason reason, const MetadataImage& image) const;
  /// The share coordinator has initialized the first `partitions` partitions of the topic.
  Change initialize(TopicId topic, std::int32_t partitions) const;

  void replay(const ShareGroupRecord& record) { record_ = record; }
  void replay(const ShareMemberRecord& record);

  const ShareGroupRecord& record() const { return record_; }
  /// By member id.
  const std::map<std::string, ShareMember>& members() const { return members_; }

  friend bool operator==(const ShareGroup&, const ShareGroup&) = default;
  FIELDS(record_, members_)
  NOT_STATE(subscribers_)  // follows from members_

 private:
  ErrorCode check(const ShareGroupHeartbeatRequest& request, const ShareGroupSettings& settings) const;
  /// The partition counts of the subscribed topics if one member changes its subscription from `before` to `after`.
  IdMap<TopicId, std::int32_t> subscribed(const std::vector<TopicId>& before, const std::vector<TopicId>& after,
                                          const MetadataImage& image) const;
  /// Sets the target of `member`, and adds records for the other members whose targets change.
  void assign(const std::string& member_id, ShareMember& member, ShareRecords& records) const;

  ShareGroupRecord record_;
  std::map<std::string, ShareMember> members_;
  IdMap<TopicId, std::int32_t> subscribers_;  // the number of members for each subscribed topic
};

}  // namespace kafkasim::core
