// A KafkaConsumer: poll loop, fetching, positions, commits, and its membership in a group of either protocol.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/boxed.hpp"
#include "core/base/fields.hpp"
#include "core/base/special_members.hpp"
#include "core/client/client_metadata.hpp"
#include "core/client/consumer/application_call.hpp"
#include "core/client/consumer/fetcher.hpp"
#include "core/client/consumer/join_step.hpp"
#include "core/client/consumer/listener.hpp"
#include "core/client/consumer/membership.hpp"
#include "core/client/consumer/membership_status.hpp"
#include "core/client/consumer/subscription_state.hpp"
#include "core/client/consumer/transport.hpp"
#include "core/protocol/catalogue.hpp"
#include "core/protocol/config.hpp"
#include "core/protocol/effects.hpp"

namespace kafkasim::core {

/// One process: an application thread that calls poll and commit, and Kafka's heartbeat thread. The world is the
/// application: it makes one call at a time and waits for the effect that ends it.
/// With group.protocol=consumer, a NetworkThread replaces the heartbeat thread and the classic membership. The calls,
/// effects and notes are the same.
/// With `client: librdkafka`, the class Librdkafka replaces all these threads, in both protocols.
class Consumer {
 public:
  class NetworkThread;  // consumer/network_thread.hpp
  class Librdkafka;     // consumer/librdkafka/librdkafka.hpp

  SPECIAL_MEMBERS(Consumer);

  /// subscribe(): `group` must be known. `client_id` is "billing/1". `by_pattern`: to those of the topics that are
  /// there, now and later. Only the consumer protocol uses `pattern`, the regular expression itself.
  Consumer(NodeId self, std::string client_id, GroupId group, ConsumerConfig config, CataloguePtr catalogue,
           std::vector<TopicId> topics, std::vector<NodeId> bootstrap, bool by_pattern = false,
           std::string pattern = {});
  /// assign(): fixed partitions. With a group, committed offsets are read and (auto-)commits are made without
  /// membership; without one (unknown id) there are neither.
  Consumer(NodeId self, std::string client_id, GroupId group, ConsumerConfig config, CataloguePtr catalogue,
           std::vector<TopicPartition> assign, std::vector<NodeId> bootstrap);

  // --- process ------------------------------------------------------------------------------------------------------
  /// Nothing happens before the first call: a new classic consumer opens no connection. A NetworkThread starts at once.
  void on_start(Turn& turn);
  void on_connected(ChannelId channel, Turn& turn);
  void on_disconnected(ChannelId channel, bool refused, Turn& turn);
  void on_response(ChannelId channel, Correlation correlation, Response&& response, Turn& turn);
  void on_written(ChannelId channel, Correlation correlation, Turn& turn);
  /// See NetworkClient::on_throttle(). The host calls it with the time 0 for a timer of TimerKind::throttle.
  void on_throttle(ChannelId channel, Duration time, Turn& turn);
  void on_timer(TimerKey key, Turn& turn);
  /// wakeup() and close(): a call in progress ends (PollReturned, or CallReturned with WakeupException).
  void on_shutdown(Turn& turn) { close(turn); }

