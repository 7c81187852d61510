// A GroupBench with members of the consumer protocol, which remember their epoch and their partitions.
#pragma once

#include <map>
#include <string>

#include "core/group/consumer_groups.hpp"
#include "tests/core/group/group_bench.hpp"

namespace kafkasim::core {

class ConsumerGroupBench : public GroupBench {
 public:
  explicit ConsumerGroupBench(const BrokerConfig& config = {}) : GroupBench{config}, config_{one_partition(config)} {
    set_partitions(4);
  }

  void set_partitions(std::int32_t count) {
    image_.topics[kOrders] = {};
    for (std::int32_t number = 0; number < count; ++number) image_.partitions[{kOrders, number}] = {};
    ++image_.end;
  }
  /// Returns the ticket of the response.
  std::uint32_t send(const ConsumerGroupHeartbeatRequest& request) {
    const std::uint32_t ticket = next_heartbeat_++;
    turn([&](GroupCoordinator& it, Turn& t) { it.on_consumer_heartbeat({ticket, 0}, request, image_, t); });
    return ticket;
  }
  static ConsumerGroupHeartbeatRequest join_request(const std::string& member, const std::string& instance = "") {
    return {.group = kGroup,
            .member_id = member,
            .client_id = member,
            .instance_id = instance,
            .rebalance_timeout = 20s,
            .topics = std::vector{kOrders},
            .owned = Assignment{}};
  }
  /// Sends the request, and lets the member take the epoch and the partitions of the response.
  ErrorCode exchange(const ConsumerGroupHeartbeatRequest& request) {
    const ConsumerGroupHeartbeatResponse& response = *reply<ConsumerGroupHeartbeatResponse>(send(request));
    if (response.error != ErrorCode::NONE) return response.error;
    ConsumerGroupHeartbeatRequest& next = members_[request.member_id];
    next = {.group = kGroup,
            .member_id = request.member_id,
            .member_epoch = response.member_epoch,
            .client_id = request.client_id,
            .instance_id = request.instance_id,
            .owned = response.assignment ? response.assignment : next.owned};
    return ErrorCode::NONE;
  }
  ErrorCode add(const std::string& member, const std::string& instance = "") {
    return exchange(join_request(member, instance));
  }
  ErrorCode beat(const std::string& member) { return beat(member, epoch(member)); }
  ErrorCode beat(const std::string& member, std::int32_t member_epoch) {
    ConsumerGroupHeartbeatRequest request = members_.at(member);
    request.member_epoch = member_epoch;
    return exchange(request);
  }
  std::string commit_error(const MemberId& member, std::int32_t member_epoch) {
    return error<OffsetCommitResponse>(commit(member, member_epoch, 7));
  }
  /// Replaces the coordinator with one that has loaded the log.
  void fail_over() {
    coordinator_ = GroupCoordinator{catalogue(), config_};
    turn([&](GroupCoordinator& it, Turn& t) {
      it.on_elected(0, LeaderEpoch{2}, t);
      it.load(0, LeaderEpoch{2}, log_, t);
      it.on_metadata(image_);
    });
  }

  std::int32_t epoch(const std::string& member) const { return members_.at(member).member_epoch; }
  std::size_t owned(const std::string& member) const { return members_.at(member).owned.value().size(); }
  GroupSummary summary() const { return coordinator_.summary(kGroup).value(); }

 private:
  BrokerConfig config_;
  MetadataImage image_;
  std::map<MemberId, ConsumerGroupHeartbeatRequest> members_;  // the next heartbeat of each
  std::uint32_t next_heartbeat_ = 1'000'000;                   // above the tickets of GroupBench
};

}  // namespace kafkasim::core
