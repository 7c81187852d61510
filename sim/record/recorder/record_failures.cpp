// Records lost connections, and the records and calls that failed.
#include <algorithm>

#include "sim/record/recorder/activity.hpp"
#include "sim/record/recorder/fact_state.hpp"
#include "sim/run/history/group_terms.hpp"
#include "sim/run/history/outside_history.hpp"
#include "sim/scenario/model/network_verbs.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kFailureSeriesGap = 10s;
constexpr Duration kSendSeriesGap = 2min;  // send() can block for a minute before it throws

std::optional<BlockingCall> public_call(const std::optional<ProducerCall>& calling) {
  if (!calling) return std::nullopt;
  return blocking_call(calling->call).value_or(BlockingCall::flush);
}

// The error that put a transactional producer into an error state, unless the producer made that error itself.
ErrorCode transaction_broker_error(const core::Producer& producer) {
  const ErrorCode error = producer.transactions().last_error();
  if (producer.librdkafka() != nullptr) return ErrorCode::NONE;  // its decisions name the error
  const bool made_by_client = error == ErrorCode::REQUEST_TIMED_OUT || error == ErrorCode::ILLEGAL_STATE ||
                              error == ErrorCode::ILLEGAL_ARGUMENT || error == ErrorCode::BUFFER_EXHAUSTED ||
                              error == ErrorCode::KAFKA_EXCEPTION || error == ErrorCode::MESSAGE_TOO_LARGE;
  return made_by_client || !producer.transactions().has_error() ? ErrorCode::NONE : error;
}

bool concerns_membership(ErrorCode error) {
  return error == ErrorCode::UNKNOWN_MEMBER_ID || error == ErrorCode::ILLEGAL_GENERATION ||
         error == ErrorCode::FENCED_INSTANCE_ID || error == ErrorCode::GROUP_MAX_SIZE_REACHED ||
         error == ErrorCode::FENCED_MEMBER_EPOCH || error == ErrorCode::STALE_MEMBER_EPOCH ||
         error == ErrorCode::UNRELEASED_INSTANCE_ID;
}

bool concerns_transactional_id(ErrorCode error) {
  return error == ErrorCode::PRODUCER_FENCED || error == ErrorCode::INVALID_PRODUCER_EPOCH ||
         error == ErrorCode::INVALID_TXN_STATE || error == ErrorCode::TRANSACTION_ABORTABLE ||
         error == ErrorCode::INVALID_PRODUCER_ID_MAPPING || error == ErrorCode::INVALID_TRANSACTION_TIMEOUT;
}

// A `hold` or `drop` entry stops only one type of message.
bool blocks_replica_fetches(const Scenario& scenario, const Impairment& fault) {
  if (fault.kind == ImpairmentKind::messages_held)
    return scenario.timeline[*fault.entry].get<verbs::Hold>().type.starts_with("Fetch");
  if (fault.kind == ImpairmentKind::messages_dropped)
    return scenario.timeline[*fault.entry].get<verbs::Drop>().type.starts_with("Fetch");
  return blocks_messages(fault.kind);
}

}  // namespace

void FactState::on(HostIndex origin, const ConnectionLost& note) {
  const Host& client = host(origin);
  const bool produces = client.producer() != nullptr || client.role == Role::outside;
  if (note.refused || (!produces && client.consumer() == nullptr)) return;
  const HostIndex broker = host_of(note.peer);
  DisconnectFact fact{.stamp = now_, .client = origin, .broker = broker};
  if (note.timed_out) {
    fact.request_timeout = client.producer() != nullptr ? client.producer()->config().client.request_timeout
                                                        : client.consumer()->config().client.request_timeout;
    fact.impairment = impairments_.between(origin, broker, now_.at - fact.request_timeout);
  } else {
    fact.impairment = cause_of_reset(origin, broker);
  }
  ConnectionLoss& last = connection_losses_[{origin, broker}];
  if (!last.stamp.known() || now_.at - last.stamp.at >= kFailureSeriesGap) facts_.disconnects.push_back(fact);
  last = {now_, fact.impairment};
  if (produces) keep_open_batches(origin, broker);
}