  // --- the application: one call at a time ------------------------------------------------------------------------
  /// poll(timeout): ends with PollReturned, in this turn or later; empty at the timeout (C-1).
  void poll(Duration timeout, Turn& turn);
  /// commitSync(): ends with CallReturned. Without offsets: all positions. Retries until default.api.timeout.ms (C-32).
  void commit_sync(std::int32_t call, std::optional<std::vector<OffsetCommitRequest::Partition>> offsets, Turn& turn);
  /// commitAsync(): does not block, is not retried (C-32). CallReturned when its outcome is known.
  void commit_async(std::int32_t call, std::optional<std::vector<OffsetCommitRequest::Partition>> offsets, Turn& turn);
  /// Only with `heartbeats_between_records`: sends a heartbeat and waits for its response, for request.timeout.ms at
  /// most. It ends with CallReturned, and throws nothing. membership_settled() then tells whether the member may go on.
  void heartbeat(std::int32_t call, Turn& turn);
  /// seek(): takes effect at the next poll (C-27). False: the partition is not assigned (IllegalStateException).
  bool seek(TopicPartition tp, Offset to, Turn& turn);
  /// seekToBeginning(), seekToEnd(): looked up by the next poll (C-27). False: not assigned.
  bool seek_to(TopicPartition tp, OffsetSpec to);
  /// offsetsForTimes(), then seek(): the first record at or after the time; where there is none, seekToEnd(). Ends with
  /// CallReturned: TimeoutException after default.api.timeout.ms, IllegalStateException when a partition is not
  /// assigned.
  void seek_to_time(std::int32_t call, std::vector<TopicPartition> partitions, Instant time, Turn& turn);
  /// pause(), resume(): poll() goes on and fetches and hands out nothing of them. False: not assigned.
  bool pause(TopicPartition tp, bool paused);
  /// librdkafka's store_offsets(): a later commit includes this offset (L-32). It ignores an unassigned partition.
  void store_offset(const OffsetCommitRequest::Partition& offset);
  /// unsubscribe(): gives its partitions up without a commit and leaves the group. poll() is not called before it has
  /// subscribed again.
  void unsubscribe(Turn& turn);
  /// subscribe(): the next poll joins with these topics. Until then it reads what it has. False: it has fixed
  /// partitions or subscribes by pattern, and has to unsubscribe first (IllegalStateException).
  bool subscribe(std::vector<TopicId> topics, Turn& turn);
  /// Its rebalance listener does something at these events: ListenerCalled, and then calls may be made until
  /// listener_returned().
  void listen(consumer::ListenerCallbacks to) { listens_ = to; }
  void listener_returned(Turn& turn);
  /// close() with its default time limit of 30 s (C-47): ends with ClientClosed.
  void close(Turn& turn);

  // --- views --------------------------------------------------------------------------------------------------------
  NodeId id() const { return self_; }
  const std::string& client_id() const { return client_id_; }
  GroupId group() const { return group_; }
  bool closed() const { return closed_; }
  bool subscribed() const { return !topics_.empty() || matching_; }
  /// The application is inside a blocking call.
  bool in_call() const {
    return call_.kind != consumer::ApplicationCall::Kind::none && (!listener_ || listener_->outer);
  }
  /// By topic and number.
  std::vector<TopicPartition> assignment() const { return subscriptions_.sorted(); }
  bool owns(TopicPartition tp) const { return subscriptions_.assigned(tp); }
  /// Unknown: none yet, or not assigned.
  Offset position(TopicPartition tp) const;
  /// It is assigned, and where to begin is still to be found out.
  bool awaits_position(TopicPartition tp) const;
  /// The offset that the next automatic commit will send for the partition; unknown if there is none.
  Offset offset_to_commit(TopicPartition tp) const;
  /// Whether it holds fetched records of the partition that reach beyond `offset`.
  bool has_fetched(TopicPartition tp, Offset offset) const;
  /// Null for the Java consumer.
  const Librdkafka* librdkafka() const { return librdkafka_.get(); }
  /// Batches fetched and not handed out to the end.
  std::vector<PayloadId> fetched() const;
  GroupProtocol protocol() const { return config_.group_protocol; }
  const MemberId& member_id() const { return identity().member_id; }
  /// The generation, or the member epoch of the consumer protocol. Unknown while it is not a member.
  Generation generation() const { return identity().generation; }
  /// groupMetadata(): what sendOffsetsToTransaction() names it by.
  const consumer::MemberIdentity& group_metadata() const;
  /// It is a member and knows of no change to its assignment.
  bool membership_settled() const;
  /// Only for the consumer protocol.
  consumer::MembershipStatus membership_status() const;
  /// Only for the consumer protocol: the latest assignment from the coordinator, sorted. It may not be applied yet.
  const std::vector<TopicPartition>& received_assignment() const;
  /// Only for the classic protocol.
  consumer::MemberState member_state() const { return member_.state(); }
  /// In the consumer protocol, `join` lasts until the first response, and `sync` while an assignment waits for poll().
  consumer::JoinStep join_step() const {
    if (listener_) return consumer::JoinStep::listener;
    return network_thread_ || librdkafka_ ? background_step() : member_.step();
  }
  BrokerId coordinator() const { return lookup_.coordinator; }
  /// The metric records-lag: as of the last hand-out (C-71); none before the first.
  std::optional<std::int64_t> records_lag(TopicPartition tp) const;
  /// currentLag(): end offset of the latest fetch reply looked at minus position (C-72).
  std::optional<std::int64_t> current_lag(TopicPartition tp) const;
  /// The broker its fetches of that partition go to; unknown: not assigned, or no leader is known.
  BrokerId reads_from(TopicPartition tp) const;
  BrokerId believed_leader(TopicPartition tp) const { return metadata_.leader(tp).id; }
  const ConsumerConfig& config() const { return config_; }
  /// Replaces auto.offset.reset. A consumer can so begin at the end of a log that its group has read before the run.
  void set_offset_reset(OffsetReset policy) { config_.auto_offset_reset = policy; }
  const ClientMetadata& metadata() const { return metadata_; }
  const NetworkClient& network(consumer::Link link) const { return transport_.network(link); }
  const consumer::SubscriptionState& subscriptions() const { return subscriptions_; }
  const consumer::Fetcher& fetcher() const { return fetcher_; }
  /// Only for the classic protocol.
  const consumer::ClassicMembership& membership() const { return member_; }
  /// The application's current call; its kind is `none` between calls.
  const consumer::ApplicationCall& call() const { return call_; }

