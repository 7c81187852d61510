// The heartbeats and the reconciliation of a member of the consumer protocol (C-59 to C-68).
#include "core/client/consumer/consumer_membership.hpp"

#include <optional>
#include <string>
#include <vector>

#include "tests/core/client/consumer/fake_cluster.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::test::consumer_membership_test {
namespace {

using consumer::MembershipEvent;
using consumer::MembershipState;

struct ConsumerParts {
  ConsumerConfig settings;
  Catalogue names;
  std::string name = "billing/1";
  std::vector<TopicId> subscribed{kOrdersTopic};
  std::optional<std::vector<TopicId>> no_pattern;
  ClientMetadata cluster{ClientConfig{}, {NodeId{1}}};
  consumer::SubscriptionState owned;
  SteadyChoices choices;
  Outbox outbox;
  Turn clock{Instant{}, Instant{}, choices, outbox};
};

/// A member that has joined with epoch 2 and has acknowledged orders-0 and orders-1.
class Member final : private ConsumerParts, public consumer::MembershipHost {
 public:
  Member() : MembershipHost{settings, names, GroupId{0}, name, subscribed, no_pattern, cluster, owned, clock} {
    settings.enable_auto_commit = false;
    settings.max_poll_interval = 8s;
    membership.on_poll(*this);
    join_request = *heartbeat();
    owned.assign({orders(0), orders(1)});  // so the topic needs no metadata
    respond(2, Assignment{orders(0), orders(1)});
    membership.reconcile(true, *this);
    run_callback();
    heartbeat();
    respond(2);
  }

  std::optional<ConsumerGroupHeartbeatRequest> heartbeat(Duration delay = {}) {
    clock.now += delay;
    return membership.next_heartbeat(*this);
  }
  void respond(std::int32_t epoch, const std::optional<Assignment>& assignment = std::nullopt) {
    const ConsumerGroupHeartbeatResponse response{ErrorCode::NONE, {}, epoch, 5s, assignment};
    membership.on_heartbeat_response(membership.heartbeat().number, ErrorCode::NONE, &response, *this);
  }
  void fail(ErrorCode error) { membership.on_heartbeat_response(membership.heartbeat().number, error, nullptr, *this); }
  MembershipEvent run_callback() {
    const MembershipEvent event = membership.take_event();
    if (const auto change = membership.change_for(event, *this)) owned.assign(change->all);
    membership.on_callback_completed(event);
    return event;
  }

  bool coordinator_unknown() override { return false; }
  void look_for_coordinator() override {}
  void look_again_for_coordinator() override {}
  void give_up_coordinator() override {}
  void doubt_coordinator(ErrorCode /*error*/) override {}
  void ask_coordinator(Request /*request*/, Duration /*timeout*/) override {}
  void read_network() override {}
  void write_network() override {}
  bool commit_positions() override { return true; }

  consumer::ConsumerMembership membership{""};
  ConsumerGroupHeartbeatRequest join_request;
};

}  // namespace

TEST_CASE("a heartbeat carries only the changed fields, and all of them after a failure", "[consumer-protocol]") {
  Member member;
  CHECK(member.join_request.member_epoch == kJoinEpoch);
  CHECK(member.join_request.owned == Assignment{});
  CHECK_FALSE(member.heartbeat(4s));
  const ConsumerGroupHeartbeatRequest regular = *member.heartbeat(1s);
  CHECK(regular.member_epoch == 2);
  CHECK_FALSE((regular.rebalance_timeout || regular.topics || regular.owned));
  member.fail(ErrorCode::NETWORK_EXCEPTION);
  CHECK_FALSE(member.heartbeat());
  const ConsumerGroupHeartbeatRequest retry = *member.heartbeat(200ms);
  CHECK((retry.rebalance_timeout && retry.topics));
  CHECK(retry.owned == Assignment{orders(0), orders(1)});
}

TEST_CASE("a revocation starts only in poll(), and is acknowledged at once", "[consumer-protocol]") {
  Member member;
  member.heartbeat(5s);
  member.respond(2, Assignment{orders(0)});
  member.membership.reconcile(false, member);
  CHECK(member.membership.queued_events() == 0);
  member.membership.reconcile(true, member);
  CHECK(member.subscriptions.find(orders(1))->pending_revocation);
  CHECK(member.run_callback() == MembershipEvent::revoked);
  CHECK_FALSE(member.heartbeat());
  CHECK(member.run_callback() == MembershipEvent::assigned);
  CHECK(member.heartbeat()->owned == Assignment{orders(0)});
  CHECK(member.membership.state() == MembershipState::stable);
}

TEST_CASE("a fenced member rejoins with the same id after onPartitionsLost", "[consumer-protocol]") {
  Member member;
  member.heartbeat(5s);
  member.fail(ErrorCode::FENCED_MEMBER_EPOCH);
  CHECK_FALSE(member.membership.identity().generation.known());
  CHECK(member.membership.group_metadata().generation == Generation{2});
  CHECK_FALSE(member.heartbeat());
  CHECK(member.run_callback() == MembershipEvent::lost);
  CHECK(member.heartbeat() == member.join_request);
}

TEST_CASE("a member that exceeded max.poll.interval.ms rejoins only after a poll", "[consumer-protocol]") {
  Member member;
  CHECK(member.heartbeat(10s)->member_epoch == kLeaveEpoch);
  CHECK(member.run_callback() == MembershipEvent::lost);
  CHECK_FALSE(member.heartbeat(10s));
  member.membership.on_poll(member);
  CHECK(member.heartbeat() == member.join_request);
}

}  // namespace kafkasim::core::test::consumer_membership_test