// A slow link or disk, or a freeze of the client, does not end a connection.
ImpairmentId FactState::cause_of_reset(HostIndex client, HostIndex broker) const {
  if (connection_ != 0) {
    const Connection& connection = world().network.connection(connection_);
    if (connection.server == broker && connection.server_generation != host(broker).generation)
      return impairments_.process_outage(broker, kStart);
  }
  const ImpairmentId found = impairments_.between(client, broker, now_.at - 1s);
  if (!found) return found;
  const Impairment& fault = facts_.impairments[*found];
  const bool own_freeze = fault.kind == ImpairmentKind::frozen && fault.host == facts_.hosts[client].process;
  return blocks_messages(fault.kind) && !own_freeze ? found : std::nullopt;
}

ImpairmentId FactState::missing_follower(TopicPartition tp, HostIndex leader, Instant since) const {
  const PartitionRegistration* registration = view().served_partition(tp);
  if (registration == nullptr) return std::nullopt;
  ImpairmentId shutdown;  // such a follower can still be fetching, so any other fault goes first
  for (const BrokerId follower : registration->isr)
    if (const ImpairmentId fault = impairments_.between(host_of(follower), leader, since);
        host_of(follower) != leader && fault && facts_.impairments[*fault].host != leader &&
        blocks_replica_fetches(world().scenario(), facts_.impairments[*fault])) {
      if (facts_.impairments[*fault].kind != ImpairmentKind::shut_down) return fault;
      if (!shutdown) shutdown = fault;
    }
  return shutdown;
}

ImpairmentId FactState::offline_disk(HostIndex broker, Instant since) const {
  return std::max(impairments_.find(broker, ImpairmentKind::disk_failed, since),
                  impairments_.find(broker, ImpairmentKind::disk_full, since));
}

DecisionId FactState::take_own_decision(HostIndex origin, PayloadId payload) {
  const auto [subject, decision] = std::exchange(hosts_[origin].process.own_decision, {});
  return subject == payload ? decision : std::nullopt;
}

void FactState::on(HostIndex origin, const BatchError& note) {
  BatchTrail::Attempt& attempt = trail(note.payload).attempts.back();
  attempt.error = note.error;
  attempt.is_injected = view().outside() != nullptr && view().outside()->batch(note.payload).is_injected;
  if (attempt.is_injected) return;
  SendError& send_error = hosts_[origin].process.send_errors[note.partition];
  const auto loss = connection_losses_.find({origin, attempt.broker});
  const bool unanswered = is_unanswered(note.error);
  const bool disconnected = unanswered && loss != connection_losses_.end() && loss->second.stamp == now_;
  if (unanswered)
    attempt.impairment =
        disconnected ? loss->second.impairment : impairments_.between(origin, attempt.broker, attempt.sent.at);
  // A request also times out while the leader waits for a follower. A leader that shuts down answers until it
  // closes its connections, so it causes no timeout itself.
  const bool is_cut =
      attempt.impairment && facts_.impairments[*attempt.impairment].kind != ImpairmentKind::shut_down &&
      blocks_messages(facts_.impairments[*attempt.impairment].kind) &&
      facts_.impairments[*attempt.impairment].end.at > attempt.sent.at + (now_.at - attempt.sent.at) / 2;
  // A later fault changes nothing if the follower is missing from before it until the timeout.
  const auto makes_cut_irrelevant = [&](const Impairment& of_follower) {
    const Instant cut = facts_.impairments[*attempt.impairment].begin.at;
    return attempt.sent.at < cut && of_follower.begin.at < cut && !of_follower.end.known();
  };
  if (note.error == ErrorCode::REQUEST_TIMED_OUT && host(origin).producer() != nullptr &&
      host(origin).producer()->config().acks == Acks::all)
    if (const ImpairmentId follower = missing_follower(note.partition, attempt.broker, attempt.sent.at))
      if (!is_cut || makes_cut_irrelevant(facts_.impairments[*follower])) attempt.impairment = follower;
  if (disconnected) {
    send_error.impairment = attempt.impairment;
    send_error.until = now_.at;
    return;
  }
  if (note.error == ErrorCode::KAFKA_STORAGE_ERROR) attempt.impairment = offline_disk(attempt.broker, attempt.sent.at);
  send_error = {note.payload, {note.error, attempt.rejection, now_.at}, attempt.impairment, now_.at};
  if (!note.retried) return;
  const Payload* payload = world().history.payload(note.payload);  // the history forgets a batch that is split
  add_failure(
      {.source = FailureFact::Source::retried,
       .host = origin,
       .broker_error = note.error,
       .partitions = {note.partition},
       .count = 1,
       .since = payload == nullptr ? trail(note.payload).attempts.front().sent.at : payload->runs.front().handed_over,
       .decision = take_own_decision(origin, note.payload),
       .rejection = attempt.rejection,
       .impairment = attempt.impairment});
}