  friend bool operator==(const Consumer&, const Consumer&);
  FIELDS(self_, client_id_, group_, config_, topics_, closed_, transport_, metadata_, subscriptions_, fetcher_, member_,
         lookup_, committed_, committed_id_, call_, waiting_commits_, commits_in_flight_, next_auto_commit_,
         pending_throw_, commit_fenced_, seen_metadata_, armed_call_, armed_heartbeat_, matching_, listens_, listener_,
         network_thread_, librdkafka_)
  NOT_STATE(catalogue_)

 private:
  using Offsets = std::vector<OffsetCommitRequest::Partition>;
  using Stage = consumer::ApplicationCall::Stage;
  enum class Wait : std::uint8_t { ready, blocked, timed_out };
  class ForMembership;  // consumer/membership_host.hpp

  const consumer::MemberIdentity& identity() const;
  consumer::JoinStep background_step() const;
  /// The application has moved, paused or resumed the partition.
  void restart_fetching(TopicPartition tp);

  // The application thread (consumer/poll_loop.cpp, consumer/application.cpp).
  void run(Turn& turn);
  bool step(Turn& turn);
  bool step_poll(Turn& turn);
  bool step_commit(Turn& turn);
  bool step_close(Turn& turn);
  bool step_heartbeat(Turn& turn);
  bool step_offsets_for_times(Turn& turn);
  void end_call(consumer::Thrown thrown, Turn& turn);
  Stage begin_iteration(Turn& turn);
  Stage group_upkeep(Turn& turn);
  bool fetch_or_wait(Turn& turn);
  void send_fetches(Turn& turn);
  bool after_wait(Turn& turn);
  void end_poll(consumer::Fetched&& fetched, consumer::Thrown thrown, Turn& turn);
  void end_commit(consumer::Thrown thrown, Turn& turn);
  void enter(consumer::ApplicationCall::Kind kind, Stage stage, Duration limit, Turn& turn);
  Instant time_to_next_poll(Instant now) const;
  void arm(Turn& turn);
  void arrived(Turn& turn);
  bool pump(Turn& turn);
  void finish_close(Turn& turn);

  // Outcomes of requests (consumer/response_dispatch.cpp).
  void on_outcome(consumer::Outcome&& outcome, Turn& turn);
  void on_other_outcome(consumer::Outcome&& outcome, Turn& turn);
  void note_errors(const Response& reply, Turn& turn);

  // Coordinator (consumer/coordinator_lookup.cpp).
  bool has_group() const { return group_.known(); }
  bool coordinator_unknown(Turn& turn);
  Wait ensure_coordinator(Turn& turn);
  std::int64_t lookup_coordinator(Turn& turn);
  void clear_lookup();
  void after_lookup(Turn& turn);
  Wait end_ensure(Wait how);
  void on_coordinator_found(const consumer::PendingRequest& request, ErrorCode error, BrokerId node, Turn& turn);
  void end_lookup(std::int64_t id, ErrorCode error, Turn& turn);
  void mark_coordinator_unknown(bool disconnected, Turn& turn);
  /// The error of a reply may say that this is no coordinator (any more), or that its connection was lost.
  void doubt_coordinator(ErrorCode error, Turn& turn);
  void send_to_coordinator(Request request, Duration timeout, consumer::RequestContext context, Turn& turn);

