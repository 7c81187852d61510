#include "core/client/share/client.hpp"

#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"

namespace kafkasim::core::share {
namespace {

constexpr Duration kShareCloseTimeout = 30s;

}  // namespace

Client::Client(std::string client_id, GroupId group, const ConsumerConfig& config, std::vector<NodeId> bootstrap)
    : config_{config},
      transport_{config.client},
      metadata_{config.client, std::move(bootstrap)},
      member_{group, std::move(client_id)} {}

void Client::start(Turn& turn) {
  member_.start(turn.now);
  run(turn);
}

void Client::subscribe(std::vector<TopicId> topics) {
  for (const TopicId topic : topics) metadata_.add_topic(topic);
  member_.subscribe(std::move(topics));
}

void Client::unsubscribe(Turn& turn) {
  member_.unsubscribe(network(turn));
  run(turn);
}

void Client::begin_call(Stage stage, Duration timeout, const Turn& turn) {
  INVARIANT(call_.stage == Stage::none, "the application makes one call at a time, and none after close()");
  call_ = {stage, later(turn.now, timeout)};
}

void Client::fail_call(ErrorCode error) {
  call_.error = error;
  call_.exception = exception_name(error);
}

void Client::poll(Duration timeout, Turn& turn) {
  begin_call(Stage::poll, timeout, turn);
  if (!config_.share.explicit_acknowledgement) records_.accept_all();
  if (records_.has_unacknowledged() || member_.subscription().empty()) fail_call(ErrorCode::ILLEGAL_STATE);
  run(turn);
}

bool Client::acknowledge(TopicPartition partition, Offset first, std::int32_t count, AcknowledgeType type) {
  return config_.share.explicit_acknowledgement && records_.acknowledge(partition, first, count, type);
}

void Client::commit(Sessions::CommitKind kind, Turn& turn) {
  sessions_.commit(kind, records_.take_acknowledgements(), later(turn.now, config_.default_api_timeout), network(turn));
}

void Client::commit_sync(std::int32_t call, Turn& turn) {
  begin_call(Stage::commit, config_.default_api_timeout, turn);
  call_.number = call;
  if (!config_.share.explicit_acknowledgement) records_.accept_all();
  commit(Sessions::CommitKind::synchronous, turn);
  run(turn);
}

void Client::commit_async(Turn& turn) {
  if (!config_.share.explicit_acknowledgement) records_.accept_all();
  commit(Sessions::CommitKind::asynchronous, turn);
  run(turn);
}

// Even in implicit mode, close() does not accept the records of the last poll.
void Client::close(Turn& turn) {
  if (call_.stage >= Stage::closing_sessions) return;
  if (call_.stage == Stage::poll) turn.out.add(PollReturned{});
  if (call_.stage == Stage::commit) turn.out.add(CallReturned{call_.number, ErrorCode::NONE, "WakeupException"});
  call_ = {Stage::closing_sessions, later(turn.now, std::min(kShareCloseTimeout, config_.client.request_timeout))};
  commit(Sessions::CommitKind::close, turn);
  run(turn);
}

void Client::on_timer(Turn& turn) {
  armed_ = kNever;
  run(turn);
}

void Client::run(Turn& turn) {
  if (closed()) return;
  const Network net = network(turn);
  bool ended = false;
  bool repeat = true;
  for (transport_.pump(metadata_, turn); repeat;) {
    transport_.take_outcomes([&](consumer::Outcome& outcome) { on_outcome(outcome, turn); });
    take_completed(turn);
    ended = ended || continue_call(turn);
    member_.run(net);
    sessions_.run(member_, net);
    repeat = transport_.pump(metadata_, turn) || sessions_.has_completed() ||
             (call_.stage == Stage::closing_sessions && !sessions_.has_commit(Sessions::CommitKind::close));
  }
  const Instant own = std::min({ended ? kNever : call_.deadline, member_.next_deadline(), sessions_.next_deadline()});
  // The timer may expire early, so it is moved only to an earlier time.
  if (const Instant next = transport_.next_deadline(metadata_, turn.now, own); next < armed_)
    turn.out.timer({TimerKind::share, 0}, armed_ = next);
  if (ended) end_call(turn);
}

void Client::on_outcome(consumer::Outcome& outcome, Turn& turn) {
  const Network net = network(turn);
  const Request& request = outcome.request.request;
  const NodeId node = outcome.request.node;
  if (holds_alternative<ShareFetchRequest>(request)) {
    const ErrorCode error = sessions_.on_response(node, response_of<ShareFetchResponse>(outcome), records_, net);
    fetch_error_ = fetch_error_ || error != ErrorCode::NONE;
  } else if (holds_alternative<ShareAcknowledgeRequest>(request)) {
    sessions_.on_response(node, response_of<ShareAcknowledgeResponse>(outcome), net);
  } else if (const auto* heartbeat = get_if<ShareGroupHeartbeatRequest>(&request)) {
    member_.on_response(*heartbeat, response_of<ShareGroupHeartbeatResponse>(outcome), net);
  } else {
    member_.on_response(response_of<FindCoordinatorResponse>(outcome), net);
  }
}

void Client::take_completed(Turn& turn) {
  for (ShareAcknowledgementsCompleted& completed : sessions_.take_completed()) {
    records_.on_completed(completed);
    if (completed.synchronous && call_.stage == Stage::commit && call_.error == ErrorCode::NONE)
      fail_call(completed.error);
    turn.out.note(std::move(completed));
  }
}

bool Client::continue_call(Turn& turn) {
  if (call_.stage == Stage::none) return false;
  if (call_.stage == Stage::poll) return continue_poll(turn);
  if (call_.stage != Stage::commit) return continue_close(turn);
  if (!sessions_.has_commit(Sessions::CommitKind::synchronous)) return true;
  if (turn.now < call_.deadline) return false;
  fail_call(ErrorCode::REQUEST_TIMED_OUT);
  return true;
}

bool Client::continue_poll(Turn& turn) {
  if (call_.error == ErrorCode::NONE && metadata_.has_error()) fail_call(metadata_.take_error());
  if (call_.error == ErrorCode::NONE) fail_call(member_.take_error());
  if (call_.error == ErrorCode::NONE && std::exchange(fetch_error_, false)) fail_call(ErrorCode::ILLEGAL_STATE);
  if (call_.error != ErrorCode::NONE) return true;
  member_.on_poll(network(turn));
  Acknowledgements acknowledgements = records_.take_acknowledgements();
  if (records_.has_renewals())
    records_.take_renewed();
  else
    records_.collect(config_.max_poll_records);
  const bool has_records = records_.has_unacknowledged();
  if (!has_records) commit(Sessions::CommitKind::asynchronous, turn);  // only gaps were collected, if anything
  if (!has_records && !std::exchange(call_.has_fetched, true))
    sessions_.fetch(acknowledgements);
  else
    sessions_.commit(Sessions::CommitKind::asynchronous, std::move(acknowledgements),
                     later(turn.now, config_.default_api_timeout), network(turn));
  return has_records || turn.now >= call_.deadline;
}

bool Client::continue_close(Turn& turn) {
  const bool expired = turn.now >= call_.deadline;
  if (call_.stage == Stage::closing_sessions) {
    if (!expired && sessions_.has_commit(Sessions::CommitKind::close)) return false;
    call_.stage = Stage::leaving;
    member_.unsubscribe(network(turn));
  }
  return expired || !member_.leaving();
}

void Client::end_call(Turn& turn) {
  const Call call = std::exchange(call_, {});
  if (call.stage == Stage::commit) return turn.out.add(CallReturned{call.number, call.error, call.exception});
  if (call.stage == Stage::leaving) {
    call_.stage = Stage::closed;
    return turn.out.add(ClientClosed{});
  }
  PollReturned returned;
  returned.exception = call.exception;
  if (call.error != ErrorCode::NONE)
    turn.out.note(ConsumerException{call.error, call.exception});
  else
    for (PolledRecords& run : records_.unacknowledged()) returned.records.push_back(std::move(run));
  turn.out.add(std::move(returned));
}

}  // namespace kafkasim::core::share