void FactState::on(HostIndex origin, const BatchFailed& note) {
  BatchTrail& batch = trail(note.payload);
  batch.done = now_;
  const Payload& payload = *world().history.payload(note.payload);
  FailureFact failure{.host = origin,
                      .broker_error = transaction_broker_error(*host(origin).producer()),
                      .partitions = {note.partition},
                      .since = payload.runs.front().handed_over,
                      .decision = take_own_decision(origin, note.payload)};
  // A batch that expires in the queue has waited for the batches before it, so their errors are its reason.
  SendError& send_error = hosts_[origin].process.send_errors[note.partition];
  const Decision decision = decision_of(failure.decision);
  const bool expired = decision == Decision::batch_expired || decision == Decision::batch_expired_in_queue ||
                       decision == Decision::message_timed_out;
  const bool held_up = expired && send_error.until >= failure.since;
  if (held_up) send_error.until = now_.at;
  if (held_up || send_error.payload == note.payload) {
    failure.broker_error = send_error.broker_error.error;
    failure.rejection = send_error.broker_error.rejection;
  }
  if (batch.attempts.empty()) {
    if (held_up) failure.impairment = send_error.impairment;
  } else if (BatchTrail::Attempt& attempt = batch.attempts.back(); attempt.error != ErrorCode::NONE) {
    failure.impairment = attempt.impairment;
  } else if (expired) {
    failure.impairment = attempt.impairment = impairments_.between(origin, attempt.broker, attempt.sent.at);
  }
  note.each_outcome(payload.records, [&](std::int32_t, std::int32_t count, ErrorCode error) {
    failure.error = error;
    failure.count = count;
    add_failure(failure);
  });
}

void FactState::on(HostIndex origin, const RecordsRejected& note) {
  const DecisionId decision = take_own_decision(origin, {});
  add_failure({.source = FailureFact::Source::send,
               .host = origin,
               .error = note.error,
               .broker_error = decision ? ErrorCode::NONE : transaction_broker_error(*host(origin).producer()),
               .partitions = {note.partition},
               .count = note.run.count,
               .since = note.run.handed_over,
               .decision = decision});
}

void FactState::record_unacknowledged(HostIndex producer) {
  keep_open_batches(producer, std::nullopt);
  FailureFact failure{.source = FailureFact::Source::buffer,
                      .host = producer,
                      .since = now_.at,
                      .impairment = impairments_.process_outage(producer, now_.at)};
  const auto add = [&failure](TopicPartition tp, std::int64_t records, Instant since) {
    failure.add({.partitions = {tp}, .count = records, .since = since});
  };
  const ProducerHistory& history = *world().history.producer(producer);
  std::int64_t open = history.open_batches;
  history.payloads.each_from_the_end([&](PayloadId, const Payload& payload) {
    if (open == 0 || payload.state != Payload::State::pending) return open > 0;
    add(payload.partition, payload.records, payload.runs.front().handed_over);
    return --open > 0;
  });
  for (auto unsent = history.unsent.rbegin(); unsent != history.unsent.rend() && unsent->at == now_.at; ++unsent)
    if (unsent->error == ErrorCode::NONE) add(unsent->partition, unsent->count, unsent->since);
  if (failure.count > 0) add_failure(std::move(failure));
}

void FactState::on(HostIndex origin, const ClientError& note) {
  if (host(origin).role != Role::consumer) return;
  Process& process = hosts_[origin].process;
  const DecisionId rejection = std::exchange(process.write_rejection, std::nullopt);
  process.broker_error = {note.error, note.error == ErrorCode::COORDINATOR_NOT_AVAILABLE ? rejection : std::nullopt,
                          now_.at};
  if (note.api != "OffsetCommit") return;
  add_failure({.source = FailureFact::Source::commit,
               .host = origin,
               .broker_error = note.error,
               .count = 1,
               .since = now_.at,
               .rejection = process.broker_error.rejection});
}

