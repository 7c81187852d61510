#include "core/controller/controller.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/raft/voter.hpp"

namespace kafkasim::core {

namespace {

constexpr TimerKey kStaleBrokerCheck{TimerKind::stale_broker_check};
constexpr TimerKey kCommit{TimerKind::commit};
constexpr TimerKey kLeaderBalance{TimerKind::leader_balance};
constexpr TimerKey kUncleanSweep{TimerKind::unclean_sweep};
constexpr TimerKey kMetadataPurgatory{TimerKind::metadata_purgatory};

/// A periodic task that has more to do runs again after this (4.0+).
constexpr Duration kImmediate = 10ms;
/// Elections per round of a periodic task (R2.47).
constexpr std::size_t kMaxElections = 1000;

/// The stale-broker check runs this often (R3.15).
Duration session_check_period(const BrokerConfig& config) { return config.broker_session_timeout / 8; }

/// When the records of a batch that begins `now` reach the brokers (R3.7).
Instant batch_end(const BrokerConfig& config, Duration fsync, Instant now) {
  return later(later(now, config.controller_append_linger), fsync);
}

/// The log may hold records that no broker may see yet.
bool withholds(const BrokerConfig& config, Instant linger_end) {
  return linger_end != kNever && config.controller_append_linger > Duration::zero();
}

/// The controller makes these decisions for each partition of a request.
bool decides_by_partition(Decision decision) {
  return decision == Decision::isr_altered || decision == Decision::reassignment_started ||
         decision == Decision::reassignment_cancelled;
}

}  // namespace

Controller::Controller(NodeId id, const BrokerConfig& config, CataloguePtr catalogue, bool elr_enabled,
                       Duration commit_delay)
    : Controller{id, config, std::move(catalogue), elr_enabled, commit_delay, DurableMetadata{}} {}

Controller::Controller(NodeId id, const BrokerConfig& config, CataloguePtr catalogue, bool elr_enabled,
                       Duration commit_delay, DurableMetadata disk)
    : id_{id},
      catalogue_{std::move(catalogue)},
      config_{config},
      rules_{kraft_election_rules(config.rules, elr_enabled)},
      commit_delay_{commit_delay},
      log_{std::move(disk)},
      sessions_{config.broker_session_timeout} {
  INVARIANT(commit_delay > Duration::zero(), "a write takes time");
}

void Controller::form(MetadataImage initial, std::int64_t next_producer_id, Instant now) {
  INVARIANT(!active_, "a cluster is formed before its controller starts");
  const std::int64_t end = initial.end;
  log_ = MetadataLog{DurableMetadata{std::move(initial), next_producer_id, end, {}}};
  formed_ = true;
  if (voter_) voter_->form(image());
  load_brokers();
  for (const auto& [broker, registration] : image().brokers)
    if (!registration.fenced) sessions_.contact({broker, registration.epoch}, now);
}

void Controller::assume_contact(BrokerId broker, Instant at) {
  INVARIANT(formed_, "contacts before the start belong to a formed cluster");
  INVARIANT(!active_, "contacts before the start are told before the start");
  sessions_.contact({broker, image().brokers.at(broker).epoch}, at);
}

void Controller::load_brokers() {
  for (const auto& [broker, registration] : image().brokers)
    registry_.registered(broker, registration.fenced, log_.registration_offset(broker, registration.epoch.value()));
}

void Controller::on_start(Turn& turn) {
  halt_if_too_old(turn);
  INVARIANT(!active_, "a controller starts once");
  if (voter_) voter_->on_start(turn);
  if (!voter_ || voter_->leads())
    activate(turn);
  else
    deactivate(turn);
}

/// R3.9: every unfenced broker gets a whole session, because the times of its last heartbeats are unknown.
void Controller::activate(Turn& turn) {
  active_ = true;
  if (!formed_) {
    load_brokers();
    const bool all = config_.rules.fenced_broker_keeps_session && !config_.rules.new_controller_skips_fenced_brokers;
    for (const auto& [broker, registration] : image().brokers)
      if (all || !registration.fenced) sessions_.contact({broker, registration.epoch}, turn.now);
  }
  const auto first_run = [&](Duration period) {
    // Real tasks run slightly late. The eighth check after a failover therefore finds the new sessions expired.
    if (!formed_) return turn.now + period + (voter_ ? 1ms : 0ms);
    const auto drawn = turn.choices.below(Choice::timer_phase, static_cast<std::uint64_t>(nanoseconds(period)));
    return turn.now + Duration{static_cast<std::int64_t>(drawn)};
  };
  turn.out.timer(kStaleBrokerCheck, first_run(session_check_period(config_)));
  if (!config_.rules.periodic_leader_balance)
    restart_leader_balance(turn);
  else if (config_.auto_leader_rebalance_enable)
    turn.out.timer(kLeaderBalance, first_run(config_.leader_imbalance_check_interval));
  turn.out.timer(kUncleanSweep, first_run(config_.unclean_leader_election_interval));
}

void Controller::on_connection_closed(std::uint32_t connection, Turn& turn) {
  std::erase_if(replies_, [connection](const PendingReply& reply) { return reply.to.connection == connection; });
  if (voter_) return voter_->on_connection_closed(connection);
  std::erase_if(fetches_, [connection](const ParkedFetch& fetch) { return fetch.from.connection == connection; });
  arm_fetch_timer(turn);
}

void Controller::on_timer(TimerKey key, Turn& turn) {
  if (key == kVoterTimer) {
    voter_->on_timer(turn);
    return follow_voter(turn);
  }
  if (!active_) return;  // it is a standby, or the process is about to end
  if (key == kStaleBrokerCheck) return check_sessions(turn);
  if (key == kCommit) return finish_commit(turn);
  if (key == kLeaderBalance) return balance_leaders(turn);
  if (key == kUncleanSweep) return sweep_unclean(turn);
  INVARIANT(key == kMetadataPurgatory, "a controller knows its timers");
  expire_fetches(turn);
}

void Controller::on_shutdown(Turn& turn) {
  if (voter_) {
    voter_->on_shutdown(turn);
    return follow_voter(turn);
  }
  active_ = false;
  turn.out.add(Terminate{});
}

void Controller::append(Write&& write, Turn& turn, Decided decided) {
  if (write.empty()) return;
  if (!voter_ && linger_end_ == kNever) linger_end_ = batch_end(config_, commit_delay_, turn.now);
  for (PendingRecord& next : write) {
    if (const auto* registered = get_if<RegisterBrokerRecord>(&next.record))
      registry_.registered(registered->broker, registered->registration.fenced, log_.end());
    else if (const auto* changed = get_if<BrokerRegistrationChangeRecord>(&next.record))
      registry_.changed(changed->broker, changed->fenced);
    if (const auto* partition = get_if<PartitionRecord>(&next.record))
      schedule_leader_balance(partition->registration, turn);
    const bool by_partition = decides_by_partition(decided.decision);
    if (by_partition) decided.partition = get<PartitionRecord>(next.record).partition;
    Decided reported = by_partition ? decided : std::exchange(decided, {});
    if (voter_) voter_->append({0, next.record, next.clean == Clean::no, reported}, turn);
    log_.append(std::move(next.record), next.clean, std::move(reported));
  }
  if (!voter_) begin_commit(turn);
}

void Controller::reply_when_committed(RequestToken to, Response&& response, Turn& turn) {
  if (voter_ ? log_.end() == image().end : linger_end_ == kNever)
    turn.out.reply(to, std::move(response));
  else
    replies_.push_back({log_.end(), to, std::move(response)});
}

void Controller::send_committed_replies(Turn& turn) {
  const auto waits = [&](const PendingReply& reply) { return reply.end > image().end; };
  const auto first_waiting = std::find_if(replies_.begin(), replies_.end(), waits);
  for (auto reply = replies_.begin(); reply != first_waiting; ++reply)
    turn.out.reply(reply->to, std::move(reply->response));
  replies_.erase(replies_.begin(), first_waiting);
}

/// One timer serves both the write and the end of the batch. A write that is in progress is awaited first.
void Controller::begin_commit(Turn& turn) {
  if (log_.begin_write())
    turn.out.timer(kCommit, later(turn.now, commit_delay_));
  else if (!log_.writing() && linger_end_ != kNever)
    turn.out.timer(kCommit, linger_end_);
}

/// R3.7. Each decision enters the log at its own time, as the timestamps in a real metadata log show. Brokers and
/// clients learn of all decisions of a batch together, when its linger time and its fsync are over.
void Controller::finish_commit(Turn& turn) {
  if (log_.writing())
    log_.finish_write([&](const MetadataRecord& record, Clean clean, const Decided& decided) {
      note_commit(record, clean, decided, turn);
    });
  if (turn.now >= linger_end_) {
    linger_end_ = kNever;
    send_committed_replies(turn);
    for (const ParkedFetch& fetch : std::exchange(fetches_, {})) answer_fetch(fetch.from, fetch.offset, turn);
    arm_fetch_timer(turn);
    if (log_.end() > image().end) linger_end_ = batch_end(config_, commit_delay_, turn.now);
  }
  begin_commit(turn);
}

/// Called while `image()` still shows the state before the record.
void Controller::note_commit(const MetadataRecord& record, Clean clean, const Decided& decided, Turn& turn) const {
  if (decided.decision != Decision::none) turn.out.note(decided);
  if (const auto* registered = get_if<RegisterBrokerRecord>(&record)) {
    const BrokerRegistration* before = image().broker(registered->broker);
    if (before != nullptr && before->fenced != registered->registration.fenced)
      turn.out.note(BrokerFencing{registered->broker, registered->registration.fenced});
    turn.out.note(BrokerRegistered{registered->broker, ErrorCode::NONE});
  } else if (const auto* changed = get_if<BrokerRegistrationChangeRecord>(&record)) {
    if (image().brokers.at(changed->broker).fenced != changed->fenced)
      turn.out.note(BrokerFencing{changed->broker, changed->fenced});
  } else if (const auto* removed = get_if<RemoveTopicRecord>(&record)) {
    turn.out.note(TopicDeleted{removed->topic, image().partition_count(removed->topic)});
  } else if (const auto* partition = get_if<PartitionRecord>(&record)) {
    const PartitionRegistration* before = image().partition(partition->partition);
    const bool moved =
        decided.decision == Decision::reassignment_started || (before != nullptr && before->is_reassigning());
    if (moved && !partition->registration.is_reassigning() && decided.decision != Decision::reassignment_cancelled)
      turn.out.note(Decided{Decision::reassignment_completed, partition->partition});
    PartitionRegistration none;
    none.leader_epoch = LeaderEpoch{};  // a partition that is new has had no epoch
    turn.out.note(PartitionChanged{partition->partition, before == nullptr ? none : *before, partition->registration,
                                   clean == Clean::no});
  }
}

/// R3.34: a commit answers parked fetches with records and the new high watermark at once (KIP-1166, 4.1).
void Controller::on_metadata_fetch(RequestToken from, const MetadataFetchRequest& request, Turn& turn) {
  const bool has_records = request.fetch_offset < image().end && !withholds(config_, linger_end_);
  if (has_records || request.max_wait <= Duration::zero()) {
    answer_fetch(from, request.fetch_offset, turn);
    return;
  }
  INVARIANT(request.fetch_offset <= image().end, "no reader is ahead of the committed metadata log");
  fetches_.push_back({from, request.fetch_offset, later(turn.now, request.max_wait)});
  arm_fetch_timer(turn);
}

void Controller::answer_fetch(RequestToken to, std::int64_t offset, Turn& turn) const {
  MetadataFetchResponse response{.base_offset = offset, .records = {}, .snapshot = {}, .high_watermark = image().end};
  if (withholds(config_, linger_end_)) return turn.out.reply(to, std::move(response));
  if (offset < log_.start()) {
    response.base_offset = image().end;
    response.snapshot = SharedValue<MetadataImage>{image()};
  } else {
    response.records = log_.read(offset);
  }
  turn.out.reply(to, std::move(response));
}

void Controller::expire_fetches(Turn& turn) {
  const auto due = std::stable_partition(fetches_.begin(), fetches_.end(),
                                         [&](const ParkedFetch& fetch) { return fetch.deadline > turn.now; });
  for (auto fetch = due; fetch != fetches_.end(); ++fetch) answer_fetch(fetch->from, fetch->offset, turn);
  fetches_.erase(due, fetches_.end());
  arm_fetch_timer(turn);
}

void Controller::arm_fetch_timer(Turn& turn) const {
  Instant earliest = kNever;
  for (const ParkedFetch& fetch : fetches_) earliest = std::min(earliest, fetch.deadline);
  turn.out.timer(kMetadataPurgatory, earliest);
}

/// R3.15, 4.0+: at most one session ends per run; the pause is counted from the end of the run.
void Controller::check_sessions(Turn& turn) {
  const auto ended = sessions_.take_expired(turn.now, turn.choices);
  // A session of an earlier incarnation, or of a broker that was fenced otherwise, ends without effect.
  if (ended && current_epoch(ended->broker, ended->epoch) && !log_.latest().brokers.at(ended->broker).fenced) {
    Write write;
    add_fencing(log_.latest(), ended->broker, rules_, write);
    append(std::move(write), turn,
           {.decision = Decision::broker_session_expired,
            .broker = ended->broker,
            .limit = nanoseconds(config_.broker_session_timeout)});
  }
  if (!config_.rules.periodic_session_check) return turn.out.timer(kStaleBrokerCheck, sessions_.next_expiry(turn.now));
  turn.out.timer(kStaleBrokerCheck, turn.now + (ended ? kImmediate : session_check_period(config_)));
}

void Controller::balance_leaders(Turn& turn) {
  Write write;
  const bool more = add_preferred_elections(log_.latest(), rules_, kMaxElections, write);
  append(std::move(write), turn, {Decision::preferred_election});
  if (!more && !config_.rules.periodic_leader_balance) return restart_leader_balance(turn);
  turn.out.timer(kLeaderBalance, turn.now + (more ? kImmediate : config_.leader_imbalance_check_interval));
}

/// R2.47, before 4.0: the first partition without its preferred leader starts the interval.
void Controller::schedule_leader_balance(const PartitionRegistration& partition, Turn& turn) {
  if (config_.rules.periodic_leader_balance || !config_.auto_leader_rebalance_enable || balance_scheduled_) return;
  if (partition.leader == partition.replicas.front()) return;
  balance_scheduled_ = true;
  turn.out.timer(kLeaderBalance, later(turn.now, config_.leader_imbalance_check_interval));
}

void Controller::restart_leader_balance(Turn& turn) {
  balance_scheduled_ = false;
  for (const auto& [tp, partition] : log_.latest().partitions) schedule_leader_balance(partition, turn);
}

void Controller::sweep_unclean(Turn& turn) {
  Write write;
  const bool more = add_unclean_elections(log_.latest(), rules_, kMaxElections, write);
  append(std::move(write), turn, {Decision::unclean_election_enabled});
  turn.out.timer(kUncleanSweep, turn.now + (more ? kImmediate : config_.unclean_leader_election_interval));
}

bool Controller::equals(const Controller& other) const {
  const auto state = [](const Controller& of) {
    return std::tie(of.id_, of.config_, of.rules_, of.commit_delay_, of.active_, of.formed_, of.balance_scheduled_,
                    of.log_, of.linger_end_, of.sessions_, of.registry_, of.replies_, of.fetches_, of.voter_,
                    of.reported_end_);
  };
  return state(*this) == state(other);
}

}  // namespace kafkasim::core