  // Membership (consumer/membership.hpp), as far as the consumer has to do with it (consumer/poll_loop.cpp).
  /// Carries out what a rebalance does to the partitions, and tells the listener. False: that is at work, and the rest
  /// comes after it.
  bool take_over(consumer::AssignmentChange change, Turn& turn);
  void call_listener(ListenerCalled::Event event, consumer::AssignmentChange rest, Turn& turn);
  /// Before it leaves its group; false as above.
  bool give_up_partitions(Turn& turn);
  void leave_group(Turn& turn);
  void end_subscription(Turn& turn);
  /// A subscription by pattern: its topics are those that metadata knows now.
  void match_topics();
  bool topics_are_fresh(Turn& turn);
  void run_heartbeat_thread(Turn& turn);
  Instant heartbeat_wake(Instant now) const;
  /// What the next poll or commit throws before it does anything else.
  consumer::Thrown take_failure();

  // Commits (consumer/commits.cpp).
  /// False: it waits for the coordinator to be found (no future exists in Kafka).
  bool commit_without_waiting(consumer::CommitPurpose purpose, std::int32_t call, Offsets offsets, Turn& turn);
  /// Sends it; or fails at once.
  consumer::Thrown send_commit(consumer::CommitPurpose purpose, std::int32_t call, Offsets offsets, Turn& turn);
  void on_commit_reply(const consumer::PendingRequest& request, ErrorCode error, Turn& turn);
  void commit_done(consumer::CommitPurpose purpose, std::int32_t call, consumer::Thrown thrown, Turn& turn);
  void maybe_auto_commit(Turn& turn);

  // Positions (consumer/positions.cpp).
  Stage update_positions(consumer::Thrown& thrown, Turn& turn);
  Wait fetch_committed(consumer::Thrown& thrown, Turn& turn);
  consumer::Thrown reset_initializing(Turn& turn);
  void apply_committed(const OffsetFetchResponse& response, Turn& turn);
  void validate_positions(consumer::Thrown& thrown, Turn& turn);
  void check_against_new_metadata();
  void reset_positions(Turn& turn);
  void on_list_offsets(const consumer::PendingRequest& request, ErrorCode error, const ListOffsetsResponse& response,
                       Turn& turn);
  void on_times(const consumer::PendingRequest& request, ErrorCode error, const ListOffsetsResponse& response);
  void on_epoch_end_offsets(const consumer::PendingRequest& request, ErrorCode error,
                            const OffsetForLeaderEpochResponse& response, Turn& turn);
  void complete_validation(TopicPartition tp, const consumer::FetchPosition& asked, const EpochEndOffset& end,
                           Turn& turn);
  void on_committed(const consumer::PendingRequest& request, ErrorCode error, OffsetFetchResponse&& response,
                    Turn& turn);
  void retry_positions(const std::vector<TopicPartition>& partitions, Turn& turn);

  NodeId self_;
  std::string client_id_;
  GroupId group_;
  ConsumerConfig config_;
  CataloguePtr catalogue_;
  std::vector<TopicId> topics_;                   // subscribed; empty with assign()
  std::optional<std::vector<TopicId>> matching_;  // topics its pattern matches, there or not; none: by name
  bool closed_ = false;

  consumer::Transport transport_;
  ClientMetadata metadata_;
  consumer::SubscriptionState subscriptions_;
  consumer::Fetcher fetcher_;
  consumer::ClassicMembership member_;
  consumer::CoordinatorLookup lookup_;
  std::optional<consumer::PendingOffsetFetch> committed_;
  std::int64_t committed_id_ = 0;
  consumer::ApplicationCall call_;
  std::vector<consumer::WaitingCommit> waiting_commits_;
  std::int32_t commits_in_flight_ = 0;  // asynchronous ones of the application
  Instant next_auto_commit_ = kNever;
  consumer::Thrown pending_throw_;  // found while reading replies, thrown by the next poll
  bool commit_fenced_ = false;      // commitAsync() heard that another process has the instance id: all calls throw it
  std::int64_t seen_metadata_ = 0;  // version positions were last checked against
  Instant armed_call_ = kNever;
  Instant armed_heartbeat_ = kNever;
  consumer::ListenerCallbacks listens_;
  std::optional<consumer::RunningListener> listener_;
  Boxed<NetworkThread> network_thread_;  // only with group.protocol=consumer; librdkafka uses only its membership
  Boxed<Librdkafka> librdkafka_;
};

}  // namespace kafkasim::core