// commitSync() reports its own result, so a synchronous acknowledgement is recorded as a failed call.
void FactState::on(HostIndex origin, const ShareAcknowledgementsCompleted& note) {
  if (note.synchronous || note.error != ErrorCode::INVALID_RECORD_STATE) return;
  std::int64_t records = 0;
  for (const AcknowledgementBatch& batch : note.batches)
    if (batch.type != AcknowledgeType::gap) records += batch.last - batch.first + 1;
  add_failure({.source = FailureFact::Source::commit,
               .host = origin,
               .broker_error = note.error,
               .partitions = {note.partition},
               .count = records,
               .since = now_.at});
}

void FactState::on(HostIndex origin, const ConsumerException& note) {
  FailureFact failure{.error = note.error,
                      .exception = std::string{note.exception},
                      .since = std::min(consumer_driver(origin).poll_began, now_.at)};
  const bool no_position = note.error == ErrorCode::OFFSET_OUT_OF_RANGE || note.error == ErrorCode::NONE;
  for (const auto& [tp, decision] : hosts_[origin].process.resets) {
    if (!no_position) break;
    failure.partitions.push_back(tp);
    failure.decision = std::max<DecisionId>(failure.decision, decision);
  }
  const core::Consumer* consumer = host(origin).consumer();
  if (note.error == ErrorCode::CORRUPT_MESSAGE && consumer != nullptr)
    for (const TopicPartition tp : consumer->subscriptions().order()) {
      const core::consumer::PartitionState& state = *consumer->subscriptions().find(tp);
      const core::Log* log = state.reads_from().known() ? view().log(tp, state.reads_from()) : nullptr;
      if (log == nullptr || !log->is_unreadable(state.position.offset)) continue;
      failure.partitions.push_back(tp);
      failure.impairment = impairments_.damage_of(host_of(state.reads_from()), tp);
    }
  record_failed_call(origin, std::move(failure));
}

void FactState::record_failed_call(HostIndex origin, FailureFact failure) {
  failure.source = FailureFact::Source::call;
  failure.host = origin;
  failure.count = 1;
  const Process& process = hosts_[origin].process;
  if (const core::Producer* producer = host(origin).producer()) {
    failure.call = public_call(producer_driver(origin).calling);
    failure.broker_error = transaction_broker_error(*producer);
    if (!failure.call) failure.since = now_.at;  // beginTransaction() does not block
    // The producer retries the first of these errors, and it wraps the second in a plain KafkaException.
    const DecisionId write = process.write_rejection;
    if (is_call_timeout(failure.error) && write && facts_.decisions[*write].last >= failure.since) {
      failure.broker_error = ErrorCode::COORDINATOR_NOT_AVAILABLE;
      failure.rejection = write;
    } else if (decision_of(process.coordinator_decision) == Decision::transaction_timeout_too_large) {
      failure.broker_error = ErrorCode::INVALID_TRANSACTION_TIMEOUT;
    }
  } else {
    const bool timed_out = failure.error == ErrorCode::REQUEST_TIMED_OUT && process.broker_error.at >= failure.since;
    if (timed_out || process.broker_error.error == failure.error) {
      failure.broker_error = process.broker_error.error;
      failure.rejection = process.broker_error.rejection;
    }
    if (concerns_membership(failure.error) && decision_of(process.eviction) == Decision::poll_interval_exceeded)
      failure.decision = process.eviction;
  }
  add_failure(std::move(failure));
}

// A coordinator's decision about the client explains these errors, whichever request ran into them.
DecisionId FactState::rejection_of(const FailureFact& failure) const {
  const ErrorCode error = failure.broker_error == ErrorCode::NONE ? failure.error : failure.broker_error;
  DecisionId decision;
  const DecisionId removal = hosts_[facts_.hosts[failure.host].process].process.removal;
  // A failed migration and a classic group that is too large have no error code of their own.
  const bool not_admitted = rejects_member(decision_of(removal)) && (error == ErrorCode::GROUP_ID_NOT_FOUND ||
                                                                     error == ErrorCode::INCONSISTENT_GROUP_PROTOCOL ||
                                                                     error == ErrorCode::UNKNOWN_SERVER_ERROR);
  if (concerns_membership(error) || not_admitted) decision = removal;
  if (concerns_transactional_id(error)) decision = hosts_[failure.host].process.coordinator_decision;
  return decision ? decision : failure.rejection;
}

