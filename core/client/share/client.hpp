// The state of a ShareConsumer, and its calls (R5.72). share_consumer.hpp describes what they do.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/fields.hpp"
#include "core/client/share/held_records.hpp"
#include "core/client/share/membership.hpp"
#include "core/client/share/sessions.hpp"

namespace kafkasim::core::share {

class Client {
 public:
  Client(std::string client_id, GroupId group, const ConsumerConfig& config, std::vector<NodeId> bootstrap);

  void start(Turn& turn);
  /// The host's events go to the transport, and run() then processes them.
  consumer::Transport& transport() { return transport_; }
  /// Runs both threads until they wait, and sets the timer.
  void run(Turn& turn);
  void on_timer(Turn& turn);

  void poll(Duration timeout, Turn& turn);
  bool acknowledge(TopicPartition partition, Offset first, std::int32_t count, AcknowledgeType type);
  void commit_sync(std::int32_t call, Turn& turn);
  void commit_async(Turn& turn);
  void subscribe(std::vector<TopicId> topics);
  void unsubscribe(Turn& turn);
  void close(Turn& turn);

  const ConsumerConfig& config() const { return config_; }
  const ClientMetadata& metadata() const { return metadata_; }
  const Membership& member() const { return member_; }
  const HeldRecords& records() const { return records_; }
  bool closed() const { return call_.stage == Stage::closed; }
  bool idle() const { return member_.epoch() > 0 && records_.empty() && !sessions_.has_acknowledgements(); }

  enum class Stage : std::uint8_t { none, poll, commit, closing_sessions, leaving, closed };
  /// The blocking call of the application.
  struct Call {
    Stage stage = Stage::none;
    Instant deadline = kNever;
    bool has_fetched = false;  // a poll asks for records only once
    // The result. Of a commit, it is the first error so far.
    std::int32_t number = 0;
    ErrorCode error = ErrorCode::NONE;
    std::string_view exception{};
    friend bool operator==(const Call&, const Call&) = default;
    FIELDS(stage, deadline, has_fetched, number, error, exception)
  };
  friend bool operator==(const Client&, const Client&) = default;
  FIELDS(config_, transport_, metadata_, member_, sessions_, records_, call_, fetch_error_, armed_)

 private:
  Network network(Turn& turn) { return {config_, transport_, metadata_, turn}; }
  void begin_call(Stage stage, Duration timeout, const Turn& turn);
  void fail_call(ErrorCode error);
  void commit(Sessions::CommitKind kind, Turn& turn);
  void on_outcome(consumer::Outcome& outcome, Turn& turn);
  void take_completed(Turn& turn);
  // These return true when the call has ended.
  bool continue_call(Turn& turn);
  bool continue_poll(Turn& turn);
  bool continue_close(Turn& turn);
  void end_call(Turn& turn);

  ConsumerConfig config_;
  consumer::Transport transport_;
  ClientMetadata metadata_;
  Membership member_;
  Sessions sessions_;
  HeldRecords records_;
  Call call_;
  bool fetch_error_ = false;  // a fetch had an error that the client does not handle, so the next poll throws
  Instant armed_ = kNever;
};

}  // namespace kafkasim::core::share
