// Drives a GroupCoordinator through one script of consumer-group.jsonl, and describes its state as the cases do.
#pragma once

#include <cstdint>
#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "core/group/coordinator.hpp"
#include "tests/golden/group_script.hpp"
#include "tests/golden/partition_names.hpp"

namespace kafkasim::golden {

class ConsumerGroupScript {
 public:
  explicit ConsumerGroupScript(const Json& config);

  /// The log accepts and commits each write at once.
  void perform(const Json& step);
  /// Starts a new coordinator from a log that holds this group, which has the form of group().
  /// With "stale_metadata": true, the log does not have the current metadata of the topics.
  void set_group(const Json& group);

  /// The response to the last request.
  const Json& reply() const { return reply_; }
  /// The records of the last step, such as "-ConsumerGroupMemberMetadata:m1" for a tombstone.
  const Json& writes() const { return writes_; }
  /// Null if there is no group. The members of a consumer group are an object by id.
  Json group() const;
  Json timers() const;
  /// Whether a coordinator that loads the log has the same consumer group.
  bool log_has_same_group() const;

 private:
  void restart();
  void set_topics(const Json& topics);
  GroupRecords consumer_records(const Json& group);
  GroupMetadataRecord classic_record(const Json& group);
  void consumer_heartbeat(const Json& step, Turn& turn);
  void join(const Json& step, Turn& turn);
  void collect(Turn& turn);
  Json response_json(const Response& response) const;
  Json member_json(const core::ConsumerGroup& group, const MemberId& id) const;
  std::string case_id(const MemberId& id) const;

  BrokerConfig config_;
  CataloguePtr catalogue_;
  core::GroupCoordinator coordinator_;
  MetadataImage image_;
  PartitionNames names_;
  std::vector<RecordContentsPtr> log_;
  LeaderChoices choices_;
  Outbox out_;
  Instant now_{};
  Instant timer_ = kNever;
  Json reply_, writes_;
};

}  // namespace kafkasim::golden