void FactState::add_failure(FailureFact failure) {
  failure.stamp = now_;
  failure.last = now_.at;
  failure.rejection = rejection_of(failure);
  const bool produces = host(failure.host).role == Role::producer;
  const ClientKind kind =
      produces ? world().scenario().producers[producer_driver(failure.host).spec].config.client.kind : ClientKind::java;
  if (failure.exception.empty()) failure.exception = reported_name(kind, failure.error);
  const Decision decision = decision_of(failure.decision);
  std::optional<HostIndex> refusing;
  if (decision == Decision::retries_refused) refusing = facts_.decisions[*failure.decision].other;
  const auto [series, inserted] = failure_series_.try_emplace(
      {failure.host, failure.source, failure.exception, failure.broker_error, failure.call, decision, refusing});
  const Duration gap = failure.source == FailureFact::Source::send ? kSendSeriesGap : kFailureSeriesGap;
  if (inserted || failure.source == FailureFact::Source::buffer ||
      now_.at - facts_.failures[series->second].last >= gap) {
    series->second = facts_.failures.size();
    facts_.failures.push_back(failure);
  } else {
    facts_.failures[series->second].add(failure);
  }
  if (!facts_.failures[series->second].exception.empty()) failed_now_.push_back(series->second);
  if (failure.source == FailureFact::Source::batch || failure.source == FailureFact::Source::send)
    add_failure_part(series->second, std::move(failure));
}

void FactState::add_failure_part(std::size_t series, FailureFact failure) {
  BrokerId leader;
  if (const TopicPartition tp = failure.partitions.front(); tp.partition >= 0)
    if (const PartitionRegistration* partition = view().served_partition(tp))
      leader = partition->leader.known() ? partition->leader : partition->replicas.front();
  const auto ended =
      std::ranges::count_if(facts_.impairments, [&](const Impairment& fault) { return fault.end.at <= failure.since; });
  std::vector<FailureFact>& parts = facts_.failures[series].parts;
  const auto [part, is_new] =
      failure_parts_.try_emplace({series, leader, facts_.impairments.size(), ended}, parts.size());
  if (is_new)
    parts.push_back(std::move(failure));
  else
    parts[part->second].add(failure);
}

// Whether the client is in a state that only a new client can leave.
static bool has_fatal_error(const Host& client, ErrorCode error) {
  // Only a heartbeat gets these errors, and a share consumer sends none after them.
  if (client.share_consumer() != nullptr)
    return error == ErrorCode::GROUP_ID_NOT_FOUND || error == ErrorCode::GROUP_MAX_SIZE_REACHED;
  if (const core::Producer* producer = client.producer())
    return producer->transactions().state() == core::TransactionManager::State::fatal_error;
  const core::Consumer* consumer = client.consumer();
  return consumer != nullptr && consumer->protocol() == GroupProtocol::consumer &&
         consumer->membership_status().state == core::consumer::MembershipState::fatal;
}

// The applications have reacted to the exceptions of this event by now.
void FactState::mark_fatal_failures() {
  for (const std::size_t index : std::exchange(failed_now_, {})) {
    FailureFact& failure = facts_.failures[index];
    const Host& client = host(failure.host);
    bool stopped = false;
    if (client.role == Role::consumer) {
      const ConsumerDriver& driver = consumer_driver(failure.host);
      const Process& process = hosts_[failure.host].process;
      const bool at_commit = driver.commit_threw && failure.source == FailureFact::Source::call;
      if (at_commit && !process.failed_fatally) facts_.commit_exits.push_back({now_, failure.host, failure.exception});
      stopped = at_commit || (driver.close_after && !client.stop_begun && process.poll_threw == now_.event);
    } else if (const ProducerDriver& driver = producer_driver(failure.host); !driver.member) {
      stopped = driver.gave_up;
    } else if (const core::Producer* producer = client.producer()) {
      stopped = consumer_driver(*driver.member).work.pipeline.fatal ||
                producer->transactions().state() == core::TransactionManager::State::fatal_error;
    }
    if (stopped && !std::exchange(hosts_[failure.host].process.failed_fatally, true)) failure.fatal = true;
    failure.permanent =
        !stopped && !hosts_[failure.host].process.failed_fatally && has_fatal_error(client, failure.error);
  }
}

}  // namespace kafkasim::sim
